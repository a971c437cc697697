"""The demo opens once all its nodes are ready, not counting nodes removed from the cluster."""

import io
import signal
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bitebyte.cli import app, demo
from bitebyte.demo import run
from bitebyte.demo.data_folder import read_or_draw_cluster, write_cluster
from bitebyte.demo.plan import DemoOptions, NodePlan
from bitebyte.demo.screen import Screen
from bitebyte_e2e.ports import free_port_block

NODE = Path(__file__).with_name("demo_node_double.py")


class Terminal(io.StringIO):
    """Captures the demo's output, and sends Ctrl-C as soon as the demo reports that it is open."""

    def write(self, text: str) -> int:
        if "is open" in text:
            signal.raise_signal(signal.SIGINT)
        return super().write(text)


def test_demo_opens_although_a_node_was_removed_from_the_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def command(plan: NodePlan, *_: object, **__: object) -> tuple[str, ...]:
        removed = ["removed"] if plan.name == "node-3" else []
        return (sys.executable, str(NODE), str(plan.http_port), *removed)

    monkeypatch.setattr(run, "node_command", command)
    write_cluster(tmp_path, read_or_draw_cluster(tmp_path).with_bar_loaded())
    first_port = free_port_block(9)
    options = DemoOptions(tmp_path, first_port, first_port + 3, first_port + 6)
    terminal = Terminal()

    run.run_demo(options, Screen(terminal, is_terminal=False, columns=lambda: 80))

    looks, welcome = terminal.getvalue().split("is open")
    assert f"node-3  http://127.0.0.1:{first_port + 2}  removed from the cluster" in looks
    assert f"node-2    http://127.0.0.1:{first_port + 1}" in welcome
    assert "node-3    http" not in welcome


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
