"""Reads the writes in the test cluster's API server audit log."""

import json
from dataclasses import dataclass
from pathlib import Path

LINE_BYTES_MAX = 2**16
"""Entries hold only metadata, about 1 KiB."""


@dataclass(frozen=True)
class Write:
    """A mutating API request, whether or not it succeeded. The log orders them by response time."""

    user: str
    verb: str
    resource: str
    """The plural resource name with any subresource, such as `barclusters/status`."""
    namespace: str
    name: str
    status: int

    def __str__(self) -> str:
        return f"{self.verb} {self.resource} {self.name} → {self.status}"


class AuditLog:
    """Reads the entries that are appended to the audit log after this object was created."""

    def __init__(self, path: Path) -> None:
        self._path = path
        with path.open("rb") as file:
            # The API server may be in the middle of a line.
            start = file.seek(max(0, path.stat().st_size - LINE_BYTES_MAX))
            self._offset = start + file.read().rfind(b"\n") + 1

    def writes(self, user: str | None = None) -> list[Write]:
        """Returns the writes since the last call, optionally of one user. Lease writes are
        omitted, because their holders renew them constantly."""
        with self._path.open("rb") as file:
            file.seek(self._offset)
            text = file.read()
        complete = text[: text.rfind(b"\n") + 1]
        self._offset += len(complete)
        found = [_parsed(json.loads(line)) for line in complete.splitlines()]
        return [
            write
            for write in found
            if write.verb not in ("get", "list", "watch")
            and write.resource != "leases"
            and (user is None or write.user == user)
        ]


def _parsed(event: dict[str, object]) -> Write:
    reference = event.get("objectRef")
    target = reference if isinstance(reference, dict) else {}
    user, status = event["user"], event.get("responseStatus")
    assert isinstance(user, dict)
    resource = str(target.get("resource", ""))
    if target.get("subresource"):
        resource += f"/{target['subresource']}"
    return Write(
        user=str(user.get("username", "")),
        verb=str(event["verb"]),
        resource=resource,
        namespace=str(target.get("namespace", "")),
        name=str(target.get("name", "")),
        status=int(status.get("code", 0)) if isinstance(status, dict) else 0,
    )
