"""The commands that the status recommends fix their problem when a namespace admin runs them
verbatim. Commands that need running containers are tested in `e2e/suites/kubernetes`."""

import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from msgspec.structs import replace
from test_apiserver_operator import (
    BARCLUSTERS,
    CORE,
    SPEC,
    change,
    collect,
    condition,
    create,
    delete,
    explained,
    status_of,
    wait_until_ready,
)

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.fake_nodes import FakeCluster
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.recommended import BACKED_UP, WITHOUT_AN_OPERATOR
from bitebyte_e2e.manual.walkthrough import REPOSITORY, blocks, commands
from bitebyte_e2e.waiting import DEADLINE_S, wait_until
from bitebyte_operator.decide import remedies
from bitebyte_operator.model.cluster import BarCluster, RecoverySpec
from bitebyte_operator.parsing import read_cluster

pytestmark = pytest.mark.part("apiserver-and-tooling", order=4)


OWNER = "ann"
TO_ADMIN = "rbac.authorization.k8s.io/aggregate-to-admin"
RBAC = "/apis/rbac.authorization.k8s.io/v1"
CHART = REPOSITORY / "charts" / "bitebyte-operator"
GUIDE = REPOSITORY / "docs" / "operating" / "kubernetes-backups.md"

Type = Callable[[str], str]
"""Runs a command line in the cluster owner's shell and returns its output."""


@pytest.fixture(scope="module")
def type_(api_server: ApiServer, programs: dict[str, Path], tmp_path_factory: Any) -> Type:
    """The shell of a namespace admin, with the chart's `rbac.aggregateToUserRoles` set. No
    controller aggregates the `admin` role here, so the user is bound to each of its parts."""
    command = [programs["helm"], "template", "bitebyte-operator", CHART]
    command += ["--set", "rbac.aggregateToUserRoles=true"]
    rendered = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    for one in yaml.safe_load_all(rendered):
        labels = one["metadata"].get("labels", {}) if one else {}
        if TO_ADMIN in labels:
            api_server.apply(f"{RBAC}/clusterroles/{one['metadata']['name']}", one)
    bind_owner(api_server, "default")
    return typist(programs, api_server.kubeconfig(OWNER), tmp_path_factory.mktemp("owner"))


def typist(programs: dict[str, Path], kubeconfig: Path, folder: Path) -> Type:
    """Returns a function that runs a command line in a shell with kubectl and this kubeconfig."""
    (folder / "kubectl").symlink_to(programs["kubectl"])
    environment = {
        "HOME": str(folder),
        "KUBECONFIG": str(kubeconfig),
        "PATH": f"{folder}:/usr/bin:/bin",
    }

    def run(line: str) -> str:
        done = subprocess.run(
            ["bash", "-euc", line],
            env=environment,
            capture_output=True,
            text=True,
            timeout=DEADLINE_S,
        )
        assert done.returncode == 0, f"{line}\n{done.stdout}{done.stderr}"
        return done.stdout

    return run


def bind_owner(api_server: ApiServer, namespace: str) -> None:
    """Makes the owner an admin of the namespace."""
    found = api_server.call("GET", f"{RBAC}/clusterroles", labelSelector=f"{TO_ADMIN}=true")
    roles = [one["metadata"]["name"] for one in found["items"]]
    assert len(roles) > 2
    for number, role in enumerate([*roles, "system:aggregate-to-edit", "system:aggregate-to-view"]):
        binding = {
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "RoleBinding",
            "metadata": {"name": f"{OWNER}-{number}"},
            "roleRef": {
                "apiGroup": "rbac.authorization.k8s.io",
                "kind": "ClusterRole",
                "name": role,
            },
            "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": OWNER}],
        }
        path = f"{RBAC}/namespaces/{namespace}/rolebindings/{OWNER}-{number}"
        api_server.apply(path, binding)


@pytest.fixture(scope="module", autouse=True)
def operator(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path_factory: Any
) -> Iterator[None]:
    """Runs one operator for all tests in this file."""
    del api_server
    with running_operator(operator_kubeconfig, tmp_path_factory.mktemp("operator") / "log"):
        yield


def bar(api_server: ApiServer, name: str) -> BarCluster:
    return read_cluster(api_server.call("GET", f"{BARCLUSTERS}/{name}"))


def wait_for_recommendation(
    api_server: ApiServer, name: str, condition_type: str, command: str
) -> str:
    """Waits until the condition recommends exactly this command, and returns its reason."""
    poll_until(
        lambda: command in explained(api_server, name, condition_type),
        what=f"{name} tells to type {command}",
    )
    return condition(api_server, name, condition_type)["reason"]


