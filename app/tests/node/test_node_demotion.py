"""Tests demoting a member while the leader is promoting it."""

import asyncio

from bitebyte.domain.kernel.results import Accepted
from bitebyte.domain.kernel.roster import Cluster, ClusterMember
from bitebyte.node.members.administration import MemberAdministration
from bitebyte.node.propose.internal_commands import InternalCommands
from bitebyte.node.types import Proposed
from bitebyte.raft.confchange import apply_change
from bitebyte.raft.types import ConfChange, ConfState
from bitebyte_e2e.waiting import DEADLINE_S


class PromotingNode:
    """A fake node that promotes learner 3 just before it applies the next command."""

    leader_id = 1
    conf_state = ConfState(voters=(1, 2), learners=(3,))
    cluster = Cluster(members=(ClusterMember(3, "three", "three:7080", wants_vote=True),))

    def healthy_ids(self):
        return frozenset({1, 2, 3})

    async def read_barrier(self, *, timeout_s):
        return 1

    async def propose(self, command, *, timeout_s):
        self.conf_state = ConfState(voters=(1, 2, 3))
        return Proposed(3, Accepted(None))

    async def change_configuration(self, parts, command, *, timeout_s):
        self.conf_state = apply_change(self.conf_state, ConfChange(tuple(parts)))
        return Proposed(4, Accepted(None))


def test_learner_promoted_during_its_demotion_ends_as_a_learner() -> None:
    node = PromotingNode()
    commands = InternalCommands(member_id=1, random_base=0, log_time_ms=lambda: 0)

    async def demote() -> None:
        await MemberAdministration(node, commands).demote(3, timeout_s=DEADLINE_S)

    asyncio.run(demote())
    assert node.conf_state == ConfState(voters=(1, 2), learners=(3,))
