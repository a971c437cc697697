"""A member's volume is corrupted under load, and the cluster repairs itself."""

import shlex
import time
from pathlib import Path

import pytest

from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.pod_watch import PodWatch
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-storage", order=1)


HEALED_S_MAX = 420.0
"""Allows for the next scan of all pages, and for PostgreSQL's first start on a busy machine."""

FILE = (
    "postgres/$(psql -XAtq -U bitebyte -c CHECKPOINT"
    " -c \"SELECT pg_relation_filepath('member_identity')\")"
)
"""The file of a table that is never rewritten, because a rewrite would repair the damage."""

MISHAPS = {
    "checksum": (f"printf rotten | dd of={FILE} bs=1 seek=8000 conv=notrunc",),
    "missing-file": (f"rm {FILE}",),
    "old-volume": (
        # Pause all writers during the copy, like a snapshot. The server, PID 1, writes nothing.
        "trap 'kill -CONT $writers || true' EXIT;"
        " writers=$(psql -XAtq -U bitebyte -c 'SELECT pid FROM pg_stat_activity');"
        " kill -STOP $writers || true; cp -a postgres old",
        "mv postgres newer; mv old postgres",
    ),
}
"""The shell commands that cause each kind of damage. Orders are placed between them."""


@pytest.mark.parametrize("mishap", MISHAPS)
def test_a_damaged_member_is_replaced_its_data_is_kept_and_no_order_is_lost(
    kubernetes: Kubernetes,
    new_cluster: NewCluster,
    pod_watch: PodWatch,
    figures: Figures,
    tmp_path: Path,
    mishap: str,
) -> None:
    pod_watch.expected_exits = (3, 4)  # A node may give up on the damaged database.
    cluster = new_cluster(mishap)
    with step("a bar of three is Ready"):
        cluster.apply(replicas=3)
        before = cluster.wait_ready()
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, cluster.namespace, tmp_path)
    kubectl = f"kubectl --namespace {cluster.namespace}"
    ids = {one["name"]: one["memberID"] for one in before["members"]}
    leader = before["leader"]["name"]
    # Only a leader that stays in office knows which entries an old volume lacks.
    victim = min(ids.keys() - {leader}) if mishap == "old-volume" else leader

    def on_volume(line: str) -> str:
        script = shlex.quote(f"cd /var/lib/bitebyte; {line}")
        return owner.type(f"{kubectl} exec {victim} --container postgres -- sh -ec {script}")

    guests = GuestLoad(cluster, mishap)
    with guests:
        with step(f"{mishap} at {victim}"):
            for line in MISHAPS[mishap]:
                guests.wait_more()
                on_volume(line)
            if mishap == "old-volume":
                owner.type(f"{kubectl} delete pod/{victim}")
        began_s = time.monotonic()
        with step("another member takes its place, by itself"):
            poll_until(
                lambda: ids[victim] not in {one["memberID"] for one in cluster.status["members"]},
                what=f"member {ids[victim]} is gone",
                timeout_s=HEALED_S_MAX,
            )
            after = cluster.wait_ready()
        healed_s = time.monotonic() - began_s
        assert (after["voters"], after["faultTolerance"]) == (3, 1)
        guests.wait_more()
    guests.check_invariants(pods=3)
    with step("the data is where the log says, and all three databases hold the same"):
        kept = "/var/lib/bitebyte/postgres.damaged-000001"
        assert kept in owner.type(f"{kubectl} logs {victim} --container postgres")
        on_volume(f"test -d {kept}/base")
        owner.type(f"{kubectl} exec {victim} -- bitebyte verify")
    figures.record(f"damage: {mishap}", healed_s=round(healed_s, 1))
    cluster.delete()
