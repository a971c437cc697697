"""Navigates the site by keyboard, and checks that the focus is always visible."""

from typing import Any, Final

from playwright.sync_api import Page

TABS_MAX: Final = 80
"""The limit of Tab presses. No tested page has this many tab stops."""

_FOCUSED = """async () => {
  // Wait a frame, because some controls move when they get the focus, such as the skip link.
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const focused = document.activeElement;
  if (focused === document.body) return null;
  const label = focused.labels?.[0];
  const name = focused.ariaLabel ?? label?.innerText ?? focused.innerText;
  const near = [focused, label, focused.parentElement, focused.nextElementSibling];
  const shown = near.filter((one) => one != null);
  const hasOutline = shown.some((one) => {
    const { outlineStyle, outlineWidth } = getComputedStyle(one);
    return outlineStyle !== "none" && parseFloat(outlineWidth) >= 1;
  });
  const box = (label?.contains(focused) ? label : focused).getBoundingClientRect();
  const isOnTop = [0.1, 0.5, 0.9].some((across) => [0.1, 0.5, 0.9].some((down) => {
    const top = document.elementsFromPoint(box.x + across * box.width, box.y + down * box.height)
      .find((one) => !one.matches("[data-tap-cover]"));
    return !!top && (focused.contains(top) || top.contains(focused) || label?.contains(top));
  }));
  return { name: name.split("\\n").at(-1).trim(), hasOutline, isOnTop };
}"""


class FocusNotVisible(AssertionError):
    """The focused control has no outline or is covered (WCAG 2.4.7 and 2.4.11)."""


def tab_to(page: Page, name: str) -> None:
    """Presses Tab until the named control has the focus. Raises FocusNotVisible if a control on
    the way has no focus outline or is covered by a sticky bar."""
    stops: list[str] = []
    for _ in range(TABS_MAX):
        page.keyboard.press("Tab")
        focused: dict[str, Any] | None = page.evaluate(_FOCUSED)
        if focused is None:
            continue  # The focus has left the page for the browser's own controls.
        if not (focused["hasOutline"] and focused["isOnTop"]):
            raise FocusNotVisible(f"{focused} after {stops}")
        if focused["name"] == name:
            return
        stops.append(focused["name"])
    raise AssertionError(f"{name!r} is not reached by the tab key, only {stops}")


def press(page: Page, name: str) -> None:
    """Moves the focus to the named control with `tab_to`, and presses Enter."""
    tab_to(page, name)
    page.keyboard.press("Enter")
