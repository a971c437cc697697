"""A custom amount pays for no particular drink: a charge keeps its price until it is paid in full.

For tax, the amount is spread over the unpaid charges. These functions compute how it must move when
some of them are paid or leave the tab. Each returns changes to `TabLine.paid` that sum to zero.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from bitebyte.domain.billing.amounts import NOTHING, Amount, total_of
from bitebyte.domain.billing.tab import AMOUNT_MINOR_MAX, Tab

ADJUSTMENTS_LEVEL: Final = 17
"""From this level, such a move is an adjustment in the till, and not a payment of zero."""


def shift_away(
    tab: Tab, numbers: Iterable[int], amount_minor_max: int = AMOUNT_MINOR_MAX
) -> dict[int, Amount]:
    """Moves the amount off these unpaid charges, as far as the tab's others are unpaid."""
    paid = {number: tab.line(number).paid for number in numbers}
    others = {number: due for number, due in tab.dues().items() if number not in paid}
    moved_minor = min(total_of(paid), total_of(others), amount_minor_max)
    if moved_minor <= 0:
        return {}
    freed = {number: -part for number, part in tab.share_of(paid, moved_minor).items()}
    return freed | tab.share_of(others, moved_minor)


def shift_in_turn(tab: Tab, groups: Sequence[Iterable[int]]) -> dict[int, Amount]:
    """Moves all that is paid for these groups of charges to the first, then the next, and so on."""
    charges, shifts = tab.charges(), dict[int, Amount]()
    priced = [{n: charges[n] for n in group if charges[n].total_minor > 0} for group in groups]
    left_minor = sum(tab.line(number).paid.total_minor for prices in priced for number in prices)
    for prices in priced:
        covered = tab.share_of(prices, max(0, min(left_minor, total_of(prices))))
        left_minor -= total_of(covered)
        shifts |= {n: covered.get(n, NOTHING) - tab.line(n).paid for n in prices}
    return {number: shift for number, shift in shifts.items() if shift.total_minor}
