"""Log compaction resumes after a snapshot or a stop has interrupted it."""

from types import SimpleNamespace
from typing import Any, cast

import pytest
from member_waiting import until

from bitebyte.node.log.compactor import LogCompactor
from bitebyte.node.meter import NodeMeter
from bitebyte.node.types import NodeOptions

pytestmark = pytest.mark.anyio


class Log:
    """A fake log that records the index of each compaction."""

    def __init__(self) -> None:
        self.compacted: list[int] = []

    async def fetch(self, low: int, high: int, bytes_max: int) -> tuple[()]:
        del low, high, bytes_max
        return ()

    async def compact(self, through_index: int) -> None:
        self.compacted.append(through_index)


async def test_compaction_cancelled_before_it_began_does_not_block_the_next() -> None:
    log = Log()
    errors: list[BaseException] = []
    keeper = LogCompactor(
        cast("Any", log),
        NodeOptions(kept_entries_max=10),
        on_fatal=errors.append,
        meter=NodeMeter(),
    )
    raw = cast(
        "Any",
        SimpleNamespace(first_index=1, applied_index=100, progress=dict, compact=lambda _: None),
    )
    keeper.look(raw, 100, ())
    await keeper.stop()
    assert log.compacted == []
    keeper.look(raw, 100, ())
    await until(lambda: log.compacted == [90], "a compaction")
    assert not errors
