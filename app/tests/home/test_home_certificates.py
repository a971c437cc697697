"""A bar's machines share a CA, and renew their peer certificates before they expire."""

import datetime
import ssl
from pathlib import Path

import pytest

from bitebyte.home.certificates import (
    BEGIN,
    LIFETIME,
    TlsFiles,
    ensure_certificates,
    read_authority,
    write_authority,
)
from bitebyte.transport import PeerTls
from bitebyte.transport.tls import certificate_names, expiry_of

NOW = datetime.datetime(2026, 12, 24, tzinfo=datetime.UTC)
DAY = datetime.timedelta(days=1)


def handshake(server: TlsFiles, client: TlsFiles, name: str) -> frozenset[str]:
    """Runs a mutual TLS handshake and returns the client's verified names. Raises ssl.SSLError."""
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    accepting = PeerTls(*server).server_context().wrap_bio(to_server, to_client, server_side=True)
    dialling = (
        PeerTls(*client).client_context().wrap_bio(to_client, to_server, server_hostname=name)
    )
    for side in (dialling, accepting, dialling, accepting):
        try:
            side.do_handshake()
        except ssl.SSLWantReadError:
            continue
    return certificate_names(accepting)


def test_handshake_requires_the_same_ca_and_the_right_name(tmp_path: Path) -> None:
    for name in ("counter", "kitchen", "stranger"):
        (tmp_path / name).mkdir()
    counter = ensure_certificates(tmp_path / "counter", "counter", NOW)
    write_authority(tmp_path / "kitchen", read_authority(tmp_path / "counter"))
    kitchen = ensure_certificates(tmp_path / "kitchen", "kitchen", NOW)
    assert handshake(counter, kitchen, "counter") == {"kitchen"}
    with pytest.raises(ssl.SSLCertVerificationError, match="not valid for 'attic'"):
        handshake(counter, kitchen, "attic")
    stranger = ensure_certificates(tmp_path / "stranger", "counter", NOW)
    with pytest.raises(ssl.SSLCertVerificationError):
        handshake(stranger, kitchen, "counter")


def test_private_keys_are_readable_only_by_their_owner(tmp_path: Path) -> None:
    ensure_certificates(tmp_path, "counter", NOW)
    modes = {file.name: file.stat().st_mode & 0o777 for file in (tmp_path / "tls").glob("*key*")}
    assert modes == {"ca-key.pem": 0o600, "peer-key.pem": 0o600}


def test_certificate_is_renewed_at_half_its_lifetime_and_keeps_its_key(tmp_path: Path) -> None:
    files = ensure_certificates(tmp_path, "counter", NOW)
    first, key = files.certificate.read_bytes(), files.key.read_bytes()
    ensure_certificates(tmp_path, "counter", NOW + LIFETIME / 2 - DAY)
    assert files.certificate.read_bytes() == first
    later = NOW + LIFETIME / 2 + DAY
    ensure_certificates(tmp_path, "counter", later)
    assert expiry_of(files.certificate) == (later + LIFETIME).timestamp()
    assert files.key.read_bytes() == key


def test_certificate_is_reissued_when_the_machines_name_or_ca_changes(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    files = ensure_certificates(tmp_path, "counter", NOW)
    ensure_certificates(tmp_path, "kitchen", NOW)
    assert handshake(files, files, "kitchen") == {"kitchen"}
    ensure_certificates(tmp_path / "other", "other", NOW)
    write_authority(tmp_path, read_authority(tmp_path / "other"))
    ensure_certificates(tmp_path, "kitchen", NOW)
    assert handshake(files, files, "kitchen") == {"kitchen"}


def test_certificate_issued_with_an_unset_clock_works_and_is_renewed_later(tmp_path: Path) -> None:
    files = ensure_certificates(tmp_path, "counter", BEGIN + DAY)
    assert handshake(files, files, "counter") == {"counter"}
    first = files.certificate.read_bytes()
    ensure_certificates(tmp_path, "counter", BEGIN + 2 * DAY)
    assert files.certificate.read_bytes() == first
    ensure_certificates(tmp_path, "counter", NOW)
    assert expiry_of(files.certificate) == (NOW + LIFETIME).timestamp()
