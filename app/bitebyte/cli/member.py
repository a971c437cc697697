"""`bitebyte member`: manages cluster membership and leadership."""

import sys
from typing import Annotated

import msgspec
import typer
from rich.console import Console

from bitebyte.cli.admin_client import (
    AdminClient,
    AsJson,
    Refused,
    Unknown,
    check_url,
    pause,
)
from bitebyte.cli.admin_command import admin_command, cluster_urls, show_progress
from bitebyte.cli.outcome import print_json
from bitebyte.cli.roster_view import (
    MEMBERS_PATH,
    MemberRow,
    Roster,
    best_answer,
    best_roster,
    number,
    parse_roster,
    roster_table,
)

CATCH_UP_TIMEOUT_S = 600.0
"""Generous, because a new member must first receive a full snapshot."""
LOOK_INTERVAL_S = 0.5

Who = Annotated[str, typer.Argument(metavar="MEMBER", description="Name or id of a member.")]
Force = Annotated[
    bool,
    typer.Option(
        "--force", description="Proceed even if the remaining voters have no quorum right now."
    ),
]
Wait = Annotated[
    bool,
    typer.Option(
        "--wait/--no-wait", description="Show progress and wait until the member is a voter."
    ),
]


class Node(msgspec.Struct, frozen=True):
    """A node's identity, as it reports it."""

    cluster_id: str
    id: str
    name: str
    state: str
    peer_address: str | None = None


@admin_command(cluster_urls)
def list_members(
    client: AdminClient,
    as_json: AsJson = False,
) -> None:
    """List members with their role and replication progress.

    Queries every address and shows the leader's view if available. Otherwise ? marks values that
    only the leader knows, and a line below names the node to add. Columns that do not fit are
    shown below the table.

    *state*: voter, learner or leaving. *lag*: entries committed but not yet applied. *flushed*:
    last index applied to the member's database. *log*: last index known to be replicated.
    *sending*: replication mode (probe, replicate or snapshot). `--json` includes every field.

    Exit codes: 0 shown; 1 no node responds; 2 usage error.
    """
    body = best_answer(client)
    if as_json:
        print_json(body)
    else:
        roster = parse_roster(body)
        Console(file=sys.stdout).print(roster_table(roster))
        typer.echo(roster.ordering.told())


@admin_command(cluster_urls, timeout_s=CATCH_UP_TIMEOUT_S)
def add(
    client: AdminClient,
    node: Annotated[
        str,
        typer.Argument(metavar="URL", description="Admin URL of the new node."),
    ],
    learner: Annotated[
        bool, typer.Option("--learner", description="Keep it as a non-voting learner.")
    ] = False,
    name: Annotated[
        str | None, typer.Option(description="Override the name that the node reports.")
    ] = None,
    peer_address: Annotated[
        str | None,
        typer.Option(description="Override the peer address (host:port) that the node advertises."),
    ] = None,
    wait: Wait = True,
    as_json: AsJson = False,
) -> None:
    """Add a node that was started with `--join` and an empty database.

    The node joins as a learner. The leader promotes it to voter once it has caught up, even if this
    command is no longer waiting.
    """
    check_url(node, "URL")
    roster = best_roster(client)
    new = _ask_newcomer(client, node, roster, name=name, peer_address=peer_address)
    body = {**_described(new), "wants_vote": not learner}
    seen = _change(client, MEMBERS_PATH, body)
    show_progress(
        f"{new.name} ({new.id}) is a member; its peer address is {new.peer_address}",
        as_json=as_json,
    )
    if wait and not learner:
        seen = _wait_voter(client, new.id, None, seen, as_json=as_json)
    _tell_done(seen, new.id, as_json=as_json)


