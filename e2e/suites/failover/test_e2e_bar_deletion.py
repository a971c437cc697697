"""Failover while the leader is purging a deleted bar."""

import subprocess
import sys

import pytest

from bitebyte_e2e.api.bar import PASSWORD, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.busy_bar import enable_tabs, promote
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("fault-injection")


def test_new_leader_finishes_the_purge_and_all_members_agree(cluster: Cluster) -> None:
    leader = cluster.wait_leader().name
    other = next(name for name in cluster.urls if name != leader)
    with Client(cluster.urls[other]) as owner:
        orders = dict[str, str]()
        for slug in ("kept", "doomed"):
            bar = open_bar(owner, slug=slug)
            enable_tabs(owner, slug)
            lines = {"lines": [{"product_id": bar.products["Negroni"], "quantity": 1}]}
            orders[slug] = owner.place_order(bar.id, lines, key=f"order-{slug}").body["id"]
        promote(cluster.admin_urls[other], owner.expect(200, "GET", "/me")["email"])
        owner.expect(200, "PATCH", "/admin/bars/doomed", json={"is_suspended": True})
        owner.expect(204, "DELETE", "/admin/bars/doomed")
        wait_until(
            lambda: owner.request("GET", f"/orders/{orders['doomed']}").status == 404,
            what="the purge has reached the orders",
            timeout_s=120,
        )
        cluster.kill(leader)
        wait_until(lambda: "bar.purged" in cluster.logs(), what="the purge ends", timeout_s=60)
        assert "bar.purged" not in cluster.nodes[leader].log_tail()
        cluster.start(leader)
        cluster.wait_ready(leader)
        owner.sign_in(email="owner@kept.example", password=PASSWORD)
        owner.expect(200, "GET", f"/orders/{orders['kept']}")
    members = [f"--admin={url}" for url in cluster.admin_urls.values()]
    subprocess.run([sys.executable, "-m", "bitebyte", "verify", *members], check=True, timeout=60)
    assert "order.missing" not in cluster.logs()
