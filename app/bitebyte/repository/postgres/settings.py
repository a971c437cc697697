"""The embedded server's configuration, tuned for durability first and low memory use second."""

import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

MAJOR_VERSION: Final = "18"

CONNECTIONS_MAX: Final = 20
"""A node uses at most 16 (see database.py). The rest are for psql and backups."""

WAL_SEGMENT_MIB: Final = 4
"""The WAL segment size of a new database, as in the database image. While the WAL grows, each new
segment is zero-filled and synced, which stalls commits on all members at about the same time. The
default of 16 doubled a single client's p99, and 1 was no better than 4."""

_SETTINGS: Final[Mapping[str, str]] = {
    # Confirmed orders depend on these. `Database.open` enforces them too.
    "fsync": "on",
    "full_page_writes": "on",
    "synchronous_commit": "on",
    "data_sync_retry": "off",  # PANIC on a failed fsync, because a retry cannot be trusted
    "restart_after_crash": "off",  # the node decides whether to restart, not the postmaster
    # Only the node's user can connect: no TCP, and a socket in a directory with mode 0700.
    "listen_addresses": "",
    "unix_socket_permissions": "0700",
    # Avoid /dev/shm: systemd-logind deletes a user's segments at their last logout (RemoveIPC in
    # logind.conf), after which new connections fail. It spares System V segments that are in use.
    # With "mmap", every new connection dirties a file, so an idle server never stops writing.
    "dynamic_shared_memory_type": "sysv",
    "min_dynamic_shared_memory": "16MB",
    # Small enough for three nodes on one laptop. The buffers hold the index of a million
    # idempotency keys plus the working set; with 64MB, every order read an index page from disk.
    "shared_buffers": "128MB",
    "work_mem": "4MB",
    "maintenance_work_mem": "32MB",
    "max_wal_size": "256MB",
    "min_wal_size": "64MB",
    "wal_buffers": "4MB",
    "max_worker_processes": "2",
    "max_parallel_workers_per_gather": "0",
    "io_method": "sync",  # no I/O workers, since nearly all reads come from memory
    "jit": "off",
    # Raft replicates; PostgreSQL's own replication would only make the WAL larger.
    "wal_level": "minimal",
    "max_wal_senders": "0",
    # Small, busy tables bloat at the default interval of one minute. Each round starts a process
    # for every database, even on an idle server.
    "autovacuum_naptime": "30s",
    "autovacuum_worker_slots": "2",
    "autovacuum_max_workers": "2",
    "autovacuum_vacuum_cost_delay": "2ms",
    # An insert-triggered vacuum reads and rewrites every new row. Migration 35 disables it for
    # tables whose rows are soon updated or deleted.
    "autovacuum_vacuum_insert_threshold": "1000000",
    # ANALYZE samples 300 times this many rows. At the default of 100 that took a fifth of a busy
    # server's work, although every query uses an index anyway.
    "default_statistics_target": "10",
    # Keep timestamps and messages the same on every machine.
    "timezone": "UTC",
    "log_timezone": "UTC",
    "lc_messages": "C",
    # Log only what needs attention. embedded.py limits the log's size.
    "log_min_messages": "warning",
    "log_checkpoints": "off",
    "log_line_prefix": "%m [%p] %a ",
    "log_parameter_max_length_on_error": "0",  # parameters contain personal data
    "log_min_error_statement": "panic",  # so can statements
    "log_error_verbosity": "terse",  # so can DETAIL, which quotes whole rows
    "logging_collector": "off",
}

_HEADER: Final = "# Written by BiteByte at each start: changes made here are lost.\n"

HBA: Final = f"{_HEADER}local all all trust\n"
"""Trust authentication is safe: only the files' owner can enter the socket directory (0700)."""


def build_postgresql_conf(
    socket_dir: Path, connections_max: int = CONNECTIONS_MAX, *, platform: str = sys.platform
) -> str:
    settings = {
        **_SETTINGS,
        "max_connections": str(connections_max),
        "unix_socket_directories": str(socket_dir),
    }
    if platform == "darwin":
        # Every other method leaves commits in the drive's cache, where a power cut loses them.
        settings["wal_sync_method"] = "fsync_writethrough"
        settings["dynamic_shared_memory_type"] = "mmap"  # macOS allows little System V memory
    lines = [f"{name} = '{_escape(value)}'" for name, value in settings.items()]
    return _HEADER + "\n".join(lines) + "\n"


def _escape(value: str) -> str:
    return value.replace("\\", "\\\\").replace("'", "''")
