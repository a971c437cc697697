"""A real node exports the series that alerts need, even if what they describe has never worked."""

import contextlib
import math
import time
from collections.abc import Generator
from pathlib import Path
from typing import Any

import httpx
import pytest
from alert_delivery import INFO_INHIBITOR, muting_alertmanager
from prometheus_client.parser import text_string_to_metric_families
from series_sources import AFTER_RESTART, DATABASE, MEMBER, PROCESS

from bitebyte_e2e.api.bar import IngredientPlan, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.monitoring.prometheus import Target, running_prometheus
from bitebyte_e2e.nodes.database_template import make_data_dir
from bitebyte_e2e.nodes.node_process import NodeProcess, NodeSpec
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.servers.backup_stores import s3_variables
from bitebyte_e2e.servers.fake_s3 import running_fake_s3
from bitebyte_e2e.waiting import wait_until
from bitebyte_monitoring.alerts.backups import BACKUPS_GROUP
from bitebyte_monitoring.alerts.inventory import INVENTORY_GROUP
from bitebyte_monitoring.expressions import NODES
from bitebyte_monitoring.rules import rules_document

pytestmark = pytest.mark.part("apiserver-and-tooling", order=8)


HASTENED_BY = 30
"""BackupLogBehind waits for 10 s, and remembers a series for 24 s."""
OPTIONAL = {
    "bitebyte_peer_healthy",
    "bitebyte_raft_state_diverged",
    "bitebyte_stock_available",
    "bitebyte_stock_threshold",
    "bitebyte_tls_certificate_expiry_timestamp_seconds",
}
"""Series per peer, ingredient or certificate. This node has none of those."""


@contextlib.contextmanager
def running_node(folder: Path, *arguments: str) -> Generator[NodeProcess]:
    spec = NodeSpec("node-1", 1, *free_ports(4), data_dir=folder / "data")
    options = (
        *("--name", spec.name, "--member", spec.member, "--cluster-id", "1"),
        *("--http-listen", f"{spec.host}:{spec.http_port}"),
        *("--peer-listen", f"{spec.host}:{spec.peer_port}"),
        *("--admin-listen", f"{spec.host}:{spec.admin_port}"),
        *("--metrics-listen", f"{spec.host}:{spec.metrics_port}"),
    )
    node = NodeProcess(spec, (*options, *arguments), folder / "node.log")
    node.start("--bootstrap")
    try:
        yield node
    finally:
        if node.is_running:
            node.stop()


def scrape(node: NodeProcess) -> dict[str, float]:
    """Returns one value per series name, or nothing until the node listens."""
    assert node.is_running, node.log_tail()
    try:
        text = httpx.get(node.spec.metrics_url, trust_env=False).text
    except httpx.TransportError:
        return {}
    families = text_string_to_metric_families(text)
    return {sample.name: sample.value for family in families for sample in family.samples}


def wait_for_series(node: NodeProcess, names: frozenset[str]) -> dict[str, float]:
    return wait_until(
        lambda: found if names <= (found := scrape(node)).keys() else None,
        what=", ".join(sorted(names)),
        interval_s=0.5,
    )


def test_node_that_starts_without_its_database_exports_outage_metrics(tmp_path: Path) -> None:
    (tmp_path / "dsn").write_text(f"postgresql://bitebyte@/postgres?host={tmp_path}")
    with running_node(tmp_path, "--database-dsn-file", str(tmp_path / "dsn")) as node:
        found = wait_for_series(node, PROCESS.series)
    assert {**MEMBER.symptoms, **DATABASE.symptoms}.items() <= {**found, "up": 1}.items()
    for name in AFTER_RESTART.keys() - MEMBER.series:
        assert found.get(name) == AFTER_RESTART[name]


