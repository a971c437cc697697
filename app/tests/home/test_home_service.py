"""The systemd unit, readiness notifications and the keepalived configuration of a home bar."""

import socket
from ipaddress import IPv4Interface
from pathlib import Path

import pytest

from bitebyte.home.addresses import NetworkInterface
from bitebyte.home.keepalived import NoSuchNetwork, keepalived_conf
from bitebyte.home.service_unit import service_unit
from bitebyte.home.systemd import notify

CARD = NetworkInterface("wlan0", IPv4Interface("192.168.1.5/24"))


def test_unit_escapes_its_command_and_paths_and_drops_all_capabilities() -> None:
    unit = service_unit("olga", Path("/srv/my bar"), ["/x/bitebyte", "100% $x"], port=8080)
    assert 'ExecStart=/x/bitebyte "100%% $$x"\n' in unit
    assert 'ReadWritePaths="/srv/my bar" -/media' in unit
    assert "User=olga\n" in unit
    assert "\nCapabilityBoundingSet=\n" in unit


def test_unit_grants_the_bind_capability_for_a_privileged_port() -> None:
    unit = service_unit("olga", Path("/bar"), ["bitebyte"], port=80)
    assert "\nAmbientCapabilities=CAP_NET_BIND_SERVICE\n" in unit


def test_systemd_is_notified_only_if_notify_socket_is_set(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("NOTIFY_SOCKET", raising=False)
    notify("READY=1")
    monkeypatch.chdir(tmp_path)  # a socket's path is limited to about 100 bytes
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as listening:
        listening.bind("notify")
        monkeypatch.setenv("NOTIFY_SOCKET", "notify")
        notify("READY=1")
        assert listening.recv(100) == b"READY=1"


def test_keepalived_config_names_the_interface_and_the_shared_address() -> None:
    settings = keepalived_conf("192.168.1.50", CARD, "http://127.0.0.1:8080")
    assert "interface wlan0\n" in settings
    assert "virtual_router_id 50\n" in settings
    assert "192.168.1.50/32\n" in settings


@pytest.mark.parametrize(
    ("address", "problem"),
    [
        ("bar.example", "is not an IPv4 address"),
        ("192.168.2.50", "outside this machine's network .192.168.1.0/24"),
        ("192.168.1.255", "outside this machine's network"),
        ("192.168.1.5", "is this machine's own"),
    ],
)
def test_an_address_that_cannot_be_shared_is_refused(address: str, problem: str) -> None:
    with pytest.raises(NoSuchNetwork, match=problem):
        keepalived_conf(address, CARD, "http://127.0.0.1:8080")
