"""The BarCluster CRD's schema matches the operator's types."""

import types
import typing
from pathlib import Path
from typing import Any

import msgspec
import pytest
import yaml
from source_version import LENGTH_MAX

from bitebyte_operator.decide.status import version_range
from bitebyte_operator.model.cluster import BarClusterSpec
from bitebyte_operator.model.status import StatusRecord

CHARTS = Path(__file__).resolve().parents[2] / "charts"
CRD_FILE = CHARTS / "bitebyte-operator" / "files" / "barcluster-crd.yaml"

Schema = dict[str, Any]


@pytest.fixture(scope="module")
def schema() -> Schema:
    definition = yaml.safe_load(CRD_FILE.read_text())
    (version,) = definition["spec"]["versions"]
    return version["schema"]["openAPIV3Schema"]["properties"]


def struct_in(annotation: Any) -> type[msgspec.Struct] | None:
    """Returns the struct type in a field's annotation, looking inside unions and tuples."""
    if isinstance(annotation, type) and issubclass(annotation, msgspec.Struct):
        return annotation
    if typing.get_origin(annotation) in (types.UnionType, typing.Union, tuple):
        found = (struct_in(arg) for arg in typing.get_args(annotation))
        return next((one for one in found if one is not None), None)
    return None


def fields_of(struct: type[msgspec.Struct], prefix: str = "") -> dict[str, Any]:
    """Maps each field's path to its default, or to `...` if the field is required."""
    found: dict[str, Any] = {}
    hints = typing.get_type_hints(struct)
    for field in msgspec.structs.fields(struct):
        path = f"{prefix}.{field.encode_name}"
        found[path] = ... if field.required else msgspec.to_builtins(default_of(field))
        inner = struct_in(hints[field.name])
        if inner is not None:
            found |= fields_of(inner, path)
    return found


def default_of(field: Any) -> Any:
    if field.default_factory is not msgspec.NODEFAULT:
        return field.default_factory()
    return field.default


def properties_of(schema: Schema, prefix: str = "") -> dict[str, Schema]:
    found: dict[str, Schema] = {}
    for name, inner in schema.get("properties", {}).items():
        path = f"{prefix}.{name}"
        found[path] = inner | {"is_required": name in schema.get("required", ())}
        found |= properties_of(inner, path)
        found |= properties_of(inner.get("items", {}), path)
    return found


PASSED_THROUGH = (
    ".resources.",
    ".tolerations.",
    ".affinity.",
    ".topologySpreadConstraints.",
    ".imagePullSecrets.",
    ".env.",
    ".egress.",
    ".networkPolicy.ingress.",
)
"""Parts of the pod spec that the schema validates and the operator passes on unchanged."""


def test_spec_fields_match_the_crd(schema: Schema) -> None:
    offered = {
        path
        for path in properties_of(schema["spec"])
        if not any(part in f"{path}." and not path.endswith(part[:-1]) for part in PASSED_THROUGH)
    }

    assert set(fields_of(BarClusterSpec)) == offered


def test_spec_defaults_match_the_crd(schema: Schema) -> None:
    """The CRD's defaults apply in production. The types' defaults serve tests without an API
    server."""
    offered = properties_of(schema["spec"])
    for path, default in fields_of(BarClusterSpec).items():
        if "default" in offered[path] and offered[path].get("type") != "object":
            assert offered[path]["default"] == default, path
        assert offered[path]["is_required"] == (default is ...), path


def test_status_fields_match_the_crd(schema: Schema) -> None:
    """The API server silently drops fields that the schema lacks."""
    assert set(fields_of(StatusRecord)) == set(properties_of(schema["status"]))


def test_the_status_has_room_for_the_versions_of_interrupted_upgrades(schema: Schema) -> None:
    oldest, middle, newest = (x.ljust(LENGTH_MAX, "g") for x in ("0.9.2+", "0.9.11+", "0.10.1+"))
    assert version_range({oldest}) == oldest
    reported = version_range({oldest, middle, newest})
    assert reported == f"{oldest}, {newest}"
    assert len(reported) <= schema["status"]["properties"]["version"]["maxLength"]
