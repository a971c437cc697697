"""`NodeSupervisor` starts, restarts and stops one real process."""

import asyncio
import sys
from collections.abc import Callable
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from bitebyte.demo import supervisor
from bitebyte.demo.errors import DemoError
from bitebyte.demo.plan import NodePlan
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio

RUNS_FOREVER = "import signal; print('up', flush=True); signal.pause()"
IGNORES_SIGTERM = (
    "import os, signal, time; signal.signal(signal.SIGTERM, lambda *_: os.write(1, b'no')); "
    "os.write(1, b'up')\nwhile True: time.sleep(0.01)"
)


class SupervisedProgram:
    """A `NodeSupervisor` that runs a Python one-liner."""

    def __init__(self, folder: Path, program: str) -> None:
        self.plan = NodePlan("node-1", 1, http_port=1, peer_port=2, data_dir=folder / "node-1")
        self.keeper = supervisor.NodeSupervisor(self.plan)
        self.running = asyncio.create_task(self.keeper.run(lambda: (sys.executable, "-c", program)))

    @property
    def log(self) -> str:
        return self.plan.log_path.read_text() if self.plan.log_path.exists() else ""

    async def until(self, condition: Callable[[], bool]) -> None:
        async with asyncio.timeout(DEADLINE_S):
            while not condition():
                assert not self.running.done(), f"the supervisor ended early: {self.log}"
                await asyncio.sleep(0.01)

    async def stop(self) -> None:
        self.running.cancel()
        with pytest.raises(asyncio.CancelledError):
            await asyncio.wait_for(self.running, DEADLINE_S)
        assert self.keeper.pid is None


@pytest.fixture
def short_delays(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(supervisor, "RESTART_DELAYS_S", (0.01,))


@pytest.mark.usefixtures("short_delays")
async def test_killed_node_is_restarted_and_that_is_reported(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    node = SupervisedProgram(tmp_path, RUNS_FOREVER)
    await node.until(lambda: node.log.count("up") == 1)
    first_pid = node.keeper.pid
    node.keeper.kill()
    await node.until(lambda: node.log.count("up") == 2)
    assert node.keeper.pid not in (None, first_pid)
    assert capsys.readouterr().out == "node-1 was killed by signal 9; restarting in 0 s.\n"
    await node.stop()


async def test_stopping_sends_sigterm_and_does_not_restart_the_node(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    program = (
        "import os, signal, time\n"
        "signal.signal(signal.SIGTERM, lambda *_: (os.write(1, b'bye\\n'), os._exit(0)))\n"
        "os.write(1, b'up\\n')\nwhile True: time.sleep(0.01)"
    )
    node = SupervisedProgram(tmp_path, program)
    await node.until(lambda: "up" in node.log)
    await node.stop()
    assert node.log == "up\nbye\n"
    assert capsys.readouterr().out == ""


async def test_node_that_ignores_sigterm_can_be_killed(tmp_path: Path) -> None:
    node = SupervisedProgram(tmp_path, IGNORES_SIGTERM)
    await node.until(lambda: "up" in node.log)
    stopping = asyncio.create_task(node.stop())
    await node.until(lambda: "no" in node.log)
    node.keeper.kill()
    await stopping


@pytest.mark.usefixtures("short_delays")
@pytest.mark.parametrize(("exit_code", "starts"), [(2, 1), (3, 1), (1, 3)])
async def test_node_that_cannot_start_ends_the_demo_with_an_excerpt_of_its_log(
    tmp_path: Path, exit_code: int, starts: int
) -> None:
    node = SupervisedProgram(tmp_path, f"import sys; print('no such bar'); sys.exit({exit_code})")
    with pytest.raises(DemoError, match=r"node-1 .*node\.log:\n(no such bar\n?)+$"):
        await asyncio.wait_for(node.running, DEADLINE_S)
    assert node.log.count("no such bar") == starts


async def test_node_that_has_served_is_restarted_with_backoff_even_after_a_fatal_exit_code(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sleep = AsyncMock(side_effect=[None] * 5 + [InterruptedError])
    monkeypatch.setattr(supervisor, "asyncio", AsyncMock(sleep=sleep))
    node = SupervisedProgram(tmp_path, "raise SystemExit(3)")
    node.keeper.served_pid = 1
    with pytest.raises(InterruptedError):
        await asyncio.wait_for(node.running, DEADLINE_S)
    assert [call.args[0] for call in sleep.call_args_list] == [3, 6, 12, 24, 30, 30]


async def test_node_runs_in_its_own_process_group_so_ctrl_c_does_not_reach_it(
    tmp_path: Path,
) -> None:
    program = f"import os; print(os.getpgrp() == os.getpid()); {RUNS_FOREVER}"
    node = SupervisedProgram(tmp_path, program)
    await node.until(lambda: "up" in node.log)
    assert node.log.startswith("True")
    await node.stop()
