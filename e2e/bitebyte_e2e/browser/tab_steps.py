"""A test bar for billing scenarios, and browser steps that find controls by their labels."""

import re
import uuid
from collections.abc import Generator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Locator, Page, expect

from bitebyte_e2e.api.bar import open_bar, register_customers
from bitebyte_e2e.api.client import Client, Json
from bitebyte_e2e.browser.busy_bar import enable_tabs
from bitebyte_e2e.browser.chromium import PHONE, Person, Scheme
from bitebyte_e2e.browser.site_steps import open_session

BARTENDER = "guest-2"
"""The third registered guest, whom the scenario hires as a bartender."""


class TabScenario:
    """A bar with an owner, a bartender and two guests. Create it with `tab_scenario`."""

    def __init__(self, stack: ExitStack, browser: Browser, url: str, pictures: Path) -> None:
        self._stack, self._browser, self._url, self._pictures = stack, browser, url, pictures
        self._client = stack.enter_context(Client(url))
        self.bar = open_bar(self._client, slug=f"owl-{uuid.uuid4().hex[:6]}")
        self.work = f"/work/{self.bar.slug}"
        self._tokens = {"owner": self._client.token}
        tokens = register_customers(self._client, slug=self.bar.slug, count=3)
        self._tokens |= {f"guest-{number}": token for number, token in enumerate(tokens)}
        invitation = self.request("POST /invitations", {"role": "bartender"})
        self.request("POST /staff", {"code": invitation["code"]}, by=BARTENDER)

    def enable_tabs(self, **settings: Any) -> None:
        self._client.token = self._tokens["owner"]
        enable_tabs(self._client, self.bar.slug, **settings)

    def request(self, target: str, body: Any = None, *, by: str = "owner") -> Any:
        """Sends a request such as `GET /till`, and returns the response body. Paths are relative
        to the bar, except those under `/products/`."""
        method, path = target.split(" ")
        self._client.token = self._tokens[by]
        key = {"Idempotency-Key": uuid.uuid4().hex}
        below = "" if path.startswith("/products/") else f"/bars/{self.bar.id}"
        answer = self._client.request(method, below + path, json=body, headers=key)
        assert answer.status in {200, 201}, answer.content
        return answer.body

    def order(self, by: str, **drinks: int) -> None:
        lines = [
            {"product_id": self.bar.products[name], "quantity": n} for name, n in drinks.items()
        ]
        self.request("POST /orders", {"lines": lines}, by=by)

    def move(self, order: Json, status: str) -> Json:
        """Moves the order to `status` as the owner, and returns it."""
        self._client.token = self._tokens["owner"]
        return self._client.transition(order, status).body

    def receipts(self) -> list[tuple[str, int]]:
        """Returns each receipt's payment method and total, oldest first."""
        items = self.request("GET /receipts?consistency=linearizable")["items"]
        return [(one["method"], one["total_minor"]) for one in reversed(items)]

    def phone(self, who: str, path: str, scheme: Scheme = "dark") -> Person:
        return self.device(who, path, PHONE, scheme)

    def device(self, who: str, path: str, size: tuple[int, int], scheme: Scheme = "dark") -> Person:
        """Opens `path` on a device of this size that is signed in as `who`, unless it is empty."""
        person = Person(
            self._browser, self._url, size=size, scheme=scheme, screenshots=self._pictures
        )
        self._stack.callback(person.close)
        if who:
            open_session(person.page, f"{who}@{self.bar.slug}.example")
        person.page.goto(path)
        return person


@contextmanager
def tab_scenario(browser: Browser, url: str, artifacts_dir: Path) -> Generator[TabScenario]:
    """Yields a scenario at a new bar, where tabs are not enabled yet."""
    with ExitStack() as stack:
        yield TabScenario(stack, browser, url, artifacts_dir.parent / "screenshots")


def tap(where: Page | Locator, *names: str) -> None:
    """Clicks the named buttons or links in order."""
    for name in names:
        button = where.get_by_role("button", name=name, exact=True)
        button.or_(where.get_by_role("link", name=name, exact=True)).click()


def fill(where: Page | Locator, label: str, text: str) -> None:
    where.get_by_label(label, exact=True).fill(text)


def open_tab(page: Page, number: int) -> None:
    page.get_by_test_id("tab").filter(has_text=re.compile(rf"Tab {number}\b")).click()


def expect_texts(where: Locator, *words: str) -> None:
    for one in words:
        expect(where).to_contain_text(one)
