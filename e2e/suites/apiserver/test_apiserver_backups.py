"""BarBackups, backup schedules and restores, with a real API server, operator and nodes."""

import asyncio
import contextlib
import itertools
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest
from test_apiserver_operator import CORE, Manifest, change, create, delete, wait_until_ready
from test_apiserver_remedies import RBAC, typist

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.apiserver.api_server import ApiError, ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.apiserver.process_kubelets import ProcessKubelets
from bitebyte_e2e.k8s.api import conditions
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.recommended import BACKUPS
from bitebyte_e2e.manual.walkthrough import blocks, commands
from bitebyte_e2e.servers.fake_s3 import FakeS3, running_fake_s3
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.backups.runner import OUTCOME, BackupRunner
from bitebyte_operator.connection.loader import ConnectionLoader
from bitebyte_operator.connection.login import Login
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube

pytestmark = pytest.mark.part("apiserver-and-tooling", order=2)


OURS = "/apis/bitebyte.io/v1alpha1/namespaces/default"


class Killed(Exception):
    """Simulates an operator crash."""


@dataclass
class BackedUpCluster:
    """The cluster `kept`, which has a backup store but no running operator."""

    api: ApiServer
    kubeconfig: Path
    machines: ProcessKubelets
    storage: FakeS3

    def backup(self, name: str) -> Manifest:
        return {"status": {}} | self.api.call("GET", f"{OURS}/barbackups/{name}")

    def serve_until(self, is_done: Callable[[], object], ahead: timedelta = timedelta()) -> None:
        """Reconciles until done, with operators that take turns to crash before their second
        write, before their third, and not at all."""

        async def run_operator(kind: str, writes_max: int) -> None:
            writes = itertools.count()

            def die() -> None:
                if next(writes) == writes_max:
                    raise Killed

            async with contextlib.AsyncExitStack() as stack:
                stack.push_async_callback(connections_closed)
                login = Login(ConnectionLoader({"KUBECONFIG": str(self.kubeconfig)}).find)
                kube = Kube(login)
                kube.before_write = die
                stack.push_async_callback(login.close)
                stack.push_async_callback(kube.close)
                events = EventPoster(kube, instance="mortal", now_s=time.time)
                runner = BackupRunner(
                    kube, events, lambda: datetime.fromtimestamp(time.time(), UTC) + ahead
                )
                serve = (
                    runner.reconcile_backup if kind == "BarBackup" else runner.reconcile_schedule
                )
                for one in await kube.list(kind, "default", selector=f"!{OUTCOME}"):
                    await serve(one)

        def reconcile_and_check() -> object:
            for life in itertools.product(("BarBackupSchedule", "BarBackup"), (1, 2, -1)):
                with contextlib.suppress(Killed):
                    asyncio.run(run_operator(*life))
            return is_done()

        poll_until(reconcile_and_check, what="backups are served")


async def connections_closed() -> None:
    """Closing a TLS connection waits for the peer, so a busy member can outlast the event loop."""
    transports = list(asyncio.get_running_loop()._transports.values())
    async with asyncio.timeout(DEADLINE_S):
        while True:
            if all(transport.get_extra_info("socket").fileno() < 0 for transport in transports):
                return
            await asyncio.sleep(0.01)


def make(api: ApiServer, kind: str, name: str, **spec: object) -> str:
    """Creates the resource and returns its UID."""
    manifest = {"apiVersion": "bitebyte.io/v1alpha1", "kind": kind, "metadata": {"name": name}}
    made = api.call(
        "POST", f"{OURS}/{kind.lower()}s", manifest | {"spec": {"cluster": "kept"} | spec}
    )
    return made["metadata"]["uid"]


def place_in(api: ApiServer, storage: FakeS3, name: str) -> Manifest:
    api.apply(f"{CORE}/secrets/{name}", storage.secret(name, "default"))
    return {"store": f"s3://bucket/{name}", "secretName": name, "endpoint": storage.url}


