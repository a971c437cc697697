"""A three-node cluster on default settings whose clock a test can advance, and its clients."""

import contextlib
import time
import uuid
from collections.abc import Collection, Generator, Mapping
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, Final

import httpx

from bitebyte_e2e.api.bar import PASSWORD, Bar, IngredientPlan, ProductPlan, open_bar
from bitebyte_e2e.api.client import ApiResponse, Client, Json, UnexpectedResponse
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import WaitExpired, wait_until
from bitebyte_soak.devices import PATIENCE_S, new_key
from bitebyte_soak.fast_clock import FastClock

_WATER: Final = IngredientPlan("Water", "ml", "100000", "1")
_GLASS: Final = ProductPlan("Water", "Soft", 0, {"Water": "200"})
_LOOK_S_MAX: Final = 12.0
"""The time that the leader needs for two scans for expired orders."""
_NEW_LEADER_HOLDS_OFF: Final = timedelta(minutes=6)
_LEADER_CHANGES_MAX: Final = 3


def _real_time() -> datetime:
    return datetime.fromtimestamp(time.time(), UTC)


class Visitor:
    """A client of one node, which retries at the next node if it gets no definite response."""

    def __init__(self, client: Client, urls: list[str], url: str) -> None:
        """All visitors share `client` and its log index, so each sees the others' writes."""
        self._client = client
        self._urls = urls
        self.url = url
        self.token: str | None = None

    def send(
        self, request: str, body: object = None, headers: Mapping[str, str] | None = None
    ) -> ApiResponse:
        """Sends a request such as `GET /path` and returns the first definite response."""
        method, path = request.split()

        def attempt() -> ApiResponse | None:
            self._client.token = self.token
            with contextlib.suppress(httpx.TransportError):
                answer = self._client.request(
                    method, path, json=body, headers=headers, base_url=self.url
                )
                if answer.status not in {503, 504}:
                    return answer
            self.url = self._urls[(self._urls.index(self.url) + 1) % len(self._urls)]
            return None

        return wait_until(attempt, what=f"a response to {request}", timeout_s=PATIENCE_S)

    def ask(
        self,
        request: str,
        body: object = None,
        headers: Mapping[str, str] | None = None,
        also_fine: Collection[int] = (),
    ) -> Any:
        """Returns the decoded body. Raises UnexpectedResponse for an error not in `also_fine`."""
        answer = self.send(request, body, headers)
        if answer.status >= 400 and answer.status not in also_fine:
            raise UnexpectedResponse(f"{request}: {answer.status} {answer.content[:500]!r}")
        return answer.body

    def sign_in(self, email: str) -> Json:
        self.token = None
        session = self.ask("POST /session", {"email": email, "password": PASSWORD})
        self.token = session["token"]
        return session["account"]

    def register(self, email: str, name: str) -> None:
        account = {"email": email, "password": PASSWORD, "display_name": name, "role": "customer"}
        self.ask("POST /accounts", account)


class FastCluster:
    """A cluster with an adjustable clock. It includes an unstaffed bar, whose expiring orders
    show that the leader has scanned all bars for expired orders."""

    def __init__(self, cluster: Cluster, clock: FastClock, client: Client) -> None:
        self.cluster = cluster
        self._clock = clock
        self._client = client
        clock.set_time(0)
        self._began = _real_time()
        self._ahead = timedelta()
        self._empty = self.open_bar("empty", (_WATER,), (_GLASS,))
        self._owner, self._guest = self.visitor("node-1"), self.visitor("node-1")
        self._guest.register("guest@empty.example", "Guest")

    def open_bar(
        self, slug: str, ingredients: tuple[IngredientPlan, ...], products: tuple[ProductPlan, ...]
    ) -> Bar:
        self._client.token = None
        return open_bar(self._client, slug=slug, ingredients=ingredients, products=products)

    def visitor(self, node: str) -> Visitor:
        return Visitor(self._client, list(self.cluster.urls.values()), self.cluster.urls[node])

    def now(self) -> datetime:
        return _real_time() + self._ahead

    def skip_to(self, moment: datetime) -> None:
        """Advances the clock and waits until each running node has learned the time from a peer."""
        self._ahead = max(self._ahead, moment - _real_time())
        self._clock.set_time((self.now() - self._began).total_seconds())
        for node in self.cluster.nodes.values():
            if node.is_running:
                wait_until(
                    lambda url=node.spec.url: self._has_reached(url, moment),
                    what=f"{node.spec.name} goes by {moment}",
                    timeout_s=PATIENCE_S,
                )

    def _has_reached(self, url: str, moment: datetime) -> bool:
        self._owner.url = url
        delivery = {"kind": "receive", "amount": "1", "unit": "ml"}
        delivery["ingredient_id"] = self._empty.ingredients[_WATER.name]
        answer = self._owner.send("POST /bars/empty/stock-movements", delivery, new_key())
        if answer.status == 401:
            self._owner.sign_in(self._empty.merchant_email)
            return False
        assert answer.status == 201, answer.content
        # A UUIDv7 begins with the time of the node that created it, whereas `at` is log time.
        return (uuid.UUID(answer.body["id"]).int >> 80) / 1000 >= moment.timestamp()

    def let_pass(self, minutes: int) -> None:
        """Advances the clock and waits until the leader has expired all overdue orders.
        `minutes` must exceed the default order expiry."""
        self._guest.sign_in("guest@empty.example")
        lines = [{"product_id": self._empty.products[_GLASS.name], "quantity": 1}]
        order = self._guest.ask("POST /bars/empty/orders", {"lines": lines}, new_key())
        self.skip_to(self.now() + timedelta(minutes=minutes))
        for _ in range(_LEADER_CHANGES_MAX):
            with contextlib.suppress(WaitExpired):
                wait_until(
                    lambda: self._guest.ask(f"GET /orders/{order['id']}")["status"] == "expired",
                    what="an order expires",
                    timeout_s=_LOOK_S_MAX,
                )
                return
            self.skip_to(self.now() + _NEW_LEADER_HOLDS_OFF)
        raise WaitExpired("the order at the bar that nobody tends does not expire")


@contextlib.contextmanager
def fast_cluster(
    folder: Path, *, seed: int, site_dir: Path | None = None
) -> Generator[FastCluster]:
    """Runs a `FastCluster` while the context is open. Raises ClusterError without a C compiler."""
    clock = FastClock(folder)
    cluster = Cluster(folder, seed=seed, site_dir=site_dir, place=clock.place)
    with contextlib.closing(cluster), Client(cluster.specs[0].url, timeout_s=30) as client:
        cluster.bootstrap(timeout_s=PATIENCE_S)
        yield FastCluster(cluster, clock, client)
