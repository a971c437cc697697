"""Reads the demo bar's drinks from `prices.csv` and its opening stock from `stock.csv`."""

import csv
import dataclasses
import io
from importlib import resources

from bitebyte.classics.library import Classic, library
from bitebyte.files.tables.csv_writer import write_csv

COLUMNS = (
    *("ingredient", "unit", "tracking", "threshold", "stock"),
    *("pack", "pack_size", "pack_price_minor"),
)
_MENU_COLUMNS = (
    "section",
    "product",
    "description",
    "price",
    "ingredient",
    "amount",
    "unit",
    "optional",
)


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
    pack: str = ""
    """The purchase unit, such as "bottle". If empty, the ingredient has no cost."""
    pack_size: str = ""
    pack_price_minor: str = ""


def priced_classics() -> list[tuple[Classic, str]]:
    """Returns the drinks in menu order, each with its price as a decimal string."""
    text = resources.files("bitebyte.demo").joinpath("prices.csv").read_text(encoding="utf-8")
    classics = library().classics
    return [(classics[row["drink"]], row["price"]) for row in csv.DictReader(io.StringIO(text))]


def menu_csv() -> bytes:
    """Returns the English menu in the CSV upload format."""
    rows: list[tuple[object, ...]] = [_MENU_COLUMNS]
    for classic, price in priced_classics():
        head = (classic.section, classic.name, classic.description, price)
        for line in classic.recipe:
            optional = "yes" if line.is_optional else ""
            amount, unit = line.quantity.amount, line.quantity.unit
            rows.append((*head, line.kind.name, amount, unit, optional))
            head = ("", "", "", "")
    return write_csv(rows, bom=False).encode()


def stock_csv() -> str:
    return resources.files("bitebyte.demo").joinpath("stock.csv").read_text(encoding="utf-8")


def parse_stock(text: str) -> tuple[StockItem, ...]:
    """Parses `stock.csv`. The file ships with the program, so an error in it is a bug."""
    reader = csv.DictReader(io.StringIO(text))
    assert tuple(reader.fieldnames or ()) == COLUMNS, "stock.csv has other columns"
    return tuple(StockItem(row=row, **record) for row, record in enumerate(reader, start=2))
