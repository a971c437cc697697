"""The messages that the home install commands print. This module does no I/O."""

import io
from collections.abc import Sequence
from typing import Final

lazy import segno

from bitebyte.service.kernel.loopback import is_loopback_url

WAITS: Final = (
    "Waiting for the other machines: the bar takes orders once more than half of its machines "
    "are running and connected."
)
OPEN_AGAIN: Final = "This machine is taking orders again."
NOT_ADDED: Final = (
    "This machine has not finished joining a bar. Run `bitebyte invite` on one of the bar's "
    "machines, then run the printed command here."
)
REMOVED: Final = (
    "this machine was removed from its bar and no longer takes orders. Its data is still in its "
    "folder"
)
LOOPBACK_LINK: Final = (
    "This link works only on this machine. For other devices, pass --site-url with the site's "
    "network address."
)
INVITATION_PATH: Final = "/invitation#"
"""The code follows as the fragment, which browsers do not send, so no access log has it."""
_NUMBERS: Final = ("No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine")


def welcome(urls: Sequence[str], *, bar_path: str, qr: str) -> str:
    """Returns the startup message. The first of `urls` is the preferred one, which `qr` encodes."""
    if not urls:
        return "The bar is open on this machine only: it is not listening on any network."
    if is_loopback_url(urls[0]):
        return f"""\
The bar is open.

  on this machine {urls[0]}{bar_path}

Phones cannot open this address. To let them in, start the bar with `--listen 0.0.0.0:8080`.
Ctrl-C closes the bar; its data is kept for the next start."""
    others = "".join(f"\n  {'or':<16}{url}{bar_path}" for url in urls[1:3])
    is_plain = urls[0].startswith("http:")
    trust = "\nThe site uses plain HTTP, so use a network that you trust." if is_plain else ""
    step = "Create your account" if bar_path.startswith(INVITATION_PATH) else "Sign in"
    fallback = ""
    if ".local:" in urls[0] and len(urls) > 1:
        fallback = "\nIf a phone cannot open the .local name, type the address below it."
    return f"""\
The bar is open.

  on phones       {urls[0]}{bar_path}{others}

{qr}
{step} there to choose your bottles. The Share page has the QR code for your guests.
Phones must be on the same network.{fallback}{trust}
Ctrl-C closes the bar; its data is kept for the next start."""


def public_welcome(url: str, *, bar_path: str, qr: str, is_in_container: bool) -> str:
    """Returns the startup message of a bar with a public URL, which `qr` encodes."""
    undo = "without BITEBYTE_PUBLIC_URL" if is_in_container else "with `--public-url off`"
    return f"""\
The bar is open.

  on phones       {url}{bar_path}

{qr}
Your reverse proxy must serve that address; `bitebyte doctor` checks that it does.
To go back to this machine's own address, start the bar {undo}."""


def container_welcome(port: int) -> str:
    """Returns the startup message in a container, which cannot know its host's address."""
    return f"""\
The bar is open.

In a browser, open this computer's network address with the published port, such as
http://192.168.1.20:{port}.
The site uses plain HTTP. Behind a proxy that provides HTTPS, set BITEBYTE_PUBLIC_URL."""


def how_to_set_up(link: str, *, is_in_container: bool, is_address_guessed: bool) -> str:
    """Returns the first step on a site that awaits its first owner."""
    prefix = "docker exec CONTAINER " if is_in_container else ""
    guess = """
The container cannot see its outside address. If you published another port than this link's,
change it. Replace localhost with this computer's network address to set up from another device,
and before you show QR codes, which have the address that you opened.
"""
    return f"""
To set up your bar and become the site's administrator, open this setup link:

  {link}
{guess if is_address_guessed else ""}
Keep it to yourself. It works once and expires in a week. To print another, run:

  {prefix}bitebyte admin invite"""


def invited(command: str, minutes: int) -> str:
    """Returns the instructions for running the join command on the new machine."""
    return f"""\
Install BiteByte on the new machine, then run this there:

  {command}

The code is valid for one machine and for {minutes} minutes. Ctrl-C cancels it."""


def fault_tolerance_text(machines: int) -> str:
    """Describes how many failures a bar with this many machines tolerates, with advice."""
    if machines == 1:
        return "One machine: the bar is open only while it runs, and its data is not replicated."
    if machines == 2:
        return (
            "Two machines: each order is on both; the bar needs both.\n"
            "If either is down, ordering stops. Add a third so that any one may\n"
            "fail: `bitebyte invite`"
        )
    spare = (machines - 1) // 2
    may_fail = "any one may fail" if spare == 1 else f"any {_number(spare).lower()} may fail"
    more = " One machine fewer would tolerate as many failures." if machines % 2 == 0 else ""
    return f"{_number(machines)} machines: {may_fail}.{more}"


def _number(count: int) -> str:
    return _NUMBERS[count] if count < len(_NUMBERS) else str(count)


def qr_text(text: str) -> str:
    """Renders the text as a QR code for a terminal."""
    drawn = io.StringIO()
    segno.make(text, error="l", micro=False).terminal(drawn, compact=True)
    return drawn.getvalue()
