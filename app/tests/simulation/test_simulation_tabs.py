"""Simulates tabs under faults: each payment is recorded once, and matches its response."""

import pytest

from bitebyte.domain.billing import till_requests
from bitebyte.domain.orders.amendments import Amendment
from bitebyte_simulation.plan_generation import RunOptions
from bitebyte_simulation.run import run_seed

pytestmark = pytest.mark.part("components", order=2)


WITH_TABS = RunOptions(has_tabs=True, voter_count=3, operation_count=120)


def test_tab_workload_violates_no_invariant_under_faults() -> None:
    assert [run_seed(seed, WITH_TABS).violation for seed in range(8)] == [None] * 8


@pytest.mark.part("search")
def test_simulator_detects_a_till_that_ignores_idempotency_keys(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(till_requests, "repeat_of", lambda *_: None)
    # Edits use the same keys, so some seeds fail the stock linearizability check first.
    found = filter(None, (run_seed(seed, WITH_TABS).violation for seed in range(60)))
    assert any(one.invariant == "payments are booked once, and as told" for one in found)


@pytest.mark.parametrize("forgotten", ["take_off_tabs", "_move_stock"])
def test_simulator_detects_an_order_edit_that_skips_the_tab_or_the_stock(
    monkeypatch: pytest.MonkeyPatch, forgotten: str
) -> None:
    monkeypatch.setattr(Amendment, forgotten, lambda *_: None)
    assert any(run_seed(seed, WITH_TABS).violation for seed in range(8))
