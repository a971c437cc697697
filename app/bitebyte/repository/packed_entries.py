"""Packs the data of consecutive entries into a run: a msgpack list in one LZ4 frame."""

import sys
from collections.abc import Callable, Sequence
from typing import Any, Final, TypeVar, cast

import msgspec

from bitebyte.repository.errors import DamagedDatabase

RUN_ENTRIES_MAX: Final = 128
"""Reading one entry unpacks its whole run: about 60 KB of orders, or 150 KB of their events."""

T = TypeVar("T")

# lz4 is twice as fast, but has no wheel for Python 3.15. Each reads the other's frames.
if sys.version_info >= (3, 15):
    from cramjam import DecompressionError as _BadFrame
    from cramjam import lz4 as _lz4

    def _compress(data: bytes) -> bytes:
        return bytes(_lz4.compress(data, level=0))  # the default level is 15 times slower

    _decompress = _lz4.decompress
else:
    import lz4.frame  # pyright: ignore[reportMissingTypeStubs]  it has none

    _BadFrame = RuntimeError
    _compress: Final[Callable[[bytes], bytes]] = cast("Any", lz4.frame).compress
    _decompress: Final[Callable[[bytes], bytes]] = cast("Any", lz4.frame).decompress


def pack_run(items: Sequence[object]) -> bytes:
    """Packs `items`, one per entry."""
    return _compress(msgspec.msgpack.encode(items))


def unpack_run(run: bytes, decoder: msgspec.msgpack.Decoder[list[T]], *, row: str) -> list[T]:
    """Returns the run's items. Raises DamagedDatabase, with `row` in the message."""
    try:
        return decoder.decode(_decompress(run))
    except (_BadFrame, MemoryError, msgspec.DecodeError) as error:
        raise DamagedDatabase(f"the run of {row} cannot be read") from error
