"""A reference model of physical stock, which imports nothing from BiteByte.

The shelf holds one main ingredient, which is bought in packs. Open orders are promised some of
it, and a promise adds no stock. The only drink takes one pour, a splash of untracked soda, and a
cherry if one is left.

The model keeps what really happened, in order, and replays it for every figure. Undoing something
takes it out of that history, and "Made" puts a pour back where it belongs. Each event returns the
one shelf that follows, or `REFUSED`, which changes nothing.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import permutations
from typing import Final, Literal, NamedTuple

Amount = int | Fraction

REFUSED: Final = None
UNMADE: Final = ("placed", "accepted", "preparing")
FORWARD: Final = (*UNMADE, "ready", "completed")
OPEN_DRINKS_MAX: Final = 20
"""A new bar's limit for each customer."""


class Goods(NamedTuple):
    """An ingredient that is bought `bought` packs at a time. Amounts are in `unit`."""

    name: str
    unit: str
    pack: int
    bought: int
    pour: int


class Entry(NamedTuple):
    """A change by `amount`, a count that found `amount`, or the start of one drink. `name` is the
    request or order that can undo it."""

    kind: Literal["change", "count", "start"]
    amount: Amount = 0
    name: str = ""
    precision: int = 0
    holds_orders: bool = False
    """True for an estimate that assumed that the drinks of open orders were still in the bottle."""
    ahead: Amount = 0
    """Positive for a bottle that was opened before its delivery, negative for that delivery."""


History = tuple[Entry, ...]


def book(history: History) -> Amount:
    level = 0
    for entry in history:
        level = entry.amount if entry.kind == "count" else level + entry.amount
    return level


def without(history: History, kind: str, name: str, last: int | None = None) -> History:
    """Removes the entries of this kind and name, or only the last few."""
    found = [at for at, entry in enumerate(history) if (entry.kind, entry.name) == (kind, name)]
    gone = found if last is None else found[::-1][:last]
    return tuple(entry for at, entry in enumerate(history) if at not in gone)


@dataclass(frozen=True)
class Ticket:
    name: str
    status: str
    drinks: int
    served: int = 0

    @property
    def unmade(self) -> int:
        return self.drinks - self.served if self.status in UNMADE else 0


@dataclass(frozen=True)
class Shelf:
    goods: Goods
    history: History
    cherry_history: History
    batches: int = 0
    has_soda: bool = True
    vermouth: int | None = None
    """The stock of vermouth, or None until the host adds it to the shelf."""
    spare: int = 0
    """The stock of a duplicate ingredient, until it is merged into the main one."""
    tickets: tuple[Ticket, ...] = ()
    answers: frozenset[tuple[str, bool]] = frozenset()
    """The idempotency keys of completed requests, and whether each was accepted."""
    count_number: int = 0
    last_said: str = ""
    """The tap that made the last count. The clock stands still, so a repeat is the same tap."""

    @property
    def held(self) -> Amount:
        return max(book(self.history), 0)

    @property
    def cherries(self) -> Amount:
        return max(book(self.cherry_history), 0)

    @property
    def variance(self) -> Amount:
        differences = (
            (entry.amount - book(self.history[:at]), entry.precision)
            for at, entry in enumerate(self.history)
            if entry.kind == "count"
        )
        return sum(amount for amount, precision in differences if abs(amount) >= precision)

    @property
    def promised(self) -> int:
        return self.goods.pour * sum(ticket.unmade for ticket in self.tickets)

    @property
    def set_aside(self) -> Amount:
        return min(self.held, self.promised)

    @property
    def on_sale(self) -> Amount:
        return self.held - self.set_aside

    @property
    def soda_short(self) -> int:
        return 0 if self.has_soda else 10 * sum(ticket.unmade for ticket in self.tickets)

    def can_sell(self, drinks: int) -> bool:
        return self.has_soda and drinks * self.goods.pour <= self.on_sale

    def ticket(self, name: str) -> Ticket:
        return next(ticket for ticket in self.tickets if ticket.name == name)

    def with_ticket(self, ticket: Ticket) -> Shelf:
        """Stores the ticket, and notes when each of its drinks in preparation was started."""
        others = (other for other in self.tickets if other.name != ticket.name)
        shelf = replace(self, tickets=tuple(sorted((*others, ticket), key=lambda one: one.name)))
        if ticket.status == "ready":
            return shelf
        start = Entry("start", name=ticket.name)
        more = (ticket.unmade if ticket.status == "preparing" else 0) - self.history.count(start)
        return shelf.edited(
            lambda history: without(history, "start", ticket.name, max(-more, 0)) + (start,) * more
        )

    def edited(self, edit: Callable[[History], History]) -> Shelf:
        return replace(self, history=edit(self.history), cherry_history=edit(self.cherry_history))

    def changed(self, amount: Amount, name: str = "", ahead: Amount = 0) -> Shelf:
        return replace(self, history=(*self.history, Entry("change", amount, name, ahead=ahead)))


