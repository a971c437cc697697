"""Where backups lie: a folder, or storage that speaks S3. Objects go in and out whole."""

import asyncio
import contextlib
import hashlib
from collections import defaultdict
from collections.abc import AsyncGenerator, Generator, Sequence
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Final, Self, TypeVar

import obstore
from obstore.exceptions import BaseError
from obstore.store import LocalStore, from_url

from bitebyte.backup.cipher import Cipher
from bitebyte.backup.errors import (
    BackupDamaged,
    BackupError,
    BackupNameTaken,
    BackupNotFound,
    StoreReplaced,
    StoreUnavailable,
)
from bitebyte.backup.folder import make_folder
from bitebyte.backup.formats import (
    HEADER_PATH,
    REQUEST_PREFIX,
    BackupName,
    FoundBackup,
    Part,
    SegmentName,
    StoreHeader,
    decode,
    encode,
    lineage_id,
    parse_lineage_id,
)
from bitebyte.backup.key_process import draw_locked_key, unlock
from bitebyte.backup.objects import Objects
from bitebyte.backup.store_threads import wait_for_them_at_exit

if TYPE_CHECKING:
    from obstore.store import ObjectStore

SCHEMES: Final = ("file", "s3", "gs", "az")
"""What a place may begin with, if it is no folder: file://, s3://bucket/folder and so on."""

PASSWORD_LENGTH_MIN: Final = 12
"""Whoever gets hold of the backups may try as many as they like."""

SEGMENT_ENTRIES_MAX: Final = 10_000
"""Of the log in one object, so that the one which holds an entry is found without listing all."""

_READS_AHEAD: Final = 4
"""Objects on their way while one is worked on: storage far away answers late, but many at once."""
_REQUEST_TIMEOUT: Final = timedelta(minutes=2)
"""For one object on a slow line: 16 MiB at a megabit a second."""
_RETRY_TIMEOUT: Final = timedelta(seconds=30)

T = TypeVar("T")


