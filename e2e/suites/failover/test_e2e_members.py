"""Members come, go, die and hand over while customers order: nothing is lost, doubled or oversold,
and planned work is hardly felt.

Rounds of kills: BITEBYTE_E2E_MEMBER_ROUNDS (default 3). Seed: BITEBYTE_E2E_SEED.
"""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte_e2e.faults.member_rounds import (
    grow_and_shrink,
    kill_some,
    planned_operation,
    rolling_restart,
    transfer_in_a_loop,
)
from bitebyte_e2e.faults.round_verdict import run_checked_round
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster

pytestmark = pytest.mark.part("load")


GAP_S_MAX = 10.0
"""Without an answer to an order: half a second where nothing else runs; the report has the figure.
Nobody knows what else this machine does, so only what is far out of bounds fails."""

ROUNDS = int(os.environ.get("BITEBYTE_E2E_MEMBER_ROUNDS") or 3)


@pytest.fixture
def own_cluster(tmp_path: Path, seed: int) -> Iterator[Cluster]:
    """Three nodes for one test alone, since it changes who they are."""
    with running_cluster(tmp_path, seed=seed) as running:
        yield running


@pytest.mark.timeout(180)
def test_leadership_is_handed_over_in_a_loop(
    cluster: Cluster, seed: int, artifacts_dir: Path
) -> None:
    fault = planned_operation(transfer_in_a_loop)
    played = run_checked_round(cluster, "transfer-loop", fault, seed, artifacts_dir)
    assert played.after.term > played.before.term
    assert played.outage.gap_s < GAP_S_MAX


@pytest.mark.timeout(240)
def test_a_rolling_restart_loses_nothing(cluster: Cluster, seed: int, artifacts_dir: Path) -> None:
    played = run_checked_round(
        cluster, "rolling-restart", planned_operation(rolling_restart), seed, artifacts_dir
    )
    assert played.outage.gap_s < GAP_S_MAX


@pytest.mark.timeout(60 + 60 * ROUNDS)
def test_any_members_may_die_at_once(cluster: Cluster, seed: int, artifacts_dir: Path) -> None:
    for number in range(ROUNDS):
        run_checked_round(cluster, f"kill-some-{number}", kill_some, seed, artifacts_dir)


@pytest.mark.timeout(240)
def test_three_become_five_become_three(
    own_cluster: Cluster, seed: int, artifacts_dir: Path
) -> None:
    run_checked_round(
        own_cluster, "three-five-three", planned_operation(grow_and_shrink), seed, artifacts_dir
    )
