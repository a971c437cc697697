"""The data folder belongs to one demo at a time, and its logs stay bounded."""

import errno
import json
import socket
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bitebyte.cli import app
from bitebyte.demo import child_process, data_folder
from bitebyte.demo.errors import DemoError
from bitebyte.demo.history_clock import HistoryClock
from bitebyte.demo.plan import DemoOptions
from bitebyte.demo.ports import check_ports
from bitebyte.home.folder import FolderError, lock_folder


def test_second_demo_on_the_same_folder_fails(tmp_path: Path) -> None:
    with lock_folder(tmp_path):
        result = CliRunner().invoke(app, ["demo", f"--data={tmp_path}"])
    assert (result.exit_code, f"already running on {tmp_path}" in result.stderr) == (1, True)


def test_data_folder_that_cannot_be_created_gives_a_clear_error(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("not a folder")
    result = CliRunner().invoke(app, ["demo", f"--data={tmp_path / 'file' / 'demo'}"])
    assert result.exit_code == 1
    assert "cannot be used, choose another one with --data" in result.stderr


def test_cluster_file_persists_between_demo_starts(tmp_path: Path) -> None:
    first = data_folder.read_or_draw_cluster(tmp_path)
    assert [member.name for member in first.members] == ["node-1", "node-2", "node-3"]
    assert len({first.cluster_id, *(member.id for member in first.members)}) == 4
    assert data_folder.read_or_draw_cluster(tmp_path) == first
    changed = data_folder.mark_bar_loaded(tmp_path)
    assert data_folder.read_or_draw_cluster(tmp_path) == changed != first


RELEASE_9_FILE = json.dumps(
    {
        "format": "bitebyte-demo",
        "format_version": 1,
        "cluster_id": 7,
        "members": [{"name": f"node-{number}", "id": number} for number in (1, 2, 3)],
        "bootstrapped": ["node-1", "node-2", "node-3"],
        "is_bar_loaded": True,
    }
)


def test_cluster_file_of_release_9_opens(tmp_path: Path) -> None:
    (tmp_path / "cluster.json").write_text(RELEASE_9_FILE)
    assert data_folder.read_or_draw_cluster(tmp_path).is_bar_loaded


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ('"format_version": 1', '"format_version": 2'),
        ('"format": "bitebyte-demo"', '"format": "other"'),
        ('"node-3"', '"node-4"'),
        ('"cluster_id": ', '"cluster_id": -'),
        ('"is_bar_loaded"', '"is_bar_laoded"'),
        ("{", "["),
    ],
)
def test_invalid_or_newer_cluster_file_is_rejected(tmp_path: Path, old: str, new: str) -> None:
    assert old in RELEASE_9_FILE
    (tmp_path / "cluster.json").write_text(RELEASE_9_FILE.replace(old, new, 1))
    with pytest.raises(FolderError, match=r"cluster\.json"):
        data_folder.read_or_draw_cluster(tmp_path)


def test_a_database_without_its_cluster_file_is_not_adopted(tmp_path: Path) -> None:
    (tmp_path / "node-2" / "postgres").mkdir(parents=True)
    with pytest.raises(DemoError, match=r"cluster\.json is missing"):
        data_folder.read_or_draw_cluster(tmp_path)


def test_log_rotation_keeps_one_old_log(tmp_path: Path) -> None:
    log_path = tmp_path / "node.log"
    for round_number in range(1, 9):
        log_path.write_text(f"round {round_number}\n" * 10)
        child_process.rotate_log(log_path, bytes_max=50)
    names = sorted(path.name for path in tmp_path.iterdir())
    assert names == ["node.log", "node.log.1"]
    assert log_path.read_text() == ""
    assert (tmp_path / "node.log.1").read_text().startswith("round 8")


def test_open_log_file_stays_writable_after_rotation(tmp_path: Path) -> None:
    log_path = tmp_path / "node.log"
    with log_path.open("a") as log:
        log.write("before\n" * 20)
        log.flush()
        child_process.rotate_log(log_path, bytes_max=50)
        log.write("after\n")
    assert log_path.read_text() == "after\n"


def test_log_rotation_truncates_the_log_even_on_a_full_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def copy_until_full(source: Path, target: Path) -> None:
        target.write_bytes(source.read_bytes()[:10])
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(child_process.shutil, "copyfile", copy_until_full)
    log_path = tmp_path / "node.log"
    log_path.write_text("line\n" * 20)
    child_process.rotate_log(log_path, bytes_max=50)
    assert log_path.read_text() == ""
    assert list(tmp_path.iterdir()) == [log_path]


def test_short_or_missing_log_is_not_rotated(tmp_path: Path) -> None:
    child_process.rotate_log(tmp_path / "node.log")
    (tmp_path / "node.log").write_text("short")
    child_process.rotate_log(tmp_path / "node.log")
    assert [path.read_text() for path in tmp_path.iterdir()] == ["short"]


def test_last_lines_returns_the_end_of_a_log(tmp_path: Path) -> None:
    (tmp_path / "node.log").write_text("".join(f"line {number}\n" for number in range(100)))
    assert child_process.last_lines(tmp_path / "node.log", lines_max=2) == "line 98\nline 99"


def test_port_in_use_error_names_the_port_and_the_option_to_change(tmp_path: Path) -> None:
    with socket.socket() as other_program:
        other_program.bind(("127.0.0.1", 0))
        other_program.listen()
        taken = other_program.getsockname()[1]
        options = DemoOptions(data_dir=tmp_path, http_port=taken - 1, peer_port=taken + 10)
        with pytest.raises(
            DemoError, match=rf"port {taken} \(HTTP of node-2\) is taken.*--http-port"
        ):
            check_ports(options)


def test_released_history_clock_cannot_set_a_nodes_time_back_again(tmp_path: Path) -> None:
    demo, node = HistoryClock(tmp_path), HistoryClock(tmp_path)
    demo.set(1_000)
    assert node.now_ms() == 1_000
    demo.release()
    present_ms = node.now_ms()
    demo.set(1_000)
    assert node.now_ms() >= present_ms > 1_000
