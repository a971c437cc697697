"""Liveness and readiness probes. They are not part of the versioned API."""

from typing import Final

from starlette.datastructures import Headers
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route, Router
from starlette.types import ASGIApp, Receive, Scope, Send

from bitebyte.node.node import Node
from bitebyte.node.types import NodeStatus
from bitebyte.raft.types import ConfState

DATABASE_LOST: Final = "it has lost the connection to its PostgreSQL"


def health_routes(node: Node, *, prefix: str = "") -> list[Route]:
    """Returns the `/livez` and `/readyz` routes under `prefix`."""

    async def ready(request: Request) -> Response:
        del request
        if node.is_caught_up:
            return JSONResponse({"status": "ready", "reasons": []})
        return JSONResponse({"status": "not_ready", "reasons": _reasons(node)}, 503)

    return [
        Route(f"{prefix}/livez", _live, methods=["GET"]),
        Route(f"{prefix}/readyz", ready, methods=["GET"]),
    ]


def health_without_member(reason: str) -> ASGIApp:
    """Returns probes for a process with no running member: live, but not ready because of `reason`.
    This state can last minutes, during which a failing liveness probe would kill the process."""

    async def not_ready(scope: Scope, receive: Receive, send: Send) -> None:
        if "text/html" in Headers(scope=scope).get("accept", "") and scope["path"] != "/readyz":
            text = f"BiteByte is not ready: {reason}. This page reloads by itself."
            answer = PlainTextResponse(text, 503, {"Refresh": "3"})
        else:
            answer = JSONResponse({"status": "not_ready", "reasons": [reason]}, 503)
        await answer(scope, receive, send)

    return Router([Route("/livez", _live, methods=["GET"])], default=not_ready)


async def _live(request: Request) -> Response:
    # Checks neither peers nor the database: a restart would fix neither, and a probe that fails on
    # every node would restart them all at once.
    del request
    return JSONResponse({"status": "live"})


def _reasons(node: Node) -> list[str]:
    status = node.status()
    if status.is_removed:
        return ["removed from the cluster"]
    if node.has_lost_database:
        return [DATABASE_LOST]
    if node.is_database_refusing:
        return ["its database refuses connections"]
    if node.is_database_stalled:
        return ["its database is not responding"]
    if node.is_leaving:
        return ["stopping"]
    if (halt := node.halting.own) is not None:
        return [f"halted at log entry {halt.index}"]
    if node.has_lost_rows:
        return ["its database has lost rows"]
    if node.no_room is not None and node.keeper.is_full:
        return [node.no_room.value]
    if node.conf_state == ConfState(voters=()):
        return ["waiting to be added to the cluster"]
    return _replication_reasons(node, status)


def _replication_reasons(node: Node, status: NodeStatus) -> list[str]:
    reasons = list[str]()
    if not status.leader_id:
        reasons.append("no leader is known")
    elif status.leader_contact_age_s > 1.0:
        reasons.append(f"out of touch with the leader for {status.leader_contact_age_s:.1f} s")
    lag = node.lag_entries
    if lag is None:
        reasons.append("the leader has not said yet how far it is")
    elif lag > 0:
        reasons.append(f"{lag} entries behind")
    return reasons or ["catching up"]
