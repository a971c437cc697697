"""Tests replication and failover on three members with real databases."""

import asyncio
from pathlib import Path

import pytest
import uvloop
from member_waiting import until
from node_cluster import Cluster, run_cluster
from node_commands import register

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.kernel.entity import Key
from bitebyte.main import open_member
from bitebyte.node.types import NoLeader, OutcomeUnknown
from bitebyte.repository.errors import DatabaseInUse, EmbeddedPostgresError, ForeignDatabase
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components", order=1)


EXPIRING_S = 0.5
"""The timeout of a call that cannot succeed. The test waits for it to expire."""


def test_any_member_takes_commands_and_all_agree_on_the_state(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        proposed = await asyncio.gather(
            *[
                node.propose(register(f"{number}-{n}@example.org"), timeout_s=DEADLINE_S)
                for number, node in enumerate(cluster.nodes)
                for n in range(20)
            ]
        )
        assert len({p.index for p in proposed}) == 60, "one place in the log for each"
        last = max(p.index for p in proposed)
        for node in cluster.nodes:
            await node.progress.wait_flushed(last, timeout_s=DEADLINE_S)
        assert len({node.progress.hash_at(last) for node in cluster.nodes}) == 1
        for member in cluster.members.values():
            stored = [row async for row in member.database.state.all_rows()]
            assert sum(isinstance(row, Account) for row in stored) == 60

    run_cluster(tmp_path, 3, scenario)


def test_quiet_leader_tells_every_follower_of_a_commit_without_a_heartbeat(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        for node in cluster.nodes:
            node._loop._ticker.cancel()
        done = await cluster.leader.propose(register("a@example.org"), timeout_s=DEADLINE_S)
        await until(
            lambda: all(node.applied_index >= done.index for node in cluster.nodes), "all applied"
        )

    run_cluster(tmp_path, 3, scenario)


def test_linearizable_read_at_a_follower_sees_earlier_confirmed_writes(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        leader = cluster.members[cluster.number_of_leader()].node
        followers = [cluster.members[n].node for n in cluster.numbers_of_followers()]
        for n in range(30):
            command = register(f"{n}@example.org")
            await leader.propose(command, timeout_s=DEADLINE_S)
            key = Key("account", (command.id,))
            for follower in followers:
                await follower.read_barrier(timeout_s=DEADLINE_S)
                assert key in await follower.rows([key])

    run_cluster(tmp_path, 3, scenario)


def test_command_sent_to_a_failed_leader_is_committed_by_the_next(tmp_path: Path) -> None:
    """The follower proposes the command again once the first proposal is certainly lost."""

    async def scenario(cluster: Cluster) -> None:
        leader, follower = cluster.number_of_leader(), cluster.numbers_of_followers()[0]
        await cluster.stop(leader)
        node = cluster.members[follower].node
        proposed = await node.propose(register("late@example.org"), timeout_s=DEADLINE_S)
        assert proposed.result.__class__.__name__ == "Accepted"
        assert node.status().leader_id != leader

    run_cluster(tmp_path, 3, scenario)


def test_follower_holds_a_command_until_it_is_connected_to_the_leader(tmp_path: Path) -> None:
    """A member can receive from the leader before its own outgoing connection is open."""

    async def scenario(cluster: Cluster) -> None:
        leader, follower = cluster.number_of_leader(), cluster.numbers_of_followers()[0]
        member = cluster.members[follower]
        peers = list(member.links.peers.values())
        member.links.set_peers([peer for peer in peers if peer.id != leader])
        proposing = asyncio.create_task(
            member.node.propose(register("early@example.org"), timeout_s=DEADLINE_S)
        )
        for n in range(5):  # the term stays the same, so a lost proposal would go unnoticed
            await cluster.leader.propose(register(f"{n}@example.org"), timeout_s=DEADLINE_S)
        member.links.set_peers(peers)
        proposed = await proposing
        assert proposed.result.__class__.__name__ == "Accepted"

    run_cluster(tmp_path, 3, scenario)


def test_restarted_member_catches_up_to_the_same_state_hash(
    tmp_path: Path,
) -> None:
    async def scenario(cluster: Cluster) -> None:
        away = cluster.numbers_of_followers()[0]
        await cluster.nodes[0].propose(register("before@example.org"), timeout_s=DEADLINE_S)
        await cluster.stop(away)
        leader = cluster.members[cluster.number_of_leader()].node
        for n in range(50):
            await leader.propose(register(f"{n}@example.org"), timeout_s=DEADLINE_S)
        back = await cluster.start(away)
        index = leader.applied_index
        await until(lambda: back.applied_index >= index, "the member to catch up")
        assert back.progress.hash_at(index) == leader.progress.hash_at(index)

    run_cluster(tmp_path, 3, scenario)


def test_writes_and_reads_fail_without_a_quorum(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        leader = cluster.number_of_leader()
        for follower in cluster.numbers_of_followers():
            await cluster.stop(follower)
        node = cluster.members[leader].node
        with pytest.raises((OutcomeUnknown, NoLeader)):
            await node.propose(register("a@example.org"), timeout_s=EXPIRING_S)
        await until(lambda: node.status().role != "leader", "the leader to step down")
        # After the leader has stepped down, the error is definite: nothing was written.
        with pytest.raises(NoLeader):
            await node.propose(register("b@example.org"), timeout_s=EXPIRING_S)
        with pytest.raises(NoLeader):
            await node.read_barrier(timeout_s=EXPIRING_S)

    run_cluster(tmp_path, 3, scenario)


def test_node_refuses_an_empty_database_without_bootstrap_or_one_of_another_cluster(
    tmp_path: Path,
) -> None:
    async def whole() -> None:
        cluster = Cluster(tmp_path, 1)
        with pytest.raises(ForeignDatabase, match="--bootstrap"):
            await cluster.start(1)
        await cluster.start(1, bootstrap=True)
        await cluster.stop(1)
        foreign = cluster.config(1, bootstrap=True, cluster_id=4712)
        with pytest.raises(ForeignDatabase, match="--cluster-id 4711, or"):
            async with open_member(foreign):
                pass

    uvloop.run(whole())


def test_two_processes_cannot_share_one_data_directory(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        with pytest.raises((DatabaseInUse, EmbeddedPostgresError)):
            async with open_member(cluster.config(1, bootstrap=False)):
                pass

    run_cluster(tmp_path, 1, scenario)
