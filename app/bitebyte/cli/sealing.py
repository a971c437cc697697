"""`bitebyte sealing`: creates and rotates the keys that encrypt secrets in the database."""

from collections.abc import Callable
from pathlib import Path
from typing import Annotated

import typer

from bitebyte.cli.backup_options import PasswordFile, Store, open_store, run_backup_command
from bitebyte.cli.errors import fail
from bitebyte.home.atomic_files import replace_durably
from bitebyte.service.kernel.encryption_keys import (
    BadKeys,
    SealingKey,
    SealingKeys,
    format_keys,
    merge_keys,
    parse_keys,
)
lazy from bitebyte.backup.errors import BackupNotFound
lazy from bitebyte.backup.key_archive import read_archived_keys

File = Annotated[
    Path, typer.Argument(description="Key file that members use as --sealing-keys-file.")
]


def add_key(file: File) -> None:
    """Add a key, for decryption only at first. Creates the file if needed.

    Exit codes: 0 done, 1 the file is damaged or cannot be written.
    """
    key = SealingKey()
    _change(file, lambda keys: SealingKeys((*keys.opening, key), keys.sealing))
    typer.echo(f"Key {key.id} added. Copy the file to every member, then run use-key.")


def use_key(file: File) -> None:
    """Start encrypting with the newest key. Every member must already have it.

    Exit codes: 0 done; 1 the file is missing, damaged or not writable.
    """

    def use_last(keys: SealingKeys) -> SealingKeys:
        if not keys.opening:
            fail(f"{file} does not exist: create it with add-key")
        return SealingKeys(keys.opening, keys.opening[-1])

    key = _change(file, use_last).opening[-1]
    typer.echo(
        f"Key {key.id} is now the encryption key. Copy the file to every member, and keep a copy "
        "elsewhere."
    )


def recover_keys(file: File, store: Store = None, password_file: PasswordFile = None) -> None:
    """Add the keys from a backup store, for decryption. A new file also gets a new encryption key.

    Exit codes: 0 done; 1 the store has no keys, or the file is damaged or not writable; 2 usage
    error.
    """

    async def run() -> None:
        place, _ = await open_store(store, password_file)
        archived = await read_archived_keys(place)
        if not archived.opening:
            raise BackupNotFound(f"{place.place} holds no encryption keys")
        # The store does not say which keys were retired, so none of them may encrypt again.
        key = SealingKey()
        fresh = SealingKeys((key,), key)
        _change(file, lambda keys: merge_keys(archived, keys if keys.opening else fresh))
        ids = ", ".join(one.id for one in archived.opening)
        typer.echo(f"Recovered keys: {ids}. Copy the file to every member.")

    run_backup_command(run, as_json=False)


def _change(file: Path, change: Callable[[SealingKeys], SealingKeys]) -> SealingKeys:
    try:
        keys = change(parse_keys(file.read_bytes()) if file.exists() else SealingKeys())
        replace_durably(file, format_keys(keys), mode=0o600)
    except (OSError, BadKeys) as error:
        fail(f"{file} was not changed: {error}")
    return keys


SUBCOMMANDS = {"add-key": add_key, "use-key": use_key, "recover-keys": recover_keys}
