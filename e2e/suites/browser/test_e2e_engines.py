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

pytestmark = [pytest.mark.part("browser", order=10), pytest.mark.shared_cluster]

TICKET = "//*[@data-testid='board-order']"


def button(text: str) -> str:
    return f"//button[starts-with(normalize-space(), '{text}') or @aria-label='{text}']"


def status(name: str) -> str:
    return f"//*[@data-testid='order-status'][@data-status='{name}']"


@pytest.fixture
def devices(
    engine: str, cluster: Cluster, tmp_path: Path, artifacts_dir: Path
) -> Iterator[list[Device]]:
    """Opens a guest's and a bartender's browser at different nodes, and saves a final screenshot
    of each."""
    with ExitStack() as stack:
        opened = []
        for name, node, size in (("guest", "node-1", PHONE), ("board", "node-2", DESKTOP)):
            driver = stack.enter_context(ENGINES[engine](tmp_path / name))
            stack.callback(driver.save_screenshot, artifacts_dir / f"{engine}-{name}.png")
            opened.append(Device(driver, cluster.urls[node], size))
        yield opened


@pytest.mark.parametrize("engine", ENGINES)
def test_a_table_guest_orders_and_the_board_serves(
    engine: str, devices: list[Device], cluster: Cluster, tmp_path: Path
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

    guest.open(f"/bars/{bar.slug}/tables/{table['id']}#{table['code']}")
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
    board.see("//main[contains(., 'To see the margin')]")  # It loads last, and moves the button.
    board.tap(button("Photo"))
    board.see("//label[contains(., 'Upload photo')]")
    board.driver.find_element(By.XPATH, "//input[@type='file']").send_keys(str(photo))
    board.see("//img[@alt='Negroni']")
