"""Tests a new host's first evening on phones, from registering to running out of gin, and a
party."""

import re
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, ViewportSize, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.double_taps import double_tap
from bitebyte_e2e.browser.keystroke_model import KeystrokeModel
from bitebyte_e2e.browser.shelf_steps import (
    add_classics,
    bottle,
    correction,
    low_stock_strip,
    open_to_check,
    tick_bottles,
)
from bitebyte_e2e.browser.site_steps import add_to_order, expect_status, open_session
from bitebyte_e2e.browser.staff_steps import choose_action
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

MINUTES_MAX = 3
ALLERGEN_STEP_S_MAX = 30
HOST_TAPS_MAX = 22
GUEST_TAPS_MAX = 5
PARTY_TAPS_MAX = 20
POUR_TAPS_MAX = 2
BOTTLES = (
    *("Gin", "Vodka", "White rum", "Bourbon", "Triple sec", "Campari", "Red vermouth"),
    *("Soda water", "Tonic water", "Cola", "Orange juice", "Angostura bitters"),
)
DRINKS = 14
MORE_BOTTLES = (
    *("Lemon juice", "Caster sugar", "Sugar syrup", "Mint"),
    *("Cranberry juice", "Cognac", "Ginger beer"),
)
FULL_MENU_DRINKS = 40
PARTY_DRINKS = (
    *("Negroni", "Gin and Tonic", "Margarita", "Daiquiri"),
    *("Mojito", "Cuba Libre", "Tom Collins", "Cosmopolitan"),
)
GIN_DRINKS = ("Gin and Tonic", "Negroni")
TABLET = ViewportSize(width=820, height=1180)
MONEY = re.compile(r"[$€£¥]|\d[.,]\d\d|Total|Pay at|normally|margin")
SHARE_SHEET = "navigator.share = async (shared) => { window.shared = shared; }"
"""A script that fakes the phone's share sheet, which a headless browser lacks."""
WITHOUT_HTTPS = "delete navigator.share; delete Navigator.prototype.clipboard"
"""A script that removes the APIs that need a secure context, which a home network lacks."""


def check_layout(person: Person, name: str) -> None:
    """Saves light and dark screenshots, and checks the page's width and tap targets."""
    for scheme in ("light", "dark"):
        person.use_scheme(scheme)
        person.screenshot(name)
    assert not person.overflows_sideways(), f"{name} is wider than the screen"
    assert person.small_targets() == [], name


def expect_no_prices(person: Person) -> None:
    assert MONEY.findall(person.page.locator("body").inner_text()) == []


def open_bar(host: Person, keystrokes: KeystrokeModel) -> None:
    """Registers, and opens a bar with the default answers."""
    page = host.page
    page.goto("/register")
    expect(page.get_by_role("radio", name="Run a bar")).to_be_checked()
    keystrokes.read()
    check_layout(host, "opening-0-register")
    keystrokes.type(page.get_by_label("Your name"), "Ming")
    keystrokes.type(page.get_by_label("Email"), "ming@opening.example")
    keystrokes.type(page.get_by_label("Password"), PASSWORD)
    keystrokes.tap(page.get_by_role("button", name="Create account"))
    keystrokes.type(page.get_by_label("Bar name"), "阿明的酒吧")
    expect(page.get_by_text("/bars/a-ming-de-jiu-ba")).to_be_visible()
    keystrokes.read()
    check_layout(host, "opening-1-bar")
    keystrokes.tap(page.get_by_role("button", name="Create bar"))


def check_allergens(host: Person) -> None:
    """Confirms the allergens. The host may skip this step, so it has its own time limit."""
    page, keystrokes = host.page, KeystrokeModel(host.page)
    step = page.get_by_role("dialog", name="Check allergens")
    expect(step.get_by_role("button", name="Skip for now")).to_be_visible()
    keystrokes.read(step)
    check_layout(host, "opening-2-allergens")
    keystrokes.tap(step.get_by_role("button", name="Accept all usual answers"))
    assert keystrokes.seconds < ALLERGEN_STEP_S_MAX


