"""Shrinks the driver's limits so that rare code paths run often, like FoundationDB's BUGGIFY.

The limits are module constants, which are patched for the duration of one run. They must not be
`Final`, or the compiler would inline them.
"""

import contextlib
from collections.abc import Generator, Mapping
from types import ModuleType

from bitebyte.domain.kernel.entity import Key
from bitebyte.node import load_detector
from bitebyte.node.apply import applier
from bitebyte.node.apply import queue as apply_queue
from bitebyte.node.apply.idempotency_filter import SeenCustomers, SeenKeys
from bitebyte.node.apply.identity_map import IdentityMap
from bitebyte.node.reads import read_index as barrier
from bitebyte.node.replication import loop
from bitebyte.node.snapshot import transfer as snapshots
from bitebyte.raft.log import RaftLog

_BOUNDS: Mapping[str, ModuleType] = {
    "DIRTY_ROWS_MAX": applier,
    "ENTRIES_PER_TURN_MAX": applier,
    "APPLY_ENTRIES_MAX": apply_queue,
    "HELD_PROPOSAL_MESSAGES_MAX": loop,
}
_TIMES_MS: Mapping[str, ModuleType] = {
    "FLUSH_INTERVAL": applier,
    "HEDGE_DELAY": loop,
    "APPLY_DELAY": apply_queue,
    "RETRY": barrier,
    "RETRY_DELAY": snapshots,
}
KEPT_ENTRIES = "KEPT_ENTRIES_MAX"
"""The number of log entries retained for lagging members: `NodeOptions.kept_entries_max`."""

UPKEEP_TICKS = "UPKEEP_TICKS"
"""The number of ticks between log compaction checks: `NodeOptions.housekeeping_ticks`."""

ROWS_KEPT = "ROWS_KEPT_MAX"
"""The maximum number of clean rows of each kind that stay cached."""

FILTER_IS_FULL = "FILTER_IS_FULL"
"""If 1, the idempotency key filter never reports a key as new, so every key is looked up."""

RIVAL_SNAPSHOTS = "RIVAL_SNAPSHOTS"
"""If 1, competing snapshots overlap every snapshot transfer (see `competing_snapshots.py`)."""

IS_RUSH = "IS_RUSH"
"""If 1, a single entry counts as high load, and orders are proposed in batches."""


@contextlib.contextmanager
def small_bounds(bounds: Mapping[str, int]) -> Generator[None]:
    """Patches the named constants. Durations are in milliseconds and named without the `_S`."""
    with contextlib.ExitStack() as stack:
        for name, value in bounds.items():
            if name in _BOUNDS:
                _replace(stack, _BOUNDS[name], name, value)
            elif name in _TIMES_MS:
                _replace(stack, _TIMES_MS[name], f"{name}_S", value / 1000)
        if bounds.get(IS_RUSH):
            _replace(stack, load_detector, "RUSH_ENTRIES_MIN", 1)
        yield


def _replace(stack: contextlib.ExitStack, module: ModuleType, name: str, value: float) -> None:
    stack.callback(setattr, module, name, getattr(module, name))
    setattr(module, name, value)


def keep_few_rows(rows: IdentityMap, rows_kept_max: int) -> None:
    """Limits the row cache to `rows_kept_max` clean rows of each kind."""
    rows._rows_per_kind_max = {}  # pyright: ignore[reportPrivateUsage]
    rows._rows_per_other_kind_max = rows_kept_max  # pyright: ignore[reportPrivateUsage]


def forget_compacted_terms(log: RaftLog) -> None:
    """Makes a compacted log forget where its first term began, as a restart would.

    Otherwise a term lookup before the start of the log can be right by accident and hide a bug.
    """
    run_first = log._run_first  # pyright: ignore[reportPrivateUsage]
    run_first[0] = max(run_first[0], log.first_index - 1)


class ExactSeenCustomers(SeenCustomers):
    def __init__(self, *, is_full: bool) -> None:  # pyright: ignore[reportMissingSuperCall]  no bits
        self._keys: set[Key] = set()
        self.is_complete = not is_full

    def add(self, key: Key) -> None:
        self._keys.add(key)

    def may_hold(self, key: Key) -> bool:
        return key in self._keys or not self.is_complete


class ExactSeenKeys(SeenKeys):
    """An exact key filter. The real filter's false positives depend on the process's hash seed."""

    def __init__(self, *, is_full: bool) -> None:  # pyright: ignore[reportMissingSuperCall]  no bits
        self._keys: set[tuple[str, ...]] = set()
        self._is_full = is_full
        self.customers = ExactSeenCustomers(is_full=is_full)

    def add(self, parts: tuple[str, ...]) -> None:
        self._keys.add(parts)

    def may_hold(self, parts: tuple[str, ...]) -> bool:
        return self._is_full or parts in self._keys

    def note_log_time(self, log_time_ms: int) -> None:
        """Does nothing, because no run has enough keys for any to be evicted."""
