"""Reads the amounts in a row of a stocktake, a delivery or a list of bottles."""

import re
from collections.abc import Callable
from fractions import Fraction
from functools import partial
from typing import Final

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.units import QuantityError
from bitebyte.files.money.decimal_numbers import AmbiguousNumber
from bitebyte.files.stock.amounts import (
    CASE_SIZES,
    AmbiguousAmount,
    CasesOrBottles,
    Packing,
    QuantityBreakdown,
    as_keg_size,
    is_case,
    is_fixed,
    is_unspecific,
    names_keg,
    packing_in,
    read_packing,
    read_size,
    split_amount,
    split_multiple,
)
from bitebyte.files.stock.fill_levels import fill_level
from bitebyte.files.tables.column_mapping import Column
from bitebyte.files.tables.headers import kind_of, words_of
from bitebyte.files.tables.mapped_table import MappedTable
from bitebyte.files.tables.typed_cells import either_reading
from bitebyte.measures.characters import plain_characters

TEXT_LENGTH_MAX: Final = 2 * NAME_LENGTH_MAX
SHARES: Final = {
    **dict.fromkeys(("%", "percent", "prozent"), 100),
    **dict.fromkeys(("tenths", "zehntel", "dixiemes", "decimas"), 10),
}
"""The units for part of an open bottle, and how many of each make a full one."""

Converter = Callable[[Fraction, str, Packing], QuantityBreakdown]


class RowAmounts:
    def __init__(self, table: MappedTable, *, is_imperial: bool = False) -> None:
        self._table, self._amounts = table, table.mapping.of("amount")
        self.is_imperial = is_imperial
        self._packing_in = partial(packing_in, is_imperial=is_imperial)
        self._read_packing = partial(read_packing, is_imperial=is_imperial)
        self._read_size = partial(read_size, is_imperial=is_imperial)

    def filled(self, at: int) -> list[Column]:
        """Returns the columns in which row `at` has an amount."""
        return [column for column in self._amounts if column.values[at].strip("-–")]

    def read(
        self, at: int, name: str, single: str, convert: Converter
    ) -> tuple[list[QuantityBreakdown], str, Packing]:
        """Returns each converted term, and the row's own unit and packing. `name` may hold a size,
        and `single` is the unit for one bottle. Raises QuantityError, after adding the question
        that would settle it, if there is one."""
        mapping, parts = self._table.mapping, list[QuantityBreakdown]()
        column = (*mapping.of("size"), *self.filled(at), *mapping.columns)[0]
        try:
            unit, packing = self._packing(at, name, single, self._table.decimal_sign(column))
            for column in self.filled(at):
                for text in split_sum(column.values[at]):
                    parts.append(convert(*self._term(single, column, text, unit, packing)))
        except AmbiguousNumber as either:
            mapping.ask_decimal_sign(column, column.values[at])
            raise QuantityError("amount", either_reading(either)) from None
        except CasesOrBottles:
            if not mapping.is_asked("amount:case"):
                mapping.ask_whether(
                    f"{column.field}:case", [column], f"{column.field}:{single}", urgency="optional"
                )
            raise
        return parts, unit, packing

    def size_texts(self, at: int, name: str, single: str) -> list[str]:
        """Returns the row's name, unit, size and case, with the size of a keg spelled out."""
        cells = (self._table.cell(field, at) for field in ("unit", "size", "per_case"))
        texts = [name, *(plain_characters(cell[:TEXT_LENGTH_MAX]) for cell in cells)]
        return [*map(as_keg_size, texts)] if names_keg(" ".join([single, *texts])) else texts

    def _packing(self, at: int, name: str, single: str, sign: str) -> tuple[str, Packing]:
        """Returns the row's unit and the packing that its name and cells specify."""
        name, unit, size, per_case = self.size_texts(at, name, single)
        packing = self._packing_in(name, sign)
        if size and not size.strip("0123456789.,/x× "):
            size_unit = self._table.mapping.of("size")[0].unit
            if size_unit and is_fixed(unit) and size != "1":
                raise AmbiguousAmount("unit", f"`{unit[:20]}` may belong to the size or the amount")
            if not size_unit and is_fixed(unit):
                size_unit, unit = unit, ""
            packing, size = packing | self._read_size(size, size_unit, sign), ""
        if is_fixed(size) and not is_fixed(unit):  # `Liter`, `Magnum`
            size = f"1 {size}"
        # A bare `firkin` stays a unit, because the bar may have its own size for it.
        unit, more = (unit, Packing()) if unit.isalpha() else self._read_packing(unit, sign)
        if more.per_case:
            unit = "case"
        elif more.size and not unit:
            unit = "each"
        for word, said in (
            (unit, more),
            self._read_packing(size, sign),
            self._read_packing(per_case, sign),
        ):
            unit, packing = unit or word, packing | said
        return unit, packing

    def _term(
        self, single: str, column: Column, text: str, row_unit: str, packing: Packing
    ) -> tuple[Fraction, str, Packing]:
        """Parses one amount. The unit comes from its text, else the header, else the row."""
        sign, several = self._table.decimal_sign(column), len(self._amounts) > 1
        times, cell = split_multiple(text)
        if times:
            cell = as_keg_size(cell) if names_keg(single) else cell
            unit = column.unit or row_unit
            is_size = not cell.strip("0123456789.,") and (is_fixed(unit) or cell not in CASE_SIZES)
            said = (
                self._read_size(cell, unit, sign) if is_size else self._read_packing(cell, sign)[1]
            )
            unit = "case" if said.per_case or is_case(unit) else single
            return Fraction(times), unit, packing | said
        if "/" in cell and "/" in column.header and is_case(column.unit):
            raise QuantityError("amount", "must have its cases and bottles in separate columns")
        count, own = split_amount(cell, sign)
        said = self._packing_in(column.header, sign)
        unit = single if said.size and is_fixed(column.unit) else column.unit
        unit = "case" if said.per_case else unit
        if not (own or several or is_unspecific(unit) or is_unspecific(row_unit)):
            if kind_of(unit) != kind_of(row_unit) and not (column.is_stated and not is_fixed(unit)):
                clash = f"is `{row_unit[:20]}` in the row, but {unit} in {column.quoted}"
                raise QuantityError("unit", clash)
            unit = row_unit
        unit, meaning = own or (row_unit or unit if is_unspecific(unit) else unit), ""
        if several or column.heading.meaning == "opened":
            meaning = column.heading.meaning
        words = words_of(own or (unit if is_fixed(unit) else f"{unit} {column.header}"))
        if full := next((SHARES[word] for word in words if word in SHARES), 0):
            # Under `Open (%)`, a bare 0.5 is half a bottle.
            count, unit = count if count < 1 and not own else count / full, single
        elif meaning == "opened" and count >= 1 and not (own or is_fixed(column.unit)):
            raise QuantityError("unit", f"of {column.quoted} must be %, tenths or a measure")
        elif meaning in {"opened", "loose", "unit"} and not (own or column.unit):
            unit = single
        return count, unit, packing | said


def split_sum(cell: str) -> list[str]:
    """Splits a sum such as `2 bottles + 300 ml`. Each term needs a unit, or `10+1` could be free
    goods or cases and bottles."""
    text = plain_characters(cell[:TEXT_LENGTH_MAX])
    terms = [term.strip() for term in re.split(r"(?<![0-9][eE])\+", text)]
    has_units = all(term.rstrip(".")[-1:].isalpha() and term[0].isnumeric() for term in terms)
    return terms if has_units else [fill_level(text) or text]
