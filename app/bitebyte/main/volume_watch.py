"""Monitors free space on PostgreSQL's volume. A full disk stops the server, so this works without
it. It polls in the background, never during a request, because a volume may hang."""

import asyncio
import contextlib
import os
from collections.abc import AsyncGenerator
from pathlib import Path
from typing import Final

import structlog

from bitebyte.main.leadership_handover import let_another_lead
from bitebyte.main.member import OpenMember
from bitebyte.node.members.disk_space import LAST_BYTES, DiskFull, Volume, judge_room, judge_volume
from bitebyte.raft.messages import MsgApp, MsgHeartbeatResp, MsgProp
from bitebyte.telemetry.catalogue.database import DatabaseMetrics

INTERVAL_S: Final = 0.25
"""Even the busiest member writes only a few MiB in this time."""

SLOW_INTERVAL_S: Final = 1.0
SLOW_FREE_BYTES_MIN: Final = 2**30
"""The volume is polled at the slow interval while it has this much free space."""

log = structlog.get_logger()


class VolumeWatch:
    """Reports the free space of `folder`'s volume to the metrics and the member. `folder` is None
    if the database is on a volume that this process cannot see."""

    def __init__(self, folder: Path | None, metrics: DatabaseMetrics) -> None:
        self._folder = folder
        self._metrics = metrics
        self._member: OpenMember | None = None
        self._volume: Volume | None = None
        self._has_been_full = False
        self._sits_out = asyncio.Event()

    @contextlib.asynccontextmanager
    async def telling(self, member: OpenMember) -> AsyncGenerator[None]:
        """Keeps the member informed of the volume's state for the duration of the context."""
        self._member = member
        self._tell()
        handing_over = asyncio.create_task(self._hand_over_when_full(member))
        try:
            yield
        finally:
            self._member = None
            handing_over.cancel()

    async def has_been_full(self) -> bool:
        """Returns whether the volume was full at any time since the last call. An idle member
        notices only later that its PostgreSQL has stopped."""
        await self._look()
        has_been, self._has_been_full = self._has_been_full, False
        return has_been

    async def run(self) -> None:
        """Polls the volume until cancelled."""
        while True:
            await self._look()
            self._tell()
            is_tight = self._volume is not None and self._volume.free_bytes < SLOW_FREE_BYTES_MIN
            await asyncio.sleep(INTERVAL_S if is_tight else SLOW_INTERVAL_S)

    async def _look(self) -> None:
        if self._folder is None:
            return
        try:
            found = await asyncio.to_thread(os.statvfs, self._folder)
        except OSError:  # not created yet, or no longer mounted
            self._volume = None
            self._metrics.volume_size.clear()
            self._metrics.volume_available.clear()
            return
        size_bytes, free_bytes = found.f_blocks * found.f_frsize, found.f_bavail * found.f_frsize
        self._volume = judge_volume(size_bytes, free_bytes, self._volume)
        self._has_been_full |= self._volume is not None and self._volume.is_full
        self._metrics.volume_size.set(size_bytes)
        self._metrics.volume_available.set(free_bytes)

    def _tell(self) -> None:
        if self._member is not None:
            _keep_within(self._member, self._volume)
            if self._member.node.no_room is DiskFull.SITS_OUT:
                self._sits_out.set()

    async def _hand_over_when_full(self, member: OpenMember) -> None:
        while True:
            await self._sits_out.wait()
            self._sits_out.clear()
            if member.node.no_room is DiskFull.SITS_OUT:
                await let_another_lead(member.node)


def _keep_within(member: OpenMember, volume: Volume | None) -> None:
    """Stops a full member's log from growing by dropping messages, which Raft always tolerates.

    While the whole cluster is read-only, the member still accepts the few remaining entries: those
    already in flight, and the no-op that a new leader needs before it can serve reads.
    """
    node, keeper = member.node, member.node.keeper
    keeper.own_volume = volume
    reports = keeper.reports(node.conf_state)
    no_room = judge_room(node.identity.member_id, node.conf_state, reports, is_full=keeper.is_full)
    if no_room is not node.no_room:
        free_bytes = volume and volume.free_bytes
        if no_room is None:
            log.info("node.writes_again", free_bytes=free_bytes)
        else:
            log.error("node.takes_no_writes", reason=no_room.value, free_bytes=free_bytes)
    node.no_room = no_room
    is_spent = volume is not None and volume.free_bytes < LAST_BYTES
    is_needed = node.leading_term or node.sizes().proposals_open
    node.is_left_behind = no_room is DiskFull.SITS_OUT and (is_spent or not is_needed)
    if node.leading_term:
        member.links.drop(*([MsgProp] if is_spent else []))
    elif node.is_left_behind:
        # Each heartbeat response would make the leader resend entries or a snapshot.
        member.links.drop(MsgApp, MsgHeartbeatResp)
    else:
        member.links.drop(*([MsgApp] if is_spent else []))
