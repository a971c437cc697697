"""Merging and removing ingredients. The scene checks the invariants after every command."""

from typing import Any

import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.inventory.aliases import SetIngredientAlias, alias_scope
from bitebyte.domain.inventory.batch_contents import contents_in
from bitebyte.domain.inventory.batch_recipe import BatchLine, BatchRecipes
from bitebyte.domain.inventory.batch_recipe_commands import SaveBatchRecipe
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.costs import UnitCost, cost_as_bought
from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.kernel.names import name_holder_id
from bitebyte.domain.kernel.view import require
from bitebyte.domain.menu.allergen_commands import DeclareContents
from bitebyte.domain.menu.choice_commands import SetChoices
from bitebyte.domain.menu.choices import ChoiceGroup, Option, ProductChoices, RecipeChange
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import RecipeLineInput, UpdateProduct
from bitebyte.domain.orders.merging import commands
from bitebyte.domain.orders.merging.commands import MergeIngredient, RemoveIngredient
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.recalls import RecallOrder

MADE = ("accepted", "preparing", "ready")


class Cellar(BarScene):
    """500 ml of gin, and 200 ml of its duplicate."""

    def __init__(self) -> None:
        super().__init__()
        self.upgrade()
        self.gin = self.ingredient("Gin", "500")
        self.twin = self.ingredient("Tanqueray", "200")

    def ids(self, kind: type[Product | Order]) -> tuple[str, ...]:
        return tuple(row.id for row in self.state.rows.values() if isinstance(row, kind))

    def merging(self, source: str = "", into: str = "", **fields: Any) -> MergeIngredient:
        fields = {"product_ids": self.ids(Product), "order_ids": self.ids(Order)} | fields
        ids = {"ingredient_id": source or self.twin, "into_id": into or self.gin}
        return self.command(MergeIngredient, **ids, **fields)

    def removing(self, one: str) -> RemoveIngredient:
        return self.command(RemoveIngredient, ingredient_id=one, product_ids=self.ids(Product))

    def recalling(self, order_id: str) -> RecallOrder:
        version = self.get_order(order_id).version
        return self.command(RecallOrder, order_id=order_id, expected_version=version)

    def declare(self, one: str, abv: int | None, allergens: tuple[str, ...] | None) -> None:
        said = {"abv_permille": abv, "allergens": allergens}
        self.accepted(self.command(DeclareContents, ingredient_id=one, **said))

    def label(self, one: str) -> tuple[int | None, tuple[str, ...] | None]:
        contents = contents_in(self.state, self.bar_id, [one]).get(one)
        return (None, None) if contents is None else (contents.abv_permille, contents.allergens)

    def batch(self, made: str, *parts: str) -> None:
        makes = BatchLine(made, 100_000 * len(parts), str(100 * len(parts)), "ml")
        lines = tuple(BatchLine(one, 100_000, "100", "ml") for one in parts)
        self.accepted(
            self.command(SaveBatchRecipe, makes=makes, lines=lines, applies_to_stock=True)
        )

    def offer(self, product_id: str, change: RecipeChange) -> None:
        groups = (ChoiceGroup("Extra", 0, 1, (Option("Yes", 200, False, (change,)),)),)
        self.accepted(self.command(SetChoices, product_id=product_id, groups=groups))


@pytest.fixture
def bar() -> Cellar:
    return Cellar()


def test_stock_and_orders_move_and_a_recall_returns_to_the_kept_ingredient(bar: Cellar) -> None:
    drink = bar.product(takes(bar.twin, "50"), takes(bar.twin, "10", is_optional=True))
    made, waiting = bar.order((drink, 1)), bar.order((drink, 2))
    bar.move(made.id, *MADE)
    bar.accepted(bar.merging())
    assert (bar.stock(bar.gin), bar.stock(bar.twin)) == ((640, 100), (0, 0))
    assert [bar.get_order(x.id).lines[0].recipe_version for x in (made, waiting)] == [1, 2]
    bar.accepted(bar.recalling(made.id))
    assert bar.stock(bar.gin) == (700, 150)
    bar.move(waiting.id, *MADE)
    assert bar.stock(bar.gin) == (580, 50)


def test_an_order_that_the_proposer_missed_makes_the_merge_stale(bar: Cellar) -> None:
    bar.order((bar.product(takes(bar.twin, "50")), 1))
    assert bar.refused(bar.merging(order_ids=())).code == "stale_version"


