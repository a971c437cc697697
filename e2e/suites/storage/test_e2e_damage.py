"""A member with a corrupt database rejoins as a new member, and its old data is kept."""

import contextlib
import shutil
import time
from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.faults.disk_faults import corrupt_file, file_of, identity, sql, wait_for_outsider
from bitebyte_e2e.nodes import member_commands
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster
from bitebyte_e2e.nodes.earlier_postgres import DatabaseContainer, socket_folder
from bitebyte_e2e.nodes.node_process import NodeProcess
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("fault-injection")


def replace_damaged_member(cluster: Cluster, node: NodeProcess, *, said: str) -> None:
    began_s = time.monotonic()
    wait_for_outsider(node)
    print(f"{said}: a new member after {time.monotonic() - began_s:.1f} s")
    lines = node.log_path.read_text().splitlines()
    told = [line for line in lines if "node.database_set_aside" in line][-1]
    kept = max(node.spec.data_dir.glob("postgres.damaged-*"))
    assert said in told
    assert str(kept) in told
    assert (kept / "base").is_dir()
    admin = cluster.admin_urls[cluster.wait_leader().name]
    member_commands.bitebyte(
        "member", "replace", node.spec.name, node.spec.admin_url, "--admin", admin
    )
    cluster.wait_ready()


@pytest.mark.timeout(400)
def test_outdated_volume_and_missing_table_file_lose_no_order(tmp_path: Path, seed: int) -> None:
    with running_cluster(tmp_path, seed=seed) as cluster:
        leader = cluster.wait_leader().name
        node = cluster.nodes[min(cluster.nodes.keys() - {leader})]
        pg_data, old = node.spec.data_dir / "postgres", tmp_path / "old"
        cluster.wait_settled()
        sql(pg_data, "CHECKPOINT")
        shutil.copytree(pg_data, old)
        with Client(node.spec.url) as owner:
            bar = open_bar(owner, slug="damaged")
            lines = [{"product_id": bar.products["Negroni"], "quantity": 1}]
            order = owner.place_order(bar.id, {"lines": lines}, key="before-the-damage").body

            node.stop()
            shutil.rmtree(pg_data)
            old.rename(pg_data)
            node.start("--join")
            replace_damaged_member(cluster, node, said="lacks entries that it had acknowledged")

            member_commands.transfer(cluster, node.spec.name)
            file_of(pg_data, "orders").unlink()
            replace_damaged_member(cluster, node, said="base/")

            assert [one["id"] for one in owner.every(f"/bars/{bar.id}/orders")] == [order["id"]]
        assert len(set(cluster.state_hashes(cluster.wait_settled()).values())) == 1


@pytest.mark.timeout(400)
def test_member_with_an_outdated_volume_gets_no_vote_from_a_restarted_peer(
    tmp_path: Path, seed: int
) -> None:
    """Only one member still has the order, and it restarts last."""
    with running_cluster(tmp_path, seed=seed) as cluster:
        holder = cluster.nodes[cluster.wait_leader().name]
        node, witness = (one for one in cluster.nodes.values() if one is not holder)
        pg_data, old = node.spec.data_dir / "postgres", tmp_path / "old"
        node.stop()
        shutil.copytree(pg_data, old)
        node.start()
        cluster.wait_ready()
        with Client(holder.spec.url) as owner:
            bar = open_bar(owner, slug="put-back")
            seen_index = cluster.wait_settled()
            saved = f"SELECT count(*) FROM member_held_index WHERE held_index >= {seen_index}"
            wait_until(
                lambda: sql(witness.spec.data_dir / "postgres", saved) == "2",
                what="the witness has saved how far the others are",
                timeout_s=60,
            )
            witness.kill()
            lines = [{"product_id": bar.products["Negroni"], "quantity": 1}]
            order = owner.place_order(bar.id, {"lines": lines}, key="on-two-disks").body

            holder.kill()
            node.stop()
            shutil.rmtree(pg_data)
            old.rename(pg_data)
            node.start("--join")
            witness.start()
            wait_until(
                lambda: "node.damaged" in node.log_path.read_text() or cluster.leader(),
                what="the two have tried to elect",
                timeout_s=90,
            )
            assert cluster.leader() is None

            holder.start()
            replace_damaged_member(cluster, node, said="lacks entries that it had acknowledged")
            assert [one["id"] for one in owner.every(f"/bars/{bar.id}/orders")] == [order["id"]]
        assert len(set(cluster.state_hashes(cluster.wait_settled()).values())) == 1


