"""The raw facts about a machine that `checks` evaluates."""

from dataclasses import dataclass

from bitebyte.doctor.cluster_report import ClusterReport
from bitebyte.doctor.findings import Finding
from bitebyte.repository.postgres.permissions import AccessProblem


@dataclass(frozen=True)
class Volume:
    """The volume that holds, or will hold, the database."""

    folder: str
    is_there: bool
    """Whether the folder exists."""
    size_bytes: int
    free_bytes: int
    files_max: int
    """The number of inodes, or 0 if the file system has no limit."""
    free_files: int
    file_system: str | None
    """The kernel's name for the file system type, or None if it is unknown."""
    flush_s: float | None
    """The median duration of a small write and fsync, or None if writing failed."""
    write_error: str | None
    owner: str
    """The user who owns the folder."""
    write_errno: int | None = None


@dataclass(frozen=True)
class Database:
    """The state of the embedded PostgreSQL."""

    launch_error: str | None
    """The reason why PostgreSQL cannot run on this machine, followed by the remedy."""
    given_to: str | None
    """The user to whom root must hand the data, because the kernel forbids user namespaces. None if
    the current user keeps it."""
    found_version: str | None
    """The PostgreSQL version of the existing data, or None if there is no data yet."""
    brought_version: str
    access_problem: AccessProblem | None = None


@dataclass(frozen=True)
class Port:
    """The result of trying to listen on an address."""

    flag: str
    """The option that changes the address."""
    address: str
    error_number: int | None
    """The errno of the failed attempt, or None if the port is free."""


@dataclass(frozen=True)
class Certificate:
    """One of the node's own certificates."""

    name: str
    left_s: float
    """The seconds until the certificate expires."""
    error: str | None
    """The reason why the certificate files are unusable."""


@dataclass(frozen=True)
class Peer:
    """The result of connecting to another member."""

    name: str
    address: str
    error: str | None


@dataclass(frozen=True)
class OtherNode:
    """The result of querying a node that was given with `--url`."""

    url: str
    error: str | None
    ahead_s: float = 0.0
    """How far that node's clock is ahead of this machine's."""
    report: ClusterReport | None = None


@dataclass(frozen=True)
class Backups:
    """The state of this bar's backups in the store."""

    place: str | None
    """The backup location, or None if backups are off."""
    how_to_enable: str = ""
    error: str | None = None
    """The reason why the store cannot be opened."""
    age_s: int | None = None
    """The age of the newest verified backup, or None if there is none."""
    is_late: bool = False
    is_log_behind: bool = False
    damaged: str | None = None
    """The id of the newest backup, if it or the log after it is damaged."""
    refusal: str | None = None
    """Why the running node does not write to the store, if that is another cluster's."""
    is_shared: bool = False
    """Whether this bar was restored, and an older one still writes to the same store."""
    how_to_leave_the_disk: str | None = None
    """Set if the location is on the data's own disk."""


@dataclass(frozen=True)
class Readings:
    """All readings from one run of the doctor."""

    volume: Volume | None
    """None if the node uses an external database."""
    database: Database | None
    memory_bytes: int | None
    free_memory_bytes: int | None
    is_clock_kept: bool | None
    """Whether the clock is synchronised, or None if that is unknown."""
    timezone: str | None
    """The time zone that a new bar would get, or None if a bar already exists."""
    own_version: str
    own: ClusterReport | None
    """The local node's report, or None if it is not running."""
    ports: tuple[Port, ...]
    phone_urls: tuple[str, ...]
    """The site's URLs for phones. Empty if the site is only reachable locally."""
    certificates: tuple[Certificate, ...]
    peers: tuple[Peer, ...]
    others: tuple[OtherNode, ...]
    backups: Backups | None = None
    """None if there is no bar yet."""
    wsl_networking: str | None = None
    """The networking mode of WSL 2, such as `nat` or `mirrored`. None on other systems."""
    public_url_findings: tuple[Finding, ...] = ()
    """Empty without a public URL, or if the node is not running."""
