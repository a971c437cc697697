"""A rolling upgrade under faults, during which an owner keeps trying to set an optional field."""

import pytest
from msgspec.structs import replace

from bitebyte.domain import commands
from bitebyte.domain.bars.bar import Bar
from bitebyte_simulation import run
from bitebyte_simulation.plan import Fault, Operation, Plan
from bitebyte_simulation.plan_generation import RunOptions, expand


def upgrade(seed: int, first_level: int) -> Plan:
    options = RunOptions(
        mode="safety", voter_count=3, has_choices=True, operation_count=30, fault_count_max=3
    )
    plan = expand(seed, options)
    restarts = [Fault(at_s=2.0 * n, kind="crash", members=(n,)) for n in (1, 2, 3)]
    edits = [Operation(at_s=float(n), client=9, kind="set_kind", member=n + 1) for n in range(12)]
    return replace(
        plan,
        first_level=first_level,
        faults=(*plan.faults, *restarts),
        operations=(*plan.operations, *edits),
    )


@pytest.mark.parametrize(("seed", "first_level"), [(0, 5), (1, 8), (2, 9)])
def test_members_agree_and_a_new_field_is_set_only_after_the_upgrade(
    seed: int, first_level: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    runs, check_end = list[run.Run](), run.Run._check_end
    monkeypatch.setattr(run.Run, "_check_end", lambda self: (runs.append(self), check_end(self)))
    assert run.run_plan(upgrade(seed, first_level)).violation is None
    rows = runs[0].world.oracle.state.rows.values()
    assert [row.kind for row in rows if isinstance(row, Bar)] == ["home"]


def test_simulator_detects_a_new_field_sent_to_an_older_member(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(commands, "field_level", lambda _: 0)
    violation = run.run_plan(upgrade(1, 8)).violation
    assert violation is not None
    assert violation.invariant == "every member understands the log"
