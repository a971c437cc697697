"""Plays an evening at high speed on slow cards that stall, and records what happens."""

import asyncio
import itertools
import random
import time
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from typing import Final

from bench.device import Network
from bench.open_bars import STEPS
from bench.party.figures import Span
from bench.party.people import GUESTS, Party
from bench.party.small_machine import SmallMachine

FSYNC_MS: Final = 30
STALLS_S: Final = (1.0, 2.0)
"""docs/reference/scale.md gives the sources of the card's figures."""
STALL_GAP_S: Final = 9.0
"""Far shorter than on a real card, so that a short run has enough requests during stalls."""
ORDER_EVERY_S: Final = 2

_EVERY_FILE: Final = 2
_STALL_POLL_S: Final = 0.1
"""bad_hardware.c takes up to this long to notice that a stall has ended."""
_MEMORY_EVERY_S: Final = 0.25


class Evening:
    """One run. Requests start on schedule, even if earlier responses are late."""

    def __init__(self, network: Network, party: Party, machines: Sequence[SmallMachine]) -> None:
        self.stalls = list[Span]()
        self.chores = list[Span]()
        self.memory_mib = list[float]()
        """Samples of the largest machine's memory."""
        self._network = network
        self._party = party
        self._machines = machines

    async def play(self, duration_s: int) -> None:
        """Failures are counted in the network's tally."""
        for machine in self._machines:
            machine.dials.fsync_delay_us = 1000 * FSYNC_MS
        self._schedule(duration_s)
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(one) for one in (self._stall(), self._sample_memory())]
            await self._network.settle()
            for task in tasks:
                task.cancel()
        for machine in self._machines:
            machine.dials.fsync_delay_us = 0

    def _schedule(self, duration_s: int) -> None:
        party, chance = self._party, random.Random(1)
        for second in range(duration_s):
            self._at(second + chance.random(), partial(party.browse, party.guests[second % GUESTS]))
        for number in range(duration_s // ORDER_EVERY_S):
            pauses_s = [chance.uniform(0.5, 1.5) for _ in STEPS]
            serve = partial(party.serve, party.guests[number % GUESTS], pauses_s)
            self._at((number + chance.random()) * ORDER_EVERY_S, serve)
        # As at night, a follower takes the backup if there is one.
        on_duty = min(self._machines, key=lambda one: one.status()["node"]["role"] == "leader")
        self._at(duration_s / 4, partial(self._chore, "sign-in and photo", party.upload_photo))
        self._at(duration_s / 2, partial(self._chore, "backup", on_duty.back_up))

    def _at(self, after_s: float, work: Callable[[], Awaitable[None]]) -> None:
        async def run() -> None:
            await asyncio.sleep(after_s)
            await work()

        self._network.start(run())

    async def _chore(self, name: str, work: Callable[[], Awaitable[None]]) -> None:
        began_s = time.monotonic()
        await work()
        self.chores.append(Span(name, began_s, time.monotonic()))

    async def _stall(self) -> None:
        turns = zip(itertools.cycle(self._machines), itertools.cycle(STALLS_S), strict=True)
        for machine, stall_s in turns:
            await asyncio.sleep(STALL_GAP_S)
            now_s = time.monotonic()
            self.stalls.append(Span("stall", now_s, now_s + stall_s + _STALL_POLL_S))
            machine.dials.fsync_stalls = _EVERY_FILE
            try:
                await asyncio.sleep(stall_s)
            finally:
                machine.dials.fsync_stalls = 0

    async def _sample_memory(self) -> None:
        while True:
            sizes_mib = map(SmallMachine.memory_mib, self._machines)
            self.memory_mib.append(await asyncio.to_thread(max, sizes_mib))
            await asyncio.sleep(_MEMORY_EVERY_S)
