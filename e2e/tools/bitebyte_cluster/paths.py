import os
from dataclasses import dataclass
from pathlib import Path

from bitebyte_cluster.network import Network, network_of

PACKAGE = Path(__file__).resolve().parent


@dataclass(frozen=True)
class Paths:
    """The folders of the cluster. They are not per user, since a host can run only one cluster."""

    cache: Path
    """Cached binaries and images. The folder is safe to delete, but takes minutes to refill."""
    state: Path
    """The running cluster's disks, keys and logs. `down` removes this folder."""
    network: Network

    @property
    def store(self) -> Path:
        """The folder of installed files, with one subfolder per version."""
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
        return self.state / "kubeconfig"

    def machine(self, name: str) -> Path:
        """Returns the folder that holds a machine's disk, logs and PID files."""
        return self.state / name


def default_paths() -> Paths:
    """Returns the default paths, which $BITEBYTE_CLUSTER_CACHE, _DIR and _FAMILY override.

    The machines' disks (about 6 GB) are kept in memory, because they would contend for one real
    disk.
    """
    cache = os.environ.get("BITEBYTE_CLUSTER_CACHE") or "~/.cache/bitebyte-cluster"
    state = os.environ.get("BITEBYTE_CLUSTER_DIR") or "/dev/shm/bitebyte-cluster"
    family = os.environ.get("BITEBYTE_CLUSTER_FAMILY") or "IPv4"
    return Paths(Path(cache).expanduser(), Path(state), network_of(family))
