"""Failures that leave the pods ready, or precede them, still show in the status."""

from typing import Any

import pytest
from cluster_scene import Scene
from decide_builders import (
    NO_LEADER,
    NOW_S,
    UNREACHABLE,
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
    settled,
    voters,
)
from msgspec.structs import replace
from test_kubectl_bar import ALIVE, cluster_state_with
from test_operator_observe import settle

from bitebyte_kubectl.explain import explanation
from bitebyte_kubectl.status_tables import format_status
from bitebyte_operator.decide import remedies
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import BackupHealth, EncryptionHealth, MembershipUnknown, Pod
from bitebyte_operator.model.steps import DeletePod, Wait
from bitebyte_operator.status import read_status, write_status

BACKED_UP = barcluster(backup={"store": "s3://bucket/owl", "secretName": "backups"})
ENCRYPTED = barcluster(sealingSecretName="keys")
MADE_AT_MS = 1_798_000_000_000
MADE_AT = "2026-12-23T04:26:40Z"
NOT_BOOTSTRAPPED = previous_status(initialized=False, bootstrap=None)


def reporting(one: Pod, **facts: Any) -> Pod:
    assert one.identity is not None
    return replace(one, identity=replace(one.identity, **facts))


def warnings_of(decision: Decision) -> list[str]:
    return [event.reason for event in decision.events if event.type == "Warning"]


def screens(cluster: BarCluster, decision: Decision) -> tuple[str, str]:
    shown = replace(cluster_state_with(), cluster=cluster, status=decision.status)
    return " ".join(format_status(shown, ALIVE).split()), explanation(shown, ALIVE, None)


# Backups


def with_backups(before: Decision | None = None, *, new: bool = True, **health: Any) -> Decision:
    seen = [reporting(one, backups=BackupHealth(**health)) for one in pods(3, new=new)]
    return decided(BACKED_UP, observation(seen), before and before.status)


def test_turning_backups_off_warns_once_and_stays_on_both_screens() -> None:
    off = decided(status=with_backups(made_at_ms=MADE_AT_MS).status)
    later = decided(status=off.status)
    assert (warnings_of(off), warnings_of(later)) == (["BackupsTurnedOff"], [])
    for screen in screens(barcluster(), later):
        assert "Warning: Backups are turned off" in screen
        assert "s3://bucket/owl" in screen
    on_again = with_backups(later, made_at_ms=MADE_AT_MS)
    assert "turned off" not in "".join(screens(BACKED_UP, on_again))


def test_turning_off_backups_that_never_worked_warns_too() -> None:
    off = decided(status=with_backups(problem="unreachable").status)
    assert "BackupsTurnedOff" in warnings_of(off)


def test_cluster_that_never_had_backups_says_so_with_the_command_that_adds_them() -> None:
    assert not warnings_of(settled())
    for screen in screens(barcluster(), settled()):
        assert "Backups: none" in screen
        assert "turned off" not in screen
    status, _ = screens(barcluster(), settled())
    assert '{"backup":{"store":"s3://BUCKET/FOLDER"' in status


@pytest.mark.parametrize("health", [{"made_at_ms": MADE_AT_MS}, {"problem": "store_taken"}])
def test_backup_verdict_names_the_store_in_use_until_a_new_store_is_rolled_out(
    health: dict[str, Any],
) -> None:
    seen = [
        replace(reporting(one, backups=BackupHealth(**health)), backup_store="s3://in-use")
        for one in pods(3)
    ]
    text = message(decided(BACKED_UP, observation(seen), None), "BackedUp")
    assert "s3://in-use " in text
    assert f"The leader does not use {BACKED_UP.spec.backup.store} yet." in text


def test_a_cluster_is_ready_only_after_its_first_verified_backup() -> None:
    waiting = with_backups()
    assert reasons(waiting)["Ready"] == ("False", "AwaitingBackup")
    done = with_backups(waiting, made_at_ms=MADE_AT_MS)
    assert reasons(done)["Ready"] == ("True", "AllReady")
    assert reasons(done)["BackedUp"] == ("True", "BackupVerified")
    written = write_status(done.status)
    assert written["lastVerifiedBackupTime"] == MADE_AT
    assert read_status({"status": written}) == done.status


