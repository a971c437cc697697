"""Payments and till reports on three real nodes, with a leader failure during payment."""

import uuid
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import cycle
from random import Random

import httpx
import pytest

from bitebyte_e2e.api.bar import IngredientPlan, ProductPlan, open_bar, register_customers
from bitebyte_e2e.api.client import ApiResponse, Client, Json
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import wait_until

TAXES = [{"name": "GST", "rate_ppm": 50_000}, {"name": "QST", "rate_ppm": 99_750}]
SETTINGS = {
    "is_on": True,
    "prices_include_tax": False,
    "cash_step_minor": 5,
    "tax_classes": [{"name": "All", "taxes": TAXES}],
}
DRINKS = tuple(ProductPlan(f"For {n}", "All", n, {"Gin": "10"}) for n in (333, 895, 1249))


@dataclass
class Person:
    """A client that retries each request on the next node, with the same idempotency key."""

    cluster: Cluster
    client: Client
    slug: str

    def ask(
        self, target: str, body: Json | None = None, *, key: str = "", at: str = ""
    ) -> ApiResponse:
        method, path = target.split(" ")
        urls = cycle([at or self.client.base_url, *self.cluster.urls.values()])
        headers = {"Idempotency-Key": key or str(uuid.uuid4())}

        def attempt() -> ApiResponse | None:
            try:
                answer = self.client.request(
                    method,
                    f"/bars/{self.slug}{path}",
                    json=body,
                    headers=headers,
                    base_url=next(urls),
                )
            except httpx.TransportError:
                return None
            return None if answer.status == 503 else answer

        return wait_until(attempt, what=target)

    def do(self, target: str, body: Json | None = None) -> Json:
        answer = self.ask(target, body)
        assert answer.status < 300, answer.content
        return answer.body

    def every(self, path: str) -> list[Json]:
        return self.do(f"GET {path}?limit=200&consistency=linearizable")["items"]


@dataclass
class Place:
    owner: Person
    bartenders: list[Person]
    guests: list[Person]
    product_ids: list[str]

    def order(self, guest: int, drink: int, quantity: int) -> Json:
        line = {"product_id": self.product_ids[drink], "quantity": quantity}
        return self.guests[guest].do("POST /orders", {"lines": [line]})


@pytest.fixture
def place(cluster: Cluster) -> Iterator[Place]:
    slug, urls = f"till-{uuid.uuid4().hex[:8]}", cycle(cluster.urls.values())
    with Client(next(urls)) as client:
        bar = open_bar(
            client,
            slug=slug,
            ingredients=(IngredientPlan("Gin", "ml", "99000", "10"),),
            products=DRINKS,
        )
        tokens = [client.token, *register_customers(client, slug=slug, count=6)]
    owner, *others = (Person(cluster, Client(next(urls), token=one), slug) for one in tokens)
    owner.do("PUT /tab-settings", SETTINGS)
    for bartender in others[:2]:
        bartender.do("POST /staff", {"code": owner.do("POST /invitations", {})["code"]})
    yield Place(owner, others[:2], others[2:], list(bar.products.values()))
    for person in (owner, *others):
        person.client.close()


def paying(tab: Json, **fields: object) -> tuple[str, Json]:
    seen = {"amount_minor": tab["balance_minor"], "payments_seen": len(tab["payments"])}
    return f"POST /tabs/{tab['id']}/payments", {"method": "cash", **seen, **fields}


def restart_and_compare_state(cluster: Cluster, name: str) -> None:
    cluster.start(name)
    cluster.wait_ready()
    (state_hash,) = set(cluster.state_hashes(cluster.wait_settled()).values())
    assert state_hash is not None


