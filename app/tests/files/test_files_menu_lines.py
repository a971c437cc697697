"""Tests that every recipe line of a messy menu file is read or reported, never dropped."""

import csv
import io
import json
from typing import Any

import pytest
from bar_scene import BarScene, contents, import_menu
from hypothesis import given, settings
from hypothesis import strategies as st
from measure_corpus import READ, REFUSED, REFUSED_OTHERWISE, spellings

from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.menu.import_commands import CreateMenuImport
from bitebyte.domain.menu.menu_import import MenuImport
from bitebyte.files.menus.import_preview import preview_commit
from bitebyte.files.menus.json_menu import parse_json, to_json
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import LineReading, ReadOptions
from bitebyte.files.menus.shelf import Shelf, Stock
from bitebyte.files.menus.table_menu import parse_csv, to_csv
from bitebyte.files.tables.columns import COLUMNS
from bitebyte.measures.parser import parse_stated_sizes

pytestmark = pytest.mark.part("components")


HEADER = ",".join(COLUMNS) + "\n"


def read(rows: str, **options: Any) -> ParsedMenu:
    text = (HEADER + rows).encode()
    return parse_csv(text, currency="EUR", options=ReadOptions(**options))


def amounts(lines: tuple[LineReading, ...]) -> list[tuple[str, int] | str]:
    return [
        line.reason if line.quantity is None else (line.typed, line.quantity.base) for line in lines
    ]


def test_measure_can_be_in_the_amount_column_the_unit_column_or_both() -> None:
    parsed = read(
        "Sours,Daiquiri,,9,White rum,1 1/2,oz,\n"
        ",,,,Lime juice,Juice of 1/2,,\n"
        ",,,,Sugar syrup,,1-2 tsp,\n"
        ",,,,Bitters,dash,,\n"
        ',,,,Soda,"0,5",cl,\n'
        ",,,,Lime,1 wedge for garnish,,\n"
    )
    assert parsed.errors == ()
    assert amounts(parsed.lines) == [
        ("1 1/2 oz", 45_000),
        ("Juice of 1/2", 15_000),
        ("1-2 tsp", 10_000),
        ("dash", 900),
        ("0,5 cl", 5_000),
        ("1 wedge for garnish", 125),
    ]
    (product,) = parsed.products
    assert [(line.amount, line.unit, line.is_optional) for line in product.lines] == [
        ("1.5", "oz", False),
        ("15", "ml", False),
        ("2", "tsp", False),
        ("1", "dash", False),
        ("0.5", "cl", False),
        ("1", "wedge", True),
    ]
    assert [line.row for line in parsed.lines] == [2, 3, 4, 5, 6, 7]
    assert {line.product for line in parsed.lines} == {"Daiquiri"}


def test_well_formed_amount_is_kept_as_typed() -> None:
    parsed = read("A,B,,1,Gin,45.50,ML,\n")
    assert parsed.products[0].lines[0].amount == "45.50"
    assert parsed.lines[0].notes == ()


def test_unreadable_line_says_what_is_wrong_with_its_amount() -> None:
    parsed = read(
        "A,B,,1,Gin,2,shots,\n,,,,Cream,,top up,\n,,,,Lime,1 oz + 1 slice,,\n,,,,Mint,,,\n",
    )
    reasons = [line.reason for line in parsed.lines]
    assert reasons[0].startswith("`2 shots`: a shot has no fixed size.")
    assert "do not add up" in reasons[2]
    assert reasons[3].startswith("no amount is given.")
    assert parsed.unsized == (("shot", 1), ("top", 1))


def test_stated_sizes_resolve_shots_and_top_ups() -> None:
    rows = "A,B,,1,Gin,2,shots,\n,,,,Tonic,,top up,\n"
    parsed = read(rows, shelf=Shelf(sizes=parse_stated_sizes("shot:4 cl; top:80 ml")))
    assert parsed.errors == ()
    assert amounts(parsed.lines) == [("2 shots", 80_000), ("top up", 80_000)]
    assert parsed.lines[0].notes == ("shot: 4 cl, as this upload says",)


# One dimension for each ingredient


