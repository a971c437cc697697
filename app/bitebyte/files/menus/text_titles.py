"""Tells a drink's name from the words around it: a page's title, a credit or a message."""

import re
from typing import Final, NamedTuple

from bitebyte.files.menus.recipe_foods import ends_in_food, is_classic_drink
from bitebyte.files.menus.text_sentences import yield_in
from bitebyte.files.menus.text_words import (
    CREDITS,
    DRINK_WORDS,
    VARIANTS,
    any_of,
    ends_with,
    is_date,
    is_sentence,
    split_price,
    starts_with,
)
from bitebyte.files.tables.headers import words_of

_CREDIT_WORDS_MAX: Final = 25
_NAME_WORDS_MAX: Final = 5
"""The most words of a name that is taken out of a sentence."""
_PAGE_BEFORE: Final = re.compile(
    rf"^(?:{any_of('before_a_title')})(?:: ?| )(?:(?:an?|the|einen?|une?) )?(?:(?:best|perfect) )?",
    re.IGNORECASE,
)
_PAGE_BEHIND: Final = re.compile(
    rf"(?:[ -](?:{any_of('after_a_title')})(?: ?[-–—|:(].*| with .*)?| \| .*)$", re.IGNORECASE
)
_YEAR: Final = r"(?:c\. ?|ca\. ?|circa )?(?:1[89]|20)[0-9]{2}s?"
_DATED: Final = re.compile(rf"\(?[^\W\d_][^:]{{2,100}}(?:, | \(| [-–—] ){_YEAR}\)?\.?")
_FROM: Final = re.compile(
    rf"\(?(?i:via|aus|nach|de|(?:(?:{any_of('made')})[^.]{{0,40}} )?(?:by|von|par|por|from))"
    r":? (?:the )?[A-Z@]"
)
_CREDIT_BEHIND: Final = re.compile(r" \((.+)\)$|,? (by [A-Z]\S+ [A-Z].*)| [-–—] (.+)")
_NAMED_IN: Final = re.compile(
    rf"\b(?:{any_of('before_a_name')}) (?=(?:(?:an?|the|my|our|that) )?(?-i:classic )?[\"“']?"
    r"([^\W\d_][\w'’&# -]{1,50}?)[\"”']?"
    r"(?: recipe| specs?)?(?: ?[-–—,.:!(]|$"
    r"| (?:i|you|we|from|last|is|it|that|tonight|at home|with specs)\b))",
    re.IGNORECASE,
)
_CAPITALISED: Final = re.compile(
    r"\b(?!(?:The|An?|My|This|Der|Die|Das|El|La|Le) )"
    r"([A-Z][\w'’]+(?: [A-Z][\w'’]+){0,3})( is an? )?"
)


class Title(NamedTuple):
    name: str
    credit: str = ""
    servings: str = ""
    price: str = ""


def read_title(text: str) -> Title:
    """Takes `Dock Sour Recipe | Site` or `Paper Plane (Sam Ross, 2008)` apart."""
    name, price = split_price(text.rstrip(":\uff1a "))
    servings = yield_in(name)
    name = name.partition(servings)[0].rstrip("(-–, ") or name if servings else name
    credit = ""
    if (behind := _CREDIT_BEHIND.search(name)) and is_credit(said := behind[behind.lastindex or 0]):
        name, credit = name[: behind.start()], said
    bare = _PAGE_BEHIND.sub("", _PAGE_BEFORE.sub("", name)).strip()
    bare = bare.removesuffix(".") if bare.count(".") == 1 and len(bare.split()[-1]) > 3 else bare
    is_name = bare and words_of(bare) not in {("the",), ("my",)}
    return Title(bare if is_name else name, credit, servings, price)


def is_credit(text: str) -> bool:
    """Detects `Sam Ross, 2008`, `Adapted from The Savoy` and a link."""
    if len(text.split()) > _CREDIT_WORDS_MAX or is_date(text):
        return False
    is_announced = starts_with(text, CREDITS) and not re.match(r"By (?!the )[a-z]+ [a-z]", text)
    if is_announced or re.search(r"https?://|\bwww\.", text):
        return True
    if text.endswith(":") or is_sentence(text):
        return False
    return bool(_DATED.fullmatch(text) or _FROM.match(text))


def name_in(sentence: str) -> str:
    """Returns the name in `here's the Paper Plane I made:` or `El Mojito es cubano`, or ""."""
    for found in _NAMED_IN.finditer(sentence):
        has_article = sentence.startswith(("a ", "an "), found.end())  # `made a liquid Oreo`
        is_titled = found[1].istitle() or (has_article and found[1].split()[-1].istitle())
        is_likely = is_titled or ends_with(found[1], DRINK_WORDS) or "call" in found[0]
        if is_likely and len(found[1].split()) <= _NAME_WORDS_MAX and not is_sentence(found[1]):
            return found[1].strip()
    for name, verb in _CAPITALISED.findall(sentence):
        is_known = is_classic_drink(name) or (" " in name and ends_with(name, DRINK_WORDS))
        if is_known or (verb and " " in name and not ends_in_food(name)):
            return name
    return ""


def is_variant(name: str) -> bool:
    """Detects `Original` and `Sam's version`, which name a drink only with the heading above."""
    words = words_of(name)
    rest = (word for word in words if word != "the" and not word.isdecimal())
    return all((word,) in VARIANTS for word in rest) or words[-1:] in {("version",), ("recipe",)}
