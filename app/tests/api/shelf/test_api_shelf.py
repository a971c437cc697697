from typing import Any

import pytest
from api_scene import Http, new_number, open_bar, sign_up
from home_bar import LISTED, Home

from bitebyte.api.routes.shelf.shelf import ITEMS_MAX
from bitebyte.classics.library import library


async def empty_bar(http: Http) -> tuple[Http, str]:
    owner = await sign_up(http, "merchant")
    body = {"name": f"Shelf {new_number()}", "currency": "EUR", "timezone": "Europe/Berlin"}
    return owner, f"/bars/{(await owner.post('/bars', body))['slug']}"


async def patch(owner: Http, path: str, **body: Any) -> Any:
    answer = await owner.send("PATCH", path, body)
    assert answer.status_code == 200, answer.text
    return answer.json()


async def add(owner: Http, bar: str, *names: str, **options: str) -> list[str]:
    drinks = [{"id": name, "price": "9,50"} for name in names]
    return (await owner.post(f"{bar}/classics", {"drinks": drinks, **options}, status=200))["added"]


async def menu(owner: Http, bar: str) -> dict[str, Any]:
    found = await owner.get(f"{bar}/menu", params={"consistency": "linearizable"})
    return {one["name"]: one for section in found["sections"] for one in section["products"]}


@pytest.mark.parametrize(("language", "unit"), [("en", "oz"), ("zh-CN", "ml")])
async def test_full_shelf_can_add_every_classic_to_the_menu_without_duplicates(
    http: Http, language: str, unit: str
) -> None:
    owner, bar = await empty_bar(http)
    used = {line.kind.name for classic in library().classics.values() for line in classic.recipe}
    await Home(owner, bar).select(*sorted(used), language=language, volume_unit=unit)
    names = list(library().classics)
    assert await add(owner, bar, *names, volume_unit=unit) == names
    drinks = await menu(owner, bar)
    assert list(drinks) == [library().name_in(language, name) for name in names]
    for drink in drinks.values():
        assert (drink["available"], drink["price_minor"]) == (True, 950), drink["name"]
        assert drink["allergens_incomplete"], drink["name"]
        assert drink["abv_permille"] is not None, drink["name"]
    assert (await owner.get(f"{bar}/products"))["moved"] == []
    assert await add(owner, bar, *names) == []


async def test_shelf_suggests_the_best_purchase_and_finds_a_makers_kinds(http: Http) -> None:
    owner, bar = await empty_bar(http)
    await Home(owner, bar).select("Gin", "Campari")
    seen = await owner.get(f"{bar}/shelf", params={"language": "de"})
    assert seen["purchases"][0] == {
        "id": "Red vermouth",
        "unlocks": ["Negroni", "Gin and It", "Milano-Torino"],
    }
    searched = await owner.get(f"{bar}/shelf/search", params={"find": "cinzano"})
    assert searched["found"][:3] == ["Red vermouth", "Dry vermouth", "Blanc vermouth"]
    assert "Roter Wermut" in [kind["name"] for kind in seen["kinds"]]


async def test_typical_allergens_show_at_once_but_stay_incomplete_until_checked(http: Http) -> None:
    owner, bar = await empty_bar(http)
    kinds = ["Gin", "Tonic water", "Bourbon", "Angostura bitters", "Red vermouth"]
    kinds += ("Maraschino cherry", "Dry vermouth", "Olive brine")
    await Home(owner, bar).select(*kinds)
    await add(owner, bar, "Gin and Tonic", "Manhattan", "Dirty Martini")

    async def labels() -> list[tuple[list[str], bool]]:
        drinks = (await menu(owner, bar)).values()
        return [(one["allergens"], one["allergens_incomplete"]) for one in drinks]

    assert await labels() == [(["sulphites"], True), (["sulphites"], True), ([], True)]
    await Home(owner, bar).confirm_labels(*kinds)
    checked = [(["sulphites"], False), (["sulphites"], True), ([], False)]
    assert await labels() == checked, "olive brine has no typical allergens"


