"""Tests decisions about members that have halted at a log entry."""

import pytest
from decide_builders import (
    NO_LEADER,
    barcluster,
    decided,
    learner,
    message,
    name,
    observation,
    pod,
    reasons,
    voters,
)
from msgspec.structs import replace

from bitebyte_kubectl.kubectl import Kubectl
from bitebyte_operator.model.observed import Halt, Pod
from bitebyte_operator.model.steps import DeletePod, Wait


def halted(ordinal: int, index: int = 77, **more: bool) -> Pod:
    found = pod(ordinal, answers=True, **more)
    halt = Halt(index=index, stage="apply", command="count_stock")
    return replace(found, identity=replace(found.identity, halt=halt))


@pytest.mark.parametrize("replicas", [1, 3, 5])
@pytest.mark.parametrize("members", [voters(3), NO_LEADER], ids=["confirmed", "unconfirmed"])
def test_a_halted_cluster_names_the_entry_and_is_left_alone(replicas: int, members: object) -> None:
    decision = decided(barcluster(replicas), observation([halted(n) for n in range(3)], members))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Available"] == ("False", "Halted")
    assert reasons(decision)["Degraded"] == ("True", "Halted")
    assert "log entry 77 (count_stock)" in message(decision, "Available")
    assert message(decision, "Available").endswith("-- bitebyte log void 77")


def test_a_halted_cluster_keeps_an_unwanted_learner() -> None:
    seen = observation([*map(halted, range(3)), pod(3, state="learner")], [*voters(3), learner(3)])
    assert isinstance(decided(barcluster(3), seen).step, Wait)


def test_a_member_that_halts_alone_degrades_the_cluster_and_no_void_is_offered() -> None:
    decision = decided(
        barcluster(), observation([pod(0), pod(1), halted(2, ready=False)], voters(3))
    )
    assert reasons(decision)["Available"] == ("True", "LeaderElected")
    assert reasons(decision)["Degraded"] == ("True", "MemberHalted")
    assert "log void" not in message(decision, "Degraded")


def test_no_void_is_offered_for_members_that_halted_at_different_entries() -> None:
    decision = decided(barcluster(), observation([halted(0), halted(1), halted(2, 76)], NO_LEADER))
    assert reasons(decision)["Available"] == ("False", "MemberHalted")
    assert "log void" not in message(decision, "Available")


def test_a_lost_quorum_is_reported_before_a_halt() -> None:
    seen = observation([halted(0), pod(1, ready=False), pod(2, ready=False)], NO_LEADER)
    assert reasons(decided(barcluster(), seen))["Available"] == ("False", "QuorumLost")


def test_a_fixed_image_reaches_halted_pods_one_at_a_time() -> None:
    old = [halted(n, new=False) for n in range(3)]

    def deleted(first: Pod, members: object) -> str | None:
        step = decided(barcluster(), observation([first, *old[1:]], members)).step
        return step.name if isinstance(step, DeletePod) else None

    assert deleted(old[0], NO_LEADER) == name(0)
    assert deleted(halted(0, new=False, deleting=True), NO_LEADER) is None
    assert deleted(pod(0, ready=False), NO_LEADER) is None
    assert deleted(pod(0), voters(3)) == name(1)


def test_kubectl_flags_are_placed_before_the_pods_command() -> None:
    line = Kubectl(("--context=far",), "bar").line("exec", "owl-0", "--", "bitebyte", "log")
    assert line == "kubectl exec owl-0 --namespace bar --context=far -- bitebyte log"
