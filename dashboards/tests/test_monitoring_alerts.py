"""promtool checks that every alert fires when it must, stays quiet otherwise, and resolves."""

import json
import re
import shutil
from pathlib import Path

import pytest
from alert_rehearsals import REHEARSALS
from operator_rehearsals import CONDITION, DELETION
from rehearsal import Rehearsal, gone, level, promtool, rules_for

from bitebyte_monitoring.alerts import ALERTS
from bitebyte_monitoring.files import REPOSITORY, generated_files
from bitebyte_monitoring.rules import Alert, Severity

pytestmark = pytest.mark.part("components")


RULES = REPOSITORY / "dashboards" / "rules.yaml"
UNDELAYED = {"RaftLeaderFlapping", "IngredientLow"}
"""The first has a long window of its own, and the second repeats what the node has decided."""


def test_prometheus_accepts_the_rules() -> None:
    assert "SUCCESS" in promtool("check", "rules", "--lint=all", "--lint-fatal", RULES)


def test_generated_monitoring_files_are_up_to_date() -> None:
    differing = [
        name
        for name, text in generated_files().items()
        if not (REPOSITORY / name).exists() or (REPOSITORY / name).read_text() != text
    ]
    assert not differing, "run `make dashboards`, and commit what it writes"


def test_every_alert_has_a_scenario_in_which_it_is_quiet_fires_and_resolves() -> None:
    complete = {
        (rehearsal.alert, rehearsal.window)
        for rehearsal in REHEARSALS
        if rehearsal.quiet_at and rehearsal.fires_at and rehearsal.over_at
    }
    first_of_burns = {(alert.name, alert.window) for alert in ALERTS if alert.window in ("", "1h")}
    assert first_of_burns <= complete
    assert {"1h", "6h", "1d", "3d"} <= {window for _, window in complete}


def test_alerts_fire_and_resolve_as_their_scenarios_specify(tmp_path: Path) -> None:
    for number, rehearsal in enumerate(REHEARSALS):
        document = {
            "rule_files": [f"rules-{number}.json"],
            "evaluation_interval": f"{rehearsal.pace}m",
            "tests": [rehearsal.as_test()],
        }
        (tmp_path / f"rules-{number}.json").write_text(json.dumps(rehearsal.rules()))
        (tmp_path / f"test-{number}.json").write_text(json.dumps(document))
    promtool("test", "rules", *sorted(tmp_path.glob("test-*")))


def test_deleted_cluster_does_not_mute_a_new_one_with_its_name(tmp_path: Path) -> None:
    """The outage tests cannot use this scenario: they remove the members' series together with the
    operator's."""
    rehearsal = Rehearsal(
        alert="RaftNoLeader",
        about="a deleted cluster is restored under the same name, then loses its majority",
        series={
            'up{instance="node-1"}': level((1, 10)),
            'bitebyte_raft_has_leader{instance="node-1"}': level((0, 4), (1, 2), (0, 4)),
            CONDITION % "Initialized": level((1, 2), (0, 2), (1, 6)),
            DELETION: f"{level((1, 2))} {gone(8)}",
        },
        quiet_at=(1, 3, 5),
        fires_at=(8,),
    )
    document = {"rule_files": ["rules.json"], "tests": [rehearsal.as_test()]}
    (tmp_path / "rules.json").write_text(json.dumps(rehearsal.rules()))
    (tmp_path / "test.json").write_text(json.dumps(document))
    promtool("test", "rules", tmp_path / "test.json")


@pytest.mark.parametrize(
    ("name", "series", "value", "description"),
    [
        (
            "BackupLogBehind",
            'bitebyte_backup_log_archived_timestamp_seconds{namespace="bar",barcluster="owl",',
            -600,
            "The log was last archived 20m 0s ago. Orders that are not archived would be lost if "
            "every machine failed.\nFirst step on Kubernetes: "
            '`kubectl exec -n "bar" "statefulset/owl" -- bitebyte backup list`\n',
        ),
        (
            "BackupLogBehind",
            "bitebyte_backup_log_archived_timestamp_seconds{",
            -1.8e9,  # promtool's clock starts at 0, so this stands for the epoch
            "No member has archived the log since it started, so the backup store is probably "
            "unreachable or misconfigured. Orders that are not archived would be lost if every "
            "machine failed.\n",
        ),
        (
            "OrdersWaiting",
            'bitebyte_oldest_open_order_age_seconds{status="placed",',
            360,
            "The oldest new order has been waiting for 6m 0s.\n"
            'Check "Open orders" on the Orders & inventory dashboard.\n',
        ),
    ],
    ids=["kubernetes", "standalone", "staff"],
)
def test_a_notification_gives_the_first_step(
    name: str, series: str, value: float, description: str, tmp_path: Path
) -> None:
    rules = rules_for([alert for alert in ALERTS if alert.name == name])
    *_, rule = rules["groups"][0]["rules"]
    rule["annotations"] = {"description": rule["annotations"]["description"]}
    cluster = dict(re.findall(r'(namespace|barcluster)="(\w+)"', series))
    expected = {
        "exp_labels": rule["labels"] | cluster,
        "exp_annotations": {"description": f"{description}Runbook: docs/runbooks/{name}.md"},
    }
    test = {
        "interval": "1m",
        "input_series": [
            {"series": f'{series}job="bitebyte"}}', "values": level((value, 11))},
            {"series": f'up{{{series.partition("{")[2]}job="bitebyte"}}', "values": level((1, 11))},
        ],
        "alert_rule_test": [{"eval_time": "10m", "alertname": name, "exp_alerts": [expected]}],
    }
    (tmp_path / "rules.json").write_text(json.dumps(rules))
    (tmp_path / "test.json").write_text(json.dumps({"rule_files": ["rules.json"], "tests": [test]}))
    promtool("test", "rules", tmp_path / "test.json")


@pytest.mark.parametrize("alert", ALERTS, ids=lambda alert: f"{alert.name}{alert.window}")
def test_alert_has_a_short_summary_a_description_and_a_delay_unless_it_pages(alert: Alert) -> None:
    assert len(alert.summary) <= 80, "the summary is too long for a phone"
    assert not alert.summary.endswith(".")
    assert alert.description.endswith(".")
    assert alert.severity is Severity.PAGE or alert.wait != "0s" or alert.name in UNDELAYED


def test_prometheus_accepts_the_configuration_of_the_compose_stack(tmp_path: Path) -> None:
    shutil.copy(RULES.parent / "stack" / "compose" / "prometheus.yaml", tmp_path)
    shutil.copy(RULES.with_name("rules-standard.yaml"), tmp_path / "rules.yaml")
    assert "1 rule files found" in promtool("check", "config", tmp_path / "prometheus.yaml")
