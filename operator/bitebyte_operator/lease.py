"""Leader election between operator replicas, using a Kubernetes Lease.

As in client-go, clocks on different machines are never compared. A standby takes the Lease after
observing no change for its whole duration. A holder that cannot renew it stops acting well before
that, by its own monotonic clock.
"""

import asyncio
from collections.abc import Callable
from typing import Final

import structlog

from bitebyte_operator.kube import Kube, KubeConflict, KubeError, KubeNotFound
from bitebyte_operator.resources.naming import Manifest, build_manifest
from bitebyte_operator.timestamps import to_micro_text

log = structlog.get_logger()

DURATION_S: Final = 15
"""How long a standby waits for a renewal before it takes over."""
RENEW_DEADLINE_S: Final = 10.0
"""How long the holder keeps acting without a successful renewal."""
RETRY_S: Final = 2.0


class LeaseLost(Exception):
    """Another operator may now hold the Lease, so this process must stop acting."""


class Lease:
    """This process's candidacy for one Lease."""

    def __init__(
        self,
        kube: Kube,
        *,
        namespace: str,
        name: str,
        holder: str,
        now_s: Callable[[], float],
        monotonic: Callable[[], float],
        retry_s: float = RETRY_S,
    ) -> None:
        self._kube = kube
        self._namespace = namespace
        self._name = name
        self._holder = holder
        self._now_s = now_s
        self._monotonic = monotonic
        self._retry_s = retry_s
        self._renewed_s: float | None = None
        self._seen: tuple[str, str] | None = None
        self._seen_s = 0.0
        self.last_response_s: float | None = None
        """The monotonic time at which the Lease was last read successfully."""

    @property
    def is_held(self) -> bool:
        """Whether this process certainly holds the Lease. Check it before every step, because the
        process may have been suspended since the last check."""
        renewed_s = self._renewed_s
        return renewed_s is not None and self._monotonic() < renewed_s + RENEW_DEADLINE_S

    async def acquire(self) -> None:
        """Waits until the Lease is acquired, retrying indefinitely through API server outages."""
        while True:
            try:
                if await self._try():
                    log.info("lease.acquired", lease=self._name, holder=self._holder)
                    return
            except KubeConflict:
                pass  # Another candidate won the race.
            except KubeError as error:
                log.warning("lease.unavailable", reason=str(error))
            await asyncio.sleep(self._retry_s)

    async def keep(self) -> None:
        """Renews the Lease until it is lost, then raises LeaseLost."""
        while self.is_held:
            await asyncio.sleep(self._retry_s)
            try:
                if not await self._try():
                    raise LeaseLost("another operator holds the Lease")
            except KubeConflict:
                continue  # A delayed write of ours, or another operator's write: read it again.
            except KubeError as error:
                log.warning("lease.not_renewed", reason=str(error))
        raise LeaseLost(f"the Lease could not be renewed for {RENEW_DEADLINE_S:g} s")

    async def release(self) -> None:
        """Lets a standby take over at once. Call it only after this process has stopped acting."""
        if not self.is_held:
            return
        self._renewed_s = None
        try:
            try:
                await self._clear_holder()
            except KubeConflict:  # A renewal that was cancelled in flight may still arrive.
                await self._clear_holder()
        except KubeError as error:
            log.warning("lease.not_released", reason=str(error))

    async def _clear_holder(self) -> None:
        found = await self._kube.get("Lease", self._namespace, self._name)
        if found is not None and found["spec"].get("holderIdentity") == self._holder:
            spec = {**found["spec"], "holderIdentity": "", "leaseDurationSeconds": 1}
            await self._kube.replace(found | {"spec": spec})
            log.info("lease.released", lease=self._name)

    async def _try(self) -> bool:
        """Acquires or renews the Lease. Returns False while another operator holds it."""
        requested_s = self._monotonic()
        found = await self._kube.get("Lease", self._namespace, self._name)
        self.last_response_s = self._monotonic()
        if found is None:
            await self._kube.create(self._manifest(None))
        elif self._is_free(found):
            try:
                await self._kube.replace(self._manifest(found))
            except KubeNotFound:
                return False
        else:
            self._renewed_s = None
            return False
        # Count from before the request, which is the earliest that the write could have happened.
        self._renewed_s = requested_s
        return True

    def _is_free(self, found: Manifest) -> bool:
        spec = found.get("spec", {})
        holder = spec.get("holderIdentity") or ""
        if holder in ("", self._holder):
            return True
        seen = (holder, str(spec.get("renewTime", "")))
        if seen != self._seen:
            self._seen, self._seen_s = seen, self._monotonic()
        duration_s = spec.get("leaseDurationSeconds") or DURATION_S
        return self._monotonic() >= self._seen_s + duration_s

    def _manifest(self, found: Manifest | None) -> Manifest:
        now = to_micro_text(self._now_s())
        spec = found.get("spec", {}) if found is not None else {}
        is_ours = spec.get("holderIdentity") == self._holder
        transitions = spec.get("leaseTransitions", 0)
        metadata = found["metadata"] if found is not None else {}
        new_spec = {
            "holderIdentity": self._holder,
            "leaseDurationSeconds": DURATION_S,
            "acquireTime": spec.get("acquireTime", now) if is_ours else now,
            "renewTime": now,
            "leaseTransitions": transitions if is_ours else transitions + 1,
        }
        return build_manifest(
            "Lease", {**metadata, "name": self._name, "namespace": self._namespace}, spec=new_spec
        )
