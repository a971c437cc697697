"""Records when each fault was active and which alerts Prometheus raised."""

import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from typing import Final

from bitebyte_e2e.monitoring.prometheus import RATE_WINDOW_S, Prometheus
from bitebyte_e2e.waiting import pause, wait_until
from bitebyte_monitoring.faults import Fault

CALM_S: Final = 4.0
FAULT_S: Final = 6.0
"""A fault's minimum duration, which gives a panel that must stay flat enough time to move."""
SEEN_S_MAX: Final = 120.0
"""The longest wait for all alerts and panels to show a fault. The slowest alert takes 50 s."""
LOOK_EVERY_S: Final = 1.0
"""The polling interval, which equals the scrape interval."""


@dataclass(frozen=True)
class Span:
    """A time interval, in seconds on Prometheus's clock."""

    start_s: float
    end_s: float


@dataclass
class FaultRecord:
    """Records the time span of each fault, and of a calm baseline period before it."""

    prometheus: Prometheus
    calm_s: float = CALM_S
    began_s: float = field(default_factory=time.time)
    faults: dict[Fault, tuple[Span, Span]] = field(default_factory=dict[Fault, tuple[Span, Span]])
    """Maps each fault to its baseline span and its own span."""

    @property
    def whole(self) -> Span:
        """The span from the start of the recording until now."""
        return Span(self.began_s, time.time())

    def inject(
        self,
        fault: Fault,
        cause: AbstractContextManager[object],
        *,
        is_seen: Callable[[], bool] = lambda: True,
    ) -> None:
        """Records a calm baseline, then keeps the fault active until `record` returns.

        Entering `cause` starts the fault, and leaving it ends the fault.
        """
        wait_until(self.is_quiet, what="alerts have ended")
        pause(RATE_WINDOW_S)  # Rates still include the previous fault.
        before = observe_for(self.calm_s)
        start_s = time.time()
        with cause:
            self.record(fault, before, start_s, is_seen)

    def record(self, fault: Fault, calm: Span, start_s: float, is_seen: Callable[[], bool]) -> None:
        """Extends the fault's span until `is_seen`, which reads the record so far. After SEEN_S_MAX
        it returns anyway, so that the caller can report what is missing."""
        until_s = time.time() + SEEN_S_MAX
        pause(FAULT_S)
        self.faults[fault] = (calm, Span(start_s, time.time()))
        while not is_seen() and time.time() < until_s:
            pause(LOOK_EVERY_S)
            self.faults[fault] = (calm, Span(start_s, time.time()))

    def is_quiet(self) -> bool:
        """Returns whether no alert is firing, ignoring long-window alerts and those about load."""
        return all(
            alert["state"] != "firing"
            or "window" in alert["labels"]
            or _is_about_load(alert["labels"])
            for alert in self.prometheus.alerts()
        )

    def fired(self, fault: Fault) -> set[str]:
        return {name for name, state, _ in self._alerts(fault) if state == "firing"}

    def alert_timeline(self, fault: Fault) -> str:
        """Describes the alerts during the fault for a failure message, with their times and
        subjects."""
        _, during = self.faults[fault]
        lasted = f"{fault.value} for {during.end_s - during.start_s:.0f} s"
        return "\n".join([lasted, *(f"  {text}" for _, _, text in self._alerts(fault))])

    def _alerts(self, fault: Fault) -> list[tuple[str, str, str]]:
        """Returns the name, state and description of each alert during the fault."""
        _, during = self.faults[fault]
        found = self.prometheus.query_range(
            'ALERTS{window=""}', start_s=during.start_s, end_s=during.end_s
        )
        told: list[tuple[str, str, str]] = []
        for one in found:
            if _is_about_load(one.labels):
                continue
            name, state = one.labels["alertname"], one.labels["alertstate"]
            whom = one.labels.get("instance") or one.labels.get("ingredient") or "the bar"
            since_s = one.times_s[0] - during.start_s
            told.append((name, state, f"{name} {state} after {since_s:.0f} s, about {whom}"))
        return told


def observe_for(duration_s: float) -> Span:
    start_s = time.time()
    pause(duration_s)
    return Span(start_s, time.time())


def _is_about_load(labels: Mapping[str, str]) -> bool:
    """Returns whether the alert may rightly fire without a fault, because the test machine is
    overloaded or one bartender gets a hundred orders a minute."""
    return labels["alertname"] in {"DiskSlow", "OrderLatencyBurn", "OrdersWaiting"}
