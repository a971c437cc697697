"""Tests the owner's stocktake, reports and settings in Chromium, against a real cluster."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Protocol
from urllib.request import urlopen

import pytest
from playwright.sync_api import Browser, Page, expect

from bitebyte.demo.bar_loader import GUEST, MERCHANT
from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.barcode_video import write_barcode_video
from bitebyte_e2e.browser.chromium import PHONE, Person, running_chromium
from bitebyte_e2e.browser.layout import NARROW, Screen, layout_faults
from bitebyte_e2e.browser.site_steps import open_session
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

GIN_BARCODE = "5000299225004"


@pytest.fixture(scope="module")
def bar(cluster: Cluster) -> Bar:
    with Client(cluster.urls["node-1"]) as client:
        return open_bar(client, slug="counted-bar")


class OpenOwnerPhone(Protocol):
    """Opens a phone that is signed in as the owner at the given node."""

    def __call__(self, node: str) -> Person: ...


@pytest.fixture
def chromium(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Browser]:
    """Runs Chromium. With the parameter `camera`, its fake camera shows a gin bottle's barcode."""
    flags: tuple[str, ...] = ()
    if has_camera := getattr(request, "param", None) == "camera":
        video = write_barcode_video(tmp_path / "gin.y4m", GIN_BARCODE)
        flags = (
            "--use-fake-ui-for-media-stream",
            "--use-fake-device-for-media-stream",
            f"--use-file-for-fake-video-capture={video}",
        )
    with running_chromium(*flags, is_full=has_camera) as browser:
        yield browser


@pytest.fixture
def open_owner_phone(
    chromium: Browser, cluster: Cluster, bar: Bar, artifacts_dir: Path
) -> Iterator[OpenOwnerPhone]:
    with ExitStack() as stack:

        def open_owner_phone(node: str) -> Person:
            person = Person(
                chromium,
                cluster.urls[node],
                size=PHONE,
                scheme="dark",
                screenshots=artifacts_dir.parent / "screenshots",
            )
            stack.callback(person.close)
            page = person.page
            open_session(page, bar.merchant_email)
            return person

        yield open_owner_phone


def expect_text(page: Page, text: str) -> None:
    expect(page.get_by_text(text).first).to_be_visible()


@pytest.mark.parametrize("chromium", ["camera"], indirect=True)
def test_stocktake_by_barcode_syncs_an_offline_count_to_a_second_phone(
    open_owner_phone: OpenOwnerPhone, bar: Bar
) -> None:
    first, second = open_owner_phone("node-1"), open_owner_phone("node-2")
    page, other = first.page, second.page
    page.goto(f"/work/{bar.slug}/stocktake")
    page.get_by_role("button", name="Start counting").click()
    expect_text(page, "Aged rum. 0 of 11 counted.")
    other.goto(f"/work/{bar.slug}/stocktake")

    # The scanned barcode is unknown, so the owner assigns it to the gin.
    page.get_by_role("button", name="Scan barcode").click()
    expect_text(page, f"Barcode {GIN_BARCODE} is new.")
    page.get_by_role("button", name="Gin", exact=True).click()
    expect_text(page, "Gin. 0 of 11 counted.")
    page.get_by_role("button", name="700 ml").click()
    page.get_by_role("slider", name="Open bottle of Gin").press("Home")
    page.get_by_role("button", name="Increase Gin by a tenth").click()
    expect(page.get_by_test_id("tenths")).to_have_text("1/10")
    first.screenshot("stocktake")
    assert not first.overflows_sideways()
    assert first.small_targets() == []

    page.context.set_offline(True)
    page.get_by_role("button", name="Save and next").click()
    expect_text(page, "1 waiting to sync.")
    page.context.set_offline(False)
    expect_text(other, "1 of 11 counted.")

    # The other phone now recognises the barcode too.
    other.get_by_role("button", name="Scan barcode").click()
    expect_text(other, "Gin. 1 of 11 counted.")
    expect(other.get_by_test_id("tenths")).to_have_text("1/10")
    assert second.console_errors == []


