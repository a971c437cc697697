"""The operator follows OpenTelemetry's environment variables."""

import os
import socket
import ssl
from functools import partial
from pathlib import Path

import pytest
import urllib3.connection
from peer_certificates import Authority
from urllib3.util import create_urllib3_context

from bitebyte_e2e.monitoring.otlp_receiver import receiving
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator import trace_export
from bitebyte_operator.settings import read_settings

REQUIRED = {"BITEBYTE_OPERATOR_NAMESPACE": "bars"}

SILENCE_S = 0.1
"""How long a test reads from a connection that must stay open."""


def export_one(endpoint: str) -> None:
    with trace_export.exporting(endpoint, {"service.name": "bitebyte-operator"}) as tracer:
        tracer.start_span("reconcile BarCluster").end()


def test_the_variables_choose_endpoint_service_name_and_sampler(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(trace_export, "CLOSE_MS_MAX", 1000 * DEADLINE_S)
    with receiving() as general, receiving() as specific:
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", general.url)
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", f"{specific.url}/v1/traces")
        monkeypatch.setenv("OTEL_SERVICE_NAME", "owl")
        settings = read_settings(os.environ | REQUIRED)
        assert settings.is_tracing
        export_one(settings.otlp_endpoint)
        monkeypatch.setenv("OTEL_TRACES_SAMPLER", "always_off")
        export_one(settings.otlp_endpoint)
    assert [one["service.name"] for one in specific.resources] == ["owl"]
    assert not general.spans


def test_collector_with_a_private_ca_is_trusted_on_python_3_13(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    strict = partial(create_urllib3_context, verify_flags=ssl.VERIFY_X509_STRICT)
    monkeypatch.setattr(urllib3.connection, "create_urllib3_context", strict)
    monkeypatch.setattr(trace_export, "CLOSE_MS_MAX", 1000 * DEADLINE_S)
    for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):  # These override OTEL_* in requests.
        monkeypatch.delenv(name, raising=False)
    Authority(tmp_path, has_key_usage=False).issue("localhost")
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_CERTIFICATE", str(tmp_path / "ca.crt"))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(tmp_path / "localhost.crt", tmp_path / "localhost.key")
    with receiving(tls=tls) as collector:
        export_one(collector.url.replace("127.0.0.1", "localhost"))
    assert collector.spans


@pytest.mark.parametrize("off", [{"OTEL_SDK_DISABLED": "True"}, {"OTEL_TRACES_EXPORTER": "none"}])
def test_tracing_can_be_switched_off(off: dict[str, str]) -> None:
    on = REQUIRED | {"BITEBYTE_OPERATOR_OTLP_ENDPOINT": "http://collector:4318"}
    assert [read_settings(one).is_tracing for one in (REQUIRED, on, on | off)] == [
        False,
        True,
        False,
    ]


def test_the_operator_exits_without_waiting_for_the_collector(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(trace_export, "CLOSE_MS_MAX", 10)
    with socket.create_server(("127.0.0.1", 0)) as collector:
        export_one(f"http://127.0.0.1:{collector.getsockname()[1]}")
        connection, _ = collector.accept()
        with connection:
            connection.settimeout(SILENCE_S)
            # An exporter that had waited for its own timeout would have closed the connection.
            with connection.makefile("rb") as request, pytest.raises(TimeoutError):
                request.read()
            connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
