"""Creates and validates a BarCluster's CAs and leaf certificates. Keys never appear in messages.

Each BarCluster has one CA for peer connections and another for the admin API and its client, the
operator, so that neither role can impersonate the other.
"""

import contextlib
import datetime
import ssl
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import msgspec
from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

AUTHORITY_VALID_FOR: Final = datetime.timedelta(days=3650)
LEAF_VALID_FOR: Final = datetime.timedelta(days=365)
RENEW_BEFORE: Final = datetime.timedelta(days=60)
"""A leaf is renewed this long before it expires. Pods load it within minutes, without a restart."""
CLOCK_SKEW: Final = datetime.timedelta(minutes=10)
"""Certificates are backdated by this much, because other machines' clocks may be behind."""

_Key = ec.EllipticCurvePrivateKey | rsa.RSAPrivateKey


class CertificateUnusable(Exception):
    """A stored certificate or key is unreadable or invalid."""


class Credential(msgspec.Struct, frozen=True):
    """A certificate and its private key, in PEM format."""

    certificate_pem: bytes
    key_pem: bytes

    def __repr__(self) -> str:
        return "Credential(..)"


class Authority(msgspec.Struct, frozen=True):
    """A signing CA and, during a rotation, the next or previous CA, which is also trusted."""

    signer: Credential
    successor: Credential | None = None
    predecessor_pem: bytes = b""
    request: str = ""
    """The annotation value of the latest rotation request that was started."""

    @property
    def trusted_pem(self) -> bytes:
        """The trust bundle for the leaves' `ca.crt`."""
        successor = self.successor.certificate_pem if self.successor else b""
        return b"\n".join(
            filter(None, (self.signer.certificate_pem, successor, self.predecessor_pem))
        )

    @property
    def is_rotating(self) -> bool:
        return self.successor is not None or bool(self.predecessor_pem)