@pytest.fixture(scope="module")
def kept(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[BackedUpCluster]:
    folder = tmp_path_factory.mktemp("kept")
    machines = ProcessKubelets(api_server, "kept", folder, network=43)
    with running_fake_s3() as storage, machines.running():
        with running_operator(operator_kubeconfig, folder / "operator.log"):
            create(api_server, "kept", backup=place_in(api_server, storage, "kept"))
            wait_until_ready(api_server, machines, "kept", voters=3)
        yield BackedUpCluster(api_server, operator_kubeconfig, machines, storage)
        delete(api_server, "kept")


def test_backup_completes_only_once_verified_and_a_retry_makes_no_duplicate(
    kept: BackedUpCluster,
) -> None:
    kept.storage.refuses = "verified"
    uid = make(kept.api, "BarBackup", "once")
    kept.serve_until(lambda: kept.backup("once")["status"].get("failures"))
    waiting = conditions(kept.backup("once"))["Complete"]
    assert (waiting["status"], waiting["reason"]) == ("False", "Retrying")
    assert "s3://bucket/kept cannot be used" in waiting["message"]
    print(waiting["message"])

    kept.storage.refuses = ""
    kept.serve_until(lambda: "labels" in kept.backup("once")["metadata"], timedelta(seconds=10))
    made = kept.backup("once")["status"]["backupID"]
    kept.api.call("DELETE", f"{OURS}/barbackups/once")
    kept.serve_until(lambda: True)
    assert kept.storage.backups_for(uid) == [made]


def test_each_scheduled_time_gets_one_backup_despite_operator_crashes(
    kept: BackedUpCluster,
) -> None:
    hour = (
        datetime.fromtimestamp(time.time(), UTC).hour + 12
    ) % 24  # No scheduled time falls within the test run.
    make(
        kept.api, "BarBackupSchedule", "daily", schedule=f"0 {hour} * * *", successfulHistoryLimit=2
    )
    path = f"{OURS}/barbackupschedules/daily"
    before = set(kept.storage.objects)
    for days in (1, 2, 9):
        kept.serve_until(
            lambda: "active" not in kept.api.call("GET", path)["status"], timedelta(days=days)
        )
    assert len([key for key in set(kept.storage.objects) - before if "request-" in key]) == 3
    left = kept.api.call("GET", f"{OURS}/barbackups", labelSelector="bitebyte.io/schedule=daily")
    assert [one["metadata"]["labels"][OUTCOME] for one in left["items"]] == ["Complete"] * 2
    kept.api.call("DELETE", path)


def test_new_cluster_with_another_name_is_restored_from_a_backup(
    kept: BackedUpCluster, programs: dict[str, Path], tmp_path: Path
) -> None:
    api = kept.api
    type_ = typist(programs, api.kubeconfig("admin", ("system:masters",)), tmp_path)
    texts = ("\n".join(text for _, text in block.lines) for block in blocks(BACKUPS))
    both = "\n---\n".join(text for text in texts if text.startswith("apiVersion"))
    (tmp_path / "backup.yaml").write_text(both.replace("night-owl", "kept"))
    copy = ProcessKubelets(api, "copy", tmp_path, network=44)
    copy.expected_exits = {3}  # The first restore is refused.
    with (
        running_operator(kept.kubeconfig, tmp_path / "operator.log"),
        running_fake_s3() as own,
        copy.running(),
    ):
        with Client(kept.machines.urls["kept-0"]) as client:
            open_bar(client, slug="before")
        for command in commands(BACKUPS):
            type_(f"cd && {command.text.replace(' bar ', ' default ')}")
        with Client(kept.machines.urls["kept-0"]) as client:
            open_bar(client, slug="after")
        status = kept.backup("before-the-party")["status"]
        wanted = {"backup": status["backupID"], "until": "2020-01-01T00:00:00Z"}
        recovery = place_in(api, kept.storage, "kept") | wanted
        create(
            api,
            "copy",
            bootstrap={"recovery": recovery},
            backup=place_in(api, own, "copy"),
        )
        poll_until(lambda: "name an older one" in copy.log("copy-0"), what="a refusal")
        change(api, "copy", bootstrap={"recovery": {"until": status["madeAt"]}})
        wait_until_ready(api, copy, "copy", voters=3)
        bars = f"{copy.urls['copy-2']}/api/v1/bars"
        assert [httpx.get(f"{bars}/{one}").status_code for one in ("before", "after")] == [200, 404]
        poll_until(
            lambda: any(key.endswith("verified") for key in list(own.objects)),
            what="its own backup",
        )
        shown = type_("kubectl get barbackups,barbackupschedules --output wide")
        print(shown)
        assert all(word in shown for word in ("Verified", "Scheduled", status["backupID"]))
        api.call("DELETE", f"{OURS}/barbackupschedules/kept")
        delete(api, "copy")


@pytest.mark.parametrize("schedule", ["", "daily", "* * * *", "0 0 0 * * *", "TZ=UTC 0 0 * *"])
def test_invalid_cron_schedule_is_refused(api_server: ApiServer, schedule: str) -> None:
    with pytest.raises(ApiError, match="must have five fields"):
        make(api_server, "BarBackupSchedule", "wrong", schedule=schedule)


def test_operator_without_backup_permissions_still_manages_clusters(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path
) -> None:
    roles = f"{RBAC}/namespaces/default/roles"
    [role] = (one for one in api_server.call("GET", roles)["items"] if "barbackups" in str(one))
    path, log = f"{roles}/{role['metadata']['name']}", tmp_path / "operator.log"
    merge = "application/merge-patch+json"
    fewer = [rule for rule in role["rules"] if "barbackup" not in str(rule)]
    api_server.call("PATCH", path, {"rules": fewer}, content_type=merge)
    try:
        with (
            FakeKubelets(api_server, "default", "plain", network=45).running() as machines,
            running_operator(operator_kubeconfig, log),
        ):
            create(api_server, "plain", replicas=1)
            wait_until_ready(api_server, machines, "plain", voters=1)
            delete(api_server, "plain")
    finally:
        api_server.call("PATCH", path, {"rules": role["rules"]}, content_type=merge)
    assert log.read_text().count("backups.not_served") == 2
