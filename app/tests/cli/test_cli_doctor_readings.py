"""`bitebyte doctor` inspects the real machine without changing it."""

import errno
import json
import os
import socket
from pathlib import Path

import httpx
import pytest
from cluster_double import cluster_body, serve
from typer.testing import CliRunner

from bitebyte.cli import app
from bitebyte.doctor import machine, probes, public_url
from bitebyte.home.folder import Identity, write_identity
from bitebyte.service.kernel.proxy_check import ProxyCheck
from bitebyte.transport import SiteTls
from bitebyte_e2e.ports import free_ports

MOUNTS = """\
/dev/sda1 / ext4 rw,relatime 0 0
tmpfs /run tmpfs rw 0 0
/dev/sdb1 /media/my\\040stick vfat rw,nosuid 0 0
/dev/sdc1 /media/disk xfs rw 0 0
nas:/bar /media/disk/bar nfs4 rw 0 0
"""


@pytest.mark.parametrize(
    ("path", "kind"),
    [
        ("/srv/bars", "ext4"),
        ("/media/my stick/bar", "vfat"),
        ("/media/disk/bars", "xfs"),
        ("/media/disk/bar/node-1", "nfs4"),
    ],
)
def test_file_system_of_a_folder_is_that_of_its_innermost_mount(
    path: str, kind: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "self").mkdir()
    (tmp_path / "self" / "mounts").write_text(MOUNTS)
    monkeypatch.setattr("psutil.PROCFS_PATH", str(tmp_path))
    assert machine.file_system_of(Path(path)) == kind


def test_missing_folder_is_checked_through_its_nearest_existing_parent(tmp_path: Path) -> None:
    read = machine.read_volume(tmp_path / "not" / "yet")
    assert not read.is_there
    assert read.write_error is None
    assert read.flush_s is not None
    assert read.free_bytes > 0
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("number", "about", "text", "remedy"),
    [
        (errno.ENOSPC, "room", "is full", "Delete unrelated files"),
        (errno.EDQUOT, "room", "disk quota", "raise the quota"),
        (errno.EROFS, "folder", "Read-only file system", "read-write"),
        (errno.EIO, "folder", "Input/output error", "Check the disk"),
        (errno.EACCES, "folder", "Permission denied", "Run BiteByte as"),
    ],
)
def test_first_finding_names_the_cause_of_a_write_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, number: int, about: str, text: str, remedy: str
) -> None:
    def refuse(_descriptor: int) -> None:
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr("bitebyte.doctor.machine.sync_file", refuse)
    http, peer, admin = free_ports(3)
    ports = (f"--listen=127.0.0.1:{http}", f"--peer-port={peer}", f"--admin-port={admin}")
    first, *others = doctor(f"--data={tmp_path}", *ports, exit_code=1)
    assert (first["level"], first["about"]) == ("problem", about)
    assert text in first["text"]
    assert remedy in first["remedy"]
    assert "Run BiteByte as" not in str(others)


def test_doctor_reads_the_postgresql_version_of_existing_data(tmp_path: Path) -> None:
    (tmp_path / "postgres").mkdir()
    (tmp_path / "postgres" / "PG_VERSION").write_text("17\n")
    read = machine.read_database(tmp_path)
    assert (read.launch_error, read.found_version) == (None, "17")


def test_port_probe_detects_a_port_in_use_and_releases_a_free_one() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listening:
        number = listening.getsockname()[1]
        assert machine.try_port("127.0.0.1", number) == errno.EADDRINUSE
    for _ in range(2):
        assert machine.try_port("127.0.0.1", number) is None


def test_other_machine_is_checked_for_its_clock_and_its_bar(closed_url: str) -> None:
    with serve(cluster_body(leader="1")) as url:
        own = probes.ask_own(url, "7")
        assert own is not None
        assert probes.ask_own(url, "8") is None, "it is another bar's"
        assert [one.level for one in probes.check_other(url, own)] == ["ok"]
    with serve(cluster_body(leader="1") | {"cluster_id": "8"}) as url:
        _, other = probes.check_other(url, own)
    assert (other.level, other.text) == ("warning", "belongs to another bar")
    assert "this bar's machines" in other.remedy
    with serve({"hello": "world"}) as url:
        assert [one.text for one in probes.check_other(url, own)] == ["not a BiteByte node"]
    [silent] = probes.check_other(closed_url, own)
    assert (silent.level, "running" in silent.remedy) == ("warning", True)


def test_member_is_checked_by_connecting_to_its_peer_port() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listening:
        port = listening.getsockname()[1]
        assert probes.check_peer("node-2", "127.0.0.1", port).level == "ok"
    finding = probes.check_peer("node-2", "127.0.0.1", port)
    assert (finding.level, "firewall" in finding.remedy) == ("warning", True)
    assert f"unreachable at 127.0.0.1:{port}" in finding.text


