"""Decides which cluster may use a host name or certificate that several of them want.

The route that already uses it keeps it, whatever the age of the BarClusters, so that no edit can
take a working site's address.
"""

from collections.abc import Iterable, Iterator

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Degradation
from bitebyte_operator.model.observed import Collision, Route


def find_collision(wanted: Route, existing: Iterable[Route]) -> Collision | None:
    """Returns the collision that the route's cluster must report. `wanted` is an Ingress as the
    spec describes it, or an existing HTTPRoute."""
    routes = sorted(existing, key=_seniority)
    found: list[Collision] = []
    for name in wanted.names:
        claims = [one for one in routes if name in one.names]
        if not claims or claims[0].cluster == wanted.cluster:
            continue
        is_in_use = any(
            (one.cluster, one.kind) == (wanted.cluster, wanted.kind) and one.is_attached
            for one in claims
        )
        is_ingress = wanted.kind == "Ingress"
        found.append(
            Collision(name=name, other=claims[0], is_withheld=is_ingress, is_in_use=is_in_use)
        )
    return max(found, key=lambda one: one.is_in_use, default=None)


def _seniority(route: Route) -> tuple[float, tuple[str, str]]:
    return route.created_s, route.cluster


def collision_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports the collision. It blocks nothing, because the members do not depend on a route."""
    found = situation.observed.collision
    if found is None:
        return
    namespace, name = found.other.cluster
    owner = f"BarCluster {namespace}/{name} (in its {found.other.kind})"
    if found.is_withheld:
        field = "host" if found.name.startswith("host ") else "tlsSecretName"
        message = (
            f"The {found.name} belongs to {owner}, so this cluster gets no Ingress for it. Change "
            f"spec.ingress.{field}, or remove it from the other cluster."
        )
    elif found.is_in_use:
        message = (
            f"The {found.name} belongs to {owner}, and guests may reach the wrong cluster. The "
            "operator detaches this cluster's HTTPRoute, unless the cluster is paused or the "
            "operator may not patch HTTPRoutes. Change gateway.host in the Helm values."
        )
    else:
        message = (
            f"The {found.name} belongs to {owner}, so this cluster's HTTPRoute is detached from "
            "its Gateway. Change gateway.host in the Helm values of one of the clusters."
        )
    yield Degradation(reason="RouteConflict", message=message, is_obstacle=False)
