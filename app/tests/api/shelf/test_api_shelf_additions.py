"""Adding something finds what the bar already has, and adds to it."""

import asyncio
import json
from functools import partial
from typing import Any

import pytest
from api_scene import Http, new_number, receive, sign_up
from home_bar import LATEST, Home, new_bar

from bitebyte.main import OpenMember
from bitebyte.service.shelf.shelves import Shelves


@pytest.fixture
async def home(http: Http) -> Home:
    return await new_bar(await sign_up(http, "merchant"))


def summary(item: Any) -> str:
    left, assumed = item["after"]["available"], item["assumed"]
    text = f"{item['name']}: " + (f"{left['amount']} {left['unit']}" if left else "untracked")
    return text + (f", {assumed['unit']} of {assumed['holds']['amount']}" if assumed else "")


async def check_lines(home: Home, expected: dict[str, str]) -> None:
    before, found = await home.stock(), dict[str, str]()
    for number, line in enumerate(expected):
        [found[line]] = map(summary, await home.paste(line, key=f"line-{number}"))
        await home.undo(f"line-{number}")
    assert found == expected
    assert await home.stock() == before


async def test_shopping_lines_add_to_what_the_bar_has(home: Home) -> None:
    kinds = ("Lime", "Egg white", "Lemon juice", "Cola")
    await home.add(*({"kind": kind} for kind in kinds))
    await home.paste("0 x Tanqueray 1 l\n0 x Espolòn\n2 cans Zirbel 440 ml")
    found = await home.owner.get(f"{home.path}/shelf/search?find=espolon")
    assert found["found_ingredient"] == "Espolòn"
    expected = {
        "Espolon": "Espolòn: 700 ml",
        "Tanqueray gin": "Tanqueray: 1000 ml",
        "Tanqueray 70 cl": "Tanqueray: 700 ml",
        "two bottles of gin": "Tanqueray: 2000 ml",
        "name,amount,unit\nGin,1.4,l": "Tanqueray: 1400 ml",
        "10 limes": "Lime: 16 piece",
        "5 Stück Limetten\n1 lime": "Lime: 12 piece",
        "2 packs limes": "Lime: 18 piece, pack of 6",
        "1 kg limes": "Lime: 6 piece",
        "12 eggs": "Egg white: 540 ml",
        "1 pack eggs": "Egg white: 360 ml, pack of 180",
        "3 Bio-Zitronen": "Lemon juice: 405 ml",
        "4 Dosen Cola": "Cola: 2320 ml, can of 330",
        "Cola: 4 cans": "Cola: 2320 ml, can of 330",
        "Cola: 2 bottles": "Cola: 3000 ml",
        "2 Zirbel": "Zirbel: 1760 ml",
        # These have labels of their own.
        "Beefeater": "Beefeater: 700 ml, bottle of 700",
        "Gin 57%": "Gin: 700 ml, bottle of 700",
        "1 bottle lemon juice": "Lemon juice (bottle): 250 ml, bottle of 250",
    }
    await check_lines(home, expected)


async def test_a_new_item_shows_its_assumed_size_or_stays_untracked(home: Home) -> None:
    expected = {
        "1 pack eggs": "Egg white: untracked",
        "ein Dutzend Eier": "Egg white: 360 ml, egg of 30",
        "4 cans Guinness": "Guinness: 1320 ml, can of 330",
        "6 bottles beer": "Beer: 1980 ml, bottle of 330",
        "1 Schale Erdbeeren": "Erdbeeren: untracked",
        "250 g raspberries": "raspberries: 250 g",
        "zwei Zitronen": "Lemon juice: 90 ml, lemon of 45",
        "box of 6 eggs": "Egg white: 180 ml, egg of 30",
        "Limetten 5 Stk.": "Lime: 5 piece",
        "2 six-packs Heineken": "Heineken: 3960 ml, bottle of 330",
        "strawberries": "strawberries: untracked",
        "2 grapefruits": "grapefruits: 2 piece",
        "Four Roses": "Four Roses: 700 ml, bottle of 700",
    }
    await check_lines(home, expected)


async def test_produce_is_counted_and_needs_no_label(home: Home) -> None:
    assert (await home.owner.get(f"{home.path}/shelf/search?find=cucumber"))["found_produce"]
    await home.paste("1 punnet strawberries\n1 cucumber\n3 lemons\n1 bottle lime juice")
    found = await home.by_name("ingredients")
    for name in ("strawberries", "cucumber"):
        assert [found[name][x] for x in ("unit", "abv_permille", "allergens")] == ["piece", 0, []]
    assert (found["Lemon juice"]["allergens"], found["Lime juice"]["allergens"]) == ([], None)
    await home.pour(await home.drink("3 slices", "cucumber"))
    assert (await home.stock())["cucumber"] == "0.9"
    assert (await home.by_name("stock-levels"))["cucumber"]["state"] == "ok"


async def test_a_recipes_new_ingredient_is_counted_as_it_is_bought(home: Home) -> None:
    await home.drink("3 slices", "cucumber")
    await home.drink("330 ml", "Tannenzäpfle")
    levels = await home.by_name("stock-levels")
    cucumber, beer = levels["cucumber"], levels["Tannenzäpfle"]
    size_ml = beer["suggested_pack"]["size_base"] / 1000
    await home.add(
        {"ingredient_id": cucumber["ingredient_id"], "amount": "1"},
        {"ingredient_id": beer["ingredient_id"], "amount": "6", "size_ml": size_ml},
        mode="counted",
    )
    levels = await home.by_name("stock-levels")
    assert [levels[name]["drinks_left"] for name in ("cucumber", "Tannenzäpfle")] == [10, 6]


