"""A host, a bartender and a guest each use their pages twice, without reloading the site."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.journey import VISITS, Journey, journey
from bitebyte_e2e.browser.shelf_steps import add_classics, bottle, tick_bottles
from bitebyte_e2e.browser.site_routes import route_patterns
from bitebyte_e2e.browser.site_steps import expect_status
from bitebyte_e2e.browser.tab_steps import BARTENDER, TabScenario, expect_texts, fill, tab_scenario
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = [pytest.mark.part("browser", order=8), pytest.mark.shared_cluster]

WORK = "/work/$bar"
GUEST_ROUTES = {
    *("/bars/$bar", "/bars/$bar/cart", "/bars/$bar/tab", "/orders", "/orders/$orderId"),
    *("/notifications", "/profile", "/sign-in", "/register", "/forgot-password"),
}
BARTENDER_ROUTES = {
    f"{WORK}/{page}"
    for page in (
        *("", "orders", "orders/$orderId", "register", "tabs", "tabs/$tabId", "till"),
        *("stock", "stock/$ingredientId", "alerts"),
    )
}
OTHER_ROUTES = {
    *("/", "/work", WORK),  # They lead on to another page.
    f"{WORK}/setup",  # It leads a home bar on to its shelf.
    *("/reset-password", "/confirm-email", "/invitation", "/join/$bar"),  # Links in messages.
    "/sign-in/oidc",  # Only a single sign-on provider leads here.
    *("/t", "/bars/$bar/tables/$tableId"),  # QR codes.
    *("/admin", "/bars/$bar/pickup"),  # For other users.
}
"""Routes that no journey has to visit. A route in none of these sets is the host's."""


@pytest.fixture
def url(cluster: Cluster) -> str:
    return cluster.urls["node-1"]


@pytest.fixture
def evening(chromium: Browser, url: str, artifacts_dir: Path) -> Iterator[TabScenario]:
    with tab_scenario(chromium, url, artifacts_dir) as opened:
        yield opened


def sign_in(user: Journey, email: str) -> None:
    fill(user.page, "Email", email)
    fill(user.page, "Password", PASSWORD)
    user.main.get_by_role("button", name="Sign in").tap()


def open_home_bar(host: Journey) -> None:
    page = host.page
    page.get_by_role("radio", name="Run a bar").tap()
    fill(page, "Your name", "Ada")
    fill(page, "Email", "ada@journey.example")
    fill(page, "Password", PASSWORD)
    host.tap("Create account")
    fill(page, "Bar name", "The Journey")
    host.visit(f"{WORK}/classics", "Create bar")
    host.tap("More actions")
    for way in ("Create a drink", "Import a menu"):
        expect(page.get_by_role("menuitem", name=way)).to_be_visible()
    page.keyboard.press("Escape")
    tick_bottles(page, ("Gin", "Tonic water"))
    add_classics(page)
    host.visit(f"{WORK}/share", re.compile("^Accept all usual answers"))
    host.visit(f"{WORK}/settings", "More", "Settings")
    party = page.get_by_role("checkbox", name="Drinks are free")
    party.tap()
    expect(party).not_to_be_checked()


def add_drink(host: Journey, name: str) -> None:
    page = host.page
    host.visit(f"{WORK}/drinks", "Menu")
    host.visit(f"{WORK}/drinks/new", "New drink")
    host.visit(f"{WORK}/drinks", "Menu")
    host.visit(f"{WORK}/drinks/new", "New drink")
    expect(page.get_by_label("Name", exact=True)).to_have_value("")
    fill(page, "Amount 1", "5 cl")
    fill(page, "Ingredient 1", "Gin")
    fill(page, "Name", name)
    page.get_by_label("Price").fill("9")
    host.visit(f"{WORK}/drinks", "Add to menu")
    host.visit(f"{WORK}/drinks/$productId", f"Edit {name}")
    expect(page.get_by_label("Price")).to_have_value("9.00")
    expect(host.main).not_to_contain_text("You have unsaved changes")
    host.visit(f"{WORK}/drinks/$productId/choices", "More actions", "Modifiers")
    host.visit(f"{WORK}/drinks", "Menu")


