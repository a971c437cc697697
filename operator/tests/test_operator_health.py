"""The operator's probes and metrics, as the kubelet and Prometheus request them."""

import asyncio
import contextlib

import aiohttp
import pytest

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator import health
from bitebyte_operator.metrics.recording import Metrics

OPENMETRICS = "application/openmetrics-text"


def serving() -> contextlib.AbstractAsyncContextManager[int]:
    unready = {"/livez": lambda: "", "/readyz": lambda: "no API server"}
    return health.serving_health(unready, Metrics(), host="127.0.0.1", port=0)


@pytest.mark.parametrize(
    ("request_line", "media_type", "status", "text"),
    [
        ("GET /livez?verbose", "text/plain", 200, "ok\n"),
        ("GET /readyz", "text/plain", 503, "no API server\n"),
        ("HEAD /readyz", "text/plain", 503, ""),
        ("GET /metrics", "text/plain", 200, "bitebyte_operator_is_leader 0"),
        ("GET /metrics", OPENMETRICS, 200, "# EOF"),
        ("POST /livez", "text/plain", 405, "GET only"),
        ("GET /healthz", "text/plain", 404, "/livez"),
    ],
)
async def test_each_path_responds(
    request_line: str, media_type: str, status: int, text: str
) -> None:
    method, path = request_line.split()
    headers = {"Accept": f"{media_type};version=1.0.0"}
    async with (
        serving() as port,
        aiohttp.request(method, f"http://127.0.0.1:{port}{path}", headers=headers) as response,
    ):
        assert (response.status, response.content_type) == (status, media_type)
        assert response.headers["Connection"] == "close"
        assert text in await response.text()


@pytest.mark.parametrize(("lifetime_s", "count"), [(0.01, 1), (3600, health.CONNECTIONS_MAX + 1)])
async def test_idle_and_excess_connections_are_closed(
    monkeypatch: pytest.MonkeyPatch, lifetime_s: float, count: int
) -> None:
    monkeypatch.setattr(health, "REQUEST_S_MAX", lifetime_s)

    async with asyncio.timeout(DEADLINE_S), serving() as port:
        streams = [await asyncio.open_connection("127.0.0.1", port) for _ in range(count)]
        assert await streams[-1][0].read() == b""
        for _, writer in streams:
            writer.close()
