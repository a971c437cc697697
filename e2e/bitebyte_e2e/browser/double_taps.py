"""Double taps whose timing does not depend on the machine that runs the test."""

import time
from collections.abc import Callable
from typing import Final, Literal

from playwright.sync_api import Locator

Pointer = Literal["mouse", "finger"]

GAP_S: Final = 0.15
"""The interval between the two taps' event timestamps."""
SLIP_PX: Final = 4
"""The offset of the second tap, because a finger never hits the same point twice."""

_CENTRE = """(control) => {
  const { x, y, width, height } = control.getBoundingClientRect();
  return [x + width / 2, y + height / 2];
}"""
_JUST_LEFT = """(control) => {
  const { x, y, height } = control.getBoundingClientRect();
  return [x - 2, y + height / 2];
}"""
_READY = """() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(
  () => drawn(document.querySelector("[data-tap-cover]") === null))))"""
_LISTEN = """() => {
  window.heardOfSecondTap = [];
  window.hearSecondTap ??= ({ type, target }) => {
    const control = target.closest("a, button, label") ?? target;
    heardOfSecondTap.push(`${type} on ${control.ariaLabel ?? control.textContent.slice(0, 40)}`);
  };
  for (const type of ["pointerdown", "pointerup", "click"])
    document.addEventListener(type, hearSecondTap, true);
}"""


def double_tap(
    control: Locator,
    pointer: Pointer,
    *,
    between: Callable[[], object] = lambda: None,
    misses: bool = False,
    is_late: bool = False,
) -> list[str]:
    """Taps twice, as on a slow device: the page gets the second tap only after `between` returns,
    with a timestamp shortly after the first. Returns the second tap's events that the page heard.
    With `misses`, the first tap lands just left of the control. With `is_late`, the second is
    too late to be part of a double tap, and is timed just before `between`.
    """
    page = control.page
    control.hover()  # Scrolls to it, and waits until it is still and nothing covers it.
    x, y = control.evaluate(_JUST_LEFT if misses else _CENTRE)
    session = page.context.new_cdp_session(page)

    def tap(x: float, y: float, at_s: float, count: int) -> None:
        if pointer == "mouse":
            click = {"x": x, "y": y, "button": "left", "clickCount": count, "timestamp": at_s}
            for kind in ("mousePressed", "mouseReleased"):
                session.send("Input.dispatchMouseEvent", click | {"type": kind})
        else:
            for kind, points in (("touchStart", [{"x": x, "y": y}]), ("touchEnd", [])):
                touch = {"type": kind, "touchPoints": points, "timestamp": at_s}
                session.send("Input.dispatchTouchEvent", touch)
        # The cover is gone by the time of the second tap, so only the timestamps can stop it.
        while not page.evaluate(_READY):
            pass

    first_s = time.time()
    tap(x, y, first_s, 1)
    second_s = time.time() if is_late else first_s + GAP_S
    between()
    page.evaluate(_LISTEN)
    tap(x + SLIP_PX, y - SLIP_PX, second_s, 2)
    session.detach()
    return page.evaluate("heardOfSecondTap")
