"""Itemises receipts: drinks at full price, with discounts and comps on separate lines."""

from collections import defaultdict
from typing import Final

from msgspec.structs import replace

from bitebyte.domain.billing.amounts import NOTHING, Amount, sum_of
from bitebyte.domain.billing.tab import Tab, TabLine, TabLineKind
from bitebyte.domain.billing.till import Receipt, ReceiptLine, category_of

ITEMISING_LEVEL: Final = 8
REDUCTIONS: Final = frozenset({TabLineKind.DISCOUNT, TabLineKind.TREAT})


def itemised(tab: Tab, receipt: Receipt, *, names_comps: bool) -> Receipt:
    """Returns the receipt itemised, with unchanged totals per charge. A share of a drink keeps its
    reduced amount, and a drink that has become free is listed on the next payment."""
    reductions = defaultdict[int, list[TabLine]](list)
    for line in tab.lines:
        if line.kind in REDUCTIONS:
            reductions[line.corrects].append(line)
    items, taken_off = {line.number: line for line in receipt.lines}, list[ReceiptLine]()
    paid_at_ms = max((one.at_ms for one in tab.payments if not one.refund_of), default=0)
    charged = tab.charged() if reductions else {}
    for number, own in reductions.items():
        charge, item = tab.line(number), items.get(number)
        if category_of(charge.kind) != "sales":
            continue
        if item is None:
            if receipt.refund_of_number or own[-1].at_ms <= paid_at_ms:
                continue
            item = ReceiptLine(
                number,
                charge.kind,
                charge.name,
                charge.taxes,
                NOTHING,
                charge.is_tax_included,
                charge.is_share,
            )
        left_minor = charged[number].total_minor + sum(one.amount.total_minor for one in own)
        if abs(item.amount.total_minor) != left_minor:
            continue
        by_kind = _sums_by_kind(own)
        if item.amount.total_minor < 0:
            by_kind = {kind: -amount for kind, amount in by_kind.items()}
        items[number] = replace(item, amount=item.amount - sum_of(list(by_kind.values())))
        for kind, amount in by_kind.items():
            name = item.name if names_comps and kind == TabLineKind.TREAT else ""
            taken_off.append(replace(item, kind=kind, name=name, amount=amount, is_share=False))
    return replace(receipt, lines=(*(items[number] for number in sorted(items)), *taken_off))


def _sums_by_kind(lines: list[TabLine]) -> dict[str, Amount]:
    amounts = defaultdict[str, list[Amount]](list)
    for line in lines:
        amounts[line.kind].append(line.amount)
    return {kind: sum_of(parts) for kind, parts in amounts.items()}
