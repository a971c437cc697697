"""Detects workbooks (Excel, LibreOffice, Numbers, Google Sheets) and reads their extracted cells.

A compressed workbook can expand to any size, so a separate process converts it to plain cells first
(`service.file_io.workbooks`).
"""

from typing import Final

import msgspec

from bitebyte.files.tables.sheets import CellMarks, Row, Sheet, SheetError
from bitebyte.files.text.printable import printable

_PACKED: Final = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
"""The signatures of ZIP archives (xlsx, ods) and of compound files (xls)."""

MARK: Final = b"\0cells of a workbook\0"
"""The prefix that marks data as the extracted cells of a workbook."""

_NO_FORMATS: Final = (
    "this kind of workbook does not show which cells are percentages, and an .xlsb file"
    " does not show which rows are hidden: if it has any, save it as .xlsx"
)

_QUOTED_LENGTH_MAX: Final = 40


class _Sheet(msgspec.Struct, frozen=True):
    """A sheet as `workbook_process` writes it. `Sheet` and `Row` describe the fields."""

    name: str
    rows: tuple[tuple[str, ...], ...]
    marks: dict[int, dict[int, CellMarks]] = {}
    """By row, counted from 0."""
    hidden: frozenset[int] = frozenset()
    has_formats: bool = False
    hidden_columns: frozenset[int] = frozenset()


def is_workbook(data: bytes) -> bool:
    """Returns whether the file starts like a workbook. Other ZIP and compound files also match."""
    return data.startswith(_PACKED)


def holds_cells(data: bytes) -> bool:
    return data.startswith(MARK)


def read_cells(data: bytes) -> tuple[Sheet, ...]:
    """Decodes `MARK` plus the JSON from `workbook_process` into sheets. Raises SheetError."""
    try:
        sheets = msgspec.json.decode(data.removeprefix(MARK), type=tuple[_Sheet, ...])
    except msgspec.DecodeError, RecursionError:
        raise SheetError(1, "the file is not a readable workbook") from None
    return tuple(map(_sheet, sheets))


def _sheet(sheet: _Sheet) -> Sheet:
    """Empties the hidden columns, so that the others keep their numbers. A note names them by their
    first cells."""
    hidden, rows, notes = sheet.hidden_columns, list[Row](), list[str]()
    for index, cells in enumerate(sheet.rows):
        shown = tuple("" if at in hidden else cell for at, cell in enumerate(cells))
        marks = {at: known for at, known in sheet.marks.get(index, {}).items() if at not in hidden}
        rows.append(Row(index + 1, shown, marks, index in sheet.hidden))
    firsts = (
        next((row[at] for row in sheet.rows if any(row[at : at + 1])), "") for at in sorted(hidden)
    )
    if names := [f"“{printable(first[:_QUOTED_LENGTH_MAX])}”" for first in firsts if first]:
        notes.append(f"columns that are hidden in the workbook were left out: {', '.join(names)}")
    if not sheet.has_formats:
        notes.append(_NO_FORMATS)
    return Sheet(lambda: iter(rows), tuple(notes), sheet.name, has_formats=sheet.has_formats)
