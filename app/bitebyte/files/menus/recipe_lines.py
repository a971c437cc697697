"""Parses the amounts of recipe lines, and holds the options for reading a menu file.

A plain amount and unit (`45`, `ml`) are used directly. Anything else (`1 1/2`, `oz`, or `Juice of
1/2` with no unit) is joined into one text and parsed by `measures`.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Final

import msgspec

from bitebyte.domain.inventory.ingredient_details import IngredientUnits
from bitebyte.domain.kernel.units import (
    Quantity,
    QuantityError,
    parse_quantity,
)
from bitebyte.domain.menu.choices import Groups
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.files.menus.counted_amounts import (
    as_eggs_or_fruit,
    as_squeezed,
)
from bitebyte.files.menus.remarks import UnlistedFoods, no_foods
from bitebyte.files.menus.shelf import Shelf
from bitebyte.files.money.decimal_numbers import AmbiguousNumber
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.headers import phrases, words_of
from bitebyte.files.tables.typed_cells import without_grouping
from bitebyte.files.text.code_pages import CodePage
from bitebyte.files.text.printable import printable
from bitebyte.measures.draft_line import typed_text
from bitebyte.measures.known_measures import SHELF_UNITS
from bitebyte.measures.numbers import starts_number
from bitebyte.measures.parser import Reading, read_measure
from bitebyte.measures.term import MeasureRefused
from bitebyte.measures.tokens import tokenize
from bitebyte.vocabulary import word_list

_COUNT_AND_UNIT: Final = re.compile(r"(?P<count>[0-9.,/ ¼½¾]++)(?P<unit>.+)")
TYPED_LENGTH_MAX: Final = 80
"""The most characters of an amount's original text that are kept for display."""

_ICE: Final = phrases(word_list("cells", "ice"))
_NEVER_STOCKED: Final = _ICE | phrases(word_list("cells", "water"))


class CurrentMenu(msgspec.Struct, frozen=True, gc=False):
    """The menu that a file is imported into. The mappings are keyed by folded product name."""

    products: Mapping[str, ImportProduct] = {}
    """They supply the values that the file leaves out."""
    methods: Mapping[str, str] = {}
    choices: Mapping[str, Groups] = {}
    """The option groups, with ingredients by name."""
    choice_digests: Mapping[str, str] = {}
    """The digests of the option groups as they are stored."""
    is_party: bool = False
    """Whether a drink without a price is on sale, instead of hidden until it gets one."""
    unlisted_foods: UnlistedFoods = no_foods


class ReadOptions(msgspec.Struct, frozen=True, gc=False):
    """The bar that a menu file is read for, and the upload's parameters."""

    shelf: Shelf = Shelf()
    menu: CurrentMenu = CurrentMenu()
    file_name: str = ""
    """The name of the uploaded file, if the client sent it."""
    encoding: CodePage | None = None
    """The encoding that the user specified, or None to detect it."""
    code_page: str = "cp1252"
    """The usual codec in the bar's region, preferred when detection is ambiguous."""
    stated: MappingOverrides = MappingOverrides()
    """The user's column mapping for a table."""
    leaves_out_faulty: bool = False
    """Whether to skip a product that has errors instead of blocking the whole import."""
    confirmed: frozenset[str] = frozenset()
    """The folded names of drinks to import despite incomplete recipes; `*` means all."""


NO_OPTIONS: Final = ReadOptions()


class LineReading(msgspec.Struct, frozen=True, gc=False):
    """The result of parsing one recipe line."""

    row: int
    product: str
    ingredient: str
    typed: str
    """The amount and unit as written in the file."""
    quantity: Quantity | None
    """None if the line was rejected; see `reason`."""
    is_optional: bool
    notes: tuple[str, ...] = ()
    reason: str = ""


def read_amount(
    amount: str,
    unit: str,
    ingredient: str,
    sizes: Mapping[str, Quantity],
    kept: IngredientUnits | None = None,
) -> Reading:
    """Parses a recipe line's amount. The ingredient's own conversions in `kept` take precedence
    over standard measures. Raises MeasureRefused."""
    with suppress(AmbiguousNumber):  # Resolving this takes the rest of the table.
        amount = without_grouping(amount)
    if kept is None:
        return _read_amount(amount, unit, ingredient, sizes)
    quantity = kept.convert(amount, unit) or _in_own_unit(typed_text(amount, unit), kept)
    if quantity is not None:
        return Reading(quantity)
    reading = _read_amount(amount, unit, ingredient, {**sizes, **kept.sizes()})
    is_fluid = reading.quantity.unit == "oz" and "fl" in typed_text(amount, unit).casefold()
    quantity = kept.convert(reading.quantity.amount, "fl oz" if is_fluid else reading.quantity.unit)
    if quantity is None:
        return as_eggs_or_fruit(reading, ingredient, kept) or reading
    quantity = as_squeezed(quantity, typed_text(amount, unit), ingredient, kept)
    return msgspec.structs.replace(reading, quantity=quantity)


def _in_own_unit(text: str, kept: IngredientUnits) -> Quantity | None:
    """Converts `2 Limetten` or `1/2 egg` if the ingredient has that unit."""
    found = _COUNT_AND_UNIT.fullmatch(text)
    unit = found and SHELF_UNITS.get(found["unit"].casefold())
    if not found or not unit:
        return None
    try:
        count = read_measure(f"{found['count']} piece").quantity.amount
    except MeasureRefused:
        return None
    return kept.convert(count, unit)


def _read_amount(amount: str, unit: str, ingredient: str, sizes: Mapping[str, Quantity]) -> Reading:
    try:
        return Reading(parse_quantity(amount, unit))
    except QuantityError as error:
        column = error.field if unit.strip() else "amount"
    try:
        if amount.strip() and unit.strip() and not any(map(starts_number, tokenize(amount))):
            # Otherwise any text next to `dash` would be one dash.
            column = "amount"
            read_measure(amount, ingredient=ingredient, sizes=sizes)
        return read_measure(typed_text(amount, unit), ingredient=ingredient, sizes=sizes)
    except MeasureRefused as refused:
        quoted = printable(typed_text(amount, unit)[:TYPED_LENGTH_MAX])
        reason = f"`{quoted}`: {refused}" if quoted else str(refused)
        raise MeasureRefused(reason, unsized=refused.unsized, column=column) from None


def is_never_stocked(ingredient: str) -> bool:
    """Returns whether this is ice or water, which a complete recipe may list with no amount."""
    return words_of(ingredient) in _NEVER_STOCKED


def is_ice(ingredient: str) -> bool:
    return words_of(ingredient) in _ICE