@pytest.mark.parametrize(
    ("health", "reason"),
    [
        ({"problem": "unreachable"}, "BackupStoreUnusable"),
        ({"problem": "store_taken"}, "BackupStoreTaken"),
        ({"problem": "store_shared", "made_at_ms": 1000}, "BackupStoreShared"),
        ({"problem": "failed"}, "BackupFailed"),
        ({"problem": "damaged", "made_at_ms": 1000}, "BackupDamaged"),
        ({"is_late": True, "made_at_ms": 1000}, "BackupOverdue"),
        ({"log_behind_since_ms": 1000, "made_at_ms": 1000}, "BackupLogBehind"),
    ],
)
def test_failing_backups_degrade_the_cluster_and_block_no_rollout(
    health: dict[str, Any], reason: str
) -> None:
    decision = with_backups(**health)
    assert reasons(decision)["BackedUp"] == reasons(decision)["Ready"] == ("False", reason)
    assert warnings_of(decision) == [reason]
    assert isinstance(with_backups(new=False, **health).step, DeletePod)


def test_empty_reinstall_over_its_old_store_is_advised_to_restore() -> None:
    explained = message(with_backups(problem="store_taken"), "BackedUp")
    assert f": {remedies.change_backup_store(BACKED_UP)}\n" in explained
    source = {"store": "s3://bucket/owl", "secretName": "backups"}
    assert explained.endswith(f": {remedies.restore_another_lineage(BACKED_UP, source)}")


def test_shared_store_names_the_other_cluster() -> None:
    health = BackupHealth(problem="store_shared", made_at_ms=MADE_AT_MS)
    seen = [reporting(one, backups=health, store_shared_with=("0123",)) for one in pods(3)]
    found = decided(BACKED_UP, observation(seen)).status.condition("BackedUp")
    assert found is not None
    assert "(lineage 0123)" in found.message


def test_a_restart_hides_neither_a_broken_store_nor_the_last_backup() -> None:
    broken = with_backups(problem="unreachable", made_at_ms=MADE_AT_MS)
    restarted = with_backups(decided(BACKED_UP, observation(members=NO_LEADER), broken.status))
    assert reasons(restarted)["Ready"] == ("False", "BackupStoreUnusable")
    status, explained = screens(BACKED_UP, restarted)
    assert f"Backed up: no (BackupStoreUnusable) Last verified backup: {MADE_AT}" in status
    assert "no member can use s3://bucket/owl" in explained
    assert MADE_AT in explained
    assert reasons(with_backups(restarted, made_at_ms=MADE_AT_MS))["Ready"] == ("True", "AllReady")


def test_an_unusable_store_says_that_corrected_credentials_need_a_restart() -> None:
    text = message(with_backups(problem="unreachable"), "BackedUp")
    assert "only at startup, so put corrected ones in a new Secret" in text


@pytest.mark.parametrize("cluster", [BACKED_UP, barcluster()])
def test_losing_every_volume_advises_a_restore_if_there_are_backups(cluster: BarCluster) -> None:
    empty = [pod(number, id=f"99{number}", state="outsider") for number in range(3)]
    before = with_backups(made_at_ms=MADE_AT_MS) if cluster is BACKED_UP else decided(cluster)
    lost = decided(cluster, observation(empty, NO_LEADER), before.status)
    text = message(lost, "Available")
    assert ("To start over" in text) is (cluster is not BACKED_UP)
    assert ('"recovery":' in text) is (cluster is BACKED_UP)


def test_backup_status_is_unknown_until_the_leader_reports_it() -> None:
    decision = decided(BACKED_UP)
    assert reasons(decision)["BackedUp"] == ("Unknown", "BackupNotReported")
    assert reasons(decision)["Ready"] == ("True", "AllReady")


# Encryption keys


def lacking(one: Pod, *key_ids: str) -> Pod:
    return reporting(one, encryption=EncryptionHealth(missing_key_ids=key_ids))


@pytest.mark.parametrize(
    ("report", "text"),
    [
        (EncryptionHealth(missing_key_ids=("0a",)), "lacks key 0a"),
        (EncryptionHealth(missing_key_ids=(), file_problem="it holds no key"), "has no usable key"),
    ],
)
def test_a_wrong_key_stops_the_rollout_at_a_ready_pod(report: EncryptionHealth, text: str) -> None:
    seen = observation([*map(lacking, pods(2, new=False)), reporting(pod(2), encryption=report)])
    decision = decided(ENCRYPTED, seen, previous_status(operation=in_progress("Upgrade", name(2))))
    assert isinstance(decision.step, Wait)
    assert warnings_of(decision) == ["EncryptionKeyMissing"]
    assert f"Secret keys (spec.sealingSecretName) {text}" in message(decision, "Ready")


def test_a_rollout_waits_for_the_key_check() -> None:
    seen = observation([*pods(2, new=False), reporting(pod(2), encryption=EncryptionHealth())])
    decision = decided(ENCRYPTED, seen)
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("False", "AsWanted")


