"""Fixtures for the end-to-end suites: folders, the random seed and running clusters."""

import os
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from bitebyte_e2e.browser.chromium import running_chromium
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster

REPOSITORY = Path(__file__).resolve().parents[2]

StartCluster = Callable[[], AbstractContextManager[Cluster]]


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers",
        "shared_cluster: the file reuses its worker's cluster. It needs bar slugs and email"
        " addresses that no other file uses, and must not change site-wide settings.",
    )


@pytest.fixture(scope="session")
def seed() -> int:
    """The seed for all random choices. Tests print it so that a failure can be reproduced."""
    return int(os.environ.get("BITEBYTE_E2E_SEED") or int.from_bytes(os.urandom(4)))


@pytest.fixture(scope="session")
def artifacts_dir() -> Path:
    """The folder for screenshots and reports. Git ignores it."""
    folder = REPOSITORY / "build" / "e2e"
    folder.mkdir(parents=True, exist_ok=True)
    return folder


@pytest.fixture(scope="session")
def site_dir() -> Path:
    """The built site. A missing build fails the test instead of skipping it."""
    folder = REPOSITORY / "web" / "dist"
    assert (folder / "index.html").exists(), f"{folder} is not built: run `make setup` first"
    return folder


@pytest.fixture(scope="session")
def start_cluster(
    tmp_path_factory: pytest.TempPathFactory, seed: int, site_dir: Path
) -> StartCluster:
    """Starts three nodes that serve the site and may call webhooks on loopback."""
    arguments = ("--webhooks-to-loopback",)
    return lambda: running_cluster(
        tmp_path_factory.mktemp("cluster"), seed=seed, arguments=arguments, site_dir=site_dir
    )


@pytest.fixture(scope="session")
def worker_cluster(start_cluster: StartCluster) -> Iterator[Cluster]:
    """The cluster that all files marked `shared_cluster` share. Tests request `cluster` instead."""
    with start_cluster() as running:
        yield running


@pytest.fixture(scope="module")
def cluster(request: pytest.FixtureRequest, start_cluster: StartCluster) -> Iterator[Cluster]:
    """Three ready nodes: new ones for each test file, unless it is marked `shared_cluster`."""
    if request.node.get_closest_marker("shared_cluster") is None:
        with start_cluster() as running:
            yield running
        return
    shared: Cluster = request.getfixturevalue("worker_cluster")
    for node in shared.nodes.values():
        if not node.is_running:
            # A test that fails after killing a node must not fail the following files.
            node.start()
    shared.wait_ready()
    yield shared


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    """A browser for one test file."""
    with running_chromium() as browser:
        yield browser