@pytest.mark.parametrize("language", ["en", "de", "es", "fr", "zh-CN"])
async def test_each_kind_is_recognised_by_its_own_name_in_every_language(
    http: Http, language: str
) -> None:
    owner, bar = await empty_bar(http)
    kinds = [name for name, kind in library().kinds.items() if kind.allergens is not None]
    for start in range(0, len(kinds), ITEMS_MAX):
        some = kinds[start : start + ITEMS_MAX]
        await Home(owner, bar).select(*some, language=language)
    assert [name for name, usual in (await unchecked(owner, bar)).items() if usual is None] == []


async def unchecked(owner: Http, bar: str) -> dict[str, list[str] | None]:
    await Home(owner, bar).sell_everything()
    asked = await Home(owner, bar).undeclared()
    return {name: item["typical_allergens"] for name, item in asked.items()}


async def test_allergen_check_asks_about_each_label_and_not_about_produce(http: Http) -> None:
    owner, bar = await empty_bar(http)
    labelled = ["Vodka", "White rum", "Ginger beer", "Soda water", "Caster sugar"]
    fruit = [{"name": name} for name in ("limes", "lemons", "oranges")]
    added = [*labelled, "Mint", "Sugar syrup"]
    await Home(owner, bar).add(*fruit, *({"kind": kind} for kind in added))
    assert await unchecked(owner, bar) == {name: [] for name in labelled}
    await Home(owner, bar).confirm_labels(*labelled)
    await add(owner, bar, "Moscow Mule", "Mojito")
    found = await owner.get(f"{bar}/menu/search", params={"q": "no nuts"})
    assert {drink["name"] for drink in found["items"]} >= {"Moscow Mule", "Mojito"}

    brands = [{"name": "Bacardi"}, {"name": "Zirbel", "kind": "Vodka", "abv_permille": 400}]
    await Home(owner, bar).add(*brands)
    assert await unchecked(owner, bar) == {"Bacardi": [], "Zirbel": None}


async def test_recipes_use_the_bars_own_brands_and_their_stock_and_declarations(http: Http) -> None:
    owner, bar = await empty_bar(http)
    gin = await owner.post(f"{bar}/ingredients", {"name": "Acme London Dry", "unit": "cl"})
    own = {"abv_permille": 470, "allergens": ["nuts"]}
    await owner.send("PUT", f"/ingredients/{gin['id']}/contents", own)
    delivery = {"ingredient_id": gin["id"], "kind": "receive", "amount": "12", "unit": "cl"}
    await owner.post(f"{bar}/stock-movements", delivery)
    await Home(owner, bar).select("Tonic water")
    await add(owner, bar, "Gin and Tonic")
    drink = (await menu(owner, bar))["Gin and Tonic"]
    assert drink["ingredients"] == ["Acme London Dry", "Tonic water"]
    assert (drink["servings_left"], drink["allergens"], drink["abv_permille"]) == (2, ["nuts"], 118)


async def untracked(owner: Http, bar: str, name: str) -> str:
    body = {"name": name, "unit": "ml", "tracking": "ample"}
    return f"/ingredients/{(await owner.post(f'{bar}/ingredients', body))['id']}"


async def declare(owner: Http, ingredient: str, abv_permille: int) -> None:
    body = {"abv_permille": abv_permille, "allergens": None}
    assert (await owner.send("PUT", f"{ingredient}/contents", body)).status_code == 200


async def lemonade_lacks(owner: Http, bar: str) -> tuple[list[str], list[tuple[str, str]]]:
    shelf = await owner.get(f"{bar}/shelf")
    missing = next(one["missing"] for one in shelf["classics"] if one["id"] == "Lemonade")
    asked = await Home(owner, bar).questions("bottle")
    return missing, [
        (one["name"], one["kind"]) for one in asked if one["asks_kind"] and one["kind"]
    ]


