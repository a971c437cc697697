"""Samples a cluster's resource usage from /proc, its databases and its data folders.

A series is named `kind:subject`, and the kind ends with its unit.
"""

import asyncio
import contextlib
import os
import re
import signal
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

import asyncpg
import httpx
from bench import cpu

from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.nodes.node_process import NodeProcess, NodeSpec
from bitebyte_e2e.orders.database import dsn_of
from bitebyte_soak.devices import PATIENCE_S
from bitebyte_soak.memory_contexts import allocated_bytes, dump_bytes
from bitebyte_soak.verdict import Sample

_TABLES: Final = """
SELECT relname, relid::regclass::text, pg_total_relation_size(relid) FROM pg_stat_user_tables
"""
_BACKENDS: Final = "SELECT pid FROM pg_stat_activity WHERE application_name = $1"
_ESTABLISHED: Final = "01"
_FLUSHED: Final = "SELECT applied_index, log_time_ms FROM applied_state"
_NODE_HOOK: Final = Path(__file__).with_name("node_hook")


def with_sampling_hook(spec: NodeSpec) -> NodeSpec:
    """Returns the node with the signal handler that `Sampler` needs."""
    path = os.pathsep.join(filter(None, (str(_NODE_HOOK), os.environ.get("PYTHONPATH"))))
    # It goes first, because the fast clock affects only the program that directly follows it.
    return replace(spec, launcher=("env", f"PYTHONPATH={path}", *spec.launcher))


class Sampler:
    """Samples a cluster whose nodes were started `with_sampling_hook`. It blocks, so run it in a
    thread beside the load."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._orders = 0
        self._cluster_s = self._cluster_cpu_s()
        self._load_s = time.process_time()

    def take(self, orders: int, times_ms: Mapping[str, Sequence[float]]) -> Sample:
        """Takes a sample after `orders` orders. `times_ms` holds the sorted latencies since the
        last sample. Each database series uses the largest value of any node. Raises
        AssertionError if a node has exited."""
        values = Counter[str]()
        for node in self._cluster.nodes.values():
            assert node.is_running, f"{node.spec.name} ended ({node.exit_code}); {node.log_tail()}"
        readings = self._costs(orders, times_ms)
        for node in self._cluster.nodes.values():
            os.kill(node.pid, signal.SIGUSR1)
            readings |= _process_readings(node)
            values |= asyncio.run(_database_readings(node))
        self._orders = orders
        self._cluster_s, self._load_s = self._cluster_cpu_s(), time.process_time()
        return Sample(orders, {**values, **readings})

    def _costs(self, orders: int, times_ms: Mapping[str, Sequence[float]]) -> dict[str, float]:
        """Returns CPU and latency readings. They exclude sampling, whose cost grows with tables."""
        cluster_s = self._cluster_cpu_s() - self._cluster_s
        costs = {
            "cpu_ms:an order": 1e3 * cluster_s / max(1, orders - self._orders),
            # The load generator's work is constant, so this ratio varies less than CPU time does.
            "cpu_percent:of the load's own": 100 * cluster_s / (time.process_time() - self._load_s),
        }
        for kind, ascending in times_ms.items():
            costs[f"latency_p50_ms:{kind}"] = ascending[len(ascending) // 2]
            costs[f"latency_p99_ms:{kind}"] = ascending[len(ascending) * 99 // 100]
        return costs

    def _cluster_cpu_s(self) -> float:
        return cpu.used_us(self._cluster, leader="").total() / 1e6


def _process_readings(node: NodeProcess) -> dict[str, float]:
    name, own, processes = node.spec.name, _usage(node.pid), dict[int, Counter[str]]()
    connections = _connections_to(node.spec.http_port)
    for pid in cpu.descendants(node.pid):
        with contextlib.suppress(OSError):  # the process has exited
            processes[pid] = _usage(pid)
    database = sum(processes.values(), Counter[str]())
    # Sums would follow the size of the connection pools, so the largest process counts.
    descriptors = max(one["descriptors"] for one in processes.values())
    (flush_pid,) = asyncio.run(_backend_pids(node, "bitebyte flush"))
    flusher = processes.pop(flush_pid)
    query_pids = asyncio.run(_backend_pids(node, "bitebyte query"))
    resident = [processes.pop(pid)["Pss_Anon"] for pid in query_pids if pid in processes]
    allocated = [allocated_bytes(node.spec.data_dir, pid) for pid in query_pids]
    metrics = httpx.get(node.spec.metrics_url, timeout=PATIENCE_S).text
    (cached,) = re.findall(
        r"^bitebyte_raft_rows_in_memory(?:\{.*\})? (\S+)$", metrics, re.MULTILINE
    )
    output = node.log_path.read_bytes()
    order_bytes = sum(
        len(line) for line in output.splitlines(keepends=True) if b'"event": "order.' in line
    )
    return {
        f"memory_bytes:{name}": own["Pss_Anon"],
        f"cached_rows:{name}": float(cached),
        f"descriptors:{name}": own["descriptors"] - connections,
        f"threads:{name}": own["threads"],
        f"output_bytes:{name}": len(output) - order_bytes,
        f"order_output_bytes:{name}": order_bytes,
        f"database_flusher_bytes:{name}": flusher["Pss_Anon"],
        f"database_query_resident_bytes:{name}": max(resident, default=0),
        f"database_query_allocated_bytes:{name}": max(allocated, default=0),
        f"database_memory_bytes:{name}": max(one["Pss_Anon"] for one in processes.values()),
        f"database_shared_bytes:{name}": database["Pss_Shmem"],
        f"database_descriptors:{name}": descriptors,
        f"database_processes:{name}": database["threads"],
    }


async def _backend_pids(node: NodeProcess, application_name: str) -> list[int]:
    connection = await asyncpg.connect(dsn_of(node.spec.data_dir))
    try:
        return [pid for (pid,) in await connection.fetch(_BACKENDS, application_name)]
    finally:
        await connection.close()


def _connections_to(port: int) -> int:
    """Counts the load generator's open connections, which increase on a slow machine.
    Connections that only the client has closed are not counted (proc_net(5))."""
    return Path("/proc/net/tcp").read_text().count(f":{port:04X} {_ESTABLISHED} ")


def _usage(pid: int) -> Counter[str]:
    """Returns a process's descriptors, threads and memory (bytes, by proc_pid_smaps(5) field)."""
    process = Path(f"/proc/{pid}")
    found = re.findall(r"^(\w+):\s+(\d+) kB", (process / "smaps_rollup").read_text(), re.MULTILINE)
    usage = Counter({label: int(kib) * 1024 for label, kib in found})
    usage["descriptors"] = len(list((process / "fd").iterdir()))
    usage["threads"] = len(list((process / "task").iterdir()))
    return usage


