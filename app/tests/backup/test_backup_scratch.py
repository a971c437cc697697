"""Backup verifications on one database server run one at a time, whether manual or nightly."""

import asyncio

import asyncpg
import pytest

from bitebyte.repository.errors import RepositoryError
from bitebyte.repository.maintenance.scratch import scratch_database
from bitebyte_e2e.waiting import DEADLINE_S

ASKED_FOR_THE_LOCK = """
SELECT count(*) FROM pg_stat_activity
WHERE application_name = 'bitebyte scratch' AND state = 'idle' AND query LIKE '%advisory_lock%'
"""


async def test_a_second_verification_waits_for_the_first(postgres_dsn: str) -> None:
    async def verify(**options: float) -> str:
        async with scratch_database(postgres_dsn, **options) as dsn:
            return dsn

    async with asyncio.timeout(DEADLINE_S):
        async with scratch_database(postgres_dsn) as first:
            second = asyncio.create_task(verify())
            connection = await asyncpg.connect(first)
            while not (second.done() or await connection.fetchval(ASKED_FOR_THE_LOCK)):
                await asyncio.sleep(0.01)
            await connection.close()
            with pytest.raises(RepositoryError, match="already being verified"):
                await verify(wait_s_max=0)
            assert not second.done()
        assert await second != first
