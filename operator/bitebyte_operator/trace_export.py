"""Exports reconciliation traces to an OpenTelemetry collector over OTLP/HTTP. It is imported only
if tracing is enabled, because the SDK costs startup time and memory."""

import contextlib
import logging
import os
import ssl
import threading
from collections.abc import Generator, Mapping
from typing import Any

import requests
from opentelemetry import trace
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import OTELResourceDetector, Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor
from requests.adapters import HTTPAdapter

CLOSE_MS_MAX = 1000
"""How long the operator waits at shutdown for the last spans to be sent."""


@contextlib.contextmanager
def exporting(endpoint: str, resource: Mapping[str, str]) -> Generator[trace.Tracer]:
    """Yields a tracer for the collector at this base URL. The SDK reads its other settings from
    the OTEL_* variables, which override `resource` and supply the URL if `endpoint` is empty."""
    # This logger's warning about a malformed header would quote the credential in it.
    logging.getLogger("opentelemetry.util.re").setLevel(logging.ERROR)
    url = f"{endpoint.rstrip('/')}/v1/traces" if endpoint else None
    processor = BatchSpanProcessor(OTLPSpanExporter(url, session=_session()))
    provider = TracerProvider(
        resource=Resource.create(dict(resource)).merge(OTELResourceDetector().detect()),
        shutdown_on_exit=False,
    )
    # It sends spans from its own thread, and drops them if more than 2,048 are queued.
    provider.add_span_processor(processor)
    try:
        yield provider.get_tracer("bitebyte_operator")
    finally:
        # In a thread, because the SDK ignores the timeout of `force_flush`.
        closing = threading.Thread(target=processor.shutdown, daemon=True)
        closing.start()
        closing.join(CLOSE_MS_MAX / 1000)


class _PrivateCaAdapter(HTTPAdapter):
    """Verifies without Python 3.13's strict mode, which rejects a CA that has no key usage."""

    def __init__(self) -> None:
        super().__init__()
        self._context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN

    def build_connection_pool_key_attributes(self, *args: Any, **kwargs: Any) -> Any:
        host, pool = super().build_connection_pool_key_attributes(*args, **kwargs)
        return host, {**pool, "ssl_context": self._context}


def _session() -> requests.Session | None:
    """Returns None if the SDK is set up to get its session from a credential provider."""
    if any(
        os.environ.get(f"OTEL_PYTHON_EXPORTER_OTLP_HTTP_{signal}CREDENTIAL_PROVIDER")
        for signal in ("", "TRACES_")
    ):
        return None
    session = requests.Session()
    session.mount("https://", _PrivateCaAdapter())
    return session
