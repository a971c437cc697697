"""A reference model of physical stock, which imports nothing from BiteByte.

The shelf holds one main ingredient, which is bought in packs. Open orders are promised some of
it, and a promise adds no stock. The only drink takes one pour, a splash of untracked soda, and a
cherry if one is left.

Each event is a function from a shelf to the shelves that may follow. `REFUSED` among them means
that the event may be refused, which changes nothing.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import permutations
from typing import Final, Literal, NamedTuple, TypeVar

T = TypeVar("T")
Amount = int | Fraction
Recounted = Literal["no", "maybe", "yes"]
"""Whether staff have set the stock level since an event. That level already corrects any mistake
in the event, so undoing the event must not change it. After an estimate, it is "maybe"."""

REFUSED: Final = None
NOTHING: Final = frozenset({0})
UNMADE: Final = ("placed", "accepted", "preparing")
FORWARD: Final = (*UNMADE, "ready", "completed")


class Goods(NamedTuple):
    """An ingredient that is bought `bought` packs at a time. Amounts are in `unit`."""

    name: str
    unit: str
    pack: int
    bought: int
    pour: int


@dataclass(frozen=True)
class Ticket:
    """An order. `poured` and `garnished` are the amounts that its drinks took from the shelf."""

    name: str
    status: str
    drinks: int
    served: int = 0
    poured: int = 0
    garnished: int = 0
    uncounted: frozenset[int] = NOTHING
    uncounted_cherries: frozenset[int] = NOTHING
    """The amount taken since the last recount. Each doubtful recount adds a possible value."""
    added: int = 0
    """The number of drinks that were added after the order was placed."""
    is_voided: bool = False
    """True if its made drinks were voided on the tab, so a recall may leave nothing to void."""

    @property
    def is_poured(self) -> bool:
        return self.poured > 0

    @property
    def unmade(self) -> int:
        return self.drinks - self.served if self.status in UNMADE else 0


class Entry(NamedTuple):
    """A delivery or a spill that staff recorded, possibly by mistake."""

    name: str
    change: int
    recounted: Recounted = "no"
    is_reversed: bool = False


@dataclass(frozen=True)
class Shelf:
    goods: Goods
    held: Amount
    cherries: int
    batches: int = 0
    has_soda: bool = True
    vermouth: int | None = None
    """The stock of vermouth, or None until the host selects it on the shelf."""
    spare: int = 0
    """The stock of a duplicate ingredient, until it is merged into the main one."""
    tickets: tuple[Ticket, ...] = ()
    entries: frozenset[Entry] = frozenset()
    answers: frozenset[tuple[str, bool]] = frozenset()
    """The idempotency keys of completed requests, and whether each was accepted."""
    just_said: str = ""
    """The last estimate, if the shelf has not changed since. A repeat means the same bottle."""
    said_lately: str = ""
    """The last estimate, even if orders followed it. A repeat may mean the same or a new bottle."""
    is_just_counted: bool = False
    """An event in the same millisecond as a count may be ordered before that count."""

    @property
    def promised(self) -> int:
        return self.goods.pour * sum(one.unmade for one in self.tickets)

    @property
    def set_aside(self) -> Amount:
        return min(self.held, self.promised)

    @property
    def on_sale(self) -> Amount:
        return self.held - self.set_aside

    def can_sell(self, drinks: int) -> bool:
        return self.has_soda and drinks * self.goods.pour <= self.on_sale

    def ticket(self, name: str) -> Ticket:
        return next(one for one in self.tickets if one.name == name)

    def with_ticket(self, ticket: Ticket) -> "Shelf":
        others = (one for one in self.tickets if one.name != ticket.name)
        return replace(self, tickets=tuple(sorted((*others, ticket), key=lambda one: one.name)))


After = list[Shelf | None]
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
            reached = {after for shelf in reached for after in _after(shelf, call)}
        found |= {replace(shelf, is_just_counted=False) for shelf in reached}
    return found


def _after(shelf: Shelf, call: Answered) -> list[Shelf]:
    if (call.key, True) in shelf.answers:
        return [shelf] if call.is_accepted else []
    if (call.key, False) in shelf.answers and not call.is_accepted:
        return [shelf]
    answers = shelf.answers | {(call.key, call.is_accepted)} if call.key else shelf.answers
    return [
        replace(_expire_estimate(shelf, after or shelf), answers=answers)
        for after in call.event(shelf)
        if (after is not REFUSED) == call.is_accepted
    ]


def _expire_estimate(before: Shelf, after: Shelf) -> Shelf:
    """Clears the last estimate if another event has changed the shelf."""
    has_changed = (before.held, before.promised) != (after.held, after.promised)
    is_old = has_changed and before.just_said == after.just_said
    return replace(after, just_said="") if is_old else after


# The shelf


def deliver(shelf: Shelf, name: str, amount: int) -> After:
    # Refilling an empty shelf counts as a recount, because staff saw that it was empty.
    is_counted = shelf.is_just_counted or not shelf.held
    return [_record_entry(replace(shelf, is_just_counted=is_counted), name, amount)]


def spill(shelf: Shelf, name: str, amount: int) -> After:
    return [_record_entry(shelf, name, -amount) if amount <= shelf.on_sale else REFUSED]


def reverse(shelf: Shelf, name: str) -> After:
    """Reverses a mistaken entry. It is refused if the stock has been poured since."""
    entry = next(one for one in shelf.entries if one.name == name)
    if entry.is_reversed:
        return [shelf]
    kept = replace(shelf, entries=shelf.entries - {entry} | {entry._replace(is_reversed=True)})
    back = replace(kept, held=shelf.held - entry.change) if entry.change <= shelf.held else REFUSED
    return _unless_recounted(entry.recounted, back, kept)


def _record_entry(shelf: Shelf, name: str, change: int) -> Shelf:
    entry = Entry(name, change, "maybe" if shelf.is_just_counted else "no")
    return replace(shelf, held=shelf.held + change, entries=shelf.entries | {entry})


def _unless_recounted(recounted: Recounted, taken_back: T, kept: T) -> list[T]:
    return {"no": [taken_back], "maybe": [taken_back, kept], "yes": [kept]}[recounted]


def adjust(shelf: Shelf, change: int) -> After:
    held = shelf.held + change
    return [_recount(shelf, held, "maybe") if held >= shelf.set_aside else REFUSED]


def count(shelf: Shelf, amount: int) -> After:
    """An exact count is refused if it is below the stock that is reserved for open orders."""
    return [_recount(shelf, amount) if amount >= shelf.set_aside else REFUSED]


def count_tenths(shelf: Shelf, tenths: int) -> After:
    """A count in tenths confirms the stock if it is within a tenth of a bottle and not zero."""
    tenth = shelf.goods.pack // 10
    agrees = tenths and abs(tenths * tenth - shelf.held) < tenth
    return [_recount(shelf, shelf.held)] if agrees else count(shelf, tenths * tenth)


def count_cherries(shelf: Shelf, amount: int) -> After:
    tickets = (replace(one, uncounted_cherries=NOTHING) for one in shelf.tickets)
    return [replace(shelf, cherries=amount, tickets=tuple(tickets), is_just_counted=True)]


def count_and_reject(shelf: Shelf, amount: int, name: str) -> After:
    return [
        after for one in call_off(shelf, name) for after in (count(one, amount) if one else [one])
    ]


def see_level(shelf: Shelf, amount: int) -> After:
    """Sets the level, even below what was promised. Zero is the "It's empty" button."""
    return [_recount(shelf, amount)]


def open_new(shelf: Shelf) -> After:
    """A new bottle replaces the old bottle's unreserved stock. New fruit adds to the stock."""
    goods = shelf.goods
    if goods.bought > 1:
        return [_recount(shelf, shelf.held + goods.bought * goods.pack, "maybe")]
    return _at_least(shelf, goods.pack, "new bottle")


