"""`bitebyte doctor`, typed where something is wrong, and where nothing is."""

import json
import os
import shlex
import sys
from pathlib import Path
from typing import Any

from bitebyte_e2e.manual.runbook_shell import command_from_message, command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.cluster import Cluster

PATH = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
PAGE = REPOSITORY / "docs" / "operating" / "troubleshooting.md"
DOCTOR = command_from_page(PAGE, "~/bitebyte/bin/bitebyte doctor").rpartition("/")[2]


def examine(cluster: Cluster, name: str, *more: str) -> list[dict[str, Any]]:
    """What the doctor says, with the options of that node."""
    typed = shlex.join([*cluster.nodes[name].arguments, *more, "--json"])
    # Databases of tests may be in memory, which is a problem.
    return json.loads(run_line(f"{DOCTOR} {typed} || true", PATH=PATH))["findings"]


def worries(findings: list[dict[str, Any]]) -> str:
    """Apart from what this machine really lacks."""
    of_machine = {"disk", "disk speed", "clock", "memory", "room"}
    return "\n".join(
        one["text"] for one in findings if one["level"] != "ok" and one["about"] not in of_machine
    )


def test_a_node_that_runs_is_well_until_another_one_is_gone(cluster: Cluster) -> None:
    other = cluster.urls["node-3"]
    [worry] = worries(examine(cluster, "node-1", "--url", other)).splitlines()
    assert "without a backup" in worry
    cluster.kill("node-2")
    peer_port = cluster.nodes["node-2"].spec.peer_port
    assert f"unreachable at 127.0.0.1:{peer_port}" in worries(examine(cluster, "node-1"))
    cluster.start("node-2")


def test_wrong_options_are_named_with_where_the_right_ones_stand() -> None:
    told = run_line(f"{DOCTOR} --name Node_1 --cluster-id 5 --data-dir .", exit_code=1, PATH=PATH)
    assert "'Node_1' is not a DNS label" in told
    assert "--http-listen" in run_line(
        command_from_message(told, "bitebyte node --help"), PATH=PATH
    )
