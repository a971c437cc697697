"""The pod that asks a node image for its release."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from decide_builders import barcluster

from bitebyte.domain.kernel.roster import LEVEL_FLOOR, LEVEL_NEWEST
from bitebyte_e2e.nodes.released_program import PREVIOUS_RELEASE, REPOSITORY, unpack_release
from bitebyte_operator.model.releases import CheckRun
from bitebyte_operator.release_checks import read_run
from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.resources.release_check import CONTAINER, SCRIPT, build_release_check

ANSWER = json.dumps({"version": "0.9.0", "level": 19, "levelFloor": 0})


def with_status(status: Manifest, generation: int = 7) -> CheckRun:
    made = build_release_check(barcluster(generation=generation))
    stored = {"uid": "uid", "resourceVersion": "1", "creationTimestamp": "2027-01-01T00:00:00Z"}
    return read_run({"metadata": made["metadata"] | stored}, status, barcluster(generation=7))


def ended_with(message: str, postgres: Manifest | None = None) -> Manifest:
    state = {"terminated": {"exitCode": 0, "message": message}}
    return {
        "initContainerStatuses": [{"name": CONTAINER, "state": state}],
        "containerStatuses": [{"name": "postgres", "state": postgres or {"running": {}}}],
    }


@pytest.mark.parametrize("is_released", [False, True])
def test_this_program_and_the_released_one_report_their_levels(
    is_released: bool, tmp_path: Path
) -> None:
    program = unpack_release(PREVIOUS_RELEASE) if is_released else REPOSITORY
    environment = {**os.environ, "PYTHONPATH": str(program / "app")}
    subprocess.run([sys.executable, "-c", SCRIPT, tmp_path / "log"], env=environment, check=True)
    release = with_status(ended_with((tmp_path / "log").read_text())).release
    assert release is not None
    if is_released:
        assert release.level_floor < release.level == LEVEL_FLOOR
    else:
        assert (release.level, release.level_floor) == (LEVEL_NEWEST, LEVEL_FLOOR)


def test_answer_about_an_earlier_spec_is_ignored() -> None:
    found = with_status(ended_with(ANSWER), generation=6)
    assert (found.release, found.is_outdated) == (None, True)


@pytest.mark.parametrize(
    "status",
    [
        ended_with(""),
        ended_with(ANSWER.replace("0.9.0", "9" * 65)),
        ended_with(ANSWER, postgres={"waiting": {"reason": "ErrImagePull"}}),
        {"initContainerStatuses": [{"name": CONTAINER, "restartCount": 1}]},
    ],
)
def test_pod_without_a_usable_answer_has_a_problem(status: Manifest) -> None:
    found = with_status(status)
    assert found.release is None
    assert found.problem


def test_pod_pulls_and_schedules_like_a_member_but_is_small_and_has_no_access() -> None:
    shared = {
        "imagePullSecrets": [{"name": "registry"}],
        "nodeSelector": {"pool": "bars"},
        "tolerations": [{"key": "bars", "operator": "Exists"}],
    }
    resources = {"requests": {"memory": "4Gi", "cpu": "50m"}, "limits": {"memory": "4Gi", "cpu": 2}}
    cluster = barcluster(resources=resources, openShift=True, **shared)
    made = build_release_check(cluster)["spec"]["template"]
    spec = made["spec"]
    assert {key: spec[key] for key in shared} == shared
    assert spec["containers"][0]["resources"] == {
        "requests": {"cpu": "50m", "memory": "256Mi", "ephemeral-storage": "64Mi"},
        "limits": {"cpu": 2, "memory": "512Mi", "ephemeral-storage": "512Mi"},
    }
    assert "runAsUser" not in json.dumps(spec)
    assert ("volumes" in spec, spec["automountServiceAccountToken"]) == (False, False)
    assert Naming(cluster).selector.items().isdisjoint(made["metadata"]["labels"].items())
