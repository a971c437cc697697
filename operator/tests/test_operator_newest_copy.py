"""The operator's advice keeps the newest data, even after the status has been deleted."""

from pathlib import Path
from typing import Any

import pytest
from decide_builders import (
    CLUSTER_ID,
    NO_LEADER,
    barcluster,
    claim,
    decided,
    in_progress,
    message,
    name,
    observation,
    pod,
    previous_status,
    reasons,
    settled,
    stopped,
    voter,
    voters,
)
from hypothesis import given
from hypothesis import strategies as st
from msgspec.structs import replace

from bitebyte.backup import copies as original
from bitebyte_kubectl.status_tables import format_offer
from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.adoption import RESUME_S_MAX
from bitebyte_operator.model import copies
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.copies import Copy
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import Pod, RestoreReport
from bitebyte_operator.model.steps import LatchClusterId, LatchRecovery, SetReplicas
from bitebyte_operator.parsing import read_pod
from bitebyte_operator.timestamps import to_seconds

LINEAGE = f"{int(CLUSTER_ID):016x}"
STORE = {"store": "s3://bucket/owl", "secretName": "backups"}
UNTIL = "2026-12-23T21:30:00Z"
RESTORES = [
    {"backup": STORE | {"restore": "newest", "restoreUntil": UNTIL}},
    {"backup": STORE, "bootstrap": {"recovery": STORE | {"until": UNTIL}}},
]
EMPTY = [pod(n, id=f"90{n}", state="outsider", ready=False, answers=True) for n in range(3)]
REAPPLIED = previous_status(initialized=False, bootstrap=None, operation=in_progress("Create"))


def survivor(ordinal: int = 0, **facts: object) -> Pod:
    found = pod(ordinal, ready=False, answers=True)
    assert found.identity is not None
    facts = {"last_term": 2, "last_index": 2691} | facts
    return replace(found, identity=replace(found.identity, **facts))


def archive(index: int) -> tuple[Copy]:
    return (
        Copy(kind="archive", place=STORE["store"], lineage=LINEAGE, last_term=2, last_index=index),
    )


def outage(archives: tuple[Copy, ...] | None, token: str = "") -> Decision:
    cluster = replace(barcluster(backup=STORE), requests=AdminRequests(recover=token))
    return decided(cluster, observation([survivor(archives=archives), *EMPTY[1:]], NO_LEADER))


def test_operator_and_node_choose_with_the_same_code() -> None:
    assert Path(copies.__file__).read_text() == Path(original.__file__).read_text()


@pytest.mark.parametrize(
    ("archives", "promised", "shown"),
    [
        (archive(2915), 2915, "catches up from s3://bucket/owl to entry 2915"),
        (archive(2600), 0, "has the log up to entry 2691. "),
        ((Copy(kind="archive", place="s3://x", problem="403"),), 0, "s3://x (unknown: 403)"),
    ],
)
def test_confirmed_offer_promises_the_newest_copy(
    archives: tuple[Copy, ...], promised: int, shown: str
) -> None:
    offer = outage(archives).status.recovery_offer
    assert offer is not None
    assert shown in format_offer(offer)
    step = outage(archives, offer.token).step
    assert isinstance(step, LatchRecovery)
    assert step.recovery.archive_index == promised
    assert not isinstance(outage(archive(3000), offer.token).step, LatchRecovery)


LOG_ENDS = st.tuples(st.integers(1, 2), st.integers(1, 6))
STORE_VIEWS = st.sampled_from(
    [None, (), (Copy(kind="archive", place="s3://x", problem="403"),), *map(archive, (2, 5, 9))]
)


@given(st.dictionaries(LOG_ENDS, STORE_VIEWS, min_size=2, max_size=2))
def test_recovery_uses_the_store_as_the_member_with_the_newest_log_sees_it(
    views: dict[tuple[int, int], tuple[Copy, ...] | None],
) -> None:
    """Of five members, two survive, two have lost their disks and one does not respond."""
    pods = [
        survivor(
            ordinal,
            last_term=term,
            last_index=index,
            archives=view,
            applied_at_ms=int(to_seconds(UNTIL)) * 1000,
        )
        for ordinal, ((term, index), view) in enumerate(views.items())
    ]
    pods += [pod(n, id=f"90{n}", state="outsider", ready=False, answers=True) for n in (2, 3)]
    seen = observation([*pods, pod(4, ready=False)], NO_LEADER)

    def confirm(token: str) -> Decision:
        cluster = replace(barcluster(5, backup=STORE), requests=AdminRequests(recover=token))
        return decided(cluster, seen, previous_status(voters=5))

    log_end, offer = max(views), confirm("").status.recovery_offer
    if (view := views[log_end]) is None:
        assert offer is None
        return
    assert offer is not None
    assert [(copy.kind, copy.place, copy.last_change) for copy in offer.copies] == [
        ("volume", name(0), UNTIL),
        ("volume", name(1), UNTIL),
        ("volume", name(4), ""),
        *(("archive", copy.place, "") for copy in view),
    ]
    step = confirm(offer.token).step
    assert isinstance(step, LatchRecovery)
    assert step.recovery.survivor == name(list(views).index(log_end))
    ahead = [copy.last_index for copy in view if (copy.last_term, copy.last_index) > log_end]
    assert step.recovery.archive_index == max(ahead, default=0)


