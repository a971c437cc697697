"""Every object that a BarCluster names is checked, and a missing one harms no running cluster."""

import re
from typing import Any

import pytest
import yaml
from cluster_scene import Scene
from decide_builders import (
    barcluster,
    claim,
    decided,
    message,
    observation,
    pod,
    pods,
    reasons,
    stateful_set,
    voter,
    voters,
)
from fake_api_server import Refused
from msgspec import convert
from msgspec.structs import replace
from test_kubectl_bar import ALIVE, cluster_state_with
from test_operator_observe import names, settle
from test_operator_schema import CRD_FILE, Schema, properties_of

from bitebyte_kubectl.status_tables import format_status
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.observed import MissingReference, Observed, Volume
from bitebyte_operator.model.steps import ReleaseClaim, ReplaceMember, SetReplicas, Wait
from bitebyte_operator.pod_rejections import ABSENT_S_MIN
from bitebyte_operator.reference_checks import RECHECK_MISSING_S, RECHECK_S, ReferenceChecker
from bitebyte_operator.resources.references import REFERENCE_FIELDS, references_of

(VERSION,) = yaml.safe_load(CRD_FILE.read_text())["spec"]["versions"]
SPEC: Schema = VERSION["schema"]["openAPIV3Schema"]["properties"]["spec"]

NOT_REFERENCES = {"env.name", "oidc.displayName"}
"""These fields look like references to objects but are not."""
REFERENCE_PATHS = sorted(
    {
        path.removeprefix(".")
        for path, schema in properties_of(SPEC).items()
        if "string" in (schema.get("type"), schema.get("items", {}).get("type"))
        and not path.endswith(".key")
        and (
            re.search(r"(\.name|Names?|Refs?|Secrets?|ConfigMaps?|Class)$", path)
            or re.match(r"(\w+ ){0,3}(Secret|ConfigMap|\w+Class)\b", schema["description"])
        )
    }
    - NOT_REFERENCES
)


def example(schema: Schema, path: list[str]) -> Any:
    """Builds the smallest value of the schema that has "typo" at `path`."""
    if schema["type"] == "array":
        return [example(schema["items"], path)]
    if schema["type"] != "object":
        return {"integer": 1, "boolean": False}.get(schema["type"], schema.get("enum", ["typo"])[0])
    fields = schema["properties"]
    required = {name: example(fields[name], []) for name in schema.get("required", ())}
    return required | ({path[0]: example(fields[path[0]], path[1:])} if path else {})


def put(scene: Scene, kind: str, name: str, *keys: str) -> None:
    metadata = {"namespace": "bars", "name": name}
    scene.server.put({"kind": kind, "metadata": metadata, "data": dict.fromkeys(keys, "eA==")})


def with_missing(seen: Observed, **spec: Any) -> Observed:
    return replace(
        seen, missing_references=(*map(MissingReference, references_of(barcluster(**spec))),)
    )


def test_the_table_lists_exactly_the_references_in_the_crd() -> None:
    listed = sorted(field.path for field in REFERENCE_FIELDS)
    assert listed == REFERENCE_PATHS, "see bitebyte_operator/resources/references.py"


@pytest.mark.parametrize("path", REFERENCE_PATHS)
async def test_a_missing_object_is_named_until_it_exists(scene: Scene, path: str) -> None:
    cluster = scene.set_spec(**example(SPEC, path.split(".")))
    checker = ReferenceChecker(scene.kube, lambda: scene.clock_s)
    missing = (await checker.check(cluster, ())).missing
    decision = decided(cluster, replace(observation(), missing_references=missing))
    assert reasons(decision)["Ready"] == ("False", "ReferenceMissing")
    assert f" typo (spec.{path}) does not exist. Create it" in message(decision, "Degraded")
    assert ("Warning", "ReferenceMissing") in [(e.type, e.reason) for e in decision.events]

    keys = {key for one in missing for key in one.reference.keys}
    for one in missing:
        put(scene, one.reference.kind, "typo", *keys)
    scene.clock_s += RECHECK_MISSING_S
    assert (await checker.check(cluster, ())).missing == ()


