"""The options that a home install remembers: its public URL, proxies and single sign-on."""

import contextlib
import os
import shlex
from collections.abc import Generator, Mapping
from pathlib import Path
from typing import Annotated, Final

import typer
from msgspec.structs import asdict, replace

from bitebyte.cli.ca_bundle import VARIABLE, trusting_ca_bundle
from bitebyte.cli.errors import USAGE, fail
from bitebyte.config.addresses import parse_issuer, parse_networks, parse_public_url
from bitebyte.home.container import is_in_container
from bitebyte.home.site_settings import (
    OidcOptions,
    PublicAddress,
    SiteSettings,
    read_settings_file,
    read_site_settings,
    remember_site_settings,
)

URL_VARIABLE: Final = "BITEBYTE_PUBLIC_URL"
PROXY_VARIABLE: Final = "BITEBYTE_TRUSTED_PROXY"

PublicUrl = Annotated[
    str | None,
    typer.Option(
        envvar=URL_VARIABLE,
        description="Address at which a reverse proxy or tunnel serves the site, such as "
        "https://bar.example.com. Remembered until you pass `off`.",
    ),
]
TrustedProxy = Annotated[
    list[str] | None,
    typer.Option(
        envvar=PROXY_VARIABLE,
        description="IP address or network of that proxy, unless it connects from"
        " 127.0.0.1. Repeatable; "
        "remembered with --public-url.",
    ),
]
OidcIssuer = Annotated[
    str | None,
    typer.Option(
        envvar="BITEBYTE_OIDC_ISSUER",
        description="Issuer URL of an OpenID Connect provider, for single sign-on. Requires"
        " --public-url. "
        "Remembered with the other --oidc options until you pass `off`.",
    ),
]
OidcClientId = Annotated[
    str | None,
    typer.Option(envvar="BITEBYTE_OIDC_CLIENT_ID", description="Client id at that provider."),
]
OidcClientSecretFile = Annotated[
    str | None,
    typer.Option(
        envvar="BITEBYTE_OIDC_CLIENT_SECRET_FILE",
        metavar="PATH",
        description="File with the client secret. It is read at each sign-in.",
    ),
]
OidcName = Annotated[
    str | None,
    typer.Option(
        envvar="BITEBYTE_OIDC_NAME", description="The provider's name on the sign-in button."
    ),
]


@contextlib.contextmanager
def trusting_home_ca_bundle(folder: Path | None) -> Generator[None]:
    """Trusts the private CAs that `settings.env` names, unless the environment names a bundle,
    which is trusted since the program started. Enter it before `settings.env` is exported. Raises
    FolderError."""
    with contextlib.ExitStack() as stack:
        if folder and VARIABLE not in os.environ and os.path.isfile(folder / "settings.env"):
            stack.enter_context(trusting_ca_bundle(read_settings_file(folder).get(VARIABLE)))
        yield


def apply_site_options(folder: Path, flags: SiteSettings) -> None:
    """Exports the locked folder's `settings.env`, and remembers the options there for its node.
    Raises FolderError."""
    for name, value in read_settings_file(folder).items():
        os.environ.setdefault(name, value)
    stored = read_site_settings(folder)
    # A container's definition is its memory, so removing a variable must take effect.
    chosen = choose_site_settings(
        SiteSettings() if is_in_container() else stored, flags, os.environ
    )
    check_secret_file(chosen.oidc, stored.oidc)
    if chosen != stored:
        remember_site_settings(folder, chosen)


def choose_site_settings(
    known: SiteSettings, flags: SiteSettings, environment: Mapping[str, str]
) -> SiteSettings:
    """Returns the `known` settings, overridden by the environment and then by the flags. Exits if
    they are invalid or incomplete."""
    public = _choose_public(known.public, flags.public, environment)
    return SiteSettings(public, _choose_oidc(known.oidc, flags.oidc, environment, public.url))


def _choose_public(
    known: PublicAddress, flags: PublicAddress, environment: Mapping[str, str]
) -> PublicAddress:
    try:
        given_url = flags.url or environment.get(URL_VARIABLE)
        url = parse_public_url(given_url) if given_url else known.url
    except ValueError as error:
        fail(f"--public-url: {error}", exit_code=USAGE)
    try:
        proxies = parse_networks(flags.trusted_proxies or [environment.get(PROXY_VARIABLE, "")])
    except ValueError as error:
        fail(f"--trusted-proxy: {error}", exit_code=USAGE)
    kept_proxies = () if url is None else known.trusted_proxies
    return PublicAddress(url=url, trusted_proxies=proxies or kept_proxies)


def _choose_oidc(
    known: OidcOptions, flags: OidcOptions, environment: Mapping[str, str], public_url: str | None
) -> OidcOptions:
    chosen = OidcOptions(
        **{
            name: flag or environment.get(f"BITEBYTE_{name.upper()}") or getattr(known, name)
            for name, flag in asdict(flags).items()
        }
    )
    if chosen == OidcOptions():
        return chosen
    try:
        issuer = parse_issuer(chosen.oidc_issuer or "")
    except ValueError as error:
        fail(f"--oidc-issuer: {error}", exit_code=USAGE)
    if issuer is None and chosen.oidc_issuer:
        return OidcOptions()
    if not (issuer and chosen.oidc_client_id and chosen.oidc_client_secret_file):
        fail(
            "--oidc-issuer, --oidc-client-id and --oidc-client-secret-file must be set together",
            exit_code=USAGE,
        )
    if public_url is None:
        fail(
            "single sign-on needs --public-url for its redirect address; set it, or pass "
            "--oidc-issuer off",
            exit_code=USAGE,
        )
    secret_file = Path(chosen.oidc_client_secret_file).expanduser().absolute()
    return replace(chosen, oidc_issuer=issuer, oidc_client_secret_file=str(secret_file))


def check_secret_file(chosen: OidcOptions, stored: OidcOptions) -> None:
    """Exits if a newly named file is unreadable. A remembered one only warns, so the bar starts."""
    path = chosen.oidc_client_secret_file
    if not path or (os.path.isfile(path) and os.access(path, os.R_OK)):
        return
    # The value is not repeated, because it may be the secret instead of its path.
    fault = "--oidc-client-secret-file must be the path of a readable file"
    if path != stored.oidc_client_secret_file:
        fail(fault, exit_code=USAGE)
    typer.echo(f"Single sign-on will fail: {fault}.", err=True)


def joining_notice(folder: Path) -> str:
    """Returns what a joining machine needs for single sign-on, or "" if that is off. Raises
    FolderError."""
    stored = read_site_settings(folder)
    if not stored.oidc.oidc_issuer:
        return ""
    settings = {"public_url": stored.public.url, **asdict(stored.oidc)}
    lines = (
        f"  export BITEBYTE_{name.upper()}={shlex.quote(value)}"
        for name, value in settings.items()
        if value
    )
    heading = (
        "This bar uses single sign-on. On the new machine, copy the secret file and first run:"
    )
    return "\n".join((heading, *lines))