def test_nothing_is_offered_until_the_store_has_been_read() -> None:
    assert outage(None).status.recovery_offer is None
    assert "once the backup store has been read" in message(outage(None), "Available")


def test_learner_with_the_only_data_is_offered_instead_of_being_deleted() -> None:
    decision = decided(
        observed=observation([survivor(state="learner", member_id="5"), *EMPTY[1:]], NO_LEADER)
    )
    assert decision.status.recovery_offer is not None
    assert "delete pvc" not in message(decision, "Available")


def test_reapplied_cluster_with_one_volume_reports_quorum_loss_and_offers_recovery() -> None:
    claims = [claim(0, owner_uid="deleted")]
    seen = observation([survivor(known_members=tuple(voters(3)))], NO_LEADER, claims=claims)
    decision = decided(observed=seen, status=REAPPLIED, now_s=2)
    assert reasons(decision)["Initialized"][0] == "True"
    assert reasons(decision)["Degraded"] == reasons(decision)["Stalled"] == ("True", "QuorumLost")
    assert decision.status.recovery_offer is not None
    assert not any("delete pvc" in one.message for one in decision.status.conditions)


def test_reapplied_cluster_with_all_volumes_gets_time_to_resume() -> None:
    starting = [survivor(known_members=tuple(voters(3))), pod(1, ready=False), pod(2, ready=False)]
    seen = observation(starting, NO_LEADER)
    early = decided(observed=seen, status=REAPPLIED, now_s=2)
    assert reasons(early)["Initialized"] == ("False", "AwaitingData")
    assert "delete pvc" not in message(early, "Initialized")
    offer = decided(observed=seen, status=REAPPLIED, now_s=2 + RESUME_S_MAX).status.recovery_offer
    assert offer is not None
    assert [bool(one.problem) for one in offer.copies] == [False, True, True]


def test_volumes_retired_by_an_earlier_cluster_are_ignored() -> None:
    retired = claim(4, cluster_id="13", retired_member="104")
    blank = replace(REAPPLIED, cluster_id=None)
    assert decided(observed=stopped(claim(0), retired), status=blank).step == LatchClusterId(
        CLUSTER_ID
    )
    starting = observation([pod(0, ready=False)], NO_LEADER, claims=[claim(0), retired])
    assert not isinstance(decided(observed=starting, status=REAPPLIED).step, SetReplicas)
    running = observation(claims=[*map(claim, range(3)), retired])
    assert reasons(settled(observed=running))["Ready"] == ("True", "AllReady")


@pytest.mark.parametrize("values", RESTORES)
def test_advice_after_total_loss_names_the_clusters_own_lineage(values: dict[str, Any]) -> None:
    status = replace(previous_status(), last_verified_backup_s=1)
    advice = message(decided(barcluster(**values), observation(EMPTY, NO_LEADER), status), "Ready")
    source = {"store": "s3://bucket/owl", "secretName": "backups", "lineage": LINEAGE}
    assert advice.endswith(remedies.start_over(barcluster(**values), source))


@pytest.mark.parametrize("values", RESTORES)
def test_restore_over_existing_volumes_is_reported_once_as_skipped(values: dict[str, Any]) -> None:
    first = decided(barcluster(**values), status=REAPPLIED)
    [event] = [one for one in first.events if one.reason == "RestoreSkipped"]
    assert f"until {UNTIL}), because the cluster resumed from existing PVCs" in event.message
    assert event.message in message(first, "Ready")
    assert decided(barcluster(**values), status=first.status).events == ()


def test_status_keeps_what_was_restored_and_reports_a_later_target_as_skipped() -> None:
    report = RestoreReport(store="s3://x", lineage="a", backup="b", last_index=9, last_change=UNTIL)
    seen = observation([survivor(restore=report)], voters(1))
    cluster = barcluster(backup=STORE | {"restoreUntil": UNTIL})
    first = decided(cluster, seen, previous_status(initialized=False))
    assert f"Restored backup b from s3://x, up to entry 9 ({UNTIL})." in [
        one.message for one in first.events
    ]
    assert not decided(cluster, status=first.status).status.restore_skipped
    later = decided(barcluster(backup=STORE | {"restore": "newest"}), status=first.status).status
    assert later.restore == first.status.restore
    assert "already had data" in later.restore_skipped


@pytest.mark.parametrize("containers_ready", ["True", "False"])
def test_power_off_names_the_node_and_the_replacement_before_eviction(
    containers_ready: str,
) -> None:
    owner = {"kind": "StatefulSet", "name": "night-owl", "controller": True}
    conditions = {"Ready": "False", "ContainersReady": containers_ready}
    manifest = {
        "metadata": {
            "name": "night-owl-2",
            "uid": "u",
            "resourceVersion": "1",
            "ownerReferences": [owner],
            "labels": {"controller-revision-hash": "new"},
        },
        "spec": {"nodeName": "attic"},
        "status": {
            "conditions": [{"type": kind, "status": status} for kind, status in conditions.items()]
        },
    }
    away = read_pod(manifest, barcluster())
    assert away is not None
    volume = {"name": "pv", "resource_version": "1", "is_kept": False}
    claims = [claim(n, volume=volume, volume_name="pv") for n in range(3)]
    seen = observation([pod(0), pod(1), away], [*voters(2), voter(2, healthy=False)], claims=claims)
    text = message(decided(observed=seen), "Degraded")
    for words in ("its node attic is NotReady", "will be replaced automatically after"):
        assert (words in text) == (containers_ready == "True")
