"""A single node without peers, on an in-memory disk that a test can stall or break."""

import asyncio
import contextlib
import random
from collections.abc import AsyncGenerator, Collection, Mapping, Sequence
from typing import Any

from member_waiting import until

from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.node.apply.idempotency_filter import SeenKeys
from bitebyte.node.members.membership import MembershipView
from bitebyte.node.node import Node
from bitebyte.node.replication.loop import NodeLoop
from bitebyte.node.types import NodeOptions
from bitebyte.raft.messages import PeerMessage, StorageAppend
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.types import ConfState, Entry
from bitebyte.repository.types import AppliedEntry, FlushBatch, Identity
from bitebyte.transport.frames import Messages, StatusReport, encode_frame
from bitebyte_e2e.nodes.node_deaths import expected_failure, watch_member
from bitebyte_simulation.disk import Disk


async def write_at_once() -> None:
    """A write hook that returns immediately, like a healthy disk."""


async def hang() -> None:
    """A write hook that never returns, like a stalled disk."""
    await asyncio.Event().wait()


class MemoryStorage:
    """Implements the node's Log, StateStorage and EventArchive in memory. A test can replace the
    `before_append` and `before_flush` hooks, which are awaited before each write."""

    def __init__(self, disk: Disk) -> None:
        self.disk = disk
        self.before_append = self.before_flush = write_at_once

    async def append(self, appends: Sequence[StorageAppend]) -> None:
        await self.before_append()
        for append in appends:
            self.disk.write_log(append)

    async def fetch(self, low: int, high: int, bytes_max: int) -> Sequence[Entry]:
        del bytes_max
        return [entry for i in range(low, high) if (entry := self.disk.entry(i)) is not None]

    async def compact(self, through_index: int) -> None:
        self.disk.compact(through_index)

    async def load(self, keys: Collection[Key]) -> Mapping[Key, Entity]:
        return {key: self.disk.rows[key] for key in keys if key in self.disk.rows}

    async def flush(self, batch: FlushBatch) -> None:
        await self.before_flush()
        self.disk.write_state(batch)

    async def events_after(self, index: int, limit: int) -> Sequence[AppliedEntry]:
        return [one for one in self.disk.applied if one.index > index and one.events][:limit]

    async def oldest_event_index(self) -> int:
        return 1


class SentLinks:
    """Fake peer links that record outgoing messages without delivering them."""

    def __init__(self) -> None:
        self.messages: list[PeerMessage] = []
        self.report_count = 0

    def send(self, peer_id: int, messages: Sequence[PeerMessage]) -> None:
        del peer_id
        encode_frame(Messages(tuple(messages)))  # as on a real link, the frame must fit
        self.messages += messages

    def broadcast(self, report: StatusReport) -> None:
        del report
        self.report_count += 1

    def is_connected(self, peer_id: int) -> bool:
        del peer_id
        return True

    def set_peers(self, peers: object) -> None:
        del peers

    async def open_snapshot(self, peer_id: int, begin: object) -> Any:
        raise OSError(f"nobody is at {peer_id}, {begin}")


class LoneNode:
    def __init__(self, voters: tuple[int, ...], **parts: Any) -> None:
        self.storage = MemoryStorage(Disk(ConfState(voters=voters)))
        self.links = SentLinks()
        stored = self.storage.disk.load()
        options = NodeOptions(tick_s=0.01)
        loop = NodeLoop(
            identity=Identity(1, 1, "node-1"),
            options=options,
            raw=RawNode(
                options.raft_config(1),
                hard_state=stored.hard_state,
                conf_state=stored.conf_state,
                term_runs=stored.term_runs,
                first_index=stored.first_index,
                last_index=stored.last_index,
                entries=stored.entries,
                applied_index=stored.applied_index,
                random=random.Random(1),
            ),
            stored=stored,
            hash_history=[],
            log_storage=self.storage,
            state_storage=self.storage,
            event_archive=self.storage,
            membership=MembershipView(own_id=1, members=[], program_version="0", own_name="node-1"),
            seen_keys=SeenKeys(),
            random_base=1000,
            **parts,
        )
        self.node = Node(loop)

    async def failure(self) -> BaseException:
        await until(self.node.failed.done, "the member to fail")
        return await expected_failure(self.node)


@contextlib.asynccontextmanager
async def lone_node(voters: tuple[int, ...] = (1,), **parts: Any) -> AsyncGenerator[LoneNode]:
    """Runs a node, which leads if it is the only voter. `parts` are extra NodeLoop arguments."""
    lone = LoneNode(voters, **parts)
    watch_member(lone.node)
    lone.node.start(lone.links)
    try:
        if voters == (1,):
            await until(lambda: lone.node.is_caught_up and lone.node.role == "leader", "a leader")
        yield lone
    finally:
        await lone.node.stop()