class Shown(NamedTuple):
    """The figures on a screen, which a request sends as its preconditions. None is not sent."""

    count_number: int | None = None
    held: Amount | None = None

    def matches(self, shelf: Shelf) -> bool:
        return self.count_number in (None, shelf.count_number) and self.held in (None, shelf.held)


After = Shelf | None
Event = Callable[[Shelf], After]


class Answered(NamedTuple):
    """A call and its outcome. Calls with the same `key` are one request, sent more than once."""

    event: Event
    key: str
    is_accepted: bool


def explanations(shelves: Iterable[Shelf], calls: Sequence[Answered]) -> set[Shelf]:
    """Returns every shelf that can result from these calls, in any order, with these outcomes."""
    found, shelves = set[Shelf](), set(shelves)
    for sequence in permutations(calls):
        reached = shelves
        for call in sequence:
            reached = {after for shelf in reached if (after := _after(shelf, call))}
        found |= reached
    return found


def _after(shelf: Shelf, call: Answered) -> Shelf | None:
    """Returns None if the call cannot have had its outcome on this shelf."""
    if (call.key, True) in shelf.answers:
        return shelf if call.is_accepted else None
    if (call.key, False) in shelf.answers and not call.is_accepted:
        return shelf
    answers = shelf.answers | {(call.key, call.is_accepted)} if call.key else shelf.answers
    after = call.event(shelf)
    is_possible = (after is not REFUSED) == call.is_accepted
    return replace(after or shelf, answers=answers) if is_possible else None


def upgraded(shelf: Shelf) -> Shelf:
    """Level 15 has not numbered its counts, nor stored when a ready order was started."""
    ready = {Entry("start", name=one.name) for one in shelf.tickets if one.status == "ready"}
    shelf = shelf.edited(lambda history: tuple(one for one in history if one not in ready))
    return replace(shelf, count_number=0)


# The shelf


def deliver(shelf: Shelf, name: str, amount: int) -> After:
    opened = min(sum(entry.ahead for entry in shelf.history), amount)
    return shelf.changed(amount - opened, name, -opened)


def spill(shelf: Shelf, name: str, amount: int) -> After:
    return shelf.changed(-amount, name) if amount <= shelf.on_sale else REFUSED


def reverse(shelf: Shelf, name: str) -> After:
    """Reverses a mistaken change or count. It is refused if it added more than is left, or
    if it opened a bottle that a delivery has included since."""
    kept = tuple(entry for entry in shelf.history if entry.name != name)
    if book(shelf.history) - book(kept) > shelf.held or sum(entry.ahead for entry in kept) < 0:
        return REFUSED
    last = next((entry for entry in reversed(shelf.history) if entry.kind == "count"), None)
    said = "" if last and last.name == name else shelf.last_said
    return replace(shelf, history=kept, last_said=said)


def adjust(shelf: Shelf, change: int) -> After:
    return shelf.changed(change) if shelf.held + change >= shelf.set_aside else REFUSED


def see_level(shelf: Shelf, amount: Amount, name: str = "", said: str = "", **more) -> Shelf:
    """Counts, even less than was promised. Zero is the "It's empty" button."""
    history = (*shelf.history, Entry("count", amount, name, **more))
    return replace(shelf, history=history, count_number=shelf.count_number + 1, last_said=said)


def count(shelf: Shelf, amount: int, precision: int = 0) -> After:
    """A count that allows no shortfall is refused if open orders have reserved more."""
    return see_level(shelf, amount, precision=precision) if amount >= shelf.set_aside else REFUSED


def count_unless_changed(shelf: Shelf, amount: int, shown: Shown, name: str = "") -> After:
    return see_level(shelf, amount, name) if shown.matches(shelf) else REFUSED


def count_tenths(shelf: Shelf, tenths: int) -> After:
    """A count in tenths confirms the stock if it is within a tenth of a bottle and not zero."""
    tenth = shelf.goods.pack // 10
    agrees = tenths and abs(tenths * tenth - shelf.held) < tenth
    return count(shelf, shelf.held if agrees else tenths * tenth, tenth if tenths else 0)


