"""A default install applies the mail server and policies in its spec, and encrypts the password."""

from pathlib import Path

import pytest

from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-operations", order=6)


HOST, PASSWORD = "smtp.example.com", "only-the-secret-has-this"


def test_mail_and_policy_settings_are_applied_and_the_password_is_stored_encrypted(
    kubernetes: Kubernetes, new_cluster: NewCluster, tmp_path: Path
) -> None:
    cluster = new_cluster("owl")
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, cluster.namespace, tmp_path)
    mail = {"host": HOST, "sender": "bar@example.com", "siteUrl": "https://bar.example.com"}

    def stored(query: str) -> str:
        psql = f"kubectl exec -n {cluster.namespace} owl-0 -c postgres -- psql --tuples-only"
        return owner.type(f'{psql} --command "{query}"')

    def registration() -> str:
        with Client(cluster.service_url()) as client:
            return client.expect(200, "GET", "/policies")["registration"]

    with step("the missing Secret is named"):
        cluster.apply(
            replicas=1, mail=mail | {"secretName": "smtp"}, policies={"registration": "nobody"}
        )
        found = cluster.wait_condition("Degraded", "True", reason="ReferenceMissing", timeout_s=120)
        assert "smtp" in found[2]
    with step("the settings are applied once it exists"):
        kubernetes.api.apply(
            {
                "apiVersion": "v1",
                "kind": "Secret",
                "metadata": {"name": "smtp", "namespace": cluster.namespace},
                "stringData": {"username": "bar", "password": PASSWORD},
            }
        )
        cluster.wait_ready()
        wait_until(lambda: HOST in stored("table mail_settings"), what="mail", timeout_s=180)
        assert registration() == "nobody"
    for table in ("mail_settings", "raft_log"):
        rows = stored(f"table {table}")
        assert HOST in rows or HOST.encode().hex() in rows
        assert PASSWORD not in rows
        assert PASSWORD.encode().hex() not in rows
    with step("a changed policy needs no restart"):
        uids = cluster.uids()
        cluster.patch(policies={"registration": "invitation"})
        wait_until(lambda: registration() == "invitation", what="the new policy", timeout_s=180)
        assert cluster.uids() == uids
    cluster.delete()
