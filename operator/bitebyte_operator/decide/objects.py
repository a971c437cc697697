"""Rules for the owned Kubernetes objects and the replica count. They never restart a pod or change
a member or volume, so they also run while the cluster is degraded."""

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Verdict
from bitebyte_operator.model.steps import (
    AddFinalizer,
    ApplyObjects,
    PublishLeader,
    RemoveFinalizer,
    SetReplicas,
    Wait,
)


def hold_the_finalizer(situation: Situation) -> Verdict | None:
    """Keeps the finalizer only under the Delete policy, adding it before any data exists. Otherwise
    the BarCluster and its namespace can be deleted without a running operator."""
    desired = situation.desired
    is_needed = desired.spec.deletion_policy == "Delete"
    if desired.has_finalizer == is_needed:
        return None
    step = AddFinalizer if is_needed else RemoveFinalizer
    return Verdict(step=step(desired.resource_version), keeps_operation=True)


def keep_objects_as_wanted(situation: Situation) -> Verdict | None:
    """Creates missing objects and reverts drift."""
    differing = situation.observed.objects_that_differ
    if not differing:
        return None
    found = situation.stateful_set
    replicas = found.replicas if found is not None else situation.replicas_needed
    return Verdict(step=ApplyObjects(differing, replicas), keeps_operation=True)


def publish_the_leader(situation: Situation) -> Verdict | None:
    """Routes guests to a leader that has not published its own address."""
    stale, leader = situation.observed.stale_endpoint, situation.leader
    if stale is None or leader is None:
        return None
    step = PublishLeader(leader.name, stale.leader_ip, stale.uid, stale.resource_version)
    return Verdict(step=step, keeps_operation=True)


def let_the_stateful_set_catch_up(situation: Situation) -> Verdict | None:
    """Waits until the StatefulSet controller has seen the template, so its revisions are
    current."""
    found = situation.stateful_set
    if found is None:
        return Verdict(step=Wait("the StatefulSet does not exist"), keeps_operation=True)
    if found.is_deleting:
        return Verdict(step=Wait("the StatefulSet is being deleted"), keeps_operation=True)
    if found.observed_generation < found.generation:
        return Verdict(step=Wait("the StatefulSet has not been seen yet"), keeps_operation=True)
    return None


def give_every_member_a_pod(situation: Situation) -> Verdict | None:
    """Scales the StatefulSet up if it has too few pods for the members, as after manual scaling."""
    found = situation.stateful_set
    if found is None or found.replicas >= situation.replicas_needed:
        return None
    step = SetReplicas(situation.replicas_needed, found.uid, found.resource_version)
    return Verdict(step=step, keeps_operation=True)