def see_some_left(shelf: Shelf) -> After:
    goods = shelf.goods
    return _at_least(shelf, max(Fraction(goods.pack * goods.bought, 4), goods.pour), "some left")


def _at_least(shelf: Shelf, amount: Amount, statement: str) -> After:
    if shelf.just_said == statement:
        return [shelf]
    held = max(shelf.held, shelf.set_aside + amount)
    seen = replace(_recount(shelf, held, "maybe"), just_said=statement, said_lately=statement)
    if (shelf.said_lately, statement, held) == ("new bottle", "some left", shelf.held):
        return [shelf] if shelf.just_said == "new bottle" else [seen, shelf]
    return [seen, shelf] if shelf.said_lately == statement else [seen]


def make_batch(shelf: Shelf) -> After:
    left = replace(shelf, held=shelf.held - shelf.goods.pour, batches=shelf.batches + 1)
    return [left if shelf.goods.pour <= shelf.on_sale else REFUSED]


def merge_spare(shelf: Shelf) -> After:
    return [replace(shelf, held=shelf.held + shelf.spare, spare=0)]


def do_paperwork(shelf: Shelf) -> After:
    return [shelf]


def see_soda(shelf: Shelf, *, is_there: bool) -> After:
    return [replace(shelf, has_soda=is_there)]


