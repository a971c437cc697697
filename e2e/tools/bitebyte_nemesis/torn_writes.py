"""Simulates torn writes: after a power cut, only a random subset of unflushed blocks is on disk.

A member flushes so promptly that a power cut would rarely find unflushed data. Its fsync calls
are therefore stalled just before the cut: first those for tables, during a checkpoint, and then
all.
"""

import asyncio
import contextlib
import random
import threading
from collections import Counter
from collections.abc import Generator, Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

import asyncpg

from bitebyte_e2e.orders.database import dsn_of
from bitebyte_e2e.waiting import WaitExpired, wait_until
from bitebyte_nemesis.machine import Machine

PAGE_BYTES: Final = 8192
"""PostgreSQL's page size, for both tables and the WAL."""
_STALL_TABLES: Final = 1
_STALL_ALL: Final = 2
_CHECKPOINT_S_MAX: Final = 2
_COMMIT_S_MAX: Final = 0.5
"""The longest wait for a member's next commit, since other faults may keep it from writing."""


class Tear(NamedTuple):
    """Each unflushed block of `block_bytes` reaches the disk with probability `arrival`."""

    block_bytes: int
    arrival: float

    def __str__(self) -> str:
        return f"{self.arrival:.0%} of the unflushed blocks of {self.block_bytes} bytes arrive"


class CachedFile(NamedTuple):
    """A file's content in the page cache, including unflushed writes."""

    inode: int
    content: bytes


def draw_tear(chance: random.Random) -> Tear | None:
    """Picks a random `Tear`. Half of the time returns None, which loses all unflushed blocks."""
    if chance.random() < 0.5:
        return None
    return Tear(chance.choice((512, 4096)), chance.choice((0.2, 0.5, 0.8)))


@contextlib.contextmanager
def flushes_stalled(machines: Sequence[Machine]) -> Generator[None]:
    """Stalls every fsync on the machines. The caller must power them off before the context
    ends."""
    for machine in machines:
        machine.dials.fsync_stalls = _STALL_TABLES
        threading.Thread(target=_checkpoint, args=(machine.spec.data_dir,), daemon=True).start()
    _wait_for_stalls(machines, _CHECKPOINT_S_MAX)
    for machine in machines:
        machine.dials.fsyncs_stalled, machine.dials.fsync_stalls = 0, _STALL_ALL
    _wait_for_stalls(machines, _COMMIT_S_MAX)
    yield
    for machine in machines:
        machine.dials.fsync_stalls = machine.dials.fsyncs_stalled = 0


def _wait_for_stalls(machines: Sequence[Machine], timeout_s: float) -> None:
    with contextlib.suppress(WaitExpired):
        wait_until(
            lambda: all(machine.dials.fsyncs_stalled for machine in machines),
            what="a flush hangs on each machine",
            timeout_s=timeout_s,
        )


def _checkpoint(data_dir: Path) -> None:
    """Starts a checkpoint, as PostgreSQL does every five minutes. The power cut interrupts it."""

    async def ask() -> None:
        connection = await asyncpg.connect(dsn_of(data_dir), timeout=_CHECKPOINT_S_MAX)
        try:
            await connection.execute("CHECKPOINT")
        finally:
            connection.terminate()

    with contextlib.suppress(OSError, asyncpg.PostgresError, asyncpg.InterfaceError):
        asyncio.run(ask())


def read_cached(folder: Path) -> dict[Path, CachedFile]:
    """Reads all files under `folder`. Call it only while fsync is stalled, or newer data may
    become durable afterwards."""
    found: dict[Path, CachedFile] = {}
    for path in sorted(folder.rglob("*")):
        with contextlib.suppress(FileNotFoundError):  # the file has been deleted
            if path.is_file():
                found[path] = CachedFile(path.stat().st_ino, path.read_bytes())
    return found


def let_some_arrive(
    cached: Mapping[Path, CachedFile], tear: Tear, chance: random.Random
) -> Counter[str]:
    """Writes a random subset of the cached blocks that the power cut lost. File names and
    lengths stay as the file system's journal has them. Returns the number of torn pages (neither
    old nor new) under the keys `tables` and `WAL`."""
    torn = Counter[str]()
    for path, (inode, new) in cached.items():
        if not path.is_file() or path.stat().st_ino != inode or (old := path.read_bytes()) == new:
            continue
        length = min(len(old), len(new))
        with path.open("r+b") as opened:
            for at in range(0, length, PAGE_BYTES):
                page = slice(at, min(at + PAGE_BYTES, length))
                if old[page] == new[page]:
                    continue
                left = _mixed(old[page], new[page], tear, chance)
                opened.seek(at)
                opened.write(left)
                if left not in (old[page], new[page]):
                    torn["tables"] += "base" in path.parts
                    torn["WAL"] += "pg_wal" in path.parts
    return torn


def _mixed(old: bytes, new: bytes, tear: Tear, chance: random.Random) -> bytes:
    return b"".join(
        (new if chance.random() < tear.arrival else old)[at : at + tear.block_bytes]
        for at in range(0, len(old), tear.block_bytes)
    )
