"""Finds the columns of a menu table that hold prices and sizes."""

import re
from typing import Final

from bitebyte.domain.menu.choices import CHOICE_NAME_LENGTH_MAX, OPTIONS_MAX
from bitebyte.files.menus.recipe_columns import has_own_amounts
from bitebyte.files.menus.sizes import scales_recipe
from bitebyte.files.money.prices import is_price, names_currency
from bitebyte.files.tables.cell_kinds import (
    has_number,
    is_bare_number,
    is_flag,
    is_measure,
    is_name,
    is_prose,
    share,
)
from bitebyte.files.tables.column_fit import (
    distinct_share,
    filled_share,
    numbers_rows,
)
from bitebyte.files.tables.column_mapping import (
    IGNORE,
    PLAIN_SIZE,
    SIZE_PRICE,
    Column,
    TableMapping,
    answer_for,
    quote_columns,
)
from bitebyte.files.tables.headers import (
    SIZE_WORDS,
    UNIT_WORDS,
    Words,
    kind_of,
    phrases,
    words_of,
)
from bitebyte.vocabulary import word_list

OPEN_PRICES: Final = phrases(word_list("cells", "open_prices"))
_LARGE_UNITS: Final = frozenset(word_list("currencies", "large_units").split())
_MAY_BE_PRICES: Final = frozenset({"", "amount", "value", "total", "measure", "glass"})
_YEAR: Final = re.compile(r"19[6-9][1-9]|20[0-3][1-9]")
_UNIT_PRICE: Final = re.compile(
    r"(?:/|[ _](?:per|pro|je|par|por))[ _]?(?:100[ _]?)?(?:[mc]?l|lit(?:re|er|ro)|k?g|oz)\b", re.I
)
"""Matches the header of a price for comparison, such as `Price per litre`."""
_BETWEEN_PRICES: Final = re.compile(r"[/|]")
_BETWEEN_SIZES: Final = tuple(map(re.compile, (r"[|;\n·•]", r" / ", r"/", r", ")))
"""Tried in this order, because `1/2 pint` and `3, 50` contain the later ones."""
_NAMED_PRICE_LENGTH_MAX: Final = CHOICE_NAME_LENGTH_MAX + 20
_AROUND_NAME: Final = " :=-–—@()"


def split_prices(cell: str) -> list[str]:
    """Splits `8/30` into a price for each size. Any other cell stays whole."""
    parts = [part.strip() for part in _BETWEEN_PRICES.split(cell, OPTIONS_MAX)]
    return parts if len(parts) > 1 and all(map(is_price, parts)) else [cell]


def named_prices(cell: str) -> list[tuple[str, str]]:
    """Splits `Glass 6 | Bottle 24` into each size's name and price. Any other cell has none."""
    for separator in _BETWEEN_SIZES:
        parts = separator.split(cell.strip(), OPTIONS_MAX)
        if len(parts) > 1:
            sizes = [size for part in parts if (size := _named_price(part))]
            if len({name.casefold() for name, _ in sizes}) == len(parts):
                return sizes
    return []


def _named_price(text: str) -> tuple[str, str] | None:
    """Splits `175 ml: £ 6` or `£6 (glass)`. The price is the longest one at either end."""
    if len(text) > _NAMED_PRICE_LENGTH_MAX or is_price(text.strip()):
        return None
    words = text.replace(":", ": ").split()
    halves = [(" ".join(words[:at]), " ".join(words[at:])) for at in range(1, len(words))]
    # A bare number before a unit is an amount, as in `175 ml`.
    price_first = [(name, price) for price, name in halves[::-1] if not is_bare_number(price)]
    for name, price in (*halves, *price_first):
        if is_price(price) and any(map(str.isalpha, name)) and price[0] not in _AROUND_NAME:
            name = name.strip(" :=-–—@")
            return name[1:-1] if name[0] + name[-1] == "()" else name, price
    return None


