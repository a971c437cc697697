"""Tests the main guest and merchant journeys in Chromium, against a real cluster."""

import io
import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Protocol

import pytest
from PIL import Image
from playwright.sync_api import Browser, Locator, Page, expect

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.busy_bar import enable_tabs
from bitebyte_e2e.browser.chromium import DESKTOP, PHONE, Person, Scheme
from bitebyte_e2e.browser.site_routes import every_route
from bitebyte_e2e.browser.site_steps import (
    add_to_order,
    expect_status,
    open_session,
    order_id_of,
)
from bitebyte_e2e.browser.staff_steps import choose_action
from bitebyte_e2e.browser.tab_steps import tap
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = [pytest.mark.part("browser", order=8), pytest.mark.shared_cluster]


@pytest.fixture(scope="module")
def bar(cluster: Cluster) -> Bar:
    with Client(cluster.urls["node-1"]) as client:
        return open_bar(client, slug="night-bar")


@pytest.fixture(scope="module")
def screenshots(artifacts_dir: Path) -> Path:
    return artifacts_dir.parent / "screenshots"


class Visit(Protocol):
    """Opens a browser of the given size that is connected to the given node."""

    def __call__(self, node: str, *, size: tuple[int, int], scheme: Scheme = "dark") -> Person: ...


@pytest.fixture
def visit(chromium: Browser, cluster: Cluster, screenshots: Path) -> Iterator[Visit]:
    with ExitStack() as stack:

        def visit(node: str, *, size: tuple[int, int], scheme: Scheme = "dark") -> Person:
            person = Person(
                chromium, cluster.urls[node], size=size, scheme=scheme, screenshots=screenshots
            )
            stack.callback(person.close)
            return person

        yield visit


def register(page: Page, email: str, name: str) -> None:
    page.get_by_label("Your name").fill(name)
    page.get_by_label("Email").fill(email)
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Create account").click()


def card(page: Page, order_id: str) -> Locator:
    return page.locator(f'[data-testid="board-order"][data-order-id="{order_id}"]')


def open_board(merchant: Person, bar: Bar) -> None:
    open_session(merchant.page, bar.merchant_email)
    merchant.page.goto(f"/work/{bar.slug}")
    expect(merchant.page.get_by_test_id("board")).to_be_visible()


def test_guest_order_appears_on_the_board_and_its_status_updates_live(
    visit: Visit, bar: Bar
) -> None:
    merchant = visit("node-2", size=DESKTOP)
    open_board(merchant, bar)
    loads = merchant.loads

    guest = visit("node-1", size=PHONE)
    page = guest.page
    page.goto(f"/bars/{bar.slug}")
    search = page.get_by_role("searchbox", name="Search the menu")
    search.fill("lime")
    expect(page.get_by_test_id("drink").filter(visible=True)).to_have_count(4)
    search.fill("negorni")  # Search tolerates this typo.
    expect(page.get_by_test_id("drink").filter(visible=True)).to_have_count(1)
    add_to_order(page, "Negroni")
    search.fill("")
    add_to_order(page, "Daiquiri")
    page.get_by_role("link", name="View order").click()
    expect(page.get_by_test_id("cart-line")).to_have_count(2)
    page.get_by_role("link", name="Sign in and order").click()
    page.get_by_role("link", name="Create an account").click()
    register(page, "noor@night-bar.example", "Noor")
    page.get_by_role("button", name="Place order").click()
    order_id = order_id_of(page)
    expect_status(page, "placed")
    expect(page.get_by_test_id("place")).to_contain_text(re.compile("next|ahead of you"))
    guest_loads = guest.loads

    board = merchant.page
    arrived = card(board, order_id)
    expect(arrived).to_be_visible()
    expect(arrived).to_contain_text("Negroni")
    expect(arrived).to_contain_text("Noor")
    expect(board).to_have_title(re.compile(r"^\(\d+\)"))
    arrived.get_by_role("button", name=re.compile("^Start")).click()
    expect_status(page, "preparing")
    card(board, order_id).get_by_role("button", name=re.compile("^Ready")).click()
    expect_status(page, "ready")
    expect(page.get_by_role("link", name="Notifications, 2 unread")).to_be_visible()
    card(board, order_id).get_by_role("button", name=re.compile("^Picked up")).click()
    expect_status(page, "completed")
    expect(card(board, order_id)).to_have_count(0)

    assert merchant.loads == loads, "the board was reloaded"
    assert guest.loads == guest_loads, "the tracking page was reloaded"
    assert merchant.console_errors == []
    assert guest.console_errors == []
    page.goto(f"/orders/{order_id}")
    page.get_by_role("button", name="Order again").click()
    page.wait_for_url(re.compile(r"/cart$"))
    expect(page.get_by_test_id("cart-line").first).to_be_visible()


