"""Tests that menu files report every error, and that exports can be imported again."""

import json
import unicodedata
from typing import Any

import pytest
from bar_scene import BarScene, contents, import_menu, takes
from hypothesis import given, settings
from hypothesis import strategies as st

from bitebyte.domain.inventory.ingredient import Tracking
from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import UNITS
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.domain.menu.product_commands import CreateProduct, UpdateProduct
from bitebyte.files.menus.json_menu import parse_json, to_json
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.table_menu import parse_csv, to_csv
from bitebyte.read_models.menu_sections import menu_sections

HEADER = "section,product,description,price,ingredient,amount,unit,optional\n"


def read(text: str | bytes, currency: str = "EUR") -> ParsedMenu:
    return parse_csv(text if isinstance(text, bytes) else text.encode(), currency=currency)


def faults(parsed: ParsedMenu) -> list[tuple[int, str]]:
    return [(error.row, error.column) for error in parsed.errors]


# CSV


def test_continuation_rows_add_to_the_products_recipe() -> None:
    parsed = read(
        HEADER
        + 'Sours,Daiquiri,"Rum, lime",9.50,White rum,60,ml,\n'
        + ",,,,Lime juice,1,oz,\n"
        + ",,,,Lime,1,slice,yes\n"
        + "Long,Water,,0,,,,\n"
    )
    assert parsed.errors == ()
    daiquiri, water = parsed.products
    assert (daiquiri.section, daiquiri.description, daiquiri.price_minor) == (
        "Sours",
        "Rum, lime",
        950,
    )
    assert [(line.ingredient, line.quantity_base, line.is_optional) for line in daiquiri.lines] == [
        ("White rum", 60_000, False),
        ("Lime juice", 30_000, False),
        ("Lime", 125, True),
    ]
    assert (water.lines, water.price_minor) == ((), 0)


@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
@pytest.mark.parametrize("prefix", ["", "\ufeff", "\n\n"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_csv_is_read_with_any_delimiter_or_bom(delimiter: str, prefix: str, newline: str) -> None:
    rows = [HEADER.strip().upper(), "Sours,Daiquiri,,9.50,Rum,60,ml,", ",,,,Lime juice,30,ml,"]
    text = prefix + newline.join(rows).replace(",", delimiter) + newline
    parsed = read(text)
    assert parsed.errors == ()
    assert len(parsed.products[0].lines) == 2


def test_semicolon_csv_accepts_decimal_commas() -> None:
    parsed = read(HEADER.replace(",", ";") + "Sours;Daiquiri;;9,50;Rum;22,5;ml;\n")
    assert parsed.errors == ()
    assert parsed.products[0].price_minor == 950
    assert parsed.products[0].lines[0].amount == "22.5"


def test_product_cells_may_repeat_but_not_differ() -> None:
    first = "Sours,Daiquiri,,9.50,Rum,60,ml,\n"
    again = "Sours,daiquiri,,9.50,Lime,30,ml,\n"
    assert len(read(HEADER + first + again).products[0].lines) == 2
    other = "Sours,Daiquiri,,8.50,Lime,30,ml,\n"
    assert faults(read(HEADER + first + other)) == [(3, "price")]


def test_every_fault_is_listed_with_its_row_and_column() -> None:
    parsed = read(
        HEADER
        + ",,,,Gin,60,ml,\n"
        + "Sours,Margarita,,free,Tequila,-5,ml,\n"
        + ",,,,Lime,1,furlong,maybe\n"
        + "\n"
        + ",Gimlet,,9,Gin,60,ml,\n"
        + "Sours,margarita,,0.001,Gin,enough,ml,\n"
        + ",,,,,60,ml,\n"
        + "Sours,One,,1,Gin,60,ml,,surplus\n"
        + "Sours,Two\x00,,1,Gin,60,g,\n"
    )
    assert faults(parsed) == [
        (2, "product"),
        (3, "price"),
        (4, "optional"),
        (7, "price"),
        (7, "product"),
        (8, "ingredient"),
        (9, ""),
        (10, "product"),
    ]
    assert parsed.error_count == 8
    messages = {(error.row, error.column): error.message for error in parsed.errors}
    assert "row 3" in messages[7, "product"]
    assert [line.row for line in parsed.lines if line.reason] == [3, 4, 7, 8, 10]


def test_missing_unknown_and_repeated_columns_are_named() -> None:
    assert faults(read("section,product,price,amount,unit\nA,B,1,,\n")) == [(1, "ingredient")]
    assert faults(read("section,price\nA,1\n")) == [(1, "product")]
    assert "“colour”" in read(HEADER.strip() + ",colour\nA,B,,1,,,,,red\n").notes[0]
    assert (1, "unit") in faults(read(HEADER.strip() + ",unit\n"))
    assert read("section,product,price,ingredient,amount,unit\nA,B,1,,,\n").errors == ()


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "empty"),
        (b"\n \n", "empty"),
        (HEADER.encode(), "no products"),
        (b"\xff\xfe", "empty"),
        (HEADER.encode() + b'A,"B,,1,,,,\n', "not readable"),
        (HEADER.encode() + b'A,"B"x,,1,,,,\n', "not readable"),
        (HEADER.encode() + b"A," + b"x" * 200_000 + b",,1,,,,\n", "not readable"),
        (b"x" * (MENU_FILE_BYTES_MAX + 1), "larger than 8 MiB"),
        (b"\x89PNG\r\n\x1a\n", "no header row"),
        (b"{}", "lists nothing"),
    ],
)
def test_empty_malformed_or_oversized_csv_is_refused(data: bytes, message: str) -> None:
    parsed = read(data)
    assert parsed.error_count >= 1
    assert any(message in error.message for error in parsed.errors)


