"""The events that tell customers and staff about an order."""

from typing import Any

from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.orders.order import (
    Order,
)


def emit_order(changes: Changeset, order: Order) -> None:
    """Emits an event with the order's status to the customer and the staff."""
    changes.emit(
        f"order.{order.status}",
        order.bar_id,
        order_event_payload(order),
        account_id=order.customer_id,
    )


def order_event_payload(order: Order) -> dict[str, Any]:
    """Returns the payload of an order event."""
    return {
        "order_id": order.id,
        "number": order.number,
        "status": order.status,
        "version": order.version,
        "bar_id": order.bar_id,
        "total_minor": order.total_minor,
    }


def notify_staff_of_order(changes: Changeset, order: Order) -> None:
    """Notifies the staff of an order change that they did not make themselves."""
    changes.emit(
        "notification.created",
        order.bar_id,
        {"kind": f"order.{order.status}", "order_id": order.id, "number": order.number},
    )
