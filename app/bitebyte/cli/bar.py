"""`bitebyte bar`: bulk operations for merchants, through any node's public API."""

import os
from pathlib import Path
from typing import Annotated, Final

import typer

from bitebyte.cli.admin_client import check_url
from bitebyte.cli.api_key import FILE_VARIABLE, KEY_VARIABLE, URL_VARIABLE, warn_if_unencrypted
from bitebyte.cli.bar_menu import export_menu, import_menu
from bitebyte.cli.bar_stock import alias, delivery, stocktake
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.merchant_session import (
    MerchantSession,
    SignInFile,
    accepted,
    ask,
    describe_refusal,
    keep_session,
    load_session,
    open_api,
    session_path,
)
from bitebyte.cli.passwords import PASSWORD_VARIABLE, ask_hidden, read_password
from bitebyte.cli.status import URLS_DEFAULT, URLS_MAX

EPILOG: Final = (
    f"Scripts need not sign in: set {URL_VARIABLE}, and put an API key in {KEY_VARIABLE} or in "
    f"the file that {FILE_VARIABLE} names."
)

CODE_VARIABLE: Final = "BITEBYTE_CODE"


def sign_in(
    email: Annotated[
        str,
        typer.Option(
            envvar="BITEBYTE_EMAIL", prompt=True, description="Your account's e-mail address."
        ),
    ],
    password_file: Annotated[
        Path | None,
        typer.Option(
            envvar="BITEBYTE_PASSWORD_FILE",
            description="File with your password, or `-` for stdin. If omitted, reads "
            f"{PASSWORD_VARIABLE} or prompts.",
        ),
    ] = None,
    url: Annotated[
        list[str] | None,
        typer.Option(
            envvar="BITEBYTE_URL",
            description="URL of the site or any node. Repeatable (space-separated in the "
            "environment).  [default: the three demo nodes]",
            show_default=False,
        ),
    ] = None,
    session: SignInFile = None,
) -> None:
    """Sign in until the session has been idle for 4 hours.

    The token and its URLs are saved in a file that only you can read. The password cannot be passed
    as an argument, where other users of the machine could see it.

    Exit codes: 0 signed in; 1 refused, or no node responds; 2 usage error.
    """
    urls = tuple(dict.fromkeys(one.rstrip("/") for one in url or URLS_DEFAULT))
    if len(urls) > URLS_MAX:
        fail(f"--url: at most {URLS_MAX} addresses are allowed", exit_code=USAGE)
    for one in urls:
        check_url(one, "--url")
    warn_if_unencrypted(urls, "password")
    api = open_api(urls)
    body = {"email": email, "password": read_password(password_file)}
    answer = ask(api, "POST", "/session", json=body)
    if answer.field("code") == "second_factor_required":
        answer = ask(api, "POST", "/session", json={**body, "code": _one_time_code()})
    token = answer.field("token")
    if answer.status != 201 or not isinstance(token, str):
        fail(f"not signed in: {describe_refusal(answer)}")
    path = session_path(session)
    try:
        keep_session(path, MerchantSession(urls, token, email))
    except OSError as error:
        fail(f"{path}: {error.strerror}")
    typer.echo(f"Signed in as {email} until {answer.field('expires_at')}.")


def sign_out(session: SignInFile = None) -> None:
    """Revoke the session and delete the session file.

    Exit codes: 0 signed out; 1 not signed in, or no node responds; 2 usage error.
    """
    path = session_path(session)
    kept = load_session(path)
    api = open_api(kept.urls)
    api.token = kept.token
    answer = ask(api, "DELETE", "/session")
    if answer.status != 401:
        accepted(answer, "sign out")
    path.unlink(missing_ok=True)
    typer.echo("Signed out.")


def _one_time_code() -> str:
    return os.environ.get(CODE_VARIABLE) or ask_hidden("One-time code", CODE_VARIABLE)


SUBCOMMANDS = {
    "sign-in": sign_in,
    "sign-out": sign_out,
    "import": import_menu,
    "export": export_menu,
    "stocktake": stocktake,
    "delivery": delivery,
    "alias": alias,
}
