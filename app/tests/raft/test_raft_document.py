"""Checks that the code named in docs/internals/raft.md exists."""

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
    """Returns (name, file or "") for each identifier in the document's table of rules."""
    section = DOCUMENT.read_text("utf-8").split("## Where each rule lives")[1].split("\n## ")[0]
    rows = "\n".join(line for line in section.splitlines() if line.startswith("|"))
    return sorted(set(re.findall(r"`([A-Za-z_.]+)`(?: in `([a-z_/]+)\.py`)?", rows)))


@pytest.mark.parametrize(("name", "file"), named())
def test_identifier_in_the_table_of_rules_exists(name: str, file: str) -> None:
    names = name.split(".")
    if not file:
        file = f"raft/{CLASSES.get(names[0], names[0])}"
        names = names if names[0] in CLASSES else names[1:]
    module = importlib.import_module(f"bitebyte.{file.replace('/', '.')}")
    assert names
    assert reduce(getattr, names, module)


def test_table_of_rules_yields_enough_identifiers() -> None:
    assert len(named()) > 35