def test_table_with_too_many_rows_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("bitebyte.files.tables.data_rows.MENU_FILE_LINES_MAX", 20)
    (error,) = read(HEADER + "A,B,,1,Gin,1,ml,\n" + ",,,,Gin,1,ml,\n" * 20).errors
    assert "more than 20 rows" in error.message


def test_at_most_five_thousand_faults_are_listed_and_all_are_counted() -> None:
    drinks = "".join(f"A,{number},,-1,Gin,1,ml,maybe\n" for number in range(3_000))
    parsed = read(HEADER + drinks)
    assert (len(parsed.errors), parsed.error_count) == (5_000, 6_000)


def test_formulas_are_escaped_on_export_and_restored_on_import() -> None:
    scene = BarScene()
    names = ["=1+1", "+x", "-x", "@x", "'=x", "''-x", "'x", "x=1"]
    for name in names:
        scene.product(name=name)
    text = to_csv(*contents(scene))
    for cell in text.replace("\r\n", ",").split(","):
        assert not cell.startswith(("=", "+", "-", "@"))
    assert [product.name for product in read(text).products] == names


# JSON


def document(**changes: Any) -> dict[str, Any]:
    fields: dict[str, Any] = {
        "format": "bitebyte-menu",
        "version": 1,
        "currency": "EUR",
        "ingredients": [
            {
                "name": "Gin",
                "unit": "ml",
                "tracking": "exact",
                "low_stock_threshold": {"amount": "100", "unit": "ml"},
            },
            {"name": "Ice", "unit": "cube", "tracking": "ample", "low_stock_threshold": None},
        ],
        "sections": [
            {
                "name": "Sours",
                "products": [
                    {
                        "name": "Gimlet",
                        "description": "",
                        "price_minor": 950,
                        "recipe": [
                            {"ingredient": "Gin", "amount": "60", "unit": "ml", "optional": False}
                        ],
                    }
                ],
            }
        ],
    }
    return fields | changes


def with_product(**changes: Any) -> dict[str, Any]:
    fields = document()
    fields["sections"][0]["products"][0] |= changes
    return fields


def read_json(value: Any) -> ParsedMenu:
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return parse_json(data, currency="EUR")


