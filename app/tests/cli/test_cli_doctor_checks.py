"""`bitebyte doctor` reports each problem with a remedy, and reports none on a healthy machine."""

import errno
from dataclasses import replace

import pytest

from bitebyte.doctor.checks import examine
from bitebyte.doctor.cluster_report import ClusterReport, parse_report
from bitebyte.doctor.findings import Level
from bitebyte.doctor.readings import (
    Backups,
    Certificate,
    Database,
    OtherNode,
    Peer,
    Port,
    Readings,
    Volume,
)

DAY_S = 86_400.0
GB = 10**9
VOLUME = Volume(
    folder="/data/bar",
    is_there=True,
    size_bytes=100 * GB,
    free_bytes=50 * GB,
    files_max=6_000_000,
    free_files=5_000_000,
    file_system="ext4",
    flush_s=0.002,
    write_error=None,
    owner="olga",
)
DATABASE = Database(launch_error=None, given_to=None, found_version="18", brought_version="18")


def cluster(*, cluster_id: str = "7", healthy: bool = True, version: str = "2.0") -> ClusterReport:
    """Builds node-1's report on a cluster of three."""
    members = [
        {"id": "1", "name": "node-1", "role": "leader", "voter": True, "healthy": True},
        {"id": "2", "name": "node-2", "role": "follower", "voter": True, "healthy": healthy},
        {"id": "3", "name": "node-3", "role": "follower", "voter": True, "healthy": True},
    ]
    members[0]["version"], members[1]["version"] = "2.0", version
    body = {"cluster_id": cluster_id, "term": 1, "members": members, "state": {"index": 1}}
    return parse_report(body | {"node": {"id": "1"}, "leader_id": "1"})


WELL = Readings(
    volume=VOLUME,
    database=DATABASE,
    memory_bytes=8 * GB,
    free_memory_bytes=4 * GB,
    is_clock_kept=True,
    timezone="Europe/Vienna",
    own_version="2.0",
    own=None,
    ports=(Port("--listen", "0.0.0.0:8080", None),),
    phone_urls=("http://192.168.1.20:8080",),
    certificates=(Certificate("site", 60 * DAY_S, None),),
    peers=(Peer("node-2", "192.168.1.21:7080", None),),
    others=(OtherNode("http://192.168.1.21:8080", None, ahead_s=-1.5, report=cluster()),),
)


def volume(**changes: object) -> dict[str, object]:
    return {"volume": replace(VOLUME, **changes)}  # pyright: ignore[reportArgumentType]


def port(number: int) -> dict[str, object]:
    return {"ports": (Port("--listen", "0.0.0.0:80", number),)}


def test_doctor_finds_no_problem_on_a_healthy_machine() -> None:
    assert {one.level for one in examine(WELL)} == {Level.OK}
    assert {one.level for one in examine(replace(WELL, own=cluster()))} == {Level.OK}
    assert {one.level for one in examine(replace(WELL, wsl_networking="mirrored"))} == {Level.OK}


