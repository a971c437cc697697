"""One node as an operating system process that can be killed and started again."""

import signal
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.nodes.node_deaths import WatchedProcess
from bitebyte_e2e.waiting import DEADLINE_S


@dataclass(frozen=True)
class NodeSpec:
    """A node's name, id, ports and data directory, which stay the same across restarts."""

    name: str
    member_id: int
    """If this is 0, the node generates its own id when it joins."""
    http_port: int
    peer_port: int
    admin_port: int
    metrics_port: int
    data_dir: Path
    host: str = "127.0.0.1"
    launcher: tuple[str, ...] = ()
    """A command prefix that executes the node, such as `nsenter`."""

    @property
    def url(self) -> str:
        return f"http://{self.host}:{self.http_port}"

    @property
    def admin_url(self) -> str:
        return f"http://{self.host}:{self.admin_port}"

    @property
    def metrics_url(self) -> str:
        return f"http://{self.host}:{self.metrics_port}/metrics"

    @property
    def member(self) -> str:
        """The node as a value for the `--member` flag."""
        return f"{self.name}={self.member_id}@{self.host}:{self.peer_port}"


@dataclass
class NodeProcess:
    """A node's process. Its database is a child process and dies with it."""

    spec: NodeSpec
    arguments: tuple[str, ...]
    log_path: Path
    program: Path | None = None
    """The sources of another release (see `released_program`) to use from the next start, or
    None for this checkout."""
    _process: WatchedProcess | None = None

    @property
    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    @property
    def pid(self) -> int:
        assert self._process is not None, f"{self.spec.name} was never started"
        return self._process.pid

    @property
    def exit_code(self) -> int | None:
        """The exit code, or None while the node runs. A negative code is the signal that killed
        it."""
        return None if self._process is None else self._process.poll()

    def start(self, *extra_arguments: str) -> None:
        """Starts the node without waiting, and appends its output to `log_path`."""
        assert not self.is_running, f"{self.spec.name} is already running"
        self.log_path.parent.mkdir(parents=True, exist_ok=True)
        environment = child_environment()
        if self.program is not None:
            environment["PYTHONPATH"] = str(self.program / "app")
        command = [*self.spec.launcher, sys.executable, "-m", "bitebyte", "node"]
        self._process = WatchedProcess(
            [*command, *self.arguments, *extra_arguments],
            name=self.spec.name,
            output=self.log_path,
            env=environment,
            start_new_session=True,
        )

    def expect_exit(self, *codes: int) -> None:
        """Allows the process that was started last to exit by itself with one of these codes."""
        assert self._process is not None
        self._process.expect_exit(*codes)

    def send_stop(self) -> None:
        assert self._process is not None
        self._process.terminate()

    def kill(self) -> None:
        """Sends SIGKILL and waits until the process has exited."""
        self.send_kill()
        self.reap()

    def send_kill(self) -> None:
        """Sends SIGKILL without waiting. Call `reap` afterwards."""
        assert self._process is not None
        self._process.kill()

    def reap(self) -> None:
        """Waits until a killed process has ended."""
        assert self._process is not None
        self._process.wait()

    def stop(self) -> int:
        """Sends SIGTERM and returns the exit code. Kills the node and fails if it does not stop
        in time."""
        assert self._process is not None
        if self.is_running:
            self._process.send_signal(signal.SIGCONT)
            self._process.terminate()
        try:
            return self._process.wait(DEADLINE_S)
        except subprocess.TimeoutExpired:
            self.kill()
            raise AssertionError(
                f"{self.spec.name} did not stop within {DEADLINE_S:g} s; {self.log_tail()}"
            ) from None

    def freeze(self) -> None:
        """Suspends the process with SIGSTOP until `thaw` is called."""
        assert self._process is not None
        self._process.send_signal(signal.SIGSTOP)

    def thaw(self) -> None:
        assert self._process is not None
        self._process.send_signal(signal.SIGCONT)

    def log_tail(self, lines_max: int = 60) -> str:
        if not self.log_path.exists():
            return f"{self.log_path} does not exist"
        tail = self.log_path.read_text(errors="replace").splitlines()[-lines_max:]
        return f"the end of {self.log_path}:\n" + "\n".join(tail)
