"""The measurements of a disk, a database and a backup store, for the checks to judge."""

from dataclasses import dataclass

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