def test_a_document_describes_ingredients_and_products() -> None:
    parsed = read_json(document())
    assert parsed.errors == ()
    gin, ice = parsed.ingredients
    assert (gin.threshold_base, gin.threshold_amount, gin.threshold_unit) == (100_000, "100", "ml")
    assert (ice.tracking, ice.base_unit, ice.threshold_base) == ("ample", "mpc", None)
    assert parsed.products[0].lines[0].quantity_base == 60_000


@pytest.mark.parametrize(
    ("value", "column"),
    [
        ([], "/"),
        (document(format="menu"), "/format"),
        (document(version=2), "/version"),
        (document(version=True), "/version"),
        (document(currency="USD"), "/currency"),
        (document(sections={}), "/sections"),
        (document(colours=["red"]), "/colours"),
        (document(sections=[{"name": "A"}]), "/sections/0/products"),
        (document(sections=[{"name": {}, "products": []}]), "/sections/0/name"),
        (document(sections=[5]), "/sections/0/"),
        (document(ingredients=[{"name": "Gin", "unit": "shot"}]), "/ingredients/0/unit"),
        (
            document(ingredients=[{"name": "Gin", "unit": "ml", "tracking": []}]),
            "/ingredients/0/tracking",
        ),
        (
            document(
                ingredients=[
                    {
                        "name": "Gin",
                        "unit": "ml",
                        "low_stock_threshold": {"amount": "1", "unit": "g"},
                    }
                ]
            ),
            "/ingredients/0/low_stock_threshold/unit",
        ),
        (
            document(ingredients=[{"name": "Gin", "unit": "ml"}, {"name": "gin", "unit": "ml"}]),
            "/ingredients/1/name",
        ),
        (with_product(price_minor=-1), "/sections/0/products/0/price_minor"),
        (with_product(price_minor=9.5), "/sections/0/products/0/price_minor"),
        (with_product(price_minor=1e30), "/sections/0/products/0/price_minor"),
        (with_product(price_minor=10**30), "/sections/0/products/0/price_minor"),
        (with_product(price_minor="9.50"), "/sections/0/products/0/price_minor"),
        (with_product(price_minor=True), "/sections/0/products/0/price_minor"),
        (with_product(name=None), "/sections/0/products/0/name"),
        (with_product(description="\x00"), "/sections/0/products/0/description"),
        (with_product(hours=[{"days": ["fri"]}]), "/sections/0/products/0/hours/0/from"),
        (with_product(tags="sour, classic"), "/sections/0/products/0/tags"),
        (
            document(ingredients=[{"name": "Gin", "unit": "ml", "contents": {"alergens": "nuts"}}]),
            "/ingredients/0/contents/alergens",
        ),
        (with_product(recipe="gin"), "/sections/0/products/0/recipe"),
        (
            with_product(recipe=[{"ingredient": "Gin", "amount": [60], "unit": "ml"}]),
            "/sections/0/products/0/recipe/0/amount",
        ),
        (
            with_product(recipe=[{"ingredient": "Gin", "amount": "1", "unit": ["g"]}]),
            "/sections/0/products/0/recipe/0/unit",
        ),
        (
            with_product(
                recipe=[{"ingredient": "G", "amount": "1", "unit": "ml", "optional": "maybe"}]
            ),
            "/sections/0/products/0/recipe/0/optional",
        ),
    ],
)
def test_json_menu_error_has_a_pointer_to_the_field(value: Any, column: str) -> None:
    assert [error.column for error in read_json(value).errors] == [column]


@pytest.mark.parametrize("tracking", Tracking)
def test_every_tracking_mode_can_be_imported(tracking: Tracking) -> None:
    parsed = read_json(document(ingredients=[{"name": "Gin", "unit": "ml", "tracking": tracking}]))
    assert (parsed.errors, parsed.ingredients[0].tracking) == ((), tracking)


