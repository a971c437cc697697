"""Creates the test cluster with kind on a host with Docker: one control plane, three workers.

This was written against the sources of kind 0.33 and has never been run, because our test
machines have no Docker. It has no ingress and cannot stop the API server on its own.
"""

import json
import shutil
from pathlib import Path

from bitebyte_cluster.commands import ClusterError, run, succeeds
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.network import CONTROL_PLANE
from bitebyte_cluster.paths import Paths
from bitebyte_cluster.programs import find_programs

CLUSTER = "bitebyte"
_KUBECTL = ("kubectl", "--kubeconfig=/etc/kubernetes/admin.conf")
_POD_BLOCKS = ("get", "node", "--output=jsonpath={.spec.podCIDRs[*]}")
_AUDIT_FOLDER = "/var/log/kubernetes"
_AUDIT_POLICY = {
    "apiVersion": "audit.k8s.io/v1",
    "kind": "Policy",
    "omitStages": ["RequestReceived"],
    "rules": [{"level": "None", "verbs": ["get", "list", "watch"]}, {"level": "Metadata"}],
}


def is_usable() -> bool:
    """Returns whether Docker is running and kind is installed."""
    return shutil.which("kind") is not None and succeeds("docker", "info")


def configuration(audit_folder: Path, *, workers: int) -> str:
    """Returns the configuration for `kind create cluster`, as JSON (which is valid YAML). The
    API server writes its audit log to `audit_folder`, which must contain `policy.yaml`."""
    arguments = {
        "audit-log-path": f"{_AUDIT_FOLDER}/audit.log",
        "audit-policy-file": f"{_AUDIT_FOLDER}/policy.yaml",
    }
    api_server = {
        "extraArgs": arguments,
        "extraVolumes": [
            {
                "name": "audit",
                "hostPath": _AUDIT_FOLDER,
                "mountPath": _AUDIT_FOLDER,
                "readOnly": False,
                "pathType": "DirectoryOrCreate",
            }
        ],
    }
    control_plane = {
        "role": "control-plane",
        "extraMounts": [{"hostPath": str(audit_folder), "containerPath": _AUDIT_FOLDER}],
        # Without an apiVersion, kind converts the patch to the node image's kubeadm format.
        "kubeadmConfigPatches": [
            json.dumps({"kind": "ClusterConfiguration", "apiServer": api_server})
        ],
    }
    return json.dumps(
        {
            "kind": "Cluster",
            "apiVersion": "kind.x-k8s.io/v1alpha4",
            "nodes": [control_plane, *({"role": "worker"} for _ in range(workers))],
        }
    )


def up(paths: Paths, *, workers: int) -> None:
    """Creates the cluster if necessary, and puts its kubeconfig and kubectl in the usual paths."""
    paths.bin.mkdir(parents=True, exist_ok=True)
    audit_folder = paths.machine(CONTROL_PLANE) / "log"
    audit_folder.mkdir(parents=True, exist_ok=True)
    (audit_folder / "policy.yaml").write_text(json.dumps(_AUDIT_POLICY))
    if CLUSTER not in run("kind", "get", "clusters").split():
        create = ("create", "cluster", "--name", CLUSTER, "--config", "-", "--wait", "180s")
        run("kind", *create, stdin=configuration(audit_folder, workers=workers), timeout_s=900)
    run("kind", "export", "kubeconfig", "--name", CLUSTER, "--kubeconfig", paths.kubeconfig)
    kubectl = find_programs(paths, ["kubectl"])["kubectl"]
    (paths.bin / "kubectl").unlink(missing_ok=True)
    (paths.bin / "kubectl").symlink_to(kubectl)


def down(paths: Paths) -> None:
    """Deletes the cluster. Calling this twice is safe."""
    run("kind", "delete", "cluster", "--name", CLUSTER)
    shutil.rmtree(paths.state, ignore_errors=True)


def load_image(image: str) -> None:
    """Copies an image from Docker's storage into every node."""
    run("kind", "load", "docker-image", image, "--name", CLUSTER)


class KindMachines(Machines):
    """Machines that are Docker containers. Only the faults that Docker supports are available."""

    @property
    def names(self) -> list[str]:
        return sorted(run("kind", "get", "nodes", "--name", CLUSTER).split())

    @property
    def nodes(self) -> list[str]:
        return [name for name in self.names if "control-plane" not in name]

    def boot(self, name: str, *, with_nodes: bool = True) -> None:
        del with_nodes
        run("docker", "start", name)

    def power_off(self, name: str) -> None:
        run("docker", "kill", name)

    def inside(self, name: str, *command: str, stdin: str | None = None) -> str:
        return run("docker", "exec", "--interactive", name, *command, stdin=stdin)

    def blocks_of(self, peer: str) -> list[str]:
        if peer == "host":
            return [_docker("kind", "{{(index .IPAM.Config 0).Gateway}}")]  # kind's network
        own = _docker(peer, "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}")
        pods = run(
            "docker", "exec", f"{CLUSTER}-control-plane", *_KUBECTL, *_POD_BLOCKS, peer
        ).split()
        return [own, *pods]

    def freeze(self, name: str) -> None:
        run("docker", "pause", name)

    def thaw(self, name: str) -> None:
        if _docker(name, "{{.State.Paused}}") == "true":
            run("docker", "unpause", name)

    def stop_service(self, name: str, service: str) -> None:
        raise ClusterError(f"kind cannot stop {service} alone; the cluster without Docker can")

    def resume_service(self, name: str, service: str) -> None:
        """Does nothing, because kind cannot stop a single service."""


def _docker(name: str, what: str) -> str:
    return run("docker", "inspect", "--format", what, name).strip()
