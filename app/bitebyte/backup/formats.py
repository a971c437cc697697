"""What lies in a store.

    bitebyte-backup.json                       a StoreHeader, the only thing in clear
    CLUSTER/backups/TIME-INDEX/00001 …         the pieces of a snapshot, each after its length
                              /manifest        a Manifest; without it there is no backup
                              /verified        a Verification
                              /failed          a Failure: its last verification found damage
                              /request-KEY     empty: who asked for it calls it KEY
    CLUSTER/log/FIRST-LAST                     a LogSegment
    CLUSTER/head                               a Head: how far the log was archived
    CLUSTER/origin                             an Origin, if it was restored or recovered

CLUSTER is the cluster's id in 16 hex digits, TIME that of the backup in UTC, the rest places in the
log. Everything but the header is compressed and sealed (`cipher`). A new version of the format gets
a new number, and is written when the newest program that reads it has been released.
`failed`, `head` and `origin` are optional: older programs neither write nor read them.
"""

import re
import struct
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Final, Self, TypeVar

import msgspec

from bitebyte.backup.errors import BackupDamaged, BackupTooNew
from bitebyte.raft.types import Entry

FORMAT: Final = "bitebyte-backup"
FORMAT_VERSION: Final = 1
HEADER_PATH: Final = "bitebyte-backup.json"
REQUEST_PREFIX: Final = "request-"

PART_BYTES_MAX: Final = 16 * 1024 * 1024
"""Of a snapshot in one object, before it is packed: three copies of it fit into a small machine."""

_LENGTH: Final = struct.Struct(">I")
_STAMP: Final = "%Y%m%dT%H%M%SZ"
_BACKUP_ID: Final = re.compile(r"(\d{8}T\d{6}Z)-(\d{1,19})", re.ASCII)
_BACKUP_PATH: Final = re.compile(rf"([0-9a-f]{{16}})/backups/{_BACKUP_ID.pattern}", re.ASCII)
_SEGMENT_PATH: Final = re.compile(r"([0-9a-f]{16})/log/(\d{16})-(\d{16})", re.ASCII)

T = TypeVar("T")


class StoreHeader(msgspec.Struct, frozen=True, kw_only=True):
    """What a store is, and its key, which the password opens."""

    format: str = FORMAT
    format_version: int = FORMAT_VERSION
    key: str


class Part(msgspec.Struct, frozen=True):
    """One object of a snapshot, as it lies there."""

    bytes: int
    sha256: str


class Manifest(msgspec.Struct, frozen=True, kw_only=True):
    """All that there is to know of a backup but its rows."""

    format_version: int = FORMAT_VERSION
    cluster_id: int
    member_id: int
    member_name: str
    program_version: str
    schema_version: int
    made_at_ms: int
    snapshot_format_version: int
    index: int
    """The place in the log that it shows."""
    term: int
    conf_state: str
    """The members then, as `repository.stored_configuration` writes them."""
    state_hash: str
    log_time_ms: int
    """Of the newest command that it reflects."""
    sha256: str
    """Over the pieces."""
    parts: tuple[Part, ...]
    rows: dict[str, int]
    """Table → how many; those without any are left out."""
    digests: dict[str, str]
    """Kind of row → a hash over all of them, which does not depend on their order."""


class Verification(msgspec.Struct, frozen=True, kw_only=True):
    """That a backup was restored, and was what it says."""

    format_version: int = FORMAT_VERSION
    at_ms: int
    program_version: str
    log_index: int
    """How far the log that follows it was read and found whole."""


class Failure(msgspec.Struct, frozen=True, kw_only=True):
    """That a verification found a backup, or the log after it, damaged."""

    format_version: int = FORMAT_VERSION
    at_ms: int
    reason: str


class Head(msgspec.Struct, frozen=True, kw_only=True):
    """The log was archived at least this far. It reveals the loss of the newest segments."""

    format_version: int = FORMAT_VERSION
    index: int
    at_ms: int


class Origin(msgspec.Struct, frozen=True, kw_only=True):
    """Where a cluster branched off another one's history, like a PostgreSQL timeline history."""

    format_version: int = FORMAT_VERSION
    parent_id: int
    index: int
    """The last entry that it shares with its parent."""
    at_ms: int


class LogSegment(msgspec.Struct, frozen=True, array_like=True):
    """Entries of the log without a gap. Two segments may overlap, and then say the same."""

    format_version: int
    cluster_id: int
    entries: tuple[Entry, ...]


