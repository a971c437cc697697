"""Provides one Kubernetes cluster and operator per session, and one namespace per test file.

BITEBYTE_K8S_KEEP=1 reuses a running cluster and leaves it up for the next run. Several workers
can share the cluster if their tests disrupt neither the machines nor the operator.
"""

import os
import re
from collections.abc import Generator, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from bitebyte_cluster import cgroups, images, kind
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.network import CONTROL_PLANE, in_url
from bitebyte_cluster.paths import Paths, default_paths
from bitebyte_cluster.programs import LEVELS, find_programs
from bitebyte_e2e.k8s import faults
from bitebyte_e2e.k8s.api import Api
from bitebyte_e2e.k8s.bar_cluster import APP_IMAGE, POSTGRES_IMAGE, BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.operator_install import IMAGE, OperatorInstall, ensure_namespace
from bitebyte_e2e.k8s.pod_watch import PodWatch, watching_pods
from bitebyte_e2e.k8s.session import ARTIFACTS, INGRESS_HOST, REPOSITORY, Kubernetes, NewCluster
from bitebyte_e2e.k8s.shared_cluster import setup_lock, shared_cluster
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

NODES = 3
TEST_TIMEOUT_S = 6 * DEADLINE_S
"""A test may wait for several conditions in turn, each with its own deadline."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if item.path.is_relative_to(Path(__file__).parent):
            item.add_marker(pytest.mark.timeout(TEST_TIMEOUT_S))


@pytest.fixture(scope="session")
def kubernetes(request: pytest.FixtureRequest) -> Iterator[Kubernetes]:
    """Three machines and a control plane, plus an ingress controller if any test needs one."""
    paths, keep = default_paths(), os.environ.get("BITEBYTE_K8S_KEEP") == "1"
    if kind.is_usable():
        assert not hasattr(request.config, "workerinput"), "a kind cluster needs a single worker"
        yield from _by_kind(paths, keep=keep)
        return
    needs_ingress = any("ingress_address" in item.fixturenames for item in request.session.items)
    with ExitStack() as stack:
        with step("a cluster of three machines comes up"):
            level = "ingress" if needs_ingress else "cluster"
            stack.enter_context(shared_cluster(paths, level=level, node_count=NODES, keep=keep))
            helm = find_programs(paths, LEVELS["helm"])["helm"]
        cluster = Kubernetes(paths, Machines(paths), Api(paths.kubeconfig), helm)
        with cgroups.as_much_cpu_as_machines():
            yield cluster
        cluster.api.close()


def _by_kind(paths: Paths, *, keep: bool) -> Iterator[Kubernetes]:
    with step("kind brings up a cluster of three workers"):
        kind.up(paths, workers=NODES)
        helm = find_programs(paths, LEVELS["helm"])["helm"]
    cluster = Kubernetes(paths, kind.KindMachines(paths), Api(paths.kubeconfig), helm)
    yield cluster
    cluster.api.close()
    if not keep:
        kind.down(paths)


@pytest.fixture(scope="session")
def operator(kubernetes: Kubernetes) -> OperatorInstall:
    """The operator, installed from its chart with two replicas that watch all namespaces."""
    with setup_lock(kubernetes.paths), step("the images are loaded into every machine"):
        for image in (APP_IMAGE, POSTGRES_IMAGE, IMAGE):
            if isinstance(kubernetes.machines, kind.KindMachines):
                kind.load_image(image)
            else:
                images.load_image(kubernetes.machines, image)
    installed = OperatorInstall(
        kubernetes.api, kubernetes.paths.kubeconfig, kubernetes.helm, REPOSITORY / "charts"
    )
    with setup_lock(kubernetes.paths), step("the operator is installed by its chart"):
        installed.install()
        installed.wait_holder()
    return installed


@pytest.fixture(scope="session")
def seed() -> int:
    """The seed for all random choices. Tests print it so that a failure can be reproduced."""
    return int(os.environ.get("BITEBYTE_E2E_SEED") or int.from_bytes(os.urandom(4)))


@pytest.fixture(scope="session")
def figures() -> Figures:
    ARTIFACTS.mkdir(parents=True, exist_ok=True)
    return Figures(ARTIFACTS / "figures.jsonl")


@pytest.fixture(scope="module")
def namespace(
    request: pytest.FixtureRequest, kubernetes: Kubernetes, operator: OperatorInstall
) -> Iterator[str]:
    """A namespace for one test file that enforces the restricted Pod Security Standard."""
    name = re.sub("[^a-z0-9]+", "-", Path(request.path).stem.removeprefix("test_").lower())
    ensure_namespace(kubernetes.api, name)
    kubernetes.namespaces.add(name)
    yield name
    for bar in kubernetes.api.list("BarCluster", name):
        kubernetes.api.delete("BarCluster", bar["metadata"]["name"], name)
    kubernetes.api.delete("Namespace", name)
    kubernetes.namespaces.discard(name)


@pytest.fixture(scope="module")
def new_cluster(kubernetes: Kubernetes, namespace: str) -> Iterator[NewCluster]:
    """Returns a function that makes a handle for a named BarCluster in the file's namespace."""
    made: list[BarCluster] = []

    def new(name: str) -> BarCluster:
        made.append(BarCluster(kubernetes.api, namespace, name))
        return made[-1]

    yield new
    for cluster in made:
        cluster.close()


