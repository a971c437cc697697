"""Generates the administrator's initial password, so that manifests need not contain one."""

import secrets
from typing import Final

from bitebyte_operator.kube import Kube, KubeForbidden
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.resources.naming import Manifest

GENERATE_PASSWORD: Final = "bitebyte.io/generate-password"
"""The Secret belongs to the user, so the operator writes to it only if it has this annotation."""
PASSWORD_BYTES: Final = 16


async def find_secret_without_password(kube: Kube, cluster: BarCluster) -> Manifest | None:
    """Returns the administrator's Secret if it needs a generated password. Raises KubeError."""
    name = cluster.spec.administrator_secret_name
    try:
        secret = await kube.get("Secret", cluster.namespace, name) if name else None
    except KubeForbidden:  # The members can mount a Secret that the operator may not read.
        return None
    if secret is None or "password" in secret.get("data", {}):
        return None
    is_requested = secret["metadata"].get("annotations", {}).get(GENERATE_PASSWORD) == "true"
    return secret if is_requested else None


async def generate_password(kube: Kube, cluster: BarCluster) -> None:
    """Adds a random password if the Secret requests one and has none. Raises KubeError."""
    if secret := await find_secret_without_password(kube, cluster):
        change = {
            "metadata": {"resourceVersion": secret["metadata"]["resourceVersion"]},
            "stringData": {"password": secrets.token_hex(PASSWORD_BYTES)},
        }
        await kube.merge("Secret", cluster.namespace, secret["metadata"]["name"], change)
