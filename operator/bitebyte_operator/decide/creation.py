"""Rules that bootstrap a cluster exactly once (safety rules 6 and 7).

The operator records the cluster id, creates pod NAME-0, records its member id, and only then tells
that member to bootstrap. After a crash at any point, it can bootstrap only the same member.
"""

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.diagnosis import (
    foreign_database_message,
    why_not_running,
    with_reason,
)
from bitebyte_operator.decide.own_backup import own_backup
from bitebyte_operator.decide.restores import start_over_advice
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Refusal, Verdict
from bitebyte_operator.model.observed import Claim, Identity
from bitebyte_operator.model.steps import (
    DeletePod,
    LatchBootstrap,
    LatchClusterId,
    OrderBootstrap,
    Wait,
)


def latch_the_cluster_id(situation: Situation) -> Verdict | Refusal | None:
    """Records the cluster id: that of the PVCs in use, else of retired ones, else a new one."""
    if situation.status.cluster_id is not None:
        return None
    claims = situation.observed.claims
    if any(claim.is_deleting for claim in claims):
        wait = Wait("PVCs with the same names are being deleted")
        return Verdict(
            step=wait,
            plan=Plan("Create", "", "Waiting for older PVCs with the same names to be deleted."),
        )
    found = situation.stateful_set
    claims = tuple(claim for claim in claims if claim.retired_member is None) or claims
    known = {claim.cluster_id for claim in claims} | {found.cluster_id if found else None}
    known -= {None}
    if len(known) > 1:
        return Verdict(
            step=Wait("the PVCs belong to several clusters"),
            plan=Plan("Create", "", _conflicting_ids_message(known, claims)),
        )
    return Verdict(
        step=LatchClusterId(next(iter(known), None) or situation.fresh_cluster_id),
        plan=Plan("Create", "", "Assigning the cluster ID."),
    )


def _conflicting_ids_message(known: set[str | None], claims: tuple[Claim, ...]) -> str:
    def holders(cluster_id: str) -> str:
        names = (claim.name for claim in claims if claim.cluster_id == cluster_id)
        return ", ".join(names) or "the StatefulSet"

    ids = "; ".join(f"{one} in {holders(one)}" for one in sorted(map(str, known)))
    return (
        f"The existing PVCs contain data from several clusters ({ids}). Back up any data you "
        "need, then delete PVCs until those of at most one cluster remain."
    )


def begin_the_cluster_once(situation: Situation) -> Verdict | None:
    """Tells the recorded member to bootstrap, until a leader confirms the membership."""
    if situation.status.is_initialized or situation.confirmed is not None:
        return None
    bootstrap = situation.status.bootstrap
    if bootstrap is None and situation.has_existing_data:
        return None  # The existing members resume once enough of them are running.
    outdated = situation.outdated_pods
    if outdated:
        step = DeletePod.for_pod(outdated[0], "its template changed before bootstrap")
        return Verdict(step=step, plan=Plan("Create", "", "Recreating the first pod."))
    name = situation.desired.pod_name(0)
    pod = situation.pods.get(name)
    identity = pod.identity if pod is not None and not pod.is_deleting else None
    if identity is None:
        # PodCannotStart quotes a crash, whose text can be long.
        why = "" if pod is not None and pod.crash else why_not_running(pod)
        return _wait(with_reason(f"Waiting for {name} to respond", why))
    if identity.cluster_id != situation.status.cluster_id:
        return _wait(foreign_database_message(situation, name, identity.cluster_id))
    if bootstrap is None:
        return _latch(identity, name)
    if identity.member_id != bootstrap.member_id:
        return _wait(interrupted_bootstrap_message(situation) or "")
    return Verdict(
        step=OrderBootstrap(name, identity.cluster_id, identity.member_id),
        plan=Plan("Create", name, f"Bootstrapping the cluster on {name}.", identity.member_id),
    )


def interrupted_bootstrap_message(situation: Situation) -> str | None:
    """Returns an error message if the bootstrap member lost its data before it was confirmed."""
    bootstrap, pod = situation.status.bootstrap, situation.pods.get(situation.desired.pod_name(0))
    if situation.status.is_initialized or situation.confirmed is not None or bootstrap is None:
        return None
    if pod is None or pod.identity is None or pod.identity.member_id == bootstrap.member_id:
        return None
    lost = (
        f"Member {bootstrap.member_id} was chosen to bootstrap the cluster, but {pod.name} "
        f"restarted with an empty database as member {pod.identity.member_id}."
    )
    if own_backup(situation) is not None:
        return f"{lost} The cluster had already made a backup.{start_over_advice(situation)}"
    return (
        f"{lost} The bootstrap may have completed, so the operator will not repeat it. If no "
        "orders have been taken, delete the cluster and its volumes, and create it again: "
        f"{remedies.start_over(situation.desired)}"
    )


def _latch(identity: Identity, name: str) -> Verdict:
    if identity.state != "outsider":
        return _wait(f"{name} is already a member. Waiting for its cluster to elect a leader.")
    return Verdict(
        step=LatchBootstrap(identity.member_id),
        plan=Plan("Create", name, f"{name} will bootstrap the cluster.", identity.member_id),
    )


def _wait(message: str) -> Verdict:
    return Verdict(step=Wait(message), plan=Plan("Create", "", message))
