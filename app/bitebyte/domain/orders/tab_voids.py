"""Voiding a drink on a tab also removes it from its order, so that no report counts it as sold.

A drink that was poured becomes waste, and any other returns its stock. The first rule that applies:

1. Staff may say whether it was poured.
2. A sale that skipped the board was not, because nothing recorded a pour.
3. Any other drink was poured if it is ready or served.

Below `SERVINGS_LEVEL`, made drinks stay in their order, unless the void covers a whole register
sale that was never poured.
"""

from collections.abc import Iterable
from itertools import islice
from typing import Final

from bitebyte.domain.billing.manual_charges import CorrectTab, correct_tab
from bitebyte.domain.billing.tab import SERVINGS_LEVEL, OrderTabs, Tab, TabLineKind
from bitebyte.domain.billing.tab_storage import find_tab, reads_tabs
from bitebyte.domain.billing.tab_writer import TabWriter, expect
from bitebyte.domain.billing.till_requests import reads_tab, till_handler
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.stock import refuse_excess
from bitebyte.domain.kernel.handlers import ReadSet, merge_reads, with_extra_reads
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, require
from bitebyte.domain.orders.amendments import AmendedLine, Amendment
from bitebyte.domain.orders.edits import EDITS_LEVEL
from bitebyte.domain.orders.order import Order, ReservationState
from bitebyte.domain.orders.order_reversal import (
    Undoing,
    for_amending,
    reads_undone_stock,
    restore_batches,
    undo_order,
)
from bitebyte.domain.orders.order_stock import consumed_by
from bitebyte.domain.orders.serving_charges import ChargeRef
from bitebyte.domain.orders.status import SOLD, OrderStatus
from bitebyte.domain.orders.transitions import finish_amendment, reads_amendment

VOID_SCANNED_LINES_MAX: Final = 1_000_000
"""The most tab lines that one void may scan. Each order scans every line of its tabs, so a
full tab of single-drink orders needs half of this."""

RETURN_WITHIN_MS: Final = 3_600_000
"""Below `SERVINGS_LEVEL`, only an owner can cancel an older sale, by undoing it."""

RETURNED_SALES_MAX: Final = 10
"""Below `SERVINGS_LEVEL`, the most sales whose stock one void returns."""


def correct_tab_and_orders(books: TabWriter, command: CorrectTab) -> Tab:
    """Runs `correct_tab`, then removes voided drinks from their orders and their other tabs."""
    if not _reaches_orders(books.changes, command):
        return correct_tab(books, command)
    before = books.tab(command.tab_id)
    mistaken = _mistaken_sales(books.changes, command, before)
    expect(len(mistaken) <= RETURNED_SALES_MAX, "/lines", "must be fewer: void these in parts")
    tab = correct_tab(books, command)
    written = tab.lines[len(before.lines) :]
    numbers = [line.corrects for line in written if line.kind == TabLineKind.VOID]
    orders = _unmade(books.changes, _order_ids(tab, numbers))
    made = _made(books.changes, _order_ids(tab, numbers))
    tab_ids = (
        one for of in orders + made for one in require(books.changes, OrderTabs, of.id).tab_ids
    )
    scanned = sum(books.summary(one).line_count for one in tab_ids)
    expect(scanned <= VOID_SCANNED_LINES_MAX, "/lines", "must be fewer: void these in parts")
    voided = {(tab.id, number) for number in numbers}
    guests_orders = {line.order_id for line in tab.lines if line.customer_id}
    for order in orders + made:
        _remove_voided(books, command, order, voided, is_guests=order.id in guests_orders)
    for sale in mistaken:
        undo_order(books.changes, command, sale, Undoing(command.reason))
    return books.tab(tab.id)


def _mistaken_sales(view: View, command: CorrectTab, tab: Tab) -> list[Order]:
    """Returns the sales that a void undoes below `SERVINGS_LEVEL`: recent register sales that are
    only on this tab and unpaid, and all of whose drinks it voids."""
    if not command.returns_stock or has_level(view, SERVINGS_LEVEL):
        return []
    standing = {number for number, amount in tab.charges().items() if amount.total_minor > 0}
    voided = standing.intersection(command.lines or tab.unpaid())
    drinks, excluded_ids = list[int](), set[str]()
    for number, line in enumerate(tab.lines, 1):
        is_drink = line.kind == TabLineKind.DRINK and line.amount.total_minor > 0
        if line.customer_id or line.paid.total_minor or (is_drink and number not in voided):
            excluded_ids.add(line.order_id)
        elif is_drink:
            drinks.append(number)
    orders = (require(view, Order, one) for one in _order_ids(tab, drinks))
    return [
        order
        for order in orders
        if order.id not in excluded_ids
        and OrderStatus(order.status).phase in SOLD
        and command.at_ms - order.placed_at_ms <= RETURN_WITHIN_MS
        and require(view, OrderTabs, order.id).tab_ids == (tab.id,)
    ]