def count_cherries(shelf: Shelf, amount: int) -> After:
    return replace(shelf, cherry_history=(*shelf.cherry_history, Entry("count", amount)))


def count_and_reject(shelf: Shelf, amount: int, name: str) -> After:
    rejected = call_off(shelf, name)
    return rejected and count(rejected, amount)


def open_new(shelf: Shelf, shown: Shown, name: str = "") -> After:
    """A new bottle leaves whole bottles, at least one. New fruit adds to the stock."""
    goods = shelf.goods
    if goods.bought == 1:
        return _at_least(shelf, goods.pack, "new bottle", shown, name)
    return shelf.changed(goods.bought * goods.pack) if shown.matches(shelf) else REFUSED


def see_some_left(shelf: Shelf, shown: Shown, name: str = "") -> After:
    goods = shelf.goods
    least = max(Fraction(goods.pack * goods.bought, 4), goods.pour)
    return _at_least(shelf, least, "some left", shown, name)


def _at_least(shelf: Shelf, amount: Amount, said: str, shown: Shown, name: str) -> After:
    may_repeat = shown.count_number is None or shown.count_number < shelf.count_number
    if may_repeat and shelf.last_said == said:
        return shelf
    if not shown.matches(shelf):
        return REFUSED
    holds_orders = shelf.set_aside > 0
    if said == "some left":
        level = shelf.set_aside + max(amount, shelf.on_sale)
    elif 10 * shelf.held > 9 * amount:  # The old bottle may have given a little of the spare.
        level = (2 * shelf.held + amount) // (2 * amount) * amount
    else:
        emptied = see_level(shelf, 0, name, said, holds_orders=holds_orders)
        return emptied.changed(amount, name, ahead=amount)
    if level == shelf.held:
        return shelf
    return see_level(shelf, level, name, said, holds_orders=holds_orders)


def make_batch(shelf: Shelf) -> After:
    left = replace(shelf.changed(-shelf.goods.pour), batches=shelf.batches + 1)
    return left if shelf.goods.pour <= shelf.on_sale else REFUSED


def merge_spare(shelf: Shelf) -> After:
    return replace(shelf.changed(shelf.spare), spare=0) if shelf.spare else shelf


def do_paperwork(shelf: Shelf) -> After:
    return shelf


def see_soda(shelf: Shelf, *, is_there: bool) -> After:
    return replace(shelf, has_soda=is_there)


def count_vermouth(shelf: Shelf, amount: int) -> After:
    return replace(shelf, vermouth=amount)


# Orders


def order(shelf: Shelf, name: str, drinks: int, status: str) -> After:
    own = (ticket for ticket in shelf.tickets if not ticket.name.startswith("ring_up"))
    waiting = sum(ticket.unmade for ticket in own)
    if not shelf.can_sell(drinks) or (status == "placed" and waiting + drinks > OPEN_DRINKS_MAX):
        return REFUSED
    placed = shelf.with_ticket(Ticket(name, status, drinks))
    return placed if status in UNMADE else _poured(placed, drinks, name)


def advance(shelf: Shelf, name: str, to: str) -> After:
    ticket = shelf.ticket(name)
    if ticket.status != FORWARD[FORWARD.index(to) - 1]:
        return REFUSED
    moved = shelf.with_ticket(replace(ticket, status=to))
    return _poured(moved, ticket.unmade, name) if to == "ready" else moved


def call_off(shelf: Shelf, name: str) -> After:
    """Releases an order's reserved stock. Drinks that were already served stay served."""
    ticket = shelf.ticket(name)
    if ticket.status not in UNMADE:
        return REFUSED
    if ticket.served:
        return shelf.with_ticket(replace(ticket, status="completed", drinks=ticket.served))
    return shelf.with_ticket(replace(ticket, status="called off"))


def pour_away(shelf: Shelf, name: str) -> After:
    """Cancels an order whose drinks were being made, and wastes their ingredients."""
    cancelled = call_off(shelf, name)
    return cancelled and _poured(cancelled, shelf.ticket(name).unmade)


def remake_one(shelf: Shelf, name: str) -> After:
    is_possible = shelf.ticket(name).status in FORWARD and shelf.goods.pour <= shelf.on_sale
    return _poured(shelf, 1) if is_possible else REFUSED


def reject(shelf: Shelf, name: str) -> After:
    return call_off(shelf, name) if shelf.ticket(name).status == "placed" else REFUSED


