"""`bitebyte join`: adds this machine to a bar that runs on other machines."""

import os
import socket
from typing import Annotated

import typer

from bitebyte.cli.default_backups import prepare_backups
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_ca_bundle import trusting_home_ca_bundle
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
from bitebyte.cli.oidc_options import apply_oidc_options, check_secret_file, chosen_oidc_options
from bitebyte.cli.public_options import (
    PublicUrl,
    TrustedProxy,
    apply_public_options,
    chosen_public_address,
)
from bitebyte.cli.serve import Greeter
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
from bitebyte.home.oidc_settings import OidcOptions
from bitebyte.home.public_address import PublicAddress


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
    try:
        invitation = parse_code(" ".join(code))
        with lock_folder(folder), trusting_home_ca_bundle(folder):
            if not put_aside:
                check_room(folder)
            # These fail on a typo, before anything is changed.
            public = chosen_public_address(PublicAddress(), public_url, trusted_proxy)
            oidc = chosen_oidc_options(OidcOptions(), OidcOptions(), os.environ, public.url)
            check_secret_file(oidc, OidcOptions())
            host_name = socket.gethostname()
            with accepting(invitation, lambda secret: Asks(secret, host_name, LEVEL_NEWEST)) as (
                bar,
                welcome,
            ):
                identity = Identity(
                    cluster_id=welcome.cluster_id, member_id=None, name=welcome.name
                )
                move_in(folder, identity)
                apply_public_options(folder, public_url, trusted_proxy)
                apply_oidc_options(folder, OidcOptions())
                write_authority(folder, Authority(welcome.certificate, welcome.key))
                typer.echo(f"This machine is now called {welcome.name}. Creating its database.")
                prepare_backups(folder, identity)
                node = HomeNode(
                    folder,
                    identity,
                    place,
                    greet=Greeter(folder, place).greet,
                    enter=_Entering(bar),
                )
                raise typer.Exit(node.run())
    except BadCode as problem:
        fail(f"{problem}. Check it against the code on the other machine", exit_code=USAGE)
    except (FolderError, InvitationError) as problem:
        fail(str(problem))


class _Entering:
    """Tells the inviting machine that this node has started, and waits to be added."""

    def __init__(self, bar: Conversation) -> None:
        self._bar = bar

    def __call__(self, member_id: int, peer_address: str) -> None:
        try:
            self._bar.say(Ready(member_id, peer_address))
            self._bar.hear(Added, timeout_s=ADDED_S)
        except InvitationError as problem:
            raise HomeNodeEnds(
                f"this machine was not added to the bar: {problem}. Run `bitebyte invite` on the "
                "other machine again"
            ) from problem
