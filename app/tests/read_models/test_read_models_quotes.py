"""A quote says beforehand what placing the order would say."""

from bar_scene import BarScene, takes
from hypothesis import given
from hypothesis import strategies as st

from bitebyte.domain.kernel.results import Accepted, Refused
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.read_models.quotes import Quote, quote_order


def quote(scene: BarScene, *lines: tuple[str, int]) -> Quote | Refused:
    wanted = tuple(OrderLineInput(*line) for line in lines)
    return quote_order(scene.state, scene.bar_id, wanted, minute_of_week=0)


def test_what_is_left_of_a_drink_counts_what_the_other_lines_take() -> None:
    scene = BarScene()
    lime = scene.ingredient("Lime juice", "100")
    sour = scene.product(takes(lime, "20"))
    gimlet = scene.product(takes(lime, "30"))
    quoted = quote(scene, (sour, 2), (gimlet, 3))
    assert isinstance(quoted, Quote)
    # 130 ml of 100: 10 ml are left beside three gimlets, 60 ml beside two sours.
    assert quoted.servings_left == (0, 2)
    assert [(short.name, short.needed, short.available) for short in quoted.shortages] == [
        ("Lime juice", 130_000, 100_000)
    ]


def test_a_drink_that_is_not_on_the_menu_has_no_price() -> None:
    scene = BarScene()
    refused = quote(scene, (scene.new_id(), 1))
    assert isinstance(refused, Refused)
    assert (refused.code, refused.errors[0].pointer) == (
        "product_not_available", "/lines/0/product_id",
    )  # fmt: skip


@given(st.lists(st.tuples(st.integers(0, 2), st.integers(1, 4)), min_size=1, max_size=4))
def test_the_order_gets_what_the_quote_said(chosen: list[tuple[int, int]]) -> None:
    scene = BarScene()
    gin, lime = scene.ingredient("Gin", "200"), scene.ingredient("Lime juice", "90")
    drinks = (
        scene.product(takes(gin, "50")),
        scene.product(takes(gin, "40"), takes(lime, "20")),
        scene.product(takes(lime, "30")),
    )
    lines = [(drinks[drink], quantity) for drink, quantity in chosen]
    quoted = quote(scene, *lines)
    assert isinstance(quoted, Quote)
    result = scene.do(scene.place_command(*lines)).result
    if isinstance(result, Accepted):
        assert result.answer is not None
        assert (quoted.shortages, quoted.lines) == ((), result.answer.lines)
        assert quoted.total_minor == result.answer.total_minor
    else:
        assert quoted.shortages == result.shortages
