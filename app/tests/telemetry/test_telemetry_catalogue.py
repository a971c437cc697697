"""The metrics catalogue follows Prometheus conventions and matches its reference page."""

import re
from pathlib import Path

import pytest

from bitebyte.domain.orders.status import OPEN, OrderStatus, statuses_in
from bitebyte.telemetry.catalogue.orders import OPEN_STATUSES, STATUSES
from bitebyte.telemetry.definitions import Kind, Label, Scope
from bitebyte.telemetry.metrics import Metrics
from bitebyte.telemetry.reference import write_reference
from bitebyte.telemetry.registry import Registry

PAGE = Path(__file__).parents[3] / "docs" / "reference" / "metrics.md"
ADDED_BY_PROMETHEUS = {"job", "instance", "pod", "namespace"}


def test_metrics_reference_is_up_to_date():
    assert PAGE.read_text(encoding="utf-8") == write_reference(Metrics()), "run `make reference`"


def test_registry_exposes_exactly_the_documented_metrics():
    named = set(re.findall(r"^\| `(\w+)` \|", PAGE.read_text(encoding="utf-8"), re.MULTILINE))
    exposed = {
        family.name + ("_total" if family.type == "counter" else "")
        for collector in Metrics().registry.collectors
        for family in collector.collect()
        if not family.name.startswith(("process_", "python_"))
    }
    assert exposed == named


def test_names_and_labels_follow_the_rules_of_prometheus():
    for metric in Metrics().registry.metrics:
        assert re.fullmatch(r"(bitebyte|http_server)_[a-z0-9_]+", metric.name)
        assert metric.help.endswith("."), metric.name
        assert bool(metric.buckets) == (metric.kind is Kind.HISTOGRAM)
        assert not ADDED_BY_PROMETHEUS & {label.name for label in metric.labels}, metric.name


def test_every_counter_series_with_known_labels_starts_at_zero():
    metrics = Metrics()
    for metric, collector in zip(
        metrics.registry.metrics, metrics.registry.collectors, strict=False
    ):
        if metric.kind is not Kind.COUNTER or metric.name.startswith("bitebyte_pg_"):
            continue
        if all(label.values for label in metric.labels):
            (family,) = collector.collect()
            values = [sample.value for sample in family.samples]
            series = 1
            for label in metric.labels:
                series *= len(label.values)
            assert values == [0.0] * series, metric.name


def test_unknown_or_excess_label_values_are_recorded_as_other():
    registry = Registry()
    closed = registry.counters("closed_total", "One.", Label("outcome", ("won", "lost")))
    open_ = registry.gauge("open", "Two.", Label("peer", values_max=2), scope=Scope.LEADER)
    closed.at("stolen").inc()
    closed.at("lost in space").inc()
    for value, peer in enumerate(("a", "b", "c", "d")):
        open_.set(value, peer)
    seen = [
        {next(iter(sample.labels.values())): sample.value for sample in family.samples}
        for collector in registry.collectors
        for family in collector.collect()
    ]
    assert seen == [{"won": 0, "lost": 0, "other": 2}, {"a": 0, "b": 1, "other": 3}]


def test_registering_a_metric_twice_fails():
    registry = Registry()
    registry.counter("twice_total", "One.")
    with pytest.raises(AssertionError, match="twice_total"):
        registry.counter("twice_total", "One.")


def test_order_metrics_cover_every_order_status() -> None:
    assert sorted(STATUSES) == sorted(OrderStatus)
    assert sorted(OPEN_STATUSES) == sorted(statuses_in(OPEN))
