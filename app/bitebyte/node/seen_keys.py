"""Which idempotency keys may have been used before: an answer without asking the database.

Nearly every order brings a key that nobody has used, and only the database could say so for
certain: one query for each order on each node. A Bloom filter over all keys says "certainly new"
almost always, and "perhaps used" for the rest, which is then looked up. It only saves the
question; it never decides an outcome, so members need not agree on it.
"""

from array import array
from typing import Final

FILTER_WORDS: Final = 1 << 19
"""Of 64 bits: 4 MiB. With a million keys, of two days or so, one new key in 3,000 is looked up in
vain; with ten million, one in three. Nothing else depends on it."""

_WORD_MASK: Final = FILTER_WORDS - 1
_PAIRS: Final = array("Q", (1 << one | 1 << other for one in range(64) for other in range(64)))
"""Not a tuple, whose numbers would lie all over the memory."""


class SeenKeys:
    """A Bloom filter whose six bits of a key lie in one word, since each place in so much memory
    costs more than all the rest. Keys are only added: a restart begins anew with those that the
    database still keeps."""

    def __init__(self, *, is_complete: bool = True) -> None:
        """Unless it `is_complete`, it may hold any key."""
        self._words = array("Q", (0,)) * FILTER_WORDS
        self._is_complete = is_complete

    async def stop_filling(self) -> None:
        """If it is still being filled from the database, lets go of that and stays incomplete."""

    def add(self, parts: tuple[str, ...]) -> bool:
        """From now on `may_hold` says yes to these key parts. Returns what it said until now."""
        word, bits = _place_of(parts)
        before = self._words[word]
        self._words[word] = before | bits
        return before & bits == bits or not self._is_complete

    def may_hold(self, parts: tuple[str, ...]) -> bool:
        """False: certainly never added."""
        word, bits = _place_of(parts)
        return self._words[word] & bits == bits or not self._is_complete


def _place_of(parts: tuple[str, ...]) -> tuple[int, int]:
    # Salted per process (PYTHONHASHSEED), so nobody outside can choose keys that collide.
    mixed = hash(parts)
    bits = _PAIRS[mixed >> 24 & 4095] | _PAIRS[mixed >> 36 & 4095] | _PAIRS[mixed >> 48 & 4095]
    return mixed & _WORD_MASK, bits
