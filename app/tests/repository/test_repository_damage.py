"""Database corruption is detected, and is not confused with other startup failures."""

import os
import shutil
import signal
import subprocess
from pathlib import Path

import pytest

from bitebyte.repository.database import Database
from bitebyte.repository.errors import DamagedDatabase, DataDirInUse, EmbeddedPostgresError
from bitebyte.repository.maintenance.scrubbing import Scrubber
from bitebyte.repository.postgres.embedded import EmbeddedPostgres, find_damage, set_database_aside
from bitebyte.repository.postgres.quarantine import run_script
from bitebyte_e2e.faults.disk_faults import corrupt_file, file_of, sql
from bitebyte_e2e.nodes.database_template import make_data_dir

pytestmark = pytest.mark.part("components")


@pytest.fixture
def pg_data(tmp_path: Path) -> Path:
    make_data_dir(tmp_path / "node")
    return tmp_path / "node" / "postgres"


@pytest.mark.parametrize(
    ("mishap", "said"),
    [
        ("rm PG_VERSION", "PG_VERSION is gone"),
        (": > PG_VERSION", "holds no version"),
        ("rm global/pg_control", "pg_control is gone"),
        (": > global/pg_control", "pg_control"),
        ("yes | head -c 8192 > global/pg_control", "wrong checksum"),
        ("rm pg_wal/0*", "valid checkpoint record"),
        ("rm -r pg_wal", "pg_wal"),
        ("rm -r base/5", "is missing"),
        ("rm -r base", "base"),
        ("rm base/5/*", "not a valid data directory"),
        ("rm pg_xact/*", "status of transaction"),
        ("yes | head -c 8192 > global/1262", "invalid page"),
        ("true", None),
        ("echo 19 > PG_VERSION; yes | head -c 8192 > global/pg_control", None),
        ("chmod 777 .", None),
        ("chmod 0 global/pg_control", None),
        ("chmod 0 pg_wal/0*", None),
        ("echo nonsense >> postgresql.conf", None),
        ("echo shared_preload_libraries = absent >> postgresql.conf", None),
    ],
)
def test_find_damage_reports_corruption_but_not_permission_or_config_errors(
    pg_data: Path, mishap: str, said: str | None
) -> None:
    subprocess.run(["sh", "-ec", mishap], cwd=pg_data, check=True)
    found = find_damage(pg_data.parent)
    shutil.rmtree(pg_data)
    assert found is None if said is None else said in str(found)


def test_old_damaged_copies_are_pruned_to_two_but_never_by_the_set_aside_script(
    tmp_path: Path,
) -> None:
    for _ in range(9):
        (tmp_path / "postgres").mkdir()
        assert Path(set_database_aside(tmp_path)).is_dir()
    (tmp_path / "postgres").mkdir()
    for _ in range(2):
        run_script("set-aside", tmp_path)
        (tmp_path / "postgres").mkdir()
    with pytest.raises(EmbeddedPostgresError, match="needs a new volume"):
        run_script("set-aside", tmp_path)
    assert sorted(int(one.name[-6:]) for one in tmp_path.glob("*damaged*")) == [8, 9, 10, 11]


@pytest.mark.anyio
async def test_scrubber_finds_bad_checksums_missing_files_and_lost_pages(pg_data: Path) -> None:
    server = await EmbeddedPostgres.start(pg_data.parent)
    try:
        sql(
            pg_data,
            "CREATE TABLE t (n int PRIMARY KEY); INSERT INTO t SELECT generate_series(1, 900)",
        )
        file = file_of(pg_data, "t")
        sql(pg_data, "INSERT INTO t VALUES (901)")
        async with Scrubber.open(server.dsn) as scrubber:
            await scrubber.check_files()
            await scrubber.check_tables()
            assert sum([count async for count in scrubber.check_pages()]) > 500
            corrupt_file(file)
            with pytest.raises(DamagedDatabase, match=r"page 0 of t .* wrong checksum"):
                _ = [count async for count in scrubber.check_pages()]
            file.unlink()
            with pytest.raises(DamagedDatabase, match="of t is gone"):
                await scrubber.check_files()
        with pytest.raises(DataDirInUse):
            set_database_aside(pg_data.parent)

        os.kill(server.pid, signal.SIGQUIT)
        await server.stop()
        server = await EmbeddedPostgres.start(pg_data.parent)
        assert int(sql(pg_data, "SELECT count(*) FROM t")) < 900, "PostgreSQL misses nothing"
        async with Scrubber.open(server.dsn) as scrubber:
            with pytest.raises(DamagedDatabase, match=r"page \d of t is gone"):
                await scrubber.check_tables()
    finally:
        await server.stop()


@pytest.mark.anyio
async def test_half_restored_database_can_be_cleared(postgres_dsn: str) -> None:
    database = await Database.open(postgres_dsn)
    await database.join(1, "node-1")
    await database.found()
    await database.log_writer.execute("DELETE FROM member_identity")
    await database.close()
    assert await Database.clear_half_restored(postgres_dsn)
