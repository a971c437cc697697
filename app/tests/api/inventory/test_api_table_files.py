import json
from operator import itemgetter
from typing import Any
from urllib.parse import urlencode

from api_scene import Bar, Http

FASS = {
    "name": "Helles",
    "unit": "l",
    "conversions": [{"amount": "1", "unit": "Fass", "equals": {"amount": "30", "unit": "l"}}],
    "pack": {"unit": "Fass", "price_minor": 9000},
}


async def publish(owner: Http, bar: Bar, content: str, query: str = "") -> dict[str, Any]:
    path = f"/bars/{bar.slug}/menu-imports"
    preview = await owner.post(f"{path}?{query}", content=content.encode())
    await owner.post(f"{path}/{preview['id']}/commit", status=200)
    return preview


async def product(owner: Http, bar: Bar, name: str) -> dict[str, Any]:
    items = (await owner.get(f"/bars/{bar.slug}/products"))["items"]
    return next(one for one in items if one["name"] == name)


async def test_ambiguous_columns_get_a_mapping_question_whose_answer_imports_the_file(
    owner: Http, bar: Bar
) -> None:
    table = "Name,Size,Price bar,Price terrace,Stock\nPils,0.3,3,3.5,24\nPils,0.5,4.5,5,12\n"
    refused = await owner.post(f"/bars/{bar.slug}/menu-imports", content=table.encode(), status=422)
    assert "“Price bar” or “Price terrace”" in refused["detail"]
    columns, (asked,) = refused["mapping"]["columns"], refused["mapping"]["questions"]
    assert [column["field"] for column in columns] == ["product", "size", None, None, None]
    assert (columns[3]["samples"], asked["options"][1]["column"]) == (["3.5", "5"], ["#4=price"])
    preview = await publish(owner, bar, table, "column=%234=price&column=Stock=stock")
    assert [one["pieces"] for one in preview["stock"]] == [24, 12]
    assert (await product(owner, bar, "Pils"))["price_minor"] == 350
    again = await publish(owner, bar, table, "column=%234=price&column=Stock=stock")
    assert [one["change"] for one in again["changes"] if one["product"] == "Pils"] == ["unchanged"]


async def test_preview_has_the_files_rows_and_names_the_drink_and_cell_of_an_error(
    owner: Http, bar: Bar
) -> None:
    table = b"Our beers\nName,Size,Price\nPils,Small,3\n,Large,4.5O\n"
    preview = await owner.post(f"/bars/{bar.slug}/menu-imports?header_row=2", content=table)
    located = itemgetter("row", "item", "cell", "column_number")
    assert list(map(located, preview["errors"])) == [(4, "Pils", "4.5O", 3)]
    assert preview["mapping"]["top_rows"][0] == {"row": 1, "cells": ["Our beers"]}


async def test_a_name_cell_in_a_shelf_table_is_taken_whole(owner: Http, bar: Bar) -> None:
    table = b"Name,Category\n3 Piers Gin,Gin\n"
    listed = await owner.post(f"/bars/{bar.slug}/shelf/lists", content=table, status=200)
    assert list(map(itemgetter("name", "packs"), listed["bottles"])) == [("3 Piers Gin", None)]


async def test_sizes_with_their_own_recipes_can_be_published(owner: Http, bar: Bar) -> None:
    table = "Name,Size,Price,Ingredient,Amount\nRye,S,7,Rye,4 cl\n,,,Soda,9 cl\n"
    await publish(owner, bar, table + ",L,10,Rye,8 cl\n,,,Soda,9 cl\n")
    exported = await owner.get(f"/bars/{bar.slug}/menu-export")
    (rye,) = exported["sections"][-1]["products"]
    assert rye["choices"][0]["options"][1]["changes"][0]["amount"] == "8"


