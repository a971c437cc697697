"""Decides which open orders a shortfall affects."""

from collections.abc import Collection, Iterable, Mapping

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.order_stock import reserved_by


def short_orders(
    queue: Iterable[Order], ingredients: Collection[Ingredient]
) -> dict[str, list[Ingredient]]:
    """Returns the ingredients that each affected order lacks, by order id."""
    short = {one.id: one for one in ingredients if one.missing}
    stock = {key: one.reserved + one.shortfall - one.missing for key, one in short.items()}
    return {
        order_id: [short[key] for key in lacking]
        for order_id, lacking in uncovered_orders(queue, stock).items()
    }


def uncovered_orders(queue: Iterable[Order], stock: Mapping[str, int]) -> dict[str, list[str]]:
    """Returns the ids of the ingredients in `stock` that each affected order lacks, by order id.

    Stock goes to the orders in queue order, skipping any that it cannot cover. Rejecting the
    affected orders therefore ends the shortfall, and all others can be made.
    """
    left = dict(stock)
    affected = dict[str, list[str]]()
    for order in queue if left else ():
        needs = {key: base for key, base in reserved_by(order).items() if key in left}
        if lacking := [key for key, base in needs.items() if base > left[key]]:
            affected[order.id] = lacking
        else:
            for key, base in needs.items():
                left[key] -= base
    return affected