def test_ingredient_takes_the_dimension_of_most_of_its_lines() -> None:
    parsed = read(
        "A,One,,1,Mint,1,sprig,\nA,Two,,1,Mint,6,leaves,\nA,Three,,1,Mint,5,g,\nA,Four,,1,mint,1,,\n"
    )
    assert [drink.name for drink in parsed.products if drink.unfinished_lines] == ["Three"]
    assert "'Mint' is measured in g (mass) here, but in sprig (count) in row 2" in (
        parsed.lines[2].reason
    )
    assert "give this a name of its own" in parsed.lines[2].reason


def test_existing_ingredient_unit_overrides_the_files_majority() -> None:
    rows = "A,One,,1,Melon,1,oz,\nA,Two,,1,Melon,1,oz,\nA,Three,,1,Melon,1/2,,\n"
    parsed = read(rows, shelf=Shelf([Stock("melon", "piece")]))
    assert [line.row for line in parsed.lines if "at this bar" in line.reason] == [2, 3]


def test_a_count_of_eggs_or_lemons_uses_the_size_of_one() -> None:
    sizes = {"eggs": ("egg", "30"), "lemons": ("lemon", "45"), "lemon juice": ("lemon", "45")}
    parsed = read(
        "A,One,,1,Eggs,1,,\n,,,,Lemons,juice of 1/2,,\n"
        "A,Two,,1,Lemons,2,slices,\n,,,,Lemon juice,1,slice,\n",
        shelf=Shelf(
            Stock(name, "ml", (parse_conversion("1", unit, ml, "ml", base_unit="ul"),))
            for name, (unit, ml) in sizes.items()
        ),
    )
    bases = [line.quantity and line.quantity.base for line in parsed.lines]
    assert bases == [30_000, 22_500, 11_250, None]


@pytest.mark.parametrize(
    ("name", "unit", "base"),
    [
        ("Lime", "piece", 125),
        ("Blood oranges", "piece", 125),
        ("Citrons verts frais", "piece", 125),
        ("青柠", "piece", 125),
        ("Lime", "wedge", 1_000),
        ("Lime wedges", "piece", 1_000),
        ("Gajo de lima", "piece", 1_000),
    ],
)
def test_wedge_is_an_eighth_of_a_fruit_that_is_counted_whole(
    name: str, unit: str, base: int
) -> None:
    parsed = read(f"A,One,,1,{name},1,wedge,\n", shelf=Shelf([Stock(name.lower(), unit)]))
    assert amounts(parsed.lines) == [("1 wedge", base)]


def test_new_fruit_is_counted_whole() -> None:
    parsed = read("A,One,,1,Lime,1,wedge,\nA,Two,,1,Lime,1,piece,\n")
    assert amounts(parsed.lines) == [("1 wedge", 125), ("1 piece", 1_000)]
    assert [(one.name, one.unit) for one in parsed.ingredients] == [("Lime", "piece")]


def test_wedge_counted_as_a_whole_piece_gets_a_note() -> None:
    (line,) = read("A,One,,1,Melon,1,wedge,\n", shelf=Shelf([Stock("melon", "piece")])).lines
    assert line.notes == (
        "one wedge counts as one piece, in which 'Melon' is counted at this bar: write a part,"
        " such as 0.125, if that is meant",
    )
    (line,) = read(
        "A,One,,1,Lime wedge,1,wedge,\n", shelf=Shelf([Stock("lime wedge", "wedge")])
    ).lines
    assert line.notes == ()


def test_described_ingredient_must_match_the_existing_dimension() -> None:
    document = {
        "format": "bitebyte-menu",
        "version": 1,
        "currency": "EUR",
        "ingredients": [{"name": "Gin", "unit": "ml"}],
        "sections": [{"name": "A", "products": [{"name": "B", "price_minor": 1}]}],
    }
    options = ReadOptions(shelf=Shelf([Stock("gin", "g")]))
    parsed = parse_json(json.dumps(document).encode(), currency="EUR", options=options)
    assert [error.column for error in parsed.errors] == ["/ingredients/0/unit"]
    assert "in which the bar keeps 'Gin'" in parsed.errors[0].message


# Skipping faulty products