async def test_a_seltzer_is_soda_water_only_once_it_is_declared_alcohol_free(http: Http) -> None:
    owner, bar = await empty_bar(http)
    seltzer = await untracked(owner, bar, "Harbour seltzer")
    await untracked(owner, bar, "Lemon juice")
    await Home(owner, bar).select("Sugar syrup")
    await declare(owner, seltzer, 50)
    assert await lemonade_lacks(owner, bar) == (["Soda water"], [])
    lemonade = {"drinks": [{"id": "Lemonade", "price": "4"}]}
    await owner.post(f"{bar}/classics", lemonade, status=422)

    await declare(owner, seltzer, 0)
    await add(owner, bar, "Lemonade")
    drink = (await menu(owner, bar))["Lemonade"]
    assert ("Harbour seltzer" in drink["ingredients"], drink["abv_permille"]) == (True, 0)


async def test_uncertain_kind_match_stays_a_question_when_that_kind_is_selected(http: Http) -> None:
    owner, bar = await empty_bar(http)
    seltzer = await untracked(owner, bar, "Harbour seltzer")
    gin = await untracked(owner, bar, "Acme Gin 57%")
    await Home(owner, bar).select("Lemon juice", "Sugar syrup", "Soda water", "Gin")
    assert [(await owner.get(one))["abv_permille"] for one in (seltzer, gin)] == [None, 570]
    assert await lemonade_lacks(owner, bar) == ([], [("Harbour seltzer", "Soda water")])
    soda = (await Home(owner, bar).by_name("ingredients"))["Soda water"]
    await patch(owner, f"/ingredients/{soda['id']}", is_out=True)
    assert (await lemonade_lacks(owner, bar))[0] == ["Soda water"]
    seen = await owner.get(f"{bar}/shelf/search", params={"find": "Other seltzer"})
    assert (seen["found"], seen["found_uncertain"]) == (["Soda water"], True)


async def test_house_made_syrup_is_not_assumed_alcohol_free_from_its_name(http: Http) -> None:
    owner, bar = await empty_bar(http)
    syrup, vodka = [await untracked(owner, bar, name) for name in ("Sugar syrup", "Preservative")]
    await Home(owner, bar).select("Lemon juice", "Soda water")
    line = {"ingredient_id": vodka.rpartition("/")[2], "amount": "50", "unit": "ml"}
    recipe = {"makes": {"amount": "1", "unit": "l"}, "lines": [line], "applies_to_stock": True}
    assert (await owner.send("PUT", f"{syrup}/batch-recipe", recipe)).status_code == 200
    assert await lemonade_lacks(owner, bar) == (["Sugar syrup"], [])
    await declare(owner, vodka, 400)
    assert await lemonade_lacks(owner, bar) == (["Sugar syrup"], [])


async def test_an_untracked_kind_that_is_out_comes_back_when_it_is_bought(http: Http) -> None:
    owner, bar = await empty_bar(http)
    await owner.post(f"{bar}/ingredients", {"name": "Cola", "unit": "piece"})
    for _ in range(2):
        await Home(owner, bar).select("Bourbon", "Cola")
    await add(owner, bar, "Whiskey and Cola")
    bourbon = (await Home(owner, bar).by_name("ingredients"))["Bourbon"]
    await patch(owner, f"/ingredients/{bourbon['id']}", is_out=True)
    assert not (await menu(owner, bar))["Whiskey and Cola"]["available"]
    await Home(owner, bar).select("Bourbon")
    assert (await menu(owner, bar))["Whiskey and Cola"]["available"]
    kept = (await owner.get(f"{bar}/ingredients"))["items"]
    assert [one["name"] for one in kept] == ["Bourbon", "Cola", "Cola (bottle)"]


