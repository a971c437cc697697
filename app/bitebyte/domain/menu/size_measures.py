"""Completes the sizes that an owner gives: what their amounts measure, and a Half's or Double's."""

from typing import Final

from msgspec.structs import replace

from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import KNOWN_UNITS, Quantity, divide_half_up, format_amount
from bitebyte.domain.menu.choices import WHOLE_DRINK, ChoiceGroup, Groups, Measured, Option
from bitebyte.domain.menu.product import RecipeLine
from bitebyte.domain.menu.variants import Recipe, measured_line, serving_base

_SIXTHS: Final = {
    **dict.fromkeys(map(fold, ("Third", "1/3", "⅓")), 2),
    **dict.fromkeys(map(fold, ("Half", "1/2", "½", "Halb", "Halbes", "Media", "Demi", "半杯")), 3),
    **dict.fromkeys(map(fold, ("Two thirds", "2/3", "⅔")), 4),
    **dict.fromkeys(map(fold, ("Double", "Doppelt", "Doppelter", "Doble", "双份")), 12),
}
"""How many sixths of the regular size a name stands for. Stored logs replay with this table."""

_PINT_UL: Final = range(450_000, 600_001)
"""Includes the US pint and the imperial one."""

MIXER_UL_MIN: Final = 100_000
"""No single drink has this much of a spirit."""


def measures_of(group: ChoiceGroup | None) -> Measured | None:
    return next((x.measures for x in group.options if x.measures), None) if group else None


def with_measures(group: ChoiceGroup, measures: Measured | None) -> ChoiceGroup:
    options = (replace(x, measures=measures if x.amount else None) for x in group.options)
    return replace(group, options=tuple(options))


def measure_of(recipe: Recipe, line: RecipeLine, base_unit: str) -> Measured:
    base, earlier = serving_base((line,), base_unit), recipe[: recipe.index(line)]
    rank = _parts(earlier, base_unit).count(base)
    return Measured(_quantity(base, base_unit), line.ingredient_id, rank)


def with_completed_sizes(
    recipe: Recipe, groups: Groups, stored: Groups, spirit: Measured | None = None
) -> Groups:
    """Returns the groups to store. A size that is saved unchanged pours as before, whichever others
    are added or removed. `spirit` is as for `complete_sizes`."""
    before = next((group for group in stored if group.is_size), None)

    def completed(group: ChoiceGroup) -> ChoiceGroup:
        said, kept = measures_of(group), measures_of(before)
        if before and _amounts(group) == _amounts(before) and _says_nothing_new(said, kept):
            return with_measures(group, _pinned(recipe, kept))
        if before and not said and _quantities(group) & _quantities(before):
            group = with_measures(group, _still_measured(recipe, before, group))
        return complete_sizes(recipe, group, kept, spirit)

    return tuple(completed(group) if group.is_size else group for group in groups)


def _still_measured(recipe: Recipe, before: ChoiceGroup, group: ChoiceGroup) -> Measured | None:
    """Returns what the saved sizes measure, if the recipe still has it. The whole drink is stated
    only once no size shows it, as when a shandy is no longer sold by the pint."""
    if kept := measures_of(before):
        return kept if kept.amount is None or measured_line(recipe, kept) else None
    is_lost = _has_whole_drink(recipe, before) and not _has_whole_drink(recipe, group)
    return WHOLE_DRINK if is_lost and len(recipe) > 1 else None


def complete_sizes(
    recipe: Recipe, group: ChoiceGroup, kept: Measured | None = None, spirit: Measured | None = None
) -> ChoiceGroup:
    """Fills in a Third, Half or Double, and decides what the amounts measure, in this order:

    1. What the group says.
    2. The whole drink, if a size has its amount.
    3. What the sizes measured before this edit (`kept`), if the recipe still has it.
    4. The line that the amounts fit, and the `spirit` before any other. The state machine does not
       know what an ingredient is, so the command names that line.
    5. The whole drink.
    """
    said, kept = measures_of(group), _pinned(recipe, kept)
    if kept and kept.amount and measured_line(recipe, kept) is None:
        kept = None
    group = _with_multiples(recipe, group, said or kept, spirit)
    if said or _has_whole_drink(recipe, group):
        return with_measures(group, _pinned(recipe, said))
    return with_measures(group, kept or _pinned(recipe, _fitting_line(recipe, group, spirit)))


def _has_whole_drink(recipe: Recipe, group: ChoiceGroup) -> bool:
    return any(base == serving_base(recipe, base_unit) for base, base_unit in _quantities(group))


