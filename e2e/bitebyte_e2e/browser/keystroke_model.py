"""How long a person needs for what a test does in a moment.

The keystroke-level model (Card, Moran and Newell 1980, Communications of the ACM 23:7) with its
values for decisions, for pointing, and for typing codes, which is slower than words. What a page
says is read at 238 words a minute (Brysbaert 2019, Journal of Memory and Language 109).
"""

from typing import Final

from playwright.sync_api import Locator, Page

DECISION_S: Final = 1.35
POINTING_S: Final = 1.10
KEY_S: Final = 0.75
READING_WORDS_PER_S: Final = 238 / 60


class KeystrokeModel:
    """Taps and types on a phone, and counts."""

    def __init__(self, page: Page) -> None:
        self._page = page
        self.taps = 0
        self.characters = 0
        self.words = 0

    def tap(self, target: Locator) -> None:
        """Taps it, scrolling there if need be."""
        target.tap()
        self.taps += 1

    def type(self, field: Locator, text: str) -> None:
        """Taps the field and types."""
        self.tap(field)
        field.press_sequentially(text)
        self.characters += len(text)

    def read(self, part: Locator | None = None) -> None:
        """Reads all that the page says, or only that part of it."""
        self.words += len((part or self._page.get_by_role("main")).inner_text().split())

    @property
    def seconds(self) -> float:
        """What a person needs for all of it."""
        return (
            self.taps * (DECISION_S + POINTING_S)
            + self.characters * KEY_S
            + self.words / READING_WORDS_PER_S
        )
