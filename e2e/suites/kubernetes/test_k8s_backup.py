"""A cluster is backed up under load, deleted with its namespace, and restored under another name
from only the backup store and its password."""

import base64
import time

import pyotp
import pytest

from bitebyte_cluster.network import IPV4
from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.api import Json, conditions
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.operator_install import ensure_namespace
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.orders import checks
from bitebyte_e2e.orders.node_states import node_state
from bitebyte_e2e.servers.fake_s3 import running_fake_s3

pytestmark = pytest.mark.part("kubernetes-storage", order=5)


def test_deleted_cluster_is_restored_with_every_order(
    kubernetes: Kubernetes, new_cluster: NewCluster, figures: Figures
) -> None:
    lost, found = new_cluster("lost"), new_cluster("found")
    api, namespace = kubernetes.api, lost.namespace
    with running_fake_s3(IPV4.address_of("host")) as storage:
        place = {"store": "s3://bucket/lost", "secretName": "backups", "endpoint": storage.url}
        lost.api.apply(storage.secret("backups", lost.namespace))
        lost.apply(backup=place)
        lost.wait_ready()
        lost_key = key_of(lost)
        guests = GuestLoad(lost, "backup")
        with guests, step("a schedule makes a backup under load"):
            began_ns = time.monotonic_ns()
            make(lost, "BarBackupSchedule", "often", schedule="* * * * *", timeZone="Asia/Tokyo")
            wait_complete(lost, "often-")
            felt = guests.since(began_ns)
        lost.api.delete("BarBackupSchedule", "often", lost.namespace)
        guests.check_invariants(pods=3)
        tables = f"/bars/{guests.bar.id}/tables"
        with Client(guests.url, token=guests.merchant_token) as owner:
            table = owner.expect(201, "POST", tables, json={"name": "By the window"})
            body = {"current_password": PASSWORD}
            codes = pyotp.TOTP(owner.expect(201, "POST", "/me/second-factor", json=body)["secret"])
            owner.expect(200, "POST", "/me/second-factor/activation", json={"code": codes.now()})
        with step("one more is asked for; then the namespace is deleted, with the bar's key"):
            make(lost, "BarBackup", "last")
            last = wait_complete(lost, "last")
            lost.api.delete("BarBackup", "last", lost.namespace)
            api.delete("Namespace", namespace)
            poll_until(
                lambda: api.get("Namespace", namespace) is None,
                what="the namespace is gone",
                timeout_s=300,
            )
        assert storage.backups_for(last["metadata"]["uid"]) == [last["status"]["backupID"]]
        with step("a bar of another name begins with it"):
            ensure_namespace(api, namespace)
            api.apply(storage.secret("backups", namespace))
            began_s = time.monotonic()
            found.apply(bootstrap={"recovery": place | {"backup": last["status"]["backupID"]}})
            found.wait_ready()
            took_s = time.monotonic() - began_s
    with Client(found.pod_urls()["found-0"]) as owner:  # A restore ends all sessions.
        code = codes.at(int(time.time()) + 30)  # The code used for activation cannot be reused.
        body = {"email": "owner@backup.example", "password": PASSWORD, "code": code}
        token = owner.expect(201, "POST", "/session", json=body)["token"]
    assert key_of(found) != lost_key
    for name, url in found.pod_urls().items():
        with Client(url) as guest:
            body = {"code": table["code"], "display_name": "Ada"}
            guest.expect(201, "POST", f"{tables}/{table['id']}/guests", json=body)
        state = node_state(name, url, guests.bar, token=token, at_least=0)
        assert checks.check_orders(state, guests.history) == []
        assert checks.check_stock(state, guests.bar) == []
    figures.record(
        "backup and recovery",
        took_s=round(took_s, 1),
        gap_s=round(felt.gap_s, 3),
        failed_requests=felt.failures,
    )
    assert felt.failures == 0


def key_of(bar: BarCluster) -> str:
    """Returns the id of the generated key, after checking that every member encrypts with it."""
    secret = bar.api.get("Secret", bar.status["keySecretName"], bar.namespace)
    assert secret is not None
    key_id = base64.b64decode(secret["data"]["sealing-keys"]).decode().split()[1]
    for pod in bar.pods():
        assert f'"seals": "{key_id}"' in bar.api.logs(pod, bar.namespace, "node")
    return key_id


def make(bar: BarCluster, kind: str, name: str, **spec: str) -> None:
    bar.api.create(
        {
            "apiVersion": "bitebyte.io/v1alpha1",
            "kind": kind,
            "metadata": {"name": name, "namespace": bar.namespace},
            "spec": {"cluster": bar.name} | spec,
        }
    )


def wait_complete(bar: BarCluster, prefix: str) -> Json:
    def complete() -> Json | None:
        for one in bar.api.list("BarBackup", bar.namespace, "bitebyte.io/outcome"):
            assert "Failed" not in conditions(one), one["status"]
            if one["metadata"]["name"].startswith(prefix):
                return one
        return None

    return poll_until(complete, what=f"BarBackup {prefix} is complete", timeout_s=300)
