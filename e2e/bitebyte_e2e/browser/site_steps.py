"""Common browser steps, which find controls by their visible labels."""

import json
import re

from playwright.sync_api import Page, expect

from bitebyte_e2e.api.bar import PASSWORD


def sign_in(page: Page, email: str) -> None:
    page.goto("/sign-in")
    page.get_by_label("Email").fill(email)
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Sign in").click()
    page.wait_for_url(lambda url: "/sign-in" not in url)


def open_session(page: Page, email: str) -> None:
    """Signs in through the API, which saves two page loads. The caller opens the first page."""
    session = page.request.post("/api/v1/session", data={"email": email, "password": PASSWORD})
    assert session.ok, session.text()
    store_for_site(page, "account", session.json()["account"])


def store_for_site(page: Page, name: str, value: object) -> None:
    """Sets a value in the site's local storage without loading the site. Leaves the open page."""
    page.goto("/livez")
    entry = [f"bitebyte.{name}", json.dumps(value)]
    page.evaluate("([key, text]) => localStorage.setItem(key, text)", entry)


def add_to_order(page: Page, drink: str) -> None:
    page.get_by_role("button", name=f"Add {drink}", exact=True).click()


def order_id_of(page: Page) -> str:
    page.wait_for_url(re.compile(r"/orders/[0-9a-f-]{36}$"))
    return page.url.rsplit("/", 1)[1]


def expect_status(page: Page, status: str) -> None:
    expect(page.get_by_test_id("order-status")).to_have_attribute("data-status", status)


def check_out_as(page: Page, name: str) -> None:
    """Places the first order of a guest who has opened a table's link and added drinks."""
    page.get_by_role("link", name="View order").click()
    page.get_by_label("Your name").fill(name)
    page.get_by_role("button", name="Place order").click()