def test_a_corrected_spec_restarts_the_pod_with_the_wrong_key_first() -> None:
    seen = observation([pod(0, new=False), lacking(pod(1, new=False), "0a"), pod(2, new=False)])
    step = decided(ENCRYPTED, seen).step
    assert isinstance(step, DeletePod)
    assert step.name == name(1)


def test_key_that_all_members_lack_blocks_no_upgrade_and_can_be_declared_lost() -> None:
    seen = observation([lacking(one, "0a") for one in (*pods(2, new=False), pod(2))])
    assert isinstance(decided(ENCRYPTED, seen).step, DeletePod)
    updated = observation([lacking(one, "0a") for one in pods(3)])
    assert reasons(decided(ENCRYPTED, updated))["Stalled"] == ("True", "EncryptionKeyMissing")
    given_up = replace(ENCRYPTED, requests=AdminRequests(lost_keys="0a"))
    assert reasons(decided(given_up, updated))["Ready"] == ("True", "AllReady")


# New pods


def test_a_wrong_image_degrades_a_new_cluster() -> None:
    failing = replace(pod(0, ready=False, waiting="ErrImagePull"), waiting_image="database:typo")
    decision = decided(barcluster(), observation([failing], UNREACHABLE), NOT_BOOTSTRAPPED)
    assert reasons(decision)["Degraded"] == ("True", "PodCannotStart")
    assert warnings_of(decision) == ["PodCannotStart"]
    assert "database:typo" in message(decision, "Ready")


def test_a_crash_loop_stays_reported_between_crashes() -> None:
    crashed = observation([pod(0, ready=False, waiting="CrashLoopBackOff")], UNREACHABLE)
    first = decided(barcluster(), crashed, NOT_BOOTSTRAPPED)
    between = decided(barcluster(), observation([pod(0, ready=False)], UNREACHABLE), first.status)
    assert reasons(between)["Degraded"] == ("True", "PodCannotStart")
    assert not between.events


def test_a_joining_pod_may_be_unschedulable_for_a_minute() -> None:
    waiting = replace(pod(1, ready=False, waiting="Unschedulable"), away_since_s=NOW_S)
    seen = observation([pod(0), waiting], voters(1), replicas=3)
    found = [reasons(decided(barcluster(), seen, now_s=NOW_S + s))["Degraded"][1] for s in (59, 60)]
    assert found == ["AsWanted", "PodCannotStart"]


def test_a_pvc_that_gets_no_volume_is_named_after_a_minute() -> None:
    waiting = replace(pod(0, ready=False), node="", away_since_s=NOW_S)
    seen = replace(observation([waiting], UNREACHABLE), claims=(claim(0, storage_class="slow"),))
    early, late = (decided(barcluster(), seen, NOT_BOOTSTRAPPED, now_s=NOW_S + s) for s in (59, 60))
    assert not warnings_of(early)
    assert "data-night-owl-0 has no volume from StorageClass slow" in message(late, "Degraded")


# Connectivity between the operator and the members


def test_an_operator_cut_off_with_one_member_does_not_report_an_outage() -> None:
    isolated = pod(0, ready=False, answers=True)
    seen = observation([isolated, pod(1, answers=False), pod(2, answers=False)], NO_LEADER)
    decision = decided(barcluster(), seen, settled().status)
    unknown = ("Unknown", "NodesUnreachable")
    assert reasons(decision)["Available"] == reasons(decision)["Degraded"] == unknown
    assert warnings_of(decision) == ["NodesUnreachable"]
    assert not decided(barcluster(), seen, decision.status).events

    status, explained = screens(barcluster(), decision)
    assert "Accepting orders: unknown (NodesUnreachable) Leader: unknown" in status
    assert explained.startswith("The operator cannot see the members of night-owl.")
    metrics = Metrics()
    metrics.record(barcluster(), seen, decision.status, NOW_S)
    lines = metrics.exposition()[0].decode().splitlines()
    for part, value in (('condition="Available"', "-1.0"), ("fault_tolerance{", "NaN")):
        assert [line.split()[-1] for line in lines if part in line] == [value]


async def test_a_leader_that_only_the_operator_cannot_reach_is_not_an_election(
    scene: Scene,
) -> None:
    await settle(scene)
    scene.stop_node(0)
    scene.members.nodes[name(0)].is_up = True  # for the other members
    members = (await scene.observe()).observed.members
    assert isinstance(members, MembershipUnknown)
    assert members.reason == "Unreachable"
