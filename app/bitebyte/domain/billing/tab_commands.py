"""Commands that open, move, merge and split tabs, and request their bill. Unpaid amounts move with
their tax, and paid amounts stay with their receipt. A split divides one bill, so it keeps its tax,
whereas a move makes two bills, each with its own rounding."""

from collections.abc import Collection, Mapping
from typing import Final

from msgspec.structs import replace

from bitebyte.domain.bars.membership import is_member
from bitebyte.domain.bars.tables import FloorPlan
from bitebyte.domain.billing.amounts import NOTHING, Amount, total_of
from bitebyte.domain.billing.on_account import apply_credit, cover_in_turn, make_fully_due
from bitebyte.domain.billing.parties import Seating
from bitebyte.domain.billing.tab import (
    ORDER_TABS_MAX,
    SPLIT_PART_NUMBERS_LEVEL,
    SPLIT_PARTS_MAX,
    TAB_LINES_MAX,
    OrderTabs,
    Tab,
    TabHolder,
    TabLineKind,
)
from bitebyte.domain.billing.tab_access import reader_ids, with_readers
from bitebyte.domain.billing.tab_summary import TabSummary
from bitebyte.domain.billing.tab_writer import (
    TabWriter,
    chosen,
    expect,
    expect_within,
    tab_full,
    with_charges,
)
from bitebyte.domain.billing.till_requests import (
    EMPTY_TILL_REQUEST,
    TillRequest,
    audit,
    name_lines,
    reads_tab,
    till_handler,
)
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.handlers import ReadSet, with_extra_reads
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.roster import CLUSTER_KEY, has_level
from bitebyte.domain.kernel.view import View, find, find_or, require
from bitebyte.domain.party_model import party_rules, upgrade_tabs


class OpenTab(Command[Tab], frozen=True, gc=False, tag="open_tab", kw_only=True):
    """Opens an empty tab. Refusals: tabs_off, table_not_found."""

    request: TillRequest = EMPTY_TILL_REQUEST
    display_name: str = ""
    table_id: str = ""
    takes_my_orders: bool = False


class ChangeTab(Command[Tab], frozen=True, gc=False, tag="change_tab", kw_only=True):
    """Updates a tab's name, table or holder. Fields that are None stay unchanged. Refusals:
    tab_not_found, table_not_found, tab_settled."""

    request: TillRequest = EMPTY_TILL_REQUEST
    tab_id: str
    display_name: str | None = None
    table_id: str | None = None
    takes_my_orders: bool | None = None


class MoveTabLines(Command[Tab], frozen=True, gc=False, tag="move_tab_lines", kw_only=True):
    """Moves lines to `to_tab_id`, or to a new tab, and returns that tab. Without `lines`, it merges
    the two tabs. Refusals: tab_not_found, tab_settled, tab_changed, tab_full."""

    request: TillRequest = EMPTY_TILL_REQUEST
    tab_id: str
    to_tab_id: str = ""
    lines: tuple[int, ...] = ()


class SplitTab(Command[Tab], frozen=True, gc=False, tag="split_tab", kw_only=True):
    """Splits a tab into equal `parts`, or by customer if `parts` is 0. The original tab keeps the
    first part. Refusals: tab_not_found, tab_settled, tab_changed, tab_full."""

    request: TillRequest = EMPTY_TILL_REQUEST
    tab_id: str
    expected_version: int
    parts: int = 0


class RequestBill(Command[Tab], frozen=True, gc=False, tag="request_bill", kw_only=True):
    """Asks staff for the bill. Anyone who ordered on the tab may ask, and only staff may dismiss
    the request. Refusals: tab_not_found, tab_settled."""

    request: TillRequest = EMPTY_TILL_REQUEST
    tab_id: str
    is_dismissal: bool = False


def open_tab(books: TabWriter, command: OpenTab) -> Tab:
    """Opens a tab for a guest at the counter. Other tabs open with a guest's first order."""
    if not books.settings.terms.is_on:
        raise Refusal(
            "tabs_off",
            "Tabs are turned off at this bar. An owner can turn them on.",
            was="This bar keeps no tabs. An owner can switch them on.",
        )
    return _describe(books, books.new_tab(), command)


def change_tab(books: TabWriter, command: ChangeTab) -> Tab:
    """Updates the tab. Its guests move with it to another table."""
    upgrade_tabs(books.changes, books.bar_id, [command.tab_id], books.at_ms)
    find = books.require_open_tab if command.takes_my_orders else books.tab
    return _describe(books, find(command.tab_id), command)


