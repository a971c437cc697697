"""The states of an order: what each means, and which steps lead from one to the next.

A new state is a member of `OrderStatus` with a phase, and has its steps in `TRANSITIONS`; which of
them the bar can take back is in `RECALLS`. Whoever depends on states asks here: the queue, reports,
stocktakes, the inbox, webhooks, the audit log, the rules of `invariants`, and, through the document
of the API, the site.
"""

import enum
from typing import Final

import msgspec


class Phase(enum.StrEnum):
    """What is true of the drinks of an order, and of what they are made of."""

    WAITING = "waiting"
    """Nobody has begun. What they need is reserved."""
    MAKING = "making"
    """Reserved still: it is used up when they are ready."""
    READY = "ready"
    """Made, and to be handed over."""
    HANDED_OVER = "handed_over"
    LEFT_STANDING = "left_standing"
    """Made, and nobody came."""
    CALLED_OFF = "called_off"
    """Not made. What was reserved is there for others again, unless it had been opened in vain."""


HOLDING: Final = frozenset({Phase.WAITING, Phase.MAKING})
"""Orders in these phases have ingredients reserved."""
OPEN: Final = HOLDING | {Phase.READY}
"""The bar still has something to do."""
SOLD: Final = frozenset({Phase.READY, Phase.HANDED_OVER})
MADE: Final = SOLD | {Phase.LEFT_STANDING}
LOST: Final = frozenset({Phase.LEFT_STANDING, Phase.CALLED_OFF})
"""Nobody pays for them."""


class OrderStatus(enum.StrEnum):
    """placed → accepted → preparing → ready → completed, and the exits."""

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
        """What it means. The type checker refuses a state that is missing here."""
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
        """Whether whoever ordered is told when the order comes to it."""
        match self:
            case OrderStatus.PLACED | OrderStatus.PREPARING | OrderStatus.COMPLETED:
                return False
            case OrderStatus.ACCEPTED | OrderStatus.READY | OrderStatus.REJECTED:
                return True
            case OrderStatus.CANCELLED | OrderStatus.ABANDONED | OrderStatus.EXPIRED:
                return True


def statuses_in(phases: frozenset[Phase]) -> tuple[str, ...]:
    """As they are stored, in the order of `OrderStatus`."""
    return tuple(status.value for status in OrderStatus if status.phase in phases)


class StockEffect(enum.StrEnum):
    """What a step does with what the order has reserved."""

    NONE = ""
    CONSUME = "consume"
    RELEASE = "release"
    WASTE = "waste"
    AS_STATED = "as_stated"
    """Whoever takes the step states for each line whether it is released or wasted."""


class Transition(msgspec.Struct, frozen=True, gc=False):
    """One way from a state to the next."""

    stock_effect: StockEffect = StockEffect.NONE
    is_open_to_customer: bool = False
    """The bar may take every step, the customer only these."""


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
"""All that somebody can ask for; whatever is not here is refused. Besides, the leader lets a
placed order expire (`expiry`), and staff can restore that (`restoring`)."""


RECALLS: Final[dict[str, str]] = {
    source.value: target.value
    for source, target in (
        (OrderStatus.ACCEPTED, OrderStatus.PLACED),
        (OrderStatus.PREPARING, OrderStatus.ACCEPTED),
        (OrderStatus.READY, OrderStatus.PREPARING),
        (OrderStatus.COMPLETED, OrderStatus.READY),
    )
}
"""Steps that the bar can take back, and where that leads. An order that was called off or left
standing stays so: others may have got what it held, and its guest has ordered something else."""

RECALL_WITHIN_MS: Final = 10 * 60 * 1000
"""A slip of the finger shows when the next guest asks. Later, the drink is drunk."""


def recall_effect(status: str) -> StockEffect:
    """What the step that led to that status did to the stock, and taking it back undoes."""
    return TRANSITIONS[(RECALLS[status], status)].stock_effect


def is_recall_news(status: str) -> bool:
    """Whether whoever ordered is told that this step was taken back: they may be on their way."""
    return OrderStatus(status).phase is Phase.READY


def next_statuses(status: str) -> tuple[str, ...]:
    """Where somebody may take an order in that state, in the order of `TRANSITIONS`."""
    return tuple(target for source, target in TRANSITIONS if source == status)


def moving_on(status: str) -> str | None:
    """What an order in that state becomes if all goes well. None if it has ended."""
    return _first(status, OPEN | SOLD)


def calling_off(status: str) -> str | None:
    """What an order in that state becomes if the bar calls it off. None if it cannot."""
    return _first(status, frozenset({Phase.CALLED_OFF}))


def _first(status: str, phases: frozenset[Phase]) -> str | None:
    return next((to for to in next_statuses(status) if OrderStatus(to).phase in phases), None)
