"""How a cluster begins: once. Rules 6 and 7.

The id of the cluster is written down, then NAME-0 is made, then its member id is written down,
then that member is ordered to begin. Whoever dies in between, the next one orders the same member
or nobody.
"""

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.diagnosis import foreign_database, why_not_running, with_reason
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Refusal, Verdict
from bitebyte_operator.model import (
    DeletePod,
    Identity,
    LatchBootstrap,
    LatchClusterId,
    OrderBootstrap,
    Pod,
    Step,
    Wait,
)


def latch_the_cluster_id(situation: Situation) -> Verdict | Refusal | None:
    """A fresh one, or that of the data which is there already."""
    if situation.status.cluster_id is not None:
        return None
    claims = situation.observed.claims
    if any(claim.is_deleting for claim in claims):
        wait = Wait("PVCs with the same names are being deleted")
        return Verdict(
            step=wait, plan=_creating("Waiting for older PVCs with the same names to be deleted.")
        )
    found = situation.stateful_set
    known = {claim.cluster_id for claim in claims} | {found.cluster_id if found else None}
    known -= {None}
    if len(known) > 1:
        return Verdict(
            step=Wait("the PVCs belong to several clusters"), plan=_creating(_disagreement(known))
        )
    return Verdict(
        step=LatchClusterId(next(iter(known), None) or situation.fresh_cluster_id),
        plan=_creating("Assigning the cluster ID."),
    )


def _disagreement(known: set[str | None]) -> str:
    ids = ", ".join(sorted(str(one) for one in known))
    return (
        f"The existing PVCs contain data from several clusters ({ids}). Back up any data you "
        "need, then delete PVCs until those of at most one cluster remain."
    )


def begin_the_cluster_once(situation: Situation) -> Verdict | None:
    """Orders the one latched member to begin, until the members' list confirms it."""
    if situation.status.is_initialized or situation.confirmed is not None:
        return None
    bootstrap = situation.status.bootstrap
    if bootstrap is None and situation.has_earlier_life:
        return None  # its data decides, when enough of it is up again
    outdated = situation.outdated_pods
    if outdated:
        return Verdict(step=_anew(outdated[0]), plan=_creating("Recreating the first pod."))
    name = situation.desired.pod_name(0)
    pod = situation.pods.get(name)
    identity = pod.identity if pod is not None and not pod.is_deleting else None
    if identity is None:
        message = with_reason(f"Waiting for {name} to respond", why_not_running(pod))
        return _wait(message)
    if identity.cluster_id != situation.status.cluster_id:
        return _wait(foreign_database(situation, name, identity.cluster_id))
    if bootstrap is None:
        return _latch(identity, name)
    if identity.member_id != bootstrap.member_id:
        return _wait(interruption(situation) or "")
    return Verdict(
        step=OrderBootstrap(name, identity.cluster_id, identity.member_id),
        plan=_creating(f"Bootstrapping the cluster on {name}.", name, identity.member_id),
    )


def interruption(situation: Situation) -> str | None:
    """Why a cluster whose order to begin was written down can never be told to have begun."""
    bootstrap, pod = situation.status.bootstrap, situation.pods.get(situation.desired.pod_name(0))
    if situation.status.is_initialized or situation.confirmed is not None or bootstrap is None:
        return None
    if pod is None or pod.identity is None or pod.identity.member_id == bootstrap.member_id:
        return None
    return (
        f"Member {bootstrap.member_id} was chosen to bootstrap the cluster, but {pod.name} "
        f"restarted with an empty database as member {pod.identity.member_id}. The bootstrap may "
        "have completed, so the operator will not repeat it. If no orders have been taken, "
        "delete the BarCluster and its volumes, then apply it again: "
        f"{remedies.begin_anew(situation.desired)}"
    )


def _latch(identity: Identity, name: str) -> Verdict:
    if identity.state != "outsider":
        return _wait(f"{name} is already a member. Waiting for its cluster to elect a leader.")
    return Verdict(
        step=LatchBootstrap(identity.member_id),
        plan=_creating(f"{name} will bootstrap the cluster.", name, identity.member_id),
    )


def _anew(pod: Pod) -> Step:
    return DeletePod(
        pod.name, pod.uid, pod.resource_version, "its template changed before bootstrap"
    )


def _wait(message: str) -> Verdict:
    return Verdict(step=Wait(message), plan=_creating(message))


def _creating(message: str, member: str = "", member_id: str = "") -> Plan:
    return Plan(type="Create", member=member, member_id=member_id, message=message)
