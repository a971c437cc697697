"""A child process that reads a workbook from stdin and writes its cells to stdout as JSON.

    [{"name": "Menu", "rows": [["product", "price"], ["Daiquiri", "9.5"]], "marks": {}}]

`files.tables.workbook_cells` describes the other keys. Calamine reports no formulas, number
formats, hidden rows or hidden columns, so they are read from the XML of xlsx and ods files.
Of an xls file, only the hidden rows and columns are read that way.

An upload may be malicious: a few kilobytes can expand to terabytes. So it is parsed outside the
node, with limits on memory and CPU time. This module imports nothing from the node, to start
quickly. Exit codes: 0 success, 3 not a workbook, 4 password-protected, anything else too large.
"""

import contextlib
import datetime
import io
import json
import math
import re
import resource
import struct
import sys
import zipfile
from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import cache
from itertools import islice, product
from pathlib import Path
from string import digits
from typing import Any, Final, NamedTuple
from xml.etree import ElementTree

lazy import olefile

# The node imports this module only for its constants.
lazy import python_calamine

MEMORY_BYTES_MAX: Final = 512 * 1024 * 1024
"""Limits the address space. The interpreter takes a third, and a menu of 5,000 rows 10 MiB."""
CPU_S_MAX: Final = 10
SHEETS_MAX: Final = 30
ROWS_MAX: Final = 21_000
"""Above the row limit of every importer, so that the importer can report an overlong table."""
COLUMNS_MAX: Final = 100
TEXT_LENGTH_MAX: Final = 4_000
"""The maximum number of characters per cell. A menu's longest field has 2,000."""
OUTPUT_LENGTH_MAX: Final = 16 * 1024 * 1024
"""Limits the JSON that the node must hold. A small workbook can repeat one text in every cell."""

NO_WORKBOOK: Final = 3
LOCKED: Final = 4
TOO_LARGE: Final = 5

_COMPOUND_FILE: Final = b"\xd0\xcf\x11\xe0"
_XLS_SHEET, _XLS_ROW, _XLS_COLUMNS, _XLS_END = 0x85, 0x208, 0x7D, 0x0A
"""The record types BoundSheet8, Row, ColInfo and EOF ([MS-XLS] 2.3)."""
_SUFFIX: Final = re.compile(r"(?:General|[\d#?.,/\s]*[\d#?])\s*([^\d#?.,%\s][^\d#?]{0,19})")
"""Matches a number or its format, followed by a unit. `0.0, l` scales the number: no match."""
_PREFIX: Final = re.compile(r"([^\d#?.,\s-][^\d#?\s]{0,3})\s*[\d#?][\d#?.,'\s]*")
"""Matches a currency before the number, which is reported as a suffix too."""
_CURRENCY: Final = re.compile(r"\[\$([^\[\]-]*)[^\[\]]{0,30}\]")
"""Matches a currency and its locale in a number format: `[$£-809]`."""
_FORMAT_SYNTAX: Final = re.compile(r'["\\]|[_*].|\[\w+\]|;.*')
_LITERAL: Final = re.compile(r'"[^"]*"|[\\_*].|\[[^\[\]]*\]')
_FIXED_POINT: Final = re.compile(r"[^0#?]*[0#?]+(?:[, ][0#?]+)*(?:\.([0#?]*))?[^0#?,.]*")
"""Matches a format that neither scales a number nor shows it as a fraction or with an exponent."""
_BUILT_IN_FORMATS: Final = {
    **dict.fromkeys(("1", "3", "5", "6", "37", "38", "41", "42"), "0"),
    **dict.fromkeys(("2", "4", "7", "8", "39", "40", "43", "44"), "0.00"),
    **dict.fromkeys(("9", "10"), "0%"),
}
"""The formats that a file need not define, without their signs (ECMA-376, part 1, 18.8.30)."""
_NUMBER: Final = re.compile(r"-?[0-9]{1,15}(\.[0-9]+)?")
_MORE_THAN_VALUES: Final = re.compile(rb"""[<:]f[ >/]|hidden=["'][1t]| ht=["']0""")
_TRUE: Final = frozenset({"1", "true"})
_ERRORS: Final = frozenset({"#N/A", "#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#NUM!", "#ERROR!"})
"""Google Sheets exports these as text."""
_UNSAVED: Final = "#"
"""The error of a formula that was saved without its result."""
_ODS_TABLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_ODS_SHEET: Final = f"{_ODS_TABLE}table"
_ODS_ROW: Final = f"{_ODS_TABLE}table-row"
_ODS_COLUMN: Final = f"{_ODS_TABLE}table-column"
_ODS_FORMULA: Final = f"{_ODS_TABLE}formula"
_ODS_VALUE: Final = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}value"

