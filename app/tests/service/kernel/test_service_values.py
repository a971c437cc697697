"""Tests values that services compute: IDs, business days, request hashes and servings left."""

from uuid import UUID

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bitebyte.domain.bars.business_days import BusinessDays
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.read_models.search_index import fold_for_search
from bitebyte.service.bars.business_days import business_day
from bitebyte.service.kernel.ids import Uuid7Source
from bitebyte.service.menu.listing import build_sections
from bitebyte.service.menu.ready_menu import ReadyMenu
from bitebyte.service.orders.placement import request_hash

NOON_UTC_MS = 1_800_014_400_000  # 2027-01-15 12:00


@pytest.mark.security_check(29)
def test_ids_are_uuidv7_with_the_time_and_sort_in_creation_order() -> None:
    source = Uuid7Source()
    made = [source.new_id(NOON_UTC_MS) for _ in range(10_000)]
    made += [source.new_id(NOON_UTC_MS - 5_000), source.new_id(NOON_UTC_MS + 5_000)]
    assert made == sorted(made)
    assert len(set(made)) == len(made)
    first = UUID(made[0])
    assert (first.version, first.variant) == (7, "specified in RFC 4122")
    assert first.int >> 80 == NOON_UTC_MS
    assert made == [str(UUID(one)) for one in made if UUID(one).version == 7]
    assert UUID(made[-1]).int >> 80 == NOON_UTC_MS + 5_000
    assert len({one[-17:] for one in made}) == len(made), "no random part is used twice"


def test_business_day_uses_the_bars_time_zone() -> None:
    eleven_pm_utc = NOON_UTC_MS + 11 * 3_600_000
    at_midnight = BusinessDays("bar")
    assert business_day(eleven_pm_utc, "UTC", at_midnight).isoformat() == "2027-01-15"
    assert business_day(eleven_pm_utc, "Europe/Paris", at_midnight).isoformat() == "2027-01-16"
    assert business_day(eleven_pm_utc, "America/New_York", at_midnight).isoformat() == "2027-01-15"


@given(st.lists(st.tuples(st.text(), st.integers(1, 100), st.text()), min_size=1))
def test_request_hash_depends_on_every_argument(lines: list[tuple[str, int, str]]) -> None:
    order = tuple(OrderLineInput(*line) for line in lines)
    assert request_hash("a", "b", order) == request_hash("a", "b", order)
    others = {
        request_hash("x", "b", order),
        request_hash("a", "x", order),
        request_hash("a", "b", (*order, OrderLineInput("p", 1, ""))),
    }
    assert request_hash("a", "b", order) not in others


def _ingredient(ingredient_id: str, *, on_hand: int, tracking: str = "exact") -> Ingredient:
    return Ingredient(
        ingredient_id, "bar", f"The {ingredient_id}", "ml", "ul", tracking, on_hand, 0,
        None, None, None, False, None, 0,
    )  # fmt: skip


def _product(*needs: tuple[str, int, bool]) -> Product:
    recipe = tuple(RecipeLine(i, "1", "ml", base, optional) for i, base, optional in needs)
    return Product("p", "bar", "P", "S", 1, "", 100, recipe, 1, "active", 0)


def _left(product: Product, *ingredients: Ingredient) -> tuple[bool, int | None]:
    stock = {row.id: row for row in ingredients}
    names = {row.id: row.name for row in ingredients}
    (section,) = build_sections(ReadyMenu((product,), (), {}, {}), stock, names)
    (item,) = section.products
    return item.is_available, item.servings_left


def test_an_ingredient_that_a_recipe_takes_twice_is_summed() -> None:
    twice = _product(("gin", 30, False), ("gin", 20, False))
    assert _left(twice, _ingredient("gin", on_hand=149)) == (True, 2)


def test_optional_and_untracked_ingredients_do_not_limit_servings() -> None:
    product = _product(("gin", 50, True), ("ice", 50, False))
    ice = _ingredient("ice", on_hand=0, tracking="ample")
    assert _left(product, _ingredient("gin", on_hand=0), ice) == (True, None)


def test_product_with_a_short_or_missing_ingredient_is_unavailable() -> None:
    assert _left(_product(("gin", 50, False)), _ingredient("gin", on_hand=49)) == (False, 0)
    assert _left(_product(("gin", 50, False))) == (False, 0)


def test_search_folds_case_accents_and_spaces() -> None:
    assert fold_for_search("  Caïpirinha  DE\tlimão ") == "caipirinha de limao"
    assert fold_for_search("ﬁzz") == "fizz"
