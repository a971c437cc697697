"""Converts a BarCluster's status between `StatusRecord` and the API server's JSON. Pure."""

from typing import Any, Final

import msgspec

from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.status import StatusRecord
from bitebyte_operator.resources.naming import Manifest, build_manifest
from bitebyte_operator.timestamps import to_seconds, to_text

_TIMESTAMP_FIELDS: Final = frozenset(
    {
        "lastTransitionTime",
        "startedAt",
        "deadline",
        "lastVerifiedBackupTime",
        "firstTime",
        "lastTime",
    }
)
"""The fields that are RFC 3339 strings in Kubernetes and epoch seconds in the model."""


class UnreadableStatus(Exception):
    """The status cannot be parsed, because another writer has changed it."""


def read_status(manifest: Manifest) -> StatusRecord:
    """Parses a BarCluster's status, which is empty for a new one. Raises UnreadableStatus."""
    try:
        converted = _convert(manifest.get("status") or {}, to_seconds)
        return msgspec.convert(converted, StatusRecord)
    except (msgspec.ValidationError, ValueError, TypeError) as error:
        raise UnreadableStatus(f"status: {error}") from error


def write_status(record: StatusRecord) -> Manifest:
    """Serialises the status. Empty fields are omitted, so that unknown values are not displayed."""
    return _without_empty(_convert(msgspec.to_builtins(record), to_text))


def status_patch(cluster: BarCluster, record: StatusRecord) -> Manifest:
    """Builds a server-side apply patch that succeeds only if the BarCluster is unchanged."""
    metadata = {"name": cluster.name, "namespace": cluster.namespace, **cluster.preconditions}
    return build_manifest("BarCluster", metadata, status=write_status(record))


def is_same_status(manifest: Manifest, record: StatusRecord) -> bool:
    """Returns whether writing `record` would leave the status unchanged."""
    return _without_empty(manifest.get("status") or {}) == write_status(record)


def _convert(found: Any, convert_time: Any) -> Any:
    if isinstance(found, dict):
        return {
            key: convert_time(value)
            if key in _TIMESTAMP_FIELDS and value
            else _convert(value, convert_time)
            for key, value in found.items()
        }
    if isinstance(found, list | tuple):
        return [_convert(one, convert_time) for one in found]
    return found


def _without_empty(status: Manifest) -> Manifest:
    return {key: value for key, value in status.items() if value not in (None, "", {}, [])}
