"""Traces each serving of an order to its tab lines, across moves and splits between tabs."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any, ClassVar

import msgspec
from msgspec.structs import replace

from bitebyte.domain.billing.amounts import Amount, sum_of, total_of
from bitebyte.domain.billing.manual_charges import needs_refund
from bitebyte.domain.billing.tab import SERVINGS_LEVEL, OrderTabs, Tab, TabLineKind
from bitebyte.domain.billing.tab_commands import move_amounts, return_shares
from bitebyte.domain.billing.tab_writer import TabWriter
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import find, find_or
from bitebyte.domain.orders.order import Order, OrderLine
from bitebyte.domain.orders.tab_charges import charge_order, check_may_credit, put_on_tab

ChargeRef = tuple[str, int]
"""A tab id and a line number. A serving is identified by the tab line that first charged it."""


class OrderCharges(Entity, frozen=True, array_like=True, gc=False):
    """Maps an edited order's lines to their servings. An unedited order's are in tab line order."""

    KIND: ClassVar[str] = "order_charges"
    order_id: str
    lines: tuple[tuple[ChargeRef, ...], ...]

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.order_id,))


class ChargePart(msgspec.Struct):
    """A charge on one tab for a serving or its deposit, or for a share of either."""

    ref: ChargeRef
    is_drink: bool
    share_minor: int
    """The amount that has not been moved to another tab, before discounts."""
    amounts: list[Amount]
    """The original charge, followed by its corrections."""
    is_paid: bool
    is_left_by_merge: bool

    @property
    def standing(self) -> Amount:
        """The current amount of the charge, after corrections."""
        return sum_of(self.amounts)


def parts_by_serving(tabs: Iterable[Tab], order_id: str) -> dict[ChargeRef, list[ChargePart]]:
    """Returns the charges for every serving ever billed. `tabs` must be all of the order's tabs."""
    parts, roots = dict[ChargeRef, ChargePart](), list[ChargeRef]()
    sent = defaultdict[tuple[str, str], list[ChargeRef]](list)
    received = defaultdict[tuple[str, str], list[ChargeRef]](list)
    for tab in tabs:
        for number, line in enumerate(tab.lines, 1):
            ref, amount = (tab.id, line.corrects or number), line.amount
            if line.order_id == order_id:
                is_drink, is_paid = line.kind == TabLineKind.DRINK, line.paid.total_minor > 0
                parts[ref] = ChargePart(
                    ref, is_drink, amount.total_minor, [amount], is_paid, bool(tab.merged_into)
                )
                (received[line.other_tab_id, tab.id] if line.other_tab_id else roots).append(ref)
            elif (part := parts.get(ref)) is not None:
                if line.other_tab_id:
                    sent[tab.id, line.other_tab_id].append(ref)
                    part.share_minor += amount.total_minor
                part.amounts.append(amount)
    # A move writes its lines on both tabs in the same order.
    moved_to = defaultdict[ChargeRef, list[ChargeRef]](list)
    for route, sources in sent.items():
        for source, target in zip(sources, received[route], strict=True):
            moved_to[source].append(target)
    servings, serving = dict[ChargeRef, list[ChargePart]](), list[ChargePart]()
    for root in roots:
        if parts[root].is_drink:  # A drink's deposits follow it on the tab.
            serving = servings[root] = []
        pending = [root]
        while pending:
            serving.append(parts[pending.pop()])
            pending += moved_to[serving[-1].ref]
    return servings


