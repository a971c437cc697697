"""The PodDisruptionBudget, which limits concurrent evictions."""

from bitebyte_operator.resources.naming import Manifest, Naming, build_manifest


def build_pod_disruption_budget(naming: Naming, voters: int = 1) -> Manifest:
    """Allows as many evictions as `voters` can lose without losing quorum, so that every machine
    that the status says can be lost can also be drained. A single member can be evicted too.

    Linters recommend `AlwaysAllow`, but an unhealthy pod may hold the newest data.
    `IfHealthyBudget` evicts it only while enough pods are healthy, so a drain stops when quorum is
    at risk.
    """
    spec = {
        "maxUnavailable": max(1, (voters - 1) // 2),
        "unhealthyPodEvictionPolicy": "IfHealthyBudget",
        "selector": {"matchLabels": naming.selector},
    }
    return build_manifest("PodDisruptionBudget", naming.metadata(naming.name, "node"), spec=spec)
