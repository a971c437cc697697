"""Applies the user's corrections to a table's rows, in order, before anything is read from them.

#3@7=4.50           the cell in column 3 of row 7
#3:Live=available   every cell in column 3 that has this value
#3~dairy=milk       every item of a list in column 3 that has this value
"""

import re
from collections.abc import Sequence
from typing import Final

from msgspec.structs import replace

from bitebyte.files.money.prices import names_currency
from bitebyte.files.tables.column_mapping import MappingError
from bitebyte.files.tables.sheets import CellMarks, Row
from bitebyte.measures.known_measures import MEASURES

CORRECTION: Final = re.compile(r"#([0-9]{1,3})(@[0-9]{1,7}|[:~].+)=(.*)", re.DOTALL)
_LIST_LENGTH_MAX: Final = 300
"""Twice the length of a list of all allergens."""
_SEPARATOR: Final = re.compile(r"[;,\n，、；]|(?<!\bn)/|/(?!a\b)", re.I)  # Keeps `n/a` whole.


def list_items(cell: str) -> list[str]:
    """Splits a list such as `Milk, eggs`, and folds the case of its items."""
    return [item.strip().casefold() for item in _SEPARATOR.split(cell) if item.strip()]


def item_corrections(statements: Sequence[str]) -> dict[tuple[int, str], str]:
    """Returns the first `~` correction of each folded item, by column number and item."""
    return {
        (int(found[1]), found[2][1:].strip().casefold()): found[3].strip()
        for found in filter(None, map(CORRECTION.fullmatch, reversed(statements)))
        if found[2][0] == "~"
    }


def correct_rows(rows: list[Row], width: int, statements: Sequence[str]) -> list[Row]:
    """Returns the corrected rows, without any that became blank. Raises MappingError."""
    by_number, changed = {row.number: row for row in rows}, set[tuple[int, int]]()
    width = max([width, *(len(row.cells) for row in rows)])
    for found in filter(None, map(CORRECTION.fullmatch, statements)):
        at, target, new = int(found[1]) - 1, found[2], found[3].strip()
        if not 0 <= at < width:
            raise MappingError(f"`#{found[1]}` must be one of the file's {width} columns")
        for number, cell in _new_cells(by_number, at, target, new).items():
            by_number[number] = by_number[number].with_cell(at, cell)
            changed.add((number, at))
    kept = (row for row in by_number.values() if not row.is_blank)
    return [_without_outdated_marks(row, changed) if changed else row for row in kept]


def _without_outdated_marks(row: Row, changed: set[tuple[int, int]]) -> Row:
    """A corrected cell keeps only the unit of its format. So do the cells that are merged with it,
    but they stay merged."""
    marks = dict(row.marks)
    for at, old in row.marks.items():
        is_changed = (row.number, at) in changed
        if is_changed or (old.merged and (old.merged[0], at) in changed):
            is_unit = not names_currency(old.suffix) or old.suffix.casefold() in MEASURES
            merged = None if is_changed else old.merged
            marks[at] = CellMarks(suffix=old.suffix if is_unit else "", merged=merged)
    return replace(row, marks=marks)


def _new_cells(rows: dict[int, Row], at: int, target: str, new: str) -> dict[int, str]:
    old = target[1:].strip().casefold()
    if target[0] == "@":
        if int(old) not in rows:
            raise MappingError(f"`{target}` must be a row below the header that is not blank")
        return {int(old): new}
    cells = {number: row.cells[at] for number, row in rows.items() if at < len(row.cells)}
    if target[0] == ":":
        return {number: new for number, cell in cells.items() if cell.strip().casefold() == old}
    corrected: dict[str, str] = {}
    for cell in set(cells.values()):
        if old in cell.casefold() and old in (items := list_items(cell)):
            listed = ";".join(new if item == old else item for item in dict.fromkeys(items))
            corrected[cell] = "; ".join(dict.fromkeys(list_items(listed)))
            if len(corrected[cell]) > _LIST_LENGTH_MAX:
                raise MappingError(f"a corrected list can have {_LIST_LENGTH_MAX} characters")
    return {number: corrected[cell] for number, cell in cells.items() if cell in corrected}
