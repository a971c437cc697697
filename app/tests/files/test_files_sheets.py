"""Tests that a menu table is read the same in any encoding, CSV dialect or workbook."""

import codecs
import json

import pytest

from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.tables.workbook_cells import MARK
from bitebyte.files.text.code_pages import CODE_PAGES, CodePage, usual_code_page

MENU = """\
section,product,description,price,ingredient,amount,unit
Sours,Daiquiri,"Rum, lime",9.50,White rum,60,ml
,,,,Crème de pêche,2,dash
,1862,Añejo,12,Cognac 1.5 L,4,cl
"""


def read(data: str | bytes, **options: object) -> ParsedMenu:
    """Parses a menu for a bar whose currency is EUR."""
    content = data.encode() if isinstance(data, str) else data
    return parse_csv(content, currency="EUR", options=ReadOptions(**options))  # type: ignore[arg-type]


def accepted(data: str | bytes) -> ParsedMenu:
    """Parses a menu and asserts that it has no errors."""
    parsed = read(data)
    assert parsed.errors == ()
    return parsed


WANTED = read(MENU).products


def test_sample_menu_has_the_expected_prices_sections_and_amounts() -> None:
    daiquiri, cognac = WANTED
    assert (daiquiri.price_minor, cognac.price_minor) == (950, 1200)
    assert cognac.section == "Sours", "a section holds until the next one"
    assert [line.quantity_base for line in daiquiri.lines] == [60_000, 1_800]


@pytest.mark.parametrize(
    "data",
    [
        codecs.BOM_UTF8 + MENU.encode(),
        MENU.encode("utf-16"),
        codecs.BOM_UTF16_BE + MENU.encode("utf-16-be"),
        MENU.encode("cp1252"),
        MENU.replace("\n", "\r\n"),
        MENU.replace("\n", "\r"),
        "\n\n" + MENU.replace("\n", "\n\n"),
        "Menu of the Night Owl\nSummer 2026,,\n\n" + MENU,
        "sep=,\n" + MENU,
        "```csv\n" + MENU + "```\n",
        MENU.replace(", lime", "; lime").replace(",", ", ").replace("; lime", ", lime"),
        MENU.replace("section,product", "Category,Drink").replace("amount", "Qty"),
        MENU.replace("section,product", "KATEGORIE,Getränk").replace("price", "Preis in €"),
        MENU.replace("\n", ",\n") + ",,,,,,,\n",
        MENU.replace('"', "'").replace("section", "'section'"),
        MENU.replace('"Rum, lime"', "“Rum, lime”").replace("section", "“section”"),
    ],
)
def test_menu_is_the_same_in_every_encoding_and_csv_dialect(data: str | bytes) -> None:
    assert accepted(data).products == WANTED


@pytest.mark.parametrize("delimiter", [";", "\t", "|"])
def test_other_delimiters_are_read_with_decimal_commas(delimiter: str) -> None:
    text = MENU.replace('"Rum, lime"', "Rum§ lime").replace(",", delimiter)
    text = text.replace("9.50", "9,50").replace("§", ",")
    assert accepted(text).products == WANTED
    assert accepted(text.encode("utf-16")).products == WANTED
    assert accepted(f"sep={delimiter}\r\n{text}").products == WANTED


def test_columns_can_be_in_any_order_and_unknown_ones_are_reported() -> None:
    rows = [line.split(",") for line in MENU.replace('"Rum, lime"', "Rum").splitlines()]
    turned = "\n".join(",".join([*reversed(row), "checked"]) for row in rows)
    parsed = accepted(turned.replace("section,checked", "section,Remarks"))
    assert [product.name for product in parsed.products] == ["Daiquiri", "1862"]
    assert parsed.notes == ("unknown columns were ignored: “Remarks”",)


def test_unit_or_currency_in_a_header_applies_to_its_column() -> None:
    parsed = accepted("Name;Preis (EUR);Zutat;Menge (cl)\nNegroni;9,5;Gin;3\n")
    assert parsed.products[0].price_minor == 950
    assert parsed.products[0].lines[0].quantity_base == 30_000
    assert "must" not in parsed.notes
    dollars = read("Name,Price ($),Ingredient,Amount\nNegroni,9.5,Gin,3 cl\n")
    assert "this bar's prices are in EUR" in dollars.errors[0].message


def test_a_price_list_changes_prices_and_nothing_else() -> None:
    today = {product.name.casefold(): product for product in WANTED}
    parsed = read("Drink;Price\nDaiquiri;11,00\nPalmetto;8,00\n", menu=CurrentMenu(today))
    daiquiri, palmetto = parsed.products
    assert (daiquiri.price_minor, daiquiri.lines) == (1100, WANTED[0].lines)
    assert (daiquiri.section, daiquiri.description) == ("Sours", "Rum, lime")
    assert (palmetto.section, palmetto.lines) == ("Drinks", ())


def test_ambiguous_price_is_resolved_by_other_prices_or_refused() -> None:
    head = "product;price\nMagnum;1.234\n"
    assert read(head + "Glass;7,50\n").products[0].price_minor == 123_400
    (fault,) = read(head + "Glass;7\n").errors
    assert (fault.row, fault.column) == (2, "price")
    assert "could be 1234 or 1.234 EUR: write" in fault.message


# Code pages


