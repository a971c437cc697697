"""Finds the table in a menu, stocktake or delivery file, and maps its columns."""

import re
from collections.abc import Collection, Iterable, Iterator
from functools import partial
from itertools import filterfalse, islice, pairwise, takewhile
from typing import Final

import msgspec

from bitebyte.files.entry_ledger import EntryLedger
from bitebyte.files.money.decimal_numbers import decimal_sign_of
from bitebyte.files.money.prices import names_currency, other_currency_in
from bitebyte.files.tables.amount_cells import formula_errors, show_as_in_workbook, unit_changes
from bitebyte.files.tables.cell_kinds import is_name, share
from bitebyte.files.tables.column_fit import numbers_rows
from bitebyte.files.tables.column_mapping import (
    COLUMNS_MAX,
    Answer,
    Column,
    Layout,
    MappingError,
    MappingOverrides,
    Question,
    TableMapping,
    TableSource,
    map_columns,
    new_column,
)
from bitebyte.files.tables.columns import TOTALS
from bitebyte.files.tables.corrections import CORRECTION, correct_rows, item_corrections
from bitebyte.files.tables.csv_reader import read_text
from bitebyte.files.tables.data_rows import data_rows
from bitebyte.files.tables.formula_escaping import unescape_cell
from bitebyte.files.tables.header_row import (
    HEADER_WITHIN_ROWS,
    MEASURE,
    NUMBER,
    FoundHeader,
    find_header,
    is_named_for,
    stated_header,
    titles_of,
    top_rows,
)
from bitebyte.files.tables.headers import (
    BEFORE_TAX,
    MONEY_SCALES,
    UNIT_WORDS,
    WITH_TAX,
    read_heading,
    without,
    words_of,
)
from bitebyte.files.tables.json_reader import is_json, read_json
from bitebyte.files.tables.sheets import Row, Sheet, SheetError
from bitebyte.files.tables.workbook_cells import holds_cells, read_cells
from bitebyte.files.text.code_pages import CodePage
from bitebyte.files.text.printable import printable

_NAMED_MAX: Final = 10
"""The most columns to list in a note."""

_NAMES_SHARE_MIN: Final = 0.6
"""A few drinks, such as `B-52`, look like codes."""

_TAX_WORDS: Final = BEFORE_TAX | WITH_TAX
_TOTALS: Final = frozenset(map(words_of, TOTALS))
_LOOKALIKES: Final = str.maketrans(
    "\u00a0\u2007\u202f\u3000０１２３４５６７８９．，", "    0123456789.,"
)
_DECIMALS: Final = re.compile(r"[0-9]{1,3}")
_WORDS_ONLY: Final = frozenset({"description", "note", "unit", "section", "sections", "glass"})
_NO_UNIT: Final = frozenset({(), ("text",), ("name",), ("%",)})
_SIGNS: Final = {"point": ".", "comma": ","}


