"""The fields of stocktakes, deliveries and bottle lists, and the rules that map columns to them."""

import re
from statistics import median_high
from typing import Final

from bitebyte.files.money.prices import names_currency
from bitebyte.files.stock.amounts import (
    CASE_SIZES,
    is_container,
    is_fixed,
    is_keg_size,
    is_unspecific,
    without_packing,
)
from bitebyte.files.stock.fill_levels import fill_level
from bitebyte.files.stock.shared_list import TITLES
from bitebyte.files.tables.cell_kinds import (
    has_number,
    is_amount,
    is_bare_number,
    is_flag_word,
    is_name,
    is_unit,
)
from bitebyte.files.tables.column_fit import (
    choose_names,
    distinct_share,
    filled_share,
    has_clear_lead,
    holds_codes,
    holds_numbers,
    name_fit,
    numbers_rows,
    ranked,
    settle_names,
)
from bitebyte.files.tables.column_mapping import (
    Column,
    Field,
    Layout,
    TableMapping,
    Urgency,
)
from bitebyte.files.tables.columns import means_in_stock
from bitebyte.files.tables.headers import (
    BEFORE_TAX,
    HEADER_LENGTH_MAX,
    SHEET_WORDS,
    WITH_TAX,
    Words,
    phrases,
    read_heading,
    without,
    words_of,
)
from bitebyte.vocabulary import word_list

_SHARED: Final = (
    Field("ingredient", ("ingredient", "product"), is_vital=True),
    Field("brand", ("brand",)),
    Field("barcode", ("barcode",)),
    Field("unit", ("unit",)),
    Field(
        "size",
        ("size",),
        "quantity",
        is_vital=True,
        reads=lambda cell: has_number(cell) or is_unit(cell),
    ),
    Field("per_case", ("per case",), "number"),
)
_COUNTED: Final = ("count", "amount|quantity|stock|measure")
_RECEIVED: Final = ("received", "quantity|count|measure", "amount")
_PER_UNIT: Final = phrases(word_list("headers", "per_unit"))
_FULL: Final = phrases(word_list("headers", "full"))
_LEFTOVERS: Final = phrases("pints, tenths")
_PLACES: Final = phrases(word_list("headers", "places"))
_ROOMS: Final = phrases(word_list("cells", "rooms"))
_UNDELIVERED: Final = phrases(word_list("cells", "undelivered"))
_WASTE: Final = phrases(word_list("cells", "waste"))
_ABSENT: Final = _WASTE | phrases(", ".join((word_list("cells", "absent_headings"), *TITLES)))
_WASTE_FILLERS: Final = phrases(word_list("cells", "waste_fillers"))
_SENTENCE_WORDS: Final = frozenset(word_list("cells", "sentence_words").split(", "))
_PROSE_WORDS_MIN: Final = 8
_PER_CASE: Final = CASE_SIZES | {"1"}
_SMALL_COUNT: Final = re.compile(r"[0-3]?[0-9]?(?:[.,](?:[0-9]|[27]5))?|[0-9]/[0-9]|[¼½¾]")
_MAY_BE_COUNTS: Final = frozenset(
    {"", "opened", "loose", "total", "expected", "available", "unit", "received", "count"}
    | {"amount", "quantity", "stock", "measure"}
)
_EACH: Final = ("each", "unit", "einheit", "unité", "unidad")


def _choose_shared(mapping: TableMapping) -> None:
    choose_names(mapping, "ingredient")
    _take_brand_as_name(mapping)
    for name in ("brand", "barcode", "size", "per_case"):
        mapping.choose(name, fits=_has_values)
    for column in mapping.of("size"):
        if column.heading.name == ("volume",) and not column.is_stated:  # Per unit or total?
            column.field = column.unit = ""
            mapping.ask_whether("size", [column])
    is_stated = bool(mapping.of("amount"))
    mapping.choose("unit", fits=lambda one: not holds_numbers(one) or one.mostly(is_keg_size))
    mapping.choose("amount")
    if mapping.is_open("amount"):
        for column in filter(holds_numbers, mapping.free("unit")):  # `Units`
            mapping.assign(column, "amount")
    if mapping.is_open("ingredient"):
        likely = list(ranked(mapping.spare(), name_fit))
        if not mapping.of("barcode") or any(one.heading.meaning == "product" for one in likely[:1]):
            settle_names(mapping, "ingredient", likely)
    if not is_stated:
        _ask_about_unreadable_counts(mapping)
    _choose_parts(mapping, is_stated=is_stated)
    _ask_about_sizes(mapping, "blocks")
    _ask_about_packing(mapping)