def _remove_voided(
    books: TabWriter, command: CorrectTab, stored: Order, voided: set[ChargeRef], *, is_guests: bool
) -> None:
    """Removes the voided servings from one order. A line loses its unserved drinks first."""
    changes, is_made = books.changes, stored.reservation_state != ReservationState.ACTIVE
    is_by_serving = has_level(changes, SERVINGS_LEVEL)
    is_decided = command.returns_stock or command.is_poured or stored.skipped_board
    follows_board = not is_decided if is_by_serving else is_guests
    is_poured = follows_board or command.is_poured
    is_unserved_poured = is_poured and (is_made or not follows_board)
    order = for_amending(changes, command, stored) if is_made else stored
    amendment = Amendment(books, command, order, command.reason)
    for line in amendment.lines:
        gone = _voided_servings(amendment, command, line, voided)
        if count := min(len(gone), line.unserved):
            removed = amendment.void(line, count, is_wasted=is_unserved_poured, among=gone)
            gone = [serving for serving in gone if serving not in removed]
        if gone and is_by_serving:
            amendment.void(line, len(gone), is_wasted=is_poured, among=gone)
    if not amendment.log:
        return
    has_poured = is_made or is_unserved_poured or (is_by_serving and any(order.served))
    if has_poured and not any(line.sold.quantity for line in amendment.lines):
        amendment.take_off_tabs(TabLineKind.VOID)
        if is_poured and not is_unserved_poured:
            stored = _release_unserved(Amendment(books, command, order, command.reason))
        undo_order(changes, command, stored, Undoing(command.reason, is_wasted=is_poured))
        return
    amended = finish_amendment(amendment, TabLineKind.VOID)
    if has_poured and not is_poured:
        returned = consumed_by(order) - consumed_by(amended)
        for ingredient in (require(changes, Ingredient, key) for key in returned):
            if excess := refuse_excess(ingredient, ingredient.on_hand):
                raise Refusal.of(excess)
        restore_batches(changes, command, order, returned)


def _voided_servings(
    amendment: Amendment, command: CorrectTab, line: AmendedLine, voided: set[ChargeRef]
) -> list[ChargeRef]:
    """Returns the servings that leave the order. A picked drink goes with all its shares.

    Voiding a whole tab leaves the other parts of a split due, so a drink then goes only with its
    last share, as it always does below `SERVINGS_LEVEL`. The paid share that a merge left behind is
    on no bill of its own, so it goes with the rest.
    """
    is_by_serving = has_level(amendment.changes, SERVINGS_LEVEL)
    is_picked = is_by_serving and bool(command.lines)
    gone = list[ChargeRef]()
    for serving in line.servings:
        shares = [part for part in amendment.charges.parts[serving] if part.is_drink]
        billed = (share for share in shares if not (is_by_serving and share.is_left_by_merge))
        is_billed = any(share.standing.total_minor for share in billed)
        if (is_picked or not is_billed) and any(share.ref in voided for share in shares):
            gone.append(serving)
    return gone


def _release_unserved(amendment: Amendment) -> Order:
    """Leaves only the served drinks in an order, because `undo_order` wastes all or nothing."""
    for line in amendment.lines:
        if line.unserved:
            amendment.void(line, line.unserved, is_wasted=False)
    return amendment.store()


def _reaches_orders(view: View, command: CorrectTab) -> bool:
    return command.kind == TabLineKind.VOID and has_level(view, EDITS_LEVEL)


def _order_ids(tab: Tab, numbers: Iterable[int]) -> list[str]:
    lines = (tab.line(number) for number in numbers if 1 <= number <= len(tab.lines))
    return list(dict.fromkeys(line.order_id for line in lines if line.order_id))


def _unmade(view: View, order_ids: Iterable[str]) -> list[Order]:
    orders = (require(view, Order, one) for one in order_ids)
    return [order for order in orders if order.reservation_state == ReservationState.ACTIVE]


def _made(view: View, order_ids: Iterable[str]) -> list[Order]:
    if not has_level(view, SERVINGS_LEVEL):
        return []
    orders = (require(view, Order, one) for one in order_ids)
    return [order for order in orders if OrderStatus(order.status).phase in SOLD]


def _reads_orders(view: View, command: CorrectTab) -> ReadSet:
    yield from reads_tabs(view, [command.tab_id])
    tab = find_tab(view, command.tab_id)
    if tab is not None and _reaches_orders(view, command):
        order_ids = _order_ids(tab, command.lines or tab.unpaid())
        yield [*map(Order.at, order_ids), *map(OrderTabs.at, order_ids)]
        made = _made(view, order_ids) + _mistaken_sales(view, command, tab)[:RETURNED_SALES_MAX]
        unmade = _unmade(view, order_ids)
        poured = [order for order in unmade if any(order.served) or command.is_poured]
        yield from merge_reads(
            *(reads_amendment(view, order, command.actor_id) for order in unmade + made),
            # The first round only loads the order, and would delay the others.
            *(islice(reads_undone_stock(view, order.id), 1, None) for order in made + poured),
        )


HANDLERS: Final = (
    with_extra_reads(
        till_handler(CorrectTab, correct_tab_and_orders, "staff", reads_tab), _reads_orders
    ),
)
