"""A cluster on isolated machines, with a supervisor that restarts members that exit."""

import contextlib
import signal
import time
from collections import Counter
from collections.abc import Callable, Generator, Iterable, Sequence
from pathlib import Path
from typing import Final, TypeVar

import httpx

from bitebyte.home.certificates import draw_authority
from bitebyte_e2e.cluster import Cluster
from bitebyte_e2e.node_process import NodeSpec
from bitebyte_e2e.waiting import pause, wait_until
from bitebyte_nemesis.machine import Machine, reap_databases
from bitebyte_nemesis.network import Network

T = TypeVar("T")

RECOVERY_S_MAX: Final = 300.0
"""For all that has to happen once the faults are over. It takes seconds; the rest is for a machine
that has other things to do."""
_LOG_ENTRIES_KEPT: Final = 100
"""So few that a member which was away for seconds needs a snapshot."""
_GLANCE_S_MAX: Final = 0.2
_TICK_S: Final = 0.05
_GIVING_UP_CODES: Final = (2, 3, 4, 5)
"""The exit codes of a node that cannot start or continue. No fault excuses a crash."""


class SupervisedCluster:
    """For one thread. Output goes to `folder`, disks lie in `scratch`. For the two programs see
    NodeProcess."""

    def __init__(
        self,
        folder: Path,
        scratch: Path,
        network: Network,
        *,
        seed: int,
        bad_hardware: Path | None,
        program: Path | None,
        founders_program: Path | None,
        has_tls: bool,
    ) -> None:
        self.network = network
        self.program = program
        """Of members that are started anew or join."""
        self.machines: dict[str, Machine] = {}
        """Of all that ever took part."""
        self.may_end: set[str] = set()
        """Members that a fault of this episode has given a reason to end by themselves."""
        self.may_be_damaged: set[str] = set()
        self.chores: list[Callable[[], None]] = []
        """Done at every tick."""
        self.machines_cut = 0
        """How often one has lost power."""
        self.pages_torn = Counter[str]()
        self._held_down = Counter[str]()
        self._stopped: set[str] = set()
        self._began_s = time.monotonic()
        self._http = httpx.Client(timeout=_GLANCE_S_MAX)
        authority = draw_authority() if has_tls else None

        def place(spec: NodeSpec) -> NodeSpec:
            self.machines[spec.name] = Machine(
                spec, scratch / spec.name, network, bad_hardware, authority
            )
            return self.machines[spec.name].spec

        arguments = ("--log-entries-kept", str(_LOG_ENTRIES_KEPT))
        self.cluster = Cluster(
            folder, seed=seed, arguments=arguments, program=founders_program, place=place
        )
        for machine in self.machines.values():
            machine.volume.sync()
        self.member_ids = {spec.name: str(spec.member_id) for spec in self.cluster.specs}

    def say(self, text: str) -> None:
        """A line of the round's story, with a time that the members' logs have, too."""
        clock = time.strftime("%H:%M:%S", time.gmtime())
        print(f"{clock} {time.monotonic() - self._began_s:6.1f} s  {text}", flush=True)

    def hosts(self, names: Iterable[str]) -> frozenset[str]:
        return frozenset(self.machines[name].host for name in names)

    def leader(self) -> str | None:
        """Who says so in the highest term, of those that answer at once."""
        terms: dict[str, int] = {}
        for name, url in self.cluster.urls.items():
            with contextlib.suppress(httpx.TransportError):
                answer = self._http.get(f"{url}/api/v1/cluster")
                if answer.is_success and answer.json()["node"]["role"] == "leader":
                    terms[name] = answer.json()["term"]
        return max(terms, key=terms.__getitem__, default=None)

    @contextlib.contextmanager
    def held_down(self, names: Sequence[str]) -> Generator[None]:
        """They may be killed in this context, and are started again after it."""
        for name in names:
            self.cluster.nodes[name].expect_exit(-signal.SIGKILL)
        self._held_down.update(names)
        self._stopped.update(names)
        try:
            yield
        finally:
            self._held_down.subtract(names)

    def retire(self, name: str) -> None:
        """Its machine is gone for good, with the disk. What its database said is kept."""
        if name in self.cluster.nodes:
            self._excuse_exits()
            self.cluster.nodes[name].expect_exit(-signal.SIGKILL)
            self.machines[name].switch_off()
            self.cluster.nodes[name].reap()
            self.cluster.dismiss(name)
            self.keep_database_log(name)

    def upgrade(self, name: str) -> None:
        """Without a fault: it stops as told, and is ready again with today's program."""
        node = self.cluster.nodes[name]
        self.say(f"{name} is upgraded")
        node.stop()
        node.program = self.program
        node.start()
        self.wait_all_ready()

    def keep_database_log(self, name: str) -> None:
        with contextlib.suppress(OSError):  # its disk has failed, or it never began
            said = (self.machines[name].spec.data_dir / "postgres.log").read_bytes()
            (self.cluster.folder / f"{name}.postgres.out").write_bytes(said)

    def end_episode(self) -> None:
        """A process that has met a fault may notice that later; the next one has no reason."""
        self._excuse_exits()
        self.may_end.clear()
        reap_databases()
        self.say("healed")

    def _excuse_exits(self) -> None:
        for name in self.may_end & self.cluster.nodes.keys():
            self.cluster.nodes[name].expect_exit(*_GIVING_UP_CODES)

    def tick(self) -> None:
        """Starts what has ended and is not held down, as systemd or a kubelet would."""
        for chore in self.chores:
            chore()
        self._excuse_exits()
        for name, node in self.cluster.nodes.items():
            if node.is_running or self._held_down[name]:
                continue
            if name not in self._stopped:
                self.say(f"{name} has ended with exit code {node.exit_code}")
            self._stopped.discard(name)
            node.start()

    def run_until(self, moment_s: float) -> None:
        """Ticks until that time of `time.monotonic`."""
        while (left_s := moment_s - time.monotonic()) > 0:
            self.tick()
            pause(min(left_s, _TICK_S))

    def wait_until(self, condition: Callable[[], T | None], *, what: str) -> T:
        """Ticks until it holds. Raises WaitExpired after `RECOVERY_S_MAX`."""

        def after_a_tick() -> T | None:
            self.tick()
            return condition()

        return wait_until(after_a_tick, what=what, timeout_s=RECOVERY_S_MAX)

    def wait_all_ready(self) -> None:
        cluster = self.cluster
        self.wait_until(lambda: all(map(cluster.is_ready, cluster.nodes)), what="all are ready")