def arrange_menu(host: Journey, visit: int) -> None:
    page = host.page
    host.visit(f"{WORK}/drinks/order", "More actions", "Arrange menu")
    expect(host.main).to_contain_text(f"Special {visit}")
    page.get_by_label("Section name").last.fill(f"Chapter {visit}")
    host.visit(f"{WORK}/drinks", "Save layout")
    host.visit(f"{WORK}/drinks/prices", "More actions", "Happy hour and pricing")
    host.tap("+ Happy hour")
    names = page.get_by_label("Display name")
    expect(names).to_have_count(visit)
    names.last.fill(f"Hour {visit}")
    host.tap("Save")
    expect(page.get_by_text("Prices saved.").last).to_be_visible()
    host.visit(f"{WORK}/drinks", "Menu")
    host.visit(f"{WORK}/menu", "More actions", "Import or export")


def check_shelf(host: Journey) -> None:
    for route, action in (
        ("stocktake", "Stocktake"),
        ("past-stock", "Stock by date"),
        ("shopping", "Shopping list"),
    ):
        host.visit(f"{WORK}/classics", "Shelf")
        expect(bottle(host.page, "Gin")).to_be_visible()
        host.visit(f"{WORK}/{route}", "More actions", action)
    host.visit(f"{WORK}/import/$kind", "More actions", "Import a delivery")


def change_settings(host: Journey, visit: int) -> None:
    page = host.page
    host.visit(f"{WORK}/settings", "More", "Settings")
    host.visit(f"{WORK}/translations", "Edit translations")
    fill(page, f"Translation of Chapter {visit}", f"Kapitel {visit}")
    host.tap("Save 1 translation")
    expect(page.get_by_role("button", name="Save", exact=True)).to_be_disabled()
    host.visit(f"{WORK}/tab-settings", "Go to settings", "Tabs and till")
    page.get_by_label("Enable tabs and till").check()
    expect(page.get_by_label("Legal name")).to_have_value("" if visit == 1 else "Ada 1")
    fill(page, "Legal name", f"Ada {visit}")
    host.tap("Save")
    expect(page.get_by_text("Saved.", exact=True).last).to_be_visible()
    host.visit(f"{WORK}/tables", "Guests")
    host.visit(f"{WORK}/staff", "Staff")
    host.visit(f"{WORK}/webhooks", "Webhooks")
    host.visit(f"{WORK}/keys", "API keys")
    host.tap("New key")
    fill(page, "Name", "Stock script")
    fill(page, "Current password", PASSWORD)
    host.tap("Create key")
    expect(page.get_by_test_id("api-key-token")).to_contain_text("bbk_")
    page.get_by_test_id("api-key").get_by_role("button").click()
    page.get_by_role("menuitem", name="Revoke key").click()
    page.get_by_role("button", name="Revoke key").click()
    expect(page.get_by_test_id("api-key-token")).to_have_count(0)
    host.visit(f"{WORK}/audit", "Activity log")
    expect(page.get_by_text("revoked an API key: Stock script")).to_have_count(visit)
    host.visit("/notifications/settings", "Notification settings")
    host.visit("/cluster", "Cluster")


def test_a_host_opens_a_bar_and_edits_its_menu_and_settings(
    chromium: Browser, url: str, site_dir: Path, artifacts_dir: Path
) -> None:
    routes = set(route_patterns(site_dir)) - GUEST_ROUTES - BARTENDER_ROUTES - OTHER_ROUTES
    with journey(chromium, f"{url}/register", routes, artifacts_dir) as host:
        open_home_bar(host)
        for visit in VISITS:
            add_drink(host, f"Special {visit}")
            arrange_menu(host, visit)
            check_shelf(host)
            change_settings(host, visit)
            host.visit(f"{WORK}/share", "Share")
            host.visit(f"{WORK}/reports", "More", "Reports")


