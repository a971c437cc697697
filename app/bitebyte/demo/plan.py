"""Computes the addresses, folders and command lines of the demo's nodes, without I/O."""

import dataclasses
import enum
import itertools
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

from bitebyte.demo.cluster_file import NODES_COUNT, ClusterFile
from bitebyte.demo.errors import DatabaseVanished
from bitebyte.repository.postgres.own_binaries import BIN_DIR_VARIABLE

HOST = "127.0.0.1"
"""The demo listens only on loopback, so other machines cannot reach it."""
LOADER_HEADER = "bitebyte-demo-loader"
"""Marks the requests that a node serves while the bar is being loaded."""
HTTP_PORT_DEFAULT = 8080
PEER_PORT_DEFAULT = 7080
ADMIN_PORT_DEFAULT = 9080
METRICS_PORT_DEFAULT = 9180
PORT_MAX = 65_535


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
        return self.metrics_port + NODES_COUNT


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
    def database_marker_path(self) -> Path:
        """A file that PostgreSQL keeps in every data directory it has initialised."""
        return self.data_dir / "postgres" / "PG_VERSION"


def overlapping_ports(*first_ports: int) -> bool:
    """Returns whether any of the port ranges that start at these ports overlap."""
    ordered = sorted(first_ports)
    return any(after - before < NODES_COUNT for before, after in itertools.pairwise(ordered))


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


class StartMode(enum.StrEnum):
    """The flag that tells a node with an empty database how to enter the cluster."""

    BOOTSTRAP = "--bootstrap"
    JOIN = "--join"


def decide_entry(
    plan: NodePlan, cluster: ClusterFile, *, databases: Collection[str]
) -> StartMode | None:
    """Returns the flag to start a node with, or None if it continues from its database.

    `databases` names the nodes that have one. Only a node that has never been seen running may
    bootstrap. Any other may have voted and confirmed orders, so without its database it must wait
    to be re-added. Raises DatabaseVanished if a majority has lost its databases, leaving no quorum
    to re-add them, or if one was lost before the bar was loaded.
    """
    if plan.name not in cluster.bootstrapped:
        return StartMode.BOOTSTRAP
    lost = sorted({*cluster.bootstrapped} - {*databases})
    if 2 * len(lost) > len(cluster.members) or (lost and not cluster.is_bar_loaded):
        raise DatabaseVanished(
            f"missing from {plan.data_dir.parent}: the database of {' and of '.join(lost)}. The "
            "remaining data may lack confirmed orders, so no node was started. Restore the "
            f"folder, or delete {plan.data_dir.parent} to start over with an empty cluster."
        )
    return StartMode.JOIN if plan.name in lost else None


def node_command(
    plan: NodePlan,
    plans: Sequence[NodePlan],
    *,
    python: str,
    cluster_id: int,
    site_dir: Path | None,
    entry: StartMode | None,
    follows_history_clock: bool = False,
) -> tuple[str, ...]:
    """Returns a node's command line. Any local user can read it, so it holds no secrets."""
    program = ("bitebyte.cli.demo_node",) if follows_history_clock else ("bitebyte", "node")
    command = [
        *(python, "-m", *program),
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


def restart_delay_s(failures_in_a_row: int) -> float:
    """Returns the backoff before restarting a node: 3, 6, 12, 24, then 30 seconds.

    This lets the user watch the cluster serve without the node, and keeps a crash loop cheap.
    """
    assert failures_in_a_row >= 1
    return min(30.0, 3.0 * 2.0 ** min(failures_in_a_row - 1, 10))
