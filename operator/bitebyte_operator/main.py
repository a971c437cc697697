"""Assembles the operator and runs it while it holds the Lease."""

import argparse
import asyncio
import contextlib
import os
import random
import signal
import sys
import time
import uuid
from collections.abc import Generator
from typing import Final

import structlog
from opentelemetry.trace import NoOpTracer, Tracer

from bitebyte_operator import __version__
from bitebyte_operator.backups.runner import BackupRunner
from bitebyte_operator.connection.info import NoConnection
from bitebyte_operator.connection.loader import ConnectionLoader
from bitebyte_operator.connection.login import Login
from bitebyte_operator.controller import Context, Controller
from bitebyte_operator.events import EventPoster
from bitebyte_operator.health import serving_health
from bitebyte_operator.kube import Kube
from bitebyte_operator.lease import Lease, LeaseLost
from bitebyte_operator.logs import configure_logs
from bitebyte_operator.metrics import catalogue
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.settings import Settings, SettingsProblems, read_settings
from bitebyte_operator.tracing import note_call
from bitebyte_operator.watch_access import WatchAccess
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
        yield NoOpTracer()
        return
    # Imported lazily, because the SDK costs startup time and memory.
    from bitebyte_operator.trace_export import exporting

    resource = {
        "service.name": "bitebyte-operator",
        "service.namespace": settings.environment.operator_namespace,
        "service.instance.id": settings.pod_name,
        "service.version": __version__,
    }
    with exporting(settings.otlp_endpoint, resource) as tracer:
        yield tracer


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
    environment, holder = settings.environment, f"{settings.pod_name}_{uuid.uuid4()}"
    lease = Lease(
        lease_kube,
        namespace=environment.operator_namespace,
        name=environment.operator_name,
        holder=holder,
        now_s=time.time,
        monotonic=time.monotonic,
    )
    context = Context(
        kube=kube,
        events=EventPoster(kube, instance=settings.pod_name, now_s=time.time),
        metrics=metrics,
        tracer=tracer,
        environment=environment,
        may_act=lambda: lease.is_held,
        rng=random.SystemRandom(),
    )
    controller = Controller(context)
    backups = BackupRunner(kube, context.events, context.utc_now, environment)
    access = WatchAccess(kube, environment.watched_namespaces, metrics)
    probes = {
        "/livez": lambda: controller.liveness_error,
        "/readyz": lambda: access.problem or _readiness_error(lease),
    }
    try:
        async with serving_health(
            probes, metrics, host=settings.http_host, port=settings.http_port
        ):
            log.info("operator.started", holder=holder)
            return await _lead(login, controller, backups, access, lease, metrics, stop)
    finally:
        await lease_kube.close()
        await kube.close()
        await login.close()


async def _lead(
    login: Login,
    controller: Controller,
    backups: BackupRunner,
    access: WatchAccess,
    lease: Lease,
    metrics: Metrics,
    stop: asyncio.Event,
) -> int:
    stopping = asyncio.create_task(stop.wait())
    acquiring = asyncio.create_task(_acquire(lease, access))
    await asyncio.wait((stopping, acquiring), return_when=asyncio.FIRST_COMPLETED)
    if not acquiring.done():
        await _cancel(acquiring)
        return 0
    acquiring.result()
    metrics.series(catalogue.IS_LEADER).set(1)
    keeping = asyncio.create_task(lease.keep())
    backing_up = asyncio.create_task(backups.run(access.configured))

    async def watch_allowed_namespaces() -> None:
        # Chosen only now, because a standby may have waited for months.
        namespaces = await access.choose()
        await watch(login, controller, metrics, namespaces, stop, access.note_watch_event)

    watching = asyncio.create_task(watch_allowed_namespaces())
    guards = [asyncio.create_task(one()) for one in (access.guard_crd, access.guard_namespaces)]
    await asyncio.wait((stopping, keeping, watching, *guards), return_when=asyncio.FIRST_COMPLETED)
    ended = next((guard for guard in guards if guard.done()), watching)
    for guard in guards:
        guard.cancel()
    metrics.series(catalogue.IS_LEADER).set(0)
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


async def _acquire(lease: Lease, access: WatchAccess) -> None:
    """Waits for a namespace and the CRD first, so that an operator that cannot work does not hold
    the Lease."""
    await access.wait_until_possible()
    await lease.acquire()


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