def request_bill(books: TabWriter, command: RequestBill) -> Tab:
    """Records or dismisses the request. Repeating either changes nothing, and dismissing it does
    not reopen the party to newcomers."""
    tab = books.tab(command.tab_id)
    is_guest_asking = books.actor_id in reader_ids(tab) and not command.is_dismissal
    if not (is_guest_asking or is_member(books.changes, books.bar_id, books.actor_id)):
        raise Refusal("tab_not_found", "This tab does not exist.")
    if command.is_dismissal == (tab.bill_requested_at_ms == 0):
        return tab
    at_ms = 0 if command.is_dismissal else books.at_ms
    tab = books.put_tab(replace(books.require_open_tab(tab.id), bill_requested_at_ms=at_ms))
    return _closing_if_billed(books, tab)


def _closing_if_billed(books: TabWriter, tab: Tab) -> Tab:
    """A pending request goes along in a move or a merge, and closes the party that it reaches."""
    party_rules(books.changes).close_if_billed(books, tab)
    return tab


def _describe(books: TabWriter, tab: Tab, command: OpenTab | ChangeTab) -> Tab:
    said = dict[str, tuple[str, str]]()
    if command.display_name is not None and command.display_name != tab.name:
        # Keep the name out of the audit log, so that it can still be erased.
        tab, said["name"] = replace(_unnumbered(tab), name=command.display_name), ("", "")
    if command.table_id is not None and command.table_id != tab.table_id:
        plan = find_or(books.changes, FloorPlan(books.bar_id))
        name = ({"": ""} | {one.id: one.name for one in plan.tables}).get(command.table_id)
        if name is None:
            raise Refusal("table_not_found", "This table does not exist.")
        rules = party_rules(books.changes)
        if isinstance(command, OpenTab):
            tab = rules.open_at(books, tab, command.table_id)
        else:
            tab = rules.move(books, tab, command.table_id, name)
        said["table"] = (tab.table_name, name)
        tab = replace(tab, table_id=command.table_id, table_name=name)
    if command.takes_my_orders:
        books.hold(books.actor_id, tab.id, is_as_staff=True)
    elif command.takes_my_orders is not None:
        books.hand_over(books.actor_id, tab.id, "")
    audit(books, command, tab, tab.number, **said)
    tab = books.put_tab(tab)
    return _closing_if_billed(books, tab) if "table" in said else tab


def move_tab_lines(books: TabWriter, command: MoveTabLines) -> Tab:
    """Moves the lines, and the guests who have no others left to pay."""
    upgrade_tabs(books.changes, books.bar_id, [command.tab_id, command.to_tab_id], books.at_ms)
    tab = books.require_open_tab(command.tab_id)
    expect(command.to_tab_id != tab.id, "/to_tab_id", "must be another tab")
    expect(command.to_tab_id or command.lines, "/lines", "must say what goes on the new tab")
    to = books.require_open_tab(command.to_tab_id) if command.to_tab_id else _beside(books, tab)
    tab = apply_credit(books, command.request, tab)
    tab = make_fully_due(books, command.request, tab, command.lines)
    if not command.lines:
        # A custom amount stays behind with the oldest drinks, so at most one drink is divided.
        tab = cover_in_turn(books, command.request, tab, [[number] for number in tab.unpaid()])
    amounts = chosen(tab, tab.unpaid(), command.lines)
    readers = set[str]() if command.to_tab_id else reader_ids(tab)
    if command.lines:
        readers |= party_rules(books.changes).follow_drinks(books, tab, to, amounts)
    else:
        tab, to = replace(tab, merged_into=to.id), _unnumbered(to)
        to = replace(to, bill_requested_at_ms=to.bill_requested_at_ms or tab.bill_requested_at_ms)
        readers = _merge_customers(books, tab, to)
    books.put_tab(books.with_tax_rounded(_move(books, tab, to, amounts, readers)))
    if (rounded := books.with_tax_rounded(to := books.tab(to.id))) != to:
        books.put_tab(rounded)
    said = {"to": f"#{to.number}", "amount_minor": total_of(amounts)}
    audit(books, command, tab, tab.number, **said, lines=name_lines(books, tab, amounts))
    return _closing_if_billed(books, books.tab(to.id))


def _merge_customers(books: TabWriter, tab: Tab, to: Tab) -> set[str]:
    """Redirects the tab's future orders, and returns the customers who now order on `to`."""
    party_rules(books.changes).merge(books, tab, to)
    for customer_id in tab.customer_ids:
        books.hand_over(customer_id, tab.id, to.id)
    holders = (TabHolder(books.bar_id, one) for one in (*tab.customer_ids, *to.customer_ids))
    return {one.holder_id for one in holders if find_or(books.changes, one).tab_id == to.id}


