"""The fields of a menu table, and the rules that map columns to them."""

import re
from typing import Final

from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.files.tables.column_mapping import SIZE_PRICE, Column, Field, Layout, TableMapping
from bitebyte.files.tables.columns import CONTENTS_COLUMNS, FLAGS, ON_SALE
from bitebyte.files.tables.corrections import list_items
from bitebyte.files.tables.headers import (
    SIZE_WORDS,
    UNIT_WORDS,
    Words,
    allergen_in,
    phrases,
    read_heading,
    words_of,
)
from bitebyte.files.vocabulary import word_list

_PLAIN: Final = (
    "glass",
    "method",
    "tags",
    "allergens",
    "choices",
    "menu_status",
    "ingredient_kind",
    *CONTENTS_COLUMNS,
)
_OF_RECIPES: Final = ("optional", "garnish", "substitutes", "servings")
LISTS: Final = ("tags", "allergens")
"""The fields whose numbered columns make one list."""
LINE_FLAGS: Final = ("optional", "garnish")
_FIELDS: Final = (
    Field("product", ("product", "recipe"), is_vital=True),
    Field(
        "price",
        ("price|selling price", "regular price", "sale price"),
        "money",
        is_vital=True,
        repeats=True,
    ),
    Field(SIZE_PRICE, (), "money", repeats=True),
    Field("section", ("section", "sections", "type")),
    Field("description", ("description", "note")),
    Field("size", ("variation", "option value", "size"), "quantity", repeats=True),
    Field("size_name", ("option name",), repeats=True),
    Field("surcharge", ("surcharge",), "money"),
    Field("parent", ("parent",)),
    Field("archived", ("archived",), "flag", repeats=True),
    Field("available", ("available",), "flag", repeats=True),
    Field("stock", ("stock|count|quantity|amount|measure",), "quantity"),
    Field("currency", ("currency",)),
    Field("ingredient", ("ingredient", "component code"), is_vital=True, repeats=True),
    Field(
        "amount",
        ("amount|quantity|component quantity", "measure"),
        "quantity",
        is_vital=True,
        repeats=True,
    ),
    Field("unit", ("unit",), repeats=True),
    Field("servings", ("servings",), "number", is_vital=True),
    Field("abv", ("abv",), "number", is_vital=True),
    Field("allergen", (), "flag", repeats=True),
    Field("garnish_text", ("garnish text", "garnish")),
    *(
        Field(name, (name,), repeats=name in {*LISTS, *LINE_FLAGS})
        for name in (*_PLAIN, "hours", *_OF_RECIPES[:3], "brand")
    ),
)

_CODE: Final = re.compile(r"[A-Z]{0,4}[-.# ]?[0-9][0-9 ./-]*")
_VOLUME: Final = re.compile(r"[0-9][0-9.,]* ?(?:ml|cl|dl|l|oz)", re.IGNORECASE)
_LAST_WORD: Final = re.compile(r"\s*[(\[]?\b\w+\.?[)\]]?$")
_NO_FLAGS: Final = frozenset({"1", "-", "o", "j", "s"})
"""A column of only these is a count, a size or a filler."""
_NEVER_FLAGS: Final = frozenset({*word_list("headers", "never_flags").split(", "), *LINE_FLAGS})
_ALLERGEN_HINTS: Final = phrases(word_list("headers", "allergen_hints"))
_SHELLFISH: Final = "crustaceans; molluscs"
_ROW_KINDS: Final = frozenset({"simple", "variable", "variation", "product", "variant", "grouped"})


def holds_codes(column: Column) -> bool:
    """Returns whether the column contains only item codes, regardless of its header."""
    return bool(column.filled) and all(map(_CODE.fullmatch, column.filled))


def choose_names(mapping: TableMapping, field: str) -> None:
    """Maps `field` to the column of names. If that has item codes, the description may be used."""
    mapping.choose(field, fits=lambda column: not holds_codes(column))
    if mapping.of(field) or mapping.is_asked(field):
        return
    described = [one for one in mapping.free("description") if one.heading.is_leading]
    numbered = [one for one in mapping.free("product") if not one.heading.qualifier]
    if described and numbered and numbered[0].header.casefold() != field:
        mapping.ask_which(field, [numbered[0], described[0]])
    elif described and not numbered:
        mapping.assign(described[0], field)
    else:
        mapping.choose(field)


