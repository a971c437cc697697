"""Kills the leader's process repeatedly while no operator is running.

BITEBYTE_K8S_KILLS (default 5) sets the number of kills in the timed test, which needs an idle
machine.
"""

import os

import pytest

from bitebyte_e2e.k8s import faults
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures, check_time, percentile
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.operator_install import OperatorInstall
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.steps import report_observation, step

pytestmark = pytest.mark.part("kubernetes-failover", order=5)


KILLS = int(os.environ.get("BITEBYTE_K8S_KILLS") or 5)
RECOVERY_P99_S_MAX = 2.0


@pytest.mark.part("kubernetes-smoke", order=2)
def test_failover_works_without_an_operator(
    night_owl: BarCluster, operator: OperatorInstall
) -> None:
    kill_leaders(night_owl, operator, slug="leader-killed", kills=2)


def test_orders_resume_within_two_seconds_of_a_leader_failure(
    night_owl: BarCluster, operator: OperatorInstall, figures: Figures
) -> None:
    recoveries_s = kill_leaders(night_owl, operator, slug="failover-time", kills=KILLS)
    p50_s, p99_s = percentile(recoveries_s, 50), percentile(recoveries_s, 99)
    figures.record(
        "leader killed, no operator",
        kills=KILLS,
        p50_s=round(p50_s, 2),
        p99_s=round(p99_s, 2),
        max_s=round(max(recoveries_s), 2),
    )
    check_time("until an order is confirmed, p99", p99_s, RECOVERY_P99_S_MAX)


def kill_leaders(
    cluster: BarCluster, operator: OperatorInstall, *, slug: str, kills: int
) -> list[float]:
    """Checks that each failure is followed by an election, confirmed orders and a complete cluster,
    and that no order is lost. Returns the seconds from each kill to the next confirmed order."""
    guests = GuestLoad(cluster, slug)
    with step("the operator is scaled to nothing"):
        operator.scale(0)
    recoveries_s: list[float] = []
    with guests, step(f"the leader is killed {kills} times"):
        for number in range(1, kills + 1):
            wait_three_nodes(cluster)
            guests.wait_more(5)
            victim = cluster.wait_leader()
            term = term_of(cluster)
            killed_ns = faults.kill_node_process(cluster, victim)
            recoveries_s.append(guests.recovery_s(killed_ns))
            assert term_of(cluster) > term, "orders are confirmed without an election"
            report_observation(
                f"{number}: {victim} killed, an order confirmed {recoveries_s[-1]:.2f} s later"
            )
        wait_three_nodes(cluster)
    guests.check_invariants(pods=3)
    return recoveries_s


def term_of(cluster: BarCluster) -> int:
    """Returns the Raft term of the member behind the leader Service."""
    url = cluster.service_url()
    view = poll_until(lambda: cluster.view(url), what=f"{url} responds")
    return int(view["term"])


def wait_three_nodes(cluster: BarCluster) -> None:
    """Waits until every member serves and the leader Service points to the leader."""

    def whole() -> bool:
        views = {pod: cluster.view(url) for pod, url in cluster.pod_urls().items()}
        leaders = [pod for pod, seen in views.items() if seen and seen["node"]["role"] == "leader"]
        if len(views) != 3 or None in views.values() or len(leaders) != 1:
            return False
        return cluster.slice_address() == cluster.pods()[leaders[0]]["status"]["podIP"]

    poll_until(whole, what="three nodes serve, and the Service leads to the leader")
