"""A node serves renewed certificates without a restart, since it may outlive their one year."""

import asyncio
import contextlib
import ssl
from pathlib import Path

from cryptography import x509
from node_processes import joining, serving
from peer_certificates import Authority
from test_main_metrics import samples

from bitebyte.config import Address
from bitebyte.transport import PeerTls
from bitebyte.transport.tls import expiry_of
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S

EXPIRY = "bitebyte_tls_certificate_expiry_timestamp_seconds"


def options_of(purpose: str, files: PeerTls) -> dict[str, object]:
    return {
        f"{purpose}_ca_file": files.ca_file,
        f"{purpose}_certificate_file": files.certificate_file,
        f"{purpose}_key_file": files.key_file,
    }


async def until_certificate_served(
    address: Address, files: PeerTls, client: ssl.SSLContext
) -> None:
    """Waits until the listener at `address` serves the certificate that is in the file."""
    wanted = x509.load_pem_x509_certificate(files.certificate_file.read_bytes())
    shown = None
    async with asyncio.timeout(DEADLINE_S):
        while shown != wanted:
            with contextlib.suppress(OSError):  # The listener may not be up yet.
                _, writer = await asyncio.open_connection(
                    address.host, address.port, ssl=client, server_hostname="node-1"
                )
                found = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
                shown = x509.load_der_x509_certificate(found)
                writer.close()
            await asyncio.sleep(0.01)


async def until_expiry_reported(port: int, files: dict[str, PeerTls]) -> None:
    """Waits until the expiry metric of each certificate matches its file."""
    wanted = {name: expiry_of(one.certificate_file) for name, one in files.items()}
    async with asyncio.timeout(DEADLINE_S):
        while {
            one.labels["name"]: one.value for one in await samples(port) if one.name == EXPIRY
        } != wanted:
            await asyncio.sleep(0.01)


async def test_replaced_certificate_files_are_reloaded_without_a_restart(
    postgres_dsn: str, tmp_path: Path
) -> None:
    authorities = {name: Authority(tmp_path / name) for name in ("peer", "admin")}
    files = {name: one.issue("node-1") for name, one in authorities.items()}
    clients = {name: one.issue("client").client_context() for name, one in authorities.items()}
    (port,) = free_ports(1)
    options = joining(tmp_path, "node-1", postgres_dsn, metrics_listen=f"127.0.0.1:{port}")
    for name, one in files.items():
        options |= options_of(name, one)
    async with serving(certificates_every_s=0.05, **options) as node:
        assert node.config.admin_listen is not None
        listening = {"peer": node.config.peer_listen, "admin": node.config.admin_listen}
        for name, address in listening.items():
            await until_certificate_served(address, files[name], clients[name])
        await until_expiry_reported(port, files)

        for name, authority in authorities.items():
            first_s = expiry_of(files[name].certificate_file)
            while expiry_of(authority.issue("node-1").certificate_file) == first_s:
                await asyncio.sleep(0.1)  # Expiry times have a resolution of one second.
        for name, address in listening.items():
            await until_certificate_served(address, files[name], clients[name])
        await until_expiry_reported(port, files)
