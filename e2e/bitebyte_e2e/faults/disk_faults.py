"""Disk faults: corrupt pages, missing files and full volumes."""

import contextlib
import errno
import os
import subprocess
from collections.abc import Generator
from pathlib import Path
from typing import Any

import httpx

from bitebyte.repository.postgres.launch import find_bin_dir
from bitebyte_e2e.nodes.node_process import NodeProcess
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

MIB = 2**20


def sql(pg_data: Path, statement: str, database: str = "postgres") -> str:
    """Runs a statement on the PostgreSQL server of this data directory, and returns psql's
    output."""
    socket_dir = (pg_data / "postmaster.pid").read_text().splitlines()[4]
    psql = [str(find_bin_dir() / "psql"), "-XAtq", "-h", socket_dir, "-U", "bitebyte", database]
    return subprocess.check_output([*psql, "-c", statement], text=True, timeout=DEADLINE_S).strip()


def file_of(pg_data: Path, relation: str, database: str = "postgres") -> Path:
    """Runs a checkpoint, and returns the path of the table's or index's data file."""
    return pg_data / sql(
        pg_data, f"CHECKPOINT; SELECT pg_relation_filepath('{relation}')", database
    )


def corrupt_file(file: Path, at: int = 8000) -> None:
    """Overwrites a few bytes of the file."""
    with file.open("r+b") as opened:
        opened.seek(at)
        opened.write(b"rotten")


def identity(node: NodeProcess) -> dict[str, Any]:
    """Returns a running node's identity from its admin API, or {} while it has no member."""
    assert node.is_running, node.log_tail()
    with contextlib.suppress(httpx.TransportError):
        url = f"{node.spec.admin_url}/admin/v1/identity"
        answer = httpx.get(url, timeout=DEADLINE_S, verify=False)  # plain HTTP
        if answer.is_success:
            return answer.json()
    return {}


def wait_for_outsider(node: NodeProcess) -> None:
    """Waits until the node has become a new member that is ready to be added."""
    wait_until(
        lambda: identity(node).get("state") == "outsider",
        what=f"{node.spec.name} waits to be added",
    )


@contextlib.contextmanager
def small_volume(folder: Path, size_mib: int) -> Generator[None]:
    """Mounts an empty tmpfs of this size on the folder, and unmounts it on exit. Needs root."""
    folder.mkdir(exist_ok=True)
    subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size_mib}m", "tmpfs", folder], check=True)
    try:
        yield
    finally:
        subprocess.run(["umount", "--lazy", folder], check=True)


def resize(volume: Path, *, free_mib: int) -> None:
    """Resizes a mounted `small_volume` so that `free_mib` are free."""
    found = os.statvfs(volume)
    size_bytes = (found.f_blocks - found.f_bfree) * found.f_frsize + free_mib * MIB
    subprocess.run(["mount", "-o", f"remount,size={size_bytes}", volume], check=True)


def fill(volume: Path) -> Path:
    """Fills a `small_volume` completely with an unrelated file, and returns that file."""
    assert volume.is_mount()
    file = volume / "holiday.mp4"
    with file.open("ab", buffering=0) as opened:
        try:
            while True:
                opened.write(bytes(MIB))
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
    return file
