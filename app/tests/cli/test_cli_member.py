"""`bitebyte member` changes the membership and reports each outcome accurately."""

from collections.abc import AsyncIterator

import pytest
from admin_cluster import AdminCluster, running_admin_cluster
from member_waiting import until

from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = [pytest.mark.part("components"), pytest.mark.anyio]


@pytest.fixture(scope="module")
async def cluster(
    anyio_backend: object,
    postgres_server: EmbeddedPostgres,
    tmp_path_factory: pytest.TempPathFactory,
) -> AsyncIterator[AdminCluster]:
    folder = tmp_path_factory.mktemp("member")
    async with running_admin_cluster(folder, postgres_server, 3) as running:
        yield running


@pytest.mark.parametrize("columns", [80, 120, 200])
async def test_list_shows_every_member_from_the_leaders_side_at_any_width(
    cluster: AdminCluster, columns: int
) -> None:
    result = await cluster.run("member", "list", columns=columns)
    assert result.exit_code == 0, result.output
    lines = result.stdout.splitlines()
    assert max(map(len, lines)) <= columns
    rows = {line.split()[0]: line for line in lines if line.startswith("node-")}
    assert {name.removesuffix(":") for name in rows} == {"node-1", "node-2", "node-3"}
    assert "leader" in rows[cluster.leader()]
    assert all("voter" in rows[name] and "healthy" in rows[name] for name in cluster.members)
    text = " ".join(result.stdout.split())
    assert text.count("replicate") == 2
    assert all(f"127.0.0.1:{port}" in text for port in cluster.ports)
    assert "?" not in text


async def test_list_from_a_follower_refers_the_user_to_the_leader(cluster: AdminCluster) -> None:
    leader = cluster.leader()
    follower = next(name for name in cluster.members if name != leader)
    result = await cluster.run("member", "list", asks=[follower], columns=80)
    text = " ".join(result.stdout.split())
    assert f"Reported by {follower}. Only the leader, {leader}, knows the values marked ?" in text
    assert f"add the admin address of {leader} with --admin" in text


async def test_transfer_makes_the_named_member_the_leader(cluster: AdminCluster) -> None:
    for name in ("node-1", "node-2", "node-3", "node-3"):
        answer = await cluster.run_json("member", "transfer", name)
        assert answer["outcome"] == "done"
        assert answer["leader_id"] == name.removeprefix("node-")
        await until(lambda name=name: cluster.leader() == name, f"{name} leads")


async def test_a_voter_is_demoted_and_promoted_again(cluster: AdminCluster) -> None:
    answer = await cluster.run_json("member", "demote", "node-2")
    assert answer["member"]["state"] == "learner"
    again = await cluster.run_json("member", "demote", "2")
    assert again["member"]["state"] == "learner"
    answer = await cluster.run_json("member", "promote", "node-2", "--timeout", str(DEADLINE_S))
    assert answer["member"]["state"] == "voter"


async def test_invalid_membership_change_gets_a_specific_error_code(cluster: AdminCluster) -> None:
    answer = await cluster.run_json("member", "remove", "node-9", exit_code=1)
    assert answer["code"] == "member_not_found"
    assert "node-1 (1)" in answer["detail"]
    answer = await cluster.run_json("member", "remove", "999", exit_code=1)
    assert (answer["outcome"], answer["code"]) == ("refused", "member_not_found")
    answer = await cluster.run_json("member", "replace", "node-1", "node-2", exit_code=1)
    assert answer["code"] == "already_voter"


async def test_add_rejects_an_argument_that_is_not_an_admin_url(cluster: AdminCluster) -> None:
    result = await cluster.run("member", "add", "node-4:9080")
    assert result.exit_code == 2
    assert "is not an address" in result.stderr


async def test_new_node_can_be_added_replaced_and_removed(cluster: AdminCluster) -> None:
    """The test ends with the original three members, because the cluster is shared."""
    for number in (4, 5):
        await cluster.start(number, join=True, **cluster.own_server(number))
    old = ["node-1", "node-2", "node-3"]
    added = await cluster.run_json(
        "member", "add", cluster.urls["node-4"], "--timeout", str(DEADLINE_S), asks=old
    )
    assert (added["outcome"], added["member"]["state"]) == ("done", "voter")
    again = await cluster.run_json("member", "add", cluster.urls["node-4"], asks=old)
    assert again["member"] == {**again["member"], "id": added["member_id"], "state": "voter"}

    replaced = await cluster.run_json(
        "member",
        "replace",
        "node-4",
        cluster.urls["node-5"],
        "--timeout",
        str(DEADLINE_S),
        asks=old,
    )
    names = {member["name"]: member["state"] for member in replaced["members"]}
    assert names == dict.fromkeys([*old, "node-5"], "voter")

    retired = await cluster.run_json("member", "add", cluster.urls["node-4"], exit_code=1, asks=old)
    assert retired["code"] == "member_retired"
    removed = await cluster.run_json("member", "remove", "node-5", asks=old)
    assert removed["member"] is None
    by_id = await cluster.run_json("member", "remove", replaced["member_id"], asks=old)
    assert by_id["outcome"] == "done"
    for name in ("node-4", "node-5"):
        await cluster.stop(name)


async def test_list_exits_with_1_only_if_no_admin_address_responds(cluster: AdminCluster) -> None:
    urls = cluster.urls | {"nobody": "http://127.0.0.1:1"}
    cluster.urls = urls
    result = await cluster.run("member", "list", asks=["nobody"])
    assert result.exit_code == 1
    assert "does not answer" in result.stderr
    result = await cluster.run("member", "list", asks=["nobody", "node-1"])
    assert result.exit_code == 0


async def test_incomplete_admin_tls_options_are_a_usage_error(cluster: AdminCluster) -> None:
    result = await cluster.run("member", "list", "--admin-ca", "ca.crt")
    assert result.exit_code == 2
    assert "must be set together" in result.stderr
