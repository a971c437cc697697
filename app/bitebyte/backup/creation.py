"""Creates a full backup of the state at one log index, without stopping the member."""

import asyncio
import hashlib
from typing import Final

from bitebyte.backup.errors import BackupBehind, BackupNameTaken
from bitebyte.backup.formats import (
    PART_BYTES_MAX,
    REQUEST_PREFIX,
    BackupName,
    Manifest,
    Origin,
    Part,
    encode,
    join_pieces,
    origin_path,
)
from bitebyte.backup.store import BackupStore
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.stored_configuration import encode_conf_state

_PIECE_BYTES_MAX: Final = 256 * 1024 + 4


async def create_backup(
    source: BackupSource,
    store: BackupStore,
    *,
    now_ms: int,
    program_version: str,
    request_key: str = "",
    index_min: int = 0,
) -> BackupName:
    """Copies the state to the store, tagged with `request_key`, and returns the backup's name.

    The backup is not verified yet. Raises BackupBehind if the state is older than `index_min`,
    StoreUnavailable or RepositoryError, which may leave some parts behind but no manifest.
    """
    try:
        return await _create(source, store, now_ms, program_version, request_key, index_min)
    except BackupNameTaken:
        await asyncio.sleep(1)  # backup names have a resolution of one second
    return await _create(source, store, now_ms + 1000, program_version, request_key, index_min)


async def record_origin(source: BackupSource, store: BackupStore, cluster_id: int) -> None:
    """Records the cluster that this one was restored or recovered from. Only the cluster's first
    member has that information. Raises StoreUnavailable or RepositoryError."""
    parent = await source.parent_of(cluster_id)
    if parent is not None:
        origin = Origin(
            parent_id=parent.cluster_id,
            index=parent.index,
            at_ms=parent.at_ms,
            request=parent.request,
        )
        await store.write(origin_path(cluster_id), encode(origin))


async def _create(
    source: BackupSource,
    store: BackupStore,
    now_ms: int,
    program_version: str,
    request_key: str,
    index_min: int,
) -> BackupName:
    identity = await source.identity()
    await record_origin(source, store, identity.cluster_id)
    reader = await source.open_snapshot()
    try:
        meta = reader.meta
        if meta.index < index_min:
            raise BackupBehind(
                f"PostgreSQL holds the state up to entry {meta.index}, but this member has stored "
                f"entry {index_min}. Restart the node, or back up another member"
            )
        name = BackupName(now_ms // 1000, meta.index, identity.cluster_id)
        parts = _Parts(store, name)
        async for piece in reader.chunks():
            await parts.add(piece)
        await parts.finish()
        digest = await reader.digest()
        digests = await digest.digests()
        manifest = Manifest(
            cluster_id=identity.cluster_id,
            member_id=identity.member_id,
            member_name=identity.name,
            program_version=program_version,
            schema_version=digest.schema_version,
            made_at_ms=now_ms,
            snapshot_format_version=meta.format_version,
            index=meta.index,
            term=meta.term,
            conf_state=encode_conf_state(meta.conf_state),
            state_hash=meta.state_hash.hex(),
            log_time_ms=meta.log_time_ms,
            sha256=parts.sha256.hexdigest(),
            parts=tuple(parts.written),
            rows=reader.rows,
            digests={kind: value.hex() for kind, value in digests.items()},
        )
    finally:
        await reader.close()
    if request_key:
        await store.write(f"{name.path}/{REQUEST_PREFIX}{request_key}", b"")
    await store.write(name.manifest_path, encode(manifest))
    return name


class _Parts:
    """Groups snapshot pieces into parts, uploading one part while the next is filled."""

    def __init__(self, store: BackupStore, name: BackupName) -> None:
        self._store = store
        self._name = name
        self._pieces: list[bytes] = []
        self._bytes = 0
        self._writing: asyncio.Task[Part] | None = None
        self.sha256 = hashlib.sha256()
        self.written: list[Part] = []

    async def add(self, piece: bytes) -> None:
        self.sha256.update(piece)
        self._pieces.append(piece)
        self._bytes += len(piece)
        if self._bytes > PART_BYTES_MAX - _PIECE_BYTES_MAX:
            await self._hand_on()

    async def finish(self) -> None:
        if self._pieces:
            await self._hand_on()
        await self._wait()

    async def _hand_on(self) -> None:
        await self._wait()
        content = join_pieces(self._pieces)
        path, is_first = self._name.part_path(len(self.written)), not self.written
        writing = self._store.write(path, content, is_first=is_first)
        self._writing = asyncio.create_task(writing)
        self._pieces, self._bytes = [], 0

    async def _wait(self) -> None:
        if self._writing is not None:
            self.written.append(await self._writing)
            self._writing = None
