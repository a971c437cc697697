"""The state hashes of the newest applied entries, for comparison between members."""

from collections import deque
from collections.abc import Sequence
from typing import Final

HASH_HISTORY_ENTRIES: Final = 10_000
"""Some seconds at full load, in which members report to each other many times."""


class HashHistory:
    """Of one member, from its start or its last snapshot on."""

    def __init__(self, stored: Sequence[tuple[int, bytes]], *, applied_index: int) -> None:
        """`stored`: (index, hash) of entries that follow each other up to `applied_index`."""
        first_index = applied_index + 1 - len(stored)
        assert not stored or stored[0][0] == first_index, "the history has no gaps"
        self._hashes = deque((state_hash for _, state_hash in stored), HASH_HISTORY_ENTRIES)
        self._last_index = applied_index

    def extend(self, hashes: Sequence[bytes]) -> None:
        """Those of the next entries."""
        self._hashes += hashes
        self._last_index += len(hashes)

    def at(self, index: int) -> bytes | None:
        """The hash after `index`; None outside the history."""
        age = self._last_index - index
        return self._hashes[-1 - age] if 0 <= age < len(self._hashes) else None
