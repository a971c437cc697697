"""`bitebyte admin`: the site's policies, invitations and bars."""

import sys
from itertools import islice
from operator import itemgetter
from typing import Annotated
from urllib.parse import quote
from uuid import UUID

import typer

from bitebyte.cli.admin_client import AdminClient, AsJson, check_url
from bitebyte.cli.admin_command import (
    SITE_PATH,
    admin_command,
    call_site,
    home_urls,
    items_of,
    print_list,
)
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.outcome import print_json
from bitebyte.domain.accounts.installation import QUOTA_MAX, Policy
from bitebyte.home.messages import INVITATION_PATH, LOOPBACK_LINK
from bitebyte.service.kernel.loopback import is_loopback_url

BarRef = Annotated[str, typer.Argument(description="The bar's slug or id.")]


@admin_command(home_urls)
def settings(
    client: AdminClient,
    *,
    registration: Annotated[Policy | None, typer.Option(description="Who may register.")] = None,
    bar_opening: Annotated[Policy | None, typer.Option(description="Who may open a bar.")] = None,
    bars_per_account: Annotated[
        int | None, typer.Option(ge=0, le=QUOTA_MAX, description="0 for no limit.")
    ] = None,
    storage_mib: Annotated[
        int | None, typer.Option(ge=0, le=QUOTA_MAX, description="Per bar; 0 for no limit.")
    ] = None,
    as_json: AsJson = False,
) -> None:
    """Show or change the policies and quotas."""
    wanted = {
        "registration": registration,
        "bar_opening": bar_opening,
        "bars_per_account_max": bars_per_account,
        "storage_mib_max": storage_mib,
    }
    if all(value is None for value in wanted.values()):
        found = call_site(client, "GET", "/settings")
    else:
        found = call_site(client, "PATCH", "/settings", wanted)
    if as_json:
        print_json(found)
        return
    managed = found.pop("managed", ())
    for name, value in found.items():
        note = " (managed)" if name in managed else ""
        typer.echo(f"{name.removesuffix('_max').replace('_', '-')}: {value or 'no limit'}{note}")


@admin_command(home_urls)
def invite(
    client: AdminClient,
    note: Annotated[
        str, typer.Argument(description="Who it is for; only administrators see this.")
    ] = "",
    bar: Annotated[bool, typer.Option(description="Also allow opening one bar.")] = True,
    site_url: Annotated[
        str,
        typer.Option(
            description="The site's address, for a complete link. Default: its public URL."
        ),
    ] = "",
) -> None:
    """Print an invitation link. It works once and expires in a week.

    On a site that awaits its first owner, this is the setup link.
    """
    if site_url:
        check_url(site_url, "--site-url")
    else:
        site_url = call_site(client, "GET", "/address")["public_url"] or ""
    made = call_site(client, "POST", "/invitations", {"may_open_bar": bar, "note": note})
    if not site_url:
        typer.echo("Append this to the site's address:", err=True)
    if is_loopback_url(site_url):
        typer.echo(LOOPBACK_LINK, err=True)
    typer.echo(f"{site_url.rstrip('/')}{INVITATION_PATH}{made['code']}")


@admin_command(home_urls)
def invitations(client: AdminClient, as_json: AsJson = False) -> None:
    """List open invitations."""
    print_list(
        "Invitations",
        items_of(client, "/invitations"),
        {
            "Id": itemgetter("id"),
            "For": lambda one: "bar" if one["may_open_bar"] else "account",
            "Status": lambda one: "accepted" if one["is_accepted"] else "open",
            "Expires": lambda one: one["expires_at"][:10],
            "Note": itemgetter("note"),
        },
        as_json=as_json,
    )


@admin_command(home_urls)
def revoke(
    client: AdminClient,
    invitation: Annotated[UUID, typer.Argument(description="Its id, from `invitations`.")],
) -> None:
    """Revoke an invitation."""
    call_site(client, "DELETE", f"/invitations/{invitation}")
    typer.echo("The invitation is revoked.")


