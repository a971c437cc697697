"""Every query asks for what is there. Rename a metric, drop a label, and one of these fails."""

import json
import re

import pytest
from known_metrics import PROMETHEUS_OWN, Known, catalogued, recorded
from promql_reading import WrongQuery, labels_of, series_of

from bitebyte_monitoring.alerts import ALERTS, GROUPS
from bitebyte_monitoring.boards import BOARDS
from bitebyte_monitoring.grafana import LEADER_CHANGES, board_json
from bitebyte_monitoring.panels import Board, Panel, Query
from bitebyte_monitoring.rules import Alert, Recording, full_description

SUFFIXES = re.compile(r"_(bucket|sum|count)$")


@pytest.fixture(scope="module")
def known() -> dict[str, Known]:
    found = catalogued() | PROMETHEUS_OWN
    for group in GROUPS:
        for rule in group.rules:
            if isinstance(rule, Recording):
                found[rule.record] = recorded(labels_of(rule.expr, found))
    return found


PANELS = [panel for board in BOARDS for panel in board.panels]


@pytest.mark.parametrize("panel", PANELS, ids=lambda panel: panel.title)
def test_a_panel_asks_for_what_the_catalogue_has(panel: Panel, known: dict[str, Known]) -> None:
    for query in panel.queries:
        labels = labels_of(query.expr, known)
        assert set(re.findall(r"{{(\w+)}}", query.legend)) <= labels, query
        assert query.legend or not labels, f"nothing tells the lines apart: {query.expr}"


@pytest.mark.parametrize("alert", ALERTS, ids=lambda alert: f"{alert.name}{alert.window}")
def test_an_alert_asks_for_what_the_catalogue_has(alert: Alert, known: dict[str, Known]) -> None:
    labels = labels_of(alert.expr, known)
    assert set(re.findall(r"\$labels\.(\w+)", alert.summary + full_description(alert))) <= labels


def test_the_lines_of_leader_changes_are_of_the_catalogue(known: dict[str, Known]) -> None:
    assert labels_of(LEADER_CHANGES, known)


@pytest.mark.parametrize("board", BOARDS, ids=lambda board: board.uid)
def test_choices_are_labels_that_the_panels_ask_for(board: Board, known: dict[str, Known]) -> None:
    """Else a reader who chooses a bar sees nothing of it."""
    asked = "".join(query.expr for panel in board.panels for query in panel.queries)
    for variable in json.loads(board_json(board))["templating"]["list"]:
        if variable["type"] == "query":
            called = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["definition"])
            assert called is not None
            assert called[2] in labels_of(called[1], known)
            assert f'{called[2]}=~"${variable["name"]}"' in asked


def test_only_histograms_with_exemplars_are_asked_for_them(known: dict[str, Known]) -> None:
    asked = [query for panel in PANELS for query in panel.queries if query.has_exemplars]
    assert asked
    for query in asked:
        [name] = series_of(query.expr)
        assert SUFFIXES.sub("", name) in with_exemplars()


def with_exemplars() -> set[str]:
    from bitebyte.telemetry.metrics import Metrics

    return {metric.name for metric in Metrics().registry.metrics if metric.has_exemplars}


def every_query() -> list[str]:
    shown = [query.expr for panel in PANELS for query in panel.queries]
    return shown + [rule.expr for group in GROUPS for rule in group.rules]


def test_a_renamed_metric_is_noticed(known: dict[str, Known]) -> None:
    """Whatever series of the catalogue is in use."""
    for name in {name for query in every_query() for name in series_of(query)}:
        without = {other: series for other, series in known.items() if other != name}
        assert not all(is_right(query, without) for query in every_query()), name


def test_a_dropped_label_is_noticed(known: dict[str, Known]) -> None:
    """Of those that a query names."""
    dropped = {**known, "bitebyte_orders_total": Known("counter")}
    wrong = Query('sum by (outcome) (rate(bitebyte_orders_total{job="bitebyte"}[5m]))')
    assert is_right(wrong.expr, known)
    assert not is_right(wrong.expr, dropped)


def is_right(query: str, known: dict[str, Known]) -> bool:
    try:
        labels_of(query, known)
    except WrongQuery:
        return False
    return True
