"""A snapshot transfer does not time out while its receiver is busy."""

import asyncio
from types import SimpleNamespace
from typing import Any, cast

import pytest

from bitebyte.transport import snapshot_link
from bitebyte.transport.snapshot_link import SnapshotLink

INDEXES_S = 0.05


class BusyReceiver:
    """A fake stream writer whose receiver reads slowly, because it is building indexes."""

    transport = SimpleNamespace(set_write_buffer_limits=lambda **_: None)

    def __init__(self) -> None:
        self.taken = 0

    def write(self, _frame: bytes) -> None:
        return

    async def drain(self) -> None:
        await asyncio.sleep(INDEXES_S)
        self.taken += 1


async def test_snapshot_sender_waits_for_a_receiver_that_is_building_indexes(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(snapshot_link, "PROGRESS_TIMEOUT_S", INDEXES_S / 10)
    receiver = BusyReceiver()
    link = SnapshotLink(cast("Any", None), cast("Any", receiver))
    await link.send(b"rows")
    assert receiver.taken == 1
