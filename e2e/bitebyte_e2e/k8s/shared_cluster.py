"""Lets the pytest workers of one run share the host's test cluster."""

import fcntl
from collections.abc import Generator
from contextlib import contextmanager
from typing import TextIO

from bitebyte_cluster import lifecycle
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.paths import Paths


@contextmanager
def setup_lock(paths: Paths) -> Generator[None]:
    """Serializes changes that every worker makes, such as installing the operator."""
    with _lock_file(paths, "setup.lock") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@contextmanager
def shared_cluster(paths: Paths, *, level: str, node_count: int, keep: bool) -> Generator[None]:
    """Starts the cluster. Unless `keep` is set, the first worker replaces any running cluster, and
    the last one stops it."""
    with _lock_file(paths, "workers.lock") as workers:
        with setup_lock(paths):
            if _is_only_worker(workers) and not keep and Machines(paths).names:
                lifecycle.down(paths)
            fcntl.flock(workers, fcntl.LOCK_SH)
            lifecycle.up(paths, level=level, node_count=node_count)
        yield
        with setup_lock(paths):
            if _is_only_worker(workers) and not keep:
                lifecycle.down(paths)
            fcntl.flock(workers, fcntl.LOCK_UN)


def _is_only_worker(workers: TextIO) -> bool:
    try:
        fcntl.flock(workers, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _lock_file(paths: Paths, name: str) -> TextIO:
    """Opens a file in the cache, because `lifecycle.down` deletes the state directory."""
    paths.cache.mkdir(parents=True, exist_ok=True)
    return (paths.cache / name).open("w")
