"""Runs `bitebyte demo` as a process, reads its output and stops it with Ctrl-C."""

import re
import shlex
import signal
import subprocess
from collections import Counter
from collections.abc import Generator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from bitebyte.demo.messages import KILL_KEY
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.node_deaths import NATIVE_CRASH, WatchedProcess, last_output, report_death
from bitebyte_e2e.terminal import AS_CONTROLLING_TERMINAL, Terminal, plain_text
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

WITHOUT_DEMO_BANNER = """document.addEventListener("readystatechange", () =>
  document.querySelector("meta[name=bitebyte-demo]")?.remove())"""
"""An init script that makes the demo's pages look and load like those of any other install."""


@dataclass(frozen=True)
class DemoAccount:
    email: str
    password: str


class DemoProcess:
    """One run of the demo. Its output is saved to `output_path`."""

    def __init__(
        self, line: str, *, data_dir: Path, output: Path, in_terminal: bool = False
    ) -> None:
        """`line` is the command to run in the repository root. It must set the ports."""
        ports = {name: int(port) for name, port in re.findall(r"--(\w+)-port (\d+)", line)}
        self.data_dir = data_dir
        self.urls = [f"http://127.0.0.1:{ports['http'] + number}" for number in range(3)]
        self.admin_url = f"http://127.0.0.1:{ports['admin']}"
        self.output_path = output
        self._expected_exits: list[tuple[str, str]] = []
        output.write_bytes(b"")
        self.terminal = Terminal(output) if in_terminal else None
        prefix = AS_CONTROLLING_TERMINAL if in_terminal else ()
        self._process = WatchedProcess(
            [*prefix, *shlex.split(line), "--data", str(data_dir)],
            name="the demo",
            output=output,
            cwd=REPOSITORY,
            env=child_environment(),
            **(self.terminal.streams if self.terminal else {}),
        )

    @property
    def output(self) -> str:
        return plain_text(self.output_path)

    def wait_open(self) -> None:

        def is_open() -> bool:
            assert self._process.poll() is None, f"the demo ended:\n{self.output}"
            return "is open" in self.output and "Ctrl-C" in self.output

        try:
            wait_until(is_open, what="the demo is open")
        except AssertionError as problem:
            problem.add_note(self.output + "\n" + self.node_logs())
            raise

    def account(self, role: str) -> DemoAccount:
        """Returns the printed credentials of `guest` or `merchant`."""
        found = re.search(rf"^\s*{role}\s+(\S+@\S+)\s+(\S+)\s*$", self.output, re.MULTILINE)
        assert found is not None, f"no sign-in of the {role} in:\n{self.output}"
        return DemoAccount(found[1], found[2])

    @contextmanager
    def client(self, role: str, url: str) -> Generator[Client]:
        """Yields a client that is signed in as `guest` or `merchant`."""
        account = self.account(role)
        with Client(url) as client:
            client.sign_in(email=account.email, password=account.password)
            yield client

    def leader(self) -> tuple[str, str]:
        """Returns the name and URL of the node that the demo last showed as the leader."""
        pattern = re.compile(r"^(node-\d)  (\S+)  leader", re.MULTILINE)
        return wait_until(lambda: pattern.findall(self.output), what="a leader is shown")[-1]

    def press_kill_key(self) -> None:
        assert self.terminal is not None, "the demo reads keys only in a terminal"
        self.terminal.type(KILL_KEY)

    def node_pids(self, name: str) -> list[int]:
        """Returns every process id that the demo has printed for this node, in order."""
        shown = re.findall(rf"^{name}\b.*\bpid (\d+)", self.output, re.MULTILINE)
        return list(dict.fromkeys(int(pid) for pid in shown))

    def node_logs(self) -> str:
        return "\n".join(
            f"{path}:\n" + "\n".join(path.read_text(errors="replace").splitlines()[-30:])
            for path in sorted(self.data_dir.glob("node-*/node.log"))
        )

    def interrupt(self) -> int:
        """Sends SIGINT, as Ctrl-C does, and returns the exit code."""
        self._process.send_signal(signal.SIGINT)
        return self._process.wait(DEADLINE_S)

    def wait_exit(self, code: int) -> None:
        """Waits until the demo exits by itself, which it must do with this code."""
        self._process.wait_exit(code)

    def expect_kill(self, name: str) -> None:
        """Allows one `kill -9` of that node."""
        self._expected_exits.append((name, "was killed by signal 9"))

    def close(self) -> None:
        """Stops the demo with SIGTERM if it is running, and kills it if that takes too long."""
        if self._process.poll() is None:
            self._process.send_signal(signal.SIGTERM)
            try:
                self._process.wait(DEADLINE_S)
            except subprocess.TimeoutExpired:
                self._process.kill()
                self._process.wait()
        if self.terminal is not None:
            self.terminal.close()
        self._report_deaths()

    def _report_deaths(self) -> None:
        """Reports the nodes that died unexpectedly. It also reads their logs, because the demo
        does not announce a crash during shutdown."""
        for name in re.findall(r"Killing the leader, (node-\d)", self.output):
            self.expect_kill(name)
        exits = Counter(re.findall(r"^(node-\d) (.+); restarting in", self.output, re.MULTILINE))
        deaths = dict((exits - Counter(self._expected_exits)).keys())
        for log in sorted(self.data_dir.glob("node-*/node.log")):
            name, said = log.parent.name, last_output(log)
            if name in deaths or NATIVE_CRASH in said:
                how = deaths.get(name, "crashed")
                report_death(log, f"The demo's {name} {how}. The end of {log}:\n{said}")
