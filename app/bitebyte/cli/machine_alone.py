"""`bitebyte machine alone`: recovers a home install from permanent quorum loss."""

import asyncio
from datetime import datetime
from pathlib import Path
from typing import Annotated, Any, Final

import msgspec
import typer

from bitebyte.cli.errors import fail
from bitebyte.cli.home_options import Data, data_folder
from bitebyte.cli.machine import machine
from bitebyte.cli.running_bar import own_command
from bitebyte.home.folder import (
    FolderError,
    Identity,
    database_dir,
    lock_folder,
    read_identity,
    write_identity,
)

WARNING: Final = """\
{name} would become the bar's only machine.

  It has all data up to {newest}.
  Orders that the other machines confirmed after that will be lost.
  The other machines are removed permanently. They can rejoin as new machines.

If there is any way to restart one of the others, do that instead.
Power off the missing machines first, in case they are only disconnected and still taking orders.
If several machines survive, run this on each and choose the highest log position. This
machine's is {term}.{index}; compare the number before the dot first.

To continue, run:

  {command}"""
DONE: Final = """\
{name} is now the bar's only machine. Start it with `bitebyte serve`, and add machines with
`bitebyte invite`. Former machines must join with --put-aside."""


def register(app: typer.Typer) -> None:
    """Adds the command to the `machine` group, which `machine.py` registers."""
    del app
    machine.command("alone")(alone)


def alone(
    confirm: Annotated[
        str | None,
        typer.Option(
            help="Confirmation code, printed when you run this command without --confirm."
        ),
    ] = None,
    data: Data = None,
) -> None:
    """Recover on this machine alone after **permanently** losing most of the bar's machines.

    Stop the bar on this machine first. Without `--confirm`, this only reports what would be lost.

    Exit codes: 0 report shown, or done; 1 refused, nothing changed.
    """
    from bitebyte.repository.errors import RepositoryError

    folder = data_folder(data)
    try:
        with lock_folder(folder):
            identity = read_identity(folder)
            if identity is None or not identity.has_served or identity.has_left:
                fail(f"no bar found in {folder}; choose another folder with --data")
            typer.echo(asyncio.run(_go_on(folder, identity, confirm)))
    except (FolderError, RepositoryError, OSError) as error:
        fail(str(error))


async def _go_on(folder: Path, identity: Identity, confirm: str | None) -> str:
    """Recovers, or only reports without `confirm`. Returns the output. Raises RepositoryError."""
    from bitebyte.repository.maintenance.recovery import inspect, recover
    from bitebyte.repository.postgres.embedded import EmbeddedPostgres

    server = await EmbeddedPostgres.start(database_dir(folder))
    try:
        report = await inspect(server.dsn)
        now = report.identity
        if (now.cluster_id, now.member_id) == (identity.cluster_id, identity.member_id):
            if len(report.conf_state.voters) == 1:
                return f"{now.name} is already the bar's only machine."
            if confirm is None:
                return _warning(report)
            now = await recover(server.dsn, confirmation=confirm)
        # If the ids differed, an earlier run recovered the database but did not get to this step.
        identity = msgspec.structs.replace(
            identity, cluster_id=now.cluster_id, member_id=now.member_id
        )
        write_identity(folder, identity)
        return DONE.format(name=now.name)
    finally:
        await server.stop()


def _warning(report: Any) -> str:
    newest = datetime.fromtimestamp(report.log_time_ms / 1000).astimezone()
    return WARNING.format(
        name=report.identity.name,
        newest=newest.strftime("%Y-%m-%d %H:%M:%S"),
        term=report.last_term,
        index=report.last_index,
        command=f"{own_command()} machine alone --confirm {report.confirmation}",
    )
