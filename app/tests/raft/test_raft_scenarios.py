"""Runs every scenario file and compares its output with the expected output.

To accept a change in behaviour, run with REWRITE_SCENARIOS=1 and review the diff.
"""

from pathlib import Path

import pytest
from membership_interpreter import MembershipInterpreter
from scenario_files import play
from scenario_interpreter import Interpreter
from scenario_text import parse, render

HERE = Path(__file__).parent
SCENARIOS = sorted((HERE / "scenarios").glob("*.txt"))
ARITHMETIC = sorted((HERE / "scenarios_arithmetic").glob("*.txt"))


@pytest.mark.parametrize("path", SCENARIOS, ids=lambda path: path.stem)
def test_scenario_produces_its_expected_output(path: Path) -> None:
    play(path, Interpreter().run)


@pytest.mark.parametrize("path", ARITHMETIC, ids=lambda path: path.stem)
def test_membership_arithmetic_scenario_produces_its_expected_output(path: Path) -> None:
    play(path, MembershipInterpreter().run)


def test_command_without_a_separator_is_reported_with_its_line_number() -> None:
    with pytest.raises(ValueError, match="line 3"):
        parse("# prose\n\nadd-nodes 3\nok\n")


@pytest.mark.parametrize("path", [*SCENARIOS, *ARITHMETIC], ids=lambda path: path.stem)
def test_scenario_file_survives_a_parse_and_render_round_trip(path: Path) -> None:
    assert render(parse(path.read_text())) == path.read_text()


@pytest.mark.parametrize("path", [*SCENARIOS, *ARITHMETIC], ids=lambda path: path.stem)
def test_scenario_file_begins_with_a_description(path: Path) -> None:
    first, *_ = parse(path.read_text())
    assert len(" ".join(line for line in first.prose if line.startswith("#"))) > 60


def test_scenario_with_wrong_expected_output_fails(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("REWRITE_SCENARIOS", raising=False)
    path = tmp_path / "wrong.txt"
    path.write_text("given voters=1\n----\nvoters=2\n")
    with pytest.raises(AssertionError):
        play(path, MembershipInterpreter().run)
