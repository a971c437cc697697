"""`bitebyte clock reset`: corrects the bar's time after a start with a wrong system clock."""

from typing import Annotated

import msgspec
import typer

from bitebyte.cli.admin_client import (
    AdminClient,
    Unknown,
    parse_answer,
)
from bitebyte.cli.admin_command import admin_command, home_urls
from bitebyte.cli.errors import fail

CLOCK_PATH = "/admin/v1/clock"


class _Times(msgspec.Struct, frozen=True):
    now: str
    log_time: str


class _Step(msgspec.Struct, frozen=True):
    redated_count: int
    is_done: bool


@admin_command(home_urls, timeout_s=120.0)
def reset(
    client: AdminClient,
    yes: Annotated[bool, typer.Option("--yes", description="Do not ask for confirmation.")] = False,
) -> None:
    """Bring the bar's time back to the present after a start with a clock that was ahead.

    Correct the system clock first. Dates in the future are corrected, except on receipts and till
    reports. The bar keeps taking orders, and the command is safe to repeat. Without `--admin` it
    uses the bar that runs on this machine.

    Exit codes: 0 done; 1 not done or not finished; 2 usage error.
    """
    times = parse_answer(client.request("GET", CLOCK_PATH).body, _Times)
    typer.echo(f"The bar's time:   {_shown(times.log_time)}")
    typer.echo(f"The node's clock: {_shown(times.now)}")
    if not yes:
        typer.confirm("Is the node's clock correct?", abort=True)
    try:
        count = _reset(client)
    except Unknown as problem:
        fail(str(problem))
    typer.echo(f"The bar's time follows the clock. Records with a corrected date: {count}.")


def _reset(client: AdminClient) -> int:
    count = 0
    while True:
        step = msgspec.convert(client.request("POST", f"{CLOCK_PATH}/reset").body, _Step)
        count += step.redated_count
        if step.is_done:
            return count
        if not client.left_s:
            raise Unknown("not finished in time: run the command again")


def _shown(time: str) -> str:
    return f"{time[:10]} {time[11:16]} UTC"


SUBCOMMANDS = {"reset": reset}
