"""Tests the output, exit codes and files of `python -m bitebyte_simulation`."""

import subprocess
import sys
from pathlib import Path

import pytest

from bitebyte.domain.orders import placement as ordering
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_simulation.__main__ import main
from bitebyte_simulation.run import run_plan
from bitebyte_simulation.scenario_file import read_scenario
from bitebyte_simulation.trace import decode_transitions

pytestmark = pytest.mark.part("search")


def test_search_without_violations_exits_with_0(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["--seeds", "2", "--first", "5"]) == 0
    assert capsys.readouterr().out.splitlines()[-1].startswith("2 seeds, ")


def test_search_runs_seeds_in_several_processes() -> None:
    command = [sys.executable, "-m", "bitebyte_simulation", "--seeds", "2", "--jobs", "2"]
    done = subprocess.run(command, check=True, capture_output=True, text=True, timeout=DEADLINE_S)
    assert done.stdout.splitlines()[-1].startswith("2 seeds, ")


def test_one_seed_prints_the_same_trace_each_time(capsys: pytest.CaptureFixture[str]) -> None:
    traces: list[str] = []
    for _ in range(2):
        assert main(["--seed", "3", "--trace"]) == 0
        traces.append(capsys.readouterr().out)
    assert traces[0] == traces[1]
    assert len(traces[0].splitlines()) > 2_000
    assert "seed 3 (safety)" in traces[0].splitlines()[-1]


def test_failing_seed_prints_a_replay_command_and_writes_a_shrunk_scenario(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(ordering, "apply_once", lambda view, command, run, _: run(view, command))
    scenario_file = tmp_path / "failing.txt"
    options = ["--seeds", "20", "--shrink-to", str(scenario_file), "--shrink-runs", "60"]
    assert main(options) == 1
    out = capsys.readouterr().out
    assert "BROKEN at step " in out
    assert "python -m bitebyte_simulation --seed " in out
    plan = read_scenario(scenario_file.read_text())
    assert len(plan.operations) < 30  # the original plan has 60
    violation = run_plan(plan).violation
    assert violation is not None
    assert f"{violation.invariant}: " in out
    assert main(["--replay", str(scenario_file)]) == 1
    monkeypatch.undo()
    assert main(["--replay", str(scenario_file)]) == 0


def test_transitions_option_writes_json_lines(tmp_path: Path) -> None:
    file = tmp_path / "transitions.ndjson"
    assert main(["--seed", "2", "--transitions", str(file)]) == 0
    assert len(list(decode_transitions(file.read_bytes().splitlines()))) > 1_000
    assert main(["--seeds", "2", "--validate"]) == 0