def test_a_backup_store_that_never_worked_alerts_across_a_restart_until_it_works(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "password").write_text("four horses in a barn\n")
    make_data_dir(tmp_path / "data", migrated=True)
    options = (
        *("--data-dir", str(tmp_path / "data")),
        *("--backup-store", "s3://backups/bar"),
        *("--backup-password-file", str(tmp_path / "password")),
    )
    with contextlib.ExitStack() as stack:
        store = stack.enter_context(running_fake_s3())
        for name, value in s3_variables(store.url, "not-yet-valid", "unchecked").items():
            monkeypatch.setenv(name, value)
        node = stack.enter_context(running_node(tmp_path, *options))
        target = Target(f"127.0.0.1:{node.spec.metrics_port}", NODES, "node-1", {})
        rules = rules_document([BACKUPS_GROUP], hastened_by=HASTENED_BY)
        prometheus = stack.enter_context(running_prometheus(tmp_path / "prom", [target], rules))
        every_series = (PROCESS.series | MEMBER.series | DATABASE.series) - OPTIONAL

        def alerts() -> dict[str, dict[str, Any]]:
            return {one["labels"]["alertname"]: one for one in prometheus.alerts()}

        wait_for_series(node, every_series)
        wait_until(
            lambda: alerts().get("BackupLogBehind", {}).get("state") == "firing",
            what="BackupLogBehind",
        )
        before = alerts()
        assert set(before) == {"BackupLogBehind", "BackupMissing"}

        node.stop()
        node.start()
        found = wait_for_series(node, every_series)
        for name in AFTER_RESTART.keys() & MEMBER.series:
            assert found[name] == AFTER_RESTART[name]
        restarted_s = math.ceil(time.time())
        wait_until(
            lambda: prometheus.query_range(
                f"timestamp(up == 1) > {restarted_s}", start_s=restarted_s, end_s=time.time()
            ),
            what="a scrape of the new process",
        )
        assert {name: one["activeAt"] for name, one in alerts().items()} == {
            name: one["activeAt"] for name, one in before.items()
        }

        store.access_key = "not-yet-valid"
        wait_until(lambda: not alerts(), what="both alerts to resolve")
        assert any(key.endswith("manifest") for key in store.objects)


def test_a_low_bottle_reaches_the_bars_receiver_once_although_info_alerts_are_muted(
    tmp_path: Path,
) -> None:
    """The same rules with `severity: info` run for a second namespace, to show the muting."""
    make_data_dir(tmp_path / "data", migrated=True)
    rules: dict[str, Any] = {"groups": [{"name": "stack", "rules": [INFO_INHIBITOR]}]}
    for namespace, is_standard in (("standard", True), ("muted", False)):
        document = rules_document([INVENTORY_GROUP], hastened_by=150, is_standard=is_standard)
        [group] = document["groups"]
        for rule in group["rules"]:
            rule["expr"] = f'({rule["expr"]}) and on (namespace) up{{namespace="{namespace}"}}'
        rules["groups"].append(group | {"name": namespace})
    with contextlib.ExitStack() as stack:
        node = stack.enter_context(running_node(tmp_path, "--data-dir", str(tmp_path / "data")))
        address, receiver = stack.enter_context(muting_alertmanager(tmp_path))
        targets = [
            Target(f"127.0.0.1:{node.spec.metrics_port}", NODES, "node-1", {"namespace": one})
            for one in ("standard", "muted")
        ]
        stack.enter_context(
            running_prometheus(tmp_path / "prom", targets, rules, alertmanagers=[address])
        )
        wait_until(lambda: scrape(node).get("bitebyte_ready"), what="the node", interval_s=0.5)
        with Client(f"http://{node.spec.host}:{node.spec.http_port}") as owner:
            gin = IngredientPlan("Gin", "ml", initial="200", threshold="700")
            open_bar(owner, slug="owl", ingredients=(gin,), products=())

        def delivered() -> list[tuple[str, str, str]]:
            return [
                (event["receiver"], one["labels"]["namespace"], one["annotations"]["summary"])
                for event in receiver.events
                for one in event["alerts"]
                if one["labels"]["alertname"] == "IngredientLow"
            ]

        def muted() -> list[str]:
            query = {"active": "false", "unprocessed": "false", "filter": "alertname=IngredientLow"}
            found = httpx.get(f"http://{address}/api/v2/alerts", params=query, trust_env=False)
            return [one["labels"]["namespace"] for one in found.json()]

        wait_until(lambda: delivered() and muted(), what="both alerts", interval_s=0.5)
        assert delivered() == [("bar", "standard", "Low stock: Gin")]
        assert muted() == ["muted"]
