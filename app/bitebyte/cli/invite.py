"""`bitebyte invite`: lets another machine join this machine's bar."""

import contextlib
import time
from pathlib import Path
from typing import Annotated, Final

import typer

from bitebyte.cli.admin_client import Refused, Unknown, pause
from bitebyte.cli.errors import fail
from bitebyte.cli.home_node import LOOK_INTERVAL_S
from bitebyte.cli.home_options import Data, data_folder
from bitebyte.cli.roster_view import MEMBERS_PATH, Roster, parse_roster
from bitebyte.cli.running_bar import RunningBar, in_plain_words, own_command, running_bar
from bitebyte.cli.site_options import joining_notice
from bitebyte.home.certificates import Authority, read_authority
from bitebyte.home.container import is_in_container
from bitebyte.home.folder import FolderError
from bitebyte.home.invitation import (
    START_S,
    Added,
    Asks,
    Conversation,
    InvitationError,
    Ready,
    Refusal,
    Welcome,
    inviting,
)
from bitebyte.home.messages import fault_tolerance_text, invited
from bitebyte.home.names import machine_name

MINUTES: Final = 15
CATCH_UP_S: Final = 900.0
"""Long enough to copy a large bar over slow Wi-Fi."""
SILENCE_S: Final = 15.0
"""How long the new machine may be unreachable before the user is warned."""


def invite(
    data: Data = None,
    replace: Annotated[
        str | None,
        typer.Option(
            metavar="NAME", description="Machine to replace, whether or not it is running."
        ),
    ] = None,
    port: Annotated[
        int,
        typer.Option(
            ge=1, le=65_535, description="Port that the new machine connects to in order to join."
        ),
    ] = 7079,
) -> None:
    """Add another machine to this bar, without downtime.

    Prints the command to run on the new machine, waits for it to catch up, and reports how many
    machine failures the bar now tolerates.

    Exit codes: 0 joined; 1 not joined (nothing changed, unless stated otherwise); 2 usage error.
    """
    folder = data_folder(data)
    try:
        bar = running_bar(folder)
        roster = bar.roster()
        replaced = None if replace is None else roster.find(replace).id
        address = bar.running.address
        if address.startswith("127.") and is_in_container():
            fail("other machines cannot reach a container: restore a backup on a home install")
        if address.startswith("127."):
            fail(
                "the bar only accepts local connections, so no other machine can join. Start "
                "`bitebyte serve` without --listen, or with this machine's network address"
            )
        authority = _authority(folder)
        with inviting(address, port) as invitation:
            if notice := joining_notice(folder):
                typer.echo(notice)
            typer.echo(invited(f"{own_command()} join {invitation.code}", MINUTES))
            until_s = time.monotonic() + 60 * MINUTES
            with invitation.newcomer(until_s=until_s) as (newcomer, asks):
                name = _choose_name(newcomer, asks, roster, replaced)
                newcomer.say(Welcome(bar.identity.cluster_id, name, *authority))
                typer.echo(f"{name} has connected and is creating its database.")
                member_id = _add(newcomer, name, bar, replaced)
        _see_in(bar, name, member_id, replaced)
    except FolderError as problem:
        fail(str(problem))
    except InvitationError as problem:
        fail(f"{problem}. Nothing was changed; run `bitebyte invite` for a new code")
    except (Refused, Unknown) as problem:
        fail(in_plain_words(problem))
    except OSError as error:
        fail(f"cannot listen on port {port}: {error.strerror}. Choose another --port")


def _authority(folder: Path) -> Authority:
    try:
        return read_authority(folder)
    except OSError as error:
        raise FolderError(
            f"this machine cannot invite: {error.filename} is missing. Use another of the bar's "
            "machines"
        ) from error


def _choose_name(newcomer: Conversation, asks: Asks, roster: Roster, replaced: str | None) -> str:
    """Returns the new machine's name. Raises InvitationError if its version is too old."""
    if asks.level < roster.cluster_version:
        reason = (
            "the new machine has an older BiteByte than this bar: install the same version on it"
        )
        newcomer.say(Refusal(reason))
        raise InvitationError(reason)
    return machine_name(asks.host_name, [one.name for one in roster.members if one.id != replaced])


def _add(newcomer: Conversation, name: str, bar: RunningBar, replaced: str | None) -> str:
    """Waits for the new machine's node to start, adds it as a member and returns its id."""
    ready = newcomer.hear(Ready, timeout_s=START_S)
    node = {"id": str(ready.member_id), "name": name, "peer_address": ready.peer_address}
    path = MEMBERS_PATH if replaced is None else f"{MEMBERS_PATH}/{replaced}/replace"
    try:
        bar.client().request("POST", path, node)
    except (Refused, Unknown) as problem:
        with contextlib.suppress(InvitationError):
            newcomer.say(Refusal(in_plain_words(problem)))
        raise
    with contextlib.suppress(InvitationError):  # it is a member even if this message is lost
        newcomer.say(Added())
    return node["id"]


def _see_in(bar: RunningBar, name: str, member_id: str, replaced: str | None) -> None:
    """Waits until the new member has caught up and is a voter. Raises Unknown on timeout."""
    typer.echo(f"{name} has joined the bar and is copying its data.")
    client = bar.client(CATCH_UP_S)
    silent_since_s = time.monotonic()
    is_told = False
    while True:
        answer = client.ask_all(MEMBERS_PATH).get(bar.running.admin_url)
        seen = None if answer is None else parse_roster(answer.body)
        row = None if seen is None else seen.member(member_id)
        if seen is not None and row is not None:
            if row.state == "voter" and (replaced is None or seen.member(replaced) is None):
                voters = sum(one.state == "voter" for one in seen.members)
                typer.echo(f"{name} has caught up.\n{fault_tolerance_text(voters)}")
                return
            if row.healthy:
                silent_since_s = time.monotonic()
        if time.monotonic() - silent_since_s > SILENCE_S and not is_told:
            is_told = True
            typer.echo(
                f"{name} is unreachable. Check that it is running and that port "
                f"{bar.running.peer_port} is open between the machines. Still waiting."
            )
        if client.left_s <= 0:
            raise Unknown(
                f"{name} has not caught up in time; it becomes a full member as soon as it does"
            )
        pause(LOOK_INTERVAL_S)
