"""Tests that reports add up and agree with the underlying orders and stock ledger."""

import csv
import io
from collections import Counter
from collections.abc import AsyncIterator, Iterable
from typing import Any

import pytest
from api_scene import Bar, BarScene, Http, advance, device, open_bar, order, sign_up
from tab_counter import open_counter

COLUMN_OF = {
    "placed": "open",
    "accepted": "open",
    "preparing": "open",
    "ready": "sold",
    "completed": "sold",
    "cancelled": "cancelled",
    "rejected": "rejected",
    "abandoned": "abandoned",
}
COLUMNS = ("sold", "revenue_minor", "open", "cancelled", "rejected", "expired", "abandoned")
PERIOD = ("first_day", "last_day", "currency")
PACK = {
    "conversions": [{"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}],
    "pack": {"unit": "bottle", "price_minor": 2_100},
}


@pytest.fixture(scope="module")
async def merchant(base_url: str) -> AsyncIterator[Http]:
    async with device(base_url) as client:
        yield await sign_up(Http(client), "merchant")


@pytest.fixture(scope="module")
async def bar(merchant: Http) -> Bar:
    """A bar with orders in most statuses, 200 ml of spilt gin, and a stocktake that found 300 ml
    missing. Tests must not change it."""
    bar = await open_bar(merchant)
    await merchant.send("PATCH", f"/ingredients/{bar.gin}", PACK)
    made = ("accepted", "preparing", "ready")
    for steps, more in (
        ((), {}),
        (made, {}),
        ((*made, "completed"), {}),
        ((*made, "abandoned"), {}),
        (("rejected",), {"reason": "closed"}),
        (("accepted", "cancelled"), {}),
        (("accepted", "preparing", "cancelled"), {"disposition": "waste", "reason": "wrong drink"}),
    ):
        for product_id, quantity in ((bar.martini, 2), (bar.gin_and_tonic, 1)):
            placed = await order(merchant, bar.slug, product_id, quantity)
            await advance(merchant, placed, *steps, **more)
    spilt = {"ingredient_id": bar.gin, "kind": "waste", "amount": "200", "unit": "ml"}
    await merchant.post(f"/bars/{bar.slug}/stock-movements", {**spilt, "reason": "=spilt"})
    gin = await merchant.get(f"/ingredients/{bar.gin}")
    counted = str(int(gin["stock"]["on_hand"]["amount"]) - 300)
    stocktake = await merchant.post(f"/bars/{bar.slug}/stocktakes")
    count = {"ingredient_id": bar.gin, "amount": counted, "unit": "ml"}
    path = f"/stocktakes/{stocktake['id']}/counts"
    await merchant.post(path, {"counts": [count]}, status=200)
    return bar


def summed(rows: Iterable[dict[str, Any]]) -> dict[str, int]:
    rows = list(rows)
    return {column: sum(row[column] for row in rows) for column in COLUMNS}


async def test_sales_report_matches_the_orders_by_day_section_and_product(
    merchant: Http, bar: Bar
) -> None:
    report = await merchant.get(f"/bars/{bar.slug}/reports/sales")
    orders = (await merchant.get(f"/bars/{bar.slug}/orders?limit=100"))["items"]
    expected = Counter[tuple[str, str]]()
    for one in orders:
        (line,) = one["lines"]
        column = COLUMN_OF[one["status"]]
        expected[line["name"], column] += line["quantity"]
        if column == "sold":
            expected[line["name"], "revenue_minor"] += one["total_minor"]
    for product in report["products"]:
        told = {column: product[column] for column in COLUMNS}
        assert told == {column: expected[product["name"], column] for column in COLUMNS}
    assert {one["name"] for one in report["products"]} == {"Martini", "Gin & Tonic"}
    total = {column: report["total"][column] for column in COLUMNS}
    assert total["revenue_minor"] == 2 * (2 * 1100 + 900)
    for rows in (report["days"], report["sections"], report["products"]):
        assert summed(rows) == total
    assert report["total"]["orders"] == sum(day["orders"] for day in report["days"]) == len(orders)
    assert {day["business_day"] for day in report["days"]} == {
        one["business_day"] for one in orders
    }
    assert report["currency"] == "EUR"


async def test_sales_by_hour_add_up_to_the_sales_report(merchant: Http, bar: Bar) -> None:
    path = f"/bars/{bar.slug}/reports"
    sales = await merchant.get(f"{path}/sales")
    hourly = await merchant.get(
        f"{path}/sales-by-hour?first_day={sales['first_day']}&last_day={sales['last_day']}"
    )
    assert {**hourly, "hours": 0} == {**{name: sales[name] for name in PERIOD}, "hours": 0}
    for column in ("sold", "revenue_minor"):
        assert sum(hour[column] for hour in hourly["hours"]) == sales["total"][column]
    assert sum(hour["orders"] for hour in hourly["hours"]) == 4
    assert sales["total"]["orders_sold"] == sum(day["orders_sold"] for day in sales["days"]) == 4
    answer = await merchant.send("GET", f"{path}/sales-by-hour?first_day=2026-01-01")
    assert answer.json()["errors"][0]["pointer"] == "/last_day"


async def test_stock_use_report_matches_the_ledger_and_adds_up(merchant: Http, bar: Bar) -> None:
    report = await merchant.get(f"/bars/{bar.slug}/reports/stock-use")
    (gin,) = [item for item in report["items"] if item["ingredient_id"] == bar.gin]
    base = {name: gin[name]["base"] for name in gin if isinstance(gin[name], dict)}
    moved = Counter[str]()
    for movement in (await merchant.get(f"/bars/{bar.slug}/stock-movements?limit=200"))["items"]:
        if movement["ingredient_id"] == bar.gin:
            moved[movement["kind"]] += movement["delta_base"]
    assert base["received"] == moved["receive"]
    uncollected = 2 * 60_000 + 50_000
    assert base["expected_use"] == -moved["consume"] - uncollected == 340_000
    assert base["wasted"] == -moved["waste"] + uncollected
    assert base["variance"] == moved["count"] == -300_000
    in_the_end = await merchant.get(f"/ingredients/{bar.gin}")
    assert base["closing"] == in_the_end["stock"]["on_hand"]["base"]
    came = base["opening"] + base["received"] + base["adjusted"] + base["variance"]
    assert base["closing"] == came - base["expected_use"] - base["wasted"]
    assert gin["variance_cost_minor"] == report["variance_cost_minor"] == 900


async def test_waste_report_lists_reasons_and_costs(merchant: Http, bar: Bar) -> None:
    report = await merchant.get(f"/bars/{bar.slug}/reports/waste")
    told = {
        (one["reason"], one["quantity"]["amount"], one["cost_minor"]) for one in report["items"]
    }
    assert told >= {
        ("=spilt", "200", 600),
        ("wrong drink", "170", 510),
        ("Not picked up", "170", 510),
    }
    assert report["cost_minor"] == sum(one["cost_minor"] or 0 for one in report["items"]) == 1_620
    used = await merchant.get(f"/bars/{bar.slug}/reports/stock-use")
    wasted = {one["name"]: one["wasted"]["base"] for one in used["items"]}
    assert sum(one["quantity"]["base"] for one in report["items"]) == sum(wasted.values())


async def test_reports_can_be_exported_as_csv(merchant: Http, bar: Bar) -> None:
    async def table(query: str) -> list[dict[str, str]]:
        answer = await merchant.send("GET", f"/bars/{bar.slug}/reports/{query}&format=csv")
        assert answer.headers["content-type"].startswith("text/csv")
        assert bar.slug in answer.headers["content-disposition"]
        return list(csv.DictReader(io.StringIO(answer.text)))

    for by in ("day", "section", "product"):
        rows = await table(f"sales?by={by}")
        assert sum(int(row["revenue_minor"]) for row in rows) == 6_200
        assert {row["currency"] for row in rows} == {"EUR"}
    (gin,) = [row for row in await table("stock-use?") if row["name"] == "Gin"]
    assert (gin["variance"], gin["unit"], gin["variance_cost_minor"]) == ("-300", "ml", "900")
    assert "'=spilt" in {row["reason"] for row in await table("waste?")}
    for report in ("sales", "stock-use", "waste"):
        plain, marked = [next(iter((await table(f"{report}?{q}"))[0])) for q in ("", "bom=true")]
        assert (plain[0].isalpha(), marked) == (True, f"\ufeff{plain}")


async def test_report_is_empty_for_a_period_without_orders_and_refuses_an_invalid_period(
    scene: BarScene,
) -> None:
    path = f"/bars/{scene.bar.slug}/reports/sales"
    past = await scene.merchant.get(f"{path}?from=2020-01-01&to=2020-12-31")
    assert (past["first_day"], past["last_day"]) == ("2020-01-01", "2020-12-31")
    assert past["days"] == past["products"] == []
    assert past["total"]["orders"] == 0
    for query, pointer in {
        "from=2020-01-01": "/to",
        "to=2020-01-01": "/from",
        "from=2020-01-02&to=2020-01-01": "/to",
        "from=2020-01-01&to=2021-01-01": "/to",
        "from=2020-02-30&to=2020-03-01": "/from",
        "from=20200101&to=2020-03-01": "/from",
        "from=9999-12-31&to=9999-12-31": "/from",
    }.items():
        answer = await scene.merchant.send("GET", f"{path}?{query}")
        assert answer.status_code == 422, query
        assert answer.json()["errors"][0]["pointer"] == pointer, query


async def test_refunds_due_are_reported_apart_from_what_other_tabs_owe(scene: BarScene) -> None:
    counter = await open_counter(scene)
    await counter.pay(await counter.drink(3))
    (paid,) = (await counter.do("GET /orders"))["items"]
    await advance(scene.merchant, paid, "rejected", reason="closed")
    await counter.drink(by=scene.other_merchant)
    report = await counter.do("GET /reports/sales")
    assert (report["refunds_due_minor"], report["total"]["open_tabs_minor"]) == (2700, 900 - 2700)
