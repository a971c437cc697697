"""The log writer performs one write at a time, in a task that ends when the writer stops."""

import asyncio
from collections.abc import Sequence

import pytest

from bitebyte.node.log.writer import LogWriter
from bitebyte.node.meter import NodeMeter
from bitebyte.raft.messages import StorageAppend
from bitebyte.raft.types import Entry

pytestmark = pytest.mark.anyio


class Disk:
    """A fake disk that reports each write and finishes it only when the test allows."""

    def __init__(self) -> None:
        self.begun = asyncio.Queue[list[int]]()
        self.let = asyncio.Semaphore(0)
        self.told = asyncio.Queue[object]()
        tell = self.told.put_nowait
        self.writer = LogWriter(
            self, on_durable=lambda done: tell(indexes_of(done)), on_fatal=tell, meter=NodeMeter()
        )

    async def append(self, appends: Sequence[StorageAppend]) -> None:
        self.begun.put_nowait(indexes_of(appends))
        await self.let.acquire()

    def submit(self, *indexes: int) -> None:
        for index in indexes:
            self.writer.submit(StorageAppend((Entry(1, index, b""),), None, ()))

    async def finish(self) -> object:
        self.let.release()
        return await self.told.get()


def indexes_of(appends: Sequence[StorageAppend]) -> list[int]:
    return [append.entries[0].index for append in appends]


async def test_appends_submitted_during_a_write_form_the_next_write() -> None:
    disk, tasks_before = Disk(), asyncio.all_tasks()
    for first in (1, 4):
        disk.submit(first)
        assert await disk.begun.get() == [first]
        disk.submit(first + 1, first + 2)
        assert (await disk.finish(), disk.writer.is_busy) == ([first], True)
        assert await disk.begun.get() == await disk.finish() == [first + 1, first + 2]
        assert not disk.writer.is_busy

    await disk.writer.stop()

    assert asyncio.all_tasks() <= tasks_before


async def test_stopping_writer_finishes_only_the_appends_submitted_before_the_stop() -> None:
    disk = Disk()
    disk.submit(1)
    await disk.begun.get()
    disk.submit(2)
    stopping = asyncio.create_task(disk.writer.stop())
    assert await disk.finish() == [1]
    disk.submit(3)

    assert await disk.finish() == [2]
    await stopping
    assert not disk.writer.is_busy
