"""`bitebyte bar import` and `bitebyte bar export`: transfer a bar's menu from and to a file."""

import shlex
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import Annotated, Final, Literal

import typer

from bitebyte.cli.bar_stock import record_opening_stock
from bitebyte.cli.errors import fail
from bitebyte.cli.file_previews import (
    Columns,
    Decimal,
    Encoding,
    HeaderRow,
    SheetNumber,
    bad_rows,
    describe_error,
    read_upload,
    reading_lines,
    upload_file,
)
from bitebyte.cli.merchant_session import BarSlug, SignInFile, accepted, open_merchant
from bitebyte.cli.recipe_archives import open_collection, recipes_only, upload_photos
from bitebyte.demo.api_client import Unreachable
from bitebyte.files.tables.csv_writer import with_bom
lazy from bitebyte.api.schemas.menu.imports import ImportAnswer, UnsizedMeasureAnswer

_MARKS: Final = {"new": "+", "changed": "~"}

_OMISSIONS: Final = {
    "unlisted_products": "hidden, archived and unpriced drinks (omit --on-menu)",
    "ingredient_contents": "the ingredients' allergens and ABV (omit --on-menu)",
    "ingredient_settings": "the ingredients' units, alert levels and packs (use --format json)",
    "translations": "translations (use --format json)",
    "images": "photos (use --format zip)",
    "sources": "sources and photo credits (use --format json)",
    "method_answers": "your answers about foods that a method mentions (use --format json)",
    "notes": "your ratings and notes (use --format json without --on-menu)",
    "batch_recipes": "batch recipes and the allergens derived from them (a backup has them)",
}


def import_menu(
    file: Annotated[
        Path,
        typer.Argument(
            exists=True,
            description="Menu or recipe file: a spreadsheet (`.csv`, `.xlsx`, `.ods`),"
            " JSON, text or a "
            "saved web page. Or a ZIP archive or folder of recipes and photos.",
        ),
    ],
    dry_run: Annotated[
        bool,
        typer.Option(
            "--dry-run", description="Preview the changes and all notes without importing."
        ),
    ] = False,
    sizes: Annotated[
        str,
        typer.Option(
            description="Your sizes for measures that vary, such as `shot:4 cl; part:1 oz`."
        ),
    ] = "",
    leave_out: Annotated[
        bool,
        typer.Option(
            "--leave-out", description="Skip drinks with an invalid row and import the rest."
        ),
    ] = False,
    encoding: Encoding = None,
    bar: BarSlug = None,
    session: SignInFile = None,
    column: Columns = None,
    decimal: Decimal = None,
    confirm: Annotated[
        list[str] | None,
        typer.Option(
            metavar="DRINK",
            description="Import this drink although its recipe is incomplete, or `*` for"
            " all. Repeatable.",
        ),
    ] = None,
    replace: Annotated[
        list[str] | None,
        typer.Option(
            metavar="DRINK",
            description="Replace your recipe of this drink with the collection's, or `*` for"
            " all. Repeatable.",
        ),
    ] = None,
    alcohol_free: Annotated[
        bool,
        typer.Option(
            "--alcohol-free",
            description="Confirm that drinks under an alcohol-free heading, with no recipe,"
            " are 0%.",
        ),
    ] = False,
    sheet_number: SheetNumber = None,
    header_row: HeaderRow = None,
    more_files: Annotated[
        list[Path] | None,
        typer.Argument(
            exists=True, description="More Markdown, text or JSON recipes, and their photos."
        ),
    ] = None,
) -> None:
    """Import a menu from a file, all or nothing.

    Lists every invalid row and every change. Drinks that are not in the file stay on the menu.
    Photos are uploaded afterwards. If that is interrupted, run the command again.

    Exit codes: 0 done, or dry run passed; 1 refused, nothing changed; 2 usage error; 3 outcome
    unknown, or photos are still to upload (safe to retry).
    """
    title = f"{len(more_files) + 1} files" if more_files else str(file)
    query = {
        "column": column,
        "decimal": decimal,
        "sheet": sheet_number,
        "header_row": header_row,
        "encoding": encoding,
        "sizes": sizes,
        "faulty": "leave_out" if leave_out else "refuse",
        "confirm": confirm,
        "replace": replace,
        "alcohol_free": alcohol_free,
    }
    with open_collection([file, *(more_files or ())]) as files:
        if files is None:
            content = read_upload(file)
            query["file_name"] = file.name.encode(errors="replace").decode()
        else:
            content = recipes_only(files, title)
        merchant = open_merchant(session, bar)
        preview: ImportAnswer = upload_file(merchant, "menu-imports", title, content, query)
        for line in _preview_lines(preview, is_complete=dry_run, is_alcohol_free=alcohol_free):
            typer.echo(line)
        if preview["errors"]:
            fail(f"{title} has {bad_rows(len(preview['errors']))}; the menu was not changed")
        if dry_run:
            typer.echo("Nothing was changed: this was a dry run.")
            return
        path = f"/bars/{{bar}}/menu-imports/{preview['id']}/commit"
        accepted(merchant.ask("POST", path, decides=True), f"import {title}")
        typer.echo(f"Imported {title} into the menu of {merchant.bar.name}.")
        if preview["stock"]:
            record_opening_stock(merchant, preview["stock"])
        if files and preview["photos"]:
            upload_photos(merchant, files, preview["photos"])


