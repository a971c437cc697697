"""No member can flush an entry: the conditions say so, and `kubectl bar void` reopens the bar."""

import re
import sys
from pathlib import Path

import pytest

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until
from bitebyte_operator.decide import remedies
from bitebyte_operator.parsing import read_cluster

pytestmark = pytest.mark.part("kubernetes-operations", order=9)


PLANT = "ALTER TABLE ingredients ADD CONSTRAINT planted CHECK (name NOT LIKE 'Poison%')"


def test_an_entry_that_no_member_can_flush_is_voided_and_no_order_is_lost(
    kubernetes: Kubernetes, night_owl: BarCluster, tmp_path: Path
) -> None:
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, night_owl.namespace, tmp_path)
    (tmp_path / "kubectl-bar").symlink_to(Path(sys.executable).with_name("kubectl-bar"))
    where = f"--namespace {night_owl.namespace}"
    for pod in night_owl.pods():
        owner.type(
            f'kubectl {where} exec {pod} -c postgres -- psql -h /run/postgresql -c "{PLANT}"'
        )
    guests, uids = GuestLoad(night_owl, "halted"), night_owl.uids()
    with guests, Client(night_owl.service_url()) as merchant:
        bar = open_bar(merchant, slug="poisoned")

        def halt(name: str) -> tuple[int, str]:
            guests.wait_more()
            merchant.create_ingredient(bar.id, {"name": name, "unit": "ml"})
            said = night_owl.wait_condition("Available", "False", reason="Halted", timeout_s=90)[2]
            return int(re.findall(r"log entry (\d+)", said)[0]), said

        def wait_known(index: int) -> None:
            wait_until(
                lambda: f"--entry {index}" in owner.type(f"kubectl bar void {where}"),
                what="the plugin offers the entry",
                timeout_s=60,
            )

        with step("all halt, stay up and serve the menu; the plugin voids the entry"):
            index, _ = halt("Poison")
            merchant.expect(200, "GET", f"/bars/{bar.id}/menu")
            assert "kubectl bar void" in owner.type(f"kubectl bar explain {where} || true")
            wait_known(index)
            owner.type(f"kubectl bar void --entry {index} {where}")
            night_owl.wait_ready()
        with step("and so does the command in the condition"):
            index, said = halt("Poison ivy")
            command = remedies.void_entry(read_cluster(night_owl.get()), index)
            assert said.endswith(command)
            wait_known(index)
            owner.type(command)
            night_owl.wait_ready()
        guests.wait_more()
    assert night_owl.uids() == uids
    guests.check_invariants(pods=3)
