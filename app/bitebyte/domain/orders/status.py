"""Order statuses, their meanings and the transitions between them.

To add a status, add it to `OrderStatus` with a phase, and list its steps in `TRANSITIONS` and, if
they can be undone, in `RECALLS`. The queue, reports, stocktakes, the inbox, webhooks, the audit
log, the invariants and (through OpenAPI) the site all derive their behaviour from this module.
"""

import enum
from typing import Final

import msgspec


class Phase(enum.StrEnum):
    """The state of an order's drinks and ingredients. Several statuses can share a phase."""

    WAITING = "waiting"
    """Preparation has not started. The ingredients are reserved."""
    MAKING = "making"
    """The ingredients stay reserved until the drinks are ready, and are then consumed."""
    READY = "ready"
    """The drinks are made and waiting to be handed over."""
    HANDED_OVER = "handed_over"
    LEFT_STANDING = "left_standing"
    """The drinks were made but never collected."""
    CALLED_OFF = "called_off"
    """The drinks were not made. Their ingredients were released or recorded as waste."""


HOLDING: Final = frozenset({Phase.WAITING, Phase.MAKING})
"""Orders in these phases have ingredients reserved."""
OPEN: Final = HOLDING | {Phase.READY}
"""Orders in these phases still need action from the staff."""
SOLD: Final = frozenset({Phase.READY, Phase.HANDED_OVER})
MADE: Final = SOLD | {Phase.LEFT_STANDING}
LOST: Final = frozenset({Phase.LEFT_STANDING, Phase.CALLED_OFF})
"""Orders in these phases are not charged for."""


class OrderStatus(enum.StrEnum):
    """The status of an order. The normal path is placed, accepted, preparing, ready, completed."""

    PLACED = "placed"
    ACCEPTED = "accepted"
    PREPARING = "preparing"
    READY = "ready"
    COMPLETED = "completed"
    REJECTED = "rejected"
    CANCELLED = "cancelled"
    ABANDONED = "abandoned"
    EXPIRED = "expired"

    @property
    def phase(self) -> Phase:
        """The phase of this status. The type checker reports any status that is missing here."""
        match self:
            case OrderStatus.PLACED | OrderStatus.ACCEPTED:
                return Phase.WAITING
            case OrderStatus.PREPARING:
                return Phase.MAKING
            case OrderStatus.READY:
                return Phase.READY
            case OrderStatus.COMPLETED:
                return Phase.HANDED_OVER
            case OrderStatus.ABANDONED:
                return Phase.LEFT_STANDING
            case OrderStatus.REJECTED | OrderStatus.CANCELLED | OrderStatus.EXPIRED:
                return Phase.CALLED_OFF

    @property
    def is_news(self) -> bool:
        """Whether the customer is notified when an order reaches this status."""
        match self:
            case OrderStatus.PLACED | OrderStatus.PREPARING | OrderStatus.COMPLETED:
                return False
            case OrderStatus.ACCEPTED | OrderStatus.READY | OrderStatus.REJECTED:
                return True
            case OrderStatus.CANCELLED | OrderStatus.ABANDONED | OrderStatus.EXPIRED:
                return True


def statuses_in(phases: frozenset[Phase]) -> tuple[str, ...]:
    """Returns the stored values of the statuses in these phases, in declaration order."""
    return tuple(status.value for status in OrderStatus if status.phase in phases)


class StockEffect(enum.StrEnum):
    """The effect of a transition on the order's reserved ingredients."""

    NONE = ""
    CONSUME = "consume"
    RELEASE = "release"
    WASTE = "waste"
    AS_STATED = "as_stated"
    """The actor specifies, for each line, whether its ingredients are released or wasted."""


class Transition(msgspec.Struct, frozen=True, gc=False):
    """An allowed change from one status to another."""

    stock_effect: StockEffect = StockEffect.NONE
    is_open_to_customer: bool = False
    """Whether the customer may make this transition. Staff may make all of them."""


TRANSITIONS: Final[dict[tuple[str, str], Transition]] = {
    (source.value, target.value): step
    for source, target, step in (
        (OrderStatus.PLACED, OrderStatus.ACCEPTED, Transition()),
        (OrderStatus.PLACED, OrderStatus.REJECTED, Transition(StockEffect.RELEASE)),
        (OrderStatus.PLACED, OrderStatus.CANCELLED, Transition(StockEffect.RELEASE, True)),
        (OrderStatus.ACCEPTED, OrderStatus.PREPARING, Transition()),
        (OrderStatus.ACCEPTED, OrderStatus.CANCELLED, Transition(StockEffect.RELEASE, True)),
        (OrderStatus.PREPARING, OrderStatus.READY, Transition(StockEffect.CONSUME)),
        (OrderStatus.PREPARING, OrderStatus.CANCELLED, Transition(StockEffect.AS_STATED)),
        (OrderStatus.READY, OrderStatus.COMPLETED, Transition()),
        (OrderStatus.READY, OrderStatus.ABANDONED, Transition()),
    )
}
"""Every transition that a user can request; any other is refused. In addition, the leader can
expire a placed order (`expiry.py`), and staff can restore it (`expired_restore.py`) or complete a
left-over order in one step (`made_earlier.py`)."""


RECALLS: Final[dict[str, str]] = {
    source.value: target.value
    for source, target in (
        (OrderStatus.ACCEPTED, OrderStatus.PLACED),
        (OrderStatus.PREPARING, OrderStatus.ACCEPTED),
        (OrderStatus.READY, OrderStatus.PREPARING),
        (OrderStatus.COMPLETED, OrderStatus.READY),
    )
}
"""Maps each status that staff can recall to the previous one. Other final statuses cannot be
recalled: the stock may have gone to other orders, and the guest may have ordered something else."""

RECALL_WITHIN_MS: Final = 10 * 60 * 1000
"""The time limit for a recall. A mistaken tap is noticed soon; later, the drink is gone."""


def recall_effect(status: str) -> StockEffect:
    """Returns the stock effect of the transition into `status`, which a recall must undo."""
    return TRANSITIONS[(RECALLS[status], status)].stock_effect


def recall_notifies_customer(status: str) -> bool:
    """Checks whether a recall from `status` notifies the customer, who may be coming to collect."""
    return OrderStatus(status).phase is Phase.READY


def next_statuses(status: str) -> tuple[str, ...]:
    """Returns the statuses that can follow `status`, in the order of `TRANSITIONS`."""
    return tuple(target for source, target in TRANSITIONS if source == status)


def next_normal_status(status: str) -> str | None:
    """Returns the next status on the normal path, or None if the order has ended."""
    return _first(status, OPEN | SOLD)


def call_off_status(status: str) -> str | None:
    """Returns the status that the order gets if staff call it off, or None if they cannot."""
    return _first(status, frozenset({Phase.CALLED_OFF}))


def _first(status: str, phases: frozenset[Phase]) -> str | None:
    return next((to for to in next_statuses(status) if OrderStatus(to).phase in phases), None)
