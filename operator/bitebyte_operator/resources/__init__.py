"""Builds the manifests of the Kubernetes objects that a BarCluster owns. Pure.

Start with `owned`, which lists them all. A manifest contains only the fields that the operator
owns, as server-side apply requires.
"""

from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.resources.owned import (
    OperatorEnvironment,
    conflict_message,
    owned_kinds,
    owned_objects,
)
from bitebyte_operator.resources.secrets import (
    ADMIN_CA,
    ADMIN_TLS,
    OPERATOR_TLS,
    PEER_CA,
    PEER_TLS,
    build_authority_secret,
    build_leaf_secret,
)

__all__ = [
    "ADMIN_CA",
    "ADMIN_TLS",
    "OPERATOR_TLS",
    "PEER_CA",
    "PEER_TLS",
    "Manifest",
    "Naming",
    "OperatorEnvironment",
    "build_authority_secret",
    "build_leaf_secret",
    "conflict_message",
    "owned_kinds",
    "owned_objects",
]
