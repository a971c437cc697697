from pathlib import Path

from bitebyte_cluster.commands import run
from bitebyte_cluster.machines import kill_marked
from bitebyte_e2e.k8s.api import Api, Json
from bitebyte_e2e.k8s.polling import poll_until

NAMESPACE = "bitebyte-system"
RELEASE = "bitebyte-operator"
USER = f"system:serviceaccount:{NAMESPACE}:{RELEASE}"
"""The operator's user name in the audit log."""
IMAGE = "localhost/bitebyte-operator:dev"
REPLICAS = 2

RESTRICTED = {
    f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "warn", "audit")
}
"""The Pod Security labels of every test namespace."""


def ensure_namespace(api: Api, name: str) -> None:
    """Creates a namespace that enforces the restricted Pod Security Standard."""
    labels = dict(RESTRICTED)
    api.apply(
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}
    )


class OperatorInstall:
    """A cluster-wide Helm release of charts/bitebyte-operator."""

    def __init__(self, api: Api, kubeconfig: Path, helm: Path, charts: Path) -> None:
        self._api = api
        self._kubeconfig = kubeconfig
        self._helm = helm
        self._chart = charts / "bitebyte-operator"

    def install(self, *, image: str = IMAGE, is_open_shift: bool = False) -> None:
        """Installs or upgrades the operator, and waits until both replicas are ready."""
        ensure_namespace(self._api, NAMESPACE)
        repository, tag = image.rsplit(":", 1)
        run(
            *(self._helm, "upgrade", "--install", RELEASE, self._chart),
            *("--namespace", NAMESPACE, "--set", "clusterWide=true"),
            *("--set", f"image.repository={repository}", "--set", f"image.tag={tag}"),
            *("--set", f"replicas={REPLICAS}", "--set", "rbac.aggregateToUserRoles=true"),
            *("--set", f"openShift={str(is_open_shift).lower()}"),
            env={"KUBECONFIG": str(self._kubeconfig)},
        )
        self.wait_ready(REPLICAS)

    def deployment(self) -> Json:
        found = self._api.get("Deployment", RELEASE, NAMESPACE)
        assert found is not None, "the operator is not installed"
        return found

    def pods(self) -> dict[str, Json]:
        found = self._api.list("Pod", NAMESPACE, f"app.kubernetes.io/instance={RELEASE}")
        return {pod["metadata"]["name"]: pod for pod in found}

    def scale(self, replicas: int) -> None:
        """Scales the Deployment and waits until it is ready, or until all pods are gone for 0."""
        self._api.patch("Deployment", RELEASE, NAMESPACE, {"spec": {"replicas": replicas}})
        self.wait_ready(replicas)

    def wait_ready(self, replicas: int) -> None:
        def as_wanted() -> bool:
            if replicas == 0:
                return not self.pods()
            thing = self.deployment()
            status = thing.get("status", {})
            return (
                status.get("observedGeneration") == thing["metadata"]["generation"]
                and status.get("readyReplicas", 0) == replicas
                and status.get("updatedReplicas", 0) == replicas
                and status.get("replicas", 0) == replicas
            )

        poll_until(as_wanted, what=f"{replicas} operators ready")

    def lease(self) -> Json:
        found = self._api.get("Lease", RELEASE, NAMESPACE)
        return (found or {}).get("spec", {})

    def holder(self) -> str | None:
        """Returns the pod that holds the leader election Lease, or None."""
        named = str(self.lease().get("holderIdentity") or "")
        return next((name for name in self.pods() if named.startswith(name)), None)

    def wait_holder(self, *, other_than: str | None = None) -> str:
        def found() -> str | None:
            holder = self.holder()
            return holder if holder != other_than else None

        return poll_until(found, what="an operator on duty")

    def container_ids(self) -> list[str]:
        return [
            each["containerID"].split("://", 1)[1]
            for pod in self.pods().values()
            for each in pod.get("status", {}).get("containerStatuses", [])
            if each.get("containerID")
        ]

    def kill_containers(self, ids: list[str]) -> int:
        """Kills all processes in these containers, which the kubelet restarts, and returns their
        number. It makes no API request, so it is fast."""
        return sum(kill_marked(each) for each in ids)
