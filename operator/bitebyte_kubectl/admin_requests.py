"""Defines each request: its patch to the BarCluster, and how to tell that it is done. Pure.

The functions raise Failure for an invalid request. The operator decides when a valid one is safe.
"""

from collections.abc import Callable, Iterator

import msgspec

from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.kubectl import Failure
from bitebyte_operator.model.admin_requests import FENCE, HIBERNATE, RECOVER, REPLACE, TRANSFER
from bitebyte_operator.model.status import AVAILABLE, RecoveryOffer


class AdminRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A request built from one version of a BarCluster, and submitted only if that is current."""

    annotations: dict[str, str | None] = {}
    spec: dict[str, bool] = {}
    is_done: Callable[[ClusterState], bool]
    """Checks for completion. Raises Failure if the request can no longer complete."""
    outcome: str
    refused_by: tuple[str, ...] = ()
    """The values of `status.refusedRequest` that block this request."""
    undo: str = ""
    """The command that cancels the request before it starts."""
    warning: str = ""
    """A risk that the manual warns of. It is printed when the request is submitted."""


def transfer(cluster_state: ClusterState, name_or_id: str) -> AdminRequest:
    name, before = cluster_state.member(name_or_id).name, cluster_state.status.leader
    if before is None:
        raise Failure(
            f"{cluster_state.name} has no leader to transfer from. "
            f"See: {cluster_state.command('explain')}"
        )

    def is_done(current: ClusterState) -> bool:
        leader = current.status.leader
        if leader is not None and leader.name != name and leader.term != before.term:
            raise Failure(
                f"the transfer was cancelled because {leader.name} was elected in the meantime."
            )
        return leader is not None and leader.name == name

    return AdminRequest(
        annotations={TRANSFER: f"{name}@{before.term}"},
        is_done=is_done,
        outcome=f"{name} is the leader.",
        refused_by=(TRANSFER,),
        undo=_cancel_command(cluster_state, TRANSFER),
    )


def replace(cluster_state: ClusterState, name_or_id: str) -> AdminRequest:
    """Requests that a new member on a new volume replace this one."""
    member, earlier = (
        _require_awake(cluster_state).member(name_or_id),
        cluster_state.cluster.requests.replace,
    )
    if earlier != member.member_id and earlier in _ids(cluster_state):
        raise Failure(
            f"a replacement of {cluster_state.member(earlier).name} is already pending. "
            f"Wait for it, or cancel it: {_cancel_command(cluster_state, REPLACE)}"
        )
    return AdminRequest(
        annotations={REPLACE: member.member_id},
        is_done=lambda current: member.member_id not in _ids(current),
        outcome=f"{member.name} has been replaced: member {member.member_id} was removed.",
        refused_by=(REPLACE,),
        undo=_cancel_command(cluster_state, REPLACE),
        warning="until the new member has the data, the cluster tolerates one failure fewer.",
    )


def fence(cluster_state: ClusterState, name_or_id: str) -> AdminRequest:
    """Requests that the member be fenced, keeping any other fences."""
    name = _require_awake(cluster_state).member(name_or_id).name
    return AdminRequest(
        annotations={
            FENCE: ",".join(dict.fromkeys((*cluster_state.cluster.requests.pods_to_fence, name)))
        },
        is_done=lambda current: any(
            one.name == name and one.fenced for one in current.status.members
        ),
        outcome=f"{name} is fenced: PostgreSQL is running and BiteByte is stopped.",
        refused_by=(FENCE,),
        undo=cluster_state.kubectl.line("bar", "unfence", name),
    )


def unfence(cluster_state: ClusterState, name_or_id: str) -> AdminRequest:
    """Requests that the member be unfenced. It also removes an invalid name from the annotation."""
    fenced = cluster_state.cluster.requests.pods_to_fence
    name = name_or_id if name_or_id in fenced else cluster_state.member(name_or_id).name
    expects_restart = (
        name in cluster_state.cluster.fenced_pods and not cluster_state.cluster.spec.hibernated
    )

    def is_done(current: ClusterState) -> bool:
        is_back = all(one.healthy for one in current.status.members if one.name == name)
        return name not in current.cluster.fenced_pods and (is_back or not expects_restart)

    return AdminRequest(
        annotations={FENCE: ",".join(one for one in fenced if one != name) or None},
        is_done=is_done,
        outcome=f"{name} is unfenced and healthy." if expects_restart else f"{name} is not fenced.",
    )


def hibernate(cluster_state: ClusterState) -> AdminRequest:
    return AdminRequest(
        spec={"hibernated": True},
        is_done=lambda current: (
            current.is_observed
            and any(one.reason == "Hibernated" for one in current.status.conditions)
        ),
        outcome=(
            f"{cluster_state.name} is hibernated: all pods are stopped and all volumes are "
            "retained."
        ),
        refused_by=(HIBERNATE,),
        undo=cluster_state.command("wake"),
        warning="a hibernated cluster takes no orders and no backups, and BarDown does not fire.",
    )


def wake(cluster_state: ClusterState) -> AdminRequest:
    release = cluster_state.cluster.helm_release
    return AdminRequest(
        spec={"hibernated": False},
        is_done=lambda current: current.is_true(AVAILABLE),
        outcome=f"{cluster_state.name} is awake and accepting orders.",
        warning=release
        and f"if the values of Helm release {release} set hibernated, change it to false. "
        "Otherwise the next upgrade can stop the cluster again.",
    )


def offer_of(cluster_state: ClusterState) -> RecoveryOffer:
    """Returns the current recovery offer. Raises Failure if there is none."""
    if cluster_state.status.recovery_offer is not None:
        return cluster_state.status.recovery_offer
    if cluster_state.is_true(AVAILABLE):
        raise Failure(f"{cluster_state.name} has quorum, so there is nothing to recover from.")
    raise Failure(
        "recovery is not available. It requires lost quorum, a reachable survivor whose PVC has "
        "not been deleted, no fenced members and a running operator. The survivor first reads the "
        "backup store, which can take a minute. If there is no survivor, "
        f"restore a backup. See: {cluster_state.command('explain')}"
    )


def recover(cluster_state: ClusterState, token: str) -> AdminRequest:
    """Confirms the recovery offer with this token."""

    def is_done(current: ClusterState) -> bool:
        recovery, offer = current.status.recovery, current.status.recovery_offer
        if recovery is not None and recovery.token == token:
            return current.is_true(AVAILABLE)
        if current.is_true(AVAILABLE) or (offer is not None and offer.token != token):
            raise Failure(
                "the recovery offer has changed, so nothing was rebuilt. Cancel the request: "
                f"{_cancel_command(cluster_state, RECOVER)}"
            )
        return False

    is_repeated = (
        cluster_state.status.recovery is not None and cluster_state.status.recovery.token == token
    )
    if not is_repeated and offer_of(cluster_state).token != token:
        read = cluster_state.command("recover")
        raise Failure(
            f"--confirm does not match the token of the current recovery offer. To see it: {read}"
        )
    return AdminRequest(
        annotations={RECOVER: token},
        is_done=is_done,
        outcome=(
            f"{cluster_state.name} is rebuilt and accepting orders. "
            "New members will join automatically."
        ),
        undo=_cancel_command(cluster_state, RECOVER),
    )


def pending_requests(cluster_state: ClusterState) -> Iterator[tuple[str, str]]:
    """Yields a description of each pending request, and the command that cancels it."""
    requests, leader = cluster_state.cluster.requests, cluster_state.status.leader
    if requests.replace in _ids(cluster_state):
        name, operation = (
            cluster_state.member(requests.replace).name,
            cluster_state.status.operation,
        )
        if operation is None or (operation.type, operation.member) != ("Repair", name):
            yield f"replace {name}", _cancel_command(cluster_state, REPLACE)
    name, _, term = requests.transfer.partition("@")
    if leader is not None and term == str(leader.term) and name != leader.name:
        yield f"transfer to {name}", _cancel_command(cluster_state, TRANSFER)
    for name in requests.pods_to_fence:
        if name not in cluster_state.cluster.fenced_pods:
            yield (
                f"fence {name}",
                cluster_state.command("unfence", name),
            )


def _ids(cluster_state: ClusterState) -> set[str]:
    return {one.member_id for one in cluster_state.status.members}


def _require_awake(cluster_state: ClusterState) -> ClusterState:
    if cluster_state.cluster.spec.hibernated:
        raise Failure(
            f"{cluster_state.name} is hibernated. Wake it first: {cluster_state.command('wake')}"
        )
    return cluster_state


def _cancel_command(cluster_state: ClusterState, annotation: str) -> str:
    return cluster_state.kubectl.line(
        "annotate", "barcluster", cluster_state.name, f"{annotation}-"
    )