def split_tab(books: TabWriter, command: SplitTab) -> Tab:
    """Splits the tab. Equal parts differ by at most one minor unit, with larger ones first."""
    upgrade_tabs(books.changes, books.bar_id, [command.tab_id], books.at_ms)
    tab = books.require_open_tab(command.tab_id)
    if command.expected_version != tab.version:
        raise Refusal("tab_changed", "The tab has changed since you read it. Look again.")
    tab = apply_credit(books, command.request, tab)
    balance_minor, first = tab.balance_minor, books.till.tab_number_last + 1
    if command.parts:
        tab = _split_evenly(books, tab, command.parts)
        party_rules(books.changes).close(books, tab)  # A newcomer would land on the first share.
    else:
        tab = _by_person(books, command.request, tab)
    to = ", ".join(f"#{number}" for number in range(first, books.till.tab_number_last + 1))
    audit(books, command, tab, tab.number, to=to, amount_minor=balance_minor - tab.balance_minor)
    return books.put_tab(tab)


def _split_evenly(books: TabWriter, tab: Tab, parts: int) -> Tab:
    expect_within(parts, "/parts", 2, SPLIT_PARTS_MAX)
    expect(parts <= tab.balance_minor, "/parts", "must leave something to pay for each")
    if len(tab.lines) + len(tab.dues()) * (parts - 1) > TAB_LINES_MAX:
        raise Refusal("tab_full", "The tab is too long for so many parts. Take partial payments.")
    each_minor, larger = divmod(tab.balance_minor, parts)
    for part in range(1, parts):
        share = tab.share_of(tab.dues(), each_minor + (part < larger))
        to = _numbered(books, _beside(books, tab), part + 1, parts)
        tab = _move(books, tab, to, share, reader_ids(tab))
    return _numbered(books, tab, 1, parts)


def _unpaid_by_person(tab: Tab) -> dict[str, dict[int, Amount]]:
    people = dict[str, dict[int, Amount]]()
    for number, due in tab.unpaid().items():
        people.setdefault(tab.line(number).customer_id, {})[number] = due
    return people


def _by_person(books: TabWriter, request: TillRequest, tab: Tab) -> Tab:
    people = _unpaid_by_person(tab)
    is_possible = 2 <= len(people) <= SPLIT_PARTS_MAX
    expect(is_possible, "/by", f"needs 2 to {SPLIT_PARTS_MAX} people who owe something")
    # Manual charges belong to no customer, so they stay on the original tab.
    staying_id = "" if "" in people else next(iter(people))
    with_receipts = {line.customer_id for line in tab.lines if line.paid.total_minor}
    tab = cover_in_turn(books, request, tab, [people.pop(staying_id), *people.values()])
    people = _unpaid_by_person(tab)
    people.pop(staying_id, None)
    # The guests' names tell the parts apart, unless the tab has a name of its own.
    count = len(people) + 1 if tab.name else 0
    tab = _numbered(books, tab, 1, count)
    for number, (customer_id, amounts) in enumerate(people.items(), 2):
        to = _numbered(books, _beside(books, tab), number, count)
        party_rules(books.changes).follow_drinks(books, tab, to, amounts)
        books.hand_over(customer_id, tab.id, to.id)
        tab = _move(books, tab, to, amounts, reader_ids(tab))
    readers = reader_ids(tab) - (people.keys() - with_receipts)
    return party_rules(books.changes).with_readers(tab, readers)


def _numbered(books: TabWriter, tab: Tab, number: int, count: int) -> Tab:
    """Marks the tab as one of `count` parts, if there are any and every member can store that."""
    if count == 0 or not has_level(books.changes, SPLIT_PART_NUMBERS_LEVEL):
        return _unnumbered(tab)
    return replace(tab, split_part_number=number, split_part_count=count)


def _unnumbered(tab: Tab) -> Tab:
    return replace(tab, split_part_number=0, split_part_count=0)


def _beside(books: TabWriter, tab: Tab) -> Tab:
    return party_rules(books.changes).open_beside(books, tab)


def _move(
    books: TabWriter, tab: Tab, to: Tab, amounts: Mapping[int, Amount], readers: Collection[str]
) -> Tab:
    """Runs `move_amounts`. Only `readers`, and a party that shares `to`, get to read all of it."""
    to = party_rules(books.changes).receiving(books, to, [*map(tab.line, amounts)], readers)
    return move_amounts(books, tab, to, amounts)


