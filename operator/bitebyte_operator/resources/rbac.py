"""The pods' RBAC objects, which allow only reading and writing the leader's EndpointSlice."""

from bitebyte_operator.model.cluster import BarClusterSpec
from bitebyte_operator.resources.naming import Manifest, Naming, build_manifest

RBAC = "rbac.authorization.k8s.io"


def build_service_account(naming: Naming) -> Manifest:
    """Disables token automounting, because the pod mounts the token into only one container."""
    return build_manifest(
        "ServiceAccount", naming.metadata(naming.name, "access"), automountServiceAccountToken=False
    )


def build_role(naming: Naming, wanted: BarClusterSpec) -> Manifest:
    """Grants access to one named EndpointSlice. The admission policy restricts its contents."""
    rights = {"endpointslices": ["get", "update", "patch"]}
    if wanted.open_shift:
        # OpenShift's RestrictedEndpointsAdmission requires this for writing a pod's address.
        rights["endpointslices/restricted"] = ["create"]
    rules = [
        {
            "apiGroups": ["discovery.k8s.io"],
            "resources": [resource],
            "resourceNames": [naming.leader],
            "verbs": verbs,
        }
        for resource, verbs in rights.items()
    ]
    return build_manifest("Role", naming.metadata(naming.name, "access"), rules=rules)


def build_role_binding(naming: Naming) -> Manifest:
    subjects = [{"kind": "ServiceAccount", "name": naming.name, "namespace": naming.namespace}]
    return build_manifest(
        "RoleBinding",
        naming.metadata(naming.name, "access"),
        roleRef={"apiGroup": RBAC, "kind": "Role", "name": naming.name},
        subjects=subjects,
    )