def restore(shelf: Shelf, name: str) -> After:
    ticket = shelf.ticket(name)
    return order(shelf, name, ticket.drinks, "accepted") if ticket.status == "expired" else REFUSED


def mark_made(shelf: Shelf, name: str) -> After:
    """A started drink was gone by the next count, unless a later estimate took it to be in the
    bottle. Any other is poured now."""
    ticket = shelf.ticket(name)
    if not ticket.unmade:
        return REFUSED
    done = replace(ticket, status="completed")
    if ticket.status != "preparing":
        return _poured(shelf.with_ticket(done), ticket.unmade, name)
    return replace(
        shelf,
        history=_poured_earlier(shelf.history, name, lambda _: shelf.goods.pour),
        cherry_history=_poured_earlier(shelf.cherry_history, name, lambda left: min(left, 1)),
    ).with_ticket(done)


def _poured_earlier(history: History, name: str, takes: Callable[[Amount], Amount]) -> History:
    start = Entry("start", name=name)
    while start in history:
        at = history.index(start)
        history = history[:at] + history[at + 1 :]
        at = max([at, *(n + 1 for n, entry in enumerate(history) if entry.holds_orders)])
        while at < len(history) and history[at].kind != "count":
            at += 1
        pour = Entry("change", -takes(max(book(history[:at]), 0)), name)
        history = (*history[:at], pour, *history[at:])
    return history


def serve_one(shelf: Shelf, name: str) -> After:
    ticket = shelf.ticket(name)
    if ticket.status not in FORWARD[:4] or ticket.served == ticket.drinks:
        return REFUSED
    status = "ready" if ticket.status == "ready" else "preparing"
    served = ticket.served + 1
    after = shelf.with_ticket(
        replace(ticket, served=served, status="completed" if served == ticket.drinks else status)
    )
    return _poured(after, 1, name) if ticket.unmade else after


def set_quantity(shelf: Shelf, name: str, drinks: int) -> After:
    """Changes the number of drinks. One that is taken off a ready order stays poured, as waste."""
    ticket = shelf.ticket(name)
    more, is_ready = drinks - ticket.drinks, ticket.status == "ready"
    if ticket.status not in FORWARD[:4] or not more or drinks < ticket.served:
        return REFUSED
    if more > 0 and (is_ready or not shelf.can_sell(more)):
        return REFUSED
    status = "completed" if drinks == ticket.served else ticket.status
    after = shelf.with_ticket(replace(ticket, drinks=drinks, status=status))
    return after.edited(lambda history: _wasted(history, name, -more)) if is_ready else after


def _wasted(history: History, name: str, drinks: int) -> History:
    pours = [at for at, entry in enumerate(history) if (entry.kind, entry.name) == ("change", name)]
    return tuple(
        entry._replace(name="") if at in pours[-drinks:] else entry
        for at, entry in enumerate(history)
    )


def void_on_tab(shelf: Shelf, name: str, *, is_unpoured: bool) -> After:
    """Voids a register ticket on its tab, which cancels it. Its ready and served drinks stay used,
    unless staff say that they were not poured."""
    ticket = shelf.ticket(name)
    if is_unpoured:
        return undo_sale(shelf, name)
    if ticket.status not in FORWARD:
        return REFUSED
    return shelf.with_ticket(replace(ticket, status="called off"))


def recall_ready(shelf: Shelf, name: str) -> After:
    """Moves a ready order back to preparing. Its unserved drinks were not poured after all."""
    ticket = shelf.ticket(name)
    if ticket.status != "ready":
        return REFUSED
    recalled = shelf.with_ticket(replace(ticket, status="preparing"))
    return recalled.edited(lambda its: without(its, "change", name, ticket.drinks - ticket.served))


def undo_sale(shelf: Shelf, name: str) -> After:
    ticket = shelf.ticket(name)
    if ticket.status not in FORWARD:
        return REFUSED
    undone = shelf.with_ticket(replace(ticket, status="called off"))
    return undone.edited(lambda history: without(history, "change", name))


def preview_undoing(shelf: Shelf, name: str) -> After:
    return shelf if shelf.ticket(name).status in FORWARD else REFUSED


def _poured(shelf: Shelf, drinks: int, name: str = "") -> Shelf:
    for _ in range(drinks):
        cherry = Entry("change", -min(shelf.cherries, 1), name)
        shelf = shelf.changed(-shelf.goods.pour, name)
        shelf = replace(shelf, cherry_history=(*shelf.cherry_history, cherry))
    return shelf
