"""Tests counts in packs, and how reversing a delivery or waste affects stock, costs and reports."""

import asyncio
from dataclasses import dataclass
from typing import Any

import pytest
from api_scene import Bar, BarScene, Http, hire, new_number, open_bar, order

from bitebyte.main import OpenMember
from bitebyte.repository.reads.reversal_queries import ReversalQueries
from bitebyte.service.kernel.backend import Backend


@dataclass
class Cellar:
    """A bar with 685 ml of gin, which costs 14.00 for a bottle of 700 ml."""

    owner: Http
    bar: Bar

    async def post(self, path: str, body: Any = None, status: int = 201) -> Any:
        key = {"Idempotency-Key": f"key-{new_number()}"}
        return await self.owner.post(
            f"/bars/{self.bar.slug}/{path}", body, headers=key, status=status
        )

    async def read(self, path: str) -> Any:
        return await self.owner.get(f"/bars/{self.bar.slug}/{path}")

    async def edit(self, **fields: Any) -> None:
        response = await self.owner.send("PATCH", f"/ingredients/{self.bar.gin}", fields)
        assert response.status_code == 200, response.text

    def gin(self, quantity: str, **more: Any) -> dict[str, Any]:
        amount, unit = quantity.split()
        return {"ingredient_id": self.bar.gin, "amount": amount, "unit": unit, **more}

    async def deliver(self, quantity: str = "2 bottle", cost: str | None = "56") -> str:
        delivery = await self.post("deliveries", {"lines": [self.gin(quantity, cost=cost)]})
        return f"deliveries/{delivery['id']}"

    async def record(self, kind: str, quantity: str) -> str:
        movement = await self.post("stock-movements", self.gin(quantity, kind=kind))
        return f"stock-movements/{movement['id']}"

    async def count(self, **count: Any) -> str:
        path = f"/stocktakes/{(await self.post('stocktakes'))['id']}"
        counts = [{"ingredient_id": self.bar.gin, **count}]
        await self.owner.post(f"{path}/counts", {"counts": counts}, status=200)
        return path

    async def reverse(self, entry: str, status: int = 200) -> Any:
        return await self.post(f"{entry}/reversal", status=status)

    async def state(self) -> tuple[int, int | None]:
        """Returns the millilitres on hand and the price of a bottle."""
        gin = await self.owner.get(f"/ingredients/{self.bar.gin}")
        return int(gin["stock"]["on_hand"]["amount"]), gin["pack"]["price_minor"]

    async def use(self, *columns: str) -> list[int]:
        (row,) = (await self.read("reports/stock-use"))["items"]
        return [int(row[column]["amount"]) for column in columns]


