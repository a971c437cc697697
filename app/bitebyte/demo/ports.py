"""Checks that the demo's ports are free before anything is started."""

import errno
import socket

from bitebyte.demo.errors import DemoError
from bitebyte.demo.plan import (
    ADMIN_PORT_DEFAULT,
    HOST,
    HTTP_PORT_DEFAULT,
    METRICS_PORT_DEFAULT,
    PEER_PORT_DEFAULT,
    DemoOptions,
)

DEFAULTS = {
    "http": HTTP_PORT_DEFAULT,
    "peer": PEER_PORT_DEFAULT,
    "admin": ADMIN_PORT_DEFAULT,
    "metrics": METRICS_PORT_DEFAULT,
}
SHIFTS = range(10_000, 10_900, 10)
"""The offsets from the default ports to try when suggesting free ones."""
RANGE_PORTS = 4
"""The ports in the longest range: the three nodes' metrics, and Prometheus."""


def check_ports(options: DemoOptions) -> None:
    """Raises DemoError if any port is unavailable, listing each one and suggesting free ports."""
    problems = [
        f"port {port} ({purpose}) {reason}"
        for port, purpose in options.listeners()
        if (reason := _why_not_free(port))
    ]
    if problems:
        shift = next(filter(_is_free_by, SHIFTS), SHIFTS[-1])
        ports = " ".join(f"--{name}-port {port + shift}" for name, port in DEFAULTS.items())
        raise DemoError(
            f"{'; '.join(problems)}. Stop whatever uses it, or choose other ports: "
            f"`.venv/bin/bitebyte demo {ports}`"
        )


def _is_free_by(shift: int) -> bool:
    """Returns whether all the default ports are free when offset by `shift`."""
    ports = (first + shift + number for first in DEFAULTS.values() for number in range(RANGE_PORTS))
    return not any(map(_why_not_free, ports))


def _why_not_free(port: int) -> str | None:
    try:
        socket.create_server((HOST, port)).close()
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            return "is taken by another program"
        if error.errno == errno.EACCES:
            return "requires privileges that this user lacks"
        return f"cannot be used: {error.strerror}"
    return None
