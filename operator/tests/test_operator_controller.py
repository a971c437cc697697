"""Passes over one BarCluster, from the first look on: what they do, count, log and trace."""

import asyncio
import random
from collections.abc import Awaitable, Callable

from opentelemetry.sdk.trace import ReadableSpan
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from small_api_server import Refused, SmallApiServer, small_api_server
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
    """A controller, and what it is seen by."""

    def __init__(self, server: SmallApiServer) -> None:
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

    def passes(self, outcome: str) -> float:
        return series_of(self.metrics, OUTCOMES).get(outcome, 0)

    def spans(self, name: str) -> list[ReadableSpan]:
        return [span for span in self.exporter.get_finished_spans() if span.name == name]


def play(told: Callable[[Scene], Awaitable[None]]) -> None:
    async def once() -> None:
        async with small_api_server() as server:
            scene = Scene(server)
            try:
                await told(scene)
            finally:
                await scene.controller.stop()
                await scene.kube.close()

    asyncio.run(once())


def test_a_new_bar_gets_an_id_a_finalizer_and_then_its_objects() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR)
        await scene.work_until(lambda: scene.server.get("StatefulSet", *KEY))
        found = scene.server.get("BarCluster", *KEY)
        assert found is not None
        assert found["metadata"]["finalizers"] == ["bitebyte.io/operator"]
        assert int(found["status"]["clusterID"]) > 0
        await scene.work_until(lambda: scene.passes("success") >= 3)
        steps = series_of(scene.metrics, "bitebyte_operator_steps_total")
        assert (steps["LatchClusterId"], steps["AddFinalizer"], steps["ApplyObjects"]) == (1, 1, 1)

    play(scene)


def test_a_pass_that_does_something_is_a_trace_and_its_log_lines_name_it() -> None:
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

    play(scene)


def test_a_pass_that_finds_nothing_to_do_leaves_no_trace() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR | {"spec": {**BAR["spec"], "paused": True}})
        await scene.work_until(lambda: scene.passes("success") >= 4)
        rules = [
            (span.attributes or {})["bitebyte.step"] for span in scene.spans("reconcile BarCluster")
        ]
        assert "Wait" not in rules

    play(scene)


def test_a_failure_is_told_and_the_next_pass_goes_on() -> None:
    async def scene(scene: Scene) -> None:
        def fail(method: str, path: str) -> None:
            if path.endswith("statefulsets/night-owl"):
                raise Refused(503, "ServiceUnavailable")

        scene.server.before = fail
        scene.server.put(BAR)
        await scene.work_until(lambda: scene.passes("error"))
        (told, *_) = scene.spans("reconcile BarCluster")
        assert (told.attributes or {})["error.type"] == "KubeUnavailable"
        assert not told.status.is_ok
        assert series_of(scene.metrics, "bitebyte_barcluster_generation_lag") == {"": 1}
        scene.server.before = lambda method, path: None
        await scene.work_until(lambda: scene.passes("success"))

    play(scene)


def test_who_may_not_act_any_more_writes_nothing() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.put(BAR)
        scene.may_act = False
        await scene.work_until(lambda: scene.passes("conflict"))
        assert scene.server.writes == []

    play(scene)


def test_who_loses_the_lease_within_a_step_writes_nothing_more() -> None:
    """A step may be a dozen writes, and another operator may be at work after seconds."""

    async def scene(scene: Scene) -> None:
        def lose_the_lease(method: str, path: str) -> None:
            if method != "GET" and path.endswith("configmaps/night-owl-config"):
                scene.may_act = False

        scene.server.before = lose_the_lease
        scene.server.put(BAR)
        await scene.work_until(lambda: not scene.may_act and scene.passes("conflict"))
        assert scene.server.writes[-1][1].endswith("configmaps/night-owl-config")

    play(scene)


def test_when_a_bar_is_gone_nothing_of_it_is_kept() -> None:
    async def scene(scene: Scene) -> None:
        await scene.work_until(lambda: ("GET", PATH) in scene.server.calls)
        await scene.controller.stop()
        assert "night-owl" not in scene.metrics.exposition()[0].decode()

    play(scene)


PATH = "apis/bitebyte.io/v1alpha1/namespaces/bars/barclusters/night-owl"
