"""The rule for a deleted BarCluster (safety rules 5 and 12). Data is retained by default; otherwise
the PVCs must be observed twice before they are deleted."""

from typing import Final

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.model.observed import Claim
from bitebyte_operator.model.steps import (
    DeleteClaim,
    DeleteStatefulSet,
    RemoveFinalizer,
    Step,
    Wait,
)

RECHECK_DELAY_S: Final = 10.0
"""The minimum time between first observing the PVCs and deleting them."""


def delete_as_the_policy_says(situation: Situation) -> Verdict | None:
    """Removes the finalizer. With the Delete policy, first deletes the pods and then the PVCs."""
    if situation.desired.deletion_requested_s is None:
        return None
    if not situation.desired.has_finalizer:
        return Verdict(step=Wait("the BarCluster is being deleted"))
    if situation.desired.spec.deletion_policy == "Retain":
        return _remove_finalizer(situation)
    found = situation.stateful_set
    if found is not None and not found.is_deleting:
        step = DeleteStatefulSet(found.uid, found.resource_version)
        return _deleting(situation, step, "Stopping the pods.")
    if found is not None or situation.observed.pods:
        return _deleting(situation, Wait("pods are stopping"), "Stopping the pods.")
    return _delete_claims(situation) or _remove_finalizer(situation)


def _delete_claims(situation: Situation) -> Verdict | None:
    own = [claim for claim in situation.observed.claims if _is_ours(claim, situation)]
    if not own:
        return None
    left = [claim for claim in own if not claim.is_deleting]
    names = ", ".join(claim.name for claim in own)
    message = f"Deleting the data because deletionPolicy is Delete ({names})."
    recorded = situation.recorded_operation
    seen = set(recorded.evidence.split()) if recorded and recorded.type == "Delete" else set[str]()
    if not {claim.uid for claim in own} <= seen:
        evidence = " ".join(claim.uid for claim in own)
        step: Step = Wait("rechecking the PVCs before deleting them")
        return _deleting(situation, step, message, member="claims", evidence=evidence)
    assert recorded is not None, "the PVCs were seen in a recorded operation"
    if left and situation.now_s >= recorded.started_s + RECHECK_DELAY_S:
        step = DeleteClaim(left[0].name, left[0].uid, left[0].resource_version)
    else:
        step = Wait("PVCs are being deleted")
    return _deleting(situation, step, message, member="claims", evidence=recorded.evidence)


def _is_ours(claim: Claim, situation: Situation) -> bool:
    own_id = situation.status.cluster_id
    return own_id is not None and claim.cluster_id == own_id


def _deleting(
    situation: Situation, step: Step, message: str, *, member: str = "", evidence: str = ""
) -> Verdict:
    plan = Plan("Delete", member, message, evidence=evidence)
    return Verdict(step=step, plan=plan)


def _remove_finalizer(situation: Situation) -> Verdict:
    return Verdict(step=RemoveFinalizer(situation.desired.resource_version))
