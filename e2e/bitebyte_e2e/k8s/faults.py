"""Injects unannounced failures into pods and machines."""

import os
import signal
import time

from bitebyte_cluster.machines import Machines, container_pids, kill_marked
from bitebyte_e2e.k8s.api import Api, conditions
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.waiting import wait_until


def kill_node_process(cluster: BarCluster, pod: str) -> int:
    """Kills the pod's BiteByte process but not its database. Returns the monotonic time of the
    kill in nanoseconds, once the process is gone."""
    container = cluster.container_id(pod, "node")
    killed_ns = time.monotonic_ns()
    assert kill_marked(container) > 0, f"{pod}: nothing to kill"
    return killed_ns


def signal_node_process(cluster: BarCluster, pod: str, what: signal.Signals) -> None:
    """Signals the pod's BiteByte process. SIGSTOP and SIGCONT simulate CPU starvation."""
    pids = container_pids(cluster.container_id(pod, "node"))
    assert pids, f"{pod}: no process"
    for pid in pids:
        os.kill(pid, what)


def cut_between(machines: Machines, node: str, cluster: BarCluster) -> list[str]:
    """Partitions a machine from those that run the cluster's other pods, and returns their
    names. The control plane stays reachable."""
    peers = sorted({cluster.node_of(pod) for pod in cluster.pods()} - {node})
    machines.cut_off(node, *peers)
    return peers


def is_node_ready(api: Api, node: str) -> bool:
    found = api.get("Node", node)
    return found is not None and conditions(found).get("Ready", {}).get("status") == "True"


def wait_node(api: Api, node: str, *, ready: bool) -> None:
    wait_until(
        lambda: is_node_ready(api, node) == ready,
        what=f"{node} is {'ready' if ready else 'missed'}",
    )


def restore(machines: Machines, api: Api) -> None:
    """Undoes all faults: boots, thaws, reconnects and uncordons every machine."""
    for name in machines.names:
        machines.thaw(name)
        machines.boot(name)
        machines.heal(name)
        machines.resume_service(name, "kube-apiserver")
    wait_until(api.is_alive, what="the API server answers")
    for node in machines.nodes:
        wait_node(api, node, ready=True)
        api.patch("Node", node, None, {"spec": {"unschedulable": None}})