def test_member_with_a_deleted_volume_is_replaced_automatically(
    api_server: ApiServer, type_: Type
) -> None:
    """The claim is deleted either with its pod or earlier, taking effect at the next restart."""
    with FakeKubelets(api_server, "default", "heals", network=9).running() as machines:
        create(api_server, "heals")
        wait_until_ready(api_server, machines, "heals", voters=3)
        for number, command in enumerate(
            (
                "kubectl delete pvc/data-heals-1 pod/heals-1 --wait=false",
                "kubectl delete pvc/data-heals-0 --wait=false"
                " && kubectl delete pod/heals-0 --wait=false",
            ),
            1,
        ):
            type_(command)
            wait_until(
                lambda wanted=number: len(machines.bar.removed) == wanted,
                what="the lost member is replaced",
            )
            wait_until_ready(api_server, machines, "heals", voters=3)
        assert len(machines.bar.bootstraps) == 1
        delete(api_server, "heals")


def test_recommended_command_gives_a_member_on_a_lost_machine_a_new_volume(
    api_server: ApiServer, type_: Type
) -> None:
    with FakeKubelets(api_server, "default", "strands", network=10).running() as machines:
        create(api_server, "strands")
        wait_until_ready(api_server, machines, "strands", voters=3)
        claim = api_server.call("GET", f"{CORE}/persistentvolumeclaims/data-strands-2")
        machines.volumes_away.add(claim["metadata"]["uid"])
        api_server.call("DELETE", f"{CORE}/pods/strands-2")

        command = remedies.recreate_volume(bar(api_server, "strands"), 2)
        assert (
            wait_for_recommendation(api_server, "strands", "Degraded", command) == "MemberUnhealthy"
        )
        type_(command)
        wait_until_ready(api_server, machines, "strands", voters=3)
        assert len(machines.bar.removed) == 1
        delete(api_server, "strands")


def test_recommended_command_replaces_a_volume_of_another_cluster(
    api_server: ApiServer, type_: Type
) -> None:
    with FakeKubelets(api_server, "default", "foreign", network=11).running() as machines:
        create(api_server, "foreign", replicas=1)
        wait_until_ready(api_server, machines, "foreign", voters=1)
        claim = api_server.call("GET", f"{CORE}/persistentvolumeclaims/data-foreign-0")
        metadata = {
            "name": "data-foreign-1",
            "labels": claim["metadata"]["labels"],
            "annotations": {"bitebyte.io/cluster-id": "13"},
        }
        spec = {key: claim["spec"][key] for key in ("accessModes", "resources")}
        body = {"metadata": metadata, "spec": spec}
        api_server.call("POST", f"{CORE}/persistentvolumeclaims", body)

        command = remedies.recreate_volume(bar(api_server, "foreign"), 1)
        assert wait_for_recommendation(api_server, "foreign", "Degraded", command) == "ForeignClaim"
        type_(command)
        change(api_server, "foreign", replicas=3)
        wait_until_ready(api_server, machines, "foreign", voters=3)
        delete(api_server, "foreign")


def test_recommended_commands_replicate_the_only_volume_before_its_deletion(
    api_server: ApiServer, type_: Type
) -> None:
    with FakeKubelets(api_server, "default", "doomed", network=16).running() as machines:
        create(api_server, "doomed", replicas=1)
        wait_until_ready(api_server, machines, "doomed", voters=1)
        type_("kubectl delete pvc/data-doomed-0 --wait=false")

        command = remedies.scale_up(bar(api_server, "doomed"))
        assert wait_for_recommendation(api_server, "doomed", "Degraded", command) == "VolumeDeleted"
        type_(command)
        command = remedies.recreate_volume(bar(api_server, "doomed"), 0)
        wait_until(
            lambda: status_of(api_server, "doomed")["voters"] == 3,
            what="two more members have the data",
        )
        assert wait_for_recommendation(api_server, "doomed", "Degraded", command) == "VolumeDeleted"
        type_(command)
        wait_until(lambda: machines.bar.removed, what="the first member is replaced")
        wait_until_ready(api_server, machines, "doomed", voters=3)
        assert len(machines.bar.bootstraps) == 1
        delete(api_server, "doomed")


def test_recommended_command_describes_the_pod_of_an_unresponsive_member(
    api_server: ApiServer, type_: Type
) -> None:
    with FakeKubelets(api_server, "default", "silent", network=12).running() as machines:
        create(api_server, "silent")
        wait_until_ready(api_server, machines, "silent", voters=3)
        machines.bar.nodes["silent-2"].is_up = False
        command = remedies.describe_pod(bar(api_server, "silent"), "silent-2")
        assert (
            wait_for_recommendation(api_server, "silent", "Degraded", command) == "MemberUnhealthy"
        )
        assert "Controlled By:  StatefulSet/silent" in type_(command)
        delete(api_server, "silent")


