"""Reports the cluster's status as this node sees it."""

import msgspec

from bitebyte.domain.accounts.account import Account, Role
from bitebyte.node.members.disk_space import is_majority
from bitebyte.node.members.outage import blocking_entry, find_outage
from bitebyte.node.members.peer_clocks import is_log_ahead
from bitebyte.node.types import NodeStatus
from bitebyte.service.cluster.health_summary import HealthSummary, backups_of, machine_of, may_fail
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied


class ClusterView(msgspec.Struct, frozen=True):
    """The node's status, and its state hash after `hash_index`."""

    status: NodeStatus
    hash_index: int
    hash: str
    future_log_time_ms: int | None = None
    """The log time, if it is ahead of this node's clock."""


class Cluster:
    def __init__(self, backend: Backend) -> None:
        self._backend = backend
        self._node = backend.node

    @property
    def applied_index(self) -> int:
        return self._node.applied_index

    def view(self, at: int | None) -> ClusterView:
        """Returns the status with the state hash at index `at`, by default the latest. Raises
        Denied `index_not_kept`."""
        status = self._node.status()
        log_time_ms = self._node.applied_at_ms
        future_ms = log_time_ms if is_log_ahead(log_time_ms, self._backend.now_ms()) else None
        if at is None:
            return ClusterView(status, status.applied_index, status.state_hash, future_ms)
        found = self._node.progress.hash_at(at)
        if found is None:
            raise Denied(
                "index_not_kept",
                f"This node keeps the hashes of its last 10,000 indexes, up to"
                f" {status.applied_index}; {at} is not among them.",
            )
        return ClusterView(status, at, found, future_ms)

    async def upkeep(self, caller: Caller) -> HealthSummary | None:
        """Returns the health summary for a merchant, or None for other callers. It must work during
        an outage, so it waits for no other member. Raises DatabaseUnavailable."""
        key = Account.at(caller.account_id)
        account = (await self._backend.rows((key,))).get(key)
        if not isinstance(account, Account) or account.role != Role.MERCHANT:
            return None
        status, now_ms = self._node.status(), self._backend.now_ms()
        own_id = status.member_id
        up = self._node.healthy_ids() | {own_id}
        halts = [one.halted_at for one in status.members if one.is_voter and one.id in up]
        return HealthSummary(
            outage=find_outage(
                has_quorum=is_majority(self._node.conf_state, up),
                has_leader=self._node.has_leader,
                is_read_only=status.is_read_only,
                is_halted=blocking_entry(halts) is not None,
            ),
            may_fail=may_fail(self._node.conf_state, self._node.healthy_ids()),
            machines=tuple(
                machine_of(member, is_own=member.id == own_id, now_ms=now_ms)
                for member in status.members
            ),
            backups=backups_of(self._node.keeper.backups(self._node.healthy_ids()), now_ms=now_ms),
        )
