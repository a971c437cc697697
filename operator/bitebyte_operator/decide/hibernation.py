"""Rules that stop all pods and retain their volumes. `give_every_member_a_pod` wakes them."""

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Refusal, Verdict
from bitebyte_operator.model.admin_requests import HIBERNATE
from bitebyte_operator.model.steps import SetReplicas, Wait


def stop_all_pods_while_hibernated(situation: Situation) -> Verdict | Refusal | None:
    """Stops all pods at once. This is safe because committed entries are on a majority of disks."""
    found = situation.stateful_set
    if found is None or not (situation.desired.spec.hibernated and situation.status.is_initialized):
        return None
    if found.replicas == 0:
        return Verdict(step=Wait("hibernated"), keeps_operation=True)
    deleted = next((claim for claim in situation.observed.claims if claim.is_deleting), None)
    if deleted is not None:
        message = (
            f"Not hibernated yet: PVC {deleted.name} is being deleted and would be lost if its "
            "pod stopped."
        )
        return Refusal(reason="OrderRefused", message=message, request=HIBERNATE)
    return Verdict(step=SetReplicas(0, found.uid, found.resource_version), keeps_operation=True)


def let_all_pods_stop(situation: Situation) -> Verdict | None:
    """Starts no pod until the last is gone, because it may have an older release and still vote."""
    if not situation.is_stopping:
        return None
    return Verdict(step=Wait("some pods have not stopped yet"), keeps_operation=True)
