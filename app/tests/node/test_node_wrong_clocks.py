"""A wrong wall clock on one member does not expire idempotency keys and so duplicate writes."""

import time
from pathlib import Path
from typing import Any

import pytest
from member_waiting import until
from node_client import Client
from node_cluster import Cluster, run_cluster

from bitebyte.domain.accounts.account import RegisterAccount
from bitebyte.main import open_member
from bitebyte.node.members.peer_clocks import PeerClocks
from bitebyte.node.types import NoLeader
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.clock import SystemClock
from bitebyte.service.kernel.ids import Uuid7Source

pytestmark = pytest.mark.part("components", order=2)


NOW_MS = 1_800_000_000_000
DAY_MS = 25 * 3600 * 1000
"""An offset longer than the lifetime of an idempotency key."""


@pytest.mark.parametrize(
    ("own_ms", "others_ms", "used_ms"),
    [
        (0, (), 0),
        (59_000, (0, 0), 59_000),
        (DAY_MS, (0, 1000), 1000),
        (DAY_MS, (0,), 0),
        (0, (DAY_MS, 0), 0),
        (0, (-3_000_000, 0), 0),
        (-DAY_MS, (0, 0), -DAY_MS),
        (DAY_MS, (0, DAY_MS), DAY_MS),
        (DAY_MS, (0, 0, 0, DAY_MS), 0),
        (0, (-2 * DAY_MS,), 0),
        (DAY_MS, (-NOW_MS,), DAY_MS),
    ],
    ids=[
        "alone",
        "a little ahead",
        "far ahead",
        "of two the earlier counts",
        "another is ahead",
        "another is behind",
        "behind does no harm",
        "a majority is believed",
        "two of five are not",
        "who is behind the log has no say",
        "nor has an older program",
    ],
)
def test_member_uses_its_own_clock_unless_it_is_ahead_of_the_majority(
    own_ms: int, others_ms: tuple[int, ...], used_ms: int
) -> None:
    clocks = PeerClocks(1, lambda: 5.0)
    for member_id, ms in enumerate(others_ms, 2):
        clocks.note(member_id, NOW_MS + ms)
    clocks.weigh(range(1, len(others_ms) + 2), NOW_MS - DAY_MS)
    assert clocks.has_heard
    assert clocks.vouched_ms(NOW_MS + own_ms) == NOW_MS + used_ms


def test_silent_peers_clock_is_extrapolated_until_it_stops_being_a_voter() -> None:
    now_s = [5.0]
    clocks = PeerClocks(1, lambda: now_s[0])
    clocks.weigh({1, 2}, NOW_MS)
    assert not clocks.has_heard
    clocks.note(2, NOW_MS)
    clocks.weigh({1, 2}, NOW_MS)
    now_s[0] += 7200
    assert clocks.vouched_ms(NOW_MS + DAY_MS) == NOW_MS + 7_200_000
    clocks.weigh({1}, NOW_MS)
    assert clocks.vouched_ms(NOW_MS + DAY_MS) == NOW_MS + DAY_MS


class WrongClock(SystemClock):
    ahead_ms = 0

    def now_ms(self) -> int:
        return super().now_ms() + self.ahead_ms


def test_idempotency_key_survives_a_member_whose_clock_is_a_day_ahead(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    clocks = list[WrongClock]()

    def open_with_own_clock(*args: Any, **kwargs: Any) -> Any:
        clocks.append(WrongClock())
        return open_member(*args, **kwargs, clock=clocks[-1])

    monkeypatch.setattr("node_cluster.open_member", open_with_own_clock)

    async def scenario(cluster: Cluster) -> None:
        client = Client(cluster)
        _, token = await client.register(0, "olga", "merchant")
        bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
        await client.post(0, "/bars", bar, token=token)
        gin = await client.post(
            0, "/bars/owl/ingredients", {"name": "Gin", "unit": "l"}, token=token
        )
        delivery = {"ingredient_id": gin["id"], "kind": "receive", "amount": "1", "unit": "l"}

        async def deliver(door: int, key: str) -> str:
            path, once = "/bars/owl/stock-movements", {"Idempotency-Key": key}
            answer = await client.send(door, "POST", path, delivery, token=token, **once)
            assert answer.is_success, answer.text
            return answer.json()["id"]

        first = await deliver(0, "first-delivery")
        wrong = cluster.members[3].node.clocks
        await until(lambda: wrong.has_heard, "it has heard the others")
        clocks[2].ahead_ms, wrong.own_ms = DAY_MS, clocks[2].now_ms
        assert await deliver(2, "second-delivery") != first
        assert [await deliver(door, "first-delivery") for door in range(3)] == [first] * 3

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)


def test_member_started_with_a_fast_clock_proposes_only_after_hearing_its_peers(
    tmp_path: Path,
) -> None:
    async def scenario(cluster: Cluster) -> None:
        await Client(cluster).register(0, "olga", "merchant")
        await cluster.stop(3)
        node, clock = await cluster.start(3), WrongClock()
        clock.ahead_ms = DAY_MS
        backend = Backend(node=node, queries=None, clock=clock, ids=Uuid7Source())
        anna = RegisterAccount(
            email="anna@example.org", display_name="Anna", role="customer", password_hash="hash"
        )
        assert not node.clocks.has_heard, "its loop has not turned since the start"
        with pytest.raises(NoLeader):
            await backend.propose(None, anna)
        await cluster.until_ready()
        assert (
            await backend.propose(None, anna)
        ).value.created_at_ms <= time.time() * 1000 + 60_000

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)
