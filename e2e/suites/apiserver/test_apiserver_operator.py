"""The real operator process against a real API server, with fake pods."""

from pathlib import Path
from typing import Any

import pytest

from bitebyte_e2e.apiserver.api_server import ApiError, ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.k8s.api import conditions, explanation
from bitebyte_e2e.k8s.audit import AuditLog
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("apiserver-and-tooling", order=1)


BARCLUSTERS = "/apis/bitebyte.io/v1alpha1/namespaces/default/barclusters"
CORE = "/api/v1/namespaces/default"
LEASE = "/apis/coordination.k8s.io/v1/namespaces/operators/leases/bitebyte-operator"
PASSES = "bitebyte_operator_reconcile_duration_seconds_count"
SPEC = {
    "image": "example.com/bitebyte-app:1",
    "postgres": {"image": "example.com/bitebyte-postgres:1"},
    "storage": {"size": "1Gi"},
    "update": {"minReadySeconds": 0},
}


Manifest = dict[str, Any]


def create(api_server: ApiServer, name: str, **spec: Any) -> Manifest:
    return api_server.call(
        "POST",
        BARCLUSTERS,
        {
            "apiVersion": "bitebyte.io/v1alpha1",
            "kind": "BarCluster",
            "metadata": {"name": name},
            "spec": {**SPEC, **spec},
        },
    )


def change(api_server: ApiServer, name: str, **spec: Any) -> None:
    api_server.call(
        "PATCH",
        f"{BARCLUSTERS}/{name}",
        {"spec": spec},
        content_type="application/merge-patch+json",
    )


def status_of(api_server: ApiServer, name: str) -> Manifest:
    return api_server.call("GET", f"{BARCLUSTERS}/{name}").get("status", {})


def condition(api_server: ApiServer, name: str, condition_type: str) -> Manifest:
    return conditions(api_server.call("GET", f"{BARCLUSTERS}/{name}")).get(condition_type, {})


def explained(api_server: ApiServer, name: str, condition_type: str) -> str:
    return explanation(api_server.call("GET", f"{BARCLUSTERS}/{name}"), condition_type)


def wait_until_ready(
    api_server: ApiServer,
    machines: FakeKubelets,
    name: str,
    *,
    voters: int,
) -> None:
    def is_ready() -> bool:
        machines.raise_failure()
        found = api_server.call("GET", f"{BARCLUSTERS}/{name}")
        status, generation = found.get("status", {}), found["metadata"]["generation"]
        ready = conditions(found).get("Ready", {}).get("status") == "True"
        return ready and (status["voters"], status["observedGeneration"]) == (voters, generation)

    try:
        poll_until(is_ready, what=f"{name} is ready with {voters} voters")
    except AssertionError as error:
        raise AssertionError(f"{error}; status {status_of(api_server, name)}") from None


@pytest.fixture
def logs(tmp_path: Path) -> Path:
    return tmp_path / "operator.log"


def delete(api_server: ApiServer, name: str) -> None:
    api_server.call("DELETE", f"{BARCLUSTERS}/{name}")
    poll_until(
        lambda: api_server.find(f"{BARCLUSTERS}/{name}") is None,
        what=f"{name} is gone",
    )


