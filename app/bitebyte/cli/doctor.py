"""`bitebyte doctor`: examines this machine, then prints problems and their fixes."""

import inspect
import os
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated, Final

import msgspec
import typer

from bitebyte import __version__
from bitebyte.cli.errors import FAILED, USAGE, fail
from bitebyte.cli.home_options import AdminPort, Listen, PeerPort, data_folder
from bitebyte.cli.node import node_parameters
from bitebyte.cli.site_options import choose_site_settings, trusting_home_ca_bundle
from bitebyte.cli.status import EVERYWHERE
from bitebyte.config import Address, ConfigProblems, NodeConfig, load_node_config
from bitebyte.doctor.findings import Finding, Level, problem
from bitebyte.doctor.readings import Backups
from bitebyte.home.addresses import own_addresses
from bitebyte.home.backups import backup_options, how_to_leave_the_disk, read_backups
from bitebyte.home.container import is_in_container
from bitebyte.home.default_store import is_on_disk_of
from bitebyte.home.first_start import machine_timezone
from bitebyte.home.folder import FolderError, database_dir, read_or_create_identity, read_running
from bitebyte.home.site_settings import (
    OidcOptions,
    PublicAddress,
    SiteSettings,
    read_settings_file,
    read_site_settings,
)
from bitebyte.transport import PeerTls, SiteTls
lazy from bitebyte.doctor import checks, machine, probes
lazy from bitebyte.doctor.backup_checks import judge_backups
lazy from bitebyte.doctor.backup_store import read_backup_store
lazy from bitebyte.doctor.oidc import check_provider, compare_machine
lazy from bitebyte.doctor.public_url import check_public_url
lazy from bitebyte.service.accounts.oidc_provider import OidcSettings

COLOURS: Final = {
    Level.OK: typer.colors.GREEN,
    Level.WARNING: typer.colors.YELLOW,
    Level.PROBLEM: typer.colors.RED,
}
LISTEN_DEFAULT: Final = "0.0.0.0:8080"
_OIDC_OPTIONS: Final = OidcOptions.__struct_fields__
LOOKS_MAX: Final = 16
"""The maximum number of concurrent probes of other machines."""


@dataclass(frozen=True)
class DoctorTarget:
    """The installation to examine: a home install or a node, which need not be running."""

    cluster_id: str | None
    """None if the bar has never been started."""
    folder: Path | None
    data_dir: Path | None
    site: Address
    site_scheme: str
    listens: tuple[tuple[str, Address], ...]
    """The listen addresses, each with the flag that sets it."""
    peers: tuple[tuple[str, Address], ...] = ()
    certificates: tuple[tuple[str, PeerTls | SiteTls], ...] = ()
    timezone: str | None = None
    backups: tuple[str, Path] | None = None
    """The backup location and its password file."""
    how_to_back_up: str = "Set --backup-store and --backup-password-file"
    how_to_leave_the_disk: str = "Set --backup-store to a folder on another disk, or to S3"
    public_url: str | None = None
    oidc: OidcOptions | None = None
    outbound_hosts: tuple[str, ...] = ()


def doctor(
    *,
    data: Annotated[
        Path | None,
        # With `readable`, typer would reject another user's folder without naming its owner.
        typer.Option(
            readable=False, description="Same as for `serve`.  [default: ~/.local/share/bitebyte]"
        ),
    ] = None,
    listen: Listen = LISTEN_DEFAULT,
    peer_port: PeerPort = 7080,
    admin_port: AdminPort = 9080,
    url: Annotated[
        list[str] | None,
        typer.Option(
            envvar="BITEBYTE_URL",
            description="Site URL of another machine in this bar, to compare clocks and versions. "
            "Repeatable (space-separated in the environment).",
        ),
    ] = None,
    as_json: Annotated[bool, typer.Option("--json", description="Print one JSON object.")] = False,
    **options: object,
) -> None:
    """Check this machine for problems and suggest fixes.

    Pass the same options as for `serve` or `node`. It changes nothing and is safe to run while the
    bar is open.

    Exit codes: 0 no problems; 1 problems found; 2 usage error.
    """
    try:
        target = _patient(data, listen, peer_port, admin_port, options)
        with trusting_home_ca_bundle(target.folder):
            findings = (*_examine(target, url or []), *_examine_oidc(target, url or []))
    except FolderError as error:
        findings = (problem("folder", str(error), ""),)
    except ConfigProblems as error:
        remedy = "See `bitebyte node --help` for valid options"
        findings = tuple(problem("options", line, remedy) for line in str(error).splitlines())
    is_well = all(one.level is not Level.PROBLEM for one in findings)
    if as_json:
        typer.echo(msgspec.json.encode({"is_well": is_well, "findings": findings}))
    else:
        for one in findings:
            typer.echo(_line(one))
    if not is_well:
        raise typer.Exit(FAILED)


