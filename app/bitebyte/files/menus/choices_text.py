"""Parses and serialises option groups and ingredient contents, for menu files and the API."""

import re
from collections.abc import Callable, Mapping
from typing import Annotated, Any

import msgspec

from bitebyte.domain.inventory.batch_contents import AnyContents, BatchContents
from bitebyte.domain.inventory.ingredient_details import IngredientUnits
from bitebyte.domain.kernel.currencies import format_price
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX, PRICE_MINOR_MAX
from bitebyte.domain.kernel.names import TextError, clean_text, fold
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.choices import (
    CHANGES_MAX,
    CHOICE_NAME_LENGTH_MAX,
    GROUPS_MAX,
    OPTIONS_MAX,
    PERCENT_MAX,
    WHOLE_DRINK,
    ChangeKind,
    ChoiceGroup,
    Groups,
    Measured,
    NamedContents,
    Option,
    RecipeChange,
)
from bitebyte.domain.menu.product_details import ProductDetails, details_error
from bitebyte.domain.menu.size_measures import measures_of
from bitebyte.files.menus.allergen_cells import listed_allergens
from bitebyte.files.menus.details_text import Abv
from bitebyte.files.menus.json_fields import DetailsError, ExactFields, read_value
from bitebyte.files.menus.recipe_lines import read_amount
from bitebyte.files.money.prices import PriceError, parse_price
from bitebyte.files.tables.columns import NONE
from bitebyte.measures.parser import NO_SIZES
from bitebyte.measures.term import MeasureRefused

_Count = Annotated[int, msgspec.Meta(ge=0, le=OPTIONS_MAX)]
_Short = Annotated[str, msgspec.Meta(max_length=NAME_LENGTH_MAX)]

_UnitsOf = Callable[[str], IngredientUnits | None]


class _Change(ExactFields, frozen=True):
    kind: ChangeKind
    ingredient: str = ""
    replacement: str = ""
    percent: Annotated[int, msgspec.Meta(ge=0, le=PERCENT_MAX)] = 0
    amount: _Short = ""
    unit: _Short = ""


class _Option(ExactFields, frozen=True):
    name: str
    price_minor: Annotated[int, msgspec.Meta(ge=-PRICE_MINOR_MAX, le=PRICE_MINOR_MAX)] = 0
    price: _Short = ""
    default: bool = False
    changes: Annotated[tuple[_Change, ...], msgspec.Meta(max_length=CHANGES_MAX)] = ()
    amount: _Short = ""
    unit: _Short = ""


class _Group(ExactFields, frozen=True):
    name: str
    options: Annotated[tuple[_Option, ...], msgspec.Meta(max_length=OPTIONS_MAX)]
    min: _Count = 0
    max: _Count = 1
    is_size: bool | None = None
    measures: _Short = ""


_Groups = Annotated[tuple[_Group, ...], msgspec.Meta(max_length=GROUPS_MAX)]


class _Contents(ExactFields, frozen=True):
    abv_permille: Abv = None
    allergens: tuple[str, ...] | None = None
    abv_is_estimate: bool = False


def read_choices(
    written: Any,
    currency: str,
    units_of: _UnitsOf,
    *,
    sizes: Mapping[str, Quantity] = NO_SIZES,
) -> Groups:
    """Parses option groups, which refer to ingredients by name. Raises DetailsError.

    `units_of` takes a folded name, and `sizes` has the bar's own, such as its pint. The domain
    checks later that the groups fit the bar and the drink.
    """
    return tuple(
        ChoiceGroup(
            _name(f"choices/{at}/name", group.name, CHOICE_NAME_LENGTH_MAX),
            group.min,
            group.max,
            tuple(
                msgspec.structs.replace(
                    _option(f"choices/{at}/options/{n}", option, currency, units_of, sizes),
                    measures=read_measured(f"choices/{at}/measures", group.measures, sizes),
                )
                for n, option in enumerate(group.options)
            ),
            group.is_size,
        )
        for at, group in enumerate(read_value(written, _Groups, "choices"))
    )


def read_size_amount(
    field: str, amount: str, unit: str, sizes: Mapping[str, Quantity]
) -> Quantity | None:
    """Parses a size's amount, if it has one. No ingredient's own unit applies, because the size
    must outlast a change of ingredient. Raises DetailsError."""
    if not amount.strip() and not unit.strip():
        return None
    try:
        return read_amount(amount, unit, "", sizes).quantity
    except MeasureRefused as refused:
        raise DetailsError(field, str(refused)) from None


def read_measured(field: str, text: str, sizes: Mapping[str, Quantity]) -> Measured | None:
    """Parses what sizes measure: `drink`, or the amount of a recipe line, such as `25 ml`. The
    second line of that amount is `25 ml #2`. Raises DetailsError."""
    if text == "drink":
        return WHOLE_DRINK
    numbered = re.fullmatch(r"(.+) #([1-9][0-9]?)", text)
    amount = read_size_amount(field, numbered[1] if numbered else text, "", sizes)
    return amount and Measured(amount, rank=int(numbered[2]) - 1 if numbered else 0)


def write_measured(measures: Measured | None) -> str:
    if measures is None:
        return ""
    if (amount := measures.amount) is None:
        return "drink"
    number = f" #{measures.rank + 1}" if measures.rank else ""
    return f"{amount.amount} {amount.unit}{number}"


