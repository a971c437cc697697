"""Generates strict JSON schemas of the built-in kinds and our CRDs, for kubeconform.

Published schema collections need network access. These schemas come from the API server's
OpenAPI document and the chart's CRDs, so they match the versions under test.
"""

import json
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]

_PREFIX = "#/definitions/"

_ALSO_NUMBERS = {
    "io.k8s.apimachinery.pkg.util.intstr.IntOrString",
    "io.k8s.apimachinery.pkg.api.resource.Quantity",
}
"""The OpenAPI document declares these types as strings, but the API server also accepts numbers."""

FILE_NAME_TEMPLATE = "{{.Group}}-{{.ResourceAPIVersion}}-{{.ResourceKind}}.json"
"""The file name pattern by which kubeconform finds an object's schema."""


def write_schemas(folder: Path, openapi: Json, definitions: Iterable[Json]) -> None:
    """Writes a schema file for each applicable kind in `openapi`, and for each version of each
    CRD."""
    for group, version, kind, schema in _builtin(openapi):
        _write(folder, group, version, kind, schema)
    meta = _self_contained(openapi, "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta")
    for definition in definitions:
        spec = definition["spec"]
        for version in spec["versions"]:
            schema = strict(version["schema"]["openAPIV3Schema"])
            schema["properties"] |= {
                "apiVersion": {"const": f"{spec['group']}/{version['name']}"},
                "kind": {"const": spec["names"]["kind"]},
                "metadata": {"$ref": meta["$ref"]},
            }
            schema["required"] = ["apiVersion", "kind", "metadata", "spec"]
            schema["definitions"] = meta["definitions"]
            _write(folder, spec["group"], version["name"], spec["names"]["kind"], schema)


def strict(schema: Any) -> Any:
    """Converts an OpenAPI schema to a plain JSON schema that rejects unknown properties."""
    if isinstance(schema, list):
        return [strict(item) for item in schema]
    if not isinstance(schema, dict):
        return schema
    plain = {key: strict(inner) for key, inner in schema.items() if not _is_extension(key)}
    if "properties" in schema:  # Property names may look like schema keywords.
        plain["properties"] = {name: strict(inner) for name, inner in schema["properties"].items()}
    if schema.get("x-kubernetes-int-or-string"):
        plain["type"] = ["integer", "string"]
    opaque = schema.get("x-kubernetes-preserve-unknown-fields", False)
    if "properties" in schema and "additionalProperties" not in schema and not opaque:
        plain["additionalProperties"] = False
    return plain


def _is_extension(key: str) -> bool:
    return key.startswith("x-kubernetes-") or key in {"format", "nullable"}


def _builtin(openapi: Json) -> Iterator[tuple[str, str, str, Json]]:
    for name, definition in openapi["definitions"].items():
        kinds = definition.get("x-kubernetes-group-version-kind", [])
        # Kinds that belong to many groups (DeleteOptions) are never applied.
        if len(kinds) == 1 and "metadata" in definition.get("properties", {}):
            kind = kinds[0]
            yield kind["group"], kind["version"], kind["kind"], _self_contained(openapi, name)


def _self_contained(openapi: Json, name: str) -> Json:
    """Returns a schema that includes every definition that it refers to."""
    needed: dict[str, Json] = {}
    waiting = [name]
    while waiting:
        current = waiting.pop()
        if current in needed:
            continue
        definition = openapi["definitions"][current]
        if current in _ALSO_NUMBERS:
            needed[current] = {"type": ["string", "number"]}
            continue
        needed[current] = strict(definition)
        waiting += _references(definition)
    return {"$ref": f"{_PREFIX}{name}", "definitions": needed}


def _references(schema: Any) -> Iterator[str]:
    if isinstance(schema, dict):
        if isinstance(schema.get("$ref"), str):
            yield schema["$ref"].removeprefix(_PREFIX)
        for inner in schema.values():
            yield from _references(inner)
    elif isinstance(schema, list):
        for item in schema:
            yield from _references(item)


def _write(folder: Path, group: str, version: str, kind: str, schema: Json) -> None:
    # kubeconform lowercases the kind, and uses the version as the name of the core group.
    name = f"{group or version}-{version}-{kind.lower()}.json"
    (folder / name).write_text(json.dumps(schema))
