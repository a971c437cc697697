"""Detaches an HTTPRoute from its Gateway while another cluster owns its host, and reattaches it.

Helm creates the route, so the operator cannot withhold it like an Ingress. Without `parentRefs` it
serves nothing, but still records which host its cluster wants.
"""

import json
from typing import Final

from bitebyte_operator.kube import Kube
from bitebyte_operator.resources.naming import FIELD_MANAGER, Manifest

GRANTED_HOSTS: Final = "bitebyte.io/granted-hosts"
"""The hosts that the route was last allowed to serve. They reveal a later change of host."""
DETACHED_FROM: Final = "bitebyte.io/detached-from"
"""The `parentRefs` of a detached route, as JSON."""


def is_attached(route: Manifest) -> bool:
    return bool(route["spec"].get("parentRefs"))


def has_new_claim(route: Manifest) -> bool:
    """Returns whether the route was detached or changed its hosts since they were granted."""
    return _annotations(route).get(GRANTED_HOSTS, _hosts(route)) != _hosts(route)


def needed_patch(route: Manifest, *, may_serve: bool) -> Manifest | None:
    """Returns the merge patch that grants or withholds the route's hosts, if one is needed."""
    current = _annotations(route)
    annotations: dict[str, str | None] = {GRANTED_HOSTS: _hosts(route) if may_serve else ""}
    spec: Manifest = {}
    if may_serve:
        annotations[DETACHED_FROM] = None
        if not is_attached(route) and (parents := _saved_parents(route)):
            spec["parentRefs"] = parents
    elif is_attached(route):
        annotations[DETACHED_FROM] = json.dumps(route["spec"]["parentRefs"])
        spec["parentRefs"] = None
    if not spec and all(current.get(key) == value for key, value in annotations.items()):
        return None
    version = route["metadata"]["resourceVersion"]
    return {"metadata": {"annotations": annotations, "resourceVersion": version}, "spec": spec}


async def send_patch(kube: Kube, route: Manifest, patch: Manifest) -> Manifest:
    """Returns the patched route. Raises KubeError."""
    target = ("HTTPRoute", route["metadata"]["namespace"], route["metadata"]["name"])
    patched = await kube.merge(*target, patch)
    managers = patched["metadata"].get("managedFields", ())
    if patch["spec"].get("parentRefs") and managers:
        # Helm 4 refuses to change a field that another manager owns. This has no precondition,
        # because the Gateway's controller updates the status at the same moment.
        others = [one for one in managers if one["manager"] != FIELD_MANAGER]
        return await kube.merge(*target, {"metadata": {"managedFields": others or [{}]}})
    return patched


def _saved_parents(route: Manifest) -> object:
    try:
        return json.loads(_annotations(route).get(DETACHED_FROM, "null"))
    except ValueError:
        return None


def _annotations(route: Manifest) -> dict[str, str]:
    return route["metadata"].get("annotations", {})


def _hosts(route: Manifest) -> str:
    return ",".join(route["spec"].get("hostnames", ()))
