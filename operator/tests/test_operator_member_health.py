"""Tests that the status reports what the members and Kubernetes say, and nothing more."""

import pytest
from cluster_scene import Scene
from decide_builders import (
    NO_LEADER,
    barcluster,
    decided,
    member_id,
    message,
    name,
    observation,
    pod,
    previous_status,
    reasons,
    settled,
    voter,
)
from msgspec.structs import replace
from test_operator_observe import settle

from bitebyte_operator.model.observed import ObjectRef, Pod, StuckStep
from bitebyte_operator.model.steps import Wait
from bitebyte_operator.parsing import read_pod

PAUSED = "its database has not responded for 71.5 s"


def unready(ordinal: int, reason: str = PAUSED, *, new: bool = True) -> Pod:
    found = pod(ordinal, ready=False, answers=True, new=new)
    assert found.identity is not None
    return replace(found, identity=replace(found.identity, unready_reasons=(reason,)))


async def test_observer_asks_only_the_members_of_unready_pods_for_their_reasons(
    scene: Scene,
) -> None:
    await settle(scene)
    scene.members.nodes[name(1)].unready_reasons = (PAUSED,)
    for ordinal in (1, 2):
        scene.server.get("Pod", "bars", name(ordinal))["status"]["conditions"] = []
    scene.members.asked.clear()
    pods = (await scene.observe()).observed.pods
    assert [one.identity.unready_reasons for one in pods] == [(), (PAUSED,), ()]
    assert f"GET /readyz {name(0)}" not in scene.members.asked


def test_member_that_cannot_write_is_not_healthy_although_the_leader_reaches_it() -> None:
    decision = settled(barcluster(), observation([pod(0), pod(1), unready(2)]))
    assert "Healthy voters: 2 of 3" in message(decision, "Available")
    assert decision.status.fault_tolerance == 0
    (problem,) = decision.status.problems
    assert (problem.reason, problem.pod) == ("MemberUnhealthy", name(2))
    assert "not ready: its database has not responded for some seconds." in problem.message
    later = observation([pod(0), pod(1), unready(2, PAUSED.replace("71.5", "86"))])
    assert decided(barcluster(), later, decision.status).status == decision.status


def test_no_other_voter_is_restarted_while_one_cannot_write() -> None:
    seen = observation([pod(0, new=False), pod(1, new=False), unready(2)])
    assert isinstance(decided(barcluster(), seen).step, Wait)


def test_cluster_without_a_writing_majority_is_unavailable_and_does_not_seem_to_recover() -> None:
    pods = [pod(0), unready(1), unready(2)]
    stalled = decided(barcluster(), observation(pods), settled().status)
    assert reasons(stalled)["Available"] == ("False", "MemberUnhealthy")
    leaderless = decided(barcluster(), observation(pods, NO_LEADER), stalled.status)
    assert reasons(leaderless)["Degraded"] == ("Unknown", "NoLeader")
    assert f"{name(1)} is not ready: its database" in message(leaderless, "Available")
    assert [event.reason for event in leaderless.events] == ["NoLeader"]


@pytest.mark.parametrize("is_deleting", [False, True])
def test_unready_member_is_offered_a_restart_unless_that_would_lose_its_volume(
    is_deleting: bool,
) -> None:
    seen = observation([pod(0), pod(1), unready(2)])
    seen = replace(seen, claims=tuple(replace(one, is_deleting=is_deleting) for one in seen.claims))
    text = message(decided(barcluster(), seen, settled().status), "Degraded")
    assert (f"delete pod {name(2)}" in text) != is_deleting


def test_hibernating_a_degraded_cluster_is_no_recovery() -> None:
    degraded = settled(barcluster(), observation([pod(0), pod(1), unready(2)]))
    asleep = decided(barcluster(hibernated=True), observation([], NO_LEADER), degraded.status)
    assert asleep.events == ()


def test_newly_promoted_voter_may_still_be_catching_up() -> None:
    seen = observation([pod(0), pod(1), unready(2, "1200 entries behind")])
    assert decided(barcluster(), seen, previous_status(voters=2)).status.problems == ()


@pytest.mark.parametrize(
    ("obstacle", "is_replacing"),
    [
        ({}, True),
        (
            {"objects_that_differ": observation(differ=[("Ingress", "a")]).objects_that_differ},
            False,
        ),
        ({"stuck_steps": (StuckStep(f"ReplaceMember ({name(2)})", "no_leader"),)}, False),
    ],
)
def test_status_says_that_a_member_is_being_replaced_only_while_it_is(
    obstacle: dict[str, object], is_replacing: bool
) -> None:
    pods = [pod(0), pod(1), pod(2, id="999", state="outsider")]
    seen = replace(observation(pods, [voter(0), voter(1), voter(2, healthy=False)]), **obstacle)
    text = message(decided(barcluster(), seen), "Degraded")
    assert member_id(2) in text
    assert ("The operator is replacing it" in text) == is_replacing


async def test_certificate_that_cert_manager_is_issuing_is_not_asked_for(scene: Scene) -> None:
    issuer = {"cert-manager.io/cluster-issuer": "acme"}
    scene.set_spec(ingress={"host": "a.example", "tlsSecretName": "site", "annotations": issuer})
    missing = (await scene.observe()).observed.missing_references
    text = message(
        decided(scene.cluster, replace(observation(), missing_references=missing)), "Ready"
    )
    assert text.startswith("Waiting for cert-manager to issue Secret site")


def test_crashing_injected_container_is_named() -> None:
    waiting = {"waiting": {"reason": "CrashLoopBackOff"}}
    owner = {"kind": "StatefulSet", "name": "night-owl", "controller": True}
    metadata = {"name": name(2), "uid": "u", "resourceVersion": "1", "ownerReferences": [owner]}
    status = {"containerStatuses": [{"name": "node"}, {"name": "log-shipper", "state": waiting}]}
    crashing = read_pod({"metadata": metadata, "status": status}, barcluster())
    assert crashing is not None
    crashing = replace(crashing, revision="new", identity=pod(2).identity)
    assert message(settled(barcluster(), observation([pod(0), pod(1), crashing])), "Ready") == (
        f"Not ready: {name(2)} (its log-shipper container is waiting (CrashLoopBackOff))."
    )


def test_rollout_that_an_injected_container_stops_stays_failed_between_its_crashes() -> None:
    old, running = [pod(0, new=False), pod(1, new=False)], pod(2, ready=False, answers=True)
    crashing = replace(running, waiting_reason="CrashLoopBackOff", waiting_container="mesh")
    failed = settled(barcluster(), observation([*old, crashing]))
    assert "Fix the webhook" in message(failed, "Degraded")
    repairing = replace(observation([*old, running]), objects_that_differ=(ObjectRef("Role", "a"),))
    later = decided(barcluster(), repairing, replace(failed.status, operation=None))
    assert reasons(later)["Degraded"] == ("True", "RolloutFailed")


def test_lost_quorum_suggests_restarting_a_silent_voter_but_not_an_empty_one() -> None:
    pods = [unready(0), pod(1, ready=False, answers=False), pod(2, id="999", state="outsider")]
    text = message(decided(barcluster(), observation(pods, NO_LEADER)), "Available")
    assert f"If {name(1)} hangs, delete its pod" in text
    assert f"If {name(2)} hangs" not in text
