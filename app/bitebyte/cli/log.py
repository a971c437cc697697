"""`bitebyte log`: inspects the replicated log."""

import sys
from typing import Annotated, Any

import msgspec
import typer
from rich.console import Console, Group, RenderableType
from rich.table import Table
from rich.text import Text

from bitebyte.cli.admin_client import (
    AdminClient,
    AsJson,
    parse_answer,
)
from bitebyte.cli.admin_command import admin_command, cluster_urls
from bitebyte.cli.log_void import void
from bitebyte.cli.outcome import print_json

LIMIT_MAX = 500
TOLD_ELSEWHERE = frozenset(("id", "at_ms"))
"""Fields that the overview omits, because every command has them."""
OPEN_MARK = "*"
EMPTY = ("", None, False, [])
LEFT_OUT = "(left out)"
"""The node's placeholder for a redacted value."""


class LogRow(msgspec.Struct, frozen=True):
    """A decoded log entry."""

    index: int
    term: int
    kind: str
    name: str
    size_bytes: int
    committed: bool
    fields: dict[str, Any]


class LogPage(msgspec.Struct, frozen=True):
    member_id: str
    first_index: int
    last_index: int
    commit_index: int
    entries: tuple[LogRow, ...]
    next: int | None = None


@admin_command(cluster_urls, timeout_s=10.0)
def show(
    client: AdminClient,
    first: Annotated[
        int | None,
        typer.Option(
            "--from", ge=1, description="Index of the first entry.  [default: the latest entries]"
        ),
    ] = None,
    limit: Annotated[
        int, typer.Option(ge=1, le=LIMIT_MAX, description="Maximum number of entries.")
    ] = 20,
    full: Annotated[
        bool, typer.Option("--full", description="Show all fields of every entry.")
    ] = False,
    personal: Annotated[
        bool,
        typer.Option(
            "--personal",
            description="Include personal data: e-mail addresses, names and free text.",
        ),
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Show decoded log entries from the first node that responds.

    Each entry takes one line, with as many fields as fit; `--full` shows all of them.
    Passwords and sessions are always redacted, as is personal data without `--personal`.
    Uncommitted entries are marked, since they may still be discarded. Compacted entries are no
    longer available.

    Exit codes: 0 shown; 1 refused, or no node responds; 2 usage error.
    """
    path = f"/admin/v1/log?limit={limit}" + (f"&from={first}" if first is not None else "")
    path += "&personal=true" if personal else ""
    body = client.request("GET", path).body
    if as_json:
        print_json(body)
        return
    page = parse_answer(body, LogPage)
    console = Console(file=sys.stdout)
    console.print(_described(page) if full else _overview(page))
    if not all(row.committed for row in page.entries):
        typer.echo(f"{OPEN_MARK} not committed yet: may still be discarded")
    if page.next is not None:
        typer.echo(f"more with --from {page.next}")


def _title(page: LogPage) -> Text:
    first, last, commit = page.first_index, page.last_index, page.commit_index
    text = f"log of member {page.member_id}: {first:,} to {last:,}, committed {commit:,}"
    return Text(text, style="italic")


def _overview(page: LogPage) -> RenderableType:
    """Renders one line per entry."""
    table = Table(box=None, pad_edge=False, padding=(0, 2, 0, 0), expand=True)
    for heading in ("index", "term", "entry", "bytes"):
        table.add_column(heading, justify="left" if heading == "entry" else "right", no_wrap=True)
    table.add_column("fields", no_wrap=True, overflow="ellipsis", ratio=1)
    for row in page.entries:
        fields = " ".join(
            f"{name}={_text(value)}"
            for name, value in row.fields.items()
            if name not in TOLD_ELSEWHERE and value not in (*EMPTY, LEFT_OUT)
        )
        size = f"{row.size_bytes:,}"
        table.add_row(f"{row.index:,}", str(row.term), _name(row), size, Text(fields))
    return Group(_title(page), table)


def _described(page: LogPage) -> RenderableType:
    """Renders each entry with one line per field."""
    parts: list[Text] = [_title(page)]
    for row in page.entries:
        head = Text.assemble(f"{row.index:,}  term {row.term}  ", _name(row))
        parts.append(head.append(f"  {row.size_bytes:,} bytes"))
        for name, value in row.fields.items():
            parts.append(Text(f"    {name}: {_text(value)}", overflow="fold"))
    return Group(*parts)


def _name(row: LogRow) -> Text:
    return Text(row.name) if row.committed else Text(f"{row.name} {OPEN_MARK}", style="yellow")


def _text(value: Any) -> str:
    return value if isinstance(value, str) else msgspec.json.encode(value).decode()


SUBCOMMANDS = {"show": show, "void": void}