def serve_and_settle(bartender: Journey) -> None:
    page = bartender.page
    for step in ("preparing", "ready", "completed"):
        page.locator(f"[data-step={step}]").tap()
    expect(page.get_by_test_id("board-order")).to_have_count(0)
    bartender.visit(f"{WORK}/tabs", "Tabs")
    page.get_by_test_id("tab").tap()
    bartender.visit(f"{WORK}/tabs/$tabId")
    bartender.visit(f"{WORK}/tabs", "Settle €33.50", "€50.00", "Take €33.50 in cash", "Done")
    expect(bartender.main).to_contain_text("All tabs are settled")
    bartender.visit(f"{WORK}/till", "Till")


def sell_at_register(bartender: Journey, number: int) -> None:
    bartender.visit(f"{WORK}/register", "Register")
    bartender.page.get_by_test_id("tile").filter(has_text="Gimlet").first.tap()
    bartender.tap("Card")
    expect_texts(bartender.page.get_by_test_id("last-sale"), f"Order {number} served")


def receive_rum(bartender: Journey, litres_after: int) -> None:
    bartender.visit(f"{WORK}/stock", "More", "Stock")
    bartender.tap("Edit Aged rum")
    bartender.page.get_by_label("Quantity").fill("1000")
    bartender.tap("Save")
    rum = bartender.page.get_by_test_id("ingredient").filter(has_text="Aged rum")
    expect(rum.get_by_test_id("available")).to_have_text(re.compile(rf"^{litres_after}\b"))
    bartender.visit(f"{WORK}/stock/$ingredientId", "Edit Aged rum", "Stock history")
    bartender.visit(f"{WORK}/alerts", "Alerts")


def look_up_order(bartender: Journey, count: int) -> None:
    """Opens the older of the last two orders."""
    page = bartender.page
    bartender.visit(f"{WORK}/orders", "Orders", "History")
    rows = page.get_by_test_id("past-order")
    expect(rows).to_have_count(count)
    rows.nth(1).get_by_role("link").tap()
    bartender.visit(f"{WORK}/orders/$orderId")
    expect_texts(bartender.main, f"Order {count - 1}", "2 × Negroni", "Poured", "Cash · Receipt")


def mark_sold_out(bartender: Journey) -> None:
    """Also checks that the menu offers a bartender only the permitted controls."""
    page = bartender.page
    bartender.tap(re.compile("^1 Negroni"), "Mark sold out")
    expect(page.get_by_text("Negroni is marked sold out.")).to_be_visible()
    bartender.visit(f"{WORK}/drinks", "Close", "Menu")
    drinks = page.get_by_test_id("bar-drink")
    expect(drinks.filter(has_text="Negroni")).to_contain_text("Sold out")
    other = drinks.filter(has_not_text="Negroni").first
    other.get_by_role("switch").tap()
    expect(other).to_contain_text("Hidden")
    expect(page.get_by_label("Price of")).to_have_count(0)
    bartender.tap("Select")
    actions = page.get_by_role("group", name="Selected drinks").get_by_role("button")
    expect(actions).to_have_text(["Select all", "Show", "Hide"])


def test_a_bartender_serves_sells_and_restocks(
    chromium: Browser, url: str, evening: TabScenario, artifacts_dir: Path
) -> None:
    evening.enable_tabs()
    with journey(chromium, url + evening.work, BARTENDER_ROUTES, artifacts_dir) as bartender:
        sign_in(bartender, f"{BARTENDER}@{evening.bar.slug}.example")
        bartender.visit(f"{WORK}/")
        bartender.visit(f"{WORK}/drinks", "Menu")
        for visit in VISITS:
            evening.order("guest-0", Negroni=2, Daiquiri=1)
            bartender.visit(f"{WORK}/", "Orders")
            serve_and_settle(bartender)
            sell_at_register(bartender, number=2 * visit)
            receive_rum(bartender, litres_after=2 + visit)
            look_up_order(bartender, count=2 * visit)
        assert evening.receipts() == [("cash", 3350), ("card", 1000)] * 2
        evening.order("guest-0", Negroni=1)
        bartender.visit(f"{WORK}/", "Orders")
        mark_sold_out(bartender)


