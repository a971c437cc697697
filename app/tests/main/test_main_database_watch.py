"""The metrics of the database say what is wrong with it, for as long as it is."""

from types import SimpleNamespace
from typing import Any, cast

import pytest
from member_waiting import until

from bitebyte.main import database_watch
from bitebyte.main.database_watch import watching_database
from bitebyte.repository.statistics import (
    Activity,
    BarStatistics,
    DatabaseStatistics,
    Open,
    Statistics,
    StockLevels,
    Totals,
)
from bitebyte.telemetry.metrics import Metrics

pytestmark = pytest.mark.anyio


async def test_whatever_the_database_says_it_is_asked_again(
    postgres_dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This one answers each time that it has no such table."""
    monkeypatch.setattr(database_watch, "INTERVAL_S", 0.01)
    metrics = Metrics()
    async with watching_database(postgres_dsn, cast("Any", SimpleNamespace()), metrics):
        await until(lambda: metrics.database.collection_errors.value > 1, "a second look")


@pytest.mark.parametrize(
    ("orders", "ingredients", "every"), [(9_000, 999, 1), (10_000, 10_000, 3), (10**6, 0, 12)]
)
async def test_the_more_rows_the_bars_have_the_less_often_they_are_read(
    postgres_dsn: str, monkeypatch: pytest.MonkeyPatch, orders: int, ingredients: int, every: int
) -> None:
    found = BarStatistics({"placed": Open(orders, 0)}, StockLevels(0, 0, 0, 0, ingredients), (), {})
    read_at = list[int]()

    class Crowded(DatabaseStatistics):
        looks = 0

        async def look(self) -> Statistics:
            self.looks += 1
            return Statistics(Activity(*[0] * 7), Totals(*[0] * 12), ())

        async def look_at_bars(self, **_: object) -> BarStatistics:
            read_at.append(self.looks)
            return found

    monkeypatch.setattr(database_watch, "INTERVAL_S", 0.001)
    monkeypatch.setattr(database_watch, "DatabaseStatistics", Crowded)
    async with watching_database(postgres_dsn, cast("Any", SimpleNamespace()), Metrics()):
        await until(lambda: len(read_at) > 2, "a third look at the bars")
    assert read_at[:3] == [1, 1 + every, 1 + 2 * every]
