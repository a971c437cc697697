import pytest

from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.bottle_list import read_bottle_list
from bitebyte.files.stock.stock_table import read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides


@pytest.mark.parametrize(
    "text",
    [
        "Tanqueray 0,7 l 43,1%⏎2 x Cocktail bitters",
        "Spirits:⏎- Tanqueray (70cl) 43.1% vol⏎⏎- Cocktail bitters x2",
        "1. Tanqueray, 700 ml, 43.1%⏎2. 2 bottles of Cocktail bitters",
        "Tanqueray\t43.1%\t0.7 l⏎Cocktail bitters\t2",
        "Tanqueray 70 cl 43.1%, Cocktail bitters: 2 bottles",
        "Bottle,Bottle Volume (ml),ABV,Qty⏎Tanqueray,700,43.12,⏎Cocktail bitters,,,2",
        "Spirit,Size,ABV,Count⏎Tanqueray,70 cl,43.1,⏎Cocktail bitters,,,2",
        "My bar⏎Marke;Artikel;Größe;Alkohol;Anzahl⏎Tanqueray;;0,7 l;43,1;⏎Cocktail;bitters;;;2",
    ],
)
def test_name_count_size_and_abv_are_parsed_from_each_list_format(text: str) -> None:
    listed = read_bottle_list(text.replace("⏎", "\n").encode())
    assert listed.errors == ()
    assert [(one.name, one.count, one.size_base, one.abv_permille) for one in listed.bottles] == [
        ("Tanqueray", None, 700_000, 431),
        ("Cocktail bitters", 2, None, None),
    ]


@pytest.mark.parametrize("header", ["name,par_units,current_units", "Name,Price,Units"])
def test_numbers_under_units_are_the_count(header: str) -> None:
    (bottle,) = read_bottle_list(f"{header}\nCampari,6,2".encode()).bottles
    assert bottle.count == 2


@pytest.mark.parametrize("cells", ["n/a,", "1.500,", "-1,"])
def test_an_unclear_amount_is_a_row_error(cells: str) -> None:
    listed = read_bottle_list(f"Name,Count,Unit\nGin,{cells}\nRum,1,".encode())
    assert [error.row for error in listed.errors] == [2]
    assert [one.name for one in listed.bottles] == ["Rum"]


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("Eggs", ["Eggs"]),
        ("Eggs, Garnish", ["Eggs", "Garnish"]),
        ("Buffalo Trace, ½", ["Buffalo Trace"]),
        ("Campari, ¼", ["Campari"]),
        ("Campari - ¾ bottle", ["Campari"]),
        ("Vodka, ½, bottle", ["Vodka"]),
        ("Bottles", []),
        ("Ingredients:", []),
    ],
)
@pytest.mark.parametrize("above", [[], ["Gin"]])
def test_a_line_that_resembles_a_header_drops_no_bottle(
    above: list[str], line: str, names: list[str]
) -> None:
    listed = read_bottle_list("\n".join([*above, line, "Campari"]).encode())
    assert [one.name for one in listed.bottles] == [*above, *names, "Campari"]


@pytest.mark.parametrize("unit", ["jars", "bags", "cartons", "cases", "boxes", "packets", "Kisten"])
def test_a_container_of_unknown_size_gives_a_bottle_without_a_count(unit: str) -> None:
    for text in ("2 {} of Cola", "Cola 2 {}", "Cola, 2 {}", "Name,Count,Unit\nCola,2,{}"):
        (cola,) = read_bottle_list(text.format(unit).encode()).bottles
        assert (cola.name, cola.count, cola.amount_unknown) == ("Cola", None, True), text


def test_half_a_bottle_is_not_the_header_of_a_stocktake_either() -> None:
    text = "Gin,2,bottle\nVodka,½,bottle\nRum,1,bottle"
    read = read_stock_file(text.encode(), "stocktake", [], MappingOverrides())
    assert read.mapping.columns[0].values == ["Gin", "Vodka", "Rum"]


@pytest.mark.parametrize(
    ("headers", "cells", "ml"),
    [
        ("Count", "2 Bot + 300mL", 1_800),
        ("Count", "50%", 375),
        ("Count", "2 x 750 ml", 1_500),
        ("Full bottles,Open (%)", "2,40", 1_800),
        ("Count,Unit", "2,case of 6", 9_000),
        ("Cases,Per case", "1½,6", 6_750),
    ],
)
def test_a_list_and_a_stocktake_read_the_same_amounts(headers: str, cells: str, ml: int) -> None:
    data = f"Name,Size,{headers}\nGin,750 ml,{cells}".encode()
    shelf = [StockItem("gin", "Gin", "ml", "ul")]
    (line,) = read_stock_file(data, "stocktake", shelf, MappingOverrides()).lines
    (bottle,) = read_bottle_list(data).bottles
    assert (bottle.count or 0) * (bottle.size_base or 0) == line.quantity.base == ml * 1_000


