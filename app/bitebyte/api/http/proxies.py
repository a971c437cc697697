"""Decides what to believe about a request that may have come through a reverse proxy.

Only the client's address is ever taken from a forwarded header. The scheme and host of cookies and
links come from `public_url` if it is set.
"""

import re
from typing import Final

from starlette.requests import HTTPConnection

from bitebyte.api.http.cookies import SESSION_COOKIE, cookie_value
from bitebyte.api.http.settings import ApiSettings
from bitebyte.service.accounts.throttle import parse_address
from bitebyte.service.kernel.loopback import is_loopback_url

ADDRESS_LENGTH_MAX: Final = 64
"""Longer than an IPv6 address with a port."""

HOPS_MAX: Final = 8
"""The `X-Forwarded-For` entries that are examined. No real chain of proxies is longer."""

_LOOPBACK_HOST: Final = re.compile(r"(localhost|127\.0\.0\.1|\[::1\])(:\d{1,5})?")
_LOOPBACK_PEERS: Final = frozenset({"127.0.0.1", "::1", "::ffff:127.0.0.1"})
_PROXY_HEADERS: Final = ("x-forwarded-for", "x-forwarded-proto", "forwarded")


def peer_of(request: HTTPConnection) -> str:
    """Returns the address of the connection's other end."""
    return request.client.host if request.client else ""


def forwarded_addresses(request: HTTPConnection) -> list[str]:
    """Returns the entries of `X-Forwarded-For`. The nearest proxy wrote the last one."""
    told = ",".join(request.headers.getlist("x-forwarded-for")).split(",")
    return [entry.strip()[:ADDRESS_LENGTH_MAX] for entry in told[-HOPS_MAX:]]


def is_trusted_proxy(address: str, settings: ApiSettings) -> bool:
    parsed = parse_address(address) if settings.trusted_proxies else None
    return parsed is not None and any(parsed in network for network in settings.trusted_proxies)


def client_address(request: HTTPConnection, settings: ApiSettings) -> str:
    """Returns the client's address, from the connection or from a trusted proxy. Any other
    `X-Forwarded-For` entry could be forged."""
    address, told = peer_of(request), forwarded_addresses(request)
    if settings.proxies:
        return (told[-settings.proxies] if settings.proxies <= len(told) else "") or address
    while told and told[-1] and is_trusted_proxy(address, settings):
        address = told.pop()
    return address


def is_proxied(request: HTTPConnection, settings: ApiSettings) -> bool:
    """Returns whether the client may be on the Internet, even if its address seems local."""
    return "x-forwarded-for" in request.headers or is_for_public_url(request, settings)


def is_for_public_url(request: HTTPConnection, settings: ApiSettings) -> bool:
    """Returns whether the client opened the public URL, rather than this node's own address."""
    if settings.public_url is None:
        return False
    host = request.headers.get("host", "").lower()
    return host == settings.public_url.partition("://")[2] or _shows_a_proxy(request)


def is_https(request: HTTPConnection, settings: ApiSettings) -> bool:
    """Returns whether the client's cookies are `Secure`.

    They are not for a request to a loopback address that bypassed the configured proxies, as with
    `kubectl port-forward`. It is plain HTTP, on which WebKit drops `Secure` cookies.
    """
    if is_for_public_url(request, settings):
        return settings.is_secure
    if not settings.cookie_secure or not (settings.proxies or settings.public_url):
        return settings.cookie_secure
    is_port_forward = (
        peer_of(request) in _LOOPBACK_PEERS
        and request.scope["scheme"] == "http"
        and _LOOPBACK_HOST.fullmatch(request.headers.get("host", "")) is not None
        and not _shows_a_proxy(request)
    )
    return not is_port_forward


def belongs_at_public_url(request: HTTPConnection, settings: ApiSettings) -> bool:
    """Returns whether a page should be redirected to the public URL. The machine's own browser is
    not, so that its administrator can work while the proxy is down."""
    if settings.public_url is None or is_for_public_url(request, settings):
        return False
    own_url = f"http://{request.headers.get('host', 'localhost')}"
    return not (is_relayed(request) or is_loopback_url(own_url))


def is_relayed(request: HTTPConnection) -> bool:
    """Returns whether a proxy may have passed the request on, so that a redirect could go in
    circles. Browsers send Sec-Fetch-* only over HTTPS, so on a plain connection it reveals a proxy
    that adds no header."""
    is_plain = request.scope["scheme"] == "http"
    return _shows_a_proxy(request) or (is_plain and "sec-fetch-mode" in request.headers)


def _shows_a_proxy(request: HTTPConnection) -> bool:
    """A local proxy may rewrite Host and add no header, as nginx does by default. The browser then
    reveals it: by `Origin` when it signs in, and by the `Secure` cookie afterwards."""
    headers = request.headers
    return (
        any(name in headers for name in _PROXY_HEADERS)
        or headers.get("origin", "").startswith("https://")
        or cookie_value(headers.get("cookie", ""), SESSION_COOKIE.secure_name) is not None
    )