def _patient(
    data: Path | None, listen: str, peer_port: int, admin_port: int, options: dict[str, object]
) -> DoctorTarget:
    """Describes the installation that the options select. Raises FolderError or ConfigProblems."""
    given = {name for name, value in options.items() if value is not None}
    if "BITEBYTE_NAME" in os.environ or given - {"public_url", "trusted_proxy", *_OIDC_OPTIONS}:
        return _node(load_node_config(**options))
    try:
        site = Address.parse(listen)
    except ValueError as error:
        fail(f"--listen: {error}", exit_code=USAGE)
    folder = data_folder(data)
    data_dir = database_dir(folder)
    is_new = not any(map(os.path.exists, (folder / "identity.json", data_dir / "postgres")))
    has_settings = os.path.isfile(folder / "settings.env")
    environment = {**(read_settings_file(folder) if has_settings else {}), **os.environ}
    cluster_id = None if is_new else str(read_or_create_identity(folder).cluster_id)
    if cluster_id is not None and listen == LISTEN_DEFAULT:
        site = _running_site(folder, cluster_id) or site
    flags = SiteSettings(
        PublicAddress(url=str(options.get("public_url") or "")),
        OidcOptions(**{name: str(options.get(name) or "") for name in _OIDC_OPTIONS}),
    )
    known = SiteSettings() if is_new else read_site_settings(folder)
    chosen = choose_site_settings(known, flags, environment)
    return DoctorTarget(
        public_url=chosen.public.url,
        oidc=chosen.oidc,
        cluster_id=cluster_id,
        folder=folder,
        data_dir=data_dir,
        site=site,
        site_scheme="http",
        listens=(
            ("--listen", site),
            ("--peer-port", Address(host="127.0.0.1", port=peer_port)),
            ("--admin-port", Address(host="127.0.0.1", port=admin_port)),
        ),
        timezone=machine_timezone() if is_new else None,
        backups=None if is_new else _backups_at_home(folder),
        how_to_back_up="Start the bar once with `bitebyte serve --backups`",
        how_to_leave_the_disk=how_to_leave_the_disk(folder),
    )


def _running_site(folder: Path, cluster_id: str) -> Address | None:
    """Returns where the folder's bar listens, if it is running with other options than ours."""
    try:
        url = read_running(folder).site_url
    except FolderError:
        return None
    site = Address.parse(url.removeprefix("http://"))
    if site.port == Address.parse(LISTEN_DEFAULT).port and site.is_loopback:
        return None
    if probes.ask_own(url, cluster_id) is None:
        return None
    return Address(host="0.0.0.0", port=site.port) if site.host == "127.0.0.1" else site


def _backups_at_home(folder: Path) -> tuple[str, Path] | None:
    options = backup_options(folder, read_backups(folder))
    if not options:
        return None
    return str(options["backup_store"]), Path(str(options["backup_password_file"]))


def _node(config: NodeConfig) -> DoctorTarget:
    store, password_file = config.backup_store, config.backup_password_file
    listens = {
        "--http-listen": config.http_listen,
        "--peer-listen": config.peer_listen,
        "--admin-listen": config.admin_listen,
        "--metrics-listen": config.metrics_listen,
    }
    return DoctorTarget(
        public_url=config.public_url,
        oidc=OidcOptions(**{name: str(getattr(config, name) or "") for name in _OIDC_OPTIONS}),
        outbound_hosts=config.outbound_host,
        cluster_id=str(config.cluster_id),
        folder=config.data_dir,
        data_dir=config.data_dir,
        site=config.http_listen,
        site_scheme=config.site_url.partition(":")[0],
        listens=tuple((flag, address) for flag, address in listens.items() if address is not None),
        peers=tuple((one.name, one.address) for one in config.member if one.name != config.name),
        certificates=tuple(_certificates(config)),
        backups=None if store is None or password_file is None else (store, password_file),
    )


def _certificates(config: NodeConfig) -> Iterator[tuple[str, PeerTls | SiteTls]]:
    peer = (config.peer_ca_file, config.peer_certificate_file, config.peer_key_file)
    admin = (config.admin_ca_file, config.admin_certificate_file, config.admin_key_file)
    for name, (ca, certificate, key) in (("peer", peer), ("admin", admin)):
        if ca is not None and certificate is not None and key is not None:
            yield name, PeerTls(ca, certificate, key)
    if config.site_certificate_file is not None and config.site_key_file is not None:
        yield "site", SiteTls(config.site_certificate_file, config.site_key_file)