async def test_http_from_that_matches_no_namespace_is_named(scene):
    metadata = {"namespace": "bars", "name": "edge", "labels": {"team": "web"}}
    scene.server.put({"kind": "Namespace", "metadata": metadata})
    checker = ReferenceChecker(scene.kube, lambda: scene.clock_s)
    cluster = scene.set_spec(networkPolicy={"httpFrom": {"team": "wbe"}})
    missing = (await checker.check(cluster, ())).missing
    decision = decided(cluster, replace(observation(), missing_references=missing))
    assert reasons(decision)["Ready"] == ("False", "RouteBroken")
    assert "NetworkPolicy blocks new connections" in message(decision, "Degraded")
    assert "Namespace labelled team=wbe (spec.networkPolicy" in message(decision, "Degraded")
    cluster = scene.set_spec(networkPolicy={"httpFrom": {"team": "web"}})
    assert (await checker.check(cluster, ())).missing == ()


async def test_a_typo_does_not_reach_the_pod_template_even_when_scaling(scene: Scene) -> None:
    await settle(scene, pods=1)
    cluster = scene.set_spec(sealingSecretName="keys")
    seen = await scene.observe()
    assert seen.observed.objects_that_differ == ()
    found = seen.observed.stateful_set
    assert found is not None
    await scene.execute(SetReplicas(3, found.uid, found.resource_version), seen)
    stored = scene.server.get("StatefulSet", "bars", "night-owl")
    assert stored is not None
    assert stored["spec"]["replicas"] == 3
    assert "'keys'" not in str(stored)

    put(scene, "Secret", "keys", "sealing_keys")
    scene.clock_s += RECHECK_MISSING_S
    observed = (await scene.observe()).observed
    assert observed.objects_that_differ == ()
    assert "Secret keys (spec.sealingSecretName) has no key sealing-keys." in message(
        decided(cluster, observed), "Degraded"
    )

    put(scene, "Secret", "keys", "sealing-keys")
    scene.clock_s += RECHECK_MISSING_S
    assert names((await scene.observe()).observed.objects_that_differ) == {"StatefulSet night-owl"}


@pytest.mark.parametrize(
    ("change", "is_applied"),
    [
        ({"className": "typo"}, False),
        ({"tlsSecretName": "typo"}, False),
        ({"tlsSecretName": "new", "annotations": {"cert-manager.io/issuer": "acme"}}, True),
    ],
)
async def test_a_working_ingress_is_kept(
    scene: Scene, change: dict[str, Any], is_applied: bool
) -> None:
    scene.set_spec(ingress={"host": "bar.example.com"})
    await settle(scene, pods=1)
    scene.set_spec(ingress={"host": "bar.example.com"} | change)
    differ = names((await scene.observe()).observed.objects_that_differ)
    assert ("Ingress night-owl" in differ) is is_applied


async def test_an_ingress_whose_controller_supplies_the_secret_can_be_exempted(
    scene: Scene,
) -> None:
    scene.set_spec(ingress={"host": "old.example.com"})
    await settle(scene, pods=1)
    ingress = {"host": "bar.example.com", "tlsSecretName": "elsewhere"}
    cluster = scene.set_spec(ingress=ingress, sealingSecretName="typo")
    assert (await scene.observe()).observed.objects_that_differ == ()

    annotations = {"bitebyte.io/skip-reference-checks": "spec.ingress.tlsSecretName"}
    scene.cluster = replace(cluster, requests=convert(annotations, AdminRequests))
    observed = (await scene.observe()).observed
    assert [one.reference.name for one in observed.missing_references] == ["typo"]
    assert names(observed.objects_that_differ) == {"Ingress night-owl"}


async def test_an_unreadable_reference_is_listed_as_unchecked_and_blocks_nothing(
    scene: Scene,
) -> None:
    def forbid(method: str, path: str) -> None:
        if path.endswith(("priorityclasses/high", "secrets/ada")):
            raise Refused(403, "Forbidden")

    await settle(scene, pods=1)
    scene.server.before = forbid
    cluster = scene.set_spec(priorityClassName="high", administratorSecretName="ada")
    observed = (await scene.observe()).observed
    assert observed.missing_references == ()
    assert names(observed.objects_that_differ) == {"StatefulSet night-owl"}
    seen = replace(observation(), unchecked_references=observed.unchecked_references)
    decision = decided(cluster, seen)
    assert reasons(decision)["Ready"] == ("True", "AllReady")
    screen = format_status(replace(cluster_state_with(), status=decision.status), ALIVE)
    assert "may not read them: PriorityClass high (spec.priorityClassName)" in screen


