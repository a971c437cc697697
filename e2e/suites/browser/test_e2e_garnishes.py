"""Tests that a host answers for garnishes under To check."""

from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.layout import work_faults
from bitebyte_e2e.browser.shelf_steps import add_classics, open_to_check
from bitebyte_e2e.browser.site_steps import open_session
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

EMAIL, SLUG = "host@garnishes.example", "garnishes"
BAR, SHELF = f"/bars/{SLUG}", f"/work/{SLUG}/classics"
KINDS = ["Gin", "Maraschino liqueur", "Lemon juice", "Violet liqueur"]


def test_host_sees_how_many_drinks_are_hidden_and_answers_for_their_garnishes(
    chromium: Browser, cluster: Cluster, artifacts_dir: Path
) -> None:
    url, shots = cluster.urls["node-1"], artifacts_dir.parent / "screenshots"
    with (
        Client(url) as client,
        closing(Person(chromium, url, size=PHONE, scheme="light", screenshots=shots)) as host,
    ):
        client.register(email=EMAIL, password=PASSWORD, display_name="Host", role="merchant")
        client.sign_in(email=EMAIL, password=PASSWORD)
        client.create_bar(name="Garnishes", slug=SLUG, currency="EUR", timezone="Europe/Berlin")
        client.expect(200, "PATCH", BAR, json={"party_mode": True, "kind": "home"})
        client.add_to_shelf(SLUG, *({"kind": kind, "unit": "unknown"} for kind in KINDS))
        page = host.page
        open_session(page, EMAIL)
        page.goto(SHELF)
        page.get_by_role("radio", name="Add").tap()
        add_classics(page)
        confirm = page.get_by_role("button", name="Accept all usual answers")
        confirm.wait_for()
        host.screenshot("garnishes-1-classics")
        confirm.tap()
        expect(page.get_by_role("img", name="QR code for")).to_be_visible()
        search = f"{BAR}/menu/search?q=aviation&without=milk"
        (aviation,) = client.expect(200, "GET", search)["items"]

        client.expect(200, "PATCH", f"/products/{aviation['id']}", json={"garnish": "Violets"})
        notice = page.get_by_text("Allergy filters hide 1 drink.")
        for name, path in (("2-shelf", SHELF), ("3-menu", f"/work/{SLUG}/drinks")):
            page.goto(path)
            expect(notice).to_be_in_viewport()
            assert work_faults(page) == []
            host.screenshot(f"garnishes-{name}")
            page.set_viewport_size({"width": 820, "height": 1180})
            host.screenshot(f"garnishes-{name}-t")
        open_to_check(page).get_by_role("button", name="Enter allergens").tap()
        page.get_by_role("checkbox", name="No allergens").check()
        host.screenshot("garnishes-4-question")
        page.get_by_role("button", name="Save").tap()
        expect(notice).to_be_hidden()
        assert client.expect(200, "GET", search)["items"]
        page.get_by_role("button", name="Undo").tap()
        expect(notice).to_be_visible()
        page.goto(SHELF)
        page.get_by_role("radio", name="Add").tap()
        page.get_by_label("Find a bottle or brand").wait_for()
        expect(notice).to_be_in_viewport()
