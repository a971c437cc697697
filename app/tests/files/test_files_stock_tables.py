from typing import Any

import pytest

from bitebyte.domain.inventory.costs import UnitCost
from bitebyte.domain.inventory.ingredient_details import (
    convert_to_base_unit,
    parse_conversion,
    spelled_unit,
)
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.plausibility import StockBaseline
from bitebyte.files.stock.stock_table import StockFile, StockFileKind, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides

BOTTLE = parse_conversion("1", "bottle", "700", "ml", base_unit="ul")
KEG = parse_conversion("1", "Fass", "30", "l", base_unit="ul")
CASE = parse_conversion("1", "case", "7920", "ml", base_unit="ul")
FIFTH = parse_conversion("1", "bottle", "750", "ml", base_unit="ul")
DOZEN = parse_conversion("1", "case", "9", "l", base_unit="ul")
USUAL = StockBaseline(1_400_000, 700_000, UnitCost(700_000, 1_500))
SHELF = (
    StockItem("gin", "Gin", "ml", "ul", (BOTTLE,), "bottle", ("5000299225004",)),
    StockItem("pils", "Pils", "l", "ul", (KEG,), KEG.unit),
    StockItem("cola", "Cola", "piece", "mpc"),
    StockItem("syrup", "Syrup", "ml", "ul"),
    StockItem("lager", "Lager", "ml", "ul", (CASE,), "case", aliases=("house beer",)),
    StockItem("sugar", "Sugar", "g", "mg"),
    StockItem("lime", "Limes", "piece", "mpc"),
    StockItem("vodka", "Vodka", "ml", "ul", (FIFTH, DOZEN), "bottle"),
    StockItem("rum", "Rum", "ml", "ul", (BOTTLE,), "bottle", usual=USUAL),
)


def read(
    text: str,
    kind: StockFileKind = "stocktake",
    stated: MappingOverrides | None = None,
    **more: Any,
) -> StockFile:
    data = text.replace("⏎", "\n").encode()
    return read_stock_file(data, kind, SHELF, stated or MappingOverrides(), currency="EUR", **more)


def only(file: StockFile) -> tuple[int, int | None]:
    """Returns the only line's quantity, in ml or pieces, and its cost."""
    assert (file.errors, file.mapping.questions) == ((), [])
    (line,) = file.lines
    item, quantity = line.item, line.quantity
    sent = convert_to_base_unit(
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
        ("Item,Full bottles,Tenths⏎Gin,2,5", 1_750),
        ("Item,Count⏎Gin,12.3333333333333", 8_633),
        ("Item,Count⏎Vodka,2 Bot + 300mL", 1_800),
        ("Item,Count,Unit⏎Vodka,2,1 case⏎Gin,,bottle", 18_000),
        ("Item,Count⏎Vodka,1 case+½ bottle", 9_375),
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
        ("Product,Full bottles,Open (%)⏎Gin,2,50", 1_750),
        ("Product,Full bottles,Open (%)⏎Gin,2,0.5", 1_750),
        ("Item,Sealed,Open bottle %⏎Gin,2,50", 1_750),
        ("Item,Count⏎Gin,50%", 350),
        ("Artikel;Menge;Einheit⏎Gin;2;Fl.", 1_400),
        ("Item,Count,Unit⏎Sugar,16,oz", 453),
        ("Item,Size (oz),Bags⏎Sugar,16,2", 907),
        ("Item,Cases⏎House beer,2", 15_840),
        ("Item,Count,Unit⏎Lager 24 x 330 ml,30,bottles", 9_900),
        ("Item,Per case,Bottles⏎Lager,24,30", 9_900),
        ("Item,Count,Unit⏎Gin,2,case of 6", 8_400),
        ("Item,Count⏎Gin,2 x 6", 8_400),
        ("Item,Count⏎Gin\u00a0７０ cl,２", 1_400),
        ('Item,Cases⏎"House⏎beer",2', 15_840),
        ("Item,Count,Unit⏎Gin,2 x 500,ml", 1_000),
        ("Item,Size,Count,Unit⏎Gin,Magnum,2,bottle", 3_000),
        ("Produit;Bouteilles pleines;Entamée (dixièmes)⏎Gin;2;1", 1_470),
        ("Gin,2", 1_400),
        ("Spirits⏎Gin,1.4,l⏎Total,1.4,", 1_400),
        ("Room,Item,Count⏎Bar,Gin,1⏎Cellar,Gin,1⏎Total,,2", 1_400),
        ("Item,Count⏎Bar,⏎Gin,1⏎Total bar,1⏎Cellar,⏎Gin,1", 1_400),
    ],
)
def test_count_column_is_detected_and_converted_from_its_unit(text: str, counted: int) -> None:
    assert only(read(text)) == (counted, None)


