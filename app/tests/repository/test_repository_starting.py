"""The embedded server survives a user's logout, and a failed start reports its cause and a fix."""

import asyncio
import contextlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import asyncpg
import pytest

from bitebyte.doctor.machine import read_database
from bitebyte.repository.database import find_refusal
from bitebyte.repository.errors import EmbeddedPostgresError
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.telemetry.logs import TEXT_CHARACTERS_MAX
from bitebyte_e2e.manual.runbook_shell import command_from_message

pytestmark = [pytest.mark.part("components"), pytest.mark.anyio]


@pytest.fixture
def data_dir(stopped_data_dir: Path) -> Iterator[Path]:
    """A data directory whose path is short enough for a socket."""
    with tempfile.TemporaryDirectory(prefix="bb-") as made:
        yield shutil.copytree(stopped_data_dir, Path(made) / "data", symlinks=True)


async def test_server_uses_no_posix_shared_memory_that_logind_would_delete(data_dir: Path) -> None:
    server = await EmbeddedPostgres.start(data_dir)
    try:
        connection = await asyncpg.connect(server.dsn)
        # Statistics of many tables outgrow the fixed shared memory.
        await connection.execute("".join(f"CREATE TABLE t{n} (n int);" for n in range(1000)))
        maps = [
            await asyncio.to_thread(Path(f"/proc/{pid}/maps").read_text)
            for pid in (server.pid, connection.get_server_pid())
        ]
        await connection.close()
    finally:
        await server.stop()
    assert re.findall(r"/dev/shm/PostgreSQL\.\d+", "".join(maps)) == []
    assert "pg_dynshmem" not in "".join(maps), "a mapped file wears out an idle machine's disk"


async def test_server_at_its_connection_limit_is_not_reported_as_refusing(data_dir: Path) -> None:
    server = await EmbeddedPostgres.start(data_dir, connections_max=5)
    held = []
    try:
        with contextlib.suppress(asyncpg.TooManyConnectionsError):
            while True:
                held.append(await asyncpg.connect(server.dsn))
        assert await find_refusal(server.dsn) is None
    finally:
        for connection in held:
            await connection.close()
        await server.stop()


@pytest.mark.parametrize(
    ("path", "mode"), [(".", 0o777), (".", 0o755), ("PG_VERSION", 0), ("global/pg_control", 0o400)]
)
async def test_wrong_permissions_are_named_with_a_command_that_fixes_them(
    data_dir: Path, path: str, mode: int
) -> None:
    (data_dir / "postgres" / path).chmod(mode)
    with pytest.raises(EmbeddedPostgresError, match="takes no orders") as caught:
        await EmbeddedPostgres.start(data_dir)
    assert f"{data_dir / 'postgres' / path} has permissions {mode:04o}" in str(caught.value)
    assert read_database(data_dir).access_problem is not None
    command = command_from_message(str(caught.value), "chmod -R")
    await asyncio.to_thread(subprocess.run, ["sh", "-c", command], check=True)
    assert read_database(data_dir).access_problem is None
    await (await EmbeddedPostgres.start(data_dir)).stop()


async def test_the_cause_of_a_failed_start_survives_a_long_log(data_dir: Path) -> None:
    (data_dir / "postgres.log").write_text("FATAL:  of an earlier day\n" * 200)
    shutil.rmtree(data_dir / "postgres" / "pg_wal")
    with pytest.raises(EmbeddedPostgresError) as caught:
        await EmbeddedPostgres.start(data_dir)
    logged = str(caught.value)[:TEXT_CHARACTERS_MAX]
    assert 'required WAL directory "pg_wal" does not exist' in logged
    assert "earlier day" not in logged
    assert logged.endswith("run `bitebyte doctor`)")
