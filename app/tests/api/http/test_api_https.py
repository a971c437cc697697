"""Tests serving over HTTPS, certificate renewal and the redirect from plain HTTP."""

import asyncio
import ssl
from collections.abc import AsyncGenerator
from dataclasses import dataclass
from pathlib import Path

import httpx
import pytest
from api_scene import BarScene, Http, order
from peer_certificates import Authority
from stream_steps import watch

from bitebyte.config import Address
from bitebyte.main import OpenMember, listeners
from bitebyte.transport import ReloadingTls, SiteTls


@dataclass
class HttpsServer:
    """The member's HTTPS listener and its certificate authority."""

    authority: Authority
    tls: ReloadingTls
    host: str

    def device(self, scheme: str = "https") -> httpx.AsyncClient:
        """Returns a client that trusts the certificate authority."""
        trusting = ssl.create_default_context(cafile=self.authority.folder / "ca.crt")
        return httpx.AsyncClient(base_url=f"{scheme}://{self.host}", verify=trusting)


def issue(authority: Authority) -> SiteTls:
    files = authority.issue("localhost")
    return SiteTls(files.certificate_file, files.key_file)


@pytest.fixture
async def secure(member: OpenMember, tmp_path: Path) -> AsyncGenerator[HttpsServer]:
    authority = Authority(tmp_path)
    tls = ReloadingTls(issue(authority))
    server = listeners.HttpServer(member.app, tls)
    with listeners.listen(Address(host="127.0.0.1", port=0)) as listening:
        serving = asyncio.create_task(server.serve(sockets=[listening.dup()]))
        yield HttpsServer(authority, tls, f"localhost:{listening.getsockname()[1]}")
        server.should_exit = True
        await serving


async def test_event_stream_survives_a_certificate_renewal(
    scene: BarScene, secure: HttpsServer
) -> None:
    async with secure.device() as board, secure.device() as phone:
        merchant = Http(board, scene.merchant.token)
        async with watch(merchant, f"/bars/{scene.bar.slug}/events") as stream:
            assert (await stream.next()).kind == "hello"
            issue(secure.authority)
            secure.tls.look()
            customer = Http(phone, scene.customer.token)
            await order(customer, scene.bar.slug, scene.bar.martini)
            assert (await stream.next()).kind == "order.placed"


async def test_order_over_plain_http_is_redirected_to_https(
    scene: BarScene, secure: HttpsServer
) -> None:
    async with secure.device("http") as phone:
        answer = await phone.post(
            f"/api/v1/bars/{scene.bar.slug}/orders",
            json={"lines": [{"product_id": scene.bar.martini, "quantity": 1}]},
            headers={
                "Host": "bar.home",
                "Authorization": f"Bearer {scene.customer.token}",
                "Idempotency-Key": "key-by-plain-http",
            },
        )
    assert (answer.status_code, answer.headers["location"][:8]) == (307, "https://")