def test_a_page_recovers_when_its_node_is_killed(visit: Visit, bar: Bar, cluster: Cluster) -> None:
    merchant = visit("node-2", size=DESKTOP)
    open_board(merchant, bar)
    with Client(cluster.urls["node-1"]) as client:
        register_customers(client, slug="recovery", count=1)
    guest = visit("node-1", size=PHONE)
    page = guest.page
    open_session(page, "guest-0@recovery.example")
    page.goto(f"/bars/{bar.slug}")
    add_to_order(page, "Martini")
    page.get_by_role("link", name="View order").click()
    page.get_by_role("button", name="Place order").click()
    order_id = order_id_of(page)
    expect_status(page, "placed")
    loads = guest.loads

    cluster.kill("node-1")
    banner = page.get_by_test_id("connection-banner")
    expect(banner).to_be_visible()
    guest.screenshot("reconnecting")
    arrived = card(merchant.page, order_id)
    arrived.get_by_role("button", name=re.compile("^Start")).click()
    expect(arrived).to_have_attribute("data-status", "preparing")

    cluster.start("node-1")
    cluster.wait_ready("node-1")
    expect(banner).to_have_count(0)
    expect_status(page, "preparing")
    assert guest.loads == loads, "the page was reloaded instead of recovering"

    page.get_by_role("link", name="Back to menu").click()
    add_to_order(page, "Gimlet")
    page.get_by_role("link", name="View order").click()
    page.get_by_role("button", name="Place order").click()
    second = order_id_of(page)
    assert second != order_id
    expect(card(merchant.page, second)).to_be_visible()


def test_a_shortage_is_explained_and_nothing_is_ordered(
    visit: Visit, bar: Bar, cluster: Cluster
) -> None:
    with Client(cluster.urls["node-1"]) as client:
        [_, client.token] = register_customers(client, slug="shortage", count=2)
        guest = visit("node-3", size=PHONE)
        page = guest.page
        open_session(page, "guest-0@shortage.example")
        page.goto(f"/bars/{bar.slug}")
        add_to_order(page, "White Lady Fizz")
        page.get_by_role("link", name="View order").click()
        expect(page.get_by_test_id("cart-line")).to_have_count(1)
        body = {
            "lines": [{"product_id": bar.products["White Lady Fizz"], "quantity": 40, "note": ""}]
        }
        assert client.place_order(bar.id, body, key="all-the-eggs").status == 201
    page.get_by_role("button", name="Place order").click()
    expect(page.get_by_text(re.compile("Your order hasn.t been placed"))).to_be_visible()
    expect(page.get_by_test_id("cart-line").get_by_role("alert")).to_have_text("Just sold out")
    guest.screenshot("shortage")
    page.goto("/orders")
    expect(page.get_by_text("You haven’t ordered yet")).to_be_visible()


CSV_HEADER = "section,product,description,price,ingredient,amount,unit,optional\n"
BROKEN_MENU = CSV_HEADER + "Sours,Pisco Sour,Frothy.,12.5O,Pisco,60,ml,\n"
MESSY_MENU = (
    CSV_HEADER
    + "Sours,Pisco Sour,,12.50,Pisco,1 1/2,oz,\n"
    + ",,,,Lime juice,Juice of 1/2,,\n"
    + ",,,,Bitters,2-3,dashes,\n"
    + "Süß,Shooter,,5.00,Pisco,2,shots,\n"
    + "Long,Chilcano,,11.0O,Pisco,50,ml,\n"
)
GOOD_MENU = (
    CSV_HEADER
    + "Sours,Pisco Sour,Frothy.,12.50,Pisco,60,ml,\n"
    + ",Pisco Sour,,,Lime juice,30,ml,\n"
    + "Long,Chilcano,Ginger and pisco.,11.00,Pisco,50,ml,\n"
)


def upload(page: Page, name: str, text: str, encoding: str = "utf-8") -> None:
    file = {"name": name, "mimeType": "text/csv", "buffer": text.encode(encoding)}
    page.get_by_label("Menu file").set_input_files(file)


