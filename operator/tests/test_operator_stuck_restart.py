"""A restart that cannot finish names its cause, once, without waiting for the deadline."""

from typing import Any

import pytest
from decide_builders import (
    DEADLINE_S,
    NO_LEADER,
    NOW_S,
    UNREACHABLE,
    barcluster,
    decided,
    in_progress,
    message,
    name,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    settled,
    voter,
    voters,
)
from msgspec.structs import replace
from test_operator_causes import crashed
from test_operator_hidden_failures import screens

from bitebyte_operator.decide.diagnosis import UNSCHEDULABLE_S_MAX, why_not_running
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import MissingReference, Observed, Pod, Reference
from bitebyte_operator.model.steps import AddLearner, DeletePod

SINGLE = barcluster(1)
NO_MATCH = "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector"


def starting(ordinal: int = 0, **facts: Any) -> Pod:
    return replace(pod(ordinal, ready=False), away_since_s=NOW_S, **facts)


def unschedulable(ordinal: int = 0, text: str = NO_MATCH) -> Pod:
    return starting(ordinal, waiting_reason="Unschedulable", waiting_message=text, node="")


def alone(*seen: Pod) -> Observed:
    return observation(seen, NO_LEADER, replicas=1)


def after_settings_change(seen: Observed, now_s: float = NOW_S) -> Decision:
    old = replace(pod(0), revision="old", postgres_image=SINGLE.spec.postgres.image)
    restart = decided(SINGLE, observation([old], voters(1)), previous_status(voters=1))
    assert isinstance(restart.step, DeletePod)
    updated = tuple(replace(one, postgres_image=old.postgres_image) for one in seen.pods)
    return settled(SINGLE, replace(seen, pods=updated), restart.status, now_s)


@pytest.mark.parametrize(
    ("seen", "cause"),
    [
        (alone(unschedulable()), NO_MATCH),
        (alone(starting(waiting_reason="ErrImagePull")), "cannot be pulled"),
        (
            alone(starting(waiting_reason="CreateContainerConfigError", waiting_message="no key")),
            "no key",
        ),
        (alone(starting(is_node_down=True)), "machine-0 is NotReady"),
        (replace(alone(), pod_rejections=((name(0), "exceeded quota: cpu"),)), "exceeded quota"),
    ],
    ids=["selector", "image", "Secret", "node", "quota"],
)
def test_only_member_that_cannot_restart_is_an_outage_with_a_cause(
    seen: Observed, cause: str
) -> None:
    decision = after_settings_change(seen)
    ready = decision.status.condition("Ready")
    assert ready is not None
    assert ready.reason == "QuorumLost"
    assert cause in ready.message
    assert "revert the spec" in screens(SINGLE, decision)[1]


def test_restart_without_a_referenced_secret_is_not_planned_downtime() -> None:
    secret = Reference(field="spec.backup.secretName", kind="Secret", name="b", holds="StatefulSet")
    mounting = alone(starting(waiting_reason="ContainerCreating"))
    seen = replace(mounting, missing_references=(MissingReference(secret),))
    decision = after_settings_change(seen)
    assert reasons(decision)["Ready"] == ("False", "QuorumLost")
    assert f"{secret} does not exist" in message(decision, "Degraded")


def test_only_member_that_is_merely_starting_is_planned_downtime() -> None:
    decision = after_settings_change(alone(starting(waiting_reason="ContainerCreating")))
    assert reasons(decision)["Ready"] == ("False", "PlannedDowntime")
    assert "describe pods" in screens(SINGLE, decision)[1]


def test_failed_settings_change_advises_reverting_it_and_mentions_no_migration() -> None:
    [problem] = after_settings_change(alone(unschedulable())).status.problems
    assert problem.reason == "RolloutFailed"
    assert problem.message.endswith(
        "The rollout has stopped. Fix or revert the spec, and night-owl-0 follows by itself."
    )


def test_failed_rollout_reports_the_current_cause() -> None:
    first = after_settings_change(alone(unschedulable()))
    later = decided(SINGLE, alone(starting(waiting_reason="ErrImagePull")), first.status)
    assert NO_MATCH not in message(later, "Degraded")


def test_serving_cluster_gives_the_scheduler_a_minute_but_not_the_whole_deadline() -> None:
    members = [voter(0), voter(1), voter(2, healthy=False)]
    seen = observation([*pods(2, new=False), unschedulable(2)], members)
    status = previous_status(operation=in_progress("Upgrade", name(2)))
    assert reasons(decided(observed=seen, status=status))["Degraded"][1] == "AsWanted"
    late = decided(observed=seen, status=status, now_s=NOW_S + UNSCHEDULABLE_S_MAX)
    assert reasons(late)["Degraded"][1] == "RolloutFailed"


def test_drained_member_is_advised_to_uncordon_its_node() -> None:
    drained = settled(SINGLE, alone(unschedulable()), previous_status(voters=1))
    assert "uncordon" in message(drained, "Available")


def test_long_scheduler_message_is_cut_between_words() -> None:
    assert why_not_running(unschedulable(text="untolerated " * 40)).endswith(" untolerated…)")


def test_missed_deadline_is_explained_once() -> None:
    late = after_settings_change(alone(unschedulable()), NOW_S + DEADLINE_S)
    why = screens(SINGLE, late)[1].partition("What happens next")[0]
    assert why.count("ProgressDeadlineExceeded") == 1


@pytest.mark.parametrize("waited_s", [0, DEADLINE_S])
def test_long_cause_of_a_failed_restore_is_explained_once(waited_s: int) -> None:
    cause = f"the store holds {'many ' * 90}lineages"
    seen = observation([crashed(0, "node", message=cause)], UNREACHABLE)
    first = decided(SINGLE, seen, previous_status(initialized=False))
    explained = screens(SINGLE, decided(SINGLE, seen, first.status, NOW_S + waited_s))[1]
    assert explained.count("the store holds") == explained.count(cause) == 1


def test_new_pod_that_waited_for_a_machine_during_a_rollout_still_joins() -> None:
    """A sole voter is restarted only after the scale-up, so its pod is still outdated."""

    def outsider(ordinal: int) -> Pod:
        return pod(ordinal, ready=False, answers=True, state="outsider")

    def beside_old_voter(new: Pod) -> Observed:
        return observation([pod(0, new=False), new, outsider(2)], voters(1))

    later_s, status = NOW_S + UNSCHEDULABLE_S_MAX, previous_status(voters=1)
    waiting = settled(barcluster(), beside_old_voter(unschedulable(1)), status, later_s)
    assert reasons(waiting)["Degraded"] == ("True", "RolloutFailed")
    started = beside_old_voter(outsider(1))
    assert isinstance(decided(barcluster(), started, waiting.status, later_s).step, AddLearner)
