"""The numbers behind one set of labels of a metric.

For the event loop of the node only. That is why counting is ours and not the client's: without its
lock for each number an observation costs a quarter, every order makes a dozen of them, and a pause
of the garbage collector can be counted wherever it happens.
"""

import time
from bisect import bisect_left
from collections.abc import Callable, Iterator, Mapping
from typing import Final

from prometheus_client.samples import Exemplar, Sample
from prometheus_client.utils import floatToGoString

ExemplarSource = Callable[[], Mapping[str, str] | None]
"""What leads from a value to its trace, as labels; None where there is none."""

EXEMPLAR_CHARACTERS_MAX: Final = 128
"""Of all names and values together (OpenMetrics 1.0); one that is longer is left out."""


class Counter:
    """Only goes up."""

    __slots__ = ("value",)

    def __init__(self) -> None:
        self.value = 0.0

    def inc(self, amount: float = 1) -> None:
        """Counts one more, or `amount`."""
        self.value += amount

    def samples(self, name: str, labels: dict[str, str]) -> Iterator[Sample]:
        """As they are now."""
        yield Sample(name, labels, self.value)


class Histogram:
    """Counts how often which values were observed."""

    __slots__ = ("_bounds", "_counts", "_exemplar", "_exemplars", "_sum")

    def __init__(self, bounds: tuple[float, ...], exemplar: ExemplarSource | None) -> None:
        self._bounds = bounds
        self._exemplar = exemplar
        self._counts = [0] * (len(bounds) + 1)
        self._sum = 0.0
        self._exemplars: dict[int, Exemplar] = {}

    def observe(self, value: float, count: int = 1) -> None:
        """Counts the value, in the unit of the metric's name, so many times."""
        bucket = bisect_left(self._bounds, value)
        self._counts[bucket] += count
        self._sum += value * count
        if self._exemplar is not None:
            labels = self._exemplar()
            if labels and sum(map(len, (*labels, *labels.values()))) <= EXEMPLAR_CHARACTERS_MAX:
                self._exemplars[bucket] = Exemplar(dict(labels), value, time.time())

    def samples(self, name: str, labels: dict[str, str]) -> Iterator[Sample]:
        """As they are now."""
        count = 0
        for bucket, bound in enumerate((*self._bounds, float("inf"))):
            count += self._counts[bucket]
            within = {**labels, "le": floatToGoString(bound)}
            exemplar = self._exemplars.get(bucket)
            yield Sample(f"{name}_bucket", within, float(count), None, exemplar)
        yield Sample(f"{name}_count", labels, float(count))
        yield Sample(f"{name}_sum", labels, self._sum)
