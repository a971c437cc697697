"""Visits every page of the site as one user, and checks each page's accessibility and layout."""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final
from urllib.parse import urlsplit

from playwright.sync_api import Page
from playwright.sync_api import TimeoutError as PlaywrightTimeoutError

from bitebyte_e2e.browser.busy_bar import BusyBar
from bitebyte_e2e.browser.chromium import Person, Scheme, wait_for_worker
from bitebyte_e2e.browser.layout import Screen, layout_faults
from bitebyte_e2e.browser.site_routes import every_route

STANDARD: Final = ("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa")
"""The axe-core tags for WCAG 2.0 to 2.2, levels A and AA."""
COLOURS: Final = ("color-contrast", "link-in-text-block")
"""The axe-core rules that depend on the colour theme. All others check only the content."""

_GO = """(path) => {
  if (location.pathname === path) return;
  document.getElementById("main")?.setAttribute("data-left", "");
  history.pushState({}, "", path);
}"""

_IS_THERE = """() => {
  const main = document.querySelector("main:not([data-left])");
  return main !== null && main.innerText.trim().length > 10
    && main.querySelector('[class*="skeleton"]') === null;
}"""
"""True once no loading skeleton is left."""

_SHOWN = """() => ({
  address: location.href,
  hasLeftPreviousPage: document.querySelector("main[data-left]") === null,
  statuses: [...document.querySelectorAll("[role=status]")]
    .map((status) => status.ariaLabel ?? status.innerText),
  text: document.body.innerText.slice(0, 400),
})"""

_AXE = """async (only) => {
  const isMoving = () => document.getAnimations().some(({ playState }) => playState === "running");
  do await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  while (isMoving()); // A theme change runs colour transitions, which can start others.
  const options = { runOnly: only, resultTypes: ["violations"] };
  // The label rule is experimental, and mistakes a button's unspoken count for its name.
  // The size rule ignores that a control under the bottom bar can be scrolled into view.
  // `Person.small_targets` is stricter anyway.
  const off = { enabled: false };
  if (only.type === "tag")
    options.rules = { "label-content-name-mismatch": off, "target-size": off };
  const { violations } = await axe.run(document, options);
  return violations.flatMap(({ id, nodes }) => nodes.map(({ target, failureSummary }) =>
    `${id} at ${target.join(" ")}: ${failureSummary.split("\\n").slice(1).join(" ").trim()}`));
}"""

_WIDER = """(percent) => {
  const root = document.documentElement;
  root.style.fontSize = `${percent}%`;
  const sizePx = parseFloat(getComputedStyle(document.body).fontSize);
  if (Math.abs(sizePx - 0.16 * percent) > 0.1) throw new Error(`The text is still ${sizePx} px.`);
  const outside = [...document.querySelectorAll("main *, header *, nav *")].filter((element) => {
    const { left, right } = element.getBoundingClientRect();
    return right > root.clientWidth + 1 || left < -1;
  });
  const isWider = root.scrollWidth > root.clientWidth + 1;
  root.style.fontSize = "";
  return isWider ? outside.slice(0, 3).map((element) => element.outerHTML.slice(0, 120)) : null;
}"""

_UNFOLD = """() => document.querySelectorAll("main details:not([open])").forEach((one) => {
  one.open = true;
  one.dispatchEvent(new Event("toggle")); // Tables render on it, and the browser's comes late.
})"""

PEOPLE: Final = ("nobody", "guest", "bartender", "owner")
ACCOUNT: Final = ("/sign-in", "/register")
"""The pages that only signed-out visitors see."""
STAFF_ACCOUNT: Final = ("/profile", "/notifications", "/notifications/settings")
"""Pages outside a bar that show more to staff than to guests."""
BARTENDERS: Final = ("/work", "/stock", "/stocktake", "/drinks", "/alerts", "/tables", "/staff")
"""The path suffixes of the pages that look different for bartenders than for owners."""