@pytest.mark.parametrize(
    ("change", "level", "text", "remedy"),
    [
        (volume(write_error="Permission denied"), "problem", "belongs to olga", "as olga"),
        (volume(is_there=False, write_error="No"), "problem", "cannot write", "another folder"),
        (volume(free_bytes=10**8), "problem", "100 MB of 100.0 GB", "larger one"),
        (volume(free_bytes=9 * 10**8), "warning", "900 MB", "larger one"),
        (volume(free_files=500), "problem", "500 more files", "larger one"),
        (volume(free_files=5_000), "warning", "5,000 more files", "larger one"),
        (volume(file_system="tmpfs"), "problem", "power cut", "local disk"),
        (volume(file_system="overlay"), "warning", "container", "volume"),
        (volume(file_system="exfat"), "problem", "cannot host a database", "ext4"),
        (volume(file_system="nfs4"), "warning", "another machine", "local disk"),
        (volume(flush_s=0.08), "warning", "80.0 ms, which delays every order", "SSD"),
        (
            {"database": replace(DATABASE, launch_error="setpriv is missing: install util-linux")},
            *("problem", "setpriv is missing", "Install util-linux"),
        ),
        (
            {"database": replace(DATABASE, found_version="17")},
            *("problem", "created by PostgreSQL 17", "version of BiteByte"),
        ),
        (
            {"database": replace(DATABASE, given_to="nobody")},
            *("warning", "will belong to nobody", "non-root user"),
        ),
        ({"memory_bytes": 5 * 10**8}, "warning", "has only 500 MB", "more"),
        ({"free_memory_bytes": 10**8}, "warning", "only 100 MB free", "Close other programs"),
        ({"wsl_networking": "nat"}, "warning", "WSL 2 uses nat", "networkingMode=mirrored"),
        ({"is_clock_kept": False}, "warning", "drift apart", "network time"),
        ({"timezone": "Etc/UTC"}, "warning", "Etc/UTC", "time zone"),
        (port(errno.EADDRINUSE), "problem", "is taken", "another one with --listen"),
        (port(errno.EACCES), "problem", "only root", "another one with --listen"),
        (port(errno.EADDRNOTAVAIL), "problem", "has no address", "another one with --listen"),
        (port(errno.EAFNOSUPPORT), "problem", "EAFNOSUPPORT", "another one with --listen"),
        ({"certificates": (Certificate("site", -1.0, None),)}, "problem", "expired", "Replace"),
        (
            {"certificates": (Certificate("peer", 3 * DAY_S, None),)},
            *("warning", "expires in 3 days", "Replace"),
        ),
        (
            {"certificates": (Certificate("peer", 0.0, "peer.key cannot be used"),)},
            *("problem", "peer.key cannot be used", "file paths"),
        ),
        (
            {"peers": (Peer("node-2", "192.168.1.21:7080", "Connection refused"),)},
            *("warning", "unreachable at 192.168.1.21:7080", "firewall"),
        ),
        (
            {"others": (OtherNode("http://a", "nobody answers"),)},
            "warning",
            "nobody answers",
            "running",
        ),
        (
            {"others": (OtherNode("http://a", None, ahead_s=10.0, report=cluster()),)},
            *("warning", "10 s ahead", "both machines"),
        ),
        (
            {"others": (OtherNode("http://a", None, ahead_s=-3600.0, report=cluster()),)},
            *("problem", "3600 s behind", "both machines"),
        ),
        ({"own": cluster(cluster_id="8")}, "warning", "another bar", "this bar's machines"),
        ({"own": cluster(healthy=False)}, "warning", "cannot reach node-2", "network"),
        ({"own": cluster(version="1.0")}, "warning", "node-2 has version 1.0", "same version"),
        ({"own": cluster(), "own_version": "3.0"}, "warning", "running version 2.0", "Restart"),
    ],
)
def test_doctor_reports_each_problem_with_its_severity_and_remedy(
    change: dict[str, object], level: str, text: str, remedy: str
) -> None:
    findings = examine(replace(WELL, **change))  # pyright: ignore[reportArgumentType]
    bad = [one for one in findings if one.level is not Level.OK and text in one.text]
    assert [(one.level, remedy in one.remedy) for one in bad] == [(level, True)], findings


def test_doctor_does_not_report_ports_that_the_running_bar_itself_uses() -> None:
    taken = replace(WELL, own=cluster(), ports=(Port("--listen", "0.0.0.0:8080", 98),))
    assert not [one for one in examine(taken) if one.about.startswith("port")]


@pytest.mark.parametrize(
    ("backups", "is_running", "level", "words"),
    [
        (Backups("/b", age_s=7300), True, Level.OK, "2 hours old"),
        (Backups(None, "Turn them on"), True, Level.WARNING, "off"),
        (Backups("/b"), True, Level.WARNING, "no verified backup"),
        (Backups("/b", error="there is no folder /b"), False, Level.PROBLEM, "unreachable"),
        (Backups("/b", refusal="/b is taken. Share it"), True, Level.PROBLEM, "/b is taken"),
        (Backups("/b", age_s=60, damaged="x"), False, Level.PROBLEM, "failed verification"),
        (Backups("/b", age_s=300_000, is_late=True), True, Level.PROBLEM, "3 days old"),
        (Backups("/b", age_s=300_000, is_late=True), False, Level.WARNING, "stale"),
        (Backups("/b", age_s=60, is_log_behind=True), True, Level.PROBLEM, "latest orders"),
        (Backups("/b", age_s=60, is_shared=True), True, Level.WARNING, "another running bar"),
        (Backups("/b", age_s=60, how_to_leave_the_disk="Move"), True, Level.WARNING, "own disk"),
    ],
)
def test_doctor_reports_missing_stale_or_damaged_backups(
    backups: Backups, is_running: bool, level: Level, words: str
) -> None:
    readings = replace(WELL, backups=backups, own=cluster() if is_running else None)
    [finding] = (one for one in examine(readings) if one.about == "backups")
    assert finding.level is level
    assert words in finding.text
    assert bool(finding.remedy) == (level is not Level.OK)
