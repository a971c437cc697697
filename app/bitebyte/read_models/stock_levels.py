"""Expresses an ingredient's stock in drinks: how many are left, and which ones need it."""

from collections import defaultdict
from collections.abc import Iterable
from statistics import median_high
from typing import Literal

import msgspec

from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.menu.product import Product

StockState = Literal["ok", "low", "out"]


class Use(msgspec.Struct, frozen=True):
    """How a menu uses one ingredient. The defaults describe an unused one."""

    drinks: tuple[str, ...] = ()
    """The names of the drinks, in menu order."""
    smallest_pour_base: int = 1
    usual_pour_base: int = 1
    is_for_kind: bool = False
    """Whether a drink uses it as one of a kind, so that another bottle can take over."""


def uses_of(products: Iterable[Product]) -> dict[str, Use]:
    """Returns the use of each ingredient that a recipe pours, by ingredient id."""
    drinks, pours = defaultdict[str, dict[str, None]](dict), defaultdict[str, list[int]](list)
    for_kinds = set[str]()
    for product in products:
        for line in product.recipe:
            for_kinds.update(line.bottle_ids or ())
            for ingredient_id in line.poured_ids:
                drinks[ingredient_id][product.name] = None
                pours[ingredient_id].append(max(line.dose_of(ingredient_id)[0], 1))
    return {
        one: Use(tuple(drinks[one]), min(pours[one]), median_high(pours[one]), one in for_kinds)
        for one in pours
    }


def state_of(ingredient: Ingredient, use: Use) -> StockState:
    """An ingredient is out when too little is left for any drink."""
    if ingredient.tracking != Tracking.EXACT:
        return "out" if ingredient.is_out else "ok"
    if ingredient.available < use.smallest_pour_base:
        return "out"
    return "ok" if ingredient.open_alert_id is None else "low"


def drinks_left(ingredient: Ingredient, use: Use) -> int | None:
    """Estimates from the pour that an automatic threshold follows, or else from the median pour.
    Returns None for an untracked or unused ingredient."""
    if ingredient.tracking != Tracking.EXACT or not use.drinks:
        return None
    if ingredient.available < use.smallest_pour_base:
        return 0
    return max(ingredient.available // (ingredient.threshold_pour_base or use.usual_pour_base), 1)
