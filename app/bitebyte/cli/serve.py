"""`bitebyte serve`: runs a home install and serves it to the local network."""

import os
import socket
import sys
import threading
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Annotated, Final

import typer

from bitebyte.cli.admin_client import AdminClient, Refused, Unknown
from bitebyte.cli.admin_command import call_site
from bitebyte.cli.default_backups import WantsBackups, prepare_backups
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_names import name_of
from bitebyte.cli.home_node import HomeNode
from bitebyte.cli.home_options import (
    AdminPort,
    Data,
    Listen,
    ListenOptions,
    OwnAddress,
    PeerPort,
    data_folder,
    parse_listen_options,
)
from bitebyte.cli.passwords import PASSWORD_VARIABLE, read_password
from bitebyte.cli.site_options import (
    OidcClientId,
    OidcClientSecretFile,
    OidcIssuer,
    OidcName,
    PublicUrl,
    TrustedProxy,
    apply_site_options,
    trusting_home_ca_bundle,
)
from bitebyte.config import Address
from bitebyte.demo.api_client import PublicApi, Unreachable
from bitebyte.domain.accounts.installation import Policy
from bitebyte.domain.bars.bar import BarKind
from bitebyte.domain.kernel.currencies import is_currency
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import TextError, clean_email, clean_text
from bitebyte.home import systemd
from bitebyte.home.container import is_in_container
from bitebyte.home.first_start import FirstBarSetup, machine_timezone
from bitebyte.home.folder import FolderError, HasLeft, lock_folder, read_or_create_identity
from bitebyte.home.messages import (
    INVITATION_PATH,
    container_welcome,
    how_to_set_up,
    public_welcome,
    qr_text,
    welcome,
)
from bitebyte.home.names import machine_name
from bitebyte.home.service_unit import EXIT_REMOVED
from bitebyte.home.site_certificate import site_files, site_names
from bitebyte.home.site_settings import OidcOptions, PublicAddress, SiteSettings, read_site_settings
from bitebyte.home.time_sync import wait_for_time_sync
from bitebyte.service.accounts.passwords import check_password
from bitebyte.service.kernel.errors import Denied

OPENING_DEADLINE_S: Final = 60.0
"""The deadline for each request that creates the bar. Hashing a password can take seconds."""

FIRST_OWNER_S: Final = 10.0

IS_HOME_BAR: Final = "Is this a home bar, without prices? You can change this later."


def _parse_currency(text: str) -> str:
    code = text.strip().upper()
    if not is_currency(code):
        raise typer.BadParameter("the currency must be an ISO 4217 code, such as EUR or USD")
    return code


