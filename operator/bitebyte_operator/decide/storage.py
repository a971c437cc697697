"""Rules that resize volumes. They stop no pod, so they also run without a leader, whose absence may
be caused by full volumes."""

from bitebyte_operator.decide.capacity import wanted_size_bytes
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Verdict
from bitebyte_operator.model.quantities import to_quantity
from bitebyte_operator.model.steps import GrowClaim, OrphanPods, Wait


def renew_the_claim_template(situation: Situation) -> Verdict | None:
    """Deletes the StatefulSet, orphaning its pods, because its PVC template is immutable. The
    recreated StatefulSet adopts them."""
    found = situation.stateful_set
    if found is None or not situation.has_other_claim_template:
        return None
    if found.is_deleting:
        return Verdict(step=Wait("the StatefulSet is orphaning its pods"), keeps_operation=True)
    return Verdict(step=OrphanPods(found.uid, found.resource_version), keeps_operation=True)


def grow_claims(situation: Situation) -> Verdict | None:
    """Expands PVCs, except those that a StorageClass migration will replace anyway."""
    for claim in situation.claims_in_use:
        if not claim.capacity_bytes or not claim.may_ask_to_grow:
            continue
        wanted_bytes = wanted_size_bytes(claim, situation)
        is_moving = situation.confirmed is not None and claim in situation.claims_of_another_class
        if wanted_bytes > max(claim.requested_bytes, claim.capacity_bytes) and not is_moving:
            size = to_quantity(wanted_bytes)
            step = GrowClaim(claim.name, claim.uid, claim.resource_version, size)
            return Verdict(step=step, keeps_operation=True)
    return None
