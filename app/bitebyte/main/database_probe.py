"""Detects that PostgreSQL refuses new connections.

The member's existing connections may keep working for days while backups, snapshots and pool growth
all fail, so only a new connection reveals the problem.
"""

import asyncio
from typing import Final

import structlog

from bitebyte.main.leadership_handover import let_another_lead
from bitebyte.node.node import Node
from bitebyte.repository.database import find_refusal
from bitebyte.repository.maintenance.scrubbing import damage_in

INTERVAL_S: Final = 5.0
"""A connection costs the server a process and a few milliseconds."""

AGAIN_S: Final = 1.0
"""The probe interval after a failure."""

FAILURES_UNTIL_UNREADY: Final = 2
"""Consecutive failures. A single one may be only a brief memory shortage."""

FAILURES_UNTIL_RESTART: Final = 4
"""Consecutive failures: 3 s of refusals, or 43 s of a hung server."""

log = structlog.get_logger()


async def wait_until_restart_is_due(node: Node, dsn: str, *, is_embedded: bool) -> None:
    """Keeps `node.is_database_refusing` up to date. Returns when an embedded server should be
    restarted, and never returns for an external one."""
    failures = 0
    while True:
        await asyncio.sleep(AGAIN_S if failures else INTERVAL_S)
        # An idle member has no other request that would reveal a frozen server.
        with node.database_silence.waiting():
            error = await find_refusal(dsn)
        if error is None:
            node.database_silence.note_response()
        failures = 0 if error is None else failures + 1
        is_refusing = failures >= FAILURES_UNTIL_UNREADY
        if is_refusing and not node.is_database_refusing:
            log.error("database.refuses_connections", reason=str(error) or type(error).__name__)
        elif node.is_database_refusing and not is_refusing:
            log.info("database.accepts_connections")
        node.is_database_refusing = is_refusing
        # A restart fixes neither a full volume nor corruption, and the server might not come back.
        may_restart = is_embedded and not node.keeper.is_full and damage_in(error) is None
        if may_restart and failures >= FAILURES_UNTIL_RESTART:
            return
        # Hand over only once, or leadership would circle forever if every database refuses.
        if failures == FAILURES_UNTIL_UNREADY:
            await let_another_lead(node)
