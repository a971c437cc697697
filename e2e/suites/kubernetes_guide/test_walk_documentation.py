"""Runs the commands of the Kubernetes guide and the README from top to bottom. The README runs
second, with Helm 3, on the state that the guide leaves behind."""

from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.recommended import guide_commands
from bitebyte_e2e.k8s.steps import report_observation, step
from bitebyte_e2e.k8s.user_shell import UserShell
from bitebyte_e2e.manual.walkthrough import REPOSITORY, Command, commands
from bitebyte_e2e.waiting import wait_until

README = REPOSITORY / "README.md"
HOST = "bar.example.com"
WALK_TIMEOUT_S = 1800

pytestmark = pytest.mark.usefixtures("loaded_tag")

EXPECTED = {
    "get barcluster night-owl": ["AllReady", "night-owl-"],
    "describe barcluster": ["Initialized", "ClusterFormed", "Events:"],
    "get bitebyte": ["night-owl"],
    "explain barcluster.spec": ["replicas", "DESCRIPTION"],
    "get persistentvolumeclaims": ["data-night-owl-0", "data-night-owl-2"],
    "bitebyte member list": ["night-owl-0", "leader"],
    "helm test": ["Succeeded", "ok: night-owl-2 serves linearizable reads"],
    "rollout status": ["successfully rolled out"],
}
"""Maps part of a command to the words that its output must contain."""


def walk(section_commands: list[Command], shell: UserShell, address: str) -> None:
    for command in section_commands:
        with step(f"{command.section}: {command.text}"):
            shown = shell.run(command.text)
        for part, words in EXPECTED.items():
            if part in command.text:
                missing = [word for word in words if word not in shown]
                assert not missing, f"{command.text} shows no {missing}:\n{shown}"
        if "--for=condition=Ready" in command.text:
            wait_until(lambda: answers(address), what=f"{HOST} answers", timeout_s=60)
            report_observation(f"http://{HOST} shows the site")


def answers(address: str) -> bool:
    """Returns whether the site and its API respond through the ingress."""
    try:
        site = httpx.get(f"http://{address}/", headers={"Host": HOST}, timeout=10)
        api = httpx.get(f"http://{address}/api/v1/cluster", headers={"Host": HOST}, timeout=10)
    except httpx.HTTPError:
        return False
    return site.status_code == 200 and "<html" in site.text and api.status_code == 200


def kubernetes_section(page: Path) -> list[Command]:
    found = [command for command in commands(page) if command.section == "With Helm"]
    assert len(found) == 3
    return found


@pytest.mark.timeout(WALK_TIMEOUT_S)
def test_kubernetes_guide_works_from_top_to_bottom(shell: UserShell, ingress_address: str) -> None:
    walk(guide_commands(), shell, ingress_address)


@pytest.mark.timeout(WALK_TIMEOUT_S)
def test_readme_helm_commands_install_a_working_cluster(
    helm3_shell: UserShell, night_owl: BarCluster, ingress_address: str
) -> None:
    walk(kubernetes_section(README), helm3_shell, ingress_address)
    with step("helm test fails and names a member that is down"):
        follower = min(set(night_owl.pods()) - {night_owl.wait_leader()})
        helm3_shell.run(f"kubectl cordon {night_owl.node_of(follower)}")
        helm3_shell.run(f"kubectl --namespace bar delete pod {follower}")
        shown = helm3_shell.run("helm test night-owl --namespace bar --logs", fails=True)
    assert f"FAILED: GET http://{follower}." in shown
