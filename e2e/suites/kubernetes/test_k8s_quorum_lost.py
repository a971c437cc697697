"""Two of three members are lost, and the owner runs only the command that the status recommends."""

from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.k8s import faults
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.repairs import (
    expecting_repair,
    member_ids,
    volume_names,
    wait_for_suggested_command,
)
from bitebyte_e2e.k8s.session import INGRESS_HOST, Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-machine-loss", order=3)


def test_cluster_is_rebuilt_from_its_survivor_and_lost_members_cannot_rejoin(
    kubernetes: Kubernetes, new_cluster: NewCluster, figures: Figures, tmp_path: Path
) -> None:
    """The survivor is the leader, so every confirmed order must still exist."""
    cluster = new_cluster("rebuilt")
    cluster.apply()
    before = cluster.wait_ready()
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, cluster.namespace, tmp_path)
    guests = GuestLoad(cluster, "quorum-lost")
    with guests:
        survivor, volumes = cluster.wait_leader(), volume_names(cluster)
        lost = sorted(set(kubernetes.machines.nodes) - {cluster.node_of(survivor)})
        with expecting_repair(cluster, guests, figures, "two machines of three are lost"):
            with step(f"{' and '.join(lost)} lose their power"):
                for node in lost:
                    kubernetes.machines.power_off(node)
                command = wait_for_suggested_command(cluster, "Available", "bitebyte.io/recover")
            assert [one["name"] for one in cluster.status["recoveryOffer"]["survivors"]] == [
                survivor
            ]
            assert (cluster.status["clusterID"], volume_names(cluster)) == (
                before["clusterID"],
                volumes,
            )
            with step(command):
                owner.type(command)
                cluster.wait_condition("Available", "True", timeout_s=300)
        after = member_ids(cluster)
        with step("the lost machines are back after all, and change nothing"):
            faults.restore(kubernetes.machines, kubernetes.api)
            guests.wait_more()
        assert member_ids(cluster) == after
        assert cluster.status["recovery"]["previousClusterID"] == before["clusterID"]
    guests.check_invariants(pods=3)


@pytest.mark.part("kubernetes-storage", order=6)
def test_cluster_recovers_from_one_survivor_when_its_peers_return_with_empty_volumes(
    kubernetes: Kubernetes, new_cluster: NewCluster, figures: Figures, tmp_path: Path
) -> None:
    cluster = new_cluster("emptied")
    cluster.apply()
    cluster.wait_ready()
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, cluster.namespace, tmp_path)
    kubectl = f"kubectl --namespace {cluster.namespace}"
    order = f"bitebyte.io/transfer=emptied-2@{cluster.status['leader']['term']}"
    owner.type(f"{kubectl} annotate barcluster/emptied {order}")
    wait_until(lambda: cluster.leader() == "emptied-2", what="the last pod leads", timeout_s=60)
    guests = GuestLoad(cluster, "emptied")
    with guests:
        owner.type(
            f"{kubectl} delete " + " ".join(f"pvc/data-emptied-{n} pod/emptied-{n}" for n in (0, 1))
        )
        wait_until(
            lambda: cluster.condition("Available")[2].count("with an empty volume") == 2,
            what="both are back, empty",
            timeout_s=300,
        )
        with expecting_repair(cluster, guests, figures, "recovery after two volumes of three"):
            owner.type(wait_for_suggested_command(cluster, "Available", "bitebyte.io/recover"))
    guests.check_invariants(pods=3)


def test_a_follower_that_survives_alone_serves_the_menu_and_refuses_writes(
    kubernetes: Kubernetes, night_owl: BarCluster, ingress_address: str
) -> None:
    guests = GuestLoad(night_owl, "menu-only")
    survivor = min(set(night_owl.pods()) - {night_owl.wait_leader()})
    address = night_owl.pods()[survivor]["status"]["podIP"]
    site, host = f"http://{ingress_address}", {"Host": INGRESS_HOST}
    bar = f"{site}/api/v1/bars/menu-only"

    def serves_menu() -> bool:
        try:
            is_published = night_owl.slice_address() == address
            return is_published and httpx.get(f"{bar}/menu", headers=host, timeout=5).is_success
        except httpx.TransportError:
            return False

    with step(f"every machine but that of {survivor} loses its power"):
        for node in set(kubernetes.machines.nodes) - {night_owl.node_of(survivor)}:
            kubernetes.machines.power_off(node)
        wait_until(serves_menu, what="the ingress serves the menu", timeout_s=60)
    assert "<html" in httpx.get(site, headers=host).text
    owner = host | {"Authorization": f"Bearer {guests.merchant_token}"}
    refused = httpx.patch(bar, json={"ordering_state": "paused"}, headers=owner, timeout=30)
    assert (refused.status_code, refused.json()["code"]) == (503, "no_leader")
    with step("the machines return, and so do orders"):
        faults.restore(kubernetes.machines, kubernetes.api)
        night_owl.wait_ready()
        with guests:
            guests.wait_more()
    guests.check_invariants(pods=3)
