"""Reads why a pod's container has ended from the pod's status. Pure."""

import contextlib
from typing import Final

import msgspec

from bitebyte_operator.model.observed import Crash
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.timestamps import to_seconds

MESSAGE_LENGTH_MAX: Final = 900
"""Leaves room for the remedy in an event, which has at most 1,024 characters."""
NOTICED_WITHIN_S: Final = 30.0
"""A pod stops being ready within this time of a crash. An earlier crash is not the cause."""


def read_crash(pod: Manifest, away_since_s: float | None) -> Crash | None:
    """Returns the crash that keeps the pod from being ready. PostgreSQL's comes first, because the
    node cannot run without it."""
    if away_since_s is None:
        return None
    spec, status = pod.get("spec", {}), pod.get("status", {})
    limits = {
        one["name"]: one.get("resources", {}).get("limits", {}).get("memory", "")
        for one in (*spec.get("initContainers", ()), *spec.get("containers", ()))
    }
    for one in (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ())):
        ended = one.get("state", {}).get("terminated") or one.get("lastState", {}).get("terminated")
        if not ended or not ended.get("exitCode") or one.get("ready"):
            continue
        ended_at = ended.get("finishedAt")
        if ended_at and to_seconds(ended_at) < away_since_s - NOTICED_WITHIN_S:
            continue
        text = ended.get("message", "")
        # The runtime reports a start error if the limit is too low even to start the process.
        is_out_of_memory = ended.get("reason") == "OOMKilled" or "OOM-killed" in text
        message = _cause_in(text)
        if is_out_of_memory or message:
            return Crash(
                container=one["name"],
                is_out_of_memory=is_out_of_memory,
                memory_limit=limits.get(one["name"], ""),
                message=message,
            )
    return None


def _cause_in(text: str) -> str:
    """Returns a termination message as one line. Kubernetes may have substituted the end of the
    log, of which only the last error counts."""
    plain: list[str] = []
    errors: list[str] = []
    for line in text.splitlines():
        entry: object = None
        with contextlib.suppress(msgspec.DecodeError):
            entry = msgspec.json.decode(line)
        if not isinstance(entry, dict):
            plain.append(line)
            continue
        plain.clear()  # The start of a log may be cut off.
        if entry.get("level") in ("error", "critical"):
            errors.append(str(entry.get("reason") or entry.get("event", "")))
    cause = " ".join((errors[-1] if errors else " ".join(plain)).split())
    if len(cause) <= MESSAGE_LENGTH_MAX:
        return cause
    half = MESSAGE_LENGTH_MAX // 2  # The problem is at the start, and the remedy at the end.
    return f"{cause[:half]} ... {cause[-half:]}"
