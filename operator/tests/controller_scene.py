import asyncio
import random
import re
from collections.abc import Callable

from fake_api_server import FakeApiServer
from opentelemetry.sdk.trace import ReadableSpan, TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.controller import Context, Controller
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.resources.owned import OperatorEnvironment
from bitebyte_operator.tracing import note_call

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


class ControllerScene:
    """A controller with a fake API server, metrics and an in-memory trace exporter."""

    def __init__(self, server: FakeApiServer) -> None:
        self.server = server
        self.metrics = Metrics()
        self.may_act = True
        self.exporter = InMemorySpanExporter()
        provider = TracerProvider(shutdown_on_exit=False)
        provider.add_span_processor(SimpleSpanProcessor(self.exporter))
        self.kube = Kube(server.login(), self._count_call)
        self.controller = Controller(
            Context(
                kube=self.kube,
                events=EventPoster(self.kube, instance="operator-1", now_s=lambda: 1_800_000_000),
                metrics=self.metrics,
                tracer=provider.get_tracer("bitebyte_operator"),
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


def series_of(metrics: Metrics, name: str) -> dict[str, float]:
    """Parses a metric from the exposition, keyed by the label that does not name the BarCluster."""
    text = metrics.exposition()[0].decode()
    lines = re.findall(rf"^{name}(?:\{{(.*)\}})? (\S+)$", text, re.MULTILINE)
    found: dict[str, float] = {}
    for labels, value in lines:
        own = [one for one in re.findall(r'(\w+)="(.*?)"', labels) if one[0][:9] != "resource_"]
        found[own[0][1] if own else ""] = float(value)
    return found
