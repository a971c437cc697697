"""Tests that a table with random headers, cells and mappings is either read or refused."""

import random
from contextlib import suppress

import msgspec
import pytest

from bitebyte.api.schemas.column_mappings import mapping_answer
from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.table_fields import MENU
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.stock_table import read_stock_file
from bitebyte.files.stock.table_fields import DELIVERY, STOCKTAKE
from bitebyte.files.tables.column_mapping import Layout, MappingOverrides
from bitebyte.files.tables.sheets import SheetError
from bitebyte.vocabulary import word_table

FILES = 150
MEANINGS = word_table("headers", "meanings")
HEADERS = [listed.split(",")[0] for listed in MEANINGS.values()] + ["Bottles", "Gin (ml)", ""]
QUALIFIERS = ["", "", "", "", " (cents)", " (k)", " (ml)", " 2", " [Owl]", " per l", " %"]
CELLS = [
    *("", "", "1", "2", "0", "-1", "4.50", "1,5", "1.500", "1/0", "9" * 13, "٣", "²", "5%", ","),
    *("Gin", "Gin 0,7 l", "Y", "N", "ml", "case", "6x70cl", "0 l", "variable", "5 cl gin", "\x07"),
]
BOTTLE = parse_conversion("1", "bottle", "700", "ml", base_unit="ul")
SHELF = (StockItem("gin", "Gin", "ml", "ul", (BOTTLE,), "bottle"),)


def table(
    chance: random.Random, layout: Layout, needed: list[str]
) -> tuple[bytes, MappingOverrides]:
    more = [chance.choice(HEADERS) + chance.choice(QUALIFIERS) for _ in range(chance.randrange(6))]
    rows = [needed + more] + [
        [chance.choice(["Gin", "Gin", ""]), chance.choice(["2", *CELLS[:12]])]
        + [chance.choice(CELLS) for _ in more]
        for _ in range(chance.randrange(5))
    ]
    stated = tuple(
        f"#{number}={chance.choice(layout.fields).name}"
        for number in range(3, len(rows[0]) + 1)
        if chance.random() < 0.4
    )
    return "\n".join(map(";".join, rows)).encode(), MappingOverrides(stated)


@pytest.mark.parametrize("seed", range(2))
def test_random_menu_table_gives_storable_drinks_or_errors(seed: int) -> None:
    chance = random.Random(seed)
    for _ in range(FILES):
        data, stated = table(chance, MENU, ["Name", "Price"])
        parsed = parse_csv(data, currency="EUR", options=ReadOptions(stated=stated))
        assert parsed.products or parsed.errors, data
        assert all(UNPRICED <= one.price_minor <= PRICE_MINOR_MAX for one in parsed.products), data
        assert msgspec.json.encode(msgspec.structs.replace(parsed, mapping=None))
        assert msgspec.json.encode(parsed.mapping and mapping_answer(parsed.mapping))


@pytest.mark.parametrize("seed", range(2))
def test_random_stock_table_gives_storable_lines_or_is_refused(seed: int) -> None:
    chance = random.Random(seed)
    for _ in range(FILES):
        kind = chance.choice(("stocktake", "delivery"))
        data, stated = table(chance, DELIVERY if kind == "delivery" else STOCKTAKE, ["Item", "Qty"])
        with suppress(SheetError):
            for line in read_stock_file(data, kind, SHELF, stated, currency="EUR").lines:
                assert (line.quantity.base_unit, line.quantity.base >= 0) == ("ul", True), data
                assert 0 <= (line.cost_minor or 0) <= PRICE_MINOR_MAX, data
