"""Rebuilds the record of a cluster's members from its volumes, after the status was deleted."""

from typing import Final

import msgspec

from bitebyte_operator.decide.situation import Situation, quorum_of
from bitebyte_operator.model.observed import Member
from bitebyte_operator.model.status import INITIALIZED, MemberRecord, StatusRecord

RESUME_S_MAX: Final = 300.0
"""The time that pods get to start on existing volumes, before their absence counts as an outage."""


def adopt_members(situation: Situation) -> StatusRecord | None:
    """Returns the status of an initialized cluster, if a survivor shows that there is one and that
    it cannot resume by itself. The rules for quorum loss then apply as usual."""
    status, waiting = situation.status, situation.status.condition(INITIALIZED)
    if waiting is None or status.is_initialized or status.bootstrap or situation.confirmed:
        return None
    informed = (one for one in situation.survivors if one.known_members)
    newest = max(informed, key=lambda one: (one.last_term, one.last_index), default=None)
    if newest is None:
        return None
    voters = [one for one in newest.known_members if one.state != "learner"]
    can_resume = sum(_may_have_data(one, situation) for one in voters) >= quorum_of(len(voters))
    if can_resume and situation.now_s < waiting.last_transition_s + RESUME_S_MAX:
        return None
    formed = msgspec.structs.replace(waiting, status="True", last_transition_s=situation.now_s)
    return msgspec.structs.replace(
        status,
        conditions=tuple(formed if one is waiting else one for one in status.conditions),
        members=tuple(map(_record, voters)),
        operation=None,
    )


def _may_have_data(voter: Member, situation: Situation) -> bool:
    pod = situation.pods.get(voter.name)
    is_empty = pod is not None and pod.identity is not None and pod.identity.state == "outsider"
    return situation.claim_of(voter.name) is not None and not is_empty


def _record(voter: Member) -> MemberRecord:
    role, version = voter.state.capitalize(), voter.version or ""
    return MemberRecord(name=voter.name, member_id=voter.id, role=role, version=version)