async def test_incomplete_recipe_replaces_a_complete_one_only_when_confirmed(
    owner: Http, bar: Bar
) -> None:
    await publish(owner, bar, "Name,Price,Ingredient,Amount\nManhattan,9,Rye,5 cl\n,,Vermouth,2 cl")
    recipes = [
        {"name": "Manhattan", "ingredients": ["some rye", "30 ml vermouth"]},
        {"name": "Neat", "ingredients": ["40 ml rye"]},
    ]
    preview = await publish(owner, bar, json.dumps(recipes))
    assert [(one["product"], one["confirmed"]) for one in preview["incomplete"]] == [
        ("Manhattan", False)
    ]
    assert len((await product(owner, bar, "Manhattan"))["recipe"]) == 2
    await publish(owner, bar, json.dumps(recipes), "confirm=manhattan")
    assert len((await product(owner, bar, "Manhattan"))["recipe"]) == 1


async def test_ingredient_with_a_custom_pack_unit_can_be_renamed_and_exported(
    owner: Http, bar: Bar
) -> None:
    made = await owner.post(f"/bars/{bar.slug}/ingredients", FASS)
    renamed = await owner.send("PATCH", f"/ingredients/{made['id']}", {"name": "Lager"})
    assert renamed.status_code == 200, renamed.text
    assert renamed.json()["pack"] == made["pack"]
    assert (made["pack"]["unit"], made["pack"]["price_minor"]) == ("fass", 9000)
    await publish(owner, bar, "Name,Price,Ingredient,Amount,Unit\nKeg,200,Lager,1,Fass")
    await publish(owner, bar, "Name,Price\nKeg,210")
    await publish(owner, bar, json.dumps(await owner.get(f"/bars/{bar.slug}/menu-export")))
    described = {"ingredients": [{"name": "Lager", "unit": "l"}]}
    section = {"name": "Beer", "products": [{"name": "Keg", "price": "220"}]}
    await publish(owner, bar, json.dumps(described | {"sections": [section]}))
    (line,) = (await product(owner, bar, "Keg"))["recipe"]
    assert line["base"] == 30_000_000


async def test_lines_parsed_from_a_stock_file_can_be_posted_as_a_delivery(
    owner: Http, bar: Bar
) -> None:
    made = await owner.post(f"/bars/{bar.slug}/ingredients", FASS)
    path = f"/bars/{bar.slug}/stock-files?kind=delivery"
    note = "Artikel;Fässer;Preis\nHelles;2;95,00\nPfand;2;30,00\n".encode()
    asked = await owner.post(path, content=note, status=200)
    assert (asked["lines"], asked["mapping"]["questions"][0]["required"]) == ([], True)
    read = await owner.post(f"{path}&column=Preis=price", content=note, status=200)
    assert [(error["row"], error["column"]) for error in read["errors"]] == [(3, "ingredient")]
    fields = ("ingredient_id", "amount", "unit", "cost_minor")
    lines = [{name: line[name] for name in fields} for line in read["lines"]]
    key = {"Idempotency-Key": "delivery-note-0001"}
    received = await owner.post(f"/bars/{bar.slug}/deliveries", {"lines": lines}, headers=key)
    assert received["cost_minor"] == 19_000
    stock = (await owner.get(f"/ingredients/{made['id']}"))["stock"]
    assert stock["on_hand"]["amount"] == "60"
    wrong = await owner.post(f"{path}&column=Preis=colour", content=note, status=422)
    assert "one of ingredient" in wrong["detail"]


