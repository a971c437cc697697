"""Tests the guest and order board journeys in Firefox and WebKit."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from PIL import Image
from selenium.webdriver.common.by import By

from bitebyte_e2e.api.bar import PASSWORD, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import DESKTOP, PHONE
from bitebyte_e2e.browser.webdrivers import ENGINES, Device
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.servers.tunnel import Tunnel, tunnel_to

pytestmark = [pytest.mark.part("browser", order=10), pytest.mark.shared_cluster]

TICKET = "//*[@data-testid='board-order']"


def button(text: str) -> str:
    return f"//button[starts-with(normalize-space(), '{text}') or @aria-label='{text}']"


def status(name: str) -> str:
    return f"//*[@data-testid='order-status'][@data-status='{name}']"


@pytest.fixture
def tunnel(cluster: Cluster) -> Iterator[Tunnel]:
    with tunnel_to(cluster.urls["node-1"]) as running:
        yield running


@pytest.fixture
def devices(
    engine: str, cluster: Cluster, tunnel: Tunnel, tmp_path: Path, artifacts_dir: Path
) -> Iterator[list[Device]]:
    """Opens a guest's and a bartender's browser at different nodes, and saves a final screenshot
    of each."""
    with ExitStack() as stack:
        opened = []
        for name, url, size in (
            ("guest", tunnel.url, PHONE),
            ("board", cluster.urls["node-2"], DESKTOP),
        ):
            driver = stack.enter_context(ENGINES[engine](tmp_path / name))
            stack.callback(driver.save_screenshot, artifacts_dir / f"{engine}-{name}.png")
            opened.append(Device(driver, url, size))
        yield opened


def scan_despite_failed_downloads(guest: Device, tunnel: Tunnel, path: str) -> None:
    """Each file that the start needs is in turn the first to fail. WebKit would remember a failed
    `modulepreload` across reloads (bugs.webkit.org, 270357)."""
    files = ["/assets/index-", "/assets/base-", "/assets/first-"]
    tunnel.failing = set(files)
    guest.open(path)
    for file in files:
        guest.see("//html[@data-start-failed]//p[contains(., 'Check your connection')]")
        guest.driver.execute_script("document.body.id = 'before'")
        tunnel.failing.remove(file)
        tunnel.paths.clear()
        guest.tap(button("Try again"))
        guest.see("//body[not(@id)]")
    guest.see(button("Add Negroni"))


@pytest.mark.parametrize("engine", ENGINES)
def test_a_table_guest_orders_and_the_board_serves(
    engine: str, devices: list[Device], cluster: Cluster, tunnel: Tunnel, tmp_path: Path
) -> None:
    with Client(cluster.urls["node-1"]) as owner:
        bar = open_bar(owner, slug=engine)
        table = owner.expect(201, "POST", f"/bars/{bar.slug}/tables", json={"name": "Window"})
    guest, board = devices

    board.open("/sign-in")
    board.fill("Email", bar.merchant_email)
    board.fill("Password", PASSWORD)
    board.tap(f"//form{button('Sign in')}")
    board.see("//*[@data-testid='board']")
    board.stop_polling()

    scan = f"/bars/{bar.slug}/tables/{table['id']}#{table['code']}"
    scan_despite_failed_downloads(guest, tunnel, scan)
    assert tunnel.paths.count(f"/api/v1/bars/{bar.slug}/menu?first=true") == 1
    assert f"/api/v1/bars/{bar.slug}/menu" not in tunnel.paths
    guest.tap(button("Add Negroni"))
    guest.tap("//a[contains(., 'View order')]")
    guest.fill("Your name", "Noor")
    guest.tap(button("Place order"))
    guest.see(status("placed"))
    guest.stop_polling()

    board.see(f"{TICKET}[contains(., 'Negroni')][contains(., 'Noor')]")
    board.tap(TICKET + button("Start"))
    guest.see(status("preparing"))
    board.tap(TICKET + button("Ready"))
    guest.see(status("ready"))
    board.tap(TICKET + button("Picked up"))
    guest.see(status("completed"))

    photo = tmp_path / "photo.jpg"
    Image.new("L", (9_248, 6_936), 128).save(photo)  # The API rejects 64 megapixels.
    board.open(f"/work/{bar.slug}/drinks")
    board.tap("//a[@aria-label='Edit Negroni']")
    board.see("//main[contains(., 'To see the margin')]")  # It loads last, and moves the rest.
    board.tap("//summary[contains(., 'Photo')]")
    board.see("//label[contains(., 'Upload photo')]")
    board.driver.find_element(By.XPATH, "//input[@type='file']").send_keys(str(photo))
    board.see("//img[@alt='Negroni']")
