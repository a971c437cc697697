"""Help texts, output and exit codes of the CLI, mainly of `status` and `demo`."""

import os
import socket
import subprocess
import sys
from pathlib import Path

import pytest
import typer
from cluster_double import cluster_body, serve
from typer.testing import CliRunner

from bitebyte import __version__
from bitebyte.cli import SUMMARIES, app
from bitebyte.demo.data_folder import mark_bar_loaded
from bitebyte.service.kernel.tokens import API_KEY_PREFIX

RUNNER = CliRunner(env={"COLUMNS": "120", "TERM": "dumb", "NO_COLOR": "1"})
COMMANDS = (
    *(
        "doctor",
        "node",
        "demo",
        "bar",
        "status",
        "member",
        "log",
        "verify",
        "recover",
        "openapi",
        "version",
    ),
)
PARTS = {
    "bar": ("sign-in", "sign-out", "import", "export", "stocktake"),
    "member": ("list", "add", "replace", "promote", "demote", "remove", "transfer"),
    "log": ("show",),
}
COMPLETE_COMMANDS = [
    *([command] for command in COMMANDS if command not in PARTS),
    *([command, part] for command, parts in PARTS.items() for part in parts),
]


def test_cli_without_arguments_lists_its_commands() -> None:
    result = RUNNER.invoke(app, [])
    for command in COMMANDS:
        assert command in result.output


@pytest.mark.parametrize("command", COMPLETE_COMMANDS, ids=" ".join)
def test_every_command_has_help_that_names_its_exit_codes(command: list[str]) -> None:
    result = RUNNER.invoke(app, [*command, "--help"])
    assert result.exit_code == 0
    assert "Exit code" in result.output


def test_listed_summaries_match_each_commands_own_help() -> None:
    commands = typer.main.get_group(app).commands
    first = {name: " ".join(one.help.split("\n\n")[0].split()) for name, one in commands.items()}
    assert first == SUMMARIES


def test_listing_the_commands_imports_none_but_version() -> None:
    command = [sys.executable, "-X", "importtime", "-m", "bitebyte", "--help"]
    done = subprocess.run(command, check=True, capture_output=True, text=True)
    assert all(name in done.stdout for name in SUMMARIES)
    assert "typer" in done.stderr
    assert "pydantic" not in done.stderr


SLOW_IMPORTS = {
    "asyncio",
    "bitebyte.config.addresses",
    "bitebyte.domain.kernel.names",
    "bitebyte.vocabulary",
    "bitebyte.transport",
    "cryptography",
    "prometheus_client",
    "pydantic_settings",
    "structlog",
}


@pytest.mark.parametrize(("command", "more"), [("status", ()), ("bar export", ("rich.console",))])
def test_short_commands_load_no_slow_module(command: str, more: tuple[str, ...]) -> None:
    bar = {"id": "1", "slug": "b", "name": "B", "role": "owner"}
    with serve(cluster_body(leader="2") | {"bars": [bar]}) as url:
        done = subprocess.run(
            [sys.executable, "-X", "importtime", "-m", "bitebyte", *command.split()],
            env=os.environ | {"BITEBYTE_URL": url, "BITEBYTE_API_KEY": API_KEY_PREFIX + "a" * 43},
            check=True,
            capture_output=True,
            text=True,
        )
    loaded = {line.rpartition("|")[2].strip() for line in done.stderr.splitlines()}
    assert "typer" in loaded
    assert loaded & {*SLOW_IMPORTS, *more} == set()


def test_version_names_the_program_and_its_version() -> None:
    result = RUNNER.invoke(app, ["version"])
    assert result.exit_code == 0
    assert result.output.startswith(f"bitebyte {__version__} (Python 3.")


def test_status_shows_the_leader_and_each_members_progress() -> None:
    with serve(cluster_body(leader="2")) as url:
        result = RUNNER.invoke(app, ["status", "--url", url])
    assert result.exit_code == 0, result.output
    assert "cluster 7, term 3" in result.stdout
    assert "node-2 leads in term 3" in result.stdout
    leader_row = next(line for line in result.stdout.splitlines() if line.startswith("node-2"))
    for cell in ("leader", "1,234", "1,230", "4", "healthy", "0.1.0"):
        assert cell in leader_row
    assert result.stderr == ""


def test_status_defaults_to_the_address_in_bitebyte_http_listen() -> None:
    """In a pod, the node listens on all addresses."""
    with serve(cluster_body(leader="2")) as url:
        listen = url.replace("http://127.0.0.1", "0.0.0.0")
        result = RUNNER.invoke(app, ["status"], env={"BITEBYTE_HTTP_LISTEN": listen})
    assert result.exit_code == 0, result.output
    assert "node-2 leads in term 3" in result.stdout


