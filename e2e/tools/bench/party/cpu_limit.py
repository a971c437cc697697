"""Limits a group of processes to a fraction of a core, with a cgroup of either version."""

import contextlib
import os
from collections.abc import Generator, Iterable
from pathlib import Path
from typing import Final

from bitebyte_cluster.cgroups import ROOT

_PERIOD_US: Final = 10_000
"""With the usual 100 ms, a request would either run at full speed or pause for a long time."""
CORES_MIN: Final = 0.1
"""The kernel's smallest quota is 1 ms per period."""


@contextlib.contextmanager
def parent_group() -> Generator[Path]:
    """Creates a cgroup to hold the machines' groups. Their processes must end before it does."""
    is_v2 = (ROOT / "cgroup.controllers").exists()
    parent = (ROOT if is_v2 else ROOT / "cpu") / f"bitebyte-party-{os.getpid()}"
    parent.mkdir()
    try:
        if is_v2:
            (parent / "cgroup.subtree_control").write_text("+cpu")
        yield parent
    finally:
        for group in (*filter(Path.is_dir, parent.iterdir()), parent):
            group.rmdir()


def limit(group: Path, pids: Iterable[int], cores: float) -> None:
    """Makes the processes and their future children share `cores`."""
    group.mkdir(exist_ok=True)
    quota_us = round(cores * _PERIOD_US)
    if (group / "cpu.max").exists():
        (group / "cpu.max").write_text(f"{quota_us} {_PERIOD_US}")
    else:
        (group / "cpu.cfs_period_us").write_text(str(_PERIOD_US))
        (group / "cpu.cfs_quota_us").write_text(str(quota_us))
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            (group / "cgroup.procs").write_text(str(pid))
