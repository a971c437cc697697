"""A fenced leader transfers leadership, keeps its database running and rejoins with the same ID."""

from pathlib import Path

import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.repairs import expecting_repair, member_ids, wait_for_suggested_command
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-operations", order=12)


def test_fenced_member_stops_replicating_until_it_is_unfenced(
    kubernetes: Kubernetes, night_owl: BarCluster, figures: Figures, tmp_path: Path
) -> None:
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, night_owl.namespace, tmp_path)
    kubectl = f"kubectl --namespace {night_owl.namespace}"
    fence = f"{kubectl} annotate barcluster/{night_owl.name} --overwrite bitebyte.io/fence="
    guests, ids, uids = GuestLoad(night_owl, "fence"), member_ids(night_owl), night_owl.uids()
    with guests, expecting_repair(night_owl, guests, figures, "the leader is fenced and let go"):
        leader = night_owl.wait_leader()
        with step(f"{leader} is fenced"):
            owner.type(fence + leader)
            logs = f"{kubectl} logs {leader} || true"
            poll_until(lambda: "node.fenced" in owner.type(logs), what="it says so", timeout_s=180)
            assert [one["name"] for one in night_owl.status["members"] if one["fenced"]] == [leader]
        psql = f"{kubectl} exec {leader} -c postgres -- psql -h /run/postgresql"
        count = f"{psql} -Atc 'select count(*) from raft_log'"
        held = int(owner.type(count))
        with step("a second fence is refused, and customers go on"):
            owner.type(f"{fence}{leader},{night_owl.wait_leader()}")
            night_owl.wait_condition("Progressing", "False", reason="OrderRefused", timeout_s=60)
            guests.wait_more()
        assert int(owner.type(count)) == held > 0
        owner.type(wait_for_suggested_command(night_owl, "Degraded", "bitebyte.io/fence-"))
    assert member_ids(night_owl) == ids
    assert {pod for pod, uid in night_owl.uids().items() if uid != uids[pod]} == {leader}
    guests.check_invariants(pods=3)
