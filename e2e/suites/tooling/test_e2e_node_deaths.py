"""A node that exits unexpectedly fails its test, even if the test kills it afterwards."""

import os
import signal
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bitebyte_e2e.k8s.pod_watch import PodWatch
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.node_deaths import WatchedProcess, take_deaths
from bitebyte_e2e.waiting import wait_until

CRASHING_TESTS = """
from bitebyte_e2e.nodes.node_deaths import WatchedProcess

def test_restart_after_a_crash(tmp_path):
    crash = "echo last words; kill -SEGV $$"
    node = WatchedProcess(["sh", "-c", crash], name="node-1", output=tmp_path / "log", cwd=tmp_path)
    node.wait()
    node.kill()

def test_next():
    pass
"""


def started(script: str, folder: Path) -> WatchedProcess:
    output = folder / "log"
    command = ["sh", "-c", f"echo started; {script}"]
    process = WatchedProcess(command, name="node-1", output=output, cwd=folder)
    wait_until(output.read_text, what="it has started")
    return process


def test_a_crash_before_a_planned_kill_fails_that_test_alone(tmp_path: Path) -> None:
    (tmp_path / "conftest.py").write_text((REPOSITORY / "conftest.py").read_text())
    (tmp_path / "test_crash.py").write_text(CRASHING_TESTS)
    options = ["-q", "-ppytest_timeout", f"--basetemp={tmp_path / 'temporary'}"]
    done = subprocess.run(
        [sys.executable, "-m", "pytest", *options],
        cwd=tmp_path,
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
    )
    assert "1 failed, 1 passed" in done.stdout, done.stdout + done.stderr
    assert "node-1 was killed by signal 11" in done.stdout
    assert "last words" in done.stdout


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGTERM])
@pytest.mark.parametrize("is_planned", [True, False])
def test_exit_by_signal_is_reported_unless_the_harness_sent_it(
    tmp_path: Path, number: int, is_planned: bool
) -> None:
    process = started("exec sleep 1000", tmp_path)
    if is_planned:
        process.send_signal(number)
    else:
        os.kill(process.pid, number)
    process.wait()
    process.send_signal(number)
    assert len(take_deaths()) == (0 if is_planned else 1)


@pytest.mark.parametrize(("code", "deaths"), [(3, 0), (4, 1), (0, 1)])
def test_exit_code_other_than_the_expected_one_is_reported(
    tmp_path: Path, code: int, deaths: int
) -> None:
    process = started(f"exit {code}", tmp_path)
    process.expect_exit(3)
    process.wait()
    assert len(take_deaths()) == deaths


@pytest.mark.parametrize(
    ("code", "reason", "deaths"),
    [(139, "Error", 1), (4, "Error", 1), (137, "OOMKilled", 1), (137, "Error", 0), (3, "Error", 0)],
)
def test_a_restarted_pod_is_reported_once_with_its_previous_log(
    code: int, reason: str, deaths: int
) -> None:
    ended = {"exitCode": code, "reason": reason, "containerID": "containerd://1"}
    status = {"name": "node", "state": {"running": {}}, "lastState": {"terminated": ended}}
    pod = {"metadata": {"name": "owl-0", "namespace": "bar"}}
    api: Any = SimpleNamespace(logs=lambda *_, previous: "last words" if previous else "")
    watch = PodWatch(lambda namespace: namespace == "bar")
    watch.expected_exits = (3,)
    for expected in (deaths, 0):
        watch.check(api, pod | {"status": {"containerStatuses": [status]}})
        assert [death.endswith("last words") for death in take_deaths()] == [True] * expected
