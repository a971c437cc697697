"""Advice and `kubectl bar restore` name only a lineage that the cluster itself has written."""

from typing import Any

import pytest
from decide_builders import (
    CLUSTER_ID,
    NO_LEADER,
    barcluster,
    decided,
    observation,
    pod,
    pods,
    previous_status,
)
from msgspec.structs import replace
from test_kubectl_bar import cluster_state_with
from test_operator_hidden_failures import BACKED_UP, MADE_AT_MS, reporting, with_backups

from bitebyte_kubectl.backups import lineage_warning, restored_manifest
from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.kubectl import Failure
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.copies import Copy
from bitebyte_operator.model.observed import BackupHealth
from bitebyte_operator.model.status import OwnBackup, StatusRecord
from bitebyte_operator.status import write_status

STORE = {"store": "s3://bucket/owl", "secretName": "backups"}
OWN = OwnBackup(store=STORE["store"], secret_name="backups", lineage=f"{int(CLUSTER_ID):016x}")
EARLIER = replace(OWN, lineage="00000000000000ea")
STRANGER = Copy(kind="archive", place=OWN.store, lineage="00000000000000ff", last_index=9)
UNREADABLE = Copy(kind="archive", place=OWN.store, problem="no route")


def after_total_loss(
    status: StatusRecord, *archives: Copy, cluster: BarCluster = BACKED_UP
) -> StatusRecord:
    empty = [reporting(pod(n, id=f"99{n}", state="outsider"), archives=archives) for n in range(3)]
    return decided(cluster, observation(empty, NO_LEADER), status).status


def recorded(own: OwnBackup | None) -> StatusRecord:
    return replace(previous_status(), own_backup=own)


def advice(status: StatusRecord) -> str:
    return status.explanation("Available")


@pytest.mark.parametrize("archive", [STRANGER, UNREADABLE])
def test_cluster_that_was_refused_a_store_has_no_backup(archive: Copy) -> None:
    lost = after_total_loss(with_backups(problem="store_taken").status, archive)
    assert lost.own_backup is None
    assert "This cluster has no backup" in advice(lost)
    assert "restore the newest data" not in advice(lost)


def test_backup_that_the_operator_never_saw_is_found_in_the_store() -> None:
    own = replace(STRANGER, lineage=OWN.lineage)
    assert after_total_loss(previous_status(), STRANGER, own).own_backup == OWN
    assert after_total_loss(recorded(EARLIER), own).own_backup == OWN
    log_only = replace(own, has_backup=False)
    assert after_total_loss(recorded(EARLIER), log_only).own_backup == EARLIER


def test_unreadable_store_is_not_taken_for_an_empty_one() -> None:
    lost = after_total_loss(previous_status(), UNREADABLE)
    assert "has no backup" not in advice(lost)
    assert OWN.lineage in advice(lost)


def test_previous_store_is_kept_until_the_new_one_has_a_backup() -> None:
    moved = barcluster(backup={"store": "s3://bucket/new", "secretName": "new"})
    status = with_backups(made_at_ms=MADE_AT_MS).status

    def reported(store: str, **health: Any) -> StatusRecord:
        seen = [reporting(one, backups=BackupHealth(**health)) for one in pods(3)]
        seen = [replace(one, backup_store=store) for one in seen]
        return decided(moved, observation(seen), status).status

    assert reported(OWN.store, made_at_ms=MADE_AT_MS).own_backup == OWN
    refused = reported("s3://bucket/new", problem="store_taken", made_at_ms=MADE_AT_MS)
    assert after_total_loss(refused, STRANGER, cluster=moved).own_backup == OWN
    done = reported("s3://bucket/new", made_at_ms=MADE_AT_MS)
    assert done.own_backup == replace(OWN, store="s3://bucket/new", secret_name="new")


@pytest.mark.parametrize("change", [{"store": "s3://bucket/new"}, {"endpoint": "https://new"}])
def test_backup_in_the_previous_store_is_not_credited_to_the_new_one(
    change: dict[str, str],
) -> None:
    """The leader's report includes those of members that still use the previous store."""
    moved = barcluster(backup=STORE | change)
    store = (STORE | change)["store"]

    def after(status: StatusRecord, *, is_done: bool, **health: Any) -> StatusRecord:
        seen = [replace(one, backup_store=store) for one in pods(3 if is_done else 2)]
        seen += [] if is_done else [replace(pod(2, new=False), backup_store=OWN.store)]
        seen = [reporting(one, backups=BackupHealth(**health)) for one in seen]
        return decided(moved, observation(seen), status).status

    status = after(with_backups(made_at_ms=MADE_AT_MS).status, is_done=False, made_at_ms=MADE_AT_MS)
    assert (status.own_backup, status.last_verified_backup_s) == (OWN, None)
    status = after(status, is_done=True, problem="unreachable")
    assert (status.own_backup, status.last_verified_backup_s) == (OWN, None)
    status = after(status, is_done=True, made_at_ms=5000)
    assert (status.own_backup, status.last_verified_backup_s) == (replace(OWN, **change), 5)


def source_with(status: StatusRecord) -> ClusterState:
    state = cluster_state_with(**write_status(status))
    state.manifest["apiVersion"] = "v1"
    state.manifest["spec"]["backup"] = STORE
    return state


def recovery(source: ClusterState, backup: str = "newest", lineage: str | None = None) -> Any:
    manifest = restored_manifest(source, "copy", backup, None, lineage=lineage)
    return manifest["spec"]["bootstrap"]["recovery"]


@pytest.mark.parametrize("own", [OWN, None], ids=["this operator", "release 7"])
def test_restore_from_a_cluster_means_its_own_lineage(own: OwnBackup | None) -> None:
    source = source_with(recorded(own))
    assert recovery(source) == STORE | {"backup": "newest", "lineage": OWN.lineage}
    assert recovery(source, lineage=STRANGER.lineage)["lineage"] == STRANGER.lineage
    assert "lineage" not in recovery(source, "20261223T203000Z-7")
    assert not lineage_warning(source, restored_manifest(source, "copy", "newest", None))


def test_restore_from_a_cluster_without_a_backup_is_refused() -> None:
    with pytest.raises(Failure, match=r"owl has no backup.*--lineage"):
        recovery(source_with(with_backups(problem="store_taken").status))


def test_restore_from_an_unreconciled_cluster_uses_its_store_with_a_warning() -> None:
    source = source_with(StatusRecord())
    assert recovery(source) == STORE | {"backup": "newest"}
    manifest = restored_manifest(source, "copy", "newest", None)
    assert "may be another cluster's" in lineage_warning(source, manifest)


def test_restore_warns_if_the_only_backup_precedes_a_recovery() -> None:
    source = source_with(recorded(EARLIER))
    manifest = restored_manifest(source, "copy", "newest", None)
    assert "since its recovery" in lineage_warning(source, manifest)


@pytest.mark.parametrize("has_backup", [True, False])
def test_interrupted_bootstrap_is_advised_to_restore_only_its_own_backup(has_backup: bool) -> None:
    found = replace(STRANGER, lineage=OWN.lineage) if has_backup else STRANGER
    lost = after_total_loss(previous_status(initialized=False), found)
    assert (OWN.lineage in lost.explanation("Initialized")) is has_backup
