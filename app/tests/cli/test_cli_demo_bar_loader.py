"""The demo loads its data through a real node's public API and every report agrees with it."""

import random
import threading
from collections.abc import Generator
from datetime import date, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest

from bitebyte.demo.api_client import Answer, PublicApi, Unreachable
from bitebyte.demo.bar_loader import BAR_SLUG, load_bar
from bitebyte.demo.history import DAYS, DELIVERY_DAYS_AGO, load_history, opening_time_ms
from bitebyte.demo.history_clock import HistoryClock
from bitebyte.demo.history_sales import LOW_INGREDIENT, evening_sales
from bitebyte.demo.plan import NodePlan, node_command
from bitebyte.demo.sample_data import ROUNDS, TABLES, load_sample_data, table_path
from bitebyte.demo.sized_drinks import SIZED_DRINKS
from bitebyte.demo.stock_file import priced_classics, stock_items
from bitebyte.domain.kernel.units import parse_quantity
from bitebyte.service.kernel.clock import SystemClock, time_text
from bitebyte_e2e.nodes.node_deaths import WatchedProcess
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components", order=2)


STOCK = stock_items()
LANGUAGES = ("zh-CN", "de", "es", "fr")


@pytest.fixture
def clock(tmp_path: Path) -> HistoryClock:
    clock = HistoryClock(tmp_path)
    clock.set(opening_time_ms(SystemClock().now_ms()))
    return clock


@pytest.fixture
def node_url(tmp_path: Path, clock: HistoryClock) -> Generator[str]:
    """Starts a single-node cluster in a subprocess with its own PostgreSQL, and yields its URL."""
    http, peer, admin = free_ports(3)
    plan = NodePlan(
        name="node-1",
        member_id=random.getrandbits(62) + 1,
        http_port=http,
        peer_port=peer,
        admin_port=admin,
        data_dir=tmp_path / "node-1",
    )
    plan.data_dir.mkdir()
    command = node_command(
        plan,
        [plan],
        cluster_id=7,
        site_dir=None,
        entry="--bootstrap",
        follows_history_clock=True,
    )
    node = WatchedProcess(command, name=plan.name, output=plan.log_path)
    try:
        yield plan.url
    finally:
        node.terminate()
        node.wait(DEADLINE_S)


class InterruptedApi(PublicApi):
    """Fails every request after the first `calls_max`, as if the demo had been stopped."""

    def __init__(self, url: str, *, calls_max: int) -> None:
        super().__init__([url], deadline_s=DEADLINE_S, stopping=threading.Event())
        self._calls_left = calls_max
        self._counting = threading.Lock()

    def request(
        self,
        method: str,
        path: str,
        *,
        json: object = None,
        csv: bytes | None = None,
        idempotency_key: str | None = None,
        if_match: str | None = None,
    ) -> Answer:
        with self._counting:
            self._calls_left -= 1
            if self._calls_left < 0:
                raise Unreachable("interrupted")
        return super().request(
            method,
            path,
            json=json,
            csv=csv,
            idempotency_key=idempotency_key,
            if_match=if_match,
        )


def items(api: PublicApi, path: str) -> list[Any]:
    """Returns the items from all pages of a list endpoint."""
    found: list[dict[str, object]] = []
    cursor = ""
    while True:
        answer = api.request("GET", f"{path}?consistency=linearizable&limit=100{cursor}")
        assert answer.status == 200, answer.text
        page = answer.field("items")
        assert isinstance(page, list)
        found += page
        if answer.field("next_cursor") is None:
            return found
        cursor = f"&cursor={answer.field('next_cursor')}"


