"""Resolves a customer's choices into selected options and the resulting recipe.

Applying an order runs this code, so its results must never change, or old logs would not replay.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from math import prod
from operator import itemgetter
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import QUANTITY_BASE_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import (
    KNOWN_UNITS,
    UNITS,
    Quantity,
    QuantityError,
    divide_half_up,
    format_amount,
    parse_quantity,
)
from bitebyte.domain.menu.choices import Choice, ChoiceGroup, Groups, Measured, Option, RecipeChange
from bitebyte.domain.menu.product import RecipeLine

Place = tuple[int, int]
"""The position of an option, as (group index, option index)."""
Selection = frozenset[Place]
Recipe = tuple[RecipeLine, ...]


_ENDING: Final = ("remove", "replace")
_PERCENT: Final = itemgetter(1)


def places_of(groups: Groups) -> list[Place]:
    """Returns the positions of all options, in menu order."""
    return [(at, n) for at, group in enumerate(groups) for n in range(len(group.options))]


def defaults_of(groups: Groups) -> Selection:
    """Returns the positions of the default options."""
    return frozenset((at, n) for at, n in places_of(groups) if groups[at].options[n].is_default)


def options_of(groups: Groups, selection: Iterable[Place]) -> list[Option]:
    """Returns the selected options, in menu order."""
    return [groups[at].options[n] for at, n in sorted(selection)]


def extra_minor_of(groups: Groups, selection: Selection) -> int:
    """Returns the total price of the selected options."""
    return sum(option.price_minor for option in options_of(groups, selection))


def size_in(groups: Groups, selection: Selection) -> Option | None:
    """Returns the selected size, if the drink has sizes."""
    return next((groups[at].options[n] for at, n in selection if groups[at].is_size), None)


def with_each_size(groups: Groups) -> list[Selection]:
    """Returns one selection per size, with the defaults of the other groups."""
    defaults = defaults_of(groups)
    sizes = (place for place in places_of(groups) if groups[place[0]].is_size)
    return [(defaults - chosen_in(defaults, place[0])) | {place} for place in sizes]


def chosen_in(selection: Selection, group_number: int) -> Selection:
    """Returns the part of the selection that belongs to one group."""
    return frozenset(place for place in selection if place[0] == group_number)


def select(groups: Groups, choices: Iterable[Choice]) -> Selection | FieldError:
    """Returns the requested options plus the defaults of all other groups. Minimum counts are not
    checked (see `lacking`). An error's pointer is relative to the list of choices."""
    selection = defaults_of(groups)
    unnamed = {fold(group.name): at for at, group in enumerate(groups)}
    for number, choice in enumerate(choices):
        at = unnamed.pop(fold(choice.group), None)
        if at is None:
            allowed = (
                f"must be among {_listed(groups)}, each once"
                if groups
                else "must not be there: this drink has no choices"
            )
            return FieldError(f"/{number}/group", allowed)
        group = groups[at]
        wanted = set(map(fold, choice.options))
        found = {(at, n) for n, option in enumerate(group.options) if fold(option.name) in wanted}
        if len(found) != len(choice.options) or len(found) > group.chosen_max:
            return FieldError(f"/{number}/options", allowed_in(group))
        selection = (selection - chosen_in(selection, at)) | found
    return selection


def lacking(groups: Groups, selection: Selection) -> list[int]:
    """Returns the index of each group that is below its minimum, once per missing option."""
    return [
        at
        for at, group in enumerate(groups)
        for _ in range(group.chosen_min - len(chosen_in(selection, at)))
    ]


def allowed_in(group: ChoiceGroup) -> str:
    """Returns an error message that says which selections the group allows."""
    least, most = group.chosen_min, group.chosen_max
    count = str(most) if least == most else f"{least} to {most}"
    return f"must have {count} of {_listed(group.options)} for `{group.name}`"


