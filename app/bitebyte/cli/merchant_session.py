"""A merchant's session, saved between commands in a file that only its owner can read.

The nodes' URLs are saved with the token, so that the token is never sent anywhere else. A script
uses an API key instead.
"""

import os
import threading
from pathlib import Path
from typing import Annotated, Final
from urllib.parse import quote

import msgspec
import typer

from bitebyte.cli.api_key import read_api_key, read_key_urls
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.outcome import UNKNOWN
from bitebyte.demo.api_client import Answer, PublicApi, Unreachable
from bitebyte.home.atomic_files import PRIVATE, replace_durably

DEADLINE_S: Final = 15.0
"""The deadline for one request, including failover. It allows for several elections."""

SignInFile = Annotated[
    Path | None,
    typer.Option(
        "--session",
        envvar="BITEBYTE_SESSION_FILE",
        description="Session file.  [default: bitebyte/session.json in your user"
        " configuration folder]",
        show_default=False,
    ),
]
BarSlug = Annotated[
    str | None,
    typer.Option(
        "--bar",
        envvar="BITEBYTE_BAR",
        description="The bar's slug (its name in URLs). Required if you work at several bars.",
    ),
]


class MerchantSession(msgspec.Struct, frozen=True):
    """A session token and the URLs that it may be sent to."""

    urls: tuple[str, ...]
    token: str
    email: str


class Membership(msgspec.Struct, frozen=True):
    """A bar that the merchant works at."""

    slug: str
    name: str


class _Profile(msgspec.Struct, frozen=True):
    bars: list[Membership]


class Merchant(msgspec.Struct, frozen=True):
    """A signed-in API client and the bar that the command acts on."""

    api: PublicApi
    bar: Membership

    def ask(
        self,
        method: str,
        path: str,
        *,
        json: object = None,
        csv: bytes | None = None,
        if_match: str | None = None,
        idempotency_key: str | None = None,
        decides: bool = False,
    ) -> Answer:
        """Sends a request that is safe to retry. `{bar}` in the path is replaced by the bar's slug.

        Exits if no node responds. Set `decides` if the request may commit a change: the exit code
        is then UNKNOWN.
        """
        whole = path.replace("{bar}", self.bar.slug)
        try:
            return self.api.request(
                method,
                whole,
                json=json,
                csv=csv,
                if_match=if_match,
                idempotency_key=idempotency_key,
            )
        except Unreachable as error:
            if not decides:
                fail(str(error))
            fail(
                f"outcome unknown: {error}. Check the result, or run the command again.",
                exit_code=UNKNOWN,
            )


def session_path(chosen: Path | None) -> Path:
    if chosen is not None:
        return chosen
    settings = os.environ.get("XDG_CONFIG_HOME") or str(Path.home() / ".config")
    return Path(settings) / "bitebyte" / "session.json"


def keep_session(path: Path, session: MerchantSession) -> None:
    """Replaces the session file atomically. Others can never read it. Raises OSError."""
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    replace_durably(path, msgspec.json.encode(session), mode=PRIVATE)


def load_session(path: Path) -> MerchantSession:
    """Reads the session file. Exits if it is missing, invalid or accessible to other users."""
    try:
        with path.open("rb") as file:
            is_private = os.fstat(file.fileno()).st_mode & 0o077 == 0
            content = file.read()
    except FileNotFoundError:
        fail("you are not signed in: run `bitebyte bar sign-in`")
    except OSError as error:
        fail(f"{path}: {error.strerror}")
    if not is_private:
        fail(f"{path} can be read by others: run `chmod 600 {path}`, or sign in again")
    try:
        return msgspec.json.decode(content, type=MerchantSession)
    except msgspec.DecodeError:
        fail(f"{path} is not a valid session file: run `bitebyte bar sign-in`")


def open_api(urls: tuple[str, ...]) -> PublicApi:
    """Returns a client that fails over between these nodes."""
    return PublicApi(urls, deadline_s=DEADLINE_S, stopping=threading.Event(), waits_for_start=False)


def open_merchant(session_file: Path | None, slug: str | None) -> Merchant:
    """Loads the API key or the session, and selects the bar `slug`, or else the merchant's only
    bar. Exits if the user is not signed in or the bar is unknown or ambiguous."""
    session = _load_credentials(session_file)
    api = open_api(session.urls)
    api.token = session.token
    answer = accepted(ask(api, "GET", "/me"), "load your account")
    bars = msgspec.convert(answer.body, type=_Profile).bars
    names = ", ".join(bar.slug for bar in bars)
    if slug is not None:
        found = next((bar for bar in bars if bar.slug == slug), None) or _find_membership(api, slug)
        if found is None:
            fail(
                f"{session.email} does not work at a bar {slug!r}; available bars: "
                f"{names or 'none'}"
            )
        return Merchant(api, found)
    if not bars:
        fail(f"{session.email} does not work at any bar: create one on the site first")
    if len(bars) > 1:
        fail(f"you work at several bars: choose one with --bar ({names})")
    return Merchant(api, bars[0])


def _load_credentials(session_file: Path | None) -> MerchantSession:
    """An API key takes precedence over the default session file."""
    key = read_api_key()
    if key is None:
        return load_session(session_path(session_file))
    if session_file is not None:
        fail("use either an API key or --session, not both", exit_code=USAGE)
    return MerchantSession(read_key_urls(), key, "this API key")


def _find_membership(api: PublicApi, slug: str) -> Membership | None:
    """Looks up a bar that the profile omits, since that lists only an account's first 200."""
    path = f"/bars/{quote(slug, safe='')}"
    staff = ask(api, "GET", f"{path}/staff")
    if staff.status in {403, 404, 422}:
        return None
    accepted(staff, "load the bar")
    return msgspec.convert(accepted(ask(api, "GET", path), "load the bar").body, type=Membership)


def ask(api: PublicApi, method: str, path: str, *, json: object = None) -> Answer:
    """Sends a request that is safe to retry. Exits if no node responds."""
    try:
        return api.request(method, path, json=json)
    except Unreachable as error:
        fail(str(error))


def accepted(answer: Answer, intent: str) -> Answer:
    """Returns a successful response. Otherwise exits with the server's error message."""
    if answer.status == 401 and read_api_key() is not None:
        fail("the API key is wrong or was revoked: an owner can create a new one on the site")
    if answer.status == 401:
        fail("your session has ended: run `bitebyte bar sign-in`")
    if answer.status >= 300:
        fail(f"could not {intent}: {describe_refusal(answer)}")
    return answer


def _repeats_row_error(detail: str, message: str) -> bool:
    return message.startswith("row ") and message.removeprefix("row 1: ") in detail


def describe_refusal(answer: Answer) -> str:
    """Formats the server's error message with any invalid fields."""
    text = str(answer.field("detail") or answer.text)
    faults = answer.field("errors")
    listed = [
        f"{fault.get('pointer')}: {fault.get('message')}"
        for fault in (faults if isinstance(faults, list) else ())
        if fault.get("pointer") not in {"", "/"}
        if not _repeats_row_error(text, str(fault.get("message")))
    ]
    return f"{text} ({'; '.join(listed)})" if listed else text
