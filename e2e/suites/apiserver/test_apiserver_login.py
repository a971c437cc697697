"""The operator's process with a kubeconfig whose credential comes from a plugin."""

import datetime
import json
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import httpx
import pytest
import yaml
from test_apiserver_operator import condition, create, delete

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.crashing_operator import ACCOUNT, GROUPS
from bitebyte_e2e.apiserver.operator_process import OperatorProcess, running_operator
from bitebyte_e2e.faults.slow_link import SlowLink, slow_link
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

VERSION = "client.authentication.k8s.io/v1"
SERVICE_ACCOUNT = "/api/v1/namespaces/operators/serviceaccounts/bitebyte-operator"
SECRET = "not-for-the-log"
CERTIFICATE_S = 3


class CredentialPlugin:
    """A kubeconfig with an exec plugin that prints the credential that the test has set, and
    fails if none is set."""

    def __init__(self, folder: Path, like: Path, link: SlowLink) -> None:
        self.link = link
        self.kubeconfig = folder / "kubeconfig"
        self.log = folder / "operator.log"
        self._answer = folder / "answer"
        (folder / "cloud-login").write_text(f"#!/bin/sh\necho {SECRET} >&2\ncat {self._answer}\n")
        (folder / "cloud-login").chmod(0o755)
        content = yaml.safe_load(like.read_text())
        content["clusters"][0]["cluster"]["server"] = f"https://{link.address}"
        content["users"][0]["user"] = {"exec": {"apiVersion": VERSION, "command": "./cloud-login"}}
        self.kubeconfig.write_text(yaml.safe_dump(content))

    def give(self, **status: str) -> None:
        whole = self._answer.with_suffix(".new")
        whole.write_text(
            json.dumps({"apiVersion": VERSION, "kind": "ExecCredential", "status": status})
        )
        whole.rename(self._answer)


@pytest.fixture
def cloud(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path
) -> Iterator[CredentialPlugin]:
    with slow_link(httpx.URL(api_server.url).port or 443) as link:
        link.open()
        made = CredentialPlugin(tmp_path, operator_kubeconfig, link)
        yield made
    assert SECRET not in made.log.read_text()


def assert_new_cluster_is_reconciled(
    api_server: ApiServer,
    operator: OperatorProcess,
    name: str,
    meanwhile: Callable[[], object] = lambda: None,
) -> None:
    """Proves that both watches and API calls work: a watch reports the cluster, and a call
    writes its status."""

    def is_noticed() -> bool:
        meanwhile()
        operator.assert_runs()
        return condition(api_server, name, "Paused").get("status") == "True"

    create(api_server, name, paused=True)
    wait_until(is_noticed, what=f"{name} has a status")
    delete(api_server, name)


def test_operator_exits_and_names_the_credential_plugin_if_it_fails(
    cloud: CredentialPlugin,
) -> None:
    with running_operator(cloud.kubeconfig, cloud.log) as operator:
        assert operator.process.wait(DEADLINE_S) == 1
    assert "cloud-login exited with code 1" in cloud.log.read_text()
    assert cloud.link.passed_bytes == 0, "nothing is tried anonymously"


def test_rejected_token_is_fetched_again(api_server: ApiServer, cloud: CredentialPlugin) -> None:
    api_server.apply(
        SERVICE_ACCOUNT,
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "bitebyte-operator"}},
    )
    token = api_server.call("POST", f"{SERVICE_ACCOUNT}/token", {"spec": {}})["status"]["token"]
    cloud.give(token=SECRET)
    with running_operator(cloud.kubeconfig, cloud.log, log_level="debug") as operator:
        wait_until(
            lambda: "cloud-login was rejected" in cloud.log.read_text(),
            what="the log names the plugin",
        )
        cloud.give(token=token)
        assert_new_cluster_is_reconciled(api_server, operator, "by-token")
    assert token not in cloud.log.read_text()


def test_calls_and_watches_continue_after_the_client_certificate_expires(
    api_server: ApiServer, cloud: CredentialPlugin
) -> None:
    def issue(lasts_s: int = CERTIFICATE_S) -> float:
        now_s = time.time()
        end = datetime.datetime.fromtimestamp(int(now_s) + lasts_s, datetime.UTC)
        certificate, key = api_server.authority.issue(ACCOUNT, GROUPS, end)
        cloud.give(
            clientCertificateData=certificate.decode(),
            clientKeyData=key.decode(),
            expirationTimestamp=end.isoformat(),
        )
        return now_s

    issue()
    with running_operator(cloud.kubeconfig, cloud.log) as operator:
        assert_new_cluster_is_reconciled(api_server, operator, "before-renewal", issue)
        over_s = issue() + CERTIFICATE_S
        wait_until(lambda: issue() > over_s, what="the watches' certificate has expired")
        issue(3600)
        cloud.link.cut()
        assert_new_cluster_is_reconciled(api_server, operator, "after-renewal")
    assert "PRIVATE KEY" not in cloud.log.read_text()