Cell = str | float | datetime.date | datetime.time | datetime.timedelta


def cell_text(value: Cell) -> str:
    """Returns the text that a spreadsheet would show. A number with three decimals gets a trailing
    zero, because `1.234` could be read as having a thousands separator."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        if not math.isfinite(value):
            return str(value)
        text = f"{Decimal(f'{value:.15g}'):f}"  # Spreadsheets calculate with 15 digits.
        whole, _, decimals = text.partition(".")
        decimals = decimals.rstrip("0")
        if len(decimals) == 3:
            decimals += "0"
        return f"{whole}.{decimals}" if decimals else whole
    if isinstance(value, datetime.date):
        return f"{value.day}-{value:%b-%Y}"
    return str(value)[:TEXT_LENGTH_MAX]


class _Format(NamedTuple):
    suffix: str = ""
    percent_factor: int = 0
    """100 for a percentage, 1 if the format only appends a percent sign, and otherwise 0."""
    places: int | None = None
    """The number of decimals shown, if it is fixed."""


class _Sheet:
    """A sheet's cells and what is known about them. Rows and columns count from 0."""

    def __init__(self, sheet: python_calamine.CalamineSheet) -> None:
        self.name = sheet.name
        self.rows: list[list[str]] = []
        self.marks: dict[int, dict[int, dict[str, object]]] = {}
        """The fields of each cell's `CellMarks`, by row and column."""
        self.hidden: list[int] = []
        self.hidden_columns: list[int] = []
        self.has_formats = False
        indent = [""] * min((sheet.start or (0, 0))[1], COLUMNS_MAX)
        for row, values in enumerate(islice(sheet.iter_rows(preserve_errors=True), ROWS_MAX)):
            self.rows.append(list(indent))
            for column, value in enumerate(values[:COLUMNS_MAX], len(indent)):
                is_error = isinstance(value, python_calamine.CellError)
                text = cell_text(value.value if is_error else value)
                self.rows[row].append(text)
                if is_error or text in _ERRORS:
                    self.set_error(row, column, text)
                elif isinstance(value, datetime.date | datetime.time | datetime.timedelta):
                    self.mark(row, column, is_date=True)

    def mark(self, row: int, column: int, **marks: object) -> None:
        self.marks.setdefault(row, {}).setdefault(column, {}).update(marks)

    def text(self, row: int, column: int) -> str:
        cells = self.rows[row] if 0 <= row < len(self.rows) else ()
        return cells[column] if 0 <= column < len(cells) else ""

    def set_error(self, row: int, column: int, error: str) -> None:
        self.mark(row, column, error=error)
        if self.text(row, column):
            self.rows[row][column] = ""

    def set_format(self, row: int, column: int, shown: _Format, *, is_formula: bool) -> None:
        """Applies a number's format. Its rounding is only reported, since it may hide digits that
        matter."""
        if not (number := _NUMBER.fullmatch(self.text(row, column))):
            return
        if shown.percent_factor:
            percent = round(float(number[0]) * shown.percent_factor, 6)
            self.rows[row][column] = f"{cell_text(percent)}%"
            return
        if shown.suffix:
            self.mark(row, column, suffix=shown.suffix)
        if is_formula and number[1]:
            self.mark(row, column, is_calculated=True, places=shown.places)

    def merge(self, first: tuple[int, int], last: tuple[int, int]) -> None:
        """Clears the values that a merged cell covers, and gives its marks to each of its rows."""
        (top, left), text = first, self.text(*first)
        rows = range(top, min(last[0] + 1, len(self.rows)))
        for row, column in product(rows, range(left, min(last[1] + 1, COLUMNS_MAX))):
            if (row, column) != first and self.text(row, column):
                self.rows[row][column] = ""
        marks = self.marks.get(top, {}).get(left, {}) | {"merged": (top + 1, text)}
        for row in rows[1:]:
            self.mark(row, left, **marks)

    def fields(self) -> dict[str, object]:
        for cells in self.rows:
            while cells and not cells[-1]:
                cells.pop()
        return vars(self)