def test_each_tab_is_paid_once_when_two_bartenders_race_during_a_failover(
    cluster: Cluster, place: Place
) -> None:
    """Both bartenders settle the same tabs without pausing, so the kill hits payments in flight."""
    place.order(0, 2, 7)
    (whole,) = place.owner.every("/tabs")
    place.owner.do(
        f"POST /tabs/{whole['id']}/splits", {"by": "even", "parts": 30, "version": whole["version"]}
    )
    tabs, leader = place.owner.every("/tabs"), cluster.wait_leader().name
    urls = [cluster.urls[leader], next(url for name, url in cluster.urls.items() if name != leader)]

    def settle(who: int, kills: bool) -> list[ApiResponse]:
        answers = list[ApiResponse]()
        for tab in tabs:
            answers.append(
                place.bartenders[who].ask(*paying(tab), key=f"{who}-{tab['id']}", at=urls[who])
            )
            if kills and len(answers) == 10:
                cluster.nodes[leader].send_kill()
        return answers

    with ThreadPoolExecutor(2) as pool:
        first, second = pool.map(settle, (0, 1), (False, True))
    cluster.nodes[leader].reap()
    restart_and_compare_state(cluster, leader)

    assert [{a.code, b.code} for a, b in zip(first, second, strict=True)] == [
        {None, "tab_paid_meanwhile"}
    ] * 30
    told = sorted((one.body for one in first + second if not one.code), key=lambda r: -r["number"])
    assert [one.is_replay for one in settle(0, False)] == [not one.code for one in first]
    assert sum(receipt["amount_minor"] for receipt in told) == whole["balance_minor"]
    for url in cluster.urls.values():
        place.owner.client.base_url = url
        assert place.owner.every("/receipts") == told


def settle_all(place: Place, random: Random, taken: Counter[str]) -> Json:
    """Splits one tab and pays all tabs. `taken` is computed independently of the responses."""
    bartender, receipt = random.choice(place.bartenders), {}
    tab = random.choice(bartender.every("/tabs"))
    bartender.do(
        f"POST /tabs/{tab['id']}/splits",
        {"by": "even", "parts": random.randint(2, 7), "version": tab["version"]},
    )
    for tab in bartender.every("/tabs"):
        method, tip = random.choice(["cash", "cash", "card", "transfer"]), random.randrange(300)
        receipt = bartender.do(*paying(tab, method=method, tip_minor=tip))
        exact = tab["balance_minor"] + tip
        taken[method] += round(exact / 5) * 5 if method == "cash" else exact
    return receipt


def test_till_report_has_no_cash_difference_after_300_orders_and_a_failover(
    cluster: Cluster, place: Place, seed: int
) -> None:
    random, owner, taken, net_minor = Random(seed), place.owner, Counter[str](), 0
    owner.do("POST /till/opening", {"float_minor": 15_000})
    for number in range(1, 301):
        order = place.order(random.randrange(4), random.randrange(3), random.randint(1, 3))
        if number % 17 == 0:
            assert owner.client.transition(order, "rejected").status == 200
        else:
            net_minor += order["total_minor"]
        if number % 30 == 0:
            last = settle_all(place, random, taken)
            if number == 150:
                leader = cluster.wait_leader().name
                cluster.kill(leader)
                owner.do(f"POST /receipts/{last['id']}/refunds", {"reason": "Flat"})
                taken[last["method"]] -= last["total_minor"]
                net_minor -= last["taxes"][0]["net_minor"]
                restart_and_compare_state(cluster, leader)
    owner.do("POST /till/movements", {"amount_minor": -1250, "reason": "Ice"})

    report = owner.do(
        "POST /till/reports", {"number": 1, "counted_minor": 15_000 + taken["cash"] - 1250}
    )
    assert (report["difference_minor"], report["unpaid_minor"], report["open_tab_count"]) == (
        0,
        0,
        0,
    ), seed
    assert {one["method"]: one["total_minor"] for one in report["methods"]} == taken, seed
    assert [sale["net_minor"] for sale in report["sales"]] == [net_minor], seed
    numbers = [receipt["number"] for receipt in owner.every("/receipts")]
    assert numbers == list(range(report["receipt_number_last"], 0, -1))
