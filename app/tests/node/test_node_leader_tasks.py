"""A new leader's background tasks start from everything that the previous leader committed."""

import asyncio
from pathlib import Path

import pytest
from member_waiting import until
from node_cluster import Cluster, run_cluster
from node_commands import register

from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.leader_tasks import poll_while_leader
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")


def test_leader_task_first_runs_after_all_confirmed_entries_are_flushed(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        flushed_indexes = list[int]()
        followers = [cluster.members[number].node for number in cluster.numbers_of_followers()]

        async def look() -> None:
            flushed_indexes.append(cluster.leader.progress.flushed_index)

        backends = [Backend(node=node, queries=None, clock=None, ids=None) for node in followers]
        for node in followers:
            node._loop.applier._pump_waits = True  # as if blocked by a slow read
        confirmed = await cluster.leader.propose(register("ada@example.org"), timeout_s=DEADLINE_S)
        await cluster.stop(cluster.number_of_leader())
        await until(lambda: any(node.leading_term for node in followers), "another leads")
        looking = [
            asyncio.create_task(poll_while_leader(backend, look, every_s=0, work="test"))
            for backend in backends
        ]
        try:
            for node in followers:
                node._loop.applier._resume()
            await until(lambda: bool(flushed_indexes), "it looks")
        finally:
            for task in looking:
                task.cancel()
        assert flushed_indexes[0] >= confirmed.index

    run_cluster(tmp_path, 3, scenario)


def test_leader_task_is_reset_if_leadership_moved_away_and_back_between_polls(
    tmp_path: Path,
) -> None:
    async def scenario(cluster: Cluster) -> None:
        node, other = cluster.leader, cluster.members[cluster.numbers_of_followers()[0]].node
        calls = list[str]()

        async def look() -> None:
            calls.append("look")
            if calls.count("look") == 1:
                await node.transfer_leader(other.identity.member_id, timeout_s=DEADLINE_S)
                await other.transfer_leader(node.identity.member_id, timeout_s=DEADLINE_S)
                await until(lambda: bool(node.leading_term), "it leads again")

        backend = Backend(node=node, queries=None, clock=None, ids=None)
        looking = asyncio.create_task(
            poll_while_leader(
                backend, look, every_s=0, work="test", rest=lambda: calls.append("rest")
            )
        )
        try:
            await until(lambda: calls.count("look") > 1, "it looks again")
        finally:
            looking.cancel()
        assert calls[calls.index("look") + 1] == "rest"

    run_cluster(tmp_path, 3, scenario)