def receive(page: Page, ingredient: str, amount: str) -> None:
    page.get_by_role("button", name=f"Edit {ingredient}").click()
    page.get_by_label("Quantity").fill(amount)
    page.get_by_role("button", name="Save").click()
    row = page.get_by_test_id("ingredient").filter(has_text=ingredient)
    expect(row.get_by_test_id("available")).to_have_text(re.compile(rf"^{amount}\b"))


def open_first_bar(page: Page, email: str, bar_name: str) -> None:
    """Registers a merchant and creates their first bar."""
    page.goto("/register")
    page.get_by_role("radio", name=re.compile("Run a bar")).check()
    register(page, email, "Inés")
    create_venue(page, bar_name)


def create_venue(page: Page, bar_name: str) -> None:
    page.get_by_label("Bar name").fill(bar_name)
    page.get_by_role("radio", name="Venue").check()
    page.get_by_role("button", name="Create bar").click()
    page.wait_for_url("**/work/*/setup")


def next_step(page: Page, title: str, *, done: int) -> None:
    """Returns to the checklist, which must have ticked off `done` steps, and opens this one."""
    page.get_by_role("link", name="Setup", exact=True).click()
    expect(page.get_by_role("heading", name=f"{done} of 6 done")).to_be_visible()
    page.get_by_role("link", name=title).click()


def finish_checklist(page: Page, slug: str) -> None:
    """Does the steps after the menu and the stock. The last one closes the checklist."""
    next_step(page, "Add your tables", done=2)
    page.get_by_role("button", name="Add tables").click()
    page.get_by_label("Name or range").fill("1 to 12")
    # The page has not seen this table, like one whose response was lost.
    assert page.request.post(f"/api/v1/bars/{slug}/tables", data={"name": "Table 2"}).ok
    page.get_by_role("button", name="Add 12 tables").dblclick()
    expect(page.get_by_test_id("table")).to_have_count(12)
    next_step(page, "Set up tabs and tax", done=3)
    page.get_by_label("Enable tabs and till").check()
    page.get_by_label("Tax preset").select_option(index=1)
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.get_by_text("Saved.")).to_be_visible()
    next_step(page, "Invite your staff", done=4)
    page.get_by_role("button", name="Invite a bartender").click()
    expect(page.get_by_test_id("invitation-link")).to_be_visible()
    next_step(page, "Place a test order", done=5)
    add_to_order(page, "Pisco Sour")
    page.get_by_role("link", name="View order").click()
    page.get_by_role("button", name="Place order").click()
    order_id_of(page)
    page.goto(f"/work/{slug}")
    expect(page.get_by_role("link", name="Orders", exact=True)).to_be_visible()
    expect(page.get_by_role("link", name="Setup", exact=True)).to_have_count(0)


def test_a_customer_opens_a_venue_whose_drinks_become_available_as_it_is_set_up(
    visit: Visit,
) -> None:
    merchant = visit("node-1", size=PHONE)
    page = merchant.page
    page.goto("/register")
    page.get_by_role("radio", name=re.compile("Order drinks")).check()
    register(page, "ines@new-bar.example", "Inés")
    page.get_by_role("link", name="Profile").click()
    page.get_by_role("link", name="Set up my bar").click()
    create_venue(page, "The New Bar")
    next_step(page, "Add your menu", done=0)
    slug = "the-new-bar"
    page.goto(f"/work/{slug}/menu")
    upload(page, "broken.csv", BROKEN_MENU)
    fault = page.get_by_test_id("import-errors").get_by_role("listitem").first
    expect(fault).to_contain_text("Pisco Sour")
    expect(fault).to_contain_text("Row 2 · price: “12.5O”")
    merchant.screenshot("menu-upload-broken")
    page.get_by_role("button", name="Choose another file").click()
    upload(page, "menu.csv", GOOD_MENU)
    expect(page.get_by_test_id("import-menu").locator("h4")).to_contain_text(["Sours", "Long"])
    page.get_by_role("button", name="Publish menu").click()
    expect(page.get_by_text("Menu published.")).to_be_visible()

    guest = visit("node-3", size=DESKTOP)
    guest.page.goto(f"/bars/{slug}")
    sour = guest.page.get_by_test_id("drink").filter(has_text="Pisco Sour")
    expect(sour).to_have_attribute("data-available", "false")
    page.get_by_role("link", name="Add stock").click()
    receive(page, "Pisco", "700")
    receive(page, "Lime juice", "500")
    expect(sour).to_have_attribute("data-available", "true")
    assert guest.loads == 1, "the menu was reloaded"
    assert merchant.console_errors + guest.console_errors == []
    finish_checklist(page, slug)


