import json
import subprocess
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from bitebyte_cluster.programs import KUBERNETES_VERSION
from bitebyte_e2e.waiting import DEADLINE_S

CHARTS = Path(__file__).resolve().parents[3] / "charts"


Json = dict[str, Any]


class HelmError(Exception):
    """Helm failed. The message is its output."""


@dataclass(frozen=True)
class Helm:
    """Runs one Helm binary. Only `release` connects to a cluster."""

    binary: Path

    def version(self) -> str:
        """Returns Helm's version, such as `v4.3.1`."""
        return self._run(["version", "--template", "{{.Version}}"]).strip()

    def text(
        self,
        chart: str,
        values: Json | None = None,
        *,
        release: str = "night-owl",
        namespace: str = "bar",
        api_versions: Sequence[str] = (),
        with_tests: bool = False,
    ) -> str:
        """Returns the output of `helm template` for a chart of this repository. Raises
        HelmError."""
        command = ["template", release, str(CHARTS / chart), "--namespace", namespace]
        # Helm's default version changes with every Helm release.
        command += ["--kube-version", KUBERNETES_VERSION, "--values", "-"]
        if not with_tests:
            command.append("--skip-tests")
        for version in api_versions:
            command += ["--api-versions", version]
        return self._run(command, values or {})

    def objects(self, chart: str, values: Json | None = None, **options: Any) -> list[Json]:
        """Renders the chart and returns its objects in Helm's order."""
        return parsed(self.text(chart, values, **options))

    def notes(
        self,
        chart: str,
        values: Json | None = None,
        *,
        release: str = "night-owl",
        namespace: str = "bar",
    ) -> str:
        """Returns the notes that `helm install` prints. This needs Helm 4, because Helm 3 needs
        a cluster."""
        command = ["install", release, str(CHARTS / chart), "--namespace", namespace]
        command += ["--dry-run=client", "--output", "json", "--values", "-"]
        return json.loads(self._run(command, values or {}))["info"]["notes"]

    def lint(self, chart: str, values: Json | None = None) -> str:
        """Runs `helm lint --strict`, which treats warnings as errors. Raises HelmError."""
        command = ["lint", "--strict", str(CHARTS / chart), "--values", "-"]
        return self._run([*command, "--kube-version", KUBERNETES_VERSION], values or {})

    def release(
        self, kubeconfig: Path, verb: str, *words: str | Path, values: Json | None = None
    ) -> str:
        """Runs a command such as `helm install` on the kubeconfig's cluster. Raises HelmError."""
        command = [verb, *(str(word) for word in words)]
        if values is not None:
            command += ["--values", "-"]
        return self._run(command, values, kubeconfig)

    def _run(
        self,
        command: Sequence[str],
        values: Json | None = None,
        kubeconfig: Path | None = None,
    ) -> str:
        with tempfile.TemporaryDirectory() as home:
            # The default is a missing file, so that Helm never uses the developer's own cluster.
            known = kubeconfig or Path(home) / "no-kubeconfig"
            done = subprocess.run(
                [str(self.binary), *command],
                input=None if values is None else json.dumps(values),
                capture_output=True,
                text=True,
                timeout=DEADLINE_S,
                env={"HOME": home, "KUBECONFIG": str(known), "PATH": ""},
            )
        if done.returncode != 0:
            raise HelmError(done.stdout + done.stderr)
        return done.stdout


def parsed(text: str) -> list[Json]:
    """Parses a multi-document YAML stream, and skips empty documents."""
    return [document for document in yaml.load_all(text, yaml.CSafeLoader) if document]


def only(objects: Sequence[Json], kind: str, name: str | None = None) -> Json:
    """Returns the object with this kind and name. Fails unless exactly one matches."""
    found = [
        item
        for item in objects
        if item["kind"] == kind and name in (None, item["metadata"]["name"])
    ]
    assert len(found) == 1, f"{len(found)} objects are {kind} {name or ''}: {kinds(objects)}"
    return found[0]


def kinds(objects: Sequence[Json]) -> list[str]:
    return sorted(f"{item['kind']}/{item['metadata']['name']}" for item in objects)
