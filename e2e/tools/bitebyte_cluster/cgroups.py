"""Creates a cgroup per machine in each cgroup v1 hierarchy of the host, so that a whole machine
can be frozen and its containers' resource limits work."""

import os
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

from bitebyte_cluster.commands import ClusterError

ROOT = Path("/sys/fs/cgroup")
_OURS = "bitebyte-cluster"
_CPU_SHARES = "8192"
"""Eight times the default weight. Otherwise pods on a busy host would starve and time out."""
_CUSTOMERS_CPU_SHARES = "3072"
"""The load generator's weight within our cgroup, equal to three machines at 1024 each."""
_CPU = {"cpu", "cpu,cpuacct"}


def hierarchies() -> list[Path]:
    """Returns the mounted cgroup v1 hierarchies. Raises ClusterError if there are none."""
    found = [
        folder
        for folder in sorted(ROOT.iterdir())
        if (folder / "cgroup.procs").exists() and folder.name != "unified" and folder.is_dir()
    ]
    if not (ROOT / "freezer" / "cgroup.procs").exists():
        raise ClusterError(
            "this host has no version 1 control groups, which these machines need; boot it with"
            " systemd.unified_cgroup_hierarchy=0, or use another host"
        )
    return [folder for folder in found if not folder.is_symlink()]


def make(machine: str) -> list[Path]:
    """Returns the machine's cgroup in each hierarchy, creating it if necessary."""
    groups: list[Path] = []
    for hierarchy in hierarchies():
        ours = hierarchy / _OURS
        ours.mkdir(exist_ok=True)
        if hierarchy.name == "cpuset":  # an empty cpuset cannot contain processes
            for name in ("cpuset.cpus", "cpuset.mems"):
                (ours / name).write_text((hierarchy / name).read_text())
            (ours / "cgroup.clone_children").write_text("1")
        if hierarchy.name in _CPU:
            (ours / "cpu.shares").write_text(_CPU_SHARES)
        group = ours / machine
        group.mkdir(exist_ok=True)
        groups.append(group)
    return groups


@contextmanager
def as_much_cpu_as_machines() -> Generator[None]:
    """Raises the CPU weight of this load-generating process. If it starved, a test would measure
    the load generator instead of the cluster."""
    homes = [hierarchy for hierarchy in hierarchies() if hierarchy.name in _CPU]
    for home in homes:
        group = home / _OURS / "customers"
        group.mkdir(parents=True, exist_ok=True)
        (group / "cpu.shares").write_text(_CUSTOMERS_CPU_SHARES)
        (group / "cgroup.procs").write_text(str(os.getpid()))
    try:
        yield
    finally:
        for home in homes:
            (home / "cgroup.procs").write_text(str(os.getpid()))


def freeze(machine: str) -> None:
    """Suspends every process of the machine."""
    _freezer(machine).write_text("FROZEN")


def thaw(machine: str) -> None:
    """Resumes the machine's processes. Does nothing if the machine is absent or not frozen."""
    if _freezer(machine).exists():
        _freezer(machine).write_text("THAWED")


def is_frozen(machine: str) -> bool:
    freezer = _freezer(machine)
    return freezer.exists() and freezer.read_text().strip() != "THAWED"


def _freezer(machine: str) -> Path:
    return ROOT / "freezer" / _OURS / machine / "freezer.state"


def remove(machine: str | None = None) -> bool:
    """Removes one machine's cgroups, or all of ours. Returns False if any is still in use."""
    done = True
    for hierarchy in hierarchies():
        top = hierarchy / _OURS / (machine or "")
        if not top.exists():
            continue
        folders = [folder for folder in top.rglob("*") if folder.is_dir()]
        for folder in sorted([*folders, top], key=lambda path: len(path.parts), reverse=True):
            try:
                folder.rmdir()
            except FileNotFoundError:
                continue
            except OSError:
                done = False
    return done
