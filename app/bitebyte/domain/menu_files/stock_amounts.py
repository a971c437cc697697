"""How much of an ingredient a cell says: `2,5`, `2 1/2 bottles`, `3 Kisten` of `24 x 0,33 l`."""

import re
from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.domain.goods.ingredient_details import UnitConversion, convert_kept, spelled_unit
from bitebyte.domain.measures.numbers import NumberError, read_number
from bitebyte.domain.measures.reading import format_amount_of
from bitebyte.domain.measures.table import MEASURES, Measure
from bitebyte.domain.measures.text import tokenize
from bitebyte.domain.measures.units import (
    MILLIONTHS,
    UNITS,
    Quantity,
    QuantityError,
    parse_millionths,
    parse_quantity,
)
from bitebyte.domain.menu_files.headers import CONTAINERS, UNIT_WORDS, words_of
from bitebyte.domain.money.typed_numbers import (
    NotANumber,
    plain_characters,
    read_decimal,
    without_exponent,
)

_TYPED: Final = re.compile(r"(?P<amount>[0-9.,][0-9.,' ]*+(?:/ ?[0-9]+)?)(?P<unit>[^0-9]*)")
_TIMES: Final = re.compile(r"([0-9]{1,4}) ?[x×*] ?(?=[0-9])", re.IGNORECASE)
_SINGLES: Final = frozenset({"", "piece", "bottle", "can", "keg"})
"""What a size is the size of."""


class StockItem(msgspec.Struct, frozen=True):
    """An ingredient, as far as a file about stock needs it."""

    id: str
    name: str
    unit: str
    base_unit: str
    conversions: tuple[UnitConversion, ...] = ()
    pack_unit: str | None = None
    barcodes: tuple[str, ...] = ()
    is_counted: bool = True


class Packing(msgspec.Struct, frozen=True):
    """What a row says of the things that it counts."""

    size: Quantity | None = None
    per_case: int = 0
    is_multipack: bool = False
    """Whether the size was `6 x 70 cl`, so that an amount without a unit counts such packs."""


def split_amount(text: str, decimal_sign: str = "") -> tuple[Fraction, str]:
    """The number and the unit behind it. Raises QuantityError and AmbiguousNumber."""
    typed = _TYPED.fullmatch(plain_characters(without_exponent(text)).replace("½", " 1/2").strip())
    number = text if typed is None else typed["amount"].strip()
    try:
        if typed is not None and "/" in number:
            found = read_number(tokenize(number), 0)
            number = format_amount_of(found.value) if found else number
        elif typed is not None:
            number = read_decimal("0" * (number[0] in ".,") + number, decimal_sign=decimal_sign)
    except (NotANumber, NumberError):
        pass  # `parse_millionths` says what is allowed
    count = Fraction(parse_millionths(number), MILLIONTHS)
    return count, "" if typed is None else typed["unit"].strip(" .")


def split_multiple(text: str) -> tuple[int, str]:
    """`6 x 70 cl` as 6 and `70 cl`; 0 and the text if it is no multiple."""
    times = _TIMES.match(text)
    return (0, text) if times is None else (int(times[1]), text[times.end() :])


def read_size(text: str, unit: str, decimal_sign: str) -> Packing:
    """`0,7 l` or `24 x 33 cl`; `unit` is for a bare number. Raises QuantityError and
    AmbiguousNumber."""
    per_case, text = split_multiple(text)
    count, own = split_amount(text, decimal_sign)
    measure = _measure(own or unit)
    if measure is None:
        raise QuantityError("size", "must have a unit, such as `0.7 l`")
    size = parse_quantity(format_amount_of(count * measure.factor), measure.unit)
    return Packing(size, per_case, is_multipack=bool(per_case))


def kind_of(unit: str) -> str:
    """One name for a unit in any language: `Flaschen` and `btl` are `bottle`."""
    words = words_of(unit)
    known = None if words in CONTAINERS else MEASURES.get(UNIT_WORDS.get(words, ""))
    if known is None or (not isinstance(known, Measure) and known.name == "package"):
        return CONTAINERS.get(words, " ".join(words))
    if isinstance(known, Measure):
        return known.unit if known.factor == 1 else " ".join(words)
    return known.name


def is_fixed(unit: str) -> bool:
    """Whether it is a volume or a weight."""
    measure = _measure(unit)
    return measure is not None and UNITS[measure.unit].base_unit != "mpc"


def quantity_of(item: StockItem, count: Fraction, unit: str, packing: Packing) -> Quantity:
    """So many of that unit; without one, of the ingredient's pack or else its own unit. What the
    row says of sizes goes before what the bar has stored. Raises QuantityError."""
    kind = kind_of(unit)
    if packing.per_case > 1 and not unit and not packing.is_multipack:
        raise QuantityError("unit", "must say whether the amount is cases or bottles")
    if packing.per_case and (not unit or (kind not in _SINGLES and not is_fixed(unit))):
        count, unit, kind = count * packing.per_case, "", ""
    size = packing.size
    if size is not None and kind in _SINGLES and item.base_unit != "mpc":
        count, unit = count * Fraction(size.amount), size.unit
    elif not unit:
        unit = "piece" if packing != Packing() and item.base_unit == "mpc" else ""
        unit = unit or spelled_unit(item.pack_unit or item.unit)
    else:
        count, unit = _as_kept(item, count, unit, kind)
    return convert_kept(
        format_amount_of(count),
        unit,
        base_unit=item.base_unit,
        conversions=item.conversions,
        allows_zero=True,
    )


def _as_kept(item: StockItem, count: Fraction, unit: str, kind: str) -> tuple[Fraction, str]:
    """In the bar's own word for that unit."""
    own = {spelled_unit(one.unit) for one in item.conversions}
    if unit.casefold() in own:
        return count, unit
    same = [one for one in own if kind_of(one) == kind]
    if len(same) == 1:
        return count, same[0]
    if item.base_unit == "mpc" and kind in {"bottle", "can"}:
        return count, "piece"
    if kind == "piece" and item.base_unit != "mpc" and len(own) == 1:
        (only,) = own
        if kind_of(only) in _SINGLES:
            return count, only
    measure = _measure(unit)
    return (count, unit) if measure is None else (count * measure.factor, measure.unit)


def _measure(unit: str) -> Measure | None:
    known = MEASURES.get(UNIT_WORDS.get(words_of(unit), ""))
    return known if isinstance(known, Measure) else None
