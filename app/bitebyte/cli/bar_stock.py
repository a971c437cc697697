"""`bitebyte bar stocktake`, `delivery` and `alias`: record stock from a file."""

import sys
import uuid
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Annotated, Final, cast
lazy from fractions import Fraction

import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.file_previews import (
    Columns,
    Decimal,
    Encoding,
    HeaderRow,
    SheetNumber,
    bad_rows,
    is_blocked,
    read_upload,
    reading_lines,
    upload_file,
)
from bitebyte.cli.merchant_session import BarSlug, Merchant, SignInFile, accepted, open_merchant
from bitebyte.demo.api_client import Answer
from bitebyte.files.tables.csv_writer import write_csv
lazy from bitebyte.api.routes.inventory.ingredients import IngredientAnswer, IngredientPage
lazy from bitebyte.api.routes.inventory.stock_files import StockFileAnswer, StockFileLineAnswer
lazy from bitebyte.api.routes.inventory.stocktakes import StocktakeAnswer
lazy from bitebyte.api.schemas.menu.imports import OpeningStockAnswer
lazy from bitebyte.domain.inventory.pack_counts import agrees
lazy from bitebyte.domain.kernel.currencies import format_price
lazy from bitebyte.domain.kernel.names import fold
lazy from bitebyte.domain.kernel.units import UNITS, divide_half_up, format_amount
lazy from bitebyte.files.tables.formula_escaping import escape_cell
lazy from bitebyte.measures.parser import format_amount_of

_PAGE_ITEMS: Final = 100
_TENTHS: Final = 10

ConfirmedRows = Annotated[
    list[int] | None,
    typer.Option(
        "--confirm",
        metavar="ROW",
        description="Accept this row although it looks unusual. Repeatable.",
    ),
]


def stocktake(
    file: Annotated[
        Path | None,
        typer.Argument(
            exists=True, dir_okay=False, description="Completed count sheet (CSV or workbook)."
        ),
    ] = None,
    sheet: Annotated[
        bool, typer.Option("--sheet", description="Print a blank count sheet as CSV.")
    ] = False,
    dry_run: Annotated[
        bool, typer.Option("--dry-run", description="Show the variances without changing stock.")
    ] = False,
    encoding: Encoding = None,
    bar: BarSlug = None,
    session: SignInFile = None,
    column: Columns = None,
    decimal: Decimal = None,
    confirm: ConfirmedRows = None,
    sheet_number: SheetNumber = None,
    header_row: HeaderRow = None,
) -> None:
    """Record a stock count and update stock levels, all or nothing.

    Shows the variance for each ingredient. Ingredients without a count are unchanged. The bar can
    keep serving, so count your best sellers last.

    Exit codes: 0 done; 1 refused, nothing changed; 2 usage error; 3 outcome unknown (check stock
    levels before counting again).
    """
    if sheet == (file is not None):
        fail("give either a count sheet, or --sheet to print a blank one", exit_code=USAGE)
    merchant = open_merchant(session, bar)
    if file is None:
        rows = map(_sheet_row, _counted_ingredients(merchant))
        header = ("ingredient", "expected", "amount", "unit")
        sys.stdout.buffer.write(write_csv([header, *rows]).encode())
        return
    query = {
        "kind": "stocktake",
        "column": column,
        "decimal": decimal,
        "sheet": sheet_number,
        "header_row": header_row,
        "encoding": encoding,
        "confirm": confirm,
    }
    preview = _preview(merchant, file, query, shows_columns=dry_run)
    if preview["errors"]:
        fail(f"{file} has {bad_rows(len(preview['errors']))}; stock was not changed")
    if not (lines := preview["lines"]):
        fail("nothing was counted")
    for line in lines:
        typer.echo(f"{line['name']}: {line['amount']} {line['unit']} ({describe_variance(line)})")
    if dry_run:
        typer.echo("Nothing was changed: this was a dry run.")
        return
    fields = ("ingredient_id", "amount", "unit", "precision_base")
    counted = _record_counts(merchant, [{name: line[name] for name in fields} for line in lines])
    off = sum(line["variance"]["base"] != 0 for line in counted["lines"])
    typer.echo(f"{len(lines):,} counted at {merchant.bar.name}; {off:,} with a variance.")


def _sheet_row(ingredient: IngredientAnswer) -> tuple[str, str, str, str]:
    """Staff count in packs if the ingredient has one, and otherwise in its stock unit."""
    unit = ingredient["pack"]["unit"] if ingredient["pack"] else ingredient["unit"]
    return escape_cell(ingredient["name"]), expected_count(ingredient), "", unit


