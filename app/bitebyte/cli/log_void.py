"""`bitebyte log void`: skips a log entry that no member can apply."""

from collections.abc import Sequence
from typing import Annotated

import msgspec
import typer

from bitebyte.cli.admin_client import (
    AdminClient,
    AsJson,
    parse_answer,
)
from bitebyte.cli.admin_command import (
    DEMO_URLS,
    AdminUrls,
    admin_command,
    home_urls,
)
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_options import Data
from bitebyte.cli.outcome import print_json
from bitebyte.home.folder import FolderError


class Halt(msgspec.Struct, frozen=True):
    """The log entry at which a member has halted, and the reason."""

    index: int
    stage: str
    command: str
    reason: str


class HaltedMember(msgspec.Struct, frozen=True):
    """A member's halt status, as the responding node sees it."""

    name: str
    reachable: bool
    halt: Halt | None


def _find_urls(data: Data = None, admin: AdminUrls = None) -> Sequence[str]:
    if admin and data is not None:
        fail("use either --admin or --data, not both", exit_code=USAGE)
    try:
        return home_urls(data, admin)
    except FolderError:
        if data is not None:
            raise
        return DEMO_URLS


@admin_command(_find_urls)
def void(
    client: AdminClient,
    index: Annotated[
        int | None,
        typer.Argument(
            ge=1,
            le=2**63 - 1,
            metavar="[INDEX]",
            description="The entry to void. Omit it to see where members have halted.",
        ),
    ] = None,
    ignore_unreachable: Annotated[
        bool,
        typer.Option(
            "--ignore-unreachable",
            description="Proceed without members that are lost for good. Anything that only they "
            "confirmed may be undone.",
        ),
    ] = False,
    discard_orders: Annotated[
        bool,
        typer.Option(
            "--discard-orders",
            description="Proceed even if this undoes or changes the orders and payments"
            " that the refusal "
            "listed.",
        ),
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Void a log entry at which all members have halted, so that orders are taken again.

    The entry then counts as a refused request, on every member and in backups. Refused if any
    member could apply it, or if a confirmed order or payment could be lost. Without `--admin` it
    uses the bar that runs on this machine, if there is one.

    Exit codes: 0 voided or shown; 1 refused, or no node responds; 2 usage error; 3 outcome unknown.
    """
    if index is None:
        _show(client, as_json=as_json)
        return
    risks = {"ignore_unreachable": ignore_unreachable, "discard_orders": discard_orders}
    answer = client.request("POST", f"/admin/v1/log/{index}/void", risks)
    if as_json:
        print_json(answer.body)
        return
    typer.echo(f"Entry {index} is voided. Its request counts as refused.")
    for discarded in msgspec.convert(answer.field("discarded"), type=list[str]):
        typer.echo(f"Undone or changed: {discarded}")


def _show(client: AdminClient, *, as_json: bool) -> None:
    answer = client.request("GET", "/admin/v1/halts")
    if as_json:
        print_json(answer.body)
        return
    members = parse_answer(answer.field("members"), list[HaltedMember])
    for member in members:
        typer.echo(f"{member.name}: {_state(member)}")
    halts = [one.halt for one in members if one.reachable]
    indexes = {None if halt is None else halt.index for halt in halts}
    if indexes == {None}:
        typer.echo("No reachable member has halted.")
    elif len(indexes) == 1:
        typer.echo("Either void the entry or install a fixed version, never both at once.")
        typer.echo(f"Nothing was changed. To void it, repeat this command with {indexes.pop()}.")
    else:
        typer.echo(
            "An entry is only voided if it fails on every member. Restart the halted members, and "
            "replace any that halt again."
        )


def _state(member: HaltedMember) -> str:
    if not member.reachable:
        return "unreachable"
    if (halt := member.halt) is None:
        return "not halted"
    command = f" ({halt.command})" if halt.command else ""
    return f"halted at entry {halt.index}{command}: {halt.stage} failed with {halt.reason}"
