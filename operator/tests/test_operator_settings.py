"""The operator's options, as the chart hands them over."""

import pytest

from bitebyte_operator.settings import SettingsProblems, read_settings

NEEDED = {"BITEBYTE_OPERATOR_NAMESPACE": "operators"}
PORTS = "BITEBYTE_OPERATOR_API_SERVER_PORTS"


def test_the_api_servers_ports_are_the_usual_ones_unless_told() -> None:
    assert read_settings(NEEDED).api_server_ports == (443, 6443)
    assert read_settings(NEEDED | {PORTS: "443, 16443"}).api_server_ports == (443, 16443)


@pytest.mark.parametrize("told", ["", "https", "0", "65536", "443,", "-1"])
def test_what_is_no_port_is_refused_by_its_name(told: str) -> None:
    """None at all would open every port."""
    with pytest.raises(SettingsProblems, match=PORTS):
        read_settings(NEEDED | {PORTS: told})


def test_it_listens_in_the_family_of_its_pods_address() -> None:
    name = "BITEBYTE_OPERATOR_POD_IP"
    assert read_settings(NEEDED | {name: "192.0.2.1"}).http_host == "0.0.0.0"
    assert read_settings(NEEDED | {name: "2001:db8::1"}).http_host == "::"
    with pytest.raises(SettingsProblems, match=name):
        read_settings(NEEDED | {name: "six"})
