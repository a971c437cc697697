"""A child process that reads a workbook from stdin and writes its cells to stdout as JSON.

    [{"name": "Menu", "rows": [["product", "price"], ["Daiquiri", "9.5"]], "dates": [[4, 1]]}]

Each sheet also has `errors` and `suffixes`, as [row, column, text]. Calamine reports neither a
formula error nor the unit in a number format, so they are read from the XML of xlsx and ods files.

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
import sys
import zipfile
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING, Final
from xml.etree import ElementTree

if TYPE_CHECKING:
    import python_calamine

MEMORY_BYTES_MAX: Final = 512 * 1024 * 1024
"""Limits the address space. The interpreter takes a third, and a menu of 5,000 rows 10 MiB."""
CPU_S_MAX: Final = 10
SHEETS_MAX: Final = 30
ROWS_MAX: Final = 6_000
"""Above the row limit of every importer, so that the importer can report an overlong table."""
COLUMNS_MAX: Final = 100
TEXT_LENGTH_MAX: Final = 4_000
"""The maximum number of characters per cell. A menu's longest field has 2,000."""
OUTPUT_LENGTH_MAX: Final = 16 * 1024 * 1024
"""Limits the JSON that the node must hold. A small workbook can repeat one text in every cell."""

NO_WORKBOOK: Final = 3
LOCKED: Final = 4
TOO_LARGE: Final = 5

_SUFFIX: Final = re.compile(r"(?:General|[\d#?.,/\s]*[\d#?])\s*([^\d#?.,%\s][^\d#?]{0,19})")
"""Matches a number or its format, followed by a unit. `0.0, l` scales the number: no match."""
_PREFIX: Final = re.compile(r"([^\d#?.,\s-][^\d#?\s]{0,3})\s*[\d#?][\d#?.,'\s]*")
"""Matches a currency before the number, which is reported as a suffix too."""
_CURRENCY: Final = re.compile(r"\[\$([^\[\]-]*)[^\[\]]{0,30}\]")
"""Matches a currency and its locale in a number format: `[$£-809]`."""
_FORMAT_SYNTAX: Final = re.compile(r'["\\]|[_*].|\[\w+\]|;.*')
_ERROR_OR_FORMULA: Final = re.compile(rb">#|[<:]f[ >]")
_ODS_TABLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_ODS_VALUE: Final = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}value"

_Mark = tuple[str, int, int, str]
"""A sheet's name, a 0-based row and column, and an error (starting with `#`) or a suffix.
The error of a formula that was saved without its result is `#` alone."""

Cell = (
    str
    | int
    | float
    | bool
    | datetime.date
    | datetime.time
    | datetime.datetime
    | datetime.timedelta
)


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
        return f"{whole}.{decimals}{'0' * (len(decimals) == 3)}" if decimals else whole
    if isinstance(value, datetime.datetime | datetime.date):
        return f"{value.day}-{value:%b-%Y}"
    return str(value)[:TEXT_LENGTH_MAX]


def main() -> int:
    """Converts the workbook under resource limits that the kernel enforces."""
    with contextlib.suppress(ValueError):  # macOS refuses this limit, so the parent also checks.
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES_MAX, MEMORY_BYTES_MAX))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_S_MAX, CPU_S_MAX))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    # Imported late, because the node imports this module only for its constants.
    import python_calamine

    with contextlib.suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000")  # Be killed before the node on OOM.
    data = sys.stdin.buffer.read()
    try:
        workbook = python_calamine.load_workbook(io.BytesIO(data))
        sheets = [
            _sheet(workbook, number)
            for number, sheet in enumerate(workbook.sheets_metadata)
            if sheet.visible == python_calamine.SheetVisibleEnum.Visible
            and sheet.typ == python_calamine.SheetTypeEnum.WorkSheet
        ][:SHEETS_MAX]
    except python_calamine.PasswordError:
        return LOCKED
    except python_calamine.CalamineError as error:
        sys.stderr.write(str(error))
        return NO_WORKBOOK
    _add_marks(data, sheets)
    cells = json.dumps(sheets)
    if len(cells) > OUTPUT_LENGTH_MAX:
        return TOO_LARGE
    sys.stdout.write(cells)
    return 0


def _sheet(workbook: "python_calamine.CalamineWorkbook", number: int) -> dict[str, object]:
    sheet = workbook.get_sheet_by_index(number)
    first_column = (sheet.start or (0, 0))[1]
    rows: list[list[str]] = []
    dates: list[tuple[int, int]] = []
    for values in sheet.iter_rows():
        if len(rows) == ROWS_MAX:
            break
        cells = [""] * min(first_column, COLUMNS_MAX) + list(map(cell_text, values[:COLUMNS_MAX]))
        dates += (
            (len(rows), first_column + column)
            for column, value in enumerate(values[:COLUMNS_MAX])
            if isinstance(value, datetime.date | datetime.time | datetime.timedelta)
        )
        while cells and not cells[-1]:
            cells.pop()
        rows.append(cells)
    return {"name": sheet.name, "rows": rows, "dates": dates}


