"""A scrape is rendered in slices, because orders and heartbeats share its event loop."""

import asyncio

import pytest
from prometheus_client import CollectorRegistry, ProcessCollector
from prometheus_client.exposition import choose_encoder

from bitebyte.telemetry import exposition
from bitebyte.telemetry.definitions import Label
from bitebyte.telemetry.metrics import Metrics
from bitebyte.telemetry.registry import Registry


@pytest.mark.parametrize(
    "accept",
    [
        "",
        "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5",
        *(
            f"{media_type};version=1.0.0;escaping={escaping}"
            for media_type in ("text/plain", "application/openmetrics-text")
            for escaping in ("allow-utf-8", "underscores", "dots", "values")
        ),
    ],
)
def test_sliced_scrape_equals_the_client_librarys_output(accept):
    metrics, whole = Metrics(), CollectorRegistry()
    for number in range(20):
        metrics.requests.duration.at("GET", f'/"limón"\n# EOF\n{number}', "2xx").observe(0.2)
    collectors = metrics.registry.collectors
    # CPU time would differ between the two pages.
    collectors[:] = [one for one in collectors if not isinstance(one, ProcessCollector)]
    for collector in collectors:
        whole.register(collector)
    encode, content_type = choose_encoder(accept)
    page = asyncio.run(exposition.expose(metrics.registry, accept))
    assert page[:2] == (encode(whole), content_type)


def test_other_tasks_run_while_one_large_metric_is_rendered(monkeypatch):
    monkeypatch.setattr(exposition, "TURN_S_MAX", -1)  # Makes the count independent of the CPU.
    registry = Registry()
    registry.counters("large_total", "Large.", Label("number", tuple(map(str, range(2_000)))))

    async def count_turns():
        scrape, turns = asyncio.create_task(exposition.expose(registry, "")), 0
        while not scrape.done():
            await asyncio.sleep(0)
            turns += 1
        await scrape
        return turns

    assert asyncio.run(count_turns()) >= 20
