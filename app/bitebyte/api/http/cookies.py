"""The cookies: the session, the newest log index that this browser has written, and who has signed
in from it before.

A `__Host-` name binds a cookie to this host and to HTTPS (RFC 6265bis §4.1.3). The demo on plain
HTTP has another name, so that neither is ever taken for the other.
"""

import re
from typing import Final

SECURE_SESSION_COOKIE: Final = "__Host-bitebyte_session"
PLAIN_SESSION_COOKIE: Final = "bitebyte_session"
SESSION_COOKIES: Final = (SECURE_SESSION_COOKIE, PLAIN_SESSION_COOKIE)
INDEX_COOKIE: Final = "bitebyte_index"

SECURE_DEVICE_COOKIE: Final = "__Host-bitebyte_device"
PLAIN_DEVICE_COOKIE: Final = "bitebyte_device"
DEVICE_ACCOUNTS_MAX: Final = 5
"""People who share a tablet behind the bar. One more, and whoever has not signed in there for
longest is a stranger again."""

INDEX_MAX: Final = 2**62
INDEX_DIGITS_MAX: Final = 19

_TOKEN_HASH: Final = re.compile(r"[0-9a-f]{64}")


def session_cookie_name(*, is_secure: bool) -> str:
    """Which of the two this node uses."""
    return SECURE_SESSION_COOKIE if is_secure else PLAIN_SESSION_COOKIE


def session_cookie(token: str, *, age_s_max: int, is_secure: bool) -> str:
    """The Set-Cookie value that signs a browser in; an age of 0 signs it out."""
    return _cookie(session_cookie_name(is_secure=is_secure), token, age_s_max, is_secure)


def index_cookie(cluster_id: int, index: int, *, age_s_max: int, is_secure: bool) -> str:
    """The Set-Cookie value by which a browser reads its own writes at any node.

    It names the cluster, because an index of another one (a demo that was set up anew) means
    nothing here and must not make this browser wait for ever.
    """
    return _cookie(INDEX_COOKIE, f"{cluster_id:x}.{index}", age_s_max, is_secure)


def device_cookie(devices: tuple[str, ...], *, age_s_max: int, is_secure: bool) -> str:
    """The Set-Cookie value by which a browser is known at the next sign-in. `devices`: hashes of
    the tokens of sessions that were opened from it, newest first. It stays when somebody signs
    out."""
    name = SECURE_DEVICE_COOKIE if is_secure else PLAIN_DEVICE_COOKIE
    value = ".".join(devices[:DEVICE_ACCOUNTS_MAX])
    return _cookie(name, value, age_s_max, is_secure)


def devices_of(cookie_header: str, *, is_secure: bool) -> tuple[str, ...]:
    """What `device_cookie` has put there, as far as it has the form of it."""
    name = SECURE_DEVICE_COOKIE if is_secure else PLAIN_DEVICE_COOKIE
    told = (cookie_value(cookie_header, name) or "").split(".", DEVICE_ACCOUNTS_MAX)
    hashes = (one for one in told[:DEVICE_ACCOUNTS_MAX] if _TOKEN_HASH.fullmatch(one))
    return tuple(dict.fromkeys(hashes))


def index_of_cookie(value: str, cluster_id: int) -> int:
    """The index in the cookie; 0 if it is not of this cluster."""
    cluster, _, digits = value.partition(".")
    return (parse_index(digits) or 0) if cluster == f"{cluster_id:x}" else 0


def parse_index(text: str) -> int | None:
    """A log index that a client states; None if it can be none."""
    if len(text) > INDEX_DIGITS_MAX or not (text.isascii() and text.isdigit()):
        return None
    index = int(text)
    return index if index <= INDEX_MAX else None


def cookie_value(cookie_header: str, name: str) -> str | None:
    """The value of that cookie, if the header has it; the first one counts."""
    for pair in cookie_header.split(";"):
        found, separator, value = pair.strip().partition("=")
        if separator and found == name:
            return value
    return None


def _cookie(name: str, value: str, age_s_max: int, is_secure: bool) -> str:
    secure = "; Secure" if is_secure else ""
    return f"{name}={value}; Path=/; Max-Age={age_s_max}; HttpOnly; SameSite=Lax{secure}"
