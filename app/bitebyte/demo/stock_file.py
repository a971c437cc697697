"""What the demo bar opens with: the classics of `prices.csv`, and the stock of `stock.csv`."""

import csv
import dataclasses
import io
from importlib import resources

from bitebyte.classics.library import Classic, library

COLUMNS = ("ingredient", "unit", "tracking", "threshold", "stock")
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
    """An ingredient as the bar opens: amounts are decimal strings in `unit`.

    Only what is tracked exactly has a threshold and a stock; both are empty for the rest.
    """

    row: int
    """Line of the file, the header being 1."""
    ingredient: str
    unit: str
    tracking: str
    threshold: str
    stock: str


def priced_classics() -> list[tuple[Classic, str]]:
    """The drinks in the order of the menu, each with its price as a decimal string."""
    text = resources.files("bitebyte.demo").joinpath("prices.csv").read_text(encoding="utf-8")
    classics = library().classics
    return [(classics[row["drink"]], row["price"]) for row in csv.DictReader(io.StringIO(text))]


def menu_csv() -> bytes:
    """The menu in English, in the format of the upload endpoint."""
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    writer.writerow(_MENU_COLUMNS)
    for classic, price in priced_classics():
        head = (classic.section, classic.name, classic.description, price)
        for line in classic.recipe:
            optional = "yes" if line.is_optional else ""
            amount, unit = line.quantity.amount, line.quantity.unit
            writer.writerow((*head, line.kind.name, amount, unit, optional))
            head = ("", "", "", "")
    return text.getvalue().encode()


def stock_csv() -> str:
    """The opening stock as text."""
    return resources.files("bitebyte.demo").joinpath("stock.csv").read_text(encoding="utf-8")


def parse_stock(text: str) -> tuple[StockItem, ...]:
    """Reads a stock file. The file is our own, so what is wrong in it is our own bug."""
    reader = csv.DictReader(io.StringIO(text))
    assert tuple(reader.fieldnames or ()) == COLUMNS, "stock.csv has other columns"
    return tuple(StockItem(row=row, **record) for row, record in enumerate(reader, start=2))
