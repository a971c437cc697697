"""Sends far more concurrent orders than there are servings, to all nodes."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from bitebyte_e2e.api.bar import (
    IngredientPlan,
    ProductPlan,
    open_bar,
    register_customers,
    zone_at_noon,
)
from bitebyte_e2e.api.client import ApiResponse, Client, Json
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import pause

SERVING_ML = 40
REPEATS_MAX = 50
REPEAT_AFTER_S = 0.1
"""The pause before a retry after a 503. The idempotency key makes the retry safe."""


@dataclass(frozen=True)
class ContentionResult:
    """The responses and final state after many orders competed for limited stock."""

    winners: tuple[Json, ...]
    """The confirmed orders, as their responses described them."""
    refusals: Counter[tuple[int, str | None, str]]
    """Counts the refusals by HTTP status, error code and missing ingredient."""
    queue: tuple[Json, ...]
    """The bar's stored orders, which are the same on every node."""
    stock: Json
    """The final stock of the bar's only ingredient."""


def run_contended_orders(
    cluster: Cluster, *, slug: str, attempts: int, servings: int, at_once: int
) -> ContentionResult:
    """Sends `attempts` single-drink orders with distinct idempotency keys. `at_once` concurrent
    customers spread them over all nodes."""
    keg = IngredientPlan("Keg", "ml", str(servings * SERVING_ML), "1")
    pint = ProductPlan("Pint", "Beer", 500, {"Keg": str(SERVING_ML)})
    urls = sorted(cluster.urls.values())
    with Client(urls[0]) as client:
        bar = open_bar(
            client, slug=slug, ingredients=(keg,), products=(pint,), timezone=zone_at_noon()
        )
        merchant_token = str(client.token)
        tokens = register_customers(client, slug=slug, count=at_once)
    body: Json = {"lines": [{"product_id": bar.products["Pint"], "quantity": 1}]}

    def one_customer(number: int) -> list[ApiResponse]:
        with Client(urls[0], token=tokens[number]) as client:
            return [
                _order(client, bar.id, body, f"rush-{attempt}", urls[attempt % len(urls)])
                for attempt in range(number, attempts, at_once)
            ]

    with ThreadPoolExecutor(at_once) as pool:
        answers = [answer for some in pool.map(one_customer, range(at_once)) for answer in some]
    assert len(answers) == attempts
    seen = list[tuple[tuple[Json, ...], Json]]()
    for url in urls:
        with Client(url, token=merchant_token) as merchant:
            merchant.min_index = max(answer.index or 0 for answer in answers)
            (ingredient,) = merchant.every(f"/bars/{bar.id}/ingredients")
            seen.append((tuple(merchant.every(f"/bars/{bar.id}/orders")), ingredient["stock"]))
    assert seen == [seen[0]] * len(urls), "the nodes' responses differ"
    return ContentionResult(
        winners=tuple(answer.body for answer in answers if answer.status == 201),
        refusals=Counter(
            (answer.status, answer.code, _names_short(answer))
            for answer in answers
            if answer.status != 201
        ),
        queue=seen[0][0],
        stock=seen[0][1],
    )


def check_contention(result: ContentionResult, *, attempts: int, servings: int) -> None:
    """Checks that exactly `servings` orders succeeded, that all others got a 409, and that the
    stock adds up."""
    assert len(result.winners) == servings
    assert result.refusals == {(409, "insufficient_stock", "Keg"): attempts - servings}
    assert {order["id"] for order in result.queue} == {order["id"] for order in result.winners}
    assert len(result.queue) == servings
    assert sorted(order["number"] for order in result.queue) == list(range(1, servings + 1))
    base = servings * SERVING_ML * 1000
    held = {name: quantity["base"] for name, quantity in result.stock.items()}
    assert (held["on_hand"], held["reserved"], held["available"]) == (base, base, 0)


def _order(client: Client, bar_id: str, body: Json, key: str, url: str) -> ApiResponse:
    for _ in range(REPEATS_MAX):
        answer = client.place_order(bar_id, body, key=key, base_url=url)
        if answer.status != 503:
            return answer
        pause(REPEAT_AFTER_S)
    raise AssertionError(f"no definite answer after {REPEATS_MAX} tries")


def _names_short(answer: ApiResponse) -> str:
    return ", ".join(short["name"] for short in answer.body.get("shortages", ()))
