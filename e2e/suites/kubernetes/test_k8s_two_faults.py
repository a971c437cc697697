"""A machine and another member's volume are lost at once, while the operator is killed at
random."""

import random
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.operator_install import NAMESPACE, OperatorInstall
from bitebyte_e2e.k8s.repairs import expecting_repair, member_ids, wait_replaced
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-machine-loss", order=4)


LIFE_S = (2, 15)
"""The range of seconds between an operator acquiring the Lease and being killed."""


def test_five_member_cluster_recovers_from_a_lost_machine_and_a_lost_volume(
    kubernetes: Kubernetes,
    operator: OperatorInstall,
    new_cluster: NewCluster,
    figures: Figures,
    seed: int,
) -> None:
    api, chance, cluster = kubernetes.api, random.Random(seed), new_cluster("twice")
    cluster.apply(replicas=5, repair={"machineAwaySeconds": 20})
    cluster.wait_ready()
    ids, nodes = member_ids(cluster), {pod: cluster.node_of(pod) for pod in cluster.pods()}
    alone = min(nodes, key=lambda pod: list(nodes.values()).count(nodes[pod]))
    emptied = chance.choice(sorted(set(nodes) - {alone}))
    is_over = threading.Event()

    def kill_operators() -> int:
        kills = 0
        while not is_over.wait(chance.uniform(*LIFE_S)):
            dying = operator.holder()
            kills += bool(operator.kill_containers(operator.container_ids()))
            for pod in operator.pods():  # New pods avoid the kubelet's restart backoff.
                api.delete("Pod", pod, NAMESPACE, grace_s=0)
            operator.wait_holder(other_than=dying)
        return kills

    guests = GuestLoad(cluster, "two-faults")
    with guests, ThreadPoolExecutor(1) as pool, step(f"{alone} and {emptied}, by seed {seed}"):
        killing = pool.submit(kill_operators)
        try:
            with expecting_repair(
                cluster, guests, figures, "two faults, operators dying", deleted=emptied
            ):
                kubernetes.machines.power_off(nodes[alone])
                api.delete("PersistentVolumeClaim", f"data-{emptied}", cluster.namespace)
                api.delete("Pod", emptied, cluster.namespace)
                wait_replaced(cluster, ids[alone], ids[emptied])
        finally:
            is_over.set()
    assert killing.result() >= 2
    guests.check_invariants(pods=5)
