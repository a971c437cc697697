"""Home commands talk only to the node that belongs to their data folder. `e2e/suites/install`
tests the rest of their behaviour on separate machines."""

import json
import signal
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import Future
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from unittest.mock import Mock

import pytest
from typer.testing import CliRunner

from bitebyte.cli import app
from bitebyte.cli.home_node import HomeNode, identity_at
from bitebyte.cli.home_options import parse_listen_options
from bitebyte.config import NodeConfig
from bitebyte.home.backups import BackupPlace
from bitebyte.home.folder import (
    Identity,
    Running,
    read_or_create_identity,
    write_identity,
    write_running,
)
from bitebyte_e2e.ports import free_ports

pytestmark = pytest.mark.part("components")


OWN = {"cluster_id": "7", "id": "11"}
CODE = "1BAJ-Y2GV-MWRY-NC5E-MBBQ-KMXK-HHAZ-WS90"


class Node(BaseHTTPRequestHandler):
    """A stub node that is always ready and serves `identity`."""

    identity = OWN

    def do_GET(self) -> None:
        body = json.dumps(self.identity if self.path == "/admin/v1/identity" else {}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Suppresses request logging."""


@pytest.fixture
def url() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Node) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()
        thread.join()


@pytest.mark.parametrize(
    ("identity", "is_own"),
    [(OWN, True), (OWN | {"id": "12"}, False), (OWN | {"cluster_id": "8"}, False), ({}, False)],
)
def test_identity_at_accepts_only_a_node_with_matching_cluster_and_member_ids(
    url: str, identity: dict[str, str], is_own: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Node, "identity", identity)
    assert (identity_at(url, OWN) is not None) is is_own


@pytest.mark.parametrize(
    "command", [["invite"], ["machine", "list"], ["machine", "remove", "kitchen"]]
)
def test_home_commands_do_not_use_a_node_that_belongs_to_another_folder(
    url: str, command: list[str], tmp_path: Path
) -> None:
    typed = [*command, f"--data={tmp_path}"]
    told = CliRunner().invoke(app, typed)
    assert (told.exit_code, "no bar found" in told.output) == (1, True)
    running = Running(admin_url=url, address="127.0.0.1", peer_port=1, site_url=url)
    write_running(tmp_path, running)
    write_identity(tmp_path, Identity(cluster_id=7, member_id=12, has_served=True))
    told = CliRunner().invoke(app, typed)
    assert (told.exit_code, "is not running on this machine" in told.output) == (1, True)


def test_join_with_a_mistyped_code_creates_no_data_folder(tmp_path: Path) -> None:
    mistyped = CODE.replace("A", "B", 1)
    told = CliRunner().invoke(app, ["join", mistyped, f"--data={tmp_path / 'new'}"])
    assert (told.exit_code, "Check it against" in told.output) == (2, True)
    assert not (tmp_path / "new").exists()


def test_an_unknown_currency_is_refused_before_anything_starts(tmp_path: Path) -> None:
    told = CliRunner().invoke(app, ["serve", "--currency=Euro", f"--data={tmp_path / 'new'}"])
    assert (told.exit_code, "--currency" in told.output, "ISO 4217" in told.output) == (
        2,
        True,
        True,
    )
    assert not (tmp_path / "new").exists()


def test_the_first_start_asks_again_for_an_invalid_answer(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    terminal = Mock(**{"stdin.isatty.return_value": True})
    greeter = Mock(side_effect=SystemExit(0))
    monkeypatch.setattr("bitebyte.cli.serve.sys", terminal)
    monkeypatch.setattr("bitebyte.cli.passwords.sys", terminal)
    monkeypatch.setattr("bitebyte.cli.serve.Greeter", greeter)
    monkeypatch.delenv("BITEBYTE_PASSWORD", raising=False)
    answers = [" ", "Attic", "ada", "ada@example.org", "chf", "gin", "gin", "cocktail1"]
    answers += ["cocktail1", "quince jelly", "quince jelly", "y"]
    told = CliRunner().invoke(app, ["serve", f"--data={tmp_path}"], input="\n".join(answers))
    assert (told.exit_code, "most common passwords" in told.output) == (0, True)
    setup = greeter.call_args.args[2]
    assert (setup.bar, setup.email, setup.password) == ("Attic", "ada@example.org", "quince jelly")


@pytest.mark.parametrize(
    ("options", "exit_code", "said"),
    [
        ([], 0, "Backup password: "),
        (["--bar=Attic"], 2, "must be set together"),
        (["--bar=Attic", "--email=ada@example.org"], 2, "BITEBYTE_PASSWORD"),
    ],
)
def test_a_container_never_prompts_although_it_has_a_terminal(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, options: list[str], exit_code: int, said: str
) -> None:
    terminal = Mock(**{"stdin.isatty.return_value": True})
    monkeypatch.setattr("bitebyte.cli.serve.sys", terminal)
    monkeypatch.setattr("bitebyte.cli.passwords.sys", terminal)
    monkeypatch.setattr("bitebyte.cli.serve.Greeter", Mock(side_effect=SystemExit(0)))
    monkeypatch.delenv("BITEBYTE_PASSWORD", raising=False)
    monkeypatch.setenv("BITEBYTE_CONTAINER", "1")
    told = CliRunner().invoke(app, ["serve", f"--data={tmp_path}", *options])
    assert (told.exit_code, said in told.output) == (exit_code, True), told.output


@pytest.mark.parametrize(
    ("is_terminal", "variable", "log_format"),
    [(True, None, "brief"), (False, None, "json"), (True, "json", "json")],
)
def test_the_log_is_brief_only_in_a_terminal(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    is_terminal: bool,
    variable: str | None,
    log_format: str,
) -> None:
    formats: list[str] = []

    def run(config: NodeConfig, _notify: object, **_: object) -> int:
        formats.append(config.log_format)
        return 0

    monkeypatch.setattr("bitebyte.cli.home_node.run_node", run)
    monkeypatch.setattr(sys.stderr, "isatty", lambda: is_terminal)
    if variable is not None:
        monkeypatch.setenv("BITEBYTE_LOG_FORMAT", variable)
    http, peer, admin = free_ports(3)
    place = parse_listen_options(f"127.0.0.1:{http}", peer, admin, None)
    identity = read_or_create_identity(tmp_path, "counter")
    assert HomeNode(tmp_path, identity, place, greet=lambda _: None).run() == 0
    assert formats == [log_format]


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
@pytest.mark.parametrize(
    ("moment", "start_count"),
    [("before the restart", 1), ("while stopping", 1), ("between starts", 1), ("afterwards", 2)],
)
def test_a_stop_signal_ends_serve_even_during_a_restart(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, number: int, moment: str, start_count: int
) -> None:
    starts: list[NodeConfig] = []

    def signal_at(now: str) -> None:
        if now == moment:
            signal.raise_signal(number)

    def read_backups(_folder: Path) -> BackupPlace | None:
        if starts and threading.current_thread() is threading.main_thread():
            signal_at("between starts")
        return None

    def run(config: NodeConfig, _notify: object, stop_request: Future[None]) -> int:
        starts.append(config)
        assert not stop_request.done()
        if len(starts) == 1:
            signal_at("before the restart")
            node._begin_anew()  # pyright: ignore[reportPrivateUsage]  every restart goes through it
            signal_at("while stopping")
        else:
            signal_at("afterwards")
        assert stop_request.done()
        return 0

    monkeypatch.setattr("bitebyte.cli.home_node.run_node", run)
    monkeypatch.setattr("bitebyte.cli.home_node.read_backups", read_backups)
    http, peer, admin = free_ports(3)
    place = parse_listen_options(f"127.0.0.1:{http}", peer, admin, None)
    identity = read_or_create_identity(tmp_path, "counter")
    node = HomeNode(tmp_path, identity, place, greet=lambda _: None)
    assert (node.run(), len(starts)) == (0, start_count)


@pytest.mark.parametrize(
    ("address", "bound"),
    [(None, "127.0.0.1"), ("127.0.0.2", "127.0.0.2"), ("bar.example", "0.0.0.0")],
)
def test_peer_port_of_a_local_site_is_public_only_with_a_network_address(address, bound):
    options = parse_listen_options("127.0.0.1:8080", 7080, 9080, address)
    assert options.peer_host == bound
    assert options.is_alone == (bound != "0.0.0.0"), "discovery binds every interface"