@pytest.fixture(scope="session")
def owl(kubernetes: Kubernetes, operator: OperatorInstall, worker_id: str) -> Iterator[BarCluster]:
    """A three-member cluster that a worker's tests share and must leave healthy. Tests request
    `night_owl` instead."""
    api, cluster = kubernetes.api, BarCluster(kubernetes.api, f"bars-{worker_id}", "night-owl")
    if api.get("Namespace", cluster.namespace) is not None:
        with step("the night-owl of an earlier session goes, with its guests"):
            cluster.delete()
            cluster.wait_gone()
            api.delete("Namespace", cluster.namespace)
            wait_until(
                lambda: api.get("Namespace", cluster.namespace) is None,
                what="its namespace is gone",
            )
    ensure_namespace(api, cluster.namespace)
    kubernetes.namespaces.add(cluster.namespace)
    yield cluster
    cluster.close()
    api.delete("Namespace", cluster.namespace)


@pytest.fixture
def night_owl(owl: BarCluster) -> BarCluster:
    """The shared BarCluster, with three members and Ready."""
    with step("night-owl has three members and is Ready"):
        owl.apply(ingress={"host": INGRESS_HOST})
        owl.wait_ready()
    return owl


@pytest.fixture(scope="session")
def ingress_address(kubernetes: Kubernetes) -> str:
    """The address of the ingress controller. It serves INGRESS_HOST on ports 80 and 443."""
    assert not isinstance(kubernetes.machines, kind.KindMachines), "a kind cluster has no ingress"
    return in_url(kubernetes.paths.network.address_of(CONTROL_PLANE))


@pytest.fixture(scope="session")
def pod_watch(kubernetes: Kubernetes) -> Iterator[PodWatch]:
    with watching_pods(kubernetes.paths.kubeconfig, kubernetes.namespaces.__contains__) as watch:
        yield watch


@pytest.fixture(autouse=True)
def no_node_exits(pod_watch: PodWatch) -> None:
    """Fails the test if a node exits, unless the test sets `pod_watch.expected_exits`."""
    pod_watch.expected_exits = ()


@pytest.fixture(autouse=True)
def whole_machines(kubernetes: Kubernetes, operator: OperatorInstall) -> Iterator[None]:
    """Undoes each test's faults on the machines and the operator."""
    yield
    faults.restore(kubernetes.machines, kubernetes.api)
    if operator.deployment()["spec"]["replicas"] != 2:
        operator.scale(2)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item,
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Saves diagnostics for a failed test before its fixtures are torn down."""
    report = yield
    cluster = getattr(item, "funcargs", {}).get("kubernetes")
    if report.failed and isinstance(cluster, Kubernetes):
        folder = ARTIFACTS / re.sub(r"\W+", "-", item.name)
        cluster.keep_evidence(folder)
        report.sections.append(("evidence", str(folder)))
    return report
