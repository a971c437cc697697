"""Unicode's normal forms (UAX #15), in time that grows with the text and not with its square."""

import unicodedata
from itertools import groupby
from typing import Final, Literal

_SHORT_LENGTH_MAX: Final = 200
_TAKEN_APART: Final[dict[str, Literal["NFD", "NFKD"]]] = {"NFC": "NFD", "NFKD": "NFKD"}


def normalize(form: Literal["NFC", "NFKD"], text: str) -> str:
    """What `unicodedata.normalize` returns.

    That sorts the accents of a letter by insertion, and no other thread runs meanwhile: minutes
    for a letter with 100,000 of them. So it gets those of a long text in order.
    """
    if len(text) > _SHORT_LENGTH_MAX and not unicodedata.is_normalized(form, text):
        apart = "".join(unicodedata.normalize(_TAKEN_APART[form], one) for one in text)
        runs = groupby(apart, key=lambda one: unicodedata.combining(one) > 0)
        text = "".join("".join(sorted(run, key=unicodedata.combining)) for _, run in runs)
    return unicodedata.normalize(form, text)
