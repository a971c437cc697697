"""Tests that a log gives the same state on the oldest and the newest supported Python."""

import subprocess
from pathlib import Path

import pytest
import unicode_log

pytestmark = pytest.mark.part("pythons")


ROOT = Path(__file__).resolve().parents[4]
OLDEST, NEWEST = "3.11", "3.15"


def run(version: str, *arguments: str | Path) -> str:
    python = ROOT / ".venv" / "tools" / f"python-{version}" / "bin" / "python"
    assert python.exists(), f"run `make .venv/tools/python-{version}`"
    command = [python, unicode_log.__file__, *arguments]
    return subprocess.check_output(command, env={"PYTHONPATH": str(ROOT / "app")}, text=True)


def test_log_replays_to_the_same_hash_on_the_oldest_and_newest_python(tmp_path: Path) -> None:
    run(NEWEST, "write", tmp_path / "log")
    hashes = {run(version, "replay", tmp_path / "log") for version in (OLDEST, NEWEST)}
    assert hashes == {unicode_log.RELEASED_HASH}


@pytest.mark.parametrize("version", [OLDEST, NEWEST])
def test_pinned_unicode_agrees_with_each_python_on_characters_it_knows(version: str) -> None:
    assert run(version, "compare") == ""
