"""Classifies each series of readings as flat, growing as expected, or failing. It does no I/O.

Trends are measured per order, not per second, so they do not depend on the speed. They compare
medians, which a single password hash or machine stall does not affect.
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
"""The number of orders after the warm-up that is needed to distinguish a leak from noise."""

_LAST_SHARE: Final = 0.1
_LEVEL_SHARE: Final = 0.02
"""A bounded series counts as flat if its last tenth exceeds the rest by at most this fraction."""


@dataclass(frozen=True)
class Sample:
    """The value of every series at one moment, keyed by series name."""

    orders: int
    """The number of orders served so far."""
    values: Mapping[str, float]


@dataclass(frozen=True)
class Flat:
    """Expects a series to rise by at most `slack` plus `share` of its level after the warm-up."""

    slack: float
    share: float = 0.0
    besides: tuple[str, float] | None = None
    """A cache that may still be filling: its series name, and the growth allowed per entry."""


@dataclass(frozen=True)
class Bounded:
    """Expects a series never to exceed `value_max`, because its data is trimmed."""

    value_max: float


@dataclass(frozen=True)
class Grows:
    """Expects a series to grow by at most `per_order_max` per order, plus `slack`, over the run."""

    per_order_max: float
    slack: float


Expectation = Flat | Bounded | Grows


class Outcome(StrEnum):
    FAILS = "FAILS"
    GROWS = "grows"
    FILLING = "filling"
    """The series is still rising towards a bound that the run has not reached."""
    FLAT = "flat"
    NOT_JUDGED = "not judged"
    """The run was too short for a trend."""


@dataclass(frozen=True)
class Finding:
    """The verdict and figures for one series, in that series' unit."""

    name: str
    outcome: Outcome
    first: float
    last: float
    per_order: float
    expectation: Expectation


def judge(samples: Sequence[Sample], expected: Callable[[str], Expectation]) -> list[Finding]:
    """Returns a finding per series, given at least two samples. A missing value counts as 0, as
    for a table that did not exist yet."""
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
