"""A new image is rolled out, needs a full stop, or is refused; and hibernation awaits its pods.

The status is the operator's only memory, so each decision here is also that of a new operator.
"""

import pytest
from decide_builders import (
    DEADLINE_S,
    NO_LEADER,
    NOW_S,
    barcluster,
    claim,
    decided,
    in_progress,
    message,
    name,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    stateful_set,
    voter,
)
from msgspec.structs import replace
from test_operator_hidden_failures import screens

from bitebyte_operator.decide import REQUEUE_IN_PROGRESS_S, remedies
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import ConfirmedMembers, Observed, Pod
from bitebyte_operator.model.releases import CheckRun, Images, Release, ReleaseCheck
from bitebyte_operator.model.status import StatusRecord
from bitebyte_operator.model.steps import (
    EndReleaseCheck,
    LatchImages,
    SetReplicas,
    StartReleaseCheck,
    Wait,
)

RUNNING = Images(node="bar:2", postgres="database:1")
WANTED = Images(node="bar:3", postgres="database:1")
RELEASE_9 = Release(images=WANTED, version="0.9.0", level=19, level_floor=0)
RELEASE_10 = Release(images=WANTED, version="0.10.0", level=20, level_floor=19)
LEVEL_7, LEVEL_9, LEVEL_10 = 17, 19, 20

ACCEPT = LatchImages(WANTED)
STOP, START = SetReplicas(0, "set-uid", "70"), SetReplicas(3, "set-uid", "70")
CHECK = CheckRun(name="check", uid="check-uid", resource_version="1", created_s=NOW_S)
CLAIMS = [claim(ordinal) for ordinal in range(3)]


def wanting(*, consent: str = "", force: str = "", replicas: int = 3, **spec: object) -> BarCluster:
    requests = AdminRequests(allow_downtime=consent, force_image=force)
    return replace(barcluster(replicas, image=WANTED.node, **spec), requests=requests)


CONSENTED = wanting(consent=WANTED.node)


def running(level: int, seen_pods: list[Pod] | None = None) -> Observed:
    seen_pods = seen_pods or pods(3)
    seen = observation(seen_pods, [replace(voter(one.ordinal), level=level) for one in seen_pods])
    assert isinstance(seen.members, ConfirmedMembers)
    return replace(seen, members=replace(seen.members, level=level))


def scaled_to_zero(*left: Pod) -> Observed:
    return observation(left, NO_LEADER, replicas=0, claims=CLAIMS)


def held(seen: Observed, **check: object) -> Observed:
    return replace(seen, release_check=replace(ReleaseCheck(held_images=RUNNING), **check))


def knowing(release: Release, level: int = 0, voters: int = 3) -> StatusRecord:
    return replace(previous_status(voters=voters), checked_release=release, command_level=level)


def assert_only_reports(decision: Decision, reason: str) -> None:
    assert isinstance(decision.step, Wait)
    assert decision.status.accepted_images == RUNNING
    assert reasons(decision)["Progressing"] == ("False", reason)
    assert reasons(decision)["Ready"][0] == "False"


def test_next_release_is_checked_then_accepted_then_rolled_out() -> None:
    started = decided(wanting(), held(running(LEVEL_9)))
    assert started.step == StartReleaseCheck()
    waiting = decided(wanting(), held(running(LEVEL_9), run=CHECK), started.status)
    assert isinstance(waiting.step, Wait)
    assert waiting.requeue_after_s == REQUEUE_IN_PROGRESS_S
    answered = replace(CHECK, release=RELEASE_10)
    accepted = decided(wanting(), held(running(LEVEL_9), run=answered), waiting.status)
    assert (accepted.step, accepted.status.accepted_images) == (ACCEPT, WANTED)
    outdated = running(LEVEL_9, pods(3, new=False))
    left_over = replace(outdated, release_check=ReleaseCheck(run=answered))
    cleaning = decided(wanting(), left_over, accepted.status)
    rolling = decided(wanting(), outdated, cleaning.status)
    assert [getattr(one.step, "name", "") for one in (cleaning, rolling)] == ["check", name(2)]
    for decision in (started, waiting, accepted, cleaning, rolling):
        assert reasons(decision)["Ready"][0] == "False"


def test_old_members_are_ready_and_roll_to_a_release_that_links_to_them() -> None:
    assert reasons(decided(observed=running(LEVEL_7)))["Ready"] == ("True", "AllReady")
    assert decided(wanting(), held(running(LEVEL_7)), knowing(RELEASE_9)).step == ACCEPT