def tick_vermouth(shelf: Shelf, amount: int) -> After:
    """Only the first selection on the shelf page sets the vermouth's stock."""
    return [replace(shelf, vermouth=amount) if shelf.vermouth is None else shelf]


def _recount(shelf: Shelf, held: Amount, recounted: Recounted = "yes") -> Shelf:
    tickets = tuple(
        replace(one, uncounted=NOTHING if recounted == "yes" else one.uncounted | NOTHING)
        for one in shelf.tickets
    )
    entries = frozenset(
        one if one.recounted == "yes" else one._replace(recounted=recounted)
        for one in shelf.entries
    )
    return replace(
        shelf,
        held=held,
        tickets=tickets,
        entries=entries,
        just_said="",
        said_lately="",
        is_just_counted=True,
    )


# Orders


def order(shelf: Shelf, name: str, drinks: int, status: str) -> After:
    if not shelf.can_sell(drinks):
        return [REFUSED]
    ticket = Ticket(name, status, drinks)
    return [shelf.with_ticket(ticket) if status in UNMADE else _made(shelf, ticket, drinks)]


def advance(shelf: Shelf, name: str, to: str) -> After:
    ticket = shelf.ticket(name)
    if ticket.status != FORWARD[FORWARD.index(to) - 1]:
        return [REFUSED]
    moved = replace(ticket, status=to)
    return [_made(shelf, moved, ticket.unmade) if to == "ready" else shelf.with_ticket(moved)]


def call_off(shelf: Shelf, name: str) -> After:
    """Releases an order's reserved stock. Drinks that were already served stay served."""
    ticket = shelf.ticket(name)
    if ticket.status not in UNMADE:
        return [REFUSED]
    if ticket.served:
        return [shelf.with_ticket(replace(ticket, status="completed", drinks=ticket.served))]
    return [shelf.with_ticket(replace(ticket, status="called off"))]


def pour_away(shelf: Shelf, name: str) -> After:
    """Cancels an order whose drinks were being made, and wastes their ingredients."""
    unmade = shelf.ticket(name).unmade
    return [one and _poured(one, unmade) for one in call_off(shelf, name)]


def remake_one(shelf: Shelf, name: str) -> After:
    is_possible = shelf.ticket(name).status in FORWARD and shelf.goods.pour <= shelf.on_sale
    return [_poured(shelf, 1) if is_possible else REFUSED]


def reject(shelf: Shelf, name: str) -> After:
    return call_off(shelf, name) if shelf.ticket(name).status == "placed" else [REFUSED]


def restore(shelf: Shelf, name: str) -> After:
    ticket = shelf.ticket(name)
    return (
        order(shelf, name, ticket.drinks, "accepted") if ticket.status == "expired" else [REFUSED]
    )


def mark_made(shelf: Shelf, name: str) -> After:
    """The drinks were made at an unknown time, so a count may already reflect their use."""
    ticket = shelf.ticket(name)
    if not ticket.unmade:
        return [REFUSED]
    done = replace(ticket, status="completed")
    # A count found all the drinks gone, or none, or all but those that were added after it.
    late = {*range(min(ticket.added, ticket.unmade) + 1), ticket.unmade}
    return [_made(shelf, done, drinks, cherries) for drinks in late for cherries in late]


