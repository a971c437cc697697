"""Finds the columns of a menu table that hold ingredients, their amounts and their units."""

import re
from collections.abc import Collection
from itertools import islice, takewhile
from typing import Final

from bitebyte.files.tables.cell_kinds import (
    has_number,
    is_amount,
    is_bare_number,
    is_flag,
    is_flag_word,
    is_measure,
    is_poured,
    is_prose,
    is_text,
    is_unit,
    mentions_ingredient,
    share,
)
from bitebyte.files.tables.column_fit import (
    filled_share,
    numbers_rows,
)
from bitebyte.files.tables.column_mapping import (
    IGNORE,
    Column,
    TableMapping,
    answer_for,
    quote_columns,
)
from bitebyte.files.tables.columns import FLAGS
from bitebyte.files.tables.headers import (
    kind_of,
    read_heading,
    words_of,
)
from bitebyte.measures.ingredient_text import split_ingredient, split_list

_LAST_WORD: Final = re.compile(r"\s*[(\[]?\b\w+\.?[)\]]?$")
_LEADING_NUMBER: Final = re.compile(r"[0-9]{1,4}")
_LINES_MAX: Final = 40
"""The recipe lines by which a column is judged."""
_LINE_WORDS_MAX: Final = 7
_UNITS: Final = ("ml", "cl", "oz", "g", "piece")


def ingredient_in_header(column: Column) -> str:
    """Returns the ingredient in a header such as `Gin (ml)`, or "" for any other header."""
    is_one = column.heading.meaning == "measure" and not column.heading.is_leading
    return _LAST_WORD.sub("", column.header) if is_one else ""


def reads_as_amount(cell: str) -> bool:
    """Words such as `some` are amounts that are still to finish, but `true` and `Gin` are none."""
    return has_number(cell) or not (is_flag_word(cell) or is_poured(cell))


def split_steps(column: Column, cell: str) -> tuple[str, list[str]]:
    """Separates the ingredients in a `Recipe` cell from the sentences on its other lines."""
    lines = cell.splitlines()
    if column.heading.meaning != "recipe" or len(lines) < 2:
        return cell, []
    listed, steps = list[str](), list[str]()
    for line in lines:
        is_step = _is_sentence(line.strip()) and not _is_measured(line)
        (steps if is_step else listed).append(line)
    return "\n".join(listed), steps


def _is_sentence(line: str) -> bool:
    return len(line.split()) > _LINE_WORDS_MAX or line.endswith(".")


def _lines(column: Column) -> list[str]:
    cells = (split_steps(column, cell)[0] for cell in column.evidence)
    lines = (line.strip() for cell in cells for line in split_list(cell))
    return list(islice(lines, _LINES_MAX))


def _is_measured(line: str) -> bool:
    found = split_ingredient(line)
    return is_measure(found.amount) and is_text(found.ingredient)


def has_own_amounts(column: Column) -> bool:
    return column.mostly(has_number) and share(_lines(column), _is_measured) >= 0.4


def holds_lists(column: Column) -> bool:
    return column.mostly(lambda cell: is_prose(cell) or len(list(split_list(cell))) > 1)


def lists_recipes(column: Column) -> bool:
    """Detects cells with several measured lines. One measure may be a size: `Dry, 330 ml`."""
    return column.mostly(lambda cell: sum(map(_is_measured, split_list(cell))) > 1)


def ingredient_fit(column: Column) -> float:
    """Recipe lines are short, and have a measure or name a common ingredient."""
    if column.heading.meaning not in {"", "ingredient", "recipe", "abv", "measure", "size"}:
        return 0
    if column.hint not in {"", "variety", "amount"}:
        return 0
    lines = _lines(column)
    if share(lines, _is_sentence) > 0.3:
        return 0
    if has_own_amounts(column):
        return 1.5
    if column.heading.meaning == "ingredient":
        return 1.2 if share(lines, is_text) > 0.5 else 0
    return 0.7 if share(lines, mentions_ingredient) >= 0.5 else 0


def amount_fit(column: Column) -> float:
    meaning, lines = column.heading.meaning, _lines(column)
    if (
        share(lines, is_amount) <= 0.5
        or column.number == 1
        or column.mostly(lambda cell: "%" in cell)
    ):
        return 0
    last = read_heading("".join(words_of(column.header)[-1:])).meaning  # `Alcohol amount`
    if column.hint == "amount" or {meaning, last} & {"amount", "quantity", "measure"}:
        return 1.1 + filled_share(column) / 2
    if column.hint or meaning not in {"", "size", "unit", "value", "ingredient"}:
        return 0
    if meaning or share(lines, is_measure) > 0.5:
        return 1
    return 0 if numbers_rows(column) else 0.4


def choose_ingredients(mapping: TableMapping) -> None:
    """Maps the columns whose headers say `Ingredient`, or asks about those that name one each."""

    def fits(column: Column) -> bool:
        heading = column.heading
        if heading.qualifier and not (heading.is_bracketed or heading.is_numbered):
            return False
        return bool(column.filled) or not mapping.is_export

    _choose_measured_recipes(mapping)
    mapping.choose(
        "ingredient",
        fits=fits,
        together=lambda columns: not any(column.mostly(is_prose) for column in columns),
    )
    named = mapping.of("ingredient")
    if len(named) == 1 and named[0].header and not named[0].is_stated:
        beside = takewhile(lambda column: not column.header, mapping.columns[named[0].number :])
        if more := [one for one in beside if not one.is_stated and one.mostly(is_text)]:
            message = f"do the ingredients continue in {quote_columns(more)}?"
            answers = [answer_for("ingredient", named + more), answer_for(IGNORE, more)]
            mapping.ask("unsure", "ingredient", more, message, answers, "needs_confirmation")
    if mapping.is_open("ingredient") and not mapping.of("amount") and not mapping.is_export:
        _ask_about_ingredient_headers(mapping)


