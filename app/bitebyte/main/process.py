"""The node process: runs a member until the process is told to stop or the member fails.

One process may run several members in turn. A new one reuses the database and sockets after a
bootstrap, or when the old one was removed before it started and the node rejoins. After corruption
it gets a new database, and after PostgreSQL fails, the restarted server. A new member shares no
memory with the last: as after a crash, it reads its state from disk.
"""

import asyncio
import contextlib
import enum
import gc
import signal
import socket
import sys
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, Final

import structlog
import uvloop

from bitebyte import __version__
from bitebyte.api.admin.administration import administration_router
from bitebyte.api.admin.app import create_admin_app
from bitebyte.api.admin.backups import backups_router
from bitebyte.api.admin.certificates import certificates_router
from bitebyte.api.admin.clock import clock_router
from bitebyte.api.admin.generated_keys import generated_keys_router
from bitebyte.api.admin.listener import serving_admin
from bitebyte.api.admin.password_resets import password_resets_router
from bitebyte.api.admin.state import Diagnosis
from bitebyte.api.health import DATABASE_LOST
from bitebyte.api.metrics_page import MetricsPage
from bitebyte.backup.requests import BackupRequests
from bitebyte.config import NodeConfig
from bitebyte.home.folder import database_dir
from bitebyte.main.allocator import keep_heap_trimmed, return_large_blocks
from bitebyte.main.background import in_background
from bitebyte.main.backup_job import BackupPlan
from bitebyte.main.backup_scheduler import keeping_backups
from bitebyte.main.bootstrap import BootstrapCoordinator
from bitebyte.main.bootstrap_from_backup import begin_with_backup, resume_restore
from bitebyte.main.bootstrap_from_survivor import leave_lost_cluster
from bitebyte.main.certificates import LOOK_EVERY_S, Certificates
from bitebyte.main.database_probe import wait_until_restart_is_due
from bitebyte.main.database_restarts import DatabaseRestarts
from bitebyte.main.database_watch import watching_database
from bitebyte.main.fence import unfenced
from bitebyte.main.leader_endpoint import Keeping, NotOnKubernetes, leader_endpoints
from bitebyte.main.listeners import (
    CurrentApp,
    HttpServer,
    Middleware,
    listen,
    without_member,
)
from bitebyte.main.member import OpenMember, database_server, open_member
from bitebyte.main.passive_listener import wait_for_any
from bitebyte.main.repair import Repair
from bitebyte.main.runtime_watch import watching_runtime
from bitebyte.main.scrape_collectors import ScrapeCollector
from bitebyte.main.termination_message import write_termination_message
from bitebyte.main.tracing import Tracing, open_tracing
from bitebyte.main.volume_watch import VolumeWatch
from bitebyte.repository.availability import is_server_lost
from bitebyte.repository.database import Database
from bitebyte.repository.errors import DatabaseUnavailable, RepositoryError
from bitebyte.repository.maintenance.restore_report import RestoreReport, read_restore_report
from bitebyte.repository.maintenance.restoring import is_restore_unfinished
from bitebyte.repository.maintenance.scrubbing import damage_in
from bitebyte.repository.retirement import Contact
from bitebyte.service.kernel.clock import Clock
from bitebyte.telemetry.logs import LogLines, configure_logging
from bitebyte.telemetry.metrics import Metrics
from bitebyte.telemetry.tracing import trace_labels
from bitebyte.transport import ReloadingTls, TlsConfigError

EXIT_STOPPED: Final = 0
EXIT_BAD_CONFIG: Final = 2
EXIT_DATABASE_REFUSES: Final = 3
EXIT_FAILED: Final = 4
EXIT_REMOVED: Final = 5

SWITCH_INTERVAL_S: Final = 0.0002
"""While a thread computes, the event loop waits this long for the GIL after each system call."""

GC_THRESHOLDS: Final = (50_000, 20, 100)
"""With the defaults, garbage collection took a fifth of the time and paused for 75 to 90 ms under
load. So objects from startup are frozen, and young ones are collected in larger batches."""

DATABASE_WAIT_S_MAX: Final = 60.0
"""How long to wait for a server that is starting or recovering from a crash. The process then
exits, which makes the problem visible to its supervisor."""

DATABASE_POLL_S: Final = 0.2

ROOM_WAIT_S: Final = 5.0
"""The pause between start attempts on a full volume. A supervisor would back off or give up."""

NOTE_AGAIN_S: Final = 1.0
"""The pause between attempts to record that the member was removed."""

log = structlog.get_logger()