def _add_marks(data: bytes, sheets: list[dict[str, object]]) -> None:
    marks: dict[object, dict[str, list[tuple[int, int, str]]]] = {
        sheet["name"]: {"errors": [], "suffixes": []} for sheet in sheets
    }
    # Calamine also reads binary workbooks and malformed XML. These keep their plain values.
    with (
        contextlib.suppress(zipfile.BadZipFile, KeyError, ValueError, ElementTree.ParseError),
        zipfile.ZipFile(io.BytesIO(data)) as archive,
    ):
        read = _ods_marks if "content.xml" in archive.namelist() else _xlsx_marks
        for name, row, column, text in read(archive):
            if name in marks:
                marks[name]["errors" if text[0] == "#" else "suffixes"].append((row, column, text))
    for sheet in sheets:
        sheet.update(marks[sheet["name"]])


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


def _xlsx_suffixes(archive: zipfile.ZipFile) -> dict[str, str]:
    """Returns the suffix of each cell style's number format, by style index."""
    codes: dict[str | None, str] = {}
    if "xl/styles.xml" in archive.namelist():
        for group in _elements(archive, "xl/styles.xml", "numFmts", "cellXfs"):
            if group.tag.endswith("cellXfs"):
                used = (_FORMAT_SYNTAX.sub("", codes.get(one.get("numFmtId"), "")) for one in group)
                return {
                    str(at): _suffix(_CURRENCY.sub(r"\1", code)) for at, code in enumerate(used)
                }
            codes = {one.get("numFmtId"): one.get("formatCode", "") for one in group}
    return {}


def _xlsx_sheets(archive: zipfile.ZipFile) -> Iterator[tuple[str, str]]:
    """Yields the name and path of each visible sheet."""
    links = _elements(archive, "xl/_rels/workbook.xml.rels", "Relationship")
    targets = {one.get("Id"): one.attrib["Target"] for one in links}
    for sheet in _elements(archive, "xl/workbook.xml", "sheet"):
        for key, link in sheet.items():
            if key.endswith("}id") and sheet.get("state", "visible") == "visible":
                yield sheet.attrib["name"], "xl/" + targets[link].lstrip("/").removeprefix("xl/")


def _xlsx_marks(archive: zipfile.ZipFile) -> Iterator[_Mark]:
    suffixes = _xlsx_suffixes(archive)
    for name, path in _xlsx_sheets(archive):
        if not any(suffixes.values()) and not _ERROR_OR_FORMULA.search(archive.read(path)):
            continue  # Parsing is far slower than this search.
        row = 0
        for cells in _elements(archive, path, "row"):
            row, column = int(cells.get("r", row + 1)), 0
            if row > ROWS_MAX:
                break
            for cell in cells[:COLUMNS_MAX]:
                column = _column_number(cell.get("r", "")) or column + 1
                if cell.get("t") == "e":
                    yield name, row - 1, column - 1, cell_text(cell.findtext("{*}v") or "#N/A")
                elif _lacks_result(cell):
                    yield name, row - 1, column - 1, "#"
                elif (
                    len(cell)
                    and cell.get("t", "n") == "n"
                    and (suffix := suffixes.get(cell.get("s", "0")))
                ):
                    yield name, row - 1, column - 1, suffix


def _lacks_result(cell: ElementTree.Element) -> bool:
    """Detects a formula that was never calculated. An empty text is a result."""
    if cell.find("{*}f") is None or cell.get("t") == "inlineStr":
        return False
    value = cell.findtext("{*}v")
    return value is None or (not value and cell.get("t") != "str")


def _column_number(reference: str) -> int:
    number = 0
    for letter in reference.rstrip("0123456789").upper():
        number = number * 26 + ord(letter) - ord("A") + 1
    return number


def _ods_marks(archive: zipfile.ZipFile) -> Iterator[_Mark]:
    row, found = 0, list[tuple[int, int, str]]()
    for element in _elements(archive, "content.xml", "table-row", "table"):
        if element.tag == f"{_ODS_TABLE}table":
            yield from ((element.get(f"{_ODS_TABLE}name", ""), *one) for one in found)
            row, found = 0, []
            continue
        rows = range(row, min(ROWS_MAX, row + _repeats(element, "rows")))
        row, column = rows.stop, 0
        for cell in element if rows else ():
            columns = range(column, min(COLUMNS_MAX, column + _repeats(cell, "columns")))
            column = columns.stop
            if text := _ods_mark(cell):
                found += ((down, across, text) for down in rows for across in columns)


def _repeats(element: ElementTree.Element, direction: str) -> int:
    return int(element.get(f"{_ODS_TABLE}number-{direction}-repeated", 1))


def _ods_mark(cell: ElementTree.Element) -> str:
    """Returns the error or suffix in a cell's displayed text, which is its last child."""
    shown = cell_text("".join(cell[-1].itertext())) if len(cell) else ""
    if cell.get(f"{_ODS_TABLE}formula") and shown.startswith(("#", "Err:")):
        return "#" + shown.removeprefix("#")
    has_result = len(cell) or any(key.endswith("value") for key in cell.attrib)
    if cell.get(f"{_ODS_TABLE}formula") and not has_result:
        return "#"
    suffix, value = _suffix(shown), cell.get(_ODS_VALUE)
    if not suffix or not value:
        return ""
    # A format that scales, such as 3000 shown as `3.0 l`, shows fewer digits than the value has.
    is_scaled = sum(map(str.isdecimal, shown.lstrip("0"))) < len(
        value.partition(".")[0].lstrip("0")
    )
    return "" if is_scaled else suffix


if __name__ == "__main__":
    sys.exit(main())
