"""Uploads a menu or stock file with the user's options, and shows how the node has read it."""

import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Annotated, Any, cast
from urllib.parse import urlencode

import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.merchant_session import Merchant, accepted, describe_refusal
from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX
from bitebyte.files.money.decimal_numbers import DecimalSign
from bitebyte.files.text.code_pages import CodePage
lazy from bitebyte.api.routes.inventory.stock_files import StockFileAnswer
lazy from bitebyte.api.schemas.column_mappings import MappingAnswer
lazy from bitebyte.api.schemas.file_errors import ImportErrorAnswer
lazy from bitebyte.api.schemas.menu.imports import ImportAnswer

Columns = Annotated[
    list[str] | None,
    typer.Option(
        "--column",
        metavar="HEADER=FIELD",
        description="Map a column, such as `Sales Price=price`, `#3=amount:cl` or `Cost=ignore`. "
        "`#3@7=4.50` corrects the cell in column 3 of row 7. Repeatable.",
    ),
]
Decimal = Annotated[
    DecimalSign | None,
    typer.Option(
        description="The file's decimal separator, if numbers such as `1.500` are ambiguous."
    ),
]
SheetNumber = Annotated[
    int | None, typer.Option(ge=1, description="The position of the workbook's sheet to read.")
]
HeaderRow = Annotated[
    int | None,
    typer.Option(ge=0, description="The row of the table's header, or 0 if it has none."),
]
Encoding = Annotated[
    CodePage | None,
    typer.Option(
        description="Character encoding, such as windows-1250, if not Unicode or your"
        " region's own.",
        metavar="NAME",
    ),
]


def read_upload(file: Path) -> bytes:
    """Reads the file. Exits if it is unreadable or too large to upload."""
    try:
        with file.open("rb") as opened:
            content = opened.read(MENU_FILE_BYTES_MAX + 1)
    except OSError as error:
        fail(f"{file}: {error.strerror}", exit_code=USAGE)
    if len(content) > MENU_FILE_BYTES_MAX:
        fail(f"{file}: a file can be at most {MENU_FILE_BYTES_MAX // 2**20} MiB")
    return content


def upload_file(
    merchant: Merchant, route: str, title: str, content: bytes, query: Mapping[str, object]
) -> Any:
    """Returns the node's preview of the file, or exits if it is refused. In `query`, None leaves a
    parameter out, and a list repeats it."""
    stated = urlencode({name: x for name, x in query.items() if x is not None}, doseq=True)
    # Every format is sent as CSV, because the node detects the real one from the content.
    answer = merchant.ask("POST", f"/bars/{{bar}}/{route}?{stated}", csv=content)
    if answer.status == 422:
        if mapping := answer.field("mapping"):
            for line in _mapping_lines(cast("MappingAnswer", mapping), shows_columns=False):
                typer.echo(line)
        fail(f"{title}: {describe_refusal(answer)}")
    return accepted(answer, f"upload {title}").body


def reading_lines(preview: ImportAnswer | StockFileAnswer, *, shows_columns: bool) -> Iterator[str]:
    """Formats the questions, notes and matched names, each with the way to answer it."""
    if preview["mapping"] is not None:
        yield from _mapping_lines(preview["mapping"], shows_columns=shows_columns)
    yield from (f"? {note}" for note in preview["notes"])
    for match in preview["matches"]:
        name, ingredient = match["name"], match["ingredient"]
        if match["remembered"]:
            yield f"? {name} was read as {ingredient}"
        elif ingredient is not None:
            yield f"? is {name} your {ingredient}?"
            yield f"    bitebyte bar alias {shlex.join((name, ingredient))}"


def is_blocked(mapping: MappingAnswer) -> bool:
    return any(question["required"] for question in mapping["questions"])


def _mapping_lines(mapping: MappingAnswer, *, shows_columns: bool) -> Iterator[str]:
    """A required question always comes with the columns."""
    for column in mapping["columns"] if shows_columns or is_blocked(mapping) else ():
        if column["field"] or column["samples"]:
            field = ":".join(filter(None, (column["field"] or "ignore", column["unit"])))
            samples = ", ".join(column["samples"])
            yield f"  #{column['number']} {column['header']} → {field} ({samples})"
    for question in mapping["questions"]:
        yield f"{'!' if question['required'] else '?'} {question['message']}"
        for option in question["options"]:
            flags = [f"--column {shlex.quote(statement)}" for statement in option["column"]]
            flags += [f"--sheet-number {option['sheet']}"] if option["sheet"] else []
            yield f"    {' '.join(flags) or f'--decimal {option["decimal"]}'}"


def describe_error(error: ImportErrorAnswer) -> str:
    place = f"row {error['row']}, {error['column']}" if error["column"] else f"row {error['row']}"
    return f"{place}: {error['message']}"


def bad_rows(count: int) -> str:
    return "a bad row" if count == 1 else f"{count:,} bad rows"
