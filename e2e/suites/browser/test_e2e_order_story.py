"""An order's page follows it from the reservation to the payment."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser

from bitebyte_e2e.browser.tab_steps import expect_texts, tab_scenario
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster


def test_order_page_shows_the_reservation_the_pour_and_the_payment(
    chromium: Browser, cluster: Cluster, artifacts_dir: Path
) -> None:
    with tab_scenario(chromium, cluster.urls[cluster.wait_leader().name], artifacts_dir) as evening:
        evening.enable_tabs()
        evening.order("guest-0", Negroni=2, Daiquiri=1)
        (order,) = evening.request("GET /orders")["items"]
        (tab,) = evening.request("GET /tabs")["items"]
        staff = evening.phone("owner", f"{evening.work}/orders/{order['id']}")
        drinks = staff.page.get_by_role("region", name="Drinks")
        expect_texts(drinks, "2 × Negroni", "60 ml", "Reserved")

        for status in ("accepted", "preparing", "ready"):
            order = evening.move(order, status)
        payment = {"method": "card", "amount_minor": tab["balance_minor"], "payments_seen": 0}
        evening.request(f"POST /tabs/{tab['id']}/payments", payment)
        expect_texts(drinks, "Poured")
        timeline = staff.page.get_by_role("region", name="Timeline")
        expect_texts(timeline, "Ready", "Poured", "Card · Receipt 1")
        staff.screenshot("order-story")
        assert not staff.overflows_sideways()
