"""Polls BarBackups and BarBackupSchedules, and reconciles each of them.

It polls because a rejected watch would stop the operator (see docs/internals/operator.md).
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from datetime import datetime
from typing import Final

import msgspec
import structlog

from bitebyte_operator import parsing, tls_secrets
from bitebyte_operator.admin_client import AdminClient, AdminError, PodAddress
from bitebyte_operator.backups import progress, schedules
from bitebyte_operator.certificates import CertificateUnusable
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import (
    Kube,
    KubeAlreadyExists,
    KubeConflict,
    KubeError,
    KubeForbidden,
    KubeNotFound,
    KubeRefused,
)
from bitebyte_operator.model.backups import (
    BackupResponse,
    BackupSource,
    BarBackup,
    BarBackupSchedule,
    BarBackupStatus,
    ScheduleStatus,
)
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.decision import Event
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.ownership import find_owner
from bitebyte_operator.resources.naming import OPERATOR_TLS, Manifest, Naming, build_manifest
from bitebyte_operator.resources.owned import OperatorEnvironment
from bitebyte_operator.status import read_status

API_VERSION: Final = "bitebyte.io/v1alpha1"
OUTCOME: Final = "bitebyte.io/outcome"
"""The label that excludes a finished BarBackup from polling."""
SCHEDULE: Final = "bitebyte.io/schedule"

BACKUPS_EVERY_S: Final = 2.0
SCHEDULES_EVERY_S: Final = 10.0
UNSERVED_EVERY_S: Final = 60.0
"""The polling interval while the CRD or the permission is missing. Either may be added later."""
CONCURRENCY_MAX: Final = 2
"""The concurrency limit, which leaves most API server connections free for repairs."""

log = structlog.get_logger()


class BackupRunner:
    """A stateless reconciler. `kube.before_write` also guards its requests to members."""

    def __init__(
        self,
        kube: Kube,
        events: EventPoster,
        utc_now: Callable[[], datetime],
        environment: OperatorEnvironment | None = None,
    ) -> None:
        """With `environment`, the clusters of other operators are left to them."""
        self._environment = environment
        self._kube = kube
        self._events = events
        self._utc_now = utc_now
        self._slots = asyncio.Semaphore(CONCURRENCY_MAX)

    async def run(self, namespaces: tuple[str, ...]) -> None:
        """Polls until it is cancelled. Empty `namespaces` means all namespaces."""
        kinds = (
            ("BarBackup", f"!{OUTCOME}", self.reconcile_backup, BACKUPS_EVERY_S),
            ("BarBackupSchedule", "", self.reconcile_schedule, SCHEDULES_EVERY_S),
        )
        await asyncio.gather(
            *(self._repeat(one, *kind) for one in namespaces or ("",) for kind in kinds)
        )

    async def _repeat(
        self,
        namespace: str,
        kind: str,
        selector: str,
        reconcile: Callable[[Manifest], Awaitable[None]],
        every_s: float,
    ) -> None:
        is_logged = False
        while True:
            delay_s = every_s
            try:
                found = await self._kube.list(kind, namespace, selector=selector)
            except Exception as error:  # noqa: BLE001  nobody else would begin this loop again
                if not is_logged:
                    log.warning("backups.not_served", kind=kind, reason=str(error))
                is_logged = True
                if isinstance(error, KubeForbidden | KubeNotFound):
                    delay_s = UNSERVED_EVERY_S
            else:
                is_logged = False
                await asyncio.gather(*(self._guarded(reconcile, one) for one in found))
            await asyncio.sleep(delay_s)

    async def _guarded(
        self, reconcile: Callable[[Manifest], Awaitable[None]], one: Manifest
    ) -> None:
        metadata = {key: one["metadata"][key] for key in ("namespace", "name")}
        try:
            async with self._slots:
                await reconcile(one)
        except KubeConflict, KubeNotFound:
            return  # Changed or deleted concurrently; the next poll will see it.
        except KubeError as error:
            log.warning("backups.pass_failed", reason=str(error), **metadata)
        except Exception as error:  # A bug triggered by one object must not stop the others.
            log.error("backups.pass_broken", exc_info=error, **metadata)

    async def reconcile_backup(self, manifest: Manifest) -> None:
        """Reconciles one BarBackup. Raises KubeError."""
        backup = msgspec.convert(manifest, BarBackup)
        metadata, now = backup.metadata, self._utc_now().replace(microsecond=0)
        found = await self._kube.get("BarCluster", metadata.namespace, backup.spec.cluster)
        if await self._has_another_operator(found):
            return
        source, response = _backup_source(found), None
        if found and source and (member := progress.member_to_poll(backup, source, now)):
            response = await self._request_backup(
                parsing.read_cluster(found), member, backup, source.store
            )
        status = progress.next_status(backup, source, response, now)
        await self._write(backup, status)
        if not status.outcome:
            return
        if found is not None:
            level = "Normal" if status.outcome == "Complete" else "Warning"
            event = Event(
                level, f"Backup{status.outcome}", f"BarBackup {metadata.name}: {status.message}"
            )
            await self._events.post(parsing.read_cluster(found), event)
        labelled = {"metadata": {"uid": metadata.uid, "labels": {OUTCOME: status.outcome}}}
        await self._kube.merge("BarBackup", metadata.namespace, metadata.name, labelled)

    async def reconcile_schedule(self, manifest: Manifest) -> None:
        """Reconciles one BarBackupSchedule. Raises KubeError."""
        schedule = msgspec.convert(manifest, BarBackupSchedule)
        metadata, now = schedule.metadata, self._utc_now().replace(microsecond=0)
        if metadata.deletion_timestamp is not None or schedules.is_idle(schedule, now):
            return
        found = await self._kube.get("BarCluster", metadata.namespace, schedule.spec.cluster)
        if await self._has_another_operator(found):
            return
        source = _backup_source(found)
        listed = await self._kube.list(
            "BarBackup", metadata.namespace, selector=f"{SCHEDULE}={metadata.name}"
        )
        own = [
            one for one in listed if (parsing.controller_of(one) or {}).get("uid") == metadata.uid
        ]
        plan = schedules.plan(schedule, source, msgspec.convert(own, list[BarBackup]), now)
        if plan.create is not None:
            try:
                with contextlib.suppress(KubeAlreadyExists):
                    await self._kube.create(_backup_of(schedule, plan.create))
            except KubeRefused as error:
                plan = schedules.after_refusal(schedule, plan, str(error), now)
        for old in (one.metadata for one in plan.delete):
            version = ObjectVersion(old.name, old.uid, old.resource_version)
            await self._kube.delete("BarBackup", old.namespace, version)
        await self._write(schedule, plan.status)

    async def _has_another_operator(self, cluster: Manifest | None) -> bool:
        own = self._environment
        if cluster is None or own is None:
            return False
        return await find_owner(self._kube, cluster, own) != own.operator_id

    async def _request_backup(
        self, cluster: BarCluster, member: str, backup: BarBackup, store: str
    ) -> BackupResponse:
        naming = Naming(cluster)
        pods = await self._kube.list("Pod", cluster.namespace, selector=naming.selector_text)
        ip = next((pod.ip for pod in parsing.read_pods(pods, cluster) if pod.name == member), "")
        secret = await self._kube.get("Secret", cluster.namespace, naming.secret(OPERATOR_TLS))
        if not ip or secret is None or not naming.owns(secret):
            return BackupResponse("silent")
        try:
            admin = AdminClient(tls_secrets.operator_context(secret), self._kube.before_write)
        except CertificateUnusable:
            return BackupResponse("silent")
        pod = PodAddress(ip, naming.pod_dns(member))
        try:
            return await admin.back_up(pod, backup.metadata.uid, store, backup.status.failures)
        except AdminError:
            return BackupResponse("silent")
        finally:
            await admin.close()

    async def _write(
        self, resource: BarBackup | BarBackupSchedule, status: BarBackupStatus | ScheduleStatus
    ) -> None:
        if status == resource.status:
            return
        whole = msgspec.to_builtins(resource.metadata)
        metadata = {key: whole[key] for key in ("name", "namespace", "uid", "resourceVersion")}
        kind, body = type(resource).__name__, msgspec.to_builtins(status)
        await self._kube.apply_status(build_manifest(kind, metadata, status=body))


def _backup_source(manifest: Manifest | None) -> BackupSource | None:
    if manifest is None:
        return None
    cluster, status = parsing.read_cluster(manifest), read_status(manifest)
    healthy = [one for one in status.members if one.healthy and one.ready]
    return BackupSource(
        store=cluster.spec.backup.store if cluster.spec.backup else "",
        members=tuple(
            one.name for role in ("Voter", "Leader") for one in healthy if one.role == role
        ),
        is_hibernated=cluster.spec.hibernated,
    )


def _backup_of(schedule: BarBackupSchedule, name: str) -> Manifest:
    owner = {"apiVersion": API_VERSION, "kind": "BarBackupSchedule", "controller": True}
    metadata = {
        "name": name,
        "namespace": schedule.metadata.namespace,
        "labels": {SCHEDULE: schedule.metadata.name},
        "ownerReferences": [owner | {"name": schedule.metadata.name, "uid": schedule.metadata.uid}],
    }
    return build_manifest("BarBackup", metadata, spec={"cluster": schedule.spec.cluster})
