"""Tests batch recipes, the shopping list, deliveries and a stocktake on a phone over plain HTTP."""

from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Route, expect

from bitebyte_e2e.api.bar import Bar, IngredientPlan, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person, running_chromium
from bitebyte_e2e.browser.layout import NARROW, Screen, layout_faults
from bitebyte_e2e.browser.site_steps import sign_in
from bitebyte_e2e.browser.staff_steps import choose_action
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

HOST = "bar.test"
"""Unlike a loopback address, this host name is not a secure context."""
TABLET = (820, 1180)
SHELF = (
    IngredientPlan("Almond milk", "ml", "100", "0"),
    IngredientPlan("Brandy", "ml", "50", "100"),
    IngredientPlan("Orgeat", "ml", "20", "50"),
)


@pytest.fixture
def owner(cluster: Cluster) -> Iterator[Client]:
    with Client(cluster.urls["node-1"]) as client:
        yield client


@pytest.fixture
def bar(owner: Client) -> Bar:
    bar = open_bar(owner, slug="kitchen", ingredients=SHELF, products=())
    for name, abv, allergens in (("Almond milk", 0, ["nuts"]), ("Brandy", 400, [])):
        body = {"abv_permille": abv, "allergens": allergens}
        owner.expect(200, "PUT", f"/ingredients/{bar.ingredients[name]}/contents", json=body)
    bottle = {"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
    body = {"conversions": [bottle], "pack": {"unit": "bottle", "price": "21"}}
    owner.expect(200, "PATCH", f"/ingredients/{bar.ingredients['Brandy']}", json=body)
    return bar


@pytest.fixture
def person(cluster: Cluster, bar: Bar, artifacts_dir: Path) -> Iterator[Person]:
    node = urlsplit(cluster.urls["node-1"])
    with running_chromium(f"--host-resolver-rules=MAP {HOST} {node.hostname}") as chromium:
        url, screenshots = f"http://{HOST}:{node.port}", artifacts_dir.parent / "screenshots"
        person = Person(chromium, url, size=PHONE, scheme="light", screenshots=screenshots)
        page = person.page
        sign_in(page, bar.merchant_email)
        yield person
        person.close()


def expect_text(person: Person, text: str) -> None:
    expect(person.page.get_by_text(text).first).to_be_visible()


def check_layout(person: Person, name: str) -> None:
    for suffix, (width, height) in (("-tablet", TABLET), ("", PHONE)):
        person.page.set_viewport_size({"width": width, "height": height})
        person.screenshot(name + suffix)
        assert (person.overflows_sideways(), person.small_targets()) == (False, [])
    assert layout_faults(person.page, [Screen(NARROW, 200)]) == []


def test_owner_buys_ingredients_makes_a_batch_counts_stock_and_reverses_a_delivery(
    person: Person, owner: Client, bar: Bar
) -> None:
    page = person.page
    page.goto(f"/work/{bar.slug}/stock")
    assert not page.evaluate("isSecureContext")
    page.get_by_role("button", name="Edit Orgeat").click()
    page.get_by_role("button", name="Add batch recipe").click()
    page.get_by_label("One batch makes").fill("500")
    for name, ml in (("Almond milk", "450"), ("Brandy", "50")):
        page.get_by_label("Add ingredient").select_option(label=name)
        page.get_by_role("group", name=name).get_by_label("Quantity").fill(ml)
    page.get_by_label("All stock on hand was made with this recipe").check()
    check_layout(person, "batch-recipe")
    page.get_by_role("button", name="Save recipe").click()
    expect(page.get_by_text("House-made · Contains nuts · 4% ABV")).to_have_count(1)
    page.get_by_role("button", name="Edit Brandy").click()
    expect(page.get_by_role("button", name="Save")).to_have_count(1)
    check_layout(person, "ingredient")
    page.keyboard.press("Escape")

    choose_action(page, "Shopping list")
    page.get_by_role("checkbox", name="Brandy").check()
    choose_action(page, "Share list")
    expect(page.get_by_label("Still to buy")).to_have_value("Shopping list\n- Almond milk: 350 ml")
    page.get_by_role("button", name="Copy list").click()
    expect_text(person, "List copied.")
    check_layout(person, "share-list")
    page.reload()
    page.get_by_role("checkbox", name="Almond milk").check()
    check_layout(person, "shopping-list")
    page.get_by_role("button", name="Receive delivery (2)").click()
    expect(page.get_by_role("group", name="Brandy").get_by_label("Total")).to_have_value("21.00")
    milk = page.get_by_role("group", name="Almond milk")
    milk.get_by_label("Quantity").fill("1")
    milk.get_by_label("Unit").select_option("l")
    milk.get_by_label("Total").fill("3,00")
    check_layout(person, "delivery")

    def lose_the_response(route: Route) -> None:
        key = {"Idempotency-Key": route.request.headers["idempotency-key"]}
        body = route.request.post_data_json
        owner.expect(201, "POST", f"/bars/{bar.slug}/deliveries", json=body, headers=key)
        route.abort()

    page.route("**/deliveries", lose_the_response)
    page.get_by_role("button", name="Add to stock").click()
    expect_text(person, "This delivery isn’t confirmed yet.")
    page.unroute("**/deliveries")
    page.reload()
    page.get_by_role("button", name="Receive delivery (2)").click()
    page.get_by_role("button", name="Try again").click()
    expect_text(person, "Delivery received. Total: €24.00")
    assert len(list(owner.every(f"/bars/{bar.slug}/deliveries"))) == 1

    page.get_by_role("button", name="Open recipe for Orgeat").click()
    page.get_by_label("Number of batches").fill("3")
    expect_text(person, "Only 1,100 ml available")
    check_layout(person, "make-batch")
    page.get_by_label("Number of batches").fill("2")
    expect_text(person, "Cost: €5.70")
    page.get_by_role("button", name="Make batch").click()
    expect_text(person, "Orgeat: 1,000 ml added to stock.")

    page.goto(f"/work/{bar.slug}/stocktake")
    page.get_by_role("button", name="Start counting").click()
    expect_text(person, "Almond milk. 0 of 3 counted.")
    page.get_by_role("textbox").fill("100")
    page.get_by_role("button", name="Save and next").click()
    page.get_by_role("button", name="Finish", exact=True).click()
    page.get_by_role("button", name="Skip the rest and finish").click()
    variance = page.get_by_test_id("variance")
    expect(variance).to_contain_text("−100 ml−€0.30")
    check_layout(person, "variance")

    brandy = bar.ingredients["Brandy"]
    body = {"lines": [{"ingredient_id": brandy, "amount": "2", "unit": "bottle", "cost": "56"}]}
    key = {"Idempotency-Key": "mistake"}
    owner.expect(201, "POST", f"/bars/{bar.slug}/deliveries", json=body, headers=key)
    page.goto(f"/work/{bar.slug}/stock/{brandy}")
    page.get_by_role("button", name="Actions for Received").first.click()
    page.get_by_role("menuitem", name="Reverse delivery").click()
    expect_text(person, "Reverse the whole delivery?")
    check_layout(person, "reverse-delivery")
    page.get_by_role("button", name="Reverse delivery").click()
    expect_text(person, "650 ml on hand now.")
    expect(page.get_by_test_id("movement").first).to_contain_text("Delivery reversed")
    check_layout(person, "stock-history")

    key = {"Idempotency-Key": "while-the-history-is-open"}
    owner.expect(201, "POST", f"/bars/{bar.slug}/deliveries", json=body, headers=key)
    expect_text(person, "2,050 ml on hand now.")
    expect(page.get_by_test_id("movement").first).to_contain_text("Received")
