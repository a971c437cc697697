"""Finds the single garnishes in a text such as `orange peel; cherry`, or in a recipe's method."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX
from bitebyte.files.menus.recipe_foods import is_liquid
from bitebyte.files.menus.text_words import VERBS, any_of, is_sentence, mentions, starts_with
from bitebyte.files.tables.headers import words_of
from bitebyte.measures.ingredient_text import (
    LENGTH_MAX,
    is_placeholder,
    only_describes,
    split_at_label,
    split_ingredient,
)
from bitebyte.measures.numbers import ARTICLES
from bitebyte.measures.words import DESCRIPTIONS, SILENT

GARNISH_LENGTH_MAX: Final = 40
"""A longer garnish is treated as a description, not as an ingredient."""

_NAME_WORDS_MAX: Final = 3
_OUTSIDE_BRACKETS: Final = r"(?![^(]*\))"
_SEPARATOR: Final = re.compile(rf"(?:[;\n、\uff1b\uff0c]| \+ ){_OUTSIDE_BRACKETS}")
_JOINT: Final = re.compile(
    rf"(?:,? (?:&|{any_of('conjunctions')}) |, ){_OUTSIDE_BRACKETS}", re.IGNORECASE
)
_IN_STEP: Final = re.compile(
    rf"\b(?:{any_of('garnish_with')}|garnish (?:it|each|the|your)(?: \w+){{0,3}}? with)"
    rf" ([^.!;\n]{{1,{LENGTH_MAX}}})",
    re.IGNORECASE,
)
_PLACEMENT: Final = re.compile(
    rf",? (?:if|on|over|in|to|for|before|then|as)\b{_OUTSIDE_BRACKETS}", re.IGNORECASE
)
_DEFINITE: Final = re.compile(r"(?:the|your) (?:remaining |reserved )?", re.IGNORECASE)
_FILLERS: Final = ARTICLES | DESCRIPTIONS | SILENT | {"your", "remaining", "reserved", "some"}


def split_garnishes(text: str) -> list[str] | None:
    """Returns each garnish, or None if the text is a description or cannot be split with certainty,
    as in `lemon and lime wheels`."""
    if len(text) > LENGTH_MAX:
        return None
    garnishes: list[str] = []
    for item in map(str.strip, _SEPARATOR.split(text)):
        parts = _parts_of(item)
        if parts is None or any(len(part) > GARNISH_LENGTH_MAX for part in parts):
            return None
        garnishes += (part for part in parts if not is_placeholder(part))
    return garnishes


def separate_lines(text: str) -> Iterator[str]:
    """Separates a labelled ingredient from the one before it, and each of several garnishes."""
    for line in split_at_label(text):
        found = split_ingredient(line)
        is_uncounted = found.is_garnish and found.amount == "1"
        garnishes = (is_uncounted and split_garnishes(found.ingredient)) or []
        yield from (f"{name}, for garnish" for name in garnishes) if len(garnishes) > 1 else [line]


def _parts_of(item: str) -> list[str] | None:
    parts = _JOINT.split(item)
    if len(parts) == 1 or not _JOINT.search(split_ingredient(item).ingredient):
        return [item]  # The line parser has dropped a remark: `lime wheel, thinly sliced`.
    shares_last_word = len(parts[0].split()) == 1 and len(parts[-1].split()) > 1 and "," not in item
    return parts if all(map(_is_name, parts)) and not shares_last_word else None


def _is_name(text: str) -> bool:
    """Tells `a lime wheel` from a remark such as `thinly sliced` or `serve at once`."""
    name = split_ingredient(text).bare_name
    is_remark = is_sentence(text) or mentions(text, VERBS) or only_describes("", name)
    is_remark |= name.endswith("ed")
    return 0 < len(stems(name)) <= _NAME_WORDS_MAX and not (
        is_remark or _PLACEMENT.match(f" {text}")
    )


def garnish_in(step: str) -> tuple[str, bool]:
    """Returns the garnish in `Strain, and garnish with a cherry`, or "", and whether the step says
    nothing else."""
    found = _IN_STEP.search(step)
    if found is None:
        return "", False
    joints = _JOINT.finditer(step, found.start(1), found.end())
    next_steps = (joint.start() for joint in joints if starts_with(step[joint.end() :], VERBS))
    end = next(next_steps, found.end())
    if placement := _PLACEMENT.search(step, found.start(1), end):
        end = placement.start()
    return step[found.start(1) : end].strip(), found.start() == 0 and not step[end:].strip(".! ")


def without_garnish(step: str) -> str:
    garnish = garnish_in(step)[0]
    return step.replace(garnish, "") if garnish else step


def without_lead_in(garnish: str) -> str:
    """Drops the `Garnish with` of a text that is shown after the label Garnish."""
    found = _IN_STEP.match(garnish)
    return garnish[found.start(1) :] if found else garnish


def is_same_garnish(garnish: str, name: str) -> bool:
    """Returns whether a garnish such as `the cherry and a straw` names this ingredient."""
    listed = stems(name)
    said = (stems(part) for part in _JOINT.split(garnish.replace(" or ", " and ")))
    return any(part and (part <= listed or listed <= part) for part in said)


def unlisted_garnish(garnish: str, lines: Sequence[str]) -> str:
    """Returns a garnish without the items that a line has already, so that none is counted twice.
    A whole `lime` in the list is not the `lime wheel` on the glass."""
    if not garnish:
        return ""
    listed = [_stems_of_line(line) for line in lines[:RECIPE_LINES_MAX]]
    parts = split_garnishes(garnish) or [garnish]
    unlisted = [part for part in parts if not any(stems(part) <= line for line in listed)]
    if unlisted == parts and not any(map(_DEFINITE.match, parts)):
        return garnish
    return "; ".join(_DEFINITE.sub("", part, count=1) for part in unlisted)


@lru_cache(maxsize=RECIPE_LINES_MAX)
def _stems_of_line(line: str) -> frozenset[str]:
    found = split_ingredient(line)
    return frozenset(
        () if is_liquid(found.bare_name) else stems(f"{found.amount} {found.bare_name}")
    )


def stems(text: str) -> set[str]:
    """Returns the words that name a food, without their plural endings."""
    words = (word for word in words_of(text) if word.isalpha() and word not in _FILLERS)
    return {re.sub(r"(?:ies|y|ves|ve|f|es|e|s)$", "", word) for word in words}
