"""The process of a removed member exits with a distinct code."""

from pathlib import Path

from node_processes import CLUSTER_ID, joining, serving, until_state

from bitebyte.main.process import EXIT_REMOVED
from bitebyte_e2e.nodes.database_template import make_data_dir


async def test_removed_member_exits_with_the_removed_code_when_stopped(
    postgres_dsn: str, tmp_path: Path
) -> None:
    make_data_dir(tmp_path / "data-2")
    second_options = joining(
        tmp_path, "node-2", "", database_dsn_file=None, data_dir=tmp_path / "data-2"
    )
    async with (
        serving(**joining(tmp_path, "node-1", postgres_dsn)) as first,
        serving(ends_with=EXIT_REMOVED, **second_options) as second,
    ):
        await first.order(CLUSTER_ID, (await first.identity())["id"])
        await first.until_ready()
        own = await second.identity()
        described = {key: own[key] for key in ("id", "name", "peer_address")}
        added = await first.answer("POST", "/members", {**described, "wants_vote": False})
        assert added.status_code == 200, added.text
        await until_state(second, "learner")

        removed = await first.answer("DELETE", f"/members/{own['id']}")
        assert removed.status_code == 200, removed.text
        await until_state(second, "removed")
