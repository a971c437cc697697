"""A restore to an earlier time brings back the data, but no access and no used receipt number."""

import uuid
from pathlib import Path
from typing import Any

import httpx
from backed_up_bar import NEW, PASSWORD, VERSION, now_ms, started_from
from member_waiting import until
from node_client import PASSWORD as FIRST_PASSWORD
from node_client import Client
from node_cluster import Cluster

from bitebyte.backup.creation import create_backup
from bitebyte.backup.formats import Origin
from bitebyte.backup.lineages import Lineage, with_descendants
from bitebyte.backup.log_archive import LogArchive
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.restoration import choose_backups, restore
from bitebyte.backup.store import BackupStore
from bitebyte.domain.admin.moderation import ModerateAccount
from bitebyte.main.later_access import read_later_access
from bitebyte.main.restore_cleanup import clean_up_restore
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.postgres.embedded import EmbeddedPostgres, server_of
from bitebyte_e2e.waiting import DEADLINE_S

SECOND_PASSWORD = "another long pass phrase"


async def _call(
    api: httpx.AsyncClient, token: str, method: str, path: str, json: Any = None
) -> Any:
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid.uuid7())}
    answer = await api.request(method, path, json=json, headers=headers)
    assert answer.is_success, answer.text
    return answer.json() if answer.content else None


async def _sign_in(api: httpx.AsyncClient, name: str, password: str = FIRST_PASSWORD) -> str:
    """Returns the token, or "" if the account is refused."""
    person = {"email": f"{name}@example.org", "password": password}
    return (await api.post("/session", json=person)).json().get("token", "")


async def _sell(api: httpx.AsyncClient, token: str) -> None:
    [product] = (await _call(api, token, "GET", "/bars/owl/products"))["items"]
    payment = {"method": "card", "amount_minor": 100}
    sale = {"lines": [{"product_id": product["id"], "quantity": 1}], "payment": payment}
    await _call(api, token, "POST", "/bars/owl/sales", sale)


async def _record_history(folder: Path) -> tuple[BackupStore, RestoreTarget]:
    """Backs up a bar with one receipt. Then people leave, two more receipts are issued, the bar is
    deleted and purged, and the site is backed up again. Returns the point before all that."""
    store = await BackupStore.open(str(folder / "store"), PASSWORD, may_begin=True)
    cluster = Cluster(folder / "machines", 1)
    await cluster.start_all(insecure_cookie=True)
    try:
        client, node = Client(cluster), cluster.leader
        [member] = cluster.members.values()
        transport = httpx.ASGITransport(member.app)
        api = httpx.AsyncClient(transport=transport, base_url="http://bar/api/v1")
        names = ("olga", "stays", "removed", "demoted", "changed", "deleted")
        tokens = {name: (await client.register(0, name, "merchant"))[1] for name in names}
        ids = {name: (await _call(api, tokens[name], "GET", "/me"))["id"] for name in names}
        olga = tokens["olga"]
        appoint = node.keeper.commands.new(
            ModerateAccount, account_id=ids["olga"], is_administrator=True
        )
        await node.propose(appoint, timeout_s=DEADLINE_S)
        bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
        await _call(api, olga, "POST", "/bars", bar)
        drink = {"name": "Water", "section": "All", "price_minor": 100}
        await _call(api, olga, "POST", "/bars/owl/products", drink)
        for name, role in (("stays", "bartender"), ("removed", "bartender"), ("demoted", "owner")):
            invited = await _call(api, olga, "POST", "/bars/owl/invitations", {"role": role})
            await _call(api, tokens[name], "POST", "/bars/owl/staff", {"code": invited["code"]})
        await _sell(api, olga)

        async def back_up() -> None:
            await node.progress.wait_flushed(node.applied_index, timeout_s=DEADLINE_S)
            async with server_of(folder / "machines" / "node-1") as dsn:
                source = BackupSource(dsn)
                name = await create_backup(source, store, now_ms=now_ms(), program_version=VERSION)
                await LogArchive(source, store, name.cluster_id).archive_skipping_gaps()

        await back_up()
        point = RestoreTarget(index=(await store.backups())[0].name.index)

        await _call(api, olga, "DELETE", f"/bars/owl/staff/{ids['removed']}")
        await _call(api, olga, "PATCH", f"/bars/owl/staff/{ids['demoted']}", {"role": "bartender"})
        proof = {"current_password": FIRST_PASSWORD}
        change = {**proof, "new_password": SECOND_PASSWORD}
        await _call(api, tokens["changed"], "PUT", "/me/password", change)
        await _call(api, tokens["deleted"], "POST", "/me/deletion", proof)
        refused = await client.send(0, "DELETE", f"/bars/owl/staff/{ids['olga']}", token=olga)
        assert refused.json()["code"] == "last_owner", "a refused command is in the log too"
        await _sell(api, olga)
        await _sell(api, olga)
        await _call(api, olga, "PATCH", "/admin/bars/owl", {"is_suspended": True})
        suspended_at_ms = now_ms()
        await until(lambda: now_ms() > suspended_at_ms, "the next millisecond")
        await _call(api, olga, "DELETE", "/admin/bars/owl")
        await back_up()
    finally:
        await cluster.stop_all()
    return store, point


