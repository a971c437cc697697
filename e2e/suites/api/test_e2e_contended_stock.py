"""Ten thousand want one of a hundred servings, through three nodes."""

import pytest

from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.contended_stock import check_contention, run_contended_orders

pytestmark = pytest.mark.part("load")


ATTEMPTS = 10_000
SERVINGS = 100


@pytest.mark.timeout(900)
def test_a_hundred_of_ten_thousand_get_a_drink(cluster: Cluster) -> None:
    came = run_contended_orders(
        cluster, slug="rush", attempts=ATTEMPTS, servings=SERVINGS, at_once=48
    )
    check_contention(came, attempts=ATTEMPTS, servings=SERVINGS)
