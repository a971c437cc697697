"""What applying a command yields. A refusal is a normal result, equal on every replica."""

from typing import Any, Generic, TypeVar

import msgspec

from bitebyte.domain.kernel.entity import Entity

R = TypeVar("R")


class Accepted(msgspec.Struct, Generic[R], frozen=True, gc=False):
    """Done. `answer` is what the command says that it answers with."""

    answer: R
    is_replay: bool = False
    """It was done before, under the same idempotency key."""


class Shortage(msgspec.Struct, frozen=True, gc=False):
    """An ingredient that an order needs more of than there is, in base units."""

    ingredient_id: str
    name: str
    needed: int
    available: int
    base_unit: str


class FieldError(msgspec.Struct, frozen=True, gc=False):
    """A field at fault, by JSON pointer into the request body."""

    pointer: str
    message: str


class Refused(
    msgspec.Struct, frozen=True, gc=False, tag="refused", tag_field="r", omit_defaults=True
):
    """Not done, and why. `code` is stable snake_case and ends up in the HTTP answer.

    All fields are part of the state hash, so never edit a released `detail` or field message.
    Reword a detail in `api/http/refusal_details.py` instead.
    """

    code: str
    detail: str
    errors: tuple[FieldError, ...] = ()
    shortages: tuple[Shortage, ...] = ()
    current_version: int | None = None
    is_replay: bool = False


Result = Accepted[Any] | Refused


class Event(msgspec.Struct, frozen=True, gc=False):
    """Something that people watching want to know. Its log index is its position."""

    kind: str
    """`order.placed`, `stock.changed`, `stock.low`, `menu.published`, ..."""
    bar_id: str
    account_id: str
    """The one account besides the bar's staff that may see it; empty: none."""
    is_public: bool
    """Whether customers of the bar may see it too."""
    payload: dict[str, Any]
    """Small, JSON-able: ids, version, changed fields; never another customer's name."""


class Applied(msgspec.Struct, Generic[R], frozen=True, gc=False):
    """All that one entry did: the rows as they are now (each key at most once, in a fixed
    order), the events in order, and the answer for whoever asked."""

    result: Accepted[R] | Refused
    changes: tuple[Entity, ...] = ()
    events: tuple[Event, ...] = ()