def read_contents(ingredient: str, written: Any) -> NamedContents:
    """Parses an ingredient's ABV and allergens. Raises DetailsError."""
    said: _Contents = read_value(written, _Contents, "contents")
    abv = None if said.abv_permille == NONE else said.abv_permille
    allergens = said.allergens and tuple(x for x in listed_allergens(said.allergens) if x != NONE)
    fault = details_error(ProductDetails(abv_permille=abv, allergens=allergens or ()))
    if fault is not None:
        raise DetailsError(f"contents/{fault[0]}", fault[1])
    is_estimate = said.abv_is_estimate if abv else None
    return NamedContents(ingredient, abv, allergens, is_estimate, said.abv_permille == NONE)


def write_contents(contents: AnyContents | None) -> dict[str, Any]:
    """Returns the `contents` field that `read_contents` parses, or {} if nothing is declared."""
    if contents is None:
        return {}
    if isinstance(contents, BatchContents) and contents.allergens is None:
        return {}  # A batch with an undeclared component has no label to export.
    written = _Contents(contents.abv_permille, contents.allergens, contents.abv_is_estimate)
    return {"contents": msgspec.to_builtins(written)}


def write_choices(groups: Groups) -> Any:
    """The inverse of `read_choices`. The groups must refer to ingredients by name."""

    def written(option: Option) -> _Option:
        changes = tuple(map(_written_change, option.changes))
        amount, unit = (option.amount.amount, option.amount.unit) if option.amount else ("", "")
        return _Option(
            option.name, option.price_minor, "", option.is_default, changes, amount, unit
        )

    return msgspec.to_builtins(
        [
            _Group(
                group.name,
                tuple(map(written, group.options)),
                group.chosen_min,
                group.chosen_max,
                group.is_size,
                write_measured(measures_of(group)),
            )
            for group in groups
        ]
    )


def write_changes(option: Option) -> Any:
    """Serialises one option's recipe changes, as `write_choices` does."""
    return msgspec.to_builtins(list(map(_written_change, option.changes)))


def describe_choices(groups: Groups, currency: str, price_minor: int = 0) -> str:
    """Returns a short summary such as `Spirit: Gin*, Rum +1.00`, where * marks the default. Sizes
    have their amount and their full price, for a drink that costs `price_minor`."""

    def described_size(option: Option) -> str:
        name = f"{option.name}*" if option.is_default else option.name
        amount = f" ({option.amount.amount} {option.amount.unit})" if option.amount else ""
        return f"{name}{amount} {format_price(max(price_minor + option.price_minor, 0), currency)}"

    def described(option: Option) -> str:
        minor = option.price_minor
        price = f" {'-' if minor < 0 else '+'}{format_price(abs(minor), currency)}" if minor else ""
        mark = "*" if option.is_default else ""
        return option.name + mark + price

    def listed(group: ChoiceGroup) -> str:
        return ", ".join(map(described_size if group.is_size else described, group.options))

    return "; ".join(f"{group.name}: {listed(group)}" for group in groups)


def _written_change(change: RecipeChange) -> _Change:
    kind: Any = change.kind
    return _Change(
        kind, change.ingredient, change.replacement, change.percent, change.amount, change.unit
    )


def _option(
    field: str, option: _Option, currency: str, units_of: _UnitsOf, sizes: Mapping[str, Quantity]
) -> Option:
    price_minor, price = option.price_minor, option.price.strip()
    if price:
        if price_minor:
            raise DetailsError(f"{field}/price", "must not be there beside `price_minor`")
        try:
            price_minor = parse_price(price[1:] if price[0] in "+-−" else price, currency)
        except PriceError as error:
            raise DetailsError(f"{field}/price", str(error)) from None
        price_minor *= -1 if price[0] in "-−" else 1
    changes = (
        _change(f"{field}/changes/{n}", one, units_of, sizes)
        for n, one in enumerate(option.changes)
    )
    name = _name(f"{field}/name", option.name, CHOICE_NAME_LENGTH_MAX)
    amount = read_size_amount(f"{field}/amount", option.amount, option.unit, sizes)
    return Option(name, price_minor, option.default, tuple(changes), amount)


def _change(
    field: str, change: _Change, units_of: _UnitsOf, sizes: Mapping[str, Quantity]
) -> RecipeChange:
    ingredient = change.ingredient and _name(f"{field}/ingredient", change.ingredient)
    replacement = change.replacement and _name(f"{field}/replacement", change.replacement)
    said = (change.kind, ingredient, replacement, change.percent)
    if not change.amount and not change.unit:
        return RecipeChange(*said)
    poured = replacement or ingredient
    try:
        read = read_amount(
            change.amount, change.unit, poured, sizes, units_of(fold(poured))
        ).quantity
    except MeasureRefused as refused:
        raise DetailsError(f"{field}/amount", str(refused)) from None
    return RecipeChange(*said, read.amount, read.unit, read.base_unit, read.base)


def _name(field: str, text: str, length_max: int = NAME_LENGTH_MAX) -> str:
    try:
        return clean_text(text, length_max=length_max)
    except TextError as error:
        raise DetailsError(field, str(error)) from None