def test_recommended_command_resets_a_single_member_cluster_that_lost_its_volume(
    api_server: ApiServer, type_: Type, tmp_path: Path
) -> None:
    with FakeKubelets(api_server, "default", "alone", network=13).running() as machines:
        create(api_server, "alone", replicas=1)
        wait_until_ready(api_server, machines, "alone", voters=1)
        before = status_of(api_server, "alone")["clusterID"]
        type_("kubectl delete pvc/data-alone-0 pod/alone-0 --wait=false")

        command = remedies.start_over(bar(api_server, "alone"))
        assert remedies.delete_cluster_and_data(bar(api_server, "alone")) in command
        assert wait_for_recommendation(api_server, "alone", "Available", command) == "QuorumLost"
        save, delete_cluster, delete_claims, create_again = command.split(" && ")
        type_(f"cd {tmp_path} && {save} && {delete_cluster}")
        collect(api_server, machines, "alone")
        type_(delete_claims)
        machines.bar = FakeCluster()
        type_(f"cd {tmp_path} && {create_again}")
        wait_until_ready(api_server, machines, "alone", voters=1)
        assert status_of(api_server, "alone")["clusterID"] != before
        delete(api_server, "alone")


def test_documented_rescue_pod_mounts_the_volume_and_runs_no_node(
    api_server: ApiServer, type_: Type
) -> None:
    pause, copy, *_ = (command.text for command in commands(REPOSITORY / remedies.RECOVERY))

    def here(text: str) -> str:
        return text.replace("--namespace bar ", "").replace("night-owl", "survives")

    restricted = {"pod-security.kubernetes.io/enforce": "restricted"}
    with FakeKubelets(api_server, "default", "survives", network=15).running() as machines:
        create(api_server, "survives", replicas=1)
        wait_until_ready(api_server, machines, "survives", voters=1)
        label_namespace(api_server, restricted)
        type_(here(pause))
        type_(here(copy))
        pod = api_server.call("GET", f"{CORE}/pods/rescue")
        label_namespace(api_server, dict.fromkeys(restricted))
        (node,), (postgres,) = pod["spec"]["containers"], pod["spec"]["initContainers"]
        assert (node["command"], postgres["restartPolicy"]) == (["sleep", "infinity"], "Always")
        assert not {"livenessProbe", "readinessProbe", "startupProbe"} & set(node)
        claims = [one.get("persistentVolumeClaim") for one in pod["spec"]["volumes"]]
        assert {"claimName": "data-survives-0"} in claims
        assert pod["spec"]["nodeName"] == "machine-0"
        assert "app.kubernetes.io/instance" not in pod["metadata"].get("labels", {})
        api_server.call("DELETE", f"{CORE}/pods/rescue", {"gracePeriodSeconds": 0})
        delete(api_server, "survives")


def label_namespace(api_server: ApiServer, labels: Any) -> None:
    change = {"metadata": {"labels": labels}}
    path = "/api/v1/namespaces/default"
    api_server.call("PATCH", path, change, content_type="application/merge-patch+json")


def make_namespace(api_server: ApiServer, name: str) -> None:
    body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
    api_server.apply(f"/api/v1/namespaces/{name}", body)
    bind_owner(api_server, name)


def make_claim(api_server: ApiServer, claims: str) -> None:
    """Creates the PersistentVolumeClaim of night-owl-0."""
    labels = {"app.kubernetes.io/name": "bitebyte", "app.kubernetes.io/instance": "night-owl"}
    resources = {"requests": {"storage": "1Gi"}}
    spec = {"accessModes": ["ReadWriteOnce"], "resources": resources}
    body = {"metadata": {"name": "data-night-owl-0", "labels": labels}, "spec": spec}
    api_server.call("POST", claims, body)


