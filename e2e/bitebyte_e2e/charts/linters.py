"""Runs kubeconform and kube-score on rendered objects."""

import json
import subprocess
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from bitebyte_cluster.programs import KUBERNETES_VERSION
from bitebyte_e2e.charts.schemas import FILE_NAME_TEMPLATE
from bitebyte_e2e.waiting import DEADLINE_S

Json = dict[str, Any]

_GRADE_OK = 10
"""kube-score grades a check as 1 (critical), 5 (warning) or 10 (good)."""


@dataclass(frozen=True, order=True)
class Finding:
    object: str
    """The object as `Kind/name`."""
    check: str
    text: str = ""


def nonconforming(binary: Path, schemas: Path, objects: Iterable[Json]) -> list[Finding]:
    """Validates the objects with kubeconform against the schemas in that folder. An object whose
    kind has no schema also fails."""
    command = [str(binary), "-strict", "-output", "json", "-verbose"]
    command += ["-schema-location", f"{schemas}/{FILE_NAME_TEMPLATE}"]
    done = _run(command, objects)
    return sorted(
        Finding(f"{item['kind']}/{item['name']}", item["status"], item["msg"])
        for item in json.loads(done)["resources"]
        if item["status"] != "statusValid"
    )


def low_scores(
    binary: Path, objects: Iterable[Json], *, with_waivers: bool = True
) -> list[Finding]:
    """Returns kube-score's critical findings and warnings. With `with_waivers=False`, it ignores
    the objects' `kube-score/ignore` annotations."""
    version = f"v{KUBERNETES_VERSION.rpartition('.')[0]}"
    command = [str(binary), "score", "--output-format", "json", "--kubernetes-version", version]
    if not with_waivers:
        command.append("--disable-ignore-checks-annotations")
    return sorted(_findings(json.loads(_run([*command, "-"], objects))))


def _findings(scored: Any) -> Iterator[Finding]:
    for item in scored:
        name = f"{item['type_meta']['kind']}/{item['object_meta']['name']}"
        for check in item["checks"]:
            if not check["skipped"] and check["grade"] < _GRADE_OK:
                comments = check.get("comments") or []
                text = "; ".join(f"{part['path']} {part['summary']}".strip() for part in comments)
                yield Finding(name, check["check"]["id"], text)


def _run(command: list[str], objects: Iterable[Json]) -> str:
    """Runs a linter and returns its output. Both linters exit with 1 if they have findings."""
    done = subprocess.run(
        command,
        input=yaml.dump_all(objects, Dumper=yaml.CSafeDumper),
        capture_output=True,
        text=True,
        timeout=DEADLINE_S,
    )
    assert done.returncode in (0, 1), done.stderr
    assert done.stdout, done.stderr
    return done.stdout
