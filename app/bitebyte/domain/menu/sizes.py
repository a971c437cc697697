"""A drink's sizes: one pick-one choice group, whose options may have an amount.

People type each size's full price. The group stores differences from the drink's price, like any
other group, so a client that only changes the drink's price moves every size.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Annotated, Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX, QUANTITY_BASE_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import KNOWN_UNITS, Quantity, format_amount
from bitebyte.domain.menu.choices import (
    GROUPS_MAX,
    MEASURES_LEVEL,
    OPTIONS_MAX,
    ChoiceGroup,
    Groups,
    Measured,
    Option,
    RecipeChange,
)
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.size_measures import measures_of, with_completed_sizes
from bitebyte.domain.menu.variants import (
    Recipe,
    base_unit_of,
    measured_line,
    recipe_with,
    serving_base,
)

_NO_LINE: Final = "must be in a unit that the recipe uses"


class Size(msgspec.Struct, frozen=True, gc=False):
    """One size as its owner sees it."""

    name: str
    price_minor: int
    """The full price."""
    is_default: bool = False
    amount: Quantity | None = None
    previous_name: str = ""
    """The name before this edit, so that a renamed size keeps its recipe changes."""


class Sizes(msgspec.Struct, frozen=True, gc=False):
    """All sizes of a drink, and the name of their group. No options means no sizes."""

    name: str
    options: tuple[Size, ...]
    measures: Annotated[Measured | None, Since(MEASURES_LEVEL)] = None


def size_group(groups: Groups) -> ChoiceGroup | None:
    return next((group for group in groups if group.is_size), None)


def sizes_of(product: Product, group: ChoiceGroup) -> Sizes:
    """Returns the group's options with their full prices."""
    options = (
        Size(x.name, max(product.price_minor + x.price_minor, 0), x.is_default, x.amount)
        for x in group.options
    )
    return Sizes(group.name, tuple(options), measures_of(group))


def is_pick_one(group: ChoiceGroup) -> bool:
    return group.chosen_min == group.chosen_max == 1


def only_changes_amount(change: RecipeChange) -> bool:
    """Checks whether the change does what a size's amount does, which it therefore excludes."""
    is_restated = change.kind == "replace" and fold(change.ingredient) == fold(change.replacement)
    return change.kind == "scale" or is_restated


def as_sizes(recipe: Recipe, groups: Groups, group: ChoiceGroup) -> ChoiceGroup:
    """Returns a pick-one group as sizes, with every price and pour as it was.

    The options' changes become amounts if that is exact for all of them. Otherwise all keep their
    changes, as a double gin with the same tonic does. Without a default, the cheapest becomes it.
    """
    default = _default_of(group)
    options = [replace(option, is_default=option is default) for option in group.options]
    amounts = [_amount_of(recipe, option) for option in options]
    has_changes = any(option.changes for option in options)
    if has_changes and all(amounts) and not _scales_an_addition(groups, group):
        pairs = zip(options, amounts, strict=True)
        options = [replace(option, amount=amount, changes=()) for option, amount in pairs]
    return replace(group, options=tuple(options), is_size=True)


def _amount_of(recipe: Recipe, option: Option) -> Quantity | None:
    """Returns the amount that pours exactly what the option does, if there is one."""
    lines = [line for line in recipe if not line.is_garnish]
    if not lines or not all(map(only_changes_amount, option.changes)):
        return None
    if len(lines) == len(option.changes) == 1 and (change := option.changes[0]).kind == "replace":
        # If the recipe has moved on to another wine, the option is sold out, but means the same.
        is_outdated = all(line.ingredient_id != change.ingredient for line in recipe)
        if is_outdated and change.base_unit == base_unit_of(lines[0]):
            moved = replace(change, ingredient=lines[0].ingredient_id)
            option = replace(option, changes=(replace(moved, replacement=moved.ingredient),))
    if (poured := recipe_with(recipe, [option])) is None:
        return None
    for base_unit, unit in KNOWN_UNITS.items():
        if base := serving_base(poured, base_unit):
            amount = Quantity(format_amount(base, unit), unit, base, base_unit)
            scaled = recipe_with(recipe, [Option(option.name, amount=amount)])
            return amount if scaled and _totals(scaled) == _totals(poured) else None
    return None