async def test_deleted_bar_comes_back_without_ended_access_or_used_receipt_numbers(
    tmp_path: Path,
) -> None:
    store, point = await _record_history(tmp_path)
    name, *_ = await choose_backups(store, None, point)
    server = await EmbeddedPostgres.start(tmp_path / "new")
    try:
        await restore(
            store, name, until=point, dsn=server.dsn, new=NEW, read_later=read_later_access
        )
        settled = await clean_up_restore(server.dsn)
        locked_out = {
            ("removed", "staff_removed"),
            ("demoted", "staff_demoted"),
            ("changed", "password_changed"),
            ("deleted", "account_deleted"),
        }
        assert {(one.display_name, one.reason) for one in settled.lockouts} == locked_out
        assert not settled.unread
        await clean_up_restore(server.dsn)  # as after a crash
        async with started_from(server.dsn, tmp_path / "new") as api:
            olga = await _sign_in(api, "olga")
            shown = await _call(api, olga, "GET", "/me/restore")
            assert {(one["display_name"], one["reason"]) for one in shown["lockouts"]} == locked_out
            await _assert_only_current_staff_get_in(api)
            await _sell(api, olga)
            closing = {"number": 1, "counted_minor": 0}
            report = await _call(api, olga, "POST", "/bars/owl/till/reports", closing)
            assert (report["receipt_number_first"], report["receipt_number_last"]) == (1, 4)
            assert report["receipt_gaps"] == [{"first": 2, "last": 3}]
            await _sell(api, olga)
            till = await _call(api, olga, "GET", "/bars/owl/till")
            assert (till["receipt_number_first"], till["receipt_gaps"]) == (5, [])
    finally:
        await server.stop()


async def _assert_only_current_staff_get_in(api: httpx.AsyncClient) -> None:
    for name, roles in (("stays", ["bartender"]), ("demoted", ["bartender"]), ("removed", [])):
        token = await _sign_in(api, name)
        profile = await _call(api, token, "GET", "/me")
        assert [bar["role"] for bar in profile["bars"]] == roles
        assert profile["is_sending_held"]
        shown = await _call(api, token, "GET", "/me/restore")
        assert (shown["may_confirm"], shown["lockouts"]) == (False, [])
        headers = {"Authorization": f"Bearer {token}"}
        assert (await api.post("/me/restore/confirmation", headers=headers)).status_code == 403
    assert not await _sign_in(api, "deleted")
    assert not await _sign_in(api, "changed")
    assert not await _sign_in(api, "changed", SECOND_PASSWORD)


def test_later_history_includes_successors_but_not_test_copies() -> None:
    def restored(cluster_id: int, parent_id: int, *, is_fork: bool = False) -> Lineage:
        origin = Origin(parent_id=parent_id, index=1, at_ms=1)
        return Lineage(cluster_id=cluster_id, backups=(), origin=origin, is_fork=is_fork)

    lineages = [restored(2, 1), restored(3, 2, is_fork=True), restored(4, 2), restored(5, 4)]
    assert [one.cluster_id for one in with_descendants(2, lineages)] == [2, 4, 5]
    assert [one.cluster_id for one in with_descendants(3, lineages)] == [3]