async def test_reference_checks_are_cached_and_survive_an_api_server_error(scene: Scene) -> None:
    def fail(method: str, path: str) -> None:
        raise Refused(500, "InternalError")

    put(scene, "Secret", "keys", "sealing-keys")
    cluster = scene.set_spec(sealingSecretName="keys")
    checker = ReferenceChecker(scene.kube, lambda: scene.clock_s)
    for scene.clock_s in (0, RECHECK_S - 1):
        await checker.check(cluster, ())
    assert len(scene.server.calls) == 1
    scene.server.objects.clear()
    scene.clock_s = RECHECK_S
    report = await checker.check(cluster, ())
    assert report.missing
    scene.server.before = fail
    scene.clock_s += RECHECK_S
    assert await checker.check(cluster, ()) == report


async def test_unneeded_objects_are_not_reported_missing(scene: Scene) -> None:
    optional = {"secretKeyRef": {"name": "extra", "key": "a", "optional": True}}
    cluster = scene.set_spec(
        administratorSecretName="used",
        bootstrap={"recovery": {"store": "s3://a", "secretName": "used"}},
        env=[{"name": "A", "valueFrom": optional}],
        storage={"size": "1Gi", "storageClassName": "static"},
    )
    bound = [claim(0, storage_class="static", volume_name="pv-0")]
    checker = ReferenceChecker(scene.kube, lambda: scene.clock_s)
    assert (await checker.check(replace(cluster, is_initialized=True), bound)).missing == ()


def test_no_healthy_pod_is_restarted_into_a_missing_secret() -> None:
    spec = {"sealingSecretName": "deleted"}
    decision = decided(barcluster(**spec), with_missing(observation(pods(3, new=False)), **spec))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Progressing"] == ("False", "UpgradeRefused")


def test_repairs_and_scaling_continue_with_the_old_templates() -> None:
    spec = {"storage": {"size": "1Gi", "storageClassName": "typo"}}
    volume = Volume(name="pv", resource_version="1", is_kept=False)
    claims = [
        replace(claim(n, storage_class="slow", volume_name="pv"), volume=volume) for n in range(3)
    ]

    def held(seen: Observed) -> Observed:
        found = stateful_set(3, claim_template=(2**30, "slow"))
        seen = replace(seen, stateful_set=found, claims=(*claims,), is_storage_class_missing=True)
        return with_missing(seen, **spec)

    waiting = decided(barcluster(**spec), held(observation()))
    assert waiting.rule == "rest"
    assert reasons(waiting)["Progressing"] == ("False", "StorageChangeRefused")
    assert "StorageClass typo" in message(waiting, "Progressing")
    assert isinstance(decided(barcluster(5, **spec), held(observation())).step, SetReplicas)
    ordered = replace(barcluster(**spec), requests=AdminRequests(replace="102"))
    assert isinstance(decided(ordered, held(observation())).step, ReleaseClaim)
    lost = observation(
        [*pods(2), pod(2, id="9", state="outsider")], [*voters(2), voter(2, healthy=False)]
    )
    assert isinstance(decided(barcluster(**spec), held(lost)).step, ReplaceMember)


@pytest.mark.parametrize("is_outdated", [False, True])
@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (
            'pods "night-owl-0" is forbidden: exceeded quota: small, requested: pods=1',
            "PVC: exceeded quota: small, requested: pods=1. Raise that ResourceQuota",
        ),
        ('Internal error occurred: failed calling webhook "mesh"', 'calling webhook "mesh"'),
        ("pvc data-night-owl-0 is being deleted", ""),
    ],
)
async def test_the_cause_of_a_rejected_pod_is_named(
    scene: Scene, error: str, expected: str, is_outdated: bool
) -> None:
    head = "create Pod night-owl-0 in StatefulSet night-owl"
    notes = [f"{head} failed error: {error}", f"{head} successful"]

    await settle(scene, pods=0)
    found = scene.server.get("StatefulSet", "bars", "night-owl")
    assert found is not None
    found["spec"]["replicas"] = 1
    for second, note in enumerate(notes if is_outdated else reversed(notes)):
        scene.server.put(
            {
                "kind": "Event",
                "metadata": {"namespace": "bars", "name": f"event-{second}"},
                "regarding": {"uid": found["metadata"]["uid"]},
                "deprecatedLastTimestamp": f"2026-01-01T00:00:0{second}Z",
                "note": note,
            }
        )
    assert (await scene.observe()).observed.pod_rejections == ()
    scene.clock_s += ABSENT_S_MIN
    text = message(decided(barcluster(), (await scene.observe()).observed), "Degraded")
    assert expected in text if expected and not is_outdated else "cannot create" not in text
