"""A running node reloads renewed certificates and uses them for new connections."""

import ssl
from pathlib import Path

import pytest
from cryptography import x509
from peer_certificates import Authority
from structlog.testing import capture_logs

from bitebyte.transport import PeerTls, ReloadingTls


def serials(server: ssl.SSLContext, client: ssl.SSLContext, name: str) -> tuple[int, int]:
    """Performs an in-memory handshake, and returns the serial numbers of the server's and the
    client's certificates. Raises ssl.SSLError if either side rejects the other."""
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    dialling = client.wrap_bio(down, up, server_hostname=name)
    accepting = server.wrap_bio(up, down, server_side=True)
    for side in (dialling, accepting, dialling, accepting):
        try:
            side.do_handshake()
        except ssl.SSLWantReadError:
            continue
    return serial_shown_to(dialling), serial_shown_to(accepting)


def serial_shown_to(side: ssl.SSLObject) -> int:
    shown = side.getpeercert(binary_form=True)
    assert shown is not None
    return x509.load_der_x509_certificate(shown).serial_number


def serial_in(files: PeerTls) -> int:
    return x509.load_pem_x509_certificate(files.certificate_file.read_bytes()).serial_number


def test_new_connections_use_the_renewed_certificate(tmp_path: Path) -> None:
    authority = Authority(tmp_path)
    files, peer = authority.issue("node-1"), authority.issue("node-2")
    tls = ReloadingTls(files)
    for _ in range(3):
        own = serial_in(files)
        assert serials(tls.server_context, peer.client_context(), "node-1")[0] == own
        assert serials(peer.server_context(), tls.client_context, "node-2")[1] == own

        authority.issue("node-1")
        with capture_logs() as lines:
            tls.look()
            tls.look()
        assert [line["event"] for line in lines] == ["certificate.renewed"]


def test_old_certificate_is_kept_until_the_new_one_matches_its_key(tmp_path: Path) -> None:
    authority = Authority(tmp_path)
    files, peer = authority.issue("node-1"), authority.issue("node-2")
    tls = ReloadingTls(files)
    first, first_key = serial_in(files), files.key_file.read_bytes()
    authority.issue("node-1")
    second, second_key = serial_in(files), files.key_file.read_bytes()

    files.key_file.write_bytes(first_key)
    with capture_logs() as lines:
        tls.look()
    assert [line["event"] for line in lines] == ["certificate.unusable"]
    assert serials(tls.server_context, peer.client_context(), "node-1")[0] == first
    assert serials(peer.server_context(), tls.client_context, "node-2")[1] == first

    files.key_file.write_bytes(second_key)
    tls.look()
    assert serials(tls.server_context, peer.client_context(), "node-1")[0] == second


def test_old_certificate_is_kept_if_its_file_is_deleted(tmp_path: Path) -> None:
    authority = Authority(tmp_path)
    files, peer = authority.issue("node-1"), authority.issue("node-2")
    tls = ReloadingTls(files)
    first = serial_in(files)
    files.certificate_file.unlink()
    with capture_logs() as lines:
        tls.look()
    assert [line["event"] for line in lines] == ["certificate.unusable"]
    assert serials(tls.server_context, peer.client_context(), "node-1")[0] == first


def test_reloaded_ca_replaces_the_old_ca(tmp_path: Path) -> None:
    old, new = Authority(tmp_path / "old"), Authority(tmp_path / "new")
    files, coming = old.issue("node-1"), new.issue("node-1")
    old_peer, new_peer = old.issue("node-2"), new.issue("node-2")
    tls = ReloadingTls(files)
    for name in ("ca_file", "certificate_file", "key_file"):
        getattr(files, name).write_bytes(getattr(coming, name).read_bytes())
    # This client trusts the new CA, but presents a certificate from the old one.
    old_client = old_peer.client_context()
    old_client.load_verify_locations(new_peer.ca_file)
    tls.look()

    assert serials(tls.server_context, new_peer.client_context(), "node-1")[0] == serial_in(coming)
    with pytest.raises(ssl.SSLError, match="certificate verify failed"):
        serials(tls.server_context, old_client, "node-1")