class MappedTable(msgspec.Struct, frozen=True):
    """A table's data rows and column mapping."""

    mapping: TableMapping
    header_row: int
    """0 if the table has no header."""
    rows: list[Row]
    """The data rows, aligned with each column's `values`. Excludes blanks and repeated headers."""
    sheet: Sheet
    notes: tuple[str, ...]
    stated: MappingOverrides
    error: SheetError | None
    """The error that stopped reading before the end of the file, if any."""
    signs: dict[int, str] = msgspec.field(default_factory=dict[int, str])
    """Caches `decimal_sign` by column number, because each call scans the table."""
    faults: dict[int, str] = msgspec.field(default_factory=dict[int, str])
    """The errors from `amount_cells`, by row number."""
    unread: tuple[Sheet, ...] = ()
    """The workbook's other sheets with the same columns."""
    ledger: EntryLedger = msgspec.field(default_factory=EntryLedger)
    """Has every row of the file. The caller accounts for those in `rows`."""
    own_columns: dict[int, Collection[int]] = {}
    """The 0-based columns of each row that lacks some, by row number."""
    is_json: bool = False
    """If so, no row is a heading, and none continues the one above it."""

    def has_cell(self, column: Column, at: int) -> bool:
        """Tells an empty cell from a key that a JSON object lacks, or a column that the row's own
        header lacks."""
        own = self.own_columns.get(self.rows[at].number)
        return own is None or column.number - 1 in own or bool(column.values[at])

    def cell(self, field: str, at: int) -> str:
        """Returns the field's value in row `at`, or "" if the table has no such column."""
        return next((one.values[at] for one in self.mapping.columns if one.field == field), "")

    def decimal_sign(self, column: Column) -> str:
        """Returns the user's decimal separator, or infers it from the column, then the file."""
        if self.stated.decimal is not None:
            return _SIGNS[self.stated.decimal]
        if column.number in self.signs:
            return self.signs[column.number]
        numeric = (
            one
            for one in self.mapping.columns
            if one.heading.meaning in {"cost", "value", "expected"}
            or (one.field and self.mapping.layout.field(one.field).holds in {"money", "quantity"})
        )
        sign = decimal_sign_of(column.filled) or decimal_sign_of(
            value for one in numeric for value in one.filled
        )
        return self.signs.setdefault(column.number, sign)

    def currency_notes(self, currency: str) -> tuple[str, ...]:
        """Warns of another currency above the header or in a menu's number formats. Neither need be
        about the prices, so this is no error."""
        if not any(map(self.mapping.of, ("price", "total", "gross_total"))):
            return ()
        rows = islice(self.sheet.read(), self.header_row)
        above = takewhile(lambda row: row.number < self.header_row, rows)
        prices = [x for x in self.mapping.of("price") if self.mapping.layout.is_menu and not x.unit]
        formats = {row.marks_at(x.number - 1).suffix for row in self.rows for x in prices}
        sources = {
            "the title mentions": [cell for row in above for cell in row.cells],
            "the cells are formatted as": sorted(formats),
        }
        return tuple(
            f"{source} `{sign}`, but the prices were read as {currency}:"
            " convert them if they are in another currency"
            for source, texts in sources.items()
            if (sign := other_currency_in("\n".join(texts), currency))
        )

    def ragged(self, at: int) -> str:
        """Returns an error if the row has a fault, extra cells or a split decimal, otherwise ""."""
        if fault := self.faults.get(self.rows[at].number):
            return fault
        columns, cells = self.mapping.columns, self.rows[at].cells
        extra = next((cell.strip() for cell in cells[len(columns) :] if cell.strip()), "")
        hint = ""
        if self.sheet.delimiter == ",":
            hint = ". If a number has a decimal comma, put it in quotes or write a point"
            for left, right in pairwise(columns):
                if (
                    left.field in {"price", "amount", "stock", "total"}
                    and right.heading.meaning in _WORDS_ONLY
                    and not right.is_stated
                    and left.values[at].isdecimal()
                    and _DECIMALS.fullmatch(right.values[at])
                ):
                    return (
                        f"{right.quoted} has the bare number `{right.values[at]}`, which may be the"
                        f" decimals of {left.quoted}{hint}"
                    )
        if not extra:
            return ""
        return (
            f"the row has more cells than the {len(columns)} of the header: the extra cell is"
            f" `{printable(extra[:40])}`{hint}"
        )


def read_table(
    data: bytes,
    layout: Layout,
    stated: MappingOverrides,
    *,
    encoding: CodePage | None,
    usual: str,
    units: Iterable[str] = (),
) -> MappedTable | None:
    """Reads the sheet, from text, JSON or a workbook's cells, whose header best fits the layout.
    Returns None if no sheet has a table. Raises SheetError or MappingError."""
    mapped = msgspec.structs.replace(
        stated, columns=tuple(filterfalse(CORRECTION.fullmatch, stated.columns))
    )
    records = read_json(data, encoding=encoding, usual=usual) if is_json(data) else None
    if records is not None:
        sheets, found = (records.sheet,), FoundHeader(records.sheet, next(records.sheet.read()))
    else:
        as_text = partial(read_text, encoding=encoding, usual=usual)
        sheets = read_cells(data) if holds_cells(data) else as_text(data)
        found = _locate(sheets, layout, mapped)
    if found is None:
        if not data.strip(b"\xef\xbb\xbf\xff\xfe \t\r\n\0"):
            raise SheetError(1, "the file is empty")
        return None
    header, sheet = found.row, found.sheet
    names = tuple(printable(one.name) for one in sheets if not one.delimiter)
    position = sheets.index(sheet) + 1 if names else None
    source = TableSource(names, position, header.number, () if records else top_rows(sheet))
    ledger = EntryLedger()
    body = data_rows(sheet, header, layout, ledger, is_uniform=records is not None)
    titles, rows, repeats, error = body.titles, body.rows, body.repeats, body.error
    if any(titles[COLUMNS_MAX:]):
        raise SheetError(header.number, f"a table can have at most {COLUMNS_MAX} columns")
    titles = titles[:COLUMNS_MAX]
    for text in records.others if records else ():
        ledger.leave_out_part(None, "remark", text)
    _leave_out_other_sheets(sheet, sheets, ledger)
    unread = tuple(
        other
        for other in sheets
        if sheet.name and not stated.sheet and other is not sheet
        if titles_of(header) in map(titles_of, islice(other.read(), HEADER_WITHIN_ROWS))
    )
    notes = [*sheet.notes, *_notes_on_sheets(sheet, len(sheets), unread)]
    if _ends_in_a_list(titles, layout):
        width = min(max((len(row.cells) for row in rows), default=0), COLUMNS_MAX)
        titles += ("",) * (width - len(titles))
    rows = correct_rows(rows, len(titles), stated.columns)
    below: tuple[str, ...] = ()
    if rows and not records and _names_units(rows[0], titles):
        notes.append(f"row {rows[0].number} was read as the units of the columns")
        ledger.heading(rows[0].number)
        below = rows.pop(0).cells
    rows = _without_totals(rows, ledger)
    columns = [
        new_column(
            at + 1,
            title,
            _values(rows, at),
            below[at].strip(" ()[]") if at < len(below) and _is_unit(below[at]) else "",
        )
        for at, title in enumerate(titles)
    ]
    headers = set(map(tuple, body.own_columns.values()))
    for column in columns if headers else ():
        column.headers = frozenset(own for own in headers if column.number - 1 in own)
    if not header.number:
        notes.append("the table has no header row: check the columns")
        _guess_headings(columns, layout)
    mapping = map_columns(layout, columns, mapped, units, item_corrections(stated.columns))
    mapping.rows, mapping.source = rows, source
    if found.rivals:
        mapping.questions.insert(0, _sheet_question(found, sheets, layout))
    notes += _notes_on_ignored(mapping)
    notes += show_as_in_workbook(mapping, sheet)
    _mark_proof(mapping)
    faults = dict((*unit_changes(mapping, repeats), *formula_errors(mapping)))
    return MappedTable(
        mapping,
        header.number,
        rows,
        sheet,
        tuple(notes),
        stated,
        error,
        faults=faults,
        unread=unread,
        ledger=ledger,
        own_columns={**(records.keys if records else body.own_columns)},
        is_json=records is not None,
    )


