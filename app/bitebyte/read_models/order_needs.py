"""Lists the ingredients that an order's drinks needed, and what became of each.

The order's reservation is the source, because recipes change. The recipe as sold only supplies the
ingredients that earlier releases left out of the reservation.
"""

import enum
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

import msgspec

from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.menu.variants import Recipe
from bitebyte.domain.orders.order import Draw, Order, ReservationLine, ReservationState

Ingredients = Mapping[str, Ingredient]
"""Ingredients by id, including every one into which another of them was merged."""


class NeedState(enum.StrEnum):
    """The status of an ingredient. `short`: open orders need more than the bar has. `optional`: it
    will be used if available. `not_deducted`: it is untracked, or was optional and had run out.
    `called_off`: the order ended with waste, which its timeline lists. `unrecorded`: an earlier
    release did not record its use."""

    RESERVED = "reserved"
    SHORT = "short"
    OPTIONAL = "optional"
    POURED = "poured"
    NOT_DEDUCTED = "not_deducted"
    RELEASED = "released"
    CALLED_OFF = "called_off"
    UNRECORDED = "unrecorded"


class Need(msgspec.Struct, frozen=True):
    """A quantity of one ingredient, for all servings of a line. `Draw` explains the last fields."""

    ingredient_id: str
    quantity_base: int
    state: NeedState
    kind: str = ""
    name: str = ""
    moved_from: str = ""


def kept_ingredient(ingredients: Ingredients, ingredient_id: str) -> Ingredient:
    """Follows merges to the ingredient that has this one's stock now."""
    ingredient = ingredients[ingredient_id]
    while ingredient.merged_into_id in ingredients:
        ingredient = ingredients[ingredient.merged_into_id]
    return ingredient


def needs_of(order: Order, index: int, recipe: Recipe, ingredients: Ingredients) -> list[Need]:
    """Returns the needs of one line. `recipe` is the one as sold, with the line's choices."""
    line = order.lines[index]
    needs = [*_required(order, index, ingredients), *_optional(order, index)]
    recorded = {kept_ingredient(ingredients, need.ingredient_id).id for need in needs}
    used = {substitution.ingredient_id for substitution in line.substitutions}
    for part in recipe if line.kind_terms is None else ():
        ids = {part.ingredient_id, *used.intersection(part.substitute_ids)}
        if recorded.isdisjoint(kept_ingredient(ingredients, key).id for key in ids):
            quantity = part.quantity_base * line.quantity
            needs.append(Need(part.ingredient_id, quantity, NeedState.UNRECORDED))
    return [need for need in needs if need.quantity_base > 0]


def _required(order: Order, index: int, ingredients: Ingredients) -> Iterator[Need]:
    untracked = {pour.ingredient_id for pour in order.pours if pour.count_number is None}
    untracked -= {pour.ingredient_id for pour in order.pours if pour.count_number is not None}
    is_active = order.reservation_state == ReservationState.ACTIVE
    unmade = _by_bottle(order.unserved if is_active else (), index)
    for bottle, quantity in _by_bottle(order.reservation, index).items():
        key, *names = bottle
        made = NeedState.NOT_DEDUCTED if key in untracked else NeedState.POURED
        yield Need(key, quantity - unmade[bottle], _called_off_state(order) or made, *names)
        yield Need(key, unmade[bottle], _waiting_state(ingredients[key]), *names)


def _optional(order: Order, index: int) -> Iterator[Need]:
    is_active = order.reservation_state == ReservationState.ACTIVE
    for use in (use for use in order.optional_uses if use.line_index == index):
        key, total = use.ingredient_id, use.serving_base * order.lines[index].quantity
        if state := _called_off_state(order):
            yield Need(key, total, state)
            continue
        taken = use.made_base + use.served_base
        waiting = use.serving_base * order.unserved_count(index) if is_active else 0
        yield Need(key, taken, NeedState.POURED)
        yield Need(key, total - taken - waiting, NeedState.NOT_DEDUCTED)
        yield Need(key, waiting, NeedState.OPTIONAL)


def _by_bottle(takes: Iterable[ReservationLine], index: int) -> Counter[tuple[str, str, str, str]]:
    sums = Counter[tuple[str, str, str, str]]()
    for take in takes:
        if take.line_index == index:
            draw = take.draw or Draw(0)
            sums[take.ingredient_id, draw.kind, draw.name, draw.moved_from] += take.quantity_base
    return sums


def _called_off_state(order: Order) -> NeedState | None:
    if order.reservation_state == ReservationState.RELEASED:
        return NeedState.RELEASED
    return NeedState.CALLED_OFF if order.reservation_state == ReservationState.WASTED else None


def _waiting_state(ingredient: Ingredient) -> NeedState:
    if ingredient.missing:
        return NeedState.SHORT
    return NeedState.RESERVED if ingredient.tracking == Tracking.EXACT else NeedState.NOT_DEDUCTED
