"""Checks that this machine can inject the faults, and names what is missing."""

import os
import shutil
from collections.abc import Collection
from pathlib import Path
from typing import Final

from bitebyte_cluster.commands import ClusterError, run
from bitebyte_nemesis.schedule import KINDS, POWER_CUTS

_DEVICES: Final = ("/dev/net/tun", "/dev/loop-control")
_PACKAGES: Final = {"ip": "iproute2", "mkfs.ext4": "e2fsprogs", "unshare": "util-linux"}


def check_machine() -> None:
    """Raises ClusterError unless this machine meets the requirements common to all rounds."""
    if os.geteuid() != 0:
        raise ClusterError("it needs root, for namespaces and loop devices of its own")
    for device in _DEVICES:
        if not Path(device).exists():
            raise ClusterError(f"it needs {device}, which this machine lacks")
    for program, package in _PACKAGES.items():
        if not shutil.which(program, path=f"{os.environ['PATH']}:/usr/sbin:/sbin"):
            raise ClusterError(f"it needs {program}: install the package {package}")


def build_bad_hardware(kinds: Collection[str], folder: Path) -> Path | None:
    """Compiles bad_hardware.c into `folder` if one of the fault kinds needs it. Raises
    ClusterError if there is no compiler."""
    needing = [k for k in kinds if KINDS[k].family in ("clock", "fsync") or k in POWER_CUTS]
    if not needing:
        return None
    if not shutil.which("cc"):
        raise ClusterError(f"install the package gcc, or leave out: --without {','.join(needing)}")
    return compile_bad_hardware(folder)


def compile_bad_hardware(folder: Path) -> Path:
    """Compiles bad_hardware.c into `folder` and returns the library's path."""
    library, source = folder / "bad_hardware.so", Path(__file__).with_name("bad_hardware.c")
    run("cc", "-shared", "-fPIC", "-O2", "-Wall", "-o", library, source)
    return library
