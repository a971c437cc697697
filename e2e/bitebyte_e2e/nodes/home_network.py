"""A simulated home network: machines as network namespaces on a private bridge. Needs root.

Each machine has its own host name, network interface, home folder and shell. The test joins the
network as a phone would, but receives none of its multicast.
"""

import contextlib
import itertools
import os
import re
import signal
import subprocess
import sys
from collections.abc import Generator
from pathlib import Path
from typing import Final

from bitebyte_e2e.api.http_client import is_ready
from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.nodes.node_deaths import WatchedProcess
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

NETWORK: Final = "10.213.47"
PROGRAMS: Final = Path(sys.executable).parent
_HOUSES: Final = itertools.count()
_RESOLVE: Final = """python -c '
import sys, zeroconf
with zeroconf.Zeroconf(interfaces=[sys.argv[2]]) as asking:
    name = zeroconf.AddressResolverIPv4(sys.argv[1] + ".")
    name.request(asking, 2000)
    print(*name.parsed_addresses())'"""
_WITHOUT_IPV6: Final = ("addrgenmode", "none")
"""Disables IPv6 addresses, because an interface that has one sends multicast by itself."""
_RUNS_A_NODE: Final = re.compile(r"bitebyte (serve|join|node)\b")
_AS: Final = 'echo "$0" > /proc/sys/kernel/hostname; exec "$@"'


class RunningCommand:
    def __init__(self, process: WatchedProcess, output: Path) -> None:
        self.process = process
        self._output = output

    @property
    def said(self) -> str:
        return self._output.read_text(errors="replace")

    def wait_for_output(self, pattern: str, *, timeout_s: float = DEADLINE_S) -> str:
        """Waits until the output matches, and returns the first group or else the whole match.
        Fails if the command exits first."""

        def look() -> str | None:
            has_ended = self.process.poll() is not None
            found = re.search(pattern, self.said)
            assert found or not has_ended, f"it ended without {pattern!r}:\n{self.said}"
            return found and found[found.re.groups and 1]

        try:
            return wait_until(look, what=pattern, timeout_s=timeout_s)
        except AssertionError as problem:
            problem.add_note(self.said[-6000:])
            raise

    def end(self, number: signal.Signals = signal.SIGINT) -> int:
        """Signals the command if it is running, and returns its exit code."""
        if self.process.poll() is None:
            self.process.send_signal(number)
        return self.process.wait(DEADLINE_S)


class Machine:
    """A simulated machine, with its own network namespace, host name and home folder."""

    def __init__(self, house: str, name: str, number: int, home: Path) -> None:
        self.name = name
        self.address = f"{NETWORK}.{number}"
        self.home = home
        self.namespace = f"{house}-{name}"
        self.cable = f"bb-{name}"[:15]
        self.typed: list[RunningCommand] = []

    @property
    def url(self) -> str:
        return f"http://{self.address}:8080"

    @property
    def is_ready(self) -> bool:
        return is_ready(self.url)

    def resolve(self, name: str) -> str:
        """Resolves a `.local` name by multicast DNS. Returns an empty string if no machine
        responds."""
        return self.type(f"{_RESOLVE} {name} {self.address}").strip()

    def start(self, line: str, **variables: str) -> RunningCommand:
        """Starts a command in the background."""
        output = self.home / f"typed-{len(self.typed)}.txt"
        process = WatchedProcess(
            self._inside("bash", "-c", f"exec {line}"),
            name=f"a command on {self.name}",
            output=output,
            cwd=self.home,
            env=self._environment() | variables,
            # Linux divides CPU time between sessions, and machines must not share one.
            start_new_session=True,
        )
        if not _RUNS_A_NODE.search(line):
            process.expect_exit(0)
        self.typed.append(RunningCommand(process, output))
        return self.typed[-1]

    def type(self, line: str, *, exit_code: int = 0) -> str:
        """Runs the command, checks its exit code, and returns its output."""
        typed = self.start(line)
        typed.process.expect_exit(exit_code)
        ended = typed.process.wait(DEADLINE_S)
        assert ended == exit_code, f"{self.name}: {line}: exit {ended}\n{typed.said}"
        return typed.said

    def end(self) -> None:
        """Kills this machine's commands, newest first, because a command fails if its node exits
        first."""
        for typed in reversed(self.typed):
            if typed.process.poll() is None:
                typed.process.kill()
            typed.process.wait()

    def _inside(self, *command: str) -> list[str]:
        own_name = ("unshare", "--uts", "sh", "-c", _AS, self.name)
        return ["ip", "netns", "exec", self.namespace, *own_name, *command]

    def _environment(self) -> dict[str, str]:
        return child_environment() | {
            "HOME": str(self.home),
            "PATH": f"{PROGRAMS}:{os.environ['PATH']}",
        }


