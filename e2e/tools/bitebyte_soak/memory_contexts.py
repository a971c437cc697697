"""Reads how much memory a PostgreSQL backend has allocated and not yet freed.

Only the backend knows this, and it reports to other sessions only through the server's log.
"""

import asyncio
import re
from pathlib import Path
from typing import Final

import asyncpg

from bitebyte_e2e.orders.database import dsn_of
from bitebyte_e2e.waiting import wait_until

_LOG: Final = "postgres.log"
_DUMP_LINE: Final = re.compile(
    rb"^.* LOG:  (?:logging memory contexts|level: \d+;|Grand total:) .*\n", re.MULTILINE
)


def allocated_bytes(data_dir: Path, pid: int) -> int:
    """Returns the size of the backend's memory contexts, or 0 if it has exited."""
    log = data_dir / _LOG
    total = re.compile(rb"\[%d\] .* Grand total: (\d+) bytes" % pid)
    offset = log.stat().st_size

    def dumped() -> list[bytes]:
        nonlocal offset
        text = log.read_bytes()
        if len(text) < offset:  # the log has been rotated
            offset = 0
        if found := total.findall(text, offset):
            return found
        return [] if asyncio.run(_request_dump(data_dir, pid)) else [b"0"]

    return int(wait_until(dumped, what=f"backend {pid} has logged its memory contexts")[0])


def dump_bytes(data_dir: Path) -> int:
    """Returns the space that `allocated_bytes` has used in the server's logs."""
    logs = (log.read_bytes() for log in data_dir.glob(f"{_LOG}*"))
    return sum(len(line) for text in logs for line in _DUMP_LINE.findall(text))


async def _request_dump(data_dir: Path, pid: int) -> bool:
    connection = await asyncpg.connect(dsn_of(data_dir))
    try:
        return bool(await connection.fetchval("SELECT pg_log_backend_memory_contexts($1)", pid))
    finally:
        await connection.close()
