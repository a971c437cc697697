"""The served order of `make bench` sends the same requests as the site in a browser."""

import asyncio
import re
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, aclosing, closing
from pathlib import Path
from urllib.parse import unquote

import pytest
from bench.device import Network, Tally
from bench.open_bars import STEPS, STOCK, OpenBars
from bench.venue import Venue, open_venues
from playwright.sync_api import Browser, Page, Request, expect

from bitebyte_e2e.api.client import Json
from bitebyte_e2e.browser.chromium import DESKTOP, PHONE, Person
from bitebyte_e2e.browser.site_steps import expect_status, sign_in
from bitebyte_e2e.browser.tab_steps import expect_texts, fill, tap
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

READS_MAX = 10

# Polls run when the test says so, and their number does not depend on the machine's speed.
INTERVALS = """{
  const [start, stop, running] = [setInterval, clearInterval, new Map()];
  const idle = () => {};
  setInterval = (run, ms) => { const id = start(idle, ms); running.set(id, run); return id; };
  clearInterval = (id) => { running.delete(id); stop(id); };
  window.runIntervals = () => [...running.values()].forEach((run) => run());
}"""


async def serve_in_the_benchmark(cluster: Cluster) -> tuple[Tally, Json]:
    async with aclosing(Network()) as network:
        bars = OpenBars(network, list(cluster.urls.values()))
        await bars.open(1)
        network.tally = Tally()
        for step in STEPS:
            await bars.bars[0].step(step)
        await network.settle()
        return network.tally, bars.menu


def name_of(request: Request, venue: Venue) -> str:
    path = unquote(request.url.partition("/api/v1")[2])
    path = path.replace(venue.slug, "{slug}").replace(venue.id, "{bar}")
    return f"{request.method} " + re.sub(r"(order|tab)(s/|:)[0-9a-f-]{36}", r"\1\2{\1}", path)


def serve(guest: Page, board: Page, till: Page, venue: Venue, *, name: str = "") -> None:
    guest.goto(f"/bars/{venue.slug}")
    guest.get_by_role("button", name=re.compile(r"^Negroni")).first.click()
    with guest.expect_response(lambda response: "Double" in (response.request.post_data or "")):
        guest.get_by_role("dialog").get_by_label("Double").check()
    tap(guest, "Add to order · €11.60")
    with guest.expect_response(re.compile("quote")):
        guest.get_by_role("link", name="View order").click()
    if name:
        fill(guest, "Your name", name)
    guest.get_by_role("button", name="Place order").click()
    expect_texts(guest.get_by_test_id("place"), "next")
    for page in (guest, board, till):
        page.evaluate("runIntervals()")
    for status in ("preparing", "ready", "completed"):
        board.locator(f"[data-step={status}]").click()
        expect_status(guest, status)
    till.get_by_test_id("tab").click()
    tap(till, "Settle €11.60", "Take €11.60 in cash")
    expect(till.get_by_test_id("outbox")).to_have_count(0)
    tap(till, "Done")
    expect_texts(till.get_by_role("main"), "All tabs are settled")


def serve_in_browsers(chromium: Browser, url: str, venue: Venue, pictures: Path) -> Counter[str]:
    """Counts the requests for a guest's second order, when the staff's pages are already open."""
    with ExitStack() as stack:
        people = [
            Person(chromium, url, size=size, scheme="dark", screenshots=pictures)
            for size in (PHONE, PHONE, DESKTOP, PHONE)
        ]
        guest, onlooker, board, till = (stack.enter_context(closing(one)).page for one in people)
        for person in people:
            person.page.add_init_script(INTERVALS)
        for page, path in ((board, ""), (till, "/tabs")):
            sign_in(page, f"owner@{venue.slug}.example")
            page.goto(f"/work/{venue.slug}{path}")
        for page in (guest, onlooker):
            page.goto(f"/bars/{venue.slug}/tables/{venue.table['id']}#{venue.table['code']}")
            expect(page.get_by_test_id("drink").first).to_be_visible()
        serve(guest, board, till, venue, name="Guest")
        sent = list[Request]()
        for person in people:
            person.page.on("request", lambda request: sent.append(request))
        onlooker.evaluate("runIntervals()")
        serve(guest, board, till, venue)
        expect(guest.get_by_role("link", name="Notifications", exact=True)).to_be_visible()
        return Counter(name_of(one, venue) for one in sent if "/api/v1" in one.url)


def test_benchmark_sends_the_same_requests_as_the_site(
    chromium: Browser, cluster: Cluster, tmp_path: Path
) -> None:
    with ThreadPoolExecutor(1) as pool:  # Playwright owns this thread's event loop.
        tally, menu = pool.submit(asyncio.run, serve_in_the_benchmark(cluster)).result()
    url = cluster.urls["node-1"]
    (venue,) = open_venues(url, [1], menu, STOCK)
    assert not tally.failures
    assert serve_in_browsers(chromium, url, venue, tmp_path) == tally.requests
    assert len(tally.reads_ms) <= READS_MAX
