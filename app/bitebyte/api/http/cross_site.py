"""CSRF protection, following OWASP's CSRF prevention guidance.

Browsers attach only cookies automatically, so only requests with our session cookie are checked. A
browser states the request's source in `Sec-Fetch-Site`, or at least in `Origin`; a client that
sends neither is not a browser.
"""

from collections.abc import Iterable
from urllib.parse import urlsplit

from bitebyte.api.http.cookies import SESSION_COOKIE
from bitebyte.service.kernel.errors import Denied


def refuse_cross_site(headers: Iterable[tuple[bytes, bytes]]) -> None:
    """Raises Denied `cross_site_request` if another site made this request with our cookie. Call it
    for unsafe methods. The scheme is not compared, because an ingress may terminate TLS."""
    named = dict(headers)
    if b"authorization" in named or not has_session_cookie(named.get(b"cookie", b"")):
        return
    site = named.get(b"sec-fetch-site")
    if site is not None:
        is_own = site in {b"same-origin", b"none"}
    elif (origin := named.get(b"origin")) is not None:
        is_own = _host_of(origin) == named.get(b"host", b"").decode("latin-1").lower()
    else:
        is_own = True
    if not is_own:
        raise Denied(
            "cross_site_request", "Cross-site requests with your session cookie are not allowed."
        )


def is_from_browser(headers: Iterable[tuple[bytes, bytes]]) -> bool:
    """Returns whether an unsafe request has the headers that browsers always add to one."""
    return any(name in {b"sec-fetch-site", b"origin"} for name, _ in headers)


def has_session_cookie(cookie_header: bytes) -> bool:
    """Returns whether the header may contain a session cookie."""
    return SESSION_COOKIE.plain_name.encode() in cookie_header  # The secure name has it too.


def _host_of(origin: bytes) -> str:
    try:
        return urlsplit(origin.decode("latin-1")).netloc.lower()
    except ValueError:
        return ""
