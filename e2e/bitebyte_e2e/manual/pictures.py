"""`make pictures`: retakes the pictures in the README and the manual, from a new demo.

`make pictures ONLY="failover board"` retakes only those named.
"""

import io
import sys
import tempfile
from collections.abc import Callable, Generator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final, NamedTuple

from PIL import Image
from playwright.sync_api import Browser, Page, Request, expect

from bitebyte.demo.bar_loader import BAR_SLUG, TIMEZONE
from bitebyte_e2e.browser.chromium import DEADLINE_MS, DESKTOP, PHONE, TABLET, running_chromium
from bitebyte_e2e.browser.site_steps import store_for_site
from bitebyte_e2e.manual.animation import BOARD_SIZE, CLUSTER_SIZE, record_failover
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.demo_process import WITHOUT_DEMO_BANNER, DemoAccount, DemoProcess
from bitebyte_e2e.ports import free_port_block
from bitebyte_e2e.waiting import wait_until

PICTURES_DIR: Final = REPOSITORY / "docs" / "pictures"
WEBP_QUALITY: Final = 80
_WORK: Final = f"/work/{BAR_SLUG}"
_HOME_SLUG: Final = "kitchen-bar"
_HOME_BOTTLES: Final = {
    "Tanqueray": "0.5",
    "Smirnoff": "0.75",
    "Havana Club 3": "0.25",
    "Buffalo Trace": "1.5",
    "Laphroaig 10": "0.75",
    "Olmeca Altos Plata": "1",
    "Campari": "0.5",
    "Cointreau": "0.75",
    "Aperol": "0.25",
    "Kahlúa": "1",
    "Martini Rosso": "0.5",
    "Angostura bitters": "0.75",
}
"""The home bar's shelf, with the number of bottles of each."""
_TWO_FRAMES: Final = """document.fonts.ready.then(() =>
  new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))"""


class Picture(NamedTuple):
    role: str
    """The demo account that is signed in."""
    size: tuple[int, int]
    path: str
    """The page's path, in which `{order}` and `{tab}` are placeholders for ids."""
    text: str
    """Sample data that the page shows once it has loaded."""
    prepare: Callable[[Page], None] | None = None


def _ring_up_a_round(page: Page) -> None:
    for drink in ("Negroni", "Negroni", "Old Fashioned", "Manhattan"):
        page.get_by_test_id("tile").filter(has_text=drink).first.click()


def _edit_gin(page: Page) -> None:
    page.get_by_role("button", name="Edit Gin", exact=True).click()
    expect(page.get_by_role("dialog")).to_be_visible()


def _comp_a_drink(page: Page) -> None:
    page.get_by_role("button", name="More actions").last.click()
    page.get_by_role("menuitem", name="Comp or void").click()
    dialog = page.get_by_role("dialog", name="Comp or void")
    for button in ("Increase Negroni", "Birthday"):
        dialog.get_by_role("button", name=button).click()


PICTURES: Final = {
    "menu": Picture("guest", PHONE, f"/bars/{BAR_SLUG}", "Negroni"),
    "order": Picture("guest", PHONE, "/orders/{order}", "Negroni"),
    "board": Picture("merchant", DESKTOP, _WORK, "Negroni"),
    "register": Picture("merchant", TABLET, f"{_WORK}/register", "Negroni", _ring_up_a_round),
    "ingredient": Picture("merchant", PHONE, f"{_WORK}/stock", "Green Chartreuse", _edit_gin),
    "tab": Picture("merchant", PHONE, f"{_WORK}/tabs/{{tab}}", "Negroni"),
    "comp": Picture("merchant", PHONE, f"{_WORK}/tabs/{{tab}}", "Negroni", _comp_a_drink),
    "till": Picture("merchant", PHONE, f"{_WORK}/till", "€150.00"),
    "reports": Picture("merchant", DESKTOP, f"{_WORK}/reports", "Top seller"),
    "shelf": Picture("merchant", PHONE, f"/work/{_HOME_SLUG}/classics", "Campari"),
}
"""The pictures by file name, without `.webp`. The shelf is last, because its bar adds a bar
switcher to every page."""
ANIMATION: Final = "failover"
NAMES: Final = (*PICTURES, ANIMATION)
"""The animation comes last, because it clears the board."""


def _order_as_guest(demo: DemoProcess) -> dict[str, str]:
    """Places an order and starts preparing it. Returns the ids for `Picture.path`."""
    bar = f"/bars/{BAR_SLUG}"
    url = demo.urls[0]
    with demo.client("guest", url) as guest, demo.client("merchant", url) as merchant:
        drinks = {drink["name"]: drink["id"] for drink in merchant.every(f"{bar}/products")}
        round_ = {"Negroni": 2, "Daiquiri": 1}
        lines = [{"product_id": drinks[name], "quantity": count} for name, count in round_.items()]
        answer = guest.place_order(BAR_SLUG, {"lines": lines}, key="pictures")
        for status in ("accepted", "preparing"):
            assert answer.status < 300, answer.content
            answer = merchant.transition(answer.body, status)
        assert answer.status == 200, answer.content
        name = answer.body["customer_name"]
        [tab] = [tab for tab in merchant.every(f"{bar}/tabs") if name in tab["guest_names"]]
        return {"order": answer.body["id"], "tab": tab["id"]}


