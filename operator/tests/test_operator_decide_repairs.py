"""Tests the parts of repairs that the model omits: timing, sizes, permissions and messages."""

import pytest
from decide_builders import (
    NO_LEADER,
    NOW_S,
    barcluster,
    claim,
    decided,
    message,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    settled,
    stateful_set,
    voter,
    voters,
)
from msgspec.structs import replace

from bitebyte_operator.decide import remedies
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.observed import Volume, VolumeUsage
from bitebyte_operator.model.quantities import GIB
from bitebyte_operator.model.steps import GrowClaim, LatchRecovery, ReleaseClaim, Wait

VOLUME = Volume(name="pv-2", resource_version="1", is_kept=False)


def with_requests(**requests):
    return replace(barcluster(), requests=AdminRequests(**requests))


def pod_reporting(ordinal, **fields):
    return replace(pod(ordinal), identity=replace(pod(ordinal).identity, **fields))


def stranded(*, away_s, volume=VOLUME, lookup="found", lag=0):
    held = replace(pod(2, ready=False, deleting=True), gone_by_s=0.0, away_since_s=NOW_S - away_s)
    claims = [claim(0), claim(1), claim(2, volume_name="pv-2", volume=volume, volume_lookup=lookup)]
    return observation(
        [*pods(2), held], [voter(0), voter(1, lag=lag), voter(2, healthy=False)], claims=claims
    )


def test_stranded_volume_is_released_after_the_grace_period_or_on_request():
    early = decided(observed=stranded(away_s=599))
    assert isinstance(early.step, Wait)
    assert remedies.replace_member(barcluster(), "102") in message(early, "Degraded")
    released = ReleaseClaim("data-night-owl-2", "claim-uid-2", "82", VOLUME, "102")
    assert decided(observed=stranded(away_s=600)).step == released
    assert decided(with_requests(replace="102"), stranded(away_s=1)).step == released


def test_machine_away_seconds_of_zero_disables_automatic_replacement():
    found = decided(barcluster(repair={"machineAwaySeconds": 0}), stranded(away_s=1e5))
    assert isinstance(found.step, Wait)


@pytest.mark.parametrize(
    ("lookup", "expected", "names_the_deletion"),
    [
        ("forbidden", "rbac.keepVolumes", True),
        ("missing", "pv-2, no longer exists", True),
        ("skipped", "has not inspected its volume yet", False),
    ],
)
def test_volume_that_cannot_be_retained_is_not_released_even_on_request(
    lookup, expected, names_the_deletion
):
    found = decided(with_requests(replace="102"), stranded(away_s=1e5, volume=None, lookup=lookup))
    assert isinstance(found.step, Wait)
    assert expected in message(found, "Progressing")
    assert ("--force" in message(found, "Progressing")) is names_the_deletion


def test_repair_is_refused_while_another_member_lags():
    found = decided(observed=stranded(away_s=1e5, lag=50_000))
    assert isinstance(found.step, Wait)
    assert reasons(found)["Progressing"] == ("False", "RepairRefused")


@pytest.mark.parametrize("order", ["replace", "fence", "transfer"])
def test_malformed_request_is_reported_with_the_command_that_cancels_it(order):
    found = decided(with_requests(**{order: "x" * 100_000}))
    assert isinstance(found.step, Wait)
    assert message(found, "Ready").endswith(
        remedies.cancel_request(barcluster(), f"bitebyte.io/{order}")
    )


def filled(*, disk_gib, free_gib, asked_gib=10, given_gib=10):
    usage = VolumeUsage(size_bytes=disk_gib * GIB, free_bytes=free_gib * GIB, is_full=False)
    sizes = {"requested_bytes": asked_gib * GIB, "capacity_bytes": given_gib * GIB}
    return observation(
        [pod_reporting(n, volume=usage) for n in range(3)],
        claims=[claim(n, **sizes) for n in range(3)],
    )


@pytest.mark.parametrize(
    ("seen", "limit", "size", "reason"),
    [
        (filled(disk_gib=10, free_gib=2), "99Gi", None, "AsWanted"),
        (filled(disk_gib=10, free_gib=1), None, None, "VolumeFilling"),
        (filled(disk_gib=10, free_gib=1), "99Gi", "15Gi", "VolumeFilling"),
        (filled(disk_gib=10, free_gib=1), "12Gi", "12Gi", "VolumeFilling"),
        (filled(disk_gib=10, free_gib=1, asked_gib=15), "99Gi", None, "VolumeFilling"),
        (
            filled(disk_gib=10, free_gib=1, asked_gib=15, given_gib=15),
            "99Gi",
            None,
            "VolumeFilling",
        ),
        (filled(disk_gib=1000, free_gib=30), "99Gi", None, "AsWanted"),
    ],
    ids=["room", "no policy", "by half", "to the limit", "growing", "just grown", "a shared disk"],
)
def test_a_volume_grows_once_and_within_its_policy(seen, limit, size, reason):
    found = decided(barcluster(storage={"size": "10Gi", "growUpTo": limit}), seen)
    assert (found.step.size if isinstance(found.step, GrowClaim) else None) == size
    assert reasons(found)["Degraded"][1] == reason


def two_of_five(index):
    left = [
        pod_reporting(0, last_term=4, last_index=900),
        pod_reporting(1, last_term=5, last_index=index),
    ]
    return observation(left, NO_LEADER, replicas=5)


def test_recovery_picks_the_survivor_with_the_latest_term_and_rejects_a_stale_token():
    status = previous_status(voters=5)
    offer = decided(observed=two_of_five(800), status=status).status.recovery_offer
    assert (offer.survivor, len(offer.survivors)) == ("night-owl-1", 2)
    acknowledged = with_requests(recover=offer.token)
    begun = decided(acknowledged, two_of_five(800), status)
    assert isinstance(begun.step, LatchRecovery)
    assert reasons(begun)["Degraded"] == ("True", "Recovering")
    changed = decided(acknowledged, two_of_five(801), status)
    assert isinstance(changed.step, Wait)
    assert "does not match the current recovery offer" in message(changed, "Available")
    assert "Power off the missing machines first" in message(changed, "Available")
    healed = decided(acknowledged, observation(pods(5), voters(5)), status)
    assert (healed.status.recovery, healed.status.recovery_offer) == (None, None)


def test_waking_is_reported_as_lost_quorum_only_after_the_deadline():
    asleep = settled(barcluster(hibernated=True), observation([], NO_LEADER, found=stateful_set(0)))
    assert reasons(asleep)["Ready"] == ("False", "Hibernated")
    first_up = observation([pod_reporting(0, last_term=5, last_index=9)], NO_LEADER, replicas=3)
    waking = settled(barcluster(), first_up, asleep.status)
    assert (reasons(waking)["Ready"][1], waking.status.recovery_offer) == ("Waking", None)
    assert (
        reasons(decided(barcluster(), first_up, waking.status, NOW_S + 600))["Ready"][1]
        == "QuorumLost"
    )
