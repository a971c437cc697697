"""Somebody who goes through the whole site, page by page, and what can be measured on each."""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final
from urllib.parse import urlsplit

from playwright.sync_api import Page
from playwright.sync_api import TimeoutError as PlaywrightTimeoutError

from bitebyte_e2e.browser.busy_bar import BusyBar
from bitebyte_e2e.browser.chromium import Person, Scheme
from bitebyte_e2e.browser.layout import Screen, layout_faults
from bitebyte_e2e.browser.site_routes import every_route

STANDARD: Final = ("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa")
"""WCAG 2.0 to 2.2, levels A and AA, by the tags of axe-core."""
COLOURS: Final = ("color-contrast", "link-in-text-block")
"""The rules that another theme can break. The others look at what is in the page, not at how."""

_GO = """(path) => {
  if (location.pathname === path) return;
  document.getElementById("main")?.setAttribute("data-left", "");
  history.pushState({}, "", path);
}"""

_IS_THERE = """() => {
  const main = document.querySelector("main:not([data-left])");
  return main !== null && main.innerText.trim().length > 10
    && (location.pathname === "/design" || main.querySelector('[class*="skeleton"]') === null);
}"""
"""All has arrived that grey shapes stood for. The page of the components shows those, too."""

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
  while (isMoving()); // Colours of another theme come by a transition, and begin others.
  const options = { runOnly: only, resultTypes: ["violations"] };
  // Experimental in axe-core: it takes the number on a button, which nobody says, for its name.
  // And it measures what a bar at the thumb leaves of a control, as if nobody could scroll;
  // `Person.small_targets` asks for more.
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

_UNFOLD = """() => document.querySelectorAll("main details").forEach((one) => one.open = true)"""

PEOPLE: Final = ("nobody", "guest", "bartender", "owner")
ACCOUNT: Final = ("/sign-in", "/register")
"""Only for who is not signed in."""
STAFF_ACCOUNT: Final = ("/profile", "/notifications", "/notifications/settings")
"""Pages outside a bar that show more to staff than to guests."""
BARTENDERS: Final = ("/work", "/stock", "/stocktake", "/drinks", "/alerts", "/tables", "/staff")
"""How the addresses end of what looks different for whoever is no owner."""


def pages_of(who: str, busy: BusyBar, site_dir: Path) -> list[str]:
    """The addresses that this person uses, with the codes that links have. Owners see all of a
    bar's side, and guests all else; who is not signed in reads a menu and signs in."""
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
    """One person in one language. Pages follow each other as by links, without a new document."""

    def __init__(self, person: Person, paths: Sequence[str], *, axe: Path | None = None) -> None:
        """`paths` of the pages to look at; `axe`: the built axe-core, for `barriers`."""
        self._person = person
        self._paths = paths
        self.page: Page = person.page
        if axe is not None:
            # Not by a tag in the page: the site's content policy stays as strict as it is.
            self.page.add_init_script(path=axe)

    def set_language(self, language: str) -> None:
        """Loads the site anew in a language that this device has chosen, `en-XB` among them."""
        self.page.goto("/")
        chosen = json.dumps(language)
        self.page.evaluate("(chosen) => localStorage.setItem('bitebyte.language', chosen)", chosen)
        self.page.goto("/")
        self.page.wait_for_function(_IS_THERE)

    def use_scheme(self, scheme: Scheme) -> None:
        """Switches the device between dark and light."""
        self._person.use_scheme(scheme)

    def pages(self) -> Iterator[str]:
        """Opens one after the other, and stays on each until the next is asked for."""
        for path in self._paths:
            # A page below the open one may share its `main`, which would hide that it has arrived.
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
                f" has no response to {sorted(waiting)}, and logged {self._person.complaints[-5:]}"
            ) from error

    def axe_violations(self, rules: Sequence[str] = ()) -> list[str]:
        """What axe-core finds by all of STANDARD, or by these `rules` alone."""
        only: dict[str, Any] = {"type": "tag", "values": list(STANDARD)}
        if rules:
            only = {"type": "rule", "values": list(rules)}
        return self.page.evaluate(_AXE, only)

    def sideways(self, text_percent: int = 100) -> list[str]:
        """Why the page has to be scrolled sideways with letters of this size; [] if it has not."""
        wider: list[str] | None = self.page.evaluate(_WIDER, text_percent)
        return [] if wider is None else [f"wider than the screen at {text_percent} %: {wider}"]

    def layout_faults(self, screens: Sequence[Screen]) -> list[str]:
        """Clipped or overlapping text and controls out of reach, with folded sections open."""
        self.page.evaluate(_UNFOLD)
        return layout_faults(self.page, screens)

    def small_targets(self) -> list[str]:
        """Controls that a thumb would miss."""
        return [f"too small for a thumb: {target}" for target in self._person.small_targets()]

    def complaints(self) -> list[str]:
        """What the console has said since the last time. A message without a translation is among
        it: Lingui warns of those."""
        heard = list(self._person.complaints)
        self._person.complaints.clear()
        return heard
