"""Selects the steps of an order's history that appear in its customer's inbox."""

from collections.abc import Iterator

from bitebyte.domain.orders.order import Order, OrderHistory
from bitebyte.domain.orders.status import RECALLS, OrderStatus, recall_notifies_customer


def notified_steps(order: Order) -> Iterator[tuple[int, OrderHistory]]:
    """Yields status changes that other people made, each with its position from 1. A recall is
    included only if the customer may be on their way to collect a drink that is being remade."""
    before = ""
    for nth, step in enumerate(order.history, 1):
        is_recall = RECALLS.get(before) == step.status
        is_news = (
            recall_notifies_customer(before) if is_recall else OrderStatus(step.status).is_news
        )
        if is_news and step.status != before and step.actor_id != order.customer_id:
            yield nth, step
        before = step.status