@pytest.mark.parametrize(
    ("text", "together"),
    [
        ("Item,Bottles,Open (ml)⏎Gin,2,300", 1_700),
        ("Item,Count (bar),Count (cellar)⏎Gin,1,2", 2_100),
        ("Item,Count (bar),Count (cellar)⏎Gin,1,1", 1_400),
        ("Item,Per case,Cases,Bottles⏎Gin,6,1,2", 5_600),
        ("Item,Cases,Units⏎Lager 24x330ml,1,2", 8_580),
        ("Item,Count,Cellar⏎Gin,1,2", 2_100),
        ("Item,Fridge,Cellar⏎Gin,1,2", 2_100),
    ],
)
def test_count_in_several_columns_is_summed_after_a_question(text: str, together: int) -> None:
    file = read(text)
    (asked,) = file.mapping.questions
    assert (file.lines, asked.kind) == ((), "clash")
    both = next(answer for answer in asked.answers if len(answer.numbers) == 2)
    assert only(read(text, stated=both.stated)) == (together, None)


@pytest.mark.parametrize(
    ("text", "delivered"),
    [
        ("Artikel;Menge;ME;Gesamt⏎Vodka;2;Karton;240,00", (18_000, 24_000)),
        ("Désignation;Qté;Cond.;Montant HT⏎Gin;2;Carton de 6;180,00", (8_400, 18_000)),
        ("Item,Container,Qty,Total⏎Pils,1/6 BBL,2,200.00", (39_000, 20_000)),
        ("Item,Description,Qty,Total⏎Gin,1 l,2,40.00", (2_000, 4_000)),
        ("Artikel;Menge;Einzelpreis;Rabatt 1 %;Rabatt 2 %⏎Gin;6;20,00;10;5", (4_200, 10_260)),
    ],
)
def test_a_column_that_would_change_the_result_is_not_ignored(
    text: str, delivered: tuple[int, int]
) -> None:
    questions = read(text, "delivery").mapping.questions
    assert questions
    stated = MappingOverrides(tuple(one.answers[0].stated.columns[0] for one in questions))
    assert only(read(text, "delivery", stated)) == delivered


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
        ("Item,Qty⏎Deposit,6", "delivery", "'Deposit' is not an ingredient"),
        ("Item,Qty,Unit,Unit price⏎Gin,1400,ml,15.00", "delivery", "say what it is for"),
        ("Item,Qty,Size⏎Gin 1 l,2,70 cl", "delivery", "is both 1 l and 70 cl"),
        ("Item,Qty,Unit⏎Limes 1 kg,3,each", "delivery", "Limes: unit"),
        ("Item,Size (ml),Count,Unit⏎Gin,700,2,ml", "stocktake", "the size or the amount"),
        ("Item,Cases⏎Vodka 1 l,2", "delivery", "how many 1 l in one case?"),
        ("Item,Cases⏎Gin,2 x 70 cl", "stocktake", "how many 70 cl in one case?"),
        ("Item,Qty,Unit⏎Vodka 12/750ML,3,EA", "delivery", "cases or bottles"),
        ("Item,Qty⏎Syrup 2/5L,1", "delivery", "may be a fraction or a case"),
        ("Item,Pack,Qty,Unit⏎Gin 70cl,6,2,each", "delivery", "cases or bottles"),
        ("Item,Count⏎Gin,2 x 70", "stocktake", "size must have a unit"),
        ("Item,Full bottles,Open bottles⏎Gin,2,7", "stocktake", "must be %, tenths or a measure"),
        ("Item,Full bottles,Open at bar⏎Gin,2,50", "stocktake", "must be %, tenths or a measure"),
    ],
)
def test_ambiguous_stock_row_is_an_error(text: str, kind: StockFileKind, message: str) -> None:
    file = read(text, kind)
    assert file.lines == ()
    assert message in file.errors[0].message


