"""docs/internals/raft.md names code; what it names exists."""

import importlib
import re
from functools import reduce
from pathlib import Path

import pytest

DOCUMENT = Path(__file__).parents[3] / "docs" / "internals" / "raft.md"
CLASSES = {
    "Core": "core",
    "RawNode": "rawnode",
    "RaftLog": "log",
    "Quorum": "quorum",
    "ReadRounds": "read_index",
}


def named() -> list[tuple[str, str]]:
    """(name, file it is said to be in, or nothing) of all code in the table of rules."""
    section = DOCUMENT.read_text("utf-8").split("## Where each rule lives")[1].split("\n## ")[0]
    rows = "\n".join(line for line in section.splitlines() if line.startswith("|"))
    return sorted(set(re.findall(r"`([A-Za-z_.]+)`(?: in `([a-z_/]+)\.py`)?", rows)))


@pytest.mark.parametrize(("name", "file"), named())
def test_the_code_that_a_rule_is_said_to_live_in_exists(name: str, file: str) -> None:
    names = name.split(".")
    if not file:
        file = f"raft/{CLASSES.get(names[0], names[0])}"
        names = names if names[0] in CLASSES else names[1:]
    module = importlib.import_module(f"bitebyte.{file.replace('/', '.')}")
    assert names
    assert reduce(getattr, names, module)


def test_the_table_names_code_at_all() -> None:
    assert len(named()) > 35
