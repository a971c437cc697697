"""Mutation tests for the model checker: removing any rule from `decide`, or injecting a known
bug, must violate an invariant."""

from functools import partial

import pytest
import test_operator_cordon as cordons
import test_operator_decide_halts as halts
import test_operator_decide_image_change as images
import test_operator_leader_endpoint as endpoints
from decide_explore import explore
from decide_mutants import MUTANTS, Mutant
from decide_scenarios import SHALLOW

from bitebyte_operator.decide import rules
from bitebyte_simulation.mutation import mutated

pytestmark = pytest.mark.part("mutation")


SCENARIOS = {scenario.name: scenario for scenario in SHALLOW}

SCENARIO_OF_RULE = {
    "delete_as_the_policy_says": "delete with the data",
    "change_nothing_while_paused": "a pause",
    "latch_the_cluster_id": "create 3, blind",
    "hold_the_finalizer": "delete with the data",
    "keep_objects_as_wanted": "create 3, blind",
    "let_the_stateful_set_catch_up": "an upgrade that is taken back",
    "give_every_member_a_pod": "meddling",
    "begin_the_cluster_once": "create 3, blind",
    "touch_nothing_without_a_leader": "create 1",
    "finish_the_change_of_members": "3 to 1 and back, blind",
    "withdraw_unwanted_learners": "1 to 3 with slow learners, taken back",
    "replace_lost_members": "a disk lost",
    "await_the_successor": "a disk lost in an upgrade",
    "remake_sick_outdated_pods": "upgrade 3 to a bad image, corrected",
    "release_the_last_pod": "5 to 3",
    "upgrade_one_pod": "upgrade 1",
    "add_members": "create 3, blind",
    "remove_one_member": "5 to 3",
    "clear_stamps_of_members": "3 to 1 and back, blind",
    "fence_the_old_cluster": "a quorum lost",
    "recover_as_acknowledged": "a quorum lost",
    "lift_fences": "a fence, lifted",
    "fence_as_requested": "two fences",
    "renew_the_claim_template": "larger volumes",
    "grow_claims": "larger volumes",
    "stop_all_pods_while_hibernated": "hibernate",
    "drop_unwanted_empty_claims": "a class that does not work, set back",
    "end_pods_of_released_claims": "a machine gone",
    "leave_machines_that_are_gone": "a machine gone",
    "await_pods_on_new_volumes": "a machine gone",
    "transfer_as_requested": "a transfer",
    "replace_as_requested": "replace, blind",
    "move_to_the_storage_class": "another class",
    "remake_pods_without_a_claim": "a first class that does not work",
}
"""For each rule, a scenario that fails without it."""

TEST_OF_RULE = {
    "upgrade_halted_pods": halts.test_a_fixed_image_reaches_halted_pods_one_at_a_time,
    "change_no_members_while_halted": halts.test_a_halted_cluster_keeps_an_unwanted_learner,
    "publish_the_leader": endpoints.test_stale_endpoint_is_pointed_at_the_leader,
    "leave_a_cordoned_machine": cordons.test_leadership_leaves_a_cordoned_machine,
    "check_a_new_image": images.test_next_release_is_checked_then_accepted_then_rolled_out,
    "stop_all_pods_for_a_new_image": partial(
        images.test_consent_stops_all_members_and_starts_them_once_all_are_gone, missed=()
    ),
    "let_all_pods_stop": partial(
        images.test_status_and_waking_wait_for_a_pod_whose_kubelet_is_away, is_woken=True
    ),
}
"""The model has no halts, Services, cordons or releases, so these rules are covered by example."""


@pytest.mark.parametrize("rule", rules.RULES, ids=lambda rule: rule.__name__)
def test_removing_any_rule_fails_a_scenario(
    rule: rules.Rule, monkeypatch: pytest.MonkeyPatch
) -> None:
    others = tuple(other for other in rules.RULES if other is not rule)
    monkeypatch.setattr(rules, "RULES", others)
    if example := TEST_OF_RULE.get(rule.__name__):
        with pytest.raises(AssertionError):
            example()
    else:
        assert explore(SCENARIOS[SCENARIO_OF_RULE[rule.__name__]]).broken


@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: mutant.name)
def test_every_mutant_is_caught(mutant: Mutant) -> None:
    with mutated(*mutant.edits):
        found = explore(SCENARIOS[mutant.scenario])
    assert found.broken.startswith(mutant.broken), found


def test_mutation_is_undone_afterwards() -> None:
    mutant = MUTANTS[0]
    before = mutant.function.__code__
    with mutated(*mutant.edits):
        assert mutant.function.__code__ is not before
    assert mutant.function.__code__ is before


def test_mutant_names_are_unique() -> None:
    assert len({mutant.name for mutant in MUTANTS}) == len(MUTANTS)