def _examine(patient: DoctorTarget, urls: list[str]) -> Iterator[Finding]:
    """Yields the findings in the order in which a user would troubleshoot."""
    own = None
    if patient.cluster_id is not None:
        own = probes.ask_own(_urls(patient, local=True)[0], patient.cluster_id)
    yield from _examine_machine(patient, is_running=own is not None)
    if own is not None:
        yield from checks.judge_running_bar(own, __version__)
    else:
        for flag, address in patient.listens:
            yield checks.judge_port(
                flag, str(address), machine.try_port(address.host, address.port)
            )
    if backups := _backups(patient, None if own is None else own.state.index):
        yield judge_backups(backups, is_running=own is not None)
    for name, files in patient.certificates:
        yield probes.check_certificate(name, files)
    with ThreadPoolExecutor(LOOKS_MAX) as pool:
        peers = [
            pool.submit(probes.check_peer, name, at.host, at.port) for name, at in patient.peers
        ]
        others = [pool.submit(probes.check_other, url, own) for url in urls]
    yield from (peer.result() for peer in peers)
    yield from (finding for other in others for finding in other.result())
    if own is not None and patient.public_url is not None:
        yield from check_public_url(patient.public_url, own.cluster_id)
    yield checks.judge_phones(_phone_urls(patient), machine.read_wsl_networking())


def _examine_machine(patient: DoctorTarget, *, is_running: bool) -> Iterator[Finding]:
    if patient.folder is not None:
        yield from checks.judge_volume(machine.read_volume(patient.folder))
    if patient.data_dir is not None:
        yield checks.judge_database(machine.read_database(patient.data_dir))
    if (memory := machine.read_memory()) is not None:
        yield checks.judge_memory(*memory, is_running=is_running)
    if (is_kept := machine.is_clock_kept()) is not None:
        yield checks.judge_clock(is_kept=is_kept)
    if patient.timezone is not None:
        yield checks.judge_timezone(patient.timezone)


def _examine_oidc(patient: DoctorTarget, urls: list[str]) -> tuple[Finding, ...]:
    oidc = patient.oidc or OidcOptions()
    if not (oidc.oidc_issuer or urls):
        return ()
    settings = None
    if oidc.oidc_issuer and patient.public_url is not None:
        settings = OidcSettings(
            issuer=oidc.oidc_issuer,
            client_id=oidc.oidc_client_id or "",
            client_secret_file=Path(oidc.oidc_client_secret_file or ""),
            public_url=patient.public_url,
            outbound_hosts=patient.outbound_hosts,
        )
    with ThreadPoolExecutor(LOOKS_MAX) as pool:
        compared = [pool.submit(compare_machine, url, settings) for url in urls]
        own = check_provider(settings) if settings else ()
    return (*own, *(finding for machine in compared for finding in machine.result()))


def _backups(patient: DoctorTarget, applied_index: int | None) -> Backups | None:
    if patient.cluster_id is None:
        return None
    if patient.backups is None:
        return Backups(None, patient.how_to_back_up)
    found = read_backup_store(*patient.backups, int(patient.cluster_id), applied_index)
    if patient.folder is not None and is_on_disk_of(patient.backups[0], patient.folder):
        return replace(found, how_to_leave_the_disk=patient.how_to_leave_the_disk)
    return found


def _phone_urls(patient: DoctorTarget) -> tuple[str, ...]:
    if patient.public_url is not None:
        return (patient.public_url,)
    if is_in_container():  # Phones reach it through its host, whose address it cannot know.
        return ("this computer's network address with the published port",)
    return _urls(patient, local=False)


def _urls(patient: DoctorTarget, *, local: bool) -> tuple[str, ...]:
    """Returns the site's URLs as seen from this machine (`local`) or from others."""
    site = patient.site
    hosts: tuple[str, ...] = (site.host,)
    if site.host in EVERYWHERE:
        hosts = (EVERYWHERE[site.host],) if local else own_addresses()
    elif not local and site.is_loopback:
        hosts = ()
    return tuple(f"{patient.site_scheme}://{Address(host=one, port=site.port)}" for one in hosts)


def _line(finding: Finding) -> str:
    level = typer.style(f"{finding.level:<8}", fg=COLOURS[finding.level])
    remedy = f". {finding.remedy}" if finding.remedy else ""
    return f"{level} {finding.about}: {finding.text}{remedy}"


_OWN: Final = tuple(
    one for one in inspect.signature(doctor).parameters.values() if one.kind is one.KEYWORD_ONLY
)
doctor.__signature__ = inspect.Signature([*_OWN, *node_parameters(is_hidden=True)])  # pyright: ignore[reportFunctionMemberAccess]  typer reads it