def serve(
    data: Data = None,
    listen: Listen = "0.0.0.0:8080",
    peer_port: PeerPort = 7080,
    admin_port: AdminPort = 9080,
    address: OwnAddress = None,
    bar: Annotated[
        str | None, typer.Option(description="Name of the bar (first start only).")
    ] = None,
    currency: Annotated[
        str,
        typer.Option(
            description="The bar's currency, as an ISO 4217 code (first start only).",
            callback=_parse_currency,
        ),
    ] = "EUR",
    email: Annotated[
        str | None, typer.Option(description="The owner's e-mail address (first start only).")
    ] = None,
    password_file: Annotated[
        Path | None,
        typer.Option(
            description=f"File with the owner's password. If omitted, reads {PASSWORD_VARIABLE} or "
            "prompts."
        ),
    ] = None,
    kind: Annotated[
        BarKind | None,
        typer.Option(
            description="A home bar has no prices and fewer pages (first start only). If omitted, "
            "prompts, or opens a venue when --bar and --email are set."
        ),
    ] = None,
    public_url: PublicUrl = None,
    trusted_proxy: TrustedProxy = None,
    oidc_issuer: OidcIssuer = None,
    oidc_client_id: OidcClientId = None,
    oidc_client_secret_file: OidcClientSecretFile = None,
    oidc_name: OidcName = None,
    backups: WantsBackups = None,
) -> None:
    """Run a bar on this machine and serve it to the local network.

    On first start, create the bar and its owner with the options, at the prompts, or through the
    setup link that is printed. That owner is the site's administrator. The prompts also make
    opening further bars invitation-only. Data is kept between starts, and backed up. Add
    machines with `bitebyte invite`.

    Exit codes: 0 stopped on request; 1 the folder cannot be used; 2 usage error; 3, 4 and 5 as for
    `bitebyte node`.
    """
    folder = data_folder(data)
    place = parse_listen_options(listen, peer_port, admin_port, address)
    public = PublicAddress(url=public_url, trusted_proxies=tuple(trusted_proxy or ()))
    oidc = OidcOptions(
        oidc_issuer=oidc_issuer,
        oidc_client_id=oidc_client_id,
        oidc_client_secret_file=oidc_client_secret_file,
        oidc_name=oidc_name,
    )
    if systemd.is_asked():
        wait_for_time_sync(typer.echo)
    try:
        with lock_folder(folder), trusting_home_ca_bundle(folder):
            identity = read_or_create_identity(folder, machine_name(socket.gethostname()))
            apply_site_options(folder, SiteSettings(public, oidc))
            opening = None
            is_new = not (identity.has_served or identity.member_id is None)
            if bar or email or is_new:
                opening = _ask(bar, currency, email, password_file, kind)
            # Do not prompt in a script that passes all answers as options.
            is_interactive = is_new and _can_prompt() and not (bar and email)
            prepare_backups(folder, identity, backups)
            is_private = is_interactive or (is_new and is_in_container())
            greeter = Greeter(folder, place, opening, "invitation" if is_private else None)
            raise typer.Exit(HomeNode(folder, identity, place, greet=greeter.greet).run())
    except HasLeft as error:
        fail(str(error), exit_code=EXIT_REMOVED)
    except FolderError as error:
        fail(str(error))


def _can_prompt() -> bool:
    """A container's terminal may have nobody at it, as with `docker run -dit` or `tty: true`."""
    return sys.stdin.isatty() and not is_in_container()


def _ask(
    bar: str | None,
    currency: str,
    email: str | None,
    password_file: Path | None,
    kind: BarKind | None,
) -> FirstBarSetup | None:
    """Collects the details of the first bar and owner. None leaves their creation to the site."""
    can_ask = _can_prompt()
    if bar is None and email is None and not can_ask:
        return None
    is_script = bool(bar and email)
    clean_name = partial(clean_text, length_max=NAME_LENGTH_MAX)
    bar = bar or (_prompt("What is the bar called?", clean_name) if can_ask else None)
    email = email or (_prompt("Your e-mail address", clean_email) if can_ask else None)
    if bar is None or email is None:
        fail("--bar and --email must be set together", exit_code=USAGE)
    if not is_script:
        question = "Currency (it cannot be changed later)"
        currency = typer.prompt(question, default=currency, value_proc=_parse_currency)
    if not (can_ask or password_file or os.environ.get(PASSWORD_VARIABLE)):
        fail(
            f"cannot prompt for the password here: set {PASSWORD_VARIABLE} or --password-file",
            exit_code=USAGE,
        )
    password = read_password(password_file, is_new=True, fault_of=partial(_password_fault, email))
    if kind is None:
        is_home = not is_script and typer.confirm(IS_HOME_BAR, default=True)
        kind = "home" if is_home else "venue"
    return FirstBarSetup(bar, currency, email, password, machine_timezone(), kind)


def _prompt(question: str, clean: Callable[[str], str]) -> str:
    """Prompts until `clean` accepts the answer, because a later start does not ask again."""
    while True:
        answer: str = typer.prompt(question)
        try:
            clean(answer)
        except TextError as error:
            typer.echo(f"Error: the answer {error}", err=True)
        else:
            return answer.strip()


def _password_fault(email: str, password: str) -> str | None:
    try:
        check_password(password, email=email)
    except Denied as refusal:
        return refusal.errors[0].message
    return None


