"""Loads the process's TLS certificates, and reloads renewed ones without a restart."""

import asyncio
from pathlib import Path
from typing import Final

from bitebyte.config import NodeConfig
from bitebyte.transport import PeerTls, ReloadingTls, SiteTls

LOOK_EVERY_S: Final = 5.0
"""A check reads only two small files per certificate, and an expired one cuts the member off."""


class Certificates:
    """The peer, admin and site certificates, each None if not configured. Raises TlsConfigError."""

    def __init__(self, config: NodeConfig) -> None:
        self.peer = _opened(config.peer_ca_file, config.peer_certificate_file, config.peer_key_file)
        self.admin = _opened(
            config.admin_ca_file, config.admin_certificate_file, config.admin_key_file
        )
        self.site: ReloadingTls | None = None
        if config.site_certificate_file is not None and config.site_key_file is not None:
            self.site = ReloadingTls(SiteTls(config.site_certificate_file, config.site_key_file))
        all_three = {"peer": self.peer, "admin": self.admin, "site": self.site}
        self.by_name = {name: tls for name, tls in all_three.items() if tls is not None}

    async def keep_reloading(self, every_s: float) -> None:
        """Reloads the certificates whose files have changed, until cancelled."""
        while True:
            await asyncio.sleep(every_s)
            for tls in self.by_name.values():
                await asyncio.to_thread(tls.look)


def _opened(
    ca_file: Path | None, certificate_file: Path | None, key_file: Path | None
) -> ReloadingTls | None:
    if ca_file is None or certificate_file is None or key_file is None:
        return None  # validation ensures that all three or none are set
    return ReloadingTls(PeerTls(ca_file, certificate_file, key_file))
