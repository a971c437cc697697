"""Fencing: a fenced member's process stays up and answers probes, but leaves its database alone.

A member is fenced while its name is in the file `fenced`, next to the DSN file. On Kubernetes every
pod already mounts that folder, so fencing one member restarts no other.
"""

import asyncio
import contextlib
import socket
from collections.abc import AsyncGenerator
from typing import Final

import structlog

from bitebyte.config import NodeConfig
from bitebyte.main.background import in_background
from bitebyte.main.listeners import without_member
from bitebyte.main.passive_listener import wait_for_any

FENCED_FILE: Final = "fenced"
LOOK_EVERY_S: Final = 1.0

log = structlog.get_logger()


@contextlib.asynccontextmanager
async def unfenced(
    config: NodeConfig, http: socket.socket, stop: asyncio.Event
) -> AsyncGenerator[None]:
    """Waits until the member is not fenced or `stop` is set. Fencing it later sets `stop`."""
    if config.database_dsn_file is None:
        yield
        return
    file = config.database_dsn_file.with_name(FENCED_FILE)

    def is_fenced() -> bool:
        try:
            return config.name.encode() in file.read_bytes().split()
        except OSError:
            return False

    async def wait_until(*, fenced: bool) -> None:
        while not stop.is_set() and is_fenced() != fenced:
            await wait_for_any(stop, timeout_s=LOOK_EVERY_S)

    async def stop_when_fenced() -> None:
        await wait_until(fenced=True)
        stop.set()

    if is_fenced():
        log.warning("node.fenced", file=str(file))
        async with without_member(http, "fenced"):
            await wait_until(fenced=False)
    async with in_background(stop_when_fenced()):
        yield
