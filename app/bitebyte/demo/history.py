"""Gives a new demo bar two weeks of sales, deliveries, waste and daily reports.

Each step moves the history clock forward and then uses the public API, so the books are kept by the
same code as in a real bar.
"""

from collections.abc import Callable, Iterator, Sequence
from datetime import date, datetime, time, timedelta
from functools import partial
from typing import Any, Final
from zoneinfo import ZoneInfo

from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.bar_loader import (
    BAR_NAME,
    BAR_PATH,
    DAY_BEGINS_AT,
    TIMEZONE,
    by_name,
    on_hand,
    send,
    sign_in,
)
from bitebyte.demo.history_clock import HistoryClock
from bitebyte.demo.history_sales import LOW_INGREDIENT, OPENS_AT_HOUR, Line, Sale, evening_sales
from bitebyte.demo.stock_file import stock_items
from bitebyte.domain.kernel.units import parse_quantity

DAYS: Final = 14
SERVICE_MINUTES: Final = 10
"""How long before the present today's orders begin."""
FLOAT_MINOR: Final = 15_000
HAPPY_HOURS: Final = 3
_WEEKDAYS: Final = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
DELIVERY_DAYS_AGO: Final = (11, 8, 6, 3, 1)
STOCKTAKE_DAYS_AGO: Final = 4
_MISSING_ML: Final = {"Gin": 140, "Campari": 60, "Vodka": 90, "Bourbon": 45, "White rum": 0}
_WASTE: Final = {
    12: ("Lime juice", "400", "ml", "Expired"),
    9: ("Mint", "80", "leaf", "Wilted"),
    6: ("Prosecco", "750", "ml", "Broken bottle"),
    3: ("Lemon juice", "300", "ml", "Expired"),
    1: ("Mint", "60", "leaf", "Wilted"),
}
"""The ingredient, amount, unit and reason, by the number of days before today."""
_CASH_OVER_MINOR: Final = {10: -200, 5: 50, 2: -150}

_SOLD_OUT: Final = ("insufficient_stock", "product_not_available")


def opening_time_ms(now_ms: int) -> int:
    """Returns the time at which the bar is set up: noon on the day before its first evening."""
    return _time_ms(_business_day(now_ms) - timedelta(days=DAYS + 1), 12)


def earlier_today_ms(now_ms: int, *, minutes: int) -> int:
    """Returns the time `minutes` ago, or the start of the business day if that is later."""
    begin_ms = _time_ms(_business_day(now_ms), time.fromisoformat(DAY_BEGINS_AT).hour)
    return max(now_ms - minutes * 60_000, begin_ms)


def load_history(api: PublicApi, clock: HistoryClock, *, now_ms: int) -> None:
    """Loads the evenings before the business day of `now_ms`, and leaves the clock shortly before
    it. `api` must be signed in as the owner, and is again afterwards. Raises DemoError or OSError.
    """
    tab_settings = {
        "is_on": True,
        "tax_classes": [{"name": "Standard", "taxes": [{"name": "VAT", "rate_ppm": 190_000}]}],
        "tip_percents": [5, 10, 15],
        "seller": {"name": BAR_NAME, "country": "DE", "footer": "Sample data, not a real receipt."},
    }
    send(api, "PUT", f"{BAR_PATH}/tab-settings", tab_settings)
    set_happy_hour(api, OPENS_AT_HOUR)
    owner, today = _Owner(api), _business_day(now_ms)
    for days_ago in range(DAYS, 0, -1):
        day = today - timedelta(days=days_ago)
        for hour, step in owner.evening(day, days_ago):
            at_ms = _time_ms(day, hour)
            clock.set(at_ms)
            step(f"demo-history-{at_ms}")
    clock.set(earlier_today_ms(now_ms, minutes=SERVICE_MINUTES))
    sign_in(api)


def open_till(api: PublicApi, key: str) -> None:
    send(api, "POST", f"{BAR_PATH}/till/opening", {"float_minor": FLOAT_MINOR}, key=key)


def set_happy_hour(api: PublicApi, hour: int) -> None:
    """Replaces the price rules with a daily happy hour that starts at `hour`, local time."""
    until = (hour + HAPPY_HOURS) % 24
    times = {"days": _WEEKDAYS, "from": f"{hour:02}:00", "until": f"{until:02}:00"}
    rule = {
        "name": "Happy hour",
        "kind": "percent_off",
        "percent": 20,
        "sections": ["Stirred & Strong", "Aperitivo & Sparkling"],
        "hours": [times],
    }
    pints = {"name": "Happy hour", "kind": "fixed_price", "price": "5", "sizes": ["Pint"]}
    send(api, "PUT", f"{BAR_PATH}/price-rules", {"rules": [rule, pints | {"hours": [times]}]})