class BackupStore:
    """Make it with `open`. Every method raises StoreUnavailable if the place does not answer."""

    def __init__(
        self, objects: "ObjectStore", place: str, cipher: Cipher, locked_key: str | None = None
    ) -> None:
        self._objects = _objects(objects, place)
        self._cipher = cipher
        self._locked_key = locked_key
        self.place = place
        """As it was given."""

    @classmethod
    async def open(cls, place: str, password: str, *, may_begin: bool = False) -> Self:
        """The store at `place`; with `may_begin` a new one, if there is none. Takes a second.

        Raises BackupNotFound if there is none, WrongPassword, StoreUnavailable, BackupTooNew.
        """
        with _reaching(place):
            objects = _objects_at(place, may_begin=may_begin)
            header = await objects.get(HEADER_PATH)
            if header is None:
                if not may_begin:
                    raise BackupNotFound(
                        f"{place} holds no backups. Check the location and that the disk is "
                        "connected, or run `bitebyte backup create` to make the first one"
                    )
                header = await _begin(objects, place, password)
        locked_key = decode(header, StoreHeader, HEADER_PATH).key
        return cls(objects.client, place, await unlock(locked_key, password), locked_key)

    @classmethod
    async def open_with_file(
        cls, place: str, password_file: Path, *, may_begin: bool = False
    ) -> Self:
        """As `open`, with the password in a file. Raises OSError, too, if that cannot be read."""
        password = await asyncio.to_thread(password_file.read_text, encoding="utf-8")
        return await cls.open(place, password.rstrip("\r\n"), may_begin=may_begin)

    async def check(self) -> None:
        """Raises StoreUnavailable unless the location still holds the store that was opened."""
        with _reaching(self.place):
            header = await self._objects.get(HEADER_PATH)
        if header is None:
            raise StoreUnavailable(
                f"{self.place} holds no backups any more. Is the disk connected?"
            )
        if self._locked_key and self._locked_key != decode(header, StoreHeader, HEADER_PATH).key:
            raise StoreReplaced(f"{self.place} now holds other backups, with another key")

    async def write(self, path: str, content: bytes, *, is_first: bool = False) -> Part:
        """Puts an object there, in place of an earlier one, and says what lies there now. With
        `is_first` there must be none: BackupNameTaken, if somebody else was faster."""
        sealed = await asyncio.to_thread(self._cipher.seal, content)
        # Else the folder would be created again on the disk that backups must outlive, or a
        # swapped disk would get objects that its key does not open.
        await self.check()
        with _reaching(self.place):
            if not is_first:
                await self._objects.put(path, sealed)
            elif not await self._objects.create(path, sealed):
                raise BackupNameTaken(f"another member is writing {path} already")
        return Part(len(sealed), hashlib.sha256(sealed).hexdigest())

    async def read(self, path: str, part: Part | None = None) -> bytes:
        """The content of an object, which is `part`, if that is known. Raises BackupDamaged, also
        if it is missing."""
        return await asyncio.to_thread(self.unseal, await self.read_sealed(path, part), path)

    async def read_optional(self, path: str, type_: type[T]) -> T | None:
        """A small record that no restore depends on; None if it is missing or damaged."""
        try:
            return decode(await self.read(path), type_, path)
        except BackupDamaged:
            return None

    async def read_sealed(self, path: str, part: Part | None = None) -> bytes:
        """The object as it lies there, for `unseal`. Raises BackupDamaged."""
        with _reaching(self.place):
            sealed = await self._objects.get(path)
        if sealed is None:
            raise BackupDamaged(f"{path} is missing")
        if part is not None and hashlib.sha256(sealed).hexdigest() != part.sha256:
            raise BackupDamaged(
                f"{path} is damaged: its contents have changed since it was written"
            )
        return sealed

    def unseal(self, sealed: bytes, path: str) -> bytes:
        """The content of what `read_sealed` gave. Raises BackupDamaged."""
        return self._cipher.open(sealed, path)

    async def read_each(
        self, objects: Sequence[tuple[str, Part | None]]
    ) -> AsyncGenerator[tuple[str, bytes]]:
        """Each path with its object, sealed, in order; some are on their way at the same time."""
        waiting: list[asyncio.Task[bytes]] = []
        try:
            for position, (path, _) in enumerate(objects):
                begun = position + len(waiting)
                for ahead, part in objects[begun : position + _READS_AHEAD]:
                    waiting.append(asyncio.create_task(self.read_sealed(ahead, part)))
                yield path, await waiting.pop(0)
        finally:
            for task in waiting:
                task.cancel()
            await asyncio.gather(*waiting, return_exceptions=True)

    async def cluster_ids(self) -> tuple[int, ...]:
        """Of all clusters that have written here."""
        with _reaching(self.place):
            listing = await obstore.list_with_delimiter_async(self._objects.client)
        found = (parse_lineage_id(folder) for folder in listing["common_prefixes"])
        return tuple(one for one in found if one is not None)

    async def backups(self) -> tuple[FoundBackup, ...]:
        """All of them, oldest first."""
        sizes: dict[BackupName, dict[str, int]] = defaultdict(dict)
        with _reaching(self.place):
            for cluster_id in await self.cluster_ids():
                backups = f"{lineage_id(cluster_id)}/backups"
                async for batch in obstore.list(self._objects.client, backups):
                    for found in batch:
                        folder, _, file = found["path"].rpartition("/")
                        name = BackupName.parse(folder)
                        if name is not None:
                            sizes[name][file] = found["size"]
        return tuple(
            FoundBackup(
                name,
                sum(files.values()),
                "manifest" in files,
                "verified" in files,
                _request_key(files),
                "failed" in files,
            )
            for name, files in sorted(sizes.items(), key=lambda item: item[0])
        )

    async def segments(self, cluster_id: int, after_index: int = 0) -> tuple[SegmentName, ...]:
        """Those that hold entries after `after_index`, in order."""
        first = max(0, after_index + 1 - SEGMENT_ENTRIES_MAX)
        offset = SegmentName(cluster_id, first, 0).path
        names: list[SegmentName] = []
        with _reaching(self.place):
            folder = offset.rpartition("/")[0]
            async for batch in obstore.list(self._objects.client, folder, offset=offset):
                found = (SegmentName.parse(one["path"]) for one in batch)
                names += (one for one in found if one is not None and one.last_index > after_index)
        return tuple(sorted(names))

    async def delete(self, paths: Sequence[str]) -> None:
        """Removes them for good; what is gone already is fine."""
        with _reaching(self.place):
            for path in paths:
                await self._objects.delete(path)

    async def delete_backup(self, name: BackupName) -> None:
        """Removes a backup. What is left of it if that is interrupted is no backup any more."""
        await self.delete([name.verified_path, name.failed_path, name.manifest_path])
        await self.delete_folder(name.path)

    async def delete_folder(self, path: str) -> None:
        """Removes every object below `path`."""
        with _reaching(self.place):
            async for batch in obstore.list(self._objects.client, path):
                await self.delete([found["path"] for found in batch])


