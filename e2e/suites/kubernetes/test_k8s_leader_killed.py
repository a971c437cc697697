"""The leader's process is killed, again and again, while there is no operator at all.

Kills: BITEBYTE_K8S_KILLS (default 20), and five in the smoke test.
"""

import os

import pytest

from bitebyte_e2e.k8s import faults
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures, check_time, percentile
from bitebyte_e2e.k8s.guests import Guests
from bitebyte_e2e.k8s.operator_install import OperatorInstall
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.steps import say, step

KILLS = int(os.environ.get("BITEBYTE_K8S_KILLS") or 20)
RECOVERY_P99_S_MAX = 2.0


@pytest.mark.parametrize("kills", [pytest.param(5, id="short"), pytest.param(KILLS, id="full")])
def test_customers_order_on_when_the_leader_is_killed_without_an_operator(
    night_owl: BarCluster,
    operator: OperatorInstall,
    figures: Figures,
    kills: int,
    request: pytest.FixtureRequest,
) -> None:
    guests = Guests(night_owl, f"leader-killed-{request.node.callspec.id}")
    with step("the operator is scaled to nothing"):
        operator.scale(0)
    recoveries_s: list[float] = []
    with guests, step(f"the leader is killed {kills} times"):
        for number in range(1, kills + 1):
            wait_three_nodes(night_owl)
            guests.wait_more(5)
            victim = night_owl.wait_leader()
            killed_ns = faults.kill_node_process(night_owl, victim)
            recoveries_s.append(guests.recovery_s(killed_ns))
            say(f"{number}: {victim} killed, an order confirmed {recoveries_s[-1]:.2f} s later")
        wait_three_nodes(night_owl)
    guests.judge(pods=3)
    p50_s, p99_s = percentile(recoveries_s, 50), percentile(recoveries_s, 99)
    figures.record(
        "leader killed, no operator",
        kills=kills,
        p50_s=round(p50_s, 2),
        p99_s=round(p99_s, 2),
        max_s=round(max(recoveries_s), 2),
    )
    check_time("until an order is confirmed, p99", p99_s, RECOVERY_P99_S_MAX)


def wait_three_nodes(cluster: BarCluster) -> None:
    """Every member serves, and the Service leads to the one that leads."""

    def whole() -> bool:
        views = {pod: cluster.view(url) for pod, url in cluster.pod_urls().items()}
        leaders = [pod for pod, seen in views.items() if seen and seen["node"]["role"] == "leader"]
        if len(views) != 3 or None in views.values() or len(leaders) != 1:
            return False
        return cluster.slice_address() == cluster.pods()[leaders[0]]["status"]["podIP"]

    poll_until(whole, what="three nodes serve, and the Service leads to the leader", timeout_s=300)
