"""The runbooks' commands work as written, with the variables that an alert's labels provide."""

import re
from pathlib import Path

import pytest

from bitebyte_cluster.network import IPV4
from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s import runbooks
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.operator_install import REPLICAS, OperatorInstall
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.repairs import member_ids
from bitebyte_e2e.k8s.runbooks import OnCallShell, kubernetes_commands
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.servers.fake_s3 import running_fake_s3
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-operations", order=4)


NEEDS_BACKUPS = "bitebyte backup list"
OR_NO_MATCH = " || test $? = 1"


@pytest.fixture
def on_call(kubernetes: Kubernetes, night_owl: BarCluster, tmp_path: Path) -> OnCallShell:
    return OnCallShell(kubernetes, night_owl, tmp_path)


def follower(cluster: BarCluster) -> str:
    return min(set(cluster.pods()) - {cluster.wait_leader()})


def check_diagnostic(on_call: OnCallShell, command: str, pod: str) -> None:
    if search := runbooks.split_log_search(command):
        # A healthy cluster has not logged the event, so check the log that is searched.
        assert '"event"' in on_call.type(f"{search[0]} | tail -n 1", POD=pod), command
        return
    pattern = runbooks.expected_output(command)
    assert pattern is not None, command
    assert re.search(pattern, on_call.type(command, POD=pod)), f"{command}: expected {pattern}"


@pytest.mark.part("kubernetes-smoke", order=6)
def test_every_diagnostic_command_prints_what_its_runbook_needs(
    night_owl: BarCluster, on_call: OnCallShell
) -> None:
    url, pod = night_owl.service_url(), follower(night_owl)
    wait_until(lambda: night_owl.view(url), what=f"{url} responds")
    with Client(url) as merchant:
        open_bar(merchant, slug="runbooks")
    [stock] = kubernetes_commands("Diagnosis", alert="IngredientOutSoon")
    wait_until(lambda: on_call.type(stock + OR_NO_MATCH), what="stock is counted")
    failures: list[str] = []
    for command in runbooks.diagnostics():
        if NEEDS_BACKUPS in command:  # The test of failing backups runs this command.
            continue
        try:
            check_diagnostic(on_call, command, pod)
        except AssertionError as error:
            failures.append(str(error))
    assert not failures, "\n\n".join(failures)


def test_runbook_commands_for_reports_and_database_maintenance_work(
    night_owl: BarCluster, on_call: OnCallShell, tmp_path: Path
) -> None:
    pod = follower(night_owl)
    on_call.type(runbooks.REPORT)
    assert list(tmp_path.glob(f"{night_owl.name}-*.zip"))
    on_call.type(runbooks.DUMP, POD=pod)
    assert b"raft_log" in (tmp_path / f"{pod}.dump").read_bytes()
    assert "(0 rows)" in on_call.type(runbooks.END_TRANSACTIONS, POD=pod)
    assert 'database "bitebyte"' in on_call.type(runbooks.VACUUM, POD=pod)
    # `test_k8s_halted.py` voids an entry. Here the members must refuse, since none has halted.
    assert "not_halted" in on_call.type(f"! {runbooks.VOID} 2>&1")


@pytest.mark.part("kubernetes", order=1)
def test_runbook_commands_for_repairing_members_and_the_operator_work(
    night_owl: BarCluster, on_call: OnCallShell, operator: OperatorInstall
) -> None:
    new_leader = follower(night_owl)
    on_call.type(runbooks.TRANSFER, NEW_LEADER=new_leader)
    assert night_owl.wait_leader() == new_leader

    pod = follower(night_owl)
    assert "is fenced" in on_call.type(runbooks.FENCE, POD=pod)
    on_call.type(f"{runbooks.UNFENCE} --timeout 0", POD=pod)
    uid = night_owl.uids()[pod]
    on_call.type(runbooks.RESTART, POD=pod)
    poll_until(lambda: night_owl.uids().get(pod, uid) != uid, what="a new pod")
    [wait] = kubernetes_commands("Verify", alert="MemberDown")
    on_call.type(wait, POD=pod)
    night_owl.wait_ready()

    member_id = member_ids(night_owl)[pod]
    assert f"member {member_id} was removed" in on_call.type(runbooks.REPLACE, POD=pod)
    night_owl.wait_ready()

    before = set(operator.pods())
    on_call.type(runbooks.RESTART_OPERATOR)
    operator.wait_ready(REPLICAS)
    assert set(operator.pods()) - before
    operator.wait_holder()


def test_failing_backups_and_a_lost_quorum_are_diagnosed(
    kubernetes: Kubernetes, new_cluster: NewCluster, tmp_path: Path
) -> None:
    cluster = new_cluster("troubled")
    on_call = OnCallShell(kubernetes, cluster, tmp_path)
    list_backups, failures = kubernetes_commands("Diagnosis", alert="BackupMissing")
    with running_fake_s3(IPV4.address_of("host")) as storage:
        cluster.api.apply(storage.secret("backups", cluster.namespace))
        cluster.apply(
            backup={"store": "s3://bucket/bar", "secretName": "backups", "endpoint": storage.url}
        )
        cluster.wait_ready()
        assert "is complete" in on_call.type(runbooks.BACK_UP)
        check_diagnostic(on_call, list_backups, follower(cluster))

        storage.access_key = "revoked"
        with Client(cluster.service_url()) as merchant:
            open_bar(merchant, slug="unsaved")
        assert "s3://bucket/bar" in on_call.type(f"! {list_backups} 2>&1")
        wait_until(
            lambda: "reason" in on_call.type(failures + OR_NO_MATCH),
            what="a member logs the failure",
        )

    survivor = cluster.wait_leader()
    lost = " ".join(f"pvc/data-{pod} pod/{pod}" for pod in cluster.pods() if pod != survivor)
    on_call.type(f'kubectl delete -n "$NAMESPACE" {lost}')
    poll_until(lambda: cluster.status.get("recoveryOffer"), what="an offer")
    explain, *others = kubernetes_commands("Diagnosis", alert="RaftNoLeader")
    assert "QuorumLost" in on_call.type(explain)
    assert all(survivor in on_call.type(command) for command in others)
    preview = on_call.type(runbooks.RECOVER)
    assert re.search(rf"(?s){survivor}.*Power off the missing machines.*--confirm", preview)

    on_call.type(runbooks.EXPAND)
    assert cluster.get()["spec"]["storage"]["size"] == "20Gi"