@pytest.mark.parametrize("headers", ["Bar,Cellar", "Full,Open"])
def test_a_list_offers_to_add_up_unknown_columns_of_numbers(headers: str) -> None:
    data = f"Item,{headers}\nCampari,2,0.5".encode()
    mapping = read_bottle_list(data).mapping
    assert mapping is not None
    both = next(answer for answer in mapping.questions[0].answers if len(answer.numbers) == 2)
    (bottle,) = read_bottle_list(data, stated=both.stated).bottles
    assert bottle.count == 2.5


def test_lines_above_the_header_are_reported_as_skipped():
    listed = read_bottle_list(b"Gin\nName,Count\nCampari,1")
    assert listed.notes == ("left out above the header: Gin (row 1)",)


@pytest.mark.parametrize("text", ["Name,Strength\nGin,47", "Name,Proof\nGin,94"])
def test_strength_and_proof_give_the_abv(text: str) -> None:
    assert read_bottle_list(text.encode()).bottles[0].abv_permille == 470


def test_headings_are_rooms_but_similar_names_are_bottles() -> None:
    listed = read_bottle_list(b"## Gin\nWoodford Reserve\nFridge\nLager").bottles
    found = [(bottle.name, bottle.room[0].strip()) for bottle in listed]
    assert found == [("Woodford Reserve", "## Gin"), ("Lager", "Fridge")]


@pytest.mark.parametrize(
    ("line", "name", "count"),
    [
        ("Campari 1/4", "Campari", 0.25),
        ("Campari (½ bottle)", "Campari", 0.5),
        ("Campari: no", "Campari", 0),
        ("½ Campari", "Campari", 0.5),
        ("1.5 Campari", "Campari", 1.5),
        ("1 1/2 bottles Campari", "Campari", 1.5),
        ("1½ x Campari", "Campari", 1.5),
        ("Campari 2 bottles", "Campari", 2),
        ("Campari, 25%, 50%", "Campari", 0.5),
        ("Havana Club 3 ½", "Havana Club 3", 0.5),
        ("Pimms No. 1 ½", "Pimms No. 1", 0.5),
        ("Pimm's No. 3 x2", "Pimm's No. 3", 2),
        ("Pimm's No. 3 x 70cl", "Pimm's No. 3", None),
        ("Pimm's Nr. 3 bottles", "Pimm's Nr. 3 bottles", None),
        ("Vodka 1 1/2", "Vodka", 1.5),
        ("Vodka 1 1/2 left", "Vodka", 1.5),
        ("Vodka 3 1/2 bottles", "Vodka", 3.5),
        ("Vodka .5 bottles", "Vodka", 0.5),
        (".5 Campari", "Campari", 0.5),
        ("Campari, .5", "Campari", 0.5),
        ("2 cans of Cola", "Cola", 2),
        ("2 cases Cola 6 x 1 l", "Cola", 12),
        ("6 x Cola 4 x 200 ml", "Cola", 24),
        ("1 box Merlot 3 l", "Merlot", 1),
        ("6 pack Cola", "Cola", 6),
        ("1.5 l Cola", "Cola", None),
        ("Campari 1/2 l", "Campari", None),
        ("0.0 Gin", "0.0 Gin", None),
    ],
)
def test_a_count_is_read_on_either_side_of_the_name(
    line: str, name: str, count: float | None
) -> None:
    (bottle,) = read_bottle_list(line.encode()).bottles
    assert (bottle.name, bottle.count) == (name, count)


@pytest.mark.parametrize("level", [" 50% full", ", half full", " (350 ml left)", " 50 % voll"])
def test_a_level_is_neither_the_abv_nor_the_size(level: str) -> None:
    (gin,) = read_bottle_list(f"Gin 70 cl{level}".encode()).bottles
    assert (gin.name, gin.count, gin.size_base, gin.abv_permille) == ("Gin", 0.5, 700_000, None)
    several = read_bottle_list(f"2 x Gin{level}\n2 Rum{level}".encode()).bottles
    assert [bottle.amount_unknown for bottle in several] == [True, True]


@pytest.mark.parametrize(
    ("size", "ml"),
    [
        ("1 1/2 l", 1_500),
        ("2 ½ l", 2_500),
        ("4½l", 4_500),
        ("(4 1/2 l)", 4_500),
        ("¾ l", 750),
        ("1\N{FRACTION SLASH}2 l", 500),
        (".5 l", 500),
        ("1'500 ml", 1_500),
    ],
)
def test_a_size_reads_the_same_in_a_name_and_in_a_column(size: str, ml: int) -> None:
    for text in (f"Cola {size}", f"{size} Cola", f"Name,Size\nCola,{size}"):
        (cola,) = read_bottle_list(text.encode()).bottles
        assert (cola.name, cola.count, cola.size_base) == ("Cola", None, ml * 1_000)
    data, shelf = f"Item,Qty\nCola {size},2".encode(), [StockItem("cola", "Cola", "ml", "ul")]
    (line,) = read_stock_file(data, "delivery", shelf, MappingOverrides()).lines
    assert line.quantity.base == 2 * ml * 1_000


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Havana Club 3 1/2 l", "Havana Club 3"),
        ("Pimm's No. 1 ½ l", "Pimm's No. 1"),
        ("Milk 6-1/2 l", "Milk"),
        ("Name,Size,Count\nPils,24 x 330 ml,24", "Pils"),
        ("Name,Size (ml),Count,Unit\nGin,700,350,ml", "Gin"),
    ],
)
def test_an_ambiguous_amount_gives_a_bottle_without_a_count(text: str, name: str) -> None:
    (bottle,) = read_bottle_list(text.encode()).bottles
    assert (bottle.name, bottle.count, bottle.amount_unknown) == (name, None, True)


