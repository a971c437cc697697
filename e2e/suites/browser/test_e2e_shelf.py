"""Tests a host's shelf on a phone: levels, alerts and corrections, without typing a quantity."""

from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, ViewportSize, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.layout import NARROW, Screen, layout_faults, work_faults
from bitebyte_e2e.browser.shelf_steps import (
    add_classics,
    bottle,
    correction,
    low_stock_strip,
    open_to_check,
    tick_bottles,
)
from bitebyte_e2e.browser.site_steps import open_session
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

EMAIL, SLUG = "host@shelf.example", "shelf-levels"
BAR, SHELF = f"/bars/{SLUG}", f"/work/{SLUG}/classics"
TOP = "element => element.getBoundingClientRect().top"
TABLET = ViewportSize(width=820, height=1180)


def check_layout(host: Person, name: str) -> None:
    host.screenshot(f"shelf-{name}")
    assert not host.overflows_sideways(), name
    assert host.small_targets() == [], name


def order(client: Client, drink: str, quantity: int) -> None:
    products = client.expect(200, "GET", f"{BAR}/products")["items"]
    product_id = next(one["id"] for one in products if one["name"] == drink)
    lines = [{"product_id": product_id, "quantity": quantity}]
    client.place_order(SLUG, {"lines": lines}, key=f"{drink.replace(' ', '-')}-{quantity}")


def add_own_bottles(host: Person) -> None:
    page = host.page
    page.get_by_role("button", name="Add a list").tap()
    page.get_by_label("One bottle on each line").fill("2 x Aperol 1 l\nZirbel")
    check_layout(host, "1-list")
    page.get_by_role("button", name="Continue").tap()
    unknown = page.get_by_test_id("listed-bottles")
    unknown.get_by_role("button", name="Zirbel").tap()
    unknown.get_by_label("Counts as").select_option(label="Another liqueur")
    unknown.get_by_label("ABV (%)").fill("32.94")
    check_layout(host, "1-list-kinds")
    page.get_by_role("button", name="Add 2 items").tap()
    page.get_by_role("button", name="Done").tap()
    expect(page.get_by_role("button", name="Aperol 2 bottles")).to_be_visible()


def fill_shelf(host: Person) -> None:
    page = host.page
    page.goto(SHELF)
    track = open_to_check(page).get_by_role("button", name="Start tracking")
    track.wait_for()
    check_layout(host, "1-to-check")
    track.tap()
    expect(track).to_be_hidden()
    page.get_by_role("button", name="Close").tap()
    expect(bottle(page, "Campari")).to_contain_text("1 bottle")
    page.get_by_role("radio", name="Add").tap()
    tick_bottles(page, ("Cognac",))
    add_own_bottles(host)
    expect(page.get_by_role("button", name="Cognac 1 bottle")).to_be_visible()
    tick_bottles(page, ("Lime",))
    page.get_by_role("main").get_by_role("button", name="Undo").tap()
    tick_bottles(page, ("Tonic water", "Lime", "Lemon juice", "Red vermouth", "Gin"))
    page.get_by_role("button", name="Gin 1 bottle").tap()
    expect(page.get_by_text("Gin: 1 bottle → 2 bottles")).to_be_visible()
    page.get_by_role("button", name="Add a list").tap()
    page.get_by_label("One bottle on each line").fill("½ gin\n1 net lemons\n1 cucumber")
    page.get_by_role("button", name="Continue").tap()
    page.get_by_text("Everything I have").tap()
    check_layout(host, "2-list-mode")
    page.get_by_role("button", name="Update stock levels").tap()
    expect(page.get_by_test_id("added-items")).to_contain_text("Assumed: 6 lemons per pack")
    check_layout(host, "2-list-result")
    page.get_by_role("button", name="Done").tap()
    expect(page.get_by_role("button", name="Gin ½ bottle")).to_be_visible()
    check_layout(host, "2-ticks")
    page.get_by_role("radio", name="Bottles").tap()
    expect(page.get_by_role("button", name="To check")).to_be_visible()
    assert work_faults(page) == []
    expect(bottle(page, "Campari")).to_be_in_viewport(ratio=1)  # It stands in the second row.
    page.get_by_role("radio", name="Add").tap()
    add_classics(page)
    page.wait_for_url(lambda url: not url.endswith(SHELF))


def undo_level(page: Page, name: str, level: str, *, back_to: str) -> None:
    expect(bottle(page, name)).to_contain_text(level)
    page.get_by_role("alertdialog").filter(has_text=name).get_by_role("button", name="Undo").tap()
    expect(bottle(page, name)).to_contain_text(back_to)


