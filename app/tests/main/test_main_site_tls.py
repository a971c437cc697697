"""The site serves HTTPS with the owner's certificate, and redirects plain HTTP."""

import asyncio
import contextlib
import socket
import ssl
from collections.abc import AsyncGenerator
from dataclasses import dataclass
from pathlib import Path

import httpx
import pytest
from node_processes import CLUSTER_ID, ServedNode, joining, serving
from peer_certificates import Authority
from test_main_metrics import samples

from bitebyte.main import acceptor
from bitebyte.transport.tls import expiry_of
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S

HOST = "localhost"
ANN = {
    "email": "ann@example.org",
    "password": "a night to remember",
    "display_name": "Ann",
    "role": "customer",
}


@dataclass
class SecureSite:
    """A single node that serves HTTPS, and a client that trusts its CA."""

    node: ServedNode
    authority: Authority
    browser: httpx.AsyncClient
    metrics_port: int

    @property
    def port(self) -> int:
        return self.node.config.http_listen.port

    def trusting(self, version: ssl.TLSVersion | None = None) -> ssl.SSLContext:
        """Returns a browser-like TLS context. `version` sets its highest TLS version."""
        context = ssl.create_default_context(cafile=self.authority.folder / "ca.crt")
        if version is not None:
            context.minimum_version = ssl.TLSVersion.MINIMUM_SUPPORTED
            context.maximum_version = version
            context.set_ciphers("DEFAULT:@SECLEVEL=0")
        return context

    async def shown(self, context: ssl.SSLContext) -> bytes | None:
        """Connects and returns the certificate that the server presents."""
        _, writer = await asyncio.open_connection(HOST, self.port, ssl=context)
        found = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
        writer.close()
        await writer.wait_closed()
        return found


@pytest.fixture
def anyio_backend() -> tuple[str, dict[str, bool]]:
    """Uses uvloop as a real node does, because the listener relies on the loop's socket readers."""
    return "asyncio", {"use_uvloop": True}


@pytest.fixture
async def site(postgres_dsn: str, tmp_path: Path) -> AsyncGenerator[SecureSite]:
    authority = Authority(tmp_path / "authority")
    files = authority.issue(HOST)
    (metrics_port,) = free_ports(1)
    options = joining(
        tmp_path,
        "node-1",
        postgres_dsn,
        site_certificate_file=files.certificate_file,
        site_key_file=files.key_file,
        metrics_listen=f"127.0.0.1:{metrics_port}",
    )
    async with serving(certificates_every_s=0.05, **options) as node:
        trusting = ssl.create_default_context(cafile=authority.folder / "ca.crt")
        url = f"https://{HOST}:{node.config.http_listen.port}"
        async with httpx.AsyncClient(base_url=url, verify=trusting) as browser:
            own_id = (await node.identity())["id"]
            assert (await node.order(CLUSTER_ID, own_id)).status_code == 200
            async with asyncio.timeout(DEADLINE_S):
                while not await is_ready(browser):
                    await asyncio.sleep(0.01)
            yield SecureSite(node, authority, browser, metrics_port)


async def is_ready(browser: httpx.AsyncClient) -> bool:
    with contextlib.suppress(httpx.TransportError):
        return (await browser.get("/readyz")).status_code == 200
    return False


async def test_https_session_uses_a_secure_host_cookie_and_hsts(site: SecureSite) -> None:
    assert (await site.browser.post("/api/v1/accounts", json=ANN)).status_code == 201
    signing_in = {key: ANN[key] for key in ("email", "password")}
    answer = await site.browser.post("/api/v1/session", json=signing_in)
    assert answer.status_code == 201, answer.text
    [session] = [one for one in answer.headers.get_list("set-cookie") if "_session=" in one]
    assert session.startswith("__Host-")
    assert "; Secure" in session
    assert "strict-transport-security" in answer.headers
    assert (await site.browser.get("/api/v1/me")).status_code == 200


async def test_plain_http_request_is_redirected_to_https(site: SecureSite) -> None:
    plain = site.node.http
    for path in ("/bars/night-owl?table=4", "/livez"):
        answer = await plain.get(path, headers={"Host": f"bar.home:{site.port}"})
        assert answer.status_code == 307
        assert answer.headers["location"] == f"https://bar.home:{site.port}{path}"
    assert (await plain.get("/livez")).status_code == 200, "loopback may use HTTP"


async def test_renewed_certificate_is_served_and_connections_stay_open(site: SecureSite) -> None:
    first = await site.shown(site.trusting())
    reader, writer = await asyncio.open_connection(HOST, site.port, ssl=site.trusting())
    writer.write(b"GET /livez HTTP/1.1\r\nHost: bar\r\n\r\n")
    assert (await reader.readline()).startswith(b"HTTP/1.1 200")
    files = site.authority.issue(HOST)
    async with asyncio.timeout(DEADLINE_S):
        while await site.shown(site.trusting()) == first:
            await asyncio.sleep(0.01)
    writer.write(b"GET /livez HTTP/1.1\r\nHost: bar\r\nConnection: close\r\n\r\n")
    assert b"HTTP/1.1 200" in await reader.read()
    writer.close()
    told = [one.value for one in await samples(site.metrics_port) if one.labels == {"name": "site"}]
    assert told == [expiry_of(files.certificate_file)]


@pytest.mark.filterwarnings("ignore:ssl.TLSVersion:DeprecationWarning")
async def test_site_accepts_tls_1_2_and_rejects_tls_1_1(site: SecureSite) -> None:
    assert await site.shown(site.trusting(ssl.TLSVersion.TLSv1_2))
    with pytest.raises((ssl.SSLError, ConnectionError)):
        await site.shown(site.trusting(ssl.TLSVersion.TLSv1_1))


async def test_tls_1_2_accepts_only_aead_ciphers(site: SecureSite) -> None:
    context = site.trusting(ssl.TLSVersion.TLSv1_2)
    context.set_ciphers("ALL:!AESGCM:!CHACHA20")
    with pytest.raises((ssl.SSLError, ConnectionError)):
        await site.shown(context)


async def test_idle_connections_do_not_block_new_clients(
    site: SecureSite, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(acceptor, "GREETED_MAX", 2)
    silent = [await asyncio.open_connection(HOST, site.port) for _ in range(3)]
    assert await silent[0][0].read() == b"", "the oldest connection must be closed"
    assert await site.shown(site.trusting())
    for _, writer in silent:
        writer.close()


async def test_client_that_connects_just_before_shutdown_is_served(site: SecureSite) -> None:
    """The TLS handshake and the request both happen after the shutdown has started."""
    context = site.trusting()
    raw = socket.socket()
    raw.setblocking(False)
    await asyncio.get_running_loop().sock_connect(raw, ("127.0.0.1", site.port))
    site.node.stop.set()
    reader, writer = await asyncio.open_connection(sock=raw, ssl=context, server_hostname=HOST)
    writer.write(b"GET /livez HTTP/1.1\r\nHost: bar\r\n\r\n")
    assert (await reader.readline()).startswith(b"HTTP/1.1 200")
    writer.close()
