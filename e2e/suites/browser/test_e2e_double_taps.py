"""A double tap counts as one tap, except on the controls that are meant to repeat."""

import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, expect

from bitebyte_e2e.browser.busy_bar import open_busy_bar, promote
from bitebyte_e2e.browser.chromium import DESKTOP, PHONE, Person
from bitebyte_e2e.browser.double_taps import Pointer, double_tap
from bitebyte_e2e.browser.site_steps import add_to_order, open_session
from bitebyte_e2e.browser.site_walk import SiteWalker, pages_of
from bitebyte_e2e.browser.tab_steps import BARTENDER, expect_texts, open_tab, tab_scenario, tap
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.servers.webhook_receiver import receiving

SIZES: dict[Pointer, tuple[int, int]] = {"finger": PHONE, "mouse": DESKTOP}
WALKS = {
    "nobody": ("nobody", slice(0, None)),
    "guest": ("guest", slice(0, None)),
    **{f"owner-{start + 1}": ("owner", slice(start, None, 3)) for start in range(3)},
}
"""Maps each test case to a role and a slice of its pages. An owner has too many for one test."""
OVERLAYS = "[role=dialog], [role=menu]"
BUTTONS = ":is(button, summary, [role=menuitem]):not([data-repeats=true], [aria-disabled=true])"
HARMLESS = re.compile(r"/(orders|sales|tabs|alerts|ingredients|stocktakes|quotes)\b")
"""The paths whose writes are allowed. Other writes could end the session or call an outside
service."""

_MARK_NEXT = """([overlays, buttons, seen]) => {
  document.querySelector("[data-next]")?.removeAttribute("data-next");
  const scope = [...document.querySelectorAll(overlays)].at(-1) ?? document.body;
  for (const one of scope.querySelectorAll(buttons)) {
    if (one.matches(":disabled") || !one.checkVisibility() || one.offsetWidth < 20) continue;
    // Rows of one list have the same buttons under different names.
    const row = one.closest("li, tr, [role=listitem], [class*=tile], [class*=chips]");
    const label = one.ariaLabel ?? one.innerText;
    const kind = row === null ? label.replace(/[0-9]+/g, "0") : `${row.className} ${one.className}`;
    // The header and the navigation are the same on every page.
    const name = one.closest("main") === null ? kind : `${location.pathname} ${kind}`;
    if (seen.includes(name)) continue;
    one.scrollIntoView({ block: "center", inline: "center" });
    const { x, y, width, height } = one.getBoundingClientRect();
    if (!one.contains(document.elementFromPoint(x + width / 2, y + height / 2))) continue;
    one.dataset.next = "";
    return [name, label];
  }
  return null;
}"""
_IS_STILL = """() => document.querySelector("main") !== null && window.requestsOpen === 0
  && window.hasTapGuard
  && document.querySelector("[class*=skeleton]") === null"""
_COUNT_REQUESTS = """window.requestsOpen = 0;
const fetchUncounted = fetch;
window.fetch = (...request) => {
  requestsOpen += 1;
  return fetchUncounted(...request).finally(() => (requestsOpen -= 1));
};"""
_NOTICE_GUARD = """const listenUnnoticed = addEventListener;
window.addEventListener = (type, ...rest) => {
  window.hasTapGuard ||= type === "mousedown";
  listenUnnoticed(type, ...rest);
};"""
"""The guard starts after the first paint. Only it listens for `mousedown` on the window."""


@pytest.mark.part("double-taps", cases=["mouse"])
@pytest.mark.parametrize("pointer", SIZES)
def test_a_double_tap_neither_settles_a_tab_nor_hides_the_change(
    pointer: Pointer, chromium: Browser, worker_cluster: Cluster, artifacts_dir: Path
) -> None:
    with tab_scenario(chromium, worker_cluster.urls["node-1"], artifacts_dir) as evening:
        evening.enable_tabs()
        evening.order("guest-0", Negroni=2, Daiquiri=1)
        page = evening.device(BARTENDER, f"{evening.work}/tabs", SIZES[pointer]).page
        sheet = page.get_by_role("dialog")
        open_tab(page, 1)
        take = sheet.get_by_role("button", name="Take €33.50 in cash")
        settle = page.get_by_role("button", name="Settle")
        assert double_tap(settle, pointer, between=take.wait_for) == []
        tap(sheet, "€50.00")
        assert double_tap(take, pointer, between=sheet.get_by_text("recorded.").wait_for) == []
        expect_texts(sheet, "Change due €16.50")
        assert evening.receipts() == [("cash", 3350)]

        page.goto(f"{evening.work}/register")
        double_tap(page.get_by_test_id("tile").first, pointer)
        line = page.get_by_test_id("ticket-line")
        double_tap(line.get_by_role("button", name="Increase"), pointer)
        expect(line.get_by_role("status")).to_have_text("4")


