import pytest

from bitebyte_operator.settings import SettingsProblems, read_settings

NEEDED = {"BITEBYTE_OPERATOR_NAMESPACE": "operators"}
PORTS = "BITEBYTE_OPERATOR_API_SERVER_PORTS"


def test_api_server_ports_have_defaults_and_can_be_overridden() -> None:
    assert read_settings(NEEDED).environment.api_server_ports == (443, 6443)
    assert read_settings(NEEDED | {PORTS: "443, 16443"}).environment.api_server_ports == (
        443,
        16443,
    )


@pytest.mark.parametrize("ports", ["", "https", "0", "65536", "443,", "-1"])
def test_invalid_port_list_is_rejected_with_the_variables_name(ports: str) -> None:
    """An empty list would make the NetworkPolicy allow every port."""
    with pytest.raises(SettingsProblems, match=PORTS):
        read_settings(NEEDED | {PORTS: ports})


def test_listen_address_follows_the_pods_ip_family() -> None:
    name = "BITEBYTE_OPERATOR_POD_IP"
    assert read_settings(NEEDED | {name: "192.0.2.1"}).http_host == "0.0.0.0"
    assert read_settings(NEEDED | {name: "2001:db8::1"}).http_host == "::"
    with pytest.raises(SettingsProblems, match=name):
        read_settings(NEEDED | {name: "six"})


def test_scrapers_are_a_json_list_and_there_are_none_by_default() -> None:
    name = "BITEBYTE_OPERATOR_METRICS_FROM"
    assert read_settings(NEEDED).environment.metrics_from == ()
    given = read_settings(NEEDED | {name: '[{"podSelector": {}}]'})
    assert given.environment.metrics_from == ({"podSelector": {}},)
    with pytest.raises(SettingsProblems, match=name):
        read_settings(NEEDED | {name: "monitoring"})
