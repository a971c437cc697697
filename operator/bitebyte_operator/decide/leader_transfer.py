"""The rules that transfer leadership: on request, and away from a cordoned machine."""

from bitebyte_operator.decide.safety_checks import is_change_in_flight, next_leaders
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Refusal, Verdict, invalid_request
from bitebyte_operator.model.admin_requests import TRANSFER
from bitebyte_operator.model.steps import TransferLeader


def transfer_as_requested(situation: Situation) -> Verdict | Refusal | None:
    """Transfers leadership once: the request names a term, and the transfer starts a new one."""
    request, membership = situation.desired.requests.transfer, situation.confirmed
    if not request or membership is None:
        return None
    name, _, term = request.partition("@")
    if not term.isdecimal():
        return invalid_request(
            situation, TRANSFER, f"{TRANSFER} must be POD@TERM, where TERM is status.leader.term."
        )
    voter = situation.healthy_voter(name)
    if term != str(membership.term) or (voter is not None and situation.is_leader(voter)):
        return None
    if voter is None or not situation.is_fit(voter):
        text = "Leadership can only be transferred to a voter that is healthy and caught up."
        return invalid_request(
            situation, TRANSFER, f"{text} The member named in {TRANSFER} does not qualify."
        )
    return Verdict(step=TransferLeader(membership.leader_id, voter.id, name), keeps_operation=True)


def leave_a_cordoned_machine(situation: Situation) -> Verdict | None:
    """Transfers leadership before a drain evicts the leader. The successor's machine must be known
    to be schedulable, so leadership stays put if all are cordoned. This is the last rule, so that
    it cannot undo a transfer that another rule needs."""
    leader, pod = situation.leader, situation.leader_pod
    if leader is None or pod is None or not pod.is_node_cordoned:
        return None
    if pod.is_deleting or is_change_in_flight(situation):  # A leader that stops hands over itself.
        return None
    for voter in next_leaders(situation):
        other = situation.pod_of(voter)
        if other is None or other.is_deleting or situation.is_claim_deleting(other):
            continue
        if other.is_ready and other.is_node_cordoned is False:
            return Verdict(step=TransferLeader(leader.id, voter.id, voter.name))
    return None