Notify = Callable[[str], None]
"""Shows a message to a user who does not read logs, when an outage begins or ends the process."""


def _notify_nobody(text: str) -> None:
    del text


class StopReason(enum.Enum):
    """The reason why a member stopped."""

    TOLD = "the process was told to stop"
    FAILED = "the member failed"
    DAMAGED = "its database is damaged, and the others can do without it"
    DATABASE_REFUSES = "its embedded PostgreSQL refuses connections, and is restarted"
    FOUNDS = "it becomes the first of a new cluster"
    REMOVED = "the process was told to stop, and its member had been removed from the cluster"
    JOINS_ANEW = "it was removed before it started, and a new member takes its place"

    @property
    def has_next(self) -> bool:
        """Whether another member follows in this process."""
        return self in (StopReason.FOUNDS, StopReason.JOINS_ANEW)


EXIT_CODES: Final = {
    StopReason.TOLD: EXIT_STOPPED,
    StopReason.FAILED: EXIT_FAILED,
    StopReason.REMOVED: EXIT_REMOVED,
}


class NodeProcess:
    """Runs successive members with one configuration, until `stop` is set."""

    def __init__(
        self,
        config: NodeConfig,
        stop: asyncio.Event,
        *,
        lines: LogLines | None = None,
        tracing: Tracing | None = None,
        certificates_every_s: float = LOOK_EVERY_S,
        notify: Notify = _notify_nobody,
        clock: Clock | None = None,
        middleware: Middleware | None = None,
    ) -> None:
        self._middleware = middleware
        self._clock = clock
        self._config = config
        self._stop = stop
        self._tracer = None if tracing is None else tracing.tracer
        self._certificates_every_s = certificates_every_s
        self._founding = BootstrapCoordinator()
        self._admin_app = CurrentApp()
        self._metrics = Metrics(exemplar=None if tracing is None else trace_labels)
        self._volume = VolumeWatch(config.volume, self._metrics.database)
        self._repair = Repair(config, stop)
        self._notify = notify
        self._restarts = DatabaseRestarts(config.data_dir)
        self._has_served = False
        self._damage: str | None = None
        self._member_failure: BaseException | None = None
        self._readings = ScrapeCollector(self._metrics, lines or LogLines(config.name), tracing)

    async def run(self) -> int:
        """Runs until told to stop or a member fails, and returns the exit code. Raises the errors
        of `open_member`, NotOnKubernetes, or OSError if an address is in use."""
        config = self._config
        async with contextlib.AsyncExitStack() as stack:
            http = stack.enter_context(listen(config.http_listen))
            # Start this first, so that metrics are available while the node waits for the rest.
            if (at := config.metrics_listen) is not None:
                page = MetricsPage(self._metrics, self._readings.refresh)
                await stack.enter_async_context(
                    serving_admin(
                        page, host=at.host, port=at.port, tls=None, event="metrics.started"
                    )
                )
                await stack.enter_async_context(watching_runtime(self._metrics.runtime))
            stack.callback(asyncio.create_task(keep_heap_trimmed()).cancel)
            await stack.enter_async_context(in_background(self._volume.run()))
            await stack.enter_async_context(unfenced(config, http, self._stop))
            certificates = Certificates(config)
            self._readings.watch_certificates(certificates)
            reloading = certificates.keep_reloading(self._certificates_every_s)
            await stack.enter_async_context(in_background(reloading))
            keeping = await stack.enter_async_context(leader_endpoints(config))
            ending = await self._outlast_volume(http, certificates, keeping)
        exit_code = EXIT_CODES[ending]
        log.info("node.stopped", exit_code=exit_code)
        return exit_code

    async def _outlast_volume(
        self, http: socket.socket, certificates: Certificates, keeping: Keeping
    ) -> StopReason:
        """Runs members, starting over after corruption, a full volume or a server failure."""
        while not self._stop.is_set():
            self._damage = self._member_failure = failure = ending = None
            try:
                ending = await self._run_members(http, certificates, keeping)
                if ending not in (
                    StopReason.FAILED,
                    StopReason.DAMAGED,
                    StopReason.DATABASE_REFUSES,
                ):
                    return ending
            except Exception as error:  # noqa: BLE001  raised below, unless there is a remedy
                self._damage, failure = self._damage or damage_in(error), error
            self._admin_app.hide()
            causes = [one for one in (self._member_failure, failure) if one is not None]
            is_lost = self._damage is None and all(map(is_server_lost, causes))
            if ending is StopReason.DATABASE_REFUSES:
                self._prepare_restart("it refuses connections")
            elif self._damage is not None and self._repair.is_possible:
                log.critical("node.stopped_by_damage", reason=self._damage)
                self._notify(
                    "This machine's database is damaged. It is replaced with a copy from the other "
                    "machines, if they are running."
                )
                async with without_member(http, "its database is damaged"):
                    await self._repair.set_aside(self._damage, certificates.peer)
            elif await self._volume.has_been_full():
                log.error("node.waits_for_room", reason=str(failure or StopReason.FAILED.value))
                self._notify(
                    "The disk is full, so this machine takes no orders. Free some space, and it "
                    "continues by itself."
                )
                async with without_member(http, "its volume is full"):
                    await wait_for_any(self._stop, timeout_s=ROOM_WAIT_S)
            # A wait for an external server that has timed out is not repeated.
            elif is_lost and (self._member_failure or self._config.data_dir):
                self._prepare_restart(str(causes[0]))
            elif failure is not None:
                raise failure
            else:
                self._notify(
                    f"This machine stopped taking orders: {self._member_failure}. Run "
                    "`bitebyte doctor`, then start it again."
                )
                return StopReason.FAILED
        return StopReason.TOLD

    def _prepare_restart(self, reason: str) -> None:
        """Raises RepositoryError if the node must exit instead of starting over."""
        self._restarts.count()
        self._metrics.database.up.set(0)
        if self._config.data_dir is None:
            return  # its own supervisor restarts an external server
        log.warning("database.restarting", reason=reason)
        self._notify("The database stopped working and is restarting. Confirmed orders are kept.")

    async def _run_members(
        self, http: socket.socket, certificates: Certificates, keeping: Keeping
    ) -> StopReason:
        """Runs successive members on one database server. Returns why the last one stopped."""
        config = self._config
        if self._has_served:
            # A server that comes back empty has lost the bar, and must not start an empty one.
            config = config.model_copy(update={"bootstrap": False})
        async with contextlib.AsyncExitStack() as stack:
            dsn = await stack.enter_async_context(database_server(config))
            try:
                if not await self._reach_database(dsn, http):
                    return StopReason.TOLD
            finally:
                self._repair.note_server(dsn)
            if await is_restore_unfinished(dsn):
                async with without_member(http, "a backup is being restored"):
                    await resume_restore(config, dsn)
            catching_up = without_member(http, "it is catching up from the backups")
            await leave_lost_cluster(config, dsn, certificates.peer, catching_up)
            if (at := config.admin_listen) is not None:
                await stack.enter_async_context(
                    serving_admin(
                        self._admin_app, host=at.host, port=at.port, tls=certificates.admin
                    )
                )
            stack.callback(self._founding.end)
            ending: StopReason | None = None
            while ending is None or ending.has_next:
                founds = ending is StopReason.FOUNDS
                if founds and config.restore_backup is not None:
                    async with without_member(http, "a backup is being restored"):
                        await begin_with_backup(config, dsn)
                opened = open_member(
                    config,
                    dsn=dsn,
                    founds=founds,
                    tracer=self._tracer,
                    metrics=self._metrics,
                    certificates=certificates,
                    clock=self._clock,
                )
                async with (
                    opened as member,
                    self._volume.telling(member),
                    self._watching_database(dsn, member),
                    keeping_backups(
                        _backup_plan(config, member),
                        dsn,
                        member.node,
                        self._metrics.backups,
                        member.app.services.backups,
                    ) as backups,
                ):
                    self._has_served = True
                    self._readings.watch(member)
                    restore = await read_restore_report(dsn) if config.restore_backup else None
                    self._answer_operators(member, backups, certificates, restore)
                    ending = await self._serve(member, dsn, http, certificates.site, keeping)
                    self._readings.watch(None)
                    if ending is StopReason.FAILED:
                        self._member_failure = member.node.failed.result()
                        self._damage = damage_in(self._member_failure)
                    if ending is StopReason.TOLD and member.node.status().is_removed:
                        ending = StopReason.REMOVED
        return ending

    def _watching_database(
        self, dsn: str, member: OpenMember
    ) -> contextlib.AbstractAsyncContextManager[None]:
        if self._config.metrics_listen is None:  # Nobody could read the results.
            return contextlib.nullcontext()
        return watching_database(dsn, member, self._metrics)

    async def _reach_database(self, dsn: str, http: socket.socket) -> bool:
        """Waits for the server to accept connections. Returns False if told to stop meanwhile.
        Raises DatabaseUnavailable on a timeout or corruption."""
        loop = asyncio.get_running_loop()
        until_s = loop.time() + DATABASE_WAIT_S_MAX
        is_told = False
        async with contextlib.AsyncExitStack() as stack:
            while not self._stop.is_set():
                try:
                    await Database.reach(dsn)
                except DatabaseUnavailable as error:
                    self._metrics.database.up.set(0)
                    if loop.time() >= until_s or damage_in(error):
                        raise
                    if not is_told:
                        is_told = True
                        log.warning("node.waits_for_database", reason=str(error))
                        # At the first start, a startup probe must not pass before the migrations.
                        if self._has_served:
                            await stack.enter_async_context(without_member(http, DATABASE_LOST))
                else:
                    self._metrics.database.up.set(1)
                    return True
                await wait_for_any(self._stop, timeout_s=DATABASE_POLL_S)
        return False

    async def _serve(
        self,
        member: OpenMember,
        dsn: str,
        http: socket.socket,
        tls: ReloadingTls | None,
        keeping: Keeping,
    ) -> StopReason:
        """Serves HTTP until the member has to stop, drains its connections and returns why."""
        _settle_memory()
        sys.setswitchinterval(SWITCH_INTERVAL_S)
        server = HttpServer(member.app, tls, self._middleware)
        # Pass a duplicate: uvicorn closes its sockets, and the next member needs this one.
        serving = asyncio.create_task(server.serve(sockets=[http.dup()]))
        log.info("node.started", http=self._config.site_url, version=__version__)
        try:
            async with keeping(member.node):
                ending = await self._wait_for_end(member, dsn)
                await self._withdraw(member, ending)
            # Keep the socket open unless stopping, since another member may follow a failure.
            await server.last_call(http if ending is StopReason.TOLD else None)
        finally:
            server.should_exit = True
            member.app.close_streams()
            await serving
        return ending

    def _answer_operators(
        self,
        member: OpenMember,
        backups: BackupRequests | None,
        certificates: Certificates,
        restore: RestoreReport | None,
    ) -> None:
        assert member.log_clock is not None, "open_member makes it"
        self._admin_app.show(
            create_admin_app(
                member.node,
                member.database.log,
                is_tls=self._config.admin_ca_file is not None,
                found=self._founding.found,
                diagnose=lambda: Diagnosis(
                    setup_problem=member.setup.problem if member.setup else "",
                    settings_problem=member.managed.problem if member.managed else "",
                    oidc_problem=member.oidc_check.problem if member.oidc_check else None,
                    encryption=member.key_check.report() if member.key_check else None,
                    restore=restore,
                ),
                of_process=[
                    administration_router(member.app.services),
                    backups_router(backups),
                    certificates_router(certificates.by_name),
                    clock_router(member.log_clock),
                    generated_keys_router(member.keyring),
                    password_resets_router(member.app.services, self._config.browser_origin),
                ],
            )
        )
        self._founding.present(member.node)

    async def _withdraw(self, member: OpenMember, ending: StopReason) -> None:
        """Hands over leadership, then keeps serving for the shutdown delay so that load balancers
        can react. This avoids both an election and refused requests."""
        if ending.has_next:
            self._admin_app.hide()
            return
        loop = asyncio.get_running_loop()
        until_s = loop.time() + self._config.shutdown_delay_s
        member.node.leave()
        await member.node.hand_over()
        if ending is StopReason.TOLD and loop.time() < until_s:
            log.info("node.withdraws", shutdown_delay_s=self._config.shutdown_delay_s)
            await asyncio.wait({member.node.failed}, timeout=until_s - loop.time())

    async def _wait_for_end(self, member: OpenMember, dsn: str) -> StopReason:
        loop = asyncio.get_running_loop()
        told = loop.create_task(self._stop.wait())
        founds = loop.create_task(self._founding.given.wait())
        joins_anew = loop.create_task(self._is_to_join_anew(member))
        noting = loop.create_task(_note_contacts(member))
        damaged = loop.create_task(self._repair.wait_until_due(member.node))
        is_embedded = self._config.data_dir is not None
        refused = loop.create_task(
            wait_until_restart_is_due(member.node, dsn, is_embedded=is_embedded)
        )
        tasks: list[asyncio.Task[Any]] = [told, founds, joins_anew, noting, damaged, refused]
        try:
            await asyncio.wait(
                {told, founds, joins_anew, damaged, refused, member.node.failed},
                return_when=asyncio.FIRST_COMPLETED,
            )
        finally:
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
        if member.node.failed.done():
            return StopReason.FAILED
        if self._stop.is_set():
            return StopReason.TOLD
        if not damaged.cancelled():
            self._damage = damaged.result()
            return StopReason.DAMAGED
        if not refused.cancelled():
            refused.result()
            return StopReason.DATABASE_REFUSES
        return StopReason.FOUNDS if self._founding.given.is_set() else StopReason.JOINS_ANEW

    async def _is_to_join_anew(self, member: OpenMember) -> None:
        """Returns if the member was removed before this process saw a leader, and should rejoin. A
        member removed while running stays up and reports its removal until the process restarts,
        because the administrator may be about to decommission the node."""
        node = member.node
        await node.keeper.removed.wait()
        node.leave()
        await _note_retired(member)
        if node.has_had_leader or not self._config.join:
            await asyncio.Event().wait()


