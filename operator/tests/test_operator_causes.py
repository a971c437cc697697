"""Conditions and events name the real cause of a crash or a correction."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from cluster_scene import Scene
from decide_builders import (
    NOW_S,
    UNREACHABLE,
    barcluster,
    claim,
    decided,
    message,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    settled,
    stateful_set,
    voter,
)
from msgspec.structs import replace
from test_operator_observe import settle

from bitebyte_operator.crashes import read_crash
from bitebyte_operator.decide.availability import CERTIFICATES_LOAD_S_MAX
from bitebyte_operator.decide.corrections import correction_event
from bitebyte_operator.decide.crashes import MEMORY_LIMITS
from bitebyte_operator.kube import path_of
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.quantities import GIB
from bitebyte_operator.model.steps import OrphanPods
from bitebyte_operator.observe import DRIFT_CHECK_S
from bitebyte_operator.parsing import read_stateful_set
from bitebyte_operator.pod_rejections import ABSENT_S_MIN
from bitebyte_operator.resources.pod import NODE_RESOURCES, POSTGRES_RESOURCES
from bitebyte_operator.timestamps import to_text

REFUSAL = "s3://b/f holds 2 lineages:\n  one\n  two\nChoose one with spec.backup.restoreLineage"
LOG_TAIL = "\n".join(
    [
        'cut off"}',
        json.dumps({"level": "error", "event": "node.refused", "reason": REFUSAL}),
        json.dumps({"level": "info", "event": "node.stopped"}),
    ]
)


def crashed(ordinal: int, container: str, limit: str = "64Mi", **ended: Any) -> Pod:
    key = "initContainer" if container == "postgres" else "container"
    last = {"terminated": {"exitCode": 1, "finishedAt": to_text(NOW_S), **ended}}
    manifest = {
        "spec": {f"{key}s": [{"name": container, "resources": {"limits": {"memory": limit}}}]},
        "status": {f"{key}Statuses": [{"name": container, "lastState": last}]},
    }
    waiting = pod(ordinal, ready=False, waiting="CrashLoopBackOff")
    return replace(waiting, crash=read_crash(manifest, away_since_s=NOW_S))


@pytest.mark.parametrize("is_rollout", [True, False])
@pytest.mark.parametrize(
    ("container", "limit", "advice"),
    [
        ("node", "64Mi", "Raise spec.resources.limits.memory from 64Mi to 512Mi"),
        ("node", "1Gi", "Raise spec.resources.limits.memory from 1Gi to 2Gi"),
        ("postgres", "64Mi", "Raise spec.postgres.resources.limits.memory from 64Mi to 1Gi"),
    ],
)
def test_an_oom_kill_names_the_limit_to_raise(
    container: str, limit: str, advice: str, is_rollout: bool
) -> None:
    seen = [*pods(2, new=not is_rollout), crashed(2, container, limit, reason="OOMKilled")]
    found = settled(observed=observation(seen, [voter(0), voter(1), voter(2, healthy=False)]))
    reported = message(found, "Ready")
    assert f"its {container} container ran out of memory (OOMKilled). {advice}" in reported
    assert "migrated" not in reported


def test_the_recommended_limits_are_the_defaults() -> None:
    values = Path(__file__).parents[2] / "charts/bitebyte-operator/values.yaml"
    defaults = (NODE_RESOURCES, POSTGRES_RESOURCES, yaml.safe_load(values.read_text())["resources"])
    assert [limit for _, limit in MEMORY_LIMITS.values()] == [
        one["limits"]["memory"] for one in defaults
    ]


def test_a_crash_from_before_the_outage_is_not_blamed() -> None:
    assert crashed(0, "node", reason="OOMKilled", finishedAt=to_text(NOW_S - 3600)).crash is None


@pytest.mark.parametrize("text", [REFUSAL, LOG_TAIL], ids=["termination message", "log"])
def test_failed_restore_message_is_quoted_in_the_ready_condition(text: str) -> None:
    seen = observation([crashed(0, "node", message=text)], UNREACHABLE)
    found = settled(observed=seen, status=previous_status(initialized=False))
    assert f"its node container exited: {' '.join(REFUSAL.split())}." in message(found, "Ready")


async def test_deleted_and_edited_objects_are_drift_but_the_operators_own_changes_are_not(
    scene: Scene,
) -> None:
    await settle(scene)
    del scene.server.objects[path_of("Secret", "bars", "night-owl-admin-ca")]
    scene.server.objects[path_of("Secret", "bars", "night-owl-peer-tls")]["data"] = {}
    scene.server.objects[path_of("ConfigMap", "bars", "night-owl-config")]["data"] = {}
    found = (await scene.observe()).observed.stateful_set
    assert found is not None
    await scene.execute(OrphanPods(found.uid, found.resource_version))
    scene.set_spec(ingress={"host": "bar.example.com"}, networkPolicy={"egressPorts": [25]})
    scene.clock_s += DRIFT_CHECK_S

    drift = decided(observed=(await scene.observe()).observed).drift
    assert correction_event(drift).message == (
        "Recreated what was deleted: Secret night-owl-admin-ca. The CA is new. Members load "
        "its certificates within a few minutes. Reverted changes to Secret night-owl-peer-tls, "
        "ConfigMap night-owl-config. Make changes in the BarCluster instead."
    )


@pytest.mark.parametrize("replicas", [0, 1, 5])
@pytest.mark.parametrize("is_by_others", [True, False])
def test_undoing_outside_scaling_is_reported(replicas: int, is_by_others: bool) -> None:
    scaled = stateful_set(replicas, is_scaled_by_others=is_by_others)
    found = decided(observed=observation(found=scaled))
    assert [one.change for one in found.drift] == ["scaled"] * is_by_others


def test_stopping_pods_are_not_blamed_on_the_network() -> None:
    stopping = [pod(n, answers=False, deleting=True) for n in range(3)]
    assert (
        reasons(decided(observed=observation(stopping, UNREACHABLE)))["Available"][1] == "NoLeader"
    )


def test_a_recreated_ca_is_not_blamed_on_the_network_until_it_is_overdue() -> None:
    silent = [pod(n, answers=False) for n in range(3)]
    seen = replace(observation(silent, UNREACHABLE), admin_ca_created_s=NOW_S)
    found = decided(observed=seen, status=settled().status)
    assert (reasons(found)["Available"], found.events) == (("Unknown", "Reconnecting"), ())
    late = decided(observed=seen, status=found.status, now_s=NOW_S + CERTIFICATES_LOAD_S_MAX)
    assert [one.reason for one in late.events] == ["NodesUnreachable"]


@pytest.mark.parametrize("requested_bytes", [GIB, 20 * GIB])
def test_reverting_to_the_actual_size_clears_a_failed_expansion(requested_bytes: int) -> None:
    sizes = {"requested_bytes": requested_bytes, "capacity_bytes": GIB}
    stuck = [claim(n, growth_refusal="no", may_ask_to_grow=False, **sizes) for n in range(3)]
    found = settled(barcluster(storage={"size": "20Gi"}), observation(claims=stuck))
    assert (reasons(found)["Ready"][1], found.status.volume_size) == ("VolumeCannotGrow", "1Gi")
    assert reasons(settled(observed=observation(claims=stuck)))["Ready"][1] == "AllReady"


async def test_a_pod_that_has_lost_its_label_is_named(scene: Scene) -> None:
    await settle(scene)
    scene.server.objects[path_of("StatefulSet", "bars", "night-owl")]["spec"]["replicas"] = 3
    labels = scene.server.objects[path_of("Pod", "bars", "night-owl-2")]["metadata"]["labels"]
    del labels["app.kubernetes.io/instance"]
    await scene.observe()
    scene.clock_s += ABSENT_S_MIN
    reported = message(decided(barcluster(), (await scene.observe()).observed), "Degraded")
    assert "night-owl-2 exists without the labels app.kubernetes.io/" in reported


@pytest.mark.parametrize("waiting", ["CrashLoopBackOff", "Unschedulable"])
def test_fields_added_to_the_pod_template_are_named_once_a_pod_fails(waiting: str) -> None:
    variable = {"f:env": {'k:{"name":"TYPO"}': {".": {}, "f:name": {}, "f:value": {}}}}
    owned = {
        "bitebyte-operator": {"f:volumes": {}},
        "kubectl-edit": {"f:containers": {'k:{"name":"node"}': variable}, "f:nodeSelector": {}},
    }
    managers = [
        {"manager": name, "fieldsV1": {"f:spec": {"f:template": {"f:spec": fields}}}}
        for name, fields in owned.items()
    ]
    metadata = {"uid": "1", "resourceVersion": "1", "generation": 1, "managedFields": managers}
    added = read_stateful_set({"metadata": metadata, "spec": {"replicas": 3}}).added_pod_fields
    edited = replace(stateful_set(3), added_pod_fields=added)
    healthy = settled(observed=replace(observation(), stateful_set=edited))
    assert reasons(healthy)["Ready"] == ("True", "AllReady")

    failing = [*pods(2, new=False), pod(2, ready=False, waiting=waiting)]
    seen = observation(failing, [voter(0), voter(1), voter(2, healthy=False)])
    reported = message(settled(observed=replace(seen, stateful_set=edited)), "Degraded")
    assert "outside the BarCluster: containers.node.env.TYPO, nodeSelector." in reported