def test_menu_import_previews_free_form_amounts_and_skips_invalid_drinks(visit: Visit) -> None:
    """The preview shows how each amount was parsed, and asks for the size of a shot."""
    merchant = visit("node-2", size=PHONE)
    page = merchant.page
    open_first_bar(page, "iris@messy-bar.example", "The Messy Bar")
    slug = "the-messy-bar"
    page.goto(f"/work/{slug}/menu")
    upload(page, "recipes.csv", MESSY_MENU, "cp1252")
    preview = page.get_by_test_id("import-preview")
    expect(page.get_by_test_id("import-names")).to_have_text("Süß")
    page.get_by_text("Amounts to check (2)").click()
    expect(preview).to_contain_text("2-3 dashes → 3 dash = 2.7 ml (2,700 µl)")
    expect(preview).to_contain_text("used the upper end of 2 to 3")
    merchant.screenshot("menu-upload-messy")
    page.get_by_label("shot (1 line)").fill("4 cl")
    page.get_by_role("button", name="Update preview").click()
    expect(page.get_by_test_id("import-sizes")).to_have_count(0)
    page.get_by_role("button", name="Skip drinks with errors").click()
    expect(page.get_by_test_id("import-left-out")).to_contain_text("Chilcano")
    assert not merchant.overflows_sideways()
    page.get_by_role("button", name="Publish menu").click()
    expect(page.get_by_text("Menu published.")).to_be_visible()
    page.goto(f"/bars/{slug}")
    expect(page.get_by_test_id("drink")).to_have_count(2)


def picture_of(colour: str) -> bytes:
    """Returns a PNG with more pixels than the API accepts, so that the site must scale it down."""
    file = io.BytesIO()
    Image.new("RGB", (6000, 4500), colour).save(file, "PNG")
    return file.getvalue()


def test_drink_photo_uploads_and_removing_a_photo_or_table_needs_confirmation(
    visit: Visit, bar: Bar
) -> None:
    merchant = visit("node-3", size=PHONE)
    page = merchant.page
    open_session(page, bar.merchant_email)
    page.goto(f"/work/{bar.slug}/drinks")
    page.get_by_role("link", name="Edit Americano").click()
    page.get_by_text("Photo, ABV and allergens", exact=True).click()
    file = {"name": "red.png", "mimeType": "image/png", "buffer": picture_of("red")}
    page.get_by_label("Upload photo").set_input_files(file)
    shown = page.get_by_role("img", name="Americano")
    expect(shown).to_be_visible()
    assert shown.evaluate("image => image.decode().then(() => image.naturalWidth)") > 0
    merchant.screenshot("drink-with-picture")
    page.get_by_role("button", name="Remove photo").click()
    page.get_by_role("button", name="Go back").click()
    expect(shown).to_be_visible()
    page.get_by_role("button", name="Remove photo").click()
    page.get_by_role("button", name="Yes, remove").click()
    expect(shown).to_have_count(0)
    tap(page, "More", "Settings", "Tables")
    page.get_by_role("button", name="Add tables").click()
    page.get_by_label("Name").fill("Terrace")
    page.get_by_role("button", name="Add table", exact=True).click()
    choose_action(page, "Remove", of="Terrace")
    merchant.screenshot("table-removal")
    page.get_by_role("button", name="Remove table").click()
    expect(page.get_by_test_id("table").filter(has_text="Terrace")).to_have_count(0)
    assert merchant.console_errors == []


def public_pages(bar: Bar) -> dict[str, str]:
    return {
        "home": "/",
        "menu": f"/bars/{bar.slug}",
        "cart": f"/bars/{bar.slug}/cart",
        "sign-in": "/sign-in",
        "register": "/register",
        "not-found": "/no/such/page",
    }


def guest_pages(bar: Bar) -> dict[str, str]:
    return {
        "orders": "/orders",
        "notifications": "/notifications",
        "profile": "/profile",
        "cart-signed-in": f"/bars/{bar.slug}/cart",
    }


def merchant_pages(bar: Bar) -> dict[str, str]:
    return {
        "work": "/work",
        "board": f"/work/{bar.slug}",
        "stock": f"/work/{bar.slug}/stock",
        "menu-upload": f"/work/{bar.slug}/menu",
        "alerts": f"/work/{bar.slug}/alerts",
        "reports": f"/work/{bar.slug}/reports",
        "webhooks": f"/work/{bar.slug}/webhooks",
    }


