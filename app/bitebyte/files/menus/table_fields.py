"""The fields of a menu table, and the rules that map columns to them."""

import re
from collections.abc import Callable
from functools import partial
from typing import Final

from msgspec.structs import replace

from bitebyte.files.menus.details_text import read_cells
from bitebyte.files.menus.flag_columns import (
    ask_about_flags,
    choose_allergens,
    choose_flags,
    choose_more_allergens,
)
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.files.menus.price_columns import (
    ask_about_sizes,
    choose_prices,
    is_price_of_size,
    price_fit,
    reads_as_price,
    size_prices,
)
from bitebyte.files.menus.recipe_columns import (
    amount_fit,
    ask_about_units,
    choose_amounts,
    choose_ingredients,
    has_own_amounts,
    holds_lists,
    ingredient_fit,
    lists_recipes,
    reads_as_amount,
    without_repeats,
)
from bitebyte.files.menus.recipe_yield import read_servings
from bitebyte.files.tables.cell_kinds import (
    is_flag_word,
    is_name,
    is_prose,
    is_text,
    is_unit,
)
from bitebyte.files.tables.column_fit import (
    Fit,
    best_assignment,
    choose_names,
    distinct_share,
    filled_share,
    name_fit,
    settle_names,
)
from bitebyte.files.tables.column_mapping import (
    SIZE_PRICE,
    Column,
    Field,
    Layout,
    TableMapping,
)
from bitebyte.files.tables.columns import COLUMNS, CONTENTS_COLUMNS, FLAGS
from bitebyte.files.tables.headers import (
    SHEET_WORDS,
    UNIT_WORDS,
    allergen_in,
    read_heading,
    words_of,
)


def _reads_as_detail(field: str, cell: str) -> bool:
    try:
        read_cells({field: cell})
    except DetailsError:
        return False
    return True


_PLAIN: Final = (
    "glass",
    "method",
    "tags",
    "allergens",
    "choices",
    "menu_status",
    "ingredient_kind",
    "ingredient_as_written",
    *CONTENTS_COLUMNS,
)
_DETAILS: Final = ("abv", "hours", "glass", "tags")
"""The details whose column is left out if most of its cells cannot be read."""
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
        reads=reads_as_price,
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
        reads=reads_as_amount,
    ),
    Field("unit", ("unit",), repeats=True),
    Field("servings", ("servings",), "number", is_vital=True, reads=read_servings),
    Field("abv", ("abv",), "number", is_vital=True, reads=partial(_reads_as_detail, "abv")),
    Field("allergen", (), "flag", repeats=True),
    Field("garnish_text", ("garnish text", "garnish")),
    *(
        Field(
            name,
            (name,),
            repeats=name in {*LISTS, *LINE_FLAGS},
            reads=partial(_reads_as_detail, name) if name in _DETAILS else None,
        )
        for name in (*_PLAIN, "hours", *LINE_FLAGS, "substitutes", "brand")
    ),
)

_VOLUME: Final = re.compile(r"[0-9][0-9.,]* ?(?:ml|cl|dl|l|oz)", re.IGNORECASE)
_SECTIONS: Final = frozenset({"section", "sections", "type"})
_ROW_KINDS: Final = frozenset({"simple", "variable", "variation", "product", "variant", "grouped"})


def _settle(mapping: TableMapping) -> None:
    _choose_by_headers(mapping)
    _suggest_by_values(mapping)
    if mapping.is_open("ingredient") and mapping.is_open("amount"):
        _ask_about_quantities(mapping)
    ask_about_units(mapping)
    ask_about_sizes(mapping)
    choose_more_allergens(mapping)  # Before the texts, because allergens repeat as sections do.
    _suggest_texts(mapping)
    for name in filter(mapping.is_open, _DETAILS):
        mapping.ask_about_unreadable(name, (), "optional")
    for name in filter(mapping.is_open, ("amount", "servings") if mapping.of("ingredient") else ()):
        mapping.ask_about_unreadable(name, (), "blocks")
    ask_about_flags(mapping)