def _take_brand_as_name(mapping: TableMapping) -> None:
    """Asks if another column may have the rest of the name, as `Wine` does next to `Producer`."""
    brands = [column for column in mapping.free("brand") if column.mostly(is_name)]
    if not brands or not mapping.is_open("ingredient"):
        return
    names = [
        column
        for column, fit in ranked(mapping.spare(), name_fit).items()
        if fit > 0.8 and distinct_share(column) > 0.7 and column.heading.meaning != "abv"
    ]
    if not any(column.hint == "name" or column.heading.meaning == "product" for column in names):
        mapping.assign(brands[0], "ingredient")
        if names and mapping.layout is SHELF:
            mapping.ask_which("ingredient", [names[0], brands[0]], "needs_confirmation")


def _has_values(column: Column) -> bool:
    """A brand's number is no part of a name."""
    is_brand = column.heading.meaning == "brand"
    return bool(column.filled) and not (is_brand and len(column.filled) > 1 and holds_codes(column))


def _count_fit(column: Column) -> float:
    """Counts are small numbers. Unlike the codes under `Stock number`, they repeat."""
    meaning = column.heading.meaning
    has_amounts = column.mostly(lambda cell: is_amount(cell) or fill_level(cell))
    if not has_amounts or column.hint in {"none", "price"}:
        return 0
    if numbers_rows(column) and (column.number == 1 or meaning == "code"):
        return 0
    is_small = column.mostly(_SMALL_COUNT.fullmatch)
    if meaning == "code":
        is_id = column.heading.name in {("id",), ("code",)}
        return 0.6 if is_small and not is_id and distinct_share(column) < 1 else 0
    if meaning not in _MAY_BE_COUNTS:
        return 0
    is_named = column.hint in {"count", "in_stock"} or meaning in {"count", "received"}
    weight = 2 if is_named else 1 if meaning in {"", "opened", "total", "expected"} else 1.5
    return weight * (1 if is_small or weight > 1 else 0.3) * (1 + filled_share(column)) / 2


def _likely_counts(mapping: TableMapping) -> list[Column]:
    return list(ranked(mapping.spare(), _count_fit))


def _ask_about_unreadable_counts(mapping: TableMapping) -> None:
    """Also asks if another column is mapped, because that may be the stock before the count."""
    others = mapping.of("amount") or _likely_counts(mapping)
    if not mapping.of("amount") or mapping.free("count", "received"):
        mapping.ask_about_unreadable("amount", others, "blocks")


def _choose_parts(mapping: TableMapping, *, is_stated: bool) -> None:
    """Asks whether other numeric columns add to the amount, such as `Bottles` next to `Cases` or an
    unknown `Cellar`. Only full and open bottles, and the only count under each header, are added
    without asking."""
    asked = [one for one in mapping.questions if one.field == "amount"]
    if any(question.kind == "unreadable" for question in asked):
        return
    chosen = mapping.of("amount") or [mapping.columns[n - 1] for one in asked for n in one.numbers]
    own = {column.heading.meaning for column in chosen}
    # Prices and totals, if present, already cross-check the amount.
    is_checked = mapping.free("price", "cost") and mapping.free("total")
    unknown = [] if is_checked else [""]
    later = [
        column
        for column in mapping.free("count", "quantity", "stock")
        if chosen and all(column.headers.isdisjoint(other.headers) for other in chosen)
    ]
    others = [
        one
        for one in (*mapping.free("measure", "opened", "loose", "unit", *own, *unknown), *later)
        if not one.mostly(is_keg_size)
        if any(map(_is_number, one.filled)) and not any(v[0].isalpha() for v in one.filled)
        if one.heading.is_leading or one.heading.meaning in {"", "measure", "opened"}
        if not _tax_basis(one)
        and one.hint != "none"
        and not (one.number == 1 and numbers_rows(one))
    ]
    parts = sorted({one.number: one for one in (*chosen, *others)}.values(), key=lambda c: c.number)
    headers = {header for column in parts for header in column.headers}
    is_whole = all(_is_whole([one for one in parts if header in one.headers]) for header in headers)
    if len(parts) < 2 or (is_stated and not is_whole):
        return
    mapping.questions = [one for one in mapping.questions if one not in asked]
    blocks = bool(asked) or mapping.layout is not SHELF
    for column in parts:
        if is_whole:
            mapping.assign(column, "amount")
        elif blocks:
            column.field = column.unit = ""
    if not is_whole:
        likely = list(dict.fromkeys([*ranked(parts, _count_fit), *parts]))
        are_rooms = all(header_says(column, _PLACES) for column in parts)
        is_likely = not chosen and _count_fit(likely[0]) > 0.5
        urgency = "blocks" if blocks else "needs_confirmation" if is_likely else "optional"
        mapping.ask_which("amount", likely, urgency, together=are_rooms or len(headers) > 1)


