"""A failed checkpoint digest is reported as an error, without blocking orders or the node."""

import asyncio

import pytest
from member_waiting import until

from bitebyte.node.apply.checkpoints import Checkpoints
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio


class View:
    schema_version = 1

    def __init__(self, index: int, may_end: asyncio.Event) -> None:
        self.applied_index = index
        self._may_end = may_end

    async def digests(self) -> dict[str, bytes]:
        await self._may_end.wait()
        return {"order": b"\x01"}

    async def close(self) -> None:
        return


class Source:
    """A fake digest source at `index`, whose digests finish once `may_end` is set."""

    def __init__(self) -> None:
        self.index = 0
        self.may_end = asyncio.Event()
        self.is_full = False

    async def begin_digest(self) -> View:
        if self.is_full:
            raise DatabaseUnavailable("too many clients already")
        return View(self.index, self.may_end)


async def test_checkpoint_during_an_unfinished_digest_reports_an_error_without_waiting() -> None:
    source = Source()
    checkpoints = Checkpoints(source, hash_at=str)
    async with asyncio.timeout(DEADLINE_S):
        for source.index in (5, 6):
            await checkpoints.begin(source.index)
    first, second = checkpoints.reports
    assert (first.digests, first.error) == (None, "")
    assert (second.index, second.state_hash) == (6, "6")
    assert "still under way" in second.error
    source.may_end.set()
    await until(lambda: checkpoints.reports[0].digests == {"order": "01"}, "the first digest")


async def test_unavailable_database_fails_one_checkpoint_and_the_next_succeeds() -> None:
    source = Source()
    source.may_end.set()
    source.is_full = True
    checkpoints = Checkpoints(source, hash_at=str)
    await checkpoints.begin(5)
    assert checkpoints.reports[0].error == "too many clients already"
    source.is_full, source.index = False, 6
    await checkpoints.begin(6)
    await until(lambda: checkpoints.reports[1].digests is not None, "a digest")