@pytest.mark.parametrize("cluster", [wanting(), wanting(consent="bar:2"), wanting(force="bar:3")])
def test_larger_jump_waits_for_consent_to_this_image_and_prints_the_command(
    cluster: BarCluster,
) -> None:
    decision = decided(cluster, held(running(LEVEL_7)), knowing(RELEASE_10))
    assert_only_reports(decision, "AwaitingConsent")
    command = remedies.allow_downtime(cluster)
    assert command.endswith("bitebyte.io/allow-downtime=bar:3")
    assert command in message(decision, "Stalled")
    assert [one.reason for one in decision.events if command in one.message] == ["AwaitingConsent"]
    assert all("allow-downtime=bar:3" in screen for screen in screens(cluster, decision))
    assert decided(cluster, held(running(LEVEL_7)), decision.status).events == ()


def full_stop() -> list[tuple[Observed, object, str]]:
    """Returns each state of the upgrade, with its step and the reason of Available."""
    leaving = replace(pod(1, ready=False, answers=True), is_deleting=True)
    starting = observation([pod(n, ready=False) for n in range(3)], NO_LEADER)
    return [
        (held(running(LEVEL_7)), STOP, "LeaderElected"),
        (held(replace(running(LEVEL_7), stateful_set=stateful_set(0))), Wait, "Stopping"),
        (held(scaled_to_zero(leaving)), Wait, "Stopping"),
        (held(scaled_to_zero()), ACCEPT, "Waking"),
        (scaled_to_zero(), START, "Waking"),
        (starting, Wait, "Waking"),
        (running(LEVEL_10), Wait, "LeaderElected"),
    ]


@pytest.mark.parametrize("missed", [(), (1,), (2,), (1, 2), (5,)])
def test_consent_stops_all_members_and_starts_them_once_all_are_gone(
    missed: tuple[int, ...],
) -> None:
    """An operator that restarts repeats its step, and misses the states that pass by themselves."""
    status, events = knowing(RELEASE_10), list[str]()
    for index, (seen, step, available) in enumerate(full_stop()):
        for _ in range(0 if index in missed else 2):
            decision = decided(CONSENTED, seen, status)
            assert isinstance(decision.step, Wait) if step is Wait else decision.step == step
            assert reasons(decision)["Available"][1] == available
            assert decision.status.accepted_images == (RUNNING if index < 3 else WANTED)
            assert decision.status.problems == ()
            status = decision.status
            events += [one.reason for one in decision.events]
    assert reasons(decided(CONSENTED, running(LEVEL_10), status))["Ready"] == ("True", "AllReady")
    assert (events.count("Upgrading"), events.count("Upgraded")) == (1, 1)


def test_reverting_the_image_during_the_stop_starts_the_old_members() -> None:
    stopping = decided(CONSENTED, held(running(LEVEL_7)), knowing(RELEASE_10))
    reverted = decided(barcluster(generation=8), scaled_to_zero(), stopping.status)
    assert (reverted.step, reverted.status.accepted_images) == (START, RUNNING)


def event_reasons(status: StatusRecord, *states: tuple[BarCluster, Observed]) -> list[str]:
    """Returns the reasons of all events while the cluster passes through `states`."""
    found = list[str]()
    for cluster, seen in states:
        decision = decided(cluster, seen, status)
        status = decision.status
        found += [event.reason for event in decision.events]
    return found


def test_reverted_full_stop_is_not_reported_as_upgraded() -> None:
    before = decided(observed=running(LEVEL_7), status=knowing(RELEASE_10)).status
    reverted = barcluster(generation=8)
    assert event_reasons(
        replace(before, checked_release=RELEASE_10),
        (CONSENTED, held(running(LEVEL_7))),
        (reverted, scaled_to_zero()),
        (reverted, running(LEVEL_7)),
    ) == ["Upgrading", "Available", "UpgradeReverted"]


def test_reverted_rollout_is_not_reported_as_upgraded() -> None:
    """The earlier image is checked like any other, which interrupts the operation."""
    reverted = barcluster(generation=8)
    rolled = replace(pod(2), image=WANTED.node)
    old = [replace(one, revision="old") for one in pods(2)]
    checking = ReleaseCheck(held_images=WANTED, run=CHECK)
    assert event_reasons(
        decided().status,
        (wanting(), observation([*old, replace(pod(2), revision="old")])),
        (reverted, replace(observation([*old, rolled]), release_check=checking)),
        (reverted, observation([*pods(2), replace(rolled, revision="old")])),
        (reverted, observation()),
    ) == ["Upgrading", "Upgrading", "UpgradeReverted"]