def _leave_out_other_sheets(sheet: Sheet, sheets: tuple[Sheet, ...], ledger: EntryLedger) -> None:
    for other in sheets:
        if other is not sheet and not other.delimiter and top_rows(other):
            ledger.leave_out_part(None, "other_sheet", other.name)


def _notes_on_sheets(sheet: Sheet, sheet_count: int, unread: tuple[Sheet, ...]) -> Iterator[str]:
    if sheet.name and sheet_count > 1:
        yield f"of the workbook's {sheet_count} sheets, “{sheet.name}” was read"
        for other in unread[:_NAMED_MAX]:
            yield (
                f"sheet “{other.name}” has the same columns but was not read:"
                f" to include its rows, move them to “{sheet.name}”"
            )


def _without_totals(rows: list[Row], ledger: EntryLedger) -> list[Row]:
    texts = {cell.strip().casefold() for row in rows for cell in row.cells}
    totals = {row.number for row in rows if _is_total(row, texts, is_last=row is rows[-1])}
    for number in totals:
        ledger.leave_out((number,), "total")
    return [row for row in rows if row.number not in totals]


def _mark_proof(mapping: TableMapping) -> None:
    """Adds `proof` to the bare numbers of an ABV column that is measured in proof."""
    for column in mapping.of("abv"):
        if {"proof", "abv", "%"}.intersection(words_of(column.header)) == {"proof"}:
            column.unit = "proof"
        if column.unit == "proof":
            column.values = [
                cell + " proof" if cell[-1:].isdecimal() else cell for cell in column.values
            ]


def _locate(
    sheets: tuple[Sheet, ...], layout: Layout, stated: MappingOverrides
) -> FoundHeader | None:
    """Finds the header, within the sheet and row that the user chose. Raises MappingError."""
    count = sum(not sheet.delimiter for sheet in sheets)
    if stated.sheet is not None and not 1 <= stated.sheet <= max(count, 1):
        raise MappingError(f"`sheet` must be from 1 to {max(count, 1)}")
    if stated.sheet and count:
        sheets = (sheets[stated.sheet - 1],)
    named = frozenset(words_of(statement.rpartition("=")[0]) for statement in stated.columns)
    found = find_header(sheets, layout, named)
    if sheets and (
        stated.header_row is not None
        or (found is None and (stated.sheet or _lists_names(sheets[0])))
    ):
        sheet = sheets[0] if found is None else found.sheet
        return FoundHeader(sheet, stated_header(sheet, stated.header_row or 0))
    return found


def _lists_names(sheet: Sheet) -> bool:
    cells = [" ".join(row.cells).strip() for row in top_rows(sheet)]
    return len(cells) > 1 and share(cells, is_name) > _NAMES_SHARE_MIN


