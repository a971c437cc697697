"""From nothing to the first order of a guest, on two phones."""

import re
import time
from pathlib import Path

from playwright.sync_api import Browser, expect

from bitebyte_e2e.bar import PASSWORD
from bitebyte_e2e.browser import PHONE, Person
from bitebyte_e2e.cluster import Cluster
from bitebyte_e2e.thumb import Thumb

MINUTES_MAX = 5
PAGE_TIMEOUT_MS = 20_000


def photograph(person: Person, name: str) -> None:
    """In light and in dark, for a person to look at."""
    for scheme in ("light", "dark"):
        person.use_scheme(scheme)
        person.shoot(name)
    assert not person.overflows_sideways(), f"{name} is wider than the screen"
    assert person.small_targets() == [], name


def open_bar(owner: Person, thumb: Thumb) -> None:
    """Registers, and opens a bar whose name no keyboard elsewhere has."""
    page = owner.page
    page.goto("/register")
    thumb.read()
    thumb.tap(page.get_by_role("radio", name=re.compile("Run a bar")))
    thumb.type(page.get_by_label("Your name"), "Ming")
    thumb.type(page.get_by_label("Email"), "ming@opening.example")
    thumb.type(page.get_by_label("Password"), PASSWORD)
    thumb.tap(page.get_by_role("button", name="Create account"))
    thumb.type(page.get_by_label("Bar name"), "阿明的酒吧")
    expect(page.get_by_text("/bars/a-ming-de-jiu-ba")).to_be_visible(timeout=PAGE_TIMEOUT_MS)
    thumb.read()
    photograph(owner, "opening-1-bar")
    thumb.tap(page.get_by_role("button", name="Create bar"))
    expect(page.get_by_role("link", name="Start with the classics")).to_be_visible()


def fill_menu(owner: Person, thumb: Thumb) -> None:
    """Five classics at one price."""
    page = owner.page
    thumb.read()
    photograph(owner, "opening-2-empty")
    thumb.tap(page.get_by_role("link", name="Start with the classics"))
    expect(page.get_by_role("checkbox")).to_have_count(20)
    thumb.read()
    for drink in ("Negroni", "Daiquiri", "Margarita", "Mojito", "Moscow Mule"):
        thumb.tap(page.get_by_role("checkbox", name=drink))
    thumb.type(page.get_by_label("Price per drink"), "9.50")
    photograph(owner, "opening-3-classics")
    thumb.tap(page.get_by_role("button", name="Add 5 to menu"))
    expect(page.get_by_role("heading", name="Your bar is open")).to_be_visible()
    thumb.read()
    thumb.tap(page.get_by_role("button", name="Show QR code"))
    expect(page.get_by_role("img", name=re.compile("QR code for"))).to_be_visible()
    photograph(owner, "opening-4-open")


def order(guest: Person, thumb: Thumb, address: str) -> None:
    """Sits down by the scanned address, and orders."""
    page = guest.page
    page.goto(address)
    thumb.read()
    thumb.type(page.get_by_label("Your name"), "Noor")
    thumb.tap(page.get_by_role("button", name="Start ordering"))
    thumb.tap(page.get_by_role("button", name="Add Negroni", exact=True))
    thumb.read()
    photograph(guest, "opening-5-menu")
    thumb.tap(page.get_by_role("link", name="View order"))
    thumb.tap(page.get_by_role("button", name="Place order"))
    expect(page.get_by_test_id("order-status")).to_have_attribute("data-status", "placed")


def test_a_bar_serves_its_first_guest_within_five_minutes(
    chromium: Browser, cluster: Cluster, artifacts_dir: Path
) -> None:
    screenshots = artifacts_dir.parent / "screenshots"
    owner, guest = (
        Person(chromium, cluster.urls[node], size=PHONE, scheme="dark", screenshots=screenshots)
        for node in ("node-1", "node-2")
    )
    owners, guests = Thumb(owner.page), Thumb(guest.page)
    began = time.monotonic()
    open_bar(owner, owners)
    fill_menu(owner, owners)
    link = owner.page.get_by_test_id("menu-link").inner_text()
    order(guest, guests, link.removeprefix(cluster.urls["node-1"]))
    owners.tap(owner.page.get_by_role("link", name="Go to board"))
    expect(owner.page.get_by_test_id("board-order")).to_contain_text("Negroni")
    photograph(owner, "opening-6-board")
    machine_s = time.monotonic() - began
    person_s = owners.seconds + guests.seconds
    print(
        f"{owners.taps + guests.taps} taps, {owners.characters + guests.characters} characters,"
        f" {owners.words + guests.words} words: {person_s:.0f} s, machine {machine_s:.0f} s"
    )
    assert person_s + machine_s < MINUTES_MAX * 60
    assert owner.complaints + guest.complaints == []
    owner.close()
    guest.close()
