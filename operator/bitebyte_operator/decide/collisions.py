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
    own = [one for one in routes if (one.cluster, one.kind) == (wanted.cluster, wanted.kind)]
    found: list[Collision] = []
    for name in wanted.names:
        held = next((one for one in own if name in one.names), None)
        for other in routes:
            if other.cluster == wanted.cluster or name not in other.names:
                continue
            is_same_kind = other.kind == wanted.kind
            if held is not None and is_same_kind and _seniority(held) < _seniority(other):
                continue
            # An HTTPRoute is not the operator's to remove, and its age survives a change of host.
            is_withheld = wanted.kind == "Ingress" and (held is None or is_same_kind)
            found.append(
                Collision(
                    name=name, other=other, is_withheld=is_withheld, is_in_use=held is not None
                )
            )
    return max(found, key=lambda one: (one.is_withheld, one.is_in_use), default=None)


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
    else:
        message = (
            f"The {found.name} is also used by {owner}, so guests may reach the wrong cluster. The "
            "operator does not manage HTTPRoutes: change gateway.host in the Helm values."
        )
    yield Degradation(reason="RouteConflict", message=message, is_obstacle=False)