MIXED = (
    "A,Good,,1,Gin,1 1/2,oz,\n"
    "A,Bad line,,1,Gin,1,oz,maybe\n"
    ",,,,Tonic,100,ml,\n"
    "A,Bad price,,free,Gin,1,oz,\n"
    "A,Surplus,,1,Gin,1,oz,,more\n"
    "A,Also good,,1,Gin,2,cl,\n"
    "A,Good,,1,Gin,2,cl,\n"
)


def test_faulty_products_are_skipped_only_on_request() -> None:
    strict = read(MIXED)
    assert strict.error_count == 4
    assert strict.left_out == ()
    parsed = read(MIXED, leaves_out_faulty=True)
    assert [product.name for product in parsed.products] == ["Good", "Also good"]
    assert (parsed.errors, parsed.error_count) == ((), 0)
    assert parsed.products_left_out == ("Bad line", "Bad price", "Surplus", "Good")
    assert [(error.row, error.column) for error in parsed.left_out] == [
        (3, "optional"),
        (5, "price"),
        (6, ""),
        (8, "product"),
    ]


def test_file_level_errors_are_never_skipped() -> None:
    parsed = read("A,Good,,1,Gin,1,oz,\n" + 'A,"Bad', leaves_out_faulty=True)
    assert [(error.row, error.column) for error in parsed.errors] == [(3, "")]


def test_a_row_without_a_name_is_skipped_on_request() -> None:
    orphan = read(",,,,Gin,1,oz,\nA,Good,,1,Gin,1,oz,\n", leaves_out_faulty=True)
    assert [(error.row, error.column) for error in orphan.left_out] == [(2, "product")]
    assert (orphan.errors, [product.name for product in orphan.products]) == ((), ["Good"])


def test_file_with_only_faulty_products_is_refused() -> None:
    parsed = read("A,Bad,,-1,Gin,1,oz,\n", leaves_out_faulty=True)
    assert [error.message for error in parsed.errors] == ["no product of the file can be read"]
    assert len(parsed.left_out) == 1


def test_json_import_skips_faulty_products_on_request() -> None:
    good = {"ingredient": "Gin", "amount": "1 1/2", "unit": "oz"}
    bad = {"ingredient": "Gin", "amount": [1], "unit": ""}
    products = [
        {"name": "Good", "price_minor": 1, "recipe": [good]},
        {"name": "Bad", "price_minor": 1, "recipe": [good, bad]},
        {"name": "Bad price", "price_minor": -1},
        "nothing",
    ]
    document = {
        "format": "bitebyte-menu",
        "version": 1,
        "currency": "EUR",
        "sections": [{"name": "A", "products": products}],
    }
    data = json.dumps(document).encode()
    strict = parse_json(data, currency="EUR")
    assert [error.column for error in strict.errors] == [
        "/sections/0/products/1/recipe/1/amount",
        "/sections/0/products/2/price_minor",
        "/sections/0/products/3/",
    ]
    parsed = parse_json(data, currency="EUR", options=ReadOptions(leaves_out_faulty=True))
    assert parsed.errors == ()
    assert [product.name for product in parsed.products] == ["Good"]
    assert [error.row for error in parsed.left_out] == [2, 3, 4]


# A whole collection


def collection() -> str:
    """Returns a CSV menu with one drink per corpus spelling. Ingredient names are numbered, so
    that their dimensions cannot conflict."""
    file = io.StringIO()
    writer = csv.writer(file)
    writer.writerow(COLUMNS)
    groups = (*READ.values(), *REFUSED.values(), *REFUSED_OTHERWISE.values())
    for number, (typed, ingredient) in enumerate(
        entry for group in groups for entry in spellings(group)
    ):
        typed = f"'{typed}" if typed[:1] in "=+-@" and typed else typed
        name = f"{ingredient} {number}" if ingredient else f"Thing {number}"
        writer.writerow(["Collection", f"Drink {number}", "", "7.00", name, typed, "", ""])
    return file.getvalue()