async def is_begun(place: str) -> bool:
    """Whether there are backups already, and so a password. Raises StoreUnavailable."""
    with _reaching(place):
        return await _objects_at(place, may_begin=True).get(HEADER_PATH) is not None


def is_folder(place: str) -> bool:
    """Whether backups would lie in the file system of this machine."""
    return "://" not in place or place.startswith("file://")


def _request_key(files: dict[str, int]) -> str:
    marks = (name for name in files if name.startswith(REQUEST_PREFIX))
    return next(marks, "").removeprefix(REQUEST_PREFIX)


def _folder_of(place: str) -> Path:
    return Path(place.removeprefix("file://")).expanduser().absolute()


def _objects(client: "ObjectStore", place: str) -> Objects:
    return Objects(client, _folder_of(place) if is_folder(place) else None)


def _objects_at(place: str, *, may_begin: bool) -> Objects:
    return _objects(_client_at(place, may_begin=may_begin), place)


def _client_at(place: str, *, may_begin: bool) -> "ObjectStore":
    wait_for_them_at_exit()
    if is_folder(place):
        folder = _folder_of(place)
        if not folder.is_dir() and not may_begin:
            raise BackupNotFound(f"there is no folder {folder}. Is the disk connected?")
        make_folder(folder)
        return LocalStore(folder)
    if place.partition("://")[0] not in SCHEMES:
        raise BackupError(
            f"{place!r} is not a valid backup location: give a folder, or a URL that begins with "
            f"{', '.join(f'{scheme}://' for scheme in SCHEMES[1:])}"
        )
    return from_url(
        place,
        client_options={
            "timeout": _REQUEST_TIMEOUT,
            "connect_timeout": timedelta(seconds=10),
            # Where the owner names such an address, in the own house: objects are sealed, requests
            # signed, and neither shows a secret.
            "allow_http": True,
        },
        retry_config={"max_retries": 4, "retry_timeout": _RETRY_TIMEOUT},
    )


async def _begin(objects: Objects, place: str, password: str) -> bytes:
    """The header of a new store, or of the one that somebody else began at the same time."""
    if len(password) < PASSWORD_LENGTH_MIN:
        raise BackupError(
            f"the backup password needs at least {PASSWORD_LENGTH_MIN} characters to resist "
            "offline guessing"
        )
    listing = await obstore.list_with_delimiter_async(objects.client)
    is_used = any(parse_lineage_id(folder) is not None for folder in listing["common_prefixes"])
    if not is_used:
        key = await draw_locked_key(password)
        await objects.create(HEADER_PATH, encode(StoreHeader(key=key)))
    header = await objects.get(HEADER_PATH)
    if header is not None:
        return header
    if is_used:  # a new key would open none of them, while they are still listed as verified
        raise BackupDamaged(
            f"{place} holds backups, but not their key file {HEADER_PATH}. Put a copy of that "
            "file back, or choose another location"
        )
    raise StoreUnavailable(f"another machine is setting up {place}. Try again in five minutes")


@contextlib.contextmanager
def _reaching(place: str) -> Generator[None]:
    try:
        yield
    except (BaseError, OSError) as error:
        # The first line is for people; the others repeat it as the client's own types, and what the
        # server sends is no text.
        reason = str(error).partition("\n")[0].partition(": <?xml")[0]
        raise StoreUnavailable(f"{place} cannot be used: {reason}") from None
