"""A cluster prepared for overload runs: bars, signed-in customers and a file of simple orders."""

import secrets
import tempfile
from collections.abc import Generator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from bench import cluster_setup
from bench.load import Measured, Target, run_load, write_load_file
from bench.menu import order_mix
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster


@dataclass(frozen=True)
class OverloadCluster:
    """A cluster and the file of orders to send to it."""

    cluster: Cluster
    load_file: Path

    def load(self, leader: str, connections: int, duration_s: int) -> Measured:
        """Places orders at the leader with wrk."""
        target = Target(self.cluster.urls[leader], self.load_file)
        run_id = secrets.token_hex(4)
        return run_load(target, connections=connections, duration_s=duration_s, run_id=run_id)


@contextmanager
def filled_cluster() -> Generator[OverloadCluster]:
    """Yields a filled cluster that stays frozen until `cluster_setup.thaw` is called."""
    with tempfile.TemporaryDirectory(prefix="bitebyte-bench-") as name:
        folder = Path(name)
        folder.chmod(0o755)
        with running_cluster(folder / "ours", seed=1) as cluster:
            shops = cluster_setup.fill(cluster, bars=8, accounts=64)
            write_load_file(folder / "load", shops=shops, mix=order_mix(1))
            cluster_setup.freeze(cluster)
            try:
                yield OverloadCluster(cluster, folder / "load")
            finally:
                for node in cluster.nodes.values():
                    node.thaw()
