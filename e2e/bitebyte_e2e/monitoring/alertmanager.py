"""Runs a real Alertmanager on loopback, with clustering off."""

import contextlib
import subprocess
from collections.abc import Generator
from pathlib import Path

import httpx

from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S, wait_until


@contextlib.contextmanager
def running_alertmanager(folder: Path, configuration: Path) -> Generator[str]:
    """Yields the server's HOST:PORT. Its data and log stay in the folder."""
    address = f"127.0.0.1:{free_ports(1)[0]}"
    with (folder / "alertmanager.log").open("wb") as log:
        process = subprocess.Popen(
            [
                "prometheus-alertmanager",
                f"--config.file={configuration}",
                f"--storage.path={folder / 'alertmanager'}",
                f"--web.listen-address={address}",
                "--cluster.listen-address=",
            ],
            stdout=log,
            stderr=log,
        )

    def is_ready() -> bool:
        try:
            return httpx.get(f"http://{address}/-/ready", trust_env=False).status_code == 200
        except httpx.TransportError:
            return False

    try:
        wait_until(is_ready, what="Alertmanager")
        yield address
    finally:
        process.terminate()
        process.wait(DEADLINE_S)