def assert_bar_matches_demo_files(api: PublicApi) -> None:
    ingredients = {str(one["name"]): one for one in items(api, f"/bars/{BAR_SLUG}/ingredients")}
    assert set(ingredients) == {item.ingredient for item in STOCK}
    for item in STOCK:
        shown = ingredients[item.ingredient]
        assert shown["tracking"] == item.tracking, item.ingredient
        stock, threshold = shown["stock"], shown["low_stock_threshold"]
        assert isinstance(stock, dict)
        expected = parse_quantity(item.stock, item.unit).base if item.stock else 0
        assert stock["on_hand"]["base"] == expected, item.ingredient
        if item.threshold:
            assert isinstance(threshold, dict)
            assert threshold["base"] == parse_quantity(item.threshold, item.unit).base
        else:
            assert shown["threshold_source"] == "automatic", item.ingredient
    movements = items(api, f"/bars/{BAR_SLUG}/stock-movements")
    assert len(movements) == sum(item.tracking == "exact" for item in STOCK)
    assert items(api, f"/bars/{BAR_SLUG}/alerts") == [], "the bar opens without an alert"
    menu = api.request("GET", f"/bars/{BAR_SLUG}/menu?consistency=linearizable")
    sections = menu.field("sections")
    assert isinstance(sections, list)
    drinks = [drink for section in sections for drink in section["products"]]
    classic_count = len(priced_classics())
    assert len(drinks) == classic_count + len(SIZED_DRINKS)
    assert all(drink["available"] for drink in drinks)
    left = {drink["name"]: drink["servings_left"] for drink in drinks}
    assert left.pop("Bellini") == 5
    assert all(servings is None or servings >= 20 for servings in left.values())
    for drink in drinks:
        assert {one["locale"] for one in drink["translations"]} == {*LANGUAGES}, drink["name"]
    assert all(section["translations"] for section in sections)
    texts = menu.field("ingredient_translations")
    assert isinstance(texts, list)
    assert {"text": "Gin", "translations": [{"locale": "zh-CN", "name": "金酒"}]} in texts


def assert_search_handles_allergens_and_negation(api: PublicApi) -> None:
    def found(words: str, more: str = "") -> set[str]:
        path = f"/bars/{BAR_SLUG}/menu/search?limit=100&q={quote(words)}{more}"
        drinks: Any = api.request("GET", path).field("items")
        return {drink["name"] for drink in drinks}

    with_egg = {"Whiskey Sour", "Amaretto Sour", "Pisco Sour", "Clover Club", "White Lady"}
    assert found("egg") == found("eggs") == found("Eiweiß") == with_egg
    assert found("no egg") == found("", "&without=eggs") == found("") - with_egg
    dry = found("", "&section=Without%20Alcohol")
    assert len(dry) == 6
    assert found("No alcohol") == found("mocktails") == found("", "&alcohol_free=true") == dry
    assert found("不喝酒") == found("sin licor") == found("I'm driving") == dry
    assert found("something with gin") == found("gin xyzzy") == found("ginebra") == found("gin")
    assert found("rum or vodka") == found("rum") | found("vodka")


def assert_low_bottles_alert_three_drinks_ahead(api: PublicApi) -> None:
    """The history leaves one bottle low, and the manual's two Bellinis add another."""
    bar = f"/bars/{BAR_SLUG}"
    sections: Any = api.request("GET", f"{bar}/menu").field("sections")
    [bellini] = (x for section in sections for x in section["products"] if x["name"] == "Bellini")
    order = {"lines": [{"product_id": bellini["id"], "quantity": 2}]}
    placed = api.request("POST", f"{bar}/orders", json=order, idempotency_key="two-bellinis")
    assert placed.status == 201, placed.text
    path = f"{bar}/stock-levels?alerted=true&consistency=linearizable"
    levels: Any = api.request("GET", path).field("items")
    left = {level["name"]: level["drinks_left"] for level in levels}
    assert left == {LOW_INGREDIENT: 3, "White peach purée": 3}


def report(api: PublicApi, name: str) -> Any:
    answer = api.request("GET", f"/bars/{BAR_SLUG}/reports/{name}")
    assert answer.status == 200, answer.text
    return answer.body