def fill_shelf_and_share(host: Person, keystrokes: KeystrokeModel) -> str:
    """Fills the shelf, shares the bar, and returns the link that the share sheet received."""
    page = host.page
    expect(page.get_by_role("button", name="Add to shelf: Gin", exact=True)).to_be_visible()
    keystrokes.read()
    tick_bottles(page, BOTTLES, keystrokes.tap)
    check_layout(host, "opening-2-shelf")
    add_classics(page, keystrokes.tap)
    check_allergens(host)
    expect(page.get_by_role("img", name="QR code for")).to_be_visible()
    keystrokes.read()
    check_layout(host, "opening-3-share")
    keystrokes.tap(page.get_by_role("button", name="Share link"))
    tabs = page.get_by_role("navigation", name="Main").locator("> :visible")
    expect(tabs).to_have_text(["Orders", "Menu", "Shelf", "Share", "More"])
    return page.evaluate("window.shared.url")


def view_as_guest(host: Person) -> None:
    page = host.page
    page.get_by_role("link", name="View as guest").tap()
    expect(page.get_by_role("button", name="Add Negroni", exact=True)).to_be_visible()
    page.get_by_role("navigation", name="Main").get_by_role("link", name="Orders").tap()


def order_first(guest: Person, keystrokes: KeystrokeModel, link: str) -> None:
    page = guest.page
    page.goto(link)
    keystrokes.tap(page.get_by_role("button", name="Add Negroni", exact=True))
    keystrokes.read()
    expect_no_prices(guest)
    check_layout(guest, "opening-4-menu")
    keystrokes.tap(page.get_by_role("link", name="View order"))
    expect(page.get_by_text("Contains sulphites")).to_be_visible()
    expect_no_prices(guest)
    check_layout(guest, "opening-4-cart")
    keystrokes.type(page.get_by_label("Your name"), "Noor")
    keystrokes.tap(page.get_by_role("button", name="Place order"))
    expect_status(page, "placed")
    expect_no_prices(guest)


def serve_first(host: Person, guest: Person) -> None:
    ticket = host.page.get_by_test_id("board-order")
    expect(ticket).to_contain_text(re.compile("Noor.*Negroni.*30.ml Gin"))
    check_layout(host, "opening-5-ticket")
    ticket.get_by_role("button", name="Done").tap()
    expect(ticket).to_have_count(0)
    expect(guest.page.get_by_role("heading", name="Your order is ready")).to_be_visible()
    check_layout(guest, "opening-5-ready")


def come_without_the_link(customer: Person, url: str) -> None:
    """Signs in, and opens the bar by its address and by an outdated link."""
    bar, email, page = "/bars/a-ming-de-jiu-ba", "sam@opening.example", customer.page
    with Client(url) as client:
        client.register(email=email, password=PASSWORD, display_name="Sam", role="customer")
        client.sign_in(email="ming@opening.example", password=PASSWORD)
        (table,) = client.expect(200, "GET", f"{bar}/tables")["items"]
    open_session(page, email)
    page.goto(bar)
    expect(page.get_by_text("To order here, you need")).to_be_in_viewport()
    check_layout(customer, "opening-5-no-link")
    page.goto(f"{bar}/tables/{table['id']}#22222222")
    expect(page.get_by_text("This link no longer works.")).to_be_in_viewport()
    customer.screenshot("opening-5-old-link")


def order_round(guest: Person, drink: str, count: int) -> None:
    guest.page.get_by_role("link", name="Back to menu").tap()
    order_more(guest, drink, count)


def order_more(guest: Person, drink: str, count: int) -> None:
    """Adds drinks on the open menu, and places the order without any question."""
    page = guest.page
    for _ in range(count):
        add_to_order(page, drink)
    page.get_by_role("link", name="View order").tap()
    page.get_by_role("button", name="Place order").tap()
    expect_status(page, "placed")


