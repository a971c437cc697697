"""docs/reference/metrics.md, written from the catalogue: `make reference`."""

import itertools
from collections.abc import Iterator
from typing import Final

from bitebyte.telemetry.definitions import Kind, Label, Metric, Scope
from bitebyte.telemetry.metrics import Metrics

_HEAD: Final = """# Metrics

*Written by `make reference` from the catalogue in `app/bitebyte/telemetry/catalogue/`; a test holds
the two equal.*

A node answers `GET /metrics` at the address of `--metrics-listen` (port `metrics` of its pod), as
OpenMetrics with exemplars or in the older text format. It answers without a leader and without
PostgreSQL: a scrape shows what is in memory and asks nobody. What comes from PostgreSQL is
collected in the background; `bitebyte_pg_last_collection_timestamp_seconds` says when.

## How to read them

- **Names are promises**: dashboards and alerts are written on them. A metric may come; one that
  goes, or changes its meaning, is a change that breaks, and stands in the changelog.
- **Put the pods' values together as the scope says.** *member*, which is most of them: of this
  member alone; add up events, compare positions. *leader*: there only while the member leads.
  *replicated*: all members show the same state; take `max`, never `sum`.
- **Events are counted once**, on the member that answers the client, not where entries are
  applied: that happens on every member, and again after a restart.
- Counters and histograms start at 0 with all known values of their labels. A value that is not
  known becomes `other`. A label with "up to n" takes its values from the running system.

## The next metric

1. Define it in the class of its area in `app/bitebyte/telemetry/catalogue/`: name with its unit
   last, help that says what is counted and when, labels with all their values.
2. Count where it happens: `metrics.orders.orders.at("accepted").inc()`. On a path that every order
   takes, ask for the series once and keep it. What can be read off, such as a length, is told
   before a scrape instead (`main/readings.py`).
3. `make reference`, and commit this page with it. The tests look for the rest: that it has
   values on a running node, and no `other`.
"""

_SCOPES: Final = {
    Scope.MEMBER: "",
    Scope.LEADER: " *leader*",
    Scope.REPLICATED: " *replicated*",
}

_FOOT: Final = """
## From the Prometheus client

`process_*` (CPU, memory, file descriptors, start time of the node's process; not of PostgreSQL) and
`python_info`.
"""


def write_reference(metrics: Metrics) -> str:
    """The page."""
    areas = itertools.groupby(metrics.registry.metrics, key=lambda metric: metric.area)
    return _HEAD + "".join(_area(name, iter(found)) for name, found in areas) + _FOOT


def _area(name: str, metrics: Iterator[Metric]) -> str:
    rows = "".join(
        f"| `{metric.name}` | {metric.kind}{_SCOPES[metric.scope]} |"
        f" {'<br>'.join(map(_label, metric.labels))} | {metric.help}{_details(metric)} |\n"
        for metric in metrics
    )
    return f"\n## {name}\n\n| name | type, scope | labels | meaning |\n|---|---|---|---|\n{rows}"


def _label(label: Label) -> str:
    if label.values_max:
        return f"`{label.name}`: up to {label.values_max}"
    return f"`{label.name}`: {', '.join(label.values)}"


def _details(metric: Metric) -> str:
    if metric.kind is not Kind.HISTOGRAM:
        return ""
    bounds = ", ".join(f"{bound:g}" for bound in metric.buckets)
    return f" Buckets: {bounds}.{' With exemplars.' if metric.has_exemplars else ''}"


if __name__ == "__main__":
    print(write_reference(Metrics()), end="")
