"""Defines each request: its patch to the BarCluster, and how to tell that it is done. Pure.

The functions raise Failure for an invalid request. The operator decides when a valid one is safe.
"""

from collections.abc import Callable, Iterator

import msgspec

from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.kubectl import Failure
from bitebyte_operator.model import RecoveryOffer
from bitebyte_operator.model.admin_requests import FENCE, RECOVER, REPLACE, TRANSFER
from bitebyte_operator.model.status import AVAILABLE


class AdminRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A request built from one version of a BarCluster, and submitted only if that is current."""

    annotations: dict[str, str | None] = {}
    spec: dict[str, bool] = {}
    is_done: Callable[[ClusterState], bool]
    """Checks for completion. Raises Failure if the request can no longer complete."""
    outcome: str
    refused_by: tuple[str, ...] = ()
    """Phrases that identify a refusal as being about this request. Released plugins match on them
    too, so the operator's messages must keep them."""
    undo: str = ""
    """The command that cancels the request before it starts."""
    warning: str = ""
    """A risk that the manual warns of. It is printed when the request is submitted."""


def transfer(bar: ClusterState, word: str) -> AdminRequest:
    """Requests a leadership transfer to the member."""
    name, before = bar.member(word).name, bar.status.leader
    if before is None:
        raise Failure(f"{bar.name} has no leader to transfer from. {_see(bar)}")

    def is_done(now: ClusterState) -> bool:
        leader = now.status.leader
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
        undo=_withdrawal(bar, TRANSFER),
    )


def replace(bar: ClusterState, word: str) -> AdminRequest:
    """Requests that a new member on a new volume replace this one."""
    member, earlier = _awake(bar).member(word), bar.cluster.orders.replace
    if earlier != member.member_id and earlier in _ids(bar):
        raise Failure(
            f"a replacement of {bar.member(earlier).name} is already pending. Wait for it, or "
            f"cancel it: {_withdrawal(bar, REPLACE)}"
        )
    return AdminRequest(
        annotations={REPLACE: member.member_id},
        is_done=lambda now: member.member_id not in _ids(now),
        outcome=f"{member.name} has been replaced: member {member.member_id} was removed.",
        refused_by=(f"{member.name} gets no new volume",),
        undo=_withdrawal(bar, REPLACE),
        warning="until the new member has the data, the cluster tolerates one failure fewer.",
    )


def fence(bar: ClusterState, word: str) -> AdminRequest:
    """Requests that the member be fenced, keeping any other fences."""
    name = _awake(bar).member(word).name
    return AdminRequest(
        annotations={FENCE: ",".join(dict.fromkeys((*bar.cluster.orders.pods_to_fence, name)))},
        is_done=lambda now: any(one.name == name and one.fenced for one in now.status.members),
        outcome=f"{name} is fenced: PostgreSQL is running and BiteByte is stopped.",
        refused_by=(f"{name} is not fenced", FENCE),
        undo=bar.kubectl.line("bar", "unfence", name),
    )


def unfence(bar: ClusterState, word: str) -> AdminRequest:
    """Requests that the member be unfenced. It also removes an invalid name from the annotation."""
    fenced = bar.cluster.orders.pods_to_fence
    name = word if word in fenced else bar.member(word).name
    shall_return = name in bar.cluster.fenced_pods and not bar.cluster.spec.hibernated

    def is_done(now: ClusterState) -> bool:
        is_back = all(one.healthy for one in now.status.members if one.name == name)
        return name not in now.cluster.fenced_pods and (is_back or not shall_return)

    return AdminRequest(
        annotations={FENCE: ",".join(one for one in fenced if one != name) or None},
        is_done=is_done,
        outcome=f"{name} is unfenced and healthy." if shall_return else f"{name} is not fenced.",
    )


def hibernate(bar: ClusterState) -> AdminRequest:
    return AdminRequest(
        spec={"hibernated": True},
        is_done=lambda now: (
            now.is_observed and now.status.is_initialized and not now.status.replicas
        ),
        outcome=f"{bar.name} is hibernated: all pods are stopped and all volumes are retained.",
        refused_by=("hibernated",),
        undo=bar.kubectl.line("bar", "wake", bar.name),
        warning="a hibernated cluster takes no orders and no backups, and BarDown does not fire.",
    )


def wake(bar: ClusterState) -> AdminRequest:
    return AdminRequest(
        spec={"hibernated": False},
        is_done=lambda now: now.is_true(AVAILABLE),
        outcome=f"{bar.name} is awake and accepting orders.",
    )


def offer_of(bar: ClusterState) -> RecoveryOffer:
    """Returns the current recovery offer. Raises Failure if there is none."""
    if bar.status.recovery_offer is not None:
        return bar.status.recovery_offer
    if bar.is_true(AVAILABLE):
        raise Failure(f"{bar.name} has quorum, so there is nothing to recover from.")
    raise Failure(
        "recovery is not available. It requires lost quorum, a reachable survivor, no fenced "
        f"members and a running operator. If there is no survivor, restore a backup. {_see(bar)}"
    )


def recover(bar: ClusterState, token: str) -> AdminRequest:
    """Confirms the recovery offer with this token."""

    def is_done(now: ClusterState) -> bool:
        begun, offer = now.status.recovery, now.status.recovery_offer
        if begun is not None and begun.token == token:
            return now.is_true(AVAILABLE)
        if now.is_true(AVAILABLE) or (offer is not None and offer.token != token):
            raise Failure(
                "the recovery offer has changed, so nothing was rebuilt. Cancel the request: "
                f"{_withdrawal(bar, RECOVER)}"
            )
        return False

    is_repeated = bar.status.recovery is not None and bar.status.recovery.token == token
    if not is_repeated and offer_of(bar).token != token:
        read = bar.kubectl.line("bar", "recover", bar.name)
        raise Failure(
            f"--confirm does not match the token of the current recovery offer. To see it: {read}"
        )
    return AdminRequest(
        annotations={RECOVER: token},
        is_done=is_done,
        outcome=f"{bar.name} is rebuilt and accepting orders. New members will join automatically.",
        undo=_withdrawal(bar, RECOVER),
    )


def pending_requests(bar: ClusterState) -> Iterator[tuple[str, str]]:
    """Yields a description of each pending request, and the command that cancels it."""
    given, leader = bar.cluster.orders, bar.status.leader
    if given.replace in _ids(bar):
        name, operation = bar.member(given.replace).name, bar.status.operation
        if operation is None or (operation.type, operation.member) != ("Repair", name):
            yield f"replace {name}", _withdrawal(bar, REPLACE)
    name, _, term = given.transfer.partition("@")
    if leader is not None and term == str(leader.term) and name != leader.name:
        yield f"transfer to {name}", _withdrawal(bar, TRANSFER)
    for name in given.pods_to_fence:
        if name not in bar.cluster.fenced_pods:
            yield f"fence {name}", bar.kubectl.line("bar", "unfence", bar.name, name)


def _ids(bar: ClusterState) -> set[str]:
    return {one.member_id for one in bar.status.members}


def _awake(bar: ClusterState) -> ClusterState:
    if bar.cluster.spec.hibernated:
        raise Failure(
            f"{bar.name} is hibernated. Wake it first: {bar.kubectl.line('bar', 'wake', bar.name)}"
        )
    return bar


def _withdrawal(bar: ClusterState, annotation: str) -> str:
    return bar.kubectl.line("annotate", "barcluster", bar.name, f"{annotation}-")


def _see(bar: ClusterState) -> str:
    return f"See: {bar.kubectl.line('bar', 'explain', bar.name)}"