def expect_gin_drinks(guest: Person, *, are_available: bool) -> None:
    for drink in GIN_DRINKS:
        row = guest.page.get_by_test_id("drink").filter(
            has=guest.page.get_by_text(drink, exact=True)
        )
        expect(row).to_have_attribute("data-available", str(are_available).lower())


def restock(owner: Person) -> None:
    """Turns prices on, adds bottles by suggestion, brand and barcode, and adds priced drinks."""
    page = owner.page
    page.get_by_role("button", name="More", exact=True).tap()
    page.get_by_role("dialog").get_by_role("link", name="Settings").tap()
    expect(page.get_by_role("radio", name="Home bar")).to_be_checked()
    owner.screenshot("opening-8-settings")
    party = page.get_by_role("checkbox", name="Drinks are free")
    party.tap()
    expect(party).not_to_be_checked()
    page.get_by_role("link", name="Shelf", exact=True).tap()
    page.get_by_role("radio", name="One away").tap()
    best = page.get_by_test_id("purchase").first
    expect(best).to_contain_text("Dry vermouth · 5 more drinks")
    check_layout(owner, "opening-8-purchases")
    best.get_by_role("button", name="Add to shelf").tap()
    page.get_by_role("radio", name="Add").tap()
    tick_bottles(page, ("Lime",))
    page.get_by_label("Find a bottle or brand").fill("Kahlua")
    expect(page.get_by_role("list", name="Counts as")).to_contain_text("Coffee liqueur")
    tick_bottles(page, ("Coffee liqueur",))
    page.get_by_role("button", name="Scan").tap()
    page.get_by_label("Or enter the number").fill("5000299225004")
    page.get_by_role("button", name="Find", exact=True).tap()
    expect(page.get_by_text("Barcode 5000299225004 is new.")).to_be_visible()
    tick_bottles(page, ("Blanco tequila",))
    page.get_by_role("radio", name="Recipes").tap()
    page.get_by_role("button", name=re.compile("^Margarita")).tap()
    page.get_by_role("button", name="Add 1 drink to menu").tap()
    price = page.get_by_label("Price per drink")
    price.fill("nine")
    price.press("Enter")
    expect(page.get_by_text("“nine”: Enter a price")).to_be_visible()
    assert "422" in owner.console_errors.pop(), "the browser logs the refusal"
    price.fill("9.50")
    price.press("Enter")
    asked = page.get_by_role("dialog", name="Check allergens")
    expect(asked).to_contain_text("Blanco tequila")
    expect(asked).not_to_contain_text("Kahlua")  # It is not in a drink on the menu.
    page.get_by_role("button", name="Skip for now").tap()
    expect(page.get_by_role("button", name="Pour", exact=True)).to_be_enabled()
    check_layout(owner, "opening-10-recipe")
    page.get_by_role("button", name="Close").tap()
    page.set_viewport_size(TABLET)
    for tab in ("Bottles", "Add", "One away", "Recipes"):
        page.get_by_role("radio", name=tab).tap()
        check_layout(owner, f"opening-11-tablet-{tab.split()[0].lower()}")
    add_classics(page)
    price.fill("8")
    price.press("Enter")
    page.get_by_role("button", name=re.compile("^Kahlua")).tap()
    page.get_by_label("ABV (%)").fill("16.5")
    page.get_by_role("checkbox", name="No allergens").tap()
    check_layout(owner, "opening-9-allergens")
    page.get_by_role("button", name="Save").tap()
    expect(page.get_by_text("Kahlua: saved.")).to_be_visible()
    page.get_by_role("button", name="Skip for now").tap()
    expect(page.get_by_role("link", name="Edit Margarita", exact=True)).to_contain_text("9.50")
    expect(page.get_by_role("link", name="Edit Black Russian")).to_contain_text("8.00")
    page.goto("/bars/a-ming-de-jiu-ba")
    page.get_by_role("button", name=re.compile("^Black Russian")).tap()
    expect(page.get_by_role("dialog")).to_contain_text("No allergens")
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Filter").tap()
    page.get_by_role("button", name="No sulphites").tap()
    expect(page.get_by_role("list", name="Search results")).to_be_visible()
    page.reload()  # An allergen filter outlasts the page.
    page.get_by_role("button", name="Filter (1)").tap()
    expect(page.get_by_text("allergens are not declared. Ask your host.")).to_be_visible()
    results = page.get_by_role("list", name="Search results")
    expect(results).to_contain_text("Gin Rickey")
    expect(results).not_to_contain_text("Gin and Tonic")  # It was added without a price.
    owner.screenshot("opening-12-filter")


