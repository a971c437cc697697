"""Follows the guide to installing without Helm: the operator's manifests and every example."""

import contextlib
import shutil
import ssl
from pathlib import Path

import httpx
import pytest

from bitebyte_cluster import images
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.network import IPV4
from bitebyte_deploy.images import COMPONENTS, repository
from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.recommended import MANIFESTS
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.k8s.user_shell import UserShell
from bitebyte_e2e.manual.walkthrough import REPOSITORY, commands
from bitebyte_e2e.servers.fake_s3 import FakeS3, running_fake_s3
from bitebyte_e2e.waiting import wait_until

HOST = "bar.example.com"
EMAIL = "you@example.com"


@pytest.mark.timeout(1800)
def test_the_manifests_and_every_example_work_without_helm(
    machines: Machines,
    shell: UserShell,
    night_owl: BarCluster,
    ingress_address: str,
    tmp_path: Path,
) -> None:
    remaining = commands(MANIFESTS)

    def follow(section: str) -> None:
        while remaining and remaining[0].section == section:
            with step(line := remaining.pop(0).text):
                shell.run(line, folder=tmp_path)

    def url_of(name: str) -> str:
        with contextlib.closing(BarCluster(night_owl.api, "bar", name)) as cluster:
            url = cluster.service_url()
            wait_until(lambda: cluster.view(url), what=f"{name} responds", timeout_s=60)
            return url

    for component in COMPONENTS:
        images.load_image(machines, f"{repository(component)}:dev")
    for node in machines.nodes:
        shell.run(f"kubectl label --overwrite node {node} topology.kubernetes.io/zone={node}")
    with running_fake_s3(IPV4.address_of("host")) as storage:
        prepare_files(shell, tmp_path, storage)
        follow("Operator")
        follow("Minimal cluster")
        with Client(url_of("minimal")) as visitor:
            assert len(visitor.expect(200, "GET", "/cluster")["members"]) == 3
        shell.run("kubectl --namespace bar delete barcluster minimal")

        follow("Production cluster")
        wait_until(
            lambda: serves_the_bar(ingress_address, tmp_path / "tls.crt"),
            what=f"https://{HOST} serves the administrator's bar",
            timeout_s=60,
        )
        assert len({night_owl.node_of(pod) for pod in night_owl.pods()}) == 3
        with step("a backup"):
            shell.run(f"{REPOSITORY}/.venv/bin/kubectl-bar backup night-owl --namespace bar")

        follow("Restored cluster")
        with Client(url_of("restored")) as owner:
            owner.sign_in(email=EMAIL, password=PASSWORD)
            assert [bar["name"] for bar in owner.expect(200, "GET", "/me")["bars"]] == ["Night Owl"]
    assert remaining == []


def prepare_files(shell: UserShell, folder: Path, storage: FakeS3) -> None:
    """Creates the files that the guide asks for. Only the examples' storage endpoint is edited."""
    for part in ("charts", "operator/manifests", "operator/examples"):
        shutil.copytree(REPOSITORY / part, folder / part)
    for example in (folder / "operator" / "examples").iterdir():
        example.write_text(example.read_text().replace("https://s3.example.com", storage.url))
    (folder / "administrator.env").write_text(f"email={EMAIL}\npassword={PASSWORD}\nbar=Night Owl")
    credentials = storage.secret("night-owl-backups", "bar")["stringData"]
    assert isinstance(credentials, dict)
    (folder / "backups.env").write_text("\n".join(map("=".join, credentials.items())))
    for line in (
        f"{REPOSITORY}/.venv/bin/bitebyte sealing add-key sealing-keys",
        f"{REPOSITORY}/.venv/bin/bitebyte sealing use-key sealing-keys",
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt"
        f" -subj /CN={HOST} -addext subjectAltName=DNS:{HOST}",
    ):
        shell.run(line, folder=folder)


def serves_the_bar(address: str, certificate: Path) -> bool:
    with httpx.Client(verify=ssl.create_default_context(cafile=certificate), timeout=5) as browser:
        try:
            return browser.get(
                f"https://{address}/api/v1/bars/night-owl",
                headers={"Host": HOST},
                extensions={"sni_hostname": HOST},
            ).is_success
        except httpx.TransportError:
            return False
