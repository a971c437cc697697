"""Counts a node's CPU in two ways: by samples of its stack, and by taking parts out.

The log is cut into blocks, which take turns: one is applied as ever and sampled, each further one
lacks one more part. So all meet the same machine, however its speed changes. Such a node loses
orders. SIGUSR1 has it write what was counted since the last time into its data directory.
"""

import atexit
import json
import signal
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterable
from pathlib import Path
from types import FrameType
from typing import Any, Final

import msgspec

from bench.stacks import MEMORY, RULES, STATE, TAKEN_OUT, fold
from bitebyte.node.applier import FLUSH_PACKED_ENTRIES_MAX, Applier
from bitebyte.node.envelope import Envelope
from bitebyte.node.event_feed import EventFeed
from bitebyte.node.identity_map import IdentityMap
from bitebyte.node.plain_orders import PlainOrders
from bitebyte.raft.types import Entry
from bitebyte.repository.packed import CopyRows, PackedEntry
from bitebyte.repository.state_store import StateStore
from bitebyte.repository.types import FlushBatch

BLOCK_ENTRIES: Final = FLUSH_PACKED_ENTRIES_MAX
"""One flush. The bars are opened within the first block, which lacks nothing."""

SAMPLE_INTERVAL_S: Final = 0.003
"""Of CPU: a node that waits, be it for a core, is not sampled."""

FILE_NAME: Final = "profile.json"


class _Probe:
    def __init__(self) -> None:
        self.lacking: tuple[str, ...] = ()
        self._stacks = Counter[str]()
        self._blocks: list[tuple[int, float]] = []
        """How many parts each lacked, and its µs an entry."""
        self._began_s: float | None = None
        self._began_index = 0

    def sample(self, _: int, frame: FrameType | None) -> None:
        # Folded in any case, so that sampling costs all blocks the same.
        self._stacks[fold(frame)] += not self.lacking

    def write(self) -> None:
        path = Path(sys.argv[sys.argv.index("--data-dir") + 1], FILE_NAME)
        draft = path.with_suffix(".new")
        # First, since a sample may be taken in the middle of this.
        stacks, blocks = self._stacks, self._blocks
        self._stacks, self._blocks, self._began_s = Counter(), [], None
        draft.write_text(json.dumps({"stacks": +stacks, "blocks": blocks}))
        draft.replace(path)

    def note_applied(self, index: int) -> None:
        """The next block may begin."""
        if index // BLOCK_ENTRIES == self._began_index // BLOCK_ENTRIES:
            return
        now_s = time.process_time()
        if self._began_s is not None:
            used_us = (now_s - self._began_s) * 1e6 / (index - self._began_index)
            self._blocks.append((len(self.lacking), used_us))
        self._began_s, self._began_index = now_s, index
        self.lacking = TAKEN_OUT[: index // BLOCK_ENTRIES % (len(TAKEN_OUT) + 1)]

    def leave_out(self, part: str, owner: type, name: str, instead: Callable[..., Any]) -> None:
        """While that part is lacking, the method is this."""
        method = getattr(owner, name)
        setattr(owner, name, lambda *a, **k: (instead if part in self.lacking else method)(*a, **k))


def _leave_out_rules(probe: _Probe) -> None:
    """Each order is answered with one that was placed before."""
    place, placed = PlainOrders.place, list[PackedEntry]()
    open_envelope = msgspec.msgpack.Decoder(Envelope).decode

    def place_or_repeat(plain: PlainOrders, entries: Iterable[Entry], *more: Any) -> Any:
        if RULES not in probe.lacking or not placed:
            run = place(plain, entries, *more)
            placed[:] = run[0][:1] if run else placed
            return run
        return [
            msgspec.structs.replace(
                placed[0], index=entry.index, origin=sealed.origin, sequence=sealed.sequence
            )
            for entry in entries
            for sealed in [open_envelope(entry.data) if entry.data else Envelope(1, 0, 0, b"")]
        ], CopyRows(b"", b"")

    PlainOrders.place = place_or_repeat
    probe.leave_out(RULES, PlainOrders, "compute_ahead", lambda *_: None)


def install() -> None:
    """Before the node starts."""
    probe, pump, write = _Probe(), Applier._pump, StateStore._write

    def pump_in_blocks(applier: Applier) -> None:
        pump(applier)
        probe.note_applied(applier.applied_index)

    async def write_position(store: StateStore, batch: FlushBatch) -> bool:
        await write(store, msgspec.structs.replace(batch, applied=()), ())
        return True

    def write_and_sample(*_: object) -> None:
        probe.write()
        signal.setitimer(signal.ITIMER_PROF, SAMPLE_INTERVAL_S, SAMPLE_INTERVAL_S)

    Applier._pump = pump_in_blocks
    # Orders that are not kept in memory would count as others, which are flushed far sooner.
    Applier._is_flush_due = lambda applier: len(applier._unflushed) >= FLUSH_PACKED_ENTRIES_MAX
    probe.leave_out(STATE, StateStore, "_copy", write_position)
    for owner, name in ((IdentityMap, "put_packed"), (EventFeed, "publish")):
        probe.leave_out(MEMORY, owner, name, lambda *_, **__: None)
    _leave_out_rules(probe)
    signal.signal(signal.SIGPROF, probe.sample)
    signal.signal(signal.SIGUSR1, write_and_sample)
    atexit.register(signal.setitimer, signal.ITIMER_PROF, 0)