def expected_count(ingredient: IngredientAnswer) -> str:
    """Returns the recorded stock as it is counted. Packs are counted and shown in tenths, unless
    the pack is a standard unit, in which a count is exact."""
    on_hand, pack = ingredient["stock"]["on_hand"]["base"], ingredient["pack"]
    if pack is None:
        return format_amount(on_hand, ingredient["unit"])
    if pack["unit"] in UNITS:
        return format_amount_of(Fraction(on_hand, pack["holds"]["base"]))
    # A count of zero means empty, so a rest is shown as a tenth.
    tenths = max(divide_half_up(_TENTHS * on_hand, pack["holds"]["base"]), min(on_hand, 1))
    return f"{tenths // _TENTHS}.{tenths % _TENTHS}"


def describe_variance(line: StockFileLineAnswer) -> str:
    counted, on_hand = line["quantity"]["base"], line["on_hand"]
    if agrees(counted, on_hand["base"], line["precision_base"]):
        return "as expected"
    delta, unit = counted - on_hand["base"], on_hand["unit"]
    return f"{'+' if delta > 0 else ''}{format_amount(delta, unit)} {unit}"


def delivery(
    file: Annotated[
        Path,
        typer.Argument(
            exists=True, dir_okay=False, description="Delivery note or invoice (CSV or workbook)."
        ),
    ],
    dry_run: Annotated[
        bool,
        typer.Option("--dry-run", description="Show the columns and lines without changing stock."),
    ] = False,
    leave_out: Annotated[
        bool, typer.Option("--leave-out", description="Skip invalid rows and receive the rest.")
    ] = False,
    excludes_opened: Annotated[
        bool,
        typer.Option(
            "--excludes-opened",
            description="Kegs already opened are not part of it.",
        ),
    ] = False,
    column: Columns = None,
    decimal: Decimal = None,
    encoding: Encoding = None,
    bar: BarSlug = None,
    session: SignInFile = None,
    confirm: ConfirmedRows = None,
    sheet_number: SheetNumber = None,
    header_row: HeaderRow = None,
) -> None:
    """Add a delivery to stock and update costs, all or nothing.

    Rows are matched to ingredients by name, alias or barcode.

    Exit codes: 0 done; 1 refused, nothing changed; 2 usage error; 3 outcome unknown (check the
    deliveries on the site before running it again).
    """
    merchant = open_merchant(session, bar)
    query = {
        "kind": "delivery",
        "column": column,
        "decimal": decimal,
        "sheet": sheet_number,
        "header_row": header_row,
        "encoding": encoding,
        "confirm": confirm,
    }
    preview = _preview(merchant, file, query, shows_columns=dry_run)
    lines = preview["lines"]
    for line in lines:
        cost, quantity = line["cost_minor"], line["quantity"]
        paid = "" if cost is None else f" for {format_price(cost, preview['currency'])}"
        typer.echo(
            f"+ {line['name']}: {line['typed']} → {quantity['amount']} {quantity['unit']}{paid}"
        )
        typer.echo(f"    {line['working']}")
        if (ahead := line.get("received_ahead")) and not excludes_opened:
            typer.echo(f"    includes {ahead['amount']} {ahead['unit']} already opened")
    if preview["errors"] and not leave_out:
        fail(f"{file} has invalid rows; stock was not changed (--leave-out skips them)")
    if not lines:
        fail("nothing was delivered")
    if dry_run:
        typer.echo("Nothing was changed: this was a dry run.")
        return
    fields = ("ingredient_id", "amount", "unit", "cost_minor")
    stated = {"includes_opened": False} if excludes_opened else {}
    body = {"lines": [{name: line[name] for name in fields} | stated for line in lines]}
    received = merchant.ask(
        "POST", "/bars/{bar}/deliveries", json=body, idempotency_key=str(uuid.uuid4()), decides=True
    )
    accepted(received, f"receive {file}")
    typer.echo(f"{len(lines):,} received at {merchant.bar.name}.")


