"""Runs a reconcile loop per BarCluster: observe, decide, write the status, execute one step.

Watches and a timer both trigger the loop, so a lost event only delays it. Each reconciliation
rereads the state that it depends on.
"""

import asyncio
import dataclasses
import datetime
import random
import time
from collections.abc import Callable
from typing import Final

import msgspec
import structlog
from opentelemetry.trace import NoOpTracer, Tracer

from bitebyte_operator import tracing
from bitebyte_operator.act import StepDropped, StepExecutor
from bitebyte_operator.admin_client import AdminError
from bitebyte_operator.attempts import Attempts
from bitebyte_operator.decide import REQUEUE_IDLE_S, decide
from bitebyte_operator.decide.backup_health import FAILURE_REASONS
from bitebyte_operator.decide.corrections import correction_event
from bitebyte_operator.decide.stuck_steps import describe_step
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube, KubeConflict, KubeError
from bitebyte_operator.metrics import catalogue
from bitebyte_operator.metrics.catalogue import Outcome
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.model.cluster import BarCluster, Key
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.status import DEGRADED
from bitebyte_operator.model.steps import ApplyObjects, Step, Wait
from bitebyte_operator.observe import Observation, Observer
from bitebyte_operator.ownership import Ownership
from bitebyte_operator.parsing import UnreadableBarCluster, read_cluster
from bitebyte_operator.resources.owned import OperatorEnvironment
from bitebyte_operator.rotation.rotator import Rotator
from bitebyte_operator.routes import RouteRegistry
from bitebyte_operator.scheduling import Lane, LaneLimiter, ReconcileScheduler
from bitebyte_operator.status import UnreadableStatus, is_same_status, read_status, status_patch

log = structlog.get_logger()

BACKOFF_S_MIN: Final = 1.0
BACKOFF_S_MAX: Final = 30.0
STUCK_S: Final = 300.0
"""A reconciliation that takes longer is stuck, because all of its requests have timeouts."""

EXPECTED_ERRORS: Final = (
    KubeError,
    AdminError,
    StepDropped,
    UnreadableBarCluster,
    UnreadableStatus,
)
"""The expected errors of a reconciliation. Any other exception is a bug."""

EXTERNAL_REASONS: Final = FAILURE_REASONS | {
    "ReferenceMissing",
    "RouteBroken",
    "RouteConflict",
    "OidcMisconfigured",
    "OidcUnreachable",
}
"""Problems that can affect all clusters at once and need no repair. They stay in the routine lane,
so that they neither flood the API server nor delay the clusters that do need one."""


class NotLeading(Exception):
    """This operator no longer holds the Lease."""


@dataclasses.dataclass(frozen=True, kw_only=True)
class Context:
    """The dependencies that all reconcile loops share."""

    kube: Kube
    events: EventPoster
    metrics: Metrics
    tracer: Tracer = dataclasses.field(default_factory=NoOpTracer)
    environment: OperatorEnvironment
    may_act: Callable[[], bool]
    """Checked before each mutating request to the API server or a node."""
    rng: random.Random
    now_s: Callable[[], float] = time.time
    monotonic: Callable[[], float] = time.monotonic

    def utc_now(self) -> datetime.datetime:
        """Returns `now_s` as a datetime."""
        return datetime.datetime.fromtimestamp(self.now_s(), datetime.UTC)

    def require_lease(self) -> None:
        """Raises NotLeading unless this operator holds the Lease."""
        if not self.may_act():
            raise NotLeading


class Controller:
    """Manages the reconcile loops of all BarClusters, in one event loop."""

    def __init__(self, context: Context) -> None:
        self._context = context
        context.kube.before_write = context.require_lease
        self._reconcilers: dict[Key, Reconciler] = {}
        self._lanes = LaneLimiter()
        namespaces = context.environment.watched_namespaces
        self._routes = RouteRegistry(context.kube, namespaces, context.monotonic)

    def wake(
        self,
        namespace: str,
        name: str,
        *,
        lane: Lane = Lane.CHANGED,
        generation: int = 0,
        have_objects_changed: bool = False,
    ) -> None:
        """Schedules a reconciliation, starting a loop if needed. The loop exits if the BarCluster
        does not exist. `generation` is the spec's generation, if the event carries one."""
        key = (namespace, name)
        reconciler = self._reconcilers.get(key)
        if reconciler is None:
            reconciler = Reconciler(
                self._context, key, self._lanes, self._routes, on_end=self._forget
            )
            self._reconcilers[key] = reconciler
        reconciler.wake(lane, generation, have_objects_changed=have_objects_changed)

    async def stop(self) -> None:
        """Cancels all loops, even in the middle of a request."""
        await asyncio.gather(
            *(reconciler.stop() for reconciler in list(self._reconcilers.values()))
        )

    @property
    def liveness_error(self) -> str:
        """A liveness error that names the stuck loops, or an empty string."""
        stuck = [
            reconciler.name for reconciler in self._reconcilers.values() if reconciler.is_stuck
        ]
        return f"stuck: {', '.join(stuck)}" if stuck else ""

    def _forget(self, key: Key) -> None:
        self._reconcilers.pop(key, None)
        self._routes.forget(key)


