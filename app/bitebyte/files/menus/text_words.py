"""Recognises the words of a recipe in plain text: its labels, steps, tools and glasses."""

import re
from typing import Final, Literal, get_args

from msgspec.structs import replace

from bitebyte.files.tables.headers import Words, phrases, words_of
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.ingredient_text import split_ingredient
from bitebyte.measures.numbers import ARTICLES
from bitebyte.vocabulary import word_list, word_table

Role = Literal[
    "name", "ingredient", "step", "ignored",
    "description", "garnish", "glass", "source", "servings", "price",
]  # fmt: skip
"""What a line is to its recipe. The last six fill the field of that name."""
Label = Literal[Role, "other", "button"]

_PHRASE_WORDS_MAX: Final = 4
_TEXT: Final = word_table("recipes", "text")

LABELS: Final[dict[Words, Label]] = {
    phrase: label
    for label in get_args(Label)
    for phrase in phrases(word_table("recipes", "labels").get(label, "")) - {()}
}
VERBS: Final = phrases(_TEXT["verbs"])
ELSEWHERE: Final = phrases(_TEXT["elsewhere"])
GLASSES: Final = phrases(_TEXT["glasses"])
COUNTED: Final = phrases(_TEXT["counted"])
DETAILS: Final = phrases(_TEXT["details"])
YIELDS: Final = phrases(_TEXT["yields"])
SECTIONS: Final = phrases(_TEXT["sections"])
FOR_THE: Final = phrases(_TEXT["for_the"])
PREPARATIONS: Final = phrases(_TEXT["preparations"])
GARNISHES: Final = phrases(_TEXT["garnishes"])
CREDITS: Final = phrases(_TEXT["credits"])
DRINK_WORDS: Final = phrases(_TEXT["drink_words"])
HEDGES: Final = phrases(_TEXT["hedges"])
VARIANTS: Final = phrases(_TEXT["variants"])

_TOOLS: Final = phrases(_TEXT["tools"])
_SENTENCE_WORDS: Final = phrases(
    f"{_TEXT['sentence_words']}, {word_list('cells', 'sentence_words')}"
)
_CALENDAR: Final = phrases(f"{word_list('cells', 'periods')}, published, updated, posted")
_NUMBER: Final = r"[0-9]{1,6}(?:[.,][0-9]{1,2})?"
_PRICE: Final = re.compile(
    rf" \(?([$€£¥] ?{_NUMBER}|{_NUMBER} ?[$€£元]|[0-9]{{1,4}}[.,][0-9]{{2}})\)?$"
)


def any_of(key: str) -> str:
    """Returns a pattern that matches each phrase of a list as it is spelled there."""
    return "|".join(re.escape(phrase.strip()) for phrase in _TEXT[key].split(","))


def starts_with(text: str, known: frozenset[Words]) -> bool:
    words = words_of(text)
    return any(words[:length] in known for length in range(1, _PHRASE_WORDS_MAX + 1))


def ends_with(text: str, known: frozenset[Words]) -> bool:
    words = words_of(" ".join(text.split()[-_PHRASE_WORDS_MAX:]))
    return any(words[-length:] in known for length in range(1, _PHRASE_WORDS_MAX + 1))


def mentions(text: str, known: frozenset[Words]) -> bool:
    """Searches the start of the text, as far as `words_of` reads."""
    words = words_of(text)
    return any(
        words[at : at + length] in known
        for at in range(len(words))
        for length in range(1, _PHRASE_WORDS_MAX + 1)
    )


def is_tool(text: str) -> bool:
    """Detects `1 cocktail shaker` and `a sieve`, but not `ice for the shaker`."""
    name = split_ingredient(text).bare_name if mentions(text, _TOOLS) else ""
    return ends_with(name, _TOOLS) and not mentions(name, FOR_THE)


def is_glass(text: str) -> bool:
    """Detects `Coupe` and `Rocks glass`. Drinks are named after a highball or a flute too."""
    if mentions(text, FOR_THE) or "rim" in words_of(text):  # `Salt, to rim the glass`
        return False
    is_named = words_of(text) in GLASSES or words_of(text)[-1:] == ("glass",)
    return is_named or (mentions(text, GLASSES) and not text.istitle())


def is_capitalised(text: str) -> bool:
    return not any(word[0].islower() for word in text.split() if len(word) > 3)


def is_sentence(text: str) -> bool:
    """Detects `try this one` by words that no ingredient has. `Remember the Maine` has capitals."""
    words = text.split()
    plain = [word for at, word in enumerate(words) if word.islower() or word == "I" or not at]
    is_title = is_capitalised(text) and not text.islower()
    return not is_title and mentions(" ".join(plain), _SENTENCE_WORDS)


def is_date(text: str) -> bool:
    """Detects `Friday, April 25, 2008` and `Updated May 2020`."""
    words = words_of(text)
    names = [word for word in words if word.isalpha() and (word,) not in _CALENDAR]
    is_dated = len(names) < 3 and all(len(name) < 3 or name.endswith("day") for name in names)
    return is_dated and mentions(text, _CALENDAR) and any(map(str.isdecimal, words))


def split_line(text: str) -> DraftLine:
    """Like `split_ingredient`, but counts `a cherry` as one. In `a refreshing drink`, the article
    is no amount."""
    found = split_ingredient(text)
    is_one = found.amount.casefold() in ARTICLES and not ends_with(found.bare_name, YIELDS)
    return replace(found, amount="1") if is_one else found


def split_price(text: str) -> tuple[str, str]:
    """Splits `Negroni - €9`. The price is empty if there is none."""
    found = _PRICE.search(text)
    return (text[: found.start()].rstrip(" .…-–—:|"), found[1]) if found else (text, "")