def alias(
    name: Annotated[
        str, typer.Argument(description="The name in a menu, delivery or stocktake file.")
    ],
    ingredient: Annotated[
        str | None, typer.Argument(description="Your ingredient. If omitted, the alias is removed.")
    ] = None,
    bar: BarSlug = None,
    session: SignInFile = None,
) -> None:
    """Read a name in imported files as one of your ingredients.

    Exit codes: 0 done; 1 refused; 2 usage error; 3 outcome unknown (safe to retry).
    """
    merchant = open_merchant(session, bar)
    ids = {fold(found["name"]): found["id"] for found in _ingredients(merchant)}
    if ingredient is not None and fold(ingredient) not in ids:
        fail(f"{merchant.bar.name} has no ingredient named {ingredient!r}")
    body = {"name": name, "ingredient_id": ingredient and ids[fold(ingredient)]}
    answer = merchant.ask("PUT", "/bars/{bar}/ingredient-aliases", json=body, decides=True)
    accepted(answer, "save the alias")
    typer.echo(
        f"{name} is now read as {ingredient}." if ingredient else f"Removed the alias {name}."
    )


def _preview(
    merchant: Merchant, file: Path, query: Mapping[str, object], *, shows_columns: bool
) -> StockFileAnswer:
    """Uploads the file and prints its questions, notes and errors. Exits on ambiguous columns."""
    content = read_upload(file)
    preview: StockFileAnswer = upload_file(merchant, "stock-files", str(file), content, query)
    for text in reading_lines(preview, shows_columns=shows_columns):
        typer.echo(text)
    if is_blocked(preview["mapping"]) and not preview["lines"]:
        fail(f"{file} needs a column mapping; stock was not changed")
    for error in preview["errors"]:
        typer.echo(f"! row {error['row']}: {error['message']}")
        if any(doubt["row"] == error["row"] for doubt in preview["doubts"]):
            typer.echo(f"    --confirm {error['row']}")
    return preview


def _ingredients(merchant: Merchant) -> Iterator[IngredientAnswer]:
    """Yields all the bar's ingredients, ordered by name."""
    cursor: str | None = ""
    while cursor is not None:
        more = f"&cursor={cursor}" if cursor else ""
        answer = merchant.ask("GET", f"/bars/{{bar}}/ingredients?limit={_PAGE_ITEMS}{more}")
        page = cast("IngredientPage", accepted(answer, "read the stock").body)
        yield from page["items"]
        cursor = page["next_cursor"]


def _counted_ingredients(merchant: Merchant) -> Iterator[IngredientAnswer]:
    return (found for found in _ingredients(merchant) if found["tracking"] == "exact")


def record_opening_stock(merchant: Merchant, stock: list[OpeningStockAnswer]) -> None:
    """Records the pieces in a menu file's stock column, as a separate stocktake."""
    ids = {fold(found["name"]): found["id"] for found in _counted_ingredients(merchant)}
    counts = [
        {"ingredient_id": ids[name], "amount": str(item["pieces"]), "unit": "piece"}
        for item in stock
        if (name := fold(item["ingredient"])) in ids
    ]
    if counts:
        _record_counts(merchant, counts)
    typer.echo(f"Recorded the stock of {len(counts):,} of {len(stock):,} items.")


def _record_counts(merchant: Merchant, counts: Iterable[Mapping[str, object]]) -> StocktakeAnswer:
    """Applies all counts atomically and at most once."""
    started = accepted(merchant.ask("POST", "/bars/{bar}/stocktakes"), "start a stocktake")
    path = f"/stocktakes/{started.field('id')}"
    # A shortfall is refused at first, because only the refusal names the orders.
    body = {"counts": list(counts), "allow_shortfall": False}
    # If-Match prevents a retry from applying the counts again, which would undo the sales since.
    counted = merchant.ask("POST", f"{path}/counts", json=body, if_match='"1"', decides=True)
    short = ""
    if counted.field("code") == "stock_below_reserved":
        short, body = _orders(counted), {**body, "allow_shortfall": True}
        counted = merchant.ask("POST", f"{path}/counts", json=body, if_match='"1"', decides=True)
    if counted.field("code") == "stale_version":
        # An earlier attempt succeeded, but its response was lost.
        counted = merchant.ask("GET", path, decides=True)
    merchant.ask("POST", f"{path}/finish", decides=True)
    accepted(counted, "update stock levels")
    if short:
        typer.echo(f"Too little is left for all of these open orders: {short}.", err=True)
    return cast("StocktakeAnswer", counted.body)


def _orders(answer: Answer) -> str:
    orders = answer.field("orders")
    numbers = [f"#{order.get('number')}" for order in orders] if isinstance(orders, list) else []
    return ", ".join(numbers) or "unknown"
