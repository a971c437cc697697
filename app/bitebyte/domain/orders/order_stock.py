"""The stock that an order has reserved or consumed, and its stock ledger entries."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from itertools import pairwise
from typing import Any

from msgspec.structs import replace

from bitebyte.domain.inventory.ledger import MovementKind, StockMovement
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.results import Refused, Shortage
from bitebyte.domain.orders.order import LineChangeKind, Order, ReservationLine, ReservationState
from bitebyte.domain.orders.status import OrderStatus


def by_ingredient(lines: Iterable[ReservationLine]) -> Counter[str]:
    """Returns the total quantity of each ingredient, in order of first use."""
    sums = Counter[str]()
    for line in lines:
        sums[line.ingredient_id] += line.quantity_base
    return sums


def reserved_by(order: Order) -> Counter[str]:
    """Returns the quantity of each ingredient that the order currently reserves."""
    is_active = order.reservation_state == ReservationState.ACTIVE
    return by_ingredient(order.unserved if is_active else ())


def consumed_by(order: Order) -> Counter[str]:
    """Returns the quantity of each ingredient that the order has consumed, excluding waste."""
    is_made = order.reservation_state == ReservationState.CONSUMED
    consumed = by_ingredient(order.reservation) - by_ingredient(() if is_made else order.unserved)
    for use in order.optional_uses:
        if taken := use.made_base + use.served_base:
            consumed[use.ingredient_id] += taken
    return consumed


def served_ahead(order: Order) -> Counter[str]:
    """Returns the quantity of each ingredient in the drinks that were served before the rest."""
    served = by_ingredient(order.reservation) - by_ingredient(order.unserved)
    for use in order.optional_uses:
        served[use.ingredient_id] += use.served_base
    return served


def with_stock_ids(order: Order, moved: Callable[[str], str]) -> Order:
    """Returns the order with `moved` applied to each ingredient that it reserves or uses."""

    def of(lines: Iterable[ReservationLine]) -> tuple[ReservationLine, ...]:
        return tuple(replace(one, ingredient_id=moved(one.ingredient_id)) for one in lines)

    return replace(
        order,
        reservation=of(order.reservation),
        optional_uses=tuple(
            replace(use, ingredient_id=moved(use.ingredient_id)) for use in order.optional_uses
        ),
        history=tuple(
            replace(step, reason=replace(step.edit, unserved=of(step.edit.unserved)))
            if step.edit
            else step
            for step in order.history
        ),
    )


def first_poured_at_ms(order: Order) -> int:
    """Returns when the order first consumed stock, or its last change if it never did."""
    served_ms = [
        step.at_ms
        for step in order.history
        if step.edit and any(one.kind == LineChangeKind.SERVED for one in step.edit.changes)
    ]
    return min([*served_ms, made_at_ms(order) or order.updated_at_ms])


def status_changed_at_ms(order: Order) -> int:
    """Returns when the order was placed or last changed its status. An edit does not count."""
    return max(step.at_ms for step in order.history if step.edit is None)


def made_at_ms(order: Order) -> int | None:
    """Returns when the order last became ready, or None if it never did. `MarkOrderMade` skips that
    status, and dates the drinks at the status change before it."""
    steps = [step for step in order.history if step.edit is None]
    for before, step in pairwise(steps):
        if step.status == OrderStatus.COMPLETED and before.status != OrderStatus.READY:
            return before.at_ms
    return order.reached_at_ms(OrderStatus.READY)


def insufficient_stock(shortages: Sequence[Shortage]) -> Refused:
    """Returns the refusal that lists the ingredients in short supply."""
    detail = f"Not enough in stock: {', '.join(short.name for short in shortages)}."
    return Refused("insufficient_stock", detail, shortages=tuple(shortages))


def record_movement(
    changes: Changeset,
    command: Command[Any],
    order: Order,
    ingredient_id: str,
    *,
    kind: MovementKind,
    delta_base: int,
    reason: str,
) -> None:
    """Writes a stock ledger entry for the order. The caller must update the stock level."""
    changes.put(
        StockMovement(
            id=changes.next_id(),
            bar_id=order.bar_id,
            ingredient_id=ingredient_id,
            kind=kind.value,
            delta_base=delta_base,
            amount="",
            unit="",
            reason=reason,
            actor_id=command.actor_id,
            order_id=order.id,
            at_ms=command.at_ms,
        )
    )