async def _note_contacts(member: OpenMember) -> None:
    """Records the peers that connect, which are all that a member without a configuration knows."""
    while True:
        contact = Contact(*await member.node.keeper.greeters.get())
        try:
            await member.database.note_contact(contact)
        except DatabaseUnavailable as error:
            log.warning("node.contact_not_noted", reason=str(error))


async def _note_retired(member: OpenMember) -> None:
    while True:
        try:
            await member.database.note_retired(member.node.identity.member_id)
        except DatabaseUnavailable as error:
            # A lasting outage also fails the log writer and stops the member; otherwise retry.
            log.warning("node.removal_not_noted", reason=str(error))
            await asyncio.sleep(NOTE_AGAIN_S)
        else:
            return


def _backup_plan(config: NodeConfig, member: OpenMember) -> BackupPlan | None:
    if config.backup_store is None or config.backup_password_file is None:
        return None  # validation ensures that both or neither are set
    home = config.backup_password_file.parent
    return BackupPlan(
        config.backup_store,
        config.backup_password_file,
        config.backup_hour,
        config.backup_days,
        keys=lambda: member.keyring.keys,
        local_name=config.local_name,
        data_dir=config.data_dir,
        home=home if config.data_dir == database_dir(home) else None,
    )


def _settle_memory() -> None:
    return_large_blocks()
    gc.unfreeze()  # allow the previous member's objects to be collected
    gc.collect()
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)