def _has_several_prices(column: Column) -> bool:
    return any(
        len(split_prices(cell)) > 1 for cell in filter(_BETWEEN_PRICES.search, column.values)
    )


def reads_as_price(cell: str) -> bool:
    is_plain = is_price(split_prices(cell)[0]) or words_of(cell) in OPEN_PRICES
    return is_plain or bool(named_prices(cell))


def price_fit(column: Column) -> float:
    """A currency or decimals speak for a price. Row numbers, years and measures are none."""
    if not column.mostly(lambda cell: reads_as_price(cell) and not is_measure(cell)):
        return 0
    is_named = column.hint == "price" or any(map(names_currency, words_of(column.header)))
    if column.mostly(lambda cell: is_price(cell) and not is_bare_number(cell)):
        return 1.5
    if column.hint not in {"", "price"} or column.heading.meaning not in _MAY_BE_PRICES:
        return 0
    if numbers_rows(column) or all(map(is_flag, column.evidence)) or column.mostly(_YEAR.fullmatch):
        return 0
    if column.heading.meaning == "measure" and kind_of(column.header) in {"ml", "cl", "oz", "g"}:
        return 0
    is_whole = all(map(str.isdecimal, column.evidence))
    fit = 1.5 if is_named else 1 if not is_whole else 0.7 if column.number > 1 else 0.1
    return fit * (1 + filled_share(column)) * (3 + distinct_share(column)) / 8


def choose_prices(mapping: TableMapping) -> None:
    """Maps the columns whose headers name a price or a size."""
    field = mapping.layout.field("price")
    prices = [one for one in mapping.free("price", "selling price") if not one.refused_by(field)]
    if (
        len(prices) == 1
        and "/" in prices[0].heading.label
        and _has_several_prices(prices[0])
        and mapping.is_open("price")
    ):
        mapping.assign(prices[0], "price")  # `Price (glass/bottle)`
        return
    stated = mapping.of("price")
    sized = prices + [one for one in mapping.free("regular price") if _size_in(one)]
    if all(one.size for one in stated) and len(sized + stated) > 1 and all(map(_size_in, sized)):
        for column in sized:
            mapping.assign(column, "price")
    elif stated and all(one.size for one in stated):  # The plain price is that of one more size.
        for column in [one for one in prices if mapping.unit_of(one, "price") is not None][:1]:
            mapping.assign(column, "price")
            column.size = PLAIN_SIZE
    for column in mapping.of("price"):
        if len(mapping.of("price")) > 1 or scales_recipe(_size_in(column)):
            column.size = column.size or _size_in(column) or column.size_name
    mapping.choose(
        "price",
        fits=lambda column: (
            not column.heading.is_numbered
            and not (mapping.unit_of(column, "price") is None and numbers_rows(column))
        ),
        together=lambda columns: any(map(_size_in, columns)),
    )
    if len(prices) > 1 and mapping.is_open("price"):
        mapping.ask_which("price", prices)
    if (sizes := size_prices(mapping)) and mapping.is_open("price"):
        mapping.ask_which("price", sizes, together=True)
    # Next to an ingredient in each row, a cost is that of the ingredient.
    is_costing = len(mapping.of("ingredient")) == 1 and mapping.free(
        "amount", "quantity", "measure"
    )
    costs = (
        []
        if is_costing or any(not one.heading.qualifier for one in mapping.free("price"))
        else mapping.free("cost")
    )
    for column in (*prices, *costs):
        if mapping.is_open("price") and column.mostly(reads_as_price) and not numbers_rows(column):
            mapping.ask_whether("price", [column])


def _size_in(column: Column) -> str:
    """Returns the size in a price header: `Price large`, `Regular price`, `Preis 0,5 l`."""
    heading = column.heading
    if heading.meaning == "regular price" and heading.name[:1] in SIZE_WORDS:
        return "" if heading.qualifier else heading.name[0].capitalize()
    words = tuple(
        word
        for word in heading.qualifier
        if word not in column.money_unit and not names_currency(word)
    )
    return column.size_name if _is_size(heading.qualifier) or _is_size(words) else ""


