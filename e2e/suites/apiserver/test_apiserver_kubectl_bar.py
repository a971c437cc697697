"""`kubectl bar` in a shell, with a real kubectl, API server and operator, and fake members."""

import json
import os
import re
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
import yaml
from test_apiserver_operator import (
    BARCLUSTERS,
    CORE,
    LEASE,
    SPEC,
    change,
    condition,
    create,
    delete,
    status_of,
    wait_until_ready,
)

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import OperatorProcess, running_operator
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.recommended import WITH_THE_PLUGIN
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

pytestmark = pytest.mark.part("apiserver-and-tooling", order=3)


NAME = "typed"
ALONE = "/apis/bitebyte.io/v1alpha1/namespaces/alone"
MERGE = "application/merge-patch+json"
MOMENT = "2026-12-23T20:30:00Z"
STORE = {"store": "s3://bucket/owl", "secretName": "keys"}
OWN_BACKUP = STORE | {"lineage": "0000000000000007"}


class Shell:
    """A shell with kubectl and the plugin on its PATH."""

    def __init__(self, kubectl: Path, kubeconfig: Path, folder: Path) -> None:
        (folder / "kubectl").symlink_to(kubectl)
        self.folder = folder
        self._environment = {
            "HOME": str(folder),
            "KUBECONFIG": str(kubeconfig),
            "PATH": f"{folder}:{Path(sys.executable).parent}:{os.defpath}",
        }

    def type(self, line: str, code: int = 0) -> str:
        done = subprocess.run(
            ["bash", "-c", line],
            env=self._environment,
            cwd=self.folder,
            text=True,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            timeout=DEADLINE_S,
        )
        print(f"$ {line}\n{done.stdout}")
        assert done.returncode == code
        assert "Traceback" not in done.stdout
        return done.stdout

    def paste(self, told: str, beginning: str) -> str:
        """Runs the last kubectl command in the output `told` that starts with `beginning`."""
        return self.type(re.findall(f"kubectl {beginning}.*", told)[-1])


@pytest.fixture
def shell(api_server: ApiServer, programs: dict[str, Path], tmp_path: Path) -> Shell:
    return Shell(programs["kubectl"], api_server.kubeconfig("admin", ("system:masters",)), tmp_path)


@pytest.fixture(scope="module")
def operator(
    operator_kubeconfig: Path, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[OperatorProcess]:
    with running_operator(operator_kubeconfig, tmp_path_factory.mktemp("bar") / "log") as running:
        yield running


@pytest.fixture(scope="module")
def shared_kubelets(api_server: ApiServer, operator: OperatorProcess) -> Iterator[FakeKubelets]:
    with FakeKubelets(api_server, "default", NAME, network=71).running() as machines:
        storage_class = {"metadata": {"name": NAME}, "provisioner": "played"}
        api_server.call("POST", "/apis/storage.k8s.io/v1/storageclasses", storage_class)
        create(api_server, NAME, storage={"size": "1Gi", "storageClassName": NAME})
        yield machines
        delete(api_server, NAME)


@pytest.fixture
def machines(api_server: ApiServer, shared_kubelets: FakeKubelets) -> FakeKubelets:
    wait_until_ready(api_server, shared_kubelets, NAME, voters=3)
    return shared_kubelets


@pytest.fixture
def alone(api_server: ApiServer) -> Iterator[None]:
    """Creates a single cluster in a namespace that no operator watches."""
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "alone"}}
    api_server.apply("/api/v1/namespaces/alone", namespace)
    spec = SPEC | {"backup": STORE, "ingress": {"host": "owl.example.com"}}
    spec["certificates"] = {"peerAuthoritySecretName": "peer", "adminAuthoritySecretName": "admin"}
    bar = {"apiVersion": "bitebyte.io/v1alpha1", "kind": "BarCluster", "spec": spec}
    api_server.call("POST", f"{ALONE}/barclusters", bar | {"metadata": {"name": "night-owl"}})
    yield
    for kind in ("barclusters", "barbackups"):
        api_server.call("DELETE", f"{ALONE}/{kind}")


def record_backup(api_server: ApiServer) -> None:
    """Sets the status in which the operator records a backup of the cluster in `alone`."""
    status = {"status": {"clusterID": "7", "ownBackup": OWN_BACKUP}}
    api_server.call("PATCH", f"{ALONE}/barclusters/night-owl/status", status, content_type=MERGE)


def wait_for_reason(api_server: ApiServer, condition_type: str, reason: str) -> None:
    poll_until(
        lambda: condition(api_server, NAME, condition_type)["reason"] == reason,
        what=reason,
    )