async def sliced_cucumber(home: Home, *, is_tracked: bool) -> None:
    await home.drink("3 slices", "cucumber")
    if is_tracked:
        level = (await home.by_name("stock-levels"))["cucumber"]
        await home.add({"ingredient_id": level["ingredient_id"], "amount": "1"})


@pytest.mark.parametrize("is_tracked", [True, False])
async def test_a_whole_cucumber_in_a_recipe_is_all_its_slices(home: Home, is_tracked: bool) -> None:
    await sliced_cucumber(home, is_tracked=is_tracked)
    slices = {"1 whole": 30, "1/2": 15, "1 ganzes Stück": 30, "半根": 15, "2 pieces": 2}
    expected = {await home.drink(typed, "cucumber"): count for typed, count in slices.items()}
    expected[await home.drink("2", "whole cucumbers")] = 60
    rows = "".join(f"{typed},0,cucumber,{typed}\n" for typed in slices)
    table = f"product,price,ingredient,amount\n{rows}".encode()
    preview = await home.owner.post(f"{home.path}/menu-imports", content=table)
    await home.owner.post(f"{home.path}/menu-imports/{preview['id']}/commit", status=200)
    found = {
        key: drink["recipe"][0]["base"] / 1000
        for name, drink in (await home.by_name("products")).items()
        for key in (name, drink["id"])
    }
    assert {key: found[key] for key in expected | slices} == expected | slices
    assert list(await home.stock()) == ["cucumber"]


async def test_whole_cucumbers_in_a_list_add_their_slices(home: Home) -> None:
    await sliced_cucumber(home, is_tracked=True)
    lines = (
        *("2 cucumbers", "2 whole cucumbers", "cucumber: 2 whole", "cucumber, 2 ganze Stück"),
        *("Item,Count,Unit\ncucumber,2,whole", "Shopping list\n- cucumber: 2 whole"),
    )
    await check_lines(home, dict.fromkeys(lines, "cucumber: 90 slice"))


async def test_retries_add_once_and_concurrent_purchases_add_up(home: Home) -> None:
    limes = {"name": "limes", "amount": "2"}
    first, retry, _ = await asyncio.gather(
        home.add(limes, key="k"), home.add(limes, key="k"), home.add({"name": "Limetten"})
    )
    assert first == retry == await home.add(limes, key="k")
    assert await home.stock() == {"Lime": "8", "Lime wheel": "ok"}


async def test_undo_keeps_a_later_pour_and_takes_effect_once(home: Home) -> None:
    await home.paste("Campari")
    drink_id = await home.drink("50 ml", "Campari")
    for mode, added, undone in (("bought", "2100", "650"), ("counted", "1400", "600")):
        await home.paste("2 x Campari", key=mode, mode=mode)
        assert await home.stock() == {"Campari": added}
        await home.pour(drink_id)
        await asyncio.gather(home.undo(mode), home.undo(mode))
        assert await home.stock() == {"Campari": undone}


async def test_undo_is_refused_as_a_whole_if_the_purchase_was_needed(home: Home) -> None:
    await home.paste("Campari\nAperol", key="k")
    await home.pour(await home.drink("50 ml", "Campari"))
    assert (await home.undo("k", status=409))["code"] == "stock_already_used"
    assert await home.stock() == {"Aperol": "700", "Campari": "650"}


async def test_undo_restores_untracked_items_and_removes_a_second_gin(home: Home) -> None:
    await home.paste("Tanqueray\nmint\n1 case tonic")
    await home.paste("0 x mint", mode="counted")
    await home.drink("50 ml", "gin")
    before = await home.stock()
    assert before == {"Tanqueray": "700", "Mint": "out", "Tonic water": "ok"}
    await home.paste("Beefeater\nmint\ntonic", key="k")
    assert await home.stock() == before | {"Beefeater": "700", "Mint": "ok", "Tonic water": "1000"}
    await home.undo("k")
    assert await home.stock() == before


async def test_a_refused_item_adds_nothing(home: Home) -> None:
    for wrong in ({"kind": "Xq"}, {}, {"name": "Cola", "amount": "999999", "size_ml": 100_000}):
        await home.add({"kind": "Gin"}, wrong, status=422)
    assert await home.stock() == {}


async def test_a_stronger_bottle_does_not_get_a_weaker_ones_label(home: Home) -> None:
    for line in ("gin", "Gin, 57%", "Gin, 57%"):
        await home.paste(line)
    assert await home.stock() == {"Gin": "700", "Gin 57%": "1400"}


