"""Every query uses only existing metrics and labels, so renaming or dropping one fails a test."""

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
def test_panel_uses_only_catalogued_metrics_and_labels(
    panel: Panel, known: dict[str, Known]
) -> None:
    for query in panel.queries:
        labels = labels_of(query.expr, known)
        assert set(re.findall(r"{{(\w+)}}", query.legend)) <= labels, query
        assert query.legend or not labels, f"the query needs a legend: {query.expr}"


@pytest.mark.parametrize("alert", ALERTS, ids=lambda alert: f"{alert.name}{alert.window}")
def test_alert_uses_only_catalogued_metrics_and_labels(
    alert: Alert, known: dict[str, Known]
) -> None:
    labels = labels_of(alert.expr, known)
    assert set(re.findall(r"\$labels\.(\w+)", alert.summary + full_description(alert))) <= labels


def test_leader_change_annotation_uses_only_catalogued_metrics(known: dict[str, Known]) -> None:
    assert labels_of(LEADER_CHANGES, known)


@pytest.mark.parametrize("board", BOARDS, ids=lambda board: board.uid)
def test_dashboard_variables_are_existing_labels_that_the_panels_filter_by(
    board: Board, known: dict[str, Known]
) -> None:
    """Otherwise choosing a cluster in a dashboard would not show its data."""
    asked = "".join(query.expr for panel in board.panels for query in panel.queries)
    for variable in json.loads(board_json(board))["templating"]["list"]:
        if variable["type"] == "query":
            called = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["definition"])
            assert called is not None
            assert called[2] in labels_of(called[1], known)
            assert f'{called[2]}=~"${variable["name"]}"' in asked


def test_panels_request_exemplars_only_from_metrics_that_have_them(known: dict[str, Known]) -> None:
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


def test_query_check_fails_if_any_used_metric_is_renamed(known: dict[str, Known]) -> None:
    for name in {name for query in every_query() for name in series_of(query)}:
        without = {other: series for other, series in known.items() if other != name}
        assert not all(is_valid(query, without) for query in every_query()), name


def test_query_check_fails_if_a_used_label_is_dropped(known: dict[str, Known]) -> None:
    dropped = {**known, "bitebyte_orders_total": Known("counter")}
    wrong = Query('sum by (outcome) (rate(bitebyte_orders_total{job="bitebyte"}[5m]))')
    assert is_valid(wrong.expr, known)
    assert not is_valid(wrong.expr, dropped)


def is_valid(query: str, known: dict[str, Known]) -> bool:
    try:
        labels_of(query, known)
    except WrongQuery:
        return False
    return True
