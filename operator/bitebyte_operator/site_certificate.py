"""Checks the certificate that a cluster's Ingress presents to guests."""

import datetime
import textwrap
from typing import Final

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa

from bitebyte_operator.certificates import CLOCK_SKEW, Credential, dns_names_of

NAMES_TEXT_MAX: Final = 300
BROWSER_CURVES: Final = frozenset({"secp256r1", "secp384r1", "secp521r1"})


def certificate_problem(given: Credential, host: str, now: datetime.datetime) -> str:
    """Returns why a server could not load these files or a browser would reject them, or "".
    Trust is not checked, because guests' devices may trust a private CA."""
    try:
        chain = x509.load_pem_x509_certificates(given.certificate_pem)
        public_keys = [one.public_key() for one in chain]
        # Clients use their own roots, and often have another path above the first intermediate.
        issuers = [one for one in chain if chain[0].issuer == one.subject != one.issuer]
    except (ValueError, TypeError, UnsupportedAlgorithm, x509.InvalidVersion):
        return "tls.crt is not a PEM certificate"
    try:
        # The key never signs here, and validating it would block the event loop.
        key = serialization.load_pem_private_key(
            given.key_pem, password=None, unsafe_skip_rsa_key_validation=True
        )
    except (ValueError, TypeError, UnsupportedAlgorithm):
        return "tls.key is not an unencrypted PEM key"
    if key.public_key() not in public_keys:
        return "tls.key does not match tls.crt"
    if key.public_key() != public_keys[0]:
        return "the site's own certificate must come first in tls.crt"
    has_browser_curve = (
        isinstance(key, ec.EllipticCurvePrivateKey) and key.curve.name in BROWSER_CURVES
    )
    if not (has_browser_curve or isinstance(key, rsa.RSAPrivateKey)):
        return "browsers do not support its key type (use RSA, P-256 or P-384)"
    issuer_problems = (_validity_problem(one, "intermediate certificate", now) for one in issuers)
    return (
        _host_problem(chain[0], host)
        or _validity_problem(chain[0], "certificate", now)
        or min(issuer_problems, key=len, default="")  # One valid copy is enough.
    )


def _host_problem(certificate: x509.Certificate, host: str) -> str:
    try:
        names = {name.lower() for name in dns_names_of(certificate)}
    except (ValueError, x509.DuplicateExtension, x509.UnsupportedGeneralNameType):
        return "the certificate's extensions are unreadable"
    # As in RFC 9525, a wildcard stands for one label, and the common name is ignored.
    if names & {host, f"*.{host.partition('.')[2]}"}:
        return ""
    if not names:
        return f"the certificate has no DNS name in its subjectAltName, which must include {host}"
    listed = textwrap.shorten(", ".join(sorted(names)), NAMES_TEXT_MAX)
    return f"the certificate is for {listed}, not for {host}"


def _validity_problem(certificate: x509.Certificate, label: str, now: datetime.datetime) -> str:
    start, end = certificate.not_valid_before_utc, certificate.not_valid_after_utc
    if now > end:
        return f"the {label} expired on {end:%Y-%m-%d at %H:%M} UTC"
    if now + CLOCK_SKEW < start:
        return f"the {label} is not valid until {start:%Y-%m-%d at %H:%M} UTC"
    return ""
