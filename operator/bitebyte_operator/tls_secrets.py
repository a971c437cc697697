"""Validates, creates and renews a BarCluster's TLS Secrets.

A CA's Secret is created rather than applied, so two racing operators cannot end up with two CAs. A
CA restored from a copy has no owner and is adopted. An expired CA is replaced at once, because no
connection can use it. A leaf is reissued if it is missing, is due for renewal, lacks a name or does
not match its CA's current state.
"""

import asyncio
import base64
import binascii
import datetime
import hashlib
import ssl
from typing import Final

import msgspec

from bitebyte_operator.certificates import (
    Authority,
    CertificateUnusable,
    Credential,
    adopt_authority,
    client_context,
    is_authority_valid,
    is_leaf_valid,
    is_readable,
    issued_at,
    make_authority,
    make_leaf,
)
from bitebyte_operator.kube import Kube, KubeAlreadyExists
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.model.observed import Drift, ObjectRef
from bitebyte_operator.resources.naming import (
    ADMIN_CA,
    ADMIN_TLS,
    OPERATOR_TLS,
    PEER_CA,
    PEER_TLS,
    Manifest,
    Naming,
    build_manifest,
)
from bitebyte_operator.resources.owned import conflict_message

AUTHORITIES: Final = (PEER_CA, ADMIN_CA)
LEAVES: Final = {PEER_TLS: PEER_CA, ADMIN_TLS: ADMIN_CA, OPERATOR_TLS: ADMIN_CA}
"""Maps each leaf to the CA that signs it."""


class SecretConflict(Exception):
    """A required Secret has another owner or is unusable. The message gives the remedy."""


class CertificateSet(msgspec.Struct, frozen=True):
    """A CA whose leaf certificates are all up to date."""

    authority: Authority
    secret: Manifest
    pod_digest: str
    """The SHA-256 of `ca.crt` and `tls.crt` in the leaf Secret that pods mount."""
    written_at: datetime.datetime
    """The time at which that leaf was issued."""

    def __repr__(self) -> str:
        return "CertificateSet(..)"


def secret_names(naming: Naming) -> tuple[str, ...]:
    """Returns the names of the TLS Secrets, in creation order."""
    return tuple(naming.secret(purpose) for purpose in (*AUTHORITIES, *LEAVES))


async def find_missing(kube: Kube, naming: Naming, now: datetime.datetime) -> tuple[str, ...]:
    """Returns the Secrets to create, renew or adopt. Raises SecretConflict or KubeError."""
    purposes = (*AUTHORITIES, *LEAVES)
    found = await asyncio.gather(*(_get(kube, naming, one) for one in purposes))
    secrets = dict(zip(purposes, found, strict=True))
    authorities = {one: _authority_in(secrets[one], naming, now) for one in AUTHORITIES}
    missing = [
        one for one in AUTHORITIES if not (authorities[one] and _is_owned(secrets[one], naming))
    ]
    for purpose, signer in LEAVES.items():
        if not _is_current(secrets[purpose], authorities[signer], naming, purpose, now):
            missing.append(purpose)
    return tuple(map(naming.secret, missing))


async def find_drift(kube: Kube, naming: Naming, name: str) -> Drift | None:
    """Returns the outside change to a Secret that `find_missing` named. A renewal, rotation or
    adoption has none. Raises KubeError."""
    ref, secret = ObjectRef("Secret", name), await kube.get("Secret", naming.namespace, name)
    if secret is None:
        return Drift(ref, "deleted")
    try:
        is_intact = name.endswith(AUTHORITIES) or is_readable(_leaf_in(secret)[1])
    except CertificateUnusable:
        is_intact = False
    return None if is_intact else Drift(ref, "edited")


def authority_created_at(secret: Manifest) -> datetime.datetime:
    """Returns when the CA of a leaf Secret was created. `operator_context` must accept it."""
    return issued_at(Credential(_file(secret, "ca.crt"), b""))


