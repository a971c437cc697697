"""Finds the breaking changes between two OpenAPI documents."""

import re
from collections.abc import Iterator
from typing import Any

from bitebyte_releases.schemas import Json, SchemaComparison


def http_api_breaks(old: Json, new: Json) -> Iterator[str]:
    """Yields each change that would make a client of the old API fail or misread a response."""
    schemas = SchemaComparison(old, new)
    paths_now = {_path_key(path): item for path, item in new["paths"].items()}
    for path, item in old["paths"].items():
        for method, operation in item.items():
            name = f"{method.upper()} {path}"
            now = paths_now.get(_path_key(path), {}).get(method)
            if now is None:
                yield f"{name} is gone"
                continue
            yield from _parameter_breaks(name, operation, now, schemas)
            yield from _body_breaks(name, operation, now, schemas)
            yield from _response_breaks(name, (operation, old), (now, new), schemas)
            yield from _security_breaks(name, operation, now)
    schemes_now = new["components"].get("securitySchemes", {})
    for name, scheme in old["components"].get("securitySchemes", {}).items():
        for key in ("type", "in", "name", "scheme"):
            if scheme.get(key) != schemes_now.get(name, {}).get(key):
                yield f"signing in by {name} has another {key}"


def _path_key(path: str) -> str:
    """Removes the names of path parameters, because clients send them only by position."""
    return re.sub(r"\{[^}]*\}", "{}", path)


def _parameters(operation: Json) -> dict[tuple[str, str], Json]:
    found: dict[tuple[str, str], Json] = {}
    places = 0
    for one in operation.get("parameters", ()):
        if one["in"] == "path":
            places += 1
            found["path", str(places)] = one
        else:
            found[one["in"], one["name"].lower() if one["in"] == "header" else one["name"]] = one
    return found


def _parameter_breaks(name: str, old: Json, new: Json, schemas: SchemaComparison) -> Iterator[str]:
    before, now = _parameters(old), _parameters(new)
    for key, parameter in before.items():
        place = f"{name}: {parameter['in']} parameter {parameter['name']}"
        if key not in now:
            yield f"{place} is gone"
            continue
        yield from schemas.taken(place, parameter["schema"], now[key]["schema"])
        if now[key].get("required") and not parameter.get("required"):
            yield f"{place} is required now"
    for key, parameter in now.items():
        if key not in before and parameter.get("required"):
            yield f"{name}: {parameter['in']} parameter {parameter['name']} is new and required"


def _body_breaks(name: str, old: Json, new: Json, schemas: SchemaComparison) -> Iterator[str]:
    before, now = old.get("requestBody", {}), new.get("requestBody", {})
    if now.get("required") and not before.get("required"):
        yield f"{name}: a body is required now"
    for media_type, content in before.get("content", {}).items():
        if media_type not in now.get("content", {}):
            yield f"{name}: takes no {media_type} any more"
            continue
        schema_now = now["content"][media_type].get("schema", {})
        yield from schemas.taken(f"{name}: body", content.get("schema", {}), schema_now)


def _response_breaks(
    name: str, old: tuple[Json, Json], new: tuple[Json, Json], schemas: SchemaComparison
) -> Iterator[str]:
    """`old` and `new` are each a pair of an operation and its OpenAPI document."""
    answers_now = new[0]["responses"]
    for status, answer in old[0]["responses"].items():
        if status not in answers_now:
            yield f"{name}: status {status} is gone"
            continue
        before, now = _shared(answer, old[1]), _shared(answers_now[status], new[1])
        headers_now = {header.lower() for header in now.get("headers", {})}
        for header in before.get("headers", {}):
            if header.lower() not in headers_now:
                yield f"{name}: header {header} of {status} is gone"
        for media_type, content in before.get("content", {}).items():
            if media_type not in now.get("content", {}):
                yield f"{name}: {status} is not {media_type} any more"
                continue
            schema_now = now["content"][media_type].get("schema", {})
            yield from schemas.given(f"{name}: {status}", content.get("schema", {}), schema_now)


def _shared(answer: Json, document: Json) -> Json:
    if "$ref" not in answer:
        return answer
    return document["components"]["responses"][answer["$ref"].rpartition("/")[2]]


def _security_breaks(name: str, old: Json, new: Json) -> Iterator[str]:
    """Checks that every authentication method that was accepted is still accepted."""
    now: list[dict[str, Any]] = new.get("security") or [{}]
    for way in old.get("security") or [{}]:
        if not any(one.keys() <= way.keys() for one in now):
            yield f"{name}: {' and '.join(way) or 'no sign-in'} is not enough any more"
