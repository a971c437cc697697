"""A cluster of real node processes on free loopback ports, each with its own database.

It starts with three members; tests can add and remove members.
"""

import random
from collections.abc import Callable, Generator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx

from bitebyte_e2e.api.http_client import PROBE_TIMEOUT_S, new_http_client
from bitebyte_e2e.nodes.database_template import make_data_dir
from bitebyte_e2e.nodes.node_deaths import assert_no_deaths
from bitebyte_e2e.nodes.node_process import NodeProcess, NodeSpec
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S, WaitExpired, pause, wait_until


@dataclass(frozen=True)
class Leader:
    name: str
    term: int


class Cluster:
    """Starts, kills and inspects the nodes. It is not thread-safe."""

    def __init__(
        self,
        folder: Path,
        *,
        seed: int,
        site_dir: Path | None = None,
        arguments: tuple[str, ...] = (),
        program: Path | None = None,
        place: Callable[[NodeSpec], NodeSpec] = lambda spec: spec,
    ) -> None:
        """Prepares the nodes without starting them. The same seed gives the same ids, but not
        ports.

        `arguments` are extra arguments for every node. For `program`, see NodeProcess. `place`
        can give each node another address and folder.
        """
        chance = random.Random(seed)
        self.folder = folder
        self._site_dir = site_dir
        self._more_arguments = arguments
        self._program = program
        self._place = place
        self.cluster_id = chance.getrandbits(62) + 1
        self._ports: list[int] = []
        """Every port that was ever assigned to a node of this cluster."""
        founders = [
            self._lay_out(f"node-{number}", member_id=chance.getrandbits(62) + 1)
            for number in (1, 2, 3)
        ]
        self._founders = founders
        self.nodes = {spec.name: self._node(spec) for spec in founders}
        """The tracked nodes by name. The dict is replaced, never mutated, so other threads can
        read it."""
        self._http = new_http_client()

    def _lay_out(self, name: str, *, member_id: int) -> NodeSpec:
        ports = free_ports(4, besides=self._ports)
        self._ports += ports
        http_port, peer_port, admin_port, metrics_port = ports
        spec = NodeSpec(
            name=name,
            member_id=member_id,
            http_port=http_port,
            peer_port=peer_port,
            admin_port=admin_port,
            metrics_port=metrics_port,
            data_dir=self.folder / name,
        )
        return self._place(spec)

    def _node(self, spec: NodeSpec, *arguments: str) -> NodeProcess:
        log_path = self.folder / f"{spec.name}.out"
        # Another version creates its own schema. The install suite covers real first starts.
        make_data_dir(spec.data_dir, migrated=self._program is None)
        return NodeProcess(spec, (*self._arguments(spec), *arguments), log_path, self._program)

    def _arguments(self, spec: NodeSpec) -> tuple[str, ...]:
        arguments = ["--name", spec.name, "--data-dir", str(spec.data_dir)]
        arguments += ["--http-listen", f"{spec.host}:{spec.http_port}"]
        arguments += ["--peer-listen", f"{spec.host}:{spec.peer_port}"]
        arguments += ["--admin-listen", f"{spec.host}:{spec.admin_port}"]
        arguments += ["--metrics-listen", f"{spec.host}:{spec.metrics_port}"]
        if spec in self._founders:
            for member in self._founders:
                arguments += ["--member", member.member]
        arguments += ["--cluster-id", str(self.cluster_id), "--insecure-cookie"]
        if self._site_dir is not None:
            arguments += ["--site-dir", str(self._site_dir)]
        return (*arguments, *self._more_arguments)

    @property
    def specs(self) -> tuple[NodeSpec, ...]:
        return tuple(node.spec for node in self.nodes.values())

    @property
    def urls(self) -> dict[str, str]:
        return {spec.name: spec.url for spec in self.specs}

    @property
    def admin_urls(self) -> dict[str, str]:
        return {spec.name: spec.admin_url for spec in self.specs}

    def bootstrap(self, *, timeout_s: float = DEADLINE_S) -> None:
        """Starts all nodes for the first time, and waits until they are ready."""
        for node in self.nodes.values():
            node.start("--bootstrap")
        self.wait_ready(timeout_s=timeout_s)

    def start_joiner(self, name: str) -> NodeProcess:
        """Starts a node with an empty database that waits to be added. Call `track` once it has
        joined."""
        node = self.create_joiner(name)
        node.start()
        return node

    def create_joiner(self, name: str) -> NodeProcess:
        """Creates a joining node without starting it, so that a test can read its ports."""
        return self._node(self._lay_out(name, member_id=0), "--join")

    def is_admin_api_up(self, node: NodeProcess) -> bool:
        """Returns whether the node's admin API responds, member or not. Fails if the node has
        exited."""
        if not node.is_running:
            raise AssertionError(f"{node.spec.name} ended ({node.exit_code}); {node.log_tail()}")
        try:
            answer = self._http.get(f"{node.spec.admin_url}/admin/v1/identity")
        except httpx.TransportError:
            return False
        return answer.status_code == 200

    def track(self, node: NodeProcess) -> None:
        """Adds a joined node to `nodes`, so that workloads use it and checks include it."""
        self.nodes = {**self.nodes, node.spec.name: node}

    def stop_and_forget(self, name: str) -> None:
        """Stops a removed member if it is running, and drops it from `nodes`."""
        node = self.nodes[name]
        self.nodes = {other: node for other, node in self.nodes.items() if other != name}
        if node.is_running:
            node.stop()

    def start(self, name: str) -> None:
        """Restarts a stopped node. Call `wait_ready` to wait until it serves requests."""
        self.nodes[name].start()

    def kill(self, name: str) -> None:
        """Kills the node with SIGKILL, which also ends its database."""
        self.nodes[name].kill()

    def kill_all(self) -> None:
        """Sends SIGKILL to all nodes within microseconds, and then waits for them to exit."""
        for node in self.nodes.values():
            node.send_kill()
        for node in self.nodes.values():
            node.reap()

    def close(self) -> dict[str, int | None]:
        """Stops all nodes, even after errors, and returns their exit codes by name. Raises
        AssertionError if a node died unexpectedly, which also fails benchmarks and the soak
        test."""
        codes: dict[str, int | None] = {}
        problems: list[AssertionError] = []
        for name, node in self.nodes.items():
            try:
                codes[name] = node.stop() if node.is_running else node.exit_code
            except AssertionError as problem:
                problems.append(problem)
        self._http.close()
        assert_no_deaths()
        if problems:
            raise problems[0]
        return codes

    def is_ready(self, name: str) -> bool:
        try:
            url = f"{self.urls[name]}/readyz"
            return self._http.get(url, timeout=PROBE_TIMEOUT_S).status_code == 200
        except httpx.TransportError:
            return False

    def wait_ready(self, *names: str, timeout_s: float = DEADLINE_S) -> None:
        """Waits until these nodes (default: all) are ready. Fails at once, with the log, if one
        exits."""
        wanted = names or tuple(self.nodes)

        def all_ready() -> bool:
            for name in wanted:
                node = self.nodes[name]
                if not node.is_running:
                    raise AssertionError(f"{name} ended ({node.exit_code}); {node.log_tail()}")
            return all(self.is_ready(name) for name in wanted)

        try:
            wait_until(all_ready, what=f"{', '.join(wanted)} ready", timeout_s=timeout_s)
        except WaitExpired as problem:
            late = [name for name in wanted if not self.is_ready(name)]
            tails = "\n".join(self.nodes[name].log_tail() for name in late)
            raise WaitExpired(f"{problem}\n{tails}") from None

    def view(self, name: str, *, at: int | None = None) -> dict[str, Any] | None:
        """Returns a node's response to `GET /cluster`, or None if it is down or lacks the index
        `at`."""
        params = {} if at is None else {"at": str(at)}
        # Without `at`, callers poll all nodes, including frozen ones.
        timeout_s = PROBE_TIMEOUT_S if at is None else DEADLINE_S
        try:
            url = f"{self.urls[name]}/api/v1/cluster"
            answer = self._http.get(url, params=params, timeout=timeout_s)
        except httpx.TransportError:
            return None
        return answer.json() if answer.status_code == 200 else None

    def leader(self) -> Leader | None:
        """Returns the node that reports being leader in the highest term, or None."""
        found: Leader | None = None
        for spec in self.specs:
            seen = self.view(spec.name)
            if seen is None or seen["node"]["role"] != "leader":
                continue
            if found is None or seen["term"] > found.term:
                found = Leader(spec.name, seen["term"])
        return found

    def wait_leader(self, *, timeout_s: float = DEADLINE_S) -> Leader:
        return wait_until(self.leader, what="a leader", timeout_s=timeout_s)

    def applied_index(self, name: str) -> int | None:
        seen = self.view(name)
        return None if seen is None else int(seen["state"]["index"])

    def wait_settled(self, *, timeout_s: float = DEADLINE_S) -> int:
        """Waits until all nodes stay at the same applied index, and returns that index."""

        def common_index() -> int | None:
            first = {self.applied_index(name) for name in self.nodes}
            if len(first) != 1 or None in first:
                return None
            pause(0.1)
            second = {self.applied_index(name) for name in self.nodes}
            return first.pop() if first == second else None

        return wait_until(common_index, what="all nodes at one index", timeout_s=timeout_s)

    def state_hashes(self, at: int) -> dict[str, str | None]:
        """Returns each node's chained state hash after entry `at`, or None where it is unknown."""
        hashes: dict[str, str | None] = {}
        for name in self.nodes:
            seen = self.view(name, at=at)
            hashes[name] = None if seen is None else seen["state"]["hash"]
        return hashes

    def logs(self) -> str:
        """Returns the end of every node's output."""
        return "\n\n".join(node.log_tail() for node in self.nodes.values())


@contextmanager
def running_cluster(
    folder: Path,
    *,
    seed: int,
    site_dir: Path | None = None,
    arguments: tuple[str, ...] = (),
    program: Path | None = None,
) -> Generator[Cluster]:
    cluster = Cluster(folder, seed=seed, site_dir=site_dir, arguments=arguments, program=program)
    try:
        cluster.bootstrap()
        yield cluster
    finally:
        cluster.close()
