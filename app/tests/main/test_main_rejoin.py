"""A removed member rejoins on its old disk with a new id, but only once its removal is
confirmed."""

import asyncio
from pathlib import Path

import asyncpg
from member_waiting import until
from node_processes import ServedNode, found, joining, serving, until_state
from structlog.testing import capture_logs

from bitebyte.main.process import EXIT_REMOVED
from bitebyte.repository.database import Database
from bitebyte_e2e.faults.slow_link import slow_link
from bitebyte_e2e.waiting import DEADLINE_S


async def add_learner(leader: ServedNode, node: ServedNode) -> str:
    said = await node.identity()
    new = {key: said[key] for key in ("id", "name", "peer_address")}
    answer = await leader.answer("POST", "/members", {**new, "wants_vote": False})
    assert answer.status_code == 200, answer.text
    await node.until_ready()
    return said["id"]


async def remove(leader: ServedNode, member_id: str) -> None:
    assert (await leader.answer("DELETE", f"/members/{member_id}")).status_code == 200


async def schemas_kept(dsn: str) -> list[str]:
    connection = await asyncpg.connect(dsn)
    rows = await connection.fetch(
        "SELECT nspname FROM pg_namespace WHERE nspname LIKE 'bitebyte\\_retired%' ORDER BY 1"
    )
    await connection.close()
    return [row["nspname"] for row in rows]


async def test_member_removed_while_offline_sets_its_data_aside_and_rejoins_with_a_new_id(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path
) -> None:
    options = joining(tmp_path, "node-2", joiner_dsn)
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as first:
        await found(first)
        async with serving(**options) as second:
            old_id = await add_learner(first, second)
        await remove(first, old_id)
        with capture_logs() as lines:
            async with serving(**options) as second:
                new = await until_state(second, "outsider", not_id=old_id)
                assert new["id"] != old_id
                assert await add_learner(first, second) == new["id"]
        told = [line for line in lines if line["event"] == "node.database_set_aside"]
        assert [line["member_id"] for line in told] == [old_id]
        assert await schemas_kept(joiner_dsn) == [told[0]["schema"]]
        connection = await asyncpg.connect(joiner_dsn)
        kept = await connection.fetchval(
            f'SELECT member_id FROM "{told[0]["schema"]}".member_identity'
        )
        await connection.close()
        assert str(kept) == old_id


async def test_member_removed_while_running_gets_a_new_id_on_restart_even_without_peers(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path
) -> None:
    options = joining(tmp_path, "node-2", joiner_dsn)
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as first:
        await found(first)
        async with serving(ends_with=EXIT_REMOVED, **options) as second:
            old_id = await add_learner(first, second)
            await remove(first, old_id)
            said = await until_state(second, "removed")
            assert said["id"] == old_id, "a removed member keeps its id until it restarts"
            unready = await second.http.get("/readyz")
            assert unready.json()["reasons"] == ["removed from the cluster"]
            # Wait until the removal is stored before stopping the node.
            async with asyncio.timeout(DEADLINE_S):
                connection = await asyncpg.connect(joiner_dsn)
                while not await connection.fetchval("SELECT count(*) FROM member_retirement"):
                    await asyncio.sleep(0.02)
                await connection.close()
    async with serving(**options) as second:
        assert (await until_state(second, "outsider"))["id"] != old_id


async def test_member_keeps_its_data_while_no_peer_can_confirm_its_removal(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path
) -> None:
    options = joining(tmp_path, "node-2", joiner_dsn)
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as first:
        await found(first)
        async with serving(**options) as second:
            old_id = await add_learner(first, second)
        await remove(first, old_id)
    with capture_logs() as lines:
        async with serving(**options) as second:
            await until(lambda: any(line["event"] == "peer.unreachable" for line in lines))
            said = await second.identity()
            assert (said["id"], said["state"]) == (old_id, "learner")
    assert await schemas_kept(joiner_dsn) == []


async def test_only_the_two_newest_retired_schemas_are_kept(postgres_dsn: str) -> None:
    schemas: list[str] = []
    for _ in range(4):
        database = await Database.open(postgres_dsn)
        identity = await database.join(7, "node-1")
        assert not await database.is_retired()
        await database.note_retired(identity.member_id)
        await database.note_retired(identity.member_id)
        assert await database.is_retired()
        await database.close()
        aside = await Database.set_aside(postgres_dsn)
        assert aside.member_id == identity.member_id
        schemas.append(aside.schema)
    assert await schemas_kept(postgres_dsn) == schemas[-2:]


async def test_member_ignores_the_retirement_record_of_another_member(postgres_dsn: str) -> None:
    database = await Database.open(postgres_dsn)
    identity = await database.join(7, "node-1")
    await database.note_retired(identity.member_id ^ 1)
    assert not await database.is_retired()
    await database.close()


async def test_member_removed_before_its_first_snapshot_also_gets_a_new_id(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path
) -> None:
    """The joiner has no membership configuration yet, so it asks the peer that contacted it."""
    options = joining(tmp_path, "node-2", joiner_dsn)
    port = int(str(options["peer_listen"]).rpartition(":")[2])
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as leader:
        await found(leader)
        with slow_link(port) as link:
            async with serving(**options, peer_advertise=link.address) as joiner:
                said = await joiner.identity()
                new = {key: said[key] for key in ("id", "name", "peer_address")}
                answer = await leader.answer("POST", "/members", {**new, "wants_vote": False})
                assert answer.status_code == 200, answer.text
                await until_noted(joiner_dsn)
                assert (await joiner.identity())["state"] == "outsider"
        await remove(leader, said["id"])
        async with serving(**options) as joiner:
            assert (await until_state(joiner, "outsider", not_id=said["id"]))["id"] != said["id"]


async def until_noted(dsn: str) -> None:
    connection = await asyncpg.connect(dsn)
    async with asyncio.timeout(DEADLINE_S):
        while not await connection.fetchval("SELECT count(*) FROM member_contact"):
            await asyncio.sleep(0.01)
    await connection.close()
