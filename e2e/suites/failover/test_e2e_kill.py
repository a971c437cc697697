"""Kills nodes under load and checks that no confirmed order is lost or duplicated and no stock
is oversold.

BITEBYTE_E2E_ROUNDS sets the number of leader kills (default 2), and BITEBYTE_E2E_SEED the seed.
"""

import contextlib
import json
import os
import random
import statistics
from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.faults.rounds import (
    Fault,
    Round,
    inconclusive_reasons,
    invariant_violations,
    kill_all,
    kill_leader,
    run_round,
)
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders import checks
from bitebyte_e2e.orders.node_states import node_states
from bitebyte_e2e.servers.webhook_receiver import receiving
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

TOLD_ORDERS = 20
"""The number of orders placed before the kill, and again after it."""
ROUNDS = int(os.environ.get("BITEBYTE_E2E_ROUNDS") or 2)


def report(rounds: list[Round], seed: int, artifacts_dir: Path) -> None:
    """Prints the recovery times and saves them in the artifacts folder."""
    recovery = [played.outage.recovery_s for played in rounds]
    summary = {
        "seed": seed,
        "rounds": len(rounds),
        "recovery_s": {
            "p50": round(statistics.median(recovery), 3),
            "max": round(max(recovery), 3),
            "all": [round(value, 3) for value in recovery],
        },
        "rejoin_s": [round(played.outage.rejoin_s, 3) for played in rounds],
        "histories": [played.history.summary() for played in rounds],
    }
    (artifacts_dir / "leader_kill.json").write_text(json.dumps(summary, indent=2))
    print(json.dumps(summary, indent=2))


def run_checked_round(cluster: Cluster, slug: str, fault: Fault, chance: random.Random) -> Round:
    """Runs one round. Fails with the cluster's logs if it was inconclusive or broke an
    invariant."""
    try:
        played = run_round(cluster, slug, fault, chance)
        assert inconclusive_reasons(played) == [], (
            f"{slug} is inconclusive: {played.history.summary()}"
        )
        broken = invariant_violations(cluster, played, chance)
        assert broken == [], f"{slug}: {len(broken)} violations"
    except AssertionError as problem:
        problem.add_note(f"{slug}\n{cluster.logs()}")
        raise
    return played


@pytest.mark.part("product", order=1)
@pytest.mark.timeout((2 + ROUNDS) * DEADLINE_S)
def test_leader_failure_causes_no_lost_duplicated_or_oversold_orders(
    cluster: Cluster, seed: int, artifacts_dir: Path
) -> None:
    print(f"BITEBYTE_E2E_SEED={seed}")
    chance = random.Random(seed)
    rounds = [
        run_checked_round(cluster, f"round-{number}", kill_leader, chance)
        for number in range(1, ROUNDS + 1)
    ]
    report(rounds, seed, artifacts_dir)
    for number, played in enumerate(rounds[:-1], start=1):
        index = cluster.wait_settled()
        states = node_states(cluster, played.bar, token=played.merchant_token, at_least=index)
        later = [line for state in states for line in checks.check_orders(state, played.history)]
        assert later == [], f"orders of round {number} were damaged by later rounds"


def test_killing_all_nodes_at_once_loses_nothing(cluster: Cluster, seed: int) -> None:
    """An order is confirmed only once it is durable on a quorum."""
    print(f"BITEBYTE_E2E_SEED={seed}")
    run_checked_round(cluster, "blackout", kill_all, random.Random(seed + 1))


def test_webhook_receives_every_order_across_a_leader_failure(
    cluster: Cluster,
) -> None:
    """Delivery is at least once and in order, and a redelivered event keeps its ID."""
    victim = cluster.wait_leader().name
    survivor = next(url for name, url in cluster.urls.items() if name != victim)
    with Client(survivor) as owner, receiving(unanswered=TOLD_ORDERS // 2) as receiver:
        bar = open_bar(owner, slug="told")
        webhook = {"url": receiver.url, "events": ["order.placed"]}
        owner.expect(201, "POST", f"/bars/{bar.id}/webhooks", json=webhook)
        body = {"lines": [{"product_id": bar.products["Negroni"], "quantity": 1}]}

        def confirmed(key: str) -> str:
            with contextlib.suppress(httpx.TransportError):
                answer = owner.place_order(bar.id, body, key=key)
                return answer.body["id"] if answer.status == 201 else ""
            return ""

        def order(number: int) -> str:
            key = f"told-{number}"
            return wait_until(lambda: confirmed(key), what="a confirmed order")

        placed = [order(number) for number in range(TOLD_ORDERS)]
        assert receiver.holds.wait(DEADLINE_S), "no delivery is in flight"
        cluster.kill(victim)
        receiver.lets_go.set()
        placed += [order(number) for number in range(TOLD_ORDERS, 2 * TOLD_ORDERS)]
        cluster.start(victim)
        wait_until(
            lambda: len(receiver.order_ids) == len(placed),
            what=f"each of {len(placed)} orders told",
        )
        assert receiver.order_ids == placed
        cluster.wait_ready()
    ids = [event["id"] for event in receiver.events]
    assert len(set(ids)) == len(placed), "a redelivered event must keep its id"
    assert ids.count(ids[TOLD_ORDERS // 2 - 1]) > 1, "an unconfirmed event must be resent"
