"""`bitebyte account`: manages the site's accounts through the admin API."""

import sys
from operator import itemgetter
from typing import Annotated, Any

import typer

from bitebyte.cli.account_reset import reset
from bitebyte.cli.admin_client import AdminClient, AsJson, Refused
from bitebyte.cli.admin_command import admin_command, call_site, home_urls, items_of, print_list
from bitebyte.cli.errors import USAGE, fail
from bitebyte.domain.kernel.names import fold

Email = Annotated[str, typer.Argument(description="The account's e-mail address.")]


@admin_command(home_urls)
def list_accounts(
    client: AdminClient,
    search: Annotated[str, typer.Argument(description="Part of an address or name.")] = "",
    as_json: AsJson = False,
) -> None:
    """List registered accounts."""
    print_list(
        "Accounts",
        items_of(client, "/accounts", search=search),
        {
            "E-mail": itemgetter("email"),
            "Role": lambda one: "administrator" if one["is_administrator"] else one["role"],
            "Status": lambda one: "disabled" if one["is_disabled"] else "active",
            "Registered": lambda one: one["created_at"][:10],
            "Name": itemgetter("display_name"),
        },
        as_json=as_json,
    )


@admin_command(home_urls)
def promote(
    client: AdminClient,
    email: Email,
    yes: Annotated[bool, typer.Option("--yes", description="Do not ask for confirmation.")] = False,
) -> None:
    """Make an account an administrator. Shows when and how the account was created and, in a
    terminal, asks first."""
    account = _find(client, email)
    path = f"/accounts/{account['id']}"
    typer.echo(_describe_origin(account, call_site(client, "GET", f"{path}/origin")), err=True)
    if not yes and sys.stdin.isatty() and sys.stdout.isatty():
        typer.confirm("Make this account an administrator?", abort=True)
        client.renew_deadline()
    call_site(client, "PATCH", path, {"is_administrator": True})
    typer.echo(f"{email} is an administrator and can open /admin on the site.")


@admin_command(home_urls)
def demote(client: AdminClient, email: Email) -> None:
    """Remove an account's administrator rights and revoke its invitations to the site."""
    call_site(client, "PATCH", _path_of(client, email), {"is_administrator": False})
    typer.echo(f"{email} is not an administrator.")


@admin_command(home_urls)
def disable(client: AdminClient, email: Email) -> None:
    """Sign an account out everywhere and prevent it from signing in. Its bars stay open."""
    call_site(client, "PATCH", _path_of(client, email), {"is_disabled": True})
    typer.echo(f"{email} is disabled and signed out.")


@admin_command(home_urls)
def enable(client: AdminClient, email: Email) -> None:
    """Let a disabled account sign in again."""
    call_site(client, "PATCH", _path_of(client, email), {"is_disabled": False})
    typer.echo(f"{email} can sign in.")


@admin_command(home_urls)
def sign_out(client: AdminClient, email: Email) -> None:
    """End all sessions of an account."""
    call_site(client, "DELETE", f"{_path_of(client, email)}/sessions")
    typer.echo(f"{email} is signed out everywhere.")


@admin_command(home_urls)
def delete(
    client: AdminClient,
    email: Email,
    yes: Annotated[bool, typer.Option("--yes", description="Confirm the deletion.")] = False,
) -> None:
    """Permanently delete an account and cancel its waiting orders. Unpaid tabs stay open."""
    if not yes:
        fail(f"this permanently deletes {email}. Repeat this command with --yes", exit_code=USAGE)
    call_site(client, "DELETE", _path_of(client, email))
    typer.echo(f"{email} is deleted.")


def _describe_origin(account: dict[str, Any], origin: dict[str, Any]) -> str:
    method = "a password"
    if origin["issuer"] is not None:
        method = f"single sign-on ({origin['issuer'] or 'since unlinked'})"
    proof = "The address is not verified, so anyone could have entered it."
    if origin["is_email_verified"]:
        proof = "The address is verified."
    # The name is quoted and escaped, because a stranger may have chosen it.
    return (
        f"{account['email']} was registered at {account['created_at']} with {method}, "
        f"under the name {account['display_name']!r}. {proof}"
    )


def _path_of(client: AdminClient, email: str) -> str:
    return f"/accounts/{_find(client, email)['id']}"


def _find(client: AdminClient, email: str) -> dict[str, Any]:
    for account in items_of(client, "/accounts", search=email):
        if account["email"] == fold(email):
            return account
    raise Refused("account_not_found", f"no account has the address {email}")


SUBCOMMANDS = {
    "list": list_accounts,
    "promote": promote,
    "demote": demote,
    "disable": disable,
    "enable": enable,
    "sign-out": sign_out,
    "reset": reset,
    "delete": delete,
}
