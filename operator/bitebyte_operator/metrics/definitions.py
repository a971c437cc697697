"""The types and helpers with which the catalogue defines metrics."""

import enum
from typing import Final

import msgspec


class Kind(enum.StrEnum):
    """A Prometheus metric type."""

    COUNTER = "counter"
    GAUGE = "gauge"
    HISTOGRAM = "histogram"


class Label(msgspec.Struct, frozen=True):
    """A label and its possible values. The two labels that identify a BarCluster list none."""

    name: str
    values: tuple[str, ...] = ()


BARCLUSTER: Final = (Label("resource_namespace"), Label("resource_name"))
"""The names are prefixed because Prometheus sets `namespace` to the operator's own namespace."""


class Metric(msgspec.Struct, frozen=True):
    """One catalogue entry. A histogram's series add `_bucket`, `_sum` or `_count` to `name`."""

    name: str
    kind: Kind
    help: str
    labels: tuple[Label, ...] = ()
    buckets: tuple[float, ...] = ()

    @property
    def label_names(self) -> tuple[str, ...]:
        return tuple(label.name for label in self.labels)

    @property
    def is_per_cluster(self) -> bool:
        """Whether the metric has separate series for each BarCluster."""
        return self.labels[: len(BARCLUSTER)] == BARCLUSTER


def counter(name: str, help_text: str, *labels: Label) -> Metric:
    assert name.endswith("_total"), name
    return Metric(name, Kind.COUNTER, help_text, labels)


def gauge(name: str, help_text: str, *labels: Label) -> Metric:
    assert not name.endswith("_total"), name
    return Metric(name, Kind.GAUGE, help_text, labels)


def histogram(name: str, help_text: str, *labels: Label, buckets: tuple[float, ...]) -> Metric:
    assert name.endswith("_seconds"), name
    return Metric(name, Kind.HISTOGRAM, help_text, labels, buckets)
