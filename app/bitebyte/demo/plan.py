"""Computes the addresses, folders and command lines of the demo's nodes."""

import dataclasses
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Literal

from bitebyte.demo.data_folder import NODE_NAMES, ClusterFile
from bitebyte.repository.postgres.own_binaries import BIN_DIR_VARIABLE

HOST = "127.0.0.1"
"""The demo listens only on loopback, so other machines cannot reach it."""
LOADER_HEADER = "bitebyte-demo-loader"
"""Marks the requests that a node serves while the bar is being loaded."""
HTTP_PORT_DEFAULT = 8080
PEER_PORT_DEFAULT = 7080
ADMIN_PORT_DEFAULT = 9080
METRICS_PORT_DEFAULT = 9180


@dataclasses.dataclass(frozen=True, slots=True)
class DemoOptions:
    """The demo's command-line options. Each port is the first of a range: node n listens on
    `http_port + n - 1`, and likewise for its peer, admin and metrics ports."""

    data_dir: Path
    http_port: int = HTTP_PORT_DEFAULT
    peer_port: int = PEER_PORT_DEFAULT
    admin_port: int = ADMIN_PORT_DEFAULT
    site_dir: Path | None = None
    """The built site. If None, the nodes serve only the API."""
    metrics_port: int = METRICS_PORT_DEFAULT
    rules_path: Path | None = None
    """The Prometheus alert rules. If None, monitoring is off and the nodes expose no metrics."""

    @property
    def prometheus_port(self) -> int:
        """The first port after the nodes' metrics ports."""
        return self.metrics_port + len(NODE_NAMES)

    def listeners(self) -> list[tuple[int, str]]:
        """Returns every port that the demo needs, with its purpose."""
        firsts = {"HTTP": self.http_port, "peer link": self.peer_port, "admin API": self.admin_port}
        listeners = list[tuple[int, str]]()
        if self.rules_path is not None:
            firsts["metrics"] = self.metrics_port
            listeners.append((self.prometheus_port, "Prometheus"))
        for purpose, first in firsts.items():
            listeners += (
                (first + at, f"{purpose} of {name}") for at, name in enumerate(NODE_NAMES)
            )
        return listeners


@dataclasses.dataclass(frozen=True, slots=True)
class NodePlan:
    """One node's identity, ports and data folder."""

    name: str
    member_id: int
    http_port: int
    peer_port: int
    data_dir: Path
    admin_port: int = ADMIN_PORT_DEFAULT
    metrics_port: int | None = None
    """None disables the metrics listener."""

    @property
    def url(self) -> str:
        return f"http://{HOST}:{self.http_port}"

    @property
    def admin_url(self) -> str:
        return f"http://{HOST}:{self.admin_port}"

    @property
    def log_path(self) -> Path:
        return self.data_dir / "node.log"

    @property
    def has_database(self) -> bool:
        return (self.data_dir / "postgres" / "PG_VERSION").exists()


def plan_nodes(options: DemoOptions, cluster: ClusterFile) -> tuple[NodePlan, ...]:
    """Returns the nodes' plans, ordered by port and thus by name."""
    return tuple(
        NodePlan(
            name=member.name,
            member_id=member.id,
            http_port=options.http_port + offset,
            peer_port=options.peer_port + offset,
            admin_port=options.admin_port + offset,
            metrics_port=None if options.rules_path is None else options.metrics_port + offset,
            data_dir=options.data_dir / member.name,
        )
        for offset, member in enumerate(cluster.members)
    )


def node_command(
    plan: NodePlan,
    plans: Sequence[NodePlan],
    *,
    cluster_id: int,
    site_dir: Path | None,
    entry: Literal["--bootstrap", "--join"] | None,
    follows_history_clock: bool = False,
) -> tuple[str, ...]:
    """Returns a node's command line. Any local user can read it, so it holds no secrets. `entry`
    tells a node with an empty database how to enter the cluster."""
    program = ("bitebyte.cli.demo_node",) if follows_history_clock else ("bitebyte", "node")
    command = [
        *(sys.executable, "-m", *program),
        *("--name", plan.name),
        *("--data-dir", str(plan.data_dir)),
        *("--http-listen", f"{HOST}:{plan.http_port}"),
        *("--peer-listen", f"{HOST}:{plan.peer_port}"),
        *("--admin-listen", f"{HOST}:{plan.admin_port}"),
        *("--cluster-id", str(cluster_id)),
    ]
    for member in plans:
        command += ["--member", f"{member.name}={member.member_id}@{HOST}:{member.peer_port}"]
    for origin in (plan.url, f"http://localhost:{plan.http_port}"):
        command += ["--site-origin", origin]
    if plan.metrics_port is not None:
        command += ["--metrics-listen", f"{HOST}:{plan.metrics_port}"]
    if entry is not None:
        command.append(entry)
    if site_dir is not None:
        command += ["--site-dir", str(site_dir)]
    # The demo uses plain HTTP on loopback, over which a browser may not send a Secure cookie.
    command += ["--insecure-cookie", "--log-format", "console"]
    return tuple(command)


def node_environment(environment: Mapping[str, str]) -> dict[str, str]:
    """Returns the environment without BITEBYTE_* variables, except the PostgreSQL binary folder.
    Nodes read options from them, and the demo must not inherit those meant for another node."""
    return {
        name: value
        for name, value in environment.items()
        if name == BIN_DIR_VARIABLE or not name.startswith("BITEBYTE_")
    }
