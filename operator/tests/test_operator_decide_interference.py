"""Property tests for `decide` in a Kubernetes cluster that has other controllers.

One object is refused or mutated for ever while a fault occurs. The model is that of `decide_world`,
run in a random order and with a clock. What the API server returns for an apply counts as settled
(`test_operator_settled`), so a mutation here is one that undoes a step: it succeeds without effect.
"""

import random
from typing import NamedTuple

import msgspec
import pytest
from decide_events import faults, progress
from decide_explore import begin
from decide_invariants import broken_by_decision, broken_in_world, is_goal
from decide_observations import decision_in, observe
from decide_steps import act, write_status
from decide_world import NAME, DesiredSpec, Scenario, Storage, World

from bitebyte_operator.attempts import STUCK_AFTER_S, Attempts
from bitebyte_operator.decide.stuck_steps import describe_step
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import ObjectRef
from bitebyte_operator.model.status import DEGRADED
from bitebyte_operator.model.steps import (
    AddFinalizer,
    ApplyObjects,
    DeletePod,
    GrowClaim,
    OrphanPods,
    ReleaseClaim,
    SetReplicas,
    StampClaim,
    Step,
    Wait,
)

pytestmark = pytest.mark.part("operator-model")

SEEDS = 4
ROUNDS = 120
"""Ample for a change and a repair, even if every step has to pass a stuck one."""
ROUND_S = STUCK_AFTER_S / 2
SET = ObjectRef("StatefulSet", NAME)
CONTROLLER = ObjectRef("controller", "StatefulSet")
OBJECTS = (
    SET,
    CONTROLLER,
    ObjectRef("Ingress", NAME),
    ObjectRef("BarCluster", NAME),
    ObjectRef("Pod", f"{NAME}-2"),
    ObjectRef("PersistentVolumeClaim", f"data-{NAME}-0"),
)
CHANGES = (
    DesiredSpec(3),
    DesiredSpec(3, template=1),
    DesiredSpec(5),
    DesiredSpec(3, policy="Delete"),
    DesiredSpec(3, storage=Storage(size_gib=2)),
)


class Run(NamedTuple):
    world: World
    last: Decision
    writes_at_rest: int


def objects_of(step: Step) -> tuple[ObjectRef, ...]:
    match step:
        case ApplyObjects():
            return step.objects
        case SetReplicas() | OrphanPods():
            return (SET,)
        case AddFinalizer():
            return (ObjectRef("BarCluster", NAME),)
        case DeletePod():
            return (ObjectRef("Pod", step.name),)
        case GrowClaim() | ReleaseClaim() | StampClaim():
            return (ObjectRef("PersistentVolumeClaim", step.name),)
        case _:
            return ()


def run(scenario: Scenario, blocked: ObjectRef, error: str, rng: random.Random) -> Run:
    """Runs the operator while no write to `blocked` has any effect, and checks its safety."""
    world, attempts = begin(scenario)._replace(spec_index=1), Attempts()
    fault_round, writes_at_rest = rng.randrange(12), 0
    decision = decision_in(world, scenario)
    for number in range(ROUNDS):
        seen = observe(world, scenario)
        differ = (*seen.objects_that_differ, *([blocked] if blocked.kind == "Ingress" else []))
        stuck = attempts.stuck(number * ROUND_S)
        seen = msgspec.structs.replace(seen, objects_that_differ=differ, stuck_steps=stuck)
        if blocked == CONTROLLER and seen.stateful_set is not None:
            # It still creates pods, but no longer reports which generation it has seen.
            behind = msgspec.structs.replace(seen.stateful_set, observed_generation=0)
            seen = msgspec.structs.replace(seen, stateful_set=behind)
        decision = decision_in(world, scenario, seen)
        assert not broken_by_decision(decision, world, scenario), decision.step
        attempts.record(decision.pending_steps, number * ROUND_S)
        targets = objects_of(decision.step)
        attempts.record_outcome(describe_step(decision.step), error if blocked in targets else "")
        if targets == (blocked,):
            world = write_status(decision, world, world) or world
        else:
            writes_at_rest += number > ROUNDS - 10 and not isinstance(decision.step, Wait)
            world = act(decision, world, world, scenario)
        events = list(progress(world, scenario))
        if number >= fault_round:
            events = list(faults(world, scenario)) or events
        world = rng.choice(events)[1] if events else world
        assert not broken_in_world(world, scenario)
    return Run(world, decision, writes_at_rest)


@pytest.mark.parametrize("blocked", OBJECTS, ids=lambda ref: ref.kind)
def test_a_blocked_object_is_named_and_starves_no_repair(blocked: ObjectRef) -> None:
    for change in CHANGES:
        for seed in range(SEEDS):
            rng, case = random.Random(seed), f"{change}, seed {seed}"
            scenario = Scenario(case, (DesiredSpec(3), change), begins_with=3, disks_lost=1)
            error = "denied by a policy" if seed % 2 else ""
            world, last, writes_at_rest = run(scenario, blocked, error, rng)

            assert world.disks_lost == 1, case
            assert all(map(world.is_up, world.voters)), f"not repaired: {case}"
            assert writes_at_rest == 0, case
            degraded = last.status.condition(DEGRADED)
            assert degraded is not None
            if is_goal(world, last, scenario):
                assert (degraded.status, last.pending_steps) == ("False", ()), case
            else:
                name = blocked.kind if blocked.name == NAME else blocked.name
                assert name in degraded.message, case
                assert blocked == CONTROLLER or error in degraded.message, case
                operation = last.status.operation
                assert operation is None or operation.type != "Repair", case
