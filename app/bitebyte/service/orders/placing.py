"""Placing orders: one alone, or a group of those that came together
(docs/internals/performance.md)."""

import hashlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

import msgspec

from bitebyte.domain.commands import HANDLINGS
from bitebyte.domain.kernel.view import NotLoaded
from bitebyte.domain.orders.order import Order, OrderLineInput
from bitebyte.domain.orders.placing import PlaceChosenOrder, PlaceOrder
from bitebyte.domain.orders.terms import LineChoices
from bitebyte.domain.people.bar import Bar
from bitebyte.domain.people.business_days import BusinessDays
from bitebyte.node.types import Overloaded
from bitebyte.service.kernel.backend import Backend, Done, OrderOutcome
from bitebyte.service.orders.admission import Admission
from bitebyte.service.orders.order_meter import OrderMeter
from bitebyte.service.people.bars import Bars
from bitebyte.service.people.business_days import day_and_minute


class WantedOrder(msgspec.Struct, frozen=True, gc=False):
    """What somebody who is signed in asks for."""

    account_id: str
    bar: Bar
    lines: tuple[OrderLineInput, ...]
    idempotency_key: str
    total_minor_max: int | None = None
    choices: LineChoices = ()


@dataclass(frozen=True)
class Placing:
    """Reserves all that the lines of an order need, or nothing. Prices are the menu's."""

    _backend: Backend
    _bars: Bars
    _meter: OrderMeter
    admission: Admission = field(default_factory=Admission)

    async def place(self, wanted: WantedOrder) -> Done[Order]:
        """The order, once it is confirmed. Traced, if the running task is.

        Raises Denied `product_not_available`, `choice_not_available`, `insufficient_stock`,
        `invalid_order`, `idempotency_key_reused`, or `price_changed` above `total_minor_max`;
        Overloaded if too many wait already; what `Backend.propose` raises.
        """
        if self.admission.is_full:
            raise self.turn_away()
        began_s, ticket = self._meter.now_s(), self.admission.enter()
        try:
            (command,) = await self._commands_for((wanted,))
            placed = await self._backend.propose(None, command)
        except BaseException as error:
            self._meter.note_not_placed(error, began_s)
            raise
        finally:
            self.admission.leave(ticket)
        self._meter.note_placed(placed, began_s)
        return placed

    async def place_group(self, group: Sequence[WantedOrder]) -> list[OrderOutcome]:
        """For each, in their order, what `place` would return or raise. Not traced. They are one
        at least, and no more than `admission` has room for: the caller has turned away the rest."""
        began_s, ticket = self._meter.now_s(), self.admission.enter(len(group))
        try:
            outcomes = await self._backend.propose_orders(await self._commands_for(group))
        except Exception as error:  # noqa: BLE001  it is the outcome of each
            outcomes: list[OrderOutcome] = [error] * len(group)
        finally:
            self.admission.leave(ticket)
        self._meter.note_group(outcomes, began_s)
        return outcomes

    async def _commands_for(self, group: Sequence[WantedOrder]) -> list[PlaceOrder]:
        try:
            return self._commands_by(self._bars.business_days_at_once, group)
        except NotLoaded:
            days = await self._bars.business_days_of(wanted.bar.id for wanted in group)
            return self._commands_by(days.__getitem__, group)

    def _commands_by(
        self, days_of: Callable[[str], BusinessDays], group: Sequence[WantedOrder]
    ) -> list[PlaceOrder]:
        now_ms = self._backend.now_ms()
        moments: dict[str, tuple[str, int]] = {}
        commands: list[PlaceOrder] = []
        for wanted in group:
            bar = wanted.bar
            if bar.id not in moments:
                moments[bar.id] = day_and_minute(now_ms, bar.timezone, days_of(bar.id))
            day, minute = moments[bar.id]
            commands.append(self._command_for(wanted, now_ms, day, minute))
        return commands

    def _command_for(self, wanted: WantedOrder, at_ms: int, day: str, minute: int) -> PlaceOrder:
        account_id, bar_id, choices = wanted.account_id, wanted.bar.id, wanted.choices
        plain = PlaceOrder(
            id=self._backend.ids.new_id(at_ms),
            at_ms=at_ms,
            actor_id=account_id,
            bar_id=bar_id,
            lines=wanted.lines,
            idempotency_key=wanted.idempotency_key,
            request_hash=request_hash(account_id, bar_id, wanted.lines, choices),
            business_day=day,
            minute_of_week=minute,
        )
        # Not by trying: while a member is away, each order would wait seconds for the level. While
        # an upgrade is under way guests go on ordering as before it: no bar has rules yet.
        if any(choices) or (
            wanted.total_minor_max is not None
            and HANDLINGS[PlaceChosenOrder].level <= self._backend.node.cluster.cluster_version
        ):
            return PlaceChosenOrder(
                **msgspec.structs.asdict(plain),
                choices=choices,
                total_minor_max=wanted.total_minor_max,
            )
        return plain

    def turn_away(self) -> Overloaded:
        """Counts an order for which there is no room, and says so."""
        error = Overloaded("too many orders are waiting already")
        self._meter.note_not_placed(error, self._meter.now_s())
        self._backend.node.meter.note_no_answer(PlaceOrder, error)
        return error


def request_hash(
    account_id: str, bar_id: str, lines: tuple[OrderLineInput, ...], choices: LineChoices = ()
) -> str:
    """Names the request: whitespace and the order of keys in its JSON make no difference."""
    asked = (account_id, bar_id, lines, choices) if any(choices) else (account_id, bar_id, lines)
    return hashlib.sha256(msgspec.json.encode(asked)).hexdigest()
