"""The certificates with which a bar's machines authenticate each other (mutual TLS).

    <data>/tls/ca.pem        the bar's CA certificate, the same on all machines
    <data>/tls/ca-key.pem    the CA's key, which is enough to pose as any machine
    <data>/tls/peer.pem      this machine's certificate, renewed while it runs
    <data>/tls/peer-key.pem  this machine's key

Every machine holds the CA's key, so that any survivor can invite a new machine. A machine must
therefore be wiped before it is given away.
"""

import datetime
import ipaddress
import time
from pathlib import Path
from typing import Final, NamedTuple

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from bitebyte.home.atomic_files import PRIVATE, replace_durably
from bitebyte.home.folder import FolderError

BEGIN: Final = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
"""The start of every certificate's validity. Machines without a hardware clock boot in the past."""
CLOCK_MIN: Final = datetime.datetime(2026, 12, 1, tzinfo=datetime.UTC)
"""A clock that shows an earlier time has not been set, since that predates this program."""
AUTHORITY_END: Final = datetime.datetime(2100, 1, 1, tzinfo=datetime.UTC)
"""The CA effectively never expires, because it cannot be replaced while machines are offline."""
LIFETIME: Final = datetime.timedelta(days=398)
RENEWED_BEFORE: Final = LIFETIME / 2


class Authority(NamedTuple):
    """A CA's certificate and key, both in PEM format."""

    certificate: bytes
    key: bytes


class TlsFiles(NamedTuple):
    ca: Path
    certificate: Path
    key: Path


def ensure_certificates(folder: Path, name: str, now: datetime.datetime) -> TlsFiles:
    """Creates any missing files and renews the certificate for `name` if it expires within half a
    year. Raises OSError, or ValueError if a file cannot be parsed."""
    files = files_of(folder)
    if not files.ca.exists():
        write_authority(folder, draw_authority())
    if not files.key.exists():
        replace_durably(files.key, _pem(ec.generate_private_key(ec.SECP256R1())), mode=PRIVATE)
    if not _is_good(files, name, now):
        # Reuse the key, so that the certificate and key files match at all times.
        certificate = _sign(read_authority(folder), _read_key(files.key.read_bytes()), name, now)
        replace_durably(files.certificate, certificate)
    return files


def renew_certificates(folder: Path, name: str) -> TlsFiles:
    """Calls `ensure_certificates` with the present time. Raises FolderError."""
    now = datetime.datetime.fromtimestamp(time.time(), datetime.UTC)
    try:
        return ensure_certificates(folder, name, now)
    except (OSError, ValueError) as error:
        raise FolderError(f"the certificates in {folder}/tls: {error}") from error


def files_of(folder: Path) -> TlsFiles:
    tls = folder / "tls"
    return TlsFiles(tls / "ca.pem", tls / "peer.pem", tls / "peer-key.pem")


def write_authority(folder: Path, authority: Authority) -> None:
    """Saves the CA durably. Raises OSError."""
    files = files_of(folder)
    files.ca.parent.mkdir(mode=0o700, exist_ok=True)
    replace_durably(_authority_key(folder), authority.key, mode=PRIVATE)
    replace_durably(files.ca, authority.certificate)


def read_authority(folder: Path) -> Authority:
    """Loads the folder's CA. Raises OSError."""
    return Authority(files_of(folder).ca.read_bytes(), _authority_key(folder).read_bytes())


def recorded_local_name(authority_certificate: bytes) -> str | None:
    """Returns the `local_name` that the CA was generated with, if any."""
    try:
        extensions = x509.load_pem_x509_certificate(authority_certificate).extensions
        names = extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except ValueError, x509.ExtensionNotFound:
        return None
    return next(iter(names.get_values_for_type(x509.DNSName)), None)


def draw_authority(local_name: str | None = None) -> Authority:
    """Generates a new CA. A restored bar's `local_name` is recorded in the certificate, because
    every machine that joins the bar receives that."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject = _named("BiteByte at home")
    builder = (
        _begun(subject, subject, key.public_key(), AUTHORITY_END)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(_usage(is_authority=True), critical=True)
    )
    if local_name is not None:
        names = x509.SubjectAlternativeName([x509.DNSName(local_name)])
        builder = builder.add_extension(names, critical=False)
    certificate = builder.sign(key, hashes.SHA256())
    return Authority(certificate.public_bytes(serialization.Encoding.PEM), _pem(key))


def _authority_key(folder: Path) -> Path:
    return folder / "tls" / "ca-key.pem"


def _is_good(files: TlsFiles, name: str, now: datetime.datetime) -> bool:
    if not files.certificate.exists():
        return False
    certificate = x509.load_pem_x509_certificate(files.certificate.read_bytes())
    names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    try:
        certificate.verify_directly_issued_by(x509.load_pem_x509_certificate(files.ca.read_bytes()))
    except InvalidSignature:
        return False
    left = certificate.not_valid_after_utc - now
    return (
        certificate.public_key() == _read_key(files.key.read_bytes()).public_key()
        and name in names.get_values_for_type(x509.DNSName)
        and (RENEWED_BEFORE < left <= LIFETIME or now < CLOCK_MIN)
    )


def _sign(
    authority: Authority, key: ec.EllipticCurvePrivateKey, name: str, now: datetime.datetime
) -> bytes:
    issuer = x509.load_pem_x509_certificate(authority.certificate)
    names = [x509.DNSName(name), x509.IPAddress(ipaddress.IPv4Address("127.0.0.1"))]
    # With an unset clock, issue a long-lived certificate. It is replaced once the clock is set.
    end = AUTHORITY_END if now < CLOCK_MIN else now + LIFETIME
    certificate = (
        _begun(_named(name), issuer.subject, key.public_key(), end)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(_usage(is_authority=False), critical=True)
        .add_extension(x509.SubjectAlternativeName(names), critical=False)
        .sign(_read_key(authority.key), hashes.SHA256())
    )
    return certificate.public_bytes(serialization.Encoding.PEM)


def _begun(
    subject: x509.Name, issuer: x509.Name, key: ec.EllipticCurvePublicKey, end: datetime.datetime
) -> x509.CertificateBuilder:
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(BEGIN)
        .not_valid_after(end)
    )


def _usage(*, is_authority: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=not is_authority,
        key_cert_sign=is_authority,
        crl_sign=is_authority,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )


def _named(name: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])


def _read_key(pem: bytes) -> ec.EllipticCurvePrivateKey:
    key = serialization.load_pem_private_key(pem, password=None)
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise ValueError("unsupported key type")
    return key


def _pem(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    )
