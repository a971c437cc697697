"""Reports voters whose PVC has been deleted and is held only by the running pod."""

from collections.abc import Iterator

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.situation import Situation, quorum_of
from bitebyte_operator.decide.verdict import Degradation
from bitebyte_operator.model.observed import Pod


def pods_with_deleted_claims(situation: Situation) -> list[Pod]:
    """Returns the voters' pods that lose their data when they stop, with or without a leader."""
    if situation.confirmed is None:
        names = (one for one in situation.recorded_voters if one not in situation.recorded_lost)
        pods = [situation.pods.get(name) for name in names]
    else:
        pods = [situation.pods_by_member_id.get(voter.id) for voter in situation.voters]
    return [
        pod
        for pod in pods
        if pod is not None
        and not pod.is_deleting
        and (claim := situation.claim_of(pod.name)) is not None
        and claim.is_deleting
        and not claim.is_released  # The operator has retained the volume, as part of a repair.
    ]


def deleted_volume_degradations(situation: Situation) -> Iterator[Degradation]:
    """Recommends at most one replacement, because two at once could cost the quorum."""
    cluster, pods = situation.desired, pods_with_deleted_claims(situation)
    first = next((pod for pod in pods if _has_quorum_without(pod, situation)), None)
    for pod in pods:
        if situation.confirmed is None:
            remedy = (
                "Keep the pod running, because it may have the last copy of the data. To save the "
                f"volume, see {remedies.DELETED_PVC}."
            )
        elif len(situation.voters) == 1:
            remedy = (
                "No other member has the data. Scale up to replicate it before anything "
                f"restarts: {remedies.scale_up(cluster)}"
            )
        elif pod is first:
            remedy = (
                "The other members have the data. While they are healthy, give it a new volume: "
                f"{remedies.recreate_volume(cluster, pod.ordinal)}"
            )
        else:
            remedy = (
                "Keep the pod running. Its command appears here once the other members are "
                "replaced and healthy."
            )
        yield Degradation(
            reason="VolumeDeleted",
            message=f"The PVC of {pod.name} has been deleted, and its volume will be lost when the "
            f"pod stops. {remedy}",
            member=pod.name,
            asks_for_more_members=True,
        )


def _has_quorum_without(pod: Pod, situation: Situation) -> bool:
    """Also checks the pods, because the leader takes a moment to miss one that was just deleted."""
    fit = (
        situation.pods_by_member_id.get(one.id) for one in situation.voters if situation.is_fit(one)
    )
    others = [one for one in fit if one is not None and one is not pod and not one.is_deleting]
    return len(others) >= quorum_of(len(situation.voters))
