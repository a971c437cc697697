"""A node follows OpenTelemetry's environment variables and its conventions for HTTP spans."""

import socket
import ssl
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from peer_certificates import Authority
from structlog.testing import CapturingLogger

from bitebyte.api.http.request_traces import RequestTraces
from bitebyte.config.node import load_node_config
from bitebyte.main.tracing import Tracing, open_tracing
from bitebyte.telemetry.tracing import Sampler, Span, Tracer
from bitebyte_e2e.monitoring.otlp_receiver import Receiver, receiving
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")


NODE = {
    "name": "node-1",
    "cluster_id": 5,
    "data_dir": "data",
    "member": "node-1=1@127.0.0.1:7081",
    "bootstrap": True,
}


@pytest.fixture
def collector(monkeypatch: pytest.MonkeyPatch) -> Iterator[Receiver]:
    with receiving() as receiver:
        monkeypatch.setattr("bitebyte.telemetry.span_export.LAST_EXPORT_S", DEADLINE_S)
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.url)
        yield receiver


def run_node(span_count: int = 1, **flags: str) -> Tracing | None:
    with open_tracing(load_node_config(**NODE, **flags)) as tracing:
        if tracing is not None:
            for _ in range(span_count):
                tracing.tracer.finish(Span("step", tracing.tracer.new_context(), start_ns=1))
    return tracing


def test_resource_variables_override_the_defaults(
    collector: Receiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    run_node()
    monkeypatch.setenv("OTEL_RESOURCE_ATTRIBUTES", "service.name=till,service.namespace=a%20b")
    run_node()
    monkeypatch.setenv("OTEL_SERVICE_NAME", "owl")
    run_node()
    assert [
        (one["service.name"], one["service.namespace"], one["service.instance.id"])
        for one in collector.resources
    ] == [("bitebyte", "5", "node-1"), ("till", "a b", "node-1"), ("owl", "a b", "node-1")]


def test_the_traces_endpoint_beats_the_general_one_but_not_the_flag(
    collector: Receiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    with receiving() as specific:
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", f"{specific.url}/v1/traces")
        run_node(1)
        monkeypatch.delenv("OTEL_EXPORTER_OTLP_ENDPOINT")
        run_node(2)
        run_node(4, otlp_endpoint=collector.url)
    assert (len(specific.spans), len(collector.spans)) == (3, 4)


def test_the_flag_beats_the_general_endpoint(collector: Receiver) -> None:
    with receiving() as flagged:
        run_node(otlp_endpoint=flagged.url)
    assert (len(flagged.spans), len(collector.spans)) == (1, 0)


@pytest.mark.parametrize(
    "setting",
    ["OTEL_SDK_DISABLED=True", "OTEL_TRACES_EXPORTER=none", "OTEL_EXPORTER_OTLP_ENDPOINT="],
)
def test_tracing_can_be_switched_off(
    collector: Receiver, monkeypatch: pytest.MonkeyPatch, setting: str
) -> None:
    monkeypatch.setenv(*setting.split("="))
    assert run_node() is None


def test_a_node_without_tracing_does_not_import_the_sdk() -> None:
    # FastAPI imports the API package in any case.
    sdk = ("opentelemetry.sdk", "opentelemetry.exporter", "google.protobuf")
    script = f"""
import sys
from bitebyte.config.node import load_node_config
from bitebyte.main.process import open_tracing
with open_tracing(load_node_config(**{NODE})):
    print([name for name in sys.modules if name.startswith({sdk})])
"""
    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "[]\n"


def test_the_batch_size_is_configurable(
    collector: Receiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "2")
    run_node(6)
    assert (len(collector.spans), len(collector.resources)) == (6, 3)


def test_the_queue_size_is_configurable(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OTEL_BSP_MAX_QUEUE_SIZE", "4")
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_TIMEOUT", "0.1")
    with socket.create_server(("127.0.0.1", 0)) as silent:
        tracing = run_node(1000, otlp_endpoint=f"http://127.0.0.1:{silent.getsockname()[1]}")
    assert tracing is not None
    assert tracing.export.dropped_count > 900


@pytest.mark.parametrize("size", ["0", "-1", "many", "9" * 30])
def test_an_invalid_size_is_logged_and_ignored(
    collector: Receiver, monkeypatch: pytest.MonkeyPatch, size: str
) -> None:
    monkeypatch.setenv("OTEL_BSP_MAX_QUEUE_SIZE", size)
    monkeypatch.setattr("bitebyte.telemetry.span_export.log", log := CapturingLogger())
    run_node()
    assert "OTEL_BSP_MAX_QUEUE_SIZE" in [call.kwargs.get("variable") for call in log.calls]
    assert len(collector.spans) == 1


def test_a_malformed_header_stays_out_of_the_log(
    collector: Receiver, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_HEADERS", "Authorization: Bearer sesame")
    with caplog.at_level("WARNING", "opentelemetry"):
        run_node()
    assert "sesame" not in caplog.text


@pytest.mark.parametrize(
    ("connection", "is_proxied", "forwarded", "expected"),
    [
        ("https", False, b"http", "https"),
        ("http", False, b"https", "http"),
        ("http", True, b"HTTPS, http", "https"),
        ("https", True, b"gopher", "https"),
    ],
)
def test_the_scheme_is_the_one_that_the_client_used(
    connection: str, is_proxied: bool, forwarded: bytes, expected: str
) -> None:
    traces = RequestTraces(Tracer(Sampler(), [].append), is_proxied=is_proxied)
    span = traces.begin("GET", "/", [(b"x-forwarded-proto", forwarded)], connection)
    assert span is not None
    assert span.attributes["url.scheme"] == expected


def test_the_span_of_an_unknown_method_is_named_http() -> None:
    span = RequestTraces(Tracer(Sampler(), [].append)).begin("BREW", "/", [])
    assert span is not None
    assert (span.name, span.attributes["http.request.method"]) == ("HTTP", "_OTHER")


@pytest.mark.usefixtures("collector")
@pytest.mark.parametrize("variable", ["SSL_CERT_FILE", "OTEL_EXPORTER_OTLP_CERTIFICATE"])
def test_the_collector_may_use_a_private_ca(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, variable: str
) -> None:
    files = Authority(tmp_path).issue("localhost")
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(files.certificate_file, files.key_file)
    for inherited in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(inherited, raising=False)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "another.crt"))
    monkeypatch.setenv(variable, str(tmp_path / "ca.crt"))
    with receiving(tls=tls) as private:
        run_node(otlp_endpoint=private.url.replace("127.0.0.1", "localhost"))
    assert len(private.spans) == 1
