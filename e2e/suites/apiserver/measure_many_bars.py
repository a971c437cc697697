"""Measures the resource use and reaction time of one operator that manages many clusters.

The benchmark takes minutes and asserts on timings, so pytest runs it only when given its path.
docs/reference/benchmarks.md has the command, the method and the results.
"""

import asyncio
import contextlib
import datetime
import os
import re
import resource
import statistics
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx
import pytest
from test_apiserver_operator import PASSES, SPEC, change, condition, status_of, writes_of_operator

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import OperatorProcess, running_operator
from bitebyte_e2e.k8s.audit import AuditLog
from bitebyte_e2e.waiting import pause, wait_until
from bitebyte_operator import tls_secrets
from bitebyte_operator.connection.loader import ConnectionLoader
from bitebyte_operator.connection.login import Login
from bitebyte_operator.drift import with_digest
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.status import Bootstrap, Condition, StatusRecord
from bitebyte_operator.parsing import read_cluster
from bitebyte_operator.resources.naming import Naming
from bitebyte_operator.resources.owned import OperatorEnvironment, owned_objects
from bitebyte_operator.status import status_patch

BARS = int(os.environ.get("BITEBYTE_E2E_BARS", "1000"))
MEMBERS = int(os.environ.get("BITEBYTE_E2E_MEMBERS", "3"))
MEMORY_MIB_MAX, CORES_MAX = (100, 0.15) if BARS <= 100 else (512, 0.5)
SEEN_S_MAX = 2.0
REST_S = 120.0
"""Long enough for every cluster to be reconciled, including the periodic drift check."""
SCRAPE_S = 15.0
SAMPLES = 20
BUILDERS = 4

Town = dict[str, FakeKubelets]


async def build_bar(kube: Kube, name: str, cluster_id: str, machines: FakeKubelets) -> None:
    """Creates a running cluster as a previous operator would have left it, using the operator's
    own manifests and keys."""
    metadata = {"namespace": "default", "name": name}
    wanted = {"apiVersion": "bitebyte.io/v1alpha1", "kind": "BarCluster", "metadata": metadata}
    cluster = read_cluster(await kube.create(wanted | {"spec": SPEC | {"replicas": MEMBERS}}))
    now = datetime.datetime.fromtimestamp(time.time(), datetime.UTC)
    for secret in tls_secrets.secret_names(Naming(cluster)):
        await tls_secrets.make_secret(kube, Naming(cluster), secret, now)
    around = OperatorEnvironment(operator_namespace="operators")
    for one in owned_objects(cluster, cluster_id=cluster_id, replicas=MEMBERS, environment=around):
        made = await kube.create(with_digest(one))
        if one["kind"] == "StatefulSet":
            await asyncio.to_thread(machines.start_as_voters, made)
    begun = Condition(
        type="Initialized",
        status="True",
        reason="Bootstrapped",
        message="",
        observed_generation=1,
        last_transition_s=now.timestamp(),
    )
    first = Bootstrap(member_id=next(iter(machines.bar.states)))
    status = StatusRecord(cluster_id=cluster_id, bootstrap=first, conditions=(begun,))
    await kube.apply_status(status_patch(cluster, status))


async def build_clusters(kubeconfig: Path, clusters: Town) -> None:
    kube = Kube(Login.always(await ConnectionLoader({"KUBECONFIG": str(kubeconfig)}).find()))
    left = enumerate(clusters.items(), 1)

    async def build() -> None:
        for number, (name, machines) in left:
            await build_bar(kube, name, str(number), machines)

    try:
        await asyncio.gather(*(build() for _ in range(BUILDERS)))
    finally:
        await kube.close()


@pytest.fixture
def clusters(api_server: ApiServer) -> Iterator[Town]:
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(
        resource.RLIMIT_NOFILE, (files_max, files_max)
    )  # Each member needs a socket.
    made: Town = {}
    with contextlib.ExitStack() as stack:
        for number in range(BARS):
            name = f"bar{number}"
            made[name] = FakeKubelets(api_server, "default", name, network=256 + number)
            stack.callback(made[name].close)
        asyncio.run(build_clusters(api_server.kubeconfig("admin", ("system:masters",)), made))
        yield made


