"""Decides which open orders a shortfall affects."""

from collections.abc import Collection, Iterable

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.order_stock import reserved_by


def short_orders(
    queue: Iterable[Order], ingredients: Collection[Ingredient]
) -> dict[str, list[Ingredient]]:
    """Returns the ingredients that each affected order lacks, by order id.

    Stock goes to the orders in queue order, skipping any that it cannot cover. Rejecting the
    affected orders therefore ends the shortfall, and all others can be made.
    """
    short = {one.id: one for one in ingredients if one.missing}
    left = {key: one.reserved + one.shortfall - one.missing for key, one in short.items()}
    affected = dict[str, list[Ingredient]]()
    for order in queue if short else ():
        needs = {key: base for key, base in reserved_by(order).items() if key in short}
        if lacking := [short[key] for key, base in needs.items() if base > left[key]]:
            affected[order.id] = lacking
        else:
            for key, base in needs.items():
                left[key] -= base
    return affected
