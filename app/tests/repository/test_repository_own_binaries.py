"""BITEBYTE_POSTGRES_BIN_DIR replaces the bundled PostgreSQL, and a wrong value gives a clear
error."""

import shutil
from pathlib import Path

import psutil
import pytest

from bitebyte.demo.plan import node_environment
from bitebyte.repository.errors import EmbeddedPostgresError
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.postgres.launch import find_bin_dir
from bitebyte.repository.postgres.own_binaries import BIN_DIR_VARIABLE, PROGRAMS

pytestmark = pytest.mark.part("components")


@pytest.fixture
def bin_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    folder = tmp_path / "my bin"
    folder.mkdir()
    for name in PROGRAMS:
        (folder / name).symlink_to(find_bin_dir() / name)
    monkeypatch.setenv(BIN_DIR_VARIABLE, str(folder))
    return folder


def refusal() -> str:
    with pytest.raises(EmbeddedPostgresError) as raised:
        find_bin_dir()
    cause, _, remedy = str(raised.value).partition(": ")
    assert cause.startswith(BIN_DIR_VARIABLE)
    assert remedy.startswith("set it to the bin directory of a PostgreSQL 18 server")
    return cause


@pytest.mark.anyio
async def test_existing_data_opens_with_the_named_binaries(
    stopped_data_dir: Path, bin_dir: Path, tmp_path: Path
) -> None:
    data_dir = shutil.copytree(stopped_data_dir, tmp_path / "data", symlinks=True)
    server = await EmbeddedPostgres.start(data_dir)
    try:
        assert program_of(server.pid) == bin_dir / "postgres"
    finally:
        await server.stop()


def program_of(pid: int) -> Path:
    return Path(psutil.Process(pid).cmdline()[0])


@pytest.mark.parametrize(
    ("named", "problem"),
    [("~/bin", "not an absolute path"), ("/dev/null", "not an accessible directory")],
)
def test_a_wrong_path_is_refused(monkeypatch: pytest.MonkeyPatch, named: str, problem: str) -> None:
    monkeypatch.setenv(BIN_DIR_VARIABLE, named)
    assert problem in refusal()


def test_error_names_a_binary_that_is_missing_from_the_bin_dir(bin_dir: Path) -> None:
    (bin_dir / "initdb").unlink()
    assert refusal().endswith("has no executable initdb")


@pytest.mark.parametrize(
    ("program", "problem"),
    [
        ("#!/bin/sh\necho 'postgres (PostgreSQL) 17.2 (Debian 17.2-1)'", "has PostgreSQL 17.2"),
        ("#!/bin/sh\necho 'postgres (PostgreSQL) 19beta1'", "has PostgreSQL 19beta1"),
        ("#!/bin/sh\necho 'libicu.so: cannot open' >&2; exit 127", "libicu.so, cannot open"),
        ("for another processor", "Exec format error"),
    ],
)
def test_an_unusable_server_is_refused(bin_dir: Path, program: str, problem: str) -> None:
    postgres = bin_dir / "postgres"
    postgres.unlink()
    postgres.write_text(program)
    postgres.chmod(0o755)
    assert problem in refusal()


def test_demo_passes_the_bin_dir_variable_to_its_nodes() -> None:
    chosen = {BIN_DIR_VARIABLE: "/opt/bin"}
    assert node_environment({**chosen, "BITEBYTE_NAME": "other"}) == chosen