def export_menu(
    output: Annotated[
        Path | None,
        typer.Option(
            "--output", "-o", description="File to write.  [default: stdout]", show_default=False
        ),
    ] = None,
    format: Annotated[
        Literal["json", "csv", "xlsx", "zip"] | None,
        typer.Option(description="Output format. Defaults to the file extension, or json."),
    ] = None,
    bar: BarSlug = None,
    session: SignInFile = None,
    whole_catalogue: Annotated[
        bool,
        typer.Option(
            "--all/--on-menu", description="Export all drinks, or only those that guests see."
        ),
    ] = True,
) -> None:
    """Export the menu to a file that can be imported again.

    A `.zip` holds the most, including photos. Anything that the file omits is listed
    on stderr. No menu file has stock levels or price rules.

    Exit codes: 0 written; 1 refused, or no node responds; 2 usage error.
    """
    suffix = "" if output is None else output.suffix.lower().removeprefix(".")
    chosen = format or (suffix if suffix in {"csv", "xlsx", "zip"} else "json")
    merchant = open_merchant(session, bar)
    scope = "" if whole_catalogue else "&scope=menu"
    path = f"/bars/{merchant.bar.slug}/menu-export?format={chosen}{scope}"
    # An interrupted download must not replace an earlier export.
    with tempfile.TemporaryFile() as download:
        try:
            answer = merchant.api.request("GET", path, sink=download)
        except Unreachable as error:
            fail(str(error))
        for name in filter(None, accepted(answer, "export the menu").omitted.split(", ")):
            typer.echo(f"Not in this file: {_OMISSIONS.get(name, name)}.", err=True)
        download.seek(0)
        if output is None:
            shutil.copyfileobj(download, sys.stdout.buffer)
            return
        try:
            with output.open("wb") as file:
                if chosen == "csv":  # A file is for a spreadsheet, and stdout may be for a program.
                    file.write(with_bom(download.read().decode()).encode())
                shutil.copyfileobj(download, file)
        except OSError as error:
            fail(f"{output}: {error.strerror}")


def _preview_lines(
    preview: ImportAnswer, *, is_complete: bool, is_alcohol_free: bool
) -> Iterable[str]:
    """Formats the preview. `is_complete` adds the column mapping and the recipe lines' notes."""
    if (entries := preview["entries"]) and (missing := entries["items_left_out"]):
        yield f"{entries['items']} of {entries['items'] + missing} drinks; {missing} left out"
    yield from reading_lines(preview, shows_columns=is_complete)
    yield from (f"! {describe_error(error)}" for error in preview["errors"])
    yield from (f"! {_unsized(measure)}" for measure in preview["unsized"])
    yield from (f"- left out, {describe_error(error)}" for error in preview["left_out"])
    yield from _incomplete_recipes(preview)
    if is_complete:
        yield from _recipe_line_notes(preview)
    for drink in preview["sold_out"]:
        yield f"? {drink['product']} will be sold out: not enough {', '.join(drink['missing'])}"
    yield from _changes(preview)
    if names := ", ".join(preview["without_price"]):
        yield f"Hidden from the menu until an owner sets a price: {names}"
    if preview["photos"]:
        yield f"Photos to upload: {len(preview['photos']):,}"
    # A node of release 9 reports no namesakes.
    if kept := [x["product"] for x in preview.get("namesakes", ()) if not x["replaced"]]:
        yield f"? Your own recipe stays, unless you add --replace: {', '.join(kept)}"
    if names := ", ".join(preview["maybe_alcohol_free"]):
        unconfirmed = "? Listed under Other drinks, unless you add --alcohol-free"
        yield f"{'Alcohol-free' if is_alcohol_free else unconfirmed}: {names}"


def _incomplete_recipes(preview: ImportAnswer) -> Iterable[str]:
    for drink in preview["incomplete"]:
        if not drink["confirmed"]:
            yield f"! {drink['product']} is incomplete: {'; '.join(drink['reasons'])}"
            yield f"    --confirm {shlex.quote(drink['product'])}"
    unfinished = {drink["product"]: drink["lines"] for drink in preview["unfinished"]}
    for name, lines in unfinished.items():
        yield f"? {name} has recipe lines to finish: {'; '.join(lines)}"
    for line in (line for line in preview["lines"] if line["reading"] is None):
        if line["product"] in unfinished:
            yield f"    row {line['row']}, {line['ingredient']}: {line['reason']}"
        elif not preview["errors"] and not preview["left_out"]:
            yield f"- {line['product']} without {line['ingredient']}: {line['reason']}"


def _recipe_line_notes(preview: ImportAnswer) -> Iterable[str]:
    for line in preview["lines"]:
        if line["notes"] and line["reading"] is not None:
            place = f"row {line['row']}, " if line["row"] else ""
            yield f"? {place}{line['product']}, {line['ingredient']}: {line['reading']}"
            yield from (f"    {note}" for note in line["notes"])


def _changes(preview: ImportAnswer) -> Iterable[str]:
    for change in preview["changes"]:
        if change["change"] in _MARKS:
            yield f"{_MARKS[change['change']]} {change['product']} ({change['section']})"
        for field in change["fields"] if change["change"] == "changed" else ():
            yield f"    {field['field']}: {field['before'] or '-'} → {field['after'] or '-'}"
    counts = Counter(change["change"] for change in preview["changes"])
    yield (
        f"{counts['new']} new, {counts['changed']} changed, {counts['unchanged']} unchanged; "
        f"{counts['not_in_file']} not in the file (kept)"
    )


def _unsized(measure: UnsizedMeasureAnswer) -> str:
    name, size = measure["measure"], measure["suggestion"]
    example = f"{size['amount']} {size['unit']}" if size else "..."
    rows = "1 line" if measure["lines"] == 1 else f"{measure['lines']:,} lines"
    return f"{name} has no standard size ({rows}): set yours with --sizes '{name}:{example}'"
