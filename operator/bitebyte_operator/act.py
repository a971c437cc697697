"""Executes one step. Steps are idempotent, but are not retried here: after a failure, the next
reconciliation starts from the state that it observes."""

import contextlib
import datetime
from collections.abc import Callable, Generator
from typing import Final

from bitebyte_operator import administrator, generated_key, leader_endpoint, tls_secrets
from bitebyte_operator.admin_client import AdminClient, AdminNotNow, AdminRefused, PodAddress
from bitebyte_operator.kube import Kube, KubeRefused, KubeUnavailable
from bitebyte_operator.model import steps
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.model.observed import ObjectRef
from bitebyte_operator.observe import Observation, Observer
from bitebyte_operator.parsing import FINALIZER
from bitebyte_operator.resources.naming import CLUSTER_ID, RETIRED_MEMBER, Naming
from bitebyte_operator.resources.pruning import CLAIM, missing_annotations
from bitebyte_operator.settled import ref_of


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
        self, step: steps.Step, cluster: BarCluster, observation: Observation, cluster_id: str
    ) -> None:
        """Executes the step. `cluster` must be the version returned by the status update. Raises
        KubeError, AdminError or StepDropped."""
        if isinstance(step, steps.Wait | steps.Latch):
            return
        if isinstance(step, steps.MembershipChange):
            await self._change_membership(step, observation)
            return
        match step:
            case steps.OrderBootstrap():
                await self._request_bootstrap(step, observation)
            case steps.AddFinalizer() | steps.RemoveFinalizer():
                await self._set_finalizer(cluster, is_held=isinstance(step, steps.AddFinalizer))
            case steps.ApplyObjects():
                await self._keep_generated_key(step, cluster, observation, cluster_id)
                await self._apply(step, cluster, observation, cluster_id)
            case steps.SetReplicas():
                await self._set_replicas(step, cluster, observation, cluster_id)
            case steps.DeletePod():
                await self._delete_pod(step, cluster, observation)
            case steps.DeleteStatefulSet() | steps.OrphanPods():
                await self._delete_stateful_set(step, cluster)
            case steps.StartReleaseCheck():
                await self._observer.releases.start(cluster)
            case steps.EndReleaseCheck():
                await self._kube.delete("StatefulSet", cluster.namespace, step)
            case steps.PublishLeader():
                await leader_endpoint.publish(self._kube, step, cluster)
            case _:
                await self._change_claim(step, cluster)

    # Kubernetes ---------------------------------------------------------------------------------

    async def _set_finalizer(self, cluster: BarCluster, *, is_held: bool) -> None:
        found = await self._kube.get("BarCluster", cluster.namespace, cluster.name)
        if found is None or found["metadata"]["uid"] != cluster.uid:
            raise StepDropped("the BarCluster is gone")
        before = found["metadata"].get("finalizers", [])
        after = [one for one in before if one != FINALIZER] + ([FINALIZER] if is_held else [])
        if after == before:
            return
        change = {"metadata": {**cluster.preconditions, "finalizers": after}}
        await self._kube.merge("BarCluster", cluster.namespace, cluster.name, change)

    async def _keep_generated_key(
        self,
        step: steps.ApplyObjects,
        cluster: BarCluster,
        observation: Observation,
        cluster_id: str,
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
        self,
        step: steps.ApplyObjects,
        cluster: BarCluster,
        observation: Observation,
        cluster_id: str,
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
        if (ref := ObjectRef("Ingress", cluster.name)) in refs:  # It is no longer wanted.
            with self._recording_rejection(ref):
                if found := await self._kube.get("Ingress", cluster.namespace, ref.name):
                    await self._kube.delete("Ingress", cluster.namespace, ObjectVersion.of(found))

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

    async def _set_replicas(
        self,
        step: steps.SetReplicas,
        cluster: BarCluster,
        observation: Observation,
        cluster_id: str,
    ) -> None:
        """Applies the whole StatefulSet, so that the operator keeps ownership of `replicas`. But
        scaling must not depend on a template that is held back, or that cannot be applied."""
        ref, observed = ObjectRef("StatefulSet", cluster.name), observation.observed
        preconditions = {"uid": step.uid, "resourceVersion": step.resource_version}
        differs = ref in observed.objects_that_differ or self._observer.is_refused(ref)
        if differs or observed.is_stateful_set_held:
            change = {"metadata": preconditions, "spec": {"replicas": step.replicas}}
            await self._kube.merge("StatefulSet", cluster.namespace, cluster.name, change)
        else:
            wanted = self._observer.manifests(cluster, cluster_id, step.replicas)
            (manifest,) = (one for one in wanted if one["kind"] == "StatefulSet")
            await self._kube.apply(manifest | {"metadata": manifest["metadata"] | preconditions})
        self.written.add(ref)

    async def _delete_stateful_set(
        self, step: steps.DeleteStatefulSet | steps.OrphanPods, cluster: BarCluster
    ) -> None:
        self._observer.drift.expect_absence(ObjectRef("StatefulSet", cluster.name))
        version = ObjectVersion(cluster.name, step.uid, step.resource_version)
        orphans = isinstance(step, steps.OrphanPods)
        await self._kube.delete("StatefulSet", cluster.namespace, version, orphans=orphans)

    async def _delete_pod(
        self, step: steps.DeletePod, cluster: BarCluster, observation: Observation
    ) -> None:
        if step.unless_leader:  # The leader may have changed since the observation.
            admin, leader = self._leader_client(observation)
            try:
                confirmed = await admin.confirmed_members(leader)
            except AdminNotNow as error:
                raise StepDropped(f"cannot confirm the leader: {error.detail}") from error
            if confirmed.leader_id == step.unless_leader:
                raise StepDropped(f"{step.name} is the leader again")
        await self._kube.delete("Pod", cluster.namespace, step, is_forced=step.is_forced)

    async def _change_claim(self, step: steps.Step, cluster: BarCluster) -> None:
        match step:
            case steps.StampClaim():
                await self._annotate_claim(step, cluster, {RETIRED_MEMBER: step.retired_member})
            case steps.AdoptClaim():
                await self._annotate_claim(step, cluster, {CLUSTER_ID: step.cluster_id})
            case steps.ReleaseClaim():
                await self._observer.volumes.release(step, cluster)
            case steps.GrowClaim():
                await self._observer.volumes.grow(step, cluster)
            case steps.DeleteClaim():
                await self._kube.delete(CLAIM, cluster.namespace, step)
            case _:
                raise AssertionError(f"unsupported step: {step}")

    async def _annotate_claim(
        self, claim: ObjectVersion, cluster: BarCluster, annotations: dict[str, str | None]
    ) -> None:
        change = {"metadata": {**claim.preconditions, "annotations": annotations}}
        await self._kube.merge(CLAIM, cluster.namespace, claim.name, change)

    # Nodes --------------------------------------------------------------------------------------

    async def _change_membership(
        self, step: steps.MembershipChange, observation: Observation
    ) -> None:
        admin, leader = self._leader_client(observation)
        match step:
            case steps.AddLearner():
                await admin.add_learner(leader, step)
            case steps.ReplaceMember():
                await admin.replace_member(leader, step)
            case steps.WithdrawLearner():
                # The leader may have promoted it since the observation.
                members = (await admin.confirmed_members(leader)).members
                if any(one.id == step.member_id and one.state != "learner" for one in members):
                    raise StepDropped(f"{step.name} is already a voter")
                await admin.remove_member(leader, step.member_id)
            case steps.RemoveMember():
                await admin.remove_member(leader, step.member_id)
            case steps.TransferLeader():
                await admin.transfer_leader(leader, step.to_id)

    async def _request_bootstrap(
        self, step: steps.OrderBootstrap, observation: Observation
    ) -> None:
        admin, address = self._observer.admin, observation.addresses.get(step.pod)
        if admin is None or address is None:
            raise StepDropped(f"{step.pod} is unreachable")
        try:
            await admin.bootstrap(address, cluster_id=step.cluster_id, member_id=step.member_id)
        except AdminRefused as error:
            # A repeated request gets this error if the cluster has formed and grown since.
            if error.code != "already_member":
                raise

    def _leader_client(self, observation: Observation) -> tuple[AdminClient, PodAddress]:
        if self._observer.admin is None or observation.leader is None:
            raise StepDropped("no leader is reachable")
        return self._observer.admin, observation.leader
