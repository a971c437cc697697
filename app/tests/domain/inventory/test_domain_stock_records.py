"""The entries, counts and pours that the stock rules leave for later commands and reports."""

import pytest
from bar_scene import takes
from gin_scene import MADE, GinScene

from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.ledger import StockMovement
from bitebyte.domain.inventory.stocktake import Stocktake
from bitebyte.domain.kernel.view import require
from bitebyte.domain.orders.made_earlier import MarkOrderMade
from bitebyte.domain.orders.merging.commands import MergeIngredient
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.stocktake_commands import CountStock, StartStocktake, StockCount


def entries(bar: GinScene, bottle_id: str) -> list[StockMovement]:
    """Returns the bottle's entries after its first delivery."""
    rows = (row for row in bar.state.rows.values() if isinstance(row, StockMovement))
    return [row for row in rows if row.ingredient_id == bottle_id][1:]


def ledger(bar: GinScene, bottle_id: str) -> list[tuple[str, int, int | None]]:
    found = entries(bar, bottle_id)
    assert {entry.at_ms for entry in found} <= {bar.at_ms}
    return [(entry.kind, entry.delta_base // 1000, entry.count_number) for entry in found]


def test_a_correction_is_booked_before_the_count_that_saw_it_with_an_offset() -> None:
    bar = GinScene()
    order = bar.move(bar.order((bar.shot, 1)).id, *MADE)
    bar.count(bar.a, 600)
    bar.accept(RecallOrder, order_id=order.id, expected_version=order.version, reason="Early")
    assert ledger(bar, bar.a) == [
        ("consume", -50, 0), ("count", -50, 1), ("consume", 50, 0), ("adjust", -50, 0)
    ]  # fmt: skip
    _, count, *corrections = entries(bar, bar.a)
    assert {(entry.count_id, entry.reason) for entry in corrections} == {(count.id, "Early")}


def test_an_overdraft_stays_with_its_own_bottle() -> None:
    bar = GinScene()
    order = bar.order((bar.product(takes(bar.a, "50")), 1))
    bar.count(bar.a, 20)
    bar.move(order.id, *MADE)
    assert ledger(bar, bar.a) == [("count", -680, 1), ("consume", -50, 1), ("adjust", 30, 1)]
    assert bar.gins() == [(0, 0), (700, 0)]


def test_a_voided_drink_that_was_made_turns_from_a_sale_into_waste() -> None:
    bar = GinScene()
    bar.edit(bar.move(bar.order((bar.shot, 3)).id, *MADE), "void", 1)
    assert ledger(bar, bar.a) == [("consume", -150, 0), ("consume", 50, 0), ("waste", -50, 0)]


@pytest.mark.parametrize(
    ("untracked", "of_source", "of_target"),
    [
        ("", [("adjust", -200, 0)], [("adjust", 200, 0)]),
        ("b", [("adjust", -200, 1)], []),
        ("a", [("adjust", -200, 0)], [("adjust", -700, 1), ("adjust", 200, 1)]),
    ],
)
def test_a_merge_moves_tracked_stock_and_drops_an_old_figure(untracked, of_source, of_target):
    bar = GinScene(700, 200)
    if untracked:
        bar.accept(UpdateIngredient, ingredient_id=getattr(bar, untracked), tracking="ample")
    bar.accept(MergeIngredient, ingredient_id=bar.b, into_id=bar.a)
    assert (ledger(bar, bar.b), ledger(bar, bar.a)) == (of_source, of_target)
    for bottle_id, reason in ((bar.a, "Merged from B"), (bar.b, "Merged into A")):
        for entry in entries(bar, bottle_id):
            typed = (str(entry.delta_base // 1000), "ml", reason, bar.merchant_id)
            assert (entry.amount, entry.unit, entry.reason, entry.actor_id) == typed


def test_a_recall_corrects_the_line_of_the_stocktake_that_saw_the_pour() -> None:
    bar = GinScene()
    order = bar.move(bar.order((bar.shot, 1)).id, *MADE)
    stocktake_id = bar.accept(StartStocktake).answer.id
    counted = {"quantity_base": 690_000, "amount": "690", "unit": "ml"}
    counts = tuple(StockCount(ingredient_id=key, **counted) for key in (bar.a, bar.b))
    before = bar.accept(CountStock, stocktake_id=stocktake_id, counts=counts).answer
    bar.accept(RecallOrder, order_id=order.id, expected_version=order.version)
    after = require(bar.state, Stocktake, stocktake_id)
    assert [line.variance_base for line in after.lines] == [-10_000, -10_000]
    assert after.version == before.version + 1


@pytest.mark.parametrize(
    ("tracking", "pours"), [("exact", [(50_000, 0), (100_000, 1)]), ("ample", [(150_000, 2)])]
)
def test_made_drinks_of_a_tracked_bottle_are_poured_where_each_was_started(tracking, pours):
    bar = GinScene()
    order = bar.move(bar.order((bar.shot, 1)).id, "accepted", "preparing")
    bar.count(bar.a, 650)
    bar.edit(order, "set_quantity", 3)
    bar.count(bar.a, 550)
    bar.accept(UpdateIngredient, ingredient_id=bar.a, tracking=tracking)
    made = bar.accept(MarkOrderMade, order_id=order.id, expected_version=order.version + 1).answer
    assert [(pour.quantity_base, pour.count_number) for pour in made.pours] == pours