def is_price_of_size(column: Column) -> bool:
    """Detects a wine list's price column: prices under `Glass`, `Large` or `175 ml`."""
    words = words_of(column.header)
    is_size = _is_size(words) or _is_size(words_of(column.header.partition("(")[0]))
    return is_size and column.mostly(is_price) and not all(map(is_flag, column.evidence))


def size_prices(mapping: TableMapping) -> list[Column]:
    """Returns columns such as `Single` and `Double`, unless they may be a recipe's amounts."""
    sizes = [column for column in mapping.spare() if is_price_of_size(column)]
    return sizes if len(sizes) > 1 and all(map(has_own_amounts, mapping.of("ingredient"))) else []


def _is_size(words: Words) -> bool:
    is_number = bool(words) and words[0][0].isdecimal()
    return words in SIZE_WORDS or words in UNIT_WORDS or (is_number and words[1:] in UNIT_WORDS)


def ask_about_sizes(mapping: TableMapping) -> None:
    """Asks about several prices for one drink: in one cell, in further columns or in rows."""
    prices = mapping.of("price")
    if len(prices) != 1 or prices[0].size:
        return
    (price,) = prices
    if _has_several_prices(price):
        urgency = "optional" if price.is_stated else "needs_confirmation"
        mapping.ask_whether(SIZE_PRICE, prices, "price", urgency=urgency)
    more = [one for one in mapping.spare() if one.heading.meaning == "price" and _size_in(one)]
    more = [column for column in more if not _UNIT_PRICE.search(column.header)]
    more = more or size_prices(mapping)
    if more and not price.is_stated and not mapping.is_export:
        message = f"are {quote_columns(prices + more)} the prices of different sizes?"
        answers = [answer_for(SIZE_PRICE, more), answer_for(IGNORE, more)]
        mapping.ask("unsure", SIZE_PRICE, prices + more, message, answers, "needs_confirmation")
    if mapping.is_open("size") and (pairs := _repriced_rows(mapping, price)):
        telling = [
            column
            for column in (*mapping.spare(), *mapping.of("description"))
            if not column.is_stated and column.hint != "none"
            if column.heading.meaning not in {"price", "cost"} or not column.mostly(has_number)
            if all(column.values[first] != column.values[at] for first, at in pairs)
            if column.mostly(lambda cell: is_measure(cell) or is_name(cell) or len(cell) == 1)
            if not column.mostly(str.isdecimal) and not column.mostly(is_prose)
        ]
        if telling:
            mapping.ask_whether(
                "size", [min(telling, key=distinct_share)], urgency="needs_confirmation"
            )


def _repriced_rows(mapping: TableMapping, price: Column) -> list[tuple[int, int]]:
    """Returns pairs of rows that give one drink of one section different prices."""
    if not mapping.of("product"):
        return []
    firsts: dict[tuple[str, ...], int] = {}
    keys = zip(*(one.values for one in mapping.of("product") + mapping.of("section")), strict=True)
    rows = ((at, key) for at, key in enumerate(keys) if key[0] and price.values[at])
    pairs = ((firsts.setdefault(key, at), at) for at, key in rows)
    return [(first, at) for first, at in pairs if price.values[first] != price.values[at]]


def ask_about_cents(mapping: TableMapping, currency: str) -> None:
    """Asks for the unit if every price is a whole number that is too high for a drink."""
    prices = [column for column in mapping.of("price") if not column.unit]
    cells = [cell for column in prices for cell in column.evidence if cell != "0"]
    if currency not in _LARGE_UNITS or not all(map(str.isdecimal, cells)):
        return
    if len(cells) > 1 and share(cells, lambda cell: len(cell) > 2) >= 0.8:
        mapping.ask_whether(
            "price:cents", prices, f"price:{currency}", urgency="needs_confirmation"
        )