def _settle(mapping: TableMapping) -> None:
    def is_used(column: Column) -> bool:
        """Ignores empty columns in a till's export, which includes every possible column."""
        return bool(column.filled) or not mapping.is_export

    choose_names(mapping, "product")
    mapping.choose("ingredient", fits=is_used)
    if not mapping.of("ingredient") and not mapping.is_asked("ingredient"):
        for column in mapping.free("recipe")[:1]:
            mapping.ask_whether("ingredient", column, "description")
    _choose_prices(mapping)
    mapping.choose("section", fits=lambda one: is_used(one) and not _names_row_kinds(one))
    mapping.choose("size", fits=lambda one: _may_be_sizes(mapping, one))
    if mapping.of("size"):
        mapping.choose("size_name", fits=is_used)
        mapping.choose("parent", fits=is_used)
        mapping.choose("surcharge", fits=is_used)
    _choose_flags(mapping)
    for name in ("description", "currency", "hours", *_PLAIN):
        mapping.choose(name, fits=lambda one: is_used(one) and not _is_price_of_size(one))
    mapping.choose("garnish_text", fits=_names_garnishes)
    mapping.choose("abv", fits=lambda one: is_used(one) and _may_be_strengths(one))
    if mapping.of("ingredient") or mapping.is_asked("ingredient"):
        _choose_recipes(mapping)
    else:
        _ask_about_quantities(mapping)
    if not (mapping.of("product") and (mapping.of("ingredient") or mapping.of("amount"))):
        sizes = [one for one in mapping.columns if not one.field and _is_price_of_size(one)]
        if len(sizes) > 1 and not mapping.of("price") and not mapping.is_asked("price"):
            mapping.ask_which("price", sizes)
        mapping.require("price")
    mapping.require("product")
    _choose_more_allergens(mapping)
    _ask_about_values(mapping)
    if not mapping.is_export:
        _ask_about_ignored(mapping)


def _ask_about_values(mapping: TableMapping) -> None:
    """Asks what each unknown word in a column such as `Status` or `Allergens` means."""
    named = [] if mapping.is_export else mapping.free("available", "archived")
    for column in (*mapping.of("available"), *mapping.of("archived"), *named):
        if not column.field and (column.heading.qualifier or holds_numbers(column)):
            continue
        unknown = (cell for cell in column.filled if cell.casefold() not in ON_SALE)
        field = column.field or column.heading.meaning
        mapping.ask_meanings(column, field, unknown, "available", "hidden")
    for column in (*mapping.of("optional"), *mapping.of("garnish")):
        unknown = (cell for cell in column.filled if cell.casefold() not in FLAGS)
        mapping.ask_meanings(column, column.field, unknown, "yes", "no")
    for column in mapping.of("allergens"):
        unknown = (item for item in list_items(";".join(column.filled)) if item not in ALLERGENS)
        mapping.ask_meanings(column, column.field, unknown, *ALLERGENS, _SHELLFISH, "", scope="~")


def suggests_allergens(header: str) -> bool:
    """Detects a header or JSON key such as `Allergen list` or `may_contain`."""
    meaning = read_heading(header).meaning
    has_hint = any((word,) in _ALLERGEN_HINTS for word in words_of(header))
    return meaning == "allergens" or (has_hint and not meaning)


def _choose_more_allergens(mapping: TableMapping) -> None:
    """Asks about columns such as `May contain`, which add to the column of allergens."""
    if mapping.is_asked("allergens"):
        return
    is_added_to = any(one.heading.meaning != "allergens" for one in mapping.of("allergens"))
    for column in mapping.free("", "allergens"):
        words = {word for cell in column.filled for word in words_of(cell)}
        if column.heading.meaning and not column.heading.qualifier:
            if is_added_to:
                mapping.assign(column, "allergens")
        elif words and (words <= set(ALLERGENS) or suggests_allergens(column.header)):
            mapping.ask_whether("allergens", column)


