"""Fake kubelets whose pods run real node processes, with the pod's variables and Secrets.

Addresses, paths and the database are local; all other settings are as the operator wrote them.
"""

import base64
import sys
import tempfile
import time
from pathlib import Path

import httpx

from bitebyte_e2e.api.http_client import PROBE_TIMEOUT_S
from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets, Manifest
from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.nodes.database_template import make_data_dir
from bitebyte_e2e.nodes.node_deaths import WatchedProcess

SYNC_S = 1.0
_OF_A_CLUSTER = ("DATABASE_DSN_FILE", "DATABASE_VOLUME", "LEADER_ENDPOINTSLICE", "POD_IP")


class ProcessKubelets(FakeKubelets):
    """Runs a node process for each pod of one BarCluster in the `default` namespace."""

    def __init__(self, api: ApiServer, name: str, folder: Path, *, network: int) -> None:
        super().__init__(api, "default", name, network=network)
        self._root = folder
        self._synced_s = 0.0
        self._http = httpx.Client(timeout=PROBE_TIMEOUT_S)
        self.processes: dict[str, WatchedProcess] = {}
        """The node processes by pod name. A process that exits is restarted."""
        self.expected_exits: set[int] = set()
        """The exit codes that do not count as an unplanned death."""
        self.late: set[str] = set()
        """The pods whose mounted Secrets are not updated."""

    @property
    def urls(self) -> dict[str, str]:
        return {name: f"http://{self._ip(name)}:8080" for name in list(self.processes)}

    def log(self, name: str) -> str:
        """Returns the pod's node output, including that from before restarts."""
        file = self._root / f"{name}.out"
        return file.read_text() if file.exists() else ""

    def is_ready(self, name: str) -> bool:
        """Runs the pod's readiness probe."""
        try:
            return self._http.get(f"http://{self._ip(name)}:8080/readyz").is_success
        except httpx.TransportError:
            return False

    def close(self) -> None:
        for name in list(self.processes):
            self._stop(name)
        self._http.close()
        super().close()

    def round(self) -> None:
        if time.monotonic() < self._synced_s + SYNC_S:
            return
        super().round()
        pods = {pod["metadata"]["name"]: pod for pod in self.pods()}
        for name in self.processes.keys() - pods.keys():
            self._stop(name)
        for name, pod in pods.items():
            if name not in self.late:
                self._mount(name, pod)
            if name not in self.processes or self.processes[name].poll() is not None:
                self._start(name, pod)
            self._report(name, pod)
        self._synced_s = time.monotonic()

    def _run(self, stateful_set: Manifest, pod: Manifest) -> None:
        del stateful_set, pod  # `round` starts the processes, and also restarts them.

    def _stop(self, name: str) -> None:
        if (process := self.processes.pop(name, None)) is not None:
            process.kill()
            process.wait()

    def _ip(self, name: str) -> str:
        return f"127.1.{self._network}.{int(name.rpartition('-')[2]) + 1}"

    def _secret(self, name: str) -> dict[str, str]:
        data = (self._api.find(f"{self._core}/secrets/{name}") or {}).get("data", {})
        return {key: base64.b64decode(text).decode() for key, text in data.items()}

    def _mount(self, name: str, pod: Manifest) -> None:
        """Mounts the pod's Secrets. Like a kubelet, it swaps all files of a Secret atomically."""
        mounts = pod["spec"]["containers"][0]["volumeMounts"]
        paths = {one["name"]: Path(f"{self._root / name}{one['mountPath']}") for one in mounts}
        for volume in (one for one in pod["spec"]["volumes"] if "secret" in one):
            path, files = paths[volume["name"]], self._secret(volume["secret"]["secretName"])
            if files != {file.name: file.read_text() for file in path.glob("*")}:
                path.parent.mkdir(parents=True, exist_ok=True)
                fresh = Path(tempfile.mkdtemp(dir=path.parent))
                for key, text in files.items():
                    (fresh / key).write_text(text)
                path.with_suffix(".new").symlink_to(fresh)
                path.with_suffix(".new").replace(path)

    def _start(self, name: str, pod: Manifest) -> None:
        node, root, ip = pod["spec"]["containers"][0], self._root / name, self._ip(name)
        if not (root / "data").exists():
            make_data_dir(root / "data")
        variables = child_environment()
        for source in node.get("envFrom", ()):
            variables |= self._secret(source["secretRef"]["name"])
        for one in node["env"]:
            if one["name"].removeprefix("BITEBYTE_") not in _OF_A_CLUSTER:
                value = one.get("value", "").replace("0.0.0.0", ip)
                variables[one["name"]] = f"{root}{value}" if value.startswith("/") else value
        variables |= {
            "BITEBYTE_NAME": name,
            "BITEBYTE_DATA_DIR": str(root / "data"),
            "BITEBYTE_PEER_ADVERTISE": f"{ip}:7080",
        }
        command, output = [sys.executable, "-m", "bitebyte", "node"], self._root / f"{name}.out"
        self.processes[name] = WatchedProcess(command, name=name, output=output, env=variables)
        self.processes[name].expect_exit(*self.expected_exits)

    def _report(self, name: str, pod: Manifest) -> None:
        is_ready = self.is_ready(name)
        if [one["ready"] for one in pod["status"].get("containerStatuses", ())] == [is_ready]:
            return
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        status = {
            "phase": "Running",
            "podIP": self._ip(name),
            "conditions": [{"type": "Ready", "status": str(is_ready), "lastTransitionTime": now}],
            "containerStatuses": [{"name": "node", "ready": is_ready, "state": {"running": {}}}],
        }
        self._patch(f"{self._core}/pods/{name}/status", {"status": status})