@pytest.mark.parametrize(
    "text",
    [
        "Shopping list|Gin: 2\xa0bottles (1.4 l)|Lemon: 7 lemons|Egg white: 2 eggs|Lime: 3 pieces|"
        "Cola: 1.5 l|Mint: 96 leaves, unless there is enough at home|Olive: to garnish 11 drinks",
        "Einkaufsliste|Gin: 2 Flaschen (1,4 l)|Zitrone: 7 Zitronen|Eiweiß: 2 Eier|Limette: 3 Stück|"
        "Cola: 1,5 l|Minze: 96 Blätter, falls nicht genug zu Hause ist|Olive: nach Bedarf",
        "Lista de compras|Gin: 2 botellas (1,4 l)|Limón: 7 limones|Egg white: 2 huevos|"
        "Lima: 3 limas|Cola: 1,5 l|Menta: 96 hojas|Olive: para decorar 11 bebidas",
        "Liste d’achats|Gin: 2 bouteilles (1,4 l)|Citron: 7 citrons|Egg white: 2 œufs|"
        "Lime: 3 citrons verts|Cola: 1,5 l|Mint : 9 feuilles, s’il n’y en a pas assez à la maison",
        "采购清单|Gin: 2 瓶 (1.4 升)|柠檬: 7 个柠檬|Egg white: 2 个鸡蛋|青柠: 3 个|Cola: 1.5 升|"
        "薄荷：96 片（家里够用则不必买）",
    ],
    ids=["en", "de", "es", "fr", "zh-CN"],
)
async def test_a_shared_shopping_list_can_be_pasted_back(home: Home, text: str) -> None:
    await home.paste("gin\n1 lemon\n1 lime\n2 eggs\ncola\nmint\nolives")
    before = await home.stock()
    await home.paste(text.replace("|", "\n- "))
    added = {"Gin": "2100", "Lemon juice": "360", "Egg white": "120", "Lime": "4", "Cola": "2500"}
    assert await home.stock() == before | added


