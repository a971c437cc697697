"""Error budget burn alerts, with the windows of Google's Site Reliability Workbook, chapter 5."""

from dataclasses import dataclass
from typing import Final

from bitebyte_monitoring.objectives import (
    OBJECTIVES,
    ORDERS_ANSWERED,
    ORDERS_FAST,
    READS_ANSWERED,
    WINDOWS,
    Objective,
)
from bitebyte_monitoring.rules import Alert, Group, Recording, Severity

BAD_MIN: Final = 5
"""The minimum number of failures in the long window. At a home bar's sixty orders an hour, a single
failure is already twice the budget, but should not page anyone."""


@dataclass(frozen=True)
class Burn:
    """A burn rate, as a multiple of the allowed rate, with its long and short window."""

    factor: float
    long: str
    short: str
    severity: Severity
    wait: str
    days: int
    """The time until the month's error budget is used up."""


BURNS: Final = (
    Burn(14.4, "1h", "5m", Severity.PAGE, "1m", 2),
    Burn(6, "6h", "30m", Severity.PAGE, "5m", 5),
    Burn(3, "1d", "2h", Severity.TICKET, "15m", 10),
    Burn(1, "3d", "6h", Severity.TICKET, "1h", 30),
)


def _burn(name: str, objective: Objective, burn: Burn) -> Alert:
    bound = f"{burn.factor:g} * {objective.allowed:g}"
    return Alert(
        name=name,
        severity=burn.severity,
        expr=f"{objective.recorded(burn.long)} > {bound}"
        f" and {objective.recorded(burn.short)} > {bound}"
        f" and {objective.bad_count('increase', burn.long)} >= {BAD_MIN}",
        wait=burn.wait,
        summary=f"{_SUMMARIES[name]} in the last {_SPOKEN[burn.long]}",
        description="{{ $value | humanizePercentage }} of requests were affected. The SLO is "
        f"that {objective.promise}. At this rate, the 30-day error budget lasts "
        f"{burn.days} days.",
        board="bitebyte-overview",
        window=burn.long,
    )


_SPOKEN: Final = {"1h": "hour", "6h": "6 hours", "1d": "day", "3d": "3 days"}
_SUMMARIES: Final = {
    "OrderAvailabilityBurn": "High order error rate",
    "OrderLatencyBurn": "High order latency",
    "ReadAvailabilityBurn": "High read error rate",
}

SERVICE_LEVELS_GROUP: Final = Group(
    "bitebyte-service-levels",
    (
        *(
            Recording(objective.recorded(window), objective.ratio(window))
            for objective in OBJECTIVES
            for window in WINDOWS
        ),
        *(
            Recording(series, expr)
            for objective in OBJECTIVES
            for series, expr in objective.counting()
        ),
        *(
            _burn(name, objective, burn)
            for name, objective in (
                ("OrderAvailabilityBurn", ORDERS_ANSWERED),
                ("OrderLatencyBurn", ORDERS_FAST),
                ("ReadAvailabilityBurn", READS_ANSWERED),
            )
            for burn in BURNS
        ),
    ),
)
