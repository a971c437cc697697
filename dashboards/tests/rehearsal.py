"""An alert played through with made-up numbers, one a minute, by Prometheus's own test runner."""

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
    """What happens, and when the alert has to fire. Times are in minutes."""

    alert: str
    about: str
    """What the numbers tell, for whoever reads a failure."""
    series: Mapping[str, str]
    """By name and own labels, as `up{instance="node-1"}`; those of the target that it does not name
    itself are added."""
    quiet_at: tuple[int, ...] = ()
    fires_at: tuple[int, ...] = ()
    over_at: tuple[int, ...] = ()
    """When it has ended."""
    window: str = ""
    says: str = ""
    """The summary while it fires, where it names something."""
    target: str = BAR

    @property
    def pace(self) -> int:
        """Minutes between two evaluations: days need no closer look."""
        return 5 if self.window in ("6h", "1d", "3d") else 1

    def rules(self) -> dict[str, Any]:
        """The alert with the rules that it stands on. What it says becomes a label, because only
        labels can be asked for."""
        [alert] = [one for one in ALERTS if (one.name, one.window) == (self.alert, self.window)]
        document = rules_for([alert])
        rule = document["groups"][0]["rules"][-1]
        rule["labels"]["says"] = alert.summary
        return document

    def as_test(self) -> dict[str, Any]:
        """For `promtool test rules`."""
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
    """What Prometheus's own tool says; it must be content."""
    done = subprocess.run(["promtool", *arguments], capture_output=True, text=True, check=False)
    failures = re.sub(r"Unit Testing: .*\n +SUCCESS\n+", "", done.stdout)
    assert done.returncode == 0, failures + done.stderr
    return done.stdout


def level(*parts: tuple[float, int]) -> str:
    """A gauge: value and for how many minutes, one after the other."""
    return " ".join(f"{value:g}+0x{minutes - 1}" for value, minutes in parts)


def gone(minutes: int) -> str:
    """No number for so long, at least two minutes: the target is gone, or shows the series no more.
    Prometheus notes that, and does not go on with the last number."""
    return f"stale _x{minutes - 1}"


def climb(*parts: tuple[float, int], start: float = 0) -> str:
    """A counter: how much more a minute and for how many minutes, one after the other."""
    written: list[str] = []
    for more, minutes in parts:
        written.append(f"{start:g}+{more:g}x{minutes - 1}")
        start += more * minutes
    return " ".join(written)