def _is_whole(parts: list[Column]) -> bool:
    """Returns whether the columns are certainly one count: a known one, or the full containers and
    what is left in the open one. `Open` may be the opening stock, and `Litres` the size."""
    if len(parts) == 1:
        return parts[0].heading.meaning not in {"", "opened"}
    rests = [column.heading for column in parts if not header_says(column, _FULL)]
    if (len(parts), len(rests)) != (2, 1):
        return False
    words = rests[0].name + rests[0].qualifier
    return words in _LEFTOVERS or (rests[0].meaning == "opened" and bool(rests[0].qualifier))


def _ask_about_sizes(mapping: TableMapping, if_unreadable: Urgency) -> None:
    """Asks once about sizes that are words, or numbers without a unit."""
    if mapping.is_open("size"):
        mapping.ask_about_unreadable("size", (), if_unreadable)
    has_units = any(column.mostly(is_fixed) for column in mapping.of("unit"))
    for column in mapping.of("size"):
        may_be_packs = _PER_CASE.issuperset(column.evidence)
        if not (column.unit or has_units or may_be_packs) and column.mostly(is_bare_number):
            digits = median_high(len(re.split("[.,]", cell)[0]) for cell in column.evidence)
            likely = "ml" if digits > 2 else "cl" if digits == 2 else "l"
            first, *others = (f"size:{x}" for x in dict.fromkeys((likely, "ml", "cl", "l", "oz")))
            mapping.ask_whether(first, [column], *others, urgency="needs_confirmation")


def _ask_about_packing(mapping: TableMapping) -> None:
    """Asks about unmapped columns with values like `case`, `1 l` or `24`, which affect amounts."""
    has_unit = all(column.unit for column in mapping.of("amount"))
    others = mapping.free("", "description", "note", "type", "variation", "unit", "size")
    kegs = [column for column in mapping.free("measure") if any(map(is_keg_size, column.evidence))]
    for column in others + kegs:
        if any(column.number in question.numbers for question in mapping.questions):
            continue
        cells = {cell: without_packing(cell[:HEADER_LENGTH_MAX]) for cell in set(column.filled)}
        words = {rest or cell.partition(" ")[0] for cell, rest in cells.items()}  # `Case of 6`
        if any(is_container(word) or is_fixed(word) for word in words) and not has_unit:
            field = "unit"
        elif any(not rest and any(map(str.isdecimal, cell)) for cell, rest in cells.items()):
            field = "size"
        elif (
            not (column.heading.meaning or column.hint or has_unit)
            and cells.keys() <= _PER_CASE
            and not cells.keys() <= {"1", "2", "3"}
        ):
            field = "per_case"
        else:
            continue
        if mapping.is_open(field):
            mapping.ask_whether(field, [column])


def _reads_as_count(cell: str) -> bool:
    return has_number(cell) or bool(fill_level(cell))


def _is_number(cell: str) -> bool:
    return cell.lstrip(".,")[:1].isdecimal()


def _settle_stocktake(mapping: TableMapping) -> None:
    _choose_shared(mapping)
    mapping.require("amount", _likely_counts(mapping))