def main() -> int:
    """Converts the workbook under resource limits that the kernel enforces."""
    with contextlib.suppress(ValueError):  # macOS refuses this limit, so the parent also checks.
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES_MAX, MEMORY_BYTES_MAX))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_S_MAX, CPU_S_MAX))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    with contextlib.suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000")  # Be killed before the node on OOM.
    data = sys.stdin.buffer.read()
    try:
        workbook = python_calamine.load_workbook(io.BytesIO(data))
        numbers = [
            number
            for number, sheet in enumerate(workbook.sheets_metadata)
            if sheet.visible == python_calamine.SheetVisibleEnum.Visible
            and sheet.typ == python_calamine.SheetTypeEnum.WorkSheet
        ]
        sheets = [_load_sheet(workbook, number) for number in numbers[:SHEETS_MAX]]
    except python_calamine.PasswordError:
        return LOCKED
    except python_calamine.CalamineError as error:
        sys.stderr.write(str(error))
        return NO_WORKBOOK
    by_name = {sheet.name: sheet for sheet, _ in sheets}
    if not data.startswith(_COMPOUND_FILE):
        _read_xml(data, by_name)
    elif not _read_xls(data, [by_name.get(name) for name in workbook.sheet_names]):
        return NO_WORKBOOK
    for sheet, ranges in sheets:
        for first, last in ranges:
            sheet.merge(first, last)
    cells = json.dumps([sheet.fields() for sheet, _ in sheets], separators=(",", ":"))
    if len(cells) > OUTPUT_LENGTH_MAX:
        return TOO_LARGE
    sys.stdout.write(cells)
    return 0


def _read_xls(data: bytes, sheets: list[_Sheet | None]) -> bool:
    """Notes the hidden rows and columns. Returns False if the file is damaged.

    xlrd could do this, but its licence has an advertising clause."""
    try:
        file: Any = olefile.OleFileIO(io.BytesIO(data))
        stream = file.openstream("Workbook" if file.exists("Workbook") else "Book").read()
        starts = (body[:4] for kind, body in _xls_records(stream, 0) if kind == _XLS_SHEET)
        for sheet, start in zip(sheets, starts, strict=False):
            for kind, body in (
                _xls_records(stream, int.from_bytes(start, "little")) if sheet else ()
            ):
                if sheet and kind == _XLS_ROW and body[12] & 0x20:
                    sheet.hidden += struct.unpack_from("<H", body)
                elif sheet and kind == _XLS_COLUMNS and body[8] & 1:
                    first, last = struct.unpack_from("<HH", body)
                    sheet.hidden_columns += range(first, min(last + 1, COLUMNS_MAX))
    except OSError, ValueError, IndexError, struct.error:
        return False
    return True


def _xls_records(stream: bytes, at: int) -> Iterator[tuple[int, bytes]]:
    """Yields the type and body of each record, up to the end of the sheet or of the globals."""
    while (header := struct.unpack_from("<HH", stream, at))[0] != _XLS_END:
        yield header[0], stream[at + 4 : at + 4 + header[1]]
        at += 4 + header[1]


def _load_sheet(
    workbook: python_calamine.CalamineWorkbook, number: int
) -> tuple[_Sheet, Sequence[tuple[tuple[int, int], tuple[int, int]]]]:
    """Returns a sheet with its merged ranges. `_read_ods` finds those of an ODS file."""
    try:
        sheet = workbook.get_sheet_by_index(number, load_merged_cells=True)
    except python_calamine.MergedCellsNotSupported:
        return _Sheet(workbook.get_sheet_by_index(number, load_merged_cells=False)), ()
    return _Sheet(sheet), sheet.merged_cell_ranges or ()


def _read_xml(data: bytes, sheets: dict[str, _Sheet]) -> None:
    # Calamine also reads binary workbooks and malformed XML. These keep their plain values.
    with (
        contextlib.suppress(zipfile.BadZipFile, KeyError, ValueError, ElementTree.ParseError),
        zipfile.ZipFile(io.BytesIO(data)) as archive,
    ):
        read = _read_ods if "content.xml" in archive.namelist() else _read_xlsx
        read(archive, sheets)


