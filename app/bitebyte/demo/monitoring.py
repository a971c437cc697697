"""Runs a Prometheus that scrapes the demo's nodes, if one is installed.

<data>/prometheus/prometheus.json  its configuration
<data>/prometheus/prometheus.log   its output
"""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from bitebyte.demo.child_process import running
from bitebyte.demo.messages import say
from bitebyte.demo.plan import HOST, DemoOptions, NodePlan

SCRAPE_INTERVAL: Final = "5s"
"""Short, so that a user who kills a node sees the effect promptly."""
STORED_BYTES_MAX: Final = "512MB"
"""Enough for weeks of metrics from three nodes."""


def prometheus_configuration(plans: Sequence[NodePlan], rules_path: Path) -> bytes:
    """Returns the configuration as JSON, which is valid YAML. The rules depend on the job name."""
    configuration = {
        "global": {"scrape_interval": SCRAPE_INTERVAL, "evaluation_interval": SCRAPE_INTERVAL},
        "rule_files": [str(rules_path)],
        "scrape_configs": [
            {
                "job_name": "bitebyte",
                "static_configs": [
                    {
                        "targets": [f"{HOST}:{plan.metrics_port}"],
                        "labels": {"instance": plan.name},
                    }
                    for plan in plans
                ],
            }
        ],
    }
    return json.dumps(configuration, indent=2).encode()


async def run_prometheus(program: str, options: DemoOptions, plans: Sequence[NodePlan]) -> None:
    """Runs Prometheus until it exits or the task is cancelled. Requires `options.rules_path`.
    Raises OSError."""
    assert options.rules_path is not None
    folder = options.data_dir / "prometheus"
    configuration_path, log_path = folder / "prometheus.json", folder / "prometheus.log"
    folder.mkdir(exist_ok=True)
    configuration_path.write_bytes(prometheus_configuration(plans, options.rules_path))
    command = (
        program,
        f"--config.file={configuration_path}",
        f"--storage.tsdb.path={folder / 'data'}",
        f"--storage.tsdb.retention.size={STORED_BYTES_MAX}",
        f"--web.listen-address={HOST}:{options.prometheus_port}",
        "--enable-feature=exemplar-storage",
    )
    async with running(command, log_path) as process:
        await process.wait()
    say(f"Prometheus has exited; see {log_path}. The bar keeps running without it.")
