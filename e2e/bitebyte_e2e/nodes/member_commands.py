import json
import subprocess
import sys
from typing import Any

from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.nodes.node_process import NodeProcess
from bitebyte_e2e.waiting import DEADLINE_S


class CommandFailed(AssertionError):
    """A command exited with a non-zero code. The message includes its output."""


def bitebyte(*arguments: str, timeout_s: float = DEADLINE_S) -> Any:
    """Runs a command with `--json` and returns its decoded output. Raises CommandFailed."""
    command = [sys.executable, "-m", "bitebyte", *arguments, "--json"]
    done = subprocess.run(
        command,
        check=False,
        capture_output=True,
        text=True,
        timeout=timeout_s,
        env=child_environment(),
    )
    if done.returncode != 0:
        raise CommandFailed(f"{arguments}: exit {done.returncode}\n{done.stdout}\n{done.stderr}")
    return json.loads(done.stdout)


def add_learner(cluster: Cluster, joiner: NodeProcess) -> None:
    """Adds a joining node as a non-voting learner, without waiting for it to catch up."""
    _member(cluster, "add", joiner.spec.admin_url, "--learner", "--no-wait")


def member(cluster: Cluster, name: str) -> Any:
    """Returns the member's entry in `bitebyte member list`."""
    answer = _member(cluster, "list")
    return next(member for member in answer["members"] if member["name"] == name)


def _member(cluster: Cluster, *arguments: str) -> Any:
    admins = [part for url in cluster.admin_urls.values() for part in ("--admin", url)]
    return bitebyte("member", *arguments, *admins)


def add(cluster: Cluster, joiner: NodeProcess) -> None:
    """Adds a joining node, and waits until it is a voter."""
    _member(cluster, "add", joiner.spec.admin_url)
    cluster.track(joiner)


def remove(cluster: Cluster, name: str) -> None:
    """Removes a member from the configuration, then stops its process."""
    _member(cluster, "remove", name)
    cluster.stop_and_forget(name)


def replace(cluster: Cluster, name: str, joiner: NodeProcess) -> None:
    """Replaces a dead member with a joining node in one change, and waits until it is a voter."""
    cluster.stop_and_forget(name)
    _member(cluster, "replace", name, joiner.spec.admin_url)
    cluster.track(joiner)


def transfer(cluster: Cluster, name: str) -> None:
    _member(cluster, "transfer", name)


def voters(cluster: Cluster) -> set[str]:
    answer = _member(cluster, "list")
    return {member["name"] for member in answer["members"] if member["state"] == "voter"}


def level(cluster: Cluster) -> int:
    """Returns the cluster's command level, which all members support."""
    return _member(cluster, "list")["cluster_version"]


def verify(cluster: Cluster, *, timeout_s: float = DEADLINE_S) -> Any:
    """Returns the result of `bitebyte verify`, which compares the members' databases."""
    admins = [part for url in cluster.admin_urls.values() for part in ("--admin", url)]
    return bitebyte("verify", *admins, f"--timeout={timeout_s}", timeout_s=timeout_s)
