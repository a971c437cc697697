"""A host uses the current site while a rolling upgrade from the newest release is under way."""

from contextlib import closing

import pytest
from playwright.sync_api import Page, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.shelf_steps import add_classics, bottle, tick_bottles
from bitebyte_e2e.browser.site_steps import open_session
from bitebyte_e2e.nodes.cluster import running_cluster
from bitebyte_e2e.nodes.released_program import unpack_release
from bitebyte_releases.programs import release_folders

pytestmark = pytest.mark.part("other-upgrades")

EMAIL, SLUG = "host@upgrade.example", "during-upgrade"
SHELF = f"/work/{SLUG}/classics"
AVIATION = ["Maraschino liqueur", "Lemon juice", "Violet liqueur"]
"""With gin, these make a classic whose garnish needs a declaration."""


@pytest.fixture(params=["older-member", "upgraded-member"])
def url(request, tmp_path, seed, site_dir):
    """The member that responds to the page. The other two still run the release."""
    program = unpack_release(int(release_folders()[-1].name))
    with running_cluster(tmp_path, seed=seed, site_dir=site_dir, program=program) as cluster:
        if request.param == "upgraded-member":
            node = cluster.nodes["node-1"]
            assert node.stop() == 0, node.log_tail()
            node.program = None
            node.start()
            cluster.wait_ready("node-1")
        yield cluster.urls["node-1"]


def write_recipe(page: Page) -> None:
    page.goto(f"/work/{SLUG}/drinks")
    page.get_by_role("link", name="New drink").tap()
    page.get_by_label("Name", exact=True).fill("Orchard")
    for number, name in enumerate(("Gin", "Quince cordial"), 1):
        page.get_by_label(f"Amount {number}").fill("30 ml")
        page.get_by_label(f"Ingredient {number}", exact=True).fill(name)
    question = page.get_by_role("group", name="Do you have Quince cordial?")
    question.get_by_text("Have it").tap()
    question.get_by_label("In stock").select_option(label="½ bottle")
    page.get_by_role("button", name="Add to menu").tap()
    page.get_by_role("link", name="Edit Orchard").tap()
    page.get_by_label("Amount 1").fill("50 ml")
    page.get_by_role("button", name="Save").tap()
    expect(page.get_by_test_id("bar-drink").filter(has_text="Orchard")).to_be_visible()


def test_host_writes_finds_and_pours_recipes_during_an_upgrade(chromium, url, artifacts_dir):
    shots = artifacts_dir.parent / "screenshots"
    with (
        Client(url) as client,
        closing(Person(chromium, url, size=PHONE, scheme="light", screenshots=shots)) as host,
    ):
        client.register(email=EMAIL, password=PASSWORD, display_name="Host", role="merchant")
        client.sign_in(email=EMAIL, password=PASSWORD)
        home = {"name": "Home", "slug": SLUG, "kind": "home", "currency": "EUR", "timezone": "UTC"}
        client.expect(201, "POST", "/bars", json=home)
        client.expect(200, "PATCH", f"/bars/{SLUG}/shelf", json={"add": AVIATION})
        page = host.page
        open_session(page, EMAIL)
        page.goto(SHELF)
        page.get_by_role("radio", name="Add").tap()
        tick_bottles(page, ("Gin", "Tonic water", "Campari"))
        add_classics(page)
        page.get_by_role("button", name="All labels match").tap()
        page.wait_for_url("**/share")
        write_recipe(page)

        page.goto(SHELF)
        expect(bottle(page, "Quince cordial")).to_contain_text("½ bottle")
        page.get_by_role("radio", name="One away").tap()
        vermouth = page.get_by_test_id("purchase").filter(has_text="Red vermouth ·")
        expect(vermouth).to_contain_text("Negroni")
        page.get_by_role("radio", name="Recipes").tap()
        page.get_by_label("Search drinks").fill("negroni")
        expect(page.get_by_role("button", name="Negroni Gin")).to_contain_text("Missing: Red")
        page.get_by_label("Search drinks").fill("quince")
        page.get_by_role("button", name="Orchard").tap()
        expect(page.get_by_test_id("recipe")).to_contain_text("50 ml Gin")
        page.get_by_role("button", name="Pour", exact=True).tap()
        expect(page.get_by_text("Poured: ")).to_contain_text("Orchard")
