"""Each node setting is one config field, which generates its flag, help text and reference row."""

import re
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bitebyte.cli import app, node
from bitebyte.cli.node_reference import write_reference
from bitebyte.cli.node_settings import node_settings
from bitebyte.config import NodeConfig

PAGE = Path(__file__).parents[3] / "docs" / "reference" / "configuration.md"
GIVEN = (
    *("--name", "node-1", "--cluster-id", "5", "--data-dir", "data", "--shutdown-delay-s", "1.5"),
    *("--member", "node-1=1@127.0.0.1:7081", "--member", "node-2=2@127.0.0.1:7082", "--bootstrap"),
)


@pytest.fixture
def configured(monkeypatch: pytest.MonkeyPatch) -> list[NodeConfig]:
    """Captures the configurations that `bitebyte node` would run with."""
    configs: list[NodeConfig] = []

    def note(config: NodeConfig) -> int:
        configs.append(config)
        return 0

    monkeypatch.setattr("bitebyte.cli.node.run", note)
    return configs


def test_configuration_reference_is_up_to_date() -> None:
    assert PAGE.read_text(encoding="utf-8") == write_reference(), "run `make reference`"


def test_only_switches_are_described_as_on_or_off() -> None:
    described = set(re.findall(r"^\| `(--[\w-]+)`.* \| on or off \|", write_reference(), re.M))
    assert described == {setting.flag for setting in node_settings() if setting.kind is bool}


def test_the_help_names_every_setting_with_its_bounds_and_default() -> None:
    shown = CliRunner().invoke(app, ["node", "--help"], env={"COLUMNS": "300"}).stdout
    for setting in node_settings():
        [line] = re.findall(rf"│ {setting.flag} .*", shown)
        assert setting.summary in line
        assert setting.allowed in line
        assert setting.default is None or f"default: {setting.default}]" in line


def test_flags_override_variables_which_override_defaults(configured: list[NodeConfig]) -> None:
    environment = {"BITEBYTE_SHUTDOWN_DELAY_S": "9", "BITEBYTE_HTTP_PROXIES": "1"}
    result = CliRunner().invoke(app, ["node", *GIVEN], env=environment)
    assert result.exit_code == 0, result.output
    [config] = configured
    assert (config.shutdown_delay_s, config.http_proxies, config.log_entries_kept) == (
        1.5,
        1,
        10_000,
    )
    assert [member.name for member in config.member] == ["node-1", "node-2"]
    assert (config.bootstrap, config.join) == (True, False)


def test_environment_variables_alone_can_configure_a_node(configured: list[NodeConfig]) -> None:
    environment = {
        "BITEBYTE_NAME": "node-1",
        "BITEBYTE_CLUSTER_ID": "5",
        "BITEBYTE_DATA_DIR": "data",
        "BITEBYTE_MEMBER": "node-1=1@127.0.0.1:7081,node-2=2@127.0.0.1:7082",
        "BITEBYTE_JOIN": "true",
        "OTEL_TRACES_SAMPLER": "always_off",
    }
    result = CliRunner().invoke(app, ["node"], env=environment)
    assert result.exit_code == 0, result.output
    [config] = configured
    assert (len(config.member), config.join, config.traces_sampler) == (2, True, "always_off")


def test_boolean_flag_has_no_negated_form(configured: list[NodeConfig]) -> None:
    result = CliRunner().invoke(app, ["node", *GIVEN, "--no-bootstrap"])
    assert result.exit_code == node.EXIT_BAD_CONFIG
    assert not configured