def _totals(recipe: Recipe) -> Counter[str]:
    totals = Counter[str]()
    for line in recipe:
        totals[line.ingredient_id] += line.quantity_base
    return totals


def _scales_an_addition(groups: Groups, group: ChoiceGroup) -> bool:
    """Checks whether the group scales something that another brings in, which no amount would."""
    scaled = {x.ingredient for one in group.options for x in one.changes if x.kind == "scale"}
    return any(
        (change.replacement or change.ingredient) in scaled
        for other in groups
        if other is not group
        for option in other.options
        for change in option.changes
        if change.kind in {"add", "replace"}
    )


def with_stored_sizes(groups: Groups, stored: Groups) -> Groups:
    """Returns the groups to store. A client that does not know of sizes leaves `is_size` unset, and
    its group of the same name keeps the flag and the amounts, or a bottle would pour one glass."""
    before = None if size_group(groups) else size_group(stored)

    def resolved(group: ChoiceGroup) -> ChoiceGroup:
        if before is None or group.is_size is False or fold(group.name) != fold(before.name):
            return replace(group, is_size=group.is_size or None)
        amounts = {fold(option.name): option.amount for option in before.options}
        options = tuple(
            option
            if option.amount or any(map(only_changes_amount, option.changes))
            else replace(option, amount=amounts.get(fold(option.name)))
            for option in group.options
        )
        has_default = any(option.is_default for option in options)
        is_size = (is_pick_one(group) and has_default) or any(x.amount for x in options)
        return replace(group, options=options, is_size=is_size or None)

    return tuple(map(resolved, groups))


def size_faults(recipe: Recipe, groups: Groups) -> Iterator[FieldError]:
    """Yields the errors in the groups' use of `is_size` and amounts."""
    for at, group in enumerate(groups):
        pointer = f"/choices/{at}"
        if group.is_size and group is not size_group(groups):
            yield FieldError(f"{pointer}/is_size", "must be set for one group at most")
        if group.is_size and not is_pick_one(group):
            field = "max" if group.chosen_min == 1 else "min"
            yield FieldError(f"{pointer}/{field}", "must be 1 for sizes")
        if group.is_size:
            yield from _option_faults(recipe, group.options, pointer)
        for n, option in enumerate(group.options):
            if option.amount and not group.is_size:
                yield FieldError(f"{pointer}/options/{n}/amount", "must not be there: not a size")
        if measures_of(group) and not group.is_size:
            yield FieldError(f"{pointer}/measures", "must not be there: not sizes")


def _option_faults(
    recipe: Recipe, options: tuple[Option, ...], pointer: str
) -> Iterator[FieldError]:
    if sum(option.is_default for option in options) != 1:
        yield FieldError(f"{pointer}/options", "must have one default size")
    for n, option in enumerate(options):
        if fault := amount_fault(recipe, option):
            yield FieldError(f"{pointer}/options/{n}/amount", fault)


def amount_fault(recipe: Recipe, option: Option) -> str:
    """Returns why the recipe cannot be poured in the size's amount, or else an empty string."""
    if option.amount is None:
        return ""
    if any(map(only_changes_amount, option.changes)):
        return "must not be there beside a change that adjusts an amount"
    is_in_range = 1 <= option.amount.base <= QUANTITY_BASE_MAX
    if is_in_range and recipe_with(recipe, [replace(option, changes=())]) is not None:
        return ""
    if option.measures and (line := option.measures.amount):
        if not measured_line(recipe, option.measures):
            return f"must measure a line of the recipe, which has none of {line.amount} {line.unit}"
        if line.base_unit != option.amount.base_unit:
            return "must be in a unit of the line that it measures"
    has_line = serving_base(recipe, option.amount.base_unit) > 0
    return _NO_LINE if is_in_range and not has_line else "is out of range"


