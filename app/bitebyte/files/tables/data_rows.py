"""Selects the rows of a sheet that hold data, and accounts for all others."""

from collections.abc import Sequence
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import MENU_FILE_LINES_MAX, MENU_FILE_ROWS_MAX
from bitebyte.files.entry_ledger import EntryLedger
from bitebyte.files.tables.cell_kinds import has_number, is_flag
from bitebyte.files.tables.column_mapping import Layout
from bitebyte.files.tables.header_row import is_known_header, titles_of
from bitebyte.files.tables.headers import SIZE_WORDS, hint_in, read_heading, words_of
from bitebyte.files.tables.sheets import Row, Sheet, SheetError

_PRICES: Final = frozenset({"price", "selling price", "regular price", "glass", "measure"})
_GOODS: Final = frozenset({"ingredient", "other"})
_BOOKS: Final = frozenset({"stock", "count", "quantity", "cost", "value", "total", "ordered"})


class DataRows(msgspec.Struct):
    titles: tuple[str, ...]
    """The header's titles, and those that only a later header has."""
    rows: list[Row] = []
    repeats: list[int] = []
    """The numbers of the later headers."""
    own_columns: dict[int, Sequence[int]] = {}
    """The 0-based columns of each row's own header, by row number, if the headers differ."""
    error: SheetError | None = None


def data_rows(
    sheet: Sheet, header: Row, layout: Layout, ledger: EntryLedger, *, is_uniform: bool
) -> DataRows:
    """Returns the rows below the header. Unless `is_uniform`, a later header may repeat it or have
    other columns, and the cells below that are moved to the first header's columns. Below a
    menu, a table of something else is left out up to the next header."""
    first = titles_of(header)
    found, folded = DataRows(first), {_folded(cell) for cell in header.cells} - {""}
    columns: Sequence[int] = ()
    is_menu, is_left_out, above = layout.is_menu, False, header
    rows_max = MENU_FILE_LINES_MAX if is_menu else MENU_FILE_ROWS_MAX
    try:
        for row in (row for row in sheet.read() if not row.is_blank):
            ledger.enter(row.number, row.cells)
            if row.number == header.number:
                ledger.heading(row.number)
                continue
            if row.number < header.number or row.is_hidden:
                ledger.leave_out((row.number,), "hidden" if row.is_hidden else "above_header")
                continue
            is_words = bool(header.number) and not (is_uniform or any(map(has_number, row.cells)))
            may_be_header = not (is_uniform or folded.isdisjoint(map(_folded, row.cells)))
            is_apart = row.number > above.number + 1 or _is_title(above)
            above = row
            if may_be_header and titles_of(row) == first:
                found.repeats.append(row.number)
                ledger.heading(row.number)
                columns, is_left_out = (), False
            elif is_menu and is_words and is_apart and _is_other_table(found, titles_of(row)):
                is_left_out = True
                _drop_title(found, ledger)
            elif (may_be_header or is_words) and (
                later := _later_header(found, titles_of(row), is_menu=is_menu)
            ):
                found.repeats.append(row.number)
                ledger.heading(row.number)
                columns, is_left_out = later, False
            elif is_left_out:
                continue  # The ledger lists it.
            elif len(found.rows) == rows_max:
                raise SheetError(row.number, f"the file has more than {rows_max} rows")
            elif columns:
                found.own_columns[row.number] = columns
                found.rows.append(_moved(row, columns, len(found.titles)))
            else:
                found.rows.append(row)
    except SheetError as error:
        found.error = error
    for row in found.rows if found.titles != first else ():
        found.own_columns.setdefault(row.number, range(len(first)))
    return found


def _folded(cell: str) -> str:
    return cell.strip().casefold()


def _is_title(row: Row) -> bool:
    return sum(bool(cell.strip()) for cell in row.cells) == 1


