"""The Kubernetes commands of the alert runbooks, and what each must print.

`e2e/suites/kubernetes/test_k8s_runbooks.py` runs them on a cluster.
`dashboards/tests/test_monitoring_runbooks.py` fails for a command that this module does not cover.
"""

import re
import sys
from pathlib import Path
from typing import Final

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.operator_install import NAMESPACE as OPERATOR_NAMESPACE
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.k8s.user_shell import UserShell
from bitebyte_e2e.manual.walkthrough import REPOSITORY, commands
from bitebyte_e2e.waiting import DEADLINE_S

_RUNBOOKS: Final = REPOSITORY / "docs" / "runbooks"
_IN_DATABASE: Final = 'kubectl exec -n "$NAMESPACE" "$POD" -c postgres --'

OUTPUTS: Final = {
    "kubectl bar explain": r"is ready\. It is accepting orders",
    "kubectl bar status": r"Accepting orders: +yes",
    "kubectl bar members": r"-\d +Leader +Healthy",
    "kubectl bar void": r"-2: not halted",
    "kubectl get pods": r"-2 +2/2 +Running",
    "kubectl get deployments": r"deployment.apps/bitebyte-operator +2/2",
    "kubectl get leases": r"bitebyte-operator +bitebyte-operator-",
    "kubectl get events": r"LAST SEEN.*REASON|^$",  # events expire after an hour
    "kubectl describe pod": r"Ready +True",
    "kubectl wait": r"condition met",
    "kubectl rollout status": r"successfully rolled out",
    "helm get values": r'"create": (true|false)',
    "--prefix": r'(?m)^\[pod/\S+\] \{.*"event"',
    "grep raft.role": r'"role": ?"leader"',
    "bitebyte verify": r"equal: 3 members",
    "bitebyte log show": r"\d+  term \d+  \w+",
    "bitebyte backup list": r"verified by a test restore",
    "psql": r"\(\d+ rows?\)",
    "df -h": r"\d+% /var/lib/bitebyte",
    "du -h": r"\d+M\s+/var/lib/bitebyte/postgres/base",
    "/readyz": r"ready",
    "/metrics": r"(?m)^bitebyte_\w+(\{.*\})? \d",
}
"""Maps a part of a diagnostic command to a pattern for its output on a healthy cluster."""

REPORT: Final = 'kubectl bar report "$CLUSTER" -n "$NAMESPACE"'
DUMP: Final = f'{_IN_DATABASE} pg_dump --format=custom > "$POD.dump"'
VACUUM: Final = f"{_IN_DATABASE} vacuumdb --freeze --all"
END_TRANSACTIONS: Final = (
    f'{_IN_DATABASE} psql --command "select pg_terminate_backend(pid) from pg_stat_activity'
    " where state = 'idle in transaction' and xact_start < now() - interval '15 minutes'\""
)
VOID: Final = 'kubectl bar void "$CLUSTER" --entry 4711 -n "$NAMESPACE"'
TRANSFER: Final = 'kubectl bar transfer "$NEW_LEADER" -n "$NAMESPACE"'
RESTART: Final = 'kubectl delete pod -n "$NAMESPACE" "$POD"'
REPLACE: Final = 'kubectl bar replace "$POD" -n "$NAMESPACE"'
FENCE: Final = 'kubectl bar fence "$POD" -n "$NAMESPACE"'
UNFENCE: Final = 'kubectl bar unfence "$POD" -n "$NAMESPACE"'
BACK_UP: Final = 'kubectl bar backup "$CLUSTER" -n "$NAMESPACE"'
RECOVER: Final = 'kubectl bar recover "$CLUSTER" -n "$NAMESPACE"'
EXPAND: Final = (
    'kubectl patch barcluster "$CLUSTER" -n "$NAMESPACE" --type merge'
    """ --patch '{"spec":{"storage":{"size":"20Gi"}}}'"""
)
EXPAND_WITH_HELM: Final = (
    'helm upgrade "$CLUSTER" charts/bitebyte -n "$NAMESPACE" --reset-then-reuse-values'
    " --set storage.size=20Gi"
)
"""`e2e/suites/charts/test_charts_installed.py` runs this command."""
RESTART_OPERATOR: Final = (
    'kubectl rollout restart deployment/bitebyte-operator -n "$OPERATOR_NAMESPACE"'
)
REPAIRS: Final = frozenset(
    {REPORT, DUMP, VACUUM, END_TRANSACTIONS, VOID, TRANSFER, RESTART, REPLACE, FENCE, UNFENCE}
    | {BACK_UP, RECOVER, EXPAND, EXPAND_WITH_HELM, RESTART_OPERATOR}
)
"""The commands in the runbooks' "Mitigation" sections."""


def kubernetes_commands(*sections: str, alert: str = "*") -> list[str]:
    """Returns the distinct kubectl and Helm commands in these sections of the runbooks."""
    found = (
        command.text
        for page in sorted(_RUNBOOKS.glob(f"{alert}.md"))
        for command in commands(page)
        if command.section in sections and command.text.startswith(("kubectl ", "helm "))
    )
    return list(dict.fromkeys(found))


def diagnostics() -> list[str]:
    """Returns the commands that only inspect."""
    return kubernetes_commands("Diagnosis", "Verify")


def expected_output(command: str) -> str | None:
    return next((pattern for part, pattern in OUTPUTS.items() if part in command), None)


def split_log_search(command: str) -> tuple[str, str] | None:
    """Splits `kubectl logs ... | grep EVENT` into the command that reads the log, and the event."""
    found = re.fullmatch(r"(kubectl logs [^|]*) \| grep (\w+\.\w+)", command)
    return None if found is None else (found[1], found[2])


class OnCallShell:
    """Runs runbook commands in `folder`, with the kubectl plugin installed.

    Commands run with the `admin` role in the cluster's namespace. Only those for the operator or
    for all namespaces run with cluster-wide access.
    """

    def __init__(self, kubernetes: Kubernetes, cluster: BarCluster, folder: Path) -> None:
        paths = kubernetes.paths
        self._folder = folder
        self._variables = {"NAMESPACE": cluster.namespace, "CLUSTER": cluster.name}
        self._user = NamespaceUser(kubernetes.api, paths, cluster.namespace, folder)
        (folder / "kubectl-bar").symlink_to(Path(sys.executable).with_name("kubectl-bar"))
        self._cluster_admin = UserShell(
            folder / "admin", paths.kubeconfig, helm=kubernetes.helm, kubectl=paths.bin / "kubectl"
        )
        self._cluster_admin.environment["OPERATOR_NAMESPACE"] = OPERATOR_NAMESPACE

    def type(self, command: str, **variables: str) -> str:
        """Runs the command, which must succeed, and returns and prints its output."""
        with step(command):
            if "--all-namespaces" in command or "$OPERATOR_NAMESPACE" in command:
                output = self._cluster_admin.run(command)
            else:
                line = f"cd {self._folder}\n{command}"
                output = self._user.type(
                    line, timeout_s=3 * DEADLINE_S, **self._variables, **variables
                )
            print(output)
        return output
