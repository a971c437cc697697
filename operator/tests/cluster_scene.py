"""A test fixture for the observer and the step executor: one BarCluster in a fake API server,
with fake nodes behind real mutual TLS."""

import asyncio
import base64
import datetime
import errno
import socket
import time
from pathlib import Path
from typing import Any

import msgspec
from decide_builders import CLUSTER_ID, barcluster
from fake_api_server import FakeApiServer, Manifest

from bitebyte_e2e.apiserver.fake_nodes import AdminServer, FakeCluster, FakeNode
from bitebyte_operator import tls_secrets
from bitebyte_operator.act import StepExecutor
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.steps import Step
from bitebyte_operator.observe import Observation, Observer
from bitebyte_operator.resources.naming import ADMIN_PORT, Naming
from bitebyte_operator.resources.owned import OperatorEnvironment

ENVIRONMENT = OperatorEnvironment(operator_namespace="operators")
POD_NETWORK = "127.100.0."


class PodNetworkLoop(asyncio.SelectorEventLoop):
    """Routes each pod's address to a port of 127.0.0.1, the only loopback address of macOS."""

    def __init__(self) -> None:
        super().__init__()
        self.routes: dict[tuple[str, int], tuple[str, int]] = {}

    async def sock_connect(self, sock: socket.socket, address: Any) -> None:
        if address[0].startswith(POD_NETWORK) and address not in self.routes:
            raise ConnectionRefusedError(errno.ECONNREFUSED, f"nothing listens on {address}")
        await super().sock_connect(sock, self.routes.get(address, address))


class RecordingCluster(FakeCluster):
    """A fake cluster that also records read requests."""

    def __init__(self) -> None:
        super().__init__()
        self.asked: list[str] = []

    def answer(
        self, name: str, method: str, path: str, body: dict[str, Any]
    ) -> tuple[int, dict[str, Any]]:
        self.asked.append(f"{method} {path.partition('?')[0].removeprefix('/admin/v1')} {name}")
        return super().answer(name, method, path, body)


class Scene:
    """The cluster `night-owl`, with its observer and step executor."""

    def __init__(self, server: FakeApiServer, kube: Kube, folder: Path) -> None:
        self.server = server
        self.kube = kube
        self.cluster = barcluster()
        self.members = RecordingCluster()
        self.clock_s = 0.0
        self._folder = folder
        self._listening: dict[str, AdminServer] = {}
        loop = asyncio.get_running_loop()
        assert isinstance(loop, PodNetworkLoop)
        self._routes = loop.routes
        self.observer = Observer(kube, ENVIRONMENT, monotonic=lambda: self.clock_s, utc_now=utc_now)
        self.executor = StepExecutor(kube, self.observer, utc_now=utc_now)

    async def observe(self) -> Observation:
        return await self.observer.observe(self.cluster, CLUSTER_ID)

    async def execute(self, step: Step, observation: Observation | None = None) -> None:
        await self.executor.execute(
            step, self.cluster, observation or await self.observe(), CLUSTER_ID
        )

    def set_spec(self, **spec: Any) -> BarCluster:
        """Replaces the spec and increments its generation."""
        changed = barcluster(generation=self.cluster.generation + 1, **spec)
        self.cluster = msgspec.structs.replace(
            changed, uid=self.cluster.uid, resource_version=self.cluster.resource_version
        )
        return self.cluster

    def put_barcluster(self, *finalizers: str) -> None:
        """Stores a BarCluster with only the metadata that steps modify."""
        made = self.server.put(
            {
                "kind": "BarCluster",
                "metadata": {
                    "namespace": "bars",
                    "name": "night-owl",
                    "finalizers": list(finalizers),
                },
            }
        )
        metadata = made["metadata"]
        self.cluster = msgspec.structs.replace(
            self.cluster, uid=metadata["uid"], resource_version=metadata["resourceVersion"]
        )

    async def make_secrets(self) -> None:
        naming = Naming(self.cluster)
        for name in tls_secrets.secret_names(naming):
            await tls_secrets.make_secret(self.kube, naming, name, utc_now())

    def run_pod(self, ordinal: int, *, state: str = "voter") -> Manifest:
        """Starts a pod with a responding node. The first one is the leader."""
        name = f"night-owl-{ordinal}"
        node = FakeNode(name, CLUSTER_ID, f"{name}.peers:7080", str(100 + ordinal), is_up=True)
        self.members.nodes[name] = node
        if state != "outsider":
            self.members.states[node.member_id] = state
        self._listening[name] = AdminServer(self.members, name, ("127.0.0.1", 0), self._tls())
        self._routes[_pod_ip(ordinal), ADMIN_PORT] = self._listening[name].address
        return self.server.put(_pod(name, _pod_ip(ordinal)))

    def stop_node(self, ordinal: int) -> None:
        """Stops the node's process but keeps its pod."""
        self.members.nodes[f"night-owl-{ordinal}"].is_up = False
        del self._routes[_pod_ip(ordinal), ADMIN_PORT]
        self._listening.pop(f"night-owl-{ordinal}").close()

    def close(self) -> None:
        for server in self._listening.values():
            server.close()

    def _tls(self) -> Path:
        secret = self.server.get("Secret", "bars", "night-owl-admin-tls")
        assert secret is not None, "make_secrets comes first"
        for file, text in secret["data"].items():
            (self._folder / file).write_bytes(base64.b64decode(text))
        return self._folder


def utc_now() -> datetime.datetime:
    """Returns the real time, because TLS checks certificates against it."""
    return datetime.datetime.fromtimestamp(time.time(), datetime.UTC)


def _pod_ip(ordinal: int) -> str:
    return f"{POD_NETWORK}{ordinal + 1}"


def _pod(name: str, ip: str) -> Manifest:
    since = "2026-01-01T00:00:00Z"
    return {
        "kind": "Pod",
        "metadata": {
            "namespace": "bars",
            "name": name,
            "labels": {
                "app.kubernetes.io/name": "bitebyte",
                "app.kubernetes.io/instance": "night-owl",
            },
            "ownerReferences": [
                {"kind": "StatefulSet", "name": "night-owl", "uid": "any", "controller": True}
            ],
        },
        "spec": {"containers": [{"name": "node", "image": "bar:2"}]},
        "status": {
            "podIP": ip,
            "phase": "Running",
            "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": since}],
            "containerStatuses": [{"name": "node", "state": {"running": {"startedAt": since}}}],
        },
    }
