"""Tests that a workbook's cell is read as its owner sees it."""

import io
import json
import zipfile
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from xlsxwriter import Workbook

from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.stock_table import StockFile, StockFileKind, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.sheets import CellMarks
from bitebyte.files.tables.workbook_cells import MARK, read_cells
from bitebyte.service.file_io.workbooks import plain_cells


class Cell(NamedTuple):
    value: str | float
    code: str = "General"
    formula: str = ""
    height: int = 1
    width: int = 1


def xlsx(
    *rows: Sequence[Cell | str | float], hidden: Sequence[int] = (), hidden_columns: str = ""
) -> bytes:
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        sheet: Any = book.add_worksheet()  # Its `write` methods have no types.
        for row, cells in enumerate(rows):
            for at, given in enumerate(cells):
                cell = given if isinstance(given, Cell) else Cell(given)
                style = book.add_format({"num_format": cell.code})
                if cell.height * cell.width > 1:
                    sheet.merge_range(row, at, row + cell.height - 1, at + cell.width - 1, "")
                if cell.formula:
                    sheet.write_formula(row, at, cell.formula, style, cell.value)
                elif cell.value != "":
                    sheet.write(row, at, cell.value, style)
        for number in hidden:
            sheet.set_row(number - 1, None, None, {"hidden": True})
        if hidden_columns:
            sheet.set_column(hidden_columns, None, None, {"hidden": True})
    return plain_cells(data.getvalue())


def without_formats(*rows: Sequence[str]) -> bytes:
    """Returns the cells that an xls file gives."""
    return MARK + json.dumps([{"name": "Bar", "rows": rows}]).encode()


def menu(cells: bytes, *columns: str) -> ParsedMenu:
    return parse_csv(cells, currency="EUR", options=ReadOptions(stated=MappingOverrides(columns)))


def stock(cells: bytes, kind: StockFileKind = "delivery") -> StockFile:
    shelf = [StockItem(name, name, "ml", "ul") for name in ("Gin", "Rum", "Port")]
    return read_stock_file(cells, kind, shelf, MappingOverrides(), currency="EUR")


def prices(read: ParsedMenu) -> list[int]:
    assert read.errors == ()
    return [drink.price_minor for drink in read.products]


