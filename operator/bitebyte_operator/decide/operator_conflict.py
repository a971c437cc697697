"""The OperatorConflict condition, with which a second operator asks whether the owner is still
there, and the owner answers. `ownership` has the second operator's side."""

from typing import Final

import msgspec

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.status import OPERATOR_CONFLICT, Condition

CHALLENGE_REASON: Final = "AwaitingOwner"
EXPIRES_AFTER_S: Final = 180.0
"""A second operator asks every minute, so after this long without a question it is gone."""


def challenge_condition(cluster: BarCluster, owner: str, other: str, now_s: float) -> Condition:
    """Returns the condition that the operator `other` writes."""
    return Condition(
        type=OPERATOR_CONFLICT,
        status="True",
        reason="AwaitingOwner",
        message=f"Operator {owner} manages this cluster; operator {other} also watches namespace "
        f"{cluster.namespace}, and stands back for as long as the first responds. Uninstall one of "
        "them, or change its watchNamespaces or clusterWide value.",
        observed_generation=cluster.generation,
        last_transition_s=now_s,
    )


def owner_condition(situation: Situation) -> Condition | None:
    """Returns the condition that the owner writes. Its time is that of the latest answer."""
    known = situation.status.condition(OPERATOR_CONFLICT)
    if known is None:
        return None
    known = msgspec.structs.replace(known, observed_generation=situation.desired.generation)
    if known.reason == CHALLENGE_REASON:
        return msgspec.structs.replace(
            known, reason="SecondOperator", last_transition_s=situation.now_s
        )
    return known if situation.now_s < known.last_transition_s + EXPIRES_AFTER_S else None
