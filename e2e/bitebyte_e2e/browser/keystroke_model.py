"""Estimates how long a person would need for a test's taps, typing and reading.

It uses the keystroke-level model (Card, Moran and Newell 1980, Communications of the ACM 23:7),
with its times for decisions, pointing, and typing codes, which is slower than typing words. The
reading speed is 238 words a minute (Brysbaert 2019, Journal of Memory and Language 109).
"""

from typing import Final

from playwright.sync_api import Locator, Page

DECISION_S: Final = 1.35
POINTING_S: Final = 1.10
KEY_S: Final = 0.75
READING_WORDS_PER_S: Final = 238 / 60


class KeystrokeModel:
    """Taps, types and reads on a page, and counts each action."""

    def __init__(self, page: Page) -> None:
        self._page = page
        self.taps = 0
        self.characters = 0
        self.words = 0

    def tap(self, target: Locator) -> None:
        target.tap()
        self.taps += 1

    def type(self, field: Locator, text: str) -> None:
        self.tap(field)
        field.press_sequentially(text)
        self.characters += len(text)

    def read(self, part: Locator | None = None) -> None:
        """Counts the words of `part`, or of the page's main content, as read."""
        self.words += len((part or self._page.get_by_role("main")).inner_text().split())

    @property
    def seconds(self) -> float:
        """The estimated time that a person needs for all actions so far."""
        return (
            self.taps * (DECISION_S + POINTING_S)
            + self.characters * KEY_S
            + self.words / READING_WORDS_PER_S
        )