def test_the_other_bottle_covers_a_shortfall_and_ends_the_alerts(bar: Cellar) -> None:
    low = bar.ingredient("Beefeater", "60", threshold="50")
    bar.order((bar.product(takes(low, "50")), 1))
    assert bar.get_alert(low) is not None
    bar.accepted(bar.merging(low))
    assert (bar.get_alert(low), bar.get_alert(bar.gin)) == (None, None)
    assert bar.get_ingredient(bar.gin).threshold_base == 50_000


def test_a_recipe_with_both_adds_them_up_and_drops_the_substitute(bar: Cellar) -> None:
    drink = bar.product(takes(bar.gin, "30", or_else=(bar.twin,)), takes(bar.twin, "2", "cl"))
    bar.accepted(bar.merging())
    (line,) = bar.get_product(drink).recipe
    assert (line.ingredient_id, line.amount, line.unit) == (bar.gin, "50", "ml")
    assert line.substitute_ids == ()


def test_options_move_unless_they_tell_the_two_apart(bar: Cellar) -> None:
    plain, premium = bar.product(takes(bar.twin, "50")), bar.product(takes(bar.gin, "50"))
    bar.offer(plain, RecipeChange("scale", "Tanqueray", percent=200))
    bar.offer(premium, RecipeChange("replace", "Gin", "Tanqueray"))
    refused = bar.refused(bar.merging())
    assert (refused.code, "Drink 2" in refused.detail) == ("merge_conflict", True)
    bar.accepted(bar.command(SetChoices, product_id=premium, groups=()))
    bar.accepted(bar.merging())
    (group,) = require(bar.state, ProductChoices, plain).groups
    assert group.options[0].changes[0].ingredient == bar.gin


@pytest.mark.parametrize(
    ("kept", "merged", "stock", "result"),
    [
        ("ample", "exact", "70", ("exact", 70_000)),
        ("ample", "exact", "", ("ample", 0)),
        ("exact", "ample", "", ("exact", 0)),
    ],
)
def test_counted_stock_stays_tracked(
    bar: Cellar, kept: str, merged: str, stock: str, result: tuple[str, int]
) -> None:
    rum = bar.ingredient("Rum", tracking=kept)
    after = bar.accepted(bar.merging(bar.ingredient("Ron", stock, tracking=merged), rum)).answer
    assert (after.tracking, after.on_hand) == result


@pytest.mark.parametrize(
    ("one", "other", "result"),
    [
        ((400, ("nuts",)), (470, ("milk",)), (470, ("milk", "nuts"))),
        ((0, ()), (None, None), (None, None)),
        ((None, ()), (400, ()), (400, ())),
    ],
)
def test_the_label_is_the_stricter_one(bar: Cellar, one: Any, other: Any, result: Any) -> None:
    bar.declare(bar.gin, *one)
    bar.declare(bar.twin, *other)
    bar.accepted(bar.merging())
    assert bar.label(bar.gin) == result


def test_a_chosen_kind_moves_to_an_ingredient_without_one(bar: Cellar) -> None:
    said = {"abv_permille": None, "allergens": None, "counts_as": "Gin"}
    bar.accepted(bar.command(DeclareContents, ingredient_id=bar.twin, **said))
    bar.accepted(bar.merging())
    assert require(bar.state, IngredientContents, bar.gin).counts_as == "Gin"


def test_an_allergen_is_neither_lost_nor_called_complete(bar: Cellar) -> None:
    bar.declare(bar.twin, 400, ("nuts",))
    assert "Declare the allergens of Gin" in bar.refused(bar.merging()).detail


def test_batch_recipes_move_and_the_stock_keeps_both_labels(bar: Cellar) -> None:
    almond, sugar, punch = (bar.ingredient(name, "100") for name in ("Almond", "Sugar", "Punch"))
    bar.declare(almond, 0, ("nuts",))
    bar.declare(sugar, 0, ())
    bar.batch(bar.twin, almond)
    bar.batch(bar.gin, sugar)
    bar.batch(punch, bar.gin, bar.twin)
    for source, into in ((punch, almond), (almond, punch)):
        assert bar.refused(bar.merging(source, into)).code == "batch_cycle"
    bar.accepted(bar.merging())
    recipes = require(bar.state, BatchRecipes, bar.bar_id).by_id()
    assert recipes[punch].lines == (BatchLine(bar.gin, 200_000, "200", "ml"),)
    assert bar.label(bar.gin) == bar.label(punch) == (0, ("nuts",))


