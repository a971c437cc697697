"""Generates the keepalived configuration for a virtual IP that fails over between machines."""

import ipaddress
from pathlib import Path
from typing import Final

from bitebyte.home.addresses import NetworkInterface

CURL: Final = Path("/usr/bin/curl")

_TEMPLATE: Final = """\
# Written by `bitebyte machine keepalived`. Phones reach the bar at the virtual IP {address}.
# If the machine that holds it fails or cannot take orders, the IP moves to another machine.
global_defs {{
    enable_script_security
    script_user nobody
}}

vrrp_script takes_orders {{
    script "{curl} --silent --fail --max-time 2 --output /dev/null {url}/readyz"
    interval 1
    timeout 3
    fall 2
    rise 2
}}

vrrp_instance bar {{
    # All machines have the same priority, so the IP moves only after a failure.
    state BACKUP
    nopreempt
    priority 100
    interface {card}
    # Must be the same on all of the bar's machines, and unique on this network.
    virtual_router_id {router_id}
    advert_int 1
    virtual_ipaddress {{
        {address}/32
    }}
    track_script {{
        takes_orders
    }}
}}
"""


class NoSuchNetwork(ValueError):
    """The address cannot be used as the bar's virtual IP. The message is shown to the user."""


def keepalived_conf(shared: str, card: NetworkInterface, site_url: str) -> str:
    """Returns the text of /etc/keepalived/keepalived.conf for the virtual IP `shared`. `site_url`
    is the local site, for health checks. Raises NoSuchNetwork."""
    try:
        address = ipaddress.IPv4Address(shared)
    except ValueError:
        raise NoSuchNetwork(f"{shared} is not an IPv4 address like 192.168.1.50") from None
    network = card.interface.network
    if address not in network or address in (network.network_address, network.broadcast_address):
        raise NoSuchNetwork(
            f"{shared} is outside this machine's network ({network}), so phones could not reach it"
        )
    if address == card.interface.ip:
        raise NoSuchNetwork(f"{shared} is this machine's own address: choose an unused address")
    return _TEMPLATE.format(
        address=address,
        card=card.name,
        curl=CURL,
        url=site_url,
        router_id=address.packed[-1] or 1,
    )
