"""What series of readings say: flat, growing as it should, or neither. Pure.

Trends go by orders, not by time, so they mean the same at any speed. They compare medians, which
one password's hash or one stall of the machine does not move.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from statistics import median
from typing import Final

WARM_UP_ORDERS: Final = 3_000
"""The slowest of a node's buffers to fill is the Raft log cache: 4 MiB, at 1.8 kB per order, after
2,400 orders. Memory that rises later is a leak, or belongs in the table in docs/internals/soak.md
with its bound. Do not lengthen the warm-up to hide it."""
TREND_ORDERS_MIN: Final = 3_000
"""After the warm-up. In fewer a leak is not told from noise."""

_LAST_SHARE: Final = 0.1
_LEVEL_SHARE: Final = 0.02
"""What is trimmed has levelled off if the last tenth of a run is no more above the rest."""


@dataclass(frozen=True)
class Sample:
    """One look at everything, by the names of the series."""

    orders: int
    """Served so far."""
    values: Mapping[str, float]


@dataclass(frozen=True)
class Flat:
    """After the warm-up it rises by no more than `slack` and `share` of its level."""

    slack: float
    share: float = 0.0
    besides: tuple[str, float] | None = None
    """A cache that may still be filling: its series, and what one more of that may add."""


@dataclass(frozen=True)
class Bounded:
    """It is trimmed, and so never above `value_max`."""

    value_max: float


@dataclass(frozen=True)
class Grows:
    """It is kept for good: from the first sample to the last, so much for an order and `slack`."""

    per_order_max: float
    slack: float


Expectation = Flat | Bounded | Grows


class Outcome(StrEnum):
    """What is said of one series."""

    FAILS = "FAILS"
    GROWS = "grows"
    FILLING = "filling"
    """Towards a bound that the run has not reached."""
    FLAT = "flat"
    NOT_JUDGED = "not judged"
    """The run was too short for a trend."""


@dataclass(frozen=True)
class Finding:
    """Of one series, in its unit."""

    name: str
    outcome: Outcome
    first: float
    last: float
    per_order: float
    expectation: Expectation


def judge(samples: Sequence[Sample], expected: Callable[[str], Expectation]) -> list[Finding]:
    """A finding for each series that any of two or more samples has; where one lacks it, it is 0,
    as a table that was not there yet."""
    findings: list[Finding] = []
    for name in sorted({name for sample in samples for name in sample.values}):
        match expectation := expected(name):
            case Flat():
                findings.append(_flat(name, samples, expectation))
            case Bounded():
                findings.append(_bounded(name, samples, expectation))
            case Grows():
                findings.append(_grows(name, samples, expectation))
    return findings


def _flat(name: str, samples: Sequence[Sample], flat: Flat) -> Finding:
    warm = [sample for sample in samples if sample.orders >= WARM_UP_ORDERS]
    is_judged = bool(warm) and warm[-1].orders - warm[0].orders >= TREND_ORDERS_MIN
    window = warm if is_judged else samples
    third = max(1, len(window) // 3)
    early, late = window[:third], window[-third:]
    first, last = median(_series(name, early)), median(_series(name, late))
    orders = median(one.orders for one in late) - median(one.orders for one in early)
    noise, cached = flat.slack + flat.share * first, 0.0
    if flat.besides is not None:
        cache, each = flat.besides
        cached = each * max(0, median(_series(cache, late)) - median(_series(cache, early)))
    if not is_judged:
        outcome = Outcome.NOT_JUDGED
    elif last - first <= noise:
        outcome = Outcome.FLAT
    else:
        outcome = Outcome.FILLING if last - first <= noise + cached else Outcome.FAILS
    return Finding(name, outcome, first, last, (last - first) / max(1, orders), flat)


def _bounded(name: str, samples: Sequence[Sample], bounded: Bounded) -> Finding:
    values = _series(name, samples)
    before = len(values) - max(1, round(_LAST_SHARE * len(values)))
    if max(values) > bounded.value_max:
        outcome = Outcome.FAILS
    elif max(values) > (1 + _LEVEL_SHARE) * max(values[:before]):
        outcome = Outcome.FILLING
    else:
        outcome = Outcome.FLAT
    orders = samples[-1].orders - samples[before - 1].orders
    per_order = (values[-1] - values[before - 1]) / max(1, orders)
    return Finding(name, outcome, values[0], max(values), per_order, bounded)


def _grows(name: str, samples: Sequence[Sample], grows: Grows) -> Finding:
    first, last = _series(name, (samples[0], samples[-1]))
    orders = samples[-1].orders - samples[0].orders
    if last - first > grows.per_order_max * orders + grows.slack:
        outcome = Outcome.FAILS
    else:
        outcome = Outcome.GROWS if grows.per_order_max and last > first else Outcome.FLAT
    return Finding(name, outcome, first, last, (last - first) / max(1, orders), grows)


def _series(name: str, samples: Sequence[Sample]) -> list[float]:
    return [sample.values.get(name, 0) for sample in samples]