def sell(cluster: Cluster, bar: Bar, drink: str, quantity: int) -> None:
    """Places an order as a new guest, and completes it as the merchant."""
    with Client(cluster.urls["node-1"]) as merchant, Client(cluster.urls["node-1"]) as guest:
        merchant.sign_in(email=bar.merchant_email, password=PASSWORD)
        email = "guest@counted-bar.example"
        guest.register(email=email, password=PASSWORD, display_name="Noor", role="customer")
        guest.sign_in(email=email, password=PASSWORD)
        lines = [{"product_id": bar.products[drink], "quantity": quantity}]
        order = guest.place_order(bar.id, {"lines": lines}, key="the-only-order").body
        for status in ("accepted", "preparing", "ready", "completed"):
            order = merchant.transition(order, status).body


def test_reports_summarise_sales_and_export_a_csv_that_excel_can_read(
    open_owner_phone: OpenOwnerPhone, cluster: Cluster, bar: Bar
) -> None:
    sell(cluster, bar, "Negroni", 4)
    owner = open_owner_phone("node-2")
    page = owner.page
    page.goto(f"/work/{bar.slug}/reports")
    expect(page.get_by_label("Period", exact=True)).to_have_value("today")
    page.get_by_label("Period", exact=True).select_option("last-night")
    expect_text(page, "No sales in this period")
    page.get_by_label("Period", exact=True).select_option("today")
    expect_text(page, "Top seller: Negroni, 4 of 4 drinks")
    for topic, finding in (
        ("Sales", "Cost of goods"),
        ("Hours", "Busiest hour:"),
        ("Stock", "the difference found by stocktakes"),
        ("Drinks", "Best sellers"),
    ):
        page.get_by_role("radio", name=topic).check()
        expect_text(page, finding)
        assert layout_faults(page, [Screen(NARROW, 200)]) == [], topic
    best_sellers = page.get_by_role("region", name="Best sellers")
    with page.expect_download() as download:
        best_sellers.get_by_role("button", name="Export CSV: Sales by drink").click()
    file = download.value.path().read_bytes()
    assert file.startswith(b"\xef\xbb\xbf"), "Excel takes it for another encoding"
    assert b'"Negroni","Stirred",4,46,""' in file
    owner.screenshot("reports")
    assert not owner.overflows_sideways()
    assert owner.small_targets() == []
    assert owner.console_errors == []


def test_settings_save_colour_and_translations_and_alerts_report_an_offline_server(
    open_owner_phone: OpenOwnerPhone, cluster: Cluster, bar: Bar
) -> None:
    owner = open_owner_phone("node-1")
    page = owner.page
    page.goto(f"/work/{bar.slug}/settings")
    page.get_by_label("Colour", exact=True).fill("#1f5f3a")
    page.get_by_role("button", name="Use this colour").click()
    expect_text(page, "Colour saved.")
    owner.screenshot("settings")
    assert not owner.overflows_sideways()
    assert owner.small_targets() == []

    page.get_by_role("link", name="Edit translations").click()
    page.get_by_label("Translate into").select_option("es")
    page.get_by_label("Translation of Gin").fill("Ginebra")
    page.get_by_role("button", name="Save 1 translation").click()
    expect_text(page, "Translations saved.")
    page.reload()
    page.get_by_label("Translate into").select_option("es")
    expect(page.get_by_label("Translation of Gin")).to_have_value("Ginebra")

    cluster.kill("node-3")
    page.goto(f"/work/{bar.slug}/alerts")
    page.get_by_role("button", name="Check the servers").click()
    expect_text(page, "One of 3 servers has been offline since")
    expect_text(page, "Ordering still works, but don’t turn off another server.")
    page.get_by_role("link", name="View cluster").click()
    expect(page.get_by_role("listitem", name="node-3")).to_contain_text("Unreachable")
    expect(page.get_by_role("link", name="Cluster", exact=True)).to_be_visible()
    expect_text(page, "Backups are off.")
    owner.screenshot("cluster")
    assert not owner.overflows_sideways()
    cluster.start("node-3")
    cluster.wait_ready("node-3")
    expect_text(page, "All 3 servers are online. Any one can fail without stopping orders.")


def test_an_install_other_than_the_demo_offers_no_login(cluster: Cluster, site_dir: Path) -> None:
    with urlopen(f"{cluster.urls['node-1']}/sign-in") as response:
        page = response.read()
    assert b'id="root"' in page
    assert b"bitebyte-demo" not in page
    files = [page, *(path.read_bytes() for path in site_dir.rglob("*") if path.is_file())]
    for account in (GUEST, MERCHANT):
        assert not any(account.password.encode() in content for content in files)
