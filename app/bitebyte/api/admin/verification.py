"""Admin routes for checkpoints: every member hashes its database at the same log index."""

from typing import Annotated, TypedDict

from fastapi import APIRouter, Path, Response

from bitebyte.api.admin.checkpoint_comparison import (
    MemberCheckpoint,
    differences,
    has_one_schema,
    state_of,
)
from bitebyte.api.admin.fields import TIMEOUT_S_DEFAULT, TimeoutS
from bitebyte.api.admin.log_pages import INDEX_MAX
from bitebyte.api.admin.state import AdminState, WithAdmin
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.strict_route import StrictRoute
from bitebyte.domain.cluster.membership import Checkpoint
from bitebyte.transport.frames import CheckpointReport

router = APIRouter(route_class=StrictRoute)


class CheckedMember(TypedDict):
    """`state` is done, computing, failed, waiting, passed or unreachable."""

    id: str
    name: str
    state: str
    state_hash: str | None
    schema_version: int | None
    digests: dict[str, str] | None
    error: str | None


class VerificationAnswer(TypedDict):
    """`is_equal` is null if no difference is known but the comparison is incomplete: a member has
    not reported yet, or the databases have different schema versions."""

    index: int
    is_complete: bool
    is_equal: bool | None
    members: list[CheckedMember]
    differences: list[dict[str, object]]
    """The fields of each `Difference`."""


@router.post("/verify")
async def begin_verification(admin: WithAdmin, timeout_s: TimeoutS = TIMEOUT_S_DEFAULT) -> Response:
    """Writes a checkpoint to the log. Get the result with `GET /admin/v1/verify/{index}`."""
    command = admin.node.keeper.commands.new(Checkpoint)
    proposed = await admin.node.propose(command, timeout_s=timeout_s)
    return JsonAnswer(_answer(admin, proposed.index), index=admin.node.applied_index)


@router.get("/verify/{index}")
async def get_verification(
    admin: WithAdmin, index: Annotated[int, Path(ge=1, le=INDEX_MAX)]
) -> Response:
    """Returns each member's checksums for the checkpoint at `index`, and whether they match."""
    return JsonAnswer(_answer(admin, index), index=admin.node.applied_index)


def _answer(admin: AdminState, index: int) -> VerificationAnswer:
    sights = _sights(admin, index)
    checked = [_checked(sight, index) for sight in sights]
    found = differences(sights, index)
    is_one_schema = has_one_schema(sights, index)
    is_complete = all(member["state"] == "done" for member in checked)
    return {
        "index": index,
        "is_complete": is_complete,
        "is_equal": False if found else True if is_complete and is_one_schema else None,
        "members": checked,
        "differences": [one._asdict() for one in found],
    }


def _sights(admin: AdminState, index: int) -> list[MemberCheckpoint]:
    node = admin.node
    reports = node.keeper.reports(node.conf_state)
    sights: list[MemberCheckpoint] = []
    for member in node.status().members:
        if member.id == node.identity.member_id:
            kept = node.checkpoints.reports
            report: CheckpointReport | None = next(
                (one for one in kept if one.index == index), node.checkpoints.newest
            )
        else:
            of_peer = reports.get(member.id)
            report = of_peer.checkpoint if of_peer is not None else None
        sights.append(MemberCheckpoint(member.id, member.name, member.is_healthy, report))
    return sights


def _checked(sight: MemberCheckpoint, index: int) -> CheckedMember:
    report = sight.report if sight.report is not None and sight.report.index == index else None
    return {
        "id": str(sight.id),
        "name": sight.name,
        "state": state_of(sight, index),
        "state_hash": report.state_hash if report is not None else None,
        "schema_version": report.schema_version if report is not None else None,
        "digests": report.digests if report is not None else None,
        "error": (report.error or None) if report is not None else None,
    }
