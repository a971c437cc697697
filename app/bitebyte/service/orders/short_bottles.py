"""Moves the queue's orders off the bottles that have run short, once stock has changed.

A handler cannot list those orders. If this step is lost, `ReplacementSweep` repeats it, and each
order still moves at its next step. Meanwhile, no new order for the kind gets their stock.
"""

import asyncio
from typing import Final

from bitebyte.domain.bars.staff import Staff
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.view import Rows
from bitebyte.domain.menu.substitutes import free_stock
from bitebyte.domain.orders.bottle_moves import SwitchBottles, plan_move, reads_bottles
from bitebyte.domain.orders.order import Order
from bitebyte.read_models.order_queue import fair_queue
from bitebyte.read_models.shortfalls import short_orders
from bitebyte.service.inventory.affected_orders import reserving_orders
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.reads import ReadIntent
from bitebyte.service.orders.left_over import read_queue_start_ms

SWITCHED_ORDERS_MAX: Final = 200
"""As many as the queue shows. The request waits for a command for each; the sweep does the rest."""


async def move_short_orders(backend: Backend, bar_id: str) -> int:
    """Returns the log index of the last move, or 0."""
    index = moved = 0
    for order in await _orders_to_move(backend, bar_id):
        if await _can_move(backend, order):
            index = (await backend.propose(None, SwitchBottles(order_id=order.id))).index
            if (moved := moved + 1) == SWITCHED_ORDERS_MAX:
                break
    return index


async def _can_move(backend: Backend, order: Order) -> bool:
    """Keeps commands that would change nothing out of the log, or every sweep would repeat them."""
    await asyncio.sleep(0)  # Cached rows are read without yielding to other requests.
    state = Rows()
    for keys in reads_bottles(state, order):
        state.store((await backend.rows(keys)).values())
        if any(key.kind == Ingredient.KIND and key not in state.rows for key in keys):
            return False  # The bar is being deleted.
    return plan_move(state, order) is not None


async def _orders_to_move(backend: Backend, bar_id: str) -> list[Order]:
    """Lists the orders that the board shows as short, in queue order. Then come the others on their
    bottles, last first, which can make room for an order that cannot move. A left-over order stays,
    because it may have been made long before the bottle ran out."""
    kinds = await backend.row_or(BarKinds(bar_id))
    related = {kind.stands_in_for for kind in kinds.kinds}
    shared = [
        kind
        for kind in kinds.kinds
        if len(kind.bottle_ids) > 1 or kind.stands_in_for or kind.name in related
    ]
    if not shared:
        return []
    rows = await backend.rows({Ingredient.at(one) for kind in shared for one in kind.bottle_ids})
    stock = {row.id: row for row in rows.values() if isinstance(row, Ingredient)}
    short = {
        bottle.id: bottle
        for kind in shared
        if any(
            free_stock(stock.get(one)) != 0 for one in kinds.poured_ids(kind.name, kind.base_unit)
        )
        for bottle in filter(None, map(stock.get, kind.bottle_ids))
        if bottle.missing
    }
    if not short:
        return []
    await backend.settle_flushed(ReadIntent())
    if (staff := await backend.row(Staff, (bar_id,), ReadIntent())) is None:
        return []  # The bar has been deleted.
    start_ms = await read_queue_start_ms(backend, bar_id)
    orders = await reserving_orders(backend, bar_id)
    queue = fair_queue(
        (order for order in orders if order.placed_at_ms >= start_ms),
        frozenset((*staff.owner_ids, *staff.bartender_ids)),
    )
    short_ids = short_orders(queue, short.values())
    waiting = [order for order in queue if order.id in short_ids]
    covered = [order for order in reversed(queue) if order.id not in short_ids]
    return [
        order
        for order in waiting + covered
        if any(x.ingredient_id in short and x.draw and x.draw.kind for x in order.unserved)
    ]
