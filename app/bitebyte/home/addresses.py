"""Finds the IP addresses at which other devices on the network can reach this machine."""

import ipaddress
from collections.abc import Sequence
from pathlib import Path
from typing import Final, NamedTuple

lazy import ifaddr

ROUTES: Final = Path("/proc/net/route")
_ALONE: Final = 32


class NetworkInterface(NamedTuple):
    """A network interface, with this machine's address and subnet on it."""

    name: str
    interface: ipaddress.IPv4Interface


def interface_of(address: str) -> NetworkInterface | None:
    """Returns the network interface that has this address, if any."""
    return next((card for card in _interfaces() if str(card.interface.ip) == address), None)


def own_addresses() -> tuple[str, ...]:
    """Returns this machine's IPv4 addresses, if any, with the preferred one first. IPv6 addresses
    are omitted because they change and are impractical to type on a phone."""
    return in_order(_interfaces(), default_route_interface(_routes()))


def _interfaces() -> list[NetworkInterface]:
    return [
        NetworkInterface(
            adapter.name, ipaddress.IPv4Interface((address.ip, address.network_prefix))
        )
        for adapter in ifaddr.get_adapters()
        for address in adapter.ips
        if isinstance(address.ip, str)
    ]


def in_order(found: Sequence[NetworkInterface], card: str | None) -> tuple[str, ...]:
    """Sorts the usable addresses by preference, given the default route's interface `card`.

    /32 addresses come last, because they may be virtual IPs that move (`keepalived`). Before them
    come those of other interfaces, often container or VM networks that phones cannot reach.
    """
    ranked = sorted(
        found,
        key=lambda one: (
            one.interface.network.prefixlen == _ALONE,
            one.name != card,
            not one.interface.ip.is_private,
        ),
    )
    addresses = dict.fromkeys(one.interface.ip for one in ranked)
    return tuple(str(ip) for ip in addresses if not ip.is_loopback and not ip.is_link_local)


def default_route_interface(routes: str) -> str | None:
    """Returns the interface of the lowest-metric default route in /proc/net/route, if any."""
    ways: list[tuple[int, str]] = []
    for line in routes.splitlines()[1:]:
        card, destination, _, _, _, _, metric, mask, *_ = line.split()
        if destination == mask == "00000000":
            ways.append((int(metric), card))
    return min(ways)[1] if ways else None


def _routes() -> str:
    try:
        return ROUTES.read_text(encoding="ascii")
    except OSError:
        return ""  # not Linux