def _settle_shelf(mapping: TableMapping) -> None:
    """A list of bottles needs no amounts, so a column that only may be one does not block it."""
    _choose_bottle_names(mapping)
    _choose_in_stock(mapping)
    mapping.choose("unit", fits=lambda column: not holds_numbers(column) or _has_words(column))
    is_stated = bool(mapping.of("amount"))
    for name in ("size", "abv", "amount", "per_case"):
        mapping.choose(name, fits=_has_values)
    for field, meaning in (("amount", "unit"), ("abv", "strength")):  # `Units`, `Proof`
        found = list(filter(holds_numbers, mapping.free(meaning))) if mapping.is_open(field) else []
        if len(found) > 1:
            mapping.ask_which(field, found)
        elif found and not _has_words(found[0]):
            mapping.assign(found[0], field)
    if not is_stated:
        _ask_about_unreadable_counts(mapping)
    _choose_parts(mapping, is_stated=is_stated)
    for column in _likely_counts(mapping)[:1] if mapping.is_open("amount") else ():
        urgency = "needs_confirmation" if _count_fit(column) > 0.5 else "optional"
        mapping.ask_whether("amount", [column], urgency=urgency)
    _ask_about_sizes(mapping, "optional")
    if mapping.is_open("abv"):
        mapping.ask_about_unreadable("abv", (), "optional")
    mapping.require("ingredient")


def _choose_in_stock(mapping: TableMapping) -> None:
    for column in mapping.spare():
        heading = column.heading
        if not mapping.is_open("in_stock") or "out" in words_of(column.header):
            continue
        is_mark = heading.meaning in {"stock", "count", "quantity"} and column.mostly(is_flag_word)
        may_be_mark = heading.meaning == "available" or column.hint == "in_stock"
        marks = set(map(means_in_stock, column.values))
        says_stock = any("stock" in cell.casefold() for cell in column.values)
        if (is_mark and not heading.qualifier) or (may_be_mark and says_stock and False in marks):
            mapping.assign(column, "in_stock")
        elif is_mark or (may_be_mark and marks == {True, False}):
            mapping.ask_whether("in_stock", [column], urgency="needs_confirmation")


def _choose_bottle_names(mapping: TableMapping) -> None:
    """A name may be spread over a maker, a label and a style, any of which may be empty."""
    choose_names(mapping, "ingredient")
    _take_brand_as_name(mapping)
    named = [column for column in mapping.spare() if not column.mostly(_is_stock_unit)]
    for column in [one for one in mapping.free("measure") if one in named]:  # `Bottle`
        if mapping.is_open("ingredient") and column.heading.is_leading and name_fit(column):
            mapping.assign(column, "ingredient")
    if mapping.is_open("ingredient") and (likely := list(ranked(named, name_fit))):
        mapping.assign(likely[0], "ingredient")
        if not has_clear_lead(likely):
            mapping.ask_which("ingredient", likely[:3], "needs_confirmation")
    mapping.choose("brand", fits=_has_values)
    for name in mapping.of("ingredient"):
        texts = [column for column in mapping.spare() if column.mostly(is_name)]
        makers = [column for column in texts if column.hint == "brand"]
        if (
            makers
            and mapping.is_open("brand")
            and (name.hint == "name" or "" in name.values)
            and name.heading.meaning != "brand"
        ):
            mapping.assign(makers[0], "brand")
        styles = [
            one for one in texts if one.hint == "variety" or one.heading.meaning in {"type", "abv"}
        ]
        if styles and mapping.is_open("variety"):
            mapping.assign(max(styles, key=distinct_share), "variety")


def _is_stock_unit(cell: str) -> bool:
    """Detects `kg` or `bottles`, but not a recipe's measure that is also a name, such as `Eggs`."""
    return is_fixed(cell) or is_container(cell) or is_unspecific(cell)


def _has_words(column: Column) -> bool:
    return any(map(str.isalpha, "".join(column.filled)))


def _settle_delivery(mapping: TableMapping) -> None:
    _choose_shared(mapping)
    if mapping.is_open("amount"):
        for column in mapping.free("ordered")[:1]:
            mapping.ask_whether("amount", [column])
    for column in mapping.of("amount"):  # On invoices, `Amount` can also mean the line total.
        is_money = column.filled and all(value[-3:-2] in {".", ","} for value in column.filled)
        if (
            is_money
            and column.heading.name == ("amount",)
            and not (column.is_stated or column.unit)
        ):
            column.field = ""
            mapping.ask_whether("amount", [column], "total")
    mapping.require("amount", _likely_counts(mapping))
    _choose_totals(mapping)
    for name in ("discount", "currency"):
        mapping.choose(name, fits=_has_values)
    taxes = [one for one in mapping.free("tax") if one.filled and one.heading.is_leading]
    for column in () if mapping.of("tax") else taxes[:1]:
        mapping.assign(column, "tax")
    _choose_price(mapping)
    if not _has_total(mapping):  # Without a total, a missed discount would go unnoticed.
        for column in mapping.free("discount"):
            if column.filled:
                mapping.ask_whether("discount", [column])
        for column in mapping.of("discount"):
            if not column.is_stated and any(map(may_be_discounted, mapping.of("price"))):
                column.field = ""
                mapping.ask_whether("discount", [column], urgency="optional")


