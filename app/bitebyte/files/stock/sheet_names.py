"""Uses sheet names to tell the rooms of one stocktake from separate stocktakes."""

import re
from typing import Final

from bitebyte.files.stock.table_fields import names_waste
from bitebyte.files.tables.columns import TOTALS
from bitebyte.files.tables.headers import Words, phrases, without, words_of
from bitebyte.vocabulary import word_list

_PERIODS: Final = phrases(word_list("cells", "periods"))
_DATE: Final = re.compile(r"\d[-._ ]\d|\d{4}|^\d+$|\(\d+\)")
"""Also matches the `(2)` of a copied sheet."""
_NOT_ROOMS: Final = frozenset(map(words_of, TOTALS)) | phrases(word_list("cells", "not_rooms"))


def are_rooms(one: str, other: str) -> bool:
    """Returns whether two sheets seem to be parts of one count, unlike `May` and `June`."""
    words = words_of(one) + words_of(other)
    if without(words, _NOT_ROOMS) != words or names_waste(other):
        return False
    return _period(one) == _period(other)


def _period(name: str) -> Words:
    words = words_of(name)
    if not _DATE.search(name) and without(words, _PERIODS) == words:
        return ()
    return tuple(word for word in words if word[0].isnumeric() or (word,) in _PERIODS)
