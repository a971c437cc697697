"""Certificate rotation on real nodes while customers place orders."""

import base64
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest
from test_apiserver_operator import CORE, change, create, delete, wait_until_ready
from test_apiserver_remedies import typist

from bitebyte_e2e.api.bar import open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.intermediate_ca import intermediate_ca_secret
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.apiserver.process_kubelets import ProcessKubelets
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.recommended import CERTIFICATES
from bitebyte_e2e.manual.walkthrough import commands
from bitebyte_e2e.orders import checks
from bitebyte_e2e.orders.node_states import node_state
from bitebyte_e2e.orders.workload import Workload
from bitebyte_operator.certificates import make_authority, make_leaf

pytestmark = pytest.mark.part("certificate-rotation")


WAIT_S = 300.0


def files_of(api_server: ApiServer, name: str) -> dict[str, str]:
    return api_server.call("GET", f"{CORE}/secrets/{name}")["data"]


def count_log_events(machines: ProcessKubelets, *events: str) -> int:
    return sum(machines.log(pod).count(event) for pod in machines.urls for event in events)


def test_ca_rotation_drops_no_connection_even_if_one_kubelet_is_late(
    api_server: ApiServer, operator_kubeconfig: Path, programs: dict[str, Path], tmp_path: Path
) -> None:
    type_ = typist(programs, api_server.kubeconfig("admin", ("system:masters",)), tmp_path)
    order, wait = (
        one.text.replace(" bar ", " default ").replace("night-owl", "turns")
        for one in commands(CERTIFICATES)
    )
    machines = ProcessKubelets(api_server, "turns", tmp_path, network=41)
    troubles = ("peer.disconnected", "peer.refused", "node.started")
    with machines.running(), running_operator(operator_kubeconfig, tmp_path / "operator.log"):
        create(api_server, "turns")
        wait_until_ready(api_server, machines, "turns", voters=3)
        with Client(machines.urls["turns-0"]) as client:
            bar, token = open_bar(client, slug="turns"), str(client.token)
            guests = register_customers(client, slug="turns", count=1)
        load = Workload(
            urls=lambda: machines.urls,
            bar=bar,
            customer_tokens=guests,
            merchant_token=token,
            seed=1,
        )
        before, old = (
            count_log_events(machines, *troubles),
            files_of(api_server, "turns-peer-ca")["ca.crt"],
        )
        began_ns = time.monotonic_ns()
        with load:
            machines.late.add("turns-2")
            type_(order)
            poll_until(
                lambda: count_log_events(machines, "certificate.renewed") >= 4,
                what="step 1",
                timeout_s=WAIT_S,
            )
            assert files_of(api_server, "turns-peer-ca")["ca.crt"] == old
            machines.late.clear()
            type_(wait)
        print(
            f"rotated in {(time.monotonic_ns() - began_ns) / 1e9:.0f} s: {load.history.summary()}"
        )
        assert count_log_events(machines, *troubles) == before
        assert not load.history.failures_between(began_ns, time.monotonic_ns())
        new = files_of(api_server, "turns-peer-ca")["ca.crt"]
        assert files_of(api_server, "turns-peer-tls")["ca.crt"] == new != old

        # Only a new connection proves that the members that never restarted trust the new CA.
        restart(machines, "turns-1")
        views = (httpx.get(f"{url}/api/v1/cluster").json() for url in machines.urls.values())
        index = max(int(view["state"]["index"]) for view in views)
        state = node_state("turns-1", machines.urls["turns-1"], bar, token=token, at_least=index)
        assert load.history.confirmed
        assert checks.check_orders(state, load.history) == []
        delete(api_server, "turns")


def restart(machines: ProcessKubelets, pod: str) -> None:
    killed = machines.processes[pod]
    killed.kill()
    killed.wait()
    poll_until(lambda: machines.is_ready(pod), what=f"{pod} is back", timeout_s=WAIT_S)


def test_cluster_recovers_from_expired_certificates_and_switches_to_custom_cas(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path
) -> None:
    machines = ProcessKubelets(api_server, "ended", tmp_path, network=42)
    with machines.running():
        with running_operator(operator_kubeconfig, tmp_path / "operator.log"):
            create(api_server, "ended")
            wait_until_ready(api_server, machines, "ended", voters=3)
        expire_certificates(api_server, "ended")
        poll_until(
            lambda: count_log_events(machines, "certificate.renewed") >= 6,
            what="the end",
            timeout_s=WAIT_S,
        )
        for process in list(machines.processes.values()):
            process.kill()
        poll_until(
            lambda: count_log_events(machines, "has expired"), what="a refusal", timeout_s=WAIT_S
        )
        assert not any(map(machines.is_ready, machines.urls))
        began_s = time.monotonic()
        with running_operator(operator_kubeconfig, tmp_path / "operator.log"):
            poll_until(
                lambda: all(map(machines.is_ready, machines.urls)), what="a bar", timeout_s=WAIT_S
            )
            print(f"serves {time.monotonic() - began_s:.0f} s after the operator was started")
            for role in ("peer", "admin"):
                api_server.call(
                    "POST",
                    f"{CORE}/secrets",
                    intermediate_ca_secret(role, "default", is_rsa=role == "peer"),
                )
            named = {"peerAuthoritySecretName": "peer", "adminAuthoritySecretName": "admin"}
            change(api_server, "ended", certificates=named)

            def trusts_only_custom_ca(role: str) -> bool:
                chain = base64.b64decode(files_of(api_server, role)["tls.crt"])
                trusted = files_of(api_server, f"ended-{role}-tls")["ca.crt"]
                return chain.startswith(base64.b64decode(trusted))

            poll_until(
                lambda: all(map(trusts_only_custom_ca, named.values())),
                what="step 3",
                timeout_s=WAIT_S,
            )
            restart(machines, "ended-1")
            wait_until_ready(api_server, machines, "ended", voters=3)
            delete(api_server, "ended")


def expire_certificates(api_server: ApiServer, name: str) -> None:
    """Replaces all certificates with ones that were issued eleven years ago."""
    then = datetime.fromtimestamp(time.time(), UTC) - timedelta(days=4000)
    authority, pods = make_authority("ended", then), [f"{name}-{one}" for one in range(3)]
    leaf = make_leaf(authority, "leaf", pods, then)
    for purpose in ("peer-ca", "admin-ca", "peer-tls", "admin-tls", "operator-tls"):
        stem, own = ("ca", authority) if purpose.endswith("ca") else ("tls", leaf)
        files = {"ca.crt": authority.certificate_pem}
        files |= {f"{stem}.crt": own.certificate_pem, f"{stem}.key": own.key_pem}
        texts = {"stringData": {key: text.decode() for key, text in files.items()}}
        path = f"{CORE}/secrets/{name}-{purpose}"
        api_server.call("PATCH", path, texts, content_type="application/merge-patch+json")
