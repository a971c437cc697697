"""Converts exceptions from FastAPI and the services into problem+json responses."""

import difflib
from collections.abc import Sequence
from typing import Any, Final, cast

import structlog
from fastapi import FastAPI, Request, Response
from fastapi.exceptions import RequestValidationError
from fastapi.routing import APIRoute
from pydantic import BaseModel
from starlette.exceptions import HTTPException
from starlette.routing import BaseRoute, Match

from bitebyte.api.http.deps import address_of, app_state, is_public, token_of
from bitebyte.api.http.errors import (
    Problem,
    problem,
    problem_of_denied,
    problem_of_invalid_cursor,
    problem_of_outage,
    problem_of_status,
    problem_of_unforeseen,
)
from bitebyte.api.http.refusal_log import is_suspect
from bitebyte.api.http.response_types import ProblemResponse
from bitebyte.api.http.strict_json import pointer_of
from bitebyte.api.schemas.field_errors import field_fault
from bitebyte.node.types import NodeError
from bitebyte.repository.errors import DatabaseUnavailable, InvalidCursor
from bitebyte.service.kernel.errors import Busy, Denied

log = structlog.get_logger()

FAULTS_MAX: Final = 20
"""The maximum number of field errors in one response."""

EXPECTED_ERRORS: Final = (Denied, Busy, NodeError, InvalidCursor, DatabaseUnavailable)
"""The exceptions that services are expected to raise."""


def add_exception_handlers(api: FastAPI) -> None:
    """Installs handlers for the expected exceptions. The outermost middleware logs all others."""
    for kind in EXPECTED_ERRORS:
        api.add_exception_handler(kind, answer_foreseen)
    api.add_exception_handler(RequestValidationError, answer_invalid)
    api.add_exception_handler(HTTPException, _on_http_exception)
    api.add_exception_handler(Exception, _on_unforeseen)


def request_id_of(request: Request) -> str:
    return request.scope["state"]["request_id"]


async def answer_foreseen(request: Request, error: Exception) -> Response:
    """Returns the response for an exception in EXPECTED_ERRORS."""
    if isinstance(error, Denied) and is_public(request):
        _log_if_suspect(request, error.code)
    return ProblemResponse(problem_of_foreseen(error, request_id_of(request)))


def _log_if_suspect(request: Request, code: str) -> None:
    """Logs the operation id instead of the path, which would contain the bar's name."""
    state, token = app_state(request), token_of(request)
    if not is_suspect(code, has_token=bool(token)):
        return
    caller = state.services.sessions.authenticate_at_once(token or "")
    state.refusals.note(
        code,
        operation=getattr(request.scope.get("route"), "operation_id", None),
        account_id=None if caller is None else caller.account_id,
        address=address_of(request),
        request_id=request_id_of(request),
    )


def problem_of_foreseen(error: Exception, request_id: str) -> Problem:
    if isinstance(error, Denied):
        return problem_of_denied(error, request_id)
    if isinstance(error, InvalidCursor):
        return problem_of_invalid_cursor(request_id)
    if isinstance(error, DatabaseUnavailable):  # Only the log gets the cause.
        log.warning("http.database_unavailable", reason=str(error), request_id=request_id)
    assert isinstance(error, NodeError | Busy | DatabaseUnavailable), "the rest of EXPECTED_ERRORS"
    return problem_of_outage(error, request_id)


async def _on_unforeseen(request: Request, error: Exception) -> Response:
    # Starlette re-raises the error afterwards, and the outermost middleware logs it.
    del error
    return ProblemResponse(problem_of_unforeseen(request_id_of(request)))


async def _on_http_exception(request: Request, error: Exception) -> Response:
    assert isinstance(error, HTTPException), "registered for HTTPException"
    request_id = request_id_of(request)
    if error.status_code == 405:
        allowed = ", ".join(allowed_methods(request.app.routes, request.scope))
        refused = problem(
            "method_not_allowed",
            f"Allowed methods: {allowed}.",
            request_id=request_id,
            headers=((b"allow", allowed.encode()),),
        )
        return ProblemResponse(refused)
    if error.status_code == 404 and "route" not in request.scope:
        refused = problem("not_found", "No resource exists at this URL.", request_id=request_id)
        return ProblemResponse(refused)
    return ProblemResponse(
        problem_of_status(error.status_code, str(error.detail), error.headers or {}, request_id)
    )


def allowed_methods(routes: Sequence[BaseRoute], scope: Any) -> list[str]:
    """Returns the methods of all routes at this path. Starlette lists only the first route's."""
    methods = set[str]()
    for route in routes:
        match, _ = route.matches(scope)
        if match is not Match.NONE:
            methods |= set(getattr(route, "methods", None) or ())
    if "GET" in methods:
        methods.add("HEAD")
    return sorted(methods)


async def answer_invalid(request: Request, error: Exception) -> Response:
    """Returns the response to a request with invalid fields."""
    assert isinstance(error, RequestValidationError), "registered for RequestValidationError"
    faults = cast("Sequence[dict[str, Any]]", error.errors())
    request_id = request_id_of(request)
    if any(fault["loc"] == ("body",) and fault["type"] == "missing" for fault in faults):
        return ProblemResponse(
            problem("body_required", "A JSON body is required.", request_id=request_id)
        )
    listed = [_fault(fault, request.scope.get("route")) for fault in faults[:FAULTS_MAX]]
    return ProblemResponse(
        problem(
            "validation_failed",
            f"{len(faults)} {'field is' if len(faults) == 1 else 'fields are'} invalid.",
            request_id=request_id,
            errors=listed,
        )
    )


def _fault(fault: dict[str, Any], route: object) -> dict[str, object]:
    """Describes a field error without its input, which may be a password or not encodable."""
    where, *path = fault["loc"]
    message = str(fault["msg"]).removeprefix("Value error, ")
    message = message[:1].lower() + message[1:]
    if fault["type"] == "extra_forbidden":
        message = "unknown field" + _suggestion(path, route)
    # Pydantic adds the names of union members to the path; they are not fields.
    fields = tuple(part for part in path if not _is_union_member(part))
    described = dict(field_fault(pointer_of(fields), message))
    if where != "body":
        described["in"] = str(where)
    return described


def _is_union_member(part: str | int) -> bool:
    return isinstance(part, str) and ("[" in part or "(" in part)


def _suggestion(path: Sequence[str | int], route: object) -> str:
    """Suggests the closest field name for a misspelt top-level field."""
    if len(path) != 1 or not isinstance(route, APIRoute) or route.body_field is None:
        return ""
    model = route.body_field.field_info.annotation
    if not (isinstance(model, type) and issubclass(model, BaseModel)):
        return ""
    nearest = difflib.get_close_matches(str(path[0]), model.model_fields, n=1)
    return f"; did you mean `{nearest[0]}`?" if nearest else ""
