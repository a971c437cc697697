"""A namespace admin operates a cluster under load with `kubectl bar` and its advice."""

import re
import sys
import zipfile
from pathlib import Path

import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_kubectl.cluster import parse_cluster_state
from bitebyte_kubectl.explain import commands_of
from bitebyte_kubectl.kubectl import Kubectl

pytestmark = pytest.mark.part("kubernetes-operations", order=3)


def test_plugin_commands_take_effect_and_lose_no_order(
    kubernetes: Kubernetes, night_owl: BarCluster, tmp_path: Path
) -> None:
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, night_owl.namespace, tmp_path)
    (tmp_path / "kubectl-bar").symlink_to(Path(sys.executable).with_name("kubectl-bar"))

    def bar(words: str) -> str:
        with step(f"kubectl bar {words}"):
            return owner.type(f"kubectl bar {words} -n {night_owl.namespace}", timeout_s=660)

    def do_as_explained() -> None:
        owner.type(re.findall("(?m)^ +(kubectl .*)", bar("explain"))[-1], timeout_s=660)
        night_owl.wait_ready()

    leader = night_owl.wait_leader()
    first, second = (pod for pod in sorted(night_owl.pods()) if pod != leader)
    guests = GuestLoad(night_owl, "kubectl-bar")
    with guests:
        assert bar("status").count("Healthy") == 3
        bar(f"transfer {first}")
        assert night_owl.wait_leader() == first
        bar(f"fence {second}")
        assert "Fenced" in bar("members")
        guests.wait_more()
        do_as_explained()
        bar(f"replace {leader}")
        night_owl.wait_ready()
        guests.wait_more()
    bar("hibernate")
    assert not night_owl.pods()
    do_as_explained()
    guests.check_invariants(pods=3)

    (logs,) = commands_of("logs", parse_cluster_state(Kubectl(), night_owl.get()))
    assert first in owner.type(logs)
    bar(f"report --file {tmp_path}/report.zip")
    with zipfile.ZipFile(tmp_path / "report.zip") as archive:
        assert b'"event"' in archive.read(f"{night_owl.name}/logs/{first}.log")
        assert not any(b"PRIVATE KEY" in archive.read(name) for name in archive.namelist())
