"""Records the README's animation: the order board and the cluster page during a real failover."""

import base64
import io
import itertools
import time
from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

from PIL import Image, ImageDraw, ImageFont
from playwright.sync_api import Page, expect

from bitebyte.demo.bar_loader import BAR_SLUG
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.demo_process import DemoProcess
from bitebyte_e2e.waiting import wait_until

BYTES_MAX: Final = 1_000_000
HEIGHT: Final = 896
BOARD_SIZE: Final = (400, HEIGHT)
CLUSTER_SIZE: Final = (880, HEIGHT)
_CAPTION_HEIGHT: Final = 56
_DIVIDER_WIDTH: Final = 2
_AMBER, _INK = "#f0a63c", "#1d1204"
_FRAME_S_MIN: Final = 0.1
_FRAME_S_MAX: Final = 1.5
"""A longer gap between frames is cut, such as the wait for the killed node to restart."""
_LAST_FRAME_MS: Final = 2_500
_STEPS: Final = ("placed", "accepted", "preparing", "ready", "completed")


class _Frame(NamedTuple):
    at_s: float
    caption: str
    screenshots: list[bytes]


class _Recorder:
    """Films pages side by side, in real time."""

    def __init__(self, pages: Sequence[Page]) -> None:
        # Playwright's own screenshots take several times as long.
        self._sessions = [page.context.new_cdp_session(page) for page in pages]
        self._frames = list[_Frame]()

    def film_until(self, caption: str, is_done: Callable[[], object]) -> None:
        def step() -> object:
            if not self._frames or time.monotonic() >= self._frames[-1].at_s + _FRAME_S_MIN:
                self._frames.append(_Frame(time.monotonic(), caption, self._capture()))
            return is_done()

        wait_until(step, what=caption, interval_s=0.01)

    def film_for(self, caption: str, duration_s: float) -> None:
        end_s = time.monotonic() + duration_s
        self.film_until(caption, lambda: time.monotonic() >= end_s)

    def encode(self) -> bytes:
        first, *others = map(_draw, self._frames)
        durations_ms = [
            round(1000 * min(after.at_s - before.at_s, _FRAME_S_MAX))
            for before, after in itertools.pairwise(self._frames)
        ]
        webp = io.BytesIO()
        first.save(
            webp,
            "WEBP",
            save_all=True,
            append_images=others,
            duration=[*durations_ms, _LAST_FRAME_MS],
            quality=92,
            method=4,
            kmax=0,  # Without key frames, a frame stores only the area that has changed.
        )
        return webp.getvalue()

    def _capture(self) -> list[bytes]:
        options = {"optimizeForSpeed": True}
        return [
            base64.b64decode(session.send("Page.captureScreenshot", options)["data"])
            for session in self._sessions
        ]


def _draw(frame: _Frame) -> Image.Image:
    board, cluster = (Image.open(io.BytesIO(png)) for png in frame.screenshots)
    width = board.width + _DIVIDER_WIDTH + cluster.width
    image = Image.new("RGB", (width, _CAPTION_HEIGHT + HEIGHT), _AMBER)
    image.paste(board, (0, _CAPTION_HEIGHT))
    image.paste(cluster, (width - cluster.width, _CAPTION_HEIGHT))
    centre, font = (width / 2, _CAPTION_HEIGHT / 2), ImageFont.load_default(28)
    ImageDraw.Draw(image).text(centre, frame.caption, _INK, font, anchor="mm", stroke_width=0.4)
    return image


def _clear_board(merchant: Client) -> None:
    """Serves the open orders, so that new ones appear at the top."""
    for order in list(merchant.every(f"/bars/{BAR_SLUG}/orders", status=",".join(_STEPS[:-1]))):
        current = order
        for status in _STEPS[_STEPS.index(order["status"]) + 1 :]:
            response = merchant.transition(current, status)
            assert response.status == 200, response.content
            current = response.body


def record_failover(demo: DemoProcess, url: str, *, board: Page, cluster: Page) -> bytes:
    """Returns an animated WebP. `url` is the follower that takes the orders and serves `board`,
    where the merchant must be signed in."""
    with demo.client("guest", url) as guest, demo.client("merchant", url) as merchant:
        _clear_board(merchant)
        products = merchant.every(f"/bars/{BAR_SLUG}/products")
        drinks = {drink["name"]: drink["id"] for drink in products}
        board.goto(f"/work/{BAR_SLUG}")
        cluster.goto("/cluster")
        expect(board.get_by_role("heading", name="Orders", exact=True)).to_be_visible()
        expect(board.locator("[class*=skeleton]")).to_have_count(0)
        expect(cluster.get_by_text("All 3 servers are online")).to_be_visible()
        recorder = _Recorder([board, cluster])

        def order(caption: str, drink: str) -> None:
            body = {"lines": [{"product_id": drinks[drink], "quantity": 1}]}
            response = guest.place_order(BAR_SLUG, body, key=f"animation-{drink}")
            assert response.status == 201, response.content
            ticket = board.get_by_test_id("board-order").filter(has_text=drink)
            recorder.film_until(caption, ticket.is_visible)
            recorder.film_for(caption, 1.5)

        ordered, killed = "1. An order reaches the board", "2. The leader is killed"
        recorder.film_for(ordered, 1)
        order(ordered, "Daiquiri")
        demo.press_kill_key()
        recorder.film_until(ordered, lambda: "Killing the leader" in demo.output)
        recorder.film_until(killed, lambda: "none lost" in demo.output)
        recorder.film_for(killed, 1.5)
        order("3. A new leader confirms the next order", "Margarita")
        expect(cluster.get_by_text("All 3 servers are online")).to_be_visible()
        recorder.film_for("4. Seconds later, the killed node has rejoined. No order was lost", 1)
    webp = recorder.encode()
    assert len(webp) < BYTES_MAX, f"the animation has {len(webp):,} bytes"
    return webp
