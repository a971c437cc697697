"""Reports a node's identity. This works before the node is added, which requires knowing its id."""

from collections.abc import Callable

from fastapi import APIRouter, Response

from bitebyte import __version__
from bitebyte.api.admin.state import Diagnosis, WithAdmin
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.strict_route import StrictRoute
from bitebyte.node.node import Node
from bitebyte.service.cluster.health_summary import backups_of
from bitebyte.service.kernel.clock import SystemClock
from bitebyte.transport.frames import BackupReport

router = APIRouter(route_class=StrictRoute)


@router.get("/identity")
async def get_identity(admin: WithAdmin) -> Response:
    """Returns this node's identity from memory, without needing a leader. Ids are strings because
    they have 63 bits. `state` is the membership state; `removed` is permanent."""
    return identity_answer(admin.node, admin.diagnose)


def identity_answer(node: Node, diagnose: Callable[[], Diagnosis] = Diagnosis) -> Response:
    status = node.status()
    own = next(member for member in status.members if member.id == status.member_id)
    last_term, last_index = node.last_durable
    backups = node.keeper.backups(node.healthy_ids())
    return JsonAnswer(
        {
            "cluster_id": str(status.cluster_id),
            "id": str(status.member_id),
            "name": status.name,
            "peer_address": own.peer_address,
            "state": "removed" if status.is_removed else own.state,
            "version": __version__,
            "last_term": last_term,
            "last_index": last_index,
            "commit_index": status.commit_index,
            "applied_at_ms": node.applied_at_ms,
            "volume": node.keeper.own_volume,
            "halt": node.halting.own,
            "backups": backups_of(backups, now_ms=SystemClock().now_ms()),
            "store_shared_with": () if backups is None else backups.store_shared_with,
            "recovery_window": _recovery_window(backups),
            **diagnose()._asdict(),
        },
        index=status.applied_index,
    )


def _recovery_window(backups: BackupReport | None) -> dict[str, int] | None:
    if backups is None or not backups.first_restorable_s:
        return None
    gap_from_s, gap_to_s = backups.gap_s
    return {
        "first_s": backups.first_restorable_s,
        "last_s": backups.last_restorable_s,
        "gap_from_s": gap_from_s,
        "gap_to_s": gap_to_s,
    }
