"""Simulates orders of doubles during a happy hour while members crash."""

import pytest

from bitebyte.domain.orders import line_pricing
from bitebyte_simulation.plan_generation import RunOptions, expand
from bitebyte_simulation.run import run_plan

pytestmark = pytest.mark.part("components", order=2)


PLANS = [expand(seed, RunOptions(has_choices=True)) for seed in range(6)]


def test_doubles_are_neither_lost_nor_oversold() -> None:
    assert [run_plan(plan).violation for plan in PLANS] == [None] * len(PLANS)


def test_simulator_detects_a_double_that_reserves_stock_for_a_single(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(line_pricing, "_sale", line_pricing._sale.__wrapped__)
    monkeypatch.setattr(line_pricing, "recipe_with", lambda recipe, _: recipe)
    assert any(run_plan(plan).violation for plan in PLANS)
