"""Records traces of reconciliations, if an OpenTelemetry collector is configured.

A trace is exported only if its reconciliation took a step or failed. An idle operator checks every
cluster four times a minute, and those traces would be noise.
"""

import contextlib
import random
import time
from collections.abc import Generator, Mapping
from contextvars import ContextVar
from typing import Final, Protocol

import msgspec

from bitebyte_operator.model.steps import Step, Wait

CALLS_MAX: Final = 200
"""The maximum number of requests recorded per trace. A typical reconciliation makes 30."""


class Call(msgspec.Struct, frozen=True):
    """One API server request."""

    name: str
    """The verb and resource, such as `patch statefulsets`."""
    outcome: str
    start_ns: int
    end_ns: int


class ReconcileTrace:
    """The trace of one reconciliation, filled in while it runs."""

    def __init__(self, trace_id: int, span_id: int, start_ns: int) -> None:
        self.trace_id = trace_id
        self.span_id = span_id
        self.start_ns = start_ns
        self.end_ns = 0
        self.attributes: dict[str, str | int] = {}
        self.error_type = ""
        self.should_export = False
        """Whether to export the trace, because the reconciliation took a step or failed."""
        self.calls: list[Call] = []
        self.previous: tuple[int, int] | None = None
        """The trace and span ids of this BarCluster's last exported reconciliation."""

    def decide(self, generation: int, rule: str, step: Step) -> None:
        """Records the rule and step that were chosen."""
        self.should_export = not isinstance(step, Wait)
        self.attributes["bitebyte.barcluster.generation"] = generation
        self.attributes["bitebyte.rule"] = rule
        self.attributes["bitebyte.step"] = type(step).__name__

    def fail(self, error_type: str) -> None:
        self.should_export = True
        self.error_type = error_type


class Exporter(Protocol):
    """Receives finished traces, without blocking."""

    def put(self, finished: ReconcileTrace) -> None: ...


_current: ContextVar[ReconcileTrace | None] = ContextVar("bitebyte_operator_pass", default=None)


class Tracer:
    """Creates a trace for each reconciliation if it has an exporter. Use it in one event loop."""

    def __init__(self, exporter: Exporter | None = None) -> None:
        self._exporter = exporter
        self._random = random.Random()

    @contextlib.contextmanager
    def trace_reconcile(
        self, attributes: Mapping[str, str | int], previous: tuple[int, int] | None
    ) -> Generator[ReconcileTrace | None]:
        """Traces the enclosed reconciliation. Yields None if tracing is disabled."""
        if self._exporter is None:
            yield None
            return
        bits = self._random.getrandbits
        found = ReconcileTrace(bits(128) or 1, bits(64) or 1, time.time_ns())
        found.attributes.update(attributes)
        found.previous = previous
        token = _current.set(found)
        try:
            yield found
        finally:
            _current.reset(token)
            found.end_ns = time.time_ns()
            if found.should_export:
                self._exporter.put(found)


def note_call(name: str, outcome: str, duration_s: float) -> None:
    """Adds a finished API server request to the current task's trace, if there is one."""
    current = _current.get()
    if current is not None and len(current.calls) < CALLS_MAX:
        now_ns = time.time_ns()
        current.calls.append(Call(name, outcome, now_ns - int(duration_s * 1e9), now_ns))


def trace_labels() -> dict[str, str]:
    """Returns the current reconciliation's `trace_id` and `span_id`, formatted for log lines."""
    current = _current.get()
    if current is None:
        return {}
    return {"trace_id": f"{current.trace_id:032x}", "span_id": f"{current.span_id:016x}"}