def _listed(named: Iterable[ChoiceGroup | Option]) -> str:
    return ", ".join(f"`{one.name}`" for one in named)


def recipe_with(recipe: Recipe, options: Sequence[Option]) -> Recipe | None:  # noqa: C901  not split yet
    """Returns the recipe with the options applied. The order of the options does not matter.

    `remove` and `replace` affect only the original lines. `scale` affects every line that has its
    ingredient, or had it before a replacement, including added lines. Without an ingredient, it
    affects all original lines. A size's amount scales the line that it measures, or else all
    original lines but garnishes, by its ratio to their `serving_base`. Factors multiply, and the
    result is rounded half up once.

    Returns None if the options conflict: one replaces what another replaces or removes, or an
    option has no effect. This stops a guest from paying to double an ingredient that was removed.
    """
    ends = dict[str, list[tuple[int, RecipeChange]]]()
    added = list[tuple[RecipeLine, tuple[str, ...]]]()
    scales = _Scales()
    idle = set[int]()
    for n, option in enumerate(options):
        if option.amount and not scales.note_size(recipe, option.amount, option.measures):
            return None
        if option.changes:
            idle.add(n)
        for at, change in enumerate(option.changes):
            if change.kind == "add":
                idle.discard(n)
                added.append((_line_of(change.ingredient, change), (change.ingredient,)))
            elif change.kind == "scale":
                scales.note(n, at, change)
            elif change.kind in _ENDING:
                ends.setdefault(change.ingredient, []).append((n, change))
    lines = list[tuple[RecipeLine, tuple[str, ...]]]()
    for line in recipe:
        own = line.ingredient_id
        if own not in ends:
            lines.append((line, (own, "")))
        elif len(ends[own]) == 1 and (change := ends[own][0][1]).kind == "replace":
            lines.append((_replaced(line, change), (own, change.replacement, "")))
    for own in ends.keys() & {line.ingredient_id for line in recipe}:
        if len(ends[own]) > 1 and any(change.kind == "replace" for _, change in ends[own]):
            return None
        idle.difference_update(n for n, _ in ends[own])
    made = [scales.scaled(line, names) for line, names in lines + added]
    if idle - scales.used or any(line.quantity_base > QUANTITY_BASE_MAX for line in made):
        return None
    return tuple(made)


def serving_base(recipe: Recipe, base_unit: str) -> int:
    """Returns how much one serving has of that base unit, without garnishes. A line that was
    written as a volume counts as one, even if its stock is counted or weighed."""
    lines = [line for line in recipe if not line.is_garnish]
    total = sum(line.quantity_base for line in lines if base_unit_of(line) == base_unit)
    if base_unit == "ul":
        total += sum(written_volume(line) for line in lines if base_unit_of(line) != "ul")
    return total


def measured_line(recipe: Recipe, measures: Measured) -> RecipeLine | None:
    if (amount := measures.amount) is None:
        return None
    lines = [(x, base) for x in recipe if (base := serving_base((x,), amount.base_unit))]
    own = (line for line, _ in lines if line.ingredient_id == measures.ingredient_id)
    alike = [line for line, base in lines if base == amount.base]
    return next(own, None) or next(iter(alike[measures.rank :]), None)