def pour_another_gin(host: Person) -> None:
    """Adds a second gin, prefers it by keyboard, and pours it from the recipe book."""
    page = host.page
    page.goto(f"/work/{SLUG}/stock")  # At home, this leads to the shelf.
    page.get_by_role("radio", name="Add").tap()
    page.get_by_label("Find a bottle or brand").fill("Tanqueray")
    tick_bottles(page, ("Gin",))
    page.get_by_role("radio", name="Bottles").tap()
    bottle(page, "Tanqueray").press("Enter")
    page.get_by_text("More about this bottle").press("Enter")
    page.get_by_role("button", name="Pour first").press("Enter")
    expect(page.get_by_text("Pouring order: Tanqueray → Gin")).to_be_visible()
    expect(page.get_by_text("· about 42% ABV")).to_be_visible()
    page.get_by_role("button", name="Edit ABV and allergens").tap()
    page.get_by_label("ABV (%)").fill("42")  # The usual figure, but now the bottle's own.
    page.get_by_role("button", name="Save").tap()
    expect(page.get_by_text("· 42% ABV")).to_be_visible()
    page.keyboard.press("Escape")
    expect(bottle(page, "Tanqueray")).to_be_focused()
    page.get_by_role("radio", name="Recipes").tap()
    page.get_by_label("Search drinks").fill("negroni")
    page.get_by_role("button", name="Negroni Tanqueray").tap()
    page.get_by_role("button", name="Increase Negroni").tap()
    expect(page.get_by_test_id("recipe")).to_contain_text("60 ml Tanqueray")
    check_layout(host, "8-recipe")
    page.get_by_role("button", name="Pour", exact=True).tap()
    expect(page.get_by_text("Poured: 2 × Negroni")).to_be_visible()


def make_do(host: Person) -> None:
    """Makes do on a missing line in two taps, and undoes that."""
    page = host.page
    page.get_by_label("Search drinks").fill("dry martini")
    page.get_by_role("button", name="Dry Martini").first.tap()
    recipe = page.get_by_test_id("recipe")
    recipe.get_by_role("button", name="Dry vermouth: Counts as…").tap()
    likeliest = page.get_by_role("dialog", name="Which bottle").get_by_role("listitem").first
    expect(likeliest).to_contain_text("Red vermouth")
    assert layout_faults(page, [Screen(NARROW, 200)]) == []
    likeliest.tap()
    expect(recipe.get_by_text("Missing")).to_be_hidden()
    toast = page.get_by_role("alertdialog").filter(has_text="makes do for Dry vermouth")
    toast.get_by_role("button", name="Undo").tap()
    expect(recipe.get_by_text("Missing")).to_be_visible()
    page.keyboard.press("Escape")


def keep_notes(host: Person) -> None:
    """Rates the drink that was poured, finds it by a filter, and reopens it from its bottle."""
    page = host.page
    page.get_by_label("Search drinks").fill("tanqueray")
    page.get_by_role("button", name="Negroni Tanqueray").tap()
    expect(page.get_by_test_id("recipe")).to_contain_text("times, last on")
    page.get_by_role("button", name="4 stars").tap()
    page.get_by_label("Private note").fill("Less Campari")
    page.keyboard.press("Escape")  # Closing the sheet saves the note.
    page.get_by_label("Rating", exact=True).select_option("4")
    expect(page.get_by_test_id("book-drink")).to_contain_text(["Negroni"])
    expect(page.get_by_test_id("book-drink")).to_have_count(1)
    page.get_by_test_id("book-drink").tap()
    page.get_by_role("link", name="Edit drink").tap()
    expect(page.get_by_label("Search drinks")).to_be_hidden()
    page.get_by_label("Description").fill("Bitter.")
    page.get_by_role("button", name="Save", exact=True).tap()
    expect(page.get_by_label("Search drinks")).to_have_value("tanqueray")
    expect(page.get_by_label("Rating", exact=True)).to_have_value("4")
    page.get_by_label("Rating", exact=True).select_option("")
    page.get_by_role("radio", name="Bottles").tap()
    bottle(page, "Tanqueray").tap()
    page.get_by_test_id("bottle-drink").filter(has=page.get_by_label("4 stars")).tap()
    expect(page.get_by_label("Private note")).to_have_value("Less Campari")
    page.keyboard.press("Escape")
    expect(page.get_by_test_id("recipe")).to_be_hidden()
    page.keyboard.press("Escape")
    page.get_by_role("radio", name="Recipes").tap()


