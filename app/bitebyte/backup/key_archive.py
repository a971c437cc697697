"""Keeps the keys that encrypt stored secrets in the backup store, so that a restore needs only the
store and its password.

Each key is an object of its own, so members never overwrite each other's. Keys are never deleted:
an old backup or log segment may need a key that has long been rotated out.
"""

from bitebyte.backup.formats import KEYS_FOLDER, ArchivedKey, encode
from bitebyte.backup.store import BackupStore
from bitebyte.service.kernel.encryption_keys import SealingKey, SealingKeys


async def archive_keys(store: BackupStore, keys: SealingKeys) -> None:
    """Writes each key that is missing or damaged in the store. Raises BackupError."""
    for key in keys.opening:
        path, record = f"{KEYS_FOLDER}/{key.id}", ArchivedKey(material=key.material)
        if await store.read_optional(path, ArchivedKey) != record:
            await store.write(path, encode(record))


async def read_archived_keys(store: BackupStore) -> SealingKeys:
    """Returns the store's intact keys, for decryption only. Raises BackupError."""
    paths = await store.paths_in(KEYS_FOLDER)
    records = [await store.read_optional(path, ArchivedKey) for path in paths]
    return SealingKeys(tuple(SealingKey(one.material) for one in records if one is not None))