class ServingCharges:
    """The tab charges of an order that is being edited. Empty if the order is not on a tab."""

    def __init__(self, books: TabWriter, command: Command[Any], order: Order) -> None:
        self._books, self._command, self._order = books, command, order
        self._tabs_before = self._tabs()
        self.parts = parts_by_serving(self._tabs_before.values(), order.id)

    def by_line(self) -> list[list[ChargeRef]]:
        """Returns each line's servings before the edit, omitting free ones that an edit added."""
        stored = find(self._books.changes, OrderCharges, self._order.id)
        if stored is not None:
            return [list(servings) for servings in stored.lines]
        servings = iter(self.parts)
        return [list(islice(servings, line.quantity)) for line in self._order.lines]

    def is_paid(self, serving: ChargeRef) -> bool:
        """Checks whether any part of the serving has been paid."""
        return any(part.is_paid for part in self.parts[serving])

    def price_minor(self, serving: ChargeRef) -> int:
        """Returns the serving's current price across all tabs, excluding deposits."""
        return sum(part.standing.total_minor for part in self.parts[serving] if part.is_drink)

    def first_to_void(self, servings: Sequence[ChargeRef]) -> list[ChargeRef]:
        """Sorts servings for voiding: unpaid first, then dearest, so the guest keeps any comp."""
        return sorted(servings, key=lambda s: (self.is_paid(s), -self.price_minor(s), -s[1]))

    def add(self, line: OrderLine, like: Sequence[ChargeRef]) -> list[ChargeRef]:
        """Charges the line to the tabs that hold the servings in `like`, in the same shares."""
        added = replace(self._order, lines=(line,), total_minor=line.total_minor)
        if self.parts:
            self._charge_like(added, like or list(self.parts))
        elif not self._order.total_minor:  # Otherwise the order was placed while tabs were off.
            refusal = put_on_tab(self._books.changes, self._command, added)
            if refusal is not None:
                raise Refusal.of(refusal)
        before, self.parts = self.parts, parts_by_serving(self._tabs().values(), added.id)
        return [serving for serving in self.parts if serving not in before]

    def take_off(self, servings: Iterable[ChargeRef], kind: str, reason: str) -> None:
        """Removes the servings and their deposits from all tabs. Amounts paid become credit."""
        books, servings = self._books, list(servings)
        if self.needs_refund(servings):
            check_may_credit(books, self._order)
        for tab_id, of_tab in self._standing(servings).items():
            books.put_tab(books.corrected(books.tab(tab_id), kind, of_tab, reason))
        for serving in servings if has_level(books.changes, SERVINGS_LEVEL) else ():
            self._share_void_evenly(serving)

    def _share_void_evenly(self, serving: ChargeRef) -> None:
        """The first part of an even split also holds what was paid before the split, and so more of
        each drink. It takes back other shares, so that a void lowers every part by as much."""
        shares = Counter[str]()
        for part in self.parts[serving]:
            shares[part.ref[0]] += part.share_minor
        parts = [self._books.tab(tab_id) for tab_id, share in shares.items() if share]
        if not parts or any(tab.split_part_count != len(parts) for tab in parts):
            return
        first, *others = sorted(parts, key=lambda tab: tab.split_part_number)
        for tab in others:
            # The split itself rounds by one minor unit.
            if (lacking_minor := shares.total() // len(parts) - shares[tab.id]) > 1:
                return_shares(self._books, tab.id, first.id, lacking_minor)

    def needs_refund(self, servings: Iterable[ChargeRef]) -> bool:
        """Checks whether removing the servings frees more money than was due before the edit."""
        return any(
            needs_refund(self._books, self._tabs_before[tab_id], amounts)
            for tab_id, amounts in self._standing(servings).items()
        )

    def is_due(self, serving: ChargeRef) -> bool:
        """Checks whether any of the serving was still to be paid before the edit."""
        return any(
            amount.total_minor > self._tabs_before[tab_id].line(number).paid.total_minor
            for tab_id, amounts in self._standing([serving]).items()
            for number, amount in amounts.items()
        )

    def _standing(self, servings: Iterable[ChargeRef]) -> dict[str, dict[int, Amount]]:
        amounts = defaultdict[str, dict[int, Amount]](dict)
        for serving in servings:
            for part in self.parts[serving]:
                if part.standing.total_minor > 0:
                    amounts[part.ref[0]][part.ref[1]] = part.standing
        return amounts

    def _charge_like(self, added: Order, like: Sequence[ChargeRef]) -> None:
        books, weights = self._books, Counter[str]()
        for serving in like:
            for part in self.parts[serving]:
                weights[part.ref[0]] += part.share_minor if part.is_drink else 0
        (tab_id, _), *others = weights.most_common()
        line_count = books.summary(tab_id).line_count
        customer_id = books.tab(like[0][0]).line(like[0][1]).customer_id
        charge_order(books, added, lambda _: tab_id, customer_id)
        tab, weight_left = books.tab(tab_id), weights.total()
        dues = {number: due for number, due in tab.dues().items() if number > line_count}
        for other_id, weight in others:
            if weight and (share := tab.share_of(dues, total_of(dues) * weight // weight_left)):
                tab = move_amounts(books, tab, books.tab(other_id), share)
                dues |= {number: dues[number] - moved for number, moved in share.items()}
            weight_left -= weight
        if len(tab.lines) > line_count + len(dues):
            books.put_tab(tab)

    def _tabs(self) -> dict[str, Tab]:
        tab_ids = find_or(self._books.changes, OrderTabs(self._order.id)).tab_ids
        return {tab_id: self._books.tab(tab_id) for tab_id in tab_ids}
