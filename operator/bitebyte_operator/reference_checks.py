"""Checks that the objects named in a BarCluster's spec exist and are usable."""

import asyncio
import base64
import datetime
from collections.abc import Callable, Sequence
from typing import Final, Literal

import msgspec

from bitebyte_operator.certificates import Credential
from bitebyte_operator.kube import Kube, KubeForbidden, KubeRefused, KubeUnavailable
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Claim, MissingReference, Reference
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.resources.references import references_of
from bitebyte_operator.site_certificate import certificate_problem

RECHECK_S: Final = 300.0
"""The interval for a valid object, or one that RBAC hides. For 1,000 clusters with five
references each, that is 17 requests a second. A spec change triggers a check at once."""
RECHECK_MISSING_S: Final = 10.0
"""The interval for a missing object or key, which someone is probably about to create."""


class ReferenceReport(msgspec.Struct, frozen=True):
    missing: tuple[MissingReference, ...] = ()
    unchecked: tuple[Reference, ...] = ()
    """The references that the operator has no permission to read."""
    route_faults: tuple[str, ...] = ()


class _Lookup(msgspec.Struct, frozen=True):
    outcome: Literal["found", "absent", "forbidden"]
    absent_keys: tuple[str, ...]
    expires_s: float
    route_fault: str = ""


class ReferenceChecker:
    """Checks the references of one BarCluster, and caches the results."""

    def __init__(
        self,
        kube: Kube,
        monotonic: Callable[[], float],
        utc_now: Callable[[], datetime.datetime] | None = None,
    ) -> None:
        """Without `utc_now`, the site's certificate is not checked."""
        self._kube = kube
        self._monotonic = monotonic
        self._utc_now = utc_now
        self._lookups: dict[Reference, _Lookup] = {}
        self._spec_seen: tuple[str, int] | None = None

    async def check(self, cluster: BarCluster, claims: Sequence[Claim]) -> ReferenceReport:
        """Raises KubeError only if a reference has no earlier result to fall back on."""
        if cluster.deletion_requested_s is not None:
            return ReferenceReport()
        is_new_spec = self._spec_seen != (cluster.uid, cluster.generation)
        needed = [one for one in references_of(cluster) if not _is_class_in_use(one, claims)]
        lookups = await asyncio.gather(
            *(self._look_up(one, cluster, is_due=is_new_spec) for one in needed)
        )
        self._lookups = dict(zip(needed, lookups, strict=True))
        self._spec_seen = (cluster.uid, cluster.generation)
        return ReferenceReport(
            missing=tuple(
                MissingReference(reference, lookup.absent_keys)
                for reference, lookup in self._lookups.items()
                if lookup.outcome == "absent" or lookup.absent_keys
            ),
            unchecked=tuple(
                reference
                for reference, lookup in self._lookups.items()
                if lookup.outcome == "forbidden"
            ),
            route_faults=tuple(one.route_fault for one in lookups if one.route_fault),
        )

    async def _look_up(self, reference: Reference, cluster: BarCluster, *, is_due: bool) -> _Lookup:
        known, now_s = self._lookups.get(reference), self._monotonic()
        if known is not None and now_s < known.expires_s and not is_due:
            return known
        try:
            found = await self._find(reference, cluster.namespace)
        except KubeForbidden:
            return _Lookup("forbidden", (), now_s + RECHECK_S)
        except KubeRefused:  # No object can have this name, such as one with a slash.
            found = None
        except KubeUnavailable:
            if known is None:
                raise
            return msgspec.structs.replace(known, expires_s=now_s + RECHECK_MISSING_S)
        if found is None:
            return _Lookup("absent", (), now_s + RECHECK_MISSING_S)
        present = {*(found.get("data") or ()), *(found.get("binaryData") or ())}
        absent_keys = tuple(key for key in reference.keys if key not in present)
        fault = "" if absent_keys else self._certificate_fault(reference, found, cluster)
        interval_s = RECHECK_MISSING_S if absent_keys or fault else RECHECK_S
        return _Lookup("found", absent_keys, now_s + interval_s, fault)

    async def _find(self, reference: Reference, namespace: str) -> Manifest | None:
        if not reference.is_selector:
            return await self._kube.get(reference.kind, namespace, reference.name)
        matches = await self._kube.list(reference.kind, namespace, selector=reference.name)
        return next(iter(matches), None)

    def _certificate_fault(self, reference: Reference, found: Manifest, cluster: BarCluster) -> str:
        """Returns a message if `found` is the site's TLS Secret and is unusable, or ""."""
        ingress = cluster.spec.ingress
        if not (ingress and self._utc_now) or reference.field != "spec.ingress.tlsSecretName":
            return ""
        files = (base64.b64decode(found["data"][key] or "") for key in ("tls.crt", "tls.key"))
        problem = certificate_problem(Credential(*files), ingress.host, self._utc_now())
        return problem and (
            f"{reference} is unusable: {problem}. Replace its contents, or correct the spec."
        )


def _is_class_in_use(reference: Reference, claims: Sequence[Claim]) -> bool:
    """Returns whether the reference is a StorageClass whose PVCs are all bound. Statically
    provisioned volumes have a class name, but need no StorageClass object."""
    of_class = [claim for claim in claims if claim.storage_class == reference.name]
    is_bound = bool(of_class) and all(claim.volume_name for claim in of_class)
    return reference.kind == "StorageClass" and is_bound
