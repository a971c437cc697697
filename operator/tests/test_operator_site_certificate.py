"""The site certificate's chain and key type."""

import datetime

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from bitebyte_operator.certificates import Credential
from bitebyte_operator.site_certificate import certificate_problem

NOW = datetime.datetime(2026, 1, 10, tzinfo=datetime.UTC)
HOST = "bar.example.com"
CA_KEY, SITE_KEY = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))


def certificate(subject, issuer, key=CA_KEY, days_left=1):
    builder = x509.CertificateBuilder(
        issuer_name=x509.Name.from_rfc4514_string(f"CN={issuer}"),
        subject_name=x509.Name.from_rfc4514_string(f"CN={subject}"),
        public_key=key.public_key(),
        serial_number=1,
        not_valid_before=NOW - datetime.timedelta(days=9),
        not_valid_after=NOW + datetime.timedelta(days=days_left),
    ).add_extension(x509.SubjectAlternativeName([x509.DNSName(subject)]), critical=False)
    return builder.sign(CA_KEY, hashes.SHA256()).public_bytes(Encoding.PEM)


def problem(*chain, key=SITE_KEY):
    key_pem = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return certificate_problem(Credential(b"".join(chain), key_pem), HOST, NOW)


SITE, INTERMEDIATE = certificate(HOST, "ca", SITE_KEY), certificate("ca", "root")


def test_expired_issuer_is_reported_unless_clients_can_do_without_it():
    expired = certificate("ca", "root", days_left=-1)
    assert "intermediate certificate expired on 2026-01-09" in problem(SITE, expired)
    assert problem(SITE, expired, INTERMEDIATE) == ""
    assert problem(SITE, INTERMEDIATE, certificate("root", "old-root", days_left=-1)) == ""
    assert problem(SITE, certificate("ca", "ca", days_left=-1)) == ""


def test_chain_in_the_wrong_order_is_not_blamed_on_the_key():
    assert "must come first" in problem(INTERMEDIATE, SITE)


@pytest.mark.parametrize(
    ("generate", "is_supported"),
    [
        (lambda: rsa.generate_private_key(65537, 2048), True),
        (lambda: ec.generate_private_key(ec.SECP384R1()), True),
        (lambda: ec.generate_private_key(ec.SECP256K1()), False),
        (ed25519.Ed25519PrivateKey.generate, False),
    ],
    ids=["rsa", "p-384", "secp256k1", "ed25519"],
)
def test_key_type_must_work_in_browsers(generate, is_supported):
    key = generate()
    found = problem(certificate(HOST, "ca", key), key=key)
    assert (found == "") if is_supported else ("RSA, P-256 or P-384" in found)
