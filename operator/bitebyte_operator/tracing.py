"""Records traces of reconciliations, if an OpenTelemetry collector is configured.

A trace is exported only if its reconciliation took a step or failed. An idle operator checks every
cluster four times a minute, and those traces would be noise.
"""

import contextlib
import dataclasses
import time
from collections.abc import Generator
from contextvars import ContextVar
from typing import Final, NamedTuple

from opentelemetry import trace

from bitebyte_operator.model.steps import Step, Wait

CALLS_MAX: Final = 200
"""The maximum number of requests recorded per trace. A typical reconciliation makes 30."""


class _Call(NamedTuple):
    """One API server request. It becomes a span only if its trace is exported."""

    name: str
    outcome: str
    start_ns: int
    end_ns: int


@dataclasses.dataclass
class _Trace:
    span: trace.Span
    calls: list[_Call]
    should_export: bool = False


_current: ContextVar[_Trace | None] = ContextVar("bitebyte_operator_trace", default=None)


class ReconcileTracer:
    """Traces one BarCluster's reconciliations, and links each exported trace to the one before."""

    def __init__(self, tracer: trace.Tracer, namespace: str, name: str) -> None:
        self._tracer = tracer
        self._attributes = {"k8s.namespace.name": namespace, "bitebyte.barcluster.name": name}
        self._links: list[trace.Link] = []

    @contextlib.contextmanager
    def reconciliation(self) -> Generator[None]:
        """Traces the enclosed reconciliation. The SDK exports only the spans that are ended."""
        span = self._tracer.start_span(
            "reconcile BarCluster", attributes=self._attributes, links=self._links
        )
        current = _Trace(span, calls=[])
        with _current.set(current):
            try:
                yield
            finally:
                if current.should_export:
                    self._export(current)

    def _export(self, finished: _Trace) -> None:
        parent = trace.set_span_in_context(finished.span)
        for call in finished.calls:
            attributes = {"bitebyte.outcome": call.outcome}
            child = self._tracer.start_span(
                call.name, parent, trace.SpanKind.CLIENT, attributes, start_time=call.start_ns
            )
            if call.outcome not in ("ok", "not_found"):
                _fail(child, call.outcome)
            child.end(call.end_ns)
        finished.span.end()
        self._links = [trace.Link(finished.span.get_span_context())]


def note_decision(generation: int, rule: str, step: Step) -> None:
    if (current := _current.get()) is not None:
        current.should_export = not isinstance(step, Wait)
        current.span.set_attribute("bitebyte.barcluster.generation", generation)
        current.span.set_attribute("bitebyte.rule", rule)
        current.span.set_attribute("bitebyte.step", type(step).__name__)


def note_failure(error: Exception) -> None:
    if (current := _current.get()) is not None:
        current.should_export = True
        _fail(current.span, type(error).__name__)


def note_call(name: str, outcome: str, duration_s: float) -> None:
    """Adds a finished API server request, such as `patch statefulsets`, to the task's trace."""
    current = _current.get()
    if current is not None and current.span.is_recording() and len(current.calls) < CALLS_MAX:
        now_ns = time.time_ns()
        current.calls.append(_Call(name, outcome, now_ns - int(duration_s * 1e9), now_ns))


def trace_labels() -> dict[str, str]:
    """Returns the current reconciliation's `trace_id` and `span_id`, formatted for log lines."""
    current = _current.get()
    if current is None or not (ids := current.span.get_span_context()).is_valid:
        return {}
    return {"trace_id": f"{ids.trace_id:032x}", "span_id": f"{ids.span_id:016x}"}


def _fail(span: trace.Span, error_type: str) -> None:
    span.set_attribute("error.type", error_type)
    span.set_status(trace.StatusCode.ERROR)