@contextmanager
def _new_page(
    browser: Browser, url: str, size: tuple[int, int], account: DemoAccount | None
) -> Generator[Page]:
    width, height = size
    with browser.new_context(
        base_url=url,
        viewport={"width": width, "height": height},
        has_touch=size != DESKTOP,
        color_scheme="dark",
        locale="en-GB",
        timezone_id=TIMEZONE,
        reduced_motion="reduce",
    ) as context:
        context.set_default_timeout(DEADLINE_MS)
        context.add_init_script(WITHOUT_DEMO_BANNER)
        page = context.new_page()
        if account is not None:
            session = page.request.post("/api/v1/session", data=vars(account))
            store_for_site(page, "account", session.json()["account"])
        yield page


def _open_home_bar(demo: DemoProcess) -> None:
    """Gives the demo's owner a home bar too, since the venue has far more stock than a host."""
    bar = {"name": "Kitchen Bar", "slug": _HOME_SLUG, "currency": "EUR", "timezone": TIMEZONE}
    with demo.client("merchant", demo.urls[0]) as owner:
        owner.expect(201, "POST", "/bars", json=bar | {"kind": "home"})
        bottles = [{"name": name, "amount": amount} for name, amount in _HOME_BOTTLES.items()]
        owner.add_to_shelf(_HOME_SLUG, *bottles)


def _record(browser: Browser, demo: DemoProcess) -> bytes:
    _, leader_url = demo.leader()
    url = next(url for url in demo.urls if url != leader_url)
    with (
        _new_page(browser, url, BOARD_SIZE, demo.account("merchant")) as board,
        _new_page(browser, url, CLUSTER_SIZE, None) as cluster,
    ):
        return record_failover(demo, url, board=board, cluster=cluster)


def _take(browser: Browser, demo: DemoProcess, picture: Picture, ids: dict[str, str]) -> bytes:
    """Returns a PNG of the visible part of the page."""
    with _new_page(browser, demo.urls[0], picture.size, demo.account(picture.role)) as page:
        settle = _watch_requests(page)
        page.goto(picture.path.format(**ids))
        text = page.get_by_role("main").get_by_text(picture.text).filter(visible=True)
        expect(text.first).to_be_visible()
        settle()
        if picture.prepare is not None:
            picture.prepare(page)
            page.mouse.move(0, 0)
            settle()
        return page.screenshot(animations="disabled")


def _watch_requests(page: Page) -> Callable[[], None]:
    """Returns a function that waits until the page has loaded and drawn everything. Playwright's
    `networkidle` never comes, because the event stream stays open."""
    pending = set[Request]()
    page.on("request", lambda request: pending.add(request))
    page.on("requestfinished", lambda request: pending.discard(request))
    page.on("requestfailed", lambda request: pending.discard(request))

    def is_idle() -> bool:
        page.evaluate(_TWO_FRAMES)
        return all("text/event-stream" in one.headers.get("accept", "") for one in pending)

    def settle() -> None:
        # Twice in a row, because rendering a response can start another request.
        wait_until(lambda: is_idle() and is_idle(), what=f"{page.url} has loaded")

    return settle


def main(names: Sequence[str] = NAMES) -> None:
    if unknown := sorted({*names} - {*NAMES}):
        sys.exit(f"Unknown pictures: {', '.join(unknown)}. Choose from {', '.join(NAMES)}.")
    port = free_port_block(9)
    line = (
        f".venv/bin/bitebyte demo --http-port {port} --peer-port {port + 3} --admin-port {port + 6}"
    )
    with (
        tempfile.TemporaryDirectory() as folder,
        closing(
            DemoProcess(
                line,
                data_dir=Path(folder, "data"),
                output=Path(folder, "demo.out"),
                in_terminal=True,
            )
        ) as demo,
        running_chromium() as browser,
    ):
        demo.wait_open()
        ids = _order_as_guest(demo)
        for name in sorted({*names}, key=NAMES.index):
            path = PICTURES_DIR / f"{name}.webp"
            if name == "shelf":
                _open_home_bar(demo)
            if name == ANIMATION:
                path.write_bytes(_record(browser, demo))
            else:
                image = Image.open(io.BytesIO(_take(browser, demo, PICTURES[name], ids)))
                image.save(path, quality=WEBP_QUALITY, method=6)
            sys.stdout.write(f"{path.relative_to(REPOSITORY)}: {path.stat().st_size // 1000} kB\n")


if __name__ == "__main__":
    main(sys.argv[1:] or NAMES)
