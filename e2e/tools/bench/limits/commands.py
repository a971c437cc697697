"""Runs a case through the real applier, and times the event loop meanwhile.

The clock is the process's CPU time, so a busy machine changes little. It includes the time for
which the apply thread keeps the GIL from the loop.
"""

import asyncio
import time
from collections.abc import Collection, Coroutine
from typing import Any

from bench.limits.full_bar import FullBar
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.schemas.billing.tabs import receipt_answer, shown_tab
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.billing.tab import Tab
from bitebyte.domain.billing.till import Receipt
from bitebyte.domain.cluster.membership import ChangeMembers
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Accepted, Result
from bitebyte.domain.kernel.view import require
from bitebyte.node.apply.applier import Applier
from bitebyte.node.apply.idempotency_filter import SeenKeys
from bitebyte.node.envelope import encode_envelope
from bitebyte.node.meter import NodeMeter
from bitebyte.raft.confchange import encode_change
from bitebyte.raft.types import ChangeKind, ConfChange, ConfState, Entry, EntryKind, SingleChange
from bitebyte.repository.state import applied_entries
from bitebyte.repository.state.store import encode_rows, split_orders
from bitebyte.repository.types import FlushBatch
from bitebyte.service.billing.tabs import Seen
from bitebyte.service.kernel.reads import At

_TICK_S = 0.001
_TIMEOUT_S = 120


class _Storage:
    """A fake storage that encodes each flush for PostgreSQL but does not send it."""

    def __init__(self, bar: FullBar) -> None:
        self._rows = bar.state.rows
        self.flushed = list[Entity]()

    async def load(self, keys: Collection[Key]) -> dict[Key, Entity]:
        await asyncio.sleep(_TICK_S)
        return {key: self._rows[key] for key in keys if key in self._rows}

    async def flush(self, batch: FlushBatch) -> None:
        applied_entries.to_columns(batch.applied)
        pieces, rest = split_orders(batch)
        for piece in (*pieces, rest):
            await encode_rows(piece)
        self.flushed += batch.rows
        await asyncio.sleep(_TICK_S)

    async def delete_expired(self, log_time_ms: int) -> None:
        del log_time_ms


async def longest_hold_s(bar: FullBar, command: AnyCommand) -> float:
    """Applies the command with a cold row cache and returns the longest event loop block. The
    command must be accepted."""
    storage = _Storage(bar)
    longest_s = await _longest_turn_s(_apply(bar, storage, command))
    bar.state.store(storage.flushed)
    bar.state.applied_index += 1
    return longest_s


async def _longest_turn_s(work: Coroutine[Any, Any, None]) -> float:
    task, longest_s = asyncio.create_task(work), 0.0
    while not task.done():
        began_s = time.process_time()
        await asyncio.sleep(_TICK_S)
        longest_s = max(longest_s, time.process_time() - began_s)
    task.result()
    return longest_s


def _entry(index: int, command: AnyCommand) -> Entry:
    data = encode_envelope(1, 1, command)
    if not isinstance(command, ChangeMembers):
        return Entry(1, index, data)
    change = ConfChange((SingleChange(ChangeKind.ADD_LEARNER, 2),), context=data)
    return Entry(1, index, encode_change(change), EntryKind.CONF_CHANGE)


async def _apply(bar: FullBar, storage: _Storage, command: AnyCommand) -> None:
    outcome = asyncio.Future[Result]()
    applier = Applier(
        storage,
        applied_index=bar.state.applied_index,
        state_hash=bar.state.state_hash,
        log_time_ms=0,
        hash_history=(),
        on_applied=lambda _entry, _origin, _sequence, result: outcome.set_result(result),
        on_progress=lambda: None,
        on_events=lambda _: None,
        on_fatal=outcome.set_exception,
        on_halt=outcome.set_exception,
        seen_keys=SeenKeys(is_complete=False),  # The storage has earlier commands' keys.
        conf_state=ConfState(voters=(1,)),
        meter=NodeMeter(),
    )
    applier.start()
    entry = _entry(applier.applied_index + 1, command)
    await asyncio.sleep(_TICK_S)  # simulates the wait for replication
    applier.submit([entry])
    result = await asyncio.wait_for(outcome, _TIMEOUT_S)
    assert isinstance(result, Accepted), f"{type(command).__name__}: {result}"
    await _respond(bar, result.answer)
    await applier.stop()
    assert applier.flushed.index == entry.index, "the flush has failed"


async def _respond(bar: FullBar, answer: Any) -> None:
    """Encodes large responses whose setup would be too slow over HTTP. `requests.py` covers the
    others."""
    place = require(bar.state, Bar, bar.id)
    seen = Seen[Any](answer, place, bar.owner_id, is_staff=True, names={}, own_tab_id="")
    if isinstance(answer, Tab):
        JsonAnswer((await shown_tab(At(seen, 1))).value, index=1)
    elif isinstance(answer, Receipt):
        JsonAnswer(receipt_answer(seen), index=1)
