"""`bitebyte machine alone`: recovers a home install from permanent quorum loss."""

import shlex
from pathlib import Path
from typing import Final

import msgspec
import typer

from bitebyte.cli.backup_options import PasswordFile, Store, own_server
from bitebyte.cli.errors import fail
from bitebyte.cli.home_options import Data, data_folder
from bitebyte.cli.recover import Confirm
from bitebyte.cli.running_bar import own_command
from bitebyte.cli.stop_signals import run_cancelling_on_sigterm
from bitebyte.home.backups import read_backups
from bitebyte.home.folder import (
    FolderError,
    Identity,
    database_dir,
    lock_folder,
    read_identity,
    write_identity,
)
lazy from bitebyte.cli.recovery_offer import GivenStore, accept_offer, make_offer
lazy from bitebyte.repository.errors import RepositoryError
lazy from bitebyte.repository.maintenance.recovery import inspect

WARNING: Final = """\
{name} would become the bar's only machine.

{offer}

Orders that were confirmed after the chosen copy's last entry will be lost.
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


def alone(
    confirm: Confirm = None,
    data: Data = None,
    store: Store = None,
    password_file: PasswordFile = None,
) -> None:
    """Recover on this machine alone after **permanently** losing most of the bar's machines.

    Stop the bar on this machine first. Without `--confirm`, this only reports what would be lost.
    If the backups are ahead of this machine, it catches up from them.

    Exit codes: 0 report shown, or done; 1 refused, nothing lost.
    """
    folder = data_folder(data)
    given = {"--data": data, "--store": store, "--password-file": password_file}
    options = "".join(
        f" {name} {shlex.quote(str(value))}" for name, value in given.items() if value
    )
    try:
        with lock_folder(folder):
            identity = read_identity(folder)
            if identity is None or not identity.has_served or identity.has_left:
                fail(f"no bar found in {folder}; choose another folder with --data")
            known = read_backups(folder)
            backups = GivenStore(store or (known.store if known else None), password_file, folder)
            typer.echo(
                run_cancelling_on_sigterm(_go_on(folder, identity, confirm, backups, options))
            )
    except (FolderError, RepositoryError, OSError) as error:
        fail(str(error))


async def _go_on(
    folder: Path, identity: Identity, confirm: str | None, backups: GivenStore, options: str
) -> str:
    """Recovers, or only reports without `confirm`. Returns the output. Raises RepositoryError."""
    async with own_server(database_dir(folder)) as dsn:
        report = await inspect(dsn)
        now = report.identity
        if (now.cluster_id, now.member_id) == (identity.cluster_id, identity.member_id):
            if report.conf_state.voters == (now.member_id,):
                return f"{now.name} is already the bar's only machine."
            if confirm is None:
                offer = await make_offer(report, backups)
                confirming = f"--confirm {offer.confirmation}{options}"
                return WARNING.format(
                    name=now.name,
                    offer=offer,
                    term=report.last_term,
                    index=report.last_index,
                    command=f"{own_command()} machine alone {confirming}",
                )
            now = await accept_offer(dsn, confirm, backups)
        # If the ids differed, an earlier run recovered the database but did not get to this step.
        identity = msgspec.structs.replace(
            identity, cluster_id=now.cluster_id, member_id=now.member_id
        )
        write_identity(folder, identity)
        return DONE.format(name=now.name)
