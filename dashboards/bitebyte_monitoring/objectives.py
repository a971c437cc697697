"""The service level objectives, and the queries for their error budgets."""

from dataclasses import dataclass
from typing import Final

from bitebyte_monitoring.expressions import CLUSTER, NODES, of_recorded

WINDOWS: Final = ("5m", "30m", "1h", "2h", "6h", "1d", "3d")
"""Each burn rate pairs a long window with a short one, which shows that the burn continues."""

MONTH: Final = "30d"
"""The period that an objective covers."""

COUNTED_EVERY: Final = "5m"
"""The window of the recorded rates. Summing thirty days of raw counters would be too slow."""

ORDER_TIME_BOUND_S: Final = "0.5"
"""A bucket boundary of bitebyte_order_duration_seconds, as Prometheus formats it."""


@dataclass(frozen=True)
class Objective:
    """The ratio of `bad` to `all` may be at most `allowed`. Both are series without a window."""

    name: str
    """Part of the names of its recorded ratios."""
    promise: str
    allowed: float
    bad: str
    all: str

    def ratio(self, window: str) -> str:
        """Returns the error ratio, which has no data while there are no requests."""
        return (
            f"{self.bad_count('rate', window)} / (sum by ({CLUSTER}) (rate({self.all}[{window}]))"
            " > 0)"
        )

    def bad_count(self, function: str, window: str) -> str:
        """`function` is `increase` for a count, or `rate` for a rate per second."""
        parts = [f"sum by ({CLUSTER}) ({function}({part}[{window}]))" for part in self._parts]
        return parts[0] if len(parts) == 1 else f"({' - '.join(parts)})"

    @property
    def _parts(self) -> list[str]:
        return self.bad.split(" - ")

    @property
    def bad_rate(self) -> str:
        """The name of the recorded series of bad requests per second."""
        return f"barcluster:bitebyte_{self.name}:rate{COUNTED_EVERY}"

    @property
    def all_rate(self) -> str:
        """The name of the recorded series of all requests per second."""
        return f"barcluster:bitebyte_{self.name}_of:rate{COUNTED_EVERY}"

    def counting(self) -> tuple[tuple[str, str], ...]:
        """Returns the names and queries of `bad_rate` and `all_rate`."""
        whole = f"sum by ({CLUSTER}) (rate({self.all}[{COUNTED_EVERY}]))"
        return (
            (self.bad_rate, self.bad_count("rate", COUNTED_EVERY)),
            (self.all_rate, whole),
        )

    def budget_left(self) -> str:
        """Returns the unused share of the month's error budget for the chosen clusters. It is
        negative if the objective is missed, and has no data without orders."""
        bad, whole = (
            f"sum(sum_over_time({of_recorded(series)}[{MONTH}]))"
            for series in (self.bad_rate, self.all_rate)
        )
        return f"1 - {bad} / ({whole} > 0) / {self.allowed:g}"

    def recorded(self, window: str) -> str:
        """Returns the name of the series that records `ratio`."""
        return f"barcluster:bitebyte_{self.name}:ratio_rate{window}"


_ORDERS: Final = f'bitebyte_orders_total{{job="{NODES}"}}'
_ANSWERED: Final = f'job="{NODES}",outcome!~"failed|unknown"'
_READS: Final = f'bitebyte_http_responses_total{{job="{NODES}",kind="read"'

ORDERS_ANSWERED: Final = Objective(
    name="orders_failed",
    promise="99.9% of orders are confirmed or rejected without a server error",
    allowed=0.001,
    bad=f'bitebyte_orders_total{{job="{NODES}",outcome=~"failed|unknown"}}',
    all=_ORDERS,
)
ORDERS_FAST: Final = Objective(
    name="orders_slow",
    promise="99% of orders get a response within 500 ms",
    allowed=0.01,
    bad=f"bitebyte_order_duration_seconds_count{{{_ANSWERED}}}"
    f' - bitebyte_order_duration_seconds_bucket{{{_ANSWERED},le="{ORDER_TIME_BOUND_S}"}}',
    all=f"bitebyte_order_duration_seconds_count{{{_ANSWERED}}}",
)
READS_ANSWERED: Final = Objective(
    name="reads_failed",
    promise="99.95% of reads complete without a server error",
    allowed=0.0005,
    bad=f'{_READS},http_response_status_code=~"5.."}}',
    all=f"{_READS}}}",
)

OBJECTIVES: Final = (ORDERS_ANSWERED, ORDERS_FAST, READS_ANSWERED)