def use_stronger_gin(host: Person, client: Client) -> None:
    """Replaces both gins with one that the open order's label does not cover."""
    page, navy = host.page, {"name": "Navy", "kind": "Gin", "abv_permille": 570}
    client.add_to_shelf(SLUG, navy)
    for level in client.expect(200, "GET", f"{BAR}/stock-levels")["items"]:
        if level["name"] in {"Gin", "Tanqueray"}:
            path = f"/ingredients/{level['ingredient_id']}/level"
            client.expect(200, "POST", path, json={"correction": "empty"})
    page.goto(f"/work/{SLUG}")
    page.get_by_role("button", name="Use another bottle").wait_for()
    page.get_by_role("button", name="Done: order 3").tap()
    confirm = page.get_by_role("button", name="Use Navy")
    expect(page.get_by_role("checkbox", name="Negroni with Navy · 4 of 4")).to_be_checked()
    page.get_by_role("dialog").get_by_role("button", name="Decrease Negroni").tap()
    check_layout(host, "9-other-bottle")
    confirm.tap()  # One drink still lacks its gin, so the order stays on the board.
    expect(page.get_by_role("listitem", name="Order 3")).to_contain_text("3 × Negroni")
    page.get_by_role("button", name="Done: order 3").tap()
    expect(page.get_by_role("dialog").get_by_role("checkbox")).to_have_count(0)
    confirm.tap()
    expect(page.get_by_role("listitem", name="Order 3")).to_be_hidden()
    expect(page.get_by_text("Order 3: Done")).to_be_visible()
    levels = client.expect(200, "GET", f"{BAR}/ingredients")["items"]
    stock = next(level["stock"] for level in levels if level["name"] == "Navy")
    assert stock["on_hand"]["amount"] == str(700 - 4 * 30)
    page.goto(f"/work/{SLUG}/classics")
    page.get_by_text("Empty bottles (2)").tap()
    expect(page.get_by_test_id("level").filter(has_text="Tanqueray")).to_be_visible()
    check_layout(host, "10-replaced")


def buy_from_shopping_list(host: Person, client: Client) -> None:
    """Links one of a recipe's names to a bottle, and buys the other."""
    page = host.page
    recipe = [{"ingredient": name, "amount": "30 ml"} for name in ("Mezcal", "Pine schnapps")]
    drink = {"name": "Forest Fire", "section": "Short", "price_minor": 0, "recipe": recipe}
    client.expect(201, "POST", f"{BAR}/products", json=drink)
    unchecked = open_to_check(page).get_by_role("region", name="Not checked")
    mezcal = unchecked.get_by_role("group", name="Do you have Mezcal?")
    expect(mezcal).to_be_visible()
    check_layout(host, "11-not-checked")
    assert layout_faults(page, [Screen(NARROW, 200)]) == []
    unchecked.get_by_role("button", name="Pine schnapps: Counts as…").press("Enter")
    page.get_by_text("always pour it").tap()
    page.get_by_role("dialog", name="Which bottle").get_by_role("button", name="Zirbel").tap()
    expect(page.get_by_text("Zirbel counts as Pine schnapps.")).to_be_visible()
    mezcal.get_by_role("button", name="Need to buy").tap()
    expect(mezcal).to_be_hidden()
    page.get_by_role("dialog", name="To check").get_by_role("button", name="Close").tap()
    expect(page.get_by_role("region", name="To buy")).to_contain_text("Mezcal")

    page.goto(f"/work/{SLUG}/shopping")
    item = page.get_by_role("checkbox", name="Mezcal")
    item.tap()
    result = page.get_by_text("Mezcal: 0 → 1 bottle")
    expect(result).to_contain_text("Used in Forest Fire")
    check_layout(host, "12-purchases")
    item.press("Space")
    expect(result).to_be_hidden()
    expect(item).not_to_be_checked()


