"""Admin routes for membership changes and leadership transfer."""

from typing import Annotated, TypedDict

from fastapi import APIRouter, Response
from pydantic import Field

from bitebyte.api.admin.fields import (
    TIMEOUT_S_DEFAULT,
    Confirmed,
    Force,
    IdText,
    MemberIdPath,
    TimeoutS,
)
from bitebyte.api.admin.state import AdminState, WithAdmin
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.strict_route import StrictRoute
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import RequestModel
from bitebyte.node.members.administration import NAME_LENGTH_MAX
from bitebyte.node.types import MemberStatus

router = APIRouter(route_class=StrictRoute)

ADDRESS_LENGTH_MAX = 255 + 8
"""Room for a DNS name, brackets, a colon and a port."""


class NewMember(RequestModel):
    """A node, as reported by its `GET /admin/v1/identity`."""

    id: IdText
    name: Annotated[str, Field(min_length=1, max_length=NAME_LENGTH_MAX)]
    peer_address: Annotated[str, Field(min_length=1, max_length=ADDRESS_LENGTH_MAX)]


class AddMember(NewMember):
    """With `wants_vote`, the leader promotes the learner as soon as it has caught up."""

    wants_vote: bool = True


class TransferLeader(RequestModel):
    """`to` is the id of the new leader."""

    to: IdText


class MemberAnswer(TypedDict):
    """A member as the responding node sees it. Unknown values are null."""

    id: str
    name: str
    peer_address: str | None
    role: str
    state: str
    """`voter`, `learner`, `leaving` (votes until joint consensus ends) or `outsider` (not yet or no
    longer a member)."""
    match_index: int | None
    commit_index: int | None
    applied_index: int | None
    flushed_index: int | None
    lag: int | None
    progress: str | None
    """The leader's replication state for this member: `probe`, `replicate` or `snapshot`."""
    wants_vote: bool
    replaces: str | None
    healthy: bool
    halted_at: int | None
    """The log entry that the member cannot apply. Null unless it has halted."""
    diverged: bool
    """Whether its state differs from the others' after the same log entries."""
    version: str | None
    level: int | None


class MembersAnswer(TypedDict):
    """All members, sorted by name."""

    cluster_id: str
    cluster_version: int
    term: int
    leader_id: str | None
    read_only: bool
    """True if full volumes are blocking all orders."""
    answered_by: str
    commit_index: int
    members: list[MemberAnswer]


@router.get("/members")
async def list_members(
    admin: WithAdmin, confirmed: Confirmed = False, timeout_s: TimeoutS = TIMEOUT_S_DEFAULT
) -> Response:
    """Lists members as this node sees them; the leader has the most detail. `confirmed` rules out a
    stale view from a partitioned node or a former leader."""
    if confirmed:
        await admin.node.read_barrier(timeout_s=timeout_s)
    return _answer(admin)


@router.post("/members")
async def add_member(
    admin: WithAdmin, body: AddMember, timeout_s: TimeoutS = TIMEOUT_S_DEFAULT
) -> Response:
    """Adds a learner, or updates the name, address and desired role of an existing one."""
    await admin.node.members.add_learner(
        int(body.id),
        body.name,
        body.peer_address,
        wants_vote=body.wants_vote,
        timeout_s=timeout_s,
    )
    return _answer(admin)


@router.post("/members/{member_id}/promote")
async def promote_member(
    admin: WithAdmin, member_id: MemberIdPath, timeout_s: TimeoutS = TIMEOUT_S_DEFAULT
) -> Response:
    """Marks a learner for promotion. The leader promotes it once it has caught up."""
    await admin.node.members.promote(member_id, timeout_s=timeout_s)
    return _answer(admin)


@router.post("/members/{member_id}/demote")
async def demote_member(
    admin: WithAdmin,
    member_id: MemberIdPath,
    force: Force = False,
    timeout_s: TimeoutS = TIMEOUT_S_DEFAULT,
) -> Response:
    """Demotes a voter to learner."""
    await admin.node.members.demote(member_id, is_forced=force, timeout_s=timeout_s)
    return _answer(admin)


@router.delete("/members/{member_id}")
async def remove_member(
    admin: WithAdmin,
    member_id: MemberIdPath,
    force: Force = False,
    timeout_s: TimeoutS = TIMEOUT_S_DEFAULT,
) -> Response:
    """Removes a member. Its id is never reused."""
    await admin.node.members.remove(member_id, is_forced=force, timeout_s=timeout_s)
    return _answer(admin)


@router.post("/members/{member_id}/replace")
async def replace_member(
    admin: WithAdmin,
    member_id: MemberIdPath,
    body: NewMember,
    timeout_s: TimeoutS = TIMEOUT_S_DEFAULT,
) -> Response:
    """Adds the given node. Once it has caught up, it replaces the old voter in a single change."""
    await admin.node.members.replace(
        member_id,
        int(body.id),
        name=body.name,
        peer_address=body.peer_address,
        timeout_s=timeout_s,
    )
    return _answer(admin)


@router.post("/leader/transfer")
async def transfer_leader(
    admin: WithAdmin, body: TransferLeader, timeout_s: TimeoutS = TIMEOUT_S_DEFAULT
) -> Response:
    """Responds once this node knows the new leader."""
    await admin.node.transfer_leader(int(body.to), timeout_s=timeout_s)
    return _answer(admin)


def _answer(admin: AdminState) -> Response:
    status = admin.node.status()
    answer: MembersAnswer = {
        "cluster_id": str(status.cluster_id),
        "cluster_version": status.cluster_version,
        "term": status.term,
        "leader_id": str(status.leader_id) if status.leader_id else None,
        "read_only": status.is_read_only,
        "answered_by": str(status.member_id),
        "commit_index": status.commit_index,
        "members": [_member_answer(member) for member in status.members],
    }
    return JsonAnswer(answer, index=status.applied_index)


def _member_answer(member: MemberStatus) -> MemberAnswer:
    return {
        **copy_fields(MemberAnswer, member),
        "id": str(member.id),
        "replaces": str(member.replaces_id) if member.replaces_id else None,
        "healthy": member.is_healthy,
        "diverged": member.is_diverged,
        "level": member.level_known,
    }