def _elements(archive: zipfile.ZipFile, path: str, *tags: str) -> Iterator[ElementTree.Element]:
    """Streams the elements with these tags, in any namespace, and frees each one after use."""
    endings = tuple(f"}}{tag}" for tag in tags)
    with archive.open(path) as part:
        for _, element in ElementTree.iterparse(part):
            if element.tag.endswith(endings):
                yield element
                element.clear()


def _suffix(text: str) -> str:
    found = _SUFFIX.fullmatch(text.strip()) or _PREFIX.fullmatch(text.strip())
    return found[1] if found else ""


def _xlsx_format(code: str) -> _Format:
    shown = _CURRENCY.sub(r"\1", _FORMAT_SYNTAX.sub("", code))
    placeholders = _LITERAL.sub("", code).partition(";")[0]
    if "%" in shown:
        return _Format(percent_factor=100 if "%" in placeholders else 1)
    fixed = _FIXED_POINT.fullmatch(placeholders)
    return _Format(_suffix(shown), places=fixed and len(fixed[1] or ""))


def _xlsx_formats(archive: zipfile.ZipFile) -> dict[str, _Format]:
    """Returns each cell style's number format, by style index."""
    codes = dict(_BUILT_IN_FORMATS)
    if "xl/styles.xml" in archive.namelist():
        for group in _elements(archive, "xl/styles.xml", "numFmts", "cellXfs"):
            if group.tag.endswith("cellXfs"):
                used = [codes.get(style.get("numFmtId", ""), "") for style in group]
                formats = {code: _xlsx_format(code) for code in set(used)}
                return {str(at): formats[code] for at, code in enumerate(used)}
            codes |= {one.get("numFmtId", ""): one.get("formatCode", "") for one in group}
    return {}


def _xlsx_sheets(archive: zipfile.ZipFile) -> Iterator[tuple[str, str]]:
    """Yields the name and path of each visible sheet."""
    links = _elements(archive, "xl/_rels/workbook.xml.rels", "Relationship")
    targets = {one.get("Id"): one.attrib["Target"] for one in links}
    for sheet in _elements(archive, "xl/workbook.xml", "sheet"):
        for key, link in sheet.items():
            if key.endswith("}id") and sheet.get("state", "visible") == "visible":
                yield sheet.attrib["name"], "xl/" + targets[link].lstrip("/").removeprefix("xl/")


def _read_xlsx(archive: zipfile.ZipFile, sheets: dict[str, _Sheet]) -> None:
    formats, general = _xlsx_formats(archive), _Format()
    marked = {style for style, shown in formats.items() if shown.suffix or shown.percent_factor}
    # Libraries that cannot calculate store 0 as each result, and ask the spreadsheet to do it.
    settings = _elements(archive, "xl/workbook.xml", "calcPr")
    is_stale = any(setting.get("fullCalcOnLoad") in _TRUE for setting in settings)
    for name, path in _xlsx_sheets(archive):
        if (sheet := sheets.get(name)) is None:
            continue
        # Parsing is far slower than this search.
        is_plain = not marked and not _MORE_THAN_VALUES.search(archive.read(path))
        row = -1
        for cells in () if is_plain else _xlsx_rows(archive, path, sheet):
            row, column = int(cells.get("r", row + 2)) - 1, -1
            if row >= ROWS_MAX:
                break
            if cells.get("hidden") in _TRUE or cells.get("ht") in {"0", "0.0"}:
                sheet.hidden.append(row)
            formula_tag = cells.tag.removesuffix("row") + "f"
            for cell in cells[:COLUMNS_MAX]:
                column = (_column_number(cell.get("r", "").rstrip(digits)) or column + 2) - 1
                kind, style = cell.get("t", "n"), cell.get("s", "0")
                is_formula = cell.find(formula_tag) is not None
                if is_formula and _lacks_result(cell, is_stale=is_stale):
                    sheet.set_error(row, column, _UNSAVED)
                elif kind == "n" and (is_formula or style in marked):
                    sheet.set_format(
                        row, column, formats.get(style, general), is_formula=is_formula
                    )
        sheet.has_formats = True