def make_authority(name: str, now: datetime.datetime) -> Credential:
    """Creates a self-signed CA that can sign only leaf certificates."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject = _common_name(name)
    certificate = (
        _certificate_builder(subject, subject, key.public_key(), now, AUTHORITY_VALID_FOR)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(_usage(signs_certificates=True), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .sign(key, hashes.SHA256())
    )
    return _credential(certificate, key)


def make_leaf(
    authority: Credential,
    name: str,
    dns_names: Sequence[str],
    now: datetime.datetime,
) -> Credential:
    """Issues a certificate for these DNS names. One without names is for a client only. Every one
    is a client's, because the CLI inside a pod uses the pod's. Raises CertificateUnusable."""
    issuer, issuer_key = _read(authority)
    key = ec.generate_private_key(ec.SECP256R1())
    usages = [ExtendedKeyUsageOID.SERVER_AUTH] if dns_names else []
    usages.append(ExtendedKeyUsageOID.CLIENT_AUTH)
    builder = (
        _certificate_builder(
            _common_name(name), issuer.subject, key.public_key(), now, LEAF_VALID_FOR
        )
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(_usage(signs_certificates=False), critical=True)
        .add_extension(x509.ExtendedKeyUsage(usages), critical=False)
        .add_extension(_key_identifier(issuer, issuer_key), critical=False)
    )
    if dns_names:
        names = [x509.DNSName(one) for one in dns_names]
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    return _credential(builder.sign(issuer_key, hashes.SHA256()), key)


def is_leaf_valid(
    leaf: Credential, authority_pem: bytes, dns_names: Sequence[str], now: datetime.datetime
) -> bool:
    """Checks that the leaf is signed by this CA, covers these names and is not due for renewal."""
    try:
        certificate, _ = _read(leaf)
        issuer = x509.load_pem_x509_certificate(authority_pem)
        certificate.verify_directly_issued_by(issuer)
    except CertificateUnusable, InvalidSignature, ValueError, TypeError:
        return False
    return set(dns_names) <= dns_names_of(certificate) and (
        now + RENEW_BEFORE < certificate.not_valid_after_utc
    )


def is_authority_valid(authority: Credential, now: datetime.datetime) -> bool:
    """Checks that the CA is readable and has not expired."""
    try:
        certificate, _ = _read(authority)
    except CertificateUnusable:
        return False
    return now < certificate.not_valid_after_utc


def is_readable(credential: Credential) -> bool:
    """Checks that the certificate and key can be parsed and match, ignoring expiry."""
    try:
        _read(credential)
    except CertificateUnusable:
        return False
    return True


def is_authority_expiring(authority: Credential, now: datetime.datetime) -> bool:
    """Returns whether the CA is in the last tenth of its lifetime, which is a year for our own CAs.
    cert-manager renews earlier, with a third left."""
    certificate = x509.load_pem_x509_certificate(authority.certificate_pem)
    begin, end = certificate.not_valid_before_utc, certificate.not_valid_after_utc
    return now >= end - (end - begin) / 10


def issued_at(leaf: Credential) -> datetime.datetime:
    """Returns the time at which `make_leaf` issued the certificate."""
    return x509.load_pem_x509_certificate(leaf.certificate_pem).not_valid_before_utc + CLOCK_SKEW


def adopt_authority(
    given: Credential, dns_names: Sequence[str], now: datetime.datetime
) -> Credential:
    """Returns a user-supplied CA without its chain. Raises CertificateUnusable if it is about to
    expire, or if a trial handshake between two members with these names fails."""
    adopted = _credential(*_read(given))
    if is_authority_expiring(adopted, now):
        raise CertificateUnusable("it has expired or has less than 10% of its lifetime left")
    server_name = next(name for name in dns_names if "*" not in name)
    leaf = make_leaf(adopted, "trial", dns_names, now)
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = client_context(adopted.certificate_pem, leaf).wrap_bio(
        to_client, to_server, server_hostname=server_name
    )
    serving = _context(ssl.PROTOCOL_TLS_SERVER, adopted.certificate_pem, leaf)
    try:
        for side in (client, serving.wrap_bio(to_server, to_client, server_side=True)) * 3:
            with contextlib.suppress(ssl.SSLWantReadError):
                side.do_handshake()
    except ssl.SSLError as error:
        why = getattr(error, "verify_message", error.reason)
        raise CertificateUnusable(f"certificates that it signs fail verification ({why})") from None
    return adopted


def client_context(authority_pem: bytes, leaf: Credential) -> ssl.SSLContext:
    """Builds a TLS 1.3 client context that verifies host names. Raises CertificateUnusable."""
    return _context(ssl.PROTOCOL_TLS_CLIENT, authority_pem, leaf)


def _context(protocol: int, authority_pem: bytes, leaf: Credential) -> ssl.SSLContext:
    """Builds a TLS context. Python loads keys only from files, so the key is briefly written to a
    private temporary file, in /dev/shm where that exists."""
    context = ssl.SSLContext(protocol)
    context.verify_mode = ssl.CERT_REQUIRED
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # A user's CA may be an intermediate.
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    folder = "/dev/shm" if Path("/dev/shm").is_dir() else None
    try:
        context.load_verify_locations(cadata=authority_pem.decode("ascii"))
        with tempfile.NamedTemporaryFile(dir=folder) as file:
            file.write(leaf.certificate_pem + leaf.key_pem)
            file.flush()
            context.load_cert_chain(file.name)
    except (OSError, ssl.SSLError, ValueError) as error:
        raise CertificateUnusable(f"the operator's own certificate: {error}") from error
    return context


def _certificate_builder(
    subject: x509.Name,
    issuer: x509.Name,
    key: ec.EllipticCurvePublicKey,
    now: datetime.datetime,
    valid_for: datetime.timedelta,
) -> x509.CertificateBuilder:
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - CLOCK_SKEW)
        .not_valid_after(now + valid_for)
    )


def _key_identifier(issuer: x509.Certificate, key: _Key) -> x509.AuthorityKeyIdentifier:
    """Copies the issuer's key identifier, as there are several ways to compute one (RFC 7093)."""
    try:
        own = issuer.extensions.get_extension_for_class(x509.SubjectKeyIdentifier)
    except x509.ExtensionNotFound:
        return x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key())
    return x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(own.value)


def _common_name(name: str) -> x509.Name:
    # A common name is limited to 64 characters.
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name[:64])])


def _usage(*, signs_certificates: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=not signs_certificates,
        key_cert_sign=signs_certificates,
        crl_sign=signs_certificates,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )


def _credential(certificate: x509.Certificate, key: _Key) -> Credential:
    return Credential(
        certificate_pem=certificate.public_bytes(serialization.Encoding.PEM),
        key_pem=key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        ),
    )


def _read(credential: Credential) -> tuple[x509.Certificate, _Key]:
    try:
        certificate = x509.load_pem_x509_certificate(credential.certificate_pem)
        key = serialization.load_pem_private_key(credential.key_pem, password=None)
    except ValueError, TypeError, UnsupportedAlgorithm:
        raise CertificateUnusable("a stored certificate or key is not PEM") from None
    if not isinstance(key, _Key):
        raise CertificateUnusable("a stored key is neither ECDSA nor RSA")
    if key.public_key() != certificate.public_key():
        raise CertificateUnusable("a stored key does not match its certificate")
    return certificate, key


def dns_names_of(certificate: x509.Certificate) -> set[str]:
    try:
        extension = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName)
    except x509.ExtensionNotFound:
        return set()
    return set(extension.value.get_values_for_type(x509.DNSName))