def _ask_about_ignored(mapping: TableMapping) -> None:
    """Asks about each remaining column that may change what guests get. A till's export has dozens
    of other flags, and its own for this purpose are known."""
    named = {one.number for one in mapping.columns if allergen_in(one.header)}
    asked = {number for question in mapping.questions for number in question.numbers}
    for column in mapping.of(""):
        if column.is_stated or column.number in asked or not column.filled:
            continue
        meaning, values = column.heading.meaning, {one.casefold() for one in column.filled}
        are_flags = values <= ON_SALE.keys() and not values <= _NO_FLAGS
        is_mark = values <= ON_SALE.keys() or (column.number in named and not holds_numbers(column))
        if meaning in {"allergens", "brand"} or (meaning == "optional" and mapping.of("amount")):
            mapping.ask_whether(meaning, column)
        elif named and is_mark and meaning in {"", "measure"}:
            mapping.ask_whether("allergens", column)
        elif (meaning in {"available", "archived"} and not holds_numbers(column)) or (
            are_flags and meaning not in _NEVER_FLAGS
        ):
            first, other = sorted(("available", "archived"), key=lambda field: field != meaning)
            mapping.ask_whether(first, column, other)


def _choose_prices(mapping: TableMapping) -> None:
    prices = mapping.free("price", "selling price")
    stated = mapping.of("price")
    if (
        all(one.size for one in stated)
        and len(prices + stated) > 1
        and all(map(_names_size, prices))
    ):
        for column in prices:
            mapping.assign(column, "price")
    for column in mapping.of("price") if len(mapping.of("price")) > 1 else ():
        column.size = column.size_name
    mapping.choose("price", fits=lambda column: not column.heading.is_numbered)
    if len(prices) > 1 and not mapping.of("price") and not mapping.is_asked("price"):
        mapping.ask_which("price", prices)
    if not mapping.of("price") and not mapping.is_asked("price"):
        for column in (*prices, *mapping.free("cost"))[:1]:
            if column.filled:
                mapping.ask_whether("price", column)


def _names_size(column: Column) -> bool:
    """Detects a size in a price header: `Price large`, `Price (glass)`, `Preis 0,5 l`."""
    return _is_size(column.heading.qualifier)


def _is_price_of_size(column: Column) -> bool:
    """Detects a wine list's price column: numbers under `Glass`, `Large` or `175 ml`."""
    return holds_numbers(column) and _is_size(words_of(column.header))


def _is_size(words: Words) -> bool:
    is_number = bool(words) and words[0][0].isdecimal()
    return words in SIZE_WORDS or words in UNIT_WORDS or (is_number and words[1:] in UNIT_WORDS)


def holds_numbers(column: Column) -> bool:
    """Returns whether the column has values and all of them, except dashes, start with a digit."""
    return {value[0].isdecimal() for value in column.filled if value.strip("-–")} == {True}


def ingredient_in_header(column: Column) -> str:
    """Returns the ingredient in a header such as `Gin (ml)`, or "" for any other header."""
    is_one = column.heading.meaning == "measure" and not column.heading.is_leading
    return _LAST_WORD.sub("", column.header) if is_one else ""


def _names_garnishes(column: Column) -> bool:
    """Tells a `Garnish` column of words ("Orange twist") from one that marks recipe lines."""
    if column.heading.meaning == "garnish text":
        return True
    flags = [FLAGS.get(one.casefold()) for one in column.filled]
    has_words = None in flags and True not in flags
    return has_words and not column.heading.is_numbered


def _may_be_strengths(column: Column) -> bool:
    """Rules out an `Alcohol` column of only 1 and 0, which means yes and no, not 1%."""
    return column.heading.is_leading and set(column.filled) - {"0"} != {"1"}


def _names_row_kinds(column: Column) -> bool:
    """Detects WooCommerce's `Type` column, which holds row types, not sections."""
    return bool(column.filled) and {one.casefold() for one in column.filled} <= _ROW_KINDS


def _may_be_sizes(mapping: TableMapping, column: Column) -> bool:
    """Returns whether the column can hold drink sizes. `Variant grams` cannot; nor, in a recipe
    table, can `Bottle size` or a `Volume` that is the only amount."""
    if not column.filled or (column.heading.meaning != "size" and column.heading.qualifier):
        return False
    if not mapping.of("ingredient") or column.heading.meaning != "size":
        return True
    has_amount = mapping.of("amount") or mapping.free("amount", "quantity", "measure")
    return bool(has_amount) and column.heading.name[0] not in {"bottle", "pack", "unit"}


