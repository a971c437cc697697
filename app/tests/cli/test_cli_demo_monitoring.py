"""What `make demo MONITORING=1` adds, and that the bar does not depend on it."""

import asyncio
import random
from dataclasses import replace
from pathlib import Path

from bitebyte.demo.cluster_file import draw_cluster
from bitebyte.demo.messages import where_to_look
from bitebyte.demo.monitoring import run_prometheus
from bitebyte.demo.plan import DemoOptions, NodePlan, node_command, plan_nodes
from bitebyte_e2e.waiting import DEADLINE_S

OPTIONS = DemoOptions(data_dir=Path("data"), metrics_port=9180, rules_path=Path("/rules.yaml"))


def plans(options: DemoOptions) -> tuple[NodePlan, ...]:
    return plan_nodes(options, draw_cluster(random.Random(7).getrandbits))


def test_nodes_show_metrics_only_if_somebody_looks() -> None:
    assert "127.0.0.1:9182" in command_of_the_last(OPTIONS)
    assert "--metrics-listen" not in command_of_the_last(replace(OPTIONS, rules_path=None))


def command_of_the_last(options: DemoOptions) -> tuple[str, ...]:
    nodes = plans(options)
    return node_command(nodes[-1], nodes, python="python", cluster_id=1, site_dir=None, entry=None)


def test_the_reader_is_told_where_to_look_or_what_to_install() -> None:
    assert "http://127.0.0.1:9183/alerts" in where_to_look(OPTIONS, has_prometheus=True)
    assert "apt-get install prometheus" in where_to_look(OPTIONS, has_prometheus=False)


def test_a_prometheus_that_ends_is_told_of_and_ends_nothing_else(tmp_path: Path) -> None:
    options, said = replace(OPTIONS, data_dir=tmp_path), list[str]()

    async def scene() -> None:
        stopping = asyncio.Event()
        async with asyncio.timeout(DEADLINE_S):
            await run_prometheus(
                "false", options, plans(options), say=said.append, stopping=stopping
            )
        assert not stopping.is_set()

    asyncio.run(scene())
    assert [str(tmp_path / "prometheus" / "prometheus.log") in text for text in said] == [True]
