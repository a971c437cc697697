"""Checks that the demo's ports are free before anything is started."""

import errno
import socket
from collections.abc import Sequence

from bitebyte.demo.cluster_file import NODES_COUNT
from bitebyte.demo.errors import PortTaken
from bitebyte.demo.plan import (
    ADMIN_PORT_DEFAULT,
    HOST,
    HTTP_PORT_DEFAULT,
    METRICS_PORT_DEFAULT,
    PEER_PORT_DEFAULT,
    NodePlan,
)

DEFAULTS = {
    "http": HTTP_PORT_DEFAULT,
    "peer": PEER_PORT_DEFAULT,
    "admin": ADMIN_PORT_DEFAULT,
    "metrics": METRICS_PORT_DEFAULT,
}
SHIFTS = range(10_000, 10_900, 10)
"""The offsets from the default ports to try when suggesting free ones."""


def check_ports(plans: Sequence[NodePlan], *, prometheus_port: int | None = None) -> None:
    """Raises PortTaken if any port is unavailable, listing each one and suggesting free ports."""
    wanted = [
        *((plan.http_port, plan.name, "HTTP") for plan in plans),
        *((plan.peer_port, plan.name, "peer link") for plan in plans),
        *((plan.admin_port, plan.name, "admin API") for plan in plans),
        *((plan.metrics_port, plan.name, "metrics") for plan in plans if plan.metrics_port),
    ]
    if prometheus_port is not None:
        wanted.append((prometheus_port, "Prometheus", "site"))
    problems = [
        f"port {port} ({purpose} of {name}) {reason}"
        for port, name, purpose in wanted
        if (reason := _why_not_free(port)) is not None
    ]
    if problems:
        shift = next(shift for shift in SHIFTS if _is_free_by(shift) or shift == SHIFTS[-1])
        ports = " ".join(f"--{name}-port {port + shift}" for name, port in DEFAULTS.items())
        raise PortTaken(
            f"{'; '.join(problems)}. Stop whatever uses it, or choose other ports: "
            f"`.venv/bin/bitebyte demo {ports}`"
        )


def _is_free_by(shift: int) -> bool:
    """Returns whether all the default ports are free when offset by `shift`."""
    ports = [first + shift + number for first in DEFAULTS.values() for number in range(NODES_COUNT)]
    ports.append(METRICS_PORT_DEFAULT + shift + NODES_COUNT)
    return all(_why_not_free(port) is None for port in ports)


def _why_not_free(port: int) -> str | None:
    with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as probe:
        # The servers set this too, so a connection in TIME_WAIT does not block the port.
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((HOST, port))
            probe.listen(1)
        except OSError as error:
            if error.errno == errno.EADDRINUSE:
                return "is taken by another program"
            if error.errno == errno.EACCES:
                return "requires privileges that this user lacks"
            return f"cannot be used: {error.strerror}"
    return None
