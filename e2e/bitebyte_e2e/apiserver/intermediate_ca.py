"""An intermediate CA signed by a company root, in a Secret as cert-manager writes it."""

import base64
import os
import time
from datetime import UTC, datetime, timedelta
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat


def intermediate_ca_secret(
    name: str, namespace: str, *, is_ca: bool = True, is_rsa: bool = False
) -> dict[str, Any]:
    """Returns the CA's Secret. Unlike the operator's own CA, it has a certificate chain and a
    random key identifier."""
    root_key, key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    if is_rsa:
        key = rsa.generate_private_key(65537, 2048)
    now = datetime.fromtimestamp(time.time(), UTC)

    def signed(subject: str, own: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey) -> bytes:
        return (
            x509.CertificateBuilder()
            .subject_name(x509.Name.from_rfc4514_string(f"CN={subject}"))
            .issuer_name(x509.Name.from_rfc4514_string("CN=root"))
            .public_key(own.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_before(now - timedelta(minutes=1))
            .not_valid_after(now + timedelta(days=365))
            .add_extension(x509.BasicConstraints(ca=is_ca, path_length=None), critical=True)
            .add_extension(x509.SubjectKeyIdentifier(os.urandom(20)), critical=False)
            .sign(root_key, hashes.SHA256())
            .public_bytes(Encoding.PEM)
        )

    root = signed("root", root_key)
    key_pem = key.private_bytes(Encoding.PEM, PrivateFormat.TraditionalOpenSSL, NoEncryption())
    files = {"ca.crt": root, "tls.crt": signed(name, key) + root, "tls.key": key_pem}
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": name, "namespace": namespace},
        "type": "kubernetes.io/tls",
        "data": {file: base64.b64encode(text).decode() for file, text in files.items()},
    }