class BackupName(msgspec.Struct, frozen=True, order=True):
    """Which backup: sorted by time."""

    made_at_s: int
    index: int
    cluster_id: int

    @classmethod
    def parse(cls, path: str) -> Self | None:
        """That of the folder `path`; None if it is no backup's."""
        match = _BACKUP_PATH.fullmatch(path)
        if match is None:
            return None
        try:
            made_at = datetime.strptime(match[2], _STAMP).replace(tzinfo=UTC)
        except ValueError:
            return None
        return cls(int(made_at.timestamp()), int(match[3]), int(match[1], 16))

    @property
    def id(self) -> str:
        """What people call it."""
        return f"{datetime.fromtimestamp(self.made_at_s, UTC):{_STAMP}}-{self.index}"

    @property
    def path(self) -> str:
        """Its folder."""
        return f"{self.cluster_id:016x}/backups/{self.id}"

    def part_path(self, number: int) -> str:
        """The object that holds part `number`, counted from 0."""
        return f"{self.path}/{number + 1:05}"

    @property
    def manifest_path(self) -> str:
        """Where its manifest lies."""
        return f"{self.path}/manifest"

    @property
    def verified_path(self) -> str:
        """What lies there once it was restored."""
        return f"{self.path}/verified"

    @property
    def failed_path(self) -> str:
        """What lies there while its last verification has failed."""
        return f"{self.path}/failed"


class FoundBackup(msgspec.Struct, frozen=True):
    """What a listing says of a backup."""

    name: BackupName
    bytes: int
    is_whole: bool
    """Its manifest is there; else it was interrupted, or is being written."""
    is_verified: bool
    request_key: str = ""
    """Empty if nobody asked for it."""
    has_failed: bool = False
    """Its last verification found damage: in the log after it, if it still `is_verified`."""


class SegmentName(msgspec.Struct, frozen=True, order=True):
    """Which part of a cluster's log."""

    cluster_id: int
    first_index: int
    last_index: int

    @classmethod
    def parse(cls, path: str) -> Self | None:
        """That of the object `path`; None if it is no segment."""
        match = _SEGMENT_PATH.fullmatch(path)
        return None if match is None else cls(int(match[1], 16), int(match[2]), int(match[3]))

    @property
    def path(self) -> str:
        """Where it lies. The names sort as the log does."""
        return f"{self.cluster_id:016x}/log/{self.first_index:016}-{self.last_index:016}"


def lineage_id(cluster_id: int) -> str:
    """What people call a cluster's history in a store, and the name of its folder."""
    return f"{cluster_id:016x}"


def parse_lineage_id(text: str) -> int | None:
    """The inverse; None if it is none."""
    return int(text, 16) if re.fullmatch(r"[0-9a-f]{16}", text) else None


def head_path(cluster_id: int) -> str:
    """Where its Head lies."""
    return f"{lineage_id(cluster_id)}/head"


def origin_path(cluster_id: int) -> str:
    """Where its Origin lies."""
    return f"{lineage_id(cluster_id)}/origin"


def encode(value: StoreHeader | Manifest | Verification | Failure | Head | Origin) -> bytes:
    """As JSON, so that people can read it."""
    return msgspec.json.format(msgspec.json.encode(value), indent=2)


def decode(content: bytes, type_: type[T], path: str) -> T:
    """The inverse. Raises BackupTooNew or BackupDamaged, which name `path`."""
    try:
        version = msgspec.json.decode(content, type=_Versioned).format_version
        if version > FORMAT_VERSION:
            raise BackupTooNew(_too_new(path, version))
        return msgspec.json.decode(content, type=type_)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
        raise BackupDamaged(f"{path} cannot be read: {error}") from None


def encode_segment(cluster_id: int, entries: tuple[Entry, ...]) -> bytes:
    """The content of a segment."""
    return msgspec.msgpack.encode(LogSegment(FORMAT_VERSION, cluster_id, entries))


def decode_segment(content: bytes, name: SegmentName) -> tuple[Entry, ...]:
    """Its entries. Raises BackupTooNew, or BackupDamaged if it is not that segment."""
    try:
        version = msgspec.msgpack.decode(content, type=list[msgspec.Raw])[0]
        found = msgspec.msgpack.decode(version, type=int)
        if found > FORMAT_VERSION:
            raise BackupTooNew(_too_new(name.path, found))
        segment = msgspec.msgpack.decode(content, type=LogSegment)
    except (msgspec.DecodeError, IndexError, RecursionError) as error:
        raise BackupDamaged(f"{name.path} cannot be read: {error}") from None
    indexes = [entry.index for entry in segment.entries]
    expected = list(range(name.first_index, name.last_index + 1)[: len(indexes) + 1])
    if segment.cluster_id != name.cluster_id or indexes != expected or not indexes:
        raise BackupDamaged(f"{name.path} contains a log range that does not match its name")
    return segment.entries


def join_pieces(pieces: list[bytes]) -> bytes:
    """The content of a part."""
    return b"".join(_LENGTH.pack(len(piece)) + piece for piece in pieces)


def split_pieces(content: bytes, path: str) -> Iterator[bytes]:
    """The inverse. Raises BackupDamaged."""
    position = 0
    while position < len(content):
        try:
            (length,) = _LENGTH.unpack_from(content, position)
        except struct.error:
            length = len(content)
        position += _LENGTH.size
        if position + length > len(content):
            raise BackupDamaged(f"{path} ends in the middle of a chunk")
        yield content[position : position + length]
        position += length


class _Versioned(msgspec.Struct):
    format_version: int


def _too_new(path: str, version: int) -> str:
    return (
        f"{path} has format {version}, and this program reads up to {FORMAT_VERSION}: use the"
        " version of BiteByte that wrote it, or a newer one"
    )
