"""The demo's terminal output: the welcome text, exits and failovers."""

from pathlib import Path

from bitebyte.demo.bar_loader import GUEST, MERCHANT
from bitebyte.demo.failover import Failover
from bitebyte.demo.messages import (
    ending,
    failover_report,
    welcome,
)
from bitebyte.demo.plan import DemoOptions, NodePlan

PLAN = NodePlan(
    name="node-2", member_id=5, http_port=8081, peer_port=7081, data_dir=Path("data/demo/node-2")
)


def test_the_welcome_names_addresses_and_sign_ins() -> None:
    text = welcome(DemoOptions(data_dir=Path("data"), site_dir=Path("web/dist")), [PLAN])
    for expected in (PLAN.url, GUEST.email, GUEST.password, MERCHANT.email, MERCHANT.password):
        assert expected in text
    assert "make setup" not in text


def test_the_welcome_says_how_to_get_the_site_when_it_is_not_built() -> None:
    text = welcome(DemoOptions(data_dir=Path("data")), [PLAN])
    assert "make setup" in text
    assert "http://127.0.0.1:8081/api/v1/bars/night-owl/menu" in text


def test_exit_status_is_described_in_words() -> None:
    assert ending(-9) == "was killed by signal 9"
    assert ending(2) == "has an invalid configuration"
    assert ending(17) == "exited with code 17"


def test_the_welcome_has_the_links_and_offers_the_key_only_with_a_keyboard() -> None:
    options = DemoOptions(data_dir=Path("data"), site_dir=Path("web/dist"))
    text = welcome(options, [PLAN], has_keyboard=True)
    for expected in (f"{PLAN.url}/cluster", f"{PLAN.url}/api/v1/docs", "Press k"):
        assert expected in text
    assert "Press k" not in welcome(options, [PLAN])


def test_a_new_order_does_not_hide_a_lost_one_in_the_failover_report() -> None:
    before, after = frozenset({"kept", "lost"}), frozenset({"kept", "new"})
    failover = Failover(
        leader="node-2", term=3, duration_s=0.84, order_ids_before=before, order_ids_after=after
    )
    assert "2 before, 2 after, 1 LOST" in failover_report(failover)
