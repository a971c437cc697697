"""Assesses volume usage and computes target sizes. The rules that use them are in `storage`."""

from collections.abc import Iterator
from typing import Final

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Degradation
from bitebyte_operator.model.observed import Claim, VolumeUsage
from bitebyte_operator.model.quantities import GIB, to_bytes, to_quantity

FREE_PERCENT_MIN: Final = 20
"""Below this, a volume is reported as filling, in time to expand it or move to a larger one."""
GROWTH_PERCENT: Final = 50
"""Volumes grow in large steps, because some clouds allow only a few resizes a day."""
FILE_SYSTEM_PERCENT_MIN: Final = 80
"""A file system below this share of its PVC's size has not finished the last expansion."""


def wanted_size_bytes(claim: Claim, situation: Situation) -> int:
    """Returns the size that the PVC should request, which is never below its current request."""
    storage = situation.desired.spec.storage
    wanted = max(claim.requested_bytes, to_bytes(storage.size))
    if storage.grow_up_to is None:
        return wanted
    # All members hold the same data, so a new, smaller volume must grow to match the others.
    needed = max(one.requested_bytes for one in situation.claims_in_use)
    usage = _usage_of(claim, situation)
    if usage is not None and _is_filling(usage, claim) and _has_grown(usage, claim):
        needed = max(needed, _next_size_bytes(claim))
    return max(wanted, min(needed, to_bytes(storage.grow_up_to)))


def real_volume_size(situation: Situation) -> str:
    """Returns the size of the smallest bound volume, which is known to hold all the data. A volume
    that is larger than its PVC asked for counts with the requested size."""
    sizes = (min(one.requested_bytes, one.capacity_bytes) for one in situation.claims_in_use)
    smallest = min(filter(None, sizes), default=0)
    return to_quantity(smallest) if smallest else ""


def volume_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports only the worst volume, because the others have similar usage and the same remedy."""
    found = [_volume_degradation(claim, situation) for claim in situation.claims_in_use]
    for reason in ("VolumeFull", "VolumeCannotGrow", "VolumeFilling"):
        for one in found:
            if one is not None and one.reason == reason:
                yield one
                return


def _volume_degradation(claim: Claim, situation: Situation) -> Degradation | None:
    name, usage = situation.desired.pod_name(claim.ordinal), _usage_of(claim, situation)

    def degradation(what: str, *, reason: str) -> Degradation:
        volume = f"Volume {claim.name} ({to_quantity(claim.capacity_bytes)})"
        message = f"{volume} {what}. {_remedy(name, claim, situation)}"
        return Degradation(reason=reason, message=message, member=name, is_obstacle=False)

    if usage is not None and usage.is_full:
        return degradation(
            f"is full: {name} rejects writes until space is available", reason="VolumeFull"
        )
    if _is_refused(claim, situation):
        return degradation("is smaller than requested", reason="VolumeCannotGrow")
    if usage is not None and _is_filling(usage, claim):
        return degradation(f"has less than {FREE_PERCENT_MIN}% free", reason="VolumeFilling")
    return None


def _remedy(name: str, claim: Claim, situation: Situation) -> str:
    cluster, member = situation.desired, situation.member_named(name)
    wanted_bytes = wanted_size_bytes(claim, situation)
    is_refused = _is_refused(claim, situation)
    if not claim.growth_refusal and wanted_bytes > claim.capacity_bytes:
        return f"It is being expanded to {to_quantity(wanted_bytes)}."
    why = f"It cannot be expanded: {claim.growth_refusal}. " if is_refused else ""
    if to_bytes(cluster.spec.storage.size) <= claim.requested_bytes:
        size = to_quantity(_next_size_bytes(claim))
        return f"{why}Request larger volumes: {remedies.resize_volumes(cluster, size)}"
    if member is None:
        return f"{why}Free up space on its disk, or restore a backup into a larger cluster."
    return (
        f"{why}Either set spec.storage.size back to {real_volume_size(situation)}, or move the "
        "member to a new, larger volume: "
        f"{remedies.replace_member(cluster, member.id)}"
    )


def _is_refused(claim: Claim, situation: Situation) -> bool:
    storage = situation.desired.spec.storage
    if max(to_bytes(storage.size), to_bytes(storage.grow_up_to)) <= claim.capacity_bytes:
        return False  # The spec is back at the real size, although a PVC's request cannot follow.
    return bool(claim.growth_refusal) and wanted_size_bytes(claim, situation) > claim.capacity_bytes


def _usage_of(claim: Claim, situation: Situation) -> VolumeUsage | None:
    pod = situation.pods.get(situation.desired.pod_name(claim.ordinal))
    return pod.usage if pod is not None else None


def _is_filling(usage: VolumeUsage, claim: Claim) -> bool:
    """Checks free space against the PVC's size if the volume is a directory on a larger disk."""
    size_bytes = min(usage.size_bytes, claim.capacity_bytes)
    return usage.is_full or 100 * usage.free_bytes < FREE_PERCENT_MIN * size_bytes


def _has_grown(usage: VolumeUsage, claim: Claim) -> bool:
    has_followed = 100 * usage.size_bytes >= FILE_SYSTEM_PERCENT_MIN * claim.requested_bytes
    return claim.capacity_bytes >= claim.requested_bytes and has_followed


def _next_size_bytes(claim: Claim) -> int:
    """Returns the size after one expansion, rounded up to whole GiB, the unit that clouds sell."""
    size_bytes = max(claim.requested_bytes, claim.capacity_bytes) * (100 + GROWTH_PERCENT) // 100
    return -(-size_bytes // GIB) * GIB
