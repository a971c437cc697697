"""Collects a support bundle of a cluster's Kubernetes objects and logs. It never reads Secrets."""

import os
import re
import zipfile
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, Final

import yaml

from bitebyte_kubectl.cluster import BARBACKUPS, ClusterState
from bitebyte_kubectl.kubectl import CallFailed, Failure
from bitebyte_kubectl.operator_liveness import OPERATORS, OperatorLiveness
from bitebyte_operator.resources.naming import Naming

OWNED: Final = (
    *("pods", "persistentvolumeclaims", "statefulsets", "services", "endpointslices"),
    *("ingresses", "networkpolicies", "poddisruptionbudgets"),
)
LOG_BOUNDS: Final = ("--tail=2000", "--limit-bytes=2000000", "--request-timeout=15s")
"""Keeps the bundle small enough to email, and limits the wait for an unresponsive machine."""
CONCURRENCY_MAX: Final = 4
"""The maximum number of concurrent kubectl processes."""
REDACTED: Final = "REDACTED"

Source = Callable[[], Any]


def write_report(
    cluster_state: ClusterState,
    operator: OperatorLiveness,
    outputs: Mapping[str, str],
    file: Path,
    *,
    with_logs: bool,
) -> str:
    """Creates a ZIP file that only its owner can read, listing failures in missing.txt. Raises
    Failure."""
    sources = _objects(cluster_state, operator) | (
        _logs(cluster_state, operator) if with_logs else {}
    )
    with ThreadPoolExecutor(CONCURRENCY_MAX) as pool:
        fetched = {name: pool.submit(source) for name, source in sources.items()}
    texts: dict[str, str] = {name: redacted(text) for name, text in outputs.items()}
    missing: list[str] = []
    for name, outcome in fetched.items():
        try:
            found = redacted(outcome.result())
            texts[name] = found if isinstance(found, str) else yaml.safe_dump(found)
        except CallFailed as error:
            if "previous terminated container" not in str(error):  # It has never restarted.
                missing.append(redacted(f"{name}: {error}"))
    if missing:
        texts["missing.txt"] = "\n".join(missing)
    try:
        with (
            open(file, "xb", opener=partial(os.open, mode=0o600)) as opened,
            zipfile.ZipFile(opened, "w", zipfile.ZIP_DEFLATED) as archive,
        ):
            for name, text in texts.items():
                archive.writestr(f"{cluster_state.name}/{name}", text.rstrip("\n") + "\n")
    except OSError as error:
        raise Failure(
            f"cannot write {file}: {error.strerror}. Choose another path with --file."
        ) from None
    gaps = f" {len(missing)} could not be read; see missing.txt in the archive." if missing else ""
    return f"Wrote {file}, {len(texts)} files.{gaps}"


def redacted(found: Any) -> Any:
    """Redacts the places where users and injected sidecars put credentials: foreign annotations,
    variable and header values, command lines, and the user information and query of URLs."""
    if isinstance(found, str):
        found = re.sub(r"://[^\s/\"]+@", f"://{REDACTED}@", found)
        return re.sub(r"(://[^\s?\"]+\?)[^\s\"\\]+", rf"\1{REDACTED}", found)
    if isinstance(found, list):
        return [redacted(one) for one in found]
    if isinstance(found, dict):
        return {key: _field(key, one) for key, one in found.items() if key != "managedFields"}
    return found


def _field(key: str, value: Any) -> Any:
    if key == "annotations":
        return {one: value[one] if one.startswith("bitebyte.io/") else REDACTED for one in value}
    if key in ("env", "httpHeaders"):
        return [one | {"value": REDACTED} if "value" in one else one for one in value]
    return REDACTED if key in ("command", "args", "volumeAttributes") else redacted(value)


def _objects(cluster_state: ClusterState, operator: OperatorLiveness) -> dict[str, Source]:
    kubectl, selector = cluster_state.kubectl, Naming(cluster_state.cluster).selector_text
    ours = re.compile(rf"(data-)?{re.escape(cluster_state.name)}(-(\d|leader|read|peers))?")

    def list_for_cluster(resource: str) -> list[Any]:
        return [
            one for one in kubectl.list(resource) if one["spec"]["cluster"] == cluster_state.name
        ]

    return {
        "version.txt": partial(kubectl.run, "version"),
        "barcluster.yaml": lambda: cluster_state.manifest,
        **{f"{kind}.yaml": partial(kubectl.list, kind, selector) for kind in OWNED},
        "barbackups.yaml": partial(list_for_cluster, BARBACKUPS),
        "barbackupschedules.yaml": partial(list_for_cluster, "barbackupschedules.bitebyte.io"),
        "events.yaml": lambda: [
            one
            for one in kubectl.list("events")
            if ours.fullmatch(one["involvedObject"].get("name", ""))
        ],
        "operator.yaml": partial(kubectl.within(operator.namespace).list, "pods", OPERATORS),
    }


def _logs(cluster_state: ClusterState, operator: OperatorLiveness) -> dict[str, Source]:
    """Returns the log sources. PostgreSQL's log is excluded, because its errors quote rows."""

    def operator_log() -> str:
        operator_kubectl = cluster_state.kubectl.within(operator.namespace)
        lines = operator_kubectl.run("logs", f"--selector={OPERATORS}", *LOG_BOUNDS).splitlines()
        own = (f'"{cluster_state.name}"', f'"{cluster_state.cluster.namespace}"')
        return "\n".join(
            line for line in lines if '"barcluster"' not in line or all(one in line for one in own)
        )

    found: dict[str, Source] = {"logs/operator.log": operator_log}
    for ordinal in range(max(cluster_state.cluster.spec.replicas, cluster_state.status.replicas)):
        pod = cluster_state.cluster.pod_name(ordinal)
        read = partial(cluster_state.kubectl.run, "logs", pod, "--container=node", *LOG_BOUNDS)
        found |= {f"logs/{pod}.log": read, f"logs/{pod}.previous.log": partial(read, "--previous")}
    return found
