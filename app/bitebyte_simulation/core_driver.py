"""An adversarial driver that does everything the contract of `bitebyte.raft` permits.

The production driver applies within milliseconds, compacts at most twice a second and accepts one
snapshot at a time. The core guarantees more than that, and a future driver may rely on it. This
driver applies late, compacts at any time up to any index, and steps every snapshot that arrives.
Its state is only the applied index and the configuration. It uses the production log writer.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from random import Random
from typing import Protocol

from bitebyte.domain.codec import EMPTY_STATE_HASH
from bitebyte.node.apply.configuration import refuse_retired
from bitebyte.node.log.fetches import LogFetches
from bitebyte.node.log.writer import LogWriter
from bitebyte.node.meter import NodeMeter
from bitebyte.raft.messages import (
    LocalMessage,
    MsgProp,
    MsgSnap,
    PeerMessage,
    PeerUnreachable,
    SnapshotRequest,
    SnapshotStatus,
    StorageAppend,
    StorageApplyResp,
)
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.ready import Ready
from bitebyte.raft.types import Entry, EntryKind, HardState, Role, Snapshot
from bitebyte.repository.types import AppliedEntry, FlushBatch, SnapshotMeta
from bitebyte_simulation.buggify import forget_compacted_terms
from bitebyte_simulation.configurations import conf_state_after
from bitebyte_simulation.disk_session import DiskSession

DELAYS_S_MAX = (0.002, 0.002, 0.03, 0.15, 0.5)
"""Each process picks a maximum delay per kind of work, from negligible to an election timeout."""


class DriverEnvironment(Protocol):
    def send(self, messages: Sequence[PeerMessage], /) -> None:
        """Sends messages to peers, with no guarantee of delivery."""
        ...

    def hand_over(self, snapshot: MsgSnap, /) -> bool:
        """Delivers a snapshot immediately. Returns False if the receiver is unreachable."""
        ...

    def is_calm(self) -> bool:
        """Returns whether the fault phase is over, after which all delays are short."""
        ...

    def retired_ids(self) -> Collection[int]: ...

    def fail(self, error: BaseException, /) -> None:
        """Reports a fatal error, which ends the process."""
        ...


class CoreDriver:
    """Drives one core on the running loop. Compaction retains at least `kept_entries` entries."""

    def __init__(
        self,
        raw: RawNode,
        session: DiskSession,
        environment: DriverEnvironment,
        *,
        tick_s: float,
        kept_entries: int,
        random: Random,
        meter: NodeMeter,
    ) -> None:
        self._loop = asyncio.get_running_loop()
        self._raw = raw
        self._session = session
        self._environment = environment
        self._tick_s = tick_s
        self._kept_entries = kept_entries
        self._random = random
        self._apply_s_max, self._flush_s_max, self._fetch_s_max, self._stream_s_max = (
            random.choices(DELAYS_S_MAX, k=4)
        )
        self._writer = LogWriter(
            session,
            on_durable=self._on_durable,
            on_fatal=environment.fail,
            on_install=self._install,
            hard_state=session.disk.hard_state,
            meter=meter,
        )
        self._fetches = LogFetches(
            session, own_id=raw.id, on_read=self._on_fetched, on_fatal=environment.fail
        )
        self._applied_index = raw.applied_index
        self._conf_state = raw.conf_state
        self._unapplied: list[Entry] = []
        self._state_lock = asyncio.Lock()
        """Keeps snapshot installation from overlapping a flush or a compaction."""
        self._is_flush_due = self._is_turn_due = False
        self._tasks: set[asyncio.Task[None]] = set()
        self._loop.call_later(random.random() * tick_s, self._tick)

    def step(self, *messages: PeerMessage | LocalMessage) -> None:
        for message in messages:
            if isinstance(message, MsgProp) and message.kind != EntryKind.NORMAL:
                self._raw.step(refuse_retired(message, self._environment.retired_ids()))
            else:
                self._raw.step(message)
        self.schedule_turn()

    def schedule_turn(self) -> None:
        """Schedules the next `Ready`, sometimes late enough for more input to arrive first."""
        if not self._is_turn_due:
            self._is_turn_due = True
            self._later(self._random.choice((0, 0, self._tick_s)), self._turn)

    def send_snapshot_unasked(self, peer_id: int) -> None:
        """Sends an unsolicited snapshot if leading, as when an abandoned transfer arrives late."""
        raw = self._raw
        if raw.role is Role.LEADER and peer_id != raw.id:
            self._spawn(self._stream, SnapshotRequest(peer_id=peer_id, index_min=1, term=raw.term))

    def _tick(self) -> None:
        self._loop.call_later(self._tick_s, self._tick)
        raw = self._raw
        raw.tick()
        if raw.has_untold:
            raw.tell_followers()
        if raw.core.peers and self._random.random() < 0.05:
            peer_id = self._random.choice(raw.core.peers).id
            raw.step(PeerUnreachable(to=raw.id, sender=raw.id, peer_id=peer_id))
        self._turn()

    def _turn(self) -> None:
        self._is_turn_due = False
        while self._raw.has_ready():
            self._process_ready(self._raw.ready())

    def _process_ready(self, ready: Ready) -> None:
        self._post(ready.messages)
        if ready.append is not None:
            self._writer.submit(ready.append)
        for fetch in ready.fetches:
            self._fetches.start(fetch)
        for request in ready.snapshots:
            self._later(self._stream_s_max, self._spawn, self._stream, request)
        if ready.apply is not None:
            if not self._unapplied:
                self._later(self._apply_s_max, self._apply)
            self._unapplied += ready.apply.entries

    def _post(self, messages: Sequence[PeerMessage | LocalMessage]) -> None:
        own_id = self._raw.id
        self._environment.send(
            [one for one in messages if one.to != own_id and not isinstance(one, LocalMessage)]
        )
        if own := [one for one in messages if one.to == own_id]:
            self._loop.call_soon(self.step, *own)

    def _on_durable(self, appends: Sequence[StorageAppend]) -> None:
        self._post([response for append in appends for response in append.responses])

    def _on_fetched(self, answer: LocalMessage) -> None:
        self._later(self._fetch_s_max, self.step, answer)

    # The state machine -----------------------------------------------------------------------

    def _apply(self) -> None:
        count = self._random.choice((1, len(self._unapplied), len(self._unapplied)))
        for entry in self._unapplied[:count]:
            assert entry.index == self._applied_index + 1, "entries are applied in order, once"
            self._applied_index = entry.index
            self._conf_state = conf_state_after(self._conf_state, entry)
        del self._unapplied[:count]
        if self._unapplied:
            self._later(self._apply_s_max, self._apply)
        if not self._is_flush_due:
            self._is_flush_due = True
            self._later(self._flush_s_max, self._spawn, self._flush)
        own_id = self._raw.id
        self.step(StorageApplyResp(to=own_id, sender=own_id, index=self._applied_index))

    async def _flush(self) -> None:
        async with self._state_lock:
            self._is_flush_due = False
            index = self._applied_index
            indexes = range(self._session.disk.applied_index + 1, index + 1)
            applied = tuple(AppliedEntry(one, EMPTY_STATE_HASH, ()) for one in indexes)
            await self._session.flush(
                FlushBatch((), applied, index, EMPTY_STATE_HASH, 0, self._conf_state)
            )
        self._later(self._flush_s_max, self._spawn, self._compact)

    async def _compact(self) -> None:
        async with self._state_lock:
            flushed_index = min(self._session.disk.applied_index, self._raw.applied_index)
            through = flushed_index - self._kept_entries - self._random.choice((0, 0, 1, 2))
            if through >= self._raw.first_index:
                self._raw.compact(through)
                forget_compacted_terms(self._raw.core.log)
                self.schedule_turn()
                await self._session.compact(through)

    # Snapshots -------------------------------------------------------------------------------

    async def _stream(self, request: SnapshotRequest) -> None:
        meta = (await self._session.open_snapshot()).meta
        await asyncio.sleep(self._delay_s(self._stream_s_max))
        own_id, peer_id = self._raw.id, request.peer_id
        snapshot = Snapshot(meta.index, meta.term, meta.conf_state)
        has_arrived = meta.index >= request.index_min and self._environment.hand_over(
            MsgSnap(to=peer_id, sender=own_id, term=request.term, snapshot=snapshot)
        )
        # The acknowledgement may be lost even though the snapshot arrived.
        is_failed = not has_arrived or self._random.random() < 0.1
        status = SnapshotStatus(
            to=own_id, sender=own_id, peer_id=peer_id, index=meta.index, is_failed=is_failed
        )
        self._later(0.02, self.step, status)

    async def _install(self, snapshot: Snapshot, hard_state: HardState) -> None:
        assert not self._unapplied, "entries are being applied during a snapshot install"
        meta = SnapshotMeta(snapshot.index, snapshot.term, snapshot.conf_state, EMPTY_STATE_HASH, 0)
        async with self._state_lock:
            stage = await self._session.stage(meta)
            stage.number = 0  # this driver has no rows, so any archive number will do
            await asyncio.sleep(self._delay_s(self._stream_s_max))
            await self._session.install(meta, hard_state)
            self._applied_index, self._conf_state = snapshot.index, snapshot.conf_state

    # Internals -------------------------------------------------------------------------------

    def _later(self, delay_s_max: float, work: Callable[..., object], *arguments: object) -> None:
        self._loop.call_later(self._delay_s(delay_s_max), work, *arguments)

    def _delay_s(self, delay_s_max: float) -> float:
        if self._environment.is_calm():
            delay_s_max = min(delay_s_max, *DELAYS_S_MAX)
        return self._random.random() ** 2 * delay_s_max

    def _spawn(self, work: Callable[..., Awaitable[None]], *arguments: object) -> None:
        async def guarded() -> None:
            try:
                await work(*arguments)
            except Exception as error:  # noqa: BLE001  whatever goes wrong ends the member
                self._environment.fail(error)

        task = self._loop.create_task(guarded())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
