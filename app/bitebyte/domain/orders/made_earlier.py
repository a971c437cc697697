"""Completes an order whose drinks were made at some earlier time, without anyone recording it."""

from typing import Annotated, Final

from msgspec.structs import replace

from bitebyte.domain.inventory.counts import reads_counts_since
from bitebyte.domain.inventory.ingredient import STOCK_MODEL_LEVEL
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles, merge_reads
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, find
from bitebyte.domain.orders.open_order_limit import uncount_order
from bitebyte.domain.orders.order import Order, ReservationState
from bitebyte.domain.orders.order_events import emit_order
from bitebyte.domain.orders.pours import reads_pours
from bitebyte.domain.orders.status import HOLDING, OrderStatus
from bitebyte.domain.orders.transitions import order_for_staff, reads_step
from bitebyte.domain.stock_model import order_stock


class MarkOrderMade(Command[Order], frozen=True, gc=False, tag="mark_order_made", kw_only=True):
    """Completes an unmade order in one step, so its guest is not told that it is ready. The order
    keeps its business day and its tab lines.

    Refusals: order_not_found, forbidden, stale_version, invalid_transition.
    """

    order_id: str
    expected_version: int
    day_ends_at_ms: Annotated[int | None, Since(STOCK_MODEL_LEVEL)] = None
    """The end of the business day on which the order last changed its status or gained a drink."""


def mark_order_made(view: View, command: MarkOrderMade) -> Applied[Order]:
    """Consumes the order's stock, unless a count has already found the drinks gone."""
    order = order_for_staff(view, command.order_id, command.actor_id, command.expected_version)
    if isinstance(order, Applied):
        return order
    if OrderStatus(order.status).phase not in HOLDING:
        return refuse(
            "invalid_transition",
            f"The order is {order.status}. Only an unmade order can be marked as made.",
            current_version=order.version,
        )
    changes = Changeset(view, command.id)
    stock = order_stock(changes, command, order)
    made = replace(
        order.moved_to(OrderStatus.COMPLETED.value, command),
        reservation_state=ReservationState.CONSUMED.value,
        optional_uses=stock.pour_earlier(command.day_ends_at_ms),
    )
    if made.is_counted:
        made = uncount_order(changes, made)
    changes.put(made)
    emit_order(changes, made)
    made = stock.close(made)
    changes.put(made)
    return changes.close(made)


def _reads_mark_order_made(view: View, command: MarkOrderMade) -> ReadSet:
    yield [Order.at(command.order_id)]
    if (order := find(view, Order, command.order_id)) is not None:
        yield from merge_reads(
            reads_step(view, order, command.actor_id),
            reads_pours(view, order),
            reads_counts_since(view, order.ingredient_ids, command.day_ends_at_ms),
        )


HANDLERS: Final = (
    handles(
        MarkOrderMade,
        mark_order_made,
        reads=_reads_mark_order_made,
        area="order_transition",
        audit="the order itself says it",
        level=12,
    ),
)
