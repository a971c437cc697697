"""Computes quantities in stock files, always as count × units per case × size.

A row's headers, name and cells all contribute to one `Packing` and must agree. `work_out` fills in
whatever is missing from the ingredient's stored units.
"""

import math
import re
from contextlib import suppress
from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.domain.inventory.ingredient_details import (
    UnitConversion,
    convert_to_base_unit,
    spelled_unit,
)
from bitebyte.domain.kernel.units import (
    MILLIONTHS,
    UNITS,
    Quantity,
    QuantityError,
    parse_millionths,
    parse_quantity,
)
from bitebyte.files.money.decimal_numbers import NotANumber, read_decimal, without_exponent
from bitebyte.files.stock.plausibility import StockBaseline
from bitebyte.files.tables.headers import UNIT_WORDS, kind_of, stored_unit, words_of
from bitebyte.measures.characters import plain_characters
from bitebyte.measures.known_measures import MEASURES, SHELF_UNITS, WHOLE, Measure
from bitebyte.measures.numbers import NumberError, read_number
from bitebyte.measures.parser import format_amount_of
from bitebyte.measures.regional_sizes import IMPERIAL_SIZES, at_bar_size
from bitebyte.measures.tokens import tokenize

_FRACTIONS: Final = str.maketrans({"¼": " 1/4", "½": " 1/2", "¾": " 3/4", "\u2044": "/"})
_TYPED: Final = re.compile(r"(?P<amount>[0-9.,][0-9.,' ]*+(?:/ ?[0-9]+)?)(?P<unit>[^0-9]*)")
_TRAILING_MINUS: Final = re.compile(r"[0-9] ?-(?: [^0-9 ]+)?$")
_TIMES: Final = re.compile(r"([1-9][0-9]{0,3}) ?[x×*] ?(?=[0-9])", re.IGNORECASE)
_SIZE_NUMBER: Final = (
    r"(?:[1-9][0-9]?[ -])?(?:1/2|[13]/4)|[1-3]/[2-8]"
    r"|(?:[1-9][0-9]?[ -]?)?(?:[¼-¾⅐-⅞]|[0-9]\u2044[0-9])"
    r"|(?:(?<![^\s(x×*/])\.)?[0-9](?:[0-9.,]|'(?=[0-9]{3})){0,8}"
)
"""Finds where a size's number begins and ends. `split_amount` parses or rejects it."""
MIXED_WHOLE_PART: Final = r"(?<!\bn[or]\. )(?<!\bn[or] )(?<!\bx )(?<=\s)[12] "
"""Matches a whole number between a name and a fraction that belongs to the fraction. Any other
may belong to the name, as in `Havana Club 3` and `Pimm's No. 1`."""
_AMBIGUOUS_WHOLE_PART: Final = re.compile(
    rf"(?<=[^(])(?!{MIXED_WHOLE_PART})([0-9]+) (?=[0-9¼½¾])", re.IGNORECASE
)
_SIZE: Final = re.compile(  # 70cl, 1/2 l, 4x6x330ml, 24/12 oz, and 20x0,5 in litres
    r"(?<![0-9.,])(?P<times>(?:[1-9][0-9]{0,2} ?[x×*/] ?){0,2}?)"
    rf"(?:(?P<size>(?:{_SIZE_NUMBER}) ?"
    r"(?:[mcd]?l|ltr?|lit(?:re|er|ro)s?|k?g|gr|(?:fl ?)?oz|lbs?|gal(?:lons?)?|pints?"
    r"|毫?升|克|公斤))(?![a-wyz])"
    r"|(?<=[x×*])(?P<litres>0[.,][0-9]{1,3})$)",
    re.IGNORECASE,
)
_PER_CASE: Final = re.compile(  # x24, case of 24, 6-pack, 4/12 ct; but `1 Kiste` is a count
    r"(?:(?<![a-z])[x×*]"
    r"|\b(?:case|crate|box|pack|tray|[ck]arton|kiste|kasten|caisse|caja)s?(?: of| de| à)?)"
    r" ?\(?([1-9][0-9]{0,2})(?![0-9.,])"
    r"|\b(?!1 (?:kiste|tray))([1-9][0-9]{0,2})(?:er)?[ -]?(?:pack|pk|kiste|tray)s?\b"
    r"|\b([1-9]|1[02])/([1-9][0-9]{0,2}) ?(?:ct|count|ea|pcs?)\b",
    re.IGNORECASE,
)
_CASK_LITRES: Final = {"sixtel": "19.5", "pin": "20.45", "firkin": "40.9", "kilderkin": "81.8"}
_KEG_LITRES: Final = {
    **_CASK_LITRES,
    **dict.fromkeys(("1/6", "⅙", "sixth"), "19.5"),
    **dict.fromkeys(("1/4", "¼", "quarter"), "29.3"),
    **dict.fromkeys(("1/2", "½", "half"), "58.7"),
}
"""As brewers state them. The fractions are of a US barrel, which is 31 gallons."""
_FRACTION_OF_BARREL: Final = r"(1/[246]|[⅙¼½]|sixth|quarter|half)(?:th)?[ -]?"
_KEG: Final = re.compile(  # Except for `bbl`, these must end a name, because `Firkin Gin` is a gin.
    rf"(?<![\w/])(?:{_FRACTION_OF_BARREL}b[br]ls?\b(?: keg\b)?"
    rf"|(?:{_FRACTION_OF_BARREL}(?:barrel|keg)|({'|'.join(_CASK_LITRES)}))s?"
    r"(?: keg| cask)?(?=\)|$| draft| draught|[ (-]{1,3}(?:abv:? )?[0-9.,]{1,5} ?%))",
    re.IGNORECASE | re.ASCII,
)
_GALLONS_AS_G: Final = re.compile(r"(?<![0-9.,])([0-9]{1,2}(?:[.,]5)?) ?g\b", re.IGNORECASE)
_BARE_FRACTION: Final = re.compile(r"(?<![\w/])1/[246](?=\)?$)")
_US_OR_IMPERIAL: Final = re.compile(
    r"(?P<system>\b(?:us|uk|imp|imperial|british) )?(?<![a-z])(?P<unit>gal(?:lon)?|pint|quart)s?\b",
    re.IGNORECASE,
)
CASE_SIZES: Final = frozenset(map(str, (3, 4, 6, 8, 10, 12, 15, 16, 18, 20, 24, 30, 36, 48)))
"""Common case sizes. A bare number among these may mean units per case."""
_FRACTION_OR_CASE: Final = re.compile(r"(?!1/2|[13]/4)[0-9]/|[0-9]+-")
"""American invoices write `2/5 l` for a case of two, and `6-1/2 gal` for a case of six."""
_THREE_DECIMALS: Final = re.compile(r"[0-9]?[.,][0-9]{3}(?![0-9.,])")
_DIGITS_MAX: Final = 30
"""More than a spreadsheet writes, as in `12.3333333333333`, which is rounded."""
_PER_CASE_MAX: Final = 1_000
_PIECE_MG_MAX: Final = 500_000
"""The weight from which a pack is not one piece: `Crisps 40 g` is one, but `Limes 1 kg` is not."""
_SINGLES: Final = frozenset({"piece", "bottle", "can", "keg", "bag", "jar", *_CASK_LITRES})
_CASES: Final = frozenset({"case", "pack", "box", "tray", "carton"})
_UNSPECIFIC: Final = frozenset({"", "piece", "unit", "units", "unite", "unites", "st"})


