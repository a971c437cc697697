"""Measures a failover through the public API, as a client would see it. All calls block."""

import threading
import time
from collections.abc import Callable, Sequence
from typing import Any

import msgspec

from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.bar_loader import MERCHANT
from bitebyte.demo.cluster_view import merge, parse_report
from bitebyte.demo.errors import FailoverNotMeasured
from bitebyte.demo.owner_steps import BAR_PATH
from bitebyte.demo.plan import NodePlan

DEADLINE_S = 30.0
"""The time allowed for one request or for the failover, long enough for several elections."""
POLL_INTERVAL_S = 0.02
"""Well below the tenth of a second to which the result is printed."""
_ORDERS_PATH = f"{BAR_PATH}/orders?consistency=linearizable&limit=200"


class Failover(msgspec.Struct, frozen=True, kw_only=True):
    """The measurements of one failover."""

    leader: str
    term: int
    duration_s: float
    """From the kill until a quorum has confirmed the new leader for a linearizable read."""
    order_ids_before: frozenset[str]
    order_ids_after: frozenset[str]


class FailoverMeter:
    """Measures one failover at a time."""

    def __init__(self, plans: Sequence[NodePlan], stopping: threading.Event) -> None:
        self._plans = plans
        self._stopping = stopping
        self._token: str | None = None

    def measure(self, kill: Callable[[str], object]) -> Failover:
        """Calls `kill` with the leader's name. Raises FailoverNotMeasured or Unreachable."""
        self._sign_in()
        everyone = self._client(self._plans)
        before = _order_ids(everyone)
        old_leader, old_term = self._wait_for_leader(everyone, after_term=0)
        survivors = self._client([plan for plan in self._plans if plan.name != old_leader])
        killed_at = time.monotonic()
        kill(old_leader)
        leader, term = self._wait_for_leader(survivors, after_term=old_term)
        _get(survivors, f"{BAR_PATH}?consistency=linearizable")
        duration_s = time.monotonic() - killed_at
        return Failover(
            leader=leader,
            term=term,
            duration_s=duration_s,
            order_ids_before=before,
            order_ids_after=_order_ids(survivors),
        )

    def _client(self, plans: Sequence[NodePlan]) -> PublicApi:
        urls = [plan.url for plan in plans]
        api = PublicApi(urls, deadline_s=DEADLINE_S, stopping=self._stopping)
        api.token = self._token
        return api

    def _sign_in(self) -> None:
        api = self._client(self._plans)
        if api.request("GET", "/me").status == 200:
            return
        api.token = None
        body = {"email": MERCHANT.email, "password": MERCHANT.password}
        response = api.request("POST", "/session", json=body)
        if not isinstance(token := response.field("token"), str):
            raise FailoverNotMeasured(
                f"{MERCHANT.email} cannot sign in to count the orders: {response.text}"
            )
        self._token = token

    def _wait_for_leader(self, api: PublicApi, *, after_term: int) -> tuple[str, int]:
        give_up_at = time.monotonic() + DEADLINE_S
        while True:
            view = merge([parse_report(_get(api, "/cluster"))])
            if view.leader_name is not None and view.term > after_term:
                return view.leader_name, view.term
            if time.monotonic() > give_up_at or self._stopping.wait(POLL_INTERVAL_S):
                raise FailoverNotMeasured(f"no leader was elected within {DEADLINE_S:.0f} s")


def _order_ids(api: PublicApi) -> frozenset[str]:
    ids, path = set[str](), _ORDERS_PATH
    while True:
        page = _get(api, path)
        ids.update(order["id"] for order in page["items"])
        if page["next_cursor"] is None:
            return frozenset(ids)
        path = f"{_ORDERS_PATH}&cursor={page['next_cursor']}"


def _get(api: PublicApi, path: str) -> Any:
    response = api.request("GET", path)
    if response.status != 200:
        raise FailoverNotMeasured(f"GET {path} failed: {response.text}")
    return response.body