def test_unusable_certificate_files_are_a_problem(tmp_path: Path) -> None:
    finding = probes.check_certificate("site", SiteTls(tmp_path / "a.crt", tmp_path / "a.key"))
    assert (finding.level, finding.remedy) == ("problem", "Check the file paths")


def test_doctor_does_not_report_ports_that_the_running_bar_itself_uses(tmp_path: Path) -> None:
    write_identity(tmp_path, Identity(cluster_id=7, member_id=1))
    with serve(cluster_body(leader="1")) as url:
        options = [f"--data={tmp_path}", f"--listen={url.removeprefix('http://')}"]
        said = CliRunner().invoke(app, ["doctor", *options]).stdout
    assert "orders are being taken" in said
    assert " port " not in said


def doctor(*arguments: str, exit_code: int) -> list[dict[str, str]]:
    result = CliRunner().invoke(app, ["doctor", "--json", *arguments], env={"XDG_DATA_HOME": None})
    assert result.exit_code == exit_code, result.output
    said = json.loads(result.stdout)
    assert said["is_well"] == (exit_code == 0)
    return said["findings"]


def test_a_taken_port_of_a_bar_at_home_is_a_problem(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listening:
        address = f"127.0.0.1:{listening.getsockname()[1]}"
        findings = doctor("--data", str(tmp_path / "bar"), "--listen", address, exit_code=1)
    [taken] = [one for one in findings if one["text"] == f"{address} is taken"]
    assert taken["level"] == "problem"
    assert not list(tmp_path.iterdir()), "it changes nothing"


def test_doctor_reports_a_missing_database_as_a_problem(tmp_path: Path) -> None:
    identity = {"format": "bitebyte-home", "format_version": 1, "cluster_id": 5, "member_id": 6}
    (tmp_path / "identity.json").write_text(json.dumps(identity | {"has_served": True}))
    [finding] = doctor("--data", str(tmp_path), exit_code=1)
    assert "this bar's database is missing" in finding["text"]


def test_doctor_reports_every_invalid_node_option() -> None:
    findings = doctor("--name", "node-1", "--http-listen", "nonsense", exit_code=1)
    assert {one["text"].partition(":")[0] for one in findings} == {"cluster_id", "http_listen"}


def test_doctor_checks_the_default_home_folder_without_options(tmp_path: Path) -> None:
    said = CliRunner().invoke(app, ["doctor"], env={"XDG_DATA_HOME": str(tmp_path)}).stdout
    assert f"{tmp_path / 'bitebyte'} yet" in said


def test_the_networking_mode_is_read_on_wsl_2_only(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def run_on(kernel: str) -> str | None:
        monkeypatch.setattr(os, "uname", lambda: os.uname_result(("Linux", "pc", kernel, "", "")))
        return machine.read_wsl_networking()

    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("WSL_DISTRO_NAME", "Ubuntu")
    assert run_on("4.4.0-19041-Microsoft") is None  # WSL 1
    assert run_on("5.15.133.1-microsoft-standard-WSL2") == "nat"
    wslinfo = tmp_path / "wslinfo"
    wslinfo.write_text("#!/bin/sh\necho mirrored\n")
    wslinfo.chmod(0o700)
    assert run_on("5.15.133.1-microsoft-standard-WSL2") == "mirrored"


@pytest.mark.parametrize(
    ("cluster", "event", "words"),
    [
        ({"cluster_id": "8"}, None, "status 200, but not from this bar"),
        ({"cluster_id": "7"}, httpx.ReadTimeout(""), "buffers event streams"),
        ({"cluster_id": "7"}, httpx.ReadError("reset"), "an event stream failed: reset"),
        ({"cluster_id": "7"}, None, "was started with no public URL"),
        ({"cluster_id": "7"}, "", "does not add the guest's address"),
        ({"cluster_id": "7"}, "192.168.1.9", "reaches this bar, with live updates"),
    ],
)
def test_doctor_judges_the_public_url(
    cluster: object, event: Exception | str | None, words: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`event` is the stream's failure, or the address that the proxy has forwarded."""

    def first_event(_client: httpx.Client, url: str) -> ProxyCheck | None:
        if isinstance(event, Exception):
            raise event
        if event is None:
            return None
        return ProxyCheck(
            cluster_id="7",
            public_url=url,
            host="127.0.0.1",
            forwarded_for=event,
            untrusted_proxy=None,
        )

    monkeypatch.setattr(public_url, "_first_event", first_event)
    monkeypatch.setattr(public_url, "ANSWER_S_MAX", 1.0)
    with serve(cluster) as url:
        [finding] = public_url.check_public_url(url, "7")
    assert words in finding.text
