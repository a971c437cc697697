"""Open pages survive the machine that served them, in a bar of three machines on default settings.
The machines are network namespaces with addresses of their own, so this needs root."""

import re
import signal
import socket
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Page, Request, expect

from bitebyte_e2e.api.bar import PASSWORD, SETUP_LINK, Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.api.http_client import readiness_status
from bitebyte_e2e.browser.chromium import DESKTOP, PHONE, Person, running_chromium
from bitebyte_e2e.browser.site_routes import every_route
from bitebyte_e2e.browser.site_steps import (
    add_to_order,
    expect_status,
    order_id_of,
    sign_in,
)
from bitebyte_e2e.browser.site_walk import SiteWalker
from bitebyte_e2e.nodes.home_network import (
    NETWORK,
    HomeNetwork,
    Machine,
    RunningCommand,
    running_home_network,
)
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

pytestmark = pytest.mark.part("browser", order=1)


OPEN: Final = "The bar is open"
SLUG: Final = "night-owl"

UNLINKED_FOR_GUESTS: Final = re.compile("cluster|invitation|join|pickup|settings")

SEND: Final = """python -c '
import socket, sys
udp = socket.socket(type=socket.SOCK_DGRAM)
udp.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b"eth0")
for to in sys.argv[1:]:
    udp.sendto(to.encode(), (to, 9))'"""
ETH_P_IP: Final = 0x0800

HAS_CACHED_SITE: Final = """async (isVisitor) => {
  const { guest, staff, languages } = await (await fetch("/files.json")).json();
  const loaded = new Set(window.loadedFiles);
  return [...guest, ...(isVisitor ? languages.en : staff)].every((file) => loaded.has(file));
}"""
STAFF_FILES_LOADED: Final = """async () => {
  const { staff, languages } = await (await fetch("/files.json")).json();
  return staff.filter((file) => window.loadedFiles.includes(file) && !languages.en.includes(file));
}"""
WIDTH_OF_PICTURE: Final = """([src, ms]) => new Promise((resolve) => {
  const picture = document.body.appendChild(Object.assign(new Image(), { src, hidden: true }));
  picture.onload = () => resolve(picture.naturalWidth);
  AbortSignal.timeout(ms).onabort = () => resolve(0);
})"""
NOTE_FILES: Final = """window.loadedFiles = [];
new PerformanceObserver((list) => window.loadedFiles.push(
  ...list.getEntries().map(({ name }) => new URL(name).pathname))).observe({ type: "resource" })"""


@dataclass
class HomeBar:
    """Three machines, of which `counter` leads, and a phone that can resolve `.local` names."""

    house: HomeNetwork
    counter: Machine
    others: list[Machine]
    phone: Machine
    serving: dict[str, RunningCommand]
    name: str
    bar: Bar
    picture: str
    """The path of an image that only staff may see."""
    table_id: str

    def wait_resolved(self, machines: list[Machine]) -> None:
        """Waits until the bar's mDNS name resolves to exactly one of these machines."""
        addresses = {machine.address for machine in machines}
        wait_until(
            lambda: self.phone.resolve(self.name) in addresses,
            what=f"{self.name} is one of {addresses}",
        )


@pytest.fixture
def home(tmp_path: Path, site_dir: Path) -> Iterator[HomeBar]:
    del site_dir  # `bitebyte serve` finds the built site by itself.
    with running_home_network(tmp_path) as made:
        counter, *others = (made.machine(name) for name in ("counter", "kitchen", "attic"))
        serving = {"counter": counter.start("bitebyte serve")}
        name = serving["counter"].wait_for_output(r"on phones +http://(bitebyte-\w{4}\.local):8080")
        for machine in others:
            inviting = counter.start("bitebyte invite")
            line = inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n")
            serving[machine.name] = machine.start(line)
            serving[machine.name].wait_for_output(f"(?s){name}:8080.*{machine.address}:8080")
            assert inviting.process.wait(DEADLINE_S) == 0
        with Client(counter.url) as client:
            bar = open_bar(client, slug=SLUG, link=serving["counter"].wait_for_output(SETUP_LINK))
            tables = f"/bars/{SLUG}/tables"
            table = client.expect(201, "POST", tables, json={"name": "Window"})
            register_customers(client, slug=SLUG, count=2)
        picture = f"/api/v1{tables}/{table['id']}/qr"
        phone = made.machine("phone")
        yield HomeBar(made, counter, others, phone, serving, name, bar, picture, table["id"])


