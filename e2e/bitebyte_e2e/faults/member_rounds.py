"""Planned maintenance and lost members, as faults for a round under continuous load."""

import random
import shutil
import time
from collections.abc import Callable

from bitebyte_e2e.faults.rounds import Fault, Outage
from bitebyte_e2e.nodes import member_commands
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.workload import Workload
from bitebyte_e2e.waiting import wait_until

TRANSFERS = 8


def planned_operation(work: Callable[[Cluster, Workload, random.Random], None]) -> Fault:
    """Wraps planned maintenance as a fault that measures the longest gap between order
    responses."""

    def fault(cluster: Cluster, workload: Workload, chance: random.Random) -> Outage:
        begin_ns = time.monotonic_ns()
        work(cluster, workload, chance)
        cluster.wait_ready()
        end_ns = time.monotonic_ns()
        gap_s = workload.history.longest_gap_s(begin_ns, end_ns)
        failures = workload.history.failures_between(begin_ns, end_ns)
        return Outage(0.0, (end_ns - begin_ns) / 1e9, gap_s, len(failures))

    return fault


def transfer_in_a_loop(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    """Transfers leadership to a random other member, TRANSFERS times."""
    for _ in range(TRANSFERS):
        leader = cluster.wait_leader().name
        target = chance.choice([name for name in sorted(cluster.nodes) if name != leader])
        member_commands.transfer(cluster, target)
        workload.run_for(chance.uniform(0.1, 0.5))


def rolling_restart(cluster: Cluster, _: Workload, chance: random.Random) -> None:
    """Restarts each node gracefully, the leader last, as an upgrade does."""
    leader = cluster.wait_leader().name
    others = [name for name in sorted(cluster.nodes) if name != leader]
    chance.shuffle(others)
    for name in [*others, leader]:
        assert cluster.nodes[name].stop() == 0, cluster.nodes[name].log_tail()
        cluster.start(name)
        cluster.wait_ready(name)


def grow_and_shrink(cluster: Cluster, _: Workload, chance: random.Random) -> None:
    """Grows the cluster to five members, then removes the leader and one other member."""
    for name in ("node-4", "node-5"):
        joiner = cluster.start_joiner(name)
        wait_until(
            lambda node=joiner: cluster.is_admin_api_up(node),
            what=f"{name} waits to be added",
        )
        member_commands.add(cluster, joiner)
    assert member_commands.voters(cluster) == {f"node-{number}" for number in range(1, 6)}
    leader = cluster.wait_leader().name
    leaving = [leader, chance.choice([n for n in sorted(cluster.nodes) if n != leader])]
    for name in leaving:
        member_commands.remove(cluster, name)
    assert member_commands.voters(cluster) == set(cluster.nodes)


def replace_dead_member(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    """Destroys a member with its disk, and replaces it with `bitebyte member replace`."""
    victim = chance.choice(sorted(cluster.nodes))
    lose_disk(cluster, victim)
    workload.run_for(0.5)
    joiner = cluster.start_joiner(f"{victim}b")
    wait_until(
        lambda: cluster.is_admin_api_up(joiner),
        what=f"{joiner.spec.name} waits to be added",
    )
    member_commands.replace(cluster, victim, joiner)
    assert member_commands.voters(cluster) == set(cluster.nodes)


def lose_disk(cluster: Cluster, name: str) -> None:
    """Kills a node and deletes its data directory. Deletion is retried, because the node's
    database exits a moment later and may still be removing files."""
    cluster.kill(name)
    folder = cluster.nodes[name].spec.data_dir

    def is_gone() -> bool:
        shutil.rmtree(folder, ignore_errors=True)
        return not folder.exists()

    wait_until(is_gone, what=f"{folder} is gone")


def kill_some(cluster: Cluster, workload: Workload, chance: random.Random) -> Outage:
    """Kills between one and all members at once, then restarts them."""
    names = sorted(cluster.nodes)
    victims = chance.sample(names, chance.randint(1, len(names)))
    begin_ns = time.monotonic_ns()
    for name in victims:
        cluster.nodes[name].send_kill()
    for name in victims:
        cluster.nodes[name].reap()
    workload.run_for(chance.uniform(0.0, 1.0))
    started_s = time.monotonic()
    for name in victims:
        cluster.start(name)
    cluster.wait_ready()
    rejoin_s = time.monotonic() - started_s
    first = wait_until(
        lambda: workload.history.first_confirmation_after(begin_ns),
        what="an order confirmed after the kill",
    )
    return Outage((first.ended_ns - begin_ns) / 1e9, rejoin_s)