async def serve(
    config: NodeConfig,
    lines: LogLines,
    tracing: Tracing | None,
    notify: Notify = _notify_nobody,
    clock: Clock | None = None,
    stop_request: Future[None] | None = None,
    *,
    middleware: Middleware | None = None,
) -> int:
    """Runs the member until SIGTERM, SIGINT or a failure; returns the exit code.

    A caller that passes `stop_request` handles the signals itself, and completes that future from
    any thread to stop the member.
    """
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()

    def stop_from_any_thread(_: object) -> None:
        with contextlib.suppress(RuntimeError):  # The loop is closed, so the member has stopped.
            loop.call_soon_threadsafe(stop.set)

    if stop_request is None:
        for sign in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(sign, stop.set)
    else:
        stop_request.add_done_callback(stop_from_any_thread)
    try:
        process = NodeProcess(
            config,
            stop,
            lines=lines,
            tracing=tracing,
            notify=notify,
            clock=clock,
            middleware=middleware,
        )
        return await process.run()
    except NotOnKubernetes as error:
        log.error("node.refused", reason=str(error), kind=type(error).__name__)
        write_termination_message(str(error))
        return EXIT_BAD_CONFIG
    except (RepositoryError, TlsConfigError) as error:
        log.error("node.refused", reason=str(error), kind=type(error).__name__)
        write_termination_message(str(error))
        notify(f"This machine cannot run the bar: {error}.")
        return EXIT_DATABASE_REFUSES
    except OSError as error:
        log.error(
            "node.address_taken",
            reason=str(error),
            http_listen=str(config.http_listen),
            peer_listen=str(config.peer_listen),
            admin_listen=str(config.admin_listen),
            metrics_listen=str(config.metrics_listen),
        )
        notify(f"This machine cannot run the bar: {error}. Run `bitebyte doctor` for the fix.")
        return EXIT_BAD_CONFIG


def run(
    config: NodeConfig,
    notify: Notify = _notify_nobody,
    clock: Clock | None = None,
    stop_request: Future[None] | None = None,
    *,
    middleware: Middleware | None = None,
) -> int:
    """Runs the member in this process; returns the exit code."""
    lines = configure_logging(log_format=config.log_format, member=config.name)
    with (
        open_tracing(config) as tracing,
        asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner,
    ):
        return runner.run(
            serve(config, lines, tracing, notify, clock, stop_request, middleware=middleware)
        )