def _quantities(group: ChoiceGroup) -> set[tuple[int, str]]:
    return {(x.amount.base, x.amount.base_unit) for x in group.options if x.amount}


def _fitting_line(recipe: Recipe, group: ChoiceGroup, spirit: Measured | None) -> Measured | None:
    """Returns the spirit or else the first line that has a size's amount, with mixers last. If all
    sizes are much too small for the whole drink, a line between them will do: 35 ml of rum, for 25
    and 50."""
    if not (amounts := [x.amount for x in group.options if x.amount]):
        return None
    base_unit = amounts[0].base_unit
    sizes = [amount.base for amount in amounts if amount.base_unit == base_unit]
    parts = _parts(recipe, base_unit)
    fitting = sorted((x for x in parts if x in sizes), key=lambda part: part >= MIXER_UL_MIN)
    if 2 * max(sizes) <= sum(parts):
        fitting += (part for part in parts if min(sizes) < part < max(sizes))
    if _base_of(spirit, base_unit) in fitting:
        return spirit
    return Measured(_quantity(fitting[0], base_unit)) if fitting else None


def _base_of(line: Measured | None, base_unit: str) -> int:
    return line.amount.base if line and line.amount and line.amount.base_unit == base_unit else 0


def _parts(recipe: Recipe, base_unit: str) -> list[int]:
    return [base for line in recipe if (base := serving_base((line,), base_unit))]


def _amounts(group: ChoiceGroup) -> list[tuple[str, int]]:
    return [(fold(x.name), x.amount.base if x.amount else 0) for x in group.options]


def _says_nothing_new(said: Measured | None, kept: Measured | None) -> bool:
    if said and said.amount and kept and kept.amount:
        return (said.amount.base, said.rank) == (kept.amount.base, kept.rank)
    return said in (None, kept)


def _pinned(recipe: Recipe, measures: Measured | None) -> Measured | None:
    """Returns the measured line as the recipe has it now."""
    if measures and measures.amount and (line := measured_line(recipe, measures)):
        return measure_of(recipe, line, measures.amount.base_unit)
    return measures


def _with_multiples(
    recipe: Recipe, group: ChoiceGroup, measures: Measured | None, spirit: Measured | None
) -> ChoiceGroup:
    """Needs exactly one regular size, and prices that agree with the names: a Half that costs more
    than a glass is half a bottle. The recipe is the default size's, unless it fills a Pint."""
    blank = [x for x in group.options if fold(x.name) in _SIXTHS and not (x.amount or x.changes)]
    regulars = [option for option in group.options if fold(option.name) not in _SIXTHS]
    if len(regulars) != 1 or (regular := regulars[0]).changes:
        return group
    blank = [x for x in blank if _more(x) * (x.price_minor - regular.price_minor) >= 0]
    if not blank:
        return group
    is_double = any(_more(option) > 0 for option in blank)
    is_pint = fold(regular.name) == "pint" and serving_base(recipe, "ul") in _PINT_UL
    is_written = regular.is_default or is_pint
    written = _regular_amount(recipe, measures, spirit, is_double=is_double) if is_written else None
    if (amount := regular.amount or written) is None:
        return group

    def filled(option: Option) -> Option:
        if option not in blank:
            return replace(option, amount=amount) if option is regular else option
        base = divide_half_up(amount.base * _SIXTHS[fold(option.name)], 6)
        return replace(option, amount=_quantity(base, amount.base_unit))

    return replace(group, options=tuple(map(filled, group.options)))


def _more(option: Option) -> int:
    """Returns how many sixths the size holds beyond the regular one."""
    return _SIXTHS[fold(option.name)] - 6


def _regular_amount(
    recipe: Recipe, measures: Measured | None, spirit: Measured | None, *, is_double: bool
) -> Quantity | None:
    """A double long drink has twice the spirit, if the drink has half as much again of something
    else. Without a known spirit, that is the first line that is no mixer."""
    if measures and measures != WHOLE_DRINK:
        return measures.amount
    base_unit = next((unit for unit in ("ul", "mg", "mpc") if serving_base(recipe, unit)), None)
    if base_unit is None:
        return None
    parts = _parts(recipe, base_unit)
    base = _base_of(spirit, base_unit) or next((x for x in parts if x < MIXER_UL_MIN), parts[0])
    is_long = is_double and measures is None and 2 * max(parts) >= 3 * base
    return _quantity(base if is_long else sum(parts), base_unit)


def _quantity(base: int, base_unit: str) -> Quantity:
    unit = KNOWN_UNITS[base_unit]
    return Quantity(format_amount(base, unit), unit, base, base_unit)