def _tax_basis(column: Column) -> str:
    """Returns `total` or `gross_total` if the header marks a net or gross total, otherwise ""."""
    words = tuple(word for word in words_of(column.header) if not names_currency(word))
    for field, wording in (("total", BEFORE_TAX), ("gross_total", WITH_TAX)):
        rest = without(words, wording)
        is_total = not rest or read_heading(" ".join(rest)).meaning in {"total", "value", "amount"}
        if rest != words and is_total:
            return field
    return ""


def _choose_totals(mapping: TableMapping) -> None:
    free = [one for one in mapping.of("") if one.filled and not one.is_stated]
    plain = [one for one in free if one.heading.meaning == "total" and not one.heading.label]
    marked = [one for one in free if _tax_basis(one)]
    for column in marked:
        field = _tax_basis(column)
        # `Net` alone may be a price or a total.
        if len(marked) + len(plain) == 1 and not column.heading.meaning:
            mapping.ask_whether(field, [column], "price")
        elif not mapping.of(field):
            mapping.assign(column, field)
            column.unit = column.unit or "".join(filter(names_currency, words_of(column.header)))
    if marked and mapping.of("total") and not mapping.of("gross_total") and len(plain) == 1:
        mapping.assign(plain[0], "gross_total")
    mapping.choose("total", fits=lambda column: bool(column.filled) and column not in marked)
    if not _has_total(mapping) and mapping.of("amount"):
        for column in mapping.free("amount")[:1]:  # On invoices, this often means the line total.
            mapping.ask_whether("total", [column])


def _has_total(mapping: TableMapping) -> bool:
    return not (mapping.is_open("total") and mapping.is_open("gross_total"))


def _choose_price(mapping: TableMapping) -> None:
    """Maps the price column. If there is a total, the price is only a cross-check: never ask."""
    if mapping.of("price"):
        return
    for column in mapping.free("cost", "price"):
        if priced_per(mapping, column):
            mapping.assign(column, "price")
            column.unit = "".join(filter(names_currency, _signs(mapping, column)))
            return
    asked = list(mapping.questions)
    mapping.choose("price", fits=_has_values)
    if _has_total(mapping):
        mapping.questions = asked
        return
    for column in mapping.of("price"):
        are_ones = all(value == "1" for one in mapping.of("amount") for value in one.filled)
        if not is_unit_price(column) and not are_ones:
            column.field = column.unit = ""
            mapping.ask_whether("price", [column], "total")


def is_unit_price(column: Column) -> bool:
    return column.heading.name in _PER_UNIT or column.heading.label.casefold().endswith(_EACH)


def header_says(column: Column, wording: frozenset[Words]) -> bool:
    """Returns whether the column's header contains one of these phrases."""
    return without(words_of(column.header), wording) != words_of(column.header)


def place_of(mapping: TableMapping, at: int) -> tuple[str, ...]:
    """Returns the cells that say where row `at` was counted, as opposed to when or by whom."""
    return tuple(
        one.values[at]
        for one in mapping.of("")
        if any(map(str.isalpha, one.values[at]))
        if one.heading.meaning == "section"
        or header_says(one, _PLACES)
        or words_of(one.values[at])[-1:] in _PLACES
    )


def undelivered_mark(mapping: TableMapping, at: int) -> str:
    """Returns a cell such as `Out of stock` in row `at`, or "". Next to a column of delivered
    amounts, such a cell is about the rest of the order."""
    if any(one.heading.meaning == "received" for one in mapping.of("amount")):
        return ""
    cells = (one.values[at] for one in mapping.of("") if not one.is_stated)
    return next(filter(names_undelivered, cells), "")


def names_undelivered(text: str) -> bool:
    """Detects a label for goods that did not arrive or stay: `Back order`, `Credit note 17`."""
    return tuple(filter(str.isalpha, words_of(text))) in _UNDELIVERED


def names_waste(text: str) -> bool:
    """Detects a label for goods that are not in stock: `Breakage and spills`, `To order`."""
    words = without(tuple(filter(str.isalpha, words_of(text))), _WASTE_FILLERS)
    return bool(words) and not without(words, _WASTE)