async def test_invalid_shelf_request_gets_422_with_a_pointer_and_adds_nothing(http: Http) -> None:
    owner, bar = await empty_bar(http)
    await Home(owner, bar).select("Gin", "Tonic water")
    good = {"id": "Gin and Tonic", "price_minor": 0}
    for method, path, body, pointer in (
        ("POST", "classics", {"drinks": [good, {"id": "Negroni", "price": "9"}]}, "/drinks/1/id"),
        ("POST", "classics", {"drinks": [good, good]}, "/drinks/1/id"),
        ("POST", "classics", {"drinks": [{"id": "Gin and Tonic"}]}, "/drinks/0/price"),
        (
            "POST",
            "classics",
            {"drinks": [{"id": "Gin and Tonic", "price": "x"}]},
            "/drinks/0/price",
        ),
    ):
        answer = await owner.send(method, f"{bar}/{path}", body)
        assert (answer.status_code, answer.json()["errors"][0]["pointer"]) == (422, pointer)
    assert await menu(owner, bar) == {}
    assert len((await owner.get(f"{bar}/ingredients"))["items"]) == 2


async def test_party_mode_makes_orders_free_and_prices_return_when_it_ends(http: Http) -> None:
    owner = await sign_up(http, "merchant")
    bar = await open_bar(owner)
    path = f"/bars/{bar.slug}"
    before = (await menu(owner, path))["Martini"]["price_minor"]
    assert (await patch(owner, path, party_mode=True))["party_mode"]
    assert (await owner.get(f"{path}/menu"))["bar"]["party_mode"]
    guest = await sign_up(http, "customer")
    lines = {"lines": [{"product_id": bar.martini, "quantity": 2}]}
    placed = await guest.post(f"{path}/orders", lines, headers={"Idempotency-Key": "party-order"})
    assert placed["total_minor"] == 0
    assert not (await patch(owner, path, party_mode=False))["party_mode"]
    assert (await menu(owner, path))["Martini"]["price_minor"] == before > 0


async def test_search_matches_spirit_families_and_the_bars_ingredient_aliases(http: Http) -> None:
    owner, bar = await empty_bar(http)
    kinds = ["Bourbon", "Red vermouth", "Angostura bitters", "Gin", "Tonic water"]
    await Home(owner, bar).select(*kinds)
    await add(owner, bar, "Manhattan", "Gin and Tonic")
    for words, names in {"whisky": ["Manhattan"], "no whisky": ["Gin and Tonic"]}.items():
        found = await owner.get(f"{bar}/menu", params={"q": words})
        assert [one["name"] for part in found["sections"] for one in part["products"]] == names
    ids = {one["name"]: one["id"] for one in (await owner.get(f"{bar}/ingredients"))["items"]}
    alias = {"name": "House pour", "ingredient_id": ids["Bourbon"]}
    await owner.send("PUT", f"{bar}/ingredient-aliases", alias)
    assert (await owner.get(f"{bar}/shelf/search", params={"find": "house pour"}))["found"][
        0
    ] == "Bourbon"


async def levels(owner: Http, bar: str) -> dict[str, tuple[int, int | None]]:
    """Returns each ingredient's stock and alert level, in thousands of base units."""
    found = await owner.get(f"{bar}/ingredients", params={"consistency": "linearizable"})
    return {
        one["name"]: (
            one["stock"]["on_hand"]["base"] // 1000,
            one["low_stock_threshold"] and one["low_stock_threshold"]["base"] // 1000,
        )
        for one in found["items"]
    }


async def test_a_bottle_keeps_its_name_and_counts_as_its_kind(http: Http) -> None:
    owner, bar = await empty_bar(http)
    bottles = [
        {"name": "Zirbel No. 4", "kind": "Gin", "abv_permille": 440, "amount": "0.5"},
        {"name": "Schweppes Tonic Water"},
        {"name": "Rosemary syrup", "group": "syrups", "abv_permille": 0},
        {"name": "Smirnoff", "group": "mixers", "abv_permille": 400, "size_ml": 200},
    ]
    for _ in range(2):
        await Home(owner, bar).add(*bottles, mode="counted")
        assert await levels(owner, bar) == {
            "Zirbel No. 4": (350, 175),
            "Schweppes Tonic Water": (1000, 500),
            "Rosemary syrup": (250, 63),
            "Smirnoff": (200, 50),
        }
    assert await add(owner, bar, "Gin and Tonic") == ["Gin and Tonic"]
    refused = await Home(owner, bar).add(
        {"name": "Xq", "kind": "Gin", "abv_permille": 0}, status=422
    )
    assert refused["errors"][0]["pointer"] == "/items/0/abv_permille"


