"""Entity tags in requests (RFC 9110 §8.8.3 and §13.1): `*`, one, or a list of them."""

import re
from typing import Final

_TAG: Final = r'(?:W/)?"([^"]*)"'
_TAGS: Final = re.compile(rf"[\s,]*{_TAG}(?:\s*,[\s,]*{_TAG})*[\s,]*")
_ONE: Final = re.compile(_TAG)
_ENCODED: Final = re.compile(r"-(?:gzip|br)$")
"""What Apache adds when it compresses an answer. nginx makes the tag weak instead."""

ANY: Final = ("*",)


def tags_in(header: str) -> tuple[str, ...] | None:
    """What stands between the quotes of each; ANY for `*`; None for what is none of it.

    Weak or not is left out: proxies that compress make tags weak, and what our tags name is the
    same however it is encoded.
    """
    if header.strip() == "*":
        return ANY
    if _TAGS.fullmatch(header) is None:
        return None
    return tuple(_ENCODED.sub("", tag) for tag in _ONE.findall(header))


def is_known(if_none_match: str, etag: str) -> bool:
    """Whether the client has what `etag` names."""
    known = tags_in(if_none_match) or ()
    return known == ANY or etag.removeprefix("W/").strip('"') in known
