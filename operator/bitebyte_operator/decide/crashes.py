"""Describes a container's crash, and the value to raise if it ran out of memory."""

from typing import Final

from bitebyte_operator.model.observed import Crash
from bitebyte_operator.model.quantities import to_bytes, to_quantity

MEMORY_LIMITS: Final = {
    "node": ("spec.resources.limits.memory", "512Mi"),
    "postgres": ("spec.postgres.resources.limits.memory", "1Gi"),
    "operator": ("resources.limits.memory in the operator's chart", "256Mi"),
}
"""The setting for each container's memory limit, and its default."""


def describe_crash(crash: Crash) -> str:
    """Returns a clause about the pod, without a final full stop."""
    container = f"its {crash.container} container"
    if not crash.is_out_of_memory:
        return f"{container} exited: {crash.message.rstrip('.')}"
    killed = f"{container} ran out of memory (OOMKilled)"
    if crash.container not in MEMORY_LIMITS or not crash.memory_limit:
        return killed
    setting, default = MEMORY_LIMITS[crash.container]
    enough = to_quantity(max(to_bytes(default), 2 * to_bytes(crash.memory_limit)))
    return f"{killed}. Raise {setting} from {crash.memory_limit} to {enough}"
