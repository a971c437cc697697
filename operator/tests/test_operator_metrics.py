"""The operator's metrics: the page says what there is, and series come and go as it says."""

import re
import time
from pathlib import Path

from decide_looks import NOW_S, bar, decided, look, pod, remembered, settled
from test_operator_documentation import rows_of_the_page

from bitebyte_operator.metrics import Metrics, Outcome
from bitebyte_operator.metrics.catalogue import CATALOGUE, PHASES
from bitebyte_operator.metrics.definitions import BARCLUSTER, Kind
from bitebyte_operator.metrics.reference_page import write_page
from bitebyte_operator.model import BarCluster, Observed

PAGE = Path(__file__).parents[2] / "docs" / "reference" / "metrics-operator.md"
KEY = ("bars", "night-owl")
ADDED_BY_PROMETHEUS = {"job", "instance", "pod", "namespace"}


def series_of(metrics: Metrics, name: str) -> dict[str, float]:
    """Values by the last label, the one that is not of the BarCluster; as Prometheus reads them."""
    text = metrics.exposition()[0].decode()
    lines = re.findall(rf"^{name}(?:\{{(.*)\}})? (\S+)$", text, re.MULTILINE)
    found: dict[str, float] = {}
    for labels, value in lines:
        own = [one for one in re.findall(r'(\w+)="(.*?)"', labels) if one[0][:9] != "resource_"]
        found[own[0][1] if own else ""] = float(value)
    return found


def told(cluster: BarCluster, seen: Observed) -> Metrics:
    """After one pass that went through."""
    metrics = Metrics()
    metrics.begin(KEY)
    metrics.begin_reconcile(KEY, NOW_S)
    metrics.record_read(cluster, remembered(), watch_lag_s=0)
    metrics.record(cluster, seen, settled(cluster, seen).status, NOW_S)
    metrics.end_reconcile(KEY, Outcome.SUCCESS, 0.2)
    return metrics


def test_the_page_says_what_the_catalogue_says():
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


def test_a_phase_is_a_reason_of_progressing():
    reasons = [reasons for name, reasons, _ in rows_of_the_page() if name == "Progressing"]
    assert set(PHASES) == set().union(*reasons)


def test_what_happens_is_counted_from_zero_so_that_the_first_time_shows():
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


def test_a_bar_at_rest_shows_so():
    metrics = told(bar(), look())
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


def test_an_upgrade_shows_until_the_last_pod_has_the_new_template():
    metrics = told(bar(), look([pod(0, new=False), pod(1), pod(2)]))
    assert series_of(metrics, "bitebyte_barcluster_members")["current"] == 2
    assert series_of(metrics, "bitebyte_barcluster_upgrade_in_progress") == {"": 1}
    assert series_of(metrics, "bitebyte_barcluster_phase")["Upgrading"] == 1


def test_a_spec_that_the_status_does_not_know_yet_shows_until_a_pass_went_through():
    metrics = Metrics()
    cluster = bar(generation=9)
    metrics.record_read(cluster, remembered(), watch_lag_s=70)
    assert series_of(metrics, "bitebyte_barcluster_generation_lag") == {"": 2}
    assert series_of(metrics, "bitebyte_operator_watch_lag_seconds") == {"": 70}
    metrics.record(cluster, look(), decided(cluster).status, NOW_S)
    assert series_of(metrics, "bitebyte_barcluster_generation_lag") == {"": 0}


def test_a_pass_that_never_ends_shows_and_one_that_has_ended_does_not():
    start = "bitebyte_operator_reconcile_start_timestamp_seconds"
    metrics = Metrics()
    metrics.begin_reconcile(KEY, NOW_S)
    assert series_of(metrics, start) == {"": NOW_S}
    metrics.end_reconcile(KEY, Outcome.BUG, 0.2)
    assert series_of(metrics, start) == {}
    assert series_of(metrics, "bitebyte_operator_reconciles_total")["bug"] == 1


def test_the_time_that_a_bar_was_not_as_wanted_is_counted_when_it_is_again():
    count = "bitebyte_operator_convergence_duration_seconds_count"
    total = "bitebyte_operator_convergence_duration_seconds_sum"
    metrics = Metrics()
    fine = settled().status
    seen = look([pod(0), pod(1), pod(2, ready=False)])
    broken = decided(observed=seen, status=fine, now_s=NOW_S).status
    mended = decided(status=broken, now_s=NOW_S + 40).status
    metrics.record_change(broken, broken, NOW_S + 20)
    assert series_of(metrics, count) == {"": 0}
    metrics.record_change(broken, mended, NOW_S + 40)
    metrics.record_change(mended, mended, NOW_S + 60)
    assert series_of(metrics, count) == {"": 1}
    assert series_of(metrics, total) == {"": 40}


def test_a_bar_that_no_pass_ever_gets_through_with_has_what_alerts_ask_for():
    last_success = "bitebyte_operator_last_success_timestamp_seconds"
    metrics = Metrics()
    before_s = time.time()
    metrics.begin(KEY)
    began_s = series_of(metrics, last_success)[""]
    assert before_s <= began_s <= time.time()
    for number in range(3):
        metrics.begin_reconcile(KEY, NOW_S + number)
        # The status is written before the step that fails.
        metrics.record_read(bar(), remembered(), watch_lag_s=0)
        metrics.end_reconcile(KEY, Outcome.ERROR, 0.2)
    assert series_of(metrics, last_success) == {"": began_s}
    assert series_of(metrics, "bitebyte_barcluster_condition")["Ready"] == 0


def test_all_series_of_a_bar_go_with_it():
    metrics = told(bar(deleted=True), look())
    assert "night-owl" in metrics.exposition()[0].decode()
    metrics.forget(KEY)
    assert "night-owl" not in metrics.exposition()[0].decode()
