"""The admin route that bootstraps a cluster: the only command that a node obeys before it is
added."""

import asyncio
from collections.abc import Awaitable, Callable

from fastapi import APIRouter, Response

from bitebyte.api.admin.fields import TIMEOUT_S_DEFAULT, IdText, TimeoutS
from bitebyte.api.admin.identity import identity_answer
from bitebyte.api.http.strict_route import StrictRoute
from bitebyte.api.schemas.fields import RequestModel
from bitebyte.node.members.bootstrap import BootstrapCommand
from bitebyte.node.node import Node
from bitebyte.node.types import OutcomeUnknown

BootstrapCallback = Callable[[BootstrapCommand], Awaitable[Node]]
"""Bootstraps the cluster and returns its first member. Raises MembershipRefused or NodeStopped."""


class BootstrapOrder(RequestModel):
    """The cluster id and the waiting member's id, as reported by `GET /admin/v1/identity`."""

    cluster_id: IdText
    member_id: IdText


def bootstrap_router(found: BootstrapCallback) -> APIRouter:
    router = APIRouter(route_class=StrictRoute)

    @router.post("/bootstrap")
    async def bootstrap(body: BootstrapOrder, timeout_s: TimeoutS = TIMEOUT_S_DEFAULT) -> Response:
        """Makes a joined, empty node the only voter of a new cluster. Idempotent."""
        order = BootstrapCommand(int(body.cluster_id), int(body.member_id))
        try:
            async with asyncio.timeout(timeout_s):
                node = await found(order)
        except TimeoutError:
            raise OutcomeUnknown("the node did not restart in time") from None
        return identity_answer(node)

    return router
