"""Runs an alert rule against synthetic series, one sample per minute, with `promtool test
rules`."""

import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bitebyte_monitoring.alerts import ALERTS, GROUPS
from bitebyte_monitoring.rules import Alert, Group, Recording, rules_document

RECORDINGS = [rule for group in GROUPS for rule in group.rules if isinstance(rule, Recording)]
_LABEL = re.compile(r'(\w+)=("[^"]*")')
BAR = 'job="bitebyte",namespace="bar",barcluster="night-owl"'


@dataclass(frozen=True)
class Rehearsal:
    """A test scenario for one alert: its input series and when it must fire. Times are in
    minutes."""

    alert: str
    about: str
    """A description of the scenario, shown when it fails."""
    series: Mapping[str, str]
    """The values of each series, keyed like `up{instance="node-1"}`. The labels of `target` are
    added unless the key sets them."""
    quiet_at: tuple[int, ...] = ()
    fires_at: tuple[int, ...] = ()
    over_at: tuple[int, ...] = ()
    """The minutes at which the alert must have resolved."""
    window: str = ""
    says: str = ""
    """The expected summary of the firing alert. If empty, the summary is not checked."""
    target: str = BAR

    @property
    def pace(self) -> int:
        """The evaluation interval in minutes. Long windows are evaluated less often."""
        return 5 if self.window in ("6h", "1d", "3d") else 1

    def rules(self) -> dict[str, Any]:
        """Returns the alert and its recording rules. The summary is copied into a label, because
        queries cannot match annotations."""
        [alert] = [one for one in ALERTS if (one.name, one.window) == (self.alert, self.window)]
        document = rules_for([alert])
        rule = document["groups"][0]["rules"][-1]
        rule["labels"]["says"] = alert.summary
        return document

    def as_test(self) -> dict[str, Any]:
        """Returns this scenario as a test case for `promtool test rules`."""
        chosen = f'alertname="{self.alert}",alertstate="firing"'
        chosen += f',says="{self.says}"' if self.says else ""
        expected = {
            **dict.fromkeys((*self.quiet_at, *self.over_at), 0),
            **dict.fromkeys(self.fires_at, 1),
        }
        return {
            "name": f"{self.alert}: {self.about}",
            "interval": "1m",
            "input_series": [
                {"series": name, "values": values}
                for name, values in self.labelled_series().items()
            ],
            "promql_expr_test": [
                {
                    "expr": f"(count(ALERTS{{{chosen}}}) or vector(0)) > bool 0",
                    "eval_time": f"{minute}m",
                    "exp_samples": [{"labels": "{}", "value": value}],
                }
                for minute, value in expected.items()
            ],
        }

    def labelled_series(self) -> dict[str, str]:
        """Returns `series` with the target's labels added."""
        return {self._complete(name): values for name, values in self.series.items()}

    def _complete(self, series: str) -> str:
        name, _, own = series.rstrip("}").partition("{")
        labels = dict(_LABEL.findall(f"{self.target},{own}"))
        return f"{name}{{{','.join(f'{label}={value}' for label, value in labels.items())}}}"


def rules_for(alerts: Sequence[Alert]) -> dict[str, Any]:
    """Returns a rule file with these alerts and the recording rules that they read."""
    read = (one for one in RECORDINGS if any(one.record in alert.expr for alert in alerts))
    return rules_document([Group("rehearsed", (*read, *alerts))])


def promtool(*arguments: str | Path) -> str:
    """Runs promtool, asserts that it succeeds, and returns its output."""
    done = subprocess.run(["promtool", *arguments], capture_output=True, text=True, check=False)
    failures = re.sub(r"Unit Testing: .*\n +SUCCESS\n+", "", done.stdout)
    assert done.returncode == 0, failures + done.stderr
    return done.stdout


def level(*parts: tuple[float, int]) -> str:
    """Builds a gauge's values from consecutive (value, minutes) pairs."""
    return " ".join(f"{value:g}+0x{minutes - 1}" for value, minutes in parts)


def gone(minutes: int) -> str:
    """Builds a gap of at least two minutes, as when a target or series disappears. The stale
    marker stops Prometheus from repeating the last value."""
    return f"stale _x{minutes - 1}"


def climb(*parts: tuple[float, int], start: float = 0) -> str:
    """Builds a counter's values from consecutive (increase per minute, minutes) pairs."""
    written: list[str] = []
    for more, minutes in parts:
        written.append(f"{start:g}+{more:g}x{minutes - 1}")
        start += more * minutes
    return " ".join(written)
