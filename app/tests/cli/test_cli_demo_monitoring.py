"""`make demo MONITORING=1` adds Prometheus, and the demo keeps running without it."""

import asyncio
from dataclasses import replace
from pathlib import Path

import pytest

from bitebyte.demo.data_folder import read_or_draw_cluster
from bitebyte.demo.messages import where_to_look
from bitebyte.demo.monitoring import run_prometheus
from bitebyte.demo.plan import DemoOptions, NodePlan, node_command, plan_nodes
from bitebyte_e2e.waiting import DEADLINE_S

OPTIONS = DemoOptions(data_dir=Path("data"), metrics_port=9180, rules_path=Path("/rules.yaml"))


def plans(options: DemoOptions) -> tuple[NodePlan, ...]:
    return plan_nodes(options, read_or_draw_cluster(options.data_dir))


def test_demo_nodes_expose_metrics_only_when_monitoring_is_on(tmp_path: Path) -> None:
    options = replace(OPTIONS, data_dir=tmp_path)
    assert "127.0.0.1:9182" in last_node_command(options)
    assert "--metrics-listen" not in last_node_command(replace(options, rules_path=None))


def last_node_command(options: DemoOptions) -> tuple[str, ...]:
    nodes = plans(options)
    return node_command(nodes[-1], nodes, cluster_id=1, site_dir=None, entry=None)


def test_demo_prints_the_prometheus_url_or_how_to_install_it() -> None:
    assert "http://127.0.0.1:9183/alerts" in where_to_look(OPTIONS, has_prometheus=True)
    assert "apt-get install prometheus" in where_to_look(OPTIONS, has_prometheus=False)


def test_prometheus_exit_is_reported_and_does_not_stop_the_demo(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    options = replace(OPTIONS, data_dir=tmp_path)
    asyncio.run(asyncio.wait_for(run_prometheus("false", options, plans(options)), DEADLINE_S))
    assert str(tmp_path / "prometheus" / "prometheus.log") in capsys.readouterr().out
