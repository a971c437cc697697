"""The steps of a rotation, and when the next one may be taken. Pure.

       trusted      signs
    0  old          old
    1  old, new     old
    2  old, new     new
    3  new          new

Members that are one step apart accept each other, and those that are two apart do not. So a step is
taken when every pod has the one before.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Final, Literal

from msgspec.structs import replace

from bitebyte_operator.certificates import Authority, Credential, is_authority_old, is_intermediate

Sight = frozenset[str] | Literal["stopped", "silent", "too_old"]
"""Of a pod: the digests of the files that it uses, or why they are not known."""

STOPPED_WAIT: Final = timedelta(minutes=3)
"""A kubelet renews a pod's Secrets every 60 to 90 s, and a node reads them when it starts."""
SILENT_WAIT: Final = timedelta(minutes=15)
"""Twice what a kubelet and a node of an earlier version need, which looks every five minutes."""


def why_to_begin(authority: Authority, given: Credential | None, order: str, now: datetime) -> str:
    """The reason for a rotation, as part of a sentence; empty if there is none."""
    if order and order != authority.order:
        return "a rotation was requested"
    if given is not None and given != authority.signer:
        return "spec.certificates refers to a different CA"
    return "it expires soon" if is_authority_old(authority.signer, now) else ""


def awaited(
    authority: Authority, digest: str, sights: Mapping[str, Sight], waited: timedelta
) -> list[str]:
    """Pods that hold up the next step, `waited` after the files of `digest` were written. One that
    is known to lack them does so for ever; one that is away gets the newest when it returns."""
    needs_new_image = authority.successor is not None and is_intermediate(authority.successor)

    def holds_up(sight: Sight) -> bool:
        if isinstance(sight, frozenset):
            return digest not in sight
        if sight == "too_old" and needs_new_image:
            return True
        return waited < (STOPPED_WAIT if sight == "stopped" else SILENT_WAIT)

    return sorted(name for name, sight in sights.items() if holds_up(sight))


def begun(authority: Authority, successor: Credential, order: str) -> Authority:
    """Step 1."""
    return replace(authority, successor=successor, order=order)


def advanced(authority: Authority) -> Authority:
    """Step 2 after 1, and 3 after 2."""
    if authority.successor is None:
        return replace(authority, predecessor_pem=b"")
    return Authority(authority.successor, None, authority.signer.certificate_pem, authority.order)
