"""The taste vocabulary. A taste is an ordinary product tag whose text is one of these keys.

The site gets this table through the OpenAPI document, so that it can search without a node.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from bitebyte.domain.kernel.languages import LANGUAGES

_WORDS: Final = {
    "fruity": ("fruity", "果味 果香", "fruchtig", "afrutado afrutada frutal", "fruité fruitée"),
    "sweet": ("sweet", "甜 偏甜 甜味", "süß suess", "dulce", "sucré sucrée doux douce"),
    "sour": ("sour tart", "酸 偏酸 酸味", "sauer säuerlich", "ácido ácida", "acidulé acide"),
    "bitter": ("bitter", "苦 偏苦 苦味", "bitter", "amargo amarga", "amer amère"),
    "dry": ("dry", "干爽", "trocken", "seco seca", "sec sèche"),
    "strong": ("strong boozy", "浓烈 烈", "kräftig stark", "fuerte", "corsé fort forte"),
    "refreshing": ("refreshing", "清爽", "erfrischend", "refrescante", "rafraîchissant"),
    "herbal": ("herbal", "草本", "kräuterig", "herbal", "herbacé herbacée"),
    "spicy": ("spicy", "辛辣", "würzig scharf", "especiado picante", "épicé épicée"),
    "creamy": ("creamy", "奶香", "cremig", "cremoso cremosa", "crémeux crémeuse"),
    "smoky": ("smoky", "烟熏", "rauchig", "ahumado ahumada", "fumé fumée"),
}

TASTES: Final[dict[str, dict[str, list[str]]]] = {
    taste: {language: words.split() for language, words in zip(LANGUAGES, row, strict=True)}
    for taste, row in _WORDS.items()
}
"""The words for each taste by language. The first is its label, and search accepts them all."""


def taste_words(tags: Iterable[str]) -> Iterator[str]:
    """Yields the words, in every language, for the tastes among these tags."""
    for tag in tags:
        for words in TASTES.get(tag, {}).values():
            yield from words