def waking_with(last: Pod) -> tuple[Decision, Observed]:
    """Returns the decision for a woken cluster that has a leader before `last` is up."""
    asleep = decided(barcluster(hibernated=True), scaled_to_zero())
    woken = decided(barcluster(), scaled_to_zero(), asleep.status)
    seen = observation([*pods(2), last], [voter(0), voter(1), voter(2, healthy=False)])
    return decided(observed=seen, status=woken.status), seen


def test_waking_lasts_until_the_last_member_is_up_and_posts_no_warning() -> None:
    first, seen = waking_with(pod(2, ready=False))
    again = decided(observed=seen, status=first.status)
    for decision in (first, again):
        assert reasons(decision)["Available"] == ("True", "LeaderElected")
        assert reasons(decision)["Ready"] == ("False", "Waking")
        assert name(2) in message(decision, "Progressing")
        assert [event.reason for event in decision.events if event.type == "Warning"] == []
    assert reasons(decided(status=again.status))["Ready"] == ("True", "AllReady")
    late = decided(observed=seen, status=again.status, now_s=NOW_S + DEADLINE_S)
    assert reasons(late)["Degraded"] == ("True", "MemberUnhealthy")


def test_waking_lasts_while_the_followers_catch_up_with_the_first_leader() -> None:
    def catching_up(ordinal: int) -> Pod:
        follower = pod(ordinal, ready=False, answers=True)
        assert follower.identity is not None
        identity = replace(follower.identity, unready_reasons=("it is catching up",))
        return replace(follower, identity=identity)

    asleep = decided(barcluster(hibernated=True), scaled_to_zero())
    woken = decided(barcluster(), scaled_to_zero(), asleep.status)
    seen = observation([pod(0), catching_up(1), catching_up(2)])
    elected = decided(observed=seen, status=woken.status)
    assert reasons(elected)["Available"] == ("False", "Waking")
    assert [event.reason for event in elected.events if event.type == "Warning"] == []


def test_a_long_stop_does_not_use_up_the_time_to_wake() -> None:
    status = decided(barcluster(), scaled_to_zero(pod(2, ready=False, deleting=True))).status
    starting = observation([pod(n, ready=False) for n in range(3)], NO_LEADER)
    for seen in (scaled_to_zero(), starting, starting):
        decision = decided(barcluster(), seen, status, now_s=NOW_S + 2 * DEADLINE_S)
        assert reasons(decision)["Available"] == ("False", "Waking")
        status = decision.status


@pytest.mark.parametrize(
    "last",
    [
        pod(2, ready=False, waiting="CrashLoopBackOff"),
        replace(pod(2, ready=False), is_node_down=True),
    ],
    ids=["it crashes", "its machine is down"],
)
def test_member_that_cannot_wake_is_reported_at_once(last: Pod) -> None:
    assert reasons(waking_with(last)[0])["Degraded"][0] == "True"


def test_member_that_fails_after_it_woke_is_reported_at_once() -> None:
    first, _ = waking_with(pod(2, ready=False))
    seen = observation(
        [pod(0), pod(1, ready=False), pod(2)], [voter(0), voter(1, healthy=False), voter(2)]
    )
    failed = decided(observed=seen, status=first.status)
    assert reasons(failed)["Degraded"] == ("True", "MemberUnhealthy")


@pytest.mark.parametrize(
    "seen",
    [
        replace(running(LEVEL_7), claims=(*CLAIMS[:2], claim(2, is_deleting=True))),
        running(LEVEL_7, [*pods(2), replace(pod(2), is_node_down=True)]),
    ],
    ids=["a PVC is being deleted", "a machine is down"],
)
def test_members_are_not_stopped_if_they_could_not_all_start_again(seen: Observed) -> None:
    assert_only_reports(decided(CONSENTED, held(seen), knowing(RELEASE_10)), "UpgradeRefused")


def test_single_member_needs_no_consent() -> None:
    seen = held(running(LEVEL_7, pods(1)))
    assert decided(wanting(replicas=1), seen, knowing(RELEASE_10, voters=1)).step == ACCEPT


def test_hibernation_needs_no_consent_and_waking_waits_for_the_check() -> None:
    asleep = decided(wanting(hibernated=True), held(running(LEVEL_7)), knowing(RELEASE_10))
    assert asleep.step == STOP
    unknown = replace(asleep.status, checked_release=None)
    checking = decided(wanting(), held(scaled_to_zero(), run=CHECK), unknown)
    assert isinstance(checking.step, Wait)
    assert decided(wanting(), held(scaled_to_zero()), asleep.status).step == ACCEPT


