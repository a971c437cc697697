"""Amounts in pieces that need the ingredient to be understood: an egg, or a wedge of a fruit."""

import re
from collections.abc import Mapping
from contextlib import suppress
from fractions import Fraction
from itertools import takewhile
from typing import Final

import msgspec

from bitebyte.domain.inventory.fruit import CITRUS_CUTS, juice_in_piece
from bitebyte.domain.inventory.ingredient_details import (
    IngredientUnits,
    UnitConversion,
    parse_conversion,
)
from bitebyte.domain.kernel.units import UNITS, Quantity, QuantityError, parse_quantity
from bitebyte.files.tables.headers import UNIT_WORDS, kind_of, phrases, words_of
from bitebyte.measures.known_measures import MEASURES, OWN_UNITS, WHOLE, WHOLE_WORDS, juice_ml
from bitebyte.measures.parser import Reading, format_amount_of, read_measure
from bitebyte.measures.term import MeasureRefused
from bitebyte.measures.words import DESCRIPTIONS, JUICE

_CUT_SHARE: Final = Fraction(1, CITRUS_CUTS["wedge"])
_CUTS: Final = {
    cut: parse_conversion(str(count), cut, "1", "piece", base_unit="mpc")
    for cut, count in CITRUS_CUTS.items()
}
_CITRUS: Final = phrases(
    "orange, oranges, orangen, naranja, naranjas, 橙, 橙子, grapefruit, grapefruits, pomelo,"
    " pomelos, pamplemousse, pamplemousses, 西柚"
) | {words_of(name) for name, unit in OWN_UNITS.items() if unit != "egg"}
_WHOLE: Final = frozenset(map(words_of, WHOLE_WORDS))
_PARTS: Final = UNIT_WORDS.keys() - phrases("each, ea, unidad, unidades, 个, 根")
"""The measures that may be less than a fruit. `2 pieces cucumber` are not two cucumbers."""
_LIKE_CUTS: Final = {"chunk": ("cube", "wedge", "slice"), "spear": ("wedge", "slice")}
"""Cuts that are no unit, and the units that are nearest in size."""
_CUT_REMARK: Final = re.compile(r"\(((?:wedge|slice|wheel|twist|peel)s?)\)|\b(zest)", re.IGNORECASE)


def is_whole_fruit(ingredient: str) -> bool:
    """A wedge can be cut from `Fresh limes`, but not from `Lime juice` or `Slice of lime`."""
    words = tuple(word for word in words_of(ingredient) if word not in DESCRIPTIONS)
    for at, word in enumerate(words):
        if words[at:] in _CITRUS:
            return True
        if word in JUICE or word in MEASURES:
            break
    return False


def with_cuts(
    ingredient: str, unit: str, own: tuple[UnitConversion, ...] = ()
) -> tuple[UnitConversion, ...]:
    """Returns the conversions of an ingredient that is stocked in `unit`. A fruit that is counted
    whole gives eight wedges, slices or twists, unless the bar's `own` conversions say otherwise."""
    if unit != "piece" or not is_whole_fruit(ingredient):
        return own
    return tuple((_CUTS | {conversion.unit: conversion for conversion in own}).values())


def with_yields(
    ingredient: str, unit: str, own: tuple[UnitConversion, ...] = ()
) -> tuple[UnitConversion, ...]:
    """Like `with_cuts`, with the juice too. A new fruit lacks it: `30 ml lime` is a liquid."""
    juice = juice_conversions(ingredient) if unit == "piece" and not juice_in_piece(own) else None
    return with_cuts(ingredient, unit, (*own, *(juice or ())))


def juice_conversions(ingredient: str) -> tuple[UnitConversion, ...] | None:
    """Returns the conversion that takes juice out of whole citrus fruit, if this is one."""
    name = " ".join(word for word in ingredient.casefold().split() if word not in DESCRIPTIONS)
    if (ml := juice_ml(name) or juice_ml(name.removesuffix("s"))) is None:
        return None
    return (parse_conversion(str(ml), "ml", "1", "piece", base_unit="mpc"),)


def as_eggs_or_fruit(reading: Reading, ingredient: str, kept: IngredientUnits) -> Reading | None:
    """Converts pieces of an ingredient that is stocked by volume but has the size of one egg or
    citrus fruit. Returns None for any other amount or ingredient."""
    typed = reading.quantity
    item = next((one.unit for one in kept.conversions if one.unit in OWN_UNITS.values()), None)
    if item is None or typed.base_unit != "mpc" or kept.base_unit == "mpc":
        return None
    count, notes = typed.amount, reading.notes
    if typed.unit in _CUTS and is_whole_fruit(ingredient):
        count = format_amount_of(Fraction(count) * _CUT_SHARE)
        notes = (*notes, f"one {typed.unit} is taken as {_CUT_SHARE} {item}")
    elif typed.unit != "piece":
        return None
    quantity = kept.convert(count, item)
    return quantity and msgspec.structs.replace(reading, quantity=quantity, notes=notes)


def counts_whole(quantity: Quantity, wording: str, *, is_garnish: bool) -> bool:
    """Returns whether a line's pieces are whole ones: `1 whole` or `½ cucumber`, but not `3
    cucumber slices`. A garnish must say so, because one without an amount is read as 1."""
    words = words_of(wording)
    said = {words[at : at + length] for at in range(len(words)) for length in (1, 2)}
    is_bare = not is_garnish and said.isdisjoint(_PARTS)
    return quantity.unit == "piece" and (is_bare or not said.isdisjoint(_WHOLE))