class HomeNetwork:
    """The bridge and its machines. Create it with `running_home_network`."""

    def __init__(self, folder: Path) -> None:
        self.name = f"bb{os.getpid()}-{next(_HOUSES)}"
        self._folder = folder
        self.machines: dict[str, Machine] = {}

    def machine(self, name: str) -> Machine:
        """Creates a machine with an empty home folder, and connects it to the network."""
        home = self._folder / name
        home.mkdir()
        machine = Machine(self.name, name, 10 + len(self.machines), home)
        self.machines[name] = machine
        inside, bridge = machine.namespace, self.name
        _ip("netns", "add", inside)
        card = ("peer", "name", "eth0", "netns", inside)
        _ip("-n", bridge, "link", "add", machine.cable, "type", "veth", *card)
        _ip("-n", bridge, "link", "set", machine.cable, "master", "br0", "up")
        _ip("-n", inside, "link", "set", "lo", "up")
        _ip("-n", inside, "link", "set", "eth0", "up")
        _ip("-n", inside, "addr", "add", f"{machine.address}/24", "dev", "eth0")
        return machine

    def pull_cable(self, machine: Machine) -> None:
        _ip("-n", self.name, "link", "set", machine.cable, "down")

    def plug_in(self, machine: Machine) -> None:
        _ip("-n", self.name, "link", "set", machine.cable, "up")

    def end(self) -> None:
        """Kills the commands on all machines, and deletes their namespaces."""
        for machine in self.machines.values():
            machine.end()
            _ip("netns", "del", machine.namespace)

    def move(self, machine: Machine, number: int) -> None:
        """Gives the machine a new IP address, as a DHCP server might."""
        _ip("-n", machine.namespace, "addr", "flush", "dev", "eth0")
        machine.address = f"{NETWORK}.{number}"
        _ip("-n", machine.namespace, "addr", "add", f"{machine.address}/24", "dev", "eth0")


@contextlib.contextmanager
def running_home_network(folder: Path) -> Generator[HomeNetwork]:
    """Creates the network. On exit, it kills all commands and removes the network."""
    made = HomeNetwork(folder)
    name = made.name
    with contextlib.ExitStack() as undoing:
        _ip("netns", "add", name)
        undoing.callback(_ip, "netns", "del", name)
        _ip("-n", name, "link", "add", "br0", "type", "bridge", "mcast_snooping", "0")
        _ip("-n", name, "link", "set", "br0", *_WITHOUT_IPV6)
        _ip("-n", name, "link", "set", "br0", "up")
        _ip("link", "add", name, "type", "veth", "peer", "name", "phone", "netns", name)
        undoing.callback(_ip, "link", "del", name)
        _ip("-n", name, "link", "set", "phone", "master", "br0", *_WITHOUT_IPV6)
        # The machines' multicast (mDNS, VRRP) stays in the namespaces.
        _ip("-n", name, "link", "set", "phone", "type", "bridge_slave", "mcast_flood", "off")
        _ip("-n", name, "link", "set", "phone", "up")
        _ip("link", "set", name, *_WITHOUT_IPV6)
        _ip("addr", "add", f"{NETWORK}.1/24", "dev", name)
        _ip("link", "set", name, "up")
        undoing.callback(made.end)
        yield made


def _ip(*words: str) -> None:
    done = subprocess.run(["ip", *words], check=False, capture_output=True, text=True)
    assert done.returncode == 0, f"ip {' '.join(words)}: {done.stderr}"
