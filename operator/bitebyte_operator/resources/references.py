"""The table of spec fields that name another Kubernetes object.

The operator checks every object in this table. A test derives the fields from the CRD's schema, and
fails if one is not listed here.
"""

from collections.abc import Iterator
from typing import Any, Final

import msgspec

from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import HeldKind, Reference
from bitebyte_operator.resources.pod import BACKUP_PASSWORD, ENCRYPTION_KEYS_FILE

_TLS_KEYS: Final = ("tls.crt", "tls.key")
_HTTP_FROM: Final = "spec.networkPolicy.httpFrom"
"""If these labels match no namespace, nobody can reach the site."""
ISSUER_ANNOTATIONS: Final = ("cert-manager.io/", "kubernetes.io/tls-acme")


class ReferenceField(msgspec.Struct, frozen=True):
    """A field that holds an object's name. A `key` field next to it names a required key, and
    `optional: true` next to it turns the check off."""

    path: str
    """The dotted path below `spec`. A list stands for each of its items."""
    kind: str
    keys: tuple[str, ...] = ()
    """The keys that the Secret or ConfigMap must have."""
    holds: HeldKind | None = None
    """The owned object that would stop working if it were updated with the missing reference."""
    is_for_bootstrap: bool = False
    """Whether the object may be deleted once the cluster is initialized."""


REFERENCE_FIELDS: Final = (
    ReferenceField("sealingSecretName", "Secret", (ENCRYPTION_KEYS_FILE,), "StatefulSet"),
    ReferenceField("backup.secretName", "Secret", (BACKUP_PASSWORD,), "StatefulSet"),
    ReferenceField("caBundle.secretName", "Secret", holds="StatefulSet"),
    ReferenceField("caBundle.configMapName", "ConfigMap", holds="StatefulSet"),
    ReferenceField("oidc.secretName", "Secret", holds="StatefulSet"),
    ReferenceField("env.valueFrom.secretKeyRef.name", "Secret", holds="StatefulSet"),
    ReferenceField("env.valueFrom.configMapKeyRef.name", "ConfigMap", holds="StatefulSet"),
    ReferenceField("storage.storageClassName", "StorageClass", holds="StatefulSet"),
    ReferenceField("priorityClassName", "PriorityClass", holds="StatefulSet"),
    ReferenceField("ingress.className", "IngressClass", holds="Ingress"),
    ReferenceField("ingress.tlsSecretName", "Secret", _TLS_KEYS, "Ingress"),
    # Pods start without a pull Secret if the image is public or cached.
    ReferenceField("imagePullSecrets.name", "Secret"),
    # The leader keeps the previous mail server until this exists.
    ReferenceField("mail.secretName", "Secret", ("username", "password")),
    # The cluster keeps its current CAs until these exist.
    ReferenceField("certificates.peerAuthoritySecretName", "Secret", _TLS_KEYS),
    ReferenceField("certificates.adminAuthoritySecretName", "Secret", _TLS_KEYS),
    # After bootstrap, the leader reports whether it still needs this Secret (SetupFailed).
    ReferenceField("administratorSecretName", "Secret", ("email",), is_for_bootstrap=True),
    ReferenceField(
        "bootstrap.recovery.secretName", "Secret", (BACKUP_PASSWORD,), is_for_bootstrap=True
    ),
)


def references_of(cluster: BarCluster) -> Iterator[Reference]:
    """Yields the objects that the cluster needs now."""
    spec = msgspec.to_builtins(cluster.spec)
    for field in REFERENCE_FIELDS:
        if field.is_for_bootstrap and cluster.is_initialized:
            continue
        if f"spec.{field.path}" in cluster.requests.unchecked_fields:
            continue
        *parents, last = field.path.split(".")
        for parent in _values_at(spec, parents):
            if parent.get(last) and not parent.get("optional"):
                is_issued = _is_issued_on_demand(field, cluster)
                yield Reference(
                    field=f"spec.{field.path}",
                    kind=field.kind,
                    name=parent[last],
                    keys=(parent["key"],) if parent.get("key") else field.keys,
                    holds=None if is_issued else field.holds,
                    is_issued=is_issued,
                )
    labels = cluster.spec.network_policy.http_from
    if labels and _HTTP_FROM not in cluster.requests.unchecked_fields:
        selector = ",".join(f"{key}={value}" for key, value in labels.items())
        yield Reference(field=_HTTP_FROM, kind="Namespace", name=selector, is_selector=True)


def _values_at(value: Any, path: list[str]) -> Iterator[dict[str, Any]]:
    if isinstance(value, list | tuple):
        for item in value:
            yield from _values_at(item, path)
    elif value is not None:
        yield from _values_at(value.get(path[0]), path[1:]) if path else (value,)


def _is_issued_on_demand(field: ReferenceField, cluster: BarCluster) -> bool:
    """Returns whether cert-manager creates the Secret, which it does once the Ingress names it."""
    ingress = cluster.spec.ingress
    if ingress is None or field.path != "ingress.tlsSecretName":
        return False
    return any(key.startswith(ISSUER_ANNOTATIONS) for key in ingress.annotations)