@pytest.mark.timeout(400)
def test_member_that_lost_an_idempotency_record_does_not_duplicate_the_order(
    tmp_path: Path, seed: int
) -> None:
    """The damaged member stays in the cluster, because the quorum needs it."""
    with running_cluster(tmp_path, seed=seed) as cluster:
        sound = cluster.nodes[cluster.wait_leader().name]
        damaged, away = (one for one in cluster.nodes.values() if one is not sound)
        with Client(sound.spec.url) as guest:
            bar = open_bar(guest, slug="forgetful")
            body = {"lines": [{"product_id": bar.products["Negroni"], "quantity": 1}]}
            order = guest.place_order(bar.id, body, key="once").body
            cluster.wait_settled()
            keys = file_of(damaged.spec.data_dir / "postgres", "idempotency_records")
            damaged.stop()
            keys.write_bytes(bytes(keys.stat().st_size))
            away.kill()
            damaged.start("--join")
            wait_until(
                lambda: "node.damaged" in damaged.log_path.read_text(),
                what="it finds the loss",
                timeout_s=90,
            )
            wait_until(
                lambda: (one := cluster.leader()) and one.name == sound.spec.name,
                what="the sound member leads",
                timeout_s=90,
            )

            again = httpx.post(
                f"{damaged.spec.url}/api/v1/bars/{bar.id}/orders",
                json=body,
                headers={"Authorization": f"Bearer {guest.token}", "Idempotency-Key": "once"},
                timeout=60,
            )
            assert (again.status_code, again.json().get("code")) == (503, "database_unavailable")
            assert "lost rows" in httpx.get(f"{damaged.spec.url}/readyz", timeout=60).text
            assert guest.place_order(bar.id, body, key="once").body["id"] == order["id"]


@pytest.mark.timeout(400)
def test_database_image_moves_a_damaged_database_aside(tmp_path: Path, seed: int) -> None:
    with contextlib.closing(Cluster(tmp_path, seed=seed)) as cluster, socket_folder() as sockets:
        first = cluster.start_joiner("first")
        cluster.nodes = {"first": first}
        volume, dsn_file = tmp_path / "volume", tmp_path / "dsn"
        volume.mkdir()
        dsn_file.write_text(f"postgresql://bitebyte@/bitebyte?host={sockets}")
        node = cluster.create_joiner("pod")
        instead = {"--data-dir": "--database-dsn-file", str(node.spec.data_dir): str(dsn_file)}
        node.arguments = tuple(instead.get(one, one) for one in node.arguments)
        sidecar = DatabaseContainer(volume, sockets, PGHOST=str(sockets))
        node.start()
        try:
            sidecar.start()
            wait_for_outsider(node)
            wait_for_outsider(first)
            admin, said = f"{first.spec.admin_url}/admin/v1", identity(node)
            order = {"cluster_id": said["cluster_id"], "member_id": identity(first)["id"]}
            httpx.post(f"{admin}/bootstrap", json=order, timeout=60).raise_for_status()
            new = {key: said[key] for key in ("id", "name", "peer_address")} | {"wants_vote": False}
            httpx.post(f"{admin}/members", json=new, timeout=60).raise_for_status()
            cluster.track(node)
            cluster.wait_ready()
            node.stop()
            corrupt_file(file_of(volume / "postgres", "orders_pkey", "bitebyte"))
            node.start()

            wait_until(lambda: sidecar.has_ended, what="PostgreSQL is stopped", timeout_s=90)
            sidecar.start()  # The kubelet would restart it.
            wait_for_outsider(node)
            assert identity(node)["id"] != said["id"]
            assert "page 0 of orders_pkey" in node.log_path.read_text()
            assert f"{volume}/postgres.damaged-000001" in node.log_path.read_text()

            # The node never starts if PostgreSQL cannot, so the image must detect this itself.
            node.stop()
            sidecar.stop()
            corrupt_file(volume / "postgres/global/pg_control", 8)
            sidecar.start()
            assert f"checksum). Moving it to {volume}/postgres.damaged-000002" in sidecar.said
            assert len(list(volume.glob("postgres.damaged-*/base"))) == 2
        finally:
            node.stop()
            sidecar.kill()
