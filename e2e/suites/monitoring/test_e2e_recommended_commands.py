"""The commands that errors, logs and runbooks recommend work verbatim in the situation that they
address. `bitebyte_e2e.manual.recommended` lists the other commands."""

import asyncio
import re

import asyncpg

from bitebyte_e2e.api.client import Client
from bitebyte_e2e.faults.member_rounds import lose_disk
from bitebyte_e2e.manual.runbook_shell import (
    RUNBOOKS,
    RunbookShell,
    command_from_message,
    command_from_page,
    standalone_commands,
)
from bitebyte_e2e.nodes import member_commands
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.nodes.node_process import NodeProcess
from bitebyte_e2e.orders.database import dsn_of
from bitebyte_e2e.waiting import wait_until

TRANSFER = 'bitebyte member transfer "$MEMBER"'
CURL_NOBODY_THERE = 7
PSQL_NOBODY_THERE = 2
TAKEN = "SELECT count(*)::float / current_setting('max_connections')::int FROM pg_stat_activity"


def follower(cluster: Cluster) -> str:
    leader = cluster.wait_leader().name
    return next(name for name in sorted(cluster.nodes) if name != leader)


def has_no_leader(cluster: Cluster, name: str) -> bool:
    seen = cluster.view(name)
    return seen is not None and seen["leader_id"] is None


def of_runbook(alert: str) -> list[str]:
    """Returns the runbook's commands for standalone nodes, in order."""
    return standalone_commands(RUNBOOKS / f"{alert}.md")


async def open_backup(dsn: str) -> asyncpg.Connection:
    return await asyncpg.connect(dsn, server_settings={"application_name": "backup"})


def start_waiting(cluster: Cluster, node: NodeProcess, *options: str) -> None:
    """Starts the node with `--join` and waits until it can be added."""
    node.start("--join", *options)
    wait_until(
        lambda: cluster.is_admin_api_up(node),
        what=f"{node.spec.name} waits to be added",
    )


def test_slow_disk_runbook_transfers_leadership(cluster: Cluster) -> None:
    better = follower(cluster)
    _, transfer = of_runbook("DiskSlow")
    RunbookShell(cluster, better).type(transfer)
    assert cluster.wait_leader().name == better


def test_runbooks_identify_a_member_that_is_down_and_confirm_its_recovery(cluster: Cluster) -> None:
    down = follower(cluster)
    reader = RunbookShell(cluster, down)
    look, _, serves = of_runbook("MemberDown")
    room, ask_database = of_runbook("PostgresDown")
    cluster.kill(down)
    wait_until(
        lambda: re.search(rf"^{down} .* lost ", reader.type(look), re.MULTILINE),
        what=f"{down} is named",
    )
    assert "Failed to connect" in reader.type(serves, exit_code=CURL_NOBODY_THERE)
    assert "Is the server running" in reader.type(ask_database, exit_code=PSQL_NOBODY_THERE)
    assert "Avail" in reader.type(room)
    cluster.start(down)
    cluster.wait_ready()
    assert "ready" in reader.type(serves)
    assert "(1 row)" in reader.type(ask_database)


