"""The operator's statuses, judged by the real kstatus library and by our Argo CD health check."""

import subprocess
from pathlib import Path

import msgspec
import pytest
import yaml
from decide_builders import (
    NO_LEADER,
    barcluster,
    in_progress,
    observation,
    pod,
    pods,
    previous_status,
    settled,
    voter,
    voters,
)
from test_operator_backups import BAR, NOW, run_backup, scheduled

from bitebyte_cluster.install import install_programs
from bitebyte_cluster.paths import default_paths
from bitebyte_operator.backups.schedules import plan
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.status import write_status

pytestmark = pytest.mark.part("gitops-health")


CHART = Path(__file__).resolve().parents[2] / "charts" / "bitebyte-operator"
BAD_IMAGE = observation(
    [*pods(2, new=False), pod(2, ready=False, waiting="ImagePullBackOff")],
    [*voters(2), voter(2, healthy=False)],
)
OVERDUE = previous_status(operation=in_progress("Upgrade", pod(2).name, since_s=0))
ONE_DOWN = observation([*pods(2), pod(2, ready=False)], [*voters(2), voter(2, healthy=False)])


def health(kind: str, status: object, generation: int = 1) -> str:
    [program] = install_programs(default_paths(), ["gitops-health"]).values()
    checks = yaml.safe_load((CHART / "argocd-health.yaml").read_text())["data"]
    script = checks[f"resource.customizations.health.bitebyte.io_{kind}"]
    head = {"apiVersion": "bitebyte.io/v1alpha1", "kind": kind}
    manifest = head | {"metadata": {"generation": generation}, "status": status}
    output = subprocess.check_output([program, script], input=msgspec.json.encode(manifest))
    return output.decode().strip()


@pytest.mark.parametrize("kind", ["BarCluster", "BarBackup", "BarBackupSchedule"])
def test_a_new_object_is_not_healthy_yet(kind: str) -> None:
    crd = yaml.safe_load((CHART / "files" / f"{kind.lower()}-crd.yaml").read_text())
    schema = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["status"]
    assert health(kind, schema.get("default", {})) == "InProgress Progressing"


@pytest.mark.parametrize(
    ("decision", "expected"),
    [
        (settled(), "Current Healthy"),
        (settled(barcluster(5)), "InProgress Progressing"),
        (settled(observed=observation(members=NO_LEADER)), "InProgress Progressing"),
        (settled(observed=ONE_DOWN), "InProgress Degraded"),
        (settled(observed=observation(pods(1), NO_LEADER, replicas=3)), "Failed Degraded"),
        (settled(barcluster(), BAD_IMAGE, OVERDUE), "Failed Degraded"),
        (settled(barcluster(generation=8), BAD_IMAGE, OVERDUE), "InProgress Progressing"),
        (settled(barcluster(paused=True)), "Current Suspended"),
        (settled(barcluster(hibernated=True), observation([], NO_LEADER)), "InProgress Suspended"),
    ],
)
def test_a_clusters_health_holds_until_its_spec_changes(decision: Decision, expected: str) -> None:
    status, generation = write_status(decision.status), decision.status.observed_generation
    assert health("BarCluster", status, generation) == expected
    assert health("BarCluster", status, generation + 1) == "InProgress Progressing"


def test_a_backup_is_healthy_once_verified() -> None:
    found = [
        health("BarBackup", run_backup(one)[0].status) for one in ("running", "done", "failed")
    ]
    assert found == ["InProgress Progressing", "Current Healthy", "Failed Degraded"]


def test_a_schedule_is_healthy_while_it_runs() -> None:
    schedules = (scheduled(), scheduled("61 * * * *"), scheduled(suspend=True))
    found = [health("BarBackupSchedule", plan(one, BAR, [], NOW).status) for one in schedules]
    assert found == ["Current Healthy", "Failed Degraded", "InProgress Suspended"]
