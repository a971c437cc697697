import io
import shlex
import time

import pytest
from PIL import Image

from bitebyte_cluster.commands import run
from bitebyte_cluster.lifecycle import kubectl
from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.recommended import RESET_PASSWORD
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-operations", order=16)


ADMINISTRATOR = {"email": "ada@example.org", "password": PASSWORD}
FORMATS = ("JPEG", "PNG", "WEBP")


@pytest.mark.part("kubernetes-smoke", cases=["3-members"], order=1)
@pytest.mark.parametrize("replicas", [1, 3, 5], ids=lambda n: f"{n}-members")
def test_new_cluster_becomes_ready_and_reports_its_status(
    kubernetes: Kubernetes, new_cluster: NewCluster, figures: Figures, replicas: int
) -> None:
    cluster = new_cluster(f"bar-of-{replicas}")
    # The workload below creates its own bar.
    values = ADMINISTRATOR | {"bar": "First Bar", "bar-opening": "anyone"}
    metadata = {"name": f"{cluster.name}-administrator", "namespace": cluster.namespace}
    kubernetes.api.apply(
        {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": values}
    )
    began_s = time.monotonic()
    with step(f"a BarCluster of {replicas} is applied and becomes Ready"):
        cluster.apply(replicas=replicas, administratorSecretName=metadata["name"])
        status = cluster.wait_ready()
    took_s = time.monotonic() - began_s
    with step("its status tells who leads and what it tolerates"):
        assert status["leader"]["name"] == cluster.leader()
        assert status["faultTolerance"] == (replicas - 1) // 2
        assert status["clusterID"]
        assert cluster.condition("Available")[0] == "True"
        assert cluster.condition("Initialized")[0] == "True"
        assert cluster.condition("Degraded")[0] == "False"
        assert {each["name"] for each in status["members"]} == set(cluster.pods())
        machines = {cluster.node_of(pod) for pod in cluster.pods()}
        assert len(machines) == min(replicas, 3), "members share machines that could be apart"
    with step("`kubectl get` shows it in one line"):
        row = kubectl_row(kubernetes, cluster.namespace, cluster.name)
        assert row[:3] == [cluster.name, str(replicas), str(replicas)], row
        assert status["leader"]["name"] in row
    with step("the Secret has created the administrator and a bar"):
        check_first_bar(cluster)
    with step("the command in the chart's notes resets the administrator's password"):
        check_password_reset(kubernetes, cluster)
    guests = GuestLoad(cluster, f"first-night-{replicas}")
    with guests:
        guests.wait_more()
    with step("the image has the decoders that photographs of drinks need"):
        put_photographs(guests)
    guests.check_invariants(pods=replicas)
    figures.record(f"create {replicas}", ready_s=round(took_s, 1))
    cluster.delete()
    cluster.wait_gone()


def check_first_bar(cluster: BarCluster) -> None:
    url = cluster.service_url()
    wait_until(lambda: cluster.view(url) is not None, what=f"{url} responds")
    with Client(url) as client:
        wait_until(
            lambda: client.request("GET", "/bars/first-bar").status == 200,
            what="the first bar is open",
        )
        client.sign_in(**ADMINISTRATOR)
        assert client.expect(200, "GET", "/me")["is_administrator"]


def check_password_reset(kubernetes: Kubernetes, cluster: BarCluster) -> None:
    own = {"bar": cluster.namespace, "night-owl-0": f"{cluster.name}-0"}
    words = (own.get(word, word) for word in shlex.split(RESET_PASSWORD)[1:])
    link = run(*kubectl(kubernetes.paths), *words).strip()
    assert link.startswith("https://bar.example.com/")
    password = f"new {PASSWORD}"
    with Client(cluster.service_url()) as client:
        body = {"token": link.partition("#")[2], "new_password": password}
        client.expect(200, "POST", "/password-resets", json=body)
        client.sign_in(email=ADMINISTRATOR["email"], password=password)


def put_photographs(guests: GuestLoad) -> None:
    with Client(guests.url, token=guests.merchant_token) as merchant:
        for product_id, name in zip(guests.bar.products.values(), FORMATS, strict=False):
            photograph = io.BytesIO()
            Image.new("RGB", (640, 480), "firebrick").save(photograph, name)
            merchant.expect(
                200,
                "PUT",
                f"/products/{product_id}/image",
                content=photograph.getvalue(),
                headers={"Content-Type": f"image/{name.lower()}", "If-Match": "*"},
            )


def kubectl_row(kubernetes: Kubernetes, namespace: str, name: str) -> list[str]:
    said = run(
        kubernetes.paths.bin / "kubectl",
        f"--kubeconfig={kubernetes.paths.kubeconfig}",
        *("-n", namespace, "get", "barcluster", name, "--no-headers"),
    )
    return said.split()