def test_runbooks_identify_and_end_sessions_that_burden_the_database(cluster: Cluster) -> None:
    """Fake backups use up connections, and one leaves a transaction open. The test shortens the
    runbook's thresholds from minutes to seconds."""
    name = follower(cluster)
    reader, dsn = RunbookShell(cluster, name), dsn_of(cluster.nodes[name].spec.data_dir)
    [who] = of_runbook("PostgresConnectionsShort")
    minutes = of_runbook("PostgresTransactionOpen")
    named, end = (re.sub(r"\d+ minutes?", "1 second", line) for line in minutes)
    what_keeps, *others, clean_up = of_runbook("PostgresWraparound")
    with asyncio.Runner() as runner:
        backups = [runner.run(open_backup(dsn))]
        while runner.run(backups[0].fetchval(TAKEN)) < 0.8:
            backups.append(runner.run(open_backup(dsn)))
        assert re.search(rf"backup +\| idle +\| +{len(backups)}", reader.type(who))
        runner.run(backups[0].execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT now()"))
        wait_until(lambda: "backup" in reader.type(named), what="it is named")
        assert "idle in transaction" in reader.type(what_keeps)
        assert all("(0 rows)" in reader.type(other) for other in others)
        assert "(1 row)" in reader.type(end)
        assert "backup" not in reader.type(named)
        for backup in backups:
            backup.terminate()
    reader.type(clean_up)
    assert cluster.is_ready(name)


def test_recommended_command_replaces_a_member_that_lost_its_disk(cluster: Cluster) -> None:
    """Covers both the log's and the runbook's command. The node's options stay unchanged."""
    lost = follower(cluster)
    reader, node = RunbookShell(cluster, lost), cluster.nodes[lost]
    lose_disk(cluster, lost)
    node.start()
    node.expect_exit(3)
    wait_until(lambda: not node.is_running, what="it refuses to start")
    told = command_from_message(node.log_tail(1), "bitebyte member replace")

    start_waiting(cluster, node)
    why_not_ready, *_ = of_runbook("MemberNotReady")
    assert "waiting to be added to the cluster" in reader.type(why_not_ready)
    taken = reader.type(f"bitebyte member add {node.spec.admin_url}", exit_code=1)
    assert command_from_message(taken, "bitebyte member replace") in told
    reader.type(told)
    cluster.wait_ready()
    page = RUNBOOKS / "MemberDown.md"
    again = reader.type(
        command_from_page(page, 'bitebyte member replace "$MEMBER" "$MEMBER_ADMIN"')
    )
    assert "is already the replacement" in again
    assert member_commands.voters(cluster) == set(cluster.nodes)

    assert node.stop() == 0
    node.start()
    cluster.wait_ready()


def test_runbook_recovers_the_cluster_from_its_last_member(cluster: Cluster) -> None:
    """This test must stay last, because it creates a new cluster from one member's disk."""
    left, *gone = sorted(cluster.nodes)
    with Client(cluster.urls[left]) as guest:
        guest.register(
            email="ann@example.org",
            password="a night to remember",
            display_name="Ann",
            role="customer",
        )
    cluster.wait_settled()
    for name in gone:
        lose_disk(cluster, name)
    wait_until(
        lambda: has_no_leader(cluster, left),
        what=f"{left} gives up the leader",
    )
    reader, node = RunbookShell(cluster, left), cluster.nodes[left]
    refused = reader.type(f"{TRANSFER} --timeout 2", exit_code=1)
    assert reader.type(command_from_message(refused, "bitebyte member list")).count(
        " lost "
    ) >= len(gone)

    node.stop()
    nobody = reader.type(of_runbook("BarDown")[0], exit_code=1)
    assert "does not answer" in nobody
    page = RUNBOOKS / "RaftNoLeader.md"
    recover = command_from_page(page, 'bitebyte recover --data-dir "$MEMBER_DATA"')
    [confirmation] = re.findall(r"--confirm \S+", reader.type(recover))
    steps = reader.type(f"{recover} {confirmation}")
    own, others = re.findall(r"--cluster-id \d+", steps)
    node.start(*own.split())
    cluster.wait_ready(left)
    with Client(cluster.urls[left]) as guest:
        guest.sign_in(email="ann@example.org", password="a night to remember")
    for name in gone:
        start_waiting(cluster, cluster.nodes[name], *others.split())
        url = cluster.nodes[name].spec.admin_url
        reader.type(command_from_message(steps, "bitebyte member add").replace("URL", url))
    cluster.wait_ready()
    assert member_commands.voters(cluster) == set(cluster.nodes)
    reader.type(of_runbook("StateDivergence")[0])
