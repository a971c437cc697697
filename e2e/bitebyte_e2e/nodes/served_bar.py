"""`bitebyte serve` from an installed package, as it runs on the machine under the counter."""

import os
import signal
import subprocess
from pathlib import Path

import httpx

from bitebyte_e2e.nodes.node_deaths import WatchedProcess
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S, wait_until


class ServedBar:
    """One folder with a bar. It can be started again after it was stopped or killed."""

    def __init__(self, program: Path, folder: Path) -> None:
        """`folder` is where it is typed, and empty at first."""
        self._program = program
        self._folder = folder
        self._ports = free_ports(3)
        self.url = f"http://127.0.0.1:{self._ports[0]}"
        self.output_path = folder.with_suffix(".out")
        self._process: WatchedProcess | None = None

    @property
    def output(self) -> str:
        """What it has printed since it was started last."""
        return self.output_path.read_text(errors="replace")

    def start(self, *options: str, password: str = "", stdin: int = subprocess.DEVNULL) -> None:
        """Starts it and waits until it says that the bar is open. `stdin` may be a terminal."""
        self._launch(options, password, stdin)
        wait_until(self._is_open, what="the bar is open")

    def refusal(self, exit_code: int) -> str:
        """Starts it, expects it to exit with that code, and returns its output."""
        self._launch((), "", subprocess.DEVNULL).wait_exit(exit_code)
        return self.output

    def _launch(self, options: tuple[str, ...], password: str, stdin: int) -> WatchedProcess:
        http, peer, admin = self._ports
        ports = [f"--listen=127.0.0.1:{http}", f"--peer-port={peer}", f"--admin-port={admin}"]
        self.output_path.write_bytes(b"")
        self._process = WatchedProcess(
            [self._program, "serve", "--data=bar", *ports, *options],
            name="bitebyte serve",
            output=self.output_path,
            cwd=self._folder,
            stdin=stdin,
            # Else password prompts would go to the terminal in which the tests run.
            start_new_session=stdin != subprocess.DEVNULL,
            env={"PATH": os.environ["PATH"], "BITEBYTE_PASSWORD": password},
        )
        return self._process

    def _is_open(self) -> bool:
        assert self._process is not None
        assert self._process.poll() is None, f"it ended:\n{self.output}"
        return "The bar is open" in self.output and httpx.get(self.url).status_code == 200

    def end(self, number: signal.Signals = signal.SIGINT) -> int:
        """Stops it as told, or kills it; returns the exit code."""
        assert self._process is not None
        if self._process.poll() is None:
            self._process.send_signal(number)
        return self._process.wait(DEADLINE_S)