def pages_of(who: str, busy: BusyBar, site_dir: Path) -> list[str]:
    """Returns the paths that this role visits, including the codes in links. Owners get all
    staff pages and guests all others. Signed-out visitors get the menu and the sign-in pages."""
    found = every_route(site_dir, busy.known)
    routes = [
        path + ("#" + busy.codes[path] if path in busy.codes else "")
        for path in dict.fromkeys(path.rstrip("/") or "/" for path in found)
    ]
    work = [path for path in routes if path.startswith(("/work", "/admin"))]
    match who:
        case "owner":
            return [*work, *STAFF_ACCOUNT]
        case "bartender":
            board = f"/work/{busy.bar.slug}"
            return [path for path in work if path == board or path.endswith(BARTENDERS)]
        case "guest":
            return [path for path in routes if path not in work and path not in ACCOUNT]
        case _:
            menu = f"/bars/{busy.bar.slug}"
            return [*ACCOUNT, "/", menu, f"{menu}/cart", "/orders", "/no/such/page"]


class SiteWalker:
    """Visits pages as one user, with client-side navigation instead of page loads."""

    def __init__(self, person: Person, paths: Sequence[str], *, axe: Path | None = None) -> None:
        """`paths` are the pages to visit. `axe` is the axe-core script, which `axe_violations`
        needs."""
        self._person = person
        self._paths = paths
        self.page: Page = person.page
        if axe is not None:
            # A script tag would require loosening the site's content security policy.
            self.page.add_init_script(path=axe)

    def set_language(self, language: str) -> None:
        """Stores the device's language, which may be the pseudo-locale `en-XB`, and reloads the
        site."""
        wait_for_worker(self.page)
        self.page.goto("/")
        chosen = json.dumps(language)
        self.page.evaluate("(chosen) => localStorage.setItem('bitebyte.language', chosen)", chosen)
        wait_for_worker(self.page)
        self.page.goto("/")
        self.page.wait_for_function(_IS_THERE)

    def use_scheme(self, scheme: Scheme) -> None:
        self._person.use_scheme(scheme)

    def pages(self) -> Iterator[str]:
        """Opens each page in turn, and yields its path while it is open."""
        for path in self._paths:
            # A child route may reuse the open page's `main`, which would hide that it has loaded.
            is_below = path.startswith(f"{urlsplit(self.page.url).path}/")
            for step in ("/no/such/page", path) if is_below else (path,):
                self.page.evaluate(_GO, step)
                self._wait_loaded(step)
            yield path

    def _wait_loaded(self, path: str) -> None:
        try:
            self.page.wait_for_function(_IS_THERE)
        except PlaywrightTimeoutError as error:
            waiting = {
                request.url
                for request in self.page.requests()
                if request.existing_response is None and request.failure is None
            }
            raise AssertionError(
                f"{path} did not load. The page shows {self.page.evaluate(_SHOWN)},"
                f" has no response to {sorted(waiting)},"
                f" and logged {self._person.console_errors[-5:]}"
            ) from error

    def axe_violations(self, rules: Sequence[str] = ()) -> list[str]:
        """Lists axe-core's violations of `rules`, or of all rules in STANDARD by default."""
        only: dict[str, Any] = {"type": "tag", "values": list(STANDARD)}
        if rules:
            only = {"type": "rule", "values": list(rules)}
        return self.page.evaluate(_AXE, only)

    def sideways(self, text_percent: int = 100) -> list[str]:
        """Lists the elements that make the page scroll horizontally at this text size."""
        wider: list[str] | None = self.page.evaluate(_WIDER, text_percent)
        return [] if wider is None else [f"wider than the screen at {text_percent} %: {wider}"]

    def layout_faults(self, screens: Sequence[Screen]) -> list[str]:
        """Opens all collapsed sections, then lists clipped or overlapping text and unreachable
        controls."""
        self.page.evaluate(_UNFOLD)
        return layout_faults(self.page, screens)

    def small_targets(self) -> list[str]:
        return [f"too small for a thumb: {target}" for target in self._person.small_targets()]

    def console_errors(self) -> list[str]:
        """Returns the console errors and warnings since the last call. They include Lingui's
        warnings about missing translations."""
        heard = list(self._person.console_errors)
        self._person.console_errors.clear()
        return heard
