"""`bitebyte machine`: lists and removes a home install's machines, and sets up a virtual IP."""

from typing import Annotated

import typer

from bitebyte.cli.admin_client import Refused, Unknown
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_options import Data, data_folder
from bitebyte.cli.machine_alone import alone
from bitebyte.cli.roster_view import MEMBERS_PATH, MemberRow, Roster, parse_roster
from bitebyte.cli.running_bar import RunningBar, in_plain_words, running_bar
from bitebyte.doctor.ordering import RECOVER_AT_HOME
from bitebyte.home.addresses import interface_of
from bitebyte.home.folder import FolderError
from bitebyte.home.keepalived import NoSuchNetwork, keepalived_conf
from bitebyte.home.messages import fault_tolerance_text
from bitebyte.transport.peer_levels import is_too_old


def list_machines(data: Data = None) -> None:
    """List this bar's machines with their addresses and status, and say if it takes orders.

    Exit codes: 0 shown; 1 the bar is not running on this machine.
    """
    try:
        bar = running_bar(data_folder(data))
        _show(bar, bar.roster())
    except (FolderError, Refused) as problem:
        fail(str(problem))


def remove(
    name: Annotated[
        str,
        typer.Argument(
            metavar="NAME", description="Machine name, as shown by `bitebyte machine list`."
        ),
    ],
    data: Data = None,
) -> None:
    """Permanently remove a machine, running or not, without interrupting orders.

    Refused if the remaining machines could not take orders. To replace a machine, run `bitebyte
    invite --replace NAME` instead.

    Exit codes: 0 removed; 1 not removed.
    """
    try:
        bar = running_bar(data_folder(data))
        leaving = bar.roster().find(name)
        answer = bar.client().request("DELETE", f"{MEMBERS_PATH}/{leaving.id}")
        typer.echo(f"{name} has left the bar.")
        roster = parse_roster(answer.body)
        if leaving.id != bar.own_id:
            _show(bar, roster)
    except FolderError as problem:
        fail(str(problem))
    except (Refused, Unknown) as problem:
        fail(in_plain_words(problem))


def keepalived(
    address: Annotated[
        str, typer.Argument(metavar="ADDRESS", description="An unused IP address on this network.")
    ],
    data: Data = None,
) -> None:
    """Print a keepalived configuration that gives the bar a virtual IP address.

    The address fails over between machines, so phones can always use it. Run this on each machine,
    because the configuration names its network interface.

    Exit codes: 0 printed; 1 the bar is not running on this machine; 2 invalid address.
    """
    try:
        bar = running_bar(data_folder(data))
        taken = [host_of(one) for one in bar.roster().members]
        card = interface_of(bar.running.address)
        if card is None or bar.running.address.startswith("127."):
            fail("the bar only accepts local connections, so it cannot have a virtual IP address")
        if address in taken:
            fail(
                f"{address} belongs to one of the machines: choose an unused address",
                exit_code=USAGE,
            )
        typer.echo(keepalived_conf(address, card, bar.running.site_url), nl=False)
    except NoSuchNetwork as problem:
        fail(str(problem), exit_code=USAGE)
    except (FolderError, Refused) as problem:
        fail(str(problem))


def _show(bar: RunningBar, roster: Roster) -> None:
    members = [one for one in roster.members if one.state != "outsider"]
    width = max(len(one.name) for one in members)
    for one in members:
        own = "  (this one)" if one.id == bar.own_id else ""
        state = _state(one, roster)
        typer.echo(f"{one.name:<{width}}  {host_of(one):<15}  {state}{own}")
    ordering = roster.ordering
    typer.echo(ordering.told(RECOVER_AT_HOME))
    if ordering.outage is not None or ordering.too_old or ordering.diverged:
        return
    if ordering.voters_down:
        name = ordering.voters_down[0]
        typer.echo(f"If {name} is permanently lost, run `bitebyte invite --replace {name}`.")
    elif all(one.halted_at is None for one in members):
        typer.echo(fault_tolerance_text(sum(one.state == "voter" for one in members)))


def host_of(member: MemberRow) -> str:
    return (member.peer_address or "?").rpartition(":")[0]


def _state(member: MemberRow, roster: Roster) -> str:
    if is_too_old(member.level):
        return "too old"
    if not roster.is_up(member):
        return "does not answer"
    if member.halted_at is not None:
        return "halted"
    if member.diverged:
        return "diverged"
    return "runs" if member.state == "voter" else "catching up"


SUBCOMMANDS = {"list": list_machines, "remove": remove, "keepalived": keepalived, "alone": alone}
