"""Cookies for the session, the browser's last written log index, and its previous sign-ins.

The `__Host-` prefix binds a cookie to this host and to HTTPS (RFC 6265bis §4.1.3). On plain HTTP,
as in the demo, cookies have different names, so that the two kinds are never confused.
"""

import re
from typing import Final, NamedTuple


class Cookie(NamedTuple):
    """A cookie that scripts cannot read, with its names on plain HTTP and on HTTPS."""

    plain_name: str
    secure_name: str

    def name(self, *, is_secure: bool) -> str:
        return self.secure_name if is_secure else self.plain_name

    def header(self, value: str, *, age_s_max: int, is_secure: bool) -> str:
        """Returns the Set-Cookie value. An age of 0 deletes the cookie."""
        name, secure = self.name(is_secure=is_secure), "; Secure" if is_secure else ""
        return f"{name}={value}; Path=/; Max-Age={age_s_max}; HttpOnly; SameSite=Lax{secure}"


SESSION_COOKIE: Final = Cookie("bitebyte_session", "__Host-bitebyte_session")
OIDC_COOKIE: Final = Cookie("bitebyte_oidc", "__Host-bitebyte_oidc")
"""Binds a single sign-on to this browser."""
INDEX_COOKIE: Final = Cookie("bitebyte_index", "bitebyte_index")
DEVICE_COOKIE: Final = Cookie("bitebyte_device", "__Host-bitebyte_device")
"""Identifies a known device at the next sign-in by the token hashes of its sessions, newest first.
It survives signing out."""
DEVICE_ACCOUNTS_MAX: Final = 5
"""The accounts remembered per device, such as a shared tablet. The least recent one is dropped."""

INDEX_MAX: Final = 2**62
INDEX_DIGITS_MAX: Final = 19

_TOKEN_HASH: Final = re.compile(r"[0-9a-f]{64}")


def index_cookie(cluster_id: int, index: int, *, age_s_max: int, is_secure: bool) -> str:
    """Returns the Set-Cookie value that lets a browser read its own writes on any node.

    It includes the cluster id, because an index from another cluster (such as a recreated demo)
    could make the browser wait for ever.
    """
    return INDEX_COOKIE.header(f"{cluster_id:x}.{index}", age_s_max=age_s_max, is_secure=is_secure)


def cookie_of_devices(devices: tuple[str, ...]) -> str:
    return ".".join(devices[:DEVICE_ACCOUNTS_MAX])


def devices_of_cookie(value: str) -> tuple[str, ...]:
    """Returns the well-formed token hashes in the device cookie."""
    told = value.split(".", DEVICE_ACCOUNTS_MAX)
    hashes = (one for one in told[:DEVICE_ACCOUNTS_MAX] if _TOKEN_HASH.fullmatch(one))
    return tuple(dict.fromkeys(hashes))


def index_of_cookie(value: str, cluster_id: int) -> int:
    """Returns the index in the cookie, or 0 if it is invalid or from another cluster."""
    cluster, _, digits = value.partition(".")
    return (parse_index(digits) or 0) if cluster == f"{cluster_id:x}" else 0


def parse_index(text: str) -> int | None:
    """Parses a log index sent by a client. Returns None if it is invalid."""
    if len(text) > INDEX_DIGITS_MAX or not (text.isascii() and text.isdigit()):
        return None
    index = int(text)
    return index if index <= INDEX_MAX else None


def cookie_value(cookie_header: str, name: str) -> str | None:
    """Returns the value of the first cookie called `name`, or None."""
    for pair in cookie_header.split(";"):
        found, separator, value = pair.strip().partition("=")
        if separator and found == name:
            return value
    return None