def _choose_flags(mapping: TableMapping) -> None:
    def says_flags(column: Column) -> bool:
        return any(value.casefold() in ON_SALE for value in column.filled)

    for column in mapping.free("archived"):
        if says_flags(column) and (not column.heading.qualifier or column.heading.is_bracketed):
            mapping.assign(column, "archived")
    if mapping.of("available") and mapping.is_export:
        return
    location = [one.heading.label for one in mapping.of("price")]
    flags = [
        one
        for one in mapping.free("available", "hours")
        if says_flags(one) and (not one.heading.qualifier or mapping.is_export)
        if one.heading.is_leading
        and not any(value.isdecimal() and int(value[:9]) > 1 for value in one.filled)
    ]
    here = [one for one in flags if one.heading.label and one.heading.label in location]
    for column in flags:
        if not here or column in here or not column.heading.label:
            mapping.assign(column, "available")


def _choose_recipes(mapping: TableMapping) -> None:
    is_composite = any(one.heading.meaning == "component code" for one in mapping.of("ingredient"))
    mapping.choose(
        "amount", fits=lambda one: (one.heading.meaning == "component quantity") == is_composite
    )
    for name in ("unit", *_OF_RECIPES):
        mapping.choose(name)
    lists = [value for one in mapping.of("ingredient") for value in one.filled]
    if mapping.of("ingredient") and not any(re.search(r"[\d¼½¾]", value) for value in lists):
        if lists and not mapping.of("amount") and not mapping.is_asked("amount"):
            volumes = mapping.free("size")
            if volumes:
                mapping.ask_whether("amount", volumes[0])
            elif not mapping.of("ingredient")[0].is_stated:
                mapping.ask_whether("description", mapping.of("ingredient")[0])
                return
        mapping.require("amount")


def _ask_about_quantities(mapping: TableMapping) -> None:
    """Maps or asks about quantities in a table with no ingredient column: stock or serving size."""
    poured = [
        one for one in mapping.free("measure") if ingredient_in_header(one) and holds_numbers(one)
    ]
    if mapping.of("amount") and all(map(ingredient_in_header, mapping.of("amount"))):
        return
    if len(poured) > 1 and not mapping.is_export:
        mapping.ask_whether_all("amount", poured, "the amounts of the recipes' ingredients")
        return
    for column in mapping.free("unit"):
        if column.filled and all(map(_VOLUME.fullmatch, column.filled)) and not mapping.of("size"):
            mapping.assign(column, "size")
    own = {one.header.casefold() for one in mapping.free("amount", "unit")} == {"amount", "unit"}
    if mapping.of("amount") or (own and not any(one.filled for one in mapping.free("amount"))):
        mapping.require("ingredient")
        return
    asked = [
        one
        for one in mapping.free("stock", "count", "quantity", "amount", "measure")
        if one.filled and one.heading.is_leading and one.heading.name != ("new", "quantity")
        if mapping.of("price") and not allergen_in(one.header)
    ]
    for column in asked:
        unit = mapping.unit_of(column, "size") or ""
        is_volume = all(_VOLUME.fullmatch(value + unit) for value in column.filled)
        if (
            is_volume
            and column.heading.meaning not in {"stock", "count"}
            and not mapping.of("size")
        ):
            mapping.assign(column, "size")
    # WooCommerce has an `In stock?` flag as well as a `Stock` column.
    asked = [one for one in asked if not one.field and not one.header.endswith("?")]
    if asked and mapping.of("price") and not mapping.of("stock"):
        others = () if mapping.of("size") else ("size",)
        mapping.ask_whether("stock", asked[0], *others, blocks=False)
    if mapping.of("stock") or any(one.heading.meaning != "variation" for one in mapping.of("size")):
        mapping.choose("unit", fits=lambda one: all(words_of(v) in UNIT_WORDS for v in one.filled))


MENU: Final = Layout(_FIELDS, ("product", "price"), _settle)


def is_stocktake(mapping: TableMapping) -> bool:
    """Returns whether the table has no prices and a column that only stocktakes have."""
    meanings = {column.heading.meaning for column in mapping.columns}
    return (
        not any(column.is_stated for column in mapping.columns)
        and not mapping.of("price")
        and not meanings & {"price", "selling price"}
        and not (mapping.of("product") and mapping.of("ingredient"))
        and bool(meanings & {"product", "ingredient"})
        and bool(meanings & {"expected", "count", "stock"})
    )
