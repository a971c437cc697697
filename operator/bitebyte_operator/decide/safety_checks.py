"""The checks that must pass before a voter is stopped or removed (safety rules 1, 3 and 4)."""

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.diagnosis import degradations
from bitebyte_operator.decide.situation import Situation, quorum_of
from bitebyte_operator.decide.verdict import Degradation
from bitebyte_operator.model.observed import Member
from bitebyte_operator.model.status import OperationType
from bitebyte_operator.model.steps import TransferLeader


def is_change_in_flight(situation: Situation) -> bool:
    """Returns whether a member is leaving or a learner awaits promotion (safety rule 1)."""
    is_leaving = any(member.state == "leaving" for member in situation.members)
    return is_leaving or any(learner.wants_vote for learner in situation.learners)


def may_restart(situation: Situation, member: Member) -> bool:
    """Checks that more voters than a quorum are healthy, and that a quorum is fit without this one
    (safety rule 3). A sole voter never passes: its downtime must be announced."""
    voters = situation.voters
    healthy = [voter for voter in voters if situation.is_healthy(voter)]
    others = [voter for voter in voters if voter.id != member.id and situation.is_fit(voter)]
    return len(healthy) > quorum_of(len(voters)) and len(others) >= quorum_of(len(voters))


def may_remove(situation: Situation, member: Member) -> bool:
    """Checks that more voters than a quorum are healthy (of two, both), and that a quorum of the
    remaining voters is fit (safety rule 3). For a lost member, only the second check applies."""
    voters = situation.voters
    healthy = [voter for voter in voters if situation.is_healthy(voter)]
    remaining = [voter for voter in voters if voter.id != member.id]
    fit = [one for one in remaining if situation.is_fit(one)]
    enough = min(quorum_of(len(voters)) + 1, len(voters))
    can_be_spared = situation.is_lost(member) or len(healthy) >= enough
    return bool(remaining) and can_be_spared and len(fit) >= quorum_of(len(remaining))


def may_replace(situation: Situation, member: Member) -> bool:
    """Checks that the healthy voters form a quorum without the lost one (safety rule 3)."""
    voters = situation.voters
    others = [voter for voter in voters if voter.id != member.id and situation.is_healthy(voter)]
    return len(others) >= quorum_of(len(voters))


def may_release_volume(situation: Situation, name: str) -> bool:
    """Checks that a quorum of other voters has caught up, so that this pod's volume can be released
    (safety rule 3). If the pod is a healthy voter, voters whose PVC is being deleted do not count.
    Otherwise they do, because a replacement can only improve their redundancy."""
    others = [one for one in situation.voters if one.name != name and situation.has_caught_up(one)]
    if situation.healthy_voter(name) is not None:
        deleting_ordinals = {
            claim.ordinal for claim in situation.observed.claims if claim.is_deleting
        }
        others = [one for one in others if situation.ordinal_of(one) not in deleting_ordinals]
    return len(others) >= quorum_of(len(situation.voters))


def stop_blocker(situation: Situation, voter: Member) -> str:
    """Returns why a healthy voter cannot be stopped now, or "" (safety rules 1 and 3)."""
    if len(situation.voters) == 1:
        more = remedies.scale_up(situation.desired)
        return f"it is the only voter. Scale up first to replicate its data: {more}"
    if is_change_in_flight(situation):
        return "another membership change is in progress."
    leaving = [pod.name for pod in situation.observed.pods if pod.is_deleting and pod.identity]
    if set(leaving) - {voter.name}:
        return "another pod is stopping."
    if not may_restart(situation, voter):
        return (
            "the cluster would lose quorum without it. The operator will proceed once enough "
            "members are healthy."
        )
    return ""


def next_leaders(situation: Situation) -> list[Member]:
    """Returns the fit followers in order of preference: those that a scale-down keeps, then those
    with the new template, so that leadership moves only once, then those with the least lag."""

    def priority(voter: Member) -> tuple[bool, bool, int, int]:
        pod, ordinal = situation.pod_of(voter), situation.ordinal_of(voter)
        return (
            ordinal is None or ordinal >= situation.replicas_wanted,
            pod is None or situation.is_outdated(pod),
            voter.lag or 0,
            ordinal or 0,
        )

    followers = (voter for voter in situation.voters if not situation.is_leader(voter))
    return sorted(filter(situation.is_fit, followers), key=priority)


def transfer_leadership(situation: Situation, leader: Member) -> TransferLeader:
    """Transfers leadership to the best follower. `may_restart` or `may_remove` must have passed."""
    successor = next_leaders(situation)[0]
    return TransferLeader(leader.id, successor.id, successor.name)


def obstacle(
    situation: Situation, operation: OperationType, *, target: str = ""
) -> Degradation | None:
    """Returns a problem that blocks a voluntary step of `operation` (safety rule 4). It ignores
    problems of the `target`, which the step stops anyway, and the operation's own delay."""
    recorded = situation.recorded_operation
    is_own_upgrade = recorded is not None and recorded.type == operation == "Upgrade"
    excused = recorded.member if recorded is not None and is_own_upgrade else ""
    for found in degradations(situation, recorded, excused=excused):
        if not (found.is_obstacle or (found.blocks_upgrade and operation == "Upgrade")):
            continue
        is_own = found.operation == operation
        concerns_target = bool(target) and found.member == target
        is_fixed_by_operation = found.asks_for_more_members and operation == "ScaleUp"
        if not (is_own or concerns_target or is_fixed_by_operation):
            return found
    return None
