"""The state that all Kubernetes tests of a pytest session share."""

import os
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from bitebyte_cluster.machines import Machines
from bitebyte_cluster.network import CONTROL_PLANE
from bitebyte_cluster.paths import Paths
from bitebyte_e2e.k8s import evidence
from bitebyte_e2e.k8s.api import Api
from bitebyte_e2e.k8s.audit import AuditLog
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.operator_install import NAMESPACE

REPOSITORY = Path(__file__).resolve().parents[3]
ARTIFACTS = REPOSITORY / "build" / "e2e"
INGRESS_HOST = f"{os.environ.get('PYTEST_XDIST_WORKER', 'bar')}.test"
"""Each worker needs its own host, because the operator gives a host to only one cluster."""

NewCluster = Callable[[str], BarCluster]
"""A factory that returns the handle for a named BarCluster in the test file's namespace."""


@dataclass
class Kubernetes:
    paths: Paths
    machines: Machines
    api: Api
    helm: Path
    namespaces: set[str] = field(default_factory=set)

    def audit(self) -> AuditLog:
        """Returns a reader for the audit log entries written from now on."""
        return AuditLog(self.paths.machine(CONTROL_PLANE) / "log" / "audit.log")

    def keep_evidence(self, folder: Path) -> None:
        evidence.save_diagnostics(
            self.api,
            self.paths.bin / "kubectl",
            self.paths.kubeconfig,
            folder,
            [NAMESPACE, *sorted(self.namespaces)],
        )