@admin_command(cluster_urls, timeout_s=CATCH_UP_TIMEOUT_S)
def replace(
    client: AdminClient,
    old: Annotated[
        str, typer.Argument(metavar="OLD", description="Name or id of the member to replace.")
    ],
    new: Annotated[
        str,
        typer.Argument(
            metavar="NEW", description="Admin URL of the new node, or name or id of a learner."
        ),
    ],
    wait: Wait = True,
    as_json: AsJson = False,
) -> None:
    """Replace a failed or running member with a new node.

    The new node joins as a learner. Once it has caught up, a single membership change promotes it
    and removes the old member, so the number of voters stays the same.
    """
    roster = best_roster(client)
    if "://" in new:
        check_url(new, "NEW")
        coming = _ask_newcomer(client, new, roster, name=None, peer_address=None)
    else:
        row = roster.find(new)
        coming = Node(roster.cluster_id, row.id, row.name, row.state, row.peer_address)
    if "://" in new and _has_taken_place(roster, coming.id, old):
        show_progress(f"{old} ({coming.id}) is already the replacement", as_json=as_json)
        _tell_done(roster, coming.id, as_json=as_json)
        return
    old_id = _id_of(roster, old, besides=coming.id)
    path = f"{MEMBERS_PATH}/{old_id}/replace"
    seen = _change(client, path, _described(coming))
    show_progress(f"{coming.name} ({coming.id}) will replace {old}", as_json=as_json)
    if wait:
        seen = _wait_voter(client, coming.id, old_id, seen, as_json=as_json)
    _tell_done(seen, coming.id, as_json=as_json)


@admin_command(cluster_urls, timeout_s=CATCH_UP_TIMEOUT_S)
def promote(
    client: AdminClient,
    who: Who,
    wait: Wait = True,
    as_json: AsJson = False,
) -> None:
    """Promote a learner to voter once it has caught up."""
    member_id = _id_of(best_roster(client), who)
    seen = _change(client, f"{MEMBERS_PATH}/{member_id}/promote")
    if wait:
        seen = _wait_voter(client, member_id, None, seen, as_json=as_json)
    _tell_done(seen, member_id, as_json=as_json)


