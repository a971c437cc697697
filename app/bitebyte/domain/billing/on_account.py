"""Moves credit and custom amounts between the charges of a tab, before some of them leave it."""

from collections.abc import Iterable, Mapping, Sequence

from bitebyte.domain.billing.amounts import Amount, total_of
from bitebyte.domain.billing.custom_amounts import ADJUSTMENTS_LEVEL, shift_away, shift_in_turn
from bitebyte.domain.billing.payments import PayTab, adjust, draft_receipt, issue
from bitebyte.domain.billing.tab import ON_ACCOUNT_LEVEL, TAB_RECEIPTS_MAX, Tab
from bitebyte.domain.billing.tab_writer import TabWriter, chosen, tab_full
from bitebyte.domain.billing.till_requests import TillRequest
from bitebyte.domain.kernel.roster import has_level


def credit_of(tab: Tab) -> dict[int, Amount]:
    """Returns the amounts that were paid for charges which have since been removed."""
    unpaid = tab.unpaid()
    return {number: -due for number, due in tab.dues().items() if number not in unpaid}


def set_off_amounts(tab: Tab, credit: Mapping[int, Amount]) -> dict[int, Amount]:
    """Returns the lines of a receipt for zero that pays as much of the tab as `credit` covers."""
    owed = {number: due for number, due in tab.dues().items() if due.total_minor > 0}
    moved_minor = min(total_of(credit), total_of(owed))
    freed = {number: -part for number, part in tab.share_of(credit, moved_minor).items()}
    return freed | tab.share_of(owed, moved_minor)


def apply_credit(books: TabWriter, request: TillRequest, tab: Tab) -> Tab:
    """Pays the unpaid charges from the tab's credit, so that no more than is due can leave the tab.
    Returns the stored tab. Skips a tab with too many receipts, whose way out is a move."""
    if not has_level(books.changes, ON_ACCOUNT_LEVEL) or len(tab.payments) >= TAB_RECEIPTS_MAX:
        return tab
    return reallocate(books, request, tab, set_off_amounts(tab, credit_of(tab)))


def make_fully_due(books: TabWriter, request: TillRequest, tab: Tab, numbers: Sequence[int]) -> Tab:
    """Moves part payments from these charges to the tab's others, as far as those are unpaid.
    Returns the stored tab. Raises `Refusal`."""
    if not (numbers and has_level(books.changes, ON_ACCOUNT_LEVEL)):
        return tab
    return reallocate(books, request, tab, shift_away(tab, chosen(tab, tab.unpaid(), numbers)))


def cover_in_turn(
    books: TabWriter, request: TillRequest, tab: Tab, groups: Sequence[Iterable[int]]
) -> Tab:
    """Lets custom amounts cover one group of charges after another, so that the later groups are
    due in full. Takes and returns a stored tab. Raises `Refusal`."""
    if not has_level(books.changes, ADJUSTMENTS_LEVEL):
        return tab
    return adjust(books, request, tab, shift_in_turn(tab, groups))


def reallocate(
    books: TabWriter,
    request: TillRequest,
    tab: Tab,
    amounts: Mapping[int, Amount],
    payment: PayTab | None = None,
) -> Tab:
    """Books an adjustment, or below its level a payment of zero. Raises `Refusal`.

    A caller that already has a `zero_payment` must pass it. A second one would use up an id, and
    the receipt would get a different id than on older members.
    """
    if not amounts or has_level(books.changes, ADJUSTMENTS_LEVEL):
        return adjust(books, request, tab, amounts)
    if len(tab.payments) >= TAB_RECEIPTS_MAX:
        raise tab_full()
    payment = payment or zero_payment(books, request, tab)
    issue(books, payment, tab, draft_receipt(books, request, tab, amounts, payment.method))
    return books.tab(tab.id)


def zero_payment(books: TabWriter, request: TillRequest, tab: Tab) -> PayTab:
    """Returns the payment under which money moves between the charges of a tab."""
    return PayTab(
        id=books.changes.next_id(),
        at_ms=books.at_ms,
        actor_id=books.actor_id,
        request=request,
        tab_id=tab.id,
        method=tab.payments[-1].method,
        amount_minor=0,
        payments_seen=len(tab.payments),
    )
