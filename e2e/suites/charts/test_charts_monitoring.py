"""The optional Prometheus and Grafana objects of the operator's chart."""

import json
from typing import Any

import pytest

from bitebyte_e2e.charts.helm import Helm, HelmError, only
from bitebyte_e2e.charts.operands import operands
from bitebyte_monitoring.alerts import GROUPS
from bitebyte_monitoring.boards import BOARDS
from bitebyte_monitoring.expressions import NODES, OPERATORS
from bitebyte_monitoring.grafana import board_json
from bitebyte_monitoring.rules import STANDARD_SEVERITIES, rules_document

CHART = "bitebyte-operator"
API = ["monitoring.coreos.com/v1"]

Json = dict[str, Any]


def rendered(helm: Helm, monitoring: Json, **options: Any) -> list[Json]:
    return helm.objects(CHART, {"monitoring": monitoring}, release=CHART, **options)


def replaced(monitor: Json) -> dict[str, str]:
    """Maps each label that relabeling adds to its fixed value or source label."""
    [endpoint] = monitor["spec"]["podMetricsEndpoints"]
    return {
        rule["targetLabel"]: rule.get("replacement") or rule["sourceLabels"][0]
        for rule in endpoint["relabelings"]
    }


def test_pod_monitors_set_the_labels_that_dashboards_query(helm: Helm) -> None:
    asked = {"podMonitor": {"create": True, "labels": {"prometheus": "main"}}}
    objects = rendered(helm, asked, api_versions=API)
    operator = only(objects, "PodMonitor", CHART)
    bars = only(objects, "PodMonitor", f"{CHART}-bars")
    assert operator["metadata"]["labels"]["prometheus"] == "main"
    pod = only(objects, "Deployment")["spec"]["template"]["metadata"]
    assert operator["spec"]["selector"]["matchLabels"].items() <= pod["labels"].items()
    assert replaced(operator)["job"] == OPERATORS
    assert replaced(bars)["job"] == NODES
    assert set(replaced(bars)) == {"job", "instance", "barcluster"}
    assert bars["spec"]["namespaceSelector"] == {"matchNames": ["bar"]}


def test_pod_monitor_matches_the_labels_and_port_of_member_pods(helm4: Helm) -> None:
    objects = rendered(helm4, {"podMonitor": {"create": True}}, api_versions=API)
    bars = only(objects, "PodMonitor", f"{CHART}-bars")["spec"]
    bar = operands(only(helm4.objects("bitebyte"), "BarCluster"))
    pod = only(bar, "StatefulSet")["spec"]["template"]
    assert bars["selector"]["matchLabels"].items() <= pod["metadata"]["labels"].items()
    ports = {port["name"] for one in pod["spec"]["containers"] for port in one["ports"]}
    assert bars["podMetricsEndpoints"][0]["port"] in ports


def test_cluster_wide_pod_monitor_selects_all_namespaces(helm: Helm) -> None:
    values = {"clusterWide": True, "monitoring": {"podMonitor": {"create": True}}}
    objects = helm.objects(CHART, values, release=CHART, api_versions=API)
    assert only(objects, "PodMonitor", f"{CHART}-bars")["spec"]["namespaceSelector"] == {
        "any": True
    }


@pytest.mark.parametrize("asked", ["podMonitor", "alerts"])
def test_monitoring_objects_are_refused_without_the_prometheus_operator(
    helm: Helm, asked: str
) -> None:
    with pytest.raises(HelmError, match=rf"monitoring\.{asked}\.create needs"):
        rendered(helm, {asked: {"create": True}})


def test_rendered_alerts_match_their_definitions_and_use_the_configured_urls(helm: Helm) -> None:
    addresses = {"grafanaUrl": "https://grafana.example", "repositoryUrl": "https://git.example/"}
    objects = rendered(helm, {"alerts": {"create": True}, **addresses}, api_versions=API)
    groups = only(objects, "PrometheusRule")["spec"]["groups"]
    shown = [rule for group in groups for rule in group["rules"]]
    for rule in shown:
        if "alert" in rule:
            texts = rule["annotations"]
            assert texts["runbook_url"] == f"https://git.example/docs/runbooks/{rule['alert']}.md"
            assert texts["dashboard_url"].startswith("https://grafana.example/d/bitebyte-")
    defined = [rule for group in rules_document(GROUPS)["groups"] for rule in group["rules"]]
    assert [rule["expr"] for rule in shown] == [rule["expr"] for rule in defined]


@pytest.mark.parametrize("manual", ["https://docs.example/bar", "https://docs.example/bar/"])
def test_runbook_links_lead_to_the_manual(helm: Helm, manual: str) -> None:
    asked = {"alerts": {"create": True}, "dashboards": {"create": True}}
    addresses = {"manualUrl": manual, "repositoryUrl": "https://git.example/"}
    text = json.dumps(rendered(helm, asked | addresses, api_versions=API))
    assert '"runbook_url": "https://docs.example/bar/docs/runbooks/BarDown/"' in text
    assert r"\"url\":\"https://docs.example/bar/docs/runbooks/RaftNoLeader/\"" in text
    assert "git.example" not in text


def test_without_an_address_there_are_no_runbook_links(helm: Helm) -> None:
    asked = {"alerts": {"create": True}, "dashboards": {"create": True}}
    objects = rendered(helm, asked, api_versions=API)
    assert "runbook_url" not in json.dumps(objects)
    maps = [item["data"] for item in objects if item["kind"] == "ConfigMap"]
    assert {name: json.loads(text) for data in maps for name, text in data.items()} == {
        f"{board.uid}.json": json.loads(board_json(board)) for board in BOARDS
    }


def test_every_dashboard_is_a_config_map_that_grafana_finds(helm: Helm) -> None:
    asked = {"dashboards": {"create": True}, "repositoryUrl": "https://git.example/"}
    maps = [item for item in rendered(helm, asked) if item["kind"] == "ConfigMap"]
    files = [file for item in maps for file in item["data"].items()]
    assert {name for name, _ in files} == {f"{board.uid}.json" for board in BOARDS}
    assert all(item["metadata"]["labels"]["grafana_dashboard"] == "1" for item in maps)
    for _, text in files:
        links = [link for panel in json.loads(text)["panels"] for link in panel.get("links", ())]
        assert links
        assert all(link["url"].startswith("https://git.example/docs/runbooks/") for link in links)


def test_offline_rendering_keeps_the_released_severities_unless_overridden(helm: Helm) -> None:
    def labels(groups: list[Json]) -> list[Json | None]:
        return [rule.get("labels") for group in groups for rule in group["rules"]]

    for chosen in ({}, STANDARD_SEVERITIES):
        asked = {"create": True, "severities": {key.value: one for key, one in chosen.items()}}
        rule = only(rendered(helm, {"alerts": asked}, api_versions=API), "PrometheusRule")
        expected = rules_document(GROUPS, is_standard=bool(chosen))
        assert labels(rule["spec"]["groups"]) == labels(expected["groups"])
