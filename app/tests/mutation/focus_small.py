"""Biases small-world plans towards combinations of events that are rare even there."""

from random import Random

import msgspec

from bitebyte_simulation.buggify import KEPT_ENTRIES
from bitebyte_simulation.plan import HERE, LEADER, DiskOptions, Fault, Operation, Plan


def _busy(plan: Plan, faults: list[Fault], *, voter_count: int, pause_s: float) -> Plan:
    operations = tuple(
        Operation(
            at_s=round(pause_s * turn, 3), client=turn % 2, kind="restock", member=1 + turn % 2
        )
        for turn in range(int(plan.fault_s / pause_s))
    )
    return msgspec.structs.replace(
        plan,
        mode="safety",
        voter_count=voter_count,
        faults=tuple(sorted(faults, key=lambda fault: fault.at_s)),
        operations=operations,
        disk=DiskOptions(),
    )


def _snapshots_for(member: int, plan: Plan) -> list[Fault]:
    return [
        Fault(at_s=round(0.04 * turn, 3), kind="snapshot", members=(member,))
        for turn in range(int(plan.fault_s / 0.04))
    ]


def overtaking_snapshots(plan: Plan) -> Plan:
    """Returns a plan in which snapshots overtake a member's appends, and it campaigns on
    arrival."""
    random = Random(f"{plan.seed}/overtaking snapshots")
    faults = _snapshots_for(3, plan)
    for turn in range(2, 14):
        at_s = round(0.4 * turn, 3)
        faults += [
            Fault(at_s=at_s, kind="clog", members=(3,), duration_s=random.choice([0.1, 0.2, 0.3])),
            Fault(at_s=at_s + 0.1, kind="campaign", members=(HERE,), after="snapshot_arrived"),
        ]
    return _busy(plan, faults, voter_count=3, pause_s=0.04)


def snapshots_for_deposed_leaders(plan: Plan) -> Plan:
    """Returns a plan in which partitioned leaders with unreplicated entries receive snapshots."""
    faults = [Fault(at_s=at_s, kind="partition", members=(LEADER,)) for at_s in (1.0, 2.6, 4.2)]
    faults += [Fault(at_s=0.8, kind="transfer", members=(LEADER,), amount=1)]
    faults += _snapshots_for(1, plan) + _snapshots_for(2, plan)
    plan = _busy(plan, faults, voter_count=3, pause_s=0.05)
    return msgspec.structs.replace(plan, bounds={KEPT_ENTRIES: 0})


def there_and_back(plan: Plan) -> Plan:
    """Returns a plan in which a member is partitioned while another is demoted, and has not
    flushed since its snapshot when the other is promoted again."""
    faults: list[Fault] = []
    for at_s in (0.2, 3.0):
        faults += [
            Fault(at_s=at_s, kind="partition", members=(4,), duration_s=1.6),
            Fault(at_s=at_s + 0.8, kind="reseat", members=(3,)),
            Fault(at_s=at_s + 1.6, kind="reseat", members=(3,), after="snapshot_installed"),
        ]
    plan = _busy(plan, faults, voter_count=4, pause_s=0.15)
    return msgspec.structs.replace(plan, bounds={**plan.bounds, "FLUSH_INTERVAL": 200})


def unheard_answers(plan: Plan) -> Plan:
    """Returns a plan in which a member forwards an admin request, receives nothing until a
    snapshot arrives, and then sees a leader change."""
    faults: list[Fault] = []
    for at_s, heir in ((0.2, 1), (3.0, 2)):
        faults += [
            Fault(at_s=at_s, kind="administer", members=(4,)),
            Fault(at_s=at_s, kind="deaf", members=(4,), duration_s=1.5, after="change_appended"),
            Fault(at_s=at_s + 2.0, kind="transfer", members=(LEADER,), amount=heir),
        ]
    return _busy(plan, faults, voter_count=4, pause_s=0.15)
