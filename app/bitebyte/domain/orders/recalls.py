"""Recalls, which undo an order's last status change. The stock ledger keeps both movements."""

from typing import Any, Final

import msgspec

from bitebyte.domain.inventory.batch_returns import earlier_batch_keys, restore_earlier_batches
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.stock import refuse_excess
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles, merge_reads
from bitebyte.domain.kernel.limits import ORDER_STEPS_MAX
from bitebyte.domain.kernel.pinned_unicode import quoted
from bitebyte.domain.kernel.results import Applied, FieldError
from bitebyte.domain.kernel.view import View, find, require
from bitebyte.domain.orders.order import Order, ReservationState
from bitebyte.domain.orders.order_events import order_event_payload
from bitebyte.domain.orders.order_stock import by_ingredient
from bitebyte.domain.orders.pours import reads_pours
from bitebyte.domain.orders.status import (
    RECALL_WITHIN_MS,
    RECALLS,
    OrderStatus,
    Phase,
    StockEffect,
    recall_effect,
)
from bitebyte.domain.orders.transitions import order_for_staff, reads_step
from bitebyte.domain.stock_model import order_stock

RECALLED: Final = "order.recalled"
"""The event type. Reusing `order.placed` would make ticket printers print the order twice."""


class RecallOrder(Command[Order], frozen=True, gc=False, tag="recall_order", kw_only=True):
    """Moves an order back one status. If `to` is set, it must be the resulting status.

    Refusals: order_not_found, forbidden, stale_version, invalid_transition, stock_limit_exceeded.
    """

    order_id: str
    expected_version: int
    to: str = ""
    reason: str = ""


def recall_order(view: View, command: RecallOrder) -> Applied[Order]:
    """Undoes the order's last status change, keeping both steps in its history.

    Consumed ingredients return to stock and are reserved again, so available stock is unchanged.
    One that was counted since then is only reserved again.
    Optional ingredients are never reserved, so they become available.
    The mistake was the bar's, so the order does not count towards the open order limit again.
    """
    order = order_for_staff(view, command.order_id, command.actor_id, command.expected_version)
    if isinstance(order, Applied):
        return order
    refusal = _refuse_recall(command, order)
    if refusal is not None:
        return refusal
    gives_back = recall_effect(order.status) is StockEffect.CONSUME
    held = by_ingredient(order.unserved if gives_back else ())
    returning = held.copy()
    for use in order.optional_uses if gives_back else ():
        if use.made_base:
            returning[use.ingredient_id] += use.made_base
    for ingredient_id, quantity in returning.items():
        ingredient = require(view, Ingredient, ingredient_id)
        if excess := refuse_excess(ingredient, ingredient.on_hand + quantity):
            return excess
    changes = Changeset(view, command.id)
    stock = order_stock(changes, command, order, command.reason)
    recalled = order.moved_to(RECALLS[order.status], command, command.reason)
    if gives_back:
        uses = tuple(map(stock.optional.give_back, order.optional_uses))
        state = ReservationState.ACTIVE.value
        recalled = msgspec.structs.replace(recalled, reservation_state=state, optional_uses=uses)
    changes.put(recalled)
    changes.emit(
        RECALLED,
        order.bar_id,
        {**order_event_payload(recalled), "recalled": order.status},
        account_id=order.customer_id,
    )
    for ingredient_id, quantity in held.items():
        stock.move(ingredient_id, needed=quantity, poured=-quantity)
    recalled = stock.close(recalled)
    changes.put(recalled)
    refusal = restore_earlier_batches(
        changes,
        order.bar_id,
        returning,
        left_at_ms=order.reached_at_ms(order.status) or 0,
        at_ms=command.at_ms,
    )
    return refusal or changes.close(recalled)


def _refuse_recall(command: RecallOrder, order: Order) -> Applied[Any] | None:
    to = RECALLS.get(order.status)
    if to is None:
        detail = f"The order is {order.status}, which cannot be taken back."
    elif command.to not in {"", to}:
        return refuse(
            "invalid_transition",
            f"The order is {order.status} and can be taken back to {quoted(to)} only.",
            errors=(FieldError("/to", f"must be `{to}`, or left out"),),
            current_version=order.version,
        )
    elif order.status == OrderStatus.READY and order.reached_at_ms(order.status) is None:
        detail = "The order was marked as made, so it cannot go back into preparation."
    elif command.at_ms - (order.reached_at_ms(order.status) or 0) > RECALL_WITHIN_MS:
        minutes = RECALL_WITHIN_MS // 60_000
        detail = f"The order has been {order.status} for more than {minutes} minutes: it stays so."
    elif any(order.served) and OrderStatus(to).phase is Phase.WAITING:
        detail = "Part of the order is served, so it stays in preparation."
    elif len(order.history) >= ORDER_STEPS_MAX:
        detail = "The order has gone back and forth too often. Reject or finish it."
    else:
        return None
    return refuse("invalid_transition", detail, current_version=order.version)


def _reads_recall_order(view: View, command: RecallOrder) -> ReadSet:
    yield [Order.at(command.order_id)]
    order = find(view, Order, command.order_id)
    if order is None:
        return
    batches = earlier_batch_keys(order.bar_id, order.stock_ids)
    step = reads_step(view, order, command.actor_id)
    yield from merge_reads(iter([batches]), step, reads_pours(view, order))


HANDLERS: Final = (
    handles(
        RecallOrder,
        recall_order,
        reads=_reads_recall_order,
        area="order_transition",
        audit="the order itself says it",
        level=4,
    ),
)
