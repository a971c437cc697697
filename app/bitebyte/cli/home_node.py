"""Runs and supervises the node of a home install, for `serve` and `join`."""

import contextlib
import signal
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, InvalidStateError
from importlib.resources import files
from pathlib import Path
from typing import Final

import msgspec
import typer

from bitebyte.cli.admin_client import Refused
from bitebyte.cli.errors import FAILED, USAGE, fail
from bitebyte.cli.home_names import answer_while_leading, link_origin, name_of, site_origins
from bitebyte.cli.home_options import ListenOptions
from bitebyte.cli.roster_view import MEMBERS_PATH, parse_roster
from bitebyte.cli.server_import import import_server
from bitebyte.config import Address, ConfigProblems, NodeConfig, load_node_config
from bitebyte.demo.api_client import Unreachable, call
from bitebyte.home import systemd
from bitebyte.home.addresses import interface_of
from bitebyte.home.backups import BackupPlace, backup_options, read_backups
from bitebyte.home.certificates import read_authority, renew_certificates
from bitebyte.home.discovery import DiscoveryMessage, DiscoverySocket
from bitebyte.home.folder import (
    FolderError,
    Identity,
    Running,
    database_dir,
    write_identity,
    write_running,
)
from bitebyte.home.messages import NOT_ADDED, OPEN_AGAIN, REMOVED, WAITS
from bitebyte.home.site_certificate import SiteFiles, site_files
from bitebyte.home.site_settings import read_site_settings
lazy from bitebyte.main import run as run_node

LOOK_INTERVAL_S: Final = 0.3
"""The polling interval while the node is not ready."""
LOOK_TIMEOUT_S: Final = 2.0
KEEP_INTERVAL_S: Final = 2.0
"""The polling interval while the node is ready."""
PATIENCE_S: Final = 10.0
"""How long the node may be unready before the user is told why and peer discovery starts."""
CALL_INTERVAL_S: Final = 5.0
"""The interval between discovery broadcasts."""
RENEW_INTERVAL_S: Final = 60.0
"""The interval between certificate checks, which are cheap and must soon notice a clock change."""
PING_INTERVAL_S: Final = 5.0
"""The interval between systemd watchdog pings. The timeout is 120 s (`home/service_unit.py`)."""


def packaged_site() -> Path | None:
    """Returns the folder of the bundled site or, in a checkout, of the locally built one."""
    package = Path(str(files("bitebyte")))
    candidates = (package / "site", package.parents[1] / "web" / "dist")
    return next((folder for folder in candidates if (folder / "index.html").is_file()), None)


