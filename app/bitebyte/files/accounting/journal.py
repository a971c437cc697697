"""Exports receipts and daily reports as CSV for accountants. Amounts use a decimal point."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.business_days import BusinessDays
from bitebyte.domain.billing.amounts import Amount, Tax, sum_by_tax
from bitebyte.domain.billing.receipt_lines import REDUCTIONS
from bitebyte.domain.billing.till import Receipt, TillReport
from bitebyte.domain.kernel.currencies import format_signed
from bitebyte.files.accounting.receipt_text import items_of, local_time, tax_text
from bitebyte.files.tables.csv_writer import write_csv
from bitebyte.files.tables.formula_escaping import escape_cell


def receipts_csv(bar: Bar, receipts: Sequence[Receipt], days: BusinessDays | None = None) -> bytes:
    """Returns a row per item, tip and rounding, with a column per tax. So that columns can be
    summed, refunded and returned items have a negative quantity as well as a negative amount."""
    taxes = sorted({tax for one in receipts for line in one.lines for tax in line.taxes})
    head = ["receipt", "report", "business_day", "time", "tab", "method", "refund_of", "reference"]
    head += ["reason", "currency", "kind", "name", "quantity", "is_share", "taxes", "net"]
    rows: list[Sequence[object]] = [[*head, *(escape_cell(tax_text(t)) for t in taxes), "total"]]
    for one in receipts:
        zone = bar.timezone if days is None else days.timezone_at(one.at_ms, bar.timezone)
        of_receipt = (
            *(one.number, one.report_number, one.business_day),
            *(local_time(one.at_ms, zone).isoformat(), one.tab_number, one.method),
            *(one.refund_of_number or "", escape_cell(one.reference), escape_cell(one.reason)),
            one.currency,
        )
        for cells, own, amount in _parts_of(one):
            charged = dict(zip(own, amount.taxes_minor, strict=True))
            amounts = (amount.net_minor, *(charged.get(t, 0) for t in taxes), amount.total_minor)
            money = (format_signed(minor, one.currency) for minor in amounts)
            rows.append((*of_receipt, *cells, escape_cell(taxes_text(own)), *money))
    return write_csv(rows).encode()


def _parts_of(receipt: Receipt) -> Iterator[tuple[Sequence[object], tuple[Tax, ...], Amount]]:
    returned = {
        line.number
        for line in receipt.lines
        if line.kind not in REDUCTIONS and line.amount.total_minor < 0
    }
    # A receipt does not name the drinks of its discounts, nor before level 20 those of its comps.
    names = {line.number: line.name for line in receipt.lines if line.kind not in REDUCTIONS}
    named = tuple(replace(line, name=names[line.number]) for line in receipt.lines)
    for item in items_of(replace(receipt, lines=named)):
        line, count = item.first, sum(-1 if one in returned else 1 for one in item.numbers)
        quantity = "" if line.kind in REDUCTIONS else count
        cells = (line.kind, escape_cell(line.name), quantity, int(line.is_share))
        yield cells, line.taxes, item.amount
    # An empty receipt also gets a row, so that receipt numbers have no gaps.
    if receipt.tip_minor or not receipt.lines:
        yield ("tip", "", "", ""), (), Amount(receipt.tip_minor)
    if receipt.rounding_minor:
        yield ("rounding", "", "", ""), (), Amount(receipt.rounding_minor)


class StaffDay(NamedTuple):
    """The takings of one person, or of payment links, on one business day."""

    business_day: str
    name: str
    is_link: bool
    sales_minor: int
    tips_minor: int


def staff_csv(bar: Bar, takings: Sequence[StaffDay]) -> bytes:
    """Returns a row per business day and person."""
    rows: list[Sequence[object]] = [
        ("business_day", "name", "is_payment_link", "currency", "sales", "tips")
    ]
    for day in takings:
        money = (format_signed(minor, bar.currency) for minor in (day.sales_minor, day.tips_minor))
        name = escape_cell(day.name)
        rows.append((day.business_day, name, int(day.is_link), bar.currency, *money))
    return write_csv(rows).encode()


def taxes_text(taxes: tuple[Tax, ...]) -> str:
    """Formats taxes as `GST 5% + QST 9.975%`."""
    return " + ".join(map(tax_text, taxes))


def drawer_entries(report: TillReport) -> Iterator[tuple[str, str, int]]:
    """Yields (account, text, amount) for non-payment drawer changes. Outflow is negative."""
    shift = report.shift
    yield "safe", "float", shift.float_minor - shift.carried_minor
    for one in shift.movements:
        yield "paid_in" if one.amount_minor > 0 else "paid_out", one.reason, one.amount_minor
    yield "difference", "count", report.difference_minor
    yield "safe", "closing", report.left_minor - report.counted_minor


def journal_csv(bar: Bar, reports: Sequence[TillReport]) -> bytes:
    """Returns a double-entry journal. Each report balances, and `cash` matches the drawer."""
    rows: list[Sequence[object]] = [
        ("report", "business_day", "account", "text", "currency", "debit", "credit")
    ]
    for report in reports:
        for account, text, minor in [one for one in _debits(report) if one[2]] or [("cash", "", 0)]:
            money = (format_signed(max(0, side), bar.currency) for side in (minor, -minor))
            day = report.shift.business_day
            rows.append((report.number, day, account, escape_cell(text), bar.currency, *money))
    return write_csv(rows).encode()


def _debits(report: TillReport) -> Iterator[tuple[str, str, int]]:
    shift = report.shift
    for sale in shift.sales:
        yield sale.category, taxes_text(sale.taxes), -sale.amount.net_minor
    for tax in sum_by_tax((sale.taxes, sale.amount) for sale in shift.sales):
        yield "tax", tax_text(tax.tax), -tax.tax_minor
    for one in shift.methods:
        yield one.method, "payments", one.total_minor - one.refunded_minor
        yield one.method, "refunds", one.refunded_minor
        yield "tips", one.method, -one.tip_minor
        yield "rounding", one.method, -one.rounding_minor
    for account, text, minor in drawer_entries(report):
        yield "cash", text, minor
        yield account, text, -minor