def test_the_number_in_a_stocked_name_is_no_part_of_the_size() -> None:
    shelf = [StockItem(name, name, "ml", "ul") for name in ("Havana Club 3", "Cola")]
    data = b"Item,Qty\nHavana Club 3 1/2 l,2\nCola 4 1/2 l,2"
    file = read_stock_file(data, "delivery", shelf, MappingOverrides())
    assert [line.quantity.base for line in file.lines] == [1_000_000]
    assert [error.row for error in file.errors] == [3]


@pytest.mark.parametrize(
    "text",
    [
        "Vodka .750 ml",
        "Vodka 1,000 ml\nGin 0,7 l",
        "Cola, 1,500 l\nGin, 0.7 l",
    ],
)
def test_an_implausible_size_is_a_row_error(text: str) -> None:
    assert [error.row for error in read_bottle_list(text.encode()).errors] == [1]


@pytest.mark.parametrize("header", ["", "Name,Amount\n", "Name,Level\n", "Name,Amount left\n"])
def test_level_in_words_is_a_share_of_one_bottle(header: str) -> None:
    data = f"{header}Gin,Full bottle\nCampari,half\nAperol,half a bottle\nSuze,empty".encode()
    listed = read_bottle_list(data)
    for question in listed.mapping.questions if listed.mapping else ():
        listed = read_bottle_list(data, stated=question.answers[0].stated)
    counts = {bottle.name: bottle.count for bottle in listed.bottles}
    assert counts == {"Gin": 1, "Campari": 0.5, "Aperol": 0.5, "Suze": 0}


def test_two_numbers_side_by_side_make_a_table() -> None:
    listed = read_bottle_list(b"Acme,Peated,12,39.95\nHarbour,Old Oak,15,52.50")
    assert listed.mapping is not None
    assert (len(listed.bottles), listed.errors) == (2, ())


@pytest.mark.parametrize("count", ["2x", "2 x", "2×", "x2", "x 2"])
@pytest.mark.parametrize(
    "line", ["{} Gin", "Gin {}", "Gin ({})", "Gin, {}", "Gin: {}", "Gin - {}", "Gin 70 cl {}"]
)
def test_a_multiplier_is_a_count_on_either_side_of_the_name(line: str, count: str) -> None:
    [bottle] = read_bottle_list(line.format(count).encode()).bottles
    assert (bottle.name, bottle.count) == ("Gin", 2)


@pytest.mark.parametrize("name", ["Wadworth 6X", "Vodka 5x distilled"])
def test_an_x_in_a_brand_is_no_multiplier(name: str) -> None:
    [bottle] = read_bottle_list(name.encode()).bottles
    assert (bottle.name, bottle.count) == (name, None)


@pytest.mark.parametrize(
    "ice",
    ["Ice: 6 kg", "Ice: as needed", "Eis: 6 kg", "Hielo: 6 kg", "Glaçons: 6 kg", "冰块: 按需"],
)
def test_the_ice_on_a_shared_list_is_no_bottle(ice: str) -> None:
    listed = read_bottle_list(f"Shopping list\n- Gin: 2 bottles\n- {ice}".encode())
    assert ([bottle.name for bottle in listed.bottles], listed.errors) == (["Gin"], ())


def test_a_hosts_own_lines_under_the_shared_lists_title_are_read_as_usual() -> None:
    lines = b"- Gin: 2x\n- Rum, Campari\n- Cola: 2 cans\n- Mixers: 2 tonic\n3 limes"
    titled, plain = (read_bottle_list(title + lines) for title in (b"Shopping list\n", b"\n"))
    assert (titled.bottles, titled.errors, titled.notes) == (plain.bottles, (), ())


@pytest.mark.parametrize(
    "prose",
    [
        "Bottles in the cabinet, checked in March.⏎Used for planning.",
        "What's on the shelf⏎Sorted by type",
    ],
)
def test_prose_above_the_list_is_left_out(prose: str) -> None:
    listed = read_bottle_list(f"{prose}⏎Isle of Harris⏎Campari".replace("⏎", "\n").encode())
    assert [bottle.name for bottle in listed.bottles] == ["Isle of Harris", "Campari"]
    assert "left out as a remark" in str(listed.notes)