@pytest.mark.parametrize("text", ["4 oranges", "4 Orangen", "4 naranjas"])
async def test_pasted_list_understands_oranges(http: Http, text: str) -> None:
    owner, bar = await empty_bar(http)
    listed = (await owner.send("POST", f"{bar}/shelf/lists", content=text.encode())).json()
    assert [(item["kind"], item["packs"]) for item in listed["bottles"]] == [("Orange", "4")]


async def test_pasted_bottle_list_fills_an_empty_shelf(http: Http) -> None:
    owner, bar = await empty_bar(http)
    text = "2 x Bacardi 1 l\n4 limes\nSugar\nZirbel\nbacardi"
    listed = (await owner.send("POST", f"{bar}/shelf/lists", content=text.encode())).json()
    assert [one["kind"] for one in listed["bottles"]] == ["White rum", "Lime", "Caster sugar", None]
    assert [error["row"] for error in listed["errors"]] == [5]
    bottles = [{field: one[field] for field in LISTED} for one in listed["bottles"][:3]]
    await Home(owner, bar).add(*bottles)
    found = await levels(owner, bar)
    assert (found["Bacardi"], found["Lime"]) == ((2000, 250), (4, 2))
    assert await add(owner, bar, "Daiquiri") == ["Daiquiri"]


async def test_listed_amount_of_unknown_size_is_added_untracked(http: Http) -> None:
    owner, bar = await empty_bar(http)
    unsized = {
        "2 jars olives": "olives",
        "1 bag ice": "ice",
        "2 cartons orange juice": "orange juice",
        "1 kg sugar": "sugar",
        "2 kg lemons": "lemons",
        "12 cans cola": "cola",
        "1 Kiste Bier": "Bier",
        "1 bottle Tonic\nTonic 1 case": "Tonic",
        "2 cases ginger ale 200 ml": "ginger ale",
        "1 carton Prosecco 750 ml": "Prosecco",
        "1 bottle lime juice": "lime juice",
        "1 carton lemon juice": "lemon juice",
        "1 jar maraschino cherries 370 ml": "maraschino cherries",
    }
    text = "\n".join([*unsized, "2 cartons apple juice 1.5 l", "0 cases Campari"])
    listed = await owner.post(f"{bar}/shelf/lists", content=text.encode(), status=200)
    assert listed["errors"] == []
    assert listed["notes"][0].endswith(": " + ", ".join(unsized.values()))
    answer = {"group": "mixers", "abv_permille": 0}
    bottles = [
        {field: row[field] for field in LISTED} | ({} if row["kind"] else answer)
        for row in listed["bottles"]
    ]
    items = await Home(owner, bar).add(*bottles)
    tracked = {x["name"]: left["amount"] for x in items if (left := x["after"]["available"])}
    assert len(items) == len(unsized) + 2
    # A can and a bottle have a usual size, unlike a case or a carton.
    assert tracked == {"Cola": "3960", "Lime juice": "250", "Apple juice": "3000", "Campari": "0"}
    added = (await owner.get(f"{bar}/ingredients"))["items"]
    # Bought juice may contain sulphites, so only the fruit is declared for the host.
    allergens = {row["name"]: row["allergens"] for row in added}
    juices = ("Lime juice", "Lemon juice (bottle)", "Lemon juice")
    assert [allergens[name] for name in juices] == [None, None, []]


@pytest.mark.parametrize("unit", ["bottles", "Flaschen"])
async def test_alert_level_can_be_given_in_default_bottles(http: Http, unit: str) -> None:
    owner, bar = await empty_bar(http)
    body = {"name": "Gin", "unit": "ml", "low_stock_threshold": {"amount": "4", "unit": unit}}
    await owner.post(f"{bar}/ingredients", body)
    assert await levels(owner, bar) == {"Gin": (0, 2800)}


