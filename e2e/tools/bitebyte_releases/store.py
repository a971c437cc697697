"""Runs an in-process member on a manual clock, and dumps and restores its database."""

import asyncio
import contextlib
import subprocess
from collections.abc import AsyncGenerator, Generator
from pathlib import Path
from typing import Any, Final
from unittest import mock

import asyncpg
import httpx

from bitebyte.api.admin.administration import administration_router
from bitebyte.api.admin.app import create_admin_app
from bitebyte.api.admin.password_resets import password_resets_router
from bitebyte.config import Member, load_node_config
from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.main import OpenMember, open_member
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.postgres.launch import find_launch
from bitebyte.repository.state.store import APPLIED_ENTRIES_KEPT
from bitebyte.repository.types import Identity
from bitebyte.service.kernel.clock import SystemClock
from bitebyte.service.outbound.retry_policy import RetryPolicy
from bitebyte_e2e.nodes.node_deaths import watch_member
from bitebyte_e2e.waiting import DEADLINE_S

CLUSTER_ID: Final = 4242
OWNER_ID: Final = 17
"""The id of the cluster's only member."""
IDENTITY: Final = Identity(CLUSTER_ID, OWNER_ID, "node-1")
PROMPT: Final = RetryPolicy(look_every_s=0.05, record_every_s=0.1, retry_s_min=0.05)
KEYS_FILE: Final = "sealing-keys"
ADMIN_PREFIX: Final = "/admin/"


class HandClock:
    """A manual clock that replaces the program's wall clock."""

    def __init__(self, at_ms: int) -> None:
        self.at_ms = at_ms

    def pass_time(self, seconds: int) -> int:
        """Advances the clock and returns the new time in milliseconds."""
        self.at_ms += seconds * 1000
        return self.at_ms


@contextlib.contextmanager
def clock_at(at_ms: int) -> Generator[HandClock]:
    """Freezes the wall clock between steps, so that time-dependent responses are reproducible."""
    clock = HandClock(at_ms)
    with mock.patch.object(SystemClock, "now_ms", side_effect=lambda: clock.at_ms):
        yield clock


@contextlib.asynccontextmanager
async def opened(
    dsn: str,
    folder: Path,
    *,
    is_new: bool = False,
    sealing_keys: str = "",
    identity: Identity = IDENTITY,
    ntfy_server: str = "off",
) -> AsyncGenerator[tuple[OpenMember, httpx.AsyncClient]]:
    """Starts a leading member at the newest command level, and yields it with a client for its
    public and admin APIs."""
    dsn_file = folder / "dsn"
    dsn_file.write_text(dsn)
    keys_file = folder / KEYS_FILE
    keys_file.write_text(sealing_keys)
    config = load_node_config(
        name=identity.name,
        cluster_id=identity.cluster_id,
        member=(Member.parse(f"{identity.name}={identity.member_id}@127.0.0.1:0"),),
        bootstrap=is_new,
        database_dsn_file=dsn_file,
        peer_listen="127.0.0.1:0",
        sealing_keys_file=keys_file if sealing_keys else None,
        insecure_cookie=True,
        webhooks_to_loopback=True,
        ntfy_server=ntfy_server,
    )
    async with open_member(config, webhook_pace=PROMPT) as member:
        watch_member(member.node)
        await member.node.read_barrier(timeout_s=DEADLINE_S)
        # The leader raises the level on a timer, and responds by the older rules until then.
        async with asyncio.timeout(DEADLINE_S):
            while member.node.cluster.cluster_version < LEVEL_NEWEST:
                await asyncio.sleep(0.05)
        admin = create_admin_app(
            member.node,
            member.database.log,
            is_tls=False,
            of_process=[
                administration_router(member.app.services),
                password_resets_router(member.app.services, None),
            ],
        )

        async def both(scope: Any, receive: Any, send: Any) -> None:
            app = admin if scope["path"].startswith(ADMIN_PREFIX) else member.app
            await app(scope, receive, send)

        transport = httpx.ASGITransport(both)
        async with httpx.AsyncClient(
            transport=transport, base_url="http://127.0.0.1", timeout=DEADLINE_S
        ) as client:
            yield member, client


def dump(dsn: str) -> str:
    """Dumps a database as SQL."""
    return _run("pg_dump", dsn, "--no-owner", "--no-privileges")


async def restore(server: EmbeddedPostgres, database: str, dump: str) -> str:
    """Loads the dump into a new database and returns its DSN."""
    connection = await asyncpg.connect(server.dsn)
    try:
        await connection.execute(f'CREATE DATABASE "{database}" TEMPLATE template0')
    finally:
        await connection.close()
    dsn = server.dsn_of(database)
    _run("psql", dsn, "--quiet", "--no-psqlrc", "--set=ON_ERROR_STOP=1", dump=dump)
    return dsn


async def state_hashes(member: OpenMember) -> dict[int, str]:
    """Returns the state hash after each entry that has been applied so far."""
    await member.node.progress.wait_flushed(member.node.applied_index, timeout_s=DEADLINE_S)
    # The leader may be applying commands of its own, so any smaller count could miss the oldest.
    hashes = await member.database.state.hashes(APPLIED_ENTRIES_KEPT)
    return {index: state_hash.hex() for index, state_hash in hashes}


def _run(program: str, dsn: str, *options: str, dump: str | None = None) -> str:
    command = find_launch(Path.cwd()).command(program, *options, f"--dbname={dsn}")
    done = subprocess.run(command, input=dump, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{program}: {done.stderr[-2000:]}"
    return done.stdout
