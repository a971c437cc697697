"""Members that place plain orders by compiled code, under all faults, beside the rules."""

import pytest
from msgspec.structs import replace

from bitebyte.node.identity_map import IdentityMap
from bitebyte_simulation.buggify import IS_COMPILED
from bitebyte_simulation.expansion import RunOptions, expand
from bitebyte_simulation.run import run_plan


def test_compiled_members_break_no_invariant(monkeypatch: pytest.MonkeyPatch) -> None:
    packed, put_packed = [], IdentityMap.put_packed

    def counting(rows: IdentityMap, entries: list[object]) -> None:
        packed.extend(entries)
        put_packed(rows, entries)

    monkeypatch.setattr(IdentityMap, "put_packed", counting)
    for seed in range(16):
        plan = expand(seed, RunOptions())
        outcome = run_plan(replace(plan, bounds={**plan.bounds, IS_COMPILED: 1}))
        assert outcome.violation is None, seed
    assert len(packed) > 100