class HomeNode:
    """Runs a locked data folder's node in this thread and supervises it from background threads.

    `enter` is called once with the member id and peer address, to join the bar. `greet` is called
    when the node first becomes ready after each start. Both may raise HomeNodeEnds.
    """

    def __init__(
        self,
        folder: Path,
        identity: Identity,
        place: ListenOptions,
        *,
        greet: Callable[[threading.Event], None],
        enter: Callable[[int, str], None] | None = None,
    ) -> None:
        self._folder = folder
        self._identity = identity
        self._place = place
        self._greet = greet
        self._enter = enter
        self._address = place.address()
        self._is_serving = False
        self._begins_anew = False
        self._must_exit = False
        """Whether SIGTERM or SIGINT has arrived. It overrides a restart and is never cleared."""
        self._stop_request = Future[None]()
        self._found: dict[int, DiscoveryMessage] = {}
        """Discovered members whose address differs from the one in the roster."""
        self._backups: BackupPlace | None = None
        self._site: SiteFiles | None = None
        self._name: str | None = None
        self._problem: str | None = None
        self._outage: str | None = None
        """The node's latest outage notice, cleared when it is ready again."""

    def run(self) -> int:
        """Runs the node until it is stopped, fails or is removed. Returns the exit code of
        `bitebyte node`. After HomeNodeEnds, exits with that message instead. Raises FolderError."""
        import_server()
        # These handlers outlive each start of the node, so a signal during a restart is not lost.
        signals = (signal.SIGTERM, signal.SIGINT)
        previous = [signal.signal(one, self._exit_on_signal) for one in signals]
        try:
            return self._run_and_restart()
        finally:
            for one, handler in zip(signals, previous, strict=True):
                signal.signal(one, handler)

    def _exit_on_signal(self, *_: object) -> None:
        self._must_exit = True
        self._stop()

    def _run_and_restart(self) -> int:
        while True:
            self._address = self._place.address()
            config = self._configure()
            self._is_serving = self._begins_anew = False
            self._stop_request = Future[None]()
            if self._must_exit:  # A later signal completes the new request.
                return 0
            stopping = threading.Event()
            works = (self._look_after, self._find_others, self._keep_name, self._tell_systemd)
            threads = [threading.Thread(target=one, args=(stopping,), daemon=True) for one in works]
            for thread in threads:
                thread.start()
            try:
                exit_code = run_node(config, self._show_outage, stop_request=self._stop_request)
            finally:
                stopping.set()
            if self._problem is not None:
                fail(self._problem, exit_code=exit_code or FAILED)
            if exit_code or self._must_exit or not self._begins_anew:
                return exit_code
            # Wait for the old threads to release their UDP ports, which the new ones must bind.
            for thread in threads:
                thread.join(PATIENCE_S)

    def _show_outage(self, text: str) -> None:
        # A node that waits for disk space repeats its notice at every attempt.
        if text != self._outage:
            self._outage = text
            _show(text)

    def _configure(self) -> NodeConfig:
        tls = renew_certificates(self._folder, self._identity.name)
        identity, place = self._identity, self._place
        peer_address = f"{self._address}:{place.peer_port}"
        members = [f"{one.name}={one.member_id}@{one.peer_address}" for one in self._found.values()]
        if identity.member_id is not None:
            members.append(f"{identity.name}={identity.member_id}@{peer_address}")
        is_new = not identity.has_served
        self._backups = read_backups(self._folder)
        self._site = site_files(self._folder)
        self._name = name_of(self._folder, place)
        if self._site is not None and place.is_one_address:
            fail("a site certificate requires --listen 0.0.0.0:PORT", exit_code=USAGE)
        try:
            config = load_node_config(
                name=identity.name,
                cluster_id=identity.cluster_id,
                member=members,
                bootstrap=is_new and identity.member_id is not None,
                join=identity.member_id is None,
                data_dir=database_dir(self._folder),
                http_listen=str(place.listen),
                peer_listen=str(Address(host=place.peer_host, port=place.peer_port)),
                peer_advertise=peer_address,
                peer_ca_file=tls.ca,
                peer_certificate_file=tls.certificate,
                peer_key_file=tls.key,
                admin_listen=f"127.0.0.1:{place.admin_port}",
                site_dir=packaged_site(),
                site_certificate_file=None if self._site is None else self._site.certificate,
                site_key_file=None if self._site is None else self._site.key,
                site_origin=site_origins(place, self._name, is_secure=self._site is not None),
                link_origin=link_origin(place, self._name, is_secure=self._site is not None),
                insecure_cookie=self._site is None,
                require_setup_link=True,
                **read_site_settings(self._folder).for_node(),
                **backup_options(self._folder, self._backups),
            )
        except ConfigProblems as problems:
            fail(f"invalid options:\n{problems}", exit_code=USAGE)
        running = Running(
            admin_url=place.admin_url,
            address=self._address,
            peer_port=place.peer_port,
            site_url=place.url,
        )
        write_running(self._folder, running)
        if sys.stderr.isatty() and "log_format" not in config.model_fields_set:
            # `bitebyte node` does not offer this format, which relies on the outage notices.
            return config.model_copy(update={"log_format": "brief"})
        return config

    # Background threads ---------------------------------------------------------------------

    def _look_after(self, stopping: threading.Event) -> None:
        try:
            member_id = self._begin(stopping)
            if member_id is not None:
                self._keep(member_id, stopping)
        except (HomeNodeEnds, FolderError) as problem:
            self._problem = str(problem)
            self._stop()

    def _begin(self, stopping: threading.Event) -> int | None:
        """Waits for the node to start, and joins the bar if necessary. Returns the member id, or
        None if the node is stopping."""
        while (member_id := self._own_id()) is None:
            if stopping.wait(LOOK_INTERVAL_S):
                return None
        if self._enter is not None:
            self._enter(member_id, f"{self._address}:{self._place.peer_port}")
            self._enter = None
        return member_id

    def _keep(self, member_id: int, stopping: threading.Event) -> None:
        """Supervises the node until it stops. Without a quorum it may stay unready indefinitely."""
        impatient_at_s = time.monotonic() + PATIENCE_S
        renew_at_s = time.monotonic() + RENEW_INTERVAL_S
        has_served = False
        while not stopping.wait(KEEP_INTERVAL_S if self._is_serving else LOOK_INTERVAL_S):
            self._leave_if_removed()
            if self._is_elsewhere() or self._is_told_otherwise():
                self._begin_anew()
                return
            outage = self._outage  # Read before the probe, so that a newer outage is not cleared.
            self._is_serving = _status(self._place.url, "/readyz") == 200
            if self._is_serving and outage is not None:
                self._outage = None
                _show(OPEN_AGAIN)
            if self._is_serving:
                self._found.clear()  # the roster now has their addresses
            if self._is_serving and not has_served:
                has_served = True
                if not self._identity.has_served:
                    self._write(member_id=member_id, has_served=True)
                self._greet(stopping)
            if not has_served and outage is None and time.monotonic() > impatient_at_s:
                typer.echo(WAITS if self._identity.member_id else NOT_ADDED, err=True)
                impatient_at_s = float("inf")
            if time.monotonic() > renew_at_s:
                renew_at_s = time.monotonic() + RENEW_INTERVAL_S
                renew_certificates(self._folder, self._identity.name)

    def _own_id(self) -> int | None:
        """Returns this node's member id, or None until it responds.

        The node binds the site's port before the admin port. So if the admin port reports our
        identity, the site's port is ours too, and the owner's password cannot go to another
        program.
        """
        own = {"cluster_id": str(self._identity.cluster_id), "name": self._identity.name}
        if self._identity.member_id is not None:
            own["id"] = str(self._identity.member_id)
        found = identity_at(self._place.admin_url, own)
        return None if found is None else int(found["id"])

    def _leave_if_removed(self) -> None:
        said = identity_at(self._place.admin_url, {"state": "removed"})
        if said is not None and said["id"] == str(self._identity.member_id):
            self._write(has_left=True)
            raise HomeNodeEnds(REMOVED)

    def _is_elsewhere(self) -> bool:
        """Returns whether this machine's address has changed. That requires a restart, because a
        node announces its address at startup. Returns False while there is no network."""
        hosts = self._place.hosts()
        return self._place.given_address is None and bool(hosts) and self._address not in hosts

    def _is_told_otherwise(self) -> bool:
        """Returns whether the backup settings changed or a site certificate was added or removed. A
        renewed certificate needs no restart, because the node reloads it."""
        now = (read_backups(self._folder), site_files(self._folder))
        return now != (self._backups, self._site)

    def _write(self, **changes: object) -> None:
        self._identity = msgspec.structs.replace(self._identity, **changes)
        write_identity(self._folder, self._identity)

    def _find_others(self, stopping: threading.Event) -> None:
        """Replies to discovery broadcasts, and sends its own while the node is not ready."""
        while self._identity.member_id is None:
            if stopping.wait(KEEP_INTERVAL_S):
                return
        card = interface_of(self._address)
        if self._place.is_alone or card is None:
            return
        where = f"{self._address}:{self._place.peer_port}"
        own = DiscoveryMessage(self._identity.member_id, self._identity.name, where, asks=True)
        everybody = str(card.interface.network.broadcast_address)
        call_at_s = patient_until_s = time.monotonic() + PATIENCE_S
        with DiscoverySocket(
            read_authority(self._folder).key, "0.0.0.0", self._place.peer_port
        ) as finder:
            while not stopping.is_set():
                heard = finder.hear(own, timeout_s=LOOK_INTERVAL_S)
                now_s = time.monotonic()
                if self._is_serving:
                    call_at_s = patient_until_s = now_s + PATIENCE_S
                    continue
                if now_s > call_at_s:
                    call_at_s = now_s + CALL_INTERVAL_S
                    finder.call(own, everybody)
                if heard is None or now_s < patient_until_s:
                    continue
                if self._known_address(heard.member_id) not in (None, heard.peer_address):
                    self._found[heard.member_id] = heard
                    self._begin_anew()
                    return

    def _known_address(self, member_id: int) -> str | None:
        """Returns a member's peer address from the local roster, or None if it is unknown."""
        with contextlib.suppress(Unreachable, Refused):
            answer = call(self._place.admin_url, "GET", MEMBERS_PATH, timeout_s=LOOK_TIMEOUT_S)
            row = parse_roster(answer.body).member(str(member_id))
            return None if row is None else row.peer_address
        return None

    def _keep_name(self, stopping: threading.Event) -> None:
        address = self._place.network_address()
        if self._name is not None and address is not None:
            answer_while_leading(self._name, address, self._place, stopping)

    def _tell_systemd(self, stopping: threading.Event) -> None:
        """Pings the systemd watchdog while the event loop responds, even without a quorum."""
        if not systemd.is_asked():
            return
        interval_s = LOOK_INTERVAL_S
        while not stopping.wait(interval_s):
            if _status(self._place.url, "/livez") == 200:
                systemd.notify("READY=1\nWATCHDOG=1")
                interval_s = PING_INTERVAL_S

    def _begin_anew(self) -> None:
        self._begins_anew = True
        self._stop()

    def _stop(self) -> None:
        with contextlib.suppress(InvalidStateError):  # The node is already stopping.
            self._stop_request.set_result(None)


class HomeNodeEnds(Exception):
    """The node must stop. The message is shown to the user."""


def identity_at(
    admin_url: str, expected: dict[str, str], timeout_s: float = LOOK_TIMEOUT_S
) -> dict[str, str] | None:
    """Returns the identity of the node at `admin_url` if it matches `expected`, otherwise None."""
    with contextlib.suppress(Unreachable):
        said = call(admin_url, "GET", "/admin/v1/identity", timeout_s=timeout_s)
        if said.status == 200 and all(
            said.field(name) == value for name, value in expected.items()
        ):
            return {name: str(said.field(name)) for name in ("cluster_id", "id", "name", "state")}
    return None


def _show(text: str) -> None:
    with contextlib.suppress(OSError):  # stderr may be a file on the full disk
        typer.echo(text, err=True)


def _status(url: str, path: str) -> int | None:
    with contextlib.suppress(Unreachable):
        return call(url, "GET", path, timeout_s=LOOK_TIMEOUT_S).status
    return None