async def test_a_file_hides_a_drink_that_it_marks_as_not_for_sale(http: Http) -> None:
    owner, bar = await empty_bar(http)
    for flag in ("TRUE", "FALSE"):
        table = f"name,price,is_active\nPils,4,TRUE\nAle,5,{flag}"
        sent = await owner.send("POST", f"{bar}/menu-imports", content=table.encode())
        await owner.post(f"{bar}/menu-imports/{sent.json()['id']}/commit", status=200)
    assert list(await menu(owner, bar)) == ["Pils"]


async def test_bottle_list_does_not_read_an_age_as_a_count_or_an_amount_as_a_size(
    http: Http,
) -> None:
    owner, bar = await empty_bar(http)
    table = b"name,amount,unit\nGin,1.4,l\n12 year old Glenfiddich,,"
    listed = (await owner.send("POST", f"{bar}/shelf/lists", content=table)).json()["bottles"]
    found = [(one["name"], one["packs"], one["size_ml"]) for one in listed]
    assert found == [("Gin", "2", None), ("12 year old Glenfiddich", None, None)]


async def test_bottle_list_guesses_no_kind_or_abv_for_an_uncertain_name(http: Http) -> None:
    owner, bar = await empty_bar(http)
    expected = {
        "Tanqueray": ("Gin", 420),
        "Acme gin 44%": ("Gin", 440),
        "Acme gin": ("Gin", None),
        "Export strength gin": ("Gin", None),
        "Acme Barrel Proof Bourbon": ("Bourbon", None),
        "Wild Turkey 101, 50.5%": ("Bourbon", 505),
        "Monin Blue Curaçao": (None, None),
        "Baileys Almande": ("Cream liqueur", None),
        "Disaronno Silk, 17%": (None, 170),
    }
    for line, (kind, abv) in expected.items():
        sent = await owner.send("POST", f"{bar}/shelf/lists", content=line.encode())
        [listed] = sent.json()["bottles"]
        assert (listed["kind"], listed["abv_permille"]) == (kind, abv), line
    for name in ("Acme gin", "Export strength gin"):
        assert (await owner.get(f"{bar}/shelf/search", params={"find": name}))["found_uncertain"]


async def test_typical_allergens_apply_only_if_the_name_certainly_matches_the_kind(
    http: Http,
) -> None:
    owner, bar = await empty_bar(http)
    bottles = [
        {"name": "Clamato", "kind": "Tomato juice", "abv_permille": 0},
        {"name": "Oyster gin", "kind": "Gin", "abv_permille": 420},
        {"name": "Smirnoff"},
    ]
    await Home(owner, bar).add(*bottles)
    assert await unchecked(owner, bar) == {"Clamato": None, "Oyster gin": None, "Smirnoff": []}


async def test_classics_come_with_glass_garnish_and_tastes_that_guests_can_search(
    http: Http,
) -> None:
    owner, bar = await empty_bar(http)
    await owner.post(
        f"{bar}/ingredients", {"name": "Sweet vermouth", "unit": "ml", "tracking": "ample"}
    )
    kinds = ["Gin", "Campari", "Vodka", "Orange juice", "Cola", "Grenadine"]
    await Home(owner, bar).select(*kinds)
    await add(owner, bar, "Negroni", "Screwdriver", "Roy Rogers")
    negroni, _, roy = (await owner.get(f"{bar}/products"))["items"]
    assert (negroni["glass"], negroni["garnish"]) == ("Rocks glass", "Orange twist")
    assert (roy["garnish"], roy["allergens"]) == ("Maraschino cherry", ["sulphites"])

    async def search(words: str) -> list[str]:
        found = await owner.get(f"{bar}/menu/search", params={"q": words})
        return [one["name"] for one in found["items"]]

    for words in ("fruity", "fruchtig", "afrutado", "fruité", "果味"):
        assert await search(words) == ["Screwdriver"], words
    assert (await search("sweet"))[0] == "Roy Rogers"
    assert await search("not bitter") == ["Screwdriver", "Roy Rogers"]
