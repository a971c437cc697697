"""Errors of the database.

RepositoryError
├── DatabaseUnavailable  no server answers, or not in time: another node may do better
├── UnsafeDatabase     fsync off, checksums off, unknown schema: the node refuses to start
├── SchemaTooNew       the schema was written by a newer program
├── DatabaseInUse      another process holds this database
├── ForeignDatabase    it belongs to another cluster or member
├── DamagedDatabase    its tables contradict each other: the node must not take part
│   └── RowsLost       a table lacks rows, and PostgreSQL reads it without an error
├── WriteFailed        a write failed: what is on disk is unknown, the process must end
│   └── RowsRefused    except for this one: the rows are at fault, and nothing was written
├── EmbeddedPostgresError  the embedded server did not start; the text says what to do
│   └── DataDirInUse   it runs already, for another process
├── SnapshotDamaged    what arrived is not the snapshot that was sent, or is of an unknown format
├── SnapshotBusy       as many snapshots are being read as may be at a time
├── ReportTooLarge     a report would take too long to sum up
├── RecoveryRefused    the database cannot be recovered, or it was not confirmed
└── InvalidCursor      a page cursor that was not made here
"""


class RepositoryError(Exception):
    """Anything that the database refuses or lacks."""


class DatabaseUnavailable(RepositoryError):
    """The server does not answer, refuses the connection or took too long. A read may be tried
    again, here or at another node."""


class UnsafeDatabase(RepositoryError):
    """The server's settings could lose confirmed orders; the text names the setting."""


class SchemaTooNew(RepositoryError):
    """The schema version is newer than this program knows."""


class DatabaseInUse(RepositoryError):
    """Another node process holds the lock of this database."""


class ForeignDatabase(RepositoryError):
    """The identity in the database is not the one that was expected."""


class DamagedDatabase(RepositoryError):
    """What is stored can't have been written by this program: a gap in the log, state that is
    ahead of the log. Let the member join anew; if it is the only one, `bitebyte backup restore`."""


class RowsLost(DamagedDatabase):
    """Pages of a table are gone, and whoever reads all of it is told nothing."""


class WriteFailed(RepositoryError):
    """A write failed, so nobody knows what is durable. The store refuses everything from then
    on; only a restart, which reads what is really there, makes it usable again."""


class RowsRefused(WriteFailed):
    """A flush failed because of what it held, as it would on every member. Nothing was written, and
    the store stays usable."""


class EmbeddedPostgresError(RepositoryError):
    """The embedded PostgreSQL could not be prepared or started."""


class DataDirInUse(EmbeddedPostgresError):
    """A running node has a server on that directory."""


class SnapshotDamaged(RepositoryError):
    """The pieces of a snapshot do not add up; nothing of it was used. Ask for it again."""


class SnapshotBusy(RepositoryError):
    """As many snapshots are being read as may be at a time. Ask again when one has ended."""


class ReportTooLarge(RepositoryError):
    """Summing up was given up, so that it is in nobody's way. Ask for less."""


class RecoveryRefused(RepositoryError):
    """Nothing was changed: this database has nothing to recover, or the confirmation is not the
    one that belongs to what it holds now."""


class InvalidCursor(RepositoryError):
    """The cursor was not made by this query."""
