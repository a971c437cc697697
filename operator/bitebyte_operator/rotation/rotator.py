"""Rotates the CAs of one BarCluster. Progress is stored only in the CAs' Secrets."""

import asyncio
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Final

import structlog

from bitebyte_operator import tls_secrets
from bitebyte_operator.admin_client import AdminError, AdminRefused
from bitebyte_operator.certificates import CertificateUnusable, Credential
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube, KubeError
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.decision import Event
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.observe import Observation, Observer
from bitebyte_operator.resources.naming import PEER_CA, Manifest, Naming
from bitebyte_operator.rotation import steps

ROTATE: Final = "bitebyte.io/rotate-certificates"
"""The BarCluster annotation that requests a rotation whenever its value changes."""
ROTATED: Final = "bitebyte.io/certificates-rotated"
"""The operator copies the request's value here once the members no longer trust the old CAs."""

IDLE_INTERVAL: Final = timedelta(minutes=10)
"""The polling interval when idle. Secrets are not watched, and certificates age slowly."""
RETRY_INTERVAL: Final = timedelta(seconds=30)
"""The polling interval after an error, and for user-supplied CAs, which can change at any time."""
IN_PROGRESS_INTERVAL: Final = timedelta(seconds=2)

log = structlog.get_logger()


class Rotator:
    """Advances one BarCluster's CA rotation, if needed, after each reconciliation."""

    def __init__(
        self, kube: Kube, events: EventPoster, observer: Observer, utc_now: Callable[[], datetime]
    ) -> None:
        self._kube = kube
        self._events = events
        self._observer = observer
        self._utc_now = utc_now
        self._seen: object = None
        self._next_check = utc_now()

    async def reconcile(
        self, cluster: BarCluster, manifest: Manifest, observation: Observation
    ) -> None:
        """Checks the CAs if a check is due. It logs a KubeError, so that repairs do not back
        off."""
        is_exempt = cluster.spec.paused or cluster.deletion_requested_s is not None
        if is_exempt or observation.observed.stateful_set is None:
            return
        annotations = manifest["metadata"].get("annotations") or {}
        request = (
            annotations.get(ROTATE, "")
            if annotations.get(ROTATE) != annotations.get(ROTATED)
            else ""
        )
        seen = (cluster.uid, cluster.spec.certificates, request)
        if seen == self._seen and self._utc_now() < self._next_check:
            return
        try:
            interval = min(
                [
                    await self._advance(cluster, one, request, observation)
                    for one in tls_secrets.AUTHORITIES
                ]
            )
            if request and interval > IN_PROGRESS_INTERVAL:
                done = {"metadata": {"uid": cluster.uid, "annotations": {ROTATED: request}}}
                await self._kube.merge("BarCluster", cluster.namespace, cluster.name, done)
        except (KubeError, tls_secrets.SecretConflict) as error:
            log.warning("rotation.hindered", reason=str(error))
            interval = RETRY_INTERVAL
        self._seen, self._next_check = seen, self._utc_now() + interval

    async def _advance(
        self, cluster: BarCluster, purpose: str, request: str, observation: Observation
    ) -> timedelta:
        """Takes at most one step for one CA, and returns the time until the next check."""
        naming, now = Naming(cluster), self._utc_now()
        supplied = await self._supplied_authority(cluster, purpose)
        idle_interval = RETRY_INTERVAL if cluster.spec.certificates else IDLE_INTERVAL
        found = await tls_secrets.read_authority(self._kube, naming, purpose, now)
        if found and not (
            request or found.is_rotating or steps.rotation_reason(found, supplied, "", now)
        ):
            return idle_interval
        certificate_set = await tls_secrets.read_certificate_set(self._kube, naming, purpose, now)
        if certificate_set is None:
            self._observer.expect_changes()
            return IN_PROGRESS_INTERVAL
        before = certificate_set.authority
        if not before.is_rotating and (
            why := steps.rotation_reason(before, supplied, request, now)
        ):
            after = steps.start_rotation(
                before, supplied or tls_secrets.new_authority(naming, purpose, now), request
            )
            message = (
                f"is being rotated because {why}. Step 1 of 3: trusting both the old and the new "
                "CA."
            )
        elif await self._is_blocked(cluster, certificate_set, observation):
            return IN_PROGRESS_INTERVAL
        elif not before.is_rotating:
            return idle_interval
        else:
            after = steps.advance_rotation(before)
            step = (
                "2 of 3: signing with the new CA"
                if after.is_rotating
                else "3 of 3: removing the old CA"
            )
            message = f"is being rotated. Step {step}."
        await tls_secrets.write_authority(self._kube, certificate_set.secret, after)
        self._observer.expect_changes()
        message = f"CA {cluster.name}-{purpose} {message}"
        log.info("rotation.step", told=message)
        await self._events.post(cluster, Event("Normal", "RotatingCertificates", message))
        return IN_PROGRESS_INTERVAL

    async def _supplied_authority(self, cluster: BarCluster, purpose: str) -> Credential | None:
        """Returns the user-supplied CA from the spec, if there is one and it is usable."""
        spec = cluster.spec.certificates
        if spec is None:
            return None
        is_peer = purpose == PEER_CA
        name = spec.peer_authority_secret_name if is_peer else spec.admin_authority_secret_name
        secret = await self._kube.get("Secret", cluster.namespace, name)
        try:
            return tls_secrets.supplied_authority(secret, Naming(cluster), purpose, self._utc_now())
        except CertificateUnusable as error:
            message = (
                f"Secret {name} in spec.certificates cannot be used: {error}. It must contain a "
                "CA certificate in tls.crt and its key in tls.key. The cluster keeps its current "
                "CA."
            )
            await self._events.post(cluster, Event("Warning", "AuthorityUnusable", message))
            return None

    async def _is_blocked(
        self,
        cluster: BarCluster,
        certificate_set: tls_secrets.CertificateSet,
        observation: Observation,
    ) -> bool:
        pods = observation.observed.pods
        seen = await asyncio.gather(*(self._loaded_certificates(pod, observation) for pod in pods))
        loaded: dict[str, steps.LoadedCertificates] = dict(
            zip((pod.name for pod in pods), seen, strict=True)
        )
        waited = self._utc_now() - certificate_set.written_at
        late = steps.blocking_pods(certificate_set.pod_digest, loaded, waited)
        if late and waited > steps.SILENT_WAIT:
            is_old = any(loaded[name] == "too_old" for name in late)
            remedy = (
                "Upgrade the cluster's image." if is_old else "Delete these pods one at a time."
            )
            message = f"The new certificates have not been loaded by {', '.join(late)}. {remedy}"
            await self._events.post(cluster, Event("Warning", "RotationWaits", message))
        return bool(late)

    async def _loaded_certificates(
        self, pod: Pod, observation: Observation
    ) -> steps.LoadedCertificates:
        admin, address = self._observer.admin, observation.addresses.get(pod.name)
        if address is None:
            return "stopped"
        if admin is None or pod.identity is None:
            return "silent"  # It just failed to respond, and another timeout would delay repairs.
        try:
            return await admin.certificates(address)
        except AdminError as error:
            lacks_route = isinstance(error, AdminRefused) and error.code == "not_found"
            return "too_old" if lacks_route else "silent"