class Reconciler:
    """Reconciles one BarCluster until it has been deleted."""

    def __init__(
        self,
        context: Context,
        key: Key,
        lanes: LaneLimiter,
        routes: RouteRegistry,
        *,
        on_end: Callable[[Key], None],
    ) -> None:
        self._context = context
        self._key = key
        self._scheduler = ReconcileScheduler(lanes)
        self._on_end = on_end
        self._routes = routes
        self._ownership = Ownership(
            context.kube,
            context.events,
            context.environment,
            now_s=context.now_s,
            monotonic=context.monotonic,
        )
        self._is_owned_elsewhere = False
        self._is_idle = False
        self._attempts = Attempts()
        self._reconcile_start_s: float | None = None
        self._tracer = tracing.ReconcileTracer(context.tracer, *key)
        self._watched_generation = 0
        self._watch_behind_since_s: float | None = None
        self._observer = Observer(
            context.kube,
            context.environment,
            monotonic=context.monotonic,
            utc_now=context.utc_now,
            routes=routes,
        )
        self._executor = StepExecutor(context.kube, self._observer, utc_now=context.utc_now)
        self._rotator = Rotator(context.kube, context.events, self._observer, context.utc_now)
        self._task = asyncio.create_task(self._run(), name=self.name)

    @property
    def name(self) -> str:
        return "/".join(self._key)

    @property
    def is_stuck(self) -> bool:
        began_s = self._reconcile_start_s
        return began_s is not None and self._context.monotonic() > began_s + STUCK_S

    def wake(self, lane: Lane, generation: int, *, have_objects_changed: bool) -> None:
        """Schedules the next reconciliation."""
        self._watched_generation = max(self._watched_generation, generation)
        if have_objects_changed:
            self._observer.expect_changes()
        self._observer.leader_endpoint.may_have_changed |= lane is Lane.CHANGED
        self._scheduler.wake(lane)

    async def stop(self) -> None:
        self._task.cancel()
        await asyncio.gather(self._task, return_exceptions=True)

    async def _run(self) -> None:
        failures = 0
        self._context.metrics.begin(self._key)
        namespace, name = self._key
        # The binding is local to this task and the tasks that it starts.
        structlog.contextvars.bind_contextvars(namespace=namespace, barcluster=name)
        count, lane = 0, Lane.LISTED
        delay_s: float | None = 0.0
        try:
            while delay_s is not None:
                count += 1
                structlog.contextvars.bind_contextvars(reconcile=count)
                async with self._scheduler.slot(delay_s, lane) as acquired_lane:
                    with self._tracer.reconciliation():
                        delay_s, failures = await self._reconcile_guarded(failures)
                    if self._is_owned_elsewhere:  # Alerts must use only the owner's series.
                        self._context.metrics.forget(self._key)
                    if self._observer.admin is not None:
                        await self._observer.admin.close()
                # A change reported by a watch may reach the nodes a moment later, so check again.
                is_routine = self._is_idle and not failures and acquired_lane < Lane.CHANGED
                lane = Lane.ROUTINE if is_routine else Lane.DUE
        finally:
            await self._observer.close()
            self._on_end(self._key)
        self._context.metrics.forget(self._key)
        log.info("barcluster.gone")

    async def _reconcile_guarded(self, failures: int) -> tuple[float | None, int]:
        """Returns the next delay (None if the BarCluster is gone) and the consecutive failures."""
        metrics = self._context.metrics
        self._reconcile_start_s = began_s = self._context.monotonic()
        metrics.begin_reconcile(self._key, self._context.now_s())
        outcome = Outcome.CONFLICT  # Also used if the operator stops mid-reconciliation.
        try:
            delay_s = await self._reconcile()
            outcome = Outcome.SUCCESS
            return delay_s, 0
        except NotLeading:
            return BACKOFF_S_MAX, 0
        except Exception as error:  # noqa: BLE001  a bug met by one BarCluster must not end the others
            outcome = _report_failure(error)
            return self._backoff_s(failures), failures + 1
        finally:
            metrics.end_reconcile(self._key, outcome, self._context.monotonic() - began_s)
            self._reconcile_start_s = None

    def _backoff_s(self, failures: int) -> float:
        """Returns an exponential backoff, with jitter so that clusters do not retry together."""
        longest = min(BACKOFF_S_MAX, BACKOFF_S_MIN * 2.0 ** min(failures, 10))
        return longest * self._context.rng.uniform(0.5, 1.0)

    async def _reconcile(self) -> float | None:
        manifest = await self._context.kube.get("BarCluster", *self._key)
        if manifest is None:
            return None
        manifest = await self._ownership.claim(manifest)
        if manifest is None:
            self._routes.forget(self._key)
            self._observer.expect_changes()
            self._is_owned_elsewhere = self._is_idle = True
            return REQUEUE_IDLE_S
        metrics = self._context.metrics
        if self._is_owned_elsewhere:
            self._is_owned_elsewhere = False
            metrics.begin(self._key)
        cluster = read_cluster(manifest)
        before = read_status(manifest)
        metrics.record_read(cluster, before, watch_lag_s=self._watch_lag_s(cluster.generation))
        observation = await self._observer.observe(cluster, before.cluster_id)
        fresh_id = str(self._context.rng.randrange(1, 2**63))
        stuck = self._attempts.stuck(self._context.monotonic())
        observed = msgspec.structs.replace(observation.observed, stuck_steps=stuck)
        decision = decide(cluster, observed, before, self._context.now_s(), fresh_id)
        tracing.note_decision(cluster.generation, decision.rule, decision.step)
        self._context.require_lease()
        if not is_same_status(manifest, decision.status):
            cluster = read_cluster(
                await self._context.kube.apply_status(status_patch(cluster, decision.status))
            )
            metrics.record_change(before, decision.status, self._context.now_s())
        self._attempts.record(decision.pending_steps, self._context.monotonic())
        step_name, failure = describe_step(decision.step), None
        try:
            await self._execute(decision, cluster, observation)
        except (KubeError, AdminError, StepDropped) as error:
            failure = error
        self._attempts.record_outcome(step_name, str(failure or ""))
        # A stuck step must not keep the certificates from being renewed.
        if failure is None or any(one.name == step_name for one in stuck):
            await self._rotator.reconcile(cluster, manifest, observation)
            metrics.record(cluster, observed, decision.status, self._context.now_s())
        if failure is not None:
            raise failure
        self._is_idle = _is_idle(decision)
        return decision.requeue_after_s

    def _watch_lag_s(self, generation: int) -> float:
        """Returns the age of a spec change that has been read but not delivered by a watch."""
        now_s = self._context.monotonic()
        if generation <= self._watched_generation:
            self._watch_behind_since_s = None
        elif self._watch_behind_since_s is None:
            self._watch_behind_since_s = now_s
        return 0.0 if self._watch_behind_since_s is None else now_s - self._watch_behind_since_s

    async def _execute(
        self, decision: Decision, cluster: BarCluster, observation: Observation
    ) -> None:
        """Executes the step. Events are posted even if it fails: the status is already written, so
        the next reconciliation would see no change to report."""
        step = decision.step
        kind = type(step).__name__
        self._executor.written.clear()
        try:
            if not isinstance(step, Wait):
                log.info("step.begun", step=kind, rule=decision.rule, **_log_fields(step))
                cluster_id = decision.status.cluster_id or ""
                await self._executor.execute(step, cluster, observation, cluster_id)
                self._context.metrics.series(catalogue.STEPS, kind).inc()
        finally:
            if undone := [one for one in decision.drift if one.ref in self._executor.written]:
                await self._context.events.post(cluster, correction_event(undone))
            for event in decision.events:
                await self._context.events.post(cluster, event)


def _is_idle(decision: Decision) -> bool:
    degraded = decision.status.condition(DEGRADED)
    is_healthy = degraded is not None and (
        degraded.status == "False" or degraded.reason in EXTERNAL_REASONS
    )
    return is_healthy and decision.requeue_after_s >= REQUEUE_IDLE_S


def _report_failure(error: Exception) -> Outcome:
    tracing.note_failure(error)
    if isinstance(error, KubeConflict | StepDropped):  # A harmless concurrent change.
        log.info("step.dropped", reason=str(error))
        return Outcome.CONFLICT
    if isinstance(error, EXPECTED_ERRORS):
        log.warning("pass.failed", kind=type(error).__name__, reason=str(error))
        return Outcome.ERROR
    log.error("pass.broken", exc_info=error)
    return Outcome.BUG


def _log_fields(step: Step) -> dict[str, object]:
    """Returns the step's fields for the log. They are names, ids and counts, never secrets."""
    if isinstance(step, ApplyObjects):
        return {"objects": [f"{one.kind} {one.name}" for one in step.objects]}
    return {
        key: value
        for key, value in msgspec.to_builtins(step).items()
        if key not in ("type", "uid", "resource_version") and value not in ("", None)
    }
