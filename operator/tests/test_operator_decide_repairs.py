"""What the small worlds leave out of repairs: time, sizes, missing rights, and what people read."""

import pytest
from decide_looks import (
    NO_LEADER,
    NOW_S,
    bar,
    claim,
    decided,
    look,
    message,
    pod,
    pods,
    reasons,
    remembered,
    settled,
    stateful_set,
    voter,
    voters,
)
from msgspec.structs import replace

from bitebyte_operator.decide import remedies
from bitebyte_operator.model import (
    GrowClaim,
    LatchRecovery,
    ReleaseClaim,
    Volume,
    VolumeUsage,
    Wait,
)
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.quantities import GIB

VOLUME = Volume(name="pv-2", resource_version="1", is_kept=False)


def ordered(**orders):
    return replace(bar(), orders=AdminRequests(**orders))


def answering(ordinal, **told):
    return replace(pod(ordinal), identity=replace(pod(ordinal).identity, **told))


def stranded(*, away_s, volume=VOLUME, lookup="found", lag=0):
    held = replace(pod(2, ready=False, deleting=True), gone_by_s=0.0, away_since_s=NOW_S - away_s)
    claims = [claim(0), claim(1), claim(2, volume_name="pv-2", volume=volume, volume_lookup=lookup)]
    return look(
        [*pods(2), held], [voter(0), voter(1, lag=lag), voter(2, healthy=False)], claims=claims
    )


def test_a_machine_has_its_time_to_come_back_and_the_owner_may_cut_it_short():
    early = decided(observed=stranded(away_s=599))
    assert isinstance(early.step, Wait)
    assert remedies.replace_member(bar(), "102") in message(early, "Degraded")
    released = ReleaseClaim("data-night-owl-2", "claim-uid-2", "82", VOLUME, "102")
    assert decided(observed=stranded(away_s=600)).step == released
    assert decided(ordered(replace="102"), stranded(away_s=1)).step == released


def test_a_patience_of_zero_waits_for_an_order():
    found = decided(bar(repair={"machineAwaySeconds": 0}), stranded(away_s=1e5))
    assert isinstance(found.step, Wait)


@pytest.mark.parametrize(
    ("lookup", "told", "names_the_deletion"),
    [
        ("forbidden", "rbac.keepVolumes", True),
        ("missing", "pv-2, no longer exists", True),
        ("skipped", "has not inspected its volume yet", False),
    ],
)
def test_a_volume_that_cannot_be_kept_is_not_given_up_even_by_an_order(
    lookup, told, names_the_deletion
):
    found = decided(ordered(replace="102"), stranded(away_s=1e5, volume=None, lookup=lookup))
    assert isinstance(found.step, Wait)
    assert told in message(found, "Progressing")
    assert ("--force" in message(found, "Progressing")) is names_the_deletion


def test_a_repair_waits_while_another_member_is_behind_and_says_so():
    found = decided(observed=stranded(away_s=1e5, lag=50_000))
    assert isinstance(found.step, Wait)
    assert reasons(found)["Progressing"] == ("False", "RepairRefused")


@pytest.mark.parametrize("order", ["replace", "fence", "transfer"])
def test_an_order_that_cannot_be_read_is_named_with_the_way_back(order):
    found = decided(ordered(**{order: "x" * 100_000}))
    assert isinstance(found.step, Wait)
    assert message(found, "Ready").endswith(remedies.cancel_request(bar(), f"bitebyte.io/{order}"))


def filled(*, disk_gib, free_gib, asked_gib=10, given_gib=10):
    usage = VolumeUsage(size_bytes=disk_gib * GIB, free_bytes=free_gib * GIB, is_full=False)
    sizes = {"requested_bytes": asked_gib * GIB, "capacity_bytes": given_gib * GIB}
    return look(
        [answering(n, volume=usage) for n in range(3)], claims=[claim(n, **sizes) for n in range(3)]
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
    found = decided(bar(storage={"size": "10Gi", "growUpTo": limit}), seen)
    assert (found.step.size if isinstance(found.step, GrowClaim) else None) == size
    assert reasons(found)["Degraded"][1] == reason


def two_of_five(index):
    left = [answering(0, last_term=4, last_index=900), answering(1, last_term=5, last_index=index)]
    return look(left, NO_LEADER, replicas=5)


def test_the_later_term_is_the_better_survivor_and_a_token_holds_for_one_offer():
    status = remembered(voters=5)
    offer = decided(observed=two_of_five(800), status=status).status.recovery_offer
    assert (offer.survivor, len(offer.survivors)) == ("night-owl-1", 2)
    acknowledged = ordered(recover=offer.token)
    begun = decided(acknowledged, two_of_five(800), status)
    assert isinstance(begun.step, LatchRecovery)
    assert reasons(begun)["Degraded"] == ("True", "Recovering")
    changed = decided(acknowledged, two_of_five(801), status)
    assert isinstance(changed.step, Wait)
    assert "does not match the current recovery offer" in message(changed, "Available")
    assert "Power off the missing machines first" in message(changed, "Available")
    healed = decided(acknowledged, look(pods(5), voters(5)), status)
    assert (healed.status.recovery, healed.status.recovery_offer) == (None, None)


def test_waking_is_no_lost_quorum_until_it_takes_too_long():
    asleep = settled(bar(hibernated=True), look([], NO_LEADER, found=stateful_set(0)))
    assert reasons(asleep)["Ready"] == ("False", "Hibernated")
    first_up = look([answering(0, last_term=5, last_index=9)], NO_LEADER, replicas=3)
    waking = settled(bar(), first_up, asleep.status)
    assert (reasons(waking)["Ready"][1], waking.status.recovery_offer) == ("Waking", None)
    assert reasons(decided(bar(), first_up, waking.status, NOW_S + 600))["Ready"][1] == "QuorumLost"