@admin_command(home_urls)
def bars(
    client: AdminClient,
    search: Annotated[str, typer.Argument(description="Part of a name or slug.")] = "",
    as_json: AsJson = False,
) -> None:
    """List bars with their owners and storage."""
    # Use small pages, because the node measures the storage of every bar that it lists.
    print_list(
        "Bars",
        items_of(client, "/bars", search=search, limit=5),
        {
            "Slug": itemgetter("slug"),
            "Status": lambda one: "suspended" if one["is_suspended"] else "active",
            "MiB": lambda one: f"{one['storage_bytes'] / 2**20:.2f}",
            "Quota": lambda one: str(one["storage_mib_max"] or "default"),
            "Owner": itemgetter("owner_email"),
            "Name": itemgetter("name"),
        },
        as_json=as_json,
    )


@admin_command(home_urls)
def quota(
    client: AdminClient,
    bar: BarRef,
    mib: Annotated[
        int, typer.Argument(ge=0, le=QUOTA_MAX, description="0 for the site's default.")
    ],
) -> None:
    """Set one bar's storage quota."""
    call_site(client, "PATCH", _path_of(bar), {"storage_mib_max": mib})
    typer.echo(f"{bar} may store {mib} MiB." if mib else f"{bar} has the site's default quota.")


@admin_command(home_urls)
def suspend(client: AdminClient, bar: BarRef) -> None:
    """Close a bar to guests and staff. Its data is kept."""
    call_site(client, "PATCH", _path_of(bar), {"is_suspended": True})
    typer.echo(f"{bar} is suspended.")


@admin_command(home_urls)
def resume(client: AdminClient, bar: BarRef) -> None:
    """End a bar's suspension."""
    call_site(client, "PATCH", _path_of(bar), {"is_suspended": False})
    typer.echo(f"{bar} is active.")


@admin_command(home_urls)
def export(client: AdminClient, bar: BarRef) -> None:
    """Write a bar's records to standard output, as a ZIP archive of JSON Lines files."""
    if sys.stdout.isatty():
        fail(f"redirect the archive to a file: add `> {bar}.zip`", exit_code=USAGE)
    client.download(f"{SITE_PATH}{_path_of(bar)}/export", sys.stdout.buffer)


@admin_command(home_urls)
def delete(
    client: AdminClient,
    bar: BarRef,
    yes: Annotated[bool, typer.Option("--yes", description="Confirm the deletion.")] = False,
) -> None:
    """Permanently delete a suspended bar, including its orders and receipts."""
    if not yes:
        fail(
            f"this permanently deletes {bar} with its orders and receipts. Export it first, then "
            "repeat this command with --yes",
            exit_code=USAGE,
        )
    call_site(client, "DELETE", _path_of(bar))
    typer.echo(f"{bar} is deleted. Erasing its data starts in a minute.")


@admin_command(home_urls)
def log(
    client: AdminClient,
    limit: Annotated[int, typer.Option(ge=1, le=100_000, description="Entries to show.")] = 50,
    as_json: AsJson = False,
) -> None:
    """Show what administrators did, newest first."""
    print_list(
        "Entries",
        islice(items_of(client, "/audit"), limit),
        {
            "Time": itemgetter("at"),
            "Action": itemgetter("action"),
            "By": lambda one: one["actor_name"] or one["actor_id"] or "operator",
            "Target": lambda one: one["target_name"] or one["target_id"],
            "Changes": lambda one: ", ".join(map("{field}={after}".format_map, one["changes"])),
        },
        as_json=as_json,
    )


def _path_of(bar: str) -> str:
    return f"/bars/{quote(bar, safe='', errors='replace')}"


SUBCOMMANDS = {
    "settings": settings,
    "invite": invite,
    "invitations": invitations,
    "revoke": revoke,
    "bars": bars,
    "quota": quota,
    "suspend": suspend,
    "resume": resume,
    "export": export,
    "delete": delete,
    "log": log,
}