def test_commands_report_a_healthy_cluster_and_refuse_inapplicable_requests(
    shell: Shell, machines: FakeKubelets
) -> None:
    told = shell.type("kubectl bar status typed")
    assert "3 of 3, fault tolerance 1" in told
    assert "1 member, 1 machine, zones unknown" in told
    assert "running in namespace operators" in told
    assert shell.type("kubectl bar members typed").count("Healthy") == 3
    members = json.loads(shell.type("kubectl bar members typed -o json"))
    assert {one["memberID"] for one in members} == set(machines.bar.states)
    assert shell.type("kubectl bar explain typed").startswith(
        "typed is ready. It is accepting orders."
    )
    assert "nothing to recover" in shell.type("kubectl bar recover typed", 1)
    assert "typed-0, typed-1, typed-2" in shell.type("kubectl bar fence typed-9", 1)
    assert "backup.store" in shell.type("kubectl bar backup typed", 1)


def test_transfer_and_replace_return_only_when_complete(
    shell: Shell, machines: FakeKubelets
) -> None:
    old_id = machines.bar.nodes["typed-1"].member_id
    shell.type("kubectl bar transfer typed -n default typed-1")
    assert machines.bar.leader_id == old_id
    shell.type(f"kubectl bar replace typed {old_id}")
    assert old_id in machines.bar.removed


def test_fenced_member_blocks_the_replacement_of_another(
    shell: Shell, machines: FakeKubelets
) -> None:
    shell.type("kubectl bar fence typed-2")
    assert not machines.bar.nodes["typed-2"].is_up
    told = shell.type("kubectl bar replace typed-0", 3)
    assert "OrderRefused: typed-0 gets no new volume yet" in told
    explained = shell.type("kubectl bar explain typed")
    assert "Pending request: replace typed-0" in explained
    shell.paste(told, "annotate")
    shell.paste(explained, "bar unfence")
    assert machines.bar.nodes["typed-2"].is_up


def test_explain_suggests_a_working_command_to_wake_a_hibernated_cluster(
    shell: Shell, machines: FakeKubelets
) -> None:
    shell.type("kubectl bar hibernate typed")
    assert not machines.pods()
    shell.paste(shell.type("kubectl bar explain typed"), "--namespace default patch")
    wait_until(lambda: machines.bar.leader_id, what="a leader")
    shell.type("kubectl bar wake typed")


@pytest.mark.usefixtures("machines")
def test_paused_cluster_refuses_to_hibernate(shell: Shell, api_server: ApiServer) -> None:
    change(api_server, NAME, paused=True)
    assert "is paused" in shell.type("kubectl bar hibernate typed", 1)
    wait_for_reason(api_server, "Paused", "PausedBySpec")
    shell.paste(shell.type("kubectl bar explain typed"), "--namespace default patch")
    spec = api_server.call("GET", f"{BARCLUSTERS}/{NAME}")["spec"]
    assert not spec["paused"]
    assert not spec.get("hibernated")


def test_suggested_commands_recover_from_a_lost_quorum(
    shell: Shell, api_server: ApiServer, machines: FakeKubelets
) -> None:
    before = status_of(api_server, NAME)["clusterID"]
    machines.bar.lead("typed-0")
    machines.crash("typed-1")
    wait_for_reason(api_server, "Degraded", "MemberUnhealthy")
    assert "typed-1" in shell.paste(shell.type("kubectl bar explain typed"), "describe")
    machines.crash("typed-0")
    wait_for_reason(api_server, "Available", "QuorumLost")
    offer = shell.paste(shell.type("kubectl bar explain typed"), "bar recover")
    assert re.search("(?s)COPY.*\ntyped-2 .*would be lost", offer)
    assert "does not match the token" in shell.type("kubectl bar recover typed --confirm yes", 1)
    assert status_of(api_server, NAME)["clusterID"] == before
    shell.paste(offer, "bar recover")
    assert status_of(api_server, NAME)["recovery"]["previousClusterID"] == before


@pytest.mark.usefixtures("machines")
def test_report_contains_pods_and_events_but_no_secrets(
    shell: Shell, api_server: ApiServer
) -> None:
    shell.type("kubectl annotate barcluster typed example.com/password=hush-hush")
    shell.type("kubectl bar report typed --file it.zip")
    with zipfile.ZipFile(shell.folder / "it.zip") as archive:
        files = {Path(name).name: archive.read(name).decode() for name in archive.namelist()}
    assert len(yaml.safe_load(files["pods.yaml"])) == 3
    assert yaml.safe_load(files["events.yaml"])
    assert all(line.startswith("logs/typed-") for line in files.get("missing.txt", "").splitlines())
    key = api_server.call("GET", f"{CORE}/secrets/typed-admin-tls")["data"]["tls.key"]
    assert not any(one in text for one in (key, "PRIVATE", "hush-hush") for text in files.values())
    assert "File exists" in shell.type("kubectl bar report typed --no-logs --file it.zip", 1)


