"""How a home machine chooses its name and the addresses that it advertises."""

from ipaddress import IPv4Interface

import pytest

from bitebyte.home.addresses import NetworkInterface, default_route_interface, in_order
from bitebyte.home.names import machine_name

ROUTES = """\
Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0
eth0\t00000000\t0101A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
"""


def test_addresses_are_ordered_with_the_default_route_first_and_the_shared_address_last() -> None:
    found = [
        NetworkInterface("lo", IPv4Interface("127.0.0.1/24")),
        NetworkInterface("eth0", IPv4Interface("192.168.1.50/32")),
        NetworkInterface("docker0", IPv4Interface("172.17.0.1/24")),
        NetworkInterface("wlan0", IPv4Interface("192.168.1.7/24")),
        NetworkInterface("eth0", IPv4Interface("192.168.1.5/24")),
    ]
    assert default_route_interface(ROUTES) == "eth0"
    assert in_order(found, "eth0") == (
        *("192.168.1.5", "172.17.0.1", "192.168.1.7", "192.168.1.50"),
    )


def test_private_addresses_come_first_without_a_default_route() -> None:
    found = [
        NetworkInterface("a", IPv4Interface("9.9.9.9/24")),
        NetworkInterface("b", IPv4Interface("10.0.0.2/24")),
    ]
    assert default_route_interface("") is None
    assert in_order(found, None) == ("10.0.0.2", "9.9.9.9")


@pytest.mark.parametrize(
    ("host_name", "taken", "name"),
    [
        ("Kitchen-Pi.fritz.box", (), "kitchen-pi"),
        ("kitchen", ("kitchen", "kitchen-2"), "kitchen-3"),
        ("localhost", (), "machine"),
        ("Küche", (), "k-che"),
        ("-" * 80, ("machine",), "machine-2"),
    ],
)
def test_machine_name_is_derived_from_the_host_name_and_made_unique(
    host_name: str, taken: tuple[str, ...], name: str
) -> None:
    assert machine_name(host_name, taken) == name
