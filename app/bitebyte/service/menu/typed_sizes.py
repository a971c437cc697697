"""Parses the sizes that an owner types, and finds the group that could become a drink's sizes."""

from collections.abc import Iterator
from fractions import Fraction
from typing import Annotated, Final

import msgspec

from bitebyte.classics.spirit_line import spirit_line
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.choices import MEASURES_LEVEL, ChoiceGroup, Groups, Measured, Option
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.product_commands import recipe_of
from bitebyte.domain.menu.size_measures import measure_of, with_completed_sizes
from bitebyte.domain.menu.sizes import (
    Size,
    Sizes,
    amount_fault,
    as_sizes,
    is_pick_one,
    only_changes_amount,
    size_group,
)
from bitebyte.domain.menu.variants import Recipe, recipe_with, serving_base
from bitebyte.files.menus.choices_text import read_measured, read_size_amount
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.measures.regional_sizes import regional_sizes
from bitebyte.read_models.servings import sum_minor
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.menu.recipe_reader import ReadLine

_GROUP_NAMES: Final = frozenset(
    map(fold, ("Size", "Sizes", "Größe", "Tamaño", "Taille", "份量", "规格"))
)


class TypedSize(msgspec.Struct, frozen=True):
    """A size as typed. Without a unit, the amount is free text, such as `1/2 pint`."""

    name: str
    price: int | str | None
    amount: str = ""
    unit: str = ""
    is_default: bool = False
    previous_name: str = ""


class TypedSizes(msgspec.Struct, frozen=True):
    name: str
    options: tuple[TypedSize, ...]
    measures: Annotated[str, Since(MEASURES_LEVEL)] = ""


class SizeReading(msgspec.Struct, frozen=True):
    """The preview of one size. A field is None or empty if it cannot be worked out yet."""

    price_minor: int | None = None
    cost_minor: int | None = None
    pours: tuple[tuple[str, RecipeLine], ...] = ()
    """The scaled lines, each with its ingredient's name."""
    errors: tuple[FieldError, ...] = ()
    net_price_minor: int | None = None
    amount: Quantity | None = None
    measures: Measured | None = None
    measurable: tuple[tuple[str, Measured], ...] = ()
    """The lines that the amount could measure, each with its ingredient's name."""


def read_sizes(typed: TypedSizes, bar: Bar) -> Sizes:
    """Parses the sizes. The first is the default unless one says so. Raises Denied
    `validation_failed`."""
    sizes = [_read_size(size, number, bar) for number, size in enumerate(typed.options)]
    if sizes and not any(size.is_default for size in sizes):
        sizes[0] = msgspec.structs.replace(sizes[0], is_default=True)
    return Sizes(typed.name, tuple(sizes), _read_measured(typed, bar))


def _read_measured(typed: TypedSizes, bar: Bar) -> Measured | None:
    try:
        return read_measured("/sizes/measures", typed.measures, regional_sizes(bar.timezone))
    except DetailsError as error:
        raise _invalid(error.field, str(error)) from None


def default_price(sizes: Sizes | None) -> int | None:
    """Returns the price that a new drink with these sizes gets, unless the request has its own."""
    return next((x.price_minor for x in (sizes.options if sizes else ()) if x.is_default), None)


def _read_size(typed: TypedSize, number: int, bar: Bar) -> Size:
    pointer = f"/sizes/options/{number}"
    if typed.price is None:
        raise _invalid(f"{pointer}/price", "is missing")
    price_minor = read_price(typed.price, bar.currency, f"{pointer}/price")
    measures = regional_sizes(bar.timezone)
    try:
        amount = read_size_amount(f"{pointer}/amount", typed.amount, typed.unit, measures)
    except DetailsError as error:
        raise _invalid(error.field, str(error)) from None
    return Size(typed.name, price_minor, typed.is_default, amount, typed.previous_name)


def _invalid(pointer: str, message: str) -> Denied:
    errors = (FieldError(pointer, message),)
    return Denied("validation_failed", "A size is not valid.", errors=errors)


