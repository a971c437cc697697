"""Commands stop their child processes when their terminal closes, with no parent-death signal."""

import contextlib
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Generator
from pathlib import Path

import psutil
import pytest

from bitebyte.demo.messages import say
from bitebyte_e2e.ports import free_port_block
from bitebyte_e2e.terminal import AS_CONTROLLING_TERMINAL
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

pytestmark = pytest.mark.part("components")

STUB_NODE = Path(__file__).with_name("demo_node_double.py")
DEMO = f"""
import sys
from bitebyte.__main__ import main
from bitebyte.demo import run
real = run.node_command
run.node_command = lambda plan, *plans, **options: (
    real(plan, *plans, **options) if plan.name == "node-1"
    else (sys.executable, {str(STUB_NODE)!r}, str(plan.http_port))
)
main()
"""
COMMAND = """
import asyncio, os, signal
from signal import SIGHUP, SIGTERM, raise_signal
from bitebyte.cli.stop_signals import run_cancelling_on_sigterm, stopping_on_hangup
async def work():
    soon = asyncio.get_running_loop().call_soon
    try:
        {work}
    finally:
        raise_signal(SIGHUP)
        await asyncio.sleep(0)
        print("cleaned up", flush=True)
signal.signal(SIGHUP, signal.SIG_DFL)
{setup}
with stopping_on_hangup():
    {start}
    run_cancelling_on_sigterm(work())
"""


@contextlib.contextmanager
def terminal_that_closes(folder: Path, *arguments: str) -> Generator[psutil.Process]:
    """Runs Python in a terminal, and yields the first PostgreSQL server that it starts. Then
    closes the terminal, and checks that no process is left."""
    setpriv = folder / "setpriv"
    setpriv.write_text(
        '#!/bin/sh\nif [ "$1" = --pdeathsig ]; then shift 3; exec "$@"; fi\n'
        f'exec {shutil.which("setpriv")} "$@"\n'
    )
    setpriv.chmod(0o755)
    environment = {"PATH": f"{folder}:{os.environ['PATH']}", "BITEBYTE_PASSWORD": "a long password"}
    master, slave = os.openpty()
    # The tests themselves may be running under `nohup`.
    command = [*AS_CONTROLLING_TERMINAL, "env", "--default-signal=HUP", sys.executable, *arguments]
    process = subprocess.Popen(
        command, stdin=slave, stdout=slave, stderr=slave, cwd=folder, env=os.environ | environment
    )
    os.close(slave)

    def server_pid() -> int | None:
        assert process.poll() is None, os.read(master, 4096)
        for path in folder.glob("data/*/postgres/postmaster.pid"):
            if "ready" in (words := path.read_text().split()):
                return int(words[0])
        return None

    children = list[psutil.Process]()
    try:
        with open(master, "rb"):
            server = psutil.Process(wait_until(server_pid, what="a database runs"))
            children = [server, *psutil.Process(process.pid).children()]
            yield server
        assert process.wait(DEADLINE_S) == -signal.SIGHUP
        wait_until(lambda: not any(map(is_alive, children)), what="all children have exited")
    finally:
        for child in filter(is_alive, children):
            child.terminate()
        process.terminate()
        process.wait(DEADLINE_S)


def is_alive(process: psutil.Process) -> bool:
    with contextlib.suppress(psutil.NoSuchProcess):
        return process.status() != psutil.STATUS_ZOMBIE
    return False


def test_closed_terminal_stops_the_demo_and_the_database_of_a_killed_node(tmp_path: Path) -> None:
    port = free_port_block(9)
    ports = (f"--http-port={port}", f"--peer-port={port + 3}", f"--admin-port={port + 6}")
    with terminal_that_closes(tmp_path, "-c", DEMO, "demo", "--data=data", *ports) as server:
        os.kill(server.ppid(), signal.SIGKILL)


def test_closed_terminal_stops_serve_and_its_database(tmp_path: Path) -> None:
    port = free_port_block(3)
    ports = (f"--listen=127.0.0.1:{port}", f"--peer-port={port + 1}", f"--admin-port={port + 2}")
    options = ("--data=data", "--bar=Owl", "--email=kim@example.org", *ports)
    with terminal_that_closes(tmp_path, "-m", "bitebyte", "serve", *options):
        pass


def test_demo_drops_output_to_a_closed_terminal() -> None:
    master, slave = os.openpty()
    out = os.fdopen(slave, "w")
    os.close(master)
    with contextlib.redirect_stdout(out):
        say("Stopping the nodes.")
    with pytest.raises(OSError, match="Input/output error"):
        out.close()


def run_command(*, setup: str = "", start: str = "", work: str = "pass") -> tuple[int, str]:
    command = [sys.executable, "-c", COMMAND.format(setup=setup, start=start, work=work)]
    ended = subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    return ended.returncode, (ended.stdout + ended.stderr).strip()


@pytest.mark.parametrize("name", ["SIGHUP", "SIGTERM"])
@pytest.mark.parametrize(
    "work",
    ["soon(raise_signal, {}); await asyncio.Future()", "raise_signal({}); signal.pause()"],
    ids=["waiting", "blocked"],
)
def test_cancelled_command_cleans_up_despite_another_hangup(work: str, name: str) -> None:
    assert run_command(work=work.format(name)) == (-signal.SIGTERM, "cleaned up")


def test_hangup_ends_a_command_at_once_if_it_has_nothing_to_stop() -> None:
    assert run_command(start="raise_signal(SIGHUP)") == (-signal.SIGHUP, "")


def test_hangup_stays_ignored_under_nohup() -> None:
    assert run_command(setup="signal.signal(SIGHUP, signal.SIG_IGN)") == (0, "cleaned up")


def test_first_process_of_a_container_gets_no_hangup_handler() -> None:
    start = "raise SystemExit(signal.getsignal(SIGHUP) is not signal.SIG_DFL)"
    assert run_command(setup="os.getpid = lambda: 1", start=start) == (0, "")
