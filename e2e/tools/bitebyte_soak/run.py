"""Runs one soak test, from starting the cluster to the final check of the totals."""

import asyncio
import contextlib
import json
import signal
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Final

import aiohttp
import uvloop

from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.database import dsn_of
from bitebyte_e2e.waiting import wait_until
from bitebyte_soak.devices import PATIENCE_S
from bitebyte_soak.fast_clock import FastClock
from bitebyte_soak.readings import Sampler, flushed, with_sampling_hook
from bitebyte_soak.steady_bar import ORDERS_PER_HOUR, SteadyBar, set_up
from bitebyte_soak.verdict import Sample

_SAMPLES_MAX: Final = 72
_SAMPLE_EVERY_ORDERS_MIN: Final = 200
_LOOK_EVERY_S: Final = 0.5
_TIME_BEHIND_S_MAX: Final = 1800
"""How far log time may lag. A node uses the time that its peers last reported, which is several
guests old at high speed."""


@dataclass(frozen=True)
class Run:
    samples: list[Sample]
    broken: list[str]
    """The violations found by the final check of the totals."""
    repeats: int
    elections: int


def soak(
    folder: Path, journal: Path, *, hours: int, speed: int, cached_rows_max: int | None = None
) -> Run:
    """Runs a soak test in `folder`, appending each sample to `journal` as a JSON line.

    Raises AssertionError (possibly in a group) if the bar stops serving, or ClusterError if
    setup fails. After SIGINT, no more guests arrive and the run ends normally.
    """
    clock = FastClock(folder) if speed > 1 else None
    arguments = ("--cached-rows-max", str(cached_rows_max)) if cached_rows_max else ()
    cluster = Cluster(
        folder,
        seed=1,
        arguments=arguments,
        place=lambda spec: with_sampling_hook(clock.place(spec) if clock else spec),
    )
    with contextlib.closing(cluster):
        cluster.bootstrap(timeout_s=PATIENCE_S)
        set_time: Callable[[float], None] = clock.set_time if clock else lambda _: None
        return uvloop.run(_Soak(cluster, journal, hours).run(speed, set_time))


class _Soak:
    def __init__(self, cluster: Cluster, journal: Path, hours: int) -> None:
        self._cluster = cluster
        self._journal = journal
        self._hours = hours
        self._premises = set_up(cluster.specs[0].url)
        self._dsns = {spec.name: dsn_of(spec.data_dir) for spec in cluster.specs}
        self._wait_flushed()
        self._sampler = Sampler(cluster)
        self._samples: list[Sample] = []

    async def run(self, speed: int, set_time: Callable[[float], None]) -> Run:
        term, began_s = self._term(), time.time()
        async with aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, keepalive_timeout=2),
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(),  # a board's event stream stays open for a whole shift
        ) as http:
            bar = SteadyBar(self._premises, list(self._cluster.urls.values()), http, speed)
            asyncio.get_running_loop().add_signal_handler(signal.SIGINT, bar.close)
            await self._sample(bar)
            async with asyncio.TaskGroup() as group:
                playing = group.create_task(bar.play(self._hours, set_time))
                await self._watch(bar, playing)
        index, log_time_s = await asyncio.to_thread(self._wait_flushed)
        await self._sample(bar)
        broken = [
            f"{name}: {difference}"
            for name, dsn in self._dsns.items()
            for difference in await bar.books.differences(dsn)
        ]
        hashes = self._cluster.state_hashes(index)
        if None in hashes.values() or len(set(hashes.values())) > 1:
            broken.append(f"state hashes at {index}: {hashes}")
        if log_time_s - began_s < 3600 * bar.books.orders / ORDERS_PER_HOUR - _TIME_BEHIND_S_MAX:
            broken.append(f"only {log_time_s - began_s:.0f} s have passed by the time of the log")
        return Run(self._samples, broken, bar.repeats, self._term() - term)

    async def _watch(self, bar: SteadyBar, playing: asyncio.Task[None]) -> None:
        orders = self._hours * ORDERS_PER_HOUR
        every = max(_SAMPLE_EVERY_ORDERS_MIN, orders // _SAMPLES_MAX)
        for due in range(every, orders, every):
            while bar.books.orders < due:
                if playing.done():
                    return
                await asyncio.sleep(_LOOK_EVERY_S)
            await self._sample(bar)

    async def _sample(self, bar: SteadyBar) -> None:
        async with bar.signing_in:
            orders, times_ms = bar.books.orders, bar.take_times_ms()
            sample = await asyncio.to_thread(self._sampler.take, orders, times_ms)
        self._samples.append(sample)
        with self._journal.open("a") as journal:
            print(json.dumps(asdict(sample)), file=journal)
        print(f"{time.strftime('%H:%M:%S')} {sample.orders:,} orders served", flush=True)

    def _wait_flushed(self) -> tuple[int, float]:
        """Waits until all databases are flushed. Returns the index and the log time in seconds."""
        index = self._cluster.wait_settled(timeout_s=PATIENCE_S)

        def reached() -> float | None:
            positions = [asyncio.run(flushed(dsn)) for dsn in self._dsns.values()]
            index_min, log_time_s = min(positions)
            return log_time_s if index_min >= index else None

        return index, wait_until(reached, what=f"all have flushed {index}", timeout_s=PATIENCE_S)

    def _term(self) -> int:
        return self._cluster.wait_leader(timeout_s=PATIENCE_S).term
