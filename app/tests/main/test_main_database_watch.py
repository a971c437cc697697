"""The database metrics collector retries after errors, and polls large tables less often."""

from itertools import pairwise
from types import SimpleNamespace
from typing import Any, cast
from unittest.mock import Mock

import pytest
from member_waiting import until

from bitebyte.main import database_watch
from bitebyte.main.database_watch import watching_database
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.repository.reads.metrics import (
    Activity,
    DatabaseStatistics,
    OrderStatistics,
    SessionCounts,
    Statistics,
    StockLevels,
    StockStatistics,
    Totals,
)
from bitebyte.telemetry.metrics import Metrics


async def test_metrics_collection_continues_after_a_query_error(
    postgres_dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The database has no schema, so every query fails."""
    monkeypatch.setattr(database_watch, "INTERVAL_S", 0.01)
    metrics = Metrics()
    async with watching_database(postgres_dsn, cast("Any", SimpleNamespace()), metrics):
        await until(lambda: metrics.database.collection_errors.value > 1, "a second look")


async def polling_intervals(
    monkeypatch: pytest.MonkeyPatch, *, bars: int | None, ingredients: int, sessions: int
) -> dict[str, list[int]]:
    """Returns the number of polls between the first four reads of each kind. If `bars` is None,
    reading orders times out."""
    read_at = {"orders": [], "stock": [], "counts": []}

    class Crowded(DatabaseStatistics):
        looks = 0

        async def look(self, **_: object) -> Statistics:
            self.looks += 1
            return Statistics(Activity(*[0] * 7), Totals(*[0] * 12), ())

        async def look_at_orders(self, _: object) -> OrderStatistics:
            read_at["orders"].append(self.looks)
            if bars is None:
                raise DatabaseUnavailable("canceling statement due to statement timeout")
            return OrderStatistics({}, 10**7, bars)

        async def look_at_stock(self, **_: object) -> StockStatistics:
            read_at["stock"].append(self.looks)
            return StockStatistics(StockLevels(0, 0, 0, 0, ingredients), (), {})

        async def count_sessions(self) -> SessionCounts:
            read_at["counts"].append(self.looks)
            return SessionCounts(0, sessions)

    monkeypatch.setattr(database_watch, "INTERVAL_S", 0)
    monkeypatch.setattr(database_watch, "DatabaseStatistics", Crowded)
    metrics = Metrics()
    metrics.database.up = Mock()
    async with watching_database("", Mock(**{"app.order_meter.take_confirmed": _none}), metrics):
        await until(lambda: min(map(len, read_at.values())) >= 4, "four reads of each kind")
    # `up` keeps its value even in polls that skip the failed query.
    assert {call.args for call in metrics.database.up.set.mock_calls} == {(bars is not None,)}
    return {kind: [b - a for a, b in pairwise(at[:4])] for kind, at in read_at.items()}


def _none(**_: int) -> list[str]:
    return []


@pytest.mark.parametrize(
    ("bars", "ingredients", "sessions", "every"),
    [
        (2_499, 9_999, 299_999, {"orders": 1, "stock": 1, "counts": 12}),
        (5_000, 10_000, 10**6, {"orders": 3, "stock": 2, "counts": 41}),
        (10**7, 100, 10**7, {"orders": 120, "stock": 1, "counts": 120}),
    ],
)
async def test_larger_tables_are_polled_less_often(
    monkeypatch: pytest.MonkeyPatch, bars: int, ingredients: int, sessions: int, every: dict
) -> None:
    found = await polling_intervals(
        monkeypatch, bars=bars, ingredients=ingredients, sessions=sessions
    )
    assert found == {kind: [looks] * 3 for kind, looks in every.items()}


async def test_metrics_query_that_times_out_is_retried_with_exponential_backoff(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    found = await polling_intervals(monkeypatch, bars=None, ingredients=100, sessions=100)
    assert (found["orders"], found["stock"]) == ([2, 4, 8], [1, 1, 1])
