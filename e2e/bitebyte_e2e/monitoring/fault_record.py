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
"""At least; so long a panel that must not move has time to do so."""
SEEN_S_MAX: Final = 120.0
"""Until everything that shall tell of a fault has told. The slowest alert waits for 50 s."""
LOOK_EVERY_S: Final = 1.0
"""As often as Prometheus finds out something new."""


@dataclass(frozen=True)
class Span:
    """From when to when, in seconds of Prometheus's clock."""

    start_s: float
    end_s: float


@dataclass
class FaultRecord:
    """Each fault has its time, and a calm time before it."""

    prometheus: Prometheus
    calm_s: float = CALM_S
    began_s: float = field(default_factory=time.time)
    faults: dict[Fault, tuple[Span, Span]] = field(default_factory=dict[Fault, tuple[Span, Span]])
    """The calm time, and its own."""

    @property
    def whole(self) -> Span:
        """From its beginning until now."""
        return Span(self.began_s, time.time())

    def inject(
        self,
        fault: Fault,
        cause: AbstractContextManager[object],
        *,
        is_seen: Callable[[], bool] = lambda: True,
    ) -> None:
        """Looks for a while, then enters `cause`, which begins the fault; leaving it ends it.

        It lasts as long as `record` does.
        """
        wait_until(self.is_quiet, what="alerts have ended")
        pause(RATE_WINDOW_S)  # what is averaged still shows what was before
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
        """Whether no alert fires, but those that look back for long."""
        return all(
            alert["state"] != "firing"
            or "window" in alert["labels"]
            or _is_about_load(alert["labels"])
            for alert in self.prometheus.alerts()
        )

    def fired(self, fault: Fault) -> set[str]:
        """Names of the alerts that the fault made fire."""
        return {name for name, state, _ in self._alerts(fault) if state == "firing"}

    def alert_timeline(self, fault: Fault) -> str:
        """Which alerts were there during the fault, since when and about whom: for a person."""
        _, during = self.faults[fault]
        lasted = f"{fault.value} for {during.end_s - during.start_s:.0f} s"
        return "\n".join([lasted, *(f"  {text}" for _, _, text in self._alerts(fault))])

    def _alerts(self, fault: Fault) -> list[tuple[str, str, str]]:
        """Name, state and a line about each."""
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
    """Lets so much time pass."""
    start_s = time.time()
    pause(duration_s)
    return Span(start_s, time.time())


def _is_about_load(labels: Mapping[str, str]) -> bool:
    """Of an alert that is right to fire wherever a test's machine is overloaded, or one bartender
    with a hundred orders a minute."""
    return labels["alertname"] in {"DiskSlow", "OrderLatencyBurn", "OrdersWaiting"}
