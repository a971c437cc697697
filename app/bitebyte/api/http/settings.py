"""What the HTTP side can be told. Values come from the composition root."""

from typing import Final

import msgspec

CONNECTIONS_MAX: Final = 12_000
"""Two for each event stream that a node serves. Each takes 8 KiB while nothing happens. One more
takes the place of the one that has been idle for longest, if there is any."""

STREAMS_MAX: Final = 6_000
"""Each is a connection and 17 KiB; together they take about what a node needs without them."""


class ApiSettings(msgspec.Struct, frozen=True):
    """Options of one node's HTTP."""

    cookie_secure: bool = True
    """Whether browsers reach this node by HTTPS. Only a demo on plain HTTP says no: then the
    cookie has another name, no Secure, and no HSTS is sent."""

    proxies: int = 0
    """Proxies that each request comes through; as many addresses at the end of `X-Forwarded-For`
    are their word, and the first of these is the client's."""

    rate_limit_percent: int = 100
    """Of the usual limits on making accounts, bars and uploads; 0: none."""

    streams_max: int = STREAMS_MAX
    """Event streams at once on this node."""

    link_origin: str | None = None
    """An origin that outlasts any one machine, for links that are printed or sent."""