@admin_command(cluster_urls)
def demote(
    client: AdminClient,
    who: Who,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Demote a voter to learner. A leader transfers leadership first."""
    member_id = _id_of(best_roster(client), who)
    path = f"{MEMBERS_PATH}/{member_id}/demote{_force(force)}"
    _tell_done(_change(client, path), member_id, as_json=as_json)


@admin_command(cluster_urls)
def remove(
    client: AdminClient,
    who: Who,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Permanently remove a member. A leader transfers leadership first.

    Member ids are never reused. You can then stop the node, which exits with code 5. To add it
    again, start it with `--join` and an empty database.

    Exit codes: 0 done; 1 refused, nothing changed; 2 usage error; 3 outcome unknown (safe to retry
    with the member id).
    """
    member_id = _id_of(best_roster(client), who)
    path = f"{MEMBERS_PATH}/{member_id}{_force(force)}"
    seen = parse_roster(client.request("DELETE", path).body)
    show_progress(
        f"{who} ({member_id}) is no longer a member: its node can be stopped", as_json=as_json
    )
    _tell_done(seen, member_id, as_json=as_json)


@admin_command(cluster_urls)
def transfer(
    client: AdminClient,
    who: Who,
    as_json: AsJson = False,
) -> None:
    """Transfer leadership to a voter without interrupting orders."""
    found = best_roster(client).find(who)
    seen = _change(client, "/admin/v1/leader/transfer", {"to": found.id})
    _tell_done(seen, found.id, as_json=as_json)


def _bootstrap_urls(
    node: Annotated[
        str, typer.Argument(metavar="URL", description="Admin URL of the node to bootstrap.")
    ],
) -> list[str]:
    check_url(node, "URL")
    return [node]


@admin_command(_bootstrap_urls)
def bootstrap(client: AdminClient, as_json: AsJson = False) -> None:
    """Create a cluster from a node that was started with `--join` and an empty database.

    The node becomes the only voter, without a restart; add others with `member add`. Use this once
    per cluster, never for repair: a node that already belongs to a cluster refuses.
    """
    node = _ask_who(client, client.urls[0])
    ids = {"cluster_id": node.cluster_id, "member_id": node.id}
    body = client.request("POST", "/admin/v1/bootstrap", ids).body
    if as_json:
        print_json(body)
    else:
        typer.echo(
            f"{node.name} ({node.id}) is the only voter of cluster {node.cluster_id}", err=True
        )


def _change(client: AdminClient, path: str, body: object = None) -> Roster:
    return parse_roster(client.request("POST", path, body).body)


def _ask_who(client: AdminClient, url: str) -> Node:
    """Returns the identity of the node at `url`. Raises Refused if no node responds there."""
    try:
        return msgspec.convert(client.ask_node(url, "/admin/v1/identity").body, type=Node)
    except msgspec.ValidationError as error:
        raise Refused("not_a_node", f"{url} is not a BiteByte admin address: {error}") from None


def _ask_newcomer(
    client: AdminClient,
    url: str,
    roster: Roster,
    *,
    name: str | None,
    peer_address: str | None,
) -> Node:
    """Returns the identity of the node at `url`. Raises Refused if it cannot join this cluster."""
    said = _ask_who(client, url)
    if said.cluster_id != roster.cluster_id:
        raise Refused(
            "another_cluster",
            f"{url} belongs to cluster {said.cluster_id}, and this is cluster {roster.cluster_id}:"
            " start the node with this cluster's --cluster-id, --join and an empty database",
        )
    if said.state == "removed":
        raise Refused(
            "member_retired",
            f"{said.name} ({said.id}) was removed, and ids are never reused: start the node with "
            "--join and an empty database to get a new id",
        )
    node = msgspec.structs.replace(
        said, name=name or said.name, peer_address=peer_address or said.peer_address
    )
    if not node.peer_address:
        raise Refused("no_address", f"{url} does not advertise a peer address: give --peer-address")
    return node


def _described(node: Node) -> dict[str, object]:
    return {"id": node.id, "name": node.name, "peer_address": node.peer_address}


def _has_taken_place(roster: Roster, member_id: str, name: str) -> bool:
    """Returns whether `member_id` is already a voter and the only member called `name`. If so, the
    replacement is complete and this command is a retry."""
    votes = [one.id for one in roster.members if one.name == name and one.state != "outsider"]
    row = roster.member(member_id)
    return votes == [member_id] and row is not None and row.state == "voter"


def _id_of(roster: Roster, reference: str, *, besides: str | None = None) -> str:
    """Resolves a name to an id. An id is passed through, since it may be a removed member's."""
    is_id = reference.isascii() and reference.isdigit() and 0 < int(reference) < 2**63
    return reference if is_id else roster.find(reference, besides=besides).id


def _force(force: bool) -> str:
    return "?force=true" if force else ""


def _wait_voter(
    client: AdminClient,
    member_id: str,
    old_id: str | None,
    seen: Roster,
    *,
    as_json: bool,
) -> Roster:
    """Waits until the member is a voter and any `old_id` has left. Raises Unknown on timeout."""
    told = ""
    while True:
        row = seen.member(member_id)
        has_left = old_id is None or seen.member(old_id) is None
        if row is not None and row.state == "voter" and has_left:
            show_progress(f"{row.name} is a voter", as_json=as_json)
            return seen
        text = f"{member_id} is not listed yet" if row is None else _progress(row, seen)
        if text != told:
            show_progress(text, as_json=as_json)
            told = text
        if client.left_s <= 0:
            raise Unknown(
                f"the member has not caught up in time ({text}); the leader will promote it when "
                "it does"
            )
        pause(LOOK_INTERVAL_S)
        try:
            seen = best_roster(client)
        except Refused as error:
            if error.code != "no_answer":
                raise


def _progress(row: MemberRow, seen: Roster) -> str:
    if not row.healthy:
        return f"{row.name}: {row.state}, unreachable from the other members"
    if row.progress == "snapshot":
        return f"{row.name}: {row.state}, receiving a snapshot"
    has = number(row.flushed_index)
    return f"{row.name}: {row.state}, has {has} of {seen.commit_index:,} entries"


def _tell_done(seen: Roster, member_id: str, *, as_json: bool) -> None:
    if as_json:
        print_json(
            {
                "outcome": "done",
                "member_id": member_id,
                "member": seen.member(member_id),
                "leader_id": seen.leader_id,
                "members": seen.members,
            }
        )
    else:
        Console(file=sys.stdout).print(roster_table(seen))


SUBCOMMANDS = {
    "list": list_members,
    "add": add,
    "replace": replace,
    "promote": promote,
    "demote": demote,
    "remove": remove,
    "transfer": transfer,
    "bootstrap": bootstrap,
}
