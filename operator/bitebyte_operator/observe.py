"""Reads a BarCluster's actual state from Kubernetes and the nodes, without a cache."""

import asyncio
import contextlib
import datetime
from collections.abc import Awaitable, Callable, Iterable
from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte_operator import administrator, generated_key, parsing, route_faults, tls_secrets
from bitebyte_operator.admin_client import (
    AdminClient,
    AdminError,
    AdminUnreachable,
    PodAddress,
)
from bitebyte_operator.certificates import CertificateUnusable
from bitebyte_operator.drift import DriftTracker, applied_digest, with_digest
from bitebyte_operator.kube import Kube, KubeError
from bitebyte_operator.leader_endpoint import EndpointCheck, LeaderEndpoint
from bitebyte_operator.machines import Machine, Machines
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.copies import Copy
from bitebyte_operator.model.observed import (
    Claim,
    Collision,
    ConfirmedMembers,
    Drift,
    Identity,
    MembershipUnknown,
    ObjectRef,
    Observed,
    Pod,
)
from bitebyte_operator.pod_rejections import PodRejections
from bitebyte_operator.reference_checks import ReferenceChecker
from bitebyte_operator.release_checks import ReleaseChecks
from bitebyte_operator.resources import pruning
from bitebyte_operator.resources.naming import OPERATOR_TLS, Manifest, Naming
from bitebyte_operator.resources.owned import OperatorEnvironment, conflict_message, owned_objects
from bitebyte_operator.resources.pod import with_strict_spread
from bitebyte_operator.resources.pruning import CLAIM
from bitebyte_operator.routes import RouteRegistry
from bitebyte_operator.settled import SettledObjects, ref_of
from bitebyte_operator.volumes import Volumes

DRIFT_CHECK_S: Final = 120.0
"""The interval between full drift checks when no watch event triggers one. They cover Secrets,
which the operator may not watch, and missed events. Rejected objects are retried after the same
interval, because a quota or permission may have been fixed."""
CONFLICT_RECHECK_S: Final = 10.0
"""The shorter interval while an object is blocked, because no watch reports the conflict's end."""


class Observation(msgspec.Struct, frozen=True, kw_only=True):
    """The observed state, and the addresses that the next step may connect to."""

    observed: Observed
    addresses: dict[str, PodAddress]
    """The addresses of the running pods, by pod name."""
    leader: PodAddress | None


class _Refusal(msgspec.Struct, frozen=True):
    message: str
    until_s: float
    is_for_current_spec: bool = True


class _Objects(msgspec.Struct, frozen=True):
    differ: tuple[ObjectRef, ...]
    conflicts: tuple[str, ...]
    checked_s: float
    is_tried_again: bool = False
    drift: tuple[Drift, ...] = ()
    route_faults: tuple[str, ...] = ()
    stateful_set_version: str = ""
    """The resourceVersion at which the StatefulSet last matched the spec."""
    refused: frozenset[ObjectRef] = frozenset()
    """The objects that differ, but whose last apply was rejected or undone."""


