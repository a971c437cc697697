"""Keeps the Secret with the encryption key that the operator generates for a new cluster.

The Secret has no owner, so it outlives the BarCluster as the volumes do, and is never overwritten.
A key is generated only before the cluster has a volume. Later, a deleted Secret is recreated from a
running member's memory, or else reported.
"""

import base64
import contextlib
import hashlib
import secrets
from collections.abc import Iterable
from typing import Final, Literal

from bitebyte_operator.admin_client import AdminClient, AdminError, PodAddress
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Observed
from bitebyte_operator.resources.naming import Manifest, Naming, build_manifest
from bitebyte_operator.resources.pod import ENCRYPTION_KEYS_FILE
from bitebyte_operator.resources.pruning import NO_PRUNE, missing_annotations

KEY_BYTES: Final = 32


class KeyLost(Exception):
    """The Secret cannot be recreated. The message gives the remedy."""


async def find_fault(kube: Kube, cluster: BarCluster) -> Literal["missing", "prunable"] | None:
    """Returns what `ensure_secret` must correct, if anything. Raises KubeError."""
    if not cluster.has_generated_key:
        return None
    found = await _get(kube, cluster)
    if found is None or not _has_key(found):
        return "missing"
    return "prunable" if missing_annotations(found) else None


def has_no_data(observed: Observed, cluster_id: str) -> bool:
    """Returns whether no member can have stored anything yet."""
    is_claimed = any(claim.cluster_id == cluster_id for claim in observed.claims)
    return observed.stateful_set is None and not is_claimed


def new_key_file() -> str:
    """Returns a new key, in the format of the nodes' key files."""
    key = secrets.token_bytes(KEY_BYTES)
    return f"seal {hashlib.sha256(key).hexdigest()[:8]} {key.hex()}\n"


async def key_file_of_members(admin: AdminClient | None, pods: Iterable[PodAddress]) -> str:
    """Returns the key file of the first member that still has it in memory, or an empty string."""
    for pod in pods:
        with contextlib.suppress(AdminError):
            if admin is not None and (content := await admin.generated_keys(pod)):
                return content
    return ""


async def ensure_secret(kube: Kube, cluster: BarCluster, key_file: str) -> None:
    """Creates the Secret with that content, unless it has a key, and protects it from pruning.
    Raises KeyLost or KubeError."""
    found, name = await _get(kube, cluster), cluster.key_secret_name
    if found is not None and _has_key(found):
        if missing := missing_annotations(found):
            change = {"metadata": {"annotations": missing}}
            await kube.merge("Secret", cluster.namespace, name, change)
        return
    if found is not None:
        raise KeyLost(
            f"Secret {name} has no `{ENCRYPTION_KEYS_FILE}` entry. The operator keeps this "
            "cluster's encryption key there. Put the entry back, or delete the Secret."
        )
    if not key_file:
        raise KeyLost(
            f"Secret {name} with this cluster's encryption key is missing, and no running member "
            "has the key. Table codes, second factors and mail do not work without it, and the "
            "operator does not generate another. Recreate the Secret from a copy or from the "
            "backups (docs/operating/encryption.md)."
        )
    labels = Naming(cluster).labels("encryption")
    # Argo CD prunes an object without an owner if this label names one of its applications.
    del labels["app.kubernetes.io/instance"]
    metadata = {
        "name": name,
        "namespace": cluster.namespace,
        "labels": labels,
        "annotations": NO_PRUNE,
    }
    data = {ENCRYPTION_KEYS_FILE: base64.b64encode(key_file.encode()).decode()}
    await kube.create(build_manifest("Secret", metadata, type="Opaque", data=data))


async def _get(kube: Kube, cluster: BarCluster) -> Manifest | None:
    return await kube.get("Secret", cluster.namespace, cluster.key_secret_name)


def _has_key(secret: Manifest) -> bool:
    return bool(secret.get("data", {}).get(ENCRYPTION_KEYS_FILE))