class ButtonWalk:
    """Double-taps each kind of button on a page, and in the menus and dialogs that they open."""

    def __init__(self, page: Page, pointer: Pointer) -> None:
        self._page = page
        self._pointer: Pointer = pointer
        self._seen = dict[str, list[str]]()
        self.count = 0

    def faults(self, path: str) -> Iterator[str]:
        page = self._page
        while True:
            button = self._next()
            if button is None and page.locator(OVERLAYS).count() == 0:
                return
            if button is None:
                page.goto(path)
                self._settle()
                continue
            label, control = button
            self.count += 1
            heard = double_tap(control, self._pointer, between=self._settle)
            if heard:
                yield f"{path}, {label!r}: {heard}"
            if urlsplit(page.url).path != urlsplit(path).path:
                page.goto(path)
                self._settle()

    def _next(self) -> tuple[str, Locator] | None:
        """Returns the next untested button. An overlay's Close button comes last, and is always
        tested."""
        overlays = self._page.locator(OVERLAYS)
        names = overlays.evaluate_all("(all) => all.map((one) => one.ariaLabel ?? one.innerText)")
        seen = self._seen.setdefault(names[-1] if names else "", [])
        for skipped in ([*seen, "Close"], seen if not names else []):
            found = self._page.evaluate(_MARK_NEXT, [OVERLAYS, BUTTONS, skipped])
            if found is not None and (found[0] not in seen or found[0] == "Close"):
                seen.append(found[0])
                return found[1], self._page.locator("[data-next]")
        return None

    def _settle(self) -> None:
        self._page.wait_for_function(_IS_STILL)


def refuse_harmful_changes(route: Route) -> None:
    method, url = route.request.method, route.request.url
    if method == "GET" or (method != "DELETE" and HARMLESS.search(url)):
        route.fallback()
    else:
        route.fulfill(status=409, json={"code": "conflict", "detail": "Refused by the test."})


@pytest.mark.part("double-taps")
@pytest.mark.parametrize("pointer", SIZES)
@pytest.mark.parametrize(("who", "share"), WALKS.values(), ids=WALKS)
def test_no_button_on_any_page_lets_a_second_tap_through(
    who: str,
    share: slice,
    pointer: Pointer,
    chromium: Browser,
    cluster: Cluster,
    site_dir: Path,
    artifacts_dir: Path,
) -> None:
    url = cluster.urls["node-1"]
    with receiving(unanswered=0) as receiver:
        busy = open_busy_bar(url, slug=f"{who}-{share.start}-{pointer}", webhook_url=receiver.url)
        promote(cluster.admin_urls["node-1"], busy.emails["owner"])
        person = Person(
            chromium, url, size=SIZES[pointer], scheme="dark", screenshots=artifacts_dir
        )
        page = person.page
        page.add_init_script(_COUNT_REQUESTS)
        page.add_init_script(_NOTICE_GUARD)
        if who != "nobody":
            open_session(page, busy.emails[who])
        page.goto(f"/bars/{busy.bar.slug}")
        if who == "guest":
            add_to_order(page, "Daiquiri")
        page.context.route("**/api/**", refuse_harmful_changes)
        buttons = ButtonWalk(page, pointer)
        paths = pages_of(who, busy, site_dir)[share]
        faults = [one for path in SiteWalker(person, paths).pages() for one in buttons.faults(path)]
        person.close()
    print(f"{buttons.count} buttons on {len(paths)} pages")
    assert buttons.count > len(paths)
    assert faults == [], "\n".join(faults)
