"""The demo opens once all its members are ready, and starts each node in the right mode."""

import contextlib
import io
import shutil
import signal
import sys
from pathlib import Path
from unittest.mock import AsyncMock, Mock

import pytest
from typer.testing import CliRunner

from bitebyte.cli import app, demo
from bitebyte.demo import run
from bitebyte.demo.data_folder import NODE_NAMES, mark_bar_loaded, read_or_draw_cluster
from bitebyte.demo.errors import DemoError
from bitebyte.demo.plan import DemoOptions, NodePlan
from bitebyte_e2e.ports import free_port_block

NODE = Path(__file__).with_name("demo_node_double.py")


class Terminal(io.StringIO):
    """Captures the demo's output, and sends Ctrl-C as soon as the demo reports that it is open."""

    def write(self, text: str) -> int:
        if "is open" in text:
            signal.raise_signal(signal.SIGINT)
        return super().write(text)


class StubDemo:
    """Runs the demo with stub nodes, whose databases exist at first."""

    def __init__(self, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.port = free_port_block(9)
        self.options = DemoOptions(folder, self.port, self.port + 3, self.port + 6)
        self.entries = dict[str, object]()
        self.reasons = dict[str, list[str]]()
        monkeypatch.setattr(run, "node_command", self._command)
        monkeypatch.setattr("bitebyte.demo.supervisor.stop_orphaned_server", AsyncMock())
        read_or_draw_cluster(folder)
        for name in NODE_NAMES:
            (folder / name / "postgres").mkdir(parents=True)
            (folder / name / "postgres" / "PG_VERSION").touch()

    def _command(self, plan: NodePlan, *_: object, entry: object, **__: object) -> tuple[str, ...]:
        self.entries[plan.name] = entry
        return (sys.executable, str(NODE), str(plan.http_port), *self.reasons.get(plan.name, ()))

    def run(self) -> str:
        with contextlib.redirect_stdout(Terminal()) as terminal:
            run.run_demo(self.options)
        return terminal.getvalue()


def test_demo_opens_although_a_node_was_removed_from_the_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    stub = StubDemo(tmp_path, monkeypatch)
    stub.reasons["node-3"] = ["removed from the cluster"]
    mark_bar_loaded(tmp_path)
    looks, welcome = stub.run().split("is open")
    assert f"node-3  http://127.0.0.1:{stub.port + 2}  removed from the cluster  pid " in looks
    assert looks.count(f"node-2  http://127.0.0.1:{stub.port + 1}  follower   term 3  pid ") == 1
    assert f"node-2    http://127.0.0.1:{stub.port + 1}" in welcome
    assert "node-3    http" not in welcome
    assert welcome.endswith("All nodes have stopped.\n")


def test_node_that_lost_its_database_waits_to_be_added_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    stub = StubDemo(tmp_path, monkeypatch)
    stub.reasons["node-2"] = [run.WAITS]
    mark_bar_loaded(tmp_path)
    shutil.rmtree(tmp_path / "node-2")
    assert f"member replace node-2 http://127.0.0.1:{stub.port + 7}" in stub.run()
    assert stub.entries == {"node-1": None, "node-2": "--join", "node-3": None}


def test_interrupted_first_start_begins_again_with_empty_databases(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    stub = StubDemo(tmp_path, monkeypatch)
    monkeypatch.setattr(run, "load_bar", Mock(side_effect=DemoError("interrupted")))
    with pytest.raises(DemoError, match="interrupted"):
        stub.run()
    assert stub.entries == dict.fromkeys(NODE_NAMES, "--bootstrap")
    assert not list(tmp_path.glob("node-*/postgres"))
    assert not read_or_draw_cluster(tmp_path).is_bar_loaded


def test_demo_serves_the_installed_site_outside_a_checkout(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    runs = list[DemoOptions]()
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(demo, "packaged_site", lambda: tmp_path / "installed")
    monkeypatch.setattr(demo, "run_demo", lambda options, *_: runs.append(options))
    for arguments in ([], ["--site-dir=empty"]):
        assert CliRunner().invoke(app, ["demo", *arguments]).exit_code == 0
    assert [options.site_dir for options in runs] == [tmp_path / "installed", None]
