"""Describes the outside changes that a step undoes, so that one event can report them."""

from collections.abc import Sequence

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.model.decision import Event
from bitebyte_operator.model.observed import Drift, ObjectRef
from bitebyte_operator.model.steps import ApplyObjects, SetReplicas, Step


def drift_undone_by(step: Step, situation: Situation) -> tuple[Drift, ...]:
    """Returns the outside changes that the step undoes. Applying a new spec is not one of them."""
    found, status = situation.stateful_set, situation.status
    if not status.is_initialized:
        return ()
    if isinstance(step, ApplyObjects):
        is_new_spec = status.observed_generation != situation.desired.generation
        return tuple(
            one
            for one in situation.observed.drift
            if not (is_new_spec and (one.ref.kind, one.change) == ("Ingress", "deleted"))
        )
    if not isinstance(step, SetReplicas) or found is None or not found.is_scaled_by_others:
        return ()
    if found.replicas == situation.replicas_needed and not situation.desired.spec.hibernated:
        return ()  # The count was right, and the operator is now changing it for the spec.
    return (Drift(ObjectRef("StatefulSet", situation.desired.name), "scaled"),)


def correction_event(undone: Sequence[Drift]) -> Event:
    """Returns the one event for everything that a step has corrected."""

    def names(change: str) -> str:
        return ", ".join(f"{one.ref.kind} {one.ref.name}" for one in undone if one.change == change)

    sentences: list[str] = []
    if deleted := names("deleted"):
        sentences.append(f"Recreated what was deleted: {deleted}.")
    if any(one.ref.kind == "Secret" and one.ref.name.endswith("-ca") for one in undone):
        sentences.append("The CA is new. Members load its certificates within a few minutes.")
    if edited := names("edited"):
        sentences.append(f"Reverted changes to {edited}. Make changes in the BarCluster instead.")
    if scaled := names("scaled"):
        sentences.append(
            f"Reverted the scaling of {scaled}. To change the number of members, set "
            "spec.replicas in the BarCluster. To stop them all, set spec.hibernated."
        )
    return Event("Warning", "DriftCorrected", " ".join(sentences))
