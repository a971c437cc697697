"""`recover_from`, set alike on all members, builds a new cluster from one surviving member."""

from pathlib import Path
from typing import Any

import asyncpg
import pytest
from node_processes import CLUSTER_ID, found, joining, serving
from test_main_rejoin import add_learner, schemas_kept, until_state

from bitebyte.config import ConfigProblems, load_node_config
from bitebyte.main import bootstrap_from_survivor
from bitebyte.repository.maintenance.recovery import TERMS_SKIPPED

NEW_ID = 777


async def test_survivor_recovers_only_once_and_other_members_set_their_data_aside(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bootstrap_from_survivor, "LISTEN_S", 0.1)
    one = joining(tmp_path, "node-1", postgres_dsn, database_volume=tmp_path)
    two = joining(tmp_path, "node-2", joiner_dsn)
    async with serving(**one) as first, serving(**two) as second:
        survivor_id = await found(first)
        other_id = await add_learner(first, second)
        await first.answer("POST", f"/members/{other_id}/promote")
        await until_state(second, "voter")
    async with serving(**one) as first:
        leaderless: dict[str, Any] = await first.identity()
    assert leaderless["last_index"] >= leaderless["commit_index"] > 1
    assert leaderless["last_term"] > 1
    assert 0 < leaderless["volume"]["free_bytes"] <= leaderless["volume"]["size_bytes"]

    order = {"cluster_id": NEW_ID, "recover_from": f"{CLUSTER_ID}:{survivor_id}"}
    async with serving(**one | order) as first, serving(**two | order) as second:
        await first.until_ready()
        assert (await second.identity())["state"] == "outsider"
        assert await add_learner(first, second) != other_id
        recovered: dict[str, Any] = await first.identity()
    assert (recovered["cluster_id"], recovered["state"]) == (str(NEW_ID), "voter")
    assert recovered["last_index"] > leaderless["last_index"]
    assert recovered["last_term"] > TERMS_SKIPPED
    assert len(await schemas_kept(joiner_dsn)) == 1

    # Simulate putting the survivor's old volume back into a member of the new cluster.
    connection = await asyncpg.connect(joiner_dsn)
    await connection.execute(
        "UPDATE member_identity SET cluster_id = $1, member_id = $2", CLUSTER_ID, int(survivor_id)
    )
    await connection.close()
    monkeypatch.setattr(bootstrap_from_survivor, "LISTEN_S", 20.0)
    async with serving(**one | order) as first, serving(**two | order) as second:
        assert (await first.identity())["id"] == recovered["id"]
        assert (await second.identity())["state"] == "outsider"


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"recover_from": "12"}, "is not CLUSTERID:MEMBERID"),
        ({"recover_from": f"1:{2**63}"}, "is not CLUSTERID:MEMBERID"),
        ({"recover_from": f"{CLUSTER_ID}:1"}, "cluster_id has to be a new one"),
        ({"recover_from": "1:2", "join": False}, "recover_from requires join"),
    ],
)
def test_invalid_recover_from_setting_is_rejected(
    tmp_path: Path, changes: dict[str, object], said: str
) -> None:
    with pytest.raises(ConfigProblems, match=said):
        load_node_config(**joining(tmp_path, "node-1", "", **changes))