def confirm_seltzer(owner: Person, url: str) -> None:
    """Answers the shelf's question about an ingredient that may or may not be soda water."""
    slug = "a-ming-de-jiu-ba"
    with Client(url) as client:
        client.sign_in(email="ming@opening.example", password=PASSWORD)
        seltzer = {"name": "Harbour seltzer", "unit": "ml", "tracking": "ample"}
        client.create_ingredient(slug, seltzer)
    page = owner.page
    page.goto(f"/work/{slug}/classics")
    questions = open_to_check(page).get_by_role("region", name="Bottles")
    expect(questions).to_contain_text("Harbour seltzer 0% Soda water")
    seltzer_row = questions.get_by_role("listitem").filter(has_text="Harbour seltzer")
    seltzer_row.get_by_role("button", name="Matches").tap()
    expect(bottle(page, "Harbour seltzer")).to_contain_text("Soda water")


def grow_menu(url: str) -> None:
    """Adds bottles, and classics until the menu has `FULL_MENU_DRINKS`."""
    bar = "/bars/a-ming-de-jiu-ba"
    with Client(url) as client:
        client.sign_in(email="ming@opening.example", password=PASSWORD)
        client.add_to_shelf("a-ming-de-jiu-ba", *({"kind": kind} for kind in MORE_BOTTLES))
        classics = client.expect(200, "GET", f"{bar}/shelf")["classics"]
        new = [one["id"] for one in classics if not (one["missing"] or one["listed"])]
        count = FULL_MENU_DRINKS - sum(one["listed"] for one in classics)
        new.sort(key=lambda name: name not in PARTY_DRINKS)
        drinks = [{"id": name, "price": "8"} for name in new[:count]]
        client.expect(200, "POST", f"{bar}/classics", json={"drinks": drinks})


def plan_party(host: Person, keystrokes: KeystrokeModel) -> None:
    """Goes from the full menu to the party's shopping list, menu and card."""
    page = host.page
    keystrokes.tap(page.get_by_role("link", name="Menu", exact=True))
    expect(page.get_by_test_id("bar-drink")).to_have_count(FULL_MENU_DRINKS)
    host.screenshot("party-0-drinks")
    keystrokes.tap(page.get_by_role("button", name="Plan a party"))
    for drink in PARTY_DRINKS:
        row = page.get_by_test_id("bar-drink").filter(has=page.get_by_text(drink, exact=True))
        keystrokes.tap(row.get_by_role("checkbox"))
    selected = page.get_by_role("group", name="Selected drinks")
    keystrokes.tap(selected.get_by_role("button", name="Plan a party"))
    keystrokes.type(page.get_by_label("Number of guests"), "24")
    expect(page.get_by_test_id("party-size")).to_contain_text("72 drinks")
    check_layout(host, "party-1-list")
    keystrokes.tap(page.get_by_role("button", name="Share list"))
    expect(page.get_by_label("Still to buy")).to_have_value(re.compile(r"- Lime: \d+.pieces"))
    keystrokes.tap(page.get_by_role("button", name="Copy list"))
    expect(page.get_by_text("List copied.")).to_be_visible()
    keystrokes.tap(page.get_by_role("dialog").get_by_role("button", name="Close"))
    keystrokes.tap(page.get_by_role("button", name="Start party menu"))
    keystrokes.tap(page.get_by_role("button", name="Menu card"))
    card = page.get_by_role("dialog").get_by_test_id("menu-card")
    expect(card.get_by_role("listitem")).to_have_count(len(PARTY_DRINKS))
    expect(card.get_by_role("img", name="QR code for")).to_have_js_property("complete", value=True)
    host.screenshot("party-2-card")
    keystrokes.tap(page.get_by_role("button", name="Print"))