async def stocked_vermouth(owner: Http, bar: Bar) -> dict[str, Any]:
    """Creates a vermouth with two bottles in stock, a bottle price of 10.00 and an alert at one
    bottle."""
    bottle = {"amount": "1", "unit": "bottle", "equals": {"amount": "750", "unit": "ml"}}
    case = {"amount": "1", "unit": "case", "equals": {"amount": "6", "unit": "bottles"}}
    body = {
        "name": "Red vermouth",
        "unit": "ml",
        "conversions": [bottle, case],
        "pack": {"unit": "bottle", "price_minor": 1000},
        "low_stock_threshold": {"amount": "1", "unit": "bottle"},
    }
    made = await owner.post(f"/bars/{bar.slug}/ingredients", body)
    lines = [{"ingredient_id": made["id"], "amount": "2", "unit": "bottle", "cost_minor": 0}]
    key = {"Idempotency-Key": "two-free-bottles"}
    await owner.post(f"/bars/{bar.slug}/deliveries", {"lines": lines}, headers=key)
    return await owner.get(f"/ingredients/{made['id']}")


async def test_custom_units_work_in_every_field_and_a_free_delivery_keeps_the_pack_price(
    owner: Http, bar: Bar
) -> None:
    made = await stocked_vermouth(owner, bar)
    assert made["low_stock_threshold"]["base"] == 750_000
    assert (made["conversions"][1]["equals"]["base"], made["pack"]["price_minor"]) == (
        4_500_000,
        1000,
    )
    level = {"low_stock_threshold": {"amount": "0.5", "unit": "case"}}
    changed = await owner.send("PATCH", f"/ingredients/{made['id']}", level)
    assert changed.json()["low_stock_threshold"]["amount"] == "2250"
    sugar = {"name": "Sugar", "unit": "g", "low_stock_threshold": {"amount": "16", "unit": "oz"}}
    made = await owner.post(f"/bars/{bar.slug}/ingredients", sugar)
    assert made["low_stock_threshold"]["base"] == 453_592


async def test_ingredient_alias_applies_to_both_menu_files_and_stock_files(
    owner: Http, bar: Bar
) -> None:
    made = await stocked_vermouth(owner, bar)
    menu = b"Name,Price,Ingredient,Amount\nAmericano,9,martini rosso,3 cl"
    offered = await owner.post(f"/bars/{bar.slug}/menu-imports", content=menu)
    match = {"name": "martini rosso", "ingredient_id": made["id"]}
    assert offered["matches"] == [match | {"ingredient": "Red vermouth", "remembered": False}]
    assert offered["sold_out"] == [{"product": "Americano", "missing": ["martini rosso"]}]
    aliases = f"/bars/{bar.slug}/ingredient-aliases"
    assert (await owner.send("PUT", aliases, match)).status_code == 204
    published = await publish(owner, bar, menu.decode())
    assert (published["new_ingredients"], published["sold_out"]) == ([], [])
    files, count = f"/bars/{bar.slug}/stock-files", b"Item,Count\nMartini Rosso 75cl,2"
    (line,) = (await owner.post(files, content=count, status=200))["lines"]
    assert (line["name"], line["working"]) == ("Red vermouth", "2 bottles × 75 cl = 1.5 l")
    await owner.send("PUT", aliases, match | {"ingredient_id": None})
    forgotten = await owner.post(files, content=count, status=200)
    assert (forgotten["lines"], forgotten["matches"][0]["ingredient_id"]) == ([], made["id"])


async def test_unusual_delivery_cost_is_flagged_in_files_and_forms(owner: Http, bar: Bar) -> None:
    made = await stocked_vermouth(owner, bar)
    path, note = f"/bars/{bar.slug}/stock-files?kind=delivery", b"Item,Qty,Total\nRed vermouth,1,60"
    asked = await owner.post(path, content=note, status=200)
    lines = [{"ingredient_id": made["id"], "amount": "1", "unit": "bottle", "cost": "60"}]
    form = {"kind": "delivery", "lines": lines}
    checked = await owner.post(f"/bars/{bar.slug}/stock-checks", form, status=200)
    for (doubt,) in (asked["doubts"], checked["doubts"]):
        assert (doubt["kind"], doubt["expected_minor"]) == ("cost", 1000)
    confirmed = await owner.post(f"{path}&confirm=2", content=note, status=200)
    assert (asked["lines"], confirmed["lines"][0]["cost_minor"]) == ([], 6000)


