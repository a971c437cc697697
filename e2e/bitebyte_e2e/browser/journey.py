"""Follows one user through the site by taps, in one page load and with real timers."""

import re
from collections import Counter
from collections.abc import Generator, Iterable
from contextlib import closing, contextmanager
from http import HTTPStatus
from pathlib import Path

from playwright.sync_api import Browser, Response

from bitebyte_e2e.browser.chromium import PHONE, Person

VISITS = (1, 2)
"""The second visit to a page starts from what the first one cached."""

_LOADED_HEADING = """([path, lastHeading]) => {
  const main = document.querySelector("main");
  const heading = [...document.querySelectorAll("main h1")]
    .find((title) => title.checkVisibility())?.textContent;
  return new RegExp(`^${path}/?$`).test(location.pathname)
    && heading && heading !== lastHeading && main.textContent.length >= 20
    && main.querySelector('[class*="skeleton"]') === null && heading;
}"""
"""Returns a loaded page's heading. The address changes before the previous page has gone."""
_UNCOVERED = """async (target) => {
  const { x, y, width, height } = target.getBoundingClientRect();
  const topmost = () => document.elementFromPoint(x + width / 2, y + height / 2);
  while (topmost()?.matches("[data-tap-cover]")) await new Promise(requestAnimationFrame);
  const toast = topmost()?.closest("[role=alertdialog]");
  if (toast && !toast.contains(target)) toast.querySelector("[role=alert]")?.click();
}"""
"""Waits for the site's double-tap guard, which Playwright's own backoff would overshoot, and
dismisses a toast that is in the way."""


class Journey:
    """A user's phone, which checks and counts the pages that it visits."""

    def __init__(self, person: Person) -> None:
        self.person = person
        self.page = person.page
        self.main = self.page.get_by_role("main")
        self.visits: Counter[str] = Counter()
        self._last_heading = ""
        self._server_errors: list[str] = []
        # Unlike the page, the context also sees the service worker's requests.
        self.page.context.on("response", self._record)

    def _record(self, response: Response) -> None:
        if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            self._server_errors.append(f"{response.status} from {response.url}")

    def faults(self) -> list[str]:
        return self._server_errors + self.person.console_errors

    def tap(self, *names: str | re.Pattern[str]) -> None:
        """Taps the named buttons, links or menu items in order."""
        for name in names:
            button, link, item = (
                self.page.get_by_role(role, name=name, exact=True)
                for role in ("button", "link", "menuitem")
            )
            # Where a page repeats a link of the navigation, either one will do.
            target = button.or_(link).or_(item).last
            target.evaluate(_UNCOVERED)
            target.tap()

    def visit(self, route: str, *taps: str | re.Pattern[str]) -> None:
        """Taps its way to a route such as `/work/$bar/stock`, which must load and fit the phone."""
        self.tap(*taps)
        path = re.sub(r"\$\w+", "[^/]+", route.rstrip("/"))
        loaded = self.page.wait_for_function(_LOADED_HEADING, arg=[path, self._last_heading])
        self._last_heading = loaded.json_value()
        assert self.page.get_by_text("That didn’t work").count() == 0, f"{route} shows an error"
        assert not self.person.overflows_sideways(), f"{route} is wider than the screen"
        faults = self.faults() + self.person.small_targets()
        assert faults == [], f"{route}: {faults}"
        self.visits[route] += 1


@contextmanager
def journey(
    browser: Browser, link: str, routes: Iterable[str], artifacts_dir: Path
) -> Generator[Journey]:
    """Opens `link`. Fails on a console error, a 5xx response, a second page load, or if one of
    `routes` was not visited twice."""
    screenshots = artifacts_dir.parent / "screenshots"
    person = Person(
        browser, link, size=PHONE, scheme="light", screenshots=screenshots, has_real_timers=True
    )
    with closing(person):
        user = Journey(person)
        user.page.goto(link)
        try:
            yield user
        finally:
            # pytest shows this only if the test fails.
            print(
                user.page.url, *user.faults(), user.page.locator("body").aria_snapshot(), sep="\n"
            )
        assert user.faults() == [], user.faults()
        assert person.loads == 1, "a page load emptied the cache"
        missed = sorted(route for route in routes if user.visits[route] < len(VISITS))
        assert missed == [], f"not visited twice: {missed}"