def test_cluster_bootstraps_once_then_scales_up_and_down(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    with (
        FakeKubelets(api_server, "default", "grows", network=1).running() as machines,
        running_operator(operator_kubeconfig, logs) as operator,
    ):
        operator.wait_until_leading()
        create(api_server, "grows", replicas=1)
        wait_until_ready(api_server, machines, "grows", voters=1)

        change(api_server, "grows", replicas=3)
        wait_until_ready(api_server, machines, "grows", voters=3)
        assert status_of(api_server, "grows")["faultTolerance"] == 1

        change(api_server, "grows", replicas=1)
        wait_until_ready(api_server, machines, "grows", voters=1)

        assert len(machines.bar.bootstraps) == 1
        names = [pod["metadata"]["name"] for pod in machines.pods()]
        assert names == ["grows-0"]
        claims = api_server.call("GET", f"{CORE}/persistentvolumeclaims")["items"]
        kept = [
            claim["metadata"] for claim in claims if claim["metadata"]["name"].startswith("data-gr")
        ]
        assert [one["name"] for one in kept] == ["data-grows-0", "data-grows-1", "data-grows-2"]
        retired = {one["annotations"].get("bitebyte.io/retired-member") for one in kept[1:]}
        assert retired == machines.bar.removed
        delete(api_server, "grows")


def test_new_image_rolls_out_and_a_bad_image_stops_at_the_first_pod(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    def images() -> list[str]:
        return [pod["spec"]["containers"][0]["image"] for pod in machines.pods()]

    def wait_until_rolled() -> None:
        poll_until(
            lambda: images() == ["example.com/bitebyte-app:2"] * 3,
            what="all pods have the new image",
        )
        wait_until_ready(api_server, machines, "rolls", voters=3)

    with (
        FakeKubelets(api_server, "default", "rolls", network=2).running() as machines,
        running_operator(operator_kubeconfig, logs),
    ):
        create(api_server, "rolls")
        wait_until_ready(api_server, machines, "rolls", voters=3)

        change(api_server, "rolls", image="example.com/bitebyte-app:2")
        wait_until_rolled()

        # A new node image would be refused by its check, before any pod is restarted.
        bad = "example.com/bitebyte-postgres:bad"
        machines.failing_images.add(bad)
        change(api_server, "rolls", postgres={"image": bad})
        poll_until(
            lambda: condition(api_server, "rolls", "Degraded").get("status") == "True",
            what="the failed upgrade is told",
        )
        assert [pod["spec"]["initContainers"][0]["image"] for pod in machines.pods()].count(
            bad
        ) == 1

        change(api_server, "rolls", postgres=SPEC["postgres"])
        wait_until_rolled()
        delete(api_server, "rolls")


@pytest.mark.part("operator-restarts")
def test_cluster_bootstraps_once_although_the_operator_is_killed_repeatedly(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    """The test kills each operator just after its first writes, until the cluster is ready."""
    with FakeKubelets(api_server, "default", "dies", network=3).running() as machines:
        create(api_server, "dies")
        kills = 0
        while condition(api_server, "dies", "Ready").get("status") != "True":
            audit, written = AuditLog(api_server.audit_log), list[str]()

            def is_due(audit: AuditLog = audit, written: list[str] = written) -> bool:
                written.extend(writes_of_operator(audit))
                return (
                    len(written) > 2
                    or condition(api_server, "dies", "Ready").get("status") == "True"
                )

            with running_operator(operator_kubeconfig, logs) as operator:
                wait_until(is_due, what="the operator writes something")
                operator.kill()
            # Deleting the Lease saves the next operator from waiting for it to expire.
            api_server.call("DELETE", LEASE)
            kills += 1
            assert kills < 60, status_of(api_server, "dies")

        assert kills > 3
        assert len(machines.bar.bootstraps) == 1
        with running_operator(operator_kubeconfig, logs):
            wait_until_ready(api_server, machines, "dies", voters=3)
            delete(api_server, "dies")


def test_standby_operator_takes_over_when_the_leader_stops(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    with (
        FakeKubelets(api_server, "default", "pair", network=4).running() as machines,
        running_operator(operator_kubeconfig, logs, pod_name="first") as first,
    ):
        first.wait_until_leading()
        with running_operator(operator_kubeconfig, logs, pod_name="second") as second:
            wait_until(
                lambda: second.metric("bitebyte_operator_is_leader") == 0,
                what="the second one is up, and does not lead",
            )
            create(api_server, "pair", replicas=1)
            wait_until_ready(api_server, machines, "pair", voters=1)
            assert not second.is_leading

            first.kill()
            second.wait_until_leading()
            change(api_server, "pair", replicas=3)
            wait_until_ready(api_server, machines, "pair", voters=3)

            with running_operator(operator_kubeconfig, logs, pod_name="third") as third:
                assert second.stop() == 0
                # A graceful stop releases the Lease, so the successor need not wait.
                holder = api_server.call("GET", LEASE)["spec"]["holderIdentity"]
                assert not holder.startswith("second_")
                third.wait_until_leading()
                delete(api_server, "pair")


def test_idle_operator_writes_only_its_lease(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    """This must also hold when the API server normalizes quantities or omits empty fields."""
    odd = {"requests": {"cpu": "0.7", "memory": "100.5M"}, "limits": {"memory": "0.7Gi"}}
    with (
        FakeKubelets(api_server, "default", "rests", network=5).running() as machines,
        running_operator(operator_kubeconfig, logs) as operator,
    ):
        secret = {"metadata": {"name": "c"}, "stringData": {"password": "not a real password"}}
        api_server.call("POST", f"{CORE}/secrets", secret)
        backup = {"store": "s3://a/b", "secretName": "c", "endpoint": "http://d:9000"}
        audit = AuditLog(api_server.audit_log)
        create(api_server, "rests", resources=odd, backup=backup)
        wait_until_ready(api_server, machines, "rests", voters=3)
        # The reconciliation that reports Ready goes on to post its events.
        poll_until(lambda: operator.is_idle, what="it finishes reconciling")
        assert writes_of_operator(audit), "the audit log shows the creation"
        passes = poll_until(lambda: operator.metric(PASSES), what="metrics")
        poll_until(
            lambda: (operator.metric(PASSES) or 0) >= passes + 3,
            what="it has looked three times more",
        )
        writes = writes_of_operator(audit)
        events = api_server.call("GET", f"{CORE}/events", fieldSelector="involvedObject.name=rests")
        notes = [
            f"{one['metadata']['name']}: {one['reason']}: {one['message']}"
            for one in events["items"]
        ]
        assert not writes, "\n".join(["Writes:", *writes, "Events:", *notes, logs.read_text()])
        delete(api_server, "rests")


def test_operator_restores_deleted_and_edited_objects(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    with (
        FakeKubelets(api_server, "default", "mends", network=6).running() as machines,
        running_operator(operator_kubeconfig, logs),
    ):
        create(api_server, "mends", replicas=1, ingress={"host": "bar.example.com"})
        wait_until_ready(api_server, machines, "mends", voters=1)
        ingress = "/apis/networking.k8s.io/v1/namespaces/default/ingresses/mends"
        assert api_server.find(ingress) is not None

        for path in (
            f"{CORE}/services/mends-leader",
            "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/mends-leader",
            f"{CORE}/secrets/mends-peer-tls",
        ):
            api_server.call("DELETE", path)
        budget = "/apis/policy/v1/namespaces/default/poddisruptionbudgets/mends"
        api_server.call(
            "PATCH",
            budget,
            {"spec": {"maxUnavailable": 5}},
            content_type="application/merge-patch+json",
        )
        config = f"{CORE}/configmaps/mends-config"
        api_server.call(
            "PATCH",
            config,
            {"data": {"database-dsn": "elsewhere"}},
            content_type="application/merge-patch+json",
        )
        change(api_server, "mends", ingress=None)

        def is_restored() -> bool:
            return (
                api_server.find(f"{CORE}/services/mends-leader") is not None
                and api_server.find(
                    "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/mends-leader"
                )
                is not None
                and api_server.find(f"{CORE}/secrets/mends-peer-tls") is not None
                and api_server.call("GET", budget)["spec"]["maxUnavailable"] == 1
                and "elsewhere" not in api_server.call("GET", config)["data"].values()
                and api_server.find(ingress) is None
            )

        poll_until(is_restored, what="everything is as it was")
        wait_until_ready(api_server, machines, "mends", voters=1)

        def corrections() -> str:
            about = "involvedObject.name=mends,reason=DriftCorrected"
            events = api_server.call("GET", f"{CORE}/events", fieldSelector=about)["items"]
            return " ".join(one["message"] for one in events)

        api_server.call(
            "PATCH",
            "/apis/apps/v1/namespaces/default/statefulsets/mends/scale",
            {"spec": {"replicas": 0}},
            content_type="application/merge-patch+json",
        )
        poll_until(lambda: "Reverted the scaling" in corrections(), what="an event")
        told = corrections()
        for name in ("Service mends-leader", "Secret mends-peer-tls", "ConfigMap mends-config"):
            assert told.count(name) == 1, told
        assert "Ingress" not in told
        delete(api_server, "mends")


def test_operator_reports_a_name_conflict_and_leaves_the_foreign_object_alone(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    config = {"metadata": {"name": "taken-config"}, "data": {"mine": "yes"}}
    api_server.call("POST", f"{CORE}/configmaps", config)
    secret = {"metadata": {"name": "taken-admin-tls"}, "data": {"mine": "eWVz"}}
    api_server.call("POST", f"{CORE}/secrets", secret)
    with running_operator(operator_kubeconfig, logs):
        create(api_server, "taken")

        def told() -> str:
            return explained(api_server, "taken", "Degraded")

        for name in ("ConfigMap taken-config", "Secret taken-admin-tls"):
            wait_until(lambda name=name: name in told(), what=f"{name} is named")
        found = api_server.call("GET", f"{CORE}/configmaps/taken-config")
        assert found["data"] == {"mine": "yes"}
        found = api_server.call("GET", f"{CORE}/secrets/taken-admin-tls")
        assert found["data"] == secret["data"]
        delete(api_server, "taken")


def test_volumes_are_retained_unless_the_deletion_policy_is_delete(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    """A BarCluster that is recreated on retained volumes also keeps its cluster ID."""

    def claims() -> list[str]:
        found = api_server.call("GET", f"{CORE}/persistentvolumeclaims")["items"]
        names = [one["metadata"]["name"] for one in found]
        return [name for name in names if name.startswith("data-keeps-")]

    with (
        FakeKubelets(api_server, "default", "keeps", network=7).running() as machines,
        running_operator(operator_kubeconfig, logs),
    ):
        create(api_server, "keeps", replicas=1)
        wait_until_ready(api_server, machines, "keeps", voters=1)
        cluster_id = status_of(api_server, "keeps")["clusterID"]
        delete(api_server, "keeps")
        collect(api_server, machines, "keeps")
        assert claims() == ["data-keeps-0"]

        create(api_server, "keeps", replicas=1, deletionPolicy="Delete")
        wait_until_ready(api_server, machines, "keeps", voters=1)
        assert status_of(api_server, "keeps")["clusterID"] == cluster_id
        assert len(machines.bar.bootstraps) == 1

        api_server.call("DELETE", f"{BARCLUSTERS}/keeps")
        poll_until(lambda: not claims(), what="the claims are deleted")
        poll_until(
            lambda: api_server.find(f"{BARCLUSTERS}/keeps") is None,
            what="the BarCluster is let go",
        )


def test_deleted_namespace_is_skipped_and_reported_until_it_is_back(
    api_server: ApiServer, operator_kubeconfig: Path, logs: Path
) -> None:
    """A deleted namespace takes the operator's Role with it, so every request there gets 403."""
    skipped = "bitebyte_operator_skipped_namespaces"
    with (
        FakeKubelets(api_server, "default", "stays", network=9).running() as machines,
        running_operator(operator_kubeconfig, logs, watch_namespaces="closed,default") as operator,
    ):
        create(api_server, "stays", replicas=1)
        wait_until_ready(api_server, machines, "stays", voters=1)
        assert operator.metric(skipped) == 1
        lines = logs.read_text().splitlines()
        (report,) = (
            line for line in lines if "namespaces/closed" in line and "barclusters" in line
        )
        assert "operator.namespace_skipped" in report
        delete(api_server, "stays")

        api_server.call("POST", "/api/v1/namespaces", {"metadata": {"name": "closed"}})
        rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces"
        for kind in ("roles", "rolebindings"):
            granted = api_server.call("GET", f"{rbac}/default/{kind}/bitebyte-operator")
            granted["metadata"] = {"name": "bitebyte-operator"}
            api_server.call("POST", f"{rbac}/closed/{kind}", granted)
        wait_until(lambda: operator.process.poll() is not None, what="it exits to be restarted")
        assert "namespace closed can be watched again" in logs.read_text()


def writes_of_operator(audit: AuditLog) -> list[str]:
    """Returns the operator's writes since the last call, except those to its Lease."""
    account = "system:serviceaccount:operators:"
    return [str(write) for write in audit.writes() if write.user.startswith(account)]


def collect(api_server: ApiServer, machines: FakeKubelets, name: str) -> None:
    """Deletes the objects of a deleted BarCluster, as Kubernetes' garbage collector would."""
    owned = (
        f"/apis/apps/v1/namespaces/default/statefulsets/{name}",
        f"/apis/policy/v1/namespaces/default/poddisruptionbudgets/{name}",
        f"/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/{name}",
        f"/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/{name}",
        f"/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles/{name}",
        f"/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/{name}-leader",
        f"{CORE}/serviceaccounts/{name}",
        f"{CORE}/configmaps/{name}-config",
        *(f"{CORE}/services/{name}-{one}" for one in ("peers", "leader", "read")),
        *(
            f"{CORE}/secrets/{name}-{one}"
            for one in ("peer-ca", "peer-tls", "admin-ca", "admin-tls", "operator-tls")
        ),
    )
    for path in owned:
        api_server.call("DELETE", path)
    for pod in machines.pods():
        try:
            api_server.call("DELETE", f"{CORE}/pods/{pod['metadata']['name']}")
        except ApiError as error:
            if error.status != 404:  # The fake kubelet may have deleted the pod first.
                raise
    wait_until(lambda: not machines.pods(), what="the pods are gone")