def serve_one(shelf: Shelf, name: str) -> After:
    ticket = shelf.ticket(name)
    if ticket.status not in FORWARD[:4] or ticket.served == ticket.drinks:
        return [REFUSED]
    status = "ready" if ticket.status == "ready" else "preparing"
    served = ticket.served + 1
    after = replace(
        ticket, served=served, status="completed" if served == ticket.drinks else status
    )
    return [_made(shelf, after, 1) if ticket.unmade else shelf.with_ticket(after)]


def raise_to(shelf: Shelf, name: str, drinks: int) -> After:
    """Orders more of the drink. A second request for the same number is refused."""
    ticket = shelf.ticket(name)
    if ticket.status not in UNMADE or drinks == ticket.drinks:
        return [REFUSED]
    fits = drinks < ticket.drinks or shelf.can_sell(drinks - ticket.drinks)
    added = max(0, ticket.added + drinks - ticket.drinks)
    return [shelf.with_ticket(replace(ticket, drinks=drinks, added=added)) if fits else REFUSED]


def void_on_tab(shelf: Shelf, name: str) -> After:
    """Voids an order on its tab, which cancels the drinks that are not made yet."""
    ticket = shelf.ticket(name)
    if not ticket.unmade:
        return [shelf.with_ticket(replace(ticket, is_voided=True)), REFUSED]
    return [*call_off(shelf, name), *([REFUSED] if ticket.is_voided else [])]


def recall_ready(shelf: Shelf, name: str) -> After:
    """Moves a ready order back to preparing and returns its stock."""
    ticket = shelf.ticket(name)
    if ticket.status != "ready":
        return [REFUSED]
    return _put_back(shelf, replace(ticket, status="preparing"))


def undo_sale(shelf: Shelf, name: str) -> After:
    ticket = shelf.ticket(name)
    if ticket.status not in FORWARD:
        return [REFUSED]
    return _put_back(shelf, replace(ticket, status="called off"))


def preview_undoing(shelf: Shelf, name: str) -> After:
    return [shelf if shelf.ticket(name).status in FORWARD else REFUSED]


def _made(shelf: Shelf, ticket: Ticket, drinks: int, cherries: int | None = None) -> Shelf:
    poured = drinks * shelf.goods.pour
    garnished = min(shelf.cherries, drinks if cherries is None else cherries)
    doubt = NOTHING if shelf.is_just_counted else frozenset[int]()
    made = replace(
        ticket,
        poured=ticket.poured + poured,
        garnished=ticket.garnished + garnished,
        uncounted=doubt | {one + poured for one in ticket.uncounted},
        uncounted_cherries=doubt | {one + garnished for one in ticket.uncounted_cherries},
    )
    return replace(_poured(shelf.with_ticket(made), drinks), cherries=shelf.cherries - garnished)


def _poured(shelf: Shelf, drinks: int) -> Shelf:
    """Pours drinks. Pouring more than is held empties the bottle, which acts as a recount."""
    held, cherries = shelf.held - drinks * shelf.goods.pour, max(0, shelf.cherries - drinks)
    left = replace(shelf, held=held, cherries=cherries)
    if held >= 0:
        return left
    # An empty bottle does not prove a delivery wrong, so its reversal may still remove stock.
    deliveries = {one for one in left.entries if one.change > 0 and one.recounted != "yes"}
    emptied = _recount(replace(left, entries=left.entries - deliveries), 0)
    doubtful = {one._replace(recounted="maybe") for one in deliveries}
    return replace(emptied, entries=emptied.entries | doubtful)


def _put_back(shelf: Shelf, ticket: Ticket) -> After:
    """Returns an order's stock to the shelf, unless a recount already includes it."""
    unmade = Ticket(ticket.name, ticket.status, ticket.drinks, ticket.served, added=ticket.added)
    shelf = shelf.with_ticket(replace(unmade, is_voided=ticket.is_voided))
    return [
        replace(shelf, held=shelf.held + poured, cherries=shelf.cherries + garnished)
        for poured in ticket.uncounted
        for garnished in ticket.uncounted_cherries
    ]
