"""Statements share one watchdog timer, yet each gets exactly its full timeout."""

import asyncio
from collections.abc import AsyncIterator

import asyncpg
import pytest

from bitebyte.repository.watchdog import WITHOUT_OWN_TIMER, Watchdog

pytestmark = pytest.mark.anyio

TIMEOUT_S = 1000


class Clock:
    """Advances the running event loop's clock by `ahead_s`."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        loop = asyncio.get_running_loop()
        real_s, self.ahead_s = loop.time, 0.0
        monkeypatch.setattr(loop, "time", lambda: real_s() + self.ahead_s)


@pytest.fixture
async def connection(postgres_dsn: str) -> AsyncIterator[asyncpg.Connection]:
    opened = await asyncpg.connect(postgres_dsn, command_timeout=TIMEOUT_S / 10)
    yield opened
    opened.terminate()


async def run_slow_statement(connection: asyncpg.Connection, clock: Clock, share: float) -> None:
    """Runs a statement during which `share` of the timeout elapses."""
    statement = await connection.prepare("SELECT pg_sleep(0.05)")
    later_s = clock.ahead_s + share * TIMEOUT_S
    asyncio.get_running_loop().call_soon(setattr, clock, "ahead_s", later_s)
    await statement.fetch(timeout=WITHOUT_OWN_TIMER)
    await connection.execute("SELECT")  # Let due timers fire, however fast the response was.


@pytest.mark.parametrize("pause_share", [0, 2])
async def test_watchdog_closes_the_connection_only_if_a_single_statement_exceeds_the_timeout(
    connection: asyncpg.Connection, monkeypatch: pytest.MonkeyPatch, pause_share: float
) -> None:
    clock, watchdog = Clock(monkeypatch), Watchdog(connection, TIMEOUT_S)
    for _ in range(3):
        with watchdog:
            await run_slow_statement(connection, clock, 0.7)
        await run_slow_statement(connection, clock, pause_share)

    with pytest.raises(TimeoutError), watchdog:
        await run_slow_statement(connection, clock, 1.1)

    assert connection.is_closed()
