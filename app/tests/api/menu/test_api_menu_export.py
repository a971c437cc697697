"""Tests that an export carries the catalogue to another bar, by comparing the two bars' rows.

A new field of these rows fails the tests until it is exported or listed here as left out.
"""

import json
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest
from api_scene import BarScene, Http, new_number

from bitebyte.demo.menu import menu_document
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.menu.choices import ProductChoices
from bitebyte.domain.menu.product import Product, ProductStatus
from bitebyte.main import OpenMember
from bitebyte.service.kernel.reads import Consistency, ReadIntent

IDENTITY = {
    "id", "bar_id", "product_id", "ingredient_id", "created_at_ms", "version", "recipe_version",
    "position",
}  # fmt: skip
"""The fields that differ between bars. The guests' menu shows the effect of `position`."""

INGREDIENT_FIELDS = {"name", "unit", "base_unit", "tracking"} | {
    f"threshold_{part}" for part in ("base", "amount", "unit")
}
"""An ingredient's other fields are its stock, which no menu file has."""

IN_NO_FILE = {
    "Product.image",  # Only the archive has it; see `test_api_recipe_archives.py`.
    "Product.is_eighty_sixed",
    "IngredientContents.counts_as",
    "Product.recipe.bottle_ids",  # Only orders store them.
    "Product.recipe.doses",
    "Product.recipe.wording",  # A venue has none. `stories/wording.txt` exports a home bar's.
    "Product.details.unfinished_version_last",  # Only past orders need it.
    "Product.details.unfinished_lines.stock.kinds",  # A venue's lines ask for none.
    "Product.details.unfinished_lines.stock.bottle_ids",  # Never stored.
}

NOT_IN_TABLES = {
    "translations": ("Product.details.translations",),
    "sources": ("Product.details.source", "Product.details.photo_credit"),
    "method_answers": ("Product.details.not_in_drink",),
    "ingredient_settings": (
        "Ingredient.unit", "Ingredient.tracking", "Ingredient.threshold_", "IngredientDetails.",
    ),
}  # fmt: skip
"""The prefixes of the fields that each name in `BiteByte-Omitted` stands for."""


def drink(name: str, **fields: Any) -> dict[str, Any]:
    return {"name": name, "recipe": [{"ingredient": "Gin", "amount": "4", "unit": "cl"}], **fields}


