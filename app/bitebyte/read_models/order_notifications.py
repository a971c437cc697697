"""Selects the steps of an order's history that appear in its customer's inbox."""

from collections import Counter
from collections.abc import Iterator
from typing import Literal

import msgspec

from bitebyte.domain.orders.order import LineChangeKind, Order, OrderHistory
from bitebyte.domain.orders.status import RECALLS, OrderStatus, Phase, recall_notifies_customer


class DrinkChange(msgspec.Struct, frozen=True, gc=False):
    """A change to what a guest will get. A `replaced` drink was swapped for one of the same name,
    for example to pour it from another bottle."""

    kind: Literal["removed", "added", "replaced"]
    name: str
    quantity: int


def drink_changes(step: OrderHistory) -> tuple[DrinkChange, ...]:
    """Returns the effect of an edit on the guest's drinks. Serving and remaking have none."""
    if step.edit is None:
        return ()
    removed, added = Counter[str](), Counter[str]()
    for change in step.edit.changes:
        if change.kind == LineChangeKind.ADDED:
            added[change.name] += change.quantity
        elif change.kind in {LineChangeKind.VOIDED, LineChangeKind.WASTED}:
            removed[change.name] += change.quantity
    return (
        *(DrinkChange("removed", *drink) for drink in (removed - added).items()),
        *(DrinkChange("added", *drink) for drink in (added - removed).items()),
        *(DrinkChange("replaced", *drink) for drink in (added & removed).items()),
    )


def is_obsolete(order: Order, step: OrderHistory) -> bool:
    """Checks whether the guest has been served since this step. An edit that itself ended the
    order, by removing the drinks still to come, is not obsolete."""
    if OrderStatus(order.status).phase is not Phase.HANDED_OVER:
        return False
    return step.edit is None or step.at_ms != order.reached_at_ms(order.status)


def notified_steps(order: Order) -> Iterator[tuple[int, OrderHistory]]:
    """Yields other people's changes to the status or the drinks, each with its position from 1. A
    recall is included only if the customer may be on their way to a drink that is being remade."""
    before = ""
    for nth, step in enumerate(order.history, 1):
        is_recall = RECALLS.get(before) == step.status
        is_news = (
            recall_notifies_customer(before) if is_recall else OrderStatus(step.status).is_news
        )
        is_notable = drink_changes(step) or (is_news and step.status != before)
        if is_notable and step.actor_id != order.customer_id:
            yield nth, step
        before = step.status