def browse_signed_out(guest: Journey) -> None:
    """Also checks that the bar's accent colour applies only to its own pages."""
    root, colour = guest.page.locator("html"), re.compile("^#")
    expect(root).to_have_attribute("data-accent", colour)
    # The build has replaced light-dark(), which older browsers lack, with the theme's colour.
    expect(guest.page.locator("body")).to_have_css("--accent", re.compile(r"^\s*#"))
    guest.visit("/sign-in", "Sign in")
    expect(root).not_to_have_attribute("data-accent", colour)
    guest.visit("/forgot-password", "Forgot password?")
    guest.visit("/register", "Back to sign-in", "Create an account")
    guest.visit("/bars/$bar", "Menu")


def order_and_cancel(guest: Journey, email: str) -> None:
    page = guest.page
    guest.visit("/bars/$bar/cart", "Add Martini", "Add Gimlet", re.compile("View order"))
    guest.visit("/sign-in", "Sign in and order")
    sign_in(guest, email)
    guest.visit("/orders/$orderId", re.compile("^Place order"))
    expect(page.get_by_test_id("place")).to_have_text("You’re next")
    expect(page.get_by_test_id("order-payment")).to_contain_text("Pay at the bar")
    guest.tap("Cancel this order", "Yes, cancel order")
    expect_status(page, "cancelled")
    expect(page.get_by_test_id("order-payment")).to_have_text("Nothing to pay")


def sell_out(url: str, evening: TabScenario, drink: str) -> None:
    with Client(url) as owner:
        owner.sign_in(email=evening.bar.merchant_email, password=PASSWORD)
        product = f"/products/{evening.bar.products[drink]}"
        owner.expect(200, "PATCH", product, json={"eighty_sixed": True}, headers={"If-Match": "*"})


def reorder_without_gimlet(guest: Journey) -> None:
    guest.visit("/orders", "Orders")
    guest.visit("/bars/$bar/cart", re.compile("^Reorder"))
    expect(guest.page.get_by_test_id("cart-line")).to_have_text([re.compile("Martini")])
    expect(guest.page.get_by_text("unavailable drinks: Gimlet")).to_be_visible()


def order_on_tab(guest: Journey, evening: TabScenario, drink: str, count: int) -> None:
    page = guest.page
    guest.visit("/bars/$bar", "Menu")
    guest.visit("/bars/$bar/cart", f"Add {drink}", re.compile("View order"))
    guest.visit("/orders/$orderId", re.compile("^Place order"))
    (order,) = evening.request("GET /orders?status=placed&consistency=linearizable")["items"]
    for status in ("accepted", "preparing", "ready", "completed"):
        order = evening.move(order, status)
        expect_status(page, status)
    guest.visit("/notifications", re.compile("^Notifications"))
    expect(guest.main).to_contain_text(re.compile(f"order {count}", re.IGNORECASE))
    guest.visit("/orders", "Orders")
    expect(page.get_by_test_id("history-order")).to_have_count(count)
    guest.visit("/bars/$bar/tab", "Your tab")
    expect(page.get_by_test_id("bill").first).to_contain_text(drink)


def rename(guest: Journey, before: str, after: str) -> None:
    guest.visit("/profile", "Profile")
    expect(guest.page.get_by_label("Your name")).to_have_value(before)
    fill(guest.page, "Your name", after)
    guest.tap("Save name")
    expect(guest.page.get_by_role("heading", name=after)).to_be_visible()


def test_a_guest_orders_cancels_and_runs_a_tab(
    chromium: Browser, url: str, evening: TabScenario, artifacts_dir: Path
) -> None:
    slug = evening.bar.slug
    evening.enable_tabs()
    evening.request("PATCH ", {"accent_color": "#ffe600"})
    with journey(chromium, f"{url}/bars/{slug}", GUEST_ROUTES, artifacts_dir) as guest:
        guest.visit("/bars/$bar")
        for _ in VISITS:
            browse_signed_out(guest)
        order_and_cancel(guest, f"guest-0@{slug}.example")
        sell_out(url, evening, "Gimlet")
        reorder_without_gimlet(guest)
        for visit, drink in zip(VISITS, ("Negroni", "Daiquiri"), strict=True):
            order_on_tab(guest, evening, drink, count=1 + visit)
            rename(guest, f"Guest {visit - 1}", f"Guest {visit}")
