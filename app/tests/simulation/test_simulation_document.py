"""Runs the simulator commands shown in docs/internals/raft.md, with a smaller budget."""

import re
from pathlib import Path

import pytest

from bitebyte_simulation.__main__ import main

pytestmark = pytest.mark.part("search")


PAGE = (Path(__file__).parents[3] / "docs" / "internals" / "raft.md").read_text("utf-8")
SECTION = PAGE.split("## The simulator's worlds")[1].split("\n## ")[0]


def commands(word: str) -> list[list[str]]:
    lines = re.findall(r"^    python -m bitebyte_simulation (.*)$", SECTION, re.MULTILINE)
    found = [line.split() for line in lines if word in line]
    assert found
    return found


def test_blind_search_counts_all_mutants_and_fails_if_any_survive(capsys) -> None:
    (command,) = commands("--blind")
    assert main([*command, "--seconds", "0.001"]) == 1  # one seed for each
    last = capsys.readouterr().out.splitlines()[-1]
    told = re.fullmatch(r"19 mutants, (\d+) survived, \d+ s of processor time", last)
    assert told
    assert int(told[1]) < 19


@pytest.mark.parametrize("command", commands("--reach"), ids=" ".join)
def test_reach_option_reports_line_and_event_pair_coverage(command: list[str], capsys) -> None:
    assert main([*command, "--seeds", "1"]) == 0
    out = capsys.readouterr().out
    for line in (r"raft: \d+ of \d+ lines", r"node: \d+ of \d+ lines", r"\d+ of 169 pairs met"):
        assert re.search(f"^{line}", out, re.MULTILINE)


def test_a_long_search_prints_the_seed_to_continue_from(capsys) -> None:
    (command,) = commands("--seconds")
    first = int(command[command.index("--first") + 1])
    assert main([*command, "--seeds", "2", "--jobs", "1"]) == 0
    assert capsys.readouterr().out.endswith(f"go on with --first {first + 2}\n")


@pytest.mark.parametrize(
    ("arguments", "complaint"),
    [("--world core --tabs", "are for --world wide"), ("--reach --jobs 2", "in one process")],
)
def test_incompatible_options_are_refused(arguments, complaint, capsys) -> None:
    with pytest.raises(SystemExit, match="2"):
        main(arguments.split())
    assert complaint in capsys.readouterr().err
