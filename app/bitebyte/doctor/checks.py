"""Turns a machine's readings into findings. The checks are deterministic and do no I/O."""

import errno
from collections.abc import Iterator
from typing import Final

from bitebyte.doctor.cluster_report import ClusterReport
from bitebyte.doctor.findings import Finding, Level, ok, problem, warning
from bitebyte.doctor.ordering import diverged_advice
from bitebyte.doctor.readings import Database, Volume
from bitebyte.transport.peer_levels import too_old_advice

MB: Final = 1_000_000
DAY_S: Final = 86_400.0

FREE_BYTES_MIN: Final = 250 * MB
"""The space that PostgreSQL's WAL may claim at any moment (docs/runbooks/VolumeFull.md)."""
FREE_BYTES_LOW: Final = 1_000 * MB
FREE_FILES_MIN: Final = 1_000
"""The minimum number of free inodes. Even an empty database has more files than this."""
FREE_FILES_LOW: Final = 10_000

IN_MEMORY: Final = frozenset({"tmpfs", "ramfs"})
IN_CONTAINER: Final = frozenset({"overlay", "aufs"})
FOR_EXCHANGE: Final = frozenset({"vfat", "msdos", "exfat", "ntfs", "ntfs3", "fuseblk"})
"""These file systems lack file ownership, without which PostgreSQL does not start."""
OVER_NETWORK: Final = frozenset(
    {"nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "ceph", "fuse.sshfs", "fuse.rclone", "davfs"}
)

FLUSH_S_SLOW: Final = 0.05
"""Every order waits for a flush. SSDs take a twentieth of this, and the alert fires at 0.25 s."""

MEMORY_BYTES_MIN: Final = 900 * MB
"""The minimum total memory. A 1 GB machine can run a bar and the operating system."""
FREE_MEMORY_BYTES_MIN: Final = 300 * MB
"""A new bar and its database use 160 MB, and more with guests."""

CLOCK_S_MAX: Final = 5.0
"""The tolerated clock skew, which allows for whole-second timestamps and network delay."""
CLOCK_S_WRONG: Final = 30.0
"""The clock skew at which one-time codes start to fail."""

CERTIFICATE_S_LOW: Final = 7 * DAY_S
"""The same threshold as the CertificateExpiring alert."""

OUT_OF_SPACE: Final = frozenset({errno.ENOSPC, errno.EDQUOT})

NETWORK_TIME: Final = "Enable network time (NTP) in the system settings"


def judge_volume(volume: Volume) -> Iterator[Finding]:
    folder, room = _folder(volume), _room(volume)
    # A full disk causes other faults, so it comes first.
    yield from (room, folder) if room.level is Level.PROBLEM else (folder, room)
    yield from _file_system(volume.file_system)
    if volume.flush_s is not None:
        yield _flush(volume.flush_s)


def _folder(volume: Volume) -> Finding:
    about = "folder"
    if volume.write_error is None or volume.write_errno in OUT_OF_SPACE:
        if not volume.is_there:
            return ok(about, f"no data in {volume.folder} yet; it is created on first start")
        return ok(about, f"{volume.folder} belongs to {volume.owner}")
    if volume.write_errno not in (None, errno.EACCES, errno.EPERM):
        remedy = "Check the disk and the system log (`dmesg`) for errors"
        if volume.write_errno == errno.EROFS:
            remedy += ", then mount the disk read-write"
        return problem(about, f"cannot write to {volume.folder}: {volume.write_error}", remedy)
    return problem(
        about,
        f"cannot write to {volume.folder}, which belongs to {volume.owner}: {volume.write_error}",
        f"Run BiteByte as {volume.owner}, or make your account the owner of the folder"
        if volume.is_there
        else "Choose another folder, or create this one with your account as its owner",
    )


def _room(volume: Volume) -> Finding:
    text = f"{_size(volume.free_bytes)} of {_size(volume.size_bytes)} are free"
    remedy = "Delete unrelated files from this disk, or move the folder to a larger one"
    few_files = volume.files_max > 0 and volume.free_files < FREE_FILES_LOW
    if few_files:
        text += f", and room for {volume.free_files:,} more files"
    if volume.write_errno == errno.EDQUOT:
        text = f"your account's disk quota for {volume.folder} is used up"
        return problem("room", text, "Delete unrelated files of yours, or raise the quota")
    if volume.write_errno == errno.ENOSPC:
        return problem("room", f"the disk of {volume.folder} is full: {text}", remedy)
    if volume.free_bytes < FREE_BYTES_MIN or (few_files and volume.free_files < FREE_FILES_MIN):
        return problem("room", f"{text}: the bar may stop at any moment", remedy)
    if volume.free_bytes < FREE_BYTES_LOW or few_files:
        return warning("room", text, remedy)
    return ok("room", text)


def _file_system(kind: str | None) -> Iterator[Finding]:
    about, elsewhere = "disk", "Choose a folder on a local disk"
    if kind in IN_MEMORY:
        yield problem(
            about, f"the folder is in memory ({kind}): all data is lost in a power cut", elsewhere
        )
    elif kind in IN_CONTAINER:
        text = (
            f"the folder is inside a container ({kind}), and is lost when the container is replaced"
        )
        yield warning(about, text, "Mount a volume for the folder")
    elif kind in FOR_EXCHANGE:
        text = f"the disk's file system ({kind}) cannot host a database"
        yield problem(about, text, f"{elsewhere}, or format this one as ext4")
    elif kind in OVER_NETWORK:
        text = (
            f"the folder is on another machine ({kind}): ordering stops whenever that machine is "
            "unavailable"
        )
        yield warning(about, text, elsewhere)


def _flush(flush_s: float) -> Finding:
    text = f"a disk flush takes {1000 * flush_s:.1f} ms"
    if flush_s > FLUSH_S_SLOW:
        remedy = "Use an SSD: this latency is typical of SD cards, USB sticks and failing disks"
        return warning("disk speed", f"{text}, which delays every order", remedy)
    return ok("disk speed", text)


def judge_database(database: Database) -> Finding:
    about, found, brought = "database", database.found_version, database.brought_version
    if database.launch_error is not None:
        text, _, remedy = database.launch_error.partition(": ")
        return problem(about, text, remedy[:1].upper() + remedy[1:])
    if (access := database.access_problem) is not None:
        return problem(about, f"cannot start: {access.cause}", f"Run `{access.command}`")
    if found is not None and found != brought:
        return problem(
            about,
            f"created by PostgreSQL {found}, but this version bundles {brought}",
            "Use the version of BiteByte that created it",
        )
    if database.given_to is not None:
        text = f"PostgreSQL cannot run as root, so the data will belong to {database.given_to}"
        return warning(about, text, "Always run BiteByte as the same non-root user")
    return ok(about, f"PostgreSQL {brought} runs on this machine")


def judge_memory(whole: int, free: int, *, is_running: bool) -> Finding:
    """`whole` and `free` are in bytes."""
    about = "memory"
    remedy = "Close other programs, or use a machine with more memory"
    if whole < MEMORY_BYTES_MIN:
        return warning(about, f"the machine has only {_size(whole)}", remedy)
    if free < FREE_MEMORY_BYTES_MIN and not is_running:
        return warning(about, f"only {_size(free)} free, which is not enough for a bar", remedy)
    return ok(about, f"{_size(free)} of {_size(whole)} are free")


def judge_clock(*, is_kept: bool) -> Finding:
    if is_kept:
        return ok("clock", "synchronized")
    return warning(
        "clock", "not synchronized, so the machines' clocks will drift apart", NETWORK_TIME
    )


def _log_time(own: ClusterReport) -> Iterator[Finding]:
    if (time := own.future_log_time) is not None:
        yield problem(
            "clock",
            f"the bar's time is {time[:10]} {time[11:16]} UTC, which is ahead of this machine's "
            "clock: new orders get that date and do not expire",
            "If this machine's clock is wrong, correct it. Otherwise run `bitebyte clock reset`",
        )


def judge_timezone(timezone: str) -> Finding:
    text = f"a new bar uses this machine's time zone, {timezone}"
    if timezone == "UTC" or timezone.startswith("Etc/"):
        remedy = "If the bar is elsewhere, set the system's time zone before its first start"
        return warning("time zone", text, remedy)
    return ok("time zone", text)


def judge_running_bar(own: ClusterReport, installed_version: str) -> Iterator[Finding]:
    yield from _log_time(own)
    yield from _versions(own, installed_version)
    yield from _ordering(own)


def _versions(own: ClusterReport, installed: str) -> Iterator[Finding]:
    """Checks the running node's version and the health and versions of the other members."""
    report = next((one for one in own.members if own.is_from(one.id)), None)
    if report is not None and report.version not in (None, installed):
        text = f"the bar is running version {report.version}, but {installed} is installed"
        yield warning("version", text, "Restart the bar")
    else:
        yield ok("version", f"the bar is running, with version {installed}")
    for member in own.members:
        if member is report:
            continue
        if member.is_too_old:
            text = f"{member.name} has version {member.version}"
            yield problem("members", text, too_old_advice([member.name]))
        elif not member.is_healthy:
            text = f"the other members cannot reach {member.name}"
            yield warning("members", text, "Check that it is running and connected to the network")
        elif member.version not in (None, installed):
            text = f"{member.name} has version {member.version}, but this machine has {installed}"
            yield warning("members", text, "Upgrade all members to the same version")


def _ordering(own: ClusterReport) -> Iterator[Finding]:
    ordering = own.ordering
    if ordering.outage is None:
        yield ok("orders", ordering.verdict())
    else:
        yield problem("orders", ordering.verdict(), ordering.next_step())
    for member in own.members:
        if member.halted_at is not None and ordering.outage != "halted":
            text = f"{member.name} has halted at log entry {member.halted_at}"
            yield problem("members", text, "Restart it, and replace it if it halts again")
        if member.is_diverged:
            text = f"{member.name} has diverged from the other members"
            yield problem("members", text, diverged_advice([member.name]))
    if own.node is not None and own.node.is_database_refusing:
        yield problem(
            "database",
            "PostgreSQL refuses new connections, so backups fail and this node is not ready",
            "The bundled PostgreSQL restarts automatically; restart any other. For the cause, see "
            "`database.refuses_connections` in the node's log",
        )


def judge_port(flag: str, address: str, error_number: int | None) -> Finding:
    """`flag` changes the address. `error_number` is the errno of an attempt to listen on it."""
    about = f"port {address.rpartition(':')[2]}"
    other = f"choose another one with {flag}"
    if error_number is None:
        return ok(about, f"{address} is free")
    if error_number == errno.EADDRINUSE:
        return problem(
            about, f"{address} is taken", f"Stop the program that is using it, or {other}"
        )
    if error_number == errno.EACCES:
        return problem(
            about,
            "only root can listen on this port",
            f"Ports from 1024 up need no privileges: {other}",
        )
    if error_number == errno.EADDRNOTAVAIL:
        return problem(about, f"this machine has no address {address}", other.capitalize())
    reason = errno.errorcode.get(error_number, str(error_number))
    return problem(about, f"cannot listen on {address} ({reason})", other.capitalize())


def judge_certificate(about: str, left_s: float) -> Finding:
    days = int(left_s / DAY_S)
    remedy = "Replace the certificate and key, and check why renewal failed"
    if left_s <= 0:
        return problem(about, "expired, so connections are refused", remedy)
    if left_s < CERTIFICATE_S_LOW:
        return warning(about, f"expires in {days} days", remedy)
    return ok(about, f"valid for {days} days")


def judge_other_clock(url: str, ahead_s: float) -> Finding:
    seconds = f"{abs(ahead_s):.0f} s {'ahead' if ahead_s > 0 else 'behind'}"
    if abs(ahead_s) > CLOCK_S_WRONG:
        text = f"its clock is {seconds}: one-time codes will fail on one of the two machines"
        return problem(url, text, f"{NETWORK_TIME} of both machines")
    if abs(ahead_s) > CLOCK_S_MAX:
        return warning(url, f"its clock is {seconds}", f"{NETWORK_TIME} of both machines")
    return ok(url, "reachable, and the clocks agree")


def judge_phones(urls: tuple[str, ...], wsl_networking: str | None) -> Finding:
    if not urls:
        return ok("phones", "the site is only reachable from this machine")
    if wsl_networking not in (None, "mirrored", "bridged"):
        return warning(
            "phones",
            f"cannot reach the bar, because WSL 2 uses {wsl_networking} networking",
            "Add networkingMode=mirrored under [wsl2] in %UserProfile%\\.wslconfig, restart WSL, "
            "and allow the site's port in the Hyper-V firewall (docs/installing/at-home.md)",
        )
    firewall = "this machine's firewall" if wsl_networking is None else "the Hyper-V firewall"
    return ok(
        "phones",
        f"while the bar is running, open {urls[0]} on a phone on the same network",
        f"If the page does not load, check {firewall} and the router's guest network isolation",
    )


def _size(count: int) -> str:
    return f"{count / 1e9:.1f} GB" if count >= 1000 * MB else f"{count // MB} MB"