class Greeter:
    """Creates the bar on first start, and prints its URLs whenever the node has started."""

    def __init__(
        self,
        folder: Path,
        place: ListenOptions,
        opening: FirstBarSetup | None = None,
        bar_opening: Policy | None = None,
    ) -> None:
        self._bar_opening = bar_opening
        self._folder = folder
        self._place = place
        self._opening = opening
        self._bar_path = ""
        self._admin = AdminClient([place.admin_url], tls=None, timeout_s=FIRST_OWNER_S)

    def greet(self, stopping: threading.Event) -> None:
        """Runs once the node is ready. Returns early if the node stops."""
        api = PublicApi([self._place.url], deadline_s=OPENING_DEADLINE_S, stopping=stopping)
        try:
            self._await_first_owner()
            if self._opening is not None:
                self._open_bar(api, self._opening)
            awaits_setup = api.request("GET", "/policies").field("awaits_setup")
            setup_path = INVITATION_PATH + self._invitation() if awaits_setup else ""
        except (Unreachable, Refused, Unknown) as error:
            if self._opening is not None:
                typer.echo(f"bitebyte: the bar could not be created yet: {error}", err=True)
                return
            remedy = "If the site asks for one, run `bitebyte admin invite`."
            typer.echo(f"bitebyte: no setup link could be made ({error}). {remedy}", err=True)
            setup_path = ""
        typer.echo(self._welcome(setup_path))

    def _open_bar(self, api: PublicApi, opening: FirstBarSetup) -> None:
        """Raises Unreachable, Refused or Unknown."""
        policies = api.request("GET", "/policies")
        is_public = read_site_settings(self._folder).public.url is not None
        awaits_setup = bool(policies.field("awaits_setup"))
        is_invited = awaits_setup or is_public or policies.field("bar_opening") == "invitation"
        try:
            self._bar_path = opening.open(
                api, self._invitation if is_invited else None, awaits_setup=awaits_setup
            )
        except ValueError as error:
            typer.echo(f"bitebyte: {error}. Create the bar on the site instead.", err=True)
        self._opening = None

    def _welcome(self, setup_path: str) -> str:
        path, port = setup_path or self._bar_path, self._place.listen.port
        is_address_guessed = False
        if (url := read_site_settings(self._folder).public.url) is not None:
            qr = qr_text(url + path)
            text = public_welcome(url, bar_path=path, qr=qr, is_in_container=is_in_container())
        elif is_in_container():
            scheme = "http" if site_files(self._folder) is None else "https"
            url, is_address_guessed = f"{scheme}://localhost:{port}", True
            text = container_welcome(port)
        else:
            urls = self._urls()
            url = urls[0] if urls else self._place.url
            text = welcome(urls, bar_path=path, qr=qr_text(url + path))
        if setup_path:
            text += "\n" + how_to_set_up(
                url + setup_path,
                is_in_container=is_in_container(),
                is_address_guessed=is_address_guessed,
            )
        return text

    def _invitation(self) -> str:
        """Raises Refused or Unknown."""
        asked = {"may_open_bar": True, "note": "First bar"}
        return call_site(self._admin, "POST", "/invitations", asked)["code"]

    def _await_first_owner(self) -> None:
        """Asks that the first owner become administrator. This is repeated at every start, because
        the first start may have been interrupted. Raises Refused or Unknown."""
        # A site that is set up through its link stays closed to strangers afterwards.
        policy = "invitation" if self._opening is None else self._bar_opening
        call_site(self._admin, "POST", "/first-owner", {"bar_opening": policy})
        if self._bar_opening is not None:
            typer.echo("Others need your invitation to open a bar here. Manage the site at /admin.")
            self._bar_opening = None

    def _urls(self) -> list[str]:
        """Returns the site's URLs for phones, the preferred one first."""
        port = self._place.listen.port
        files = site_files(self._folder)
        if files is None:
            hosts = filter(None, (name_of(self._folder, self._place), *self._place.hosts()))
            return [f"http://{Address(host=host, port=port)}" for host in hosts]
        names = site_names(files) or self._place.hosts()
        return [f"https://{Address(host=name, port=port)}" for name in names]