def test_acceptance_is_withdrawn_if_the_level_becomes_known_only_afterwards() -> None:
    old = [replace(one, image="bar:2", postgres_image="database:1") for one in pods(3, new=False)]
    decision = decided(wanting(), running(LEVEL_7, old), knowing(RELEASE_10))
    assert (decision.step, decision.status.accepted_images) == (LatchImages(RUNNING), RUNNING)


@pytest.mark.parametrize("cluster", [wanting(), wanting(consent="bar:3", force="bar:3")])
def test_downgrade_below_the_clusters_level_is_refused(cluster: BarCluster) -> None:
    decision = decided(cluster, held(running(LEVEL_10)), knowing(RELEASE_9))
    assert_only_reports(decision, "DowngradeRefused")
    assert "level 19 and the cluster is at 20" in message(decision, "Stalled")


def test_downgrade_during_hibernation_wakes_the_cluster_with_its_own_image() -> None:
    waking = decided(wanting(), held(scaled_to_zero()), knowing(RELEASE_9, LEVEL_10))
    assert (waking.step, waking.status.accepted_images) == (START, RUNNING)


def test_downgrade_during_a_rollout_restarts_nothing_unless_it_is_forced() -> None:
    """The migrated member has never reached the leader, and then stops responding."""
    status = replace(
        knowing(replace(RELEASE_10, images=RUNNING)), operation=in_progress("Upgrade", name(2))
    )
    old = pods(2, new=False)
    status = decided(
        barcluster(), running(LEVEL_9, [*old, pod(2, ready=False, answers=True)]), status
    ).status
    status = replace(status, checked_release=RELEASE_9)
    seen = held(running(LEVEL_9, [*old, pod(2, ready=False)]))
    refused = decided(wanting(), seen, status)
    assert_only_reports(refused, "DowngradeRefused")
    assert f"migrated the database of {name(2)}." in message(refused, "Progressing")
    assert remedies.force_image(wanting()) in message(refused, "Progressing")
    assert decided(wanting(force="bar:3"), seen, refused.status).step == ACCEPT


def test_downgrade_is_accepted_while_no_member_has_migrated() -> None:
    assert decided(wanting(), held(running(LEVEL_9)), knowing(RELEASE_9)).step == ACCEPT


@pytest.mark.parametrize(
    ("check", "why"),
    [
        ({"run": replace(CHECK, problem="it cannot be pulled")}, "it cannot be pulled"),
        ({"run": replace(CHECK, created_s=NOW_S - DEADLINE_S)}, "not finished within 600 s"),
        ({"run": replace(CHECK, created_s=NOW_S - 60, scheduling_problem="no CPU")}, "no CPU"),
        ({"rejection": "exceeded quota: pods", "may_start": False}, "exceeded quota: pods"),
    ],
)
def test_failed_check_is_reported_and_only_force_passes_it(
    check: dict[str, object], why: str
) -> None:
    seen = held(running(LEVEL_9), **check)
    decision = decided(CONSENTED, seen)
    assert_only_reports(decision, "ReleaseCheckFailed")
    assert why in message(decision, "Degraded")
    assert decided(wanting(force="bar:3"), seen).step == ACCEPT


def test_check_of_an_earlier_spec_is_ended() -> None:
    seen = held(running(LEVEL_9), run=replace(CHECK, is_outdated=True))
    assert decided(wanting(), seen).step == EndReleaseCheck("check", "check-uid", "1")


@pytest.mark.parametrize("is_woken", [False, True])
def test_status_and_waking_wait_for_a_pod_whose_kubelet_is_away(is_woken: bool) -> None:
    away = replace(pod(2, ready=False, deleting=True), gone_by_s=NOW_S - 1)
    cluster = barcluster(hibernated=not is_woken)
    waiting = decided(cluster, scaled_to_zero(away))
    assert isinstance(waiting.step, Wait)
    assert reasons(waiting)["Available"] == ("False", "Stopping")
    assert reasons(waiting)["Progressing"] == ("True", "Stopping")
    assert f"The machine of {name(2)} does not respond" in message(waiting, "Available")
    gone = decided(cluster, scaled_to_zero(), waiting.status)
    assert reasons(gone)["Available"][1] == ("Waking" if is_woken else "Hibernated")
    assert (gone.step == START) == is_woken