def scrape(operator: OperatorProcess) -> str:
    return httpx.get(f"http://127.0.0.1:{operator.port}/metrics", timeout=SCRAPE_S).text


def total(metrics: str, series: str) -> float:
    return sum(map(float, re.findall(rf"^{series}\S* (\S+)$", metrics, re.MULTILINE)))


def peak_mib(operator: OperatorProcess) -> float:
    status = Path(f"/proc/{operator.process.pid}/status").read_text()
    return int(re.findall(r"VmHWM:\s*(\d+)", status)[0]) / 1024


def wait_until_at_rest(operator: OperatorProcess) -> None:
    began_s, metrics = time.monotonic(), ""
    while total(metrics, 'bitebyte_barcluster_phase{phase="Settled"') < BARS:
        assert time.monotonic() < began_s + 60 + BARS, f"not all are ready: {operator.log_file}"
        pause(SCRAPE_S)
        metrics = scrape(operator)
    print(f"all ready within {time.monotonic() - began_s:.0f} s, {peak_mib(operator):.0f} MiB")


def cores_at_rest(operator: OperatorProcess) -> float:
    first = last = scrape(operator)
    began_s = time.monotonic()
    while (duration_s := time.monotonic() - began_s) < REST_S:
        pause(SCRAPE_S)
        last = scrape(operator)
    cores, passes, calls = (
        (total(last, series) - total(first, series)) / duration_s
        for series in ("process_cpu_seconds_total", PASSES, "bitebyte_operator_api_requests_total")
    )
    print(f"at rest: {cores:.1%} of a core, {passes:.1f} passes and {calls:.0f} reads a second")
    return cores


def slowest_s(what: str, names: list[str], happen: Callable[[str], Callable[[], bool]]) -> float:
    """Returns the longest reaction time. `happen` changes a cluster and returns a check of
    whether its status shows the change."""
    durations_s = []
    for name in names:
        began_s = time.monotonic()
        wait_until(happen(name), what=f"{what} shows in {name}", timeout_s=300)
        durations_s.append(time.monotonic() - began_s)
    print(f"{what}: median {statistics.median(durations_s):.2f} s, most {max(durations_s):.2f} s")
    return max(durations_s)


@pytest.mark.timeout(3600)
def test_operator_of_many_clusters_stays_within_its_resource_and_latency_limits(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path, clusters: Town
) -> None:
    def edit(name: str) -> Callable[[], bool]:
        change(api_server, name, progressDeadlineSeconds=601)
        return lambda: status_of(api_server, name)["observedGeneration"] == 2

    def crash(name: str) -> Callable[[], bool]:
        clusters[name].crash(f"{name}-0")
        return lambda: condition(api_server, name, "Ready")["status"] != "True"

    print(f"\n{BARS} bars of {MEMBERS}")
    with running_operator(operator_kubeconfig, tmp_path / "operator.log") as operator:
        operator.wait_until_leading()
        wait_until_at_rest(operator)
        audit = AuditLog(api_server.audit_log)
        cores = cores_at_rest(operator)
        writes = writes_of_operator(audit)
        with ThreadPoolExecutor() as pool:
            pool.submit(scrape, operator)  # A concurrent scrape is the worst case for latency.
            edit_s = slowest_s("a changed spec", list(clusters)[:SAMPLES], edit)
        crash_s = slowest_s("a crashed leader", list(clusters)[-SAMPLES:], crash)
        memory_mib = peak_mib(operator)
        print(
            f"{len(writes)} writes at rest, {memory_mib:.0f} MiB at most, "
            f"load {os.getloadavg()[0]:.1f}"
        )
    assert writes == []
    assert memory_mib <= MEMORY_MIB_MAX
    assert cores <= CORES_MAX
    assert max(edit_s, crash_s) <= SEEN_S_MAX
