"""Measures how much a bar writes to its card. Each figure is for the busiest card, in MB."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import Final

from bench.open_bars import STEPS
from bench.party.people import Party
from bench.party.small_machine import SmallMachine

_INTERVALS_PER_EVENING: Final = 50
_ORDERS_PER_INTERVAL: Final = 3
"""150 orders in a little over four hours, in checkpoint intervals of five minutes."""
_STEP_S: Final = 0.5
"""Long enough for each step to get its own flush, as it does at a real party's pace."""
_AUTOVACUUM_S: Final = 30
_SETTLING_ROUNDS: Final = 5
"""Autovacuum takes several rounds to finish earlier work, which must not be extrapolated."""
_DAY_S: Final = 24 * 3600


async def evening_mb(machines: Sequence[SmallMachine], party: Party) -> float:
    """Extrapolates from one checkpoint interval. A sped-up evening would write too little, because
    every interval writes each page that it changes twice: to the WAL and to its table."""

    async def serve() -> None:
        for guest in party.guests[:_ORDERS_PER_INTERVAL]:
            await party.serve(guest, [_STEP_S] * len(STEPS))
        await _checkpoint(machines)

    return _INTERVALS_PER_EVENING * await _written_mb(machines, serve)


async def backup_mb(machines: Sequence[SmallMachine]) -> float:
    """Measures the nightly backup's test restore. The backup itself goes to another disk."""
    return await _written_mb(machines, machines[0].back_up)


async def idle_day_mb(machines: Sequence[SmallMachine], duration_s: int) -> float:
    """Extrapolates from `duration_s` without requests or a full backup."""
    for _ in range(_SETTLING_ROUNDS):
        await _checkpoint(machines)
        await asyncio.sleep(_AUTOVACUUM_S)
    return _DAY_S / duration_s * await _written_mb(machines, lambda: asyncio.sleep(duration_s))


async def _checkpoint(machines: Sequence[SmallMachine]) -> None:
    await asyncio.gather(*(machine.checkpoint() for machine in machines))


async def _written_mb(
    machines: Sequence[SmallMachine], work: Callable[[], Awaitable[None]]
) -> float:
    await _checkpoint(machines)
    before = {machine.card: machine.card.written_bytes() for machine in machines}
    await work()
    await asyncio.gather(*(asyncio.to_thread(card.sync) for card in before))
    return max(card.written_bytes() - count for card, count in before.items()) / 1e6