def test_host_gets_low_stock_warnings_and_corrects_levels_with_single_taps(
    chromium: Browser, cluster: Cluster, artifacts_dir: Path
) -> None:
    url, shots = cluster.urls["node-1"], artifacts_dir.parent / "screenshots"
    with (
        Client(url) as client,
        closing(Person(chromium, url, size=PHONE, scheme="light", screenshots=shots)) as host,
    ):
        client.register(email=EMAIL, password=PASSWORD, display_name="Host", role="merchant")
        client.sign_in(email=EMAIL, password=PASSWORD)
        client.create_bar(name="Shelf", slug=SLUG, currency="EUR", timezone="Europe/Berlin")
        client.expect(200, "PATCH", BAR, json={"party_mode": True})
        client.add_to_shelf(SLUG, {"kind": "Campari", "unit": "unknown"})
        # An unknown bottle is a question even before there are drinks, and keeps To check open.
        client.create_ingredient(SLUG, {"name": "Zorglub", "unit": "ml", "tracking": "ample"})
        page = host.page
        open_session(page, EMAIL)
        fill_shelf(host)

        order(client, "Negroni", 1)
        page.goto(f"/work/{SLUG}")
        ticket, strip = page.get_by_test_id("board-order").first, low_stock_strip(page)
        top = ticket.evaluate(TOP)
        order(client, "Gin and Tonic", 4)
        expect(strip).to_contain_text("Gin is low: about 2 more drinks. Affects Negroni, ")
        expect(strip).to_contain_text("Also: Tonic water")
        check_layout(host, "3-board")
        assert ticket.evaluate(TOP) == top
        assert strip.evaluate("element => element.getBoundingClientRect().bottom") <= top
        stock = client.expect(200, "GET", f"{BAR}/stock-movements?consistency=linearizable")
        strip.get_by_role("button", name="Got it").tap()
        expect(strip).to_contain_text("Tonic water is low")
        assert client.expect(200, "GET", f"{BAR}/stock-movements?consistency=linearizable") == stock
        order(client, "Negroni", 4)
        expect(strip).to_contain_text("Gin has run out.")
        check_layout(host, "3-board-out")

        page.goto("/notifications")
        expect(page.get_by_text("Gin has run out. Affects Negroni")).to_be_visible()
        page.get_by_role("link", name="Gin has run out").tap()
        expect(correction(page, "Tonic water", "It’s empty")).to_be_visible()
        expect(correction(page, "Tonic water", "There is still some")).to_be_hidden()
        correction(page, "Tonic water", "It’s empty").tap()
        expect(page.get_by_text("for these open orders: #2.")).to_be_visible()
        expect(correction(page, "Tonic water", "There is still some")).to_be_visible()
        check_layout(host, "4-alerts")
        page.get_by_role("button", name="Undo").tap()
        correction(page, "Tonic water", "It’s empty").tap()
        correction(page, "Tonic water", "It’s empty").wait_for(state="hidden")
        first = client.expect(200, "GET", f"{BAR}/queue")["items"][0]
        path, any_version = f"/orders/{first['id']}/transitions", {"If-Match": "*"}
        for to in ("accepted", "preparing")[first["status"] == "accepted" :]:
            client.expect(200, "POST", path, json={"to": to}, headers=any_version)
        page.goto(SHELF)
        expect(bottle(page, "Tonic water")).to_contain_text("short for open orders")
        check_layout(host, "5-levels")
        bottle(page, "Lemon juice").tap()
        four = page.get_by_role("dialog").get_by_role("button", name="4", exact=True)
        expect(page.get_by_test_id("in-progress")).to_contain_text("1 × Negroni")
        check_layout(host, "6-dialog")
        page.get_by_role("button", name="Mark #1 ready").tap()
        expect(page.get_by_test_id("in-progress")).to_be_hidden()
        four.tap()
        undo_level(page, "Lemon juice", "4 lemons", back_to="6 lemons")
        bottle(page, "Lemon juice").tap()
        page.get_by_role("button", name="Bought 6 more").tap()
        undo_level(page, "Lemon juice", "12 lemons", back_to="6 lemons")

        page.set_viewport_size(TABLET)
        page.goto(f"/work/{SLUG}")
        strip.wait_for()
        short = page.get_by_test_id("shortfall")
        expect(short).to_contain_text(["Not enough: Tonic water"])
        check_layout(host, "7-board-tablet")
        correction(page, "Gin", "Opened a new bottle").dblclick()
        expect(strip).to_be_hidden()
        expect(page.get_by_role("region", name="Messages").get_by_role("alert")).to_have_count(1)
        short.get_by_role("button", name="Reject order 2").tap()
        page.get_by_role("dialog").get_by_role("button", name="Reject order 2").tap()
        expect(short).to_be_hidden()
        page.goto("/notifications")
        expect(page.get_by_text("Gin is no longer low.")).to_be_visible()
        client.expect(200, "PATCH", BAR, json={"kind": "home"})
        pour_another_gin(host)
        make_do(host)
        keep_notes(host)
        use_stronger_gin(host, client)
        buy_from_shopping_list(host, client)
        assert host.console_errors == []