def test_corpus_menu_is_imported_and_round_trips_through_exports() -> None:
    parsed = parse_csv(
        collection().encode(), currency="EUR", options=ReadOptions(leaves_out_faulty=True)
    )
    read_lines = [line for line in parsed.lines if line.quantity is not None]
    assert len(read_lines) / len(parsed.lines) > 0.7
    assert all(line.quantity is not None or line.reason for line in parsed.lines)
    assert parsed.error_count == 0
    scene = BarScene()
    scene.upgrade()
    import_menu(scene, parsed)
    for write, parse in ((to_csv, parse_csv), (to_json, parse_json)):
        exported = write(*contents(scene))
        other = BarScene()
        other.upgrade()
        again = parse(exported.encode(), currency="EUR")
        assert again.errors == ()
        assert all(line.notes == () for line in again.lines)
        import_menu(other, again)
        assert write(*contents(other)) == exported
        bar, products, ingredients = contents(scene)
        upload = scene.command(
            CreateMenuImport, products=again.products, ingredients=again.ingredients, errors=()
        )
        scene.accepted(upload)
        menu_import = scene.state.rows[MenuImport.at(upload.id)]
        assert isinstance(menu_import, MenuImport)
        preview = preview_commit(menu_import, bar, products, ingredients, ())
        assert {change.kind for change in preview.products} == {"unchanged"}


# Arbitrary uploads

cells = st.one_of(
    st.sampled_from(
        ["", "A", "Gin", "Lime", "1", "1 1/2", "oz", "shots", "yes", "9.50", "€5", "glug", "'=1"]
    ),
    st.text(max_size=8),
)
tables = st.lists(st.lists(cells, max_size=9), max_size=8)


def assert_complete_outcome(parsed: ParsedMenu, *, leaves_out: bool) -> None:
    """Checks that each line has a quantity or a reason, and each error is counted and storable."""
    assert len(parsed.errors) <= parsed.error_count
    for error in (*parsed.errors, *parsed.left_out):
        assert error.message.isprintable()
        assert error.row >= 1
        error.message.encode()
    for line in parsed.lines:
        assert (line.quantity is None) == bool(line.reason)
        assert line.typed.isprintable()
        assert f"{line.product}{line.ingredient}{line.reason}".encode()
    assert parsed.products or parsed.errors
    assert not (parsed.left_out and not leaves_out)


@settings(deadline=None)
@given(tables, st.sampled_from(",;\t"), st.booleans())
def test_any_table_is_read_or_refused_row_by_row(
    table: list[list[str]], delimiter: str, leaves_out: bool
) -> None:
    file = io.StringIO()
    writer = csv.writer(file, delimiter=delimiter, escapechar="\\")
    writer.writerows([COLUMNS, *table])
    data = file.getvalue().encode("utf-8", "surrogatepass")
    options = ReadOptions(leaves_out_faulty=leaves_out)
    assert_complete_outcome(parse_csv(data, currency="EUR", options=options), leaves_out=leaves_out)


@settings(deadline=None)
@given(st.one_of(st.binary(max_size=200), st.binary(max_size=100).map(HEADER.encode().__add__)))
def test_any_bytes_are_read_or_refused(data: bytes) -> None:
    assert_complete_outcome(parse_csv(data, currency="EUR"), leaves_out=False)
    assert_complete_outcome(parse_json(data, currency="EUR"), leaves_out=False)


values = st.recursive(
    st.one_of(
        st.none(),
        st.booleans(),
        st.integers(-5, 2000),
        st.floats(),
        st.sampled_from(["Gin", "1 1/2", "oz", "", "bitebyte-menu", "EUR", "top up"]),
        st.text(max_size=5),
    ),
    lambda inner: st.one_of(
        st.lists(inner, max_size=3),
        st.dictionaries(
            st.sampled_from(
                ["name", "price_minor", "recipe", "ingredient", "amount", "unit", "optional",
                 "products", "description", "tracking", "low_stock_threshold", "x"]
            ),
            inner,
            max_size=4,
        ),
    ),
    max_leaves=12,
)  # fmt: skip


@settings(deadline=None)
@given(st.lists(values, max_size=3), st.lists(values, max_size=2), st.booleans())
def test_any_document_is_read_or_refused(
    products: list[Any], ingredients: list[Any], leaves_out: bool
) -> None:
    document = {
        "format": "bitebyte-menu",
        "version": 1,
        "currency": "EUR",
        "ingredients": ingredients,
        "sections": [{"name": "A", "products": products}],
    }
    options = ReadOptions(leaves_out_faulty=leaves_out)
    parsed = parse_json(json.dumps(document).encode(), currency="EUR", options=options)
    assert_complete_outcome(parsed, leaves_out=leaves_out)