def _sheet_question(found: FoundHeader, sheets: tuple[Sheet, ...], layout: Layout) -> Question:
    offered = [found.sheet, *found.rivals][:_NAMED_MAX]
    is_certain = is_named_for(found.sheet, layout)
    if not is_certain:
        offered.sort(key=sheets.index)
    answers = tuple(
        Answer(printable(sheet.name), (), MappingOverrides(sheet=sheets.index(sheet) + 1))
        for sheet in offered
    )
    message = f"which sheet should be read: {' or '.join(f'“{one.field}”' for one in answers)}?"
    urgency = "blocks" if found.is_contested else "optional" if is_certain else "needs_confirmation"
    return Question("sheet", "sheet", (), message, answers, urgency)


def _ends_in_a_list(titles: tuple[str, ...], layout: Layout) -> bool:
    """Detects a last header `Ingredients`, below which each row has as many cells as it needs."""
    return layout.is_menu and read_heading(titles[-1]).meaning == "ingredient"


def _values(rows: list[Row], at: int) -> list[str]:
    """Returns a column's values. Cells that differ only in no-break spaces or full-width digits all
    get the first one's spelling."""
    first: dict[str, str] = {}
    cells = (unescape_cell(row.cell(at)).strip() for row in rows)
    return [
        first.setdefault(cell if cell.isascii() else cell.translate(_LOOKALIKES), cell)
        for cell in cells
    ]


def _guess_headings(columns: list[Column], layout: Layout) -> None:
    """Labels the text, unit and number columns of a headerless table, where each is unique."""
    name, number = layout.needed
    kinds: dict[str, list[Column]] = {name: [], number: [], "unit": []}
    for column in (one for one in columns if one.filled):
        if numbers_rows(column) and (column.number == 1 or layout.field(number).holds == "money"):
            continue
        has_numbers = all(NUMBER.fullmatch(v) or MEASURE.fullmatch(v) for v in column.filled)
        has_units = all(words_of(value) in UNIT_WORDS for value in column.filled)
        kinds[number if has_numbers else "unit" if has_units else name].append(column)
    if kinds["unit"] and layout.field(number).holds == "money":
        del kinds[number]
    for meaning, found in kinds.items() if len(columns) > 1 else ():
        if len(found) == 1:
            found[0].heading = read_heading(meaning)


def _is_total(row: Row, known: set[str], *, is_last: bool) -> bool:
    """Returns whether the row's only text is a label such as `Total`, in any column. `Beer total`
    counts if `beer` is among the table's `known` cells, but `Total Recall` is a drink."""
    cells = (cell for cell in row.cells if any(map(str.isalpha, cell)) and not _is_unit(cell))
    texts = list(islice(filterfalse(NUMBER.fullmatch, map(str.strip, cells)), 2 + is_last))
    if len(texts) > 1 + is_last:
        return False
    labels = (without(words_of(text), _TAX_WORDS) for text in texts)
    rests = ((label, without(label, _TOTALS)) for label in labels)
    return any(
        rest != label and (not rest or (len(texts) == 1 and " ".join(rest) in known))
        for label, rest in rests
    )


def _is_unit(cell: str) -> bool:
    words = tuple(word for word in words_of(cell) if word not in {"in", "en"})
    return bool(words) and (
        words in UNIT_WORDS or words in MONEY_SCALES or names_currency("".join(words))
    )


def _names_units(row: Row, titles: tuple[str, ...]) -> bool:
    """Detects a row of units such as `,EUR,,ml`: only units, and none in a text column."""
    said = [
        (cell, read_heading(title).meaning)
        for cell, title in zip(row.cells, titles, strict=False)
        if words_of(cell) not in _NO_UNIT
    ]
    worded = _WORDS_ONLY | {"product", "ingredient", "type"}
    return bool(said) and all(_is_unit(cell) and meaning not in worded for cell, meaning in said)


def _notes_on_ignored(mapping: TableMapping) -> Iterator[str]:
    ignored = [one for one in mapping.columns if not one.field and not one.is_stated]
    unknown = [one for one in ignored if not one.heading.meaning and (one.header or one.filled)]
    unused = [one for one in ignored if one.heading.meaning and one.filled]
    for kind, columns in (("unknown", unknown), ("unused", unused)):
        if columns:
            more = f" and {len(columns) - _NAMED_MAX} more" if len(columns) > _NAMED_MAX else ""
            quoted = ", ".join(one.quoted for one in columns[:_NAMED_MAX])
            yield f"{kind} columns were ignored: {quoted}{more}"
