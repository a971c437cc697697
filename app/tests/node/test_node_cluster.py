"""Three members with real databases: any of them takes commands, all agree, one may be missing."""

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


def test_a_read_at_a_follower_sees_what_was_confirmed_before_it(tmp_path: Path) -> None:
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


def test_a_command_outlives_the_leader_that_it_was_meant_for(tmp_path: Path) -> None:
    """It is proposed again to the next leader, once it is certain that the first is lost."""

    async def scenario(cluster: Cluster) -> None:
        leader, follower = cluster.number_of_leader(), cluster.numbers_of_followers()[0]
        await cluster.stop(leader)
        node = cluster.members[follower].node
        proposed = await node.propose(register("late@example.org"), timeout_s=DEADLINE_S)
        assert proposed.result.__class__.__name__ == "Accepted"
        assert node.status().leader_id != leader

    run_cluster(tmp_path, 3, scenario)


def test_a_command_waits_until_the_leader_can_be_spoken_to(tmp_path: Path) -> None:
    """A member hears the leader over the leader's connection, and may have none of its own yet."""

    async def scenario(cluster: Cluster) -> None:
        leader, follower = cluster.number_of_leader(), cluster.numbers_of_followers()[0]
        member = cluster.members[follower]
        peers = list(member.links.peers.values())
        member.links.set_peers([peer for peer in peers if peer.id != leader])
        proposing = asyncio.create_task(
            member.node.propose(register("early@example.org"), timeout_s=DEADLINE_S)
        )
        for n in range(5):  # the term goes on: nobody could tell that something in it was lost
            await cluster.leader.propose(register(f"{n}@example.org"), timeout_s=DEADLINE_S)
        member.links.set_peers(peers)
        proposed = await proposing
        assert proposed.result.__class__.__name__ == "Accepted"

    run_cluster(tmp_path, 3, scenario)


def test_a_member_that_was_away_catches_up_from_its_own_disk_and_its_peers(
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


def test_without_a_quorum_nothing_is_confirmed_and_the_caller_is_told(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        leader = cluster.number_of_leader()
        for follower in cluster.numbers_of_followers():
            await cluster.stop(follower)
        node = cluster.members[leader].node
        with pytest.raises((OutcomeUnknown, NoLeader)):
            await node.propose(register("a@example.org"), timeout_s=EXPIRING_S)
        await until(lambda: node.status().role != "leader", "the leader to step down")
        # From now on it is certain that nothing is written.
        with pytest.raises(NoLeader):
            await node.propose(register("b@example.org"), timeout_s=EXPIRING_S)
        with pytest.raises(NoLeader):
            await node.read_barrier(timeout_s=EXPIRING_S)

    run_cluster(tmp_path, 3, scenario)


def test_an_empty_database_never_becomes_a_member_by_itself(tmp_path: Path) -> None:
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
