"""The pod that asks a node image for its release. It has no volume, token or secret.

A StatefulSet creates it, because the operator has no permission to create pods.
"""

from typing import Final

from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.quantities import to_thousandths
from bitebyte_operator.resources.metadata import digest_of
from bitebyte_operator.resources.naming import APP, FIELD_MANAGER, Manifest, Naming, build_manifest
from bitebyte_operator.resources.pod import NODE_RESOURCES, build_pod_spec

CHECK_APP: Final = f"{APP}-release-check"
"""Without the members' labels, no Service, disruption budget or monitor selects the pod."""
NAME_PREFIX_MAX: Final = 36
"""A StatefulSet with more than 52 characters in its name cannot create pods."""
CONTAINER: Final = "release"

SCRIPT: Final = """\
import json, pathlib, sys
import bitebyte
from bitebyte.domain.kernel import roster
pathlib.Path(sys.argv[1]).write_text(json.dumps({
    "version": bitebyte.__version__,
    "level": roster.LEVEL_NEWEST,
    "levelFloor": getattr(roster, "LEVEL_FLOOR", 0),
}))
"""
"""Released images have no command that prints their level, so this reads names that all of them
have. Up to release 9 there is no floor: they link to members of any earlier release."""

_SHARED_WITH_MEMBERS: Final = (
    "automountServiceAccountToken",
    "enableServiceLinks",
    "imagePullSecrets",
    "nodeSelector",
    "securityContext",
    "serviceAccountName",
    "tolerations",
)
"""With these, it passes the same admission and pulls the same images as a member. It has no
priority class, so that it does not preempt other pods."""


def check_name(cluster: BarCluster) -> str:
    """Each version of the spec has its own check, so that no earlier answer counts for it, and no
    earlier rejection or stuck pod delays it."""
    digest = digest_of({"uid": cluster.uid, "generation": cluster.generation})
    return f"{cluster.name[:NAME_PREFIX_MAX]}-check-{digest[:8]}"


def build_release_check(cluster: BarCluster) -> Manifest:
    naming, name = Naming(cluster), check_name(cluster)
    selector = {"app.kubernetes.io/name": CHECK_APP, "app.kubernetes.io/instance": name}
    labels = selector | {"app.kubernetes.io/managed-by": FIELD_MANAGER}
    spec = {
        "replicas": 1,
        "serviceName": name,
        "selector": {"matchLabels": selector},
        "template": {
            "metadata": {"labels": cluster.spec.pod_labels | labels},
            "spec": _pod_spec(naming, cluster),
        },
    }
    return build_manifest("StatefulSet", naming.metadata(name, "") | {"labels": labels}, spec=spec)


def _pod_spec(naming: Naming, cluster: BarCluster) -> Manifest:
    """The answer is the init container's termination message. The PostgreSQL image then starts
    too, so that no member is stopped for one that cannot be pulled."""
    member = build_pod_spec(naming, cluster, cluster_id="", is_ipv6=False)
    (postgres,), (node,) = member["initContainers"], member["containers"]
    resources = _at_most_default(node["resources"])

    def container(source: Manifest, name: str, *command: str) -> Manifest:
        shared = {key: source[key] for key in ("image", "imagePullPolicy", "securityContext")}
        return {"name": name, "command": list(command), "resources": resources, **shared}

    spec = {key: member[key] for key in _SHARED_WITH_MEMBERS if key in member}
    if "nodeAffinity" in member["affinity"]:
        spec["affinity"] = {"nodeAffinity": member["affinity"]["nodeAffinity"]}
    ask = ("/opt/venv/bin/python", "-c", SCRIPT, "/dev/termination-log")
    return {
        **spec,
        "terminationGracePeriodSeconds": 0,
        "initContainers": [container(node, CONTAINER, *ask)],
        "containers": [container(postgres, "postgres", "sleep", "infinity")],
    }


def _at_most_default(resources: Manifest) -> Manifest:
    """Keeps every kind of request and limit that a member has, because a quota may require it, but
    not a member's larger amounts, for which the quota or the machines may have no room."""
    return {
        kind: {
            name: min(amount, NODE_RESOURCES[kind].get(name, amount), key=_size)
            for name, amount in amounts.items()
        }
        for kind, amounts in resources.items()
    }


def _size(quantity: object) -> int:
    return to_thousandths(quantity) or 0
