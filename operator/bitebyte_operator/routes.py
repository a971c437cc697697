"""Tracks the Ingresses and HTTPRoutes of all watched BarClusters, to find collisions between them.

All reconcile loops share one listing, because a listing for each would grow quadratically.
"""

import asyncio
import contextlib
import math
from collections.abc import Callable
from typing import Final

import msgspec
import structlog

from bitebyte_operator import http_routes
from bitebyte_operator.decide.collisions import find_collision
from bitebyte_operator.kube import Kube, KubeError, KubeForbidden, KubeNotFound, KubeUnavailable
from bitebyte_operator.model.cluster import BarCluster, Key
from bitebyte_operator.model.observed import Collision, Route
from bitebyte_operator.resources.ingress import build_ingress
from bitebyte_operator.resources.naming import APP, Manifest, Naming
from bitebyte_operator.resources.references import ISSUER_ANNOTATIONS
from bitebyte_operator.timestamps import to_seconds

log = structlog.get_logger()

LISTING_AGE_S_MAX: Final = 30.0
"""The age limit for a listing that only confirms a cluster's previous result."""
RETRY_S: Final = 10.0
"""The pause after a failed listing, so that the clusters do not each wait for a timeout."""
PATCH_RETRY_S: Final = 30.0
"""The pause after a failed patch of an HTTPRoute, since each attempt needs a fresh listing."""
SHARED_HOST: Final = "spec.ingress.host"
"""The entry in bitebyte.io/skip-reference-checks with which a cluster accepts a collision."""

_INSTANCE: Final = "app.kubernetes.io/instance"


