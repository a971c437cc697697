"""`bitebyte account reset`: prints a password reset link, so no mail server is needed."""

from typing import Annotated

import typer

from bitebyte.cli.admin_client import AdminClient
from bitebyte.cli.admin_command import admin_command, call_site, home_urls
from bitebyte.config.addresses import parse_origin
from bitebyte.domain.kernel.names import TextError, clean_email
from bitebyte.home.messages import LOOPBACK_LINK
from bitebyte.service.kernel.loopback import is_loopback_url


def _email(text: str) -> str:
    try:
        return clean_email(text)
    except TextError as error:
        raise typer.BadParameter(str(error)) from None


def _origin(text: str | None) -> str | None:
    try:
        return None if text is None else parse_origin(text)
    except ValueError as error:
        raise typer.BadParameter(str(error)) from None


@admin_command(home_urls)
def reset(
    client: AdminClient,
    email: Annotated[
        str, typer.Argument(description="The account's e-mail address.", callback=_email)
    ],
    clear_second_factor: Annotated[
        bool,
        typer.Option(
            "--clear-second-factor",
            description="The link also turns off two-factor authentication.",
        ),
    ] = False,
    site_url: Annotated[
        str | None,
        typer.Option(
            description="Where the link leads. Default: the mail settings' or the node's address.",
            callback=_origin,
        ),
    ] = None,
) -> None:
    """Print a link that sets a new password. Check first that the right person is asking."""
    asked = {"email": email, "clear_second_factor": clear_second_factor}
    link = call_site(client, "POST", "/password-reset-links", asked)
    origin = site_url or link["site_url"] or ""
    typer.echo(origin + link["path"])
    notes = [f"The link works once, within an hour. Using it signs {email} out everywhere."]
    if not origin:
        notes.append("Put the site's address in front of it, or pass --site-url.")
    if is_loopback_url(origin):
        notes.append(LOOPBACK_LINK)
    if clear_second_factor:
        notes.append("It also turns off two-factor authentication.")
    if link["needs_second_factor"]:
        notes.append("It asks for a two-factor code. If that is lost, pass --clear-second-factor.")
    typer.echo("\n".join(notes), err=True)