def _choose_by_headers(mapping: TableMapping) -> None:
    def is_used(column: Column) -> bool:
        """Ignores empty columns in a till's export, which includes every possible column."""
        return bool(column.filled) or not mapping.is_export

    def describes_drink(column: Column) -> bool:
        return is_used(column) and not _describes_lines(mapping, column)

    choose_names(mapping, "product")
    choose_ingredients(mapping)
    choose_allergens(mapping)
    choose_prices(mapping)
    mapping.choose("section", fits=lambda one: describes_drink(one) and not _names_row_kinds(one))
    for column in mapping.spare()[:1] if mapping.is_open("section") else ():
        if _holds_only_headings(mapping, column):
            mapping.assign(column, "section")
    mapping.choose("size", fits=lambda one: _may_be_sizes(mapping, one))
    if mapping.of("size"):
        mapping.choose("size_name", fits=is_used)
        mapping.choose("parent", fits=is_used)
        mapping.choose("surcharge", fits=is_used)
    choose_flags(mapping)
    mapping.choose("description", fits=describes_drink)
    if mapping.is_open("price") and mapping.is_open("ingredient"):
        for column in mapping.of("description"):
            if not column.is_stated and lists_recipes(column):
                mapping.ask_whether("ingredient", [column], "description")
    for name in ("currency", "hours", *_PLAIN):
        mapping.choose(name, fits=lambda one: is_used(one) and not is_price_of_size(one))
    _choose_steps(mapping)
    mapping.choose("garnish_text", fits=_names_garnishes)
    _choose_abv(mapping, describes_drink)
    if mapping.of("ingredient"):
        choose_amounts(mapping, size_prices(mapping))


def _choose_abv(mapping: TableMapping, describes_drink: Callable[[Column], bool]) -> None:
    mapping.choose("abv", fits=lambda one: describes_drink(one) and _may_be_strengths(one))
    for column in mapping.spare():
        # Only its cells tell whether `Vol.` is a strength or a size.
        is_abv = words_of(column.header) == ("vol",) and column.mostly(lambda cell: "%" in cell)
        if is_abv and mapping.is_open("abv") and describes_drink(column):
            mapping.assign(column, "abv")


def _choose_steps(mapping: TableMapping) -> None:
    """Takes a column such as `Instructions` as the method without asking. If it were left out, a
    label would rule out the foods that it names."""
    steps = [column for column in mapping.spare() if column.hint == "method"]
    if len(steps) == 1 and mapping.is_open("method") and _method_fit(steps[0]):
        mapping.assign(steps[0], "method")


def _suggest_by_values(mapping: TableMapping) -> None:
    """Asks about the likeliest columns for the name, price and recipe, where no header says."""
    is_priced, lines = not mapping.is_open("price"), mapping.of("ingredient")
    has_recipes = not (mapping.is_open("ingredient") and mapping.is_open("amount"))
    has_units = any(column.mostly(is_unit) for column in mapping.spare())
    fits: dict[str, Fit] = {
        "product": name_fit,
        "section": _section_fit,
        # Among recipes, a bare number is rarely a price. In a price list, `Gin` is rarely a recipe.
        "price": lambda column: price_fit(column) - has_recipes,
    }
    if not has_recipes:
        fits["ingredient"] = lambda column: ingredient_fit(column) - is_priced
    if not any(has_own_amounts(column) for column in lines):
        is_list = any(map(holds_lists, lines))
        fits["amount"] = lambda column: amount_fit(column) * (2 if has_units else 1) - is_list
    likely = best_assignment(mapping, fits, {"amount": "ingredient"})
    settle_names(mapping, "product", likely.get("product", ()))
    if mapping.is_open("price"):
        mapping.ask_about_unreadable("price", likely.get("price", ()), "blocks")
    if "ingredient" in likely:
        columns = without_repeats(
            [one for one in likely["ingredient"] if one not in likely.get("product", [])[:1]]
        )
        mapping.ask_whether(
            "ingredient", columns, urgency="needs_confirmation" if is_priced else "blocks"
        )
    elif "price" in likely and not has_recipes:
        mapping.require("price", likely["price"])
    elif "price" in likely and mapping.is_open("price"):
        mapping.ask_whether("price", likely["price"][:1], urgency="needs_confirmation")
    if lines and "amount" in likely:
        columns = sorted(likely["amount"][: len(lines)], key=lambda column: column.number)
        mapping.ask_whether("amount", columns, urgency="needs_confirmation")
    if not lines and any(
        column.heading.name or not column.header for column in mapping.of("amount")[:1]
    ):
        mapping.require("ingredient")


def _holds_only_headings(mapping: TableMapping, column: Column) -> bool:
    """Detects a first column of names that each stand alone in their row, whatever its header."""
    rows = [at for at, cell in enumerate(column.values) if cell]
    others = [other for other in mapping.columns if other is not column]
    return (
        any(other.field and other.number > column.number for other in others)
        and column.mostly(is_name)
        and rows[:1] == [0]
        and not any(other.values[at] for at in rows for other in others)
    )


def _section_fit(column: Column) -> float:
    """Sections are short names that repeat."""
    said = column.heading.meaning if column.heading.meaning in _SECTIONS else column.hint
    if not column.mostly(is_name) or column.mostly(is_prose) or column.mostly(is_unit):
        return 0
    if said in _SECTIONS:
        return 1
    is_repeated = distinct_share(column) <= 0.7 and len(set(column.evidence)) > 1
    return 0.4 if is_repeated and not said and not column.heading.meaning else 0


