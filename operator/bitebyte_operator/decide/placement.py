"""Computes how many machines or zones a cluster can lose. This is only reported to users."""

from collections import Counter
from collections.abc import Callable
from itertools import accumulate
from typing import Final

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.situation import Situation, quorum_of
from bitebyte_operator.model.observed import Pod

REDUNDANT_VOTERS_MIN: Final = 3
"""Fewer voters tolerate no failure, wherever they run."""


def fault_tolerance(situation: Situation) -> int:
    """Returns how many healthy voters can fail without losing quorum."""
    healthy = sum(situation.can_write(voter) for voter in situation.voters)
    return max(0, healthy - quorum_of(len(situation.voters)))


def domain_tolerance(situation: Situation, domain_of: Callable[[Pod], str]) -> int | None:
    """Returns how many failure domains can fail, assuming that the largest fail first. Returns None
    without a leader, or if a healthy voter's domain is unknown."""
    pods = (situation.pod_of(voter) for voter in situation.voters if situation.can_write(voter))
    sizes = Counter(domain_of(pod) if pod else "" for pod in pods)
    if not sizes or "" in sizes:
        return None
    spare = fault_tolerance(situation)
    return sum(lost <= spare for lost in accumulate(sorted(sizes.values(), reverse=True)))


def placement_warning(situation: Situation) -> str:
    """Returns a warning if one machine holds a quorum. The previous value is kept during an
    election or a pod restart, so that the event is not repeated."""
    machines = {voter: pod.node for voter in situation.voters if (pod := situation.pod_of(voter))}
    voters = len(situation.voters)
    if not machines or len(machines) < voters or "" in machines.values():
        return situation.status.placement_warning
    [(machine, count)] = Counter(machines.values()).most_common(1)
    if voters < REDUNDANT_VOTERS_MIN or count < quorum_of(voters):
        return ""
    last = max((one for one in machines if machines[one] == machine), key=lambda one: one.name)
    return (
        f"{count} of {voters} voters run on {machine}. Losing that node would stop the cluster "
        "and could lose confirmed orders. When another node is available, move "
        f"{last.name} to it: {remedies.replace_member(situation.desired, last.id)}"
    )
