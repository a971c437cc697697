"""Computes which Raft configurations are in effect, or may come into effect, in a run."""

from collections.abc import Iterable

from bitebyte.domain.kernel.roster import Cluster
from bitebyte.raft.confchange import apply_change, decode_change
from bitebyte.raft.errors import ConfChangeRefused
from bitebyte.raft.types import (
    NONE_ID,
    ChangeKind,
    ConfChange,
    ConfState,
    Entry,
    EntryKind,
    SingleChange,
)
from bitebyte_simulation.disk import Disk


def conf_state_after(conf_state: ConfState, entry: Entry) -> ConfState:
    if entry.kind != EntryKind.CONF_CHANGE:
        return conf_state
    return changed_by(conf_state, decode_change(entry.data))


def changed_by(conf_state: ConfState, change: ConfChange) -> ConfState:
    """Returns the configuration after `change`, or `conf_state` if the change is invalid."""
    try:
        return apply_change(conf_state, change)
    except ConfChangeRefused:
        return conf_state


def stored_in(disk: Disk) -> list[ConfState]:
    """Returns the configurations that a member would go through when restarted from `disk`."""
    conf_state = disk.conf_state
    found = [conf_state]
    for index in range(disk.applied_index + 1, disk.last_index + 1):
        entry = disk.entry(index)
        if entry is not None:
            conf_state = conf_state_after(conf_state, entry)
            found.append(conf_state)
    return found


def reachable(found: Iterable[ConfState], changes: Iterable[ConfChange]) -> list[ConfState]:
    """Returns `found` and the configurations reachable by any subsequence of `changes`."""
    known = dict.fromkeys(found)
    for change in changes:
        known.update(dict.fromkeys(changed_by(conf_state, change) for conf_state in list(known)))
    return [conf_state for conf_state in known if conf_state.voters]


def pending_promotions(cluster: Cluster) -> list[ConfChange]:
    """Returns the pending promotions, which a leader may propose on its own at any time."""
    promotions: list[ConfChange] = []
    for member in cluster.members:
        if member.wants_vote:
            parts = [SingleChange(ChangeKind.ADD_VOTER, member.id)]
            if member.replaces_id != NONE_ID:
                parts.append(SingleChange(ChangeKind.REMOVE, member.replaces_id))
            promotions.append(ConfChange(changes=tuple(parts)))
    return promotions
