"""The verdict of `make soak` on three days of synthetic samples: noise passes and leaks fail."""

import random

import pytest

from bitebyte_soak.expectations import expected
from bitebyte_soak.verdict import Outcome, Sample, judge

MIB = 2**20
ORDERS = 21_600
ENTRIES_PER_ORDER = 5.7


def healthy(orders, chance, cached_max):
    entries = ENTRIES_PER_ORDER * orders
    is_hashing = chance.random() < 0.1
    cached = min(5 * orders, 12_000 + orders, cached_max)
    warmed_up = 30 * MIB * min(1, orders / 2_500)
    return {
        "memory_bytes:node-1": 80 * MIB + warmed_up + 500 * cached + 19 * MIB * is_hashing,
        "cached_rows:node-1": cached,
        "descriptors:node-1": chance.randint(40, 60),
        "threads:node-1": 9,
        "cpu_percent:of the load's own": chance.uniform(700, 800),
        "latency_p50_ms:order": chance.choice((10, 12, 15, 400)),
        "rows:raft_log": min(entries, 10_000 + entries % 2_500),
        "rows:applied_entry": min(entries, 100_000 + entries % 1_000),
        "rows:idempotency_records": min(orders, 14_400),
        "rows:orders": orders,
        "rows:bars": 1,
        "table_bytes:orders": 1_500 * orders,
        "folder_bytes:WAL": min(256, 16 + orders // 20) * MIB,
    }


def findings(*, orders=ORDERS, leaks=None, cached_max=145_000):
    """Evaluates a synthetic run. `leaks` maps a series to its extra growth per order."""
    chance, samples = random.Random(1), []
    for served in range(0, orders + 1, 300):
        values = healthy(served, chance, cached_max)
        for name, each in (leaks or {}).items():
            values[name] = values.get(name, 0) + each * served
        samples.append(Sample(served, values))
    return {finding.name: finding for finding in judge(samples, expected)}


def named(found, outcome):
    return {name for name, finding in found.items() if finding.outcome == outcome}


def test_healthy_run_is_flat_except_for_orders_and_the_row_cache():
    found = findings()
    assert named(found, Outcome.GROWS) == {"rows:orders", "table_bytes:orders"}
    assert named(found, Outcome.FILLING) == {"cached_rows:node-1", "memory_bytes:node-1"}
    assert len(named(found, Outcome.FLAT)) == len(found) - 4
    assert found["table_bytes:orders"].per_order == 1_500


@pytest.mark.parametrize(
    ("name", "each"),
    [
        ("memory_bytes:node-1", 1_000),
        ("descriptors:node-1", 1 / 300),
        ("threads:node-1", 1 / 1_000),
        ("cpu_percent:of the load's own", 1 / 50),
        ("latency_p50_ms:order", 1 / 100),
        ("rows:raft_log", 1),
        ("rows:applied_entry", 1),
        ("rows:idempotency_records", 1 / 3),
        ("rows:orders", 1 / 100),
        ("rows:bars", 1 / 1_000),
        ("rows:unforeseen", 1 / 1_000),
        ("table_bytes:orders", 1_000),
        ("folder_bytes:WAL", 4_000),
    ],
)
def test_a_leak_fails_its_series_and_no_other(name, each):
    assert named(findings(leaks={name: each}), Outcome.FAILS) == {name}


@pytest.mark.parametrize(("hours", "leak_bytes"), [(30, 600), (96, 150)])
def test_memory_leak_is_detected_once_the_row_cache_is_full(hours, leak_bytes):
    run = {"orders": 300 * hours, "cached_max": 7_000}
    assert findings(**run)["memory_bytes:node-1"].outcome == Outcome.FLAT
    leaking = findings(**run, leaks={"memory_bytes:node-1": leak_bytes})
    assert leaking["memory_bytes:node-1"].outcome == Outcome.FAILS


def test_table_that_has_not_been_trimmed_yet_is_reported_as_filling():
    found = findings(orders=ORDERS // 3)
    assert {"rows:applied_entry", "rows:idempotency_records"} <= named(found, Outcome.FILLING)
    assert found["rows:raft_log"].outcome == Outcome.FLAT


def test_short_run_checks_tables_but_not_trends():
    found = findings(orders=300, leaks={"descriptors:node-1": 1, "rows:unforeseen": 1})
    assert found["descriptors:node-1"].outcome == Outcome.NOT_JUDGED
    assert named(found, Outcome.FAILS) == {"rows:unforeseen"}