@pytest.fixture(name="cellar")
async def _cellar(scene: BarScene) -> Cellar:
    cellar = Cellar(scene.merchant, await open_bar(scene.merchant, gin_ml=685))
    bottle = {"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
    await cellar.edit(conversions=[bottle], pack={"unit": "bottle", "price": "14"})
    return cellar


async def test_count_in_packs_changes_nothing_if_it_matches_within_its_precision(
    cellar: Cellar,
) -> None:
    await cellar.count(full=0, tenths=9)
    await cellar.count(amount="0.9", unit="bottles")
    await cellar.record("count", "0.9 bottle")
    for sheet in (
        "ingredient,expected,amount,unit\nGin,1.0,1.0,bottle\n",
        "Item,Full bottles,Open (%)\nGin,0,90\n",
        "Item,Amount\nGin 70cl,0.9\n",
    ):
        path = f"/bars/{cellar.bar.slug}/stock-files"
        (line,) = (await cellar.owner.post(path, content=sheet.encode(), status=200))["lines"]
        await cellar.count(**{key: line[key] for key in ("amount", "unit", "precision_base")})
    assert await cellar.use("variance", "closing") == [0, 685]
    await cellar.count(amount="0.95", unit="bottle")
    assert await cellar.use("variance", "closing") == [-20, 665]
    await cellar.count(amount="660", unit="ml")
    assert await cellar.use("variance", "closing") == [-25, 660]


async def test_preview_notes_a_duplicate_delivery_until_it_is_reversed(cellar: Cellar) -> None:
    async def notes(bottles: int) -> list[str]:
        path = f"/bars/{cellar.bar.slug}/stock-files?kind=delivery"
        content = f"Item,Qty\nGin,{bottles}".encode()
        return (await cellar.owner.post(path, content=content, status=200))["notes"]

    delivery = await cellar.post("deliveries", {"lines": [cellar.gin("2 bottle")]})
    assert "possible duplicate" in (await notes(2))[0]
    assert await notes(3) == []
    await cellar.reverse(f"deliveries/{delivery['id']}")
    assert await notes(2) == []


async def test_a_delivery_is_reversed_once_with_all_its_lines(cellar: Cellar) -> None:
    tonic = {"ingredient_id": cellar.bar.tonic, "amount": "1", "unit": "l", "cost": "2"}
    menu = (await cellar.read("reports/menu"))["products"]
    lines = [cellar.gin("1 bottle", cost="28"), tonic, cellar.gin("1 bottle", cost="28")]
    delivery = await cellar.post("deliveries", {"lines": lines})
    entry = f"deliveries/{delivery['id']}"
    assert await cellar.state() == (2085, 2800)
    first, second = await asyncio.gather(cellar.reverse(entry), cellar.reverse(entry))
    assert [line["delta"]["amount"] for line in first["lines"]] == ["-700", "0", "-700"]
    assert await cellar.state() == (685, 1400)
    assert (await cellar.read("reports/menu"))["products"] == menu
    assert (await cellar.read("deliveries"))["items"] == [delivery | {"is_reversed": True}]
    history = (await cellar.read(f"stock-movements?ingredient_id={cellar.bar.gin}"))["items"]
    assert [
        (one["delta"]["amount"], one["is_reversed"], one["is_reversible"]) for one in history
    ] == [
        *[("-700", False, False)] * 2,
        *[("700", True, False)] * 2,
        ("685", False, True),
    ]
    assert {one["reverses_id"] for one in history[:2]} == {one["id"] for one in history[2:4]}
    assert history[2]["delivery_id"] == delivery["id"]
    await cellar.deliver("1 bottle", "15")
    assert await cellar.reverse(entry) == first == second
    assert await cellar.state() == (1385, 1500)


@pytest.mark.parametrize(
    ("count", "on_hand", "variance", "adjusted", "value_minor"),
    [
        ({"amount": "685", "unit": "ml"}, 685, 0, 0, 0),
        ({"amount": "585", "unit": "ml"}, 585, -100, 0, -200),
        ({"full": 0, "tenths": 9}, 630, 0, -55, 0),
    ],
)
async def test_reversal_after_a_recount_keeps_the_count_and_removes_the_false_variance(
    cellar: Cellar, *, count: Any, on_hand: int, variance: int, adjusted: int, value_minor: int
) -> None:
    entry = await cellar.deliver()
    stocktake = await cellar.count(**count)
    recount = await cellar.count(**count)
    (line,) = (await cellar.reverse(entry))["lines"]
    assert (line["delta"]["base"], line["is_counted_since"]) == (0, True)
    assert await cellar.state() == (on_hand, 1400)
    columns = ("opening", "received", "variance", "adjusted", "closing")
    assert await cellar.use(*columns) == [0, 685, variance, adjusted, on_hand]
    assert (await cellar.read("reports/stock-use"))["variance_cost_minor"] == -value_minor
    assert (await cellar.owner.get(stocktake))["variance_value_minor"] == value_minor
    assert (await cellar.owner.get(recount))["variance_value_minor"] == 0


@pytest.mark.parametrize("is_recounted", [False, True])
async def test_reversed_waste_is_removed_from_the_reports(
    cellar: Cellar, is_recounted: bool
) -> None:
    entry = await cellar.record("waste", "600 ml")
    if is_recounted:
        await cellar.record("count", "685 ml")
    await cellar.reverse(entry)
    await cellar.count(amount="685", unit="ml")
    assert await cellar.use("wasted", "variance", "closing") == [0, 0, 685]
    assert (await cellar.read("reports/waste"))["items"] == []
    assert (await cellar.read("alerts?state=open"))["items"] == []


async def test_reversed_waste_does_not_refill_a_bottle_that_an_order_has_overdrawn(
    cellar: Cellar,
) -> None:
    delivery, waste = await cellar.deliver("1 bottle"), await cellar.record("waste", "200 ml")
    placed = await order(cellar.owner, cellar.bar.slug, cellar.bar.martini, 10)
    await cellar.reverse(delivery)
    for to in ("accepted", "preparing", "ready"):
        path = f"/orders/{placed['id']}/transitions"
        await cellar.owner.post(path, {"to": to}, headers={"If-Match": "*"}, status=200)
    await cellar.reverse(waste)
    on_hand, _ = await cellar.state()
    assert on_hand <= 685 - 600


@pytest.mark.parametrize(
    ("costs", "steps"),
    [
        (("28", "21"), [(0, 2100), (1, 1400)]),
        (("28", "21"), [(1, 2800), (0, 1400)]),
        (("28", "28"), [(0, 2800), (1, 1400)]),
        (("28", "28"), [(1, 2800), (0, 1400)]),
        (("28", None), [(0, 1400), (1, 1400)]),
    ],
)
async def test_pack_price_follows_the_last_delivery_that_is_not_reversed(
    cellar: Cellar, costs: tuple[str, str | None], steps: list[tuple[int, int]]
) -> None:
    entries = [await cellar.deliver("1 bottle", costs[0])]
    await cellar.record("waste", "350 ml")
    entries.append(await cellar.deliver("1 bottle", costs[1]))
    waste_minor = 1400
    for number, price_minor in steps:
        await cellar.reverse(entries[number])
        waste_minor = waste_minor if number else 700
        assert (await cellar.state())[1] == price_minor
        assert (await cellar.read("reports/waste"))["cost_minor"] == waste_minor


async def test_reversal_keeps_a_pack_price_that_was_entered_later(cellar: Cellar) -> None:
    entry = await cellar.deliver()
    await cellar.edit(pack={"unit": "bottle", "price": "16"})
    await cellar.reverse(entry)
    assert await cellar.state() == (685, 1600)


@pytest.mark.parametrize("later_price", [None, 16])
async def test_reversal_takes_its_price_off_a_pack_that_was_resized(
    cellar: Cellar, later_price: int | None
) -> None:
    entry = await cellar.deliver()
    for size in ("1000", "500"):
        await cellar.edit(
            conversions=[{"unit": "bottle", "equals": {"amount": size, "unit": "ml"}}]
        )
        await cellar.record("waste", "100 ml")
    if later_price:
        await cellar.edit(pack={"unit": "bottle", "price": str(later_price)})
    await cellar.reverse(entry)
    assert await cellar.state() == (485, (later_price or 14) * 100)
    assert (await cellar.read("reports/waste"))["cost_minor"] == 140 + 280


async def test_delivery_whose_stock_was_used_can_be_reversed_only_after_a_count(
    cellar: Cellar,
) -> None:
    entry = await cellar.deliver()
    await cellar.record("waste", "700 ml")
    assert (await cellar.reverse(entry, 409))["code"] == "stock_already_used"
    assert await cellar.state() == (1385, 2800)
    await cellar.count(amount="20", unit="ml")
    await cellar.reverse(entry)
    assert await cellar.state() == (20, 1400)


async def test_reversing_a_delivery_that_open_orders_need_creates_a_shortfall(
    cellar: Cellar, scene: BarScene
) -> None:
    entry = await cellar.deliver()
    await order(scene.customer, cellar.bar.slug, cellar.bar.martini, 12)
    await cellar.reverse(entry)
    stock = (await cellar.owner.get(f"/ingredients/{cellar.bar.gin}"))["stock"]
    assert [stock[x]["amount"] for x in ("on_hand", "available", "shortfall")] == ["685", "0", "35"]


async def test_reversal_keeps_a_count_that_was_made_concurrently(
    cellar: Cellar, monkeypatch: pytest.MonkeyPatch
) -> None:
    entry, read = await cellar.deliver(), ReversalQueries.later_entries

    async def read_then_count(*arguments: Any) -> Any:
        monkeypatch.undo()
        later = await read(*arguments)
        await cellar.count(amount="1500", unit="ml")
        return later

    monkeypatch.setattr(ReversalQueries, "later_entries", read_then_count)
    await cellar.reverse(entry)
    assert await cellar.state() == (1500, 1400)


async def test_entries_of_the_same_millisecond_keep_their_order(
    cellar: Cellar, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    now_ms = member.node.applied_at_ms
    monkeypatch.setattr(Backend, "now_ms", lambda _: now_ms)
    before = await cellar.deliver("1 bottle", "28")
    await cellar.count(amount="685", unit="ml")
    after = await cellar.deliver("1 bottle", "21")
    await cellar.reverse(after)
    assert await cellar.state() == (685, 2800)
    await cellar.reverse(before)
    assert await cellar.state() == (685, 1400)


async def test_owners_reverse_deliveries_and_waste_and_all_staff_reverse_a_single_count(
    cellar: Cellar, scene: BarScene
) -> None:
    waste, delivery = await cellar.record("waste", "5 ml"), await cellar.deliver()
    await hire(cellar.owner, cellar.bar.slug, scene.other_customer)
    for entry in (waste, delivery):
        await Cellar(scene.other_customer, cellar.bar).reverse(entry, 403)
        await Cellar(cellar.owner, scene.bar).reverse(entry, 404)
    await cellar.reverse(waste)
    await cellar.record("adjust", "5 ml")
    await cellar.count(full=2)
    for one in (await cellar.read("stock-movements"))["items"][:4]:
        refused = await cellar.reverse(f"stock-movements/{one['id']}", 409)
        assert refused["code"] == "not_reversible"
    await Cellar(scene.other_customer, cellar.bar).reverse(await cellar.record("count", "0 ml"))
