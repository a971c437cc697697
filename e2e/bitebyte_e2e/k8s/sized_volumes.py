"""Provides volumes that can fill up and be expanded online, using a tmpfs on each machine.

The test cluster's default volumes are folders without a size limit. This replaces a CSI driver.
"""

import contextlib
import secrets
import threading
from collections.abc import Generator
from concurrent.futures import ThreadPoolExecutor

from bitebyte_e2e.k8s.api import Json
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_operator.model.quantities import to_bytes

_ROUND_S = 1.0


class SizedVolumes:
    """A StorageClass with one volume on each machine."""

    def __init__(self, kubernetes: Kubernetes, namespace: str) -> None:
        self._api, self._machines, self._namespace = kubernetes.api, kubernetes.machines, namespace
        self.class_name = f"sized-{secrets.token_hex(3)}"
        self._folder = f"/var/lib/volumes/{self.class_name}"

    @contextlib.contextmanager
    def offered(self, size: str) -> Generator[None]:
        """Creates the StorageClass and its volumes, and expands a volume whenever its claim
        grows."""
        self._api.create(
            {
                "apiVersion": "storage.k8s.io/v1",
                "kind": "StorageClass",
                "metadata": {"name": self.class_name},
                "provisioner": "kubernetes.io/no-provisioner",
                "volumeBindingMode": "WaitForFirstConsumer",
                "allowVolumeExpansion": True,
            }
        )
        for node in self._machines.nodes:
            mount = f"mount -t tmpfs -o size={to_bytes(size)},mode=777 tmpfs {self._folder}"
            self._machines.inside(node, "sh", "-ec", f"mkdir -p {self._folder}; {mount}")
            self._api.create(self._volume(node, size))
        stop = threading.Event()
        with ThreadPoolExecutor(1) as pool:
            growing = pool.submit(self._grow_until, stop)
            try:
                yield
            finally:
                stop.set()
                for node in self._machines.nodes:
                    self._machines.inside(node, "umount", "--lazy", self._folder)
                growing.result()

    def fill(self, node: str, *, leaving_bytes: int) -> None:
        """Fills the machine's volume with an unrelated file, leaving `leaving_bytes` free."""
        free = self._machines.inside(node, "df", "-B1", "--output=avail", self._folder)
        length = str(int(free.split()[-1]) - leaving_bytes)
        file = f"{self._folder}/filler-{secrets.token_hex(3)}"
        self._machines.inside(node, "fallocate", "--length", length, file)

    def _grow_until(self, stop: threading.Event) -> None:
        while not stop.wait(_ROUND_S):
            for claim in self._api.list("PersistentVolumeClaim", self._namespace):
                wanted = claim["spec"]["resources"]["requests"]
                if claim["status"].get("capacity", wanted) != wanted:
                    self._grow(claim, wanted)

    def _grow(self, claim: Json, wanted: Json) -> None:
        volume, name = claim["spec"]["volumeName"], claim["metadata"]["name"]
        options = f"remount,size={to_bytes(wanted['storage'])}"
        self._machines.inside(volume.rpartition("-")[2], "mount", "-o", options, self._folder)
        grown = {"status": {"capacity": wanted}}
        self._api.patch("PersistentVolumeClaim", f"{name}/status", self._namespace, grown)
        self._api.patch("PersistentVolume", volume, None, {"spec": {"capacity": wanted}})

    def _volume(self, node: str, size: str) -> Json:
        there = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
        return {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {"name": f"{self.class_name}-{node}"},
            "spec": {
                "storageClassName": self.class_name,
                "accessModes": ["ReadWriteOnce"],
                "capacity": {"storage": size},
                "local": {"path": self._folder},
                "nodeAffinity": {
                    "required": {"nodeSelectorTerms": [{"matchExpressions": [there]}]}
                },
            },
        }
