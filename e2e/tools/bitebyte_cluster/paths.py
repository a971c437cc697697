"""Where the cluster keeps its programs and what runs, and at which addresses."""

import os
from dataclasses import dataclass
from pathlib import Path

from bitebyte_cluster.network import Network, network_of

PACKAGE = Path(__file__).resolve().parent


@dataclass(frozen=True)
class Paths:
    """The folders of one cluster. Of several users of a machine only one can have a cluster at a
    time, so these are not made for many."""

    cache: Path
    """Binaries and images; may be thrown away at any time, and costs minutes to fill."""
    state: Path
    """Of the running cluster: its machines' disks, keys and logs. `down` removes it."""
    network: Network

    @property
    def store(self) -> Path:
        """Installed files, in directories named for their version."""
        return self.cache / "store"

    @property
    def bin(self) -> Path:
        """The binaries of the running cluster, mounted into its machines and add-ons."""
        return self.state / "bin"

    @property
    def pki(self) -> Path:
        return self.state / "pki"

    @property
    def kubeconfig(self) -> Path:
        """Of the administrator."""
        return self.state / "kubeconfig"

    def machine(self, name: str) -> Path:
        """A machine's disk, logs and pid files."""
        return self.state / name


def default_paths() -> Paths:
    """From $BITEBYTE_CLUSTER_CACHE, _DIR and _FAMILY, or the usual places.

    The machines' disks are in memory, some 6 GB: on one disk, each would wait for the others'.
    """
    cache = os.environ.get("BITEBYTE_CLUSTER_CACHE") or "~/.cache/bitebyte-cluster"
    state = os.environ.get("BITEBYTE_CLUSTER_DIR") or "/dev/shm/bitebyte-cluster"
    family = os.environ.get("BITEBYTE_CLUSTER_FAMILY") or "IPv4"
    return Paths(Path(cache).expanduser(), Path(state), network_of(family))