PagesOf = Callable[[Bar], dict[str, str]]


@pytest.mark.part("browser-variants", cases=["merchant"])
@pytest.mark.parametrize(
    ("who", "pages"),
    [("nobody", public_pages), ("guest", guest_pages), ("merchant", merchant_pages)],
    ids=["nobody", "guest", "merchant"],
)
def test_desktop_pages_log_no_errors_and_fit_the_screen(
    visit: Visit, bar: Bar, who: str, pages: PagesOf
) -> None:
    """Each page needs a heading, and no console error, CSP violation or horizontal scrolling.
    `test_e2e_pages` checks phones in more detail."""
    person = visit("node-2", size=DESKTOP)
    if who == "merchant":
        open_session(person.page, bar.merchant_email)
    elif who == "guest":
        open_session(person.page, "noor@night-bar.example")
    faults: list[str] = []
    for name, path in pages(bar).items():
        person.page.goto(path)
        expect(person.page.get_by_role("main")).to_be_visible()
        expect(person.page.get_by_role("heading").first).to_be_visible()
        for scheme in ("light", "dark"):
            person.use_scheme(scheme)
            person.screenshot(name)
        if person.overflows_sideways():
            faults.append(f"{name} is wider than the screen")
    assert faults + person.console_errors == []


@pytest.mark.part("browser-variants")
def test_every_route_opens_for_a_merchant(
    visit: Visit, cluster: Cluster, bar: Bar, site_dir: Path
) -> None:
    """Routes come from the router, so new pages are covered automatically. Each page must show
    content, load without errors and fit a phone."""
    with Client(cluster.urls["node-3"]) as owner:
        owner.sign_in(email=bar.merchant_email, password=PASSWORD)
        enable_tabs(owner, bar.slug, deposits=[])
    merchant = visit("node-3", size=PHONE)
    page = merchant.page
    open_session(page, bar.merchant_email)
    api = f"/api/v1/bars/{bar.slug}"
    order = {"lines": [{"product_id": bar.products["Negroni"], "quantity": 1, "note": ""}]}
    headers = {"Idempotency-Key": "every-route"}
    placed = page.request.post(f"{api}/orders", data=order, headers=headers)
    table = page.request.post(f"{api}/tables", data={"name": "Window"})
    assert (placed.status, table.status) == (201, 201)
    known = {"bar": bar.slug, "orderId": placed.json()["id"], "tableId": table.json()["id"]}
    known |= {"productId": bar.products["Negroni"], "ingredientId": bar.ingredients["Gin"]}
    known["kind"] = "delivery"
    known["tabId"] = page.request.get(f"{api}/my-tabs").json()["items"][0]["id"]
    faults: list[str] = []
    for path in every_route(site_dir, known):
        page.goto(path)
        content = page.get_by_role("main")
        expect(content).to_have_text(re.compile(r".{20}", re.DOTALL))
        skeleton = page.get_by_role("status", name=re.compile("^Loading"))
        expect(skeleton).to_have_count(0)
        if page.get_by_text("That didn’t work").count() > 0:
            faults.append(f"{path} shows an error")
        if merchant.overflows_sideways():
            faults.append(f"{path} is wider than the screen")
        faults += [f"{path}: {target}" for target in merchant.small_targets()]
    assert faults + merchant.console_errors == []


def test_pausing_orders_notifies_guests_live_and_keeps_their_cart(visit: Visit, bar: Bar) -> None:
    merchant = visit("node-2", size=DESKTOP)
    guest = visit("node-1", size=PHONE, scheme="light")
    guest.page.goto(f"/bars/{bar.slug}")
    add_to_order(guest.page, next(iter(bar.products)))
    open_board(merchant, bar)
    merchant.page.get_by_role("button", name="More actions").click()
    merchant.page.get_by_role("menuitem", name="Pause ordering").click()
    expect(merchant.page.get_by_role("button", name="Resume ordering")).to_be_visible()
    merchant.screenshot("board-paused")
    expect(guest.page.get_by_text("The bar isn’t taking orders right now")).to_be_visible()
    guest.screenshot("menu-paused")
    guest.page.goto(f"/bars/{bar.slug}/cart")
    expect(guest.page.get_by_text("We’ve saved your drinks for later")).to_be_visible()
    guest.screenshot("cart-paused")
    merchant.page.get_by_role("button", name="Resume ordering").click()
    expect(merchant.page.get_by_role("button", name="Resume ordering")).to_have_count(0)