@pytest.mark.usefixtures("alone")
def test_name_is_optional_for_a_single_cluster_and_kubectl_flags_work(shell: Shell) -> None:
    told = shell.type('kubectl bar -n alone explain --context here --kubeconfig "$KUBECONFIG"')
    assert "No operator has reconciled this cluster yet" in told
    shell.paste(told, "get deployments")
    assert "elsewhere" in shell.type("kubectl bar status --context elsewhere", 1)
    assert "missing" in shell.type("kubectl bar status --kubeconfig missing", 1)
    assert "Forbidden" in shell.type("kubectl bar status --as nobody", 1)
    assert "no BarCluster in namespace empty" in shell.type("kubectl bar status -n empty", 1)
    assert "Specify one of: night-owl." in shell.type("kubectl bar status owl -n alone", 1)
    assert "The request is pending" in shell.type("kubectl bar hibernate -n alone --timeout 1s", 3)
    for line in WITH_THE_PLUGIN:
        shell.type(line.replace("--namespace bar", "--namespace alone"))


def run_and_set_condition(
    shell: Shell, api_server: ApiServer, line: str, kind: str, holds: str, **status: Any
) -> str:
    """Runs the command, then sets a condition on the object it creates, as the operator would."""

    def names() -> set[str]:
        return {one["metadata"]["name"] for one in api_server.call("GET", path)["items"]}

    path = f"{ALONE}/{kind}"
    before = names()
    said = {"type": holds, "status": "True", "reason": "Played", "message": "So it is."}
    status["conditions"] = [said | {"lastTransitionTime": MOMENT, "observedGeneration": 1}]
    with ThreadPoolExecutor() as pool:
        typed = pool.submit(shell.type, f"{line} -n alone", int(holds == "Failed"))
        wait_until(lambda: names() - before or typed.done(), what="it is made")
        (name,) = names() - before
        api_server.call("PATCH", f"{path}/{name}/status", {"status": status}, content_type=MERGE)
        return typed.result()


@pytest.mark.usefixtures("alone")
def test_restore_creates_a_new_cluster_from_a_backup(shell: Shell, api_server: ApiServer) -> None:
    back_up = (shell, api_server, "kubectl bar backup", "barbackups")
    assert "has failed: So it is." in run_and_set_condition(*back_up, "Failed")
    shell.paste(shell.type("kubectl bar backup -n alone --timeout 0"), "describe")
    made = {"backupID": "20261223T203000Z-7", "store": STORE["store"], "madeAt": MOMENT}
    name = run_and_set_condition(*back_up, "Complete", **made).split()[1]
    assert "has no lineage yet" in shell.type("kubectl bar restore copy -n alone --dry-run")
    record_backup(api_server)
    newest = shell.type("kubectl bar restore copy --from night-owl -n alone --dry-run")
    assert OWN_BACKUP["lineage"] in newest
    window = {"store": STORE["store"], "firstTime": "2026-12-01T05:00:00Z", "lastTime": MOMENT}
    gap = window | {"firstTime": "2026-12-01T04:00:00Z", "lastTime": window["firstTime"]}
    status = {"status": {"recoveryWindow": window, "lastLogGap": gap}}
    api_server.call("PATCH", f"{ALONE}/barclusters/night-owl/status", status, content_type=MERGE)
    dry_run = "kubectl bar restore copy -n alone --dry-run --until"
    for outside in ("2026-12-01T05:59:59+01:00", "2026-12-23T20:30:01Z"):
        refusal = shell.type(f"{dry_run} {outside}", 1)
        assert "outside the recovery window" in refusal
        assert "may still succeed" not in refusal
    assert "may still succeed" in shell.type(f"{dry_run} {gap['firstTime']}", 1)
    shell.type(f"{dry_run} {MOMENT}")
    shell.type(f"{dry_run} 2026-11-01T00:00:00Z --lineage 0000000000000008")
    assert "another name" in shell.type("kubectl bar restore night-owl -n alone", 1)
    shell.paste(shell.type("kubectl bar restore copy --backup none -n alone", 1), "get")

    line = f"kubectl bar restore copy --backup {name}"
    run_and_set_condition(shell, api_server, line, "barclusters", "Available", observedGeneration=1)
    spec = api_server.call("GET", f"{ALONE}/barclusters/copy")["spec"]
    assert spec["bootstrap"]["recovery"] == STORE | {"backup": made["backupID"], "until": MOMENT}
    assert not {"ingress", "backup", "certificates"} & spec.keys()
    assert "copy, night-owl" in shell.type("kubectl bar hibernate -n alone", 1)


