"""The load of every cluster from six in the evening to four, and the bars that move because of it.

Load is counted in busy bars, the unit of `bench.many_bars`, and is a rate: single orders are played
only at a bar that moves.
"""

import math
import random
from dataclasses import dataclass, field
from typing import Final

from bench.saturday.move import Move, Moved

BUSY_BARS_MAX: Final = 400
"""Within the measured capacity (docs/reference/scale.md). All that follows is assumed."""

PLANNED_SHARE: Final = 0.7
"""Of that, at the peak that is expected: it says how many clusters there are."""
SHEDS_ABOVE_SHARE: Final = 0.85
TAKES_BELOW_SHARE: Final = 0.8
LEFT_WITH_TWO_NODES: Final = 2 / 3
NODE_LOST_EVERY_CLUSTERS: Final = 10
"""So many clusters lose one node between them, from nine to midnight, for the rest of the night."""
MOVES_PER_TURN_MAX: Final = 20
"""Away from one cluster."""
MOVE_LOAD: Final = 0.5
"""What a move costs both clusters for its turn, in busy bars."""
TURN_MINUTES: Final = 5
PEAK_HOUR: Final = 23.0
PEAKS_SPREAD_HOURS: Final = 1.0
RUSH_SPREAD_HOURS: Final = 2.0
SIZE_SPREAD: Final = 0.8
"""Of the log-normal sizes of bars. In the mean, a bar at its peak is one busy bar."""


@dataclass(frozen=True)
class _Bar:
    size: float
    peak_hour: float

    def load(self, hour: float) -> float:
        return self.size * math.exp(-(((hour - self.peak_hour) / RUSH_SPREAD_HOURS) ** 2) / 2)


@dataclass
class _Cluster:
    bars: list[_Bar]
    loses_node_hour: float
    capacity: float = BUSY_BARS_MAX
    load: float = 0.0
    """In this turn, at whose end bars have moved."""
    load_next: float = 0.0


@dataclass
class Night:
    """How it went."""

    clusters: int
    orders: float = 0.0
    busy_bars_max: float = 0.0
    share_max: float = 0.0
    """The most that a cluster had of what it carries."""
    orders_overloaded: float = 0.0
    """Placed at a cluster that had more than it carries."""
    moves: list[Moved] = field(default_factory=list[Moved])


def play_night(seed: int, bars: int, *, moves: bool, fault_share: float) -> Night:
    """The same seed gives the same bars and lost nodes, with moves or without. Raises Broken."""
    chance = random.Random(seed)
    clusters = _lay_out(chance, bars)
    night = Night(len(clusters))
    for minute in range(18 * 60, 28 * 60, TURN_MINUTES):
        hour = minute / 60
        loads = [sum(bar.load(hour) for bar in cluster.bars) for cluster in clusters]
        for cluster, load in zip(clusters, loads, strict=True):
            cluster.load = cluster.load_next = load
            if hour >= cluster.loses_node_hour:
                cluster.capacity = BUSY_BARS_MAX * LEFT_WITH_TWO_NODES
        for _ in range(sum(_shed(one, clusters, hour) for one in clusters) if moves else 0):
            night.moves.append(Move(chance.getrandbits(32), fault_share).play())
        night.busy_bars_max = max(night.busy_bars_max, sum(loads))
        for cluster, load in zip(clusters, loads, strict=True):
            night.orders += load * TURN_MINUTES
            night.share_max = max(night.share_max, cluster.load / cluster.capacity)
            if cluster.load > cluster.capacity:
                night.orders_overloaded += load * TURN_MINUTES
    return night


def _lay_out(chance: random.Random, count: int) -> list[_Cluster]:
    """Each gets as many bars, whose sizes nobody knows before."""
    bars = [
        _Bar(
            chance.lognormvariate(-(SIZE_SPREAD**2) / 2, SIZE_SPREAD),
            chance.gauss(PEAK_HOUR, PEAKS_SPREAD_HOURS),
        )
        for _ in range(count)
    ]
    expected = count * RUSH_SPREAD_HOURS / math.hypot(RUSH_SPREAD_HOURS, PEAKS_SPREAD_HOURS)
    clusters = math.ceil(expected / (BUSY_BARS_MAX * PLANNED_SHARE))
    return [
        _Cluster(
            bars[number::clusters],
            math.inf if number % NODE_LOST_EVERY_CLUSTERS else chance.uniform(21, 24),
        )
        for number in range(clusters)
    ]


def _shed(source: _Cluster, clusters: list[_Cluster], hour: float) -> int:
    """Moves its busiest bars to where most room is, until it has room itself; how many."""
    count = 0
    for bar in sorted(source.bars, key=lambda one: -one.load(hour))[:MOVES_PER_TURN_MAX]:
        if source.load_next <= SHEDS_ABOVE_SHARE * source.capacity:
            break
        target = min(clusters, key=lambda one: one.load_next / one.capacity)
        if target.load_next + bar.load(hour) <= TAKES_BELOW_SHARE * target.capacity:
            source.bars.remove(bar)
            target.bars.append(bar)
            for cluster, sign in ((source, -1), (target, 1)):
                cluster.load_next += sign * bar.load(hour)
                cluster.load += MOVE_LOAD
            count += 1
    return count
