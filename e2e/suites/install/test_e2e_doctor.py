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
    """Runs `bitebyte doctor` with the node's options and returns its findings."""
    typed = shlex.join([*cluster.nodes[name].arguments, *more, "--json"])
    # Test databases may be in memory, which the doctor reports with a failing exit code.
    return json.loads(run_line(f"{DOCTOR} {typed} || true", PATH=PATH))["findings"]


def problems(findings: list[dict[str, Any]]) -> str:
    """Returns the problem texts, except those about the test machine's own hardware."""
    of_machine = {"disk", "disk speed", "clock", "memory", "room"}
    return "\n".join(
        one["text"] for one in findings if one["level"] != "ok" and one["about"] not in of_machine
    )


def test_doctor_reports_only_the_missing_backup_until_a_peer_goes_down(cluster: Cluster) -> None:
    other = cluster.urls["node-3"]
    [worry] = problems(examine(cluster, "node-1", "--url", other)).splitlines()
    assert "without a backup" in worry
    cluster.kill("node-2")
    peer_port = cluster.nodes["node-2"].spec.peer_port
    assert f"unreachable at 127.0.0.1:{peer_port}" in problems(examine(cluster, "node-1"))
    cluster.start("node-2")


def test_doctor_names_invalid_options_and_points_to_the_help() -> None:
    told = run_line(f"{DOCTOR} --name Node_1 --cluster-id 5 --data-dir .", exit_code=1, PATH=PATH)
    assert "'Node_1' is not a DNS label" in told
    assert "--http-listen" in run_line(
        command_from_message(told, "bitebyte node --help"), PATH=PATH
    )