def assert_sales_closings_and_receipts_agree(api: PublicApi) -> None:
    bar = f"/bars/{BAR_SLUG}"
    today = date.fromisoformat(report(api, "sales")["last_day"])
    days = [today - timedelta(days=ago) for ago in range(DAYS, 0, -1)]
    sales = report(api, f"sales?from={days[0]}&to={today}")["days"]
    closings = items(api, f"{bar}/till/reports")[::-1]
    receipts = items(api, f"{bar}/receipts")
    for day, sold, closing in zip(days, sales, closings, strict=True):
        assert sold["business_day"] == closing["business_day"] == str(day)
        assert closing["opened_at"].startswith(str(day)), "log time follows the history clock"
        assert sold["orders"] == len(evening_sales(day))
        paid_minor = sum(one["total_minor"] for one in receipts if one["business_day"] == str(day))
        assert paid_minor == closing["collected_minor"] == sold["collected_minor"] > 0
        assert closing["unpaid_minor"] == 0
    assert items(api, f"{bar}/tabs") == []
    for figure in ("comps_minor", "discounts_minor", "refunds_minor", "tips_minor", "tax_minor"):
        assert any(sold[figure] for sold in sales[-6:]), figure


def assert_every_report_has_data(api: PublicApi) -> None:
    assert len({one["hour"] for one in report(api, "sales-by-hour")["hours"]}) >= 6
    choices = report(api, "choices")
    assert choices["options"]
    assert choices["price_rules"]
    assert report(api, "stock-use")["variance_cost_minor"]
    assert report(api, "waste")["cost_minor"] > 0
    for drink in report(api, "menu")["products"]:
        assert 0 < drink["cost_minor"] < drink["price_minor"] / 2, drink["name"]
        assert drink["makeable"], drink["name"]
    assert len(items(api, f"/bars/{BAR_SLUG}/deliveries")) == len(DELIVERY_DAYS_AGO)
    ingredients = items(api, f"/bars/{BAR_SLUG}/ingredients")
    assert [one["name"] for one in ingredients if one["is_low"]] == [LOW_INGREDIENT]


def assert_sample_orders_are_loaded(api: PublicApi, *, since_ms: int) -> None:
    bar, since = f"/bars/{BAR_SLUG}", time_text(since_ms)
    orders = [
        (one["customer_name"], one["status"])
        for one in items(api, f"{bar}/orders")
        if one["placed_at"] >= since
    ]
    assert orders[::-1] == [(one.guest, one.status) for one in ROUNDS]
    paid = sum(bool(one.paid_by) for one in ROUNDS)
    assert sum(one["at"] >= since for one in items(api, f"{bar}/receipts")) == paid
    assert len(items(api, f"{bar}/tabs")) == len(ROUNDS) - paid
    assert len(items(api, f"{bar}/tables")) == len(TABLES)
    assert "Happy hour" in api.request("GET", f"{bar}/menu").content.decode()
    assert "Negroni" in api.request("GET", f"{bar}/reports/sales").content.decode()
    api.token = None  # A restarted demo has no session.
    assert (table_path(api) or "").startswith(f"{bar}/tables/")


def test_demo_data_loads_and_interrupted_stocking_resumes_without_duplicates(
    node_url: str, clock: HistoryClock
) -> None:
    for calls_max in (5, 60):
        interrupted = InterruptedApi(node_url, calls_max=calls_max)
        with pytest.raises(Unreachable, match="interrupted"):
            load_bar(interrupted)
    api = PublicApi([node_url], deadline_s=DEADLINE_S, stopping=threading.Event())
    for _ in range(2):
        load_bar(api)
        assert_bar_matches_demo_files(api)
    assert_search_handles_allergens_and_negation(api)

    now_ms = SystemClock().now_ms()
    load_history(api, clock, now_ms=now_ms)
    assert_sales_closings_and_receipts_agree(api)
    assert_every_report_has_data(api)

    since_ms = clock.now_ms()
    load_sample_data(api, clock, now_ms=SystemClock().now_ms())
    assert clock.now_ms() >= now_ms
    assert_sample_orders_are_loaded(api, since_ms=since_ms)
    assert_low_bottles_alert_three_drinks_ahead(api)