@pytest.mark.parametrize(
    "text",
    [
        "Item,Qty,Unit price⏎Gin,6,15.00",
        "Item,Bottles,Case size,Price per case⏎Gin,6,12,180.00",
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
def test_delivery_amount_and_line_cost_are_read_from_each_layout(text: str) -> None:
    assert only(read(text, "delivery")) == (4_200, 9_000)


@pytest.mark.parametrize(
    ("text", "delivered"),
    [
        ("Item,Qty⏎Pils 1/6 BBL,1", 19_500),
        ("Item,Qty⏎Pils 1/2BBL Keg,2", 117_400),
        ("Item,Qty⏎Pils (quarter barrel),1", 29_300),
        ("Item,Qty⏎Pils Firkin,1", 40_900),
        ("Item,Qty⏎Pils 50L Keg,1", 50_000),
        ("Item,Qty⏎Pils 20L BIB,2", 40_000),
        ("Item,Size,Qty,Unit⏎Pils,Pin,1,keg", 20_450),
        ("Item,Unit,Qty⏎Pils,1/6 bbl,1", 19_500),
        ("Item,Unit,Qty⏎Pils,firkin,2", 81_800),
        ("Item,Firkins⏎Pils,2", 81_800),
        ("Item,Qty⏎Pils,1/2 barrel", 15_000),
        ("Item,Pack size,Qty⏎Limes,1/48 CT,1⏎", 48),
        ("Item,Qty,Unit⏎Limes 4/12 ct,2,CS", 96),
        ("Item,Pack size,Qty⏎Syrup,6/.75 L,1", 4_500),
    ],
)
def test_the_trades_keg_and_pack_sizes_are_known(text: str, delivered: int) -> None:
    assert only(read(text, "delivery")) == (delivered, None)


@pytest.mark.parametrize(
    ("text", "delivered"),
    [
        ("Item,Qty⏎Ale 9G,1", 40_914),
        ("Item,Qty⏎Ale 11g keg,2", 100_012),
        ("Item,Size,Qty⏎Ale,11G,1", 50_006),
        ("Item,Qty⏎Ale 4.5G Pin,1", 20_457),
        ("Item,Pack,Qty⏎Ale,1x9G,1", 40_914),
        ("Item,Qty⏎Ale 1/6,1", 19_500),
        ("Item,Qty⏎Ale,2 x 9G", 81_828),
        ("Item,Qty⏎Pin Ale,1", 20_450),
        ("Item,Qty⏎Sugar 9G,2", 18),
        ("Item,Qty⏎Sugar,2 x 9G", 18),
    ],
)
def test_a_kegs_shortened_size_is_in_gallons_or_of_a_barrel(text: str, delivered: int) -> None:
    cask = parse_conversion("1", "cask", "30", "l", base_unit="ul")
    ale = StockItem("ale", "Ale", "l", "ul", (cask,), "cask", aliases=("Ale 1/6", "Pin Ale"))
    shelf, data = [ale, StockItem("sugar", "Sugar", "g", "mg")], text.replace("⏎", "\n").encode()
    file = read_stock_file(
        data, "delivery", shelf, MappingOverrides(), currency="GBP", is_imperial=True
    )
    assert [round(line.quantity.base / 1000) for line in file.lines] == [delivered], file.errors


def test_a_container_of_unknown_size_is_asked_for_its_size() -> None:
    (error,) = read("Item,Qty,Unit⏎Syrup,1,keg", "delivery").errors
    assert "must say how much a keg holds" in error.message


def test_a_firkin_is_the_bars_own_if_it_has_one_and_no_size_within_a_name() -> None:
    firkin = parse_conversion("1", "firkin", "39", "l", base_unit="ul")
    shelf = [StockItem("ale", "Ale", "l", "ul", (firkin,), "firkin")]
    file = read_stock_file(b"Item,Count,Unit\nAle,2,Firkin", "stocktake", shelf, MappingOverrides())
    assert only(file) == (78_000, None)
    for strength in ("4.2%", "(4.2%)", "- 4.2%", "ABV 4.2%", "(ABV: 4.2%)"):
        file = read(f"Item,Count⏎Pils Firkin {strength},1", resolve=lambda _: "pils")
        assert only(file) == (40_900, None), strength
    assert only(read("Item,Count⏎Firkin Gin,1", resolve=lambda _: "gin")) == (700, None)


@pytest.mark.parametrize(
    "second",
    [
        "Item,Full Bottles,Tenths⏎Gin,1,5",
        "⏎Spirits,Full Bottles,Tenths⏎Gin,1,5",
        "⏎Spirits⏎Item,Bottles⏎Gin,1.5",
        "Item,Count⏎Gin,1.5",
        "Product,Size,Qty⏎Gin,35 cl,3",
    ],
)
def test_each_header_of_a_count_sheet_has_its_own_counts(second: str) -> None:
    file = read(f"Item,Full Kegs,Pints⏎Pils,2,10⏎{second}", is_imperial=True)
    assert (file.errors, file.mapping.questions) == ((), [])
    assert [line.quantity.base for line in file.lines] == [65_680_000, 1_050_000]


@pytest.mark.parametrize("pack", ["keg", "cask", "barrel"])
@pytest.mark.parametrize("header", ["Full Kegs", "Full Casks", "Full Barrels"])
def test_a_keg_cask_or_barrel_is_the_ingredients_own_pack(header: str, pack: str) -> None:
    holds = parse_conversion("1", pack, "40", "l", base_unit="ul")
    shelf = [StockItem("ale", "Ale", "ml", "ul", (holds,), pack, is_imperial=True)]
    data = f"Product,{header},Pints\nAle,1,8".encode()
    assert only(read_stock_file(data, "stocktake", shelf, MappingOverrides())) == (44_544, None)


def test_cases_and_bottles_in_one_cell_are_not_read_as_a_fraction() -> None:
    file = read("Item,Qty (CS/BT)⏎Vodka,1/3", "delivery", MappingOverrides(("#2=amount",)))
    assert "in separate columns" in file.errors[0].message


def test_price_per_litre_is_multiplied_by_the_litres_delivered() -> None:
    assert only(read("Item,Bottles,Price (€/l)⏎Gin,2,20", "delivery")) == (1_400, 2_800)


def test_an_unknown_column_of_case_sizes_is_asked_about() -> None:
    file = read("Item,BPC,Qty,Unit price,Total⏎Gin,6,2,90.00,180.00", "delivery")
    assert ([one.field for one in file.mapping.questions], file.lines) == (["per_case"], ())


def test_bare_price_column_asks_whether_it_is_per_unit_or_per_line() -> None:
    text = "Item,Qty,Price⏎Gin,6,15"
    (asked,) = read(text, "delivery").mapping.questions
    costs = [only(read(text, "delivery", answer.stated))[1] for answer in asked.answers]
    assert costs == [9_000, 1_500, None]


@pytest.mark.parametrize(
    "text",
    [
        "Product,Cases,Units per case,Total⏎Lager,2,24,36.00",
        "Product,Qty,Unit,Total⏎Lager 24x330ml,2,each,36.00",
        "Product,Pack,Qty,Price,Total⏎Lager,24 x 330 ml,2,0.75,36.00",
        "Product,Size,Cases,Unit price⏎Lager,330 ml,2,18.00",
    ],
)
def test_each_factor_of_a_quantity_counts_once_and_is_shown(text: str) -> None:
    file = read(text, "delivery")
    assert only(file) == (15_840, 3_600)
    assert file.lines[0].working("EUR") == "2 cases × 24 × 330 ml = 15.84 l, 18.00 a case"


@pytest.mark.parametrize("row", ["Lager 24x330ml,48,each", "Lager 330ml,48,"])
def test_ambiguous_quantity_asks_whether_it_is_cases_or_bottles(row: str) -> None:
    text = f"Product,Qty,Unit⏎{row}"
    (asked,) = read(text, "delivery").mapping.questions
    cases, bottles = (only(read(text, "delivery", one.stated))[0] for one in asked.answers[:2])
    assert (cases, bottles) == (380_160, 15_840)


@pytest.mark.parametrize(
    ("text", "kind", "doubt"),
    [
        ("Item,Qty,Content,Price,Total⏎Syrup,1,1 litre,2.00,12.00", "delivery", ("total", 200)),
        ("Item,Qty,Unit price,Total⏎Gin,6,15.00,85.00", "delivery", ("total", 9_000)),
        ("Item,Qty,Net,Gross⏎Gin,6,15.00,107.10", "delivery", ("total", 10_710)),
        ("Item,Qty,Total⏎Rum,2,180.00", "delivery", ("cost", 3_000)),
        ("Item,Qty,Total⏎Rum,12,30.00", "delivery", ("cost", 18_000)),
        ("Item,Count⏎Rum,1400", "stocktake", ("amount", 1_400_000)),
        ("Item,Count (ml)⏎Rum,2", "stocktake", ("amount", 1_400_000)),
    ],
)
def test_a_row_that_fails_a_cross_check_waits_for_confirmation(
    text: str, kind: StockFileKind, doubt: tuple[str, int]
) -> None:
    file = read(text, kind)
    ((line, found),) = file.doubts
    assert (file.lines, file.errors[0].row, (found.kind, found.expected)) == ((), 2, doubt)
    assert read(text, kind, confirmed_rows={2}).lines == (line,)


@pytest.mark.parametrize(
    ("amount", "pack", "threshold", "delivered", "usual"),
    [
        (0, 0, 45, 500, None),
        (0, 30, 45, 3_000, None),
        (0, 30, 45, 3_001, 300),
        (0, 30, 900, 9_000, None),
        (10, 0, 45, 450, None),
        (10, 0, 45, 500, 45),
    ],
)
def test_an_alert_level_is_only_a_lower_bound_on_the_usual_stock(
    amount: int, pack: int, threshold: int, delivered: int, usual: int | None
) -> None:
    baseline = StockBaseline(amount, pack, threshold_base=threshold)
    doubt = baseline.doubt(delivered, None, is_count=False)
    assert (doubt and doubt.expected) == usual


def test_a_repeated_count_is_added_only_once_confirmed() -> None:
    text = "Item,Count⏎Gin,1⏎Gin,1"
    assert read(text).doubts[0][1].kind == "repeated"
    assert only(read(text, confirmed_rows={3})) == (1_400, None)


@pytest.mark.parametrize(
    "text",
    [
        "Item,Qty,Net,VAT,Total⏎Gin,2,30.00,5.70,35.70",
        "Item,Qty,Unit price,VAT,Total⏎Gin,2,15.00,5.70,35.70",
        "Item,Qty,VAT %,Total incl. VAT⏎Gin,2,19,35.70",
        "Article;Qté;Montant HT;Montant TTC⏎Gin;2;30,00;35,70",
        "Artikel;Menge;Einzelpreis netto;Gesamt brutto⏎Gin;2;15,00;35,70",
        "Artikel;Menge;Einzelpreis brutto;MwSt %⏎Gin;2;17,85;19",
        "Artikel;Menge;Einzelpreis netto;MwSt %⏎Gin;2;15,00;19",
        "Article;Qté;Montant HT;TVA⏎Gin;2;30,00;19%",
        "Item,Qty,Net total,VAT amount⏎Gin,2,30.00,5.70",
        "Item,Qty,Net unit price,VAT rate⏎Gin,2,15.00,19",
        "Item,Qty,Gross total,VAT rate⏎Gin,2,35.70,0.19",
        "Article;Qté;Montant HT;Taux TVA⏎Gin;2;30,00;19",
    ],
)
def test_delivery_cost_is_net_if_the_bar_charges_tax_and_gross_otherwise(text: str) -> None:
    assert only(read(text, "delivery", charges_tax=True)) == (1_400, 3_000)
    assert only(read(text, "delivery")) == (1_400, 3_570)


@pytest.mark.parametrize(
    "text",
    [
        "Item,Qty,Total incl. VAT⏎Gin,2,35.70",
        "Item,Qty,Unit price incl. VAT⏎Gin,2,17.85",
        "Item,Qty,Unit price incl. VAT,Total⏎Gin,2,17.85,35.70",
    ],
)
def test_a_gross_amount_without_a_rate_is_not_taken_as_net(text: str) -> None:
    file = read(text, "delivery", charges_tax=True)
    assert file.lines == ()
    assert file.mapping.is_blocked or "includes tax" in file.errors[0].message
    assert only(read(text, "delivery")) == (1_400, 3_570)


@pytest.mark.parametrize(
    ("header", "cell", "net"),
    [("VAT rate", "7.00", 5_000), ("VAT", "7", 5_000), ("VAT amount", "7", 4_650)],
)
def test_low_tax_rate_is_not_taken_as_an_amount(header: str, cell: str, net: int) -> None:
    text = f"Item,Qty,Gross total,{header}⏎Gin,2,53.50,{cell}"
    assert only(read(text, "delivery", charges_tax=True)) == (1_400, net)


def test_total_next_to_a_tax_column_asks_whether_it_includes_tax() -> None:
    text = "Item,Qty,VAT,Total⏎Gin,2,5.70,35.70"
    (asked,) = read(text, "delivery", charges_tax=True).mapping.questions
    costs = [only(read(text, "delivery", one.stated, charges_tax=True))[1] for one in asked.answers]
    assert costs == [3_570, 3_000, None]


def test_a_free_bottle_sets_no_price_and_a_total_without_an_amount_gets_a_note() -> None:
    file = read("Item,Qty,Total⏎Gin,6,90.00⏎Gin,1,0.00⏎Rum,,15.00", "delivery")
    assert [(line.quantity.base, line.cost_minor) for line in file.lines] == [
        (4_200_000, 9_000),
        (700_000, None),
    ]
    assert file.notes == (
        "row 3: Gin is free: its price is kept",
        "row 4: 'Rum' has a total but no amount",
        "left out without an amount: Rum (row 4)",
    )


@pytest.mark.parametrize(
    "text", ["Item,Bottles,Volume (l)⏎Gin,2,1.4", "Item,Unit price,Amount⏎Gin,15,90.00"]
)
def test_a_column_that_may_be_a_line_total_is_asked_about(text: str) -> None:
    assert read(text, "delivery").mapping.is_blocked


@pytest.mark.parametrize(
    ("currency", "row", "counted"),
    [
        ("GBP", "Pils,11,gal", None),
        ("GBP", "Pils 11gal,1,keg", None),
        ("EUR", "Pils,20 pints,", None),
        ("GBP", "Pils,11,imperial gallons", 50_006),
        ("GBP", "Pils,5,US gallons", 19_200),
        ("USD", "Pils,5,gal", 19_200),
    ],
)
def test_a_plain_gallon_or_pint_is_the_us_one_only_at_a_us_bar(currency, row, counted) -> None:
    data = f"Item,Qty,Unit\n{row}".encode()
    file = read_stock_file(data, "stocktake", SHELF, MappingOverrides(), currency=currency)
    if counted is None:
        assert not file.lines
        assert "US or imperial" in file.errors[0].message
    else:
        assert only(file) == (counted, None)
