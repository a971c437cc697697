"""Recovery from permanent quorum loss: one surviving member becomes a new cluster.

Confirmed orders that this member never received are lost. Recovery is therefore a manual step: an
administrator stops the member with the most up-to-date log, reads its report and confirms. The new
cluster has a new id, so old members that come back cannot join it by accident.
"""

import secrets
from bisect import bisect_right
from collections.abc import Sequence
from typing import Final

import asyncpg
import msgspec

from bitebyte.raft.confchange import decode_change, encode_change
from bitebyte.raft.types import ConfState, Entry, EntryKind, TermRun
from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.database import Database, new_random_id
from bitebyte.repository.errors import RecoveryRefused
from bitebyte.repository.stored_configuration import encode_conf_state
from bitebyte.repository.types import Identity, StoredLog

TERMS_SKIPPED: Final = 1_000_000_000
"""More terms than the old cluster can have used without the survivor (one per second for thirty
years). If leaders of both clusters publish themselves, the higher term wins."""

_SET_IDENTITY: Final = "UPDATE member_identity SET cluster_id = $1, member_id = $2"
_SET_CONF_STATE: Final = "UPDATE applied_state SET conf_state = $1"
_SET_HARD_STATE: Final = "UPDATE raft_state SET term = $1, vote = 0, has_lost_log = false"
_SET_DATA: Final = "UPDATE raft_log SET data = $2 WHERE index = $1"
_RECORD: Final = """
INSERT INTO recovery_history (
    new_cluster_id, new_member_id, new_term, old_cluster_id, old_member_id, old_term,
    old_conf_state, last_index, last_term, commit_index, applied_index
) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
"""


class RecoveryReport(msgspec.Struct, frozen=True, kw_only=True):
    """Describes a stopped member's log, to help choose the survivor and see what may be lost."""

    identity: Identity
    conf_state: ConfState
    """The configuration at `applied_index`."""
    term: int
    has_lost_log: bool
    """Whether this member has lost entries that it had acknowledged. If so, prefer any other."""
    first_index: int
    last_index: int
    last_term: int
    commit_index: int
    """The highest index known here to be committed. Other members may know a higher one."""
    commit_term: int
    applied_index: int
    applied_term: int
    log_time_ms: int
    """The time of the latest applied command. Anything later is in unapplied entries, or lost."""
    last_entry: Entry | None
    """None if the log is empty after compaction or a snapshot."""
    changes_to_void: int
    """The number of unapplied membership changes. Recovery voids them, because they would bring old
    members into the new cluster."""
    confirmation: str
    """The code that `recover` requires. It identifies this member, term and last index."""

    @property
    def uncertain_entries(self) -> int:
        """The number of entries above the known commit index. Clients may or may not have received
        a confirmation for them; recovery commits them all."""
        return self.last_index - self.commit_index


async def inspect(dsn: str) -> RecoveryReport:
    """Returns a report on a stopped member's database, without changing it. The member to recover
    is the one with the greatest (last_term, last_index).

    Raises RecoveryRefused if the database is unclaimed or has an older schema, DatabaseInUse if the
    member is running, and the errors of `Database.open` and `LogStore.load`.
    """
    database = await Database.open(dsn, as_it_is=True)
    try:
        with reaching_the_database():
            return (await _inspect(database))[0]
    finally:
        await database.close()


async def recover(dsn: str, *, confirmation: str) -> Identity:
    """Makes a stopped member the only voter of a new cluster, and returns its new identity.

    One transaction writes new cluster and member ids, the configuration, the next term and a row in
    `recovery_history`. The whole log is kept, and is committed when the member starts. Raises
    RecoveryRefused and changes nothing unless `confirmation` matches a report of the current state.
    Also raises the errors of `inspect`.
    """
    database = await Database.open(dsn, as_it_is=True)
    try:
        with reaching_the_database():
            report, stored = await _inspect(database)
            if not secrets.compare_digest(confirmation.encode(), report.confirmation.encode()):
                raise RecoveryRefused(
                    f"the confirmation is {report.confirmation!r} for what this database holds"
                    f" now, not {confirmation!r}: read the report again"
                )
            identity = Identity(new_random_id(), new_random_id(), report.identity.name)
            async with database.log_writer.transaction():
                await force_new_cluster(database, report, stored, identity)
            return identity
    finally:
        await database.close()


