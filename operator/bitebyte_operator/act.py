"""Executes one step. Steps are idempotent, but are not retried here: after a failure, the next
reconciliation starts from the state that it observes."""

import contextlib
import datetime
from collections.abc import Callable, Generator
from typing import Final

from bitebyte_operator import administrator, generated_key, leader_endpoint, tls_secrets
from bitebyte_operator.admin_client import AdminClient, AdminNotNow, AdminRefused, PodAddress
from bitebyte_operator.kube import Kube, KubeRefused, KubeUnavailable
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import ObjectRef
from bitebyte_operator.model.steps import (
    AddFinalizer,
    AddLearner,
    AdoptClaim,
    ApplyObjects,
    DeleteClaim,
    DeletePod,
    DeleteStatefulSet,
    EndReleaseCheck,
    GrowClaim,
    LatchBootstrap,
    LatchClusterId,
    LatchFences,
    LatchImages,
    LatchRecovery,
    OrderBootstrap,
    OrphanPods,
    PublishLeader,
    ReleaseClaim,
    RemoveFinalizer,
    RemoveMember,
    ReplaceMember,
    SetReplicas,
    StampClaim,
    StartReleaseCheck,
    Step,
    TransferLeader,
    Wait,
    WithdrawLearner,
)
from bitebyte_operator.observe import Observation, Observer
from bitebyte_operator.parsing import FINALIZER
from bitebyte_operator.resources.naming import CLUSTER_ID, RETIRED_MEMBER, Naming
from bitebyte_operator.resources.pruning import CLAIM, missing_annotations
from bitebyte_operator.settled import ref_of

DELETED_IF_UNWANTED: Final = frozenset({"Ingress"})

_Deletion = DeletePod | DeleteClaim | DeleteStatefulSet | OrphanPods


class StepDropped(Exception):
    """The step was skipped because its preconditions no longer hold."""


