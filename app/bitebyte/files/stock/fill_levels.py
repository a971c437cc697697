"""Reads how full a bottle is from words such as `half a bottle`."""

from typing import Final

from bitebyte.files.tables.headers import phrases, words_of
from bitebyte.vocabulary import word_list

_PERCENTAGES: Final = {
    words: f"{percent}%"
    for percent in (0, 25, 50, 75, 100)
    for words in phrases(word_list("cells", f"level_{percent}"))
}


def fill_level(cell: str) -> str:
    """Returns the percentage that the whole cell stands for, such as `50%`, or ""."""
    return _PERCENTAGES.get(words_of(cell), "") if cell[:1].isalpha() else ""
