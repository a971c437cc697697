"""Maps node errors to problem documents that tell an operator what to do."""

from typing import Final

from fastapi import FastAPI, Request, Response

from bitebyte.api.http.errors import OUTAGES, OutageWords, Problem, problem, problem_of_outage
from bitebyte.api.http.exception_handlers import add_exception_handlers, request_id_of
from bitebyte.api.http.response_types import ProblemResponse
from bitebyte.node.types import (
    Halted,
    MembershipRefused,
    NodeError,
    NodeStopped,
    NoLeader,
    NotYetSupported,
    OutcomeUnknown,
    Overloaded,
    TooFarBehind,
    VolumeFull,
)

_TEXTS: Final[OutageWords] = {
    **OUTAGES,
    NoLeader: (
        "no_leader",
        "No leader was found in time, so nothing was changed. A majority of the voters is "
        "needed: check them with `bitebyte member list`.",
    ),
    Halted: (
        "halted",
        "This node has halted at a log entry that it cannot apply. Nothing was changed. Run "
        "`bitebyte log void` to see which.",
    ),
    NodeStopped: ("no_leader", "This node is stopping. Nothing was changed. Try another node."),
    Overloaded: ("overloaded", "This node is overloaded. Nothing was changed. Try again."),
    VolumeFull: ("volume_full", "There is not enough disk space. Nothing was changed."),
    TooFarBehind: (
        "node_behind",
        "This node has not caught up in time, so its view may be stale. Nothing was changed. Try "
        "again, or use another node.",
    ),
    OutcomeUnknown: (
        "outcome_unknown",
        "The outcome is unknown: the change may still take effect. It is safe to retry.",
    ),
}


def add_admin_exception_handlers(api: FastAPI) -> None:
    """Installs the public API's handlers, but words node errors for operators."""
    add_exception_handlers(api)
    api.add_exception_handler(NodeError, _on_node_error)


async def _on_node_error(request: Request, error: Exception) -> Response:
    assert isinstance(error, NodeError), "registered for NodeError"
    return ProblemResponse(problem_of(error, request_id_of(request)))


def problem_of(error: NodeError, request_id: str) -> Problem:
    """Returns a 409 that names the violated rule, or a 503 for a temporary condition."""
    if isinstance(error, MembershipRefused):
        return problem(error.code, _sentence(str(error)), request_id=request_id)
    if isinstance(error, NotYetSupported):
        return problem("not_yet_supported", _sentence(str(error)), request_id=request_id)
    return problem_of_outage(error, request_id, _TEXTS)


def _sentence(text: str) -> str:
    return f"{text[:1].upper()}{text[1:].rstrip('.')}."
