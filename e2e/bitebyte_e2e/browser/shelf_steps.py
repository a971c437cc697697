import re
from collections.abc import Callable, Iterable

from playwright.sync_api import Locator, Page

Tap = Callable[[Locator], None]


def tick_bottles(page: Page, names: Iterable[str], tap: Tap = Locator.tap) -> None:
    for name in names:
        tap(page.get_by_role("checkbox", name=name, exact=True))


def add_classics(page: Page, tap: Tap = Locator.tap) -> None:
    """Saves the ticked bottles, and adds all drinks that they can make to the menu."""
    tap(page.get_by_role("button", name=re.compile(r"Add \d+ drinks? to menu")))


def low_stock_strip(page: Page) -> Locator:
    """Returns the board's low-stock strip, which shows the most urgent shortage first."""
    return page.get_by_role("region", name="Low stock")


def correction(page: Page, ingredient: str, label: str) -> Locator:
    """Returns a one-tap correction on the board, the shelf or the alerts page."""
    return page.get_by_role("group", name=ingredient, exact=True).get_by_role("button", name=label)
