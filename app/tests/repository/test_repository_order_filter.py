"""The order history's filters follow stored business days, and every name of a drink."""

import pytest
from msgspec.structs import replace
from repository_examples import BAR_ID, CUSTOMER_ID, build_order, build_product, numbered_id

from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.menu.product_details import ProductDetails, Translation
from bitebyte.domain.orders.order import Order
from bitebyte.repository.database import Database
from bitebyte.repository.reads.order_filter import OrderFilter
from bitebyte.repository.types import AppliedEntry, FlushBatch


async def store(database: Database, *rows: Entity) -> None:
    await database.state.flush(FlushBatch(rows, (AppliedEntry(1, bytes(32), ()),), 1, bytes(32), 1))


@pytest.mark.parametrize("oldest_first", [False, True])
async def test_a_period_pages_through_its_days_even_if_their_times_overlap(
    database: Database, oldest_first: bool
) -> None:
    orders = [
        replace(
            build_order(numbered_id(600 + n), status=("ready", "completed")[n % 2], placed_at_ms=n),
            business_day=f"2026-11-{day}",
        )
        for n, day in enumerate((20, 21, 20, 21, 23, 24, 23, 24))
    ]
    await store(database, *orders)
    wanted = OrderFilter(days=("2026-11-21", "2026-11-23"))

    found, cursor = list[Order](), None
    for _ in range(2):
        page = await database.queries.orders_of_bar(
            BAR_ID, (), 2, cursor, oldest_first=oldest_first, wanted=wanted
        )
        found, cursor = [*found, *page.items], page.next_cursor

    assert cursor is None
    assert found == [orders[n] for n in sorted((1, 3, 4, 6), reverse=not oldest_first)]


async def test_a_drink_is_found_as_sold_renamed_and_translated(database: Database) -> None:
    order, details = build_order(), ProductDetails(translations=(Translation("zh-CN", "尼格罗尼"),))
    await store(database, order, replace(build_product(), name="House Bitter", details=details))

    for drink, count in {"negroni": 1, "bitter house": 1, "尼格": 1, "no ice": 0, "zh": 0}.items():
        wanted = OrderFilter(drink=drink)
        of_bar = await database.queries.orders_of_bar(BAR_ID, (), 9, wanted=wanted)
        own = await database.queries.orders_of_customer(CUSTOMER_ID, 9, wanted=wanted)
        assert of_bar.items == own.items == (order,) * count, drink