async def test_a_stock_answer_applies_only_to_what_is_still_assumed(
    http: Http, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    for kind in ("home", "venue"):
        bar = await new_bar(await sign_up(http, "merchant"), kind)
        names = ("Mirto", "Zirbel", "Suze", "Cynar")
        for name in names:
            await bar.drink("30 ml", name)
        levels = await bar.by_name("stock-levels")
        mirto, zirbel, suze, cynar = (
            {"ingredient_id": levels[name]["ingredient_id"], "amount": "1", "size_ml": 500}
            for name in names
        )
        answer = partial(bar.add, mode="counted", only_assumed=True)
        await bar.add(mirto | {"unit": "unknown"}, zirbel | {"amount": "2"})
        assert await answer(mirto, zirbel) == []
        assert [item["name"] for item in await answer(mirto, suze, zirbel)] == ["Suze"]
        await answer({"name": "Cynar"}, status=422)

        async def overtaken(command: Any, bar: Home = bar, item: Any = cynar, **more: Any) -> Any:
            monkeypatch.undo()
            await bar.add(item | {"unit": "unknown"})
            return await member.node.propose(command, **more)

        monkeypatch.setattr(member.node, "propose", overtaken)
        assert await answer(cynar) == []
        assert await bar.stock() == {"Mirto": "ok", "Zirbel": "1000", "Suze": "500", "Cynar": "ok"}


async def import_drink(home: Home, *lines: str) -> Any:
    """Imports a recipe, accepting every match, and returns the drink."""
    name, path = f"No. {new_number()}", f"{home.path}/menu-imports"
    file = json.dumps({"@type": "Recipe", "name": name, "recipeIngredient": lines}).encode()
    for match in (await home.owner.post(path, content=file))["matches"]:
        alias = {key: match[key] for key in ("name", "ingredient_id")}
        assert (await home.owner.send("PUT", f"{home.path}/ingredient-aliases", alias)).is_success
    preview = await home.owner.post(path, content=file)
    await home.owner.post(f"{path}/{preview['id']}/commit", status=200)
    return (await home.by_name("products"))[name]


async def test_an_unread_line_needs_the_ingredient_that_it_ends_in(home: Home) -> None:
    _, syrup = await home.paste("Gin\nButter syrup")
    drink = await import_drink(home, "50 ml gin", "fat oz butter syrup")
    assert len(drink["unfinished_lines"]) == 1
    assert drink["servings_left"] > 0
    path = f"/ingredients/{syrup['ingredient_id']}/level"
    headers = {"Idempotency-Key": str(new_number())}
    assert (
        await home.owner.send("POST", path, {"correction": "empty"}, headers=headers)
    ).is_success
    assert (await home.by_name("products"))[drink["name"]]["servings_left"] == 0


LISTS = {
    "Gin⏎: - Roku⏎  - Barr Hill⏎⏎Books⏎: - Codex": "Roku=Gin; Barr Hill Gin=Gin; Codex=None",
    "- Gins⏎  - Acme⏎- Rye⏎  - Bulleit⏎- Norte": ("Acme=Gin?; Bulleit Rye=Rye whiskey; Norte=None"),
    "**Mezcal**⏎Norte⏎⏎Acme": "Norte=Mezcal?; Acme=None",
    "Gin:⏎Roku⏎Zirbenz⏎paper straws": "Roku=Gin; Zirbenz=Gin?; paper straws=None",
    "Dry vermouth:⏎Dolin": "Dolin Dry vermouth=Dry vermouth",
    "Campari⏎- Aperol": "Campari=Campari; Aperol=Aperol",
    "Gin⏎To buy:⏎- Rum⏎  - Bacardi": "Gin=Gin",
    "Vodka:⏎Bacardi⏎lime⏎Seedlip": "Bacardi=White rum; lime=Lime; Seedlip=None",
    "Liqueurs:⏎Luxardo cherries": "Luxardo cherries=None",
    "- _Bitters_: Angostura, Orange⏎- _Syrups_: Simple⏎- Honey": (
        "Angostura=Angostura bitters; Orange Bitters=Orange bitters; Simple Syrup=Sugar syrup; "
        "Honey=Honey"
    ),
    "Limes / oranges⏎Dolin dry and sweet vermouth": (
        "Limes=Lime; oranges=Orange; Dolin dry vermouth=Dry vermouth; "
        "Dolin sweet vermouth=Red vermouth"
    ),
    "orange and mango juice": "orange and mango juice=None",
    "Acme triple sec (low-end)": "Acme triple sec (low-end)=Triple sec",
    "Moet White Star champagne": "Moet White Star champagne=Champagne",
    "Acme (red wine, notes of plums)": "Acme (red wine, notes of plums)=Red wine",
    "Vinegar (red wine)⏎Gin (shiso)": "Vinegar (red wine)=None; Gin (shiso)=None",
}
"""The names and kinds that each list gives, with `?` if asked about. They are model-labelled."""


async def test_headings_labels_and_remarks_give_a_listed_bottle_its_kind(home: Home) -> None:
    async def read(text: str) -> str:
        path, content = f"{home.path}/shelf/lists", text.replace("⏎", "\n").encode()
        rows = (await home.owner.post(path, content=content, status=200))["bottles"]
        kinds = (f"{x['heading_kind']}?" if "heading_kind" in x else x["kind"] for x in rows)
        return "; ".join(f"{row['name']}={kind}" for row, kind in zip(rows, kinds, strict=True))

    assert {text: await read(text) for text in LISTS} == LISTS


async def test_a_cut_takes_a_part_of_a_fruit_that_is_counted_whole(home: Home) -> None:
    await home.paste("6 limes\n2 cucumber\n2 pineapple\n4 banana\n5 carrots")
    before = await home.stock()
    expected = {
        "2 lime wedges": 250,
        "2 lime quarters": 500,
        "1 lime, cut into wedges": 1000,
        "3 cucumber slices": 100,
        "Cucumber, to garnish": 33,
        "1/2 lime, for garnish": 500,
        "6 chunks pineapple": 100,
        "3 slices banana": 250,
        "2 carrots": 2000,
    }
    found = {line: (await import_drink(home, line))["recipe"][0]["base"] for line in expected}
    assert (found, await home.stock()) == (expected, before)
    (juice,) = (await import_drink(home, "Juice of 1 lime"))["recipe"]
    assert (juice["amount"], juice["unit"], juice["base"]) == ("30", "ml", 1000)


async def test_ice_and_water_do_not_sell_out_an_imported_drink(home: Home) -> None:
    await home.paste("Gin, 40%")
    drink = await import_drink(home, "50 ml gin", "1 cup ice", "4 ice cubes", "50 ml hot water")
    await home.pour(drink["id"])
    (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    assert section["products"][0]["abv_permille"] == 200


async def test_purchases_stock_the_ingredients_that_an_import_created(home: Home) -> None:
    lines = ("8 mint leaves", "1 kiwi", "15 ml simple syrup", "4 strawberries")
    drink, bought = await import_drink(home, *lines), "mint\nsimple syrup\n500 g strawberries"
    before = await home.stock()
    await home.paste(bought, key="mistake")
    await home.undo("mistake")
    assert await home.stock() == before
    await home.paste(f"{bought}\n4 kiwi")
    await home.pour(drink["id"])
    await home.paste("1 kg kiwi")
    assert (await home.stock())["Kiwi"] == "3"


async def test_a_purchase_is_converted_to_the_ingredients_own_unit(home: Home) -> None:
    rows = "Sour,Lime,30,ml,Lime\nSour,Egg white,1,egg,Egg white"
    table = f"product,ingredient,amount,unit,ingredient_kind\n{rows}".encode()
    preview = await home.owner.post(f"{home.path}/menu-imports", content=table)
    await home.owner.post(f"{home.path}/menu-imports/{preview['id']}/commit", status=200)
    added = await home.paste("6 limes\n6 eggs")
    assert [item["after"]["available"]["amount"] for item in added] == ["180", "6"]


async def test_undo_tracks_again_while_an_order_is_open(home: Home) -> None:
    lines = [{"product_id": (await import_drink(home, "15 ml simple syrup"))["id"], "quantity": 1}]
    await home.paste("simple syrup", key="syrup")
    path = f"{home.path}/orders"
    order = await home.owner.post(path, {"lines": lines}, headers={"Idempotency-Key": "first"})
    await home.undo("syrup")
    await home.owner.post(path, {"lines": lines}, headers={"Idempotency-Key": "next"}, status=409)
    path, any_version = f"/orders/{order['id']}/transitions", {"If-Match": "*"}
    await home.owner.post(path, {"to": "cancelled"}, headers=any_version, status=200)
    assert await home.stock() == {"Simple syrup": "0"}


async def test_imported_limes_give_juice(home: Home) -> None:
    await import_drink(home, "1 lime")
    await home.paste("6 limes\nwhite rum\nsugar")
    shelf = await home.owner.get(f"{home.path}/shelf", params=LATEST)
    assert "Daiquiri" in [classic["name"] for classic in shelf["classics"]]


async def test_deliveries_and_merges_tell_slices_from_whole_fruit(home: Home) -> None:
    sliced = (await import_drink(home, "3 slices cucumber"))["recipe"][0]["ingredient_id"]
    path, table = (
        f"{home.path}/stock-files?kind=delivery",
        b"Item,Qty,Unit,Unit cost\nCucumber,3,each,1",
    )
    (line,) = (await home.owner.post(path, content=table, status=200))["lines"]
    assert (line["quantity"]["amount"], line["cost_minor"]) == ("90", 300)
    (whole,) = await home.paste("5 Gurken")
    path, body = f"/ingredients/{sliced}/merge", {"into_id": whole["ingredient_id"]}
    assert (await home.owner.post(path, body, status=422))["code"] == "unit_mismatch"


async def test_addition_succeeds_if_an_undo_removes_what_it_had_read(
    home: Home, monkeypatch: pytest.MonkeyPatch
) -> None:
    await home.add({"kind": "Lime"}, key="mistake")
    read = Shelves.stocked

    async def read_then_undo(*arguments: Any) -> Any:
        shelf = await read(*arguments)
        await home.undo("mistake")
        return shelf

    monkeypatch.setattr(Shelves, "stocked", read_then_undo)
    await home.add({"kind": "Lime", "amount": "2"})
    assert (await home.stock())["Lime"] == "2"


async def import_file(home: Home, content: bytes) -> None:
    preview = await home.owner.post(f"{home.path}/menu-imports", content=content)
    await home.owner.post(f"{home.path}/menu-imports/{preview['id']}/commit", status=200)


@pytest.mark.parametrize("steps", ["buy import", "import buy", "buy edit", "edit buy"])
@pytest.mark.parametrize(
    ("amount", "name", "bought", "share", "classic"),
    [
        ("30 ml", "lime juice", "6 limes", 1 / 6, "Daiquiri"),
        ("2", "lime wedges", "6 limes", 1 / 24, "Daiquiri"),
        ("2", "lime (wedges)", "6 limes", 1 / 24, "Daiquiri"),
        ("1/2", "lemon", "4 lemons", 1 / 8, "Whiskey Sour"),
        ("1", "egg white", "6 eggs\nlemons\ngin\nraspberry syrup", 1 / 6, "Clover Club"),
        ("8", "mint leaves", "mint", None, "Mint Julep"),
        ("3", "cucumber slices", "2 cucumbers", 1 / 20, None),
        ("3 slices", "cucumber", "2 cucumbers", 1 / 20, None),
    ],
)
async def test_a_recipe_takes_its_share_of_a_purchase_in_either_order(
    home: Home, steps: str, amount: str, name: str, bought: str, share: Any, classic: Any
) -> None:
    for step in steps.split():
        if step == "buy":
            await home.paste(f"{bought}\nwhite rum\nbourbon\nsugar")
        elif step == "edit":
            await home.drink(amount, name)
        else:
            recipe = {"@type": "Recipe", "name": "Own", "recipeIngredient": [f"{amount} {name}"]}
            await import_file(home, json.dumps(recipe).encode())
    (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    (drink,), before = section["products"], await home.stock()
    await home.pour(drink["id"])
    changed = (await home.stock()).items() - before.items()
    used = [1 - float(left) / float(before[key]) for key, left in changed]
    assert used == pytest.approx([share] if share else [])
    if name == "egg white":
        assert drink["allergens"] == ["eggs"]
    shelf = await home.owner.get(f"{home.path}/shelf", params=LATEST)
    assert classic in [None, *(row["name"] for row in shelf["classics"] if not row["missing"])]


@pytest.mark.parametrize("buys_first", [True, False])
async def test_sugar_stocks_the_cubes_of_an_imported_drink(home: Home, buys_first: bool) -> None:
    lines = ("Bourbon,60,ml", "Sugar cube,1,piece", "Angostura bitters,2,dash")
    rows = "".join(f"Old Fashioned,{line},{line.split(',')[0]}\n" for line in lines)
    table = f"product,ingredient,amount,unit,ingredient_kind\n{rows}".encode()
    steps = [home.paste("bourbon\nsugar\nAngostura bitters"), import_file(home, table)]
    for step in steps if buys_first else reversed(steps):
        await step
    await home.pour((await home.by_name("products"))["Old Fashioned"]["id"])
    assert (await home.stock())["Bourbon"] == "640"


async def test_a_name_that_may_add_an_allergen_is_not_matched(home: Home) -> None:
    await home.paste("bourbon\nolives\n6 lemons\n6 limes")
    lines = ["20 ml bourbon cream", "2 blue cheese olives", "1 tsp lemon curd", "2 candied limes"]
    file = json.dumps({"@type": "Recipe", "name": "Own", "recipeIngredient": lines}).encode()
    preview = await home.owner.post(f"{home.path}/menu-imports", content=file)
    assert len(preview["new_ingredients"]) == len(lines)


async def test_an_unknown_size_is_not_guessed(home: Home) -> None:
    await home.paste("青柠 6个\n2 pineapple\nBeetroot, 5 pieces\nGin, 2 pieces")
    stock = await home.stock()
    assert (stock["Lime"], stock["Gin"], stock["Beetroot"].isdigit()) == ("6", "1400", False)
    drink = await import_drink(home, "50 ml gin", "2 leaves pineapple")
    assert (len(drink["recipe"]), len(drink["unfinished_lines"])) == (1, 1)
    table = b"Item,Qty,Unit\nLime,2,bag\npineapple,2,pack of 6"
    read = await home.owner.post(
        f"{home.path}/stock-files?kind=delivery", content=table, status=200
    )
    assert "how many are in a bag" in read["errors"][0]["message"]
    assert [line["quantity"]["amount"] for line in read["lines"]] == ["12"]


async def test_slices_that_recipes_use_as_whole_fruit_can_be_merged(home: Home) -> None:
    sliced = (await import_drink(home, "0.1 slice cucumber"))["recipe"][0]["ingredient_id"]
    (whole,) = await home.paste("5 Gurken")
    body = {"into_id": whole["ingredient_id"]}
    await home.owner.post(f"/ingredients/{sliced}/merge", body, status=200)


async def test_a_purchase_declares_produce_that_a_recipe_created(home: Home) -> None:
    await import_drink(home, "15 ml egg white", "25 ml lemon juice", "1 stalk celery", "5 ml gin")
    await home.drink("8 leaves", "Mint")
    await home.drink("20 ml", "Lime juice")
    mint = (await home.by_name("ingredients"))["Mint"]["id"]
    own = {"allergens": ["sesame"], "abv_permille": 0}
    assert (await home.owner.send("PUT", f"/ingredients/{mint}/contents", own)).is_success
    await home.paste("6 eggs\n4 lemons\ncelery\nmint\ngin\nlime juice")
    expected = {"Egg white": ["eggs"], "Lemon juice": [], "Celery": ["celery"]}
    expected |= {"Mint": ["sesame"], "Gin": None, "Lime juice": None}
    found = await home.by_name("ingredients")
    assert {name: found[name]["allergens"] for name in expected} == expected


@pytest.mark.parametrize(("name", "bought"), [("lemon juice", "4 lemons"), ("egg white", "6 eggs")])
async def test_fruit_and_eggs_are_not_counted_as_bottles(
    home: Home, name: str, bought: str
) -> None:
    async def buy(text: str) -> tuple[str, str]:
        (item,) = await home.paste(text)
        return item["ingredient_id"], item["after"]["available"]["amount"]

    (bottle, _), (whole, amount) = await buy(f"{name} 500 ml"), await buy(bought)
    assert amount == "180"
    assert [await buy(bought), await buy(name)] == [(whole, "360"), (bottle, "1000")]
    await home.owner.post(f"/ingredients/{whole}/merge", {"into_id": bottle}, status=200)
    assert await buy(bought) == (bottle, "1540")


@pytest.mark.parametrize("buys_first", [True, False])
async def test_groceries_cover_the_cuts_and_herbs_of_a_recipe(home: Home, buys_first: bool) -> None:
    lines = ["1 slice lemon", "1 twist lemon", "1 orange peel", "1 stalk celery", "5 raspberries"]
    lines += ["8 mint leaves", "1 mint sprig", "1 large egg white"]
    file = json.dumps({"@type": "Recipe", "name": "Own", "recipeIngredient": lines}).encode()
    bought = "4 lemons\n2 oranges\ncelery\nraspberries\nmint\n6 eggs"
    steps = [partial(home.paste, bought), partial(import_file, home, file)]
    for step in steps if buys_first else reversed(steps):
        await step()
    (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    (drink,) = section["products"]
    assert (drink["servings_left"], sorted(drink["allergens"])) == (6, ["celery", "eggs"])
    assert not drink["allergens_incomplete"]


async def test_a_recipe_finds_produce_by_the_name_that_it_was_bought_under(home: Home) -> None:
    await home.paste("4 lemons\n6 eggs\nmint leaves")
    before = await home.stock()
    await import_file(home, b'name,ingredients\nOwn,"1/2 lemon, 2 eggs, 8 mint leaves"')
    await home.pour((await home.by_name("products"))["Own"]["id"])
    assert await home.stock() == before | {"Lemon juice": "157.5", "Egg white": "120"}


async def test_a_bare_name_adds_one_bottle_but_not_one_pinch(home: Home) -> None:
    await import_file(home, b"product,ingredient,amount,unit\nOwn,Corona,1,piece\nOwn,Salt,1,pinch")
    assert [*map(summary, await home.paste("Corona\nsalt"))] == [
        "Corona: 1 piece",
        "Salt: untracked",
    ]


async def test_listed_juice_is_a_bottle_with_its_own_label(home: Home) -> None:
    await home.paste("4 lemons\n6 limes")
    fruit = await home.stock()
    for _ in range(2):
        await home.paste("lemon juice\n2 x Limettensaft\nTesco lime juice\nReaLemon lemon juice")
    bottles = {"Lemon juice (bottle)": "500", "Lime juice": "1000"}
    bottles |= {"Tesco lime juice": "500", "ReaLemon lemon juice": "500"}
    assert await home.stock() == fruit | bottles
    found = await home.by_name("ingredients")
    assert {name for name in found if found[name]["allergens"] is None} == set(bottles)
    search = await home.owner.get(f"{home.path}/shelf/search?find=lemon+juice")
    assert search["found_ingredient"] == "Lemon juice (bottle)"
    await home.sell_everything()
    usual = {name: asked["typical_allergens"] for name, asked in (await home.undeclared()).items()}
    assert usual == {name: ["sulphites"] for name in bottles}


async def test_nobody_is_asked_about_the_label_of_an_egg_yolk(home: Home) -> None:
    await home.paste("6 Eigelb")
    await home.sell_everything()
    assert await home.undeclared() == {}
    yolk = {"name": "Egg yolk", "unit": "ml", "tracking": "ample"}
    await home.owner.post(f"{home.path}/ingredients", yolk)
    await home.sell_everything()
    (asked,) = (await home.undeclared()).values()
    usual = (asked["has_label"], asked["abv_permille"], asked["typical_allergens"])
    assert usual == (False, 0, ["eggs"])


async def test_fruit_does_not_declare_the_bottled_juice_of_a_recipe(home: Home) -> None:
    await import_drink(home, "25 ml lemon juice", "10 ml lime juice")
    await home.paste("lemon juice\n4 lemons\nlime juice")
    found = await home.by_name("ingredients")
    assert [found[name]["allergens"] for name in ("lemons", "Lemon juice")] == [[], None]
    (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    assert section["products"][0]["servings_left"] == (180 + 250) // 25


async def test_counted_limes_do_not_give_unlimited_juice(home: Home) -> None:
    drink = await import_drink(home, "30 ml lime juice", "1 lime wedge")
    await home.paste("6 limes")
    assert await servings_left(home) == 5
    await home.pour(drink["id"])
    assert await home.stock() == {"Lime": "4.875", "Lime wheel": "ok"}


@pytest.mark.parametrize("is_imported", [True, False])
async def test_a_purchase_gives_its_abv_to_a_recipes_bottle(home: Home, is_imported: bool) -> None:
    expected = {"Gin": 470, "Vodka": 400, "Orange juice": 0, "Tonic water": 0, "Ginger beer": 0}
    expected |= {"Zirbel": 350, "Campari": 210, "Enzian": None, "Blackberry": None}
    for name in expected:
        await (import_drink(home, f"20 ml {name}") if is_imported else home.drink("20 ml", name))
    ids = {name: row["id"] for name, row in (await home.by_name("ingredients")).items()}
    path, own = f"/ingredients/{ids['Campari']}/contents", {"abv_permille": 210, "allergens": None}
    assert (await home.owner.send("PUT", path, own)).is_success
    await home.paste("Gin, 47%\n1 l orange juice\nZirbel, 35%\nCampari\nEnzian")
    await home.add({"kind": "Tonic water"}, {"ingredient_id": ids["Vodka"]}, {"name": "Blackberry"})
    await home.add({"name": "Ginger beer", "abv_permille": 0})
    found = await home.by_name("ingredients")
    assert {name: row["abv_permille"] for name, row in found.items()} == expected
    assert {row["allergens"] for row in found.values()} == {None}
    menu = await home.owner.get(f"{home.path}/menu/search", params=LATEST | {"alcohol_free": True})
    assert len(menu["items"]) == 3


@pytest.mark.parametrize("is_imported", [True, False])
async def test_undo_takes_back_the_abv_that_a_purchase_gave(home: Home, is_imported: bool) -> None:
    async def strength() -> int | None:
        (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
        return section["products"][0]["abv_permille"]

    await (import_drink(home, "50 ml gin") if is_imported else home.drink("50 ml", "gin"))
    await home.paste("Gin, 57%", key="mistake")
    assert await strength() == 570
    await home.undo("mistake")
    assert await strength() is None
    await home.paste("Gin, 40%", key="first")
    await home.paste("gin")
    await home.undo("first")
    assert await strength() == 400


@pytest.mark.parametrize("is_imported", [True, False])
async def test_a_drink_has_the_abv_of_the_brand_bought_later(home: Home, is_imported: bool) -> None:
    for name in ("gin", "tonic water"):
        await (import_drink(home, f"50 ml {name}") if is_imported else home.drink("50 ml", name))
    await home.paste("Tanqueray, 47%\nSchweppes tonic water")
    (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    assert {drink["abv_permille"] for drink in section["products"]} == {470, 0}


async def servings_left(home: Home) -> int | None:
    (section,) = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    (drink,) = section["products"]
    return drink["servings_left"] if drink["available"] else 0


@pytest.mark.parametrize("way", ["list", "tap", "level", "editor"])
async def test_a_recipes_plain_bottle_is_poured_once_it_is_stocked(home: Home, way: str) -> None:
    await home.drink("50 ml", "gin")
    await home.paste("Roku")
    gin = (await home.by_name("ingredients"))["gin"]["id"]
    if way == "list":
        await home.paste("gin")
    elif way == "tap":
        await home.add({"ingredient_id": gin})
    elif way == "level":
        key = {"Idempotency-Key": str(new_number())}
        await home.owner.post(f"/ingredients/{gin}/level", {"packs": "1"}, headers=key, status=200)
    else:
        await home.owner.send("PATCH", f"/ingredients/{gin}", {"tracking": "exact"})
        await receive(home.owner, home.path.removeprefix("/bars/"), gin, 700)
    assert await servings_left(home) == 28


async def test_undo_decides_again_whether_a_recipes_plain_bottle_is_poured(home: Home) -> None:
    await home.drink("50 ml", "gin")
    await home.paste("Roku", key="brand")
    for bought, servings in (("gin", 28), ("2 packs gin", None)):
        await home.paste(bought, key=f"plain-{servings}")
        assert await servings_left(home) == servings
        await home.undo(f"plain-{servings}")
        assert await servings_left(home) == 14
    await home.undo("brand")
    assert await servings_left(home) is None


async def test_a_purchase_leaves_a_bottle_that_the_host_keeps(home: Home) -> None:
    await home.drink("50 ml", "Hibiki")
    await home.paste("gin")
    for name in ("Hibiki", "Gin"):
        path = f"/ingredients/{(await home.by_name('ingredients'))[name]['id']}/kind"
        body = {"kind": "Gin" if name == "Gin" else "Scotch", "is_kept": True}
        assert (await home.owner.send("PATCH", path, body)).is_success
    await home.paste("Hibiki\ngin")
    assert {row["is_kept"] for row in (await home.by_name("ingredients")).values()} == {True}


@pytest.mark.parametrize(("egg", "lemon"), [("Egg", "Lemon"), ("Eier", "Zitrone")])
async def test_eggs_and_lemons_stock_the_pieces_of_a_table(
    home: Home, egg: str, lemon: str
) -> None:
    table = f"product,ingredient,amount,unit\nFlip,{egg},1,\nFlip,{lemon},0.5,"
    await import_file(home, table.encode())
    bought = b"6 eggs\n4 lemons\negg white 500 ml\nlemon juice"
    read = await home.owner.post(f"{home.path}/shelf/lists", content=bought, status=200)
    assert [row["adds_to"] for row in read["bottles"]] == [egg, lemon, None, None]
    await home.paste("6 eggs\n4 lemons")
    await home.pour((await home.by_name("products"))["Flip"]["id"])
    await home.pour(await home.drink("2", "lemons"))
    assert await home.stock() == {egg: "5", lemon: "1.5", "Lemon twist": "ok", "Lemon wheel": "ok"}
    assert (await home.by_name("ingredients"))[egg]["allergens"] == ["eggs"]


async def stock_use(home: Home) -> dict[str, int]:
    """Returns the report's figures for the only ingredient, in ml and without zeros."""
    (row,) = (await home.owner.get(f"{home.path}/reports/stock-use", params=LATEST))["items"]
    quantities = {name: value for name, value in row.items() if isinstance(value, dict)}
    return {name: value["base"] // 1000 for name, value in quantities.items() if value["base"]}


@pytest.mark.parametrize("poured", [{}, {"expected_use": 50, "adjusted": 50}])
async def test_undo_takes_back_the_purchase_that_started_tracking(
    home: Home, poured: dict[str, int]
) -> None:
    drink_id = await home.drink("50 ml", "gin")
    before = await home.stock()
    await home.paste("3 x gin", key="mistake")
    if poured:
        await home.pour(drink_id)
    await home.undo("mistake")
    assert await home.stock() == before
    await home.paste("gin")
    assert await stock_use(home) == {"received": 700, "closing": 700} | poured


async def test_a_purchase_that_restarts_tracking_is_no_variance(home: Home) -> None:
    (gin,) = await home.paste("3 x gin")
    await home.owner.send("PATCH", f"/ingredients/{gin['ingredient_id']}", {"tracking": "ample"})
    await home.paste("gin")
    assert await stock_use(home) == {"received": 2800, "adjusted": -2100, "closing": 700}


async def test_undo_keeps_a_later_count_unless_that_was_undone(home: Home) -> None:
    for name in ("Campari", "Aperol"):
        await home.paste(name, key=name)
        await home.paste(name, key=f"count-{name}", mode="counted")
    for key in ("Campari", "count-Aperol", "Aperol"):
        await home.undo(key)
    assert await home.stock() == {"Campari": "700"}
    assert await stock_use(home) == {"opening": 700, "closing": 700}
    assert (await home.owner.get(f"{home.path}/alerts"))["items"] == []


@pytest.mark.parametrize(("way", "syrup"), [("count", "0"), ("pour", "0"), ("undo", "ok")])
async def test_sugar_stocks_a_tracked_syrup_only_if_it_never_had_stock(
    home: Home, way: str, syrup: str
) -> None:
    drink = await import_drink(home, "20 ml Sugar syrup")
    item = {"ingredient_id": drink["recipe"][0]["ingredient_id"], "amount": "20", "unit": "ml"}
    if way == "count":
        await home.add(item | {"amount": "0"}, mode="counted")
    else:
        await home.add(item, key="syrup")
        await (home.pour(drink["id"]) if way == "pour" else home.undo("syrup"))
    await home.paste("sugar")
    assert (await home.stock())["Sugar syrup"] == syrup


async def test_an_amount_can_be_a_fraction_and_an_excess_names_its_item(home: Home) -> None:
    await home.add({"kind": "Gin", "amount": "1/2"})
    huge = {"name": "Cola", "amount": "999999999999", "size_ml": 100_000}
    (error,) = (await home.add({"kind": "Gin"}, huge, status=422))["errors"]
    assert error["pointer"] == "/items/1/amount"
    assert await home.stock() == {"Gin": "350"}


async def test_undo_after_a_merge_changes_nothing(home: Home) -> None:
    await home.drink("50 ml", "gin")
    (gin,), (roku,) = await home.paste("gin", key="k"), await home.paste("Roku")
    into = {"into_id": roku["ingredient_id"]}
    await home.owner.post(f"/ingredients/{gin['ingredient_id']}/merge", into, status=200)
    await home.undo("k", status=404)
    assert await home.stock() == {"Roku": "1400"}


async def test_two_purchases_of_fruit_can_be_undone_oldest_first(home: Home) -> None:
    for key in ("first", "second"):
        await home.paste("6 limes", key=key)
    for key in ("first", "second"):
        await home.undo(key)
    assert await home.stock() == {"Lime": "0"}


async def test_small_bottles_of_a_mixer_or_wine_alert_with_a_few_drinks_left(home: Home) -> None:
    await home.paste("6 x Schweppes tonic water 200 ml\nCola 1.5 l\nAbsinthe 200 ml")
    small = {"amount": "4", "size_ml": 200}
    ginger_beer = {"name": "Spicy", "kind": "Ginger beer", "abv_permille": 0}
    await home.add(ginger_beer | small, {"kind": "Prosecco"} | small)
    ingredients = await home.by_name("ingredients")
    assert {name: item["low_stock_threshold"]["amount"] for name, item in ingredients.items()} == {
        "Schweppes tonic water": "500",
        "Spicy": "500",
        "Prosecco": "188",
        "Cola": "750",
        "Absinthe": "50",
    }
