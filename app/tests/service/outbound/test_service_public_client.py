"""Tests that outbound requests go to the checked address and verify the TLS host name."""

import socket
import ssl
from pathlib import Path
from typing import Any

import pytest
from peer_certificates import Authority
from webhook_receiver import receiving

from bitebyte.service.kernel.tokens import new_token
from bitebyte.service.notifications.webhook_signature import make_secret, signed_headers
from bitebyte.service.outbound import public_client
from bitebyte.service.outbound.public_client import AddressForbidden, PublicClient

NAME = "receiver.example"


def resolve_here(host: str, port: int, **_: Any) -> list[Any]:
    """A fake `getaddrinfo` that resolves every name to loopback."""
    return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", ("127.0.0.1", port))]


@pytest.fixture
def authority(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Authority:
    """Returns a CA that the client trusts. The address check is disabled, because the receiver
    runs on loopback."""
    authority = Authority(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca.crt"))
    monkeypatch.setattr(public_client.socket, "getaddrinfo", resolve_here)
    monkeypatch.setattr(public_client, "refuse_address", lambda *_, **__: None)
    return authority


@pytest.mark.parametrize(("holder", "outcome"), [(NAME, "accepted"), ("a.test", "unreachable")])
async def test_request_is_sent_only_if_the_certificate_matches_the_host_name(
    authority: Authority, holder: str, outcome: str
) -> None:
    files = authority.issue(holder)
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(files.certificate_file, files.key_file)
    client = PublicClient()
    async with receiving(context) as receiver:
        port = receiver.url.split(":")[2].split("/")[0]
        url, secret = f"https://{NAME}:{port}/hook", make_secret(new_token())
        headers = signed_headers(secret, "evt_1", b"{}", at_s=1_700_000_000)
        answer = await client.post(url, b"{}", headers)
        assert answer.outcome == outcome, answer.detail
        assert ("certificate verify failed" in answer.detail) == (outcome == "unreachable")
        assert len(receiver.received) == (outcome == "accepted")
        if receiver.received:
            assert receiver.received[0][0]["host"] == f"{NAME}:{port}"
            assert receiver.is_signed(0, secret)
    await client.close()


async def test_name_that_also_resolves_to_a_private_address_is_refused(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The check runs before every attempt, because DNS may have changed since the URL was added."""
    found = [*resolve_here("", 443), *resolve_here("", 443)]
    found[0] = (*found[0][:4], ("8.8.8.8", 443))
    monkeypatch.setattr(public_client.socket, "getaddrinfo", lambda *_, **__: found)
    client = PublicClient()
    answer = await client.post(f"https://{NAME}/", b"", {})
    assert answer.outcome == "forbidden_address"
    assert "not an address of the public Internet" in answer.detail
    assert "127.0.0.1" not in answer.detail, "the resolved address must not leak"
    await client.close()


@pytest.mark.parametrize(
    ("error", "outcome", "words"),
    [
        (socket.EAI_NONAME, "forbidden_address", "does not exist"),
        (socket.EAI_AGAIN, "unreachable", "cannot be resolved"),
    ],
    ids=["no such name", "no DNS server answers"],
)
async def test_dns_outage_is_unreachable_and_an_unknown_name_is_forbidden(
    error: int, outcome: str, words: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: Any, **__: Any) -> Any:
        raise socket.gaierror(error, "as the system says it")

    monkeypatch.setattr(public_client.socket, "getaddrinfo", fail)
    client = PublicClient()
    answer = await client.post(f"https://{NAME}/", b"", {})
    assert answer.outcome == outcome
    with pytest.raises(AddressForbidden, match=words):
        await client.check(f"https://{NAME}/")
    await client.close()


async def test_cookies_from_a_receiver_are_not_stored() -> None:
    """A cookie jar would mix the cookies of different bars' receivers and grow without limit."""
    client = PublicClient(allows_loopback=True)
    async with receiving() as receiver:
        receiver.more_headers = "Set-Cookie: bar=first; Path=/\r\n"
        for _ in range(2):
            answer = await client.post(receiver.url, b"{}", {})
            assert answer.outcome == "accepted"
    assert "cookie" not in receiver.received[1][0]
    await client.close()