def shop_and_pour(host: Person) -> None:
    page = host.page
    limes = page.get_by_role("checkbox", name=re.compile(r"^Lime \d"))
    for is_bought in (True, False, True):
        limes.tap()
        expect(limes).to_have_attribute("aria-busy", "false")
        expect(limes).to_be_checked(checked=is_bought)
    page.reload()
    expect(page.get_by_test_id("party-size")).to_be_visible()
    expect(limes).to_have_count(0)

    page.get_by_role("link", name=re.compile("^Orders")).tap()
    keystrokes = KeystrokeModel(page)
    keystrokes.tap(page.get_by_role("button", name="Pour a drink"))
    daiquiri = page.get_by_role("dialog").get_by_role("button", name="Pour Daiquiri")
    expect(daiquiri).to_be_visible()
    host.screenshot("party-3-pour")
    keystrokes.tap(daiquiri)
    expect(page.get_by_text("Poured: Daiquiri")).to_be_visible()
    assert keystrokes.taps <= POUR_TAPS_MAX
    host.screenshot("party-4-poured")
    page.get_by_role("button", name="Pour a drink").tap()
    page.get_by_role("button", name="Undo last pour: Daiquiri").tap()
    expect(page.get_by_text("Pour undone: Daiquiri")).to_be_visible()
    # The whole row takes taps, and the recipe covers it by the time of the second.
    mojito = page.get_by_role("dialog").get_by_role("button", name="Mojito", exact=True)
    recipe = page.get_by_test_id("recipe")
    assert double_tap(mojito, "finger", between=recipe.wait_for, misses=True) == []
    expect(recipe).to_contain_text("White rum")
    recipe.get_by_role("button", name="Pour", exact=True).tap()
    expect(page.get_by_text("Poured: Mojito")).to_be_visible()
    page.get_by_role("main").get_by_role("button", name="Undo", exact=True).tap()
    expect(page.get_by_text("Pour undone: Mojito")).to_be_visible()


def throw_party(host: Person, guest: Person, url: str, artifacts_dir: Path) -> None:
    slug = "a-ming-de-jiu-ba"
    grow_menu(url)
    page, keystrokes = host.page, KeystrokeModel(host.page)
    page.add_init_script(WITHOUT_HTTPS)
    page.set_viewport_size(ViewportSize(width=PHONE[0], height=PHONE[1]))
    page.goto(f"/work/{slug}/settings")
    party = page.get_by_role("checkbox", name="Drinks are free")
    party.tap()  # The drinks without a price come back.
    expect(party).to_be_checked()
    page.goto(f"/work/{slug}")
    plan_party(host, keystrokes)
    print(f"{keystrokes.taps} taps to the party")
    assert keystrokes.taps <= PARTY_TAPS_MAX
    for paper in ("A4", "Letter"):
        pdf = page.pdf(format=paper, path=artifacts_dir / f"menu-card-{paper}.pdf")
        assert len(re.findall(rb"/Type\s*/Page\b", pdf)) == 1
    page.get_by_role("dialog").get_by_role("button", name="Close").tap()
    expect(guest.page.get_by_test_id("drink")).to_have_count(len(PARTY_DRINKS))
    shop_and_pour(host)

    page.set_viewport_size(TABLET)
    page.goto(f"/work/{slug}/shopping")
    expect(page.get_by_test_id("shopping-known")).to_be_visible()
    choose_action(page, "View party")
    expect(page.get_by_test_id("party-size")).to_be_visible()
    check_layout(host, "party-5-tablet")
    choose_action(page, "Change drinks")
    expect(page.get_by_role("group", name="Selected drinks")).to_contain_text("8 selected")
    host.screenshot("party-6-tablet-drinks")
    choose_action(page, "Back to full menu")
    expect(guest.page.get_by_text("Black Russian", exact=True)).to_be_attached()


