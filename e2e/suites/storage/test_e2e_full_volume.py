"""Volumes fill up and are expanded while the members run."""

import contextlib
import random
import shutil
import time
from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.faults.disk_faults import fill, identity, resize, small_volume, sql
from bitebyte_e2e.faults.member_rounds import planned_operation
from bitebyte_e2e.faults.round_verdict import run_checked_round
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.nodes.database_template import make_data_dir
from bitebyte_e2e.nodes.earlier_postgres import DatabaseContainer, socket_folder
from bitebyte_e2e.orders.workload import Workload
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("fault-injection")


TIMEOUT_S = 60.0


def more_orders(workload: Workload) -> None:
    enough = workload.history.confirmed_count() + 50
    wait_until(
        lambda: workload.history.confirmed_count() >= enough, what="orders", timeout_s=TIMEOUT_S
    )


def fill_one_volume_then_all(cluster: Cluster, workload: Workload, _: random.Random) -> None:
    first = cluster.nodes[cluster.wait_leader().name]
    with Client(first.spec.url) as owner:
        bar = open_bar(owner, slug="next-door")
        order = {"lines": [{"product_id": bar.products["Negroni"], "quantity": 1}]}

        def refusal_at(url: str) -> str:
            answer = owner.place_order(bar.id, order, key=str(time.time_ns()), base_url=url)
            return answer.body["detail"] if answer.code == "volume_full" else ""

        resize(first.spec.data_dir, free_mib=90)
        wait_until(
            lambda: not cluster.is_ready(first.spec.name), what="it sits out", timeout_s=TIMEOUT_S
        )
        more_orders(workload)
        leader, before = cluster.wait_leader(), identity(first)
        more_orders(workload)
        assert leader.name != first.spec.name
        assert before["volume"]["is_full"]
        assert identity(first)["last_index"] == before["last_index"]
        assert "the other nodes continue" in refusal_at(first.spec.url)
        for path in ("/livez", f"/api/v1/bars/{bar.slug}/menu"):
            assert httpx.get(first.spec.url + path).status_code == 200

        for name in sorted(cluster.nodes, key=lambda name: name == leader.name):
            resize(cluster.nodes[name].spec.data_dir, free_mib=90)
        wait_until(
            lambda: all("read-only" in refusal_at(url) for url in cluster.urls.values()),
            what="the bar is read-only",
            timeout_s=TIMEOUT_S,
        )
        cluster.wait_ready()
        leader, index = cluster.wait_leader(), cluster.wait_settled()
        workload.run_for(2.0)
        for url in cluster.urls.values():
            assert owner.request("GET", f"/bars/{bar.id}/orders", base_url=url).status == 200
        assert (cluster.wait_leader(), cluster.wait_settled()) == (leader, index)

    first.stop()
    filler = fill(first.spec.data_dir)
    first.start()
    wait_until(
        lambda: "node.waits_for_room" in first.log_tail(), what="it waits", timeout_s=TIMEOUT_S
    )
    assert httpx.get(f"{first.spec.url}/livez").status_code == 200
    filler.unlink()
    for spec in cluster.specs:
        resize(spec.data_dir, free_mib=200)
    cluster.wait_ready()
    more_orders(workload)

    last = cluster.nodes[cluster.wait_leader().name]
    fill(last.spec.data_dir)
    wait_until(
        lambda: cluster.wait_leader().name != last.spec.name, what="another", timeout_s=TIMEOUT_S
    )
    more_orders(workload)
    resize(last.spec.data_dir, free_mib=200)


@pytest.mark.timeout(400)
def test_full_member_pauses_full_cluster_is_read_only_and_both_recover(
    tmp_path: Path, seed: int, artifacts_dir: Path
) -> None:
    cluster = Cluster(tmp_path, seed=seed)
    make_data_dir(tmp_path / "made")
    with contextlib.ExitStack() as stack:
        for spec in cluster.specs:
            stack.enter_context(small_volume(spec.data_dir, 300))
            shutil.copytree(tmp_path / "made", spec.data_dir, dirs_exist_ok=True)
        stack.callback(cluster.close)
        cluster.bootstrap()
        run_checked_round(
            cluster, "full", planned_operation(fill_one_volume_then_all), seed, artifacts_dir
        )


def test_database_image_handles_a_full_volume_without_treating_it_as_damage(
    tmp_path: Path,
) -> None:
    volume = tmp_path / "volume"
    with small_volume(volume, 320), socket_folder() as sockets:
        sidecar = DatabaseContainer(volume, sockets, PGHOST=str(sockets))
        try:
            sidecar.start()
            wait_until((volume / "postgres.reserve").exists, what="a reserve", timeout_s=TIMEOUT_S)
            sql(volume / "postgres", "CREATE TABLE kept AS SELECT 7")
            sidecar.kill()
            fill(volume)
            sidecar.start()
            assert "is full; releasing" in sidecar.said

            sidecar.stop()
            filler = fill(volume)
            sidecar.begin()
            wait_until(lambda: sidecar.has_ended, what="it gives up", timeout_s=TIMEOUT_S)
            assert "No space left" in sidecar.said
            filler.unlink()
            sidecar.start()
            assert sql(volume / "postgres", "TABLE kept") == "7"
        finally:
            sidecar.kill()
