"""Tests that a host answers for garnishes under Check allergens."""

from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.shelf_steps import add_classics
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
        client.expect(200, "PATCH", f"{BAR}/shelf", json={"add": KINDS})
        page = host.page
        open_session(page, EMAIL)
        page.goto(SHELF)
        page.get_by_role("radio", name="Add").tap()
        add_classics(page)
        page.get_by_role("button", name="All labels match").tap()
        host.screenshot("garnishes-1-classics")
        page.get_by_role("button", name="Confirm and add drinks").tap()
        expect(page.get_by_role("img", name="QR code for")).to_be_visible()
        search = f"{BAR}/menu/search?q=aviation&without=milk"
        (aviation,) = client.expect(200, "GET", search)["items"]

        client.expect(200, "PATCH", f"/products/{aviation['id']}", json={"garnish": "Violets"})
        notice = page.get_by_text("Allergy filters hide 1 drink.")
        for name, path in (("2-shelf", SHELF), ("3-menu", f"/work/{SLUG}/drinks")):
            page.goto(path)
            expect(notice).to_be_in_viewport()
            host.screenshot(f"garnishes-{name}")
            page.set_viewport_size({"width": 820, "height": 1180})
            host.screenshot(f"garnishes-{name}-t")
        page.get_by_role("button", name="Check allergens").tap()
        page.get_by_role("checkbox", name="No allergens").check()
        host.screenshot("garnishes-4-question")
        page.get_by_role("button", name="Confirm").tap()
        expect(notice).to_be_hidden()
        assert client.expect(200, "GET", search)["items"]
        page.get_by_role("button", name="Undo").tap()
        expect(notice).to_be_visible()
        page.goto(SHELF)
        page.get_by_role("radio", name="Add").tap()
        page.get_by_label("Find a bottle or brand").wait_for()
        expect(notice).to_be_in_viewport()