@pytest.mark.parametrize("source", ["manual", "status", "status without Helm"])
def test_recommended_commands_configure_the_backup_store(
    api_server: ApiServer, programs: dict[str, Path], type_: Type, tmp_path: Path, source: str
) -> None:
    del type_  # This fixture is needed only to grant the owner's permissions.
    make_namespace(api_server, "bar")
    texts = ("\n".join(text for _, text in block.lines) for block in blocks(GUIDE))
    [secrets] = (text for text in texts if text.startswith("password="))
    (tmp_path / "backups.env").write_text(f"{secrets}\n")
    (tmp_path / "charts").symlink_to(REPOSITORY / "charts")
    (tmp_path / "helm").symlink_to(programs["helm"])
    owner = typist(programs, api_server.kubeconfig(OWNER), tmp_path)
    owner(f"cd {tmp_path} && helm install night-owl charts/bitebyte --namespace bar")
    path = f"{BARCLUSTERS.replace('default', 'bar')}/night-owl"
    cluster = read_cluster(api_server.call("GET", path))
    if source == "status without Helm":
        cluster = replace(cluster, helm_release="")
    for line in BACKED_UP if source == "manual" else [remedies.add_backup_store(cluster)]:
        owner(f"cd {tmp_path} && {line}")

    secret = api_server.call("GET", "/api/v1/namespaces/bar/secrets/night-owl-backups")
    found = api_server.call("GET", path)
    assert {"password", "AWS_ACCESS_KEY_ID"} < set(secret["data"])
    assert found["spec"]["backup"] == {
        "store": "s3://BUCKET/FOLDER",
        "secretName": "night-owl-backups",
        "hour": 5,
        "days": 30,
    }
    owner("helm uninstall night-owl --namespace bar")
    owner("kubectl --namespace bar delete secret night-owl-backups")


@pytest.mark.parametrize("is_helm_release", [True, False])
def test_recommended_commands_for_a_taken_store_restore_from_it_or_leave_it(
    api_server: ApiServer,
    programs: dict[str, Path],
    type_: Type,
    tmp_path: Path,
    is_helm_release: bool,
) -> None:
    del type_  # This fixture is needed only to grant the owner's permissions.
    make_namespace(api_server, "bar")
    (tmp_path / "charts").symlink_to(REPOSITORY / "charts")
    (tmp_path / "helm").symlink_to(programs["helm"])
    owner = typist(programs, api_server.kubeconfig(OWNER), tmp_path)
    values = "--set backup.store=s3://bucket/owl,backup.secretName=keys"
    owner(f"cd {tmp_path} && helm install night-owl charts/bitebyte --namespace bar {values}")

    def current() -> BarCluster:
        path = f"{BARCLUSTERS.replace('default', 'bar')}/night-owl"
        found = read_cluster(api_server.call("GET", path))
        return found if is_helm_release else replace(found, helm_release="")

    before, source = current(), {"store": "s3://bucket/owl", "secretName": "keys"}
    command = remedies.restore_another_lineage(before, source)
    owner(f"cd {tmp_path} && ! ({command})")
    assert (current().uid, current().spec) == (before.uid, before.spec)
    owner(f"cd {tmp_path} && {command.replace('LINEAGE', '00000000000000ab')}")
    assert current().uid != before.uid
    assert current().spec.restore == RecoverySpec(
        store="s3://bucket/owl", secret_name="keys", lineage="00000000000000ab"
    )

    command = remedies.change_backup_store(current())
    owner(f"cd {tmp_path} && {command.replace('BUCKET/FOLDER', 'bucket/own')}")
    backup = current().spec.backup
    assert backup is not None
    assert backup.store == "s3://bucket/own"
    owner("helm uninstall night-owl --namespace bar")


def test_documented_commands_remove_a_cluster_without_an_operator(
    api_server: ApiServer, programs: dict[str, Path], type_: Type, tmp_path: Path
) -> None:
    """The last command would delete the CRD, so the test runs it as a dry run."""
    let_go, delete_claims, delete_definition = WITHOUT_AN_OPERATOR
    make_namespace(api_server, "bar")
    path = BARCLUSTERS.replace("default", "bar")
    metadata = {"name": "night-owl", "finalizers": ["bitebyte.io/operator"]}
    api_server.call(
        "POST",
        path,
        {
            "apiVersion": "bitebyte.io/v1alpha1",
            "kind": "BarCluster",
            "metadata": metadata,
            "spec": {**SPEC, "deletionPolicy": "Delete"},
        },
    )
    api_server.call("DELETE", f"{path}/night-owl")
    assert api_server.find(f"{path}/night-owl") is not None, "deletion must be blocked"
    type_(let_go)
    assert api_server.find(f"{path}/night-owl") is None

    claims = "/api/v1/namespaces/bar/persistentvolumeclaims"
    make_claim(api_server, claims)
    with FakeKubelets(api_server, "bar", "night-owl", network=14).running():
        type_(delete_claims)
    assert api_server.call("GET", claims)["items"] == []
    admin = typist(programs, api_server.kubeconfig("admin", ("system:masters",)), tmp_path)
    assert "barclusters.bitebyte.io" in admin(f"{delete_definition} --dry-run=server")
