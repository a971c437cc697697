"""The operator's metrics match their reference page, and series are added and removed correctly."""

import re
import time
from pathlib import Path

from controller_scene import series_of
from decide_builders import NOW_S, barcluster, decided, observation, pod, previous_status, settled
from msgspec.structs import replace
from test_operator_documentation import condition_table_rows

from bitebyte_operator.metrics.catalogue import BARCLUSTER, CATALOGUE, PHASES, Kind, Outcome
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.metrics.reference_page import write_page
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Observed

PAGE = Path(__file__).parents[2] / "docs" / "reference" / "metrics-operator.md"
KEY = ("bars", "night-owl")
ADDED_BY_PROMETHEUS = {"job", "instance", "pod", "namespace"}


def metrics_after(cluster: BarCluster, seen: Observed) -> Metrics:
    """Returns the metrics after one successful reconciliation."""
    metrics = Metrics()
    metrics.begin(KEY)
    metrics.begin_reconcile(KEY, NOW_S)
    metrics.record_read(cluster, previous_status(), watch_lag_s=0)
    metrics.record(cluster, seen, settled(cluster, seen).status, NOW_S)
    metrics.end_reconcile(KEY, Outcome.SUCCESS, 0.2)
    return metrics


def test_reference_page_matches_the_catalogue():
    assert PAGE.read_text() == write_page(), "run `make reference`"


def test_names_and_labels_follow_the_rules_of_prometheus():
    names = [metric.name for metric in CATALOGUE]
    assert len(set(names)) == len(names)
    for metric in CATALOGUE:
        assert re.fullmatch(r"bitebyte_(operator|barcluster)_[a-z_]+", metric.name)
        assert metric.help.endswith("."), metric.name
        assert bool(metric.buckets) == (metric.kind is Kind.HISTOGRAM)
        assert not ADDED_BY_PROMETHEUS & set(metric.label_names), metric.name
        own = metric.labels[len(BARCLUSTER) :] if metric.is_per_cluster else metric.labels
        assert all(label.values for label in own), metric.name


def test_phases_are_the_reasons_of_the_progressing_condition():
    reasons = [reasons for name, reasons, _ in condition_table_rows() if name == "Progressing"]
    assert set(PHASES) == set().union(*reasons)


def test_counters_start_at_zero_so_that_the_first_increase_is_visible():
    metrics = Metrics()
    metrics.begin(KEY)
    for metric in CATALOGUE:
        if metric.kind is Kind.COUNTER:
            values = series_of(metrics, metric.name)
            series = 1
            for label in metric.labels:
                series *= max(1, len(label.values))
            text = metrics.exposition()[0].decode()
            assert len(re.findall(rf"^{metric.name}[{{ ]", text, re.MULTILINE)) == series
            assert set(values.values()) == {0.0}, metric.name


def test_marked_cluster_counts_as_a_copy_until_it_serves_guests():
    def is_copy(mark: str, ingress: object = None) -> list[float]:
        cluster = replace(barcluster(ingress=ingress), requests=AdminRequests(test_copy=mark))
        metrics = metrics_after(cluster, observation())
        return list(series_of(metrics, "bitebyte_barcluster_is_copy").values())

    assert is_copy("true") == [1]
    assert is_copy("") == is_copy("true", ingress={"host": "bar.example"}) == [0]


def test_idle_cluster_reports_healthy_gauges():
    metrics = metrics_after(barcluster(), observation())
    members = series_of(metrics, "bitebyte_barcluster_members")
    assert members == {
        "desired": 3,
        "pods": 3,
        "ready": 3,
        "current": 3,
        "voters": 3,
        "learners": 0,
    }
    phases = series_of(metrics, "bitebyte_barcluster_phase")
    assert [phase for phase, is_now in phases.items() if is_now] == ["Settled"]
    assert series_of(metrics, "bitebyte_barcluster_condition")["Ready"] == 1
    assert series_of(metrics, "bitebyte_barcluster_fault_tolerance") == {"": 1}
    assert series_of(metrics, "bitebyte_barcluster_upgrade_in_progress") == {"": 0}
    assert series_of(metrics, "bitebyte_operator_last_success_timestamp_seconds") == {"": NOW_S}


def test_upgrade_is_in_progress_until_the_last_pod_is_updated():
    metrics = metrics_after(barcluster(), observation([pod(0, new=False), pod(1), pod(2)]))
    assert series_of(metrics, "bitebyte_barcluster_members")["current"] == 2
    assert series_of(metrics, "bitebyte_barcluster_upgrade_in_progress") == {"": 1}
    assert series_of(metrics, "bitebyte_barcluster_phase")["Upgrading"] == 1


def test_generation_lag_is_reported_until_a_reconciliation_succeeds():
    metrics = Metrics()
    cluster = barcluster(generation=9)
    metrics.record_read(cluster, previous_status(), watch_lag_s=70)
    assert series_of(metrics, "bitebyte_barcluster_generation_lag") == {"": 2}
    assert series_of(metrics, "bitebyte_operator_watch_lag_seconds") == {"": 70}
    metrics.record(cluster, observation(), decided(cluster).status, NOW_S)
    assert series_of(metrics, "bitebyte_barcluster_generation_lag") == {"": 0}


def test_reconcile_start_series_exists_only_during_a_reconciliation():
    start = "bitebyte_operator_reconcile_start_timestamp_seconds"
    metrics = Metrics()
    metrics.begin_reconcile(KEY, NOW_S)
    assert series_of(metrics, start) == {"": NOW_S}
    metrics.end_reconcile(KEY, Outcome.BUG, 0.2)
    assert series_of(metrics, start) == {}
    assert series_of(metrics, "bitebyte_operator_reconciles_total")["bug"] == 1


def test_convergence_time_is_recorded_when_the_cluster_becomes_ready_again():
    count = "bitebyte_operator_convergence_duration_seconds_count"
    total = "bitebyte_operator_convergence_duration_seconds_sum"
    metrics = Metrics()
    fine = settled().status
    seen = observation([pod(0), pod(1), pod(2, ready=False)])
    broken = decided(observed=seen, status=fine, now_s=NOW_S).status
    repaired = decided(status=broken, now_s=NOW_S + 40).status
    metrics.record_change(broken, broken, NOW_S + 20)
    assert series_of(metrics, count) == {"": 0}
    metrics.record_change(broken, repaired, NOW_S + 40)
    metrics.record_change(repaired, repaired, NOW_S + 60)
    assert series_of(metrics, count) == {"": 1}
    assert series_of(metrics, total) == {"": 40}


def test_cluster_that_never_reconciles_still_has_the_series_for_alerts():
    last_success = "bitebyte_operator_last_success_timestamp_seconds"
    metrics = Metrics()
    before_s = time.time()
    metrics.begin(KEY)
    began_s = series_of(metrics, last_success)[""]
    assert before_s <= began_s <= time.time()
    for number in range(3):
        metrics.begin_reconcile(KEY, NOW_S + number)
        # The status is written before the step that fails.
        metrics.record_read(barcluster(), previous_status(), watch_lag_s=0)
        metrics.end_reconcile(KEY, Outcome.ERROR, 0.2)
    assert series_of(metrics, last_success) == {"": began_s}
    assert series_of(metrics, "bitebyte_barcluster_condition")["Ready"] == 0


def test_forget_removes_all_series_of_a_cluster():
    metrics = metrics_after(barcluster(deleted=True), observation())
    assert "night-owl" in metrics.exposition()[0].decode()
    metrics.forget(KEY)
    assert "night-owl" not in metrics.exposition()[0].decode()
