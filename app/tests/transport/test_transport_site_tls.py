"""An unusable site key is reported by file name, and never causes a passphrase prompt."""

from pathlib import Path

import pytest
from cryptography.hazmat.primitives import serialization
from peer_certificates import Authority

from bitebyte.transport import SiteTls, TlsConfigError


def test_a_key_with_a_passphrase_is_refused(tmp_path: Path) -> None:
    """Otherwise OpenSSL would prompt for the passphrase, although a node has no terminal."""
    files = Authority(tmp_path).issue("bar.example")
    key = serialization.load_pem_private_key(files.key_file.read_bytes(), password=None)
    locked = serialization.BestAvailableEncryption(b"a secret")
    files.key_file.write_bytes(
        key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, locked)
    )
    with pytest.raises(TlsConfigError, match=str(files.key_file)):
        SiteTls(files.certificate_file, files.key_file).server_context()