def preview_sizes(
    typed: TypedSizes, bar: Bar, lines: tuple[ReadLine, ...], groups: Groups, *, had_recipe: bool
) -> Iterator[SizeReading]:
    """Yields what each size would pour and cost with these lines. `groups` are the saved ones."""
    read = [(one, one.line) for one in lines if one.line is not None]
    recipe = recipe_of(tuple(line for _, line in read))
    names = {line.ingredient_id: one.name for one, line in read}
    unit_costs: dict[str, Fraction | None] = {
        line.ingredient_id: one.cost and one.cost / line.quantity_base for one, line in read
    }
    options, errors = _previewed_options(typed, bar, groups)
    group = ChoiceGroup(typed.name, 1, 1, options, is_size=True)
    spirit = spirit_line(recipe, [one.name for one, _ in read])
    (group,) = with_completed_sizes(recipe, (group,), groups if had_recipe else (), spirit)
    for number, option in enumerate(group.options):
        if number in errors:
            yield SizeReading(errors=errors[number])
            continue
        price_minor = None if typed.options[number].price is None else option.price_minor
        lines_of = tuple((names[x.ingredient_id], x) for x in _measurable(recipe, option))
        reading = SizeReading(
            price_minor, amount=option.amount, measures=option.measures, measurable=lines_of
        )
        if fault := amount_fault(recipe, option):
            error = FieldError(f"/sizes/options/{number}/amount", fault)
            yield msgspec.structs.replace(reading, errors=(error,))
            continue
        poured = recipe_with(recipe, [option]) or ()
        if (
            not poured
            or len(read) < len(lines)
            or any(x.ingredient_id not in names for x in poured)
        ):
            yield reading
            continue
        costs = ((cost := unit_costs[x.ingredient_id]) and cost * x.quantity_base for x in poured)
        pours = tuple((names[x.ingredient_id], x) for x in poured if not x.is_garnish)
        yield msgspec.structs.replace(reading, cost_minor=sum_minor(costs), pours=pours)


def _previewed_options(
    typed: TypedSizes, bar: Bar, groups: Groups
) -> tuple[tuple[Option, ...], dict[int, tuple[FieldError, ...]]]:
    """Returns the sizes with their full prices, and the errors by position."""
    saved = {
        fold(option.name): option.changes
        for group in groups
        if fold(group.name) == fold(typed.name)
        for option in group.options
    }
    options, errors = list[Option](), dict[int, tuple[FieldError, ...]]()
    default = next((one for one in typed.options if one.is_default), None)
    for number, one in enumerate(typed.options):
        try:
            size = _read_size(msgspec.structs.replace(one, price=one.price or 0), number, bar)
            measures = _read_measured(typed, bar)
        except Denied as refusal:
            size, measures, errors[number] = Size(one.name, 0), None, refusal.errors
        changes = saved.get(fold(size.previous_name or size.name), ())
        if size.amount:
            changes = tuple(change for change in changes if not only_changes_amount(change))
        is_default = one is (default or typed.options[0])
        options.append(
            Option(size.name, size.price_minor, is_default, changes, size.amount, measures)
        )
    return tuple(options), errors


def _measurable(recipe: Recipe, option: Option) -> Iterator[Measured]:
    for line in recipe:
        if option.amount and serving_base((line,), option.amount.base_unit):
            yield measure_of(recipe, line, option.amount.base_unit)


def suggested_sizes(product: Product, groups: Groups) -> ChoiceGroup | None:
    """Returns a pick-one group that is called Size or only changes amounts, converted to sizes."""
    if size_group(groups):
        return None
    pick_one = list(filter(is_pick_one, groups))
    named = (group for group in pick_one if fold(group.name) in _GROUP_NAMES)
    group = next(named, None) or next(filter(_only_changes_amounts, pick_one), None)
    return group and as_sizes(product.recipe, groups, group)


def _only_changes_amounts(group: ChoiceGroup) -> bool:
    changes = [change for option in group.options for change in option.changes]
    return bool(changes) and all(map(only_changes_amount, changes))
