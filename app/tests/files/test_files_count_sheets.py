"""Stocktake sheets are read as any spreadsheet program saves them. Other files are rejected."""

from typing import Any

import pytest

from bitebyte.cli.bar_stock import expected_count
from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.inventory.pack_counts import agrees
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.stock_table import StockFile, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.sheets import SheetError

BOTTLE = parse_conversion("1", "bottle", "700", "ml", base_unit="ul")
SHELF = (
    StockItem("gin", "Gin", "ml", "ul", (BOTTLE,), "bottle"),
    StockItem("peach", "Crème de pêche", "ml", "ul"),
    StockItem("vodka", "Водка", "ml", "ul"),
)
SHEET = "ingredient,expected,amount,unit\nGin,1.4,2.5,bottle\nCrème de pêche,1000,250,ml\n"
COUNTED = [("Gin", 1_750_000), ("Crème de pêche", 250_000)]


def read_sheet(data: bytes, **more: Any) -> StockFile:
    return read_stock_file(data, "stocktake", SHELF, MappingOverrides(), **more)


def counted(data: bytes, **more: Any) -> list[tuple[str, int]]:
    """Returns the counts in a sheet, and asserts that it has no errors."""
    file = read_sheet(data, **more)
    assert file.errors == ()
    return [(line.item.name, line.quantity.base) for line in file.lines]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_sheet_is_read_in_every_common_encoding(encoding: str) -> None:
    assert counted(SHEET.encode(encoding)) == COUNTED


def test_sheet_is_read_in_the_stated_encoding() -> None:
    data = "item;count\nВодка;5\n".encode("cp1251")
    assert counted(data, encoding="windows-1251") == [("Водка", 5_000)]


@pytest.mark.parametrize(
    "text",
    [
        "Artikel;Soll;Ist;Einheit\nGin;1,4;2,5;bottle\nCrème de pêche;1000;250;ml\n",
        "Shelf of the Night Owl\n\nStock item\tOn hand (ml)\nGin\t1750\nCrème de pêche\t250\n",
        "Item,Cost,Counted (bottles)\nGin,14.90,2.5\nCrème de pêche,9,250 ml\n",
        SHEET.replace("ml", "ml.") + "Total,1001.4,252.5,\n",
        "товар;остаток;единица\nGin;2,5;bottle\nCrème de pêche;250;ml\n",
    ],
)
def test_common_column_names_and_layouts_are_recognized(text: str) -> None:
    assert counted(text.encode()) == COUNTED


@pytest.mark.parametrize(
    "menu",
    [
        "section,product,price,ingredient,amount,unit\nSours,Gimlet,9,Gin,50,ml\n",
        "Drink,Price\nGimlet,9\n",
        "Cocktail,Zutat,Menge\nGimlet,Gin,5 cl\n",
        '{"format": "bitebyte-menu"}',
    ],
)
def test_menu_file_is_rejected_with_an_error_that_says_it_is_a_menu(menu: str) -> None:
    with pytest.raises(SheetError, match="it is a menu"):
        read_sheet(menu.encode())


def test_pdf_is_rejected_with_an_error_that_says_it_is_a_pdf() -> None:
    with pytest.raises(SheetError, match="it is a PDF"):
        read_sheet(b"%PDF-1.7\n")


@pytest.mark.parametrize(("unit", "holds"), [("bottle", 700_000), ("l", 1_000_000)])
@pytest.mark.parametrize("ml", [0, 20, 685, 1440])
def test_copying_the_expected_amount_is_no_variance(unit: str, holds: int, ml: int) -> None:
    def is_as_expected(cells: str) -> bool:
        (line,) = read_sheet(f"item,amount,unit\nGin,{cells}\n".encode()).lines
        return agrees(line.quantity.base, ml * 1000, line.precision_base)

    pack = {"unit": unit, "holds": {"base": holds}}
    gin: Any = {"pack": pack, "stock": {"on_hand": {"base": ml * 1000}}}
    assert is_as_expected(f"{expected_count(gin)},{unit}")
    assert not is_as_expected(f"{ml + 1},ml")
