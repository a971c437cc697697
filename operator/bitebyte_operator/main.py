"""Assembles the operator and runs it while it holds the Lease."""

import argparse
import asyncio
import contextlib
import os
import random
import signal
import sys
import time
from collections.abc import Callable, Generator
from typing import Final

import structlog

from bitebyte_operator import __version__
from bitebyte_operator.backups.runner import BackupRunner
from bitebyte_operator.connection.info import NoConnection
from bitebyte_operator.connection.loader import ConnectionLoader
from bitebyte_operator.connection.login import Login
from bitebyte_operator.controller import Context, Controller
from bitebyte_operator.crd_check import CrdCheck
from bitebyte_operator.events import EventPoster
from bitebyte_operator.health import Health, serving_health
from bitebyte_operator.kube import Kube
from bitebyte_operator.lease import Lease, LeaseLost
from bitebyte_operator.logs import configure_logs
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.namespace_access import NamespaceAccess
from bitebyte_operator.resources.owned import OperatorEnvironment
from bitebyte_operator.settings import Settings, SettingsProblems, read_settings
from bitebyte_operator.tracing import Tracer, note_call
from bitebyte_operator.watches import watch

log = structlog.get_logger()

SILENCE_S_MAX: Final = 30.0
"""The operator reports itself not ready after this long without an API server response."""

FAILED: Final = 1
USAGE: Final = 2


def run() -> None:
    """Runs the operator. Exits with 0 when told to stop, 1 after a failure or the loss of the Lease
    (expecting a restart), and 2 for invalid settings."""
    parser = argparse.ArgumentParser(
        prog="bitebyte-operator",
        description="The BiteByte operator for Kubernetes. Environment variables configure it.",
    )
    parser.add_argument("--version", action="version", version=f"%(prog)s {__version__}")
    parser.parse_known_args()  # Released versions ignore other arguments.
    try:
        settings = read_settings(os.environ)
    except SettingsProblems as error:
        print(error, file=sys.stderr)
        sys.exit(USAGE)
    configure_logs(settings.log_format, settings.log_level, operator=settings.pod_name)
    try:
        with _tracing(settings) as tracer:
            # The runner is not closed, because closing would wait for all tasks.
            code = asyncio.Runner().run(serve(settings, tracer))
    except NoConnection as error:
        log.error("operator.failed", reason=str(error))
        code = FAILED
    # Exit immediately: any task that is still running is no longer allowed to act.
    sys.stderr.flush()
    os._exit(code)


@contextlib.contextmanager
def _tracing(settings: Settings) -> Generator[Tracer]:
    if not settings.is_tracing:
        yield Tracer()
        return
    # Imported lazily, because the SDK costs startup time and memory.
    from bitebyte_operator.trace_export import exporting

    resource = {
        "service.name": "bitebyte-operator",
        "service.namespace": settings.namespace,
        "service.instance.id": settings.pod_name,
        "service.version": __version__,
    }
    with exporting(settings.otlp_endpoint, resource) as export:
        yield Tracer(export)


async def serve(settings: Settings, tracer: Tracer) -> int:
    """Runs until a signal arrives or the Lease is lost, and returns the exit code. Raises
    NoConnection if the API server's address or credential is missing."""
    login = Login(ConnectionLoader(os.environ).find)
    await login.current()
    stop = asyncio.Event()
    _stop_on_signals(stop)
    metrics = Metrics()

    def count_call(verb: str, resource: str, outcome: str, duration_s: float) -> None:
        metrics.count_call(verb, outcome, duration_s)
        note_call(f"{verb} {resource}", outcome, duration_s)

    kube = Kube(login, count_call)
    # A separate connection pool, so that Lease renewals never queue behind other requests.
    lease_kube = Kube(login, count_call)
    lease = Lease(
        lease_kube,
        namespace=settings.namespace,
        name=settings.lease_name,
        holder=settings.holder,
        now_s=time.time,
        monotonic=time.monotonic,
    )
    context = _context(settings, kube, metrics, tracer, may_act=lambda: lease.is_held)
    controller = Controller(context)
    backups = BackupRunner(kube, context.events, context.utc_now, context.environment)
    crd = CrdCheck(kube, settings.watch_namespaces)
    access = NamespaceAccess(kube, settings.watch_namespaces, metrics)
    health = Health(
        why_not_alive=lambda: controller.liveness_error,
        why_not_ready=lambda: access.problem or crd.problem or _readiness_error(lease),
    )
    try:
        async with serving_health(
            health, metrics, host=settings.http_host, port=settings.http_port
        ):
            log.info("operator.started", holder=settings.holder)
            return await _lead(login, controller, backups, crd, access, lease, metrics, stop)
    finally:
        await lease_kube.close()
        await kube.close()
        await login.close()