def _xlsx_rows(archive: zipfile.ZipFile, path: str, sheet: _Sheet) -> Iterator[ElementTree.Element]:
    """Streams the rows, and notes the hidden columns, which come before them."""
    for element in _elements(archive, path, "row", "col"):
        if element.tag.endswith("row"):
            yield element
        elif element.get("hidden") in _TRUE:
            first, last = max(int(element.get("min", 1)), 1), int(element.get("max", 0))
            sheet.hidden_columns += range(first - 1, min(last, COLUMNS_MAX))


def _lacks_result(formula: ElementTree.Element, *, is_stale: bool) -> bool:
    """Detects a formula that was never calculated. An empty text is a result."""
    value, kind = formula.findtext("{*}v"), formula.get("t", "n")
    if kind in {"str", "inlineStr"}:
        return value is None and kind == "str"
    return not value or (is_stale and kind == "n" and value == "0")


@cache
def _column_number(letters: str) -> int:
    number = 0
    for letter in letters.upper():
        number = number * 26 + ord(letter) - ord("A") + 1
    return number


def _read_ods(archive: zipfile.ZipFile, sheets: dict[str, _Sheet]) -> None:
    sheet, row, column = None, 0, 0
    with archive.open("content.xml") as part:
        for event, element in ElementTree.iterparse(part, ("start", "end")):
            if element.tag == _ODS_SHEET and event == "start":
                sheet, row, column = sheets.get(element.get(f"{_ODS_TABLE}name", "")), 0, 0
            elif element.tag == _ODS_COLUMN and event == "end":
                columns = range(
                    column, min(COLUMNS_MAX, column + _count(element, "columns-repeated"))
                )
                column = columns.stop
                if sheet and element.get(f"{_ODS_TABLE}visibility", "visible") != "visible":
                    sheet.hidden_columns += columns
            elif element.tag == _ODS_SHEET and sheet:
                sheet.has_formats = True
            elif element.tag == _ODS_ROW and event == "end":
                rows = range(row, min(ROWS_MAX, row + _count(element, "rows-repeated")))
                row = rows.stop
                if sheet and rows:
                    _read_ods_row(sheet, rows, element)
                element.clear()


def _read_ods_row(sheet: _Sheet, rows: range, cells: ElementTree.Element) -> None:
    if cells.get(f"{_ODS_TABLE}visibility", "visible") != "visible":
        sheet.hidden += rows
    column = 0
    for cell in cells:
        columns = range(column, min(COLUMNS_MAX, column + _count(cell, "columns-repeated")))
        column = columns.stop
        is_formula, value = _ODS_FORMULA in cell.attrib, cell.get(_ODS_VALUE)
        if is_formula or value:
            shown = cell_text("".join(cell[-1].itertext())) if len(cell) else ""
            error = _ods_error(cell, shown) if is_formula else ""
            for place in product(rows, columns):
                if error:
                    sheet.set_error(*place, error)
                elif value:
                    sheet.set_format(*place, _ods_format(cell, value, shown), is_formula=is_formula)
        height, width = _count(cell, "rows-spanned"), _count(cell, "columns-spanned")
        for top, left in product(rows, columns) if height * width > 1 else ():
            sheet.merge((top, left), (top + height - 1, left + width - 1))


def _count(element: ElementTree.Element, what: str) -> int:
    return int(element.get(f"{_ODS_TABLE}number-{what}", 1))


def _ods_error(formula: ElementTree.Element, shown: str) -> str:
    if shown.startswith(("#", "Err:")):
        return "#" + shown.removeprefix("#")
    has_result = len(formula) or any(key.endswith("value") for key in formula.attrib)
    return "" if has_result else _UNSAVED


def _ods_format(cell: ElementTree.Element, value: str, shown: str) -> _Format:
    """Infers a number's format from its displayed text."""
    if cell.get(f"{_ODS_VALUE}-type") == "percentage":
        return _Format(percent_factor=100)
    if "%" in shown:
        return _Format(percent_factor=1)
    # Counting digits needs no knowledge of the locale's separators.
    places = sum(map(str.isdecimal, shown)) - len(value.lstrip("-").partition(".")[0])
    if places < 0:  # The format scales, as when 3000 is shown as `3.0 l`.
        return _Format()
    return _Format(_suffix(shown), places=None if "/" in shown else places)


if __name__ == "__main__":
    sys.exit(main())