def test_status_names_an_invalid_environment_variable() -> None:
    result = RUNNER.invoke(app, ["status"], env={"BITEBYTE_HTTP_LISTEN": "here"})
    assert result.exit_code == 2
    assert "BITEBYTE_HTTP_LISTEN: 'here' is not host:port" in result.stderr


def test_status_suggests_the_url_option_if_the_default_addresses_are_unreachable(
    monkeypatch: pytest.MonkeyPatch, closed_url: str
) -> None:
    monkeypatch.setattr("bitebyte.cli.status.URLS_DEFAULT", (closed_url,))
    result = RUNNER.invoke(app, ["status"], env={"BITEBYTE_HTTP_LISTEN": None})
    assert result.exit_code == 1
    assert "set --url or BITEBYTE_URL to your node's address" in result.stderr


def test_status_lists_an_unreachable_url_and_still_succeeds(closed_url: str) -> None:
    with serve(cluster_body(leader="1")) as url:
        result = RUNNER.invoke(app, ["status", "--url", url, "--url", closed_url])
    assert result.exit_code == 0, result.output
    assert f"unreachable: {closed_url} does not answer: Connection refused" in result.stdout


def test_status_does_not_show_an_unreachable_member_as_healthy(closed_url: str) -> None:
    first, second = (cluster_body(leader="1") | {"node": {"id": number}} for number in ("1", "2"))
    with serve(first) as one, serve(second) as two:
        asked = [argument for url in (one, two, closed_url) for argument in ("--url", url)]
        result = RUNNER.invoke(app, ["status", *asked])
    assert result.exit_code == 0, result.output
    rows = {line.split()[0]: line for line in result.stdout.splitlines()}
    assert "no answer" in rows["node-3"]
    assert "healthy" not in rows["node-3"]
    assert "healthy" in rows["node-2"]


def test_status_fails_when_no_node_answers(closed_url: str) -> None:
    result = RUNNER.invoke(app, ["status", "--url", closed_url])
    assert result.exit_code == 1
    assert "bitebyte: no node answers" in result.stderr


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        (cluster_body(leader=None), "no leader"),
        (cluster_body(leader="1", healthy="1"), "no quorum, with 1 of 3 machines reachable"),
    ],
)
def test_status_fails_when_the_cluster_cannot_confirm_orders(
    body: dict[str, object], reason: str
) -> None:
    with serve(body) as url:
        result = RUNNER.invoke(app, ["status", "--url", url])
    assert result.exit_code == 1
    assert reason in result.stderr
    assert "node-3" in result.stdout


def test_status_reports_a_server_that_is_not_a_bitebyte_node() -> None:
    with serve({"hello": "world"}) as url:
        result = RUNNER.invoke(app, ["status", "--url", url])
    assert result.exit_code == 1
    assert "is not a BiteByte node" in result.stdout.replace("\n", " ")


def test_member_bootstrap_rejects_a_url_that_is_not_an_admin_address() -> None:
    with serve("<html>", content_type="text/html") as url:
        result = RUNNER.invoke(app, ["member", "bootstrap", url])
    assert result.exit_code == 1
    assert f"not_a_node: {url} is not a BiteByte admin address" in result.stderr


@pytest.mark.parametrize(
    "url", ["nonsense", "ftp://127.0.0.1", "http://", "http://127.0.0.1:99999", "http://["]
)
def test_status_rejects_a_malformed_url(url: str) -> None:
    result = RUNNER.invoke(app, ["status", "--url", url])
    assert result.exit_code == 2
    assert "is not an address" in result.stderr


def test_the_demo_refuses_port_ranges_that_overlap(tmp_path: Path) -> None:
    result = RUNNER.invoke(
        app,
        ["demo", "--data", str(tmp_path), "--http-port", "9000", "--peer-port", "9002"],
    )
    assert result.exit_code == 2
    assert "must be at least 3 apart" in result.stderr


def test_the_demo_says_which_port_is_taken_and_starts_nothing(tmp_path: Path) -> None:
    data_dir = tmp_path / "data"
    with socket.socket() as other_program:
        other_program.bind(("127.0.0.1", 0))
        other_program.listen()
        taken = other_program.getsockname()[1]
        result = RUNNER.invoke(
            app,
            ["demo", "--data", str(data_dir), "--http-port", str(taken), "--peer-port", "7080"],
        )
    assert result.exit_code == 1
    assert f"port {taken} (HTTP of node-1) is taken" in result.stderr
    assert not list(data_dir.glob("node-*"))


def test_the_demo_refuses_a_cluster_whose_database_vanished(tmp_path: Path) -> None:
    mark_bar_loaded(tmp_path)
    (tmp_path / "node-1" / "postgres").mkdir(parents=True)
    (tmp_path / "node-1" / "postgres" / "PG_VERSION").touch()
    result = RUNNER.invoke(app, ["demo", "--data", str(tmp_path)])
    assert result.exit_code == 1
    assert "of node-2 and of node-3. The remaining data may lack confirmed orders" in result.stderr
