"""Simulates high load, with batched commands and orders, under all kinds of fault."""

import pytest
from msgspec.structs import replace

from bitebyte.node.node import Node
from bitebyte.node.propose.batching import Batcher
from bitebyte_simulation.buggify import IS_RUSH
from bitebyte_simulation.plan_generation import RunOptions, expand
from bitebyte_simulation.run import run_plan

pytestmark = pytest.mark.part("components", order=2)


def test_batching_under_high_load_violates_no_invariant(monkeypatch: pytest.MonkeyPatch) -> None:
    held, sizes, holds_back, propose_orders = [], [], Batcher.holds_back, Node.propose_orders

    def noting_held(gathering: Batcher) -> bool:
        held.append(holds_back(gathering))
        return held[-1]

    def noting_size(node: Node, commands: list, **more: float) -> object:
        sizes.append(len(commands))
        return propose_orders(node, commands, **more)

    monkeypatch.setattr(Batcher, "holds_back", noting_held)
    monkeypatch.setattr(Node, "propose_orders", noting_size)
    for seed in (*range(12), 17, 29):
        plan = expand(seed, RunOptions(voter_count=3, operation_count=150))
        bounds = {**plan.bounds, IS_RUSH: 1}
        assert run_plan(replace(plan, bounds=bounds)).violation is None, seed
    assert sum(held) > 20
    assert sum(size > 1 for size in sizes) > 20