async def make_secret(kube: Kube, naming: Naming, name: str, now: datetime.datetime) -> None:
    """Creates or renews one of `secret_names` if needed. Raises SecretConflict or KubeError."""
    purpose = name.removeprefix(f"{naming.name}-")
    if purpose in AUTHORITIES:
        await _ensure_authority(kube, naming, purpose, now)
        return
    authority = await _ensure_authority(kube, naming, LEAVES[purpose], now)
    if _is_current(await _get(kube, naming, purpose), authority, naming, purpose, now):
        return
    leaf = make_leaf(authority.signer, name, naming.certificate_names(purpose), now)
    files = {
        "ca.crt": authority.trusted_pem,
        "tls.crt": leaf.certificate_pem,
        "tls.key": leaf.key_pem,
    }
    await kube.apply(_secret(naming, purpose, "kubernetes.io/tls", files))


def operator_context(secret: Manifest) -> ssl.SSLContext:
    """Builds the operator's TLS client context from its Secret. Raises CertificateUnusable."""
    authority_pem, leaf = _leaf_in(secret)
    return client_context(authority_pem, leaf)


async def read_authority(
    kube: Kube, naming: Naming, purpose: str, now: datetime.datetime
) -> Authority | None:
    """Returns the CA, or None if it is missing or expired. Raises SecretConflict or KubeError."""
    return _authority_in(await _get(kube, naming, purpose), naming, now)


async def read_certificate_set(
    kube: Kube, naming: Naming, purpose: str, now: datetime.datetime
) -> CertificateSet | None:
    """Returns None if any of the CA's Secrets needs writing. Raises SecretConflict or KubeError."""
    secret = await _get(kube, naming, purpose)
    authority = _authority_in(secret, naming, now)
    if secret is None or authority is None or not naming.owns(secret):
        return None
    certificate_set = None
    for one in (leaf for leaf, signer in LEAVES.items() if signer == purpose):
        found = await _get(kube, naming, one)
        if found is None or not _is_current(found, authority, naming, one, now):
            return None
        if one != OPERATOR_TLS:
            trusted_pem, leaf = _leaf_in(found)
            digest = hashlib.sha256(trusted_pem + leaf.certificate_pem).hexdigest()
            certificate_set = CertificateSet(authority, secret, digest, issued_at(leaf))
    return certificate_set


async def write_authority(kube: Kube, secret: Manifest, authority: Authority) -> None:
    """Writes the CA to the Secret, provided that the Secret is unchanged. Raises KubeError."""
    successor = authority.successor or Credential(b"", b"")
    files = {
        "ca.crt": authority.signer.certificate_pem,
        "ca.key": authority.signer.key_pem,
        "next.crt": successor.certificate_pem,
        "next.key": successor.key_pem,
        "previous.crt": authority.predecessor_pem,
        "order": authority.request.encode(),
    }
    metadata = secret["metadata"]
    change = {
        "metadata": ObjectVersion.of(secret).preconditions,
        "data": {name: base64.b64encode(text).decode() or None for name, text in files.items()},
    }
    await kube.merge("Secret", metadata["namespace"], metadata["name"], change)


def new_authority(naming: Naming, purpose: str, now: datetime.datetime) -> Credential:
    """Generates a self-signed CA for this cluster."""
    return make_authority(f"{naming.namespace}/{naming.name} {purpose}", now)


def supplied_authority(
    secret: Manifest | None, naming: Naming, purpose: str, now: datetime.datetime
) -> Credential:
    """Returns the CA in a user-supplied TLS Secret. Raises CertificateUnusable."""
    if secret is None:
        raise CertificateUnusable("it does not exist")
    names = naming.certificate_names(PEER_TLS if purpose == PEER_CA else ADMIN_TLS)
    return adopt_authority(
        Credential(_file(secret, "tls.crt"), _file(secret, "tls.key")), names, now
    )


async def _get(kube: Kube, naming: Naming, purpose: str) -> Manifest | None:
    return await kube.get("Secret", naming.namespace, naming.secret(purpose))


async def _ensure_authority(
    kube: Kube, naming: Naming, purpose: str, now: datetime.datetime
) -> Authority:
    found = await _load_authority(kube, naming, purpose, now)
    if found is not None:
        return found
    created = new_authority(naming, purpose, now)
    try:
        await kube.create(_authority_secret(naming, purpose, created))
    except KubeAlreadyExists:
        found = await _load_authority(kube, naming, purpose, now)
        if found is None:
            raise
        return found
    return Authority(created)


