"""Ten thousand orders compete for a hundred servings across three nodes."""

import pytest

from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.contended_stock import check_contention, run_contended_orders

pytestmark = pytest.mark.part("load")


ATTEMPTS = 10_000
SERVINGS = 100


@pytest.mark.timeout(900)
def test_exactly_100_of_10000_orders_for_100_servings_succeed(cluster: Cluster) -> None:
    came = run_contended_orders(
        cluster, slug="rush", attempts=ATTEMPTS, servings=SERVINGS, at_once=48
    )
    check_contention(came, attempts=ATTEMPTS, servings=SERVINGS)
