"""Compares the CPU and memory per queued span of the node's tracer and the OpenTelemetry SDK:
`python -m bench.span_cost`."""

import os
import time
import timeit
import tracemalloc
from collections.abc import Callable

from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

from bitebyte.telemetry.span_export import SpanExport
from bitebyte.telemetry.tracing import Sampler, Span, Tracer
from bitebyte_e2e.monitoring.otlp_receiver import receiving

SPANS = 1000
ATTRIBUTES = {"bitebyte.raft.index": 5, "bitebyte.raft.term": 2, "bitebyte.outcome": "ok"}


def measure(name: str, record: Callable[[], None]) -> None:
    cpu_s = min(timeit.repeat(record, timer=time.thread_time, number=SPANS, repeat=5))
    tracemalloc.start()
    timeit.timeit(record, number=SPANS)
    held_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    print(f"{name:<6}{cpu_s / SPANS * 1e6:6.1f} µs{held_bytes // SPANS:7} bytes")


def main() -> None:
    with receiving() as receiver:
        os.environ["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = f"{receiver.url}/v1/traces"
        # Every span stays queued until the end.
        for name in ("MAX_QUEUE_SIZE", "MAX_EXPORT_BATCH_SIZE", "SCHEDULE_DELAY"):
            os.environ[f"OTEL_BSP_{name}"] = "600000"
        own = Tracer(Sampler(), SpanExport(None, {}, interval_s=600).put)
        provider = TracerProvider(shutdown_on_exit=False)
        provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
        sdk = provider.get_tracer("bench")

        def record_own() -> None:
            own.finish(
                Span("step", own.new_context(), start_ns=own.now_ns(), attributes=ATTRIBUTES)
            )

        measure("node", record_own)
        measure("SDK", lambda: sdk.start_span("step", attributes=ATTRIBUTES).end())


if __name__ == "__main__":
    main()
