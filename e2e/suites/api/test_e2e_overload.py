"""Overload tests: more concurrent orders than a node may queue, and a stalled disk."""

import contextlib
import os
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest
from bench import cluster_setup, cpu
from bench.load import Target, allow_many_connections
from bench.overload import crowd
from bench.overload_clients import RETRY_AFTER_S
from bench.overload_cluster import filled_cluster

from bitebyte_e2e.waiting import pause

pytestmark = pytest.mark.part("load")


def test_overload_refuses_some_orders_and_stores_every_confirmed_one() -> None:
    allow_many_connections()
    with filled_cluster() as filled:
        target = Target(cluster_setup.thaw(filled.cluster), filled.load_file)
        # This call fails if the stored orders differ from the confirmed ones.
        figures = crowd(filled, target, pause_s=RETRY_AFTER_S, duration_s=4)
        assert 0 < figures["confirmed/s"] < figures["asked/s"]
        hashes = filled.cluster.state_hashes(filled.cluster.wait_settled())
        assert len(set(hashes.values())) == 1


def send(pids: list[int], sign: signal.Signals) -> None:
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):  # An autovacuum worker may have exited.
            os.kill(pid, sign)


def test_temporary_disk_stall_on_all_members_causes_no_election() -> None:
    with filled_cluster() as filled, ThreadPoolExecutor(1) as beside:
        cluster = filled.cluster
        cluster_setup.thaw(cluster)
        leader = cluster.wait_leader()
        filled.load(leader.name, 1, 1)
        cluster.wait_settled()
        databases = [pid for node in cluster.nodes.values() for pid in cpu.descendants(node.pid)]
        try:
            send(databases, signal.SIGSTOP)
            # The load fails if any order fails.
            ordering = beside.submit(filled.load, leader.name, 1, 4)
            pause(3.2)  # longer than a leader tolerates a stall of its own disk alone
        finally:
            send(databases, signal.SIGCONT)
        assert ordering.result().max_ms > 1_500
        assert cluster.wait_leader().term == leader.term
