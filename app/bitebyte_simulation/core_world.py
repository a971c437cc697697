"""The `core` world: Raft cores on the usual disks and network, without nodes or a bar."""

from collections.abc import Collection, Sequence

from bitebyte.domain.codec import EMPTY_STATE_HASH
from bitebyte.node.apply.configuration import ids_of
from bitebyte.node.meter import NodeMeter
from bitebyte.raft.messages import MsgSnap, PeerMessage
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.types import Entry
from bitebyte.transport.frames import StatusReport
from bitebyte_simulation.buggify import KEPT_ENTRIES
from bitebyte_simulation.configurations import conf_state_after
from bitebyte_simulation.core_driver import CoreDriver
from bitebyte_simulation.oracle import Oracle
from bitebyte_simulation.trace_text import brief
from bitebyte_simulation.world import KEPT_ENTRIES_DEFAULT, Incarnation, Member, World


class ConfigurationOracle(Oracle):
    """An oracle that tracks only membership changes and ignores the content of other entries."""

    def apply(self, entry: Entry) -> None:
        self.conf_states.append(conf_state_after(self.conf_states[-1], entry))
        self.hashes.append(EMPTY_STATE_HASH)


class CoreWorld(World):
    """A world whose members run a `CoreDriver` instead of a node."""

    oracle_class = ConfigurationOracle

    def _build_node(self, member: Member, life: Incarnation, raw: RawNode) -> None:
        life.driver = CoreDriver(
            raw,
            life.session,
            _Environment(self, member, life),
            tick_s=self.plan.tick_s,
            kept_entries=self.plan.bounds.get(KEPT_ENTRIES, KEPT_ENTRIES_DEFAULT),
            random=self.random(f"driver {member.id}.{member.starts}"),
            meter=NodeMeter(*self._meters),
        )

    def _deliver(
        self, sender: int, receiver: int, batch: Sequence[PeerMessage] | StatusReport
    ) -> None:
        assert not isinstance(batch, StatusReport), "only nodes report"
        self.step_at(sender, receiver, batch)

    def step_at(self, sender: int, receiver: int, batch: Sequence[PeerMessage]) -> bool:
        """Delivers a batch to the receiver's driver. Returns False if the receiver is down."""
        life = self.members[receiver].life
        if life is None or not isinstance(life.driver, CoreDriver):
            return False
        if self.trace is not None:
            self.note(f"{sender} -> {receiver}: {brief(batch)}")
        life.loop.call_soon(life.driver.step, *batch)
        return True

    def removed_ids(self) -> tuple[int, ...]:
        conf_states = self.oracle.conf_states
        ever = {member_id for one in set(conf_states) for member_id in ids_of(one)}
        return tuple(sorted(ever - ids_of(conf_states[-1])))


class _Environment:
    """Implements `DriverEnvironment` for one process."""

    def __init__(self, world: CoreWorld, member: Member, life: Incarnation) -> None:
        self._world = world
        self._member = member
        self._life = life
        self._check = world.check_sent(life)

    def send(self, messages: Sequence[PeerMessage]) -> None:
        batches: dict[int, list[PeerMessage]] = {}
        for message in messages:
            self._check(message)
            batches.setdefault(message.to, []).append(message)
        for peer_id, batch in batches.items():
            self._world.network.send(self._member.id, peer_id, batch)

    def hand_over(self, snapshot: MsgSnap) -> bool:
        link = (snapshot.sender, snapshot.to)
        world = self._world
        return not world.network.is_cut_either_way(link) and world.step_at(*link, (snapshot,))

    def is_calm(self) -> bool:
        return self._world.scheduler.now_s > self._world.plan.fault_s

    def retired_ids(self) -> Collection[int]:
        return self._world.removed_ids()

    def fail(self, error: BaseException) -> None:
        self._life.loop.call_soon(self._world.on_failed, self._member, self._life, error)
