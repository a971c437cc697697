"""Scripted plans for bugs that random faults almost never trigger.

Every message has the same latency, so that a fault can be timed between two given messages. The
seed controls only the election timeouts and disk latencies.
"""

import msgspec

from bitebyte_simulation.plan import (
    LEADER,
    DiskOptions,
    Fault,
    NetworkOptions,
    Operation,
    Plan,
)

HOP_S = 0.03
"""The one-way latency of every message. A disk write takes a small fraction of it."""
ELECTED_S = 0.14
"""The time from the start of a campaign until the no-op is sent: two round trips and two writes."""
ELECTION_S = 0.6
"""The minimum election timeout, for which a member refuses votes after hearing a leader."""
SIZE_OF_ONE_ENTRY = 1


def _scripted(
    plan: Plan, faults: tuple[Fault, ...], operations: tuple[Operation, ...], **raft: int
) -> Plan:
    return msgspec.structs.replace(
        plan,
        mode="safety",
        faults=tuple(sorted(faults, key=lambda fault: fault.at_s)),
        operations=operations,
        raft=raft,
        bounds={},
        network=NetworkOptions(delay_s_min=HOP_S, delay_s_max=HOP_S),
        disk=DiskOptions(write_s_max=0.002),
    )


def figure_eight(plan: Plan) -> Plan:
    """Scripts Figure 8 of the Raft paper, in which an entry stored on a majority is overwritten.

    (a) Member 1 leads, and one of its entries reaches only member 2. (b) Member 5 is elected by
    3 and 4, and is partitioned before it replicates its own entry. (c) Member 1 is re-elected
    and sends the old entry to 3 and 4, one entry per message. Before its new entry follows, it
    is partitioned together with member 2. (d) Member 5 is re-elected.
    """
    a_s = 2.0
    b_s = a_s + ELECTION_S - 0.04  # its request arrives as member 1's lease expires
    isolated_s = b_s + ELECTED_S
    c_s = isolated_s + 0.35
    # The first append is rejected, the second has the old entry, and the third would have the new.
    cut_s = c_s + 4 * HOP_S + 4 * HOP_S + 0.018
    faults = (
        Fault(at_s=0.5, kind="transfer", members=(LEADER,), amount=1),
        Fault(at_s=a_s, kind="partition", members=(1, 2), duration_s=isolated_s - a_s),
        Fault(at_s=b_s, kind="campaign", members=(5,)),
        Fault(at_s=isolated_s, kind="partition", members=(5,), duration_s=cut_s - isolated_s),
        # Member 1 learns the current term from the rejections of a first campaign.
        Fault(at_s=c_s - 3 * HOP_S, kind="campaign", members=(1,)),
        Fault(at_s=c_s, kind="campaign", members=(1,)),
        Fault(at_s=cut_s, kind="partition", members=(1, 2), duration_s=4.0),
    )
    operations = (Operation(at_s=a_s + 0.05, client=0, kind="restock", member=1),)
    plan = msgspec.structs.replace(plan, voter_count=5)
    return _scripted(plan, faults, operations, size_per_message_bytes_max=SIZE_OF_ONE_ENTRY)
