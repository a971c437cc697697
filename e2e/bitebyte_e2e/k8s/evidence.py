"""Saves a cluster's diagnostics when a test fails."""

import json
from pathlib import Path

import httpx

from bitebyte_cluster.commands import ClusterError, run
from bitebyte_e2e.k8s.api import Api, ApiError, Json

_KINDS = (
    "BarCluster",
    "StatefulSet",
    "Pod",
    "EndpointSlice",
    "Service",
    "PersistentVolumeClaim",
    "NetworkPolicy",
    "Ingress",
    "Lease",
)

_EVIDENCE_S_MAX = 30.0
"""A short timeout, because the test has already failed and the cluster may not respond."""


def save_diagnostics(
    api: Api, kubectl: Path, kubeconfig: Path, folder: Path, namespaces: list[str]
) -> None:
    """Saves the objects, events, `kubectl describe` output and logs of these namespaces. It
    skips whatever is unavailable, because the cluster may be broken."""
    folder.mkdir(parents=True, exist_ok=True)
    for namespace in namespaces:
        try:
            _keep_objects(api, folder, namespace)
            _keep_logs(api, folder, namespace)
        except (ApiError, httpx.HTTPError) as problem:
            (folder / f"{namespace}.missing.txt").write_text(repr(problem))
        what = "barclusters,statefulsets,pods,events"
        for verb in (("get", what, "-o", "wide"), ("describe", "barclusters,pods")):
            try:
                said = run(
                    *(kubectl, f"--kubeconfig={kubeconfig}", "--request-timeout=10s"),
                    *("-n", namespace, *verb),
                    timeout_s=_EVIDENCE_S_MAX,
                )
            except ClusterError as problem:
                said = str(problem)
            (folder / f"{namespace}.{verb[0]}.txt").write_text(said)


def _keep_objects(api: Api, folder: Path, namespace: str) -> None:
    for kind in _KINDS:
        things = api.list(kind, namespace)
        for thing in things:
            thing["metadata"].pop("managedFields", None)
        (folder / f"{namespace}.{kind}.json").write_text(json.dumps(things, indent=1))
    events = sorted(api.list("Event", namespace), key=lambda event: _when(event))
    lines = [
        f"{_when(event)} {event.get('regarding', {}).get('name')} {event.get('type')}"
        f" {event.get('reason')}: {event.get('note')}"
        for event in events
    ]
    (folder / f"{namespace}.events.txt").write_text("\n".join(lines))


def _when(event: Json) -> str:
    return str(event.get("eventTime") or event.get("deprecatedLastTimestamp") or "")


def _keep_logs(api: Api, folder: Path, namespace: str) -> None:
    for pod in api.list("Pod", namespace):
        name, spec = pod["metadata"]["name"], pod["spec"]
        for container in spec.get("initContainers", []) + spec["containers"]:
            for previous in (False, True):
                text = api.logs(name, namespace, container["name"], previous=previous)
                if previous and "previous terminated container" in text:
                    continue
                suffix = ".before.log" if previous else ".log"
                path = folder / f"{namespace}.{name}.{container['name']}{suffix}"
                path.write_text(text)