class AmbiguousAmount(QuantityError):
    """A well-formed amount or size can be read in two ways."""


class CasesOrBottles(AmbiguousAmount):
    """It is unclear whether an amount counts cases or the units in them."""

    def __init__(self) -> None:
        super().__init__("unit", "must say whether the amount is cases or bottles")


class StockItem(msgspec.Struct, frozen=True):
    """The fields of an ingredient that are needed to parse a stock file."""

    id: str
    name: str
    unit: str
    base_unit: str
    conversions: tuple[UnitConversion, ...] = ()
    pack_unit: str | None = None
    barcodes: tuple[str, ...] = ()
    is_counted: bool = True
    aliases: tuple[str, ...] = ()
    usual: StockBaseline = StockBaseline()
    usual_cuts: int = 0
    """How many of `unit` a whole one usually gives, for a fruit that is kept in slices."""
    is_fruit: bool = False
    is_imperial: bool = False
    """Whether a plain pint or gallon of it is the imperial one."""


class Packing(msgspec.Struct, frozen=True):
    """The unit size and units per case that a row specifies."""

    size: Quantity | None = None
    per_case: int = 0
    is_multipack: bool = False
    """Whether the size was like `6 x 70 cl`, so that an amount with no unit counts such packs."""

    def __or__(self, other: Packing) -> Packing:
        """Combines two parts of a row. Raises QuantityError if they disagree."""
        if self.size and other.size and self.size.base != other.size.base:
            raise QuantityError("size", f"is both {_text(self.size)} and {_text(other.size)}")
        if len({self.per_case, other.per_case} - {0}) > 1:
            raise QuantityError("per_case", f"is both {self.per_case} and {other.per_case}")
        is_multipack = self.is_multipack or other.is_multipack
        return Packing(self.size or other.size, self.per_case or other.per_case, is_multipack)