OPTIONS = [
    {"name": "Single", "default": True},
    {"name": "Double", "price_minor": 300, "changes": [{"kind": "scale", "percent": 200}]},
    {
        "name": "Nutty",
        "changes": [{"kind": "add", "ingredient": "Orgeat", "amount": "5", "unit": "ml"}],
    },
    {"name": "Dark", "changes": [{"kind": "replace", "ingredient": "Gin", "replacement": "Rum"}]},
]
SIZES = [
    {"name": "Glass", "default": True},
    {"name": "Jug", "price_minor": 2000, "amount": "0.5", "unit": "l"},
]
SOUR = drink(
    "Sour",
    description="Sharp,\nwith a foam",
    price_minor=950,
    glass="coupe",
    method="shake",
    garnish="A twist",
    source="Dock Book, https://example.org/sour",
    photo_credit="The bar",
    not_in_drink=[{"name": "twist", "quote": "A twist"}],
    abv_permille=5,
    tags=["sour"],
    allergens=["sulphites"],
    hours=[{"days": ["fri"], "from": "18:00", "until": "02:00"}],
    translations=[{"locale": "de", "name": "Sauer", "description": "Mit Schaum"}],
    choices=[
        {"name": "Style", "min": 1, "options": OPTIONS},
        {"name": "Size", "min": 1, "is_size": True, "measures": "2 oz #2", "options": SIZES},
    ],
    recipe=[
        {"ingredient": "Water", "amount": "2", "unit": "oz"},
        {"ingredient": "Gin", "amount": "2", "unit": "oz", "substitutes": ["Vodka"], "kind": "Gin"},
        {"ingredient": "Egg", "amount": "1", "unit": "piece", "optional": True, "garnish": True},
    ],
)
UNFINISHED = drink(
    "Sketch",
    price_minor=800,
    method="Stir.\nStrain.",
    recipe=[
        {"ingredient": "Sherry, dry"},
        {"ingredient": "Cocoa", "amount": "a whiff", "optional": True, "garnish": True},
    ],
)
PIE = {"name": "Pie", "price_minor": 400, "allergens": ["nuts", "incomplete"]}
CATALOGUE = {
    "ingredients": [
        {
            "name": "Gin",
            "unit": "l",
            "low_stock_threshold": {"amount": "20", "unit": "cl"},
            "conversions": [
                {"amount": "1", "unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
            ],
            "pack": {"unit": "bottle", "price_minor": 2000},
            "contents": {"abv_permille": 415, "allergens": []},
        },
        {"name": "Vodka", "unit": "ml", "contents": {"abv_permille": 400, "abv_is_estimate": True}},
        {"name": "Orgeat", "unit": "ml", "contents": {"abv_permille": 5, "allergens": ["nuts"]}},
        {
            "name": "Egg",
            "unit": "piece",
            "tracking": "ample",
            "contents": {"allergens": ["eggs", "milk"]},
        },
    ],
    "sections": [
        {
            "name": "Short",
            "products": [drink("Secret", price_minor=700), drink("Old", price_minor=0)],
        },
        {"name": "Sours", "products": [SOUR]},
        {"name": "Food", "products": [PIE]},
        {"name": "Short", "products": [drink("Neat", price_minor=500), UNFINISHED]},
    ],
}
RECIPES = b"section,product,ingredient,amount,unit\nIdeas,Draft,Gin,3,cl\nIdeas,Dropped,Gin,2,cl\n"


async def import_file(owner: Http, bar_id: str, content: bytes) -> Any:
    preview = await owner.post(f"/bars/{bar_id}/menu-imports", content=content)
    assert preview["errors"] == []
    await owner.post(f"/bars/{bar_id}/menu-imports/{preview['id']}/commit", status=200)
    return preview


async def bar_from(owner: Http, content: bytes) -> str:
    bar = await owner.post(
        "/bars", {"name": f"Bar {new_number()}", "currency": "EUR", "timezone": "UTC"}
    )
    await import_file(owner, bar["id"], content)
    return bar["id"]


@pytest.fixture(scope="module")
async def source(scene: BarScene) -> str:
    """A bar with a drink in every status, and a value in every field that an export has."""
    owner = scene.merchant
    bar_id = await bar_from(owner, json.dumps(CATALOGUE).encode())
    await import_file(owner, bar_id, RECIPES)
    statuses = {"Secret": "hidden", "Old": "archived", "Dropped": "archived"}
    for product in (await owner.get(f"/bars/{bar_id}/products"))["items"]:
        if status := statuses.get(product["name"]):
            edited = await owner.send("PATCH", f"/products/{product['id']}", {"status": status})
            assert edited.status_code == 200, edited.text
    return bar_id


def leaves(path: str, value: object, names: dict[str, str]) -> Iterator[tuple[str, object]]:
    """Yields each scalar with its field's path. Ids are replaced with names."""
    if isinstance(value, msgspec.Struct):
        yield path, type(value).__name__  # In other rows, the field may be None.
        for field, inner in msgspec.structs.asdict(value).items():
            if f"{path}.{field}" not in IN_NO_FILE:
                yield from leaves(f"{path}.{field}", inner, names)
    elif isinstance(value, tuple):
        yield path, f"{len(value)} items" if value else ()
        for item in value:
            yield from leaves(path, item, names)
    else:
        yield path, names.get(value, value) if isinstance(value, str) else value


async def fields_of(member: OpenMember, bar_id: str) -> dict[str, list[tuple[str, object]]]:
    """Returns, for each field's path, its values with the names of their rows."""
    backend = member.app.services.menu_imports._backend
    await backend.settle_flushed(ReadIntent(Consistency.LINEARIZABLE))
    products, _, ingredients = await backend.queries.menu_rows(
        bar_id, statuses=tuple(ProductStatus)
    )
    names = {row.id: row.name for row in (*products, *ingredients)}
    kinds = (Product, ProductChoices, Ingredient, IngredientDetails, IngredientContents)
    keys = [(name, kind.at(row_id)) for row_id, name in names.items() for kind in kinds]
    rows = await backend.rows([key for _, key in keys])
    fields = defaultdict[str, list[tuple[str, object]]](list)
    for name, key in sorted(keys, key=lambda pair: pair[0]):
        if (row := rows.get(key)) is None:
            continue
        kind = type(row).__name__
        for field, value in msgspec.structs.asdict(row).items():
            is_stock = kind == "Ingredient" and field not in INGREDIENT_FIELDS
            if not (is_stock or field in IDENTITY or f"{kind}.{field}" in IN_NO_FILE):
                for path, leaf in leaves(f"{kind}.{field}", value, names):
                    fields[path].append((name, leaf))
    return fields


async def guest_menu(owner: Http, bar_id: str) -> list[tuple[object, ...]]:
    return [
        (section["name"], product["name"], product["allergens"], product["abv_permille"])
        for section in (await owner.get(f"/bars/{bar_id}/menu"))["sections"]
        for product in section["products"]
    ]


async def test_the_source_bar_uses_every_field_and_status(member: OpenMember, source: str) -> None:
    fields = await fields_of(member, source)
    assert [path for path, values in fields.items() if not any(leaf for _, leaf in values)] == []
    assert {status for _, status in fields["Product.status"]} == set(ProductStatus)


@pytest.mark.parametrize("file_format", ["json", "csv", "xlsx"])
async def test_a_second_bar_differs_only_in_what_the_export_says_it_omits(
    member: OpenMember, scene: BarScene, owner: Http, source: str, file_format: str
) -> None:
    path = f"/bars/{source}/menu-export?format={file_format}"
    exported = await scene.merchant.send("GET", path)
    omitted = exported.headers.get_list("BiteByte-Omitted", split_commas=True)
    assert set(omitted) == (set() if file_format == "json" else set(NOT_IN_TABLES))
    copy = await bar_from(owner, exported.content)
    excused = tuple(prefix for name in omitted for prefix in NOT_IN_TABLES[name])
    before, after = [
        {path: values for path, values in fields.items() if not path.startswith(excused)}
        for fields in (await fields_of(member, source), await fields_of(member, copy))
    ]
    assert after == before
    assert await guest_menu(owner, copy) == await guest_menu(scene.merchant, source)
    again = await import_file(owner, copy, exported.content)
    assert {change["change"] for change in again["changes"]} == {"unchanged"}


async def test_the_demo_keeps_its_allergens_and_strengths_in_a_table(owner: Http) -> None:
    demo = await bar_from(owner, json.dumps(menu_document("EUR")).encode())
    exported = await owner.send("GET", f"/bars/{demo}/menu-export?format=csv")
    copy = await bar_from(owner, exported.content)
    assert await guest_menu(owner, copy) == await guest_menu(owner, demo)


async def test_an_export_of_the_menu_has_only_what_guests_see_and_links_to_the_rest(
    scene: BarScene, source: str
) -> None:
    exported = await scene.merchant.send("GET", f"/bars/{source}/menu-export?format=csv&scope=menu")
    assert not any(word in exported.text for word in ("Secret", "Old", "Draft", "menu_status"))
    assert exported.headers["BiteByte-Omitted"].startswith("unlisted_products, ingredient_contents")
    link = exported.url.join(exported.links["alternate"]["url"])
    whole = await scene.merchant.get(str(link).partition("/api/v1")[2])
    assert whole["sections"][-1]["products"][0]["menu_status"] == "unpriced"


async def test_an_edited_table_changes_statuses_and_may_lose_a_drink(owner: Http) -> None:
    header = b"product,price,ingredient,amount,unit,menu_status,contents_of,contents_abv\n"
    bar_id = await bar_from(owner, header + b"A,5,Gin,4,cl,,,\nB,,Gin,4,cl,unpriced,,\n")
    edited = b"A,5,Gin,4,cl,Hidden,,\nB,6,Gin,4,cl,unpriced,,\n,,,,,,Rum of a deleted drink,40\n"
    await import_file(owner, bar_id, header + edited)
    assert [name for _, name, *_ in await guest_menu(owner, bar_id)] == ["B"]
    wrong = header + b"A,5,Gin,4,cl,gone,,\n,,,,,,Gin,strong\n"
    errors = (await owner.post(f"/bars/{bar_id}/menu-imports", content=wrong))["errors"]
    assert [(e["row"], e["column"]) for e in errors] == [(2, "menu_status"), (3, "contents_abv")]
