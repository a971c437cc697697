"""Tests offline use, lost responses and push notifications in a browser, against a real cluster."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from bitebyte_e2e.api.bar import Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person, running_chromium, wait_for_worker
from bitebyte_e2e.browser.site_steps import add_to_order, open_session, order_id_of
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import wait_until

pytestmark = [pytest.mark.part("browser", order=13), pytest.mark.shared_cluster]

SITE_IS_KEPT = """async () => {
  await navigator.serviceWorker.ready;
  return navigator.serviceWorker.controller !== null
    && localStorage["bitebyte.answers.own"] !== undefined;
}"""

KEPT_LANGUAGES = """async () => {
  if (navigator.serviceWorker.controller === null) return [];
  const { languages } = await (await fetch("/files.json")).json();
  const kept = [];
  for (const [language, files] of Object.entries(languages)) {
    const found = await Promise.all(files.map((file) => caches.match(file, { ignoreVary: true })));
    if (found.some(Boolean)) kept.push(language);
  }
  return kept.sort();
}"""

NOTIFICATION = """async () => {
  const worker = await navigator.serviceWorker.ready;
  const shown = await worker.getNotifications();
  return shown.map(({ title, body, data }) => `${title} ${body} ${data}`);
}"""

RECORD_DISPLAY = """() => {
  const show = registration.showNotification.bind(registration);
  registration.showNotification = (...args) => show(...args).then(() => { self.isShown = true; });
}"""


def wait_until_cached(page: Page) -> None:
    """Waits until the browser has cached the site and the guest's orders. Playwright's
    `wait_for_function` would treat the pending promise as true."""
    wait_until(lambda: page.evaluate(SITE_IS_KEPT), what="the site in the browser")


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    with running_chromium(is_full=True) as browser:
        yield browser


@pytest.fixture(scope="module")
def bar(cluster: Cluster) -> Bar:
    with Client(cluster.urls["node-1"]) as client:
        opened = open_bar(client, slug="cellar-bar")
        register_customers(client, slug=opened.slug, count=2)
        return opened


@pytest.fixture
def guest(chromium: Browser, cluster: Cluster, artifacts_dir: Path) -> Iterator[Person]:
    screenshots = artifacts_dir.parent / "screenshots"
    url = cluster.urls["node-1"]
    person = Person(chromium, url, size=PHONE, scheme="dark", screenshots=screenshots)
    yield person
    person.close()


def order(page: Page, bar: Bar, drink: str) -> str:
    page.goto(f"/bars/{bar.slug}")
    add_to_order(page, drink)
    page.get_by_role("link", name="View order").click()
    page.get_by_role("button", name="Place order").click()
    return order_id_of(page)


def test_menu_and_order_history_are_readable_offline(guest: Person, bar: Bar) -> None:
    page = guest.page
    open_session(page, f"guest-0@{bar.slug}.example")
    order(page, bar, "Negroni")
    page.goto("/orders")
    expect(page.get_by_test_id("history-order")).to_have_count(1)
    wait_until_cached(page)
    page.context.set_offline(True)

    page.goto(f"/bars/{bar.slug}")
    expect(page.get_by_test_id("drink").first).to_be_visible()
    expect(page.get_by_test_id("connection-banner")).to_be_visible()
    guest.screenshot("offline-menu")
    page.goto("/orders")
    expect(page.get_by_test_id("history-order")).to_contain_text("Negroni")
    guest.screenshot("offline-orders")

    page.context.set_offline(False)
    expect(page.get_by_test_id("connection-banner")).to_have_count(0)


def test_a_guest_keeps_only_the_chosen_languages_for_offline_use(guest: Person, bar: Bar) -> None:
    page = guest.page
    page.goto(f"/bars/{bar.slug}")
    wait_until(lambda: page.evaluate(KEPT_LANGUAGES) == ["en"], what="English alone")
    page.get_by_label("Language").select_option("de")
    wait_until(lambda: page.evaluate(KEPT_LANGUAGES) == ["de", "en"], what="German too")
    wait_for_worker(page)
    page.context.set_offline(True)

    page.get_by_label("Sprache").select_option("fr")
    expect(page.get_by_role("alertdialog")).to_be_visible()
    page.reload()
    expect(page.get_by_label("Sprache")).to_have_value("de")


def test_worker_takes_over_a_page_that_loaded_without_it(guest: Person, bar: Bar) -> None:
    """A forced reload has the same effect as loading while the worker activates."""
    page = guest.page
    is_controlled = "navigator.serviceWorker.controller?.state === 'activated'"
    page.goto(f"/bars/{bar.slug}")
    wait_until(lambda: page.evaluate(is_controlled), what="control of the first page")
    with page.expect_event("load"):
        page.context.new_cdp_session(page).send("Page.reload", {"ignoreCache": True})
    assert page.evaluate("performance.getEntriesByType('navigation')[0].workerStart") == 0
    wait_until(lambda: page.evaluate(is_controlled), what="control of the reloaded page")


def test_offline_order_is_queued_and_placed_once_after_reconnecting(
    guest: Person, bar: Bar
) -> None:
    """The queued order also survives a reload and a closed tab."""
    page = guest.page
    open_session(page, f"guest-1@{bar.slug}.example")
    page.goto("/orders")
    wait_until_cached(page)
    page.goto(f"/bars/{bar.slug}")
    add_to_order(page, "Daiquiri")
    page.get_by_role("link", name="View order").click()
    page.context.set_offline(True)
    expect(page.get_by_test_id("connection-banner")).to_be_visible()
    page.get_by_role("button", name="Place order").click()
    expect(page.get_by_test_id("waiting-order")).to_contain_text("waiting for a connection")
    guest.screenshot("offline-order")
    page.reload()
    expect(page.get_by_test_id("waiting-order")).to_contain_text("waiting for a connection")

    another = page.context.new_page()
    page.close()
    another.goto("/orders")
    expect(another.get_by_test_id("waiting-strip")).to_be_visible()
    another.context.set_offline(False)
    expect(another.get_by_test_id("history-order")).to_have_count(1)
    expect(another.get_by_test_id("waiting-strip")).to_have_count(0)
    another.goto(f"/bars/{bar.slug}/cart")
    expect(another.get_by_text("Your order is empty")).to_be_visible()
    another.goto("/orders")
    expect(another.get_by_test_id("history-order")).to_have_count(1)


def test_order_is_placed_once_when_the_leader_dies_before_responding(
    chromium: Browser, bar: Bar, cluster: Cluster, artifacts_dir: Path
) -> None:
    """The order commits but its response is lost, so the page retries with the new leader."""
    leader = cluster.wait_leader().name
    follower = next(name for name in cluster.nodes if name != leader)
    with Client(cluster.urls[follower]) as client:
        register_customers(client, slug="crash", count=1)
    screenshots = artifacts_dir.parent / "screenshots"
    guest = Person(
        chromium, cluster.urls[follower], size=PHONE, scheme="light", screenshots=screenshots
    )
    page = guest.page
    lost: list[int] = []

    def lose_the_first_response(route: Route) -> None:
        if lost or route.request.method != "POST":
            route.continue_()
            return
        lost.append(route.fetch().status)
        cluster.kill(leader)
        route.abort()

    page.context.route(re.compile(r"/bars/[^/]+/orders$"), lose_the_first_response)
    open_session(page, "guest-0@crash.example")
    order(page, bar, "Gimlet")
    assert lost == [201]
    page.goto("/orders")
    expect(page.get_by_test_id("history-order")).to_have_count(1)
    guest.close()
    cluster.start(leader)
    cluster.wait_ready(leader)


def test_push_message_shows_a_notification_that_links_to_the_order(
    guest: Person, bar: Bar, cluster: Cluster
) -> None:
    """The test delivers the message through DevTools instead of a push service. `test_push_*`
    covers its encryption."""
    page = guest.page
    page.context.grant_permissions(["notifications"])
    page.goto(f"/bars/{bar.slug}")
    page.evaluate("navigator.serviceWorker.ready.then(() => true)")
    devtools = page.context.new_cdp_session(page)
    registrations: list[str] = []

    def hear(event: dict[str, Any]) -> None:
        registrations.extend(one["registrationId"] for one in event["registrations"])

    devtools.on("ServiceWorker.workerRegistrationUpdated", hear)
    devtools.send("ServiceWorker.enable")
    # Playwright dispatches browser events only during a call, such as `page.title()`.
    wait_until(lambda: page.title() and registrations, what="the worker's registration")
    news = {
        "type": "order",
        "order_id": "o-7",
        "number": 12,
        "status": "ready",
        "bar_name": "Cellar Bar",
        "bar_slug": bar.slug,
    }
    pushed = {
        "origin": cluster.urls["node-1"],
        "registrationId": registrations[-1],
        "data": json.dumps(news),
    }
    (worker,) = wait_until(lambda: page.title() and page.context.service_workers, what="the worker")
    worker.evaluate(RECORD_DISPLAY)
    devtools.send("ServiceWorker.deliverPushMessage", pushed)
    # Chromium can forget a notification for good if a page lists it while it is being displayed.
    wait_until(lambda: worker.evaluate("self.isShown"), what="the notification")
    (shown,) = page.evaluate(NOTIFICATION)
    assert "12" in shown
    assert shown.endswith("/orders/o-7")
