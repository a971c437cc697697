"""A second bar whose only ingredient is always about to run out.

Guests order it, owners accept orders and book deliveries and waste, and a client at each member
reads the stock. The history must be linearizable under the simulator's `stock` model.
"""

import random
import threading
import time
import uuid
from collections.abc import Callable
from typing import Final

import httpx

from bitebyte_e2e.api.bar import IngredientPlan, ProductPlan, open_bar
from bitebyte_e2e.api.client import ApiResponse, Client, Json
from bitebyte_e2e.waiting import pause
from bitebyte_nemesis.member_changes import MEMBERS_MAX
from bitebyte_simulation.history import History, Operation, Outcome

REQUEST_S_MAX: Final = 1.5
"""The request timeout. It is shorter than most faults, so clients try both sides of a partition."""
THINK_S_MAX: Final = 0.3
_LIME: Final = IngredientPlan("Lime", "piece", "5", "1")
_DRINK: Final = ProductPlan("Caipirinha", "Sours", 900, {"Lime": "1"})
_PER_PIECE: Final = 1000
_TOO_FEW: Final = frozenset(("insufficient_stock", "stock_below_reserved"))

Act = Callable[[int, Client, random.Random], None]


class ScarceStock:
    """Opens the bar as `owner`, and runs its clients in threads from `start` until `stop`."""

    def __init__(
        self, owner: Client, guests: list[str], urls: Callable[[], dict[str, str]], seed: int
    ) -> None:
        self.bar = open_bar(owner, slug="last-limes", ingredients=(_LIME,), products=(_DRINK,))
        self._lime = self.bar.ingredients[_LIME.name]
        self._urls = urls
        self._owner = str(owner.token)
        self._history = History(time.monotonic_ns)
        self._lock = threading.Lock()
        self._stopping = threading.Event()
        self.wrong_answers: list[str] = []
        """The responses that no injected fault can explain."""
        self._end(self._invoke(0, "restock", _LIME.initial_base), Outcome.OK)
        people: list[tuple[Act, str]] = [(self._read, self._owner)] * (MEMBERS_MAX + 1)
        people += [(self._order, token) for token in guests]
        people += [(self._move_stock, self._owner)] * 2
        self._threads = [
            threading.Thread(target=self._run, args=(number, act, token, seed), daemon=True)
            for number, (act, token) in enumerate(people)
        ]

    @property
    def operations(self) -> tuple[Operation, ...]:
        with self._lock:
            return self._history.operations

    def start(self) -> None:
        for thread in self._threads:
            thread.start()

    def stop(self) -> None:
        """Stops the clients. Operations without a response keep an unknown outcome."""
        self._stopping.set()
        for thread in self._threads:
            thread.join()

    def read_everywhere(self) -> bool:
        """Ends the history with a read at every member. Returns whether all of them responded."""
        with Client("", token=self._owner) as client:
            answered = [self._read_at(0, client, url) for url in self._urls().values()]
        return all(answered)

    def _run(self, number: int, act: Act, token: str, seed: int) -> None:
        chance = random.Random(f"limes-{seed}-{number}")
        try:
            with Client("", token=token, timeout_s=REQUEST_S_MAX) as client:
                while not self._stopping.wait(chance.uniform(0, THINK_S_MAX)):
                    act(number, client, chance)
        except Exception as problem:  # noqa: BLE001  the verdict reports it
            self.wrong_answers.append(f"client {number} cannot go on: {problem!r}")

    def _read(self, number: int, client: Client, _: random.Random) -> None:
        """Reads at this client's fixed member, even while that is partitioned and may be stale."""
        for url in list(self._urls().values())[number : number + 1]:
            self._read_at(number, client, url)

    def _read_at(self, number: int, client: Client, url: str) -> bool:
        op = self._invoke(number, "read", None)
        answer = _send(client, url, "GET", f"/ingredients/{self._lime}?consistency=linearizable")
        if answer is not None and answer.status == 200:
            self._end(op, Outcome.OK, answer.body["stock"]["available"]["base"])
            return True
        self._end(op, Outcome.DROPPED)
        if answer is not None:
            self.wrong_answers.append(f"a read at {url}: {answer.content[:300]!r}")
        return False

    def _order(self, number: int, client: Client, chance: random.Random) -> None:
        count = chance.randint(1, 3)
        body = {"lines": [{"product_id": self.bar.products[_DRINK.name], "quantity": count}]}
        op = self._invoke(number, "reserve", count * _PER_PIECE)
        # After a long outage or a clock jump, the order may expire and release its limes.
        expiry = self._invoke(number, "restock", count * _PER_PIECE)
        order = self._write(op, client, chance, "orders", body)
        has_expired = order is not None and self._accept(order, client, chance) == "expired"
        self._end(expiry, Outcome.OK if has_expired else Outcome.DROPPED)

    def _accept(self, order: Json, client: Client, chance: random.Random) -> str:
        """Accepts the order as the owner. Returns the order's status once that is not `placed`."""
        path, guest, client.token = f"/orders/{order['id']}", client.token, self._owner
        step, tag = {"to": "accepted"}, {"If-Match": f'"{order["version"]}"'}
        while order["status"] == "placed" and not self._stopping.is_set():
            url = chance.choice(sorted(self._urls().values()))
            answer = _send(client, url, "POST", f"{path}/transitions", step, tag)
            if answer is not None and answer.status != 200:
                answer = _send(client, url, "GET", f"{path}?consistency=linearizable")
            if answer is None:
                pause(chance.uniform(0, THINK_S_MAX))
            elif answer.status == 200:
                order = answer.body
            else:
                self.wrong_answers.append(f"an order at {url}: {answer.content[:300]!r}")
                break
        client.token = guest
        return order["status"]

    def _move_stock(self, number: int, client: Client, chance: random.Random) -> None:
        count, kind = chance.randint(1, 5), chance.choice(("receive", "receive", "waste"))
        body = {"ingredient_id": self._lime, "kind": kind, "amount": str(count), "unit": "piece"}
        op = self._invoke(number, "restock" if kind == "receive" else "reserve", count * _PER_PIECE)
        self._write(op, client, chance, "stock-movements", body | {"reason": "as it goes"})

    def _write(
        self, op: int, client: Client, chance: random.Random, what: str, body: Json
    ) -> Json | None:
        """Retries a write at random members with one idempotency key until the response is
        definite. Returns the created object, if any."""
        key = {"Idempotency-Key": str(uuid.UUID(int=chance.getrandbits(128), version=4))}
        while not self._stopping.is_set():
            url = chance.choice(sorted(self._urls().values()))
            answer = _send(client, url, "POST", f"/bars/{self.bar.id}/{what}", body, key)
            if answer is None:
                pause(chance.uniform(0, THINK_S_MAX))
                continue
            if answer.status == 201 or answer.code in _TOO_FEW:
                self._end(op, Outcome.OK if answer.status == 201 else Outcome.REFUSED)
            else:
                self.wrong_answers.append(f"{what} at {url}: {answer.content[:300]!r}")
            return answer.body if answer.status == 201 else None
        return None

    def _invoke(self, number: int, kind: str, amount: int | None) -> int:
        with self._lock:
            return self._history.invoke(number, "stock", "limes", kind, amount)

    def _end(self, op: int, outcome: Outcome, output: int | None = None) -> None:
        with self._lock:
            self._history.end(op, outcome, output)


def _send(
    client: Client,
    url: str,
    method: str,
    path: str,
    body: Json | None = None,
    headers: dict[str, str] | None = None,
) -> ApiResponse | None:
    """Returns the response, or None after a transport error or a retryable status."""
    client.min_index = 0  # otherwise a stale member would wait to catch up, hiding the bug
    try:
        answer = client.request(method, path, json=body, headers=headers, base_url=url)
    except httpx.TransportError:
        return None
    return None if answer.status >= 500 or answer.status == 408 else answer
