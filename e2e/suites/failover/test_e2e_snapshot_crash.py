"""A snapshot transfer restarts when its sender or receiver crashes, and leaves no staged data."""

from pathlib import Path

import pytest

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX
from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.faults.slow_link import SlowLink, slow_link
from bitebyte_e2e.nodes import member_commands
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster
from bitebyte_e2e.nodes.node_process import NodeProcess
from bitebyte_e2e.orders.database import staged_tables
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("fault-injection")


PRODUCTS = 75
"""With long descriptions, this many products make a snapshot that takes 30 s on the slow link. A
busy machine needs 8 s to notice the transfer and kill its sender."""
UNDER_WAY_BYTES = 8 * 1024
TIMEOUT_S = 60.0


def fill_bar(owner: Client) -> None:
    bar = open_bar(owner, slug="moving")
    recipe = [{"ingredient_id": bar.ingredients["Gin"], "amount": "40", "unit": "ml"}]
    product = {"section": "Gin", "price_minor": 900, "recipe": recipe}
    for number in range(PRODUCTS):
        texts = {"name": f"Gin {number}", "description": "x" * DESCRIPTION_LENGTH_MAX}
        owner.create_product(bar.id, product | texts)


def times_logged(node: NodeProcess, event: str) -> int:
    return node.log_path.read_text().count(f'"event": "{event}"')


def wait_under_way(joiner: NodeProcess, link: SlowLink, *, begun_before: int) -> int:
    """Waits until another snapshot has partly arrived, and returns how many have started.

    This checks the receiver, because a leader also reports "snapshot" briefly when one is
    refused.
    """
    wait_until(
        lambda: times_logged(joiner, "snapshot.arriving") > begun_before,
        what="a snapshot to begin",
        timeout_s=TIMEOUT_S,
    )
    before = link.passed_bytes
    wait_until(
        lambda: link.passed_bytes - before > UNDER_WAY_BYTES,
        what="a part of it to arrive",
        timeout_s=TIMEOUT_S,
    )
    assert not times_logged(joiner, "snapshot.installed"), "the snapshot arrived before the kill"
    return times_logged(joiner, "snapshot.arriving")


# The test closes the slow link with connections still open, so the leaked sockets are its own.
@pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning")
@pytest.mark.timeout(240)
def test_snapshot_transfer_restarts_when_its_receiver_or_sender_crashes(
    tmp_path: Path, seed: int
) -> None:
    with running_cluster(tmp_path, seed=seed) as cluster:
        with Client(cluster.urls["node-1"]) as client:
            fill_bar(client)
        joiner = cluster.create_joiner("node-4")
        with slow_link(joiner.spec.peer_port) as link:
            try:
                join_through(cluster, joiner, link)
            finally:
                if joiner.is_running:
                    joiner.stop()


def join_through(cluster: Cluster, joiner: NodeProcess, link: SlowLink) -> None:
    name = joiner.spec.name
    joiner.start("--peer-advertise", link.address)
    wait_until(lambda: cluster.is_admin_api_up(joiner), what=f"{name} waits", timeout_s=TIMEOUT_S)
    member_commands.add_learner(cluster, joiner)

    begun = wait_under_way(joiner, link, begun_before=0)
    joiner.kill()
    joiner.start("--peer-advertise", link.address)

    begun = wait_under_way(joiner, link, begun_before=begun)
    sender = cluster.wait_leader().name
    cluster.kill(sender)
    link.cut()
    cluster.wait_leader()
    cluster.start(sender)

    wait_under_way(joiner, link, begun_before=begun)
    link.open()
    wait_until(
        lambda: member_commands.member(cluster, name)["progress"] == "replicate",
        what=f"{name} follows the log",
        timeout_s=TIMEOUT_S,
    )
    cluster.wait_ready()
    cluster.track(joiner)
    compared = member_commands.verify(cluster)
    assert (compared["is_equal"], len(compared["members"])) == (True, 4)
    for node in cluster.nodes.values():
        assert staged_tables(node.spec.data_dir) == 0, node.spec.name
