"""Tests that a delivery or count in a random layout is read correctly or raises a question."""

import csv
import io
import random
from typing import NamedTuple

import pytest

from bitebyte.domain.inventory.costs import UnitCost
from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.plausibility import StockBaseline
from bitebyte.files.stock.stock_table import StockFileKind, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides

FILES = 300


class Goods(NamedTuple):
    cases: int
    per_case: int
    size_ml: int
    bottle_minor: int

    @property
    def bottles(self) -> int:
        return self.cases * self.per_case


def stocked(chance: random.Random, goods: Goods) -> StockItem:
    """Returns a stock item bought by the bottle or case, at about the price in the file."""
    holds = {"bottle": goods.size_ml, "case": goods.size_ml * goods.per_case}
    units = chance.choice([("bottle",), ("case",), ("bottle", "case"), ("case", "bottle")])
    conversions = tuple(
        parse_conversion("1", unit, str(holds[unit]), "ml", base_unit="ul") for unit in units
    )
    cost = UnitCost(goods.size_ml * 1_000, goods.bottle_minor * chance.randrange(80, 120) // 100)
    usual = StockBaseline(0, holds[units[0]] * 1_000, cost)
    return StockItem("pils", "Pils", "ml", "ul", conversions, units[0], usual=usual)


def amount_cells(
    chance: random.Random, goods: Goods, *, is_priced: bool
) -> tuple[dict[str, str], int]:
    """Returns the quantity cells by header, and the number of cases or bottles in them."""
    ml, per = goods.size_ml, goods.per_case
    size = chance.choice([f"{ml}ml", f"{ml / 10:g} cl", f"{ml / 1_000:g} l"])
    multipack = chance.choice([f"{per}x{size}", f"{per} × {size}", f"{size} x {per}"])
    per_header = chance.choice(["Units per case", "Pack", "VPE"])
    cells = {"Product": "Pils"} | chance.choice(
        [
            {},
            {"Product": f"Pils {size}"},
            {"Product": f"Pils {multipack}"},
            {"Product": f"Pils ({multipack})", per_header: str(per)},
            {"Product": f"Pils {size}", per_header: str(per)},
            {"Size": size},
            {"Size (ml)": str(ml), per_header: str(per)},
            {"Pack size": multipack},
            {per_header: str(per)},
        ]
    )
    count, words = chance.choice(
        [(goods.cases, ["Cases", "Kisten", "CS"]), (goods.bottles, ["Bottles", "Flaschen", "btl"])]
    )
    word = chance.choice(words)
    layouts = [
        {word: str(count)},
        {f"Qty ({word})": str(count)},
        {"Qty": f"{count} {word}"},
        {"Qty": str(count), "Unit": word},
    ]
    if is_priced:  # Only the price shows whether these count cases or bottles.
        layouts += [{"Qty": str(count)}, {"Qty": str(count), "Unit": "each"}]
    return cells | chance.choice(layouts), count


def money_cells(chance: random.Random, net: int, count: int) -> dict[str, str]:
    price, total, tax, gross = (
        f"{one / 100:.2f}" for one in (net / count, net, net / 5, net * 1.2)
    )
    return chance.choice(
        [
            {"Total": total},
            {"Unit price": price},
            {"Price": price, "Total": total},
            {"Net": total, "VAT": tax, "Total": gross},
            {"Unit price": price, "VAT": tax, "Total": gross},
            {"VAT rate": "20%", "Total incl. VAT": gross},
            {"Total excl. VAT": total, "Total incl. VAT": gross},
        ]
    )


def written(chance: random.Random, cells: dict[str, str]) -> bytes:
    headers = chance.sample(list(cells), len(cells))
    sign = chance.choice(".,")
    rows = [headers, [cells[header].replace(".", sign) for header in headers]]
    if chance.random() < 0.3:
        rows.insert(1, ["Beer"])
        rows.append(chance.sample(["Total", *[""] * (len(cells) - 2), "99"], len(cells)))
    file = io.StringIO()
    csv.writer(file, delimiter=chance.choice(",;\t")).writerows(rows)
    return file.getvalue().encode()


@pytest.mark.parametrize("kind", ["delivery", "stocktake"])
def test_random_stock_file_gives_the_correct_quantity_or_a_question(kind: StockFileKind) -> None:
    chance = random.Random(1)
    read = 0
    for _ in range(FILES):
        goods = Goods(
            chance.randint(1, 5),
            chance.choice([6, 12, 20, 24]),
            chance.choice([200, 330, 500, 700, 1_000]),
            5 * chance.randint(10, 400),
        )
        cells, count = amount_cells(chance, goods, is_priced=kind == "delivery")
        net = goods.bottles * goods.bottle_minor if kind == "delivery" else None
        data = written(chance, cells | (money_cells(chance, net, count) if net else {}))
        item = stocked(chance, goods)
        file = read_stock_file(
            data, kind, [item], MappingOverrides(), currency="EUR", charges_tax=True
        )
        found = [(line.quantity.base, line.cost_minor) for line in file.lines]
        if found or not (file.errors or file.mapping.is_blocked):
            assert found == [(goods.bottles * goods.size_ml * 1_000, net)], (data, item)
            read += 1
    assert read > FILES * 2 // 3, "asking about every file would pass, too"
