"""Decides whether a cluster can take orders, for the site and for every status command."""

from collections.abc import Collection
from typing import Literal

Outage = Literal["no_quorum", "halted", "volumes_full", "no_leader"]


def blocking_entry(halts: Collection[int | None]) -> int | None:
    """Returns the log entry that no voter gets past, or None if any of them can confirm orders.
    `halts` has the entry at which each reachable voter has halted, or None if it has not."""
    indexes = [index for index in halts if index is not None]
    return max(indexes, default=None) if len(indexes) == len(halts) else None


def find_outage(
    *, has_quorum: bool, has_leader: bool, is_read_only: bool, is_halted: bool = False
) -> Outage | None:
    """Returns the root cause of an outage, or None if orders can be confirmed. Quorum is checked
    first, because a leader is still reported for a moment after losing its quorum."""
    if not has_quorum:
        return "no_quorum"
    if is_halted:
        return "halted"
    if is_read_only:
        return "volumes_full"
    return None if has_leader else "no_leader"