def with_cut(ingredient: str, text: str) -> str:
    """Restores a remark in the line's `text` that says which part of a fruit is used."""
    remark = _CUT_REMARK.search(text)
    if remark is None or remark[0] in ingredient:
        return ingredient
    return f"{ingredient} ({remark[1] or remark[2]})"


def as_named_cut(
    reading: Reading, wording: str, name: str, kept: IngredientUnits | None, *, is_garnish: bool
) -> Reading:
    """Reads the pieces in `2 lime wedges` as that cut of the ingredient `name`, if the cut has a
    size. A garnish that is only named is one slice."""
    typed = reading.quantity
    if kept is None or kept.base_unit != "mpc" or typed.unit != "piece":
        return reading
    words = list(takewhile(lambda word: word not in {"cut", "in", "into"}, words_of(wording)))
    if "piece" in words or any((word,) in _WHOLE for word in words):
        return reading
    # `4 quarters lime` has been read as one lime already, unlike `4 lime quarters`.
    is_quartered = words[-1:] == ["quarters"] and "quarters" not in words_of(name)
    words = [word for word in words if word not in words_of(name)]
    cuts = [cut for word in words for cut in _LIKE_CUTS.get(word.rstrip("s"), (kind_of(word),))]
    if is_garnish and typed.amount == "1" and not set(cuts) & UNITS.keys():
        cuts.append("slice")
    sized = {size.unit for size in kept.conversions} & {*_CUTS, "cube"}
    quantity = next((kept.convert(typed.amount, cut) for cut in cuts if cut in sized), None)
    if sized and is_quartered:
        quantity = kept.convert(format_amount_of(Fraction(typed.amount) / 4), "piece")
    return msgspec.structs.replace(reading, quantity=quantity or typed)


def as_squeezed(quantity: Quantity, text: str, fruit: str, kept: IngredientUnits) -> Quantity:
    """States `juice of 1` as a volume if that takes the same stock, so that it dilutes a drink."""
    if quantity.unit == "piece" and not JUICE.isdisjoint(words_of(text)):
        with suppress(MeasureRefused, QuantityError):
            juice = kept.convert(as_fruit_or_juice(quantity, fruit).amount, "ml")
            return juice if juice and juice.base == quantity.base else quantity
    return quantity


def in_cuts(
    reading: Reading, unit: str, kept: IngredientUnits | None, usual_cuts: Mapping[str, int]
) -> Reading:
    """Converts whole fruit to the slices or wedges (`unit`) in which it is stocked, by the bar's
    own size or else the usual one. Any other ingredient's amount is returned unchanged."""
    is_sized = kept and any(size.unit in {unit, "piece"} for size in kept.conversions)
    if unit == "piece" or UNITS[unit].base_unit != "mpc" or is_sized:
        return reading
    own = kept and kept.convert("1", WHOLE)
    cuts = Fraction(own.base, UNITS[unit].base_units) if own else Fraction(usual_cuts.get(unit, 0))
    try:
        quantity = parse_quantity(format_amount_of(Fraction(reading.quantity.amount) * cuts), unit)
    except QuantityError:  # No usable size is known, which `whole_piece_notes` reports.
        return reading
    note = f"one {WHOLE} is taken as {format_amount_of(cuts)} {unit}"
    return msgspec.structs.replace(reading, quantity=quantity, notes=(*reading.notes, note))


def as_part_of_fruit(
    quantity: Quantity, unit: str, usual_cuts: Mapping[str, int]
) -> Quantity | None:
    """Converts a cut that would otherwise use up a whole fruit, which is stocked in `unit`. Returns
    None if the cut has no usual size either. Any other amount is returned unchanged."""
    is_cut = quantity.base_unit == "mpc" and quantity.unit != "piece"
    if not (usual_cuts and unit == "piece" and is_cut) or quantity.base != _plain_base(quantity):
        return quantity
    if per_fruit := usual_cuts.get(quantity.unit):
        with suppress(QuantityError):
            return parse_quantity(format_amount_of(Fraction(quantity.amount) / per_fruit), unit)
    return None


def as_fruit_or_juice(quantity: Quantity, fruit: str) -> Quantity:
    """Converts pieces of a fruit to its usual juice, or back. Raises MeasureRefused."""
    ml = Fraction(read_measure("juice of 1", ingredient=f"{fruit} juice").quantity.base, 1_000)
    factor, unit = (1 / ml, "piece") if quantity.base_unit == "ul" else (ml, "ml")
    return parse_quantity(format_amount_of(quantity.base * factor / 1_000), unit)


def whole_piece_notes(
    quantity: Quantity, ingredient: str, unit: str, where: str
) -> tuple[str, ...]:
    """Says how much a wedge or the like uses of an ingredient that is stocked in `unit`."""
    if quantity.unit in _CUTS and quantity.base / _CUT_SHARE == _plain_base(quantity):
        return (f"one {quantity.unit} is taken as {_CUT_SHARE} {unit}",)
    if (
        quantity.base_unit == "mpc"
        and quantity.base == _plain_base(quantity)
        and quantity.unit != unit
        and "piece" in (unit, quantity.unit)
    ):
        return (
            f"one {quantity.unit} counts as one {unit}, in which {ingredient!r} is counted"
            f" {where}: write a part, such as 0.125, if that is meant",
        )
    return ()


def _plain_base(quantity: Quantity) -> int | None:
    """Returns the amount in base units, ignoring the ingredient's own conversions."""
    try:
        return parse_quantity(quantity.amount, quantity.unit).base
    except QuantityError:
        return None
