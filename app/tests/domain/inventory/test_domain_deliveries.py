"""Tests that a delivery updates stock and prices atomically and only once."""

from typing import Any

import pytest
from bar_scene import BarScene
from msgspec.structs import replace

from bitebyte.domain.inventory.aliases import SetIngredientAlias
from bitebyte.domain.inventory.costs import UnitCost, costs_in
from bitebyte.domain.inventory.delivery import DeliveryLine
from bitebyte.domain.inventory.delivery_commands import ReceiveDelivery
from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.inventory.reversal_commands import LaterEntries, ReverseStockEntry
from bitebyte.domain.kernel.ids import derive_id
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX


def delivery(bar: BarScene, *lines: tuple[str, int, int | None], key: str = "key") -> Any:
    return bar.command(
        ReceiveDelivery,
        lines=tuple(DeliveryLine(one, ml * 1000, str(ml), "ml", cost) for one, ml, cost in lines),
        note="",
        idempotency_key=key,
        request_hash=repr(lines),
    )


def test_a_delivery_restocks_and_reprices_once() -> None:
    bar = BarScene()
    gin, milk = bar.ingredient("Gin", "50", threshold="100"), bar.ingredient("Milk")
    ice = bar.ingredient("Ice", tracking="binary")
    bar.accept(UpdateIngredient, ingredient_id=ice, is_out=True)
    bar.accept(UpdateIngredient, ingredient_id=gin, pack_unit="l", pack_price_minor=9)
    lines = [(gin, 700, 1400), (gin, 700, 2100), (gin, 100, None), (milk, 500, 80), (ice, 0, 300)]
    bar.accepted(delivery(bar, *lines))
    assert bar.accepted(delivery(bar, *lines)).is_replay
    assert bar.refused(delivery(bar, *lines[1:])).code == "idempotency_key_reused"
    assert [bar.get_ingredient(one).on_hand for one in (gin, milk, ice)] == [1_550_000, 500_000, 0]
    assert (bar.get_alert(gin), bar.get_ingredient(ice).is_out) == (None, False)
    assert costs_in(bar.state, bar.bar_id, [gin, milk, ice]) == {
        gin: UnitCost(1_000_000, 2500),
        milk: UnitCost(500_000, 80),
    }


@pytest.mark.parametrize(
    ("ml", "cost", "pointer"),
    [(0, None, "/lines/1/amount"), (1, -1, "/lines/1/cost"), (1, PRICE_MINOR_MAX, "/lines/1/cost")],
)
def test_one_invalid_line_refuses_the_delivery(ml: int, cost: int | None, pointer: str) -> None:
    bar = BarScene()
    gin, rum = bar.ingredient("Gin"), bar.ingredient("Rum")
    bar.accept(UpdateIngredient, ingredient_id=rum, pack_unit="l")
    refused = bar.refused(delivery(bar, (gin, 700, 1400), (rum, ml, cost)))
    assert refused.errors[0].pointer == pointer
    assert bar.get_ingredient(gin).on_hand == 0
    assert costs_in(bar.state, bar.bar_id, [gin, rum]) == {}


def test_a_delivery_uses_the_pack_size_at_the_time_it_is_applied() -> None:
    bar = BarScene()
    bar.upgrade()
    gin = bar.ingredient("Gin")
    litre = (parse_conversion("1", "bottle", "1", "l", base_unit="ul"),)
    bar.accept(UpdateIngredient, ingredient_id=gin, conversions=litre, pack_unit="bottle")
    read_at_700_ml = (DeliveryLine(gin, 1_400_000, "2", "bottle", 5600),)
    bar.accepted(replace(delivery(bar), lines=read_at_700_ml, converts_amounts=True))
    assert bar.stock(gin) == (2000, 0)
    assert costs_in(bar.state, bar.bar_id, [gin]) == {gin: UnitCost(1_000_000, 2800)}


def test_a_delivery_from_before_an_upgrade_can_be_reversed() -> None:
    bar = BarScene()
    bar.upgrade(8)
    gin = bar.ingredient("Gin")
    bar.accepted(delivery(bar, (gin, 700, 1400)))
    mistake = bar.accepted(delivery(bar, (gin, 1400, 5600), key="mistake")).answer
    bar.upgrade()
    reversal = bar.command(
        ReverseStockEntry,
        delivery_id=mistake.id,
        movement_ids=(derive_id(mistake.id, 0),),
        later=(LaterEntries(gin),),
    )
    assert bar.refused(replace(reversal, actor_id=bar.guest_id)).code == "bar_not_found"
    bar.accepted(reversal)
    assert bar.stock(gin) == (700, 0)
    assert costs_in(bar.state, bar.bar_id, [gin]) == {gin: UnitCost(700_000, 1400)}


def test_concurrent_aliases_cannot_exceed_the_alias_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("bitebyte.domain.inventory.aliases.ALIASES_MAX", 1)
    bar = BarScene()
    bar.upgrade()
    gin = bar.ingredient("Gin")

    def alias(name: str, holder_id: str = gin) -> Any:
        fields = {"name": name, "ingredient_id": holder_id, "aliases_read": 0}
        return bar.command(SetIngredientAlias, **fields)

    bar.accepted(alias("Dry"))
    assert bar.refused(alias("London")).errors[0].pointer == "/name"
    bar.accepted(alias("Dry", ""))
    bar.accepted(alias("London"))
