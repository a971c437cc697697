"""Membership changes, crashes and leadership transfers under load. No order is lost, duplicated
or oversold, and planned operations barely interrupt service.

BITEBYTE_E2E_MEMBER_ROUNDS sets the rounds of kills (default 3), and BITEBYTE_E2E_SEED the seed.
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
"""The longest allowed time without a response to an order. An idle machine needs half a second
(see the report). The limit is generous because the test machine may be busy."""

ROUNDS = int(os.environ.get("BITEBYTE_E2E_MEMBER_ROUNDS") or 3)


@pytest.fixture
def own_cluster(tmp_path: Path, seed: int) -> Iterator[Cluster]:
    """A separate three-node cluster for a test that changes its membership."""
    with running_cluster(tmp_path, seed=seed) as running:
        yield running


@pytest.mark.timeout(180)
def test_repeated_leadership_transfers_lose_no_order(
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
def test_killing_random_members_at_once_loses_no_order(
    cluster: Cluster, seed: int, artifacts_dir: Path
) -> None:
    for number in range(ROUNDS):
        run_checked_round(cluster, f"kill-some-{number}", kill_some, seed, artifacts_dir)


@pytest.mark.timeout(240)
def test_scaling_from_three_to_five_members_and_back_loses_no_order(
    own_cluster: Cluster, seed: int, artifacts_dir: Path
) -> None:
    run_checked_round(
        own_cluster, "three-five-three", planned_operation(grow_and_shrink), seed, artifacts_dir
    )
