"""Tells a row that a purge deleted from one that is missing because of a bug."""

from collections.abc import Callable
from contextlib import suppress
from typing import Final

from bitebyte.domain.accounts.installation import installation_of
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View

MISSING_ROW: Final = (AssertionError, LookupError, Refusal)
"""The errors that a handler raises on a dangling reference."""

_OWN_BAR_LEVEL: Final = 17
"""Below this level, a purge explains the failures of every bar."""


class _RecordingView:
    """Collects the ids in the keys that are read, and the bars of their rows."""

    def __init__(self, view: View) -> None:
        self._view = view
        self.ids = set[str]()

    def get(self, key: Key) -> Entity | None:
        row = self._view.get(key)
        self.ids.update((*key.parts, getattr(row, "bar_id", "")))
        return row

    def is_loaded(self, key: Key) -> bool:
        return self._view.is_loaded(key)


def is_explained_by_purge(view: View, failed_handler: Callable[[View], object]) -> bool:
    """Returns whether a handler that raised MISSING_ROW worked on a bar that is being purged.

    Most commands name an order or a tab instead of their bar, so the handler runs again to show
    what it reads. Its read set cannot tell, because that varies with a member's cache.
    """
    purging_bar_ids = installation_of(view).purging_bar_ids
    if not purging_bar_ids or not has_level(view, _OWN_BAR_LEVEL):
        return bool(purging_bar_ids)
    recording = _RecordingView(view)
    with suppress(*MISSING_ROW):
        failed_handler(recording)
    return not recording.ids.isdisjoint(purging_bar_ids)
