"""Fixtures for the chart tests: both Helm versions, the linters and the schemas. The tests need
no cluster."""

from pathlib import Path

import pytest

from bitebyte_cluster.paths import default_paths
from bitebyte_cluster.programs import LEVELS, find_programs
from bitebyte_e2e.apiserver.api_server import running_api_server
from bitebyte_e2e.charts.helm import CHARTS, Helm, parsed
from bitebyte_e2e.charts.schemas import write_schemas


@pytest.fixture(scope="session")
def tools() -> dict[str, Path]:
    """The paths of Helm 3 and 4, kubeconform, kube-score and the API server."""
    return find_programs(default_paths(), LEVELS["charts"])


@pytest.fixture(scope="session", params=["helm", "helm3"])
def helm(request: pytest.FixtureRequest, tools: dict[str, Path]) -> Helm:
    """Runs the test with Helm 4 and with Helm 3, because users may have either."""
    return Helm(tools[request.param])


@pytest.fixture(scope="session")
def helm4(tools: dict[str, Path]) -> Helm:
    """Helm 4 only, for tests that do not depend on the Helm version."""
    return Helm(tools["helm"])


@pytest.fixture(scope="session")
def schemas(tmp_path_factory: pytest.TempPathFactory, tools: dict[str, Path]) -> Path:
    """A folder with strict schemas for every Kubernetes kind and for BiteByte's CRDs."""
    folder = tmp_path_factory.mktemp("schemas")
    files = sorted((CHARTS / "bitebyte-operator" / "files").glob("*.yaml"))
    ours = [item for file in files for item in parsed(file.read_text())]
    definitions = [item for item in ours if item["kind"] == "CustomResourceDefinition"]
    with running_api_server(tmp_path_factory.mktemp("openapi"), tools) as server:
        openapi = server.call("GET", "/openapi/v2")
    write_schemas(folder, openapi, definitions)
    return folder