def resaved_menus() -> dict[str, Any]:
    """Returns variants of the same menu, as other programs would save it."""
    plain = document()
    (section,) = plain["sections"]
    (product,) = section["products"]
    line = {"unit": "ml", "amount": 60, "ingredient": "Gin", "optional": "false"}
    text = json.dumps(plain, indent="\t").replace("\n", "\r\n")
    return {
        "byte order mark": b"\xef\xbb\xbf" + text.encode(),
        "UTF-16": text.encode("utf-16"),
        "UTF-32": text.encode("utf-32"),
        "numbers as text": with_product(price_minor="950") | {"version": "1"},
        "numbers with decimals": with_product(price_minor=950.0, recipe=[line | {"amount": 60.0}]),
        "text as numbers": with_product(recipe=[line]),
        "nulls": with_product(description=None, glass=None, translations=None),
        "blanks": with_product(hours="", allergens="", abv_permille=""),
        "no currency": {name: plain[name] for name in ("ingredients", "sections", "version")},
        "a price as people write it": with_product(price="9,50 €")
        | {"$schema": "https://example.org", "currency": "eur"},
        "one section": section,
        "sections": [section],
        "one drink": product | {"section": "Sours"},
        "drinks": [product | {"section": "Sours"}],
    }


@pytest.mark.parametrize("name", resaved_menus())
def test_a_menu_that_was_saved_by_another_program_is_the_same(name: str) -> None:
    value = resaved_menus()[name]
    if name.startswith("a price"):
        del value["sections"][0]["products"][0]["price_minor"]
    parsed = read_json(value)
    assert parsed.errors == ()
    (drink,) = parsed.products
    assert (drink.section, drink.name, drink.price_minor) == ("Sours", "Gimlet", 950)
    assert [line.quantity_base for line in drink.lines] == [60_000]


def test_every_fault_of_a_document_is_listed() -> None:
    fields = with_product(price_minor=9.5)
    fields["sections"][0]["products"].append({"name": "Gimlet", "price_minor": -1})
    fields["sections"].append({"name": "", "products": [{"name": "X", "price_minor": 1}]})
    assert [(error.row, error.column) for error in read_json(fields).errors] == [
        (1, "/sections/0/products/0/price_minor"),
        (2, "/sections/0/products/1/price_minor"),
        (2, "/sections/1/name"),
        (2, "/sections/0/products/1/name"),
    ]


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "not JSON"),
        (b"{", "not JSON"),
        (b"null", "no products"),
        (b'{"a": NaN}', "NaN"),
        (b'{"a": -Infinity}', "Infinity"),
        (b'{"a": 1, "a": 2}', "more than once"),
        (b"[" * 100_000, "too deeply"),
        (b'{"a":' * 100_000, "too deeply"),
        (b"\xff", "not JSON"),
        (b"1" * 100, "object"),
        (b"1" * 100_000, "Invalid integer"),
        (b'{"name": "\\ud800"}', "surrogate pair"),
        (b'"' + b"x" * MENU_FILE_BYTES_MAX + b'"', "larger than"),
    ],
)
def test_malformed_or_oversized_json_is_refused(data: bytes, message: str) -> None:
    parsed = read_json(data)
    assert any(message in error.message for error in parsed.errors)


def test_unknown_json_fields_are_ignored_and_listed_in_a_note() -> None:
    parsed = read_json(with_product(calories=120) | {"exported_at": "2026-07-01"})
    assert parsed.errors == ()
    (note,) = parsed.notes
    assert "`exported_at`, `calories`" in note


def test_input_quoted_in_an_error_is_printable_and_bounded() -> None:
    parsed = read_json(document(**{"\ud800\x00" + "x" * 1_000: [1]}))
    (error,) = parsed.errors
    assert error.column.isprintable()
    assert len(error.column) <= 300


# Round trips

