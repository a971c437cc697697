"""A fake StatefulSet controller and kubelets, for tests on a real API server.

They create, ready and delete pods, keep their volumes, and update revisions from the template. The
nodes in the pods come from `fake_nodes`.
"""

import base64
import contextlib
import hashlib
import ipaddress
import json
import tempfile
import threading
import time
from collections.abc import Generator
from pathlib import Path
from typing import Any

from bitebyte_e2e.apiserver.api_server import ApiError, ApiServer
from bitebyte_e2e.apiserver.fake_nodes import LEVEL, AdminServer, FakeCluster, FakeNode
from bitebyte_e2e.apiserver.fake_provisioner import provision_volume

ROUND_S = 0.2
ADMIN_PORT = 9080

Manifest = dict[str, Any]


class FakeKubelets:
    """Manages the pods of one BarCluster in a background thread."""

    def __init__(self, api: ApiServer, namespace: str, name: str, *, network: int) -> None:
        self._api = api
        self._core = f"/api/v1/namespaces/{namespace}"
        self._sets = f"/apis/apps/v1/namespaces/{namespace}/statefulsets"
        self._name = name
        self._network = network
        """Each pod gets its own loopback address, starting at 127.1.NETWORK.1. Test files run in
        parallel, so each needs a different number."""
        self._servers: dict[str, AdminServer] = {}
        self._folder = tempfile.TemporaryDirectory()
        self.bar = FakeCluster()
        self.failing_images: set[str] = set()
        """Pods that use one of these images never start."""
        self.levels: dict[str, tuple[int, int]] = {}
        """The command level and its floor for each node image that is not release 9's."""
        self.pods_away: set[str] = set()
        """The pods whose kubelet is away, so that they keep running after their deletion."""
        self.volumes_away: set[str] = set()
        """The UIDs of claims whose machine is lost. Their pods cannot be scheduled."""
        self.pods_max: int | None = None
        """A ResourceQuota for pods. The real one needs a controller to count them."""
        self.rejected: set[str] = set()
        """The pods that the quota has ever rejected."""
        self.failures: list[Exception] = []
        self._synced_inputs = ""

    @contextlib.contextmanager
    def running(self) -> Generator[FakeKubelets]:
        """Runs the background thread, and raises its first error on exit."""
        stop = threading.Event()

        def work() -> None:
            while not stop.wait(ROUND_S):
                try:
                    self.round()
                except ApiError as error:
                    if error.status not in (404, 409):
                        self.failures.append(error)
                except Exception as error:  # noqa: BLE001  the test's own thread raises it
                    self.failures.append(error)

        thread = threading.Thread(target=work, daemon=True)
        thread.start()
        try:
            yield self
        finally:
            stop.set()
            thread.join()
            self.close()
        self.raise_failure()

    def close(self) -> None:
        """Stops the nodes. Call this only if you call `round` yourself instead of using
        `running`."""
        for server in self._servers.values():
            server.close()
        self._folder.cleanup()

    def raise_failure(self) -> None:
        """Raises the first error of the background thread, if there was one."""
        if self.failures:
            raise self.failures[0]

    def pods(self) -> list[Manifest]:
        selector = f"app.kubernetes.io/instance={self._name}"
        found = self._api.call("GET", f"{self._core}/pods", labelSelector=selector)["items"]
        return sorted(found, key=lambda pod: pod["metadata"]["name"])

    def start_as_voters(self, stateful_set: Manifest) -> None:
        """Starts all pods as voters of an established cluster, without an operator."""
        for ordinal in range(stateful_set["spec"]["replicas"]):
            self._create_pod(stateful_set, f"{self._name}-{ordinal}", ordinal)
        for pod in self.pods():
            self._run(stateful_set, pod)
        self.bar.states = {node.member_id: "voter" for node in self.bar.nodes.values()}
        self._update_set_status(stateful_set)

    def crash(self, name: str) -> None:
        """Stops the pod's node without restarting it, and marks the pod as not ready."""
        self._stop(name)
        unready = {"conditions": [{"type": "Ready", "status": "False"}]}
        self._patch(f"{self._core}/pods/{name}/status", {"status": unready})

    def round(self) -> None:
        """Runs one iteration of the controllers' and kubelets' sync loops, if anything has changed.
        Listing all objects in every round would keep the API server busy."""
        faults = (self.failing_images, self.levels, self.pods_away, self.volumes_away)
        inputs = repr((self._api.revision(), self.pods_max, *faults))
        if inputs != self._synced_inputs:
            self._sync()
            self._synced_inputs = inputs

    def _sync(self) -> None:  # noqa: C901  not split yet
        pods = self.pods()
        for name in self._servers.keys() - {pod["metadata"]["name"] for pod in pods}:
            self._stop(name)  # Its pod was force-deleted.
        self._sync_claims(pods)
        self._run_release_check()
        stateful_set = self._api.find(f"{self._sets}/{self._name}")
        if ending := [pod for pod in pods if "deletionTimestamp" in pod["metadata"]]:
            for pod in ending:
                self._delete_pod(pod)
            pods = self.pods()
        if stateful_set is None:
            for pod in self.pods():  # This does the garbage collector's job.
                if "ownerReferences" in pod["metadata"]:
                    self._delete_pod(pod)
            return
        if "orphan" in stateful_set["metadata"].get("finalizers", ()):
            for pod in self.pods():
                self._set_owners(pod, None)
            self._patch(f"{self._sets}/{self._name}", {"metadata": {"finalizers": None}})
            return
        wanted = {
            f"{self._name}-{ordinal}": ordinal
            for ordinal in range(stateful_set["spec"]["replicas"])
        }
        there = {pod["metadata"]["name"]: pod for pod in pods}
        for name, ordinal in wanted.items():
            if name not in there:
                self._create_pod(stateful_set, name, ordinal)
            elif "ownerReferences" not in there[name]["metadata"]:
                self._set_owners(there[name], [_as_owner(stateful_set)])
            elif "podIP" not in there[name].get("status", {}):
                self._run(stateful_set, there[name])
        # The real controller deletes no pod while it fails to create another.
        is_failing = self.rejected & (wanted.keys() - there.keys())
        for name, pod in there.items():
            if name not in wanted and not is_failing:
                self._api.call("DELETE", f"{self._core}/pods/{name}")
                self._delete_pod(pod)
        self._update_set_status(stateful_set)

    def _sync_claims(self, pods: list[Manifest]) -> None:
        """Finishes deleting claims that no pod uses, and provisions volumes for the others."""
        selector = f"app.kubernetes.io/instance={self._name}"
        path = f"{self._core}/persistentvolumeclaims"
        in_use = {f"data-{pod['metadata']['name']}" for pod in pods}
        for claim in self._api.call("GET", path, labelSelector=selector)["items"]:
            metadata = claim["metadata"]
            if "deletionTimestamp" in metadata and metadata["name"] not in in_use:
                self.bar.lose_disk(metadata["name"].removeprefix("data-"))
                self._patch(f"{path}/{metadata['name']}", {"metadata": {"finalizers": None}})
            else:
                provision_volume(self._api, f"{path}/{metadata['name']}", claim)

    def _set_owners(self, pod: Manifest, owners: list[Manifest] | None) -> None:
        change = {"metadata": {"ownerReferences": owners}}
        self._patch(f"{self._core}/pods/{pod['metadata']['name']}", change)

    # StatefulSet controller ---------------------------------------------------------------------

    def _create_pod(self, stateful_set: Manifest, name: str, ordinal: int) -> None:
        spec = stateful_set["spec"]
        (template,) = spec["volumeClaimTemplates"]
        claim = f"data-{name}"
        there = self._api.find(f"{self._core}/persistentvolumeclaims/{claim}")
        if there is not None and "deletionTimestamp" in there["metadata"]:
            return  # The pod is created once the old claim is gone.
        if there is None:
            metadata = {**template["metadata"], "name": claim}
            body = {"metadata": metadata, "spec": template["spec"]}
            self._api.call("POST", f"{self._core}/persistentvolumeclaims", body)
        if self.pods_max is not None and len(self.pods()) >= self.pods_max:
            self._report_quota(stateful_set, name)
            return
        labels = {
            **spec["template"]["metadata"]["labels"],
            "controller-revision-hash": _revision(stateful_set),
            "statefulset.kubernetes.io/pod-name": name,
        }
        owner = _as_owner(stateful_set)
        volume = {"name": "data", "persistentVolumeClaim": {"claimName": claim}}
        pod_spec = {**spec["template"]["spec"], "nodeName": f"machine-{ordinal}"}
        pod_spec["volumes"] = [*pod_spec["volumes"], volume]
        metadata = {"name": name, "labels": labels, "ownerReferences": [owner]}
        self._api.call("POST", f"{self._core}/pods", {"metadata": metadata, "spec": pod_spec})

    def _report_quota(self, stateful_set: Manifest, name: str) -> None:
        if name in self.rejected:
            return
        about = {key: stateful_set["metadata"][key] for key in ("namespace", "name", "uid")}
        event = {
            "metadata": {"name": f"{name}.quota"},
            "involvedObject": {"kind": "StatefulSet", **about},
            "reason": "FailedCreate",
            "message": f"create Pod {name} in StatefulSet {self._name} failed error: pods "
            f'"{name}" is forbidden: exceeded quota: pods, requested: pods=1',
        }
        self._api.call("POST", f"{self._core}/events", event)
        self.rejected.add(name)

    def _update_set_status(self, stateful_set: Manifest) -> None:
        pods = self.pods()
        revision = _revision(stateful_set)
        outdated = {pod["metadata"]["labels"]["controller-revision-hash"] for pod in pods}
        outdated -= {revision}
        status = {
            "observedGeneration": stateful_set["metadata"]["generation"],
            "replicas": len(pods),
            "readyReplicas": sum(pod["metadata"]["name"] in self._servers for pod in pods),
            "currentRevision": min(outdated, default=revision),
            "updateRevision": revision,
        }
        known = stateful_set.get("status", {})
        if any(known.get(key) != value for key, value in status.items() if value):
            change = {"status": status}
            self._patch(f"{self._sets}/{self._name}/status", change)

    # Kubelet ------------------------------------------------------------------------------------

    def _run(self, stateful_set: Manifest, pod: Manifest) -> None:
        name = pod["metadata"]["name"]
        containers = {one["name"]: one for one in pod["spec"]["containers"]}
        node = containers["node"]
        claim = self._api.find(f"{self._core}/persistentvolumeclaims/data-{name}")
        if claim is None or claim["metadata"]["uid"] in self.volumes_away:
            self._leave_unscheduled(name)
            return
        if self.failing_images & {node["image"], pod["spec"]["initContainers"][0]["image"]}:
            waiting = {"waiting": {"reason": "ImagePullBackOff", "message": "no such image"}}
            self._set_status(name, {"containerStatuses": [_container("node", node, waiting)]})
            return
        environment = {one["name"]: one.get("value", "") for one in node["env"]}
        config = self._api.call("GET", f"{self._core}/configmaps/{self._name}-config")
        if name in config["data"].get("fenced", "").split():
            return
        if survivor_id := environment.get("BITEBYTE_RECOVER_FROM", "").partition(":")[2]:
            self.bar.recover(name, environment["BITEBYTE_CLUSTER_ID"], survivor_id)
        with self.bar.lock:
            fake_node = self.bar.nodes.get(name)
            if fake_node is None or fake_node.member_id in self.bar.removed:
                # The volume is empty or belongs to a removed member, so the node is a new member.
                fake_node = FakeNode(
                    name,
                    environment["BITEBYTE_CLUSTER_ID"],
                    environment["BITEBYTE_PEER_ADVERTISE"].replace("$(BITEBYTE_NAME)", name),
                )
                self.bar.nodes[name] = fake_node
            fake_node.is_up = True
            fake_node.level = self.levels.get(node["image"], (LEVEL, 0))[0]
        ordinal = int(name.rpartition("-")[2])
        address = str(ipaddress.IPv4Address("127.1.0.1") + 256 * self._network + ordinal)
        if name not in self._servers:
            tls_dir = self._tls_dir(stateful_set, pod)
            self._servers[name] = AdminServer(self.bar, name, (address, ADMIN_PORT), tls_dir)
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        running = {"running": {"startedAt": now}}
        self._set_status(
            name,
            {
                "phase": "Running",
                "podIP": address,
                "podIPs": [{"ip": address}],
                "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": now}],
                "containerStatuses": [_container("node", node, running)],
            },
        )

    def _run_release_check(self) -> None:
        """Runs the pod of each StatefulSet that checks an image. No test needs it deleted."""
        selector = "app.kubernetes.io/name=bitebyte-release-check"
        for check in self._api.call("GET", self._sets, labelSelector=selector)["items"]:
            name, template = f"{check['metadata']['name']}-0", check["spec"]["template"]
            if check["metadata"]["ownerReferences"][0]["name"] != self._name:
                continue
            if self.pods_max is not None and len(self.pods()) >= self.pods_max:
                self._report_quota(check, name)
                continue
            if self._api.find(f"{self._core}/pods/{name}") is None:
                pod = {"metadata": template["metadata"] | {"name": name}, "spec": template["spec"]}
                self._api.call("POST", f"{self._core}/pods", pod)
            self._set_status(name, self._check_status(template["spec"]))

    def _check_status(self, spec: Manifest) -> Manifest:
        (node,), (postgres,) = spec["initContainers"], spec["containers"]
        level, floor = self.levels.get(node["image"], (LEVEL, 0))
        answer = json.dumps({"version": f"0.{level - 10}.0", "level": level, "levelFloor": floor})
        asking: Manifest = {"terminated": {"exitCode": 0, "message": answer}}
        sleeping: Manifest = {"running": {}}
        if node["image"] in self.failing_images:
            asking = {"waiting": {"reason": "ImagePullBackOff", "message": "no such image"}}
            sleeping = {"waiting": {"reason": "PodInitializing"}}
        return {
            "initContainerStatuses": [_container(node["name"], node, asking)],
            "containerStatuses": [_container(postgres["name"], postgres, sleeping)],
        }

    def _leave_unscheduled(self, name: str) -> None:
        condition = {
            "type": "PodScheduled",
            "status": "False",
            "reason": "Unschedulable",
            "message": "0/3 nodes are available: 1 node(s) had untolerated taint(s),"
            " 2 node(s) didn't match PersistentVolume's node affinity.",
        }
        status = {"phase": "Pending", "conditions": [condition], "containerStatuses": []}
        self._patch(f"{self._core}/pods/{name}/status", {"status": status})

    def _delete_pod(self, pod: Manifest) -> None:
        name = pod["metadata"]["name"]
        if name in self.pods_away:
            return
        self._stop(name)
        self._api.call(
            "DELETE",
            f"{self._core}/pods/{name}",
            {"apiVersion": "v1", "kind": "DeleteOptions", "gracePeriodSeconds": 0},
        )

    def _stop(self, name: str) -> None:
        server = self._servers.pop(name, None)
        if server is not None:
            server.close()
        with self.bar.lock:
            if name in self.bar.nodes:
                self.bar.nodes[name].is_up = False

    def _tls_dir(self, stateful_set: Manifest, pod: Manifest) -> Path:
        """Writes the admin API's TLS Secret to a folder, and returns the folder."""
        del stateful_set
        volumes = {one["name"]: one for one in pod["spec"]["volumes"]}
        secret_name = volumes["admin-tls"]["secret"]["secretName"]
        secret = self._api.call("GET", f"{self._core}/secrets/{secret_name}")
        folder = Path(self._folder.name) / pod["metadata"]["uid"]
        folder.mkdir(exist_ok=True)
        for file, text in secret["data"].items():
            (folder / file).write_bytes(base64.b64decode(text))
        return folder

    def _set_status(self, name: str, status: Manifest) -> None:
        found = self._api.call("GET", f"{self._core}/pods/{name}")
        if found.get("status", {}).get("containerStatuses") != status["containerStatuses"]:
            self._patch(f"{self._core}/pods/{name}/status", {"status": status})

    def _patch(self, path: str, change: Manifest) -> None:
        self._api.call("PATCH", path, change, content_type="application/merge-patch+json")


def _as_owner(stateful_set: Manifest) -> Manifest:
    who = {key: stateful_set["metadata"][key] for key in ("name", "uid")}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "controller": True, **who}


def _revision(stateful_set: Manifest) -> str:
    template = json.dumps(stateful_set["spec"]["template"], sort_keys=True)
    name = stateful_set["metadata"]["name"]
    return f"{name}-{hashlib.sha256(template.encode()).hexdigest()[:10]}"


def _container(name: str, spec: Manifest, state: Manifest) -> Manifest:
    is_running = "running" in state
    return {
        "name": name,
        "image": spec["image"],
        "imageID": "",
        "ready": is_running,
        "restartCount": 0,
        "state": state,
    }
