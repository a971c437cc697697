"""Computes the cost of a delivery row, and cross-checks its amount, price, tax and totals."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import islice, product
from typing import Final

import msgspec

from bitebyte.domain.kernel.units import UNITS, QuantityError
from bitebyte.files.money.prices import OtherCurrency, PriceError, names_currency
from bitebyte.files.stock.amounts import (
    Packing,
    QuantityBreakdown,
    StockItem,
    has_trailing_minus,
    is_fixed,
    split_amount,
    work_out,
)
from bitebyte.files.stock.plausibility import Doubt
from bitebyte.files.stock.table_fields import (
    header_says,
    is_unit_price,
    may_be_discounted,
    priced_per,
)
from bitebyte.files.tables.column_mapping import Column
from bitebyte.files.tables.headers import BEFORE_TAX, RATES, WITH_TAX
from bitebyte.files.tables.mapped_table import MappedTable
from bitebyte.files.tables.typed_cells import (
    is_quotient,
    read_exact_money,
    read_money,
    whole_minor,
)

_WITH_TAX_MAX: Final = Fraction(13, 10)
"""The largest plausible ratio of gross to net. The highest VAT rate is 27%."""
_LIST_PRICE_SHARE_MIN: Final = Fraction(9, 10)


class Cost(msgspec.Struct, frozen=True):
    """A row's total cost in minor units. `minor` is None if the row has no cost or was free."""

    minor: int | None
    doubt: Doubt | None = None
    note: str = ""