async def _database_readings(node: NodeProcess) -> Counter[str]:
    """Measures the data folder and every table in the database, including unexpected tables."""
    found, tables_bytes = Counter[str](), 0
    connection = await asyncpg.connect(dsn_of(node.spec.data_dir))
    try:
        for name, quoted, size_bytes in await connection.fetch(_TABLES):
            found[f"rows:{name}"] = int(await connection.fetchval(f"SELECT count(*) FROM {quoted}"))
            found[f"table_bytes:{name}"] = size_bytes
            tables_bytes += size_bytes
    finally:
        await connection.close()
    wal_bytes = _size_bytes(node.spec.data_dir / "postgres" / "pg_wal")
    found["folder_bytes:WAL"] = wal_bytes
    known_bytes = wal_bytes + tables_bytes + dump_bytes(node.spec.data_dir)
    found["folder_bytes:all else"] = _size_bytes(node.spec.data_dir) - known_bytes
    return found


def _size_bytes(folder: Path) -> int:
    total = 0
    for file in folder.rglob("*"):
        with contextlib.suppress(FileNotFoundError):  # the file has been deleted
            total += file.lstat().st_size
    return total


async def flushed(dsn: str) -> tuple[int, float]:
    """Returns a database's applied index and its log time in seconds."""
    connection = await asyncpg.connect(dsn)
    try:
        ((index, log_time_ms),) = await connection.fetch(_FLUSHED)
        return index, log_time_ms / 1000
    finally:
        await connection.close()