def mentions_absence(heading: str) -> bool:
    """Detects `## Notably missing`. Only a marked heading is judged by a part of its words."""
    return without(words_of(heading), _ABSENT) != words_of(heading)


def names_heading(text: str) -> bool:
    """Detects a line in a list that is no bottle: `Spirits:`, `## Gin`, `Back bar` or `Waste`."""
    is_room = bool(words_of(text)) and not without(words_of(text), _ROOMS)
    return is_room or names_waste(text) or text.endswith(":") or set(text.split(" ")[0]) == {"#"}


def is_sentence(text: str) -> bool:
    """Detects `This is what we have`, but not `We Are Rum` or `a bottle of dry vermouth.`"""
    words = text.partition("(")[0].replace("’", "'").split()
    plain = [word for word in words if word.islower()]
    if len(plain) < 2 or len(words) < 3 or has_number(words[0]):
        return False
    has_verb = not _SENTENCE_WORDS.isdisjoint([words[0].casefold(), *plain])
    punctuation_weight = 2 if words[-1][-1] in ".!?" else 0
    return has_verb or len(plain) + punctuation_weight >= _PROSE_WORDS_MIN


def may_be_discounted(price: Column) -> bool:
    """Detects `Net price`. `Price (net)` and `netto` usually mean only that tax is excluded."""
    return "net" in words_of(price.header.partition("(")[0])


def ask_about_tax(mapping: TableMapping) -> None:
    """Asks whether an unlabelled total includes tax, if there is tax data but no net price."""
    prices = mapping.of("price")
    is_open = header_says(prices[0], WITH_TAX) if prices else mapping.of("tax")
    if is_open and not mapping.of("gross_total"):
        for column in mapping.of("total"):
            if not column.is_stated and not _tax_basis(column):
                column.field = ""
                mapping.ask_whether("total", [column], "gross_total")


def _signs(mapping: TableMapping, column: Column) -> list[str]:
    return [word for word in column.heading.qualifier if not mapping.read_unit((word,), "quantity")]


def priced_per(mapping: TableMapping, column: Column) -> str:
    """Returns the unit in a header such as `Price per litre` or `€/kg`, otherwise ""."""
    signs = set(filter(names_currency, _signs(mapping, column)))
    words = tuple(one for one in without(column.heading.qualifier, BEFORE_TAX) if one not in signs)
    return mapping.read_unit(words, "quantity") or ""


STOCKTAKE: Final = Layout(
    (
        *_SHARED,
        Field("amount", _COUNTED, "quantity", is_vital=True, repeats=True, reads=_reads_as_count),
    ),
    ("ingredient", "amount"),
    _settle_stocktake,
    sheet_words=SHEET_WORDS["stock"],
)
SHELF: Final = Layout(
    (
        *(field for field in STOCKTAKE.fields if field.name != "barcode"),
        Field("abv", ("abv",), "number", is_vital=True, reads=has_number),
        Field("in_stock", (), "flag"),
        Field("variety", ()),
    ),
    STOCKTAKE.needed,
    _settle_shelf,
    sheet_words=SHEET_WORDS["stock"],
)
DELIVERY: Final = Layout(
    (
        *_SHARED,
        Field("amount", _RECEIVED, "quantity", is_vital=True, repeats=True, reads=has_number),
        Field("price", ("cost", "price"), "money", is_vital=True),
        Field("total", ("total|value",), "money", is_vital=True),
        Field("gross_total", (), "money"),
        Field("tax", ("tax",), "number"),
        Field("discount", ("discount",), "number", repeats=True),
        Field("currency", ("currency",)),
    ),
    ("ingredient", "amount"),
    _settle_delivery,
    takes_net_prices=True,
)


def is_menu(mapping: TableMapping) -> bool:
    """Returns whether the table looks like a menu: drinks with ingredients, or only prices."""
    meanings = {column.heading.meaning for column in mapping.columns if column.heading.is_leading}
    has_amount = mapping.of("amount") or any(
        one.field == "amount" and one.numbers for one in mapping.questions
    )
    return not any(column.is_stated for column in mapping.columns) and (
        {"product", "ingredient"} <= meanings
        or ({"product", "price"} <= meanings and not has_amount and len(mapping.columns) <= 2)
        or ({"product", "price", "section"} <= meanings and not has_amount)
    )