class Observer:
    """Observes one BarCluster repeatedly. The caller must close it."""

    def __init__(
        self,
        kube: Kube,
        environment: OperatorEnvironment,
        *,
        monotonic: Callable[[], float],
        utc_now: Callable[[], datetime.datetime],
        routes: RouteRegistry | None = None,
    ) -> None:
        self._kube = kube
        self._environment = environment
        self._monotonic = monotonic
        self._utc_now = utc_now
        self._objects: _Objects | None = None
        self._are_changes_expected = False
        self.admin: AdminClient | None = None
        """The admin API client, or None until the operator has a certificate."""
        self._admin_secret_version = ""
        self._is_secret_due = True
        self._leader_id = ""
        """The previous leader, which is asked first."""
        self._refusals: dict[ObjectRef, _Refusal] = {}
        self._spec_seen: tuple[object, ...] = ()
        """The inputs to the desired manifests at the time of the last drift check."""
        self.volumes: Final = Volumes(kube, monotonic)
        self._voters_seen = 0
        self._machines = Machines(kube, monotonic)
        self._references = ReferenceChecker(kube, monotonic, utc_now)
        self.releases: Final = ReleaseChecks(kube, monotonic)
        self._rejections = PodRejections(kube, monotonic)
        self.leader_endpoint: Final = LeaderEndpoint(kube, monotonic)
        self._held: frozenset[str] = frozenset()
        """The kinds that are not updated, because an object or image for them cannot be used."""
        self._routes = routes or RouteRegistry(kube, environment.watched_namespaces, monotonic)
        self._collision: Collision | None = None
        self._are_routes_known = False
        self._admin_ca_created_s: float | None = None
        self.drift: Final = DriftTracker()
        self.settled: Final = SettledObjects(kube, monotonic)
        self.prunable_claims: dict[str, dict[str, str]] = {}
        """The annotations against pruning that each PVC lacks, by its name."""
        self._has_prunable_template = False
        self._has_strict_spread = False
        self._stateful_set_digest: tuple[object, str] = (None, "")
        """The digest of the desired StatefulSet, and the inputs that it was computed from."""

    async def close(self) -> None:
        if self.admin is not None:
            await self.admin.close()
            self.admin = None

    def expect_changes(self) -> None:
        """Forces a drift check in the next observation, even if one is already in progress."""
        self._are_changes_expected = True

    def note_refusal(self, ref: ObjectRef, reason: str) -> None:
        """Records that the API server rejected an object. The status reports this, and the object
        is not retried for DRIFT_CHECK_S unless the spec changes."""
        self.note_failure(ref, f"The API server rejected {ref.kind} {ref.name}: {reason}")

    def note_failure(self, ref: ObjectRef, message: str) -> None:
        """Records that an object cannot be written for another reason, with the same effects."""
        self._refusals[ref] = _Refusal(message, self._monotonic() + DRIFT_CHECK_S)

    def note_applied(self, manifest: Manifest, response: Manifest) -> None:
        """Records a corrected object. The operator backs off from one that another controller
        keeps changing back, as it does from a rejected one."""
        ref = ref_of(manifest)
        is_deleting = "deletionTimestamp" in response["metadata"]
        if not is_deleting and self.settled.count_apply(manifest, is_retry=ref in self._refusals):
            self.note_failure(
                ref,
                "Another controller keeps changing the fields that the operator sets in "
                f"{ref.kind} {ref.name}. Make the change in the BarCluster instead.",
            )
        self.settled.record(manifest, response)

    def is_refused(self, ref: ObjectRef) -> bool:
        """Returns whether the object differs because its last apply was rejected or undone."""
        return self._objects is not None and ref in self._objects.refused

    def manifests(self, cluster: BarCluster, cluster_id: str, replicas: int) -> list[Manifest]:
        """Returns the desired manifests, `with_digest`, in the order in which to apply them."""
        cluster = self.releases.with_accepted_images(cluster)
        if self._has_strict_spread:
            cluster = with_strict_spread(cluster)
        wanted = owned_objects(
            cluster, cluster_id=cluster_id, replicas=replicas, environment=self._environment
        )
        if self._has_prunable_template:
            wanted = map(pruning.with_prunable_template, wanted)
        return [with_digest(one) for one in wanted]

    async def observe(self, cluster: BarCluster, cluster_id: str | None) -> Observation:
        """Observes the cluster. Raises KubeError rather than return a partial observation."""
        naming = Naming(cluster)
        namespace, selector = cluster.namespace, naming.selector_text
        stateful_set, listed_pods, claims = await asyncio.gather(
            self._kube.get("StatefulSet", namespace, cluster.name),
            self._kube.list("Pod", namespace, selector=selector),
            self._kube.list("PersistentVolumeClaim", namespace, selector=selector),
        )
        pods, own_claims = parsing.read_pods(listed_pods, cluster), _claims(cluster, claims)
        self._check_pruning(stateful_set, claims, own_claims)
        references = await self._references.check(cluster, own_claims)
        self._held = frozenset(filter(None, (one.reference.holds for one in references.missing)))
        release_check = await self.releases.observe(cluster, stateful_set, pods)
        if release_check.held_images is not None:
            self._held |= {"StatefulSet"}
        await self._check_routes(cluster)
        is_applied = self._is_applied(cluster, cluster_id, stateful_set)
        objects = await self._compare(cluster, cluster_id, stateful_set)
        if self._is_secret_due or self.admin is None:
            had_certificate = self.admin is not None
            await self._connect(cluster)
            if had_certificate and self.admin is None:  # No watch reports a deleted Secret.
                self.expect_changes()
                objects = await self._compare(cluster, cluster_id, stateful_set)
        # Before the members are asked, so that a slow lookup cannot age their responses.
        machines = await self._machines.of_pods(pods) if self._environment.may_read_nodes else {}
        running = [pod for pod in pods if pod.ip]
        addresses = {pod.name: PodAddress(pod.ip, naming.pod_dns(pod.name)) for pod in running}
        responses = await asyncio.gather(*(self._identity(pod, addresses) for pod in running))
        identities = {one.name: one for one in responses if one is not None}
        # An unresponsive node may have switched to a new CA, so reread our certificate.
        self._is_secret_due = len(identities) < len(addresses)
        members, leader = await self._members(addresses, identities)
        if leader is None:
            survivors = [one for one in identities.values() if one.has_data]
            # Once every volume is lost, an empty member can still read the backup store.
            readers = survivors or identities.values()
            asked = (self._with_copies(cluster, addresses[one.name], one) for one in readers)
            identities |= {one.name: one for one in await asyncio.gather(*asked)}
        endpoint = EndpointCheck()
        if leader is not None and isinstance(members, ConfirmedMembers):
            endpoint = await self.leader_endpoint.check(cluster, leader.ip, members.term)
        own_set = None
        if stateful_set is not None and naming.owns(stateful_set):
            own_set = replace(parsing.read_stateful_set(stateful_set), is_applied=is_applied)
        rejections = await self._rejections.find(cluster, own_set, pods)
        observed = Observed(
            stateful_set=own_set,
            pods=tuple(_with_details(pod, identities, machines) for pod in pods),
            claims=own_claims,
            members=members,
            objects_that_differ=objects.differ,
            drift=objects.drift,
            collision=self._collision,
            route_faults=(
                *objects.route_faults,
                *references.route_faults,
                *endpoint.faults,
                *route_faults.gateway_faults(cluster, self._routes.http_routes_of(cluster)),
            ),
            stale_endpoint=endpoint.stale,
            is_ingress_withheld=self._is_ingress_withheld,
            admin_ca_created_s=self._admin_ca_created_s,
            is_tried_again=objects.is_tried_again,
            objects_in_the_way=objects.conflicts,
            missing_references=references.missing,
            unchecked_references=references.unchecked,
            release_check=release_check,
            pod_rejections=rejections,
            overdue_pods=self._rejections.overdue,
        )
        observed = await self.volumes.inspect(cluster, observed)
        return Observation(observed=observed, addresses=addresses, leader=leader)

    # Objects ------------------------------------------------------------------------------------

    def _check_pruning(
        self, stateful_set: Manifest | None, claims: list[Manifest], own: tuple[Claim, ...]
    ) -> None:
        self._has_prunable_template = pruning.has_prunable_template(stateful_set)
        names = {claim.name for claim in own if not claim.is_deleting}
        prunable = {
            name: missing
            for claim in claims
            if (name := claim["metadata"]["name"]) in names
            and (missing := pruning.missing_annotations(claim))
        }
        if prunable != self.prunable_claims:
            self.prunable_claims = prunable
            self.expect_changes()

    async def _check_routes(self, cluster: BarCluster) -> None:
        """A failed listing must not block repairs, so it only postpones changes to the Ingress."""
        before = (self._collision, self._are_routes_known)
        try:
            self._collision, self._are_routes_known = await self._routes.check(cluster), True
        except KubeError:
            self._are_routes_known = False
        if before != (self._collision, self._are_routes_known):
            self.expect_changes()

    @property
    def _is_ingress_withheld(self) -> bool:
        found = self._collision
        return not self._are_routes_known or (found is not None and found.is_withheld)

    def _is_applied(
        self, cluster: BarCluster, cluster_id: str | None, stateful_set: Manifest | None
    ) -> bool:
        """Returns whether the StatefulSet was applied from the current spec. One with the strict
        spread rule of release 5 keeps it until the spec changes the StatefulSet, so that upgrading
        the operator restarts no pod."""
        if cluster_id is None or stateful_set is None:
            self._has_strict_spread, self._stateful_set_digest = False, (None, "")
            return False
        found = applied_digest(stateful_set)
        spec = self.releases.with_accepted_images(cluster).spec
        inputs = (spec, cluster.uid, cluster.recovery, cluster.has_generated_key, found)
        if self._stateful_set_digest[0] != inputs:
            key = ("StatefulSet", cluster.name)
            self._has_strict_spread = True
            strict = applied_digest(self._wanted(cluster, cluster_id)[key])
            self._has_strict_spread = strict == found
            digest = applied_digest(self._wanted(cluster, cluster_id)[key])
            self._stateful_set_digest = (inputs, digest)
        return self._stateful_set_digest[1] == found

    async def _compare(
        self, cluster: BarCluster, cluster_id: str | None, stateful_set: Manifest | None
    ) -> _Objects:
        if cluster_id is None or cluster.deletion_requested_s is not None:
            return _Objects((), (), self._monotonic())
        spec = (cluster.uid, cluster.generation, cluster.fenced_pods, cluster.recovery, self._held)
        if self._voters_seen != cluster.voters:  # The disruption budget follows the voters.
            self._voters_seen, self._objects = cluster.voters, None
        if self._spec_seen != spec:
            if cluster.uid not in self._spec_seen:
                self._refusals.clear()
            self._spec_seen = spec
            self._objects = None
            # A new spec is tried at once, but only the apply can show that it is accepted.
            self._refusals = {
                ref: _Refusal(refusal.message, self._monotonic(), is_for_current_spec=False)
                for ref, refusal in self._refusals.items()
            }
        if self._are_changes_expected:
            self._are_changes_expected, self._objects = False, None
        known = self._objects
        if known is not None and not known.differ:
            valid_for_s = (
                CONFLICT_RECHECK_S if known.conflicts or known.route_faults else DRIFT_CHECK_S
            )
            is_recent = self._monotonic() < known.checked_s + valid_for_s
            version = _version_of(stateful_set)
            if is_recent and version == known.stateful_set_version != "":
                return known  # The fast path: the StatefulSet is unchanged since the last check.
            if is_recent and not await self._is_set_due(cluster, cluster_id, stateful_set):
                self._objects = replace(known, stateful_set_version=version)
                return self._objects
        self._is_secret_due = True
        self._objects = await self._check_all_objects(cluster, cluster_id)
        return self._objects

    async def _is_set_due(
        self, cluster: BarCluster, cluster_id: str, stateful_set: Manifest | None
    ) -> bool:
        """Checks only the StatefulSet for drift, since every observation reads it anyway."""
        is_held = stateful_set is not None and "StatefulSet" in self._held
        if is_held or self.is_refused(ObjectRef("StatefulSet", cluster.name)):
            return False
        wanted = self._wanted(cluster, cluster_id)[("StatefulSet", cluster.name)]
        return await self._differs(wanted, stateful_set)

    async def _differs(self, ours: Manifest | None, existing: Manifest | None) -> bool:
        if existing is None or ours is None:
            return (existing is None) != (ours is None)
        is_deleting = "deletionTimestamp" in existing["metadata"]
        return is_deleting or not await self.settled.matches(ours, existing)

    def _wanted(self, cluster: BarCluster, cluster_id: str) -> dict[tuple[str, str], Manifest]:
        """Returns the desired manifests by kind and name, with a placeholder replica count."""
        wanted = self.manifests(cluster, cluster_id, replicas=1)
        return {(one["kind"], one["metadata"]["name"]): one for one in wanted}

    async def _check_all_objects(self, cluster: BarCluster, cluster_id: str) -> _Objects:
        wanted, naming = self._wanted(cluster, cluster_id), Naming(cluster)
        refs = list(wanted)
        if cluster.spec.ingress is None:  # An earlier one may have to be deleted.
            refs.append(("Ingress", cluster.name))
        found = await asyncio.gather(
            *(self._kube.get(kind, cluster.namespace, name) for kind, name in refs)
        )
        self.leader_endpoint.slice = found[refs.index(("EndpointSlice", naming.leader))]
        differ: list[ObjectRef] = []
        conflicts: list[str] = []
        try:
            missing = await tls_secrets.find_missing(self._kube, naming, self._utc_now())
            differ += (ObjectRef("Secret", name) for name in missing)
        except tls_secrets.SecretConflict as error:
            conflicts.append(str(error))
        drift = [await tls_secrets.find_drift(self._kube, naming, ref.name) for ref in differ]
        if fault := await generated_key.find_fault(self._kube, cluster):
            differ.append(ObjectRef("Secret", cluster.key_secret_name))
            drift.append(Drift(differ[-1], "deleted") if fault == "missing" else None)
        differ += (ObjectRef(CLAIM, name) for name in self.prunable_claims)
        if secret := await administrator.find_secret_without_password(self._kube, cluster):
            differ.append(ObjectRef("Secret", secret["metadata"]["name"]))
        foreign_claims = await self.volumes.find_foreign_claims(cluster)
        conflicts += (conflict_message("PVC", one) for one in foreign_claims)
        for (kind, name), existing in zip(refs, found, strict=True):
            ref, ours = ObjectRef(kind, name), wanted.get((kind, name))
            if existing is not None and not naming.owns(existing):
                self.drift.expect_absence(ref)
                if ours is not None:
                    conflicts.append(conflict_message(kind, existing))
            elif kind == "StatefulSet" and existing is None and foreign_claims:
                continue  # Its pods would mount those PVCs.
            elif kind == "Ingress" and ours is not None and self._is_ingress_withheld:
                self.drift.expect_absence(ref)
                # An Ingress that still has the cluster's previous host keeps serving it.
                if existing is not None and self._must_withdraw_ingress:
                    differ.append(ref)
            else:
                drift.append(self.drift.classify(ref, ours, existing))
                is_held = existing is not None and kind in self._held
                if not is_held and await self._differs(ours, existing):
                    differ.append(ref)
        objects = self._without_refused(differ, conflicts)
        undone = (one for one in drift if one is not None and one.ref in objects.differ)
        faults = await self._route_faults(cluster, found[refs.index(("Ingress", cluster.name))])
        return replace(objects, drift=tuple(undone), route_faults=faults)

    async def _route_faults(self, cluster: BarCluster, ingress: Manifest | None) -> tuple[str, ...]:
        is_ours = ingress is not None and Naming(cluster).owns(ingress)
        found = await asyncio.gather(
            route_faults.find_extra_endpoints(self._kube, cluster),
            route_faults.find_missing_class(self._kube, cluster, ingress if is_ours else None),
        )
        return tuple(filter(None, found))

    @property
    def _must_withdraw_ingress(self) -> bool:
        return self._are_routes_known and self._collision is not None and self._collision.is_in_use

    def _without_refused(self, differ: list[ObjectRef], conflicts: list[str]) -> _Objects:
        """Excludes recently rejected objects from those to apply. A rejection is still reported
        during its retry, so that the status does not flap."""
        now_s = self._monotonic()
        self._refusals = {
            ref: one for ref, one in self._refusals.items() if ref in differ or now_s < one.until_s
        }
        refused = {ref: one for ref, one in self._refusals.items() if ref in differ}
        waiting = {ref for ref, one in refused.items() if now_s < one.until_s}
        return _Objects(
            tuple(ref for ref in differ if ref not in waiting),
            (*(one.message for one in refused.values()), *conflicts),
            now_s,
            is_tried_again=any(
                refused[ref].is_for_current_spec for ref in refused.keys() - waiting
            ),
            refused=frozenset(refused),
        )

    # Nodes --------------------------------------------------------------------------------------

    async def _connect(self, cluster: BarCluster) -> None:
        """Creates the admin client, or recreates it if the operator's certificate has changed."""
        name = Naming(cluster).secret(OPERATOR_TLS)
        secret = await self._kube.get("Secret", cluster.namespace, name)
        version = _version_of(secret)
        if version == self._admin_secret_version:
            return
        await self.close()
        self._admin_secret_version = version
        if secret is None or not Naming(cluster).owns(secret):
            return
        try:
            context = tls_secrets.operator_context(secret)
            # The Lease guards membership changes as well as API server writes.
            self.admin = AdminClient(context, self._kube.before_write)
            self._admin_ca_created_s = tls_secrets.authority_created_at(secret).timestamp()
        except CertificateUnusable:
            self.expect_changes()  # The drift check will reissue the certificate.

    async def _identity(self, pod: Pod, addresses: dict[str, PodAddress]) -> Identity | None:
        """Returns None unless the node responds under its pod's name. A voter whose pod is not
        ready is also asked for the reason."""
        admin, address, identity = self.admin, addresses[pod.name], None
        if admin is None:
            return None
        with contextlib.suppress(AdminError):
            identity = await admin.identity(address)
            if identity.state == "voter" and not pod.is_ready:
                identity = replace(identity, unready_reasons=await admin.unready_reasons(address))
        return identity if identity is not None and identity.name == pod.name else None

    async def _with_copies(
        self, cluster: BarCluster, address: PodAddress, survivor: Identity
    ) -> Identity:
        """Asks a member without a leader where else the cluster's data may be."""
        admin, backup = self.admin, cluster.spec.backup
        assert admin is not None, "the member has responded"
        if survivor.has_data and not cluster.is_initialized:
            with contextlib.suppress(AdminError):
                members = await admin.members_seen_by(address)
                survivor = replace(survivor, known_members=members)
        if backup is None:
            return survivor
        try:
            archives = await admin.archives(address)
        except AdminError:
            problem = f"{survivor.name} did not list it"
            archives = (Copy(kind="archive", place=backup.store, problem=problem),)
        return replace(survivor, archives=archives)

    async def _members(
        self, addresses: dict[str, PodAddress], identities: dict[str, Identity]
    ) -> tuple[ConfirmedMembers | MembershipUnknown, PodAddress | None]:
        """Returns the confirmed membership and the leader's address. It tries the previous leader
        first, and then each leader that the responding nodes name."""
        admin = self.admin
        if not addresses:
            return MembershipUnknown(reason="NoPods"), None
        if admin is None or not identities:
            return MembershipUnknown(reason="Unreachable"), None
        by_id = {one.member_id: addresses[name] for name, one in identities.items()}
        if self._leader_id in by_id:
            with contextlib.suppress(AdminError):
                leader = by_id[self._leader_id]
                return await admin.confirmed_members(leader), leader
        reported_leaders = await _outcomes(
            [admin.leader_seen_by(addresses[name]) for name in identities]
        )
        is_unreachable = all(isinstance(one, AdminUnreachable) for one in reported_leaders)
        for leader_id in dict.fromkeys(one for one in reported_leaders if isinstance(one, str)):
            leader = by_id.get(leader_id)
            if leader is None:
                is_unreachable = len(identities) < len(addresses)
                continue
            try:
                confirmed = await admin.confirmed_members(leader)
                self._leader_id = leader_id
                return confirmed, leader
            except AdminError as error:
                is_unreachable = isinstance(error, AdminUnreachable)
        return MembershipUnknown(reason="Unreachable" if is_unreachable else "NoLeader"), None


def _version_of(manifest: Manifest | None) -> str:
    return manifest["metadata"]["resourceVersion"] if manifest is not None else ""


def _with_details(pod: Pod, identities: dict[str, Identity], machines: dict[str, Machine]) -> Pod:
    machine = machines.get(pod.node, Machine())
    return replace(
        pod,
        identity=identities.get(pod.name),
        zone=machine.zone or pod.zone,
        is_node_cordoned=machine.is_cordoned,
    )


def _claims(cluster: BarCluster, manifests: Iterable[Manifest]) -> tuple[Claim, ...]:
    read = (parsing.read_claim(manifest, cluster) for manifest in manifests)
    return tuple(sorted((one for one in read if one is not None), key=lambda claim: claim.ordinal))


async def _outcomes[Response](calls: Iterable[Awaitable[Response]]) -> list[Response | AdminError]:
    """Runs the requests concurrently, and returns each one's response or AdminError."""
    outcomes = await asyncio.gather(*calls, return_exceptions=True)
    found: list[Response | AdminError] = []
    for outcome in outcomes:
        if isinstance(outcome, BaseException) and not isinstance(outcome, AdminError):
            raise outcome
        found.append(outcome)
    return found