def _drop_title(found: DataRows, ledger: EntryLedger) -> None:
    """The title of a table that is left out is neither a drink nor a section."""
    if _is_title(found.rows[-1]):
        ledger.heading(found.rows.pop().number)


def _is_other_table(found: DataRows, titles: tuple[str, ...]) -> bool:
    """Detects a header, such as `Item,On hand` or `Staff,Hourly rate`, that is not about drinks."""
    filled = [title for title in titles if title]
    known = {title for title in filled if is_known_header(title) and not is_flag(title)}
    meanings = {read_heading(title).meaning for title in filled}
    if len(filled) < 2 or not known or not found.rows:
        return False
    has_recipes = any(read_heading(title).meaning == "ingredient" for title in found.titles)
    if len(known) < 2 and (has_recipes or filled[0] not in known):
        return False
    if "product" not in meanings and not has_recipes and read_heading(filled[0]).meaning in _GOODS:
        return True
    own = [title for title in filled[1:] if _identity(title) not in map(_identity, found.titles)]
    if not own or "ingredient" in meanings or any(map(_names_price, filled)):
        return False
    return "product" not in meanings or any(read_heading(title).meaning in _BOOKS for title in own)


def _names_price(title: str) -> bool:
    """Detects `Price`, `Rate` and the name of a size, such as `Glass` or `Large`."""
    is_rate = is_known_header(title) and hint_in(title) == "price"
    return is_rate or read_heading(title).meaning in _PRICES or words_of(title) in SIZE_WORDS


def _later_header(found: DataRows, titles: tuple[str, ...], *, is_menu: bool) -> list[int]:
    """Returns the column for each title, or [] if the row is no header. A new title gets a new
    column. A title that only changes a unit, such as `Amount (cl)`, is left to `unit_changes`."""
    known = [_identity(title) for title in found.titles]
    own = [_identity(title) for title in titles]

    def is_count(title: str) -> bool:
        is_counted = read_heading(title).meaning in {"measure", "opened"}
        return is_counted and not (is_menu or has_number(title))

    # `Spirits,Full bottles,Tenths`. A row such as `Gin,bottle,half` has a unit or a level.
    counts = [title for title in titles[1:] if is_count(title) and title.lower().endswith("s")]
    if len(counts) > 1 and not any(map(has_number, titles)) and own[0] not in known:
        own[0] = known[0]
    shared = set(filter(None, own)).intersection(known)
    new = [title for title, key in zip(titles, own, strict=True) if key and key not in shared]
    meanings = {read_heading(title).meaning for title in found.titles} - {""}
    if (
        len(shared) + len(new) < 2
        or shared.isdisjoint({"product", "ingredient", next(filter(None, known), "")})
        or len(shared) + len(new) != len(list(filter(None, own)))
        or not all(
            is_count(one)
            or (
                (is_known_header(one) or (len(shared) > 1 and not has_number(one)))
                and read_heading(one).meaning not in meanings
            )
            for one in new
        )
    ):
        return []
    found.titles += tuple(new)
    known += map(_identity, new)
    return [known.index(key) if key else -1 for key in own]


def _identity(title: str) -> str:
    """Returns a key that is equal for the titles of one column, such as `Item` and `Name`."""
    heading = read_heading(title)
    is_plain = heading.name and not (heading.label or heading.is_numbered)
    return heading.meaning if is_plain else title.casefold()


def _moved(row: Row, columns: Sequence[int], width: int) -> Row:
    """A cell without a title goes after the last column, where it is reported as an extra one."""
    cells = [""] * width
    for at, cell in enumerate(row.cells):
        if at < len(columns) and columns[at] >= 0:
            cells[columns[at]] = cell
        elif cell.strip():
            cells.append(cell)
    marks = {column: row.marks[at] for at, column in enumerate(columns) if at in row.marks}
    marks.pop(-1, None)
    return msgspec.structs.replace(row, cells=tuple(cells), marks=marks)