class QuantityBreakdown(msgspec.Struct, frozen=True):
    """A calculation: `count` × `per_case` × `size` = `quantity`. Unused factors are 0 or None."""

    count: Fraction
    unit: str
    per_case: int
    size: Quantity | None
    quantity: Quantity

    def __str__(self) -> str:
        unit = self.unit
        if self.count != 1 and unit in _SINGLES | _CASES:
            unit += "es" if unit == "box" else "s"
        factors = (f"{format_amount_of(self.count)} {unit}", self.per_case, _text(self.size))
        return " × ".join(str(factor) for factor in factors if factor)


def _text(size: Quantity | None) -> str:
    return "" if size is None else f"{size.amount} {size.unit}"


def has_trailing_minus(text: str) -> bool:
    """Detects `15,00-`, which is how accounting programs write a return. `15,-` is positive."""
    return _TRAILING_MINUS.search(plain_characters(text)) is not None


def split_amount(text: str, decimal_sign: str = "") -> tuple[Fraction, str]:
    """Splits text into a number and the unit after it. Raises QuantityError or AmbiguousNumber."""
    if has_trailing_minus(text):
        raise QuantityError("amount", "must not be negative")
    typed = _TYPED.fullmatch(plain_characters(without_exponent(text)).translate(_FRACTIONS).strip())
    number = text if typed is None else typed["amount"].strip()
    with suppress(NotANumber, NumberError):  # `parse_millionths` below gives the error message.
        if typed is not None and "/" in number:
            found = read_number(tokenize(number), 0)
            number = format_amount_of(found.value) if found else number
        elif typed is not None:
            padded = "0" + number if number[0] in ".," else number
            number = read_decimal(padded, decimal_sign=decimal_sign)
            number = format_amount_of(Fraction(number[:_DIGITS_MAX]))
    count = Fraction(parse_millionths(number), MILLIONTHS)
    return count, "" if typed is None else typed["unit"].strip(" .")


def split_multiple(text: str) -> tuple[int, str]:
    """Splits `6 x 70 cl` into 6 and `70 cl`. Without a multiplier, returns 0 and the text."""
    times = _TIMES.match(text)
    return (0, text) if times is None else (int(times[1]), text[times.end() :])


def read_size(text: str, unit: str, decimal_sign: str, *, is_imperial: bool = False) -> Packing:
    """Parses a size such as `0,7 l` or `24 x 33 cl`. A bare number is in `unit`. Raises
    QuantityError or AmbiguousNumber."""
    per_case, text = split_multiple(text)
    count, own = split_amount(text, decimal_sign)
    measure = _measure(own or unit, is_imperial=is_imperial)
    if measure is None:
        raise QuantityError("size", "must have a unit, such as `0.7 l`")
    # The decimal separator may come from other rows, which would make `1,000 ml` one millilitre.
    implausible_units = ("ml", "g") if count < 1_000 else ("l", "kg")
    if _THREE_DECIMALS.match(text) and measure.factor == 1 and measure.unit in implausible_units:
        reading = f"`{text}` would be {format_amount_of(count)} {measure.unit}"
        raise QuantityError("size", f"{reading}: write it like `1500 ml` or `1.5 l`")
    size = parse_quantity(format_amount_of(count * measure.factor), measure.unit)
    return Packing(size, per_case, is_multipack=bool(per_case))


