"""Why a backup cannot be made or used. Each text is for the person who asked.

BackupError
├── StoreUnavailable   the folder or the storage does not answer, or refuses
│   └── StoreReplaced  it now holds another store, with another key
├── WrongPassword      it opens the store's key not
├── BackupNotFound     there is none, or none as old as was asked for
├── BackupDamaged      what lies there is not what was written
│   └── LogGap         the full backup may be intact, but later changes are lost
├── AmbiguousLineage   the store holds several histories, and a person must choose
└── BackupTooNew       a newer program wrote it
"""

from collections.abc import Mapping


class BackupError(Exception):
    """Anything that stands between a person and a backup."""

    details: Mapping[str, object] = {}
    """Further fields for `--json`."""


class StoreUnavailable(BackupError):
    """Nothing is known of what lies there. Trying again may help."""


class StoreReplaced(StoreUnavailable):
    """The location holds another store than the one that was opened, such as a second disk."""


class WrongPassword(BackupError):
    """The password is not the one that the store was begun with."""


class BackupNotFound(BackupError):
    """There is no such backup, or the log does not reach as far as was asked for."""


class BackupDamaged(BackupError):
    """An object is missing, cut, changed or of somebody else."""


class LogGap(BackupDamaged):
    """The archived log is missing or damaged from some point on. What precedes it is intact."""


class AmbiguousLineage(BackupError):
    """Whichever lineage is restored, changes that only another one holds are left out."""


class BackupTooNew(BackupError):
    """This program does not understand all of it, so it uses none of it."""


class BackupNameTaken(BackupError):
    """Another backup of the same state began in the same second, so it has the same name."""