class RowCosts(msgspec.Struct, frozen=True):
    """Reads one row's money cells. A bar that `charges_tax` reclaims tax, so its cost is net."""

    table: MappedTable
    at: int
    currency: str
    charges_tax: bool

    def read(self, item: StockItem, parts: Sequence[QuantityBreakdown], packing: Packing) -> Cost:
        """Returns the row's cost. Raises PriceError or QuantityError."""
        try:
            return self._read(item, parts, packing)
        except OtherCurrency as error:  # The goods have arrived all the same.
            return Cost(None, note=f"is recorded without a cost, because its price {error}")

    def _read(self, item: StockItem, parts: Sequence[QuantityBreakdown], packing: Packing) -> Cost:
        net, gross = self._money("total"), self._money("gross_total")
        if net is None and gross is None:
            return self._from_price(item, parts, packing)
        paid = net if net is not None else gross or 0
        try:
            price, share = self._exact_money("price"), self._share_paid()
        except (PriceError, QuantityError) as error:
            if isinstance(error, OtherCurrency) and not self._total_names_currency():
                raise  # The total is in that currency too.
            return self._cost(self._chosen(net, gross), note=f"was not checked: its price {error}")
        totals = (paid, *self._taxed(paid, -1), *([gross] if gross else ()))
        listed: list[Fraction] = []
        is_net = any(map(may_be_discounted, self.table.mapping.of("price")))
        counts = self._counts(item, parts, packing) if price and paid else ()
        for count, factor in product(counts, (share, 1) if is_net else (share,)):
            listed.append(count * factor * (price or 0))
            # Unit prices are rounded, so allow half a minor unit of error per unit.
            if fitting := [total for total in totals if abs(listed[-1] - total) <= count / 2 + 1]:
                listed = []
                if fitting[0] < paid:  # The total includes tax, whatever its header says.
                    net, gross = round(fitting[0]), gross or paid
                break
        if net and gross and not net <= gross <= net * _WITH_TAX_MAX:
            return self._cost(self._chosen(net, gross), Doubt("total", gross))
        if not listed or not price:
            return self._cost(self._chosen(net, gross))
        expected = listed[0]
        if net is None and expected < paid <= expected * _WITH_TAX_MAX:
            return self._cost(expected if self.charges_tax else paid)
        may_be_list_price = not is_unit_price(self.table.mapping.of("price")[0]) and paid % price
        if may_be_list_price and _LIST_PRICE_SHARE_MIN <= paid / expected < 1:
            return self._cost(self._chosen(net, gross), note="cost less than its listed price")
        return self._cost(self._chosen(net, gross), Doubt("total", round(expected)))

    def _from_price(
        self, item: StockItem, parts: Sequence[QuantityBreakdown], packing: Packing
    ) -> Cost:
        """Computes the cost of a row without a total from its unit price."""
        price = self._exact_money("price")
        if price is None:
            return Cost(None)
        exact = price * self._priced_count(item, parts, packing) * self._share_paid()
        if header_says(self.table.mapping.of("price")[0], WITH_TAX):
            return self._cost(self._chosen(None, round(exact)))
        return self._cost(self._with_tax(exact, "price"))

    def _total_names_currency(self) -> bool:
        return all(
            names_currency(column.unit or column.values[self.at].strip("0123456789.,'- \xa0"))
            for field in ("total", "gross_total")
            for column in self.table.mapping.of(field)
        )

    def _cost(self, exact: Fraction | int, doubt: Doubt | None = None, note: str = "") -> Cost:
        minor = whole_minor(exact, self.currency)
        return Cost(minor, doubt, note) if minor else Cost(None, note="is free: its price is kept")

    def _chosen(self, net: int | None, gross: int | None) -> Fraction | int:
        if gross is None or not self.charges_tax:
            return gross or self._with_tax(net or 0, "total")
        if net is None and gross and not self.table.mapping.of("tax"):
            raise PriceError("includes tax: add a column with the tax rate or the net total")
        return net if net is not None else next(iter(self._taxed(gross, -1)), gross)

    def _with_tax(self, net: Fraction | int, field: str) -> Fraction | int:
        """Adds tax to the total of a net column, if the bar cannot reclaim it."""
        is_net = any(header_says(one, BEFORE_TAX) for one in self.table.mapping.of(field))
        return next(iter(self._taxed(net, 1)), net) if is_net and not self.charges_tax else net

    def _money(self, field: str) -> int | None:
        exact = self._exact_money(field)
        return None if exact is None else whole_minor(exact, self.currency)

    def _exact_money(self, field: str) -> Fraction | int | None:
        """Keeps every digit of a calculated price, whose rounding the amount would multiply."""
        row = self.table.rows[self.at]
        for column in self.table.mapping.of(field):
            if has_trailing_minus(column.values[self.at]):
                raise PriceError("must not be negative")
            if column.values[self.at].strip("-–"):
                unit = column.unit or self.table.cell("currency", self.at)
                cell = column.values[self.at]
                if is_quotient(cell) or row.marks_at(column.number - 1).is_calculated:
                    return read_exact_money(cell, unit, self.currency)
                return read_money(cell, unit, self.currency, self.table.decimal_sign(column))
        return None

    def _percent(self, column: Column) -> tuple[Fraction, bool]:
        """Returns the cell's rate as a fraction, and whether it is marked as a percentage."""
        cell = column.values[self.at]
        if not cell.strip("0.,%- "):
            return Fraction(), True
        is_marked = "%" in cell + column.header or header_says(column, RATES)
        number = split_amount(cell.replace("-", " "), "," if "," in cell else ".")[0]
        may_be_share = column.field == "tax" and "%" not in cell  # 19% may be written as 0.19.
        return number if may_be_share and number < 1 else number / 100, is_marked

    def _share_paid(self) -> Fraction:
        share = Fraction(1)
        for discount, is_marked in map(self._percent, self.table.mapping.of("discount")):
            if not is_marked:
                raise PriceError("must be a line total, or its discount a percentage such as `5%`")
            share *= max(Fraction(), 1 - discount)
        return share

    def _taxed(self, known: Fraction | int, sign: int) -> list[Fraction]:
        """Returns the plausible totals with tax added (`sign` 1) or removed (-1), best first."""
        totals: list[Fraction] = []
        cells = "".join(self.table.cell(one, self.at) for one in ("price", "total", "gross_total"))
        shows_cents = not self.table.sheet.name and ("." in cells or "," in cells)
        with suppress(PriceError):
            totals += [Fraction(known + sign * tax) for tax in (self._money("tax"),) if tax]
        with suppress(QuantityError):
            for column in self.table.mapping.of("tax"):
                rate, is_marked = self._percent(column)
                is_whole = shows_cents and column.values[self.at].isdecimal()
                is_rate = is_marked or (is_whole and column.header.isalpha())  # `7` under `VAT`
                totals = [*(() if is_rate else totals), known * (1 + rate) ** sign]
        return [one for one in totals if known * one and 1 < (one / known) ** sign <= _WITH_TAX_MAX]

    def _counts(
        self, item: StockItem, parts: Sequence[QuantityBreakdown], packing: Packing
    ) -> Iterator[Fraction]:
        """Yields the row's amount in each unit that the price may refer to, likeliest first."""
        base = sum(part.quantity.base for part in parts)
        per = priced_per(self.table.mapping, self.table.mapping.of("price")[0])
        units = (per,) if per else (*(part.unit for part in parts), "bottle", "case", "l", "kg")
        if len(parts) == 1 and not per:
            yield parts[0].count
        for unit in dict.fromkeys(units):
            with suppress(QuantityError):
                # A match in another unit is only evidence if the row mentions that unit.
                if per or is_fixed(unit) or len(parts) > 1 or packing.per_case or parts[0].size:
                    one = work_out(item, Fraction(1), unit, packing).quantity.base
                    yield Fraction(base, one)

    def _priced_count(
        self, item: StockItem, parts: Sequence[QuantityBreakdown], packing: Packing
    ) -> Fraction:
        """Returns the number to multiply the price by, for a row that has no total."""
        (column,) = self.table.mapping.of("price")
        counts = list(islice(self._counts(item, parts, packing), 1))
        is_small = parts[0].unit in UNITS.keys() - {"l", "kg"} and is_fixed(parts[0].unit)
        if counts and (priced_per(self.table.mapping, column) or len(parts) + is_small == 1):
            return counts[0]
        if not self.table.mapping.is_asked("total"):
            self.table.mapping.ask_whether("total", [column], urgency="optional")
        raise PriceError(
            "must be a line total, or its header say what it is for: `Price per bottle`"
        )
