"""Connections on which nothing is asked: kept for whoever reuses them, and the first to go when
there are too many.

A proxy sends the next request on a connection that it believes to be open. If the node closes it at
that moment, nobody knows whether the request was read: the proxy repeats a GET by itself, and
answers an order with 502. So the proxy has to be the one that closes, and the node keeps a
connection for longer than any proxy does.
"""

import fcntl
import struct
import termios
from asyncio import BaseTransport
from typing import Final, Protocol

IDLE_S_MAX: Final = 4_500
"""More than the most patient proxy keeps a connection to a server, by its own documentation:

- Envoy, and with it Contour, Istio and Envoy Gateway: 3,600 s (`idle_timeout`);
- Cloudflare: 900 s ("Connection limits", proxy idle timeout);
- Google Cloud: 600 s, fixed ("Backend service timeout", HTTP keepalive);
- Traefik: 90 s (`forwardingTimeouts.idleConnTimeout`);
- nginx and ingress-nginx: 60 s (`keepalive_timeout` of the upstream, `upstream-keepalive-timeout`);
- AWS Application Load Balancer: 60 s, and 4,000 s at most (`idle_timeout.timeout_seconds`);
- HAProxy: seconds (`pool-purge-delay`).
"""


class IdleConnection(Protocol):
    """What can be closed when nobody uses it."""

    def close_idle(self) -> bool:
        """Closes it, unless a request has come meanwhile; whether it did."""
        ...


class IdleConnections:
    """Those of one server. They are bounded by its bound on all connections."""

    def __init__(self) -> None:
        self._longest_first: dict[IdleConnection, float] = {}

    def add(self, connection: IdleConnection, now_s: float) -> None:
        """From now on nothing is asked on it."""
        self._longest_first[connection] = now_s

    def since_s(self, connection: IdleConnection) -> float | None:
        """When it was added; None if it is in use."""
        return self._longest_first.get(connection)

    def remove(self, connection: IdleConnection) -> None:
        """Something is, or it is gone."""
        self._longest_first.pop(connection, None)

    def close_longest(self) -> bool:
        """Makes room for another connection; False if all are in use."""
        return any(connection.close_idle() for connection in tuple(self._longest_first))


def has_unread(transport: BaseTransport) -> bool:
    """Whether something has arrived that the event loop has not seen yet."""
    connected = transport.get_extra_info("socket")
    if connected is None or connected.fileno() < 0:
        return False
    size = fcntl.ioctl(connected.fileno(), termios.FIONREAD, b"\0" * 4)
    return struct.unpack("i", size)[0] > 0
