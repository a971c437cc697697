"""Free loopback ports for servers that are killed and started again on the same port."""

import os
import random
import socket
from collections import deque
from collections.abc import Collection

_PORT_MIN = 20000
_PORT_MAX = 32000
"""The range is below Linux's ephemeral ports (from 32768), so that no outgoing connection can
take the port of a node that is down."""

_TEST_PROCESSES_MAX = 4

_recent = deque[int](maxlen=500)
"""The most recently returned ports, which look free until their server starts."""


def free_ports(count: int, *, besides: Collection[int] = ()) -> list[int]:
    """Returns `count` distinct free ports. Pass the ports of servers that are down or not yet
    started as `besides`."""
    port_min, port_max = _own_range()
    found: list[int] = []
    for _ in range(1000):
        if len(found) == count:
            return found
        port = random.randint(port_min, port_max)
        if port not in _recent and port not in besides and is_free(port):
            found.append(port)
            _recent.append(port)
    raise AssertionError(f"no {count} free ports between {port_min} and {port_max}")


def free_port_block(count: int) -> int:
    port_min, port_max = _own_range()
    for _ in range(1000):
        first = random.randint(port_min, port_max - count)
        if all(is_free(port) for port in range(first, first + count)):
            return first
    raise AssertionError(f"no {count} consecutive free ports")


def _own_range() -> tuple[int, int]:
    """Returns this test process's first and last port. The ranges are disjoint, so that no
    process takes the port of a node that another has just killed."""
    number = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    size = (_PORT_MAX - _PORT_MIN) // _TEST_PROCESSES_MAX
    first = _PORT_MIN + number % _TEST_PROCESSES_MAX * size
    return first, first + size - 1


def is_free(port: int) -> bool:
    """Returns whether a server could listen on 127.0.0.1:`port` now."""
    with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