@pytest.mark.parametrize(
    ("currency", "timezone", "codec", "name"),
    [
        ("CZK", "Europe/Prague", "cp1250", "Třešňový likér"),
        ("PLN", "Europe/Warsaw", "cp1250", "Żubrówka"),
        ("HUF", "Europe/Budapest", "cp1250", "Meggylikőr"),
        ("UAH", "Europe/Kyiv", "cp1251", "Лимонный сок"),
        ("EUR", "Europe/Athens", "cp1253", "Χυμός λεμονιού"),
        ("TRY", "Europe/Istanbul", "cp1254", "Rakı Şeker"),
        ("EUR", "Europe/Vilnius", "cp1257", "Citrinų sultys"),
        ("CNY", "Asia/Shanghai", "gbk", "莫吉托 crème de pêche"),
        ("JPY", "Asia/Tokyo", "cp932", "レモン汁"),
        ("KRW", "Asia/Seoul", "cp949", "레몬 주스"),
        ("TWD", "Asia/Taipei", "cp950", "琴通寧"),
        ("EUR", "Europe/Berlin", "cp1252", "Äpfel Smørrebrød Cachaça"),
    ],
)
def test_file_is_read_as_unicode_or_in_the_code_page_of_the_bars_region(
    currency: str, timezone: str, codec: str, name: str
) -> None:
    text, usual = f"product,price\n{name},5\n", usual_code_page(currency, timezone)
    for saved_in in (codec, "utf-8", "utf-8-sig", "utf-16"):
        parsed = read(text.encode(saved_in), code_page=usual)
        assert [product.name for product in parsed.products] == [name]


@pytest.mark.parametrize("encoding", ["macintosh", "ibm850", "utf-16"])
def test_stated_encoding_replaces_the_regions_code_page(encoding: CodePage) -> None:
    assert read(MENU.encode(CODE_PAGES[encoding]), encoding=encoding).products == WANTED


def test_note_quotes_a_word_that_was_read_in_the_regions_code_page() -> None:
    assert "read as windows-1252, such as `Crème`" in accepted(MENU.encode("cp1252")).notes[0]


@pytest.mark.parametrize(
    ("data", "encoding", "expected"),
    [
        ("product,price\nGin,5\nレモン、梅酒,5\n".encode("cp932"), None, "utf-8 or windows-1252"),
        (MENU.encode("cp1252"), "utf-8", "utf-8"),
        (codecs.BOM_UTF8 + MENU.encode("cp1252"), None, "utf-8"),
    ],
)
def test_file_in_none_of_the_expected_encodings_is_refused_instead_of_guessed(
    data: bytes, encoding: CodePage | None, expected: str
) -> None:
    (fault,) = read(data, encoding=encoding).errors
    assert fault.row == 3
    assert f"not text in {expected}: save the file as “CSV UTF-8”" in fault.message


def test_every_code_page_that_may_be_stated_is_known_to_python() -> None:
    assert all(codecs.lookup(codec) for codec in CODE_PAGES.values())


# Workbooks, after their cells are converted to text


def workbook(*rows: list[str], dates: tuple[tuple[int, int], ...] = ()) -> bytes:
    """Builds the intermediate data that the workbook reader produces."""
    marks = {row: {column: {"is_date": True}} for row, column in dates}
    return MARK + json.dumps([{"name": "Menu", "rows": rows, "marks": marks}]).encode()


def test_workbook_percentage_cells_are_scaled_to_percent() -> None:
    head = ["product", "price", "abv"]
    strong, weak = read(workbook(head, ["Gin", "5", "0.24"], ["Beer", "4", "0.05"])).products
    assert strong.details is not None
    assert weak.details is not None
    assert (strong.details.abv_permille, weak.details.abv_permille) == (240, 50)
    (plain,) = read(workbook(head, ["Gin", "5", "24.5"])).products
    assert plain.details is not None
    assert plain.details.abv_permille == 245
    (fault,) = read(workbook(head, ["Gin", "5", "0.4"])).errors
    assert "0.4 or 40 percent" in fault.message


def test_workbook_date_cell_is_refused_as_a_name_price_or_amount() -> None:
    head = ["product", "price", "ingredient", "amount", "unit"]
    date = "1-Feb-2026"
    for column, name in ((0, "product"), (1, "price"), (2, "ingredient")):
        row = ["Gimlet", "9", "Gin", "5", "cl"]
        row[column] = date
        faults = read(workbook(head, row, dates=((1, column),))).errors
        assert [fault.column for fault in faults] == [name]
        is_number = name == "price"
        expected = "date that a spreadsheet made" if is_number else "date by the spreadsheet"
        assert expected in faults[0].message
    (line,) = read(workbook(head, ["Gimlet", "9", "Gin", date, "cl"], dates=((1, 3),))).lines
    assert "date that a spreadsheet made" in line.reason


def test_point_is_a_thousands_separator_in_a_table_with_decimal_commas() -> None:
    text = "product;price;ingredient;amount;unit\nPunch;90;Wine;1.500;ml\n;;Rum;22,5;ml\n"
    assert [line.quantity_base for line in accepted(text).products[0].lines] == [1_500_000, 22_500]


def test_total_row_is_not_imported_as_a_drink() -> None:
    for total in ("Total,,,21.50,,,\n", ",Summe:,,21.50,,,\n"):
        parsed = accepted(MENU + total)
        assert parsed.products == WANTED
        assert [(entry.rows, entry.reason) for entry in parsed.entries.left_out] == [
            ((5,), "total")
        ]


def test_a_line_break_within_a_name_is_a_space() -> None:
    assert accepted('product,price\n"Old\nFashioned",9\n').products[0].name == "Old Fashioned"
