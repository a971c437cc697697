"""Measures a failover through the public API, as a client would see it. All calls block."""

import threading
import time
from collections.abc import Callable, Sequence

import msgspec

from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.bar_loader import BAR_PATH, every, send, sign_in
from bitebyte.demo.errors import DemoError
from bitebyte.demo.plan import NodePlan

DEADLINE_S = 30.0
"""The time allowed for one request or for the failover, long enough for several elections."""
POLL_INTERVAL_S = 0.02
"""Well below the tenth of a second to which the result is printed."""


class Failover(msgspec.Struct, frozen=True, kw_only=True):
    """The measurements of one failover."""

    leader: str
    term: int
    duration_s: float
    """From the kill until a quorum has confirmed the new leader for a linearizable read."""
    order_ids_before: frozenset[str]
    order_ids_after: frozenset[str]


def measure_failover(
    plans: Sequence[NodePlan], kill: Callable[[str], object], stopping: threading.Event
) -> Failover:
    """Calls `kill` with the leader's name. Raises DemoError."""

    def client(*, without: str = "") -> PublicApi:
        urls = [plan.url for plan in plans if plan.name != without]
        return PublicApi(urls, deadline_s=DEADLINE_S, stopping=stopping)

    everyone = client()
    sign_in(everyone)
    before = _order_ids(everyone)
    old_leader, old_term = _wait_for_leader(everyone, stopping, after_term=0)
    survivors = client(without=old_leader)
    survivors.token = everyone.token
    killed_at = time.monotonic()
    kill(old_leader)
    leader, term = _wait_for_leader(survivors, stopping, after_term=old_term)
    send(survivors, "GET", f"{BAR_PATH}?consistency=linearizable")
    return Failover(
        leader=leader,
        term=term,
        duration_s=time.monotonic() - killed_at,
        order_ids_before=before,
        order_ids_after=_order_ids(survivors),
    )


def _wait_for_leader(
    api: PublicApi, stopping: threading.Event, *, after_term: int
) -> tuple[str, int]:
    give_up_at = time.monotonic() + DEADLINE_S
    while True:
        cluster = send(api, "GET", "/cluster")
        for member in cluster["members"]:
            if member["id"] == cluster["leader_id"] and cluster["term"] > after_term:
                return member["name"], cluster["term"]
        if time.monotonic() > give_up_at or stopping.wait(POLL_INTERVAL_S):
            raise DemoError(f"no leader was elected within {DEADLINE_S:.0f} s")


def _order_ids(api: PublicApi) -> frozenset[str]:
    return frozenset(order["id"] for order in every(api, f"{BAR_PATH}/orders"))
