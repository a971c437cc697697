"""`bitebyte doctor` reports each problem with a remedy, and reports none on a healthy machine."""

import errno
from dataclasses import replace

import pytest

from bitebyte.doctor import checks
from bitebyte.doctor.backup_checks import judge_backups
from bitebyte.doctor.cluster_report import ClusterReport, parse_report
from bitebyte.doctor.findings import Finding, Level
from bitebyte.doctor.readings import Backups, Database, Volume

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


def cluster(*, healthy: bool = True, version: str = "2.0") -> ClusterReport:
    """Builds node-1's report on a cluster of three."""
    members = [
        {"id": "1", "name": "node-1", "role": "leader", "voter": True, "healthy": True},
        {"id": "2", "name": "node-2", "role": "follower", "voter": True, "healthy": healthy},
        {"id": "3", "name": "node-3", "role": "follower", "voter": True, "healthy": True},
    ]
    members[0]["version"], members[1]["version"] = "2.0", version
    body = {"cluster_id": "7", "term": 1, "members": members, "state": {"index": 1}}
    return parse_report(body | {"node": {"id": "1"}, "leader_id": "1"})


PHONE_URLS = ("http://192.168.1.20:8080",)


def volume(**changes: object) -> list[Finding]:
    return list(checks.judge_volume(replace(VOLUME, **changes)))  # pyright: ignore[reportArgumentType]


def database(**changes: str) -> list[Finding]:
    return [checks.judge_database(replace(DATABASE, **changes))]


def memory(whole: int, free: int) -> list[Finding]:
    return [checks.judge_memory(whole, free, is_running=False)]


def port(number: int | None) -> list[Finding]:
    return [checks.judge_port("--listen", "0.0.0.0:80", number)]


def running(report: ClusterReport, installed: str = "2.0") -> list[Finding]:
    return list(checks.judge_running_bar(report, installed))


def test_doctor_finds_no_problem_on_a_healthy_machine() -> None:
    findings = [
        *(*volume(), *database(), *memory(8 * GB, 4 * GB), *port(None), *running(cluster())),
        checks.judge_memory(8 * GB, 10**8, is_running=True),
        checks.judge_clock(is_kept=True),
        checks.judge_timezone("Europe/Vienna"),
        checks.judge_certificate("site", 60 * DAY_S),
        checks.judge_other_clock("http://a", -1.5),
        checks.judge_phones(PHONE_URLS, None),
        checks.judge_phones(PHONE_URLS, "mirrored"),
    ]
    assert {one.level for one in findings} == {Level.OK}


@pytest.mark.parametrize(
    ("findings", "level", "text", "remedy"),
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
            database(launch_error="setpriv is missing: install util-linux"),
            *("problem", "setpriv is missing", "Install util-linux"),
        ),
        (
            database(found_version="17"),
            *("problem", "created by PostgreSQL 17", "version of BiteByte"),
        ),
        (
            database(given_to="nobody"),
            *("warning", "will belong to nobody", "non-root user"),
        ),
        (memory(5 * 10**8, 10**8), "warning", "has only 500 MB", "more"),
        (memory(8 * GB, 10**8), "warning", "only 100 MB free", "Close other programs"),
        (
            [checks.judge_phones(PHONE_URLS, "nat")],
            "warning",
            "WSL 2 uses nat",
            "networkingMode=mirrored",
        ),
        ([checks.judge_clock(is_kept=False)], "warning", "drift apart", "network time"),
        ([checks.judge_timezone("Etc/UTC")], "warning", "Etc/UTC", "time zone"),
        (port(errno.EADDRINUSE), "problem", "is taken", "another one with --listen"),
        (port(errno.EACCES), "problem", "only root", "another one with --listen"),
        (port(errno.EADDRNOTAVAIL), "problem", "has no address", "another one with --listen"),
        (port(errno.EAFNOSUPPORT), "problem", "EAFNOSUPPORT", "another one with --listen"),
        ([checks.judge_certificate("site", -1.0)], "problem", "expired", "Replace"),
        ([checks.judge_certificate("peer", 3 * DAY_S)], "warning", "expires in 3 days", "Replace"),
        ([checks.judge_other_clock("http://a", 10.0)], "warning", "10 s ahead", "both machines"),
        (
            [checks.judge_other_clock("http://a", -3600)],
            "problem",
            "3600 s behind",
            "both machines",
        ),
        (running(cluster(healthy=False)), "warning", "cannot reach node-2", "network"),
        (running(cluster(version="1.0")), "warning", "node-2 has version 1.0", "same version"),
        (running(cluster(), "3.0"), "warning", "running version 2.0", "Restart"),
    ],
)
def test_doctor_reports_each_problem_with_its_severity_and_remedy(
    findings: list[Finding], level: str, text: str, remedy: str
) -> None:
    bad = [one for one in findings if one.level is not Level.OK and text in one.text]
    assert [(one.level, remedy in one.remedy) for one in bad] == [(level, True)], findings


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
    finding = judge_backups(backups, is_running=is_running)
    assert finding.level is level
    assert words in finding.text
    assert bool(finding.remedy) == (level is not Level.OK)
