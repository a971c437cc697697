"""Fixtures of the end-to-end suites: where things are, and a cluster that is cleaned up."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from bitebyte_e2e.browser import running_chromium
from bitebyte_e2e.cluster import Cluster, running_cluster

REPOSITORY = Path(__file__).resolve().parents[2]


@pytest.fixture(scope="session")
def seed() -> int:
    """Everything random follows from it; printed, so that a failure can be run again."""
    return int(os.environ.get("BITEBYTE_E2E_SEED") or int.from_bytes(os.urandom(4)))


@pytest.fixture(scope="session")
def artifacts_dir() -> Path:
    """Where screenshots and reports go; not under version control."""
    folder = REPOSITORY / "build" / "e2e"
    folder.mkdir(parents=True, exist_ok=True)
    return folder


@pytest.fixture(scope="session")
def site_dir() -> Path:
    """The built site. Not building it is an error of the set-up, not a reason to skip."""
    folder = REPOSITORY / "web" / "dist"
    assert (folder / "index.html").exists(), f"{folder} is not built: run `make setup` first"
    return folder


@pytest.fixture(scope="module")
def cluster(
    tmp_path_factory: pytest.TempPathFactory, seed: int, site_dir: Path
) -> Iterator[Cluster]:
    """Three bootstrapped nodes for one test file, with the site. They may call webhooks here."""
    folder = tmp_path_factory.mktemp("cluster")
    arguments = ("--webhooks-to-loopback",)
    with running_cluster(folder, seed=seed, arguments=arguments, site_dir=site_dir) as running:
        yield running


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    """A browser for one test file."""
    with running_chromium() as browser:
        yield browser