def _description_fit(column: Column) -> float:
    said = column.hint or column.heading.meaning
    if said not in {"", "description", "note", "recipe"} or not column.mostly(is_text):
        return 0
    if said or column.mostly(is_prose):
        return 0.9 if said else 0.6
    has_phrases = column.mostly(lambda cell: " " in cell and not cell.istitle())
    return 0.3 if (has_phrases or not column.header) and filled_share(column) > 0.5 else 0


def _method_fit(column: Column) -> float:
    is_named = column.hint == "method" or column.heading.meaning in {"method", "recipe"}
    return is_named and column.mostly(is_text)


def _suggest_texts(mapping: TableMapping) -> None:
    """Offers columns for the section, description and method. The user must answer only if the
    header hints at a section, sentences would be lost, or the table's headers are unknown or
    missing."""
    if not mapping.of("product") or mapping.is_asked("ingredient"):
        return
    is_foreign = not any(one.header and one.heading.name for one in mapping.columns)
    fits: dict[str, Fit] = {
        "section": _section_fit,
        "description": _description_fit,
        "method": _method_fit,
    }
    for field, (column, *_) in best_assignment(mapping, fits, {}).items():
        if not _describes_lines(mapping, column) and not _names_row_kinds(column):
            matters = is_foreign or (field == "section" and _section_fit(column) == 1)
            has_sentences = field == "description" and column.mostly(is_prose)
            matters = matters or (has_sentences and not mapping.is_export)
            if matters or has_sentences or not mapping.is_export:
                mapping.ask_whether(
                    field, [column], urgency="needs_confirmation" if matters else "optional"
                )


def _describes_lines(mapping: TableMapping, column: Column) -> bool:
    """Detects a column such as `Type` or `ABV` that is about each row's ingredient, because it
    differs within most drinks."""
    if len(mapping.of("ingredient")) != 1 or not mapping.of("product"):
        return False
    if column.header in COLUMNS:
        return False
    name, first, described, varying = "", "", set[str](), set[str]()
    for title, cell in zip(mapping.of("product")[0].values, column.values, strict=True):
        if title and title != name:
            name, first = title, cell
        if cell:
            described.add(name)
            if cell != first:
                varying.add(name)
    return 2 * len(varying) > len(described)


def _names_garnishes(column: Column) -> bool:
    """Tells a `Garnish` column of words ("Orange twist") from one that marks recipe lines."""
    if column.heading.meaning == "garnish text":
        return True
    flags = [FLAGS.get(one.casefold()) for one in column.filled]
    has_words = None in flags and True not in flags
    return has_words and not column.heading.is_numbered


def _may_be_strengths(column: Column) -> bool:
    """Rules out an `Alcohol` column of only 1 and 0, which means yes and no, not 1%, and an
    `Alcohol amount`."""
    is_poured = read_heading(column.heading.label).meaning in {"amount", "measure"}
    return not is_poured and column.heading.is_leading and set(column.filled) - {"0"} != {"1"}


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


def _ask_about_quantities(mapping: TableMapping) -> None:
    """Maps or asks about quantities in a table with no ingredient column: stock or serving size."""
    for column in mapping.free("unit"):
        if column.filled and all(map(_VOLUME.fullmatch, column.filled)) and not mapping.of("size"):
            mapping.assign(column, "size")
    own = {one.header.casefold() for one in mapping.free("amount", "unit")} == {"amount", "unit"}
    if own and not any(one.filled for one in mapping.free("amount")):
        mapping.require("ingredient")
        return
    asked = [
        one
        for one in mapping.free("stock", "count", "quantity", "amount", "measure")
        if one.filled and one.heading.is_leading and one.heading.name != ("new", "quantity")
        if mapping.of("price") and not allergen_in(one.header) and not one.mostly(is_flag_word)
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
        mapping.ask_whether("stock", asked[:1], *others, urgency="optional")
    if mapping.of("stock") or any(one.heading.meaning != "variation" for one in mapping.of("size")):
        mapping.choose("unit", fits=lambda one: all(words_of(v) in UNIT_WORDS for v in one.filled))


MENU: Final = Layout(_FIELDS, ("product", "price"), _settle, sheet_words=SHEET_WORDS["menu"])


def read_own_keys(mapping: TableMapping) -> None:
    """Lets a program's JSON list be read by its `name` and `price`, whatever other keys it has. A
    person is still asked about those, and anyone about allergens."""
    own = {"name": "product", "price": "price"}
    if not mapping.is_blocked or all(column.header != "name" for column in mapping.columns):
        return
    for column in mapping.columns:
        if (field := own.get(column.header)) and not (column.is_stated or mapping.of(field)):
            mapping.assign(column, field)
    if mapping.of("product"):
        mapping.questions = [
            replace(question, urgency="needs_confirmation")
            if question.blocks and not question.field.startswith("allergen")
            else question
            for question in mapping.questions
        ]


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
