"""`bitebyte bar delivery`: a delivery note or invoice, received as one delivery."""

import uuid
from pathlib import Path
from typing import Annotated
from urllib.parse import urlencode

import msgspec
import typer

from bitebyte.cli.bar_menu import Fault, file_content
from bitebyte.cli.column_mappings import (
    Columns,
    Decimal,
    ShownMapping,
    mapping_lines,
    mapping_query,
)
from bitebyte.cli.errors import fail
from bitebyte.cli.merchant_session import BarSlug, Encoding, SignInFile, accepted, open_merchant
from bitebyte.cli.stocktake_sheet import Measured
from bitebyte.domain.money.currencies import format_price


class _Line(msgspec.Struct, frozen=True):
    ingredient_id: str
    name: str
    typed: str
    amount: str
    unit: str
    cost_minor: int | None
    quantity: Measured


class _Preview(msgspec.Struct, frozen=True):
    mapping: ShownMapping
    lines: tuple[_Line, ...]
    errors: tuple[Fault, ...]
    notes: tuple[str, ...]
    currency: str


def delivery(
    file: Annotated[
        Path,
        typer.Argument(
            exists=True, dir_okay=False, help="Delivery note or invoice (CSV or workbook)."
        ),
    ],
    dry_run: Annotated[
        bool, typer.Option("--dry-run", help="Show the columns and lines without changing stock.")
    ] = False,
    leave_out: Annotated[
        bool, typer.Option("--leave-out", help="Skip invalid rows and receive the rest.")
    ] = False,
    column: Columns = None,
    decimal: Decimal = None,
    encoding: Encoding = None,
    bar: BarSlug = None,
    session: SignInFile = None,
) -> None:
    """Add a delivery to stock and update costs, all or nothing.

    Rows are matched to ingredients by name or barcode.

    Exit codes: 0 done; 1 refused, nothing changed; 2 usage error; 3 outcome unknown (check the
    deliveries on the site before running it again).
    """
    content = file_content(file, "delivery")
    merchant = open_merchant(session, bar)
    query = [("kind", "delivery"), *mapping_query(column, decimal)]
    query += [("encoding", encoding)] if encoding else []
    answer = merchant.ask("POST", f"/bars/{{bar}}/stock-files?{urlencode(query)}", csv=content)
    preview = msgspec.convert(accepted(answer, f"read {file}").body, type=_Preview)
    for text in mapping_lines(preview.mapping, is_complete=dry_run):
        typer.echo(text)
    if preview.mapping.is_blocked:
        fail(f"{file} needs a column mapping; stock was not changed")
    for note in preview.notes:
        typer.echo(f"? {note}")
    for fault in preview.errors:
        typer.echo(f"! row {fault.row}: {fault.message}")
    for line in preview.lines:
        cost = line.cost_minor
        paid = "" if cost is None else f" for {format_price(cost, preview.currency)}"
        typer.echo(
            f"+ {line.name}: {line.typed} → {line.quantity.amount} {line.quantity.unit}{paid}"
        )
    if preview.errors and not leave_out:
        fail(f"{file} has invalid rows; stock was not changed (--leave-out skips them)")
    if not preview.lines:
        fail("nothing was delivered")
    if dry_run:
        typer.echo("Nothing was changed: this was a dry run.")
        return
    fields = ("ingredient_id", "amount", "unit", "cost_minor")
    body = {"lines": [{name: getattr(line, name) for name in fields} for line in preview.lines]}
    received = merchant.ask(
        "POST", "/bars/{bar}/deliveries", json=body, idempotency_key=str(uuid.uuid4()), decides=True
    )
    accepted(received, f"receive {file}")
    typer.echo(f"{len(preview.lines):,} received at {merchant.bar.name}.")
