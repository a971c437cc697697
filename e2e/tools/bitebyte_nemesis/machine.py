"""What one member runs on: its own network namespace, disk and clocks."""

import contextlib
import ctypes
import dataclasses
import mmap
import os
import signal
import time
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from bitebyte.home.certificates import Authority, ensure_certificates, write_authority
from bitebyte_cluster.commands import run
from bitebyte_e2e.node_process import NodeSpec
from bitebyte_e2e.waiting import wait_until
from bitebyte_nemesis.network import Network
from bitebyte_nemesis.volume import Volume

_ENDING_S_MAX: Final = 60.0


class Dials(ctypes.Structure):
    """What bad_hardware.c does to the processes of one machine, from the moment it is set."""

    _fields_ = tuple(
        (name, ctypes.c_int64)
        for name in (
            *("wall_ahead_ns", "monotonic_ahead_ns"),
            *("fsync_delay_us", "fsync_fails", "fsync_stalls", "fsyncs_stalled"),
        )
    )


def make_dials(file: Path) -> Dials:
    """At rest, in a new file for $NEMESIS_DIALS."""
    file.write_bytes(bytes(Dials()))
    file.chmod(0o666)  # PostgreSQL may run as another account
    with file.open("r+b") as opened:
        return Dials.from_buffer(mmap.mmap(opened.fileno(), 0))


class Machine:
    """Made for `spec`, in `folder`. Without the library `bad_hardware`, `dials` do nothing.
    With an `authority` the member has a certificate of it, and asks its peers for theirs."""

    def __init__(
        self,
        spec: NodeSpec,
        folder: Path,
        network: Network,
        bad_hardware: Path | None,
        authority: Authority | None,
    ) -> None:
        folder.mkdir()
        self._namespace = folder / "network"
        self.volume = Volume(folder / "volume")
        dials = folder / "dials"
        self.dials = make_dials(dials)
        # PostgreSQL names its shared memory by the inode of its folder, which is the same on every
        # new volume. Members that start together would take each other for a server still running.
        ipc = folder / "ipc"
        ipc.touch()
        run("unshare", f"--ipc={ipc}", "true")
        launcher = ("nsenter", f"--net={self._namespace}", f"--ipc={ipc}")
        if bad_hardware is not None:
            launcher += ("env", f"LD_PRELOAD={bad_hardware}", f"NEMESIS_DIALS={dials}")
        if authority is not None:
            launcher += ("env", *_peer_certificates(folder, spec.name, authority))
        self.host = network.add_host(self._namespace)
        self.spec = dataclasses.replace(
            spec, host=self.host, data_dir=self.volume.folder / "data", launcher=launcher
        )

    def processes(self) -> dict[int, str]:
        """The name of each that runs here, by its id."""
        found: dict[int, str] = {}
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):  # it has ended meanwhile
                if (process / "ns" / "net").samefile(self._namespace):
                    found[int(process.name)] = (process / "comm").read_text().strip()
        return found

    def signal_all(self, number: signal.Signals) -> None:
        """To the node and every process of its database, also those forked meanwhile."""
        reached: set[int] = set()
        while others := self.processes().keys() - reached:
            for pid in others:
                send(pid, number)
            reached |= others

    def switch_off(self) -> None:
        """No process is left when this returns."""

        def is_off() -> bool:
            self.signal_all(signal.SIGKILL)
            return not self.processes()

        wait_until(is_off, what=f"nothing runs on {self.spec.name}", timeout_s=_ENDING_S_MAX)


def _peer_certificates(folder: Path, name: str, authority: Authority) -> tuple[str, ...]:
    """As variables of the environment. The files lie beside the volume, as a Secret does."""
    write_authority(folder, authority)
    files = ensure_certificates(folder, name, datetime.fromtimestamp(time.time(), UTC))
    return (
        f"BITEBYTE_PEER_CA_FILE={files.ca}",
        f"BITEBYTE_PEER_CERTIFICATE_FILE={files.certificate}",
        f"BITEBYTE_PEER_KEY_FILE={files.key}",
    )


def reap_databases() -> None:
    """Those that outlived their node are children of the sandbox's first process. Each cut leaves
    dozens, which everybody who searches /proc has to read."""
    for name in Path("/proc").glob("[0-9]*/comm"):
        with contextlib.suppress(OSError):  # it is gone, or its parent lives
            if name.read_text() == "postgres\n":
                os.waitpid(int(name.parent.name), os.WNOHANG)


def send(pid: int, number: signal.Signals) -> None:
    """Nothing happens if that process has ended."""
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, number)
