"""An account's inbox is bounded, and is computed by a query without extra writes."""

import pytest
from repository_examples import (
    BAR_ID,
    OWNER_ID,
    build_alert,
    build_bar,
    numbered_id,
)

from bitebyte.domain.bars.membership import BarMember
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.limits import NOTIFICATIONS_MAX
from bitebyte.repository.database import Database
from bitebyte.repository.types import AppliedEntry, FlushBatch

pytestmark = pytest.mark.anyio


async def test_inbox_returns_only_the_newest_notifications(database: Database) -> None:
    numbers = range(1, NOTIFICATIONS_MAX + 21)
    rows: list[Entity] = [build_bar(BAR_ID, "Night Owl"), BarMember(BAR_ID, OWNER_ID, "owner")]
    rows += [
        build_alert(
            numbered_id(n),
            state=("open", "resolved")[n % 2],
            ingredient_id=numbered_id(1_000 + n),
            opened_at_ms=n,
        )
        for n in numbers
    ]
    await database.state.flush(
        FlushBatch(tuple(rows), (AppliedEntry(1, bytes(32), ()),), 1, bytes(32), 1)
    )
    told = await database.queries.notifications(OWNER_ID)
    assert [one.at_ms for one in told] == list(reversed(numbers))[:NOTIFICATIONS_MAX]
    assert await database.queries.notifications(numbered_id(9_999)) == ()
    assert await database.queries.notifications("nobody") == ()
