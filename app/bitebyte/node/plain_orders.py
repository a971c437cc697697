"""Runs of plain orders, placed by compiled code where that is installed (decision 0045)."""

from collections.abc import Sequence
from typing import Protocol

import msgspec
import structlog

from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.orders import plain
from bitebyte.node.identity_map import IdentityMap
from bitebyte.node.native import OtherVersion, import_native
from bitebyte.raft.types import Entry
from bitebyte.repository.packed import CopyRows, PackedEntry

log = structlog.get_logger()

_Run = tuple[list[PackedEntry], dict[Key, Entity], list[bytes]]
"""The orders, the bars and ingredients after them, and rows for COPY. Memory shows none of it."""


class _Ahead(msgspec.Struct, frozen=True):
    """What these entries make of the state with this hash."""

    entries: list[Entry]
    state_hash: bytes
    run: _Run


class _Placer(Protocol):
    def place(
        self,
        entries: Sequence[Entry],
        rows: IdentityMap,
        state_hash: bytes,
        log_time_ms: int,
        applied_s: float,
    ) -> _Run | None: ...


class PlainOrders:
    """For one member. Does exactly what `domain.apply` and `next_state_hash` would."""

    def __init__(self, placer: _Placer) -> None:
        self._placer = placer
        self._ahead: _Ahead | None = None

    @classmethod
    def load(cls) -> "PlainOrders | None":
        """None where the compiled code is not installed, or is of another version."""
        try:
            return cls(import_native().Placer(plain, PackedEntry))
        except OtherVersion as error:
            log.warning("node.not_compiled", reason=str(error))
        except ImportError as error:
            log.info("node.not_compiled", reason=str(error))
        return None

    def place(
        self,
        entries: Sequence[Entry],
        rows: IdentityMap,
        state_hash: bytes,
        log_time_ms: int,
        applied_s: float,
    ) -> tuple[list[PackedEntry], CopyRows] | None:
        """Applies `entries` to `rows` up to the first that is no plain order, or needs a row that
        is not in memory. None if that is the very first: nothing has changed then."""
        placed = self._take_ahead(entries, rows, state_hash, applied_s) or self._placer.place(
            entries, rows, state_hash, log_time_ms, applied_s
        )
        if placed is None:
            return None
        packed, renewed, copied = placed
        rows.put_renewed(renewed)
        rows.put_packed(packed)
        return packed, CopyRows(*copied)

    def compute_ahead(
        self, entries: Sequence[Entry], rows: IdentityMap, state_hash: bytes, log_time_ms: int
    ) -> None:
        """Computes entries that are not committed yet, and changes no row (decision 0051). The next
        `place` takes the outcome if it begins with the same entries and state, or else drops it."""
        self._drop_ahead(rows)
        if run := self._placer.place(entries, rows, state_hash, log_time_ms, 0.0):
            self._ahead = _Ahead(list(entries[: len(run[0])]), state_hash, run)

    def _take_ahead(
        self, entries: Sequence[Entry], rows: IdentityMap, state_hash: bytes, applied_s: float
    ) -> _Run | None:
        ahead = self._ahead
        if (
            ahead is None
            or rows.take_news()
            or state_hash != ahead.state_hash
            or list(entries[: len(ahead.entries)]) != ahead.entries
        ):
            self._drop_ahead(rows)
            return None
        self._ahead = None
        for packed in ahead.run[0]:  # nobody else has seen them yet
            msgspec.structs.force_setattr(packed, "applied_s", applied_s)
        return ahead.run

    def _drop_ahead(self, rows: IdentityMap) -> None:
        if self._ahead is not None:
            self._ahead = None
            rows.note_news()  # compiled code has counted stock and numbers that were never taken