def recipe_fault(recipe: Recipe, groups: Groups) -> FieldError | None:
    """Returns an error if a new recipe cannot be poured in one of the drink's sizes."""
    group = size_group(groups)
    for option in group.options if group else ():
        if option.amount and amount_fault(recipe, option):
            if option.measures and (line := option.measures.amount):
                message = f"must keep the line of {line.amount} {line.unit} that its sizes measure"
                return FieldError("/recipe", message)
            unit = KNOWN_UNITS[option.amount.base_unit]
            return FieldError("/recipe", f"must have a line in {unit}, as its sizes do")
    return None


def price_with(before: Product, groups: Groups, sizes: Sizes) -> int | None:
    """Returns the drink's new price, which is that of its default size, or None to leave it.

    It stays while the default's full price does, even if the default has a surcharge: a fixed price
    without sizes replaces only the drink's price, so a conversion must not move that.
    """
    new = next((size.price_minor for size in sizes.options if size.is_default), None)
    group = size_group(groups) or _named(groups, sizes.name)
    if group is None or before.needs_price:
        return new
    return None if new == before.price_minor + _default_of(group).price_minor else new


def _named(groups: Groups, name: str) -> ChoiceGroup | None:
    return next((group for group in groups if fold(group.name) == fold(name)), None)


def _default_of(group: ChoiceGroup) -> Option:
    return min(group.options, key=lambda option: (not option.is_default, option.price_minor))


def with_sizes(
    before: Product,
    after: Product,
    groups: Groups,
    sizes: Sizes,
    spirit: Measured | None = None,
    *,
    completes: bool,
) -> Groups | FieldError:
    """Returns the groups of a drink that is saved as `after` with these sizes.

    They take the place of its size group. If it has none, a pick-one group of their name is
    converted first. A size keeps its recipe changes, except those that its amount now replaces.
    `completes` is False below `MEASURES_LEVEL`.
    """
    named = _named(groups, sizes.name)
    replaced = old = size_group(groups)
    if not sizes.options:
        return tuple(group for group in groups if group is not replaced)
    if replaced is None and named is not None and is_pick_one(named):
        replaced, old = named, as_sizes(before.recipe, groups, named)
    if named is not None and named is not replaced:
        return FieldError("/sizes/name", "is the name of one of the drink's modifier groups")
    if replaced is None and len(groups) >= GROUPS_MAX:
        return FieldError("/sizes", f"must not be there beside {GROUPS_MAX} modifier groups")
    changes = {fold(option.name): option.changes for option in (old.options if old else ())}
    options = tuple(
        _option_of(size, after, changes.get(fold(size.previous_name or size.name), ()))
        for size in sizes.options
    )
    new = ChoiceGroup(sizes.name, 1, 1, options, is_size=True)
    if completes:
        said = replace(new, options=tuple(replace(x, measures=sizes.measures) for x in options))
        poured = (old,) if old and before.recipe else ()
        (new,) = with_completed_sizes(after.recipe, (said,), poured, spirit)
    faults = (*_typed_faults(sizes), *_option_faults(after.recipe, new.options, "/sizes"))
    if faults:
        return faults[0]
    if replaced is None:
        return (new, *groups)
    return tuple(new if group is replaced else group for group in groups)


def _option_of(size: Size, product: Product, changes: tuple[RecipeChange, ...]) -> Option:
    if size.amount:
        changes = tuple(change for change in changes if not only_changes_amount(change))
    extra_minor = size.price_minor - product.price_minor
    return Option(size.name, extra_minor, size.is_default, changes, size.amount)


def _typed_faults(sizes: Sizes) -> Iterator[FieldError]:
    if len(sizes.options) > OPTIONS_MAX:
        yield FieldError("/sizes/options", f"must be at most {OPTIONS_MAX}")
    first = dict[str, int]()
    for n, size in enumerate(sizes.options):
        if first.setdefault(fold(size.name), n) != n:
            yield FieldError(f"/sizes/options/{n}/name", "is taken")
        if not 0 <= size.price_minor <= PRICE_MINOR_MAX:
            yield FieldError(f"/sizes/options/{n}/price", f"must be 0 to {PRICE_MINOR_MAX}")