def _with_keg_in_litres(text: str) -> str:
    """Rewrites `Lager 1/6 BBL` as `Lager 19.5 l`, unless the text also has a size as a measure."""
    text = plain_characters(text)
    if _SIZE.search(text):
        return text
    return _KEG.sub(lambda keg: f"{_KEG_LITRES[keg[keg.lastindex or 0].lower()]} l", text)


def as_keg_size(text: str) -> str:
    """Spells out what the trade shortens on a keg: `9G` is gallons, and `1/6` is of a barrel."""
    return _BARE_FRACTION.sub(r"\g<0> bbl", _GALLONS_AS_G.sub(r"\1 gal", text))


def names_keg(text: str) -> bool:
    return any(kind_of(word) in {"keg", *_CASK_LITRES} for word in words_of(text))


def is_keg_size(cell: str) -> bool:
    return _KEG.fullmatch(cell) is not None


def without_packing(text: str) -> str:
    """Removes sizes and case counts from a name: `Pils (24 x 330 ml)` becomes `Pils`."""
    rest = _PER_CASE.sub(" ", _SIZE.sub(_without_size, _with_keg_in_litres(text)))
    rest = re.sub(r"^\s+of ", "", rest)  # `2 pints of milk`
    name = " ".join(re.sub(r"\(\s*\)", "", rest).split()).strip(" ,.-()")
    return name + ")" if name.count("(") > name.count(")") else name  # `Quay (The Original)`


def _without_size(size: re.Match[str]) -> str:
    return f" {_number_of_name(size)} "


def _number_of_name(size: re.Match[str]) -> str:
    """Returns a size's first number if it may end the name instead: `Havana Club 3 1/2 l`."""
    whole = not size["times"] and _AMBIGUOUS_WHOLE_PART.match(size.string, size.start())
    return whole[1] if whole else ""


def packing_in(text: str, decimal_sign: str, *, is_imperial: bool = False) -> Packing:
    """Extracts the size and case count from a text. Raises QuantityError or AmbiguousNumber."""
    text, packing = _with_keg_in_litres(text), Packing()
    factors = [int(n) for found in _PER_CASE.findall(_SIZE.sub(" ", text)) for n in found if n]
    for found in _SIZE.finditer(text):
        if whole := _number_of_name(found):
            either = f"may or may not include the {whole} in `{found['size']}`"
            raise AmbiguousAmount("size", f"{either}: put the size in brackets")
        if _FRACTION_OR_CASE.match(found["size"] or ""):
            either = f"`{found['size']}` may be a fraction or a case"
            raise AmbiguousAmount("size", f"{either}: write it like `0.4 l` or `2 x 5 l`")
        size = found["size"] or found["litres"]
        packing |= read_size(size, "l", decimal_sign, is_imperial=is_imperial)
        factors += map(int, re.findall("[0-9]+", found["times"]))
    return Packing(packing.size, math.prod(factors) if factors else 0, bool(factors))


def read_packing(cell: str, decimal_sign: str, *, is_imperial: bool = False) -> tuple[str, Packing]:
    """Parses the unit and packing in a cell such as `bottle 70 cl`, `case of 24` or `24`. Raises
    QuantityError or AmbiguousNumber."""
    unit = without_packing(cell)
    if is_case(unit.removeprefix("1 ")):  # One case is not a case of one.
        unit = unit.removeprefix("1 ")
    if not any(map(str.isdecimal, unit)):
        return unit, packing_in(cell, decimal_sign, is_imperial=is_imperial)
    count, unit = split_amount(split_multiple(cell)[1], decimal_sign)
    if is_fixed(unit):
        return "", read_size(cell, "", decimal_sign, is_imperial=is_imperial)
    count *= split_multiple(cell)[0] or 1
    if count.denominator != 1 or not 0 < count <= _PER_CASE_MAX:
        raise QuantityError("per_case", f"must be a whole number from 1 to {_PER_CASE_MAX}")
    return "", Packing(per_case=int(count))


