"""`bitebyte join`: adds this machine to a bar that runs on other machines."""

import os
import socket
from functools import partial
from typing import Annotated

import typer

from bitebyte.cli.default_backups import prepare_backups
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_node import HomeNode, HomeNodeEnds
from bitebyte.cli.home_options import (
    AdminPort,
    Data,
    Listen,
    OwnAddress,
    PeerPort,
    data_folder,
    parse_listen_options,
)
from bitebyte.cli.serve import Greeter
from bitebyte.cli.site_options import (
    PublicUrl,
    TrustedProxy,
    apply_site_options,
    check_secret_file,
    choose_site_settings,
    trusting_home_ca_bundle,
)
from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.home.certificates import Authority, write_authority
from bitebyte.home.folder import FolderError, Identity, check_room, lock_folder, move_in
from bitebyte.home.invitation import (
    ADDED_S,
    Added,
    Asks,
    Conversation,
    InvitationError,
    Ready,
    accepting,
)
from bitebyte.home.join_code import BadCode, parse_code
from bitebyte.home.site_settings import (
    OidcOptions,
    PublicAddress,
    SiteSettings,
)


def join(
    code: Annotated[
        list[str],
        typer.Argument(metavar="CODE", description="Join code shown by `bitebyte invite`."),
    ],
    data: Data = None,
    listen: Listen = "0.0.0.0:8080",
    peer_port: PeerPort = 7080,
    admin_port: AdminPort = 9080,
    address: OwnAddress = None,
    put_aside: Annotated[
        bool,
        typer.Option(
            "--put-aside", description="Move this machine's existing bar aside before joining."
        ),
    ] = False,
    public_url: PublicUrl = None,
    trusted_proxy: TrustedProxy = None,
) -> None:
    """Join this machine to a bar that runs on another machine.

    After joining, it keeps running like `bitebyte serve`; use `serve` for later starts. If the join
    is refused, nothing is changed.

    Exit codes: 0 stopped on request; 1 refused, or the folder cannot be used; 2 usage error; 3, 4
    and 5 as for `bitebyte node`.
    """
    folder = data_folder(data)
    place = parse_listen_options(listen, peer_port, admin_port, address)
    flags = SiteSettings(PublicAddress(url=public_url, trusted_proxies=tuple(trusted_proxy or ())))
    try:
        invitation = parse_code(" ".join(code))
        with lock_folder(folder), trusting_home_ca_bundle(folder):
            if not put_aside:
                check_room(folder)
            # A typo must fail before anything is changed.
            chosen = choose_site_settings(SiteSettings(), flags, os.environ)
            check_secret_file(chosen.oidc, OidcOptions())
            host_name = socket.gethostname()
            with accepting(invitation, lambda secret: Asks(secret, host_name, LEVEL_NEWEST)) as (
                bar,
                welcome,
            ):
                identity = Identity(
                    cluster_id=welcome.cluster_id, member_id=None, name=welcome.name
                )
                move_in(folder, identity)
                apply_site_options(folder, flags)
                write_authority(folder, Authority(welcome.certificate, welcome.key))
                typer.echo(f"This machine is now called {welcome.name}. Creating its database.")
                prepare_backups(folder, identity)
                greet, enter = Greeter(folder, place).greet, partial(_enter, bar)
                raise typer.Exit(HomeNode(folder, identity, place, greet=greet, enter=enter).run())
    except BadCode as problem:
        fail(f"{problem}. Check it against the code on the other machine", exit_code=USAGE)
    except (FolderError, InvitationError) as problem:
        fail(str(problem))


def _enter(bar: Conversation, member_id: int, peer_address: str) -> None:
    """Tells the inviting machine that this node has started, and waits to be added."""
    try:
        bar.say(Ready(member_id, peer_address))
        bar.hear(Added, timeout_s=ADDED_S)
    except InvitationError as problem:
        raise HomeNodeEnds(
            f"this machine was not added to the bar: {problem}. Run `bitebyte invite` on the "
            "other machine again"
        ) from problem
