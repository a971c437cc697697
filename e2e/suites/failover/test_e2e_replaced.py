"""A member loses its disk under load, and one command replaces it. This membership test runs for
every change; the others are in `test_e2e_members`."""

from pathlib import Path

from bitebyte_e2e.faults.member_rounds import planned_operation, replace_dead_member
from bitebyte_e2e.faults.round_verdict import run_checked_round
from bitebyte_e2e.nodes.cluster import running_cluster


def test_one_command_replaces_a_member_that_lost_its_disk(
    tmp_path: Path, seed: int, artifacts_dir: Path
) -> None:
    with running_cluster(tmp_path, seed=seed) as cluster:
        run_checked_round(
            cluster, "replaced", planned_operation(replace_dead_member), seed, artifacts_dir
        )