def _choose_measured_recipes(mapping: TableMapping) -> None:
    """Maps the one `Ingredients` or `Recipe` column that has amounts."""
    rivals = [one for one in mapping.free("ingredient", "recipe") if one.filled]
    if mapping.of("ingredient") or any(one.heading.is_numbered for one in rivals):
        return
    if len(rivals) == 1:
        measured = [x for x in rivals if x.heading.meaning == "recipe" and has_own_amounts(x)]
    else:
        measured = [one for one in rivals if lists_recipes(one)]
    measured = list(filter(ingredient_fit, measured))
    if len(measured) == 1 and not any(has_own_amounts(x) for x in rivals if x not in measured):
        mapping.assign(measured[0], "ingredient")


def _ask_about_ingredient_headers(mapping: TableMapping) -> None:
    columns = [
        column
        for column in mapping.spare()
        if mentions_ingredient(column.header)
        or (column.header and column.heading.meaning in {"", "measure"} and not column.hint)
        if column.mostly(lambda cell: is_amount(cell) or is_flag(cell) or is_unit(cell))
    ]
    measured = [column for column in columns if ingredient_in_header(column)]
    if sum(kind_of(column.heading.qualifier[-1]) in _UNITS[:3] for column in measured) > 1:
        columns = [one for one in columns if one in measured or mentions_ingredient(one.header)]
        mapping.ask_whether("amount", columns)
    elif len(columns) > 1 and any(is_poured(column.header) for column in columns):
        mapping.ask_whether("amount", columns, urgency="needs_confirmation")


def without_repeats(columns: list[Column]) -> list[Column]:
    """Drops a column such as `Base spirit` whose ingredients the first column also lists."""

    def adds_to_first(column: Column) -> bool:
        rows = zip(column.values[:_LINES_MAX], columns[0].values, strict=False)
        repeats = [set(words_of(cell)) <= set(words_of(first)) for cell, first in rows if cell]
        return 3 * sum(repeats) <= len(repeats)

    return sorted(
        [columns[0], *filter(adds_to_first, columns[1:])], key=lambda column: column.number
    )


def _is_composite(mapping: TableMapping) -> bool:
    return any(one.heading.meaning == "component code" for one in mapping.of("ingredient"))


def choose_amounts(mapping: TableMapping, prices: Collection[Column]) -> None:
    """Maps the columns that go with the ingredients, by their headers, except likely `prices`."""
    names = mapping.of("ingredient")
    is_composite = _is_composite(mapping)

    is_measured = has_own_amounts(names[0])
    is_list = is_measured and lists_recipes(names[0])

    def fits(column: Column) -> bool:
        if is_list or column in prices:
            return False
        if mapping.unit_of(column, "amount") is None and (
            not column.heading.is_leading or len(names) > 1 or is_measured
        ):
            return False
        return (column.heading.meaning == "component quantity") == is_composite

    mapping.choose("amount", fits=fits, together=lambda _: len(names) > 1)
    mapping.choose(
        "unit", fits=lambda column: not column.mostly(is_amount), together=lambda _: len(names) > 1
    )
    for name in ("optional", "garnish", "substitutes", "servings"):
        mapping.choose(name)


def takes_column_unit(line: str, amount: str, ingredient: str) -> bool:
    """Returns whether a line's bare number is a measure, as in `Gin: 45` but not in `1 olive`."""
    return is_bare_number(amount) and (line.rstrip().endswith(amount) or is_poured(ingredient))


def ask_about_units(mapping: TableMapping) -> None:
    """Asks once for the unit of all the amounts that are bare numbers."""
    if not mapping.is_open("unit") or mapping.is_asked("amount") or _is_composite(mapping):
        return
    field = "amount" if mapping.of("amount") else "ingredient"
    columns = mapping.of(field)
    unitless = [column for column in columns if not column.unit]
    lines = [line for column in unitless for line in _lines(column) if line.strip("0.,")]
    if field == "amount":
        bare = [] if marks_ingredients(mapping) else list(filter(is_bare_number, lines))
    else:
        found = ((line, split_ingredient(line)) for line in lines)
        bare = [
            one.amount for line, one in found if takes_column_unit(line, one.amount, one.ingredient)
        ]
    if 2 * len(bare) <= len(lines):
        return
    units = [column for column in mapping.spare() if column.mostly(is_unit)]
    if units and field == "amount":
        mapping.ask_whether("unit", units[: len(columns)], urgency="needs_confirmation")
        return
    wholes = sorted(int(found[0]) if (found := _LEADING_NUMBER.match(n)) else 0 for n in bare)
    pour = wholes[len(wholes) * 2 // 3]  # A spirit's pour is about 45 ml, 4.5 cl or 1.5 oz.
    likely = "ml" if pour >= 15 else "cl" if pour >= 3 else "oz"
    fields = [f"{field}:{unit}" for unit in dict.fromkeys((likely, *_UNITS))]
    answers = [answer_for(name, unitless, among=columns) for name in (*fields, IGNORE)]
    message = f"which unit do numbers such as {bare[0][:12]} have in {quote_columns(unitless)}?"
    mapping.ask("unsure", fields[0], unitless, message, answers, "needs_confirmation")


def marks_ingredients(mapping: TableMapping) -> bool:
    """Detects a column for each ingredient that only says whether a drink has it."""
    return not mapping.of("ingredient") and all(
        not column.unit and all(cell.casefold() in FLAGS for cell in column.values)
        for column in mapping.of("amount")
    )
