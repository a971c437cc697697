"""docs/reference/metrics-operator.md, written from the catalogue: `make reference`."""

from collections.abc import Iterable
from typing import Final

from bitebyte_operator.metrics.catalogue import CATALOGUE
from bitebyte_operator.metrics.definitions import BARCLUSTER, Kind, Label, Metric

_HEAD: Final = """# Metrics of the operator

*Written by `make reference` from `operator/bitebyte_operator/metrics/catalogue.py`; a test holds
the two equal. Those of the nodes are in [metrics.md](metrics.md).*

The operator answers `GET /metrics` on port `http` (8081) of its pods, the standby too. The chart's
`monitoring.podMonitor.create` has them scraped.

- **Names are promises**, as those of the nodes are.
- **Look at the one that leads**: only it looks after BarClusters, so only it has their series. `max
  without (pod, instance)` is right for all of them, also while leadership moves.
- **Series of a BarCluster** have the labels `resource_namespace` and `resource_name`. They begin
  when the operator first looks, counters at 0, and are gone when the BarCluster is.
"""

_FOOT: Final = """
## From the Prometheus client

`process_*` (CPU, memory, file descriptors, start time) and `python_info`.
"""


def write_page() -> str:
    """The page."""
    own = [metric for metric in CATALOGUE if not metric.is_of_barcluster]
    of_clusters = [metric for metric in CATALOGUE if metric.is_of_barcluster]
    return (
        _HEAD
        + _section("The operator itself", own)
        + _section("Each BarCluster", of_clusters)
        + _FOOT
    )


def _section(title: str, metrics: Iterable[Metric]) -> str:
    rows = "".join(map(_row, metrics))
    return f"\n## {title}\n\n| name | type | labels | meaning |\n|---|---|---|---|\n{rows}"


def _row(metric: Metric) -> str:
    labels = "<br>".join(_label(label) for label in metric.labels if label not in BARCLUSTER)
    about = metric.help
    if metric.kind is Kind.HISTOGRAM:
        about += f" Buckets: {', '.join(f'{bound:g}' for bound in metric.buckets)}."
    return f"| `{metric.name}` | {metric.kind} | {labels} | {about} |\n"


def _label(label: Label) -> str:
    return f"`{label.name}`: {', '.join(label.values)}"


if __name__ == "__main__":
    print(write_page(), end="")
