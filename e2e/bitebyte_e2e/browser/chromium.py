"""Runs Chromium, with pages that record their errors."""

import os
import shutil
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path
from typing import Literal

from playwright.sync_api import (
    Browser,
    BrowserContext,
    ConsoleMessage,
    Page,
    expect,
    sync_playwright,
)

from bitebyte_e2e.waiting import DEADLINE_S, wait_until

PHONE = (390, 844)
TABLET = (1024, 768)
DESKTOP = (1280, 800)
DEADLINE_MS = 1000 * DEADLINE_S
"""The timeout of every action and assertion on a page."""
WITHOUT_SLOW_TIMERS = """for (const name of ["setInterval", "setTimeout"]) {
  const start = window[name].bind(window);
  window[name] = (run, ms, ...rest) => start(ms >= 10000 ? () => {} : run, ms, ...rest);
}"""
"""A script that disables timers of 10 s or more: the site's fallback polls, and the reconnection of
a silent stream. Either would let a test of live updates pass with a broken stream."""
_CANDIDATES = ("chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
_FLAGS: tuple[str, ...] = (
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
)

TARGET_PX_MIN = 44

Scheme = Literal["dark", "light"]

_SMALL_TARGETS = """(minimum) => [...document.querySelectorAll("button, select, input, nav a")]
  .filter((control) => control.closest("[aria-hidden=true]") === null)
  // For screen readers only, like the "Dismiss" that React Aria adds to a dialog.
  .filter((control) => control.closest("label") !== null
    || getComputedStyle(control.parentElement).clipPath !== "inset(50%)")
  .map((control) => [control, (control.closest("label") ?? control).getBoundingClientRect()])
  .filter(([control, box]) => control.checkVisibility() && box.width > 0
    && (box.width < minimum || box.height < minimum))
  .map(([control, box]) => `${control.tagName.toLowerCase()}`
    + ` "${control.ariaLabel ?? control.textContent ?? control.getAttribute("name")}"`
    + ` ${Math.round(box.width)}×${Math.round(box.height)}`)"""

_UNSETTLED_WORKER_SCOPE = """async () => {
  const found = await navigator.serviceWorker?.getRegistration();
  const isChanging = found?.installing || found?.waiting || found?.active?.state === "activating";
  return isChanging ? found.scope : null;
}"""


class ChromiumMissing(AssertionError):
    """Chromium was not found. The message explains how to install it."""


def chromium_path(*, is_full: bool) -> str:
    """Returns $BITEBYTE_CHROMIUM, or the path of an installed Chromium. Raises ChromiumMissing."""
    chosen = os.environ.get("BITEBYTE_CHROMIUM")
    if chosen is not None:
        if not os.access(chosen, os.X_OK):
            raise ChromiumMissing(f"BITEBYTE_CHROMIUM={chosen} is not a program")
        return chosen
    for name in _CANDIDATES if is_full else ("chromium-headless-shell", *_CANDIDATES):
        found = shutil.which(name)
        if found is not None:
            return found
    raise ChromiumMissing(
        "The browser tests need a Chromium: install one (Debian: `apt-get install chromium`) or"
        " set BITEBYTE_CHROMIUM to its path."
    )


@contextmanager
def running_chromium(*more_flags: str, is_full: bool = False) -> Generator[Browser]:
    """Runs a headless Chromium, preferring the headless shell unless `is_full` is set.

    The full browser spends more CPU on its invisible windows than on our pages, but only it has
    permissions, notifications and the network policies that users get.
    """
    flags = [*_FLAGS, *more_flags]
    if os.geteuid() == 0:
        flags.append("--no-sandbox")  # Chromium's sandbox does not run as root.
    expect.set_options(timeout=DEADLINE_MS)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=chromium_path(is_full=is_full), args=flags, timeout=DEADLINE_MS
        )
        try:
            yield browser
        finally:
            browser.close()


def wait_for_worker(page: Page) -> None:
    """Waits until no service worker is replacing another, as one does after a change of language.
    A page load at that moment can hang for good, but only while Playwright is attached."""
    devtools = page.context.new_cdp_session(page)
    devtools.send("ServiceWorker.enable")

    def is_settled() -> bool:
        if scope := page.evaluate(_UNSETTLED_WORKER_SCOPE):
            # A request during the handover revives the old worker, which then stays for minutes.
            devtools.send("ServiceWorker.skipWaiting", {"scopeURL": scope})
        return not scope

    wait_until(is_settled, what="the new service worker")
    devtools.detach()


class Person:
    """A user's device: one browser profile with one tab. Unless `has_real_timers` is set,
    polling is disabled, so only the event stream updates its pages."""

    def __init__(
        self,
        browser: Browser,
        base_url: str,
        *,
        size: tuple[int, int],
        scheme: Scheme,
        screenshots: Path,
        has_real_timers: bool = False,
    ) -> None:
        self._context: BrowserContext = browser.new_context(
            base_url=base_url,
            viewport={"width": size[0], "height": size[1]},
            color_scheme=scheme,
            has_touch=size in {PHONE, TABLET},
            is_mobile=size == PHONE,
            locale="en-GB",
            ignore_https_errors=True,  # Test ingresses use self-signed certificates.
            reduced_motion="reduce",
        )
        self._context.set_default_timeout(DEADLINE_MS)
        if not has_real_timers:
            self._context.add_init_script(WITHOUT_SLOW_TIMERS)
        self._screenshots = screenshots
        self._prefix = f"{'phone' if size == PHONE else 'desktop'}-{scheme}"
        self.page: Page = self._context.new_page()
        self.console_errors: list[str] = []
        """The page's console errors and warnings, uncaught exceptions and CSP violations."""
        self.loads = 0
        """The number of document loads, which lets a test detect a reload."""
        self.page.on("console", self._heard)
        self.page.on("pageerror", lambda error: self.console_errors.append(f"uncaught: {error}"))
        self.page.on("domcontentloaded", lambda _page: self._count_load())
        # Without a listener, Playwright never sets `failure` on a request that the page aborted.
        self.page.on("requestfailed", lambda _request: None)

    def _heard(self, message: ConsoleMessage) -> None:
        if message.type in {"error", "warning"}:
            self.console_errors.append(f"{message.type}: {message.text} ({message.location})")

    def _count_load(self) -> None:
        self.loads += 1

    def screenshot(self, name: str) -> None:
        self._screenshots.mkdir(parents=True, exist_ok=True)
        path = self._screenshots / f"{name}-{self._prefix}.png"
        self.page.screenshot(path=path, full_page=True, animations="disabled")

    def overflows_sideways(self) -> bool:
        """Returns whether the page is wider than the screen and so scrolls horizontally."""
        return self.page.evaluate(
            "document.documentElement.scrollWidth > document.documentElement.clientWidth + 1"
        )

    def small_targets(self) -> list[str]:
        """Lists the visible controls that are under 44 px wide or high. Inline links are exempt
        (WCAG 2.2, 2.5.8), and a control inside a label is measured by that label."""
        return self.page.evaluate(_SMALL_TARGETS, TARGET_PX_MIN)

    def use_scheme(self, scheme: Scheme) -> None:
        self.page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
        self._prefix = f"{self._prefix.split('-')[0]}-{scheme}"

    def close(self) -> None:
        self._context.close()
