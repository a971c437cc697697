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
from pathlib import Path
from types import FrameType
from typing import Any, Final

import msgspec

from bench.stacks import HASH, MEMORY, RULES, STATE, TAKEN_OUT, fold
from bitebyte.domain.apply import apply
from bitebyte.domain.codec import next_state_hash
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View
from bitebyte.domain.orders.placing import PlaceOrder
from bitebyte.node import applier
from bitebyte.repository.state_store import StateStore
from bitebyte.repository.types import AppliedEntry, FlushBatch

BLOCK_ENTRIES: Final = 1000
"""Several flushes. The bars are opened within the first block, which lacks nothing."""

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
        self._order: Applied[Any] | None = None

    def sample(self, _: int, frame: FrameType | None) -> None:
        # Folded in any case, so that sampling costs all blocks the same.
        self._stacks[fold(frame)] += not self.lacking

    def write(self) -> None:
        path = Path(sys.argv[sys.argv.index("--data-dir") + 1], FILE_NAME)
        draft = path.with_suffix(".new")
        draft.write_text(json.dumps({"stacks": +self._stacks, "blocks": self._blocks}))
        draft.replace(path)
        self._stacks, self._blocks, self._began_s = Counter(), [], None

    def apply(self, view: View, command: AnyCommand, index: int) -> Applied[Any]:
        if type(command) is not PlaceOrder:
            return apply(view, command, index)
        if RULES not in self.lacking or self._order is None:
            self._order = apply(view, command, index)
        return Applied(self._order.result) if MEMORY in self.lacking else self._order

    def chain(self, previous: bytes, index: int, applied: Applied[Any]) -> bytes:
        if index % BLOCK_ENTRIES == 0:
            now_s = time.process_time()
            if self._began_s is not None:
                used_us = (now_s - self._began_s) * 1e6 / BLOCK_ENTRIES
                self._blocks.append((len(self.lacking), used_us))
            self._began_s = now_s
            self.lacking = TAKEN_OUT[: index // BLOCK_ENTRIES % (len(TAKEN_OUT) + 1)]
        return previous if HASH in self.lacking else next_state_hash(previous, index, applied)


def install() -> None:
    """Before the node starts."""
    probe, flush = _Probe(), StateStore.flush

    async def flush_unless_out(store: StateStore, batch: FlushBatch) -> None:
        if STATE in probe.lacking:
            bare = tuple(AppliedEntry(one.index, one.state_hash, ()) for one in batch.applied)
            batch = msgspec.structs.replace(batch, rows=(), applied=bare)
        await flush(store, batch)

    def write_and_sample(*_: object) -> None:
        probe.write()
        signal.setitimer(signal.ITIMER_PROF, SAMPLE_INTERVAL_S, SAMPLE_INTERVAL_S)

    vars(applier).update(apply=probe.apply, next_state_hash=probe.chain)
    StateStore.flush = flush_unless_out  # pyright: ignore[reportAttributeAccessIssue]  a probe
    signal.signal(signal.SIGPROF, probe.sample)
    signal.signal(signal.SIGUSR1, write_and_sample)
    atexit.register(signal.setitimer, signal.ITIMER_PROF, 0)
