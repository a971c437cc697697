"""Tests that a user-supplied address can make a node connect only to the public Internet."""

import pytest

from bitebyte.service.outbound.public_addresses import refuse_address


@pytest.mark.parametrize(
    "address",
    ["8.8.8.8", "2606:4700::1111", "64:ff9b::808:808"],
    ids=["IPv4", "IPv6", "IPv4 behind NAT64, where a cluster has IPv6 only"],
)
def test_public_addresses_are_allowed(address: str) -> None:
    assert refuse_address(address) is None


@pytest.mark.parametrize(
    "address",
    [
        *("0.0.0.0", "127.0.0.1", "10.0.0.1", "100.64.0.1", "169.254.169.254", "192.0.0.192"),
        *("168.63.129.16", "192.88.99.1", "198.18.0.1", "224.0.0.1", "255.255.255.255"),
        *("::", "::1", "::127.0.0.1", "::ffff:127.0.0.1", "fd00:ec2::254", "fe80::1%lo", "ff0e::1"),
        *("2001::1", "2001:db8::1", "2002:7f00:1::", "3fff::1"),
        *("64:ff9b::7f00:1", "64:ff9b::a9fe:a9fe", "64:ff9b::a83f:8110", "64:ff9b:1::808:808"),
    ],
)
def test_private_and_reserved_addresses_are_refused_in_any_notation(address: str) -> None:
    assert refuse_address(address) is not None


def test_development_mode_allows_only_loopback_addresses() -> None:
    assert refuse_address("127.0.0.1", allows_loopback=True) is None
    assert refuse_address("::1", allows_loopback=True) is None
    assert refuse_address("10.0.0.1", allows_loopback=True) is not None
    assert refuse_address("8.8.8.8", allows_loopback=True) is not None