class _Scales:
    """The selected size and `scale` changes. Lines with the same names share a factor."""

    def __init__(self) -> None:
        self._percents = dict[str, dict[int, tuple[int, int]]]()
        """Maps ingredient, then option index, to (change index, percent)."""
        self._factors = dict[tuple[str, ...], tuple[int, int] | None]()
        self._size: tuple[int, int] | None = None
        self._measured_id: str | None = None
        self.used = set[int]()
        """The indexes of the options that have scaled a line."""

    def note(self, option_number: int, at: int, change: RecipeChange) -> None:
        self._percents.setdefault(change.ingredient, {})[option_number] = (at, change.percent)

    def note_size(self, recipe: Recipe, amount: Quantity, measures: Measured | None) -> bool:
        """Returns False if the measured line is gone, or if the recipe pours something, but nothing
        in the amount's unit."""
        if measures and measures.amount:
            if (line := measured_line(recipe, measures)) is None:
                return False
            recipe, self._measured_id = (line,), line.ingredient_id
        written = serving_base(recipe, amount.base_unit)
        if written not in {0, amount.base}:
            self._size = (amount.base, written)
        return written > 0 or all(line.is_garnish for line in recipe)

    def scaled(self, line: RecipeLine, names: tuple[str, ...]) -> RecipeLine:
        if not self._percents and self._size is None:
            return line
        if names not in self._factors:
            self._factors[names] = self._factor(names)
        factor = self._factors[names]
        is_measured = "" in names and self._measured_id in {None, names[0]}
        if self._size and is_measured and not line.is_garnish:
            numerator, denominator = factor or (1, 1)
            factor = (numerator * self._size[0], denominator * self._size[1])
        return line if factor is None else _scaled(line, *factor)

    def _factor(self, names: tuple[str, ...]) -> tuple[int, int] | None:
        # Each option applies once. One that doubles both gin and vodka doubles "vodka instead of
        # gin" only once, using the later of its changes.
        by_option = dict[int, tuple[int, int]]()
        for name in names:
            if percents := self._percents.get(name):
                later = {n: max(by_option[n], percents[n]) for n in by_option.keys() & percents}
                by_option |= percents
                by_option |= later
        if not by_option:
            return None
        self.used.update(by_option)
        return prod(map(_PERCENT, by_option.values())), 100 ** len(by_option)


def base_unit_of(line: RecipeLine) -> str:
    """Returns the base unit of the line's quantity."""
    return line.base_unit or UNITS[line.unit].base_unit


def written_volume(line: RecipeLine) -> int:
    """Returns the microlitres of an amount that was written as a volume, or else 0."""
    if line.unit in UNITS and UNITS[line.unit].base_unit == "ul":
        with suppress(QuantityError):
            return parse_quantity(line.amount, line.unit).base
    return 0


def _line_of(ingredient_id: str, change: RecipeChange) -> RecipeLine:
    return RecipeLine(
        ingredient_id, change.amount, change.unit, change.quantity_base, base_unit=change.base_unit
    )


def _replaced(line: RecipeLine, change: RecipeChange) -> RecipeLine:
    """Swaps in the replacement. The guest chose it, so it is required and has no substitutes."""
    amount = _line_of("", change) if change.quantity_base else _scaled(line, 1, 1)
    return msgspec.structs.replace(
        amount,
        ingredient_id=change.replacement,
        is_optional=False,
        is_garnish=line.is_garnish,
        substitute_ids=(),
        kind="",
        bottle_ids=None,
        doses=(),
        wording=None,
    )


def _scaled(line: RecipeLine, numerator: int, denominator: int) -> RecipeLine:
    """Returns the scaled line in a standard unit, since custom units vary by ingredient."""

    def scale(base: int) -> int:
        return max(divide_half_up(base * numerator, denominator), 1)

    quantity = scale(line.quantity_base)
    unit, base_unit = UNITS.get(line.unit), base_unit_of(line)
    is_general = (
        unit is not None
        and unit.base_unit == base_unit
        and (base_unit != "mpc" or format_amount(line.quantity_base, unit.code) == line.amount)
    )
    code = line.unit if is_general else KNOWN_UNITS[base_unit]
    amount = format_amount(quantity, code)
    if line.doses and (volume := written_volume(line)):  # A bottle is not measured in limes.
        amount, code = format_amount(scale(volume), line.unit), line.unit
    doses = tuple(
        msgspec.structs.replace(x, quantity_base=scale(x.quantity_base)) for x in line.doses
    )
    return msgspec.structs.replace(
        line, amount=amount, unit=code, quantity_base=quantity, doses=doses
    )