class RouteRegistry:
    """The routes in `namespaces`, or in all namespaces if that is empty."""

    def __init__(
        self, kube: Kube, namespaces: tuple[str, ...], monotonic: Callable[[], float]
    ) -> None:
        self._kube = kube
        self._namespaces = namespaces or ("",)
        self._monotonic = monotonic
        self._listed: list[Route] = []
        self._http_routes: dict[Key, list[Manifest]] = {}
        self._patch_failed_s: dict[Key, float] = {}
        self._listed_s = -math.inf
        self._failed_s = -math.inf
        self._listings_started = 0
        self._newest_listing = 0
        self._listing = asyncio.Lock()
        self._granted: dict[Key, Route] = {}
        """The Ingresses that clusters may have. An entry holds the names while its Ingress is being
        created or recreated."""
        self._results: dict[Key, tuple[Route | None, Collision | None]] = {}

    async def check(self, cluster: BarCluster) -> Collision | None:
        """Returns the cluster's collision, or else reserves its names. Detaches or reattaches its
        HTTPRoute accordingly. Raises KubeError."""
        key, wanted = cluster.key, _wanted_ingress(cluster)
        if SHARED_HOST in cluster.requests.unchecked_fields:
            self._granted.pop(key, None)
            self._results.pop(key, None)
            with contextlib.suppress(KubeError):  # A shared Ingress does not depend on a listing.
                await self._update_http_routes(cluster)
            return None
        await self._update_http_routes(cluster)
        # An Ingress is created or deleted only on the basis of a fresh listing.
        has_changed = self._results.get(key) != (wanted, self._collision(key, wanted))
        is_settled = key not in self._results and self._holds(key, wanted)
        if wanted is not None and has_changed and not is_settled:
            await self._list(newer_than=self._listings_started)
        found = self._collision(key, wanted)
        self._results[key] = (wanted, found)
        if wanted is None or (found is not None and found.is_withheld):
            self._granted.pop(key, None)
        else:
            self._granted[key] = wanted
        return found

    def http_routes_of(self, cluster: BarCluster) -> list[Manifest]:
        """Returns the cluster's HTTPRoutes from the latest listing."""
        return self._http_routes.get(cluster.key, [])

    def forget(self, key: Key) -> None:
        """Releases the reservation of a cluster that this operator no longer manages."""
        self._granted.pop(key, None)
        self._results.pop(key, None)
        self._patch_failed_s.pop(key, None)

    async def _update_http_routes(self, cluster: BarCluster) -> None:
        """Refreshes an old listing, and patches the cluster's HTTPRoutes if they need it."""
        key = cluster.key
        if self._monotonic() >= self._listed_s + LISTING_AGE_S_MAX:
            await self._list(newer_than=self._newest_listing)
        is_backing_off = (
            self._monotonic() < self._patch_failed_s.get(key, -math.inf) + PATCH_RETRY_S
        )
        if cluster.spec.paused or is_backing_off or not self._needed_patches(cluster):
            return
        await self._list(newer_than=self._listings_started)
        try:
            for route, patch in self._needed_patches(cluster):
                await http_routes.send_patch(self._kube, route, patch)
        except KubeError as error:
            log.warning("routes.not_patched", reason=str(error))
            self._patch_failed_s[key] = self._monotonic()
        else:
            await self._list(newer_than=self._listings_started)

    def _needed_patches(self, cluster: BarCluster) -> list[tuple[Manifest, Manifest]]:
        is_shared = SHARED_HOST in cluster.requests.unchecked_fields
        found: list[tuple[Manifest, Manifest]] = []
        for route in self.http_routes_of(cluster):
            may_serve = is_shared or self._collision_of(_read_route("HTTPRoute", route)) is None
            if patch := http_routes.needed_patch(route, may_serve=may_serve):
                found.append((route, patch))
        return found

    def _holds(self, key: Key, wanted: Route | None) -> bool:
        """Returns whether the Ingress exists unchallenged, as most do when an operator starts."""
        exists = wanted is not None and any(
            (one.cluster, one.kind, one.names) == (key, wanted.kind, wanted.names)
            for one in self._listed
        )
        return exists and self._collision(key, wanted) is None

    def _collision(self, key: Key, ingress: Route | None) -> Collision | None:
        own = [one for one in self._listed if one.cluster == key and one.kind == "HTTPRoute"]
        return next(filter(None, map(self._collision_of, filter(None, (ingress, *own)))), None)

    def _collision_of(self, wanted: Route) -> Collision | None:
        names = set(wanted.names)
        rivals = (*self._listed, *self._granted.values())
        return find_collision(wanted, (one for one in rivals if names & set(one.names)))

    async def _list(self, *, newer_than: int) -> None:
        """Lists the routes, unless a concurrent caller's listing is new enough."""
        async with self._listing:
            if self._newest_listing > newer_than:
                return
            began_s = self._monotonic()
            if began_s < self._failed_s + RETRY_S:
                raise KubeUnavailable("the routes could not be listed")
            self._listings_started += 1
            try:
                found = [
                    (_read_route(kind, manifest), manifest)
                    for namespace in self._namespaces
                    for kind in ("Ingress", "HTTPRoute")
                    for manifest in await self._routes_in(namespace, kind)
                ]
            except KubeError as error:
                log.warning("routes.not_listed", reason=str(error))
                self._failed_s = self._monotonic()
                raise
            self._listed, self._http_routes = [route for route, _ in found], {}
            for route, manifest in found:
                if route.kind == "HTTPRoute":
                    self._http_routes.setdefault(route.cluster, []).append(manifest)
            self._listed_s, self._newest_listing = began_s, self._listings_started

    async def _routes_in(self, namespace: str, kind: str) -> list[Manifest]:
        try:
            found = await self._kube.list(kind, namespace, selector=f"app.kubernetes.io/name={APP}")
        except KubeNotFound, KubeForbidden:  # The Gateway API and its permission are optional.
            return []
        return [one for one in found if _INSTANCE in one["metadata"]["labels"]]


def _wanted_ingress(cluster: BarCluster) -> Route | None:
    if cluster.spec.ingress is None:
        return None
    return _read_route("Ingress", build_ingress(Naming(cluster), cluster.spec.ingress))


def _read_route(kind: str, manifest: Manifest) -> Route:
    metadata, spec = manifest["metadata"], manifest.get("spec", {})
    hosts = [*spec.get("hostnames", ()), *(rule.get("host") for rule in spec.get("rules", ()))]
    names = [f"host {host.lower().rstrip('.')}" for host in hosts if host]
    # cert-manager issues a Secret for one Ingress only. A ready-made certificate can be shared.
    if any(key.startswith(ISSUER_ANNOTATIONS) for key in metadata.get("annotations", ())):
        secrets = filter(None, (one.get("secretName") for one in spec.get("tls", ())))
        names += [f"TLS Secret {metadata['namespace']}/{secret}" for secret in secrets]
    route = Route(
        kind=kind,
        cluster=(metadata["namespace"], metadata["labels"][_INSTANCE]),
        names=tuple(names),
        is_attached=kind == "Ingress" or http_routes.is_attached(manifest),
    )
    if kind == "HTTPRoute" and http_routes.has_new_claim(manifest):
        return route
    created = metadata.get("creationTimestamp")
    return msgspec.structs.replace(route, created_s=to_seconds(created)) if created else route
