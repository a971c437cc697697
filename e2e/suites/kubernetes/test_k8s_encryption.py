"""A running cluster switches from the generated encryption key to the user's own, following
docs/operating/encryption.md."""

import sys
from pathlib import Path

import pytest

from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.recommended import GIVE_SEALING_KEYS
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-storage", order=3)


def test_table_code_still_works_after_reencryption_with_a_new_key(
    kubernetes: Kubernetes, night_owl: BarCluster, tmp_path: Path
) -> None:
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, night_owl.namespace, tmp_path)
    guests = GuestLoad(night_owl, "sealing")
    tables = f"/bars/{guests.bar.id}/tables"
    with Client(guests.url, token=guests.merchant_token) as client:
        table = client.expect(201, "POST", tables, json={"name": "By the window"})

    def change_and_give_keys(command: str) -> None:
        give = GIVE_SEALING_KEYS.replace("--namespace bar ", f"--namespace {night_owl.namespace} ")
        program = f"{sys.executable} -m bitebyte"
        owner.type(f"cd {tmp_path}; {program} sealing {command} sealing-keys; {give}")

    def counts_of(text: str) -> list[int]:
        logs = (kubernetes.api.logs(pod, night_owl.namespace, "node") for pod in night_owl.pods())
        return [log.count(text) for log in logs]

    with guests:
        with step("every member gets a key that opens"):
            change_and_give_keys("add-key")
            night_owl.patch(sealingSecretName="night-owl-sealing")
            night_owl.wait_ready()
            assert counts_of("sealing.keys_read") == [1, 1, 1]
        with step("the key seals, and nobody restarts for it"):
            uids, one_secret = night_owl.uids(), '"resealed": 1'
            change_and_give_keys("use-key")
            poll_until(
                lambda: counts_of("sealing.keys_read") == [2, 2, 2] and any(counts_of(one_secret)),
                what="all have the new file, and the leader has sealed",
                timeout_s=300,
            )
            assert night_owl.uids() == uids
    for url in night_owl.pod_urls().values():
        with Client(url) as client:
            body = {"code": table["code"], "display_name": "Ada"}
            client.expect(201, "POST", f"{tables}/{table['id']}/guests", json=body)
    guests.check_invariants(pods=3)