async def _lead(
    login: Login,
    controller: Controller,
    backups: BackupRunner,
    crd: CrdCheck,
    access: NamespaceAccess,
    lease: Lease,
    metrics: Metrics,
    stop: asyncio.Event,
) -> int:
    stopping = asyncio.create_task(stop.wait())
    acquiring = asyncio.create_task(_acquire(lease, crd, access))
    await asyncio.wait((stopping, acquiring), return_when=asyncio.FIRST_COMPLETED)
    if not acquiring.done():
        await _cancel(acquiring)
        return 0
    acquiring.result()
    metrics.record_leadership(is_leader=True)
    keeping = asyncio.create_task(lease.keep())
    backing_up = asyncio.create_task(backups.run(access.configured))

    async def watch_allowed_namespaces() -> None:
        # Chosen only now, because a standby may have waited for months.
        await watch(login, controller, metrics, await access.choose(), stop, crd.note_watch_event)

    watching = asyncio.create_task(watch_allowed_namespaces())
    guards = (asyncio.create_task(crd.guard()), asyncio.create_task(access.guard()))
    await asyncio.wait((stopping, keeping, watching, *guards), return_when=asyncio.FIRST_COMPLETED)
    ended = next((guard for guard in guards if guard.done()), watching)
    for guard in guards:
        guard.cancel()
    metrics.record_leadership(is_leader=False)
    await _cancel(backing_up)
    if keeping.done():
        with contextlib.suppress(LeaseLost):
            keeping.result()
        log.error("operator.lease_lost", reason=str(keeping.exception()))
        return FAILED
    is_stop_requested = stop.is_set() or (ended.done() and ended.exception() is None)
    if not is_stop_requested:
        log.error("operator.watches_failed", reason=str(ended.exception()))
    stop.set()
    await controller.stop()
    await _cancel(keeping)
    await lease.release()
    log.info("operator.stopped")
    return 0 if is_stop_requested else FAILED


async def _acquire(lease: Lease, crd: CrdCheck, access: NamespaceAccess) -> None:
    """Waits for a namespace and the CRD first, so that an operator that cannot work does not hold
    the Lease."""
    await access.wait_for_any()
    await crd.wait_until_served()
    await lease.acquire()


def _context(
    settings: Settings,
    kube: Kube,
    metrics: Metrics,
    tracer: Tracer,
    *,
    may_act: Callable[[], bool],
) -> Context:
    return Context(
        kube=kube,
        events=EventPoster(kube, instance=settings.pod_name, now_s=time.time),
        metrics=metrics,
        tracer=tracer,
        environment=OperatorEnvironment(
            operator_namespace=settings.namespace,
            operator_name=settings.lease_name,
            watched_namespaces=settings.watch_namespaces,
            api_server_ports=settings.api_server_ports,
            metrics_from=settings.metrics_from,
            is_ipv6=settings.is_ipv6,
            may_read_nodes=settings.read_nodes,
        ),
        may_act=may_act,
        rng=random.SystemRandom(),
    )


def _readiness_error(lease: Lease) -> str:
    last_response_s = lease.last_response_s
    if last_response_s is None or time.monotonic() > last_response_s + SILENCE_S_MAX:
        return "the API server is not responding"
    return ""


def _stop_on_signals(stop: asyncio.Event) -> None:
    """Sets `stop` on SIGTERM or SIGINT. kopf replaces these handlers, and also stops on both."""
    loop = asyncio.get_running_loop()
    for one in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(one, stop.set)


async def _cancel(task: asyncio.Task[object] | asyncio.Task[None]) -> None:
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)