async def _load_authority(
    kube: Kube, naming: Naming, purpose: str, now: datetime.datetime
) -> Authority | None:
    """Returns the existing CA, adopting it if it has no owner and replacing it if it expired."""
    secret = await _get(kube, naming, purpose)
    if secret is None:
        return None
    found = _authority_in(secret, naming, now)
    if found is None:
        found = Authority(new_authority(naming, purpose, now))
        await write_authority(kube, secret, found)
    elif not naming.owns(secret):
        owned = _authority_secret(naming, purpose, found.signer)
        preconditions = ObjectVersion.of(secret).preconditions
        await kube.apply(owned | {"metadata": owned["metadata"] | preconditions})
    return found


def _authority_secret(naming: Naming, purpose: str, signer: Credential) -> Manifest:
    files = {"ca.crt": signer.certificate_pem, "ca.key": signer.key_pem}
    return _secret(naming, purpose, "Opaque", files)


def _secret(naming: Naming, purpose: str, kind: str, files: dict[str, bytes]) -> Manifest:
    metadata = naming.metadata(naming.secret(purpose), "certificates")
    data = {name: base64.b64encode(text).decode() for name, text in files.items()}
    return build_manifest("Secret", metadata, type=kind, data=data)


def _is_owned(secret: Manifest | None, naming: Naming) -> bool:
    return secret is not None and naming.owns(secret)


def _is_orphan(secret: Manifest) -> bool:
    """Returns whether the Secret has no controller and is not being deleted."""
    metadata = secret["metadata"]
    owners = metadata.get("ownerReferences", ())
    return "deletionTimestamp" not in metadata and not any(
        owner.get("controller") for owner in owners
    )


def _require_owned(secret: Manifest | None, naming: Naming) -> None:
    if secret is not None and not naming.owns(secret):
        raise SecretConflict(conflict_message("Secret", secret))


def _authority_in(
    secret: Manifest | None, naming: Naming, now: datetime.datetime
) -> Authority | None:
    """Parses a CA; None if missing or expired. Raises SecretConflict if foreign or unreadable."""
    if secret is None:
        return None
    try:
        found = Credential(_file(secret, "ca.crt"), _file(secret, "ca.key"))
        is_valid = is_authority_valid(found, now)
    except CertificateUnusable:
        is_valid = False
        found = None
    if not (is_valid and _is_orphan(secret)):
        _require_owned(secret, naming)
    if found is None or not (is_valid or is_readable(found)):
        raise SecretConflict(
            f"Secret {secret['metadata']['name']} does not contain a usable CA, and the cluster's "
            "certificates depend on it. Restore the Secret, or delete it so that the operator "
            "generates a new CA, which all pods load within minutes."
        )
    if not is_valid:
        return None
    files = {name: base64.b64decode(text) for name, text in secret["data"].items()}
    successor = Credential(files.get("next.crt", b""), files.get("next.key", b""))
    return Authority(
        found,
        successor=successor if is_authority_valid(successor, now) else None,
        predecessor_pem=files.get("previous.crt", b""),
        request=files.get("order", b"").decode(errors="replace"),
    )


def _is_current(
    secret: Manifest | None,
    authority: Authority | None,
    naming: Naming,
    purpose: str,
    now: datetime.datetime,
) -> bool:
    """Returns whether the leaf can stay. Raises SecretConflict if it has another owner."""
    _require_owned(secret, naming)
    if secret is None or authority is None:
        return False
    try:
        authority_pem, leaf = _leaf_in(secret)
    except CertificateUnusable:
        return False
    is_match = authority_pem == authority.trusted_pem
    return is_match and is_leaf_valid(leaf, authority_pem, naming.certificate_names(purpose), now)


def _leaf_in(secret: Manifest) -> tuple[bytes, Credential]:
    return _file(secret, "ca.crt"), Credential(_file(secret, "tls.crt"), _file(secret, "tls.key"))


def _file(secret: Manifest, name: str) -> bytes:
    try:
        return base64.b64decode(secret["data"][name], validate=True)
    except KeyError, TypeError, binascii.Error:
        raise CertificateUnusable(f"the Secret has no usable file {name}") from None
