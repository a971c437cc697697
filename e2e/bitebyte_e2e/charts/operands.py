"""Builds the objects that the operator would create for the chart's BarCluster."""

from typing import Any

import msgspec

from bitebyte_operator.model.cluster import BarCluster, BarClusterSpec
from bitebyte_operator.resources.owned import OperatorEnvironment, owned_objects

Json = dict[str, Any]


def operands(bar: Json) -> list[Json]:
    """Returns the objects that a BarCluster owns, except for certificates."""
    cluster = BarCluster(
        name=bar["metadata"]["name"],
        namespace=bar["metadata"]["namespace"],
        uid="00000000-0000-0000-0000-000000000000",
        resource_version="1",
        generation=1,
        spec=msgspec.convert(bar["spec"], BarClusterSpec),
    )
    environment = OperatorEnvironment(operator_namespace=bar["metadata"]["namespace"])
    replicas = cluster.spec.replicas
    return list(owned_objects(cluster, cluster_id="1", replicas=replicas, environment=environment))
