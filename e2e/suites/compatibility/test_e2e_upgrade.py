"""Rolling upgrades from each release to the current version, while customers order on both old
and new members."""

import random
from pathlib import Path

import pytest

from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte_e2e.faults.member_rounds import planned_operation
from bitebyte_e2e.faults.round_verdict import run_checked_round
from bitebyte_e2e.nodes import member_commands
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster
from bitebyte_e2e.nodes.released_program import unpack_release
from bitebyte_e2e.orders.workload import Workload
from bitebyte_e2e.waiting import wait_until
from bitebyte_releases.programs import release_folders, release_id

pytestmark = pytest.mark.part("other-upgrades")


ORDERS_MIXED_S = 1.0
"""How long customers order at each mix of versions, in addition to the time that restarts take."""


def upgrade(cluster: Cluster, name: str) -> None:
    """Stops the node gracefully and restarts it on the same data with the current version."""
    node = cluster.nodes[name]
    assert node.stop() == 0, node.log_tail()
    node.program = None
    node.start()
    cluster.wait_ready(name)


def roll_back(cluster: Cluster, name: str) -> None:
    """Replaces the member with an empty one of the old version, which cannot open an upgraded
    database. The new member gets a snapshot from the upgraded leader."""
    joiner = cluster.start_joiner(f"{name}b")
    wait_until(lambda: cluster.is_admin_api_up(joiner), what="it waits to be added")
    member_commands.replace(cluster, name, joiner)


@pytest.mark.part("cluster", cases=["oldest", "newest"], order=2)
@pytest.mark.parametrize("release", release_folders(), ids=release_id)
def test_a_release_is_upgraded_member_by_member_while_customers_order(
    release: Path, tmp_path: Path, seed: int, artifacts_dir: Path
) -> None:
    program = unpack_release(int(release.name))

    def upgrade_one_by_one(cluster: Cluster, workload: Workload, _: random.Random) -> None:
        leader = cluster.wait_leader().name
        first, second = sorted(cluster.nodes.keys() - {leader})
        level = member_commands.level(cluster)
        upgrade(cluster, first)
        member_commands.transfer(cluster, first)
        upgrade(cluster, second)
        workload.run_for(ORDERS_MIXED_S)
        roll_back(cluster, second)
        workload.run_for(ORDERS_MIXED_S)
        upgrade(cluster, leader)
        assert member_commands.level(cluster) == level, "one member is still older"
        upgrade(cluster, f"{second}b")

    with running_cluster(tmp_path, seed=seed, program=program) as cluster:
        run_checked_round(
            cluster, "upgraded", planned_operation(upgrade_one_by_one), seed, artifacts_dir
        )
        wait_until(
            lambda: member_commands.level(cluster) == LEVEL_NEWEST,
            what="the newest level",
        )
        assert member_commands.verify(cluster)["is_equal"]
