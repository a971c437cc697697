"""The test oracle: a reference state machine that applies each committed entry once, in order.

It has no caches, database, restarts or peers. The members' state and responses are compared with it
at every index.
"""

from collections import defaultdict
from collections.abc import Callable

import msgspec

from bitebyte.domain.apply import apply
from bitebyte.domain.cluster.membership import Checkpoint, cluster_of
from bitebyte.domain.codec import EMPTY_STATE_HASH, next_state_hash
from bitebyte.domain.commands import HANDLERS, AnyCommand
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.optional_fields import field_level
from bitebyte.domain.kernel.results import Accepted, Applied, Event, Result
from bitebyte.domain.kernel.roster import LEVEL_NEWEST, Cluster
from bitebyte.domain.memory import MemoryState
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.node.apply.configuration import apply_conf_change, ids_of
from bitebyte.node.envelope import decode_envelope
from bitebyte.raft.confchange import decode_change
from bitebyte.raft.types import ConfState, Entry, EntryKind
from bitebyte_simulation.state_digest import digests_of
from bitebyte_simulation.verdict import Verdict

NO_EFFECT = Applied(Accepted(None))


class Oracle:
    """The expected state after each entry. The lists are indexed by log index."""

    def __init__(self, verdict: Verdict, conf_state: ConfState) -> None:
        self.state = MemoryState()
        # Index 1 is a placeholder for the bootstrap configuration.
        self.hashes: list[bytes] = [EMPTY_STATE_HASH] * 2
        self.results: list[Result] = [Accepted(None)] * 2
        self.conf_states: list[ConfState] = [conf_state] * 2
        self.rosters: list[Cluster] = [cluster_of(self.state)] * 2
        self.events: list[tuple[Event, ...]] = [()] * 2
        self.stock: defaultdict[str, list[tuple[int, int]]] = defaultdict(list)
        """The (log index, available amount) of every change to each ingredient."""
        self.order_of_key: dict[tuple[str, str], str] = {}
        """The order id for each (account, idempotency key)."""
        self.digests: dict[int, dict[str, str]] = {}
        """The expected database digests at each checkpoint."""
        self.log_time_ms = 0
        self.level_known: Callable[[int], int] = lambda _member_id: LEVEL_NEWEST
        self._verdict = verdict
        self._written: set[str] = set()
        """The ids of all commands in the log."""
        self._not_written: set[str] = set()
        """The ids of commands that a member reported as definitely not written."""

    def note_not_written(self, command_id: str) -> None:
        """Records that a command was reported as not written, so it must never be in the log."""
        self._not_written.add(command_id)
        if command_id in self._written:
            self._report_written(command_id)

    def _note_written(self, command: AnyCommand) -> None:
        if command.id in self._written:
            self._verdict.report(
                "a command has one place in the log", f"{type(command).__name__} {command.id}"
            )
        self._written.add(command.id)
        if command.id in self._not_written:
            self._report_written(command.id)

    def _check_understood(self, command: AnyCommand) -> None:
        needed = max(HANDLERS[type(command)].level, field_level(command))
        if needed > min(map(self.level_known, ids_of(self.conf_states[-1]))):
            self._verdict.report(
                "every member understands the log", f"{type(command).__name__} needs level {needed}"
            )

    def _report_written(self, command_id: str) -> None:
        self._verdict.report(
            "nothing written means nothing written", f"command {command_id} is in the log"
        )

    def apply(self, entry: Entry) -> None:
        applied = NO_EFFECT
        if entry.data and entry.kind == EntryKind.NORMAL:
            command = decode_envelope(entry.data)[1]
            self._note_written(command)
            self._check_understood(command)
            if command.at_ms < self.log_time_ms:
                command = msgspec.structs.replace(command, at_ms=self.log_time_ms)
            self.log_time_ms = command.at_ms
            applied = apply(self.state, command, entry.index)
            self.state.store(applied.changes)
            if isinstance(command, PlaceOrder):
                self._check_once(command, applied.result)
            elif isinstance(command, Checkpoint):
                digests = digests_of(self.state.rows.values())
                self.digests[entry.index] = {kind: one.hex() for kind, one in digests.items()}
        conf_state = self.conf_states[-1]
        if entry.kind == EntryKind.CONF_CHANGE:
            change = decode_change(entry.data)
            if change.context and not change.is_void:  # a void change is proposed again
                self._note_written(decode_envelope(change.context)[1])
            changed = apply_conf_change(self.state, conf_state, entry.data)
            returned = ids_of(changed.conf_state) & {*cluster_of(self.state).retired_ids}
            if returned:
                self._verdict.report("no id comes back", f"{returned} were removed before")
            conf_state, applied = changed.conf_state, changed.applied
            self.state.store(applied.changes)
        self.conf_states.append(conf_state)
        self.rosters.append(cluster_of(self.state))
        self.hashes.append(next_state_hash(self.hashes[-1], entry.index, applied, self.state))
        self.results.append(applied.result)
        self.events.append(applied.events)
        for row in applied.changes:
            if isinstance(row, Ingredient):
                self.stock[row.id].append((entry.index, row.available))

    def available_between(self, ingredient_id: str, first: int, last: int) -> set[int]:
        """Returns every amount that a read at an index in [first, last] may return."""
        values: set[int] = set()
        for index, available in self.stock[ingredient_id]:
            if index <= first:
                values = {available}
            elif index <= last:
                values.add(available)
        return values

    def _check_once(self, command: PlaceOrder, result: Result) -> None:
        if not isinstance(result, Accepted):
            return
        key = (command.actor_id, command.idempotency_key)
        if key not in self.order_of_key:
            self.order_of_key[key] = result.answer.id
        elif not result.is_replay or result.answer.id != self.order_of_key[key]:
            self._verdict.report("exactly once", f"key {key[1]} placed an order twice")