async def test_first_delivery_is_not_flagged_for_exceeding_the_alert_level(
    owner: Http, bar: Bar
) -> None:
    juice = {"name": "Lemon juice", "unit": "ml"}
    level = {"low_stock_threshold": {"amount": "45", "unit": "ml"}}
    await owner.post(f"/bars/{bar.slug}/ingredients", juice | level)
    path, note = f"/bars/{bar.slug}/stock-files?kind=delivery", b"Item,Qty,Unit\nLemon juice,2,l"
    read = await owner.post(path, content=note, status=200)
    assert (read["doubts"], len(read["lines"])) == ([], 1)


async def test_shelf_list_asks_about_its_columns_and_adds_up_sums(owner: Http, bar: Bar) -> None:
    path, table = f"/bars/{bar.slug}/shelf/lists", b"Name,Qty,Stock\nCampari,6,2 bottles + 350 ml"
    (asked,) = (await owner.post(path, content=table, status=422))["mapping"]["questions"]
    query = urlencode({"column": asked["options"][1]["column"]}, doseq=True)
    for url, content in ((f"{path}?{query}", table), (path, b"Campari, 2 bottles + 350 ml")):
        (bottle,) = (await owner.post(url, content=content, status=200))["bottles"]
        assert (bottle["packs"], bottle["size_ml"]) == ("2.5", None)


