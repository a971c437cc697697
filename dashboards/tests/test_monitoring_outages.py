"""No alert depends on a series that a failure removes.

Every rehearsal in which an alert fires is repeated with a restart of the processes, and with the
permanent loss of each source of its series. A new alert needs a rehearsal, so it is tested too.
"""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from alert_rehearsals import REHEARSALS
from promql_reading import series_of
from rehearsal import Rehearsal, promtool, rules_for
from series_sources import AFTER_RESTART, SET_TO_START_TIME, SOURCES, TARGET, Source

from bitebyte_monitoring.alerts import ALERTS, GROUPS
from bitebyte_monitoring.rules import Recording

pytestmark = pytest.mark.part("components")


RESTART_MINUTES = 2
OUTAGE_MINUTES = 20
"""Longer than an alert remembers a series that has vanished."""

Values = list[float | None]
"""One value per minute, or None while the series does not exist."""


@dataclass(frozen=True)
class Failure:
    """An alert's test scenario, at the first minute in which the alert must fire."""

    rehearsal: Rehearsal

    @property
    def minute(self) -> int:
        return self.rehearsal.fires_at[0]

    @property
    def title(self) -> str:
        return f"{self.rehearsal.alert} {self.rehearsal.about}"

    def series(self) -> dict[str, Values]:
        return {name: parse(values) for name, values in self.rehearsal.labelled_series().items()}

    def restarted(self) -> dict[str, Values]:
        """Every process stops in the next minute, and starts again while the failure lasts."""
        stop, start = self.minute + 1, self.minute + 1 + RESTART_MINUTES
        found: dict[str, Values] = {}
        for series, values in self.series().items():
            is_target = name_of(series) == "up"
            down = [0 if is_target and one is not None else None for one in values[stop:start]]
            found[series] = [*values[:stop], *down, *after_restart(name_of(series), values, start)]
        return found

    def without(self, source: Source) -> dict[str, Values]:
        """The source fails in the next minute. Only its symptoms remain."""
        stop = self.minute + 1
        found = {series: [*values[:stop], None] for series, values in self.series().items()}
        member = f'job="bitebyte",namespace="bar",barcluster="{source.cluster}",instance="last"'
        for name, value in source.symptoms.items():
            found[f"{name}{{{member}}}"] = [None] * stop + [value] * OUTAGE_MINUTES
        return found


FAILURES = [Failure(rehearsal) for rehearsal in REHEARSALS if rehearsal.fires_at]


def name_of(series: str) -> str:
    return series.partition("{")[0]


def parse(text: str) -> Values:
    """Expands promtool's notation, such as `5+1x3 stale _x2`."""
    values: Values = []
    for part in text.split():
        if found := re.fullmatch(r"(-?[\d.]+(?:e\+?\d+)?)([+-].+)x(\d+)", part):
            first, step, count = float(found[1]), float(found[2]), int(found[3])
            values += [first + step * minute for minute in range(count + 1)]
        else:
            values += [None] * (1 if part == "stale" else int(part.removeprefix("_x")))
    return values


def after_restart(name: str, values: Values, start: int) -> Values:
    later = values[start:]
    if name.endswith(("_total", "_bucket", "_count")):
        return [None if one is None else one - (later[0] or 0) for one in later]
    if name in SET_TO_START_TIME:
        return [None if one is None else start * 60 for one in later]
    return [None if one is None else AFTER_RESTART.get(name, one) for one in later]


def firing(alertname: str, minutes: range) -> Iterator[dict[str, Any]]:
    for minute in minutes:
        yield {
            "expr": f'group(ALERTS{{alertstate="firing",alertname=~"{alertname}"}})',
            "eval_time": f"{minute}m",
            "exp_samples": [{"labels": "{}", "value": 1}],
        }


def write_test(
    folder: Path,
    title: str,
    rules: Mapping[str, Any],
    series: Mapping[str, Values],
    expected: list[dict[str, Any]],
    pace: int = 1,
) -> None:
    name = re.sub(r"\W+", "-", title)
    inputs = [
        {"series": one, "values": " ".join("stale" if v is None else f"{v:f}" for v in values)}
        for one, values in series.items()
    ]
    document = {
        "rule_files": [f"{name}.rules"],
        "evaluation_interval": f"{pace}m",
        "tests": [{"interval": "1m", "input_series": inputs, "promql_expr_test": expected}],
    }
    (folder / f"{name}.rules").write_text(json.dumps(rules))
    (folder / f"{name}.test").write_text(json.dumps(document))


def test_every_series_of_a_rule_has_one_source() -> None:
    rules = [rule for group in GROUPS for rule in group.rules]
    recorded = {rule.record for rule in rules if isinstance(rule, Recording)}
    read = {name for rule in rules for name in series_of(rule.expr)} - recorded
    declared = [name for source in SOURCES for name in source.series]
    assert sorted(declared) == sorted(read), "see series_sources.py"


def test_every_alert_has_a_firing_scenario_for_the_outage_tests() -> None:
    assert {one.rehearsal.alert for one in FAILURES} == {alert.name for alert in ALERTS}


def test_alerts_keep_firing_during_and_after_a_restart(tmp_path: Path) -> None:
    """A rehearsal's failure must last for four minutes after its first `fires_at`."""
    for failure in FAILURES:
        rehearsal = failure.rehearsal
        minutes = range(failure.minute, failure.minute + RESTART_MINUTES + 3)
        expected = list(firing(rehearsal.alert, minutes))
        rules = rehearsal.rules()
        write_test(tmp_path, failure.title, rules, failure.restarted(), expected, rehearsal.pace)
    promtool("test", "rules", *sorted(tmp_path.glob("*.test")))


@pytest.mark.parametrize("source", SOURCES, ids=lambda source: source.name)
def test_alerts_whose_series_vanish_fire_until_another_takes_over(
    source: Source, tmp_path: Path
) -> None:
    for failure in FAILURES:
        # The slower burn rates read the same series as the fastest.
        if failure.rehearsal.pace > 1 or source.series.isdisjoint(map(name_of, failure.series())):
            continue
        names = (failure.rehearsal.alert, source.reported_by)
        end = failure.minute + OUTAGE_MINUTES
        expected = list(firing(source.reported_by, range(end, end + 1)))
        if source is not TARGET:  # deleting a cluster also removes its targets, and must not page
            expected += firing("|".join(names), range(failure.minute, end))
        windows = ("", "1h", failure.rehearsal.window)
        rules = rules_for([one for one in ALERTS if one.name in names and one.window in windows])
        write_test(tmp_path, failure.title, rules, failure.without(source), expected)
    promtool("test", "rules", *sorted(tmp_path.glob("*.test")))


def test_alerts_end_when_their_cluster_is_deleted(tmp_path: Path) -> None:
    targets = [
        f'up{{job="bitebyte",namespace="bar",barcluster="{name}",instance="last"}}'
        for name in ("night-owl", "day")
    ]
    for failure in FAILURES:
        rehearsal = failure.rehearsal
        if rehearsal.alert in ("BarDown", "BarAbsent", "OperatorDown") or rehearsal.pace > 1:
            continue
        series = failure.without(TARGET) | dict.fromkeys(
            targets, [1] * (failure.minute + 1) + [None]
        )
        quiet = [
            {"expr": "ALERTS", "eval_time": f"{failure.minute + later}m", "exp_samples": []}
            for later in (5, OUTAGE_MINUTES)
        ]
        write_test(tmp_path, failure.title, rehearsal.rules(), series, quiet)
    promtool("test", "rules", *sorted(tmp_path.glob("*.test")))