names = (
    st.text(st.characters(codec="utf-8", exclude_categories=["Cc", "Cn", "Zl", "Zp", "Cf"]))
    .map(lambda text: unicodedata.normalize("NFC", " ".join(text.split())))
    .filter(lambda text: 0 < len(text) <= 40)
)
amounts = st.integers(1, 999_999).map(lambda n: f"{n}" if n % 3 else f"{n // 10}.{n % 10}1")
recipe_lines = st.tuples(
    st.integers(0, 4), amounts, st.sampled_from(["ml", "oz", "dash"]), st.booleans()
)
drinks = st.tuples(
    st.integers(0, 2),
    names,
    st.text("ab ,;\"'\n=-é", max_size=20),
    st.integers(0, 10**6),
    st.lists(recipe_lines, max_size=4),
)
menus = st.tuples(
    st.lists(names, min_size=5, max_size=5, unique_by=fold),
    st.lists(names, min_size=3, max_size=3, unique_by=fold),
    st.lists(drinks, min_size=1, max_size=6, unique_by=lambda drink: fold(drink[1])),
)


def as_seen(scene: BarScene) -> list[tuple[str, list[Any]]]:
    """Returns the sections, products and recipes in order, without IDs."""
    _, products, ingredients = contents(scene)
    by_id = {ingredient.id: ingredient.name for ingredient in ingredients}
    return [
        (
            section,
            [
                (
                    product.name,
                    product.description,
                    product.price_minor,
                    [
                        (by_id[line.ingredient_id], line.amount, line.unit, line.is_optional)
                        for line in product.recipe
                    ],
                )
                for product in listed
            ],
        )
        for section, listed in menu_sections(products)
    ]


@pytest.mark.part("components")
@settings(max_examples=60, deadline=None)
@given(menus)
def test_exported_menu_imports_as_the_same_menu(menu: Any) -> None:
    ingredient_names, sections, drinks = menu
    scene = BarScene()
    ids = [scene.ingredient(name) for name in ingredient_names]
    for section, name, description, price_minor, recipe in drinks:
        scene.accept(
            CreateProduct,
            name=name,
            section=sections[section],
            description=description.strip(),
            price_minor=price_minor,
            recipe=tuple(takes(ids[i], a, u, is_optional=o) for i, a, u, o in recipe),
        )
    exports = (
        parse_csv(to_csv(*contents(scene)).encode(), currency="EUR"),
        parse_json(to_json(*contents(scene)).encode(), currency="EUR"),
    )
    for parsed in exports:
        assert parsed.errors == ()
        elsewhere = BarScene()
        import_menu(elsewhere, parsed)
        assert as_seen(elsewhere) == as_seen(scene)
        before = as_seen(scene)
        import_menu(scene, parsed)
        assert as_seen(scene) == before


@settings(deadline=None)
@given(st.binary(max_size=200) | st.text(max_size=200).map(lambda t: t.encode("utf-8", "replace")))
def test_arbitrary_bytes_never_crash_a_menu_parser(data: bytes) -> None:
    for parsed in (
        parse_csv(data, currency="EUR"),
        parse_csv(HEADER.encode() + data, currency="EUR"),
        parse_json(data, currency="EUR"),
    ):
        assert parsed.products or parsed.error_count
        assert all(isinstance(product, ImportProduct) for product in parsed.products)


def test_export_omits_hidden_products_and_stock_levels() -> None:
    scene = BarScene()
    scene.ingredient("Gin", "700", threshold="100")
    hidden = scene.product(name="Secret")
    scene.product(name="Gimlet")
    scene.accept(UpdateProduct, product_id=hidden, status="hidden")
    text = to_json(*contents(scene))
    assert "Secret" not in text
    assert "700" not in text
    assert json.loads(text)["ingredients"] == [
        {
            "name": "Gin",
            "unit": "ml",
            "tracking": "exact",
            "low_stock_threshold": {"amount": "100", "unit": "ml"},
        }
    ]


def test_all_units_can_be_imported() -> None:
    rows = "".join(f"A,{unit},,1,{unit} of it,1,{unit},\n" for unit in UNITS)
    assert read(HEADER + rows).errors == ()
