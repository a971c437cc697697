"""Generates plans for the `small` and `core` worlds, where rare events are frequent and overlap.

These plans have few members, very short logs and constant membership changes. Many faults are
triggered by an event and target the member where it occurred, because random timing almost never
hits a window such as the milliseconds between a snapshot's arrival and its installation. Each plan
omits some kinds of fault, since one can mask another (Groce et al., "Swarm Testing", 2012).
"""

from random import Random

from bitebyte_simulation.buggify import KEPT_ENTRIES, RIVAL_SNAPSHOTS, UPKEEP_TICKS
from bitebyte_simulation.events import EVENTS
from bitebyte_simulation.plan import (
    HERE,
    LEADER,
    DiskOptions,
    Fault,
    NetworkOptions,
    Operation,
    Plan,
)

FAULT_S = 6.0

_WEIGHTS = {
    "partition": 6,
    "deaf": 2,
    "mute": 2,
    "clog": 2,
    "crash": 4,
    "pause": 1,
    "stall": 3,
    "write_fails": 0.3,
    "tail_lost": 0.5,
    "campaign": 3,
    "forget": 1,
    "transfer": 3,
    "reseat": 6,
    "change": 3,
}
_WEIGHTS_OF_NODES = {"administer": 6, "verify": 0.5}
_WEIGHTS_OF_CORES = {"snapshot": 10}


def small_plan(seed: int, world: str, mode: str) -> Plan:
    random = Random(f"{seed}/{world} plan")
    voter_count = random.choice([2, 3, 3, 3, 3, 4, 5])
    has_nodes = world == "small"
    bounds = {KEPT_ENTRIES: random.choice([0, 0, 1, 3])}
    if has_nodes:
        bounds = {
            KEPT_ENTRIES: random.choice([1, 1, 2]),
            UPKEEP_TICKS: random.choice([1, 2]),
            "RETRY_DELAY": random.choice([20, 200]),
            "FLUSH_INTERVAL": random.choice([5, 5, 30, 200]),
            "APPLY_DELAY": random.choice([4, 30, 200]),
            RIVAL_SNAPSHOTS: Random(f"{seed}/rivals").choice([0, 0, 1]),
        }
    weights = _WEIGHTS | (_WEIGHTS_OF_NODES if has_nodes else _WEIGHTS_OF_CORES)
    return Plan(
        seed=seed,
        mode=random.choice(["safety", "safety", "liveness"]) if mode == "both" else mode,
        world=world,
        voter_count=voter_count,
        raft=_raft(random, has_nodes=has_nodes),
        bounds=bounds,
        network=NetworkOptions(
            delay_s_max=random.choice([0.002, 0.01, 0.04]),
            loss=random.choice([0.0, 0.0, 0.03, 0.1]),
            duplication=random.choice([0.0, 0.05]),
            reordering=random.choice([0.0, 0.05, 0.2]),
            reordering_s_max=random.choice([0.05, 0.6]),
        ),
        disk=DiskOptions(
            write_s_max=random.choice([0.002, 0.01, 0.04]),
            read_s_max=random.choice([0.001, 0.02]),
            slow_chance=random.choice([0.0, 0.03, 0.1]),
            slow_s_max=random.choice([0.1, 0.4]),
        ),
        client_count=2,
        fault_s=FAULT_S,
        faults=_faults(random, weights, voter_count),
        operations=_operations(random, voter_count),
    )


def _raft(random: Random, *, has_nodes: bool) -> dict[str, int]:
    raft = {
        "election_ticks": random.choice([6, 8]),
        "disk_stall_ticks": 12,  # shorter than many stalls, unlike the default
        "heartbeat_ticks": random.choice([1, 2, 2]),
        "size_per_message_bytes_max": random.choice([1, 1024 * 1024]),
        "inflight_messages_max": random.choice([1, 2, 8]),
        "apply_size_bytes_max": random.choice([1, 1024 * 1024]),
        "log_cache_bytes_max": random.choice([1, 1024 * 1024]),
    }
    if not has_nodes:
        raft["defers_spare_appends"] = random.randrange(2)
        raft["defers_commit_notices"] = random.randrange(2)
        raft["unapplied_bytes_max"] = random.choice([16, 1024 * 1024, 1024 * 1024])
    return raft


def _faults(random: Random, weights: dict[str, float], voter_count: int) -> tuple[Fault, ...]:
    favoured = [weight * random.choice([0, 1, 1, 3]) for weight in weights.values()]
    if not any(favoured):
        favoured = list(weights.values())
    events = random.sample(EVENTS, random.choice([2, 4, len(EVENTS)]))
    faults: list[Fault] = []
    for kind in random.choices(list(weights), favoured, k=random.choice([15, 30, 60])):
        after = random.choice(["", random.choice(events)])
        anybody = random.randrange(1, voter_count + 2)
        member = random.choice([HERE, HERE, LEADER] if after else [LEADER, anybody, anybody])
        amount = 0
        if kind == "crash":
            amount = random.choice([0, random.randrange(1, 12)])
        elif kind == "transfer":
            amount = random.randrange(1, voter_count + 1)
        faults.append(
            Fault(
                at_s=round(random.random() * FAULT_S, 3),
                kind=kind,
                members=(member,),
                duration_s=round(random.choice([0.05, 0.3, 0.8]) * (0.5 + random.random()), 3),
                amount=float(amount),
                after=after,
            )
        )
    return tuple(sorted(faults, key=lambda fault: fault.at_s))


def _operations(random: Random, voter_count: int) -> tuple[Operation, ...]:
    operations = [
        Operation(
            at_s=round(random.random() * FAULT_S, 3),
            client=random.randrange(2),
            kind=random.choice(["order", "restock", "restock", "read_stock"]),
            target=random.randrange(6),
            quantity=random.choice([1, 1, 2]),
            member=random.randrange(1, voter_count + 1),
        )
        for _ in range(random.choice([15, 40, 80]))
    ]
    return tuple(sorted(operations, key=lambda operation: operation.at_s))