async def recover_into(database: Database, cluster_id: int) -> tuple[Identity, RecoveryReport]:
    """Recovers an open database into `cluster_id` without confirmation, skipping TERMS_SKIPPED
    terms. Returns the new identity and the report on the old one. Raises the errors of `inspect`.
    """
    with reaching_the_database():
        report, stored = await _inspect(database)
        identity = Identity(cluster_id, new_random_id(), report.identity.name)
        async with database.log_writer.transaction():
            await force_new_cluster(database, report, stored, identity, terms_later=TERMS_SKIPPED)
    return identity, report


async def force_new_cluster(
    database: Database,
    old: RecoveryReport,
    stored: StoredLog,
    new: Identity,
    *,
    terms_later: int = 1,
) -> None:
    """Makes `new` the database's owner and its cluster's only voter, and voids pending membership
    changes. Call this inside a transaction on the log writer."""
    await _void_changes(database.log_writer, _changes(stored.entries))
    await _become_sole_voter(database.log_writer, old, new, terms_later)


async def _inspect(database: Database) -> tuple[RecoveryReport, StoredLog]:
    identity = await database.identity()
    if identity is None:
        raise RecoveryRefused("the database belongs to no member yet: there is nothing to recover")
    return await describe(database, identity)


async def describe(database: Database, identity: Identity) -> tuple[RecoveryReport, StoredLog]:
    """Loads the log and reports on it under `identity`. Raises the errors of `LogStore.load`."""
    stored = await database.log.load()
    last = await database.log.fetch(stored.last_index, stored.last_index + 1, 1)
    hard_state = stored.hard_state
    report = RecoveryReport(
        identity=identity,
        conf_state=stored.conf_state,
        term=hard_state.term,
        has_lost_log=hard_state.has_lost_log,
        first_index=stored.first_index,
        last_index=stored.last_index,
        last_term=_term_at(stored.term_runs, stored.last_index),
        commit_index=hard_state.commit,
        commit_term=_term_at(stored.term_runs, hard_state.commit),
        applied_index=stored.applied_index,
        applied_term=_term_at(stored.term_runs, stored.applied_index),
        log_time_ms=stored.log_time_ms,
        last_entry=last[0] if last else None,
        changes_to_void=len(_changes(stored.entries)),
        confirmation=f"{identity.member_id:x}-{hard_state.term}-{stored.last_index}",
    )
    return report, stored


def has_entry(stored: StoredLog, term: int, index: int) -> bool:
    """Returns whether the member has this committed entry, in its log or in its state."""
    if index <= stored.hard_state.commit:
        return True
    return index <= stored.last_index and _term_at(stored.term_runs, index) == term


def _term_at(term_runs: Sequence[TermRun], index: int) -> int:
    position = bisect_right(term_runs, index, key=lambda run: run.first_index)
    return term_runs[position - 1].term if position else 0


def _changes(entries: Sequence[Entry]) -> list[Entry]:
    """Returns the membership changes among `entries` that are not yet void."""
    return [
        entry
        for entry in entries
        if entry.kind == EntryKind.CONF_CHANGE and not decode_change(entry.data).is_void
    ]


async def _void_changes(connection: asyncpg.Connection, changes: Sequence[Entry]) -> None:
    """Rewrites the membership changes in place as no-ops. This cannot break log matching, because
    all other copies of this log now belong to a different cluster."""
    for entry in changes:
        void = msgspec.structs.replace(decode_change(entry.data), is_void=True)
        await connection.execute(_SET_DATA, entry.index, encode_change(void))


async def _become_sole_voter(
    connection: asyncpg.Connection, old: RecoveryReport, new: Identity, terms_later: int
) -> None:
    await connection.execute(_SET_IDENTITY, new.cluster_id, new.member_id)
    await connection.execute(_SET_CONF_STATE, encode_conf_state(ConfState(voters=(new.member_id,))))
    # The member may have voted in its current term, so its vote is only cleared in a later one.
    new_term = old.term + terms_later
    await connection.execute(_SET_HARD_STATE, new_term)
    await connection.execute(
        _RECORD,
        new.cluster_id,
        new.member_id,
        new_term,
        old.identity.cluster_id,
        old.identity.member_id,
        old.term,
        encode_conf_state(old.conf_state),
        old.last_index,
        old.last_term,
        old.commit_index,
        old.applied_index,
    )