def require_unit_system(item: StockItem, text: str) -> None:
    """Raises QuantityError for a gallon, pint or quart that neither the text nor the ingredient's
    own units define. The imperial ones are a fifth larger."""
    for found in _US_OR_IMPERIAL.finditer(text):
        if not found["system"] and found["unit"].casefold() not in _own_units(item):
            fix = "give litres, or a unit such as `imperial gallon` or `US pint`"
            raise QuantityError("unit", f"`{found['unit']}` may be US or imperial: {fix}")


def is_fixed(unit: str) -> bool:
    """Returns whether the unit is a volume or a weight."""
    measure = _measure(unit)
    return measure is not None and UNITS[measure.unit].base_unit != "mpc"


def is_case(unit: str) -> bool:
    """Returns whether the unit holds several bottles or cans."""
    return kind_of(unit) in _CASES


def is_container(unit: str) -> bool:
    """Returns whether the unit is a container of variable size, such as a case or bottle."""
    return kind_of(unit) in (_CASES | _SINGLES) - _UNSPECIFIC


def is_unspecific(unit: str) -> bool:
    """Returns whether the unit is `each`, `pcs` or empty, which may mean a bottle or a case."""
    return kind_of(unit) in _UNSPECIFIC


def single_unit(item: StockItem) -> str:
    """Returns the ingredient's own unit for one bottle, can or keg."""
    singles = [one for one in _own_units(item) if not is_case(one) and not is_fixed(one)]
    pack = spelled_unit(item.pack_unit or "")
    singles = [pack] if pack in singles else [one for one in singles if kind_of(one) in _SINGLES]
    return singles[0] if len(singles) == 1 and item.base_unit != "mpc" else "bottle"


def work_out(item: StockItem, count: Fraction, unit: str, packing: Packing) -> QuantityBreakdown:
    """Converts `count` of `unit`, which defaults to the ingredient's pack or stock unit. Sizes in
    the row take precedence over those that the bar has stored. Raises QuantityError."""
    own, code = _own_units(item), SHELF_UNITS.get(unit.casefold(), "")
    if code in own and unit.casefold() not in own:
        unit = code
    counts_fruit = code == WHOLE or (unit and is_unspecific(unit))
    if counts_fruit and item.usual_cuts and not own and packing == Packing():
        whole = _convert(item, Fraction(item.usual_cuts), item.unit)
        total = _convert(item, count * item.usual_cuts, item.unit)
        return QuantityBreakdown(count, WHOLE, 0, whole, total)
    if is_unspecific(unit) and unit.casefold() not in own:
        unit = _counted_unit(item, count, unit, packing)
    kind, size = kind_of(unit), packing.size
    if size and item.base_unit == "mpc":
        size = None if size.base_unit == "ul" or size.base < _PIECE_MG_MAX else size
    is_bag_of_fruit = kind == "bag" and item.is_fruit and item.base_unit == "mpc"
    if is_bag_of_fruit and not size and kind not in map(kind_of, own):
        if not packing.per_case:
            raise QuantityError("unit", "must say how many are in a bag: `pack of 6`")
        unit = kind = "pack"
    stored = _holds(item, unit)
    if kind in _CASK_LITRES and not (size or stored):
        size = parse_quantity(_CASK_LITRES[kind], "l")
    size, per_case = _unit_contents(item, unit, kind, stored, size, packing.per_case)
    if is_fixed(unit):
        stored = None
    if size is None:
        quantity = _convert(item, count, unit)
        shown = quantity.unit if is_fixed(unit) and kind in UNITS else kind
        return QuantityBreakdown(
            count, shown, 0, None if stored and stored.base == 1_000 else stored, quantity
        )
    quantity = _convert(item, count * (per_case or 1) * Fraction(size.amount), size.unit)
    return QuantityBreakdown(count, kind, per_case, size, quantity)