class Devices:
    """Opens devices in one browser, which maps the bar's name to `counter` without a DNS query."""

    def __init__(self, browser: Browser, screenshots: Path, stack: ExitStack) -> None:
        self._browser = browser
        self._screenshots = screenshots
        self._stack = stack

    def open(self, url: str, path: str, *, size: tuple[int, int], email: str = "") -> Person:
        """Opens the page, and waits until the browser has cached what its user can reach."""
        person = Person(self._browser, url, size=size, scheme="dark", screenshots=self._screenshots)
        self._stack.callback(person.close)
        page = person.page
        page.add_init_script(NOTE_FILES)
        if email:
            sign_in(page, email)
        page.goto(path)
        is_visitor = not email and not path.endswith("/pickup")
        wait_until(lambda: page.evaluate(HAS_CACHED_SITE, is_visitor), what="a cached site")
        return person

    def open_without_cache(self, url: str, path: str) -> Person:
        """Opens the page on a phone that never gets as far as caching the rest of the site."""
        person = Person(
            self._browser, url, size=PHONE, scheme="dark", screenshots=self._screenshots
        )
        self._stack.callback(person.close)
        person.page.route("**/files.json", lambda route: route.abort())
        with person.page.expect_request("**/files.json"):
            person.page.goto(path)
        return person


@pytest.fixture
def devices(home: HomeBar, artifacts_dir: Path) -> Iterator[Devices]:
    rules = f"--host-resolver-rules=MAP {home.name} {home.counter.address}"
    with running_chromium(rules, is_full=True) as browser, ExitStack() as stack:
        yield Devices(browser, artifacts_dir.parent / "screenshots", stack)


def record_requests(page: Page) -> list[Request]:
    requests: list[Request] = []
    page.on(
        "request", lambda request: requests.append(request)
    )  # Playwright rejects built-in methods.
    return requests


def test_multicast_does_not_leave_the_simulated_network(tmp_path: Path) -> None:
    with (
        running_home_network(tmp_path) as made,
        socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as outside,
    ):
        outside.bind((made.name, ETH_P_IP))
        outside.settimeout(DEADLINE_S)
        made.machine("counter").type(f"{SEND} 224.0.0.251 {NETWORK}.1")
        assert outside.recv(2048).endswith(f"{NETWORK}.1".encode())


def test_open_pages_fail_over_without_a_reload_when_their_machine_is_lost(
    home: HomeBar, devices: Devices, site_dir: Path
) -> None:
    url, menu = home.counter.url, f"/bars/{SLUG}"
    board = devices.open(url, f"/work/{SLUG}", size=DESKTOP, email=home.bar.merchant_email)
    pickup = devices.open(url, f"{menu}/pickup", size=DESKTOP)
    guest = devices.open(
        f"http://{home.name}:8080", menu, size=PHONE, email=f"guest-0@{SLUG}.example"
    )
    newcomer = devices.open(url, menu, size=PHONE)
    bartender = devices.open(url, menu, size=PHONE)
    assert newcomer.page.evaluate(STAFF_FILES_LOADED) == []
    people = (board, pickup, guest, newcomer)
    loads = [person.loads for person in people]
    home.counter.type("bitebyte member transfer counter")
    home.wait_resolved([home.counter])

    latecomer = devices.open_without_cache(url, f"{menu}/tables/{home.table_id}#code")
    add_to_order(latecomer.page, "Gimlet")

    order_id = order_while_the_leader_goes_silent(home, guest.page, board.page)
    continue_on_another_machine(home, latecomer.page)
    card = board.page.locator(f'[data-order-id="{order_id}"]')
    card.get_by_role("button", name=re.compile("^Start")).click()
    expect_status(guest.page, "preparing")
    expect(pickup.page.get_by_role("listitem")).to_have_count(1)
    expect(board.page.get_by_test_id("stale-notice")).to_have_count(0)
    assert board.page.evaluate(WIDTH_OF_PICTURE, [home.picture, 1000 * DEADLINE_S]) > 0
    home.wait_resolved(home.others)
    sign_in_and_order(newcomer.page)
    expect(board.page.get_by_test_id("board-order")).to_have_count(2)

    sign_in_as_staff(home, bartender.page)

    # A placeholder id is enough to load a page's code.
    known = defaultdict(lambda: order_id, bar=SLUG, tableId=home.table_id, kind="delivery")
    routes = list(dict.fromkeys(path.rstrip("/") or "/" for path in every_route(site_dir, known)))
    staffs = [path for path in routes if path.startswith(("/work", "/admin"))]
    open_pages(board, staffs)
    guests = [path for path in routes if path not in staffs and path != "/sign-in"]
    open_pages(guest, guests)
    open_pages(newcomer, [path for path in guests if not UNLINKED_FOR_GUESTS.search(path)])

    home.serving["kitchen"].end(signal.SIGKILL)
    # The last machine stays ready until it notices the lost quorum, and pages may still move to it.
    last = home.others[-1].url
    wait_until(lambda: readiness_status(last) == 503, what="no quorum")
    expect_disconnected_notices(board, pickup, guest)

    with newcomer.page.expect_response(f"{url}/api/v1/live*"):
        home.house.plug_in(home.counter)
    for person in people:
        expect(person.page.get_by_test_id("stale-notice")).to_have_count(0)
        assert not [
            one for one in person.console_errors if re.search("Security Policy|uncaught", one)
        ]
    assert [person.loads for person in people] == loads, "a page was reloaded"
    newcomer.page.reload()  # The session must now be in the cookie.
    expect_status(newcomer.page, "placed")


