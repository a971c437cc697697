"""Why a backup cannot be made or used. Each text is for the person who asked.

BackupError
├── StoreUnavailable   the folder or the storage does not answer, or refuses
├── WrongPassword      it opens the store's key not
├── BackupNotFound     there is none, or none as old as was asked for
├── BackupDamaged      what lies there is not what was written
└── BackupTooNew       a newer program wrote it
"""


class BackupError(Exception):
    """Anything that stands between a person and a backup."""


class StoreUnavailable(BackupError):
    """Nothing is known of what lies there. Trying again may help."""


class WrongPassword(BackupError):
    """The password is not the one that the store was begun with."""


class BackupNotFound(BackupError):
    """There is no such backup, or the log does not reach as far as was asked for."""


class BackupDamaged(BackupError):
    """An object is missing, cut, changed or of somebody else."""


class BackupTooNew(BackupError):
    """This program does not understand all of it, so it uses none of it."""


class BackupNameTaken(BackupError):
    """Another backup of the same state began in the same second, so it has the same name."""
