"""Tests that stocktake counts set the stock on hand and never drop it below the reservations."""

from fractions import Fraction

import pytest
from bar_scene import BarScene, kinds, takes

from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.inventory.stocktake import Stocktake
from bitebyte.domain.orders.stocktake_commands import (
    CountStock,
    FinishStocktake,
    StartStocktake,
    StockCount,
)


def start(scene: BarScene) -> str:
    stocktake = scene.accept(StartStocktake).answer
    assert stocktake is not None
    return stocktake.id


def count_command(
    scene: BarScene, stocktake_id: str, *counts: tuple[str, int], **fields: object
) -> CountStock:
    return scene.command(
        CountStock,
        stocktake_id=stocktake_id,
        counts=tuple(
            StockCount(ingredient_id=i, quantity_base=ml * 1000, amount=str(ml), unit="ml")
            for i, ml in counts
        ),
        **fields,
    )


def count(scene: BarScene, stocktake_id: str, *counts: tuple[str, int]) -> Stocktake:
    stocktake = scene.accepted(count_command(scene, stocktake_id, *counts)).answer
    assert stocktake is not None
    return stocktake


def test_count_sets_the_stock_immediately_and_reports_the_variance(scene: BarScene) -> None:
    gin, rum = scene.ingredient("Gin", "700"), scene.ingredient("Rum", "700")
    stocktake_id = start(scene)
    count(scene, stocktake_id, (gin, 650), (rum, 700))
    stocktake = count(scene, stocktake_id, (gin, 640))
    assert (scene.stock(gin), scene.stock(rum)) == ((640, 0), (700, 0))
    assert [(line.ingredient_id, line.variance_base) for line in stocktake.lines] == [
        (rum, 0),
        (gin, -60_000),
    ]


def test_sales_between_two_counts_are_not_reported_as_variance(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    stocktake_id = start(scene)
    count(scene, stocktake_id, (gin, 700))
    scene.move(
        scene.order((scene.product(takes(gin, "60")), 1)).id, *["accepted", "preparing", "ready"]
    )
    assert count(scene, stocktake_id, (gin, 640)).lines[0].variance_base == 0


def test_count_below_reserved_stock_is_refused_unless_it_rejects_orders(scene: BarScene) -> None:
    gin, rum = scene.ingredient("Gin", "700"), scene.ingredient("Rum", "700")
    drink = scene.product(takes(gin, "100"))
    orders = [scene.order((drink, 1)) for _ in range(3)]
    scene.move(orders[1].id, "accepted")
    scene.move(orders[2].id, "accepted", "preparing")
    stocktake_id = start(scene)
    refused = scene.refused(count_command(scene, stocktake_id, (rum, 10), (gin, 200)))
    assert refused.code == "stock_below_reserved"
    assert [(s.name, s.needed, s.available) for s in refused.shortages] == [
        ("Gin", 300_000, 200_000)
    ]
    assert scene.stock(rum) == (700, 0)
    rejecting = count_command(
        scene, stocktake_id, (gin, 100), rejected_order_ids=(orders[0].id, orders[2].id)
    )
    applied = scene.do(rejecting)
    assert {"order.rejected", "order.cancelled", "stock.changed"} <= set(kinds(applied))
    assert scene.stock(gin) == (100, 100)
    assert [scene.get_order(order.id).status for order in orders] == [
        "rejected",
        "accepted",
        "cancelled",
    ]


def test_count_cannot_reject_an_order_that_has_no_reservation(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    order = scene.order((scene.product(takes(gin, "100")), 1))
    scene.move(order.id, "rejected")
    stocktake_id = start(scene)
    refused = scene.refused(
        count_command(scene, stocktake_id, (gin, 1), rejected_order_ids=(order.id,))
    )
    assert refused.errors[0].pointer == "/reject_order_ids/0"


def test_count_is_refused_for_a_finished_stocktake_or_a_stale_version(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    stocktake_id = start(scene)
    count(scene, stocktake_id, (gin, 1))
    stale = scene.refused(count_command(scene, stocktake_id, (gin, 2), expected_version=1))
    assert (stale.code, stale.current_version) == ("stale_version", 2)
    finish = scene.command(FinishStocktake, stocktake_id=stocktake_id)
    scene.accepted(finish)
    assert scene.do(scene.command(FinishStocktake, stocktake_id=stocktake_id)).changes == ()
    assert scene.refused(count_command(scene, stocktake_id, (gin, 2))).code == "stocktake_finished"


def test_non_staff_cannot_record_a_count(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    stocktake_id = start(scene)
    command = count_command(scene, stocktake_id, (gin, 2), actor_id=scene.guest_id)
    assert scene.refused(command).code == "stocktake_not_found"


def in_bottles(scene: BarScene, gin: str, bottles: str) -> CountStock:
    """Returns a count as a service builds it when a bottle holds 700 ml."""
    counted = StockCount(
        ingredient_id=gin,
        quantity_base=int(Fraction(bottles) * 700_000),
        amount=bottles,
        unit="bottle",
        precision_base=70_000,
    )
    return scene.command(
        CountStock, stocktake_id=start(scene), counts=(counted,), converts_amounts=True
    )


def size_bottle(scene: BarScene, gin: str, *ml: str) -> None:
    sizes = tuple(parse_conversion("1", "bottle", one, "ml", base_unit="ul") for one in ml)
    scene.accept(UpdateIngredient, ingredient_id=gin, conversions=sizes)


@pytest.mark.parametrize(
    ("book", "bottles", "after"),
    [
        (685, "0.9", 685),
        (685, "1", 685),
        (685, "0.8", 560),
        (700, "0.9", 630),
        (630, "1", 700),
        (55, "0.1", 55),
        (55, "0", 0),
    ],
)
def test_a_count_within_its_precision_is_no_variance(
    scene: BarScene, book: int, bottles: str, after: int
) -> None:
    scene.upgrade()
    gin = scene.ingredient("Gin", str(book))
    size_bottle(scene, gin, "700")
    (line,) = scene.accepted(in_bottles(scene, gin, bottles)).answer.lines
    assert (scene.stock(gin), line.variance_base) == ((after, 0), (after - book) * 1000)


def test_count_within_its_precision_is_not_refused_as_below_reserved(scene: BarScene) -> None:
    scene.upgrade()
    gin = scene.ingredient("Gin", "685")
    size_bottle(scene, gin, "700")
    scene.order((scene.product(takes(gin, "650")), 1))
    scene.accepted(in_bottles(scene, gin, "0.9"))
    assert scene.stock(gin) == (685, 650)


def test_a_count_uses_the_pack_size_at_the_time_it_is_applied(scene: BarScene) -> None:
    scene.upgrade()
    gin = scene.ingredient("Gin", "100")
    size_bottle(scene, gin, "1000")
    scene.accepted(in_bottles(scene, gin, "2"))
    assert scene.stock(gin) == (2000, 0)
    size_bottle(scene, gin)
    assert scene.refused(in_bottles(scene, gin, "1")).errors[0].pointer == "/counts/0/unit"