def millilitres(file: StockFile) -> list[int]:
    assert file.errors == ()
    return [line.quantity.base // 1_000 for line in file.lines]


def test_percent_cell_is_a_percentage_whatever_else_its_column_holds() -> None:
    cells = (Cell(0.4, "0%"), "80 proof", Cell(0.375, "0%"), Cell(0.5, '0.0" % vol"'), 0.5)
    read = menu(xlsx(["Name", "Price", "ABV"], *([f"No {n}", 5, c] for n, c in enumerate(cells))))
    strengths = [drink.details and drink.details.abv_permille for drink in read.products]
    assert strengths == [400, 400, 375, 5, 5]


def test_only_a_workbook_whose_formats_are_unknown_gets_a_note() -> None:
    rows = (["Name", "Price"], ["Gin", "4"])
    assert "save it as .xlsx" in menu(without_formats(*rows)).notes[0]
    assert menu(xlsx(*rows)).notes == ()


@pytest.mark.parametrize(
    ("write", "discounts", "costs"),
    [
        (xlsx, [Cell(1, "0%"), Cell(0.005, "0.0%"), 1], [None, 9_950, 9_900]),
        (without_formats, ["1", "0.005", "0.1"], [None, 9_950, 9_000]),
    ],
)
def test_discount_of_a_hundred_percent_is_free(
    write: Callable[..., bytes], discounts: list[Any], costs: list[int | None]
) -> None:
    named = zip(("Gin", "Rum", "Port"), discounts, strict=True)
    rows = ([name, "1 l", "100", discount] for name, discount in named)
    file = stock(write(["Item", "Qty", "Unit price", "Discount %"], *rows))
    assert [line.cost_minor for line in file.lines] == costs


def test_open_bottle_at_a_hundred_percent_is_full() -> None:
    rows = (["Gin", "1 l", 0, Cell(1, "0%")], ["Rum", "1 l", 0, 50])
    cells = xlsx(["Item", "Size", "Full bottles", "Open (%)"], *rows)
    assert millilitres(stock(cells, "stocktake")) == [1_000, 500]


def test_merged_cell_is_in_each_of_its_rows_but_a_heading_stays_one_cell() -> None:
    cells = xlsx(
        [Cell("Our drinks", height=2, width=3)],
        [],
        [Cell("Name", height=2), Cell("Price", height=2), Cell("Allergens", height=2)],
        [],
        [Cell("Flips", height=2, width=3)],
        [],
        ["Port flip", Cell(25 / 3, "0.00", "=25/3", height=3), Cell("eggs", height=3)],
        ["Rum flip"],
        ["Ale flip"],
    )
    read = menu(cells)
    assert prices(read) == [833] * 3
    found = {(one.section, one.details and one.details.allergens) for one in read.products}
    assert found == {("Flips", ("eggs",))}
    assert prices(menu(cells, "#2@7=9")) == [900] * 3
    assert prices(menu(cells, "#2@8=9")) == [833, 900, 833]


def test_cells_merged_over_a_recipe_give_one_drink_with_each_line_once() -> None:
    read = menu(
        xlsx(
            ["Name", "Price", "Ingredient", "Amount", "Unit", "Method"],
            [Cell("Sour", height=3), Cell(9, height=3), "Gin", 5, Cell("cl", height=3), "Shake"],
            ["", "", Cell("Lime juice", height=2), Cell(2, height=2), "", "Strain"],
            ["", "", "", "", "", "Shake"],
        )
    )
    assert prices(read) == [900]
    assert [line.quantity_base for line in read.products[0].lines] == [50_000, 20_000]


def test_merged_name_and_unit_apply_to_each_count_but_a_merged_count_is_read_once() -> None:
    cells = xlsx(
        ["Item", "Count", "Unit"],
        [Cell("Gin", height=2), 70, Cell("cl", height=4)],
        ["", 35],
        ["Rum", Cell(50, height=2)],
        ["Port"],
    )
    file = stock(cells)
    assert millilitres(file) == [1_050, 500]
    assert file.notes[0].endswith("read once, in the first, and not in these rows: 5")


def test_formula_without_a_result_gives_no_price_and_a_note() -> None:
    cells = (Cell(0, formula="=2*4"), Cell("#DIV/0!", formula="=1/0"), 0)
    rows = ([f"No {number}", cell] for number, cell in enumerate(cells))
    read = menu(xlsx(["Name", "Price"], *rows, [Cell(0, formula="=Z1")]))
    assert prices(read) == [UNPRICED, UNPRICED, 0]
    assert [note[:9] + note[note.rindex(":") :] for note in read.notes if "formula" in note] == [
        "a formula: 2, 5",
        "a formula: 3",
    ]


def test_calculated_price_is_rounded_as_shown_but_a_typed_one_is_not() -> None:
    expected = {
        Cell(70 / 3, "0.00", "=70/3"): 2_333,
        Cell(8.365, '#,##0.00\\ "€";[Red]\\-0', "=7*1.195"): 837,
        Cell(70 / 3, "0", "=70/3"): 2_300,
        Cell(70 / 3, "General", "=70/3"): 2_333,
        Cell(4.5, "0"): 450,
    }
    rows = ([f"No {number}", cell] for number, cell in enumerate(expected))
    assert prices(menu(xlsx(["Name", "Price"], *rows))) == list(expected.values())


def test_rounded_display_changes_no_amount_or_cost() -> None:
    file = stock(
        xlsx(
            ["Item", "Qty (l)", "Price per litre", "Total"],
            ["Gin", Cell(2.5, "0", "=5/2"), 10, Cell(25.004, "0", "=B2*C2")],
            ["Rum", 240, Cell(0.4125, "0.00", "=9.9/24")],
            ["Port", Cell(1 / 3, "0.0", "=1/3"), 30],
        )
    )
    assert millilitres(file) == [2_500, 240_000, 333]
    assert [line.cost_minor for line in file.lines] == [2_500, 9_900, 1_000]


def test_hidden_row_is_marked() -> None:
    (sheet,) = read_cells(xlsx(["Name"], ["Gin"], ["Rum"], hidden=[2]))
    assert [row.is_hidden for row in sheet.read()] == [False, True, False]


def test_hidden_column_is_left_out_and_named() -> None:
    read = menu(xlsx(["Name", "Notes", "Price"], ["Gin", "Costs us 2", 5], hidden_columns="B:B"))
    assert (prices(read), read.products[0].description) == ([500], "")
    assert "hidden in the workbook were left out: “Notes”" in str(read.notes)


def test_hidden_rows_columns_and_sheets_of_an_xls_file_are_left_out() -> None:
    cells = plain_cells(Path(__file__).with_name("hidden.xls").read_bytes())
    assert [sheet.name for sheet in read_cells(cells)] == ["Menu"]
    read = menu(cells)
    assert [(one.name, one.description) for one in read.products] == [("Gin", ""), ("Rum", "")]
    assert "hidden in the workbook were left out: “Notes”" in str(read.notes)


def test_error_that_is_stored_as_text_is_an_error() -> None:
    (sheet,) = read_cells(xlsx(["Name", "Description"], ["Gin", "#N/A"]))
    _, row = sheet.read()
    assert (row.cells, row.marks) == (("Gin",), {1: CellMarks(error="#N/A")})


def test_formats_follow_their_cells_below_a_header_with_another_order() -> None:
    cells = xlsx(
        ["Item", "Count", "Note"],
        ["Gin", Cell(2, '0 "l"')],
        [],
        ["Item", "Note", "Count"],
        ["Rum", "", Cell(3, '0 "l"')],
    )
    assert millilitres(stock(cells, "stocktake")) == [2_000, 3_000]


def test_merged_cell_that_starts_in_a_hidden_row_is_still_in_the_others() -> None:
    cells = xlsx(["Name", "Price"], ["Gin", Cell(5, height=3)], ["Rum"], ["Port"], hidden=[2])
    assert prices(menu(cells))[-2:] == [500, 500]


def test_ods_has_percentages_calculations_merges_and_hidden_rows() -> None:
    def cell(shown: str, kind: str = "string", value: str = "", more: str = "") -> str:
        typed = f'office:value-type="{kind}"' + f' office:value="{value}"' * bool(value)
        return f"<table:table-cell {typed} {more}><text:p>{shown}</text:p></table:table-cell>"

    calculated = 'table:formula="of:=1" table:number-rows-spanned="2"'
    stale = cell("7", "float", "7").replace("table:table-cell", "table:covered-table-cell")
    rows = [
        ("visible", cell("Name"), cell("Price"), cell("ABV"), cell("Notes")),
        ("visible", cell("Gin"), cell("1.023,46", "float", "1023.456", calculated)),
        ("visible", cell("Rum"), stale, cell("38 %", "percentage", "0.375")),
        ("filter", cell("Port")),
    ]
    xml = '<table:table-column table:number-columns-repeated="3"/>'
    xml += '<table:table-column table:visibility="collapse"/>' + "".join(
        f'<table:table-row table:visibility="{state}">{"".join(cells)}</table:table-row>'
        for state, *cells in rows
    )
    spaces = " ".join(
        f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
        for name in ("office", "table", "text")
    )
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as book:
        book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        book.writestr("META-INF/manifest.xml", "<manifest/>")
        book.writestr("content.xml", f'<table:table {spaces} table:name="Bar">{xml}</table:table>')
    cells = plain_cells(data.getvalue())
    assert [row.number for row in read_cells(cells)[0].read() if row.is_hidden] == [4]
    read = menu(cells)
    assert ".xlsx" not in str(read.notes)
    assert "hidden in the workbook were left out: “Notes”" in str(read.notes)
    assert prices(read)[:2] == [102_346] * 2
    assert read.products[1].details is not None
    assert read.products[1].details.abv_permille == 375
