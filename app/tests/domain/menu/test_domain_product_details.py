import pytest
from bar_scene import BarScene, contents, import_menu, takes
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.domain.menu.arrangement import ArrangeMenu
from bitebyte.domain.menu.menu_import import MenuImport
from bitebyte.domain.menu.product import Product, RecipeRevision
from bitebyte.domain.menu.product_commands import RecipeLineInput, UpdateProduct
from bitebyte.domain.menu.product_details import (
    NO_DETAILS,
    DetailsChange,
    Translation,
    WeeklyHours,
    change_details,
)
from bitebyte.files.menus.details_text import (
    DETAIL_COLUMNS,
    DETAIL_FIELDS,
    read_cells,
    read_details,
    write_cells,
    write_details,
)
from bitebyte.files.menus.import_preview import preview_commit
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.files.menus.json_menu import parse_json, to_json
from bitebyte.files.menus.table_menu import parse_csv, to_csv
from bitebyte.read_models.servings import cost_minor_of, orderable_servings, poured_substitutes

FULL = DetailsChange(
    glass="coupe",
    method="shake, strain",
    abv_permille=245,
    tags=("sour", "classic"),
    allergens=("eggs",),
    translations=(Translation("de", "Gänseblümchen", "Frisch"),),
    hours=(WeeklyHours((4, 5), 18 * 60, 2 * 60),),
)
FRIDAY, SATURDAY, SUNDAY = (day * 24 * 60 for day in (4, 5, 6))


@pytest.mark.parametrize(
    ("minute", "is_served"),
    [
        (FRIDAY + 18 * 60 - 1, False),
        (FRIDAY + 18 * 60, True),
        (SATURDAY + 2 * 60 - 1, True),
        (SATURDAY + 2 * 60, False),
        (SUNDAY + 60, True),
        (SUNDAY + 18 * 60, False),
        (-1, True),
    ],
)
def test_serving_hours_span_midnight_and_orders_outside_them_are_refused(
    scene: BarScene, minute: int, is_served: bool
) -> None:
    drink = scene.product(takes(scene.ingredient("Gin", "700"), "60"))
    scene.accept(UpdateProduct, product_id=drink, details=FULL)
    result = scene.do(scene.place_command((drink, 1), minute_of_week=minute)).result
    assert getattr(result, "code", None) == (None if is_served else "product_not_available")


def test_serving_hours_starting_on_sunday_night_end_on_monday() -> None:
    span = WeeklyHours((6,), 22 * 60, 60)
    assert span.contains(0)
    assert not span.contains(60)


