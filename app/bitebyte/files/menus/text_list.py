"""Completes a list of ingredients with what its other lines and its method say about it."""

import re
from collections.abc import Sequence
from typing import Final

from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.files.menus.garnish_text import garnish_in, is_same_garnish, stems
from bitebyte.files.menus.recipe_foods import is_liquid
from bitebyte.files.menus.text_sentences import toppings_in
from bitebyte.files.menus.text_words import GARNISHES, ends_with, split_line
from bitebyte.files.tables.headers import words_of
from bitebyte.measures.grammar import is_dusted
from bitebyte.measures.ingredient_text import split_ingredient

_NAME_WORDS_MAX: Final = 3
_PARTS_MAX: Final = 6
"""Larger numbers without a unit are rather millilitres than a ratio."""
_BARE_NUMBER: Final = re.compile(r"[0-9¼½¾⅓⅔.,/ ]+")
_BAR_UNIT: Final = re.compile(r"(oz|ounce|ml|cl|part)s?\b", re.IGNORECASE)
_IS_POUR: Final = re.compile(r"[0-9]*[.,][0-9]+|3/4|¾|[1-9][05]")
"""Matches the numbers that measure a lime's juice and do not count limes."""
_CITRUS: Final = frozenset({"lime", "lemon", "orange", "grapefruit", "pineapple", "cranberry"})
FORMS: Final = frozenset(stems("juice leaf sprig slice wedge cube wheel twist peel zest"))
"""The words that a step may add to a listed name: `Mint` is `6 mint leaves`."""
_ONE_PIECE: Final = re.compile(r"(?:\w+ )?(?:sugar cube|egg white|egg yolk)", re.IGNORECASE)
_RINSE: Final = re.compile(
    r"(.+?),? \(?(?:to |for (?:the )?)?rins(?:e|ing)(?: the glass)?\)?", re.IGNORECASE
)
_SIMPLE: Final = re.compile(r"\bsimple(?=$| \(|,)", re.IGNORECASE)


def completed(lines: Sequence[str], method: str, stated: Sequence[str]) -> list[str]:
    """Returns the same lines, with the amounts and units that the text gives elsewhere. `stated`
    are the lines that the method measures. A list stays as it is if the text has no amount."""
    garnish = garnish_in(method)[0]
    lines = _with_stated_amounts(lines, [line for line in stated if line not in garnish])
    measured = [at for at, line in enumerate(lines) if split_ingredient(line).amount]
    if not measured:
        return list(lines)
    named = [_SIMPLE.sub(r"\g<0> syrup", line) for line in lines]
    topped = {word for topping in toppings_in(method) for word in words_of(topping)}
    return [
        line if at in measured else _with_amount(line, garnish, topped, is_last=at > measured[0])
        for at, line in enumerate(_with_units(named))
    ]


def _with_stated_amounts(lines: Sequence[str], stated: Sequence[str]) -> list[str]:
    """A line takes its amount from a step only if neither could mean any other."""
    result = list(lines)
    names = [stems(split_ingredient(line).bare_name) for line in lines[:RECIPE_LINES_MAX]]
    amounts: dict[int, list[str]] = {}
    for line in stated[:RECIPE_LINES_MAX]:
        said = stems(split_ingredient(line).bare_name)
        same = [at for at, name in enumerate(names) if said and name == said] or [
            at for at, name in enumerate(names) if said and said - FORMS <= name and said & name
        ]
        for at in same:
            amounts.setdefault(at, []).extend([line] * len(same))
    for at, (line, *others) in amounts.items():
        listed, found = split_ingredient(lines[at]), split_ingredient(line)
        if not (others or listed.amount or listed.is_optional or line.endswith("to top")):
            is_fuller = not stems(found.bare_name) <= names[at]
            name = found.bare_name if is_fuller else listed.bare_name
            result[at] = f"{found.amount} {name}{listed.full_name.removeprefix(listed.bare_name)}"
    return result


def _with_amount(line: str, garnish: str, topped: set[str], *, is_last: bool) -> str:
    name = split_ingredient(line).bare_name
    if rinsed := _RINSE.fullmatch(line):
        return f"1 rinse {rinsed[1]}"
    if _ONE_PIECE.fullmatch(name):
        return f"1 {line}"
    if is_dusted(words_of(name)) and not is_same_garnish(garnish, name) and "rim" not in line:
        return f"sprinkle {line}"
    if is_liquid(name):
        is_topped = not topped.isdisjoint(set(words_of(name)) - {"water", "juice", "of"})
        return f"{line}, to top" if is_topped else line
    is_garnish = (is_last and ends_with(name, GARNISHES)) or is_same_garnish(garnish, name)
    return f"{line}, for garnish" if is_garnish else line


def _with_units(lines: Sequence[str]) -> list[str]:
    """Reads a bartender's `2 oz gin, .75 lime, .75 simple`. Without any unit, these are parts."""
    found = [split_line(line) for line in lines]
    bare = [at for at, line in enumerate(found) if _BARE_NUMBER.fullmatch(line.amount)]
    bare = [at for at in bare if lines[at].startswith(found[at].amount)]
    units = {unit[1].lower() for line in found if (unit := _BAR_UNIT.search(line.amount))}
    # Beside `2 oz rum`, `1 ginger beer` is a bottle, unless other numbers are clearly pours.
    liquids = [at for at in bare if is_liquid(found[at].bare_name)]
    has_pours = not units or any(_IS_POUR.fullmatch(found[at].amount) for at in bare)
    poured = [at for at in liquids if has_pours or found[at].amount in {"¼", "½", "1/4", "1/2"}]
    poured = [at for at in poured if len(found[at].bare_name.split()) <= _NAME_WORDS_MAX]
    juiced = [
        at
        for at in bare
        if fold(found[at].bare_name) in _CITRUS and (poured or found[at].amount.endswith("75"))
        if _IS_POUR.fullmatch(found[at].amount)
    ]
    sizes = {int(re.split(r"\D", found[at].amount)[0] or 0) > _PARTS_MAX for at in poured + juiced}
    unit = next(iter(units), "parts" if len(poured) > 1 else "")
    if len(units) > 1 or not unit or sizes != {unit == "ml"}:
        return list(lines)
    result = list(lines)
    for at in poured:
        result[at] = f"{found[at].amount} {unit}{lines[at].removeprefix(found[at].amount)}"
    for at in juiced:
        result[at] = f"{found[at].amount} {unit} {fold(found[at].bare_name)} juice"
    return result


def repeats(lines: Sequence[str]) -> set[int]:
    """Returns the positions of lines that the list has already: all of it again in other units, a
    name without an amount that is also measured, or the same line again."""
    found = [split_ingredient(line) for line in lines]
    names, half = [fold(line.bare_name) for line in found], len(lines) // 2
    if half > 1 and names[:half] == names[half:] and found[0].amount:
        return set(range(half, len(lines)))
    measured = {name for name, line in zip(names, found, strict=True) if line.amount}
    first = {(x.amount, names[at]): at for at, x in reversed(list(enumerate(found)))}
    again = {at for at, x in enumerate(found) if first[x.amount, names[at]] != at}
    return again | {at for at, x in enumerate(found) if not x.amount and names[at] in measured}
