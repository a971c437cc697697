"""A child process that reads a workbook from stdin and writes its cells to stdout as JSON.

    [{"name": "Menu", "rows": [["product", "price"], ["Daiquiri", "9.5"]], "dates": [[4, 1]]}]

An upload may be malicious: a few kilobytes can expand to terabytes. So it is parsed outside the
node, with limits on memory and CPU time. This module imports nothing from the node, to start
quickly. Exit codes: 0 success, 3 not a workbook, 4 password-protected, anything else too large.
"""

import contextlib
import datetime
import io
import json
import math
import resource
import sys
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING, Final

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
    try:
        workbook = python_calamine.load_workbook(io.BytesIO(sys.stdin.buffer.read()))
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


if __name__ == "__main__":
    sys.exit(main())