def _unit_contents(
    item: StockItem,
    unit: str,
    kind: str,
    stored: Quantity | None,
    size: Quantity | None,
    per_case: int,
) -> tuple[Quantity | None, int]:
    """Returns the size of one container, and how many of them `unit` holds, or 0. `size` and
    `per_case` come from the row, and `stored` is the bar's size of `unit`. Raises QuantityError."""
    case = _holds(item, "case")
    size_base = size and _convert(item, Fraction(size.amount), size.unit).base
    if is_fixed(unit):
        return None, 0
    if kind in _CASES and not (per_case or stored or size):
        raise QuantityError("unit", f"must say how many are in a {kind}: `{kind} of 6`")
    if kind in _SINGLES:
        if not size and not stored and case and per_case:
            size = _share(item, case, per_case)
        if not (size or stored) and kind != "piece":
            fix = "add its size to the row, or enter the ingredient's pack"
            raise QuantityError("unit", f"must say how much a {kind} holds: {fix}")
        return size, 0
    if kind in _CASES and per_case:
        if not size or (stored and stored.base == size_base):  # The size is that of the whole case.
            size = _holds(item, single_unit(item)) or (stored and _share(item, stored, per_case))
        return size, per_case
    if not size_base:
        return size, 0
    fitting, rest = divmod(stored.base if stored else 0, size_base)
    single = _holds(item, single_unit(item))  # A case of 12 × 750 ml is not 9 × 1 l.
    is_case_of_them = kind in _CASES and (single is None or single.base == size_base)
    if rest or not fitting or (fitting > 1 and not is_case_of_them):
        raise QuantityError("per_case", f"is missing: how many {_text(size)} in one {kind}?")
    return size, fitting


def _counted_unit(item: StockItem, count: Fraction, unit: str, packing: Packing) -> str:
    """Returns the unit to assume for `each`, `pcs` or no unit. Raises CasesOrBottles."""
    pack = spelled_unit(item.pack_unit or "")
    case = _holds(item, pack) if is_case(pack) else None
    if packing.is_multipack and packing.per_case > 1:
        # 48 of `24 x 330 ml` may well mean bottles, and so may 3 if the bar buys by the bottle.
        if count >= packing.per_case or kind_of(pack) in _SINGLES:
            raise CasesOrBottles
        return "case"
    if not unit and packing == Packing():
        return pack or item.unit
    is_part_of_case = case and (packing.size is None or packing.size.base != case.base)
    is_single = unit and (packing != Packing() or item.base_unit == "mpc")
    if packing.per_case > 1 or (is_part_of_case and not is_single):
        raise CasesOrBottles
    if pack == WHOLE and item.base_unit == "mpc" and item.unit != "piece":
        return WHOLE  # A supplier's piece is the fruit, not one of its slices.
    single = single_unit(item)
    is_known = single in _own_units(item) and kind_of(single) in _SINGLES
    return "piece" if item.base_unit == "mpc" or (packing.size and not is_known) else single


def _own_units(item: StockItem) -> list[str]:
    return [spelled_unit(one.unit) for one in item.conversions]


def _holds(item: StockItem, unit: str) -> Quantity | None:
    """Returns the stored size of `unit` in the ingredient's stock unit, or None if unknown."""
    try:
        return _share(item, _convert(item, Fraction(1), unit), 1)
    except QuantityError:
        return None


def _share(item: StockItem, whole: Quantity, parts: int) -> Quantity:
    amount = Fraction(whole.base, parts * UNITS[item.unit].base_units)
    return parse_quantity(format_amount_of(amount), item.unit)


def _convert(item: StockItem, count: Fraction, unit: str) -> Quantity:
    """Converts a count, preferring the bar's own name for the unit. Raises QuantityError."""
    unit = stored_unit(unit, item.base_unit, item.conversions)
    is_weight = (kind_of(unit), item.base_unit) == ("oz", "mg")
    measure = _measure("oz weight" if is_weight else unit, is_imperial=item.is_imperial)
    if measure and unit not in _own_units(item):
        count, unit = count * measure.factor, measure.unit
    amount, kept = format_amount_of(count), item.conversions
    return convert_to_base_unit(
        amount, unit, base_unit=item.base_unit, conversions=kept, allows_zero=True
    )


def _measure(unit: str, *, is_imperial: bool = False) -> Measure | None:
    known = MEASURES.get(UNIT_WORDS.get(words_of(unit), ""))
    if not isinstance(known, Measure):
        return None
    return at_bar_size(known, IMPERIAL_SIZES) if is_imperial else known
