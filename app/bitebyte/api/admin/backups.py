"""The admin routes for on-demand backups and the contents of the backup store."""

from typing import Annotated

from fastapi import APIRouter, Path, Response
from pydantic import Field

from bitebyte.api.admin.state import WithAdmin
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.strict_route import StrictRoute
from bitebyte.api.schemas.fields import RequestModel
from bitebyte.backup.requests import BackupRequests, Outcome


class BackupOrder(RequestModel):
    """`store` is the store that the caller expects. A member only writes to its own store."""

    store: Annotated[str, Field(min_length=1, max_length=512)]
    attempt: Annotated[int, Field(ge=0, le=1000)] = 0


def backups_router(requests: BackupRequests | None) -> APIRouter:
    """Returns the backup routes. `requests` is None if this member makes no backups."""
    router = APIRouter(route_class=StrictRoute)

    async def back_up(
        admin: WithAdmin,
        key: Annotated[str, Path(pattern="^[a-z0-9-]{1,64}$")],
        order: BackupOrder,
    ) -> Response:
        """Responds immediately; poll until `state` is `done` (verified) or `failed`. A key yields
        one backup, even if it is later sent to another member."""
        outcome = Outcome("other_store")
        if requests is not None and requests.place == order.store:
            outcome = requests.ask(key, order.attempt)
        answer: dict[str, object] = {"state": outcome.state, "reason": outcome.reason}
        if (found := outcome.backup) is not None:
            answer |= {
                "id": found.name.id,
                "made_at_s": found.name.made_at_s,
                "size_bytes": found.bytes,
            }
        return JsonAnswer(answer, index=admin.node.applied_index)

    async def list_archives(admin: WithAdmin) -> Response:
        """Lists the lineages in this member's store, without needing a leader. Responds
        immediately; poll until `copies` is not null."""
        copies = requests.survey.poll() if requests and requests.survey else ()
        return JsonAnswer({"copies": copies}, index=admin.node.applied_index)

    router.get("/archives")(list_archives)
    router.put("/backups/{key}")(back_up)
    return router