class StepExecutor:
    """Executes steps for one BarCluster."""

    def __init__(
        self, kube: Kube, observer: Observer, *, utc_now: Callable[[], datetime.datetime]
    ) -> None:
        self._kube = kube
        self._observer = observer
        self._utc_now = utc_now
        self.written: Final[set[ObjectRef]] = set()
        """The objects that a step has changed since the caller last cleared this set."""

    async def execute(
        self, step: Step, cluster: BarCluster, observation: Observation, cluster_id: str
    ) -> None:
        """Executes the step. `cluster` must be the version returned by the status update. Raises
        KubeError, AdminError or StepDropped."""
        match step:
            case (
                Wait()
                | LatchClusterId()
                | LatchBootstrap()
                | LatchFences()
                | LatchImages()
                | LatchRecovery()
            ):
                return
            case StartReleaseCheck() | EndReleaseCheck():
                await self._observer.releases.execute(step, cluster)
            case AddFinalizer() | RemoveFinalizer():
                await self._set_finalizer(cluster, is_held=isinstance(step, AddFinalizer))
            case ApplyObjects():
                await self._keep_generated_key(step, cluster, observation, cluster_id)
                await self._apply(step, cluster, observation, cluster_id)
            case SetReplicas() if not self._may_apply_stateful_set(cluster, observation):
                await self._set_only_replicas(step, cluster)
            case SetReplicas():
                await self._set_replicas(step, cluster, cluster_id)
            case DeletePod() | DeleteClaim() | DeleteStatefulSet() | OrphanPods():
                await self._delete(step, cluster, observation)
            case StampClaim() | AdoptClaim():
                await self._annotate_claim(step, cluster)
            case ReleaseClaim():
                await self._observer.volumes.release(step, cluster)
            case PublishLeader():
                await leader_endpoint.publish(self._kube, step, cluster)
            case GrowClaim():
                await self._observer.volumes.grow(step, cluster)
            case _:
                await self._call_admin_api(step, observation)

    # Kubernetes ---------------------------------------------------------------------------------

    async def _set_finalizer(self, cluster: BarCluster, *, is_held: bool) -> None:
        found = await self._kube.get("BarCluster", cluster.namespace, cluster.name)
        if found is None or found["metadata"]["uid"] != cluster.uid:
            raise StepDropped("the BarCluster is gone")
        before = found["metadata"].get("finalizers", [])
        after = [one for one in before if one != FINALIZER] + ([FINALIZER] if is_held else [])
        if after == before:
            return
        change = {"uid": cluster.uid, "resourceVersion": cluster.resource_version}
        await self._kube.merge(
            "BarCluster",
            cluster.namespace,
            cluster.name,
            {"metadata": {**change, "finalizers": after}},
        )

    async def _keep_generated_key(
        self, step: ApplyObjects, cluster: BarCluster, observation: Observation, cluster_id: str
    ) -> None:
        """Raises if a new cluster's Secret is rejected, so that no pod starts without the key."""
        ref = ObjectRef("Secret", cluster.key_secret_name)
        is_new = generated_key.has_no_data(observation.observed, cluster_id)
        if not cluster.has_generated_key or not (is_new or ref in step.objects):
            return
        self._observer.expect_changes()
        if is_new:
            key_file = generated_key.new_key_file()
        else:
            admin, pods = self._observer.admin, observation.addresses.values()
            key_file = await generated_key.key_file_of_members(admin, pods)
        try:
            with self._recording_rejection(ref):
                await generated_key.ensure_secret(self._kube, cluster, key_file)
        except generated_key.KeyLost as error:
            self._observer.note_failure(ref, str(error))
            if is_new:
                raise StepDropped(str(error)) from error

    async def _apply(
        self, step: ApplyObjects, cluster: BarCluster, observation: Observation, cluster_id: str
    ) -> None:
        """Applies the objects one at a time, in dependency order. One that is unavailable, as
        behind a webhook that is down, does not keep the others from being applied."""
        self._observer.expect_changes()
        refs = set(step.objects)
        for name in tls_secrets.secret_names(Naming(cluster)):
            if (ref := ObjectRef("Secret", name)) in refs:
                with self._recording_rejection(ref):
                    await self._make_secret(cluster, name)
        if (ref := ObjectRef("Secret", cluster.spec.administrator_secret_name or "")) in refs:
            with self._recording_rejection(ref):
                await administrator.generate_password(self._kube, cluster)
        failures: list[KubeUnavailable] = []
        for manifest in self._observer.manifests(cluster, cluster_id, step.replicas):
            ref = ref_of(manifest)
            if ref in refs and not (
                ref.kind == "Ingress" and observation.observed.is_ingress_withheld
            ):
                refs.discard(ref)
                try:
                    with self._recording_rejection(ref):
                        response = await self._kube.apply(manifest)
                    self._observer.note_applied(manifest, response)
                    if self._observer.drift.is_edit_kept(ref, manifest, response):
                        self.written.discard(ref)
                except KubeUnavailable as error:
                    failures.append(error)
        if failures:
            raise failures[0]
        await self._protect_claims(refs, cluster)
        for ref in sorted(refs):
            if ref.kind in DELETED_IF_UNWANTED:
                with self._recording_rejection(ref):
                    await self._delete_owned(ref, cluster)

    async def _protect_claims(self, refs: set[ObjectRef], cluster: BarCluster) -> None:
        """Adds the annotations against pruning to PVCs that were created without them."""
        for name, missing in self._observer.prunable_claims.items():
            if (ref := ObjectRef(CLAIM, name)) in refs:
                with self._recording_rejection(ref):
                    change = {"metadata": {"annotations": missing}}
                    response = await self._kube.merge(CLAIM, cluster.namespace, name, change)
                if missing_annotations(response):  # Retrying at once would starve later rules.
                    self._observer.note_failure(
                        ref, f"A webhook removes the annotations against pruning from PVC {name}."
                    )

    @contextlib.contextmanager
    def _recording_rejection(self, ref: ObjectRef) -> Generator[None]:
        """Reports a rejected object to the observer, so that it is not retried at once."""
        try:
            yield
        except KubeRefused as error:
            self._observer.note_refusal(ref, str(error))
            raise
        self.written.add(ref)

    async def _make_secret(self, cluster: BarCluster, name: str) -> None:
        try:
            await tls_secrets.make_secret(self._kube, Naming(cluster), name, self._utc_now())
        except tls_secrets.SecretConflict as error:
            raise StepDropped(str(error)) from error

    async def _delete_owned(self, ref: ObjectRef, cluster: BarCluster) -> None:
        found = await self._kube.get(ref.kind, cluster.namespace, ref.name)
        if found is not None:
            metadata = found["metadata"]
            await self._kube.delete(
                ref.kind,
                cluster.namespace,
                ref.name,
                uid=metadata["uid"],
                resource_version=metadata["resourceVersion"],
            )

    def _may_apply_stateful_set(self, cluster: BarCluster, observation: Observation) -> bool:
        """Scaling must not depend on a template that is held back, or that cannot be applied."""
        ref, observed = ObjectRef("StatefulSet", cluster.name), observation.observed
        differs = ref in observed.objects_that_differ or self._observer.is_refused(ref)
        return not (differs or observed.is_stateful_set_held)

    async def _set_replicas(self, step: SetReplicas, cluster: BarCluster, cluster_id: str) -> None:
        """Applies the whole StatefulSet, so that the operator keeps ownership of `replicas`."""
        wanted = self._observer.manifests(cluster, cluster_id, step.replicas)
        (manifest,) = (one for one in wanted if one["kind"] == "StatefulSet")
        preconditions = {"uid": step.uid, "resourceVersion": step.resource_version}
        await self._kube.apply(manifest | {"metadata": manifest["metadata"] | preconditions})
        self.written.add(ObjectRef("StatefulSet", cluster.name))

    async def _set_only_replicas(self, step: SetReplicas, cluster: BarCluster) -> None:
        preconditions = {"uid": step.uid, "resourceVersion": step.resource_version}
        change = {"metadata": preconditions, "spec": {"replicas": step.replicas}}
        await self._kube.merge("StatefulSet", cluster.namespace, cluster.name, change)
        self.written.add(ObjectRef("StatefulSet", cluster.name))

    async def _delete(self, step: _Deletion, cluster: BarCluster, observation: Observation) -> None:
        if isinstance(step, DeletePod) and step.unless_leader:
            await self._drop_if_leader(step, observation)
        kind, name = _target(step, cluster)
        if kind == "StatefulSet":
            self._observer.drift.expect_absence(ObjectRef(kind, name))
        await self._kube.delete(
            kind,
            cluster.namespace,
            name,
            uid=step.uid,
            resource_version=step.resource_version,
            orphans=isinstance(step, OrphanPods),
            is_forced=isinstance(step, DeletePod) and step.is_forced,
        )

    async def _drop_if_leader(self, step: DeletePod, observation: Observation) -> None:
        """Rechecks the leader, which may have changed since the observation."""
        admin, leader = self._leader_client(observation)
        try:
            confirmed = await admin.confirmed_members(leader)
        except AdminNotNow as error:
            raise StepDropped(f"cannot confirm the leader: {error.detail}") from error
        if confirmed.leader_id == step.unless_leader:
            raise StepDropped(f"{step.name} is the leader again")

    async def _annotate_claim(self, step: StampClaim | AdoptClaim, cluster: BarCluster) -> None:
        annotations = (
            {RETIRED_MEMBER: step.retired_member}
            if isinstance(step, StampClaim)
            else {CLUSTER_ID: step.cluster_id}
        )
        await self._kube.merge(
            "PersistentVolumeClaim",
            cluster.namespace,
            step.name,
            {
                "metadata": {
                    "uid": step.uid,
                    "resourceVersion": step.resource_version,
                    "annotations": annotations,
                }
            },
        )

    # Nodes --------------------------------------------------------------------------------------

    async def _call_admin_api(self, step: Step, observation: Observation) -> None:
        match step:
            case OrderBootstrap():
                await self._request_bootstrap(step, observation)
            case AddLearner():
                admin, leader = self._leader_client(observation)
                await admin.add_learner(
                    leader,
                    member_id=step.member_id,
                    name=step.name,
                    peer_address=step.peer_address,
                )
            case ReplaceMember():
                admin, leader = self._leader_client(observation)
                await admin.replace_member(
                    leader,
                    step.old_id,
                    member_id=step.member_id,
                    name=step.name,
                    peer_address=step.peer_address,
                )
            case WithdrawLearner():
                await self._remove_learner(step, observation)
            case RemoveMember():
                admin, leader = self._leader_client(observation)
                await admin.remove_member(leader, step.member_id)
            case TransferLeader():
                admin, leader = self._leader_client(observation)
                await admin.transfer_leader(leader, step.to_id)
            case _:
                raise AssertionError(f"unsupported step: {step}")

    async def _request_bootstrap(self, step: OrderBootstrap, observation: Observation) -> None:
        admin, address = self._observer.admin, observation.addresses.get(step.pod)
        if admin is None or address is None:
            raise StepDropped(f"{step.pod} is unreachable")
        try:
            await admin.bootstrap(address, cluster_id=step.cluster_id, member_id=step.member_id)
        except AdminRefused as error:
            # A repeated request gets this error if the cluster has formed and grown since.
            if error.code != "already_member":
                raise

    async def _remove_learner(self, step: WithdrawLearner, observation: Observation) -> None:
        """Removes a learner, unless the leader has promoted it since the observation."""
        admin, leader = self._leader_client(observation)
        confirmed = await admin.confirmed_members(leader)
        states = {member.id: member.state for member in confirmed.members}
        if states.get(step.member_id, "learner") != "learner":
            raise StepDropped(f"{step.name} is already a voter")
        await admin.remove_member(leader, step.member_id)

    def _leader_client(self, observation: Observation) -> tuple[AdminClient, PodAddress]:
        if self._observer.admin is None or observation.leader is None:
            raise StepDropped("no leader is reachable")
        return self._observer.admin, observation.leader


def _target(step: _Deletion, cluster: BarCluster) -> tuple[str, str]:
    match step:
        case DeletePod():
            return "Pod", step.name
        case DeleteClaim():
            return "PersistentVolumeClaim", step.name
        case DeleteStatefulSet() | OrphanPods():
            return "StatefulSet", cluster.name