class _Owner:
    """The owner's work on one evening after another. Each step takes an idempotency key."""

    def __init__(self, api: PublicApi) -> None:
        self._api = api
        self._drinks = by_name(api, f"{BAR_PATH}/products")

    def evening(self, day: date, days_ago: int) -> Iterator[tuple[float, Callable[[str], None]]]:
        """Yields the steps in chronological order, each with its hour as in `Sale.hour`."""
        yield 16, lambda _: sign_in(self._api)
        if days_ago == STOCKTAKE_DAYS_AGO:
            yield 16.25, lambda _: self._count_stock()
        if days_ago in DELIVERY_DAYS_AGO:
            yield 16.5, self._receive_delivery
        if days_ago in _WASTE:
            yield 16.75, partial(self._record_waste, *_WASTE[days_ago])
        yield OPENS_AT_HOUR, partial(open_till, self._api)
        for sale in evening_sales(day):
            yield sale.hour, partial(self._sell, sale)
        yield 25, partial(self._close_till, _CASH_OVER_MINOR.get(days_ago, 0))

    def _sell(self, sale: Sale, key: str) -> None:
        order = {"lines": [self._line(line) for line in sale.lines]}
        quote = send(self._api, "POST", f"{BAR_PATH}/sales/quotes", order, unless=_SOLD_OUT)
        if quote is None:
            return
        is_on_tab = sale.adjustment in ("treat", "discount")
        terms = (
            {"tab_name": "Counter"}
            if is_on_tab
            else {"payment": _payment(sale, quote["total_minor"])}
        )
        sold = self._post("sales", {**order, **terms, "is_served": True}, key, unless=_SOLD_OUT)
        if sold is not None and sale.adjustment is not None:
            self._adjust(sale, sold, key)

    def _line(self, line: Line) -> dict[str, object]:
        choices = [{"group": line.option[0], "options": [line.option[1]]}] if line.option else []
        drink_id = self._drinks[line.drink]["id"]
        return {"product_id": drink_id, "quantity": line.quantity, "choices": choices}

    def _adjust(self, sale: Sale, sold: Any, key: str) -> None:
        """Refunds the first drink of a paid sale, or comps or discounts it and settles the tab."""
        tab_path = f"tabs/{sold['tab']['id']}"
        first = {"lines": [sold["tab"]["lines"][0]["number"]]}
        if sale.adjustment == "refund":
            path = f"receipts/{sold['receipt']['id']}/refunds"
            self._post(path, {**first, "reason": "Wrong drink"}, f"{key}-refund")
            return
        correction = {**first, "kind": sale.adjustment, "reason": "Birthday"}
        if sale.adjustment == "discount":
            correction |= {"amount_minor": 300, "reason": "Regular guest"}
        tab = self._post(f"{tab_path}/corrections", correction, f"{key}-correction")
        if tab["balance_minor"]:
            payment = {**_payment(sale, tab["balance_minor"]), "payments_seen": 0}
            self._post(f"{tab_path}/payments", payment, f"{key}-payment")

    def _close_till(self, over_minor: int, key: str) -> None:
        till = send(self._api, "GET", f"{BAR_PATH}/till")
        count = {
            "number": till["number"],
            "counted_minor": till["expected_minor"] + over_minor,
            "left_minor": FLOAT_MINOR,
        }
        self._post("till/reports", count, key)

    def _receive_delivery(self, key: str) -> None:
        """Refills each ingredient to its opening stock, to the nearest whole pack."""
        ingredients, lines = self._ingredients(), list[object]()
        for item in stock_items():
            if not item.stock or item.ingredient == LOW_INGREDIENT:
                continue
            ingredient = ingredients[item.ingredient]
            used = parse_quantity(item.stock, item.unit).base - on_hand(ingredient)
            packs = round(used / parse_quantity(item.pack_size, item.unit).base)
            if packs > 0:
                cost_minor = packs * int(item.pack_price_minor)
                bought = {"amount": str(packs), "unit": item.pack, "cost_minor": cost_minor}
                lines.append({"ingredient_id": ingredient["id"], **bought})
        if lines:
            self._post("deliveries", {"lines": lines}, key)

    def _record_waste(self, name: str, amount: str, unit: str, reason: str, key: str) -> None:
        movement = {"kind": "waste", "amount": amount, "unit": unit, "reason": reason}
        ingredient_id = self._ingredients()[name]["id"]
        self._post("stock-movements", {"ingredient_id": ingredient_id, **movement}, key)

    def _count_stock(self) -> None:
        """Counts the most poured spirits, and finds a little of each missing."""
        api, ingredients = self._api, self._ingredients()
        stocktake = send(api, "POST", f"{BAR_PATH}/stocktakes")
        counts = [
            {
                "ingredient_id": ingredients[name]["id"],
                "amount": str(max(0, on_hand(ingredients[name]) // 1000 - missing_ml)),
                "unit": "ml",
            }
            for name, missing_ml in _MISSING_ML.items()
        ]
        send(api, "POST", f"/stocktakes/{stocktake['id']}/counts", {"counts": counts})
        send(api, "POST", f"/stocktakes/{stocktake['id']}/finish")

    def _ingredients(self) -> dict[str, Any]:
        return by_name(self._api, f"{BAR_PATH}/ingredients")

    def _post(self, path: str, body: object, key: str, *, unless: Sequence[str] = ()) -> Any:
        return send(self._api, "POST", f"{BAR_PATH}/{path}", body, unless=unless, key=key)


def _payment(sale: Sale, amount_minor: int) -> dict[str, object]:
    tip_minor = 50 * round(amount_minor * sale.tip_percent / 100 / 50)
    return {"method": sale.method, "amount_minor": amount_minor, "tip_minor": tip_minor}


def _business_day(at_ms: int) -> date:
    local = datetime.fromtimestamp(at_ms // 1000, ZoneInfo(TIMEZONE))
    return local.date() - timedelta(days=int(local.time() < time.fromisoformat(DAY_BEGINS_AT)))


def _time_ms(day: date, hour: float) -> int:
    local = datetime.combine(day, time(), ZoneInfo(TIMEZONE)) + timedelta(hours=hour)
    return int(local.timestamp()) * 1000