def test_a_host_opens_a_bar_and_runs_out_of_gin_while_the_leader_fails(
    chromium: Browser, cluster: Cluster, artifacts_dir: Path
) -> None:
    screenshots = artifacts_dir.parent / "screenshots"
    leader = cluster.wait_leader().name
    here, there = (url for name, url in cluster.urls.items() if name != leader)
    with ExitStack() as stack:
        host, noor, sam = (
            stack.enter_context(
                closing(Person(chromium, url, size=PHONE, scheme="dark", screenshots=screenshots))
            )
            for url in (here, there, here)
        )
        host.page.add_init_script(SHARE_SHEET)
        hosts, guests = KeystrokeModel(host.page), KeystrokeModel(noor.page)
        open_bar(host, hosts)
        link = fill_shelf_and_share(host, hosts).removeprefix(here)
        assert re.fullmatch(r"/t#\w{12}", link)
        view_as_guest(host)
        order_first(noor, guests, link)
        print(f"{hosts.taps} + {guests.taps} taps, {hosts.seconds + guests.seconds:.0f} s")
        assert hosts.taps <= HOST_TAPS_MAX
        assert guests.taps <= GUEST_TAPS_MAX
        assert hosts.seconds + guests.seconds < MINUTES_MAX * 60
        serve_first(host, noor)

        # The bottle holds 700 ml of gin. A Negroni takes 30 ml, and a Gin and Tonic 50 ml.
        order_round(noor, "Gin and Tonic", 4)
        order_round(noor, "Negroni", 5)
        assert host.console_errors + noor.console_errors == []
        come_without_the_link(sam, here)
        cluster.kill(cluster.wait_leader().name)
        sam.page.goto(link)
        add_to_order(sam.page, "Negroni")
        expect(sam.page.get_by_text("QR code")).to_have_count(0)
        order_more(sam, "Negroni", 5)
        strip = low_stock_strip(host.page)
        expect(strip).to_contain_text("Gin is low")
        check_layout(host, "opening-6-low")

        noor.page.get_by_role("link", name="Back to menu").tap()
        expect_gin_drinks(noor, are_available=True)
        loads = noor.loads
        order_round(sam, "Negroni", 4)
        expect_gin_drinks(noor, are_available=False)
        check_layout(noor, "opening-6-sold-out")
        expect(strip).to_contain_text("Gin has run out")
        # A notice about the failed server may appear at any moment, and hide the strip's buttons.
        strip.get_by_role("link", name="Gin has run out").tap()
        expect(strip).to_have_count(0)
        correction(host.page, "Gin", "Opened a new bottle").tap()
        expect_gin_drinks(noor, are_available=True)
        assert noor.loads == loads
        host.page.get_by_role("link", name=re.compile("^Orders")).tap()
        expect(host.page.get_by_test_id("board-order")).to_have_count(4)

        host.console_errors.clear()  # The browser logs the retries during the failover.
        host.page.get_by_role("link", name="Menu", exact=True).tap()
        expect(host.page.get_by_test_id("bar-drink")).to_have_count(DRINKS)
        expect_no_prices(host)
        check_layout(host, "opening-7-drinks")
        restock(host)
        confirm_seltzer(host, here)
        throw_party(host, noor, here, artifacts_dir)
        assert host.console_errors == []
