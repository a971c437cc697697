"""The results that a rule can return, and the problems that can block one."""

from collections.abc import Callable

import msgspec

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.model.status import ConditionStatus, OperationType
from bitebyte_operator.model.steps import Step


class Plan(msgspec.Struct, frozen=True):
    """The operation that a step belongs to, and the member that it affects, if any."""

    type: OperationType
    member: str
    message: str
    member_id: str = ""
    evidence: str = ""


class Verdict(msgspec.Struct, frozen=True, kw_only=True):
    """A rule's decision to take a step now. Later rules are skipped."""

    step: Step
    plan: Plan | None = None
    keeps_operation: bool = False
    """Whether the recorded operation stays in the status unchanged, to be continued later."""


class Refusal(msgspec.Struct, frozen=True, kw_only=True):
    """The reason why a requested change cannot be made now. Later rules still run."""

    reason: str
    message: str
    request: str = ""
    """The annotation or field of an administrator's request."""


def invalid_request(situation: Situation, annotation: str, problem: str) -> Refusal:
    cancel = remedies.cancel_request(situation.desired, annotation)
    message = f"{problem} To cancel the request: {cancel}"
    return Refusal(reason="OrderRefused", message=message, request=annotation)


class ConditionState(msgspec.Struct, frozen=True):
    """A condition's status, reason and message, without its timestamp."""

    status: ConditionStatus
    reason: str
    message: str


class Degradation(msgspec.Struct, frozen=True, kw_only=True):
    reason: str
    message: str
    member: str = ""
    """The name of the affected pod, if there is one."""
    operation: OperationType | None = None
    """The operation whose delay this reports. The problem does not block that operation."""
    asks_for_more_members: bool = False
    """Whether the remedy is to scale up, in which case the problem does not block that."""
    is_obstacle: bool = True
    """Whether the problem blocks voluntary changes."""
    blocks_upgrade: bool = False
    """Whether it blocks an upgrade, even if it is no obstacle to other changes."""


Rule = Callable[[Situation], Verdict | Refusal | None]
"""A rule returns None if it has nothing to do."""
