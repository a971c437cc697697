"""A bootstrap request turns one waiting node into a cluster exactly once, even across a crash."""

import asyncio
import contextlib
from pathlib import Path
from typing import Any

import httpx
import pytest
from node_processes import CLUSTER_ID, command_line, joining, serving, start_process
from typer.testing import CliRunner

from bitebyte.cli import app
from bitebyte.main import listeners, process
from bitebyte_e2e.waiting import DEADLINE_S, NEVER_S


async def test_a_waiting_node_becomes_the_only_voter_in_the_same_process(
    postgres_dsn: str, tmp_path: Path
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        waiting = await node.identity()
        assert waiting["state"] == "outsider"
        unready = await node.http.get("/readyz")
        assert (unready.status_code, unready.json()["reasons"]) == (
            503,
            ["waiting to be added to the cluster"],
        )

        answer = await node.order(CLUSTER_ID, waiting["id"])

        assert answer.status_code == 200, answer.text
        log = {key: answer.json()[key] for key in ("last_term", "last_index", "commit_index")}
        assert answer.json() == {**waiting, **log, "state": "voter", "encryption": None}
        await node.until_ready()
        confirmed = await node.answer("GET", "/members?confirmed=true")
        assert [(m["id"], m["state"]) for m in confirmed.json()["members"]] == [
            (waiting["id"], "voter")
        ]
        assert confirmed.json()["leader_id"] == waiting["id"]


async def test_bootstrap_request_is_idempotent_even_when_sent_concurrently(
    postgres_dsn: str, tmp_path: Path
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        own_id = (await node.identity())["id"]

        answers = await asyncio.gather(*(node.order(CLUSTER_ID, own_id) for _ in range(5)))
        answers.append(await node.order(CLUSTER_ID, own_id))

        assert {answer.status_code for answer in answers} == {200}
        assert {answer.json()["id"] for answer in answers} == {own_id}


async def test_node_is_live_but_not_ready_while_it_restores_a_backup(
    postgres_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A failing liveness probe would restart the node, and the restore would never finish."""
    done = asyncio.Event()

    async def restore(config: object, dsn: str) -> None:
        del config, dsn
        await done.wait()

    monkeypatch.setattr(process, "begin_with_backup", restore)
    (tmp_path / "password").touch()
    backup = {
        "backup_store": str(tmp_path / "store"),
        "backup_password_file": tmp_path / "password",
    }
    options = joining(tmp_path, "node-1", postgres_dsn, restore_backup="newest", **backup)
    async with serving(**options) as node:
        ordered = asyncio.create_task(node.order(CLUSTER_ID, (await node.identity())["id"]))
        reasons = [""]
        while reasons != ["a backup is being restored"]:
            await asyncio.sleep(0.05)  # The node needs this event loop, too.
            with contextlib.suppress(httpx.TransportError):
                reasons = (await node.http.get("/readyz")).json()["reasons"]
        assert (await node.http.get("/livez")).status_code == 200
        page = await node.http.get("/", headers={"Accept": "text/html"})
        assert (page.status_code, page.headers["Refresh"]) == (503, "3")
        assert page.text.startswith("BiteByte is not ready: a backup is being restored.")
        done.set()
        assert (await ordered).status_code == 200
        await node.until_ready()


async def test_listeners_restart_after_bootstrap_without_waiting_for_probes_to_stop(
    postgres_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(listeners, "HTTP_SHUTDOWN_S", NEVER_S)
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        own_id = (await node.identity())["id"]
        is_done = False

        async def probe(client: httpx.AsyncClient) -> None:
            while not is_done:
                # Like a kubelet probe, use a new connection for each request.
                with contextlib.suppress(httpx.TransportError):
                    answer = await client.get("/livez", headers={"Connection": "close"})
                    assert answer.status_code == 200
            assert (await client.get("/livez")).status_code == 200

        probes = [asyncio.create_task(probe(c)) for c in (node.admin, node.http)]
        assert (await node.order(CLUSTER_ID, own_id)).status_code == 200
        await node.until_ready()
        is_done = True
        await asyncio.gather(*probes)


@pytest.mark.parametrize(
    ("cluster_id", "member_id"), [(CLUSTER_ID + 1, None), (CLUSTER_ID, "17"), ("1", "1")]
)
async def test_bootstrap_request_for_another_member_or_cluster_gets_409(
    postgres_dsn: str, tmp_path: Path, cluster_id: object, member_id: object
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        before = await node.identity()
        refused = await node.order(cluster_id, member_id or before["id"])
        assert (refused.status_code, refused.json()["code"]) == (409, "wrong_member")
        assert await node.identity() == before


@pytest.mark.parametrize(
    "body",
    [
        {},
        {"cluster_id": 5, "member_id": "5"},
        {"cluster_id": "0", "member_id": "5"},
        {"cluster_id": "5", "member_id": str(2**63)},
        {"cluster_id": "5", "member_id": "5", "voters": 3},
    ],
)
async def test_malformed_bootstrap_request_gets_422(
    postgres_dsn: str, tmp_path: Path, body: dict[str, Any]
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        await node.identity()
        assert (await node.answer("POST", "/bootstrap", body)).status_code == 422
        assert (await node.identity())["state"] == "outsider"


async def test_member_of_a_larger_cluster_refuses_a_bootstrap_request(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path
) -> None:
    async with (
        serving(**joining(tmp_path, "node-1", postgres_dsn)) as first,
        serving(**joining(tmp_path, "node-2", joiner_dsn)) as second,
    ):
        founder = await first.identity()
        assert (await first.order(CLUSTER_ID, founder["id"])).status_code == 200
        joiner = await second.identity()
        new = {key: joiner[key] for key in ("id", "name", "peer_address")}
        assert (await first.answer("POST", "/members", new)).status_code == 200
        await second.until_ready()
        for node, who in ((first, founder), (second, joiner)):
            refused = await node.order(CLUSTER_ID, who["id"])
            assert (refused.status_code, refused.json()["code"]) == (409, "already_member")


async def test_waiting_node_responds_503_to_a_leader_confirmed_member_list(
    postgres_dsn: str, tmp_path: Path
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        await node.identity()
        refused = await node.answer("GET", "/members?confirmed=true&timeout_s=0.2")
        assert (refused.status_code, refused.json()["code"]) == (503, "no_leader")
        assert (await node.answer("GET", "/members")).status_code == 200


async def test_bootstrap_retry_succeeds_after_the_node_was_killed_before_responding(
    postgres_dsn: str, tmp_path: Path
) -> None:
    options = joining(tmp_path, "node-1", postgres_dsn)
    program = (str(Path(__file__).with_name("killed_founder_process.py")),)
    process = start_process(command_line(options), tmp_path / "killed.log", program)
    url = f"http://{options['admin_listen']}/admin/v1"
    try:
        async with httpx.AsyncClient(base_url=url) as admin, asyncio.timeout(DEADLINE_S):
            while True:
                try:
                    own_id = (await admin.get("/identity")).raise_for_status().json()["id"]
                    break
                except httpx.HTTPError:  # Also the 503 of a node that is still starting.
                    assert process.poll() is None, (tmp_path / "killed.log").read_text()
                    await asyncio.sleep(0.05)
            order = {"cluster_id": str(CLUSTER_ID), "member_id": own_id}
            with pytest.raises(httpx.TransportError):
                await admin.post("/bootstrap", json=order)
        await asyncio.to_thread(process.wait_exit, -9)
    finally:
        process.kill()
        process.wait()

    async with serving(**options) as node:
        assert (await node.identity())["id"] == own_id
        assert (await node.order(CLUSTER_ID, own_id)).status_code == 200
        await node.until_ready()


async def test_member_bootstrap_command_creates_a_cluster_and_is_idempotent(
    postgres_dsn: str, tmp_path: Path
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        own_id = (await node.identity())["id"]
        for _ in range(2):
            command = ["member", "bootstrap", f"http://{node.config.admin_listen}"]
            result = await asyncio.to_thread(CliRunner().invoke, app, command)
            assert result.exit_code == 0, result.output
            assert f"({own_id}) is the only voter" in result.output
        assert (await node.identity())["state"] == "voter"
