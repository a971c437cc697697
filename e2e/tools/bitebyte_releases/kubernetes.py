"""Finds chart and CRD changes that would break an older release's values file or manifest."""

from collections.abc import Iterator
from typing import Any, Final

from bitebyte_releases.schemas import Json, SchemaComparison

OWN_IN_EACH_RELEASE: Final = frozenset({"tag"})
"""Defaults that are meant to change."""


def chart_breaks(chart: str, old: Json, new: Json) -> Iterator[str]:
    """Yields a chart's breaking changes. `old` and `new` hold its `values` and `schema`."""
    schemas = SchemaComparison(old["schema"], new["schema"])
    yield from schemas.taken(chart, old["schema"], new["schema"])
    yield from _default_breaks(chart, old["values"], new["values"])


def _default_breaks(place: str, old: Any, new: Any) -> Iterator[str]:
    """Yields each changed default value. A new key in a map is not a breaking change."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            if name in new and name not in OWN_IN_EACH_RELEASE:
                yield from _default_breaks(f"{place}.{name}", value, new[name])
    elif old != new:
        yield f"{place} was {old!r} when left out, and is {new!r}"


def crd_breaks(old: Json, new: Json) -> Iterator[str]:
    """Yields the breaking changes between two CustomResourceDefinitions."""
    before, now = old["spec"], new["spec"]
    for key in ("group", "scope"):
        if before[key] != now[key]:
            yield f"the CRD's {key} was {before[key]}, and is {now[key]}"
    for key, names in before["names"].items():
        names_now = now["names"].get(key)
        if names != names_now and not (isinstance(names, list) and set(names) <= set(names_now)):
            yield f"the CRD's {key} was {names}, and is {names_now}"
    versions_now = {one["name"]: one for one in now["versions"] if one["served"]}
    for version in before["versions"]:
        name = f"{before['names']['kind']} {version['name']}"
        if version["name"] not in versions_now:
            yield f"{name} is served no more"
            continue
        yield from _version_breaks(name, version, versions_now[version["name"]])


def _version_breaks(name: str, old: Json, new: Json) -> Iterator[str]:
    for subresource, paths in old["subresources"].items():
        if new["subresources"].get(subresource) != paths:
            yield f"{name}: the subresource {subresource} is another one, or gone"
    before, now = (one["schema"]["openAPIV3Schema"] for one in (old, new))
    schemas = SchemaComparison(before, now)
    status, status_now = (one["properties"]["status"] for one in (before, now))
    # The status is output that programs read. All other fields are input that users write.
    yield from schemas.taken(name, _without_status(before), _without_status(now))
    yield from schemas.given(f"{name}.status", status, status_now)


def _without_status(schema: Json) -> Json:
    fields = {key: one for key, one in schema["properties"].items() if key != "status"}
    return schema | {"properties": fields}
