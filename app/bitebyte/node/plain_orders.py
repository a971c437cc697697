"""Runs of plain orders, placed by compiled code where that is installed (decision 0045)."""

from collections.abc import Iterable
from typing import Protocol

import structlog

from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.orders import plain
from bitebyte.node.identity_map import IdentityMap
from bitebyte.node.native import OtherVersion, import_native
from bitebyte.raft.types import Entry
from bitebyte.repository.packed import CopyRows, PackedEntry

log = structlog.get_logger()


class _Placer(Protocol):
    def place(
        self,
        entries: Iterable[Entry],
        rows: IdentityMap,
        state_hash: bytes,
        log_time_ms: int,
        applied_s: float,
    ) -> tuple[list[PackedEntry], dict[Key, Entity], list[bytes]] | None: ...


class PlainOrders:
    """For one member. Does exactly what `domain.apply` and `next_state_hash` would."""

    def __init__(self, placer: _Placer) -> None:
        self._placer = placer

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
        entries: Iterable[Entry],
        rows: IdentityMap,
        state_hash: bytes,
        log_time_ms: int,
        applied_s: float,
    ) -> tuple[list[PackedEntry], CopyRows] | None:
        """Applies `entries` to `rows` up to the first that is no plain order, or needs a row that
        is not in memory. None if that is the very first: nothing has changed then."""
        placed = self._placer.place(entries, rows, state_hash, log_time_ms, applied_s)
        if placed is None:
            return None
        packed, renewed, copied = placed
        rows.put_renewed(renewed)
        rows.put_packed(packed)
        return packed, CopyRows(*copied)