@pytest.mark.usefixtures("alone")
def test_restore_is_refused_if_volumes_of_an_earlier_cluster_remain(
    shell: Shell, api_server: ApiServer
) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"metadata": {"name": "data-old-1"}, "spec": spec}
    api_server.call("POST", "/api/v1/namespaces/alone/persistentvolumeclaims", claim)
    assert "volumes from an earlier cluster" in shell.type("kubectl bar restore old -n alone", 1)


@pytest.mark.usefixtures("alone")
@pytest.mark.parametrize("is_looping", [True, False], ids=["crash loop", "first retry"])
def test_restore_stops_waiting_only_if_its_pod_keeps_failing(
    shell: Shell, api_server: ApiServer, is_looping: bool
) -> None:
    pods, cause = "/api/v1/namespaces/alone/pods", "Choose one with spec.bootstrap.recovery.lineage"
    labels = {
        "app.kubernetes.io/name": "bitebyte",
        "app.kubernetes.io/instance": "copy",
        "statefulset.kubernetes.io/pod-name": "copy-0",
    }
    node = {"name": "node", "image": "bitebyte"}
    pod = {"metadata": {"name": "copy-0", "labels": labels}, "spec": {"containers": [node]}}
    api_server.call("POST", pods, pod)
    crashed = node | {
        "state": {"waiting": {"reason": "CrashLoopBackOff"}} if is_looping else {"running": {}},
        "lastState": {"terminated": {"exitCode": 3, "message": cause}},
    }
    status = {"status": {"containerStatuses": [crashed]}}
    api_server.call("PATCH", f"{pods}/copy-0/status", status, content_type=MERGE)
    output = shell.type("kubectl bar restore copy -n alone --timeout 1s", 3)
    api_server.call("DELETE", f"{pods}/copy-0")
    assert ("timed out" in output) != is_looping
    assert (cause in output) == ("kubectl edit barcluster copy" in output) == is_looping


@pytest.mark.usefixtures("alone")
def test_explain_suggests_a_working_command_to_keep_a_deleted_clusters_volumes(
    shell: Shell, api_server: ApiServer
) -> None:
    path = f"{ALONE}/barclusters/night-owl"
    held = {"metadata": {"finalizers": ["bitebyte.io/operator"]}}
    api_server.call(
        "PATCH", path, held | {"spec": {"deletionPolicy": "Delete"}}, content_type=MERGE
    )
    api_server.call("DELETE", path)
    told = shell.type("kubectl bar explain --namespace alone")
    assert told.startswith("night-owl is being deleted, with all of its data.")
    shell.paste(told, "patch")
    assert "Its volumes are retained." in shell.type("kubectl bar explain --namespace alone")
    api_server.call("PATCH", path, {"metadata": {"finalizers": None}}, content_type=MERGE)


@pytest.mark.parametrize("policy", ["Delete", "Retain"])
def test_explain_suggests_a_working_command_to_release_a_deleted_namespace(
    shell: Shell, api_server: ApiServer, policy: str
) -> None:
    name = f"closed-{policy.lower()}"
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
    api_server.apply(f"/api/v1/namespaces/{name}", namespace)
    clusters = f"/apis/bitebyte.io/v1alpha1/namespaces/{name}/barclusters"
    bar = {
        "apiVersion": "bitebyte.io/v1alpha1",
        "kind": "BarCluster",
        "metadata": {"name": "night-owl", "finalizers": ["bitebyte.io/operator"]},
        "spec": SPEC | {"deletionPolicy": policy},
    }
    api_server.call("POST", clusters, bar)
    api_server.call("DELETE", f"/api/v1/namespaces/{name}")
    api_server.call("DELETE", clusters)  # As the namespace controller does.
    told = shell.type(f"kubectl bar explain --namespace {name}")
    assert told.startswith("night-owl is being deleted with its namespace, and so are its PVCs.")
    assert "resumes" not in told
    shell.paste(told, "patch")
    assert api_server.call("GET", clusters)["items"] == []


def test_explain_warns_of_a_stale_status_when_the_operator_is_down(
    shell: Shell, api_server: ApiServer, operator: OperatorProcess, machines: FakeKubelets
) -> None:
    """This test must stay last in the file, because it kills the shared operator."""
    operator.kill()
    machines.crash("typed-1")
    told = wait_until(
        lambda: "NOT RUNNING" in (said := shell.type("kubectl bar explain typed")) and said,
        what="the Lease is seen to be left",
    )
    assert told.startswith("The status may be out of date")
    assert "Pod typed-1 is no longer ready" in told
    shell.paste(told, "describe deployments")
    api_server.call("DELETE", LEASE)  # Saves the next operator from waiting for it to expire.
    change(api_server, NAME, replicas=5)
    told = shell.type("kubectl bar explain typed")
    assert "The spec has changed since" in told
    shell.paste(told, "logs")