async def test_shelf_list_and_stocktake_agree_on_rooms_and_doubts(owner: Http, bar: Bar) -> None:
    size = {"amount": "1", "unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
    aperol = {"name": "Aperol", "unit": "ml", "conversions": [size], "pack": {"unit": "bottle"}}
    await owner.post(f"/bars/{bar.slug}/ingredients", aperol)
    for table, query, ml, doubts in (
        ("Name,Qty,Room/Aperol,1,Bar/Aperol,350 ml,Cellar", "", 1_050, []),
        ("Name,Qty/Back bar,/Aperol,1/Cellar,/Aperol,2/Breakage,/Aperol,4", "", 2_100, []),
        ("Name,Qty,Room/Aperol,,Bar/Aperol,2,Cellar", "", 1_400, []),
        ("Name,Qty,Size/Aperol,1,1 l/Aperol,2,70 cl", "", 2_400, []),
        ("Name,Qty/Aperol,1/Aperol,2", "", 700, ["repeated"]),
        ("Name,Qty/Aperol,1/Aperol,2", "?confirm=3", 2_100, []),
    ):
        content = table.replace("/", "\n").encode()
        shelf, count = [
            await owner.post(f"/bars/{bar.slug}/{path}{query}", content=content, status=200)
            for path in ("shelf/lists", "stock-files")
        ]
        listed = sum(float(row["packs"]) * (row["size_ml"] or 700) for row in shelf["bottles"])
        assert listed == sum(line["quantity"]["base"] for line in count["lines"]) / 1_000 == ml
        assert [row["row"] for row in shelf["errors"]] == [row["row"] for row in count["errors"]]
        for read in (shelf, count):
            assert [doubt["kind"] for doubt in read["doubts"]] == doubts, table


async def test_stocktake_file_counts_an_ingredient_that_was_only_typed_into_a_recipe(
    owner: Http, bar: Bar
) -> None:
    path, recipe = f"/bars/{bar.slug}", [{"written": "Aquavit", "amount": "25 ml"}]
    drink = {"name": "Shot", "section": "Spirits", "price": "3", "recipe": recipe}
    await owner.post(f"{path}/products", drink)
    table = b"Item,Count,Unit,Size\nAquavit,3,bottle,70 cl"
    read = await owner.post(f"{path}/stock-files", content=table, status=200)
    assert [line["quantity"]["base"] for line in read["lines"]] == [2_100_000], read["errors"]


async def test_shelf_list_tracks_an_unusual_count_once_confirmed(owner: Http, bar: Bar) -> None:
    for query, packs, doubts in (("", None, 1), ("?confirm=1", "700", 0)):
        path = f"/bars/{bar.slug}/shelf/lists{query}"
        listed = await owner.post(path, content=b"Campari,700", status=200)
        (bottle,) = listed["bottles"]
        assert (bottle["packs"], bottle["amount_unknown"]) == (packs, packs is None)
        assert (listed["errors"], len(listed["doubts"])) == ([], doubts)


async def test_shelf_list_accepts_a_keg_and_the_stock_for_a_party(owner: Http, bar: Bar) -> None:
    text = b"Lager 50 l\nHeineken, 120\nLimes x 150"
    listed = await owner.post(f"/bars/{bar.slug}/shelf/lists", content=text, status=200)
    assert [bottle["packs"] for bottle in listed["bottles"]] == ["1", "120", "150"]


async def test_corrected_preview_shows_the_menu_that_guests_get(owner: Http, bar: Bar) -> None:
    table = (
        "Category,Name,Price,Allergens\nSoft drinks,Cola,3,\n"
        'Food,Pie,l2,"G, Gluten"\n,Tart,4,g eggs\n,Roast,,\n'
    )
    first = await owner.post(f"/bars/{bar.slug}/menu-imports", content=table.encode())
    (asked,) = first["mapping"]["questions"]
    (milk,) = next(option["column"] for option in asked["options"] if option["field"] == "milk")
    preview = await publish(owner, bar, table, urlencode({"column": [milk, "#3@3=12"]}, doseq=True))
    assert preview["mapping"]["rows"][1]["cells"] == ["Food", "Pie", "12", "milk; gluten"]
    assert preview["menu"]["hidden"] == [{"name": "Roast", "rows": [5]}]

    def listed(menu: dict[str, Any]) -> list[tuple[Any, ...]]:
        fields = itemgetter("name", "price_minor", "allergens", "ingredients", "available")
        return [
            (section["name"], *fields(drink | drink.get("label", {})))
            for section in menu["sections"]
            for drink in section["products"]
        ]

    assert listed(preview["menu"]) == listed(await owner.get(f"/bars/{bar.slug}/menu"))
    assert listed(preview["menu"])[-3:-1] == [
        ("Other drinks", "Cola", 300, [], [], True),
        ("Food", "Pie", 1200, ["gluten", "milk"], [], True),
    ]


async def test_a_name_in_two_sections_updates_the_drink_in_each(owner: Http, bar: Bar) -> None:
    for rows in ("Hot,Latte,3", "Hot,Latte,4\nIced,Latte,5", "Iced,Latte,6"):
        await publish(owner, bar, f"Category,Name,Price\n{rows}")
    items = (await owner.get(f"/bars/{bar.slug}/products"))["items"]
    assert [(x["section"], x["name"], x["price_minor"]) for x in items if "Latte" in x["name"]] == [
        ("Hot", "Latte", 400),
        ("Iced", "Latte (Iced)", 600),
    ]


async def test_shelf_list_reads_a_number_by_the_kind_of_bottle(owner: Http, bar: Bar) -> None:
    text = b"Lemons 3\nHavana Club 3\nSahne 30%\nCola 5% vol\nCampari (2)\nGlenfiddich (12)"
    listed = await owner.post(f"/bars/{bar.slug}/shelf/lists", content=text, status=200)
    assert [(row["name"], row["packs"], row["abv_permille"]) for row in listed["bottles"]] == [
        ("Lemons", "3", 0),
        ("Havana Club 3", None, 400),
        ("Sahne 30%", None, None),
        ("Cola", None, 50),
        ("Campari", "2", 250),
        ("Glenfiddich (12)", None, 430),
    ]
    assert "Havana Club 3" in listed["notes"][0]
    assert listed["errors"] == []