def move_amounts(books: TabWriter, tab: Tab, to: Tab, amounts: Mapping[int, Amount]) -> Tab:
    """Moves the amounts and stores `to`. Returns the source tab, which the caller must store."""
    for order_id in filter(None, dict.fromkeys(tab.line(number).order_id for number in amounts)):
        link = require(books.changes, OrderTabs, order_id)
        if to.id not in link.tab_ids:
            if len(link.tab_ids) >= ORDER_TABS_MAX:
                raise tab_full()
            books.changes.put(replace(link, tab_ids=(*link.tab_ids, to.id)))
    return _transfer(books, tab, to, amounts)


def return_shares(books: TabWriter, tab_id: str, first_id: str, most_minor: int) -> None:
    """Moves up to this much of a part's unpaid shares back to the tab that they were split from."""
    tab = books.tab(tab_id)
    shares = {
        number: due
        for number, due in tab.dues().items()
        if due.total_minor > 0 and tab.line(number).is_share
        if tab.line(number).other_tab_id == first_id
    }
    if amounts := tab.share_of(
        shares, max(0, min(most_minor, total_of(shares), tab.balance_minor))
    ):
        books.put_tab(books.with_tax_rounded(_transfer(books, tab, books.tab(first_id), amounts)))
        if (rounded := books.with_tax_rounded(first := books.tab(first_id))) != first:
            books.put_tab(rounded)


def _transfer(books: TabWriter, tab: Tab, to: Tab, amounts: Mapping[int, Amount]) -> Tab:
    """Like `move_amounts`, for orders whose `OrderTabs` already list `to`."""
    charged = tab.charged()
    lines = [
        replace(
            tab.line(number),
            amount=amount,
            paid=NOTHING,
            other_tab_id=tab.id,
            is_share=tab.line(number).is_share or amount != charged[number],
        )
        for number, amount in amounts.items()
    ]
    books.put_tab(with_charges(to, lines))
    tab = with_readers(tab, reader_ids(tab))  # `reader_ids` ignores the orders before a move.
    return books.corrected(tab, TabLineKind.MOVED, amounts, "", to.id)


def _reads_table(command: OpenTab | ChangeTab) -> list[Key]:
    table_id = command.table_id or ""
    return [TabHolder.at(command.request.bar_id, table_id), Seating.at(table_id)]


def _reads_party(view: View, command: OpenTab) -> ReadSet:
    yield [CLUSTER_KEY]
    if table_id := command.table_id:
        yield from party_rules(view).reads_table(
            view, command.request.bar_id, table_id, command.at_ms
        )


def _reads_billed_party(view: View, command: RequestBill) -> ReadSet:
    yield [CLUSTER_KEY, Tab.at(command.tab_id)]
    if (tab := find(view, Tab, command.tab_id)) and tab.table_id:
        yield from party_rules(view).reads_table(view, tab.bar_id, tab.table_id, command.at_ms)


def _reads_guests(view: View, command: ChangeTab | MoveTabLines | SplitTab) -> ReadSet:
    tab_ids = [command.tab_id]
    if isinstance(command, MoveTabLines) and command.to_tab_id:
        tab_ids.append(command.to_tab_id)
    yield [CLUSTER_KEY, *map(Tab.at, tab_ids), *map(TabSummary.at, tab_ids)]
    yield from party_rules(view).reads_guests(view, command.request.bar_id, tab_ids, command.at_ms)


MOVING_HANDLERS: Final = tuple(
    with_extra_reads(handling, _reads_guests)
    for handling in (
        till_handler(
            ChangeTab, change_tab, "staff", lambda one: reads_tab(one) + _reads_table(one)
        ),
        till_handler(
            MoveTabLines,
            move_tab_lines,
            "staff",
            lambda one: [*reads_tab(one), Tab.at(one.to_tab_id)],
        ),
        till_handler(SplitTab, split_tab, "staff", reads_tab),
    )
)
"""`orders/ticket_moves.py` registers these, because they also change orders."""

HANDLERS: Final = (
    with_extra_reads(till_handler(OpenTab, open_tab, "staff", _reads_table), _reads_party),
    with_extra_reads(
        till_handler(
            RequestBill,
            request_bill,
            "anybody",
            reads_tab,
            level=10,
            audit="it only calls staff, and changes no amount",
        ),
        _reads_billed_party,
    ),
)
