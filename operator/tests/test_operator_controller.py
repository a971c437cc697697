"""Tests the reconcile loop of one BarCluster: its steps, metrics, logs and traces."""

import asyncio
import random
from collections.abc import Awaitable, Callable

from fake_api_server import FakeApiServer, Refused, fake_api_server
from opentelemetry.sdk.trace import ReadableSpan
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from structlog.testing import capture_logs
from test_operator_metrics import series_of

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.controller import Context, Controller
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube
from bitebyte_operator.metrics import Metrics
from bitebyte_operator.resources import OperatorEnvironment
from bitebyte_operator.trace_export import TraceExport
from bitebyte_operator.tracing import Tracer, note_call, trace_labels

KEY = ("bars", "night-owl")
BAR = {
    "kind": "BarCluster",
    "metadata": {"namespace": "bars", "name": "night-owl"},
    "spec": {
        "image": "bar:1",
        "postgres": {"image": "database:1"},
        "storage": {"size": "1Gi"},
        "deletionPolicy": "Delete",
    },
}
OUTCOMES = "bitebyte_operator_reconciles_total"


class Scene:
    """A controller with a fake API server, metrics and an in-memory trace exporter."""

    def __init__(self, server: FakeApiServer) -> None:
        self.server = server
        self.metrics = Metrics()
        self.may_act = True
        self.exporter = InMemorySpanExporter()
        resource = {"service.name": "bitebyte-operator"}
        export = TraceExport(SimpleSpanProcessor(self.exporter), resource)
        self.kube = Kube(server.login(), self._count_call)
        self.controller = Controller(
            Context(
                kube=self.kube,
                events=EventPoster(self.kube, instance="operator-1", now_s=lambda: 1_800_000_000),
                metrics=self.metrics,
                tracer=Tracer(export),
                environment=OperatorEnvironment(operator_namespace="operators"),
                may_act=lambda: self.may_act,
                rng=random.Random(1),
            )
        )

    def _count_call(self, verb: str, resource: str, outcome: str, duration_s: float) -> None:
        self.metrics.count_call(verb, outcome, duration_s)
        note_call(f"{verb} {resource}", outcome, duration_s)

    async def work_until(self, condition: Callable[[], object]) -> None:
        async with asyncio.timeout(DEADLINE_S):
            while not condition():
                self.controller.wake(*KEY, generation=1)
                await asyncio.sleep(0.01)

    def reconcile_count(self, outcome: str) -> float:
        return series_of(self.metrics, OUTCOMES).get(outcome, 0)

    def spans(self, name: str) -> list[ReadableSpan]:
        return [span for span in self.exporter.get_finished_spans() if span.name == name]


def run_scene(body: Callable[[Scene], Awaitable[None]]) -> None:
    async def once() -> None:
        async with fake_api_server() as server:
            scene = Scene(server)
            try:
                await body(scene)
            finally:
                await scene.controller.stop()
                await scene.kube.close()

    asyncio.run(once())


def test_new_cluster_gets_an_id_a_finalizer_and_its_objects() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR)
        await scene.work_until(lambda: scene.server.get("StatefulSet", *KEY))
        found = scene.server.get("BarCluster", *KEY)
        assert found is not None
        assert found["metadata"]["finalizers"] == ["bitebyte.io/operator"]
        assert int(found["status"]["clusterID"]) > 0
        await scene.work_until(lambda: scene.reconcile_count("success") >= 3)
        steps = series_of(scene.metrics, "bitebyte_operator_steps_total")
        assert (steps["LatchClusterId"], steps["AddFinalizer"], steps["ApplyObjects"]) == (1, 1, 1)

    run_scene(scene)


def test_reconciliation_with_a_step_exports_a_trace_that_its_logs_reference() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR)
        with capture_logs(processors=[lambda _, __, event: event | trace_labels()]) as lines:
            await scene.work_until(lambda: len(scene.spans("reconcile BarCluster")) >= 3)
        passes = scene.spans("reconcile BarCluster")
        applying = passes[2]
        attributes = applying.attributes or {}
        assert attributes["bitebyte.step"] == "ApplyObjects"
        assert attributes["bitebyte.barcluster.name"] == "night-owl"
        assert [link.context.span_id for link in applying.links] == [passes[1].context.span_id]
        inside = [
            span for span in scene.spans("patch statefulsets") if span.parent == applying.context
        ]
        assert len(inside) == 1
        ids = [line["trace_id"] for line in lines if line["event"] == "step.begun"]
        assert ids[2] == f"{applying.context.trace_id:032x}"

    run_scene(scene)


def test_idle_reconciliation_exports_no_trace() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR | {"spec": {**BAR["spec"], "paused": True}})
        await scene.work_until(lambda: scene.reconcile_count("success") >= 4)
        rules = [
            (span.attributes or {})["bitebyte.step"] for span in scene.spans("reconcile BarCluster")
        ]
        assert "Wait" not in rules

    run_scene(scene)


def test_failed_reconciliation_is_traced_and_retried() -> None:
    async def scene(scene: Scene) -> None:
        def fail(method: str, path: str) -> None:
            if path.endswith("statefulsets/night-owl"):
                raise Refused(503, "ServiceUnavailable")

        scene.server.before = fail
        scene.server.put(BAR)
        await scene.work_until(lambda: scene.reconcile_count("error"))
        (body, *_) = scene.spans("reconcile BarCluster")
        assert (body.attributes or {})["error.type"] == "KubeUnavailable"
        assert not body.status.is_ok
        assert series_of(scene.metrics, "bitebyte_barcluster_generation_lag") == {"": 1}
        scene.server.before = lambda method, path: None
        await scene.work_until(lambda: scene.reconcile_count("success"))

    run_scene(scene)


def test_operator_without_the_lease_writes_nothing() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR)
        scene.may_act = False
        await scene.work_until(lambda: scene.reconcile_count("conflict"))
        assert scene.server.writes == []

    run_scene(scene)


def test_operator_stops_writing_when_it_loses_the_lease_during_a_step() -> None:
    """A step can make a dozen writes, and another operator can take over within seconds."""

    async def scene(scene: Scene) -> None:
        def lose_the_lease(method: str, path: str) -> None:
            if method != "GET" and path.endswith("configmaps/night-owl-config"):
                scene.may_act = False

        scene.server.before = lose_the_lease
        scene.server.put(BAR)
        await scene.work_until(lambda: not scene.may_act and scene.reconcile_count("conflict"))
        assert scene.server.writes[-1][1].endswith("configmaps/night-owl-config")

    run_scene(scene)


def test_deleted_cluster_leaves_no_metrics() -> None:
    async def scene(scene: Scene) -> None:
        await scene.work_until(lambda: ("GET", PATH) in scene.server.calls)
        await scene.controller.stop()
        assert "night-owl" not in scene.metrics.exposition()[0].decode()

    run_scene(scene)


PATH = "apis/bitebyte.io/v1alpha1/namespaces/bars/barclusters/night-owl"
