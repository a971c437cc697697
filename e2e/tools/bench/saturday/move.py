"""One bar moves while its guests order, message by message on a simulated clock, and is judged."""

import heapq
import itertools
import random
from collections import Counter
from collections.abc import Callable, Generator
from dataclasses import dataclass
from functools import partial
from typing import Final, TypeVar

from bench.saturday.protocol import Directory, Home, Step

COMMAND_S: Final = 0.05
"""Assumed, with the way between clusters."""
ELECTION_S: Final = 1.0
"""Measured: the longest after the death of a leader, in docs/reference/benchmarks.md."""
OUTAGE_S: Final = 30.0
"""Assumed: a whole cluster is out of reach. A late message is as late at most."""
COPY_S: Final = 5.0
"""Assumed: the bar's past is on its way."""
RETRY_S: Final = 0.5
TAKE_OVER_S: Final = 5.0
"""After a mover has stalled, another one calls its attempt off."""
TRIES_MAX: Final = 6
"""Of a step before the decision; then the attempt is called off."""
ORDER_EVERY_S: Final = 0.25
"""Far more often than at any bar, so that orders meet every step."""
MOVE_S_MAX: Final = 900.0

T = TypeVar("T")
Process = Generator[float, None, T]
"""Yields the seconds for which it waits."""


class Broken(Exception):
    """The protocol has not kept a promise."""


@dataclass(frozen=True)
class Moved:
    """How it went."""

    wait_s_max: float
    """The longest that an order waited for its confirmation."""
    orders: int
    faults: Counter[str]


class Move:
    """The same seed gives the same run. `fault_share` of all messages meet a fault."""

    def __init__(self, seed: int, fault_share: float) -> None:
        self._seed = seed
        self._chance = random.Random(seed)
        self._fault_share = fault_share
        self._now_s = self._wait_s_max = 0.0
        self._is_done = False
        self._due = list[tuple[float, int, Process[None]]]()
        self._sequence = itertools.count()
        self._source, self._target = Home(is_open=True), Home(is_open=False)
        self._directory = Directory()
        self._routes = [False] * 3
        """Whether each router believes that the bar has moved."""
        self._away_until_s = dict[str, float]()
        self._confirmed = dict[int, int]()
        self._faults = Counter[str]()

    def play(self) -> Moved:
        """Until the bar has moved and the last message has come. Raises Broken, with the seed."""
        self._start(self._guests())
        self._start(self._mover(takes_over=False), 1.0)
        while self._due:
            self._now_s, _, process = heapq.heappop(self._due)
            if (wait_s := next(process, None)) is not None:
                self._start(process, wait_s)
            self._hold(not (self._source.is_open and self._target.is_open), "open at two clusters")
            self._hold(self._now_s < MOVE_S_MAX, "it does not end")
        self._hold(self._target.is_open and not self._source.orders, "the bar has not moved")
        told = sorted((number, key) for key, number in self._confirmed.items())
        self._hold(told == list(enumerate(self._target.orders)), "an order is lost or doubled")
        return Moved(self._wait_s_max, len(told), self._faults)

    def _hold(self, is_kept: bool, otherwise: str) -> None:
        if not is_kept:
            raise Broken(f"move with seed {self._seed}: {otherwise}")

    def _start(self, process: Process[None], after_s: float = 0.0) -> None:
        heapq.heappush(self._due, (self._now_s + after_s, next(self._sequence), process))

    def _fault(self, *kinds: str) -> str | None:
        if self._chance.random() >= self._fault_share:
            return None
        kind = self._chance.choice(kinds)
        self._faults[kind] += 1
        return kind

    def _send(self, to: str, command: Callable[[], T]) -> Process[T | None]:
        """Its answer; None if there is none, whether it was applied or not."""
        yield COMMAND_S
        if self._now_s >= self._away_until_s.get(to, 0.0):
            match self._fault("lost command", "lost answer", "late command"):
                case None:
                    return command()
                case "lost answer":
                    command()
                case "late command":
                    self._start(self._late(command))
                case _:
                    pass
        yield RETRY_S
        return None

    def _late(self, command: Callable[[], object]) -> Process[None]:
        yield self._chance.uniform(0, OUTAGE_S)
        command()

    def _guests(self) -> Process[None]:
        for key in itertools.takewhile(lambda _: not self._is_done, itertools.count()):
            self._start(self._order(key))
            yield self._chance.expovariate(1 / ORDER_EVERY_S)

    def _order(self, key: int) -> Process[None]:
        began_s = self._now_s
        while True:
            router = self._chance.randrange(len(self._routes))
            to, home = (
                ("target", self._target) if self._routes[router] else ("source", self._source)
            )
            if (number := (yield from self._send(to, partial(home.place, key)))) is not None:
                break
            yield RETRY_S
            if (yield from self._send("directory", lambda: self._directory.has_moved)):
                self._routes[router] = True
        self._confirmed[key] = number
        self._wait_s_max = max(self._wait_s_max, self._now_s - began_s)

    def _try(self, to: str, command: Callable[[], T]) -> Process[T | None]:
        """A step of a mover, which is when clusters and movers fail. None: no answer."""
        fault = self._fault("election", "outage", "stalled mover")
        if fault == "stalled mover":
            self._start(self._mover(takes_over=True), TAKE_OVER_S)
            yield self._chance.uniform(0, OUTAGE_S)
        elif fault is not None and self._now_s >= self._away_until_s.get(to, 0.0):
            self._away_until_s[to] = self._now_s + (OUTAGE_S if fault == "outage" else ELECTION_S)
        for _ in range(TRIES_MAX):
            if (answer := (yield from self._send(to, command))) is not None:
                return answer
        return None

    def _insist(self, to: str, command: Callable[[], T]) -> Process[T]:
        answer = yield from self._try(to, command)
        while answer is None:
            answer = yield from self._send(to, command)
        return answer

    def _mover(self, *, takes_over: bool) -> Process[None]:
        directory = self._directory
        epoch = yield from self._insist("directory", lambda: directory.epoch)
        while True:
            is_whole = not takes_over and (yield from self._hand_over(epoch))
            decide = partial(directory.decide, epoch, moves=is_whole)
            moves = yield from self._insist("directory", decide)
            ends = [("source", self._source, not moves), ("target", self._target, moves)]
            for to, home, is_home in reversed(ends) if moves else ends:
                yield from self._insist(to, partial(home.end, epoch, is_home=is_home))
            if moves:
                self._is_done = True
                return
            epoch = yield from self._insist("directory", partial(directory.try_again, epoch))
            takes_over = False

    def _hand_over(self, epoch: int) -> Process[bool]:
        """Whether the source is sealed and the target has all of it."""
        store = partial(self._target.store, epoch)
        past = yield from self._try("source", lambda: list(self._source.orders))
        yield COPY_S
        if past is None or not (yield from self._try("target", partial(store, Step.COPY, 0, past))):
            return False
        whole = yield from self._try("source", partial(self._source.seal, epoch))
        if whole is None:
            return False
        rest = partial(store, Step.HAND_OVER, len(past), whole[len(past) :])
        return bool((yield from self._try("target", rest)))
