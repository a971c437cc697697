"""Reads the demo bar's drinks from `prices.csv` and its opening stock from `stock.csv`."""

import csv
import dataclasses
import io
from collections.abc import Iterable
from importlib import resources

from bitebyte.classics.library import Classic, library


@dataclasses.dataclass(frozen=True, slots=True)
class StockItem:
    """An ingredient's opening stock and sample cost. Amounts are decimal strings in `unit`.

    `stock` is empty unless the ingredient is tracked exactly. An empty `threshold` is automatic.
    """

    row: int
    """The line number in the file, where the header is line 1."""
    ingredient: str
    unit: str
    tracking: str
    threshold: str
    stock: str
    pack: str
    """The purchase unit, such as "bottle"."""
    pack_size: str
    pack_price_minor: str


def priced_classics() -> list[tuple[Classic, str]]:
    """Returns the drinks in menu order, each with its price as a decimal string."""
    return [(library().classics[row["drink"]], row["price"]) for row in _rows("prices.csv")]


def stock_items() -> list[StockItem]:
    return [StockItem(row=number, **row) for number, row in enumerate(_rows("stock.csv"), start=2)]


def _rows(name: str) -> Iterable[dict[str, str]]:
    text = resources.files("bitebyte.demo").joinpath(name).read_text(encoding="utf-8")
    return csv.DictReader(io.StringIO(text))