def test_sold_out_product_cannot_be_ordered_until_the_mark_is_cleared(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin", "700"), "60"))
    scene.accept(UpdateProduct, product_id=drink, is_eighty_sixed=True)
    assert scene.refused(scene.place_command((drink, 1))).code == "product_not_available"
    scene.accept(UpdateProduct, product_id=drink, is_eighty_sixed=False)
    scene.order((drink, 1))


def test_details_update_keeps_omitted_fields_and_refuses_invalid_values(scene: BarScene) -> None:
    drink = scene.product()
    scene.accept(UpdateProduct, product_id=drink, details=FULL)
    scene.accept(UpdateProduct, product_id=drink, details=DetailsChange(tags=()))
    details = scene.get_product(drink).details
    assert (details.tags, details.glass) == ((), "coupe")
    for change, pointer in (
        (DetailsChange(abv_permille=1_001), "/abv_permille"),
        (DetailsChange(allergens=("dust",)), "/allergens"),
        (DetailsChange(hours=(WeeklyHours((7,), 0, 0),)), "/hours"),
    ):
        refused = scene.refused(scene.command(UpdateProduct, product_id=drink, details=change))
        assert refused.errors[0].pointer == pointer


def test_arranging_products_leaves_the_others_in_place(scene: BarScene) -> None:
    ids = [scene.product(name=name) for name in "ABCD"]
    command = scene.command(ArrangeMenu, product_ids=(ids[3], ids[1], ids[0]))
    scene.accepted(command)
    by_place = sorted(map(scene.get_product, ids), key=lambda product: product.position)
    assert [product.name for product in by_place] == ["D", "B", "C", "A"]
    again = scene.do(scene.command(ArrangeMenu, product_ids=(ids[3], ids[0])))
    assert again.changes == ()
    twice = scene.command(ArrangeMenu, product_ids=(ids[0], ids[0]))
    assert scene.refused(twice).code == "product_not_found"


def test_every_recipe_version_is_kept_as_a_revision(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    drink = scene.product(takes(gin, "60"))
    change = scene.command(UpdateProduct, product_id=drink, recipe=(takes(gin, "50"),))
    scene.accepted(change)
    scene.accept(UpdateProduct, product_id=drink, price_minor=1)
    kept = [row for row in scene.state.rows.values() if isinstance(row, RecipeRevision)]
    assert [(row.recipe_version, row.recipe[0].amount) for row in kept] == [(1, "60"), (2, "50")]


def test_details_round_trip_through_files_and_survive_a_file_without_them(scene: BarScene) -> None:
    gin, rum = scene.ingredient("Gin; old", "700"), scene.ingredient("Rum")
    line = RecipeLineInput(
        ingredient_id=gin, amount="6", unit="cl", base_unit="ul", quantity_base=60_000,
        is_garnish=True, substitute_ids=(rum,),
    )  # fmt: skip
    drink = scene.product(line, name="Daisy")
    scene.product(takes(rum, "60"), name="Plain")
    old_csv, old_json = to_csv(*contents(scene)), to_json(*contents(scene))
    scene.accept(UpdateProduct, product_id=drink, details=FULL)
    as_csv, as_json = to_csv(*contents(scene)), to_json(*contents(scene))
    assert len(as_csv) > len(old_csv)
    for parsed in (
        parse_csv(as_csv.encode(), currency="EUR"),
        parse_json(as_json.encode(), currency="EUR"),
        parse_csv(old_csv.encode(), currency="EUR"),
        parse_json(old_json.encode(), currency="EUR"),
    ):
        assert parsed.errors == ()
        import_menu(scene, parsed)
        assert (to_csv(*contents(scene)), to_json(*contents(scene))) == (as_csv, as_json)
    other = BarScene()
    import_menu(other, parse_json(as_json.encode(), currency="EUR"))
    assert to_json(*contents(other)) == as_json


@pytest.mark.parametrize("garnish", ["Orange twist", "yes", "1"])
def test_a_garnish_text_survives_export_and_import(scene: BarScene, garnish: str) -> None:
    scene.upgrade()
    drink = scene.product(takes(scene.ingredient("Gin", "700"), "60"))
    change = DetailsChange(garnish=garnish)
    scene.accept(UpdateProduct, product_id=drink, details=change)
    for parsed in (
        parse_csv(to_csv(*contents(scene)).encode(), currency="EUR"),
        parse_json(to_json(*contents(scene)).encode(), currency="EUR"),
    ):
        assert parsed.errors == ()
        assert change_details(NO_DETAILS, parsed.products[0].details).garnish == garnish


@pytest.mark.parametrize(
    ("cell", "text", "is_line_garnish"),
    [("Orange twist", "Orange twist", False), ("yes", "", True)],
)
def test_garnish_column_accepts_text_or_a_flag(cell: str, text: str, is_line_garnish: bool) -> None:
    table = f"product,price,ingredient,amount,unit,Garnish\nNegroni,9,Gin,30,ml,{cell}\n"
    (drink,) = parse_csv(table.encode(), currency="EUR").products
    assert change_details(NO_DETAILS, drink.details).garnish == text
    assert drink.lines[0].is_garnish == is_line_garnish


def test_details_round_trip_through_csv_cells_and_json_fields() -> None:
    details = change_details(NO_DETAILS, FULL)
    assert change_details(NO_DETAILS, read_details(write_details(details))) == details
    by_cells = change_details(NO_DETAILS, read_cells(write_cells(details)))
    assert by_cells == change_details(details, DetailsChange(translations=()))
    assert write_cells(details)["hours"] == "fri sat 18:00-02:00"


def test_import_preview_lists_the_changed_details(scene: BarScene) -> None:
    scene.product(name="Daisy")
    header = "section,product,description,price,ingredient,amount,unit,glass,abv\n"
    parsed = parse_csv(f"{header}A,Daisy,,9.00,,,,coupe,24.5\n".encode(), currency="EUR")
    upload = MenuImport(
        scene.new_id(), scene.bar_id, scene.merchant_id, scene.at_ms, parsed.products, (), ()
    )
    (change,) = preview_commit(upload, *contents(scene), ()).products
    assert [(field.field, field.after) for field in change.fields] == [
        ("glass", "coupe"),
        ("abv", "24.5"),
    ]


def test_missing_ingredients_substitutes_and_cost_are_computed_per_drink(scene: BarScene) -> None:
    gin, vodka, lime = (
        scene.ingredient("Gin", "50"), scene.ingredient("Vodka", "700"), scene.ingredient("Lime")
    )  # fmt: skip
    line = RecipeLineInput(
        ingredient_id=gin, amount="60", unit="ml", base_unit="ul", quantity_base=60_000,
        substitute_ids=(lime, vodka),
    )  # fmt: skip
    martini, gimlet = scene.product(line), scene.product(line, takes(lime, "20"))
    ingredients = {row.id: row for row in contents(scene)[2]}
    products: list[Product] = [scene.get_product(one) for one in (martini, gimlet)]
    missing = [orderable_servings(product, ingredients).missing_ids for product in products]
    assert missing == [(), (lime,)], "vodka is poured for the gin"
    assert poured_substitutes(products[0], ingredients) == {gin: vodka}
    prices = {gin: IngredientDetails(gin, (), "bottle", 700_000, 1_890)}
    assert cost_minor_of(products[0], prices) == 162
    assert cost_minor_of(products[1], prices) is None


def test_api_and_domain_list_the_same_allergens() -> None:
    from typing import get_args

    from bitebyte.api.schemas.menu.product_details import AllergenName

    assert get_args(AllergenName) == ALLERGENS


words = st.text(max_size=20) | st.sampled_from(
    ["fri 18:00-02:00", "24.5", "100.1", "-1", "eggs; milk", "sour;;", "24:00", "de", "", "1e3"]
)
json_values = st.recursive(
    st.none() | st.booleans() | st.integers() | words,
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(st.sampled_from(["days", "from", "until", "locale", "name"]), inner)
    ),
    max_leaves=6,
)


@settings(deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(cells=st.dictionaries(st.sampled_from(DETAIL_COLUMNS), words))
def test_any_detail_cell_round_trips_or_is_refused_with_its_column(cells: dict[str, str]) -> None:
    refused = None
    details = NO_DETAILS
    try:
        details = change_details(NO_DETAILS, read_cells(cells))
    except DetailsError as error:
        refused = error.field
    assert refused in {None, *DETAIL_COLUMNS, "abv_permille"}
    assert change_details(NO_DETAILS, read_cells(write_cells(details))) == details


@settings(deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(fields=st.dictionaries(st.sampled_from(DETAIL_FIELDS), json_values))
def test_any_detail_json_round_trips_or_is_refused_by_field(fields: dict[str, object]) -> None:
    refused = None
    details = NO_DETAILS
    try:
        details = change_details(NO_DETAILS, read_details(fields))
    except DetailsError as error:
        refused = error.field.split("/")[0]
    assert refused in {None, *DETAIL_FIELDS}
    assert change_details(NO_DETAILS, read_details(write_details(details))) == details