def order_while_the_leader_goes_silent(home: HomeBar, guest: Page, board: Page) -> str:
    add_to_order(guest, "Negroni")
    guest.get_by_role("link", name="View order").click()
    place = guest.get_by_role("button", name="Place order")
    expect(place).to_be_enabled()
    of_guest, of_board = record_requests(guest), record_requests(board)

    home.house.pull_cable(home.counter)
    pulled_s, pulled_ms = time.monotonic(), 1000 * time.time()
    place.click()
    expect(board.get_by_test_id("board-order")).to_have_count(1)
    print(f"the order is on the board {time.monotonic() - pulled_s:.1f} s after the failure")

    order_id = order_id_of(guest)
    sent = [one for one in of_guest if one.method == "POST" and one.url.endswith("/orders")]
    assert len({one.headers["idempotency-key"] for one in sent}) == 1
    assert sent[-1].url.startswith(tuple(machine.url for machine in home.others))
    stream = next(one for one in of_board if "/api/v1/live?" in one.url)
    assert stream.headers["last-event-id"]
    print(f"the board has moved after {(stream.timing['startTime'] - pulled_ms) / 1000:.1f} s")
    return order_id


def continue_on_another_machine(home: HomeBar, page: Page) -> None:
    """A first scan lacks the cart's code, so it reopens elsewhere, with its table and drinks."""
    elsewhere = "|".join(re.escape(machine.url) for machine in home.others)
    expect(page).to_have_url(re.compile(f"^({elsewhere})/bars/{SLUG}$"))
    page.get_by_role("link", name="View order").click()
    expect(page.get_by_test_id("cart-line")).to_contain_text("Gimlet")
    expect(page.get_by_label("Your name")).to_be_visible()
    page.close()


def sign_in_and_order(page: Page) -> None:
    """Signs in and orders, using pages that this browser has not opened before."""
    add_to_order(page, "Gimlet")
    page.get_by_role("link", name="View order").click()
    page.get_by_role("link", name="Sign in and order").click()
    page.get_by_label("Email").fill(f"guest-1@{SLUG}.example")
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Sign in").click()
    page.get_by_role("button", name="Place order").click()
    expect_status(page, "placed")


def sign_in_as_staff(home: HomeBar, page: Page) -> None:
    """A visitor's browser lacks the staff pages, so it loads them from a machine that is up."""
    page.get_by_role("link", name="Sign in").click()
    elsewhere = re.compile("|".join(re.escape(machine.url) for machine in home.others))
    for _ in range(2):  # The session does not follow to the other machine's origin.
        page.get_by_label("Email").fill(home.bar.merchant_email)
        page.get_by_label("Password").fill(PASSWORD)
        page.get_by_role("button", name="Sign in").click()
        expect(page).to_have_url(elsewhere)
    expect(page.get_by_test_id("board-order")).to_have_count(2)
    page.close()


def open_pages(person: Person, paths: list[str]) -> None:
    """Opens each page without loading the site again, and returns to the current one."""
    page, loads = person.page, person.loads
    for path in SiteWalker(person, [*paths, urlsplit(page.url).path]).pages():
        assert "Something went wrong" not in page.locator("body").inner_text(), path
        assert person.loads == loads, f"{path} reloaded the site"


def expect_disconnected_notices(board: Person, pickup: Person, guest: Person) -> None:
    """Checks that each page reports being disconnected, although one machine still responds."""
    for name, person in {"board": board, "pickup": pickup, "order": guest}.items():
        notice = person.page.get_by_test_id("stale-notice")
        expect(notice).to_contain_text("Not connected")
        person.screenshot(f"disconnected-{name}")
    ready = board.page.get_by_test_id("board-column-ready")
    expect(ready).to_contain_text("Unknown until reconnected")
    expect(ready).not_to_contain_text("No orders")
