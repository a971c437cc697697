"""Tells what kind of value a cell holds, for judging a column by a sample of its cells."""

import re
from collections.abc import Callable, Sequence
from typing import Final

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.files.money.prices import is_price
from bitebyte.files.tables.columns import ON_SALE
from bitebyte.files.tables.headers import UNIT_WORDS, words_of
from bitebyte.vocabulary import word_list

CellTest = Callable[[str], object]

PLACEHOLDERS: Final = frozenset(word_list("cells", "placeholders").split(", "))
_SAMPLE_CELLS_MAX: Final = 40
"""Enough to tell most from few, at a cost that does not grow with the table."""
_SAMPLE_LENGTH_MAX: Final = 400
_POURED: Final = frozenset(map(words_of, word_list("cells", "poured").split(",")))
_SOLIDS: Final = frozenset(map(words_of, word_list("cells", "solids").split(",")))
_DIGIT: Final = re.compile(r"[\d¼-¾⅐-⅞]")
_BARE_NUMBER: Final = re.compile(r"(?!\d+([./])\d+\1\d{1,4}$)[.,]?[\d¼-¾⅐-⅞][\d¼-¾⅐-⅞.,/ ]*+")
_CODE: Final = re.compile(r"[A-Z]{0,4}[-.# ]?[0-9][0-9 ./-]*")
_TECHNICAL: Final = re.compile(
    r"://|^www\.|\w@\w|\.(?:jpe?g|png|webp|gif|svg)$|^[0-9a-f-]{20,}$|^\d{4}-\d\d|^[\[{]", re.I
)
"""Matches a link, an address, a picture, an id, a timestamp or JSON."""


def sample_of(cells: Sequence[str]) -> list[str]:
    """Returns evenly spaced cells that have a value."""
    filled = list(filter(None, cells))
    spaced = filled[:: len(filled) // _SAMPLE_CELLS_MAX + 1]
    return [cell[:_SAMPLE_LENGTH_MAX] for cell in spaced if cell.casefold() not in PLACEHOLDERS]


def share(cells: Sequence[str], test: CellTest) -> float:
    """Returns the fraction of the cells that pass the test, or 0 if there are none."""
    return sum(bool(test(cell)) for cell in cells) / max(len(cells), 1)


def has_number(cell: str) -> bool:
    return _DIGIT.search(cell) is not None


def is_bare_number(cell: str) -> bool:
    return _BARE_NUMBER.fullmatch(cell) is not None


def is_unit(cell: str) -> bool:
    return words_of(cell) in UNIT_WORDS


def is_measure(cell: str) -> bool:
    """Detects a number with a unit: `1 1/2 oz`."""
    number = _BARE_NUMBER.match(cell)
    return number is not None and is_unit(cell[number.end() :])


def is_amount(cell: str) -> bool:
    return is_bare_number(cell.removesuffix("%")) or is_measure(cell)


def is_code(cell: str) -> bool:
    return _CODE.fullmatch(cell) is not None


def is_flag(cell: str) -> bool:
    return cell.casefold() in ON_SALE


def is_flag_word(cell: str) -> bool:
    """Detects `true` or `x`, but not `1`, which may be a count."""
    return is_flag(cell) and not has_number(cell)


def is_text(cell: str) -> bool:
    """Detects words for people, as opposed to anything that the other tests recognise."""
    others = (is_flag, is_code, is_measure, _TECHNICAL.search, is_price)
    return any(map(str.isalpha, cell)) and not any(test(cell) for test in others)


def is_name(cell: str) -> bool:
    return len(cell) <= NAME_LENGTH_MAX and is_text(cell)


def is_prose(cell: str) -> bool:
    """Detects a sentence or a list, which is rarely a name."""
    words = cell.split()
    is_sentence = len(words) > 2 and (cell[-1] in ".!" or sum(map(str.islower, words)) > 2)
    return is_sentence or len(words) > 7 or any(sign in cell for sign in (", ", ";", "，", "。"))


def mentions_ingredient(text: str) -> bool:
    return any((word,) in _POURED or (word,) in _SOLIDS for word in words_of(text))


def is_poured(name: str) -> bool:
    """Detects `Lime juice`, but not `Maraschino cherry`."""
    words = words_of(name)
    return any((word,) in _POURED for word in words) and words[-1:] not in _SOLIDS
