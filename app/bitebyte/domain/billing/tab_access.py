"""Decides how much of a tab a customer may read.

Customers read the whole of a tab that they ordered on, moved to or share with their party, and of
the parts split from it, until a split by person takes them off it. On any other tab they are
*outsiders*, who read only their own lines.
"""

from collections.abc import Collection

from msgspec.structs import replace

from bitebyte.domain.billing.tab import Tab, TabLine, TabLineKind


def reader_ids(tab: Tab) -> set[str]:
    """Returns the customers who may read and pay the whole tab."""
    if not tab.outsider_ids:
        return set(tab.customer_ids)
    # An order does not rewrite the tab's row, so it cannot take its customer off that list.
    # Moving drinks away rewrites the list, so only the orders since then count.
    ordered_here = set[str]()
    for line in tab.lines:
        if line.kind == TabLineKind.MOVED:
            ordered_here.clear()
        elif line.customer_id == line.actor_id and not line.other_tab_id:
            ordered_here.add(line.customer_id)
    return set(tab.customer_ids) - (set(tab.outsider_ids) - ordered_here)


def with_readers(tab: Tab, account_ids: Collection[str]) -> Tab:
    """Returns the tab with all its other customers marked as outsiders."""
    outsider_ids = tuple(one for one in tab.customer_ids if one not in account_ids)
    return replace(tab, outsider_ids=outsider_ids)


def as_seen_by(tab: Tab, customer_id: str) -> Tab:
    """Returns the tab itself, or for an outsider a copy with only their lines, numbered from 1."""
    if customer_id in reader_ids(tab):
        return tab
    numbers, lines = {0: 0}, list[TabLine]()
    for number, line in enumerate(tab.lines, 1):
        if tab.line(line.corrects or number).customer_id == customer_id:
            lines.append(replace(line, corrects=numbers[line.corrects]))
            numbers[number] = len(lines)
    return replace(tab, lines=tuple(lines), payments=(), bill_requested_at_ms=0)
