"""Gives each test file a fresh Kubernetes cluster with an ingress controller, as the
installation guides assume. It replaces any test cluster that is running on this machine."""

import contextlib
import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte_cluster import images, lifecycle
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.network import CONTROL_PLANE
from bitebyte_cluster.paths import default_paths
from bitebyte_cluster.programs import find_programs
from bitebyte_deploy.images import COMPONENTS, repository
from bitebyte_e2e.k8s.api import Api
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.pod_watch import watching_pods
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.k8s.user_shell import UserShell
from bitebyte_e2e.manual.walkthrough import REPOSITORY

NODES = 3


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    """The Kubernetes cluster's machines. They are removed afterwards unless BITEBYTE_K8S_KEEP=1."""
    paths = default_paths()
    with step("a fresh cluster of three machines comes up"):
        if Machines(paths).names:
            lifecycle.down(paths)
        lifecycle.up(paths, level="ingress", node_count=NODES)
    with watching_pods(paths.kubeconfig, lambda _: True):
        yield Machines(paths)
    if os.environ.get("BITEBYTE_K8S_KEEP") != "1":
        lifecycle.down(paths)


@pytest.fixture(scope="module")
def loaded_tag(machines: Machines) -> str:
    """Loads the images into every machine and returns their tag, which is the charts' default."""
    tag = (REPOSITORY / "charts" / "bitebyte" / "image-tag").read_text().strip()
    for component in COMPONENTS:
        images.load_image(machines, f"{repository(component)}:{tag}")
    return tag


def _shell(home: Path, helm: str) -> UserShell:
    paths = default_paths()
    tools = find_programs(paths, [helm, "kubectl"])
    return UserShell(home / helm, paths.kubeconfig, helm=tools[helm], kubectl=tools["kubectl"])


@pytest.fixture
def shell(machines: Machines, tmp_path: Path) -> UserShell:
    """A user's shell with Helm 4."""
    return _shell(tmp_path, "helm")


@pytest.fixture
def helm3_shell(machines: Machines, tmp_path: Path) -> UserShell:
    return _shell(tmp_path, "helm3")


@pytest.fixture
def night_owl(machines: Machines) -> Iterator[BarCluster]:
    """The guides' cluster. It does not exist until a test installs it."""
    with (
        contextlib.closing(Api(default_paths().kubeconfig)) as api,
        contextlib.closing(BarCluster(api, "bar", "night-owl")) as cluster,
    ):
        yield cluster


@pytest.fixture(scope="session")
def ingress_address() -> str:
    return default_paths().network.address_of(CONTROL_PLANE)
