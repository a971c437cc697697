"""How edits change an ingredient's low-stock threshold, and who has chosen it.

An edit only decides whether a threshold is automatic. `menu/automatic_thresholds.py` sets it.
"""

from typing import Literal

from msgspec.structs import replace

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.units import KNOWN_UNITS, UNITS, format_amount

Threshold = tuple[int | None, str | None, str | None]
"""A threshold in base units, then its amount and unit as they are shown."""

ChosenSource = Literal["automatic", "owner"]


def threshold_of(ingredient: Ingredient) -> Threshold:
    return ingredient.threshold_base, ingredient.threshold_amount, ingredient.threshold_unit


def with_threshold(ingredient: Ingredient, threshold: Threshold) -> Ingredient:
    base, amount, unit = threshold
    return replace(ingredient, threshold_base=base, threshold_amount=amount, threshold_unit=unit)


def in_stock_unit(ingredient: Ingredient, base: int | None) -> Threshold:
    """Returns the threshold in the ingredient's unit, or in a smaller one: 175 ml, not 0.175 l."""
    if base is None:
        return None, None, None
    is_small = base < UNITS[ingredient.unit].base_units
    unit = KNOWN_UNITS[ingredient.base_unit] if is_small else ingredient.unit
    return base, format_amount(base, unit), unit


def as_automatic(ingredient: Ingredient, unused_base: int | None) -> Ingredient:
    """Lets the threshold follow the pours. An earlier `unused_base` stays in force."""
    if ingredient.unused_threshold_base is not None:
        unused_base = ingredient.unused_threshold_base
    return replace(ingredient, threshold_source="automatic", unused_threshold_base=unused_base)


def as_owner_set(ingredient: Ingredient) -> Ingredient:
    return replace(
        ingredient, threshold_source="owner", unused_threshold_base=None, threshold_pour_base=0
    )


def with_entered(ingredient: Ingredient, entered: Threshold) -> Ingredient:
    """Takes a threshold from a form or a file. It is the owner's only if it is a change."""
    if entered[0] == ingredient.threshold_base:
        return with_threshold(ingredient, entered)
    if entered[1:] == threshold_of(ingredient)[1:]:  # The amount that was shown is rounded.
        return ingredient
    return as_owner_set(with_threshold(ingredient, entered))


def with_default(ingredient: Ingredient, default_base: int | None) -> Ingredient:
    """Makes the threshold automatic, unless the ingredient has a fixed one."""
    if ingredient.threshold_base is None or ingredient.threshold_source == "automatic":
        return as_automatic(ingredient, default_base)
    return ingredient


def with_imported(ingredient: Ingredient, stated: Threshold, *, is_automatic: bool) -> Ingredient:
    """Takes the threshold that a menu file states for an existing ingredient. A file's automatic
    threshold does not replace the owner's, and a file without one leaves an automatic one on."""
    if is_automatic:
        is_fixed = ingredient.threshold_source == "owner"
        return ingredient if is_fixed else as_automatic(ingredient, stated[0])
    if stated[0] is None and ingredient.threshold_source == "automatic":
        return ingredient
    return with_entered(ingredient, stated)


def with_merged(target: Ingredient, source: Ingredient) -> Ingredient:
    """Returns the ingredient that a merge keeps, with the first of these: its own fixed threshold,
    the source's fixed one, or an automatic one if either had that."""
    if _has_fixed(target) or target.threshold_source == "owner":
        return target
    if _has_fixed(source):
        taken = with_threshold(as_owner_set(target), in_stock_unit(target, source.threshold_base))
        return replace(taken, threshold_source=source.threshold_source)
    if source.threshold_source == "automatic":
        return as_automatic(target, source.unused_threshold_base)
    return target


def _has_fixed(ingredient: Ingredient) -> bool:
    return ingredient.threshold_base is not None and ingredient.threshold_source != "automatic"