def test_bought_stock_merged_with_a_batch_needs_its_own_declaration(bar: Cellar) -> None:
    sugar = bar.ingredient("Sugar")
    bar.declare(sugar, 0, ())
    bar.batch(bar.twin, sugar)
    bar.accepted(bar.merging())
    assert list(require(bar.state, BatchRecipes, bar.bar_id).by_id()) == [bar.gin]
    assert bar.label(bar.gin) == (None, None)


def test_a_bottle_of_another_size_keeps_its_quantity_and_gives_a_missing_cost(bar: Cellar) -> None:
    for one, size, price in ((bar.gin, "700", None), (bar.twin, "1000", 2_000)):
        bottle = parse_conversion("1", "bottle", size, "ml", base_unit="ul")
        pack = {"conversions": (bottle,), "pack_unit": "bottle", "pack_price_minor": price}
        bar.accepted(bar.command(UpdateIngredient, ingredient_id=one, **pack))
    whole = RecipeLineInput(
        ingredient_id=bar.twin, amount="1", unit="bottle", base_unit="ul", quantity_base=1_000_000
    )
    drink = bar.product(whole)
    bar.accepted(bar.merging())
    assert [(x.amount, x.unit) for x in bar.get_product(drink).recipe] == [("1000", "ml")]
    assert cost_as_bought(bar.state, bar.gin) == UnitCost(1_000_000, 2_000)


def test_the_name_and_aliases_lead_to_the_kept_ingredient(bar: Cellar) -> None:
    alias = {"bar_id": bar.bar_id, "name": "tanq", "aliases_read": 0}
    bar.accepted(bar.command(SetIngredientAlias, ingredient_id=bar.twin, **alias))
    bar.accepted(bar.merging(aliases=("tanq",)))
    for name in ("tanq", "tanqueray"):
        assert name_holder_id(bar.state, alias_scope(bar.bar_id), name) == bar.gin


def test_a_repeat_changes_nothing_and_the_opposite_merge_is_refused(bar: Cellar) -> None:
    bar.accepted(bar.merging(expected_version=1))
    again = bar.do(bar.merging(expected_version=1))
    assert (again.result.answer.id, again.changes) == (bar.gin, ())
    for late in (bar.merging(bar.gin, bar.twin), bar.removing(bar.twin)):
        assert bar.refused(late).code == "ingredient_not_found"


def test_refused_merges(bar: Cellar, monkeypatch: pytest.MonkeyPatch) -> None:
    lime = bar.ingredient("Lime", unit="piece")
    assert bar.refused(bar.merging(lime)).code == "unit_mismatch"
    assert bar.refused(bar.merging(bar.gin)).code == "invalid_ingredient"
    assert bar.refused(bar.merging(expected_version=9)).code == "stale_version"
    bar.product(takes(bar.twin, "50"))
    monkeypatch.setattr(commands, "MERGED_DRINKS_MAX", 0)
    assert bar.refused(bar.merging()).code == "merge_too_large"


def test_removal_names_what_uses_the_ingredient(bar: Cellar) -> None:
    drink = bar.product(takes(bar.gin, "50", or_else=(bar.twin,)), name="Gimlet")
    bar.batch(bar.ingredient("Punch"), bar.twin)
    assert "used in Gimlet, Punch" in bar.refused(bar.removing(bar.twin)).detail
    bar.order((drink, 1))
    bar.accepted(bar.command(UpdateProduct, product_id=drink, recipe=()))
    assert "Open orders need Gin" in bar.refused(bar.removing(bar.gin)).detail


def test_nothing_brings_back_a_removed_ingredient(bar: Cellar) -> None:
    drink = bar.product(takes(bar.twin, "50"))
    made = bar.move(bar.order((drink, 1)).id, *MADE)
    bar.accepted(bar.command(UpdateProduct, product_id=drink, recipe=()))
    bar.accepted(bar.removing(bar.twin))
    assert bar.do(bar.removing(bar.twin)).changes == ()
    for late in (
        bar.movement(bar.twin, "receive", "1"),
        bar.command(UpdateIngredient, ingredient_id=bar.twin, is_out=False),
        bar.command(UpdateProduct, product_id=drink, recipe=(takes(bar.twin, "1"),)),
    ):
        assert bar.refused(late).code == "ingredient_not_found"
    assert bar.refused(bar.recalling(made.id)).code == "invalid_transition"
    assert bar.ingredient("Tanqueray") != bar.twin
