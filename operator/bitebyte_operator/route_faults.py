"""Finds the faults that keep guests from healthy members, and that applying objects cannot fix."""

from collections.abc import Iterable, Iterator
from typing import Final

from bitebyte_operator.decide import remedies
from bitebyte_operator.kube import Kube, KubeForbidden
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.resources.naming import Manifest, Naming

GATEWAY: Final = "gateway"
"""The entry in bitebyte.io/skip-reference-checks for a Gateway that writes no route status."""

QUOTE_LENGTH_MAX: Final = 500
"""A Gateway's message may have 32 KiB, which would leave no room for the remedy."""

_SLICE_MANAGER: Final = "endpointslice.kubernetes.io/managed-by"
_SLICE_CONTROLLERS: Final = (
    "endpointslice-controller.k8s.io",
    "endpointslicemirroring-controller.k8s.io",
)


def gateway_faults(cluster: BarCluster, routes: Iterable[Manifest]) -> Iterator[str]:
    """Describes each Gateway that does not serve the cluster's HTTPRoute."""
    if GATEWAY in cluster.requests.unchecked_fields:
        return
    for route in routes:
        for parent in route["spec"].get("parentRefs") or ():
            if reason := _rejection(route, parent):
                yield (
                    f"Gateway {_gateway_name(route, parent)} does not serve HTTPRoute "
                    f"{route['metadata']['name']} ({reason}). Compare the Helm values "
                    "gateway.name, gateway.namespace, gateway.sectionName and gateway.host with "
                    "the Gateway's listeners and their allowedRoutes."
                )


def _rejection(route: Manifest, parent: Manifest) -> str:
    """Returns why the parent does not serve the route, or "" if one of its listeners does."""
    reason = "no controller has accepted the route, so the Gateway may not exist"
    # The status can keep entries for parents that the route no longer names.
    for status in route.get("status", {}).get("parents") or ():
        reported = status["parentRef"]
        sections = {one.get("sectionName") for one in (parent, reported)} - {None}
        if _gateway_name(route, reported) != _gateway_name(route, parent) or len(sections) > 1:
            continue
        failed = [
            ": ".join(filter(None, (one["reason"], one.get("message", "")[:QUOTE_LENGTH_MAX])))
            for one in status.get("conditions", ())
            if one["type"] in ("Accepted", "ResolvedRefs") and one["status"] != "True"
        ]
        if not failed:
            return ""
        reason = failed[0]
    return reason


def _gateway_name(route: Manifest, parent: Manifest) -> str:
    return f"{parent.get('namespace') or route['metadata']['namespace']}/{parent['name']}"


async def find_extra_endpoints(kube: Kube, cluster: BarCluster) -> str:
    """Describes the EndpointSlices that a selector on the leader Service has caused, if any.
    Kubernetes keeps them when the selector is removed, so only a new Service helps."""
    name = Naming(cluster).leader
    selector = f"kubernetes.io/service-name={name}"
    slices = await kube.list("EndpointSlice", cluster.namespace, selector=selector)
    if all(
        one["metadata"]["labels"].get(_SLICE_MANAGER) not in _SLICE_CONTROLLERS for one in slices
    ):
        return ""
    return (
        f"Service {name} has or had a selector, so guests may reach pods other than the leader. "
        f"{_recreate(cluster, 'service', name)}"
    )


async def find_missing_class(kube: Kube, cluster: BarCluster, ingress: Manifest | None) -> str:
    """Describes a missing class that the Ingress got from an edit or a former default, if any."""
    wanted = cluster.spec.ingress
    name: str = ingress["spec"].get("ingressClassName", "") if ingress else ""
    is_skipped = "spec.ingress.className" in cluster.requests.unchecked_fields
    if wanted is None or wanted.class_name is not None or not name or is_skipped:
        return ""
    try:
        if await kube.get("IngressClass", cluster.namespace, name) is not None:
            return ""
    except KubeForbidden:
        return ""
    return (
        f"Ingress {cluster.name} names IngressClass {name}, which does not exist. "
        f"{_recreate(cluster, 'ingress', cluster.name)}"
    )


def _recreate(cluster: BarCluster, kind: str, name: str) -> str:
    return f"To have the operator recreate it: {remedies.recreate_object(cluster, kind, name)}"
