"""Tests that concurrent cache misses share one database read without affecting each other."""

import asyncio
from collections.abc import Collection
from typing import Any, cast

import pytest
from member_waiting import until

from bitebyte.domain.bars.staff import Staff
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.service.kernel.batched_reads import BatchedRowReader

ONE, OTHER = Staff("one", ("ada",)), Staff("other", ("bob",))


class SlowNode:
    """A fake node with an empty cache. The test completes its reads."""

    def __init__(self) -> None:
        self.reads = list[asyncio.Future[list[Entity]]]()

    def row_in_memory(self, key: Key) -> None:
        return None

    async def rows(self, keys: Collection[Key]) -> dict[Key, Entity]:
        self.reads.append(asyncio.Future())
        return {row.key: row for row in await self.reads[-1] if row.key in keys}


async def test_concurrent_callers_share_one_read_that_survives_the_first_cancelling() -> None:
    node = SlowNode()
    gathered = BatchedRowReader(cast("Any", node))
    keys = (ONE.key, ONE.key, OTHER.key, Staff.at("none"))
    first, *others = (asyncio.create_task(gathered.row(key)) for key in keys)
    await until(lambda: bool(node.reads), "the read begins")
    first.cancel()
    (read,) = node.reads
    read.set_result([ONE, OTHER])
    assert await asyncio.gather(*others) == [ONE, OTHER, None]


async def test_caller_arriving_after_a_read_started_gets_a_separate_read() -> None:
    node = SlowNode()
    gathered = BatchedRowReader(cast("Any", node))
    early = asyncio.create_task(gathered.row(ONE.key))
    await until(lambda: bool(node.reads), "the read begins")
    late = asyncio.create_task(gathered.row(ONE.key))
    await until(lambda: len(node.reads) == 2, "another begins")
    node.reads[0].set_exception(DatabaseUnavailable("gone"))
    node.reads[1].set_result([ONE])
    assert await late == ONE
    with pytest.raises(DatabaseUnavailable):
        await early
