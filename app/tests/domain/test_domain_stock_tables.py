"""Stocktakes and deliveries out of other people's tables."""

import pytest

from bitebyte.domain.goods.ingredient_details import convert_kept, parse_conversion, spelled_unit
from bitebyte.domain.menu_files.mapping import Stated
from bitebyte.domain.menu_files.stock_amounts import StockItem
from bitebyte.domain.menu_files.stock_tables import StockFile, StockFileKind, read_stock_file

BOTTLE = parse_conversion("1", "bottle", "700", "ml", base_unit="ul")
KEG = parse_conversion("1", "Fass", "30", "l", base_unit="ul")
SHELF = (
    StockItem("gin", "Gin", "ml", "ul", (BOTTLE,), "bottle", ("5000299225004",)),
    StockItem("pils", "Pils", "l", "ul", (KEG,), KEG.unit),
    StockItem("cola", "Cola", "piece", "mpc"),
    StockItem("syrup", "Syrup", "ml", "ul"),
)


def read(text: str, kind: StockFileKind = "stocktake", stated: Stated | None = None) -> StockFile:
    data = text.replace("⏎", "\n").encode()
    return read_stock_file(data, kind, SHELF, stated or Stated(), currency="EUR")


def only(file: StockFile) -> tuple[int, int | None]:
    """In ml or pieces, and the cost."""
    assert (file.errors, file.mapping.questions) == ((), [])
    (line,) = file.lines
    item, quantity = line.item, line.quantity
    sent = convert_kept(
        quantity.amount,
        spelled_unit(quantity.unit),
        base_unit=item.base_unit,
        conversions=item.conversions,
    )
    assert sent.base == quantity.base
    return quantity.base // 1_000, line.cost_minor


@pytest.mark.parametrize(
    ("text", "counted"),
    [
        ("Item,Stock Value,Bottles⏎Gin,40.00,2", 1_400),
        ("Artikel;Lagerwert;Flaschen⏎Gin;40,00;2", 1_400),
        ("Produit;Valeur du stock;Nombre de bouteilles⏎Gin;40;2", 1_400),
        ("Item,Par Level,Min Stock,Stock⏎Gin,9,3,2", 1_400),
        ("Item,In stock,Counted,Difference⏎Gin,5,2,-3", 1_400),
        ("Item No,Description,Qty⏎101,Gin,2", 1_400),
        ("EAN,Count⏎5000299225004,2", 1_400),
        ("Item,Units⏎Gin,2", 1_400),
        ("商品,库存金额,数量（瓶）⏎Gin,40,2", 1_400),
        ("Item,Count (cl)⏎Gin,140", 1_400),
        ("Item,Count⏎,litres⏎Gin,1.4", 1_400),
        ("Item,Count,Unit⏎Gin,1 400,ml", 1_400),
        ("Artikel;Wert;Bestand (ml)⏎Gin;40,00;1.400", 1_400),
        ("Item,Bottle size,Bottles⏎Gin,1 l,2", 2_000),
        ("Item,Size,Unit,Count⏎Gin,50,cl,2", 1_000),
        ("Item,Count⏎Gin 1 l,2⏎Gin 0.5 l,1", 2_500),
        ("Item,Count⏎Gin,2 x 500 ml", 1_000),
        ("Artikel;Anzahl⏎Pils;2", 60_000),
        ("Artikel;Fässer⏎Pils;1,5", 45_000),
        ("Item,Size,Bottles⏎Cola,0.33 l,20", 20),
    ],
)
def test_a_count_is_found_in_its_unit(text: str, counted: int) -> None:
    assert only(read(text)) == (counted, None)


@pytest.mark.parametrize(
    ("text", "together"),
    [
        ("Item,Bottles,Open (ml)⏎Gin,2,300", 1_700),
        ("Item,Full bottles,Tenths⏎Gin,2,5", 1_750),
        ("Item,Count (bar),Count (cellar)⏎Gin,1,2", 2_100),
        ("Item,Count (bar),Count (cellar)⏎Gin,1,1", 1_400),
        ("Item,Per case,Cases,Bottles⏎Gin,6,1,2", 5_600),
    ],
)
def test_a_count_in_several_columns_is_asked_about(text: str, together: int) -> None:
    file = read(text)
    (asked,) = file.mapping.questions
    assert (file.lines, asked.kind) == ((), "clash")
    assert only(read(text, stated=asked.answers[-1].stated)) == (together, None)


@pytest.mark.parametrize(
    ("text", "kind", "message"),
    [
        ("Item,Count⏎Gin,2,5", "stocktake", "the extra cell is `5`"),
        ("Item,Count,Notes⏎Gin,2,5", "stocktake", "may be the decimals of “Count”"),
        ("Item,Count (ml)⏎Gin,1.400", "stocktake", "could be 1.4 or 1400"),
        ("Item,Count (ml),Unit⏎Gin,2,bottle", "stocktake", "but ml in “Count (ml)”"),
        ("Item,Cases⏎Gin,2", "stocktake", "Gin: unit"),
        ("Item,Count⏎Gin,-2", "stocktake", "must not be negative"),
        ("Item,Qty⏎Syrup,6", "delivery", "unit is missing"),
        ("Item,Pack,Qty⏎Gin,6,2", "delivery", "cases or bottles"),
        ("Item,Qty,Unit price,Discount⏎Gin,2,10,3", "delivery", "a percentage"),
        ("Item,Qty,Total ($)⏎Gin,2,10", "delivery", "prices are in EUR"),
        ("Item,Qty⏎Deposit,6", "delivery", "'Deposit' is not an ingredient"),
    ],
)
def test_a_row_in_doubt_is_an_error(text: str, kind: StockFileKind, message: str) -> None:
    file = read(text, kind)
    assert file.lines == ()
    assert message in file.errors[0].message


@pytest.mark.parametrize(
    "text",
    [
        "Item,Qty,Unit price⏎Gin,6,15.00",
        "Item,Qty,Price each⏎Gin,6,15.00",
        "Item,Qty,Price per bottle⏎Gin,6,15.00",
        "Item,Qty,Unit cost (cents)⏎Gin,6,1500",
        "Item,Qty,Price,Total⏎Gin,6,16.00,90.00⏎Total,6,,90.00",
        "Item,Ordered,Delivered,Unit price⏎Gin,12,6,15",
        "Item,Qty ordered,Qty received,Line total⏎Gin,12,6,90",
        "Pos;Art.-Nr.;Bezeichnung;Menge;Einheit;Einzelpreis netto⏎1;4711;Gin 0,7l;6;Flaschen;15,00",
        "Désignation;Qté;PU HT;Remise %⏎Gin;6;20,00;25",
        "Descripción;Formato;Cajas;Importe⏎Gin;6x70cl;1;90,00",
        "品名,数量,单位,单价,金额⏎Gin,6,瓶,15,90",
        "Item,Qty,Unit price⏎Gin,4,15⏎Gin,2,15⏎Cola,0,1",
    ],
)
def test_a_delivery_has_its_amount_and_what_the_line_cost(text: str) -> None:
    assert only(read(text, "delivery")) == (4_200, 9_000)


def test_a_price_per_litre_is_for_a_litre() -> None:
    assert only(read("Item,Bottles,Price (€/l)⏎Gin,2,20", "delivery")) == (1_400, 2_800)


def test_a_bare_price_may_be_for_one_or_for_the_line() -> None:
    text = "Item,Qty,Price⏎Gin,6,15"
    (asked,) = read(text, "delivery").mapping.questions
    costs = [only(read(text, "delivery", answer.stated))[1] for answer in asked.answers]
    assert costs == [9_000, 1_500, None]
