"""The host names and origins under which phones reach a home install."""

import contextlib
import hashlib
import os
import socket
import threading
from pathlib import Path
from typing import Final

import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_options import ListenOptions
from bitebyte.config import Address
from bitebyte.config.addresses import NAME, parse_origin
from bitebyte.demo.api_client import Unreachable, call
from bitebyte.home.certificates import files_of, recorded_local_name
from bitebyte.home.container import is_in_container
from bitebyte.home.mdns import Responder

NAME_VARIABLE: Final = "BITEBYTE_LOCAL_NAME"
OFF: Final = "off"

ORIGINS_VARIABLE: Final = "BITEBYTE_SITE_ORIGIN"

ADDRESSES_MAX: Final = 6
"""The maximum number of local addresses used as origins. A container host can have dozens."""

LEADER_INTERVAL_S: Final = 0.5
LEADER_TIMEOUT_S: Final = 2.0


def local_name(authority_certificate: bytes, chosen: str | None) -> str | None:
    """Returns the chosen `.local` name, or None if it is `off`. The default comes from the CA
    certificate, which all machines share and which outlives each of them. Raises ValueError."""
    if not chosen:
        derived = f"bitebyte-{hashlib.sha256(authority_certificate).hexdigest()[:4]}.local"
        return recorded_local_name(authority_certificate) or derived
    if chosen.lower() == OFF:
        return None
    label = chosen.lower().removesuffix(".local")
    if not NAME.fullmatch(label):
        raise ValueError(
            f"{NAME_VARIABLE} must be {OFF}, or a name such as night-owl.local: up to 63 letters "
            f"(a-z), digits and hyphens before .local, not {chosen!r}"
        )
    return f"{label}.local"


def name_of(folder: Path, place: ListenOptions) -> str | None:
    """Returns the bar's `.local` name, or None if it is off or the site is not on an IPv4 network.
    Without a name, nothing is multicast. Exits if the chosen name is invalid."""
    name = backed_up_name(folder)
    return None if _phone_address(place) is None else name


def _phone_address(place: ListenOptions) -> str | None:
    """Phones reach a container through its host, whose address it cannot know."""
    return None if is_in_container() else place.network_address()


def backed_up_name(folder: Path) -> str | None:
    """Returns the `.local` name that a backup of the folder's bar records, even without a network.
    Exits if the chosen name is invalid."""
    try:
        return local_name(files_of(folder).ca.read_bytes(), os.environ.get(NAME_VARIABLE))
    except FileNotFoundError:
        return None
    except ValueError as error:
        fail(str(error), exit_code=USAGE)


def site_origins(place: ListenOptions, name: str | None, *, is_secure: bool) -> list[str]:
    """Returns `NodeConfig.site_origin`: this machine's addresses and names, then the origins that
    the owner added. With HTTPS only the latter apply, as a certificate covers specific names."""
    added = list(filter(None, os.environ.get(ORIGINS_VARIABLE, "").split(",")))
    address = _phone_address(place)
    if is_secure or address is None:
        return added
    label = socket.gethostname().partition(".")[0]
    hosts = (address, *place.hosts()[:ADDRESSES_MAX], name, label, f"{label}.local")
    found: list[str] = []
    for host in filter(None, (*hosts, "localhost", "127.0.0.1")):
        with contextlib.suppress(ValueError):  # skip host names that a browser cannot open
            found.append(_origin_at(host, place))
    return [*found, *added]


def link_origin(place: ListenOptions, name: str | None, *, is_secure: bool) -> str | None:
    """Returns `NodeConfig.link_origin`; None with HTTPS, as no certificate covers `.local`."""
    return None if name is None or is_secure else _origin_at(name, place)


def _origin_at(host: str, place: ListenOptions) -> str:
    return parse_origin(f"http://{Address(host=host, port=place.listen.port)}")


def answer_while_leading(
    name: str, address: str, place: ListenOptions, stopping: threading.Event
) -> None:
    """Answers mDNS queries for `name` whenever this node leads, until `stopping` is set. Following
    leadership gives the name to exactly one machine, and to one that can take orders."""
    responder = Responder(name, address, place.listen.port)
    has_failed = False
    try:
        while not stopping.wait(LEADER_INTERVAL_S):
            try:
                (responder.start if _is_leading(place) else responder.stop)()
            except OSError as error:
                if not has_failed:
                    text = f"cannot announce {name} ({error}). Phones can use {address} instead."
                    typer.echo(f"bitebyte: {text}", err=True)
                has_failed = True
    finally:
        responder.stop()


def _is_leading(place: ListenOptions) -> bool:
    with contextlib.suppress(Unreachable):
        node = call(place.url, "GET", "/api/v1/cluster", timeout_s=LEADER_TIMEOUT_S).field("node")
        return isinstance(node, dict) and node.get("role") == "leader"
    return False
