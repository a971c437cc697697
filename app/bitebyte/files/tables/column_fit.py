"""Scores columns by their values, and assigns them to the fields that no header names.

A fit is 0 for a column that cannot be the field, and about 1 for a typical one. The weights only
order the suggestions: unless one column of names is far ahead, the user is asked.
"""

from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise, product
from typing import Final

from bitebyte.files.tables.cell_kinds import is_code, is_name, is_prose, is_unit, share
from bitebyte.files.tables.column_mapping import Column, TableMapping

Fit = Callable[[Column], float]

_RIVALS_MAX: Final = 3
"""The columns tried for each field, which bounds the search to 4 ** fields assignments."""
_CLEAR_LEAD: Final = 1.4
_DOUBTFUL_FIT: Final = 0.4
_LEFT_BIAS: Final = 0.97
"""Of two similar columns, the important one tends to come first."""
_NAME_WEIGHTS: Final = {
    **dict.fromkeys(("product", "name"), 1.5),
    **dict.fromkeys(("", "measure", "abv", "recipe", "ingredient", "description"), 1.0),
    "variety": 0.7,
    **dict.fromkeys(("brand", "type", "section"), 0.5),
}
"""By the header's hint or meaning. `Bottle` and `Alcohol` may well head a column of names."""


def holds_codes(column: Column) -> bool:
    """Returns whether the column contains only item codes, regardless of its header."""
    return bool(column.filled) and all(map(is_code, column.filled))


def holds_numbers(column: Column) -> bool:
    """Returns whether the column has values and all of them, except dashes, start with a digit."""
    return {value[0].isdecimal() for value in column.filled if value.strip("-–")} == {True}


def numbers_rows(column: Column) -> bool:
    """Detects 1, 2, 3. In the first column, the numbers may start anywhere."""
    cells = column.filled
    is_first = column.number == 1
    if len(cells) < 3 - is_first or not all(cell.isdecimal() and len(cell) < 10 for cell in cells):
        return False
    steps = sum(int(below) - int(cell) == 1 for cell, below in pairwise(cells))
    return (is_first or int(cells[0]) <= 1) and steps >= 0.75 * (len(cells) - 1)


def distinct_share(column: Column) -> float:
    return len(set(column.evidence)) / max(len(column.evidence), 1)


def filled_share(column: Column) -> float:
    return 1 - column.values.count("") / max(len(column.values), 1)


def name_fit(column: Column) -> float:
    """Names are short, distinct and in every row."""
    cells = column.evidence
    if not column.mostly(is_name):
        return 0
    unlike = share(cells, lambda cell: is_prose(cell) or "_" in cell or is_unit(cell))
    said = column.hint or column.heading.meaning
    if said in {"name", "variety"} and column.heading.name:  # `Food type`, `Spirit name`
        said = column.heading.meaning
    weight = _NAME_WEIGHTS.get(said, 0.2)
    return weight * (1 - unlike / 2) * (1 + distinct_share(column)) * (1 + filled_share(column)) / 4


def ranked(columns: Sequence[Column], fit: Fit) -> dict[Column, float]:
    """Returns the columns that fit at all, with their fits, best first."""
    fitting = [(column, score) for column in columns if (score := fit(column)) > 0]
    scores = {column: score * _LEFT_BIAS**at for at, (column, score) in enumerate(fitting)}
    return dict(sorted(scores.items(), key=lambda entry: -entry[1]))


def best_assignment(
    mapping: TableMapping, fits: Mapping[str, Fit], needs: Mapping[str, str]
) -> dict[str, list[Column]]:
    """Shares out the spare columns among the open fields for the highest total fit, with a name if
    possible. A field gets a column only if the field that it `needs` has one. Returns each field's
    column, followed by the other columns that fit it."""
    spare, name = mapping.spare(), mapping.layout.needed[0]
    scores = {field: ranked(spare, fit) for field, fit in fits.items() if mapping.is_open(field)}
    choices = ([*list(columns)[:_RIVALS_MAX], None] for columns in scores.values())
    assignments = (
        {field: column for field, column in zip(scores, columns, strict=True) if column}
        for columns in product(*choices)
    )

    def is_valid(chosen: dict[str, Column]) -> bool:
        lacking = {needs[field] for field in chosen if field in needs} - chosen.keys()
        return len(set(chosen.values())) == len(chosen) and all(map(mapping.of, lacking))

    def total(chosen: dict[str, Column]) -> tuple[bool, float]:
        return name in chosen, sum(scores[field][column] for field, column in chosen.items())

    best = max(filter(is_valid, assignments), key=total)
    return {field: list(dict.fromkeys([column, *scores[field]])) for field, column in best.items()}


def choose_names(mapping: TableMapping, field: str) -> None:
    """Maps `field` to the column whose header says that it has the names. If that has item codes,
    the description may be used. Anything less certain is left to `settle_names`."""

    def is_titled(column: Column) -> bool:
        return not column.heading.qualifier or column.heading.is_bracketed

    mapping.choose(field, fits=lambda column: is_titled(column) and not holds_codes(column))
    for question in [one for one in mapping.questions if one.field == field]:
        rivals = [mapping.columns[number - 1] for number in question.numbers]
        if len(rivals) > 1:
            mapping.questions.remove(question)
            mapping.ask_which(field, list(dict.fromkeys([*ranked(rivals, name_fit), *rivals])))
    if not mapping.is_open(field):
        return
    described = [one for one in mapping.free("description") if one.heading.is_leading]
    numbered = [one for one in mapping.free("product") if not one.heading.qualifier]
    likely = [
        column
        for column, fit in ranked(mapping.spare(), name_fit).items()
        if not described or (column.number <= described[0].number and fit > 2 * _DOUBTFUL_FIT)
    ]
    if any(column.heading.meaning == "product" or column.hint == "name" for column in likely[:1]):
        return
    if described and numbered and numbered[0].header.casefold() != field:
        mapping.ask_which(field, [described[0], numbered[0]])
    elif described and not numbered:
        if likely[:1] in ([], described[:1]):
            mapping.assign(described[0], field)
            # An invoice calls its names descriptions, but a menu has both.
            if field == "product" or described[0].mostly(is_prose):
                mapping.ask_which(field, described[:1], "needs_confirmation")
        elif not described[0].mostly(is_prose):
            mapping.assign(described[0], field)
            mapping.ask_which(field, [likely[0], described[0]], "needs_confirmation")
    else:
        mapping.choose(field, fits=is_titled)


def has_clear_lead(likely: Sequence[Column]) -> bool:
    return name_fit(likely[0]) >= _CLEAR_LEAD * max([_DOUBTFUL_FIT, *map(name_fit, likely[1:])])


def settle_names(mapping: TableMapping, field: str, likely: Sequence[Column]) -> None:
    """Takes the first of the `likely` columns for the names if it is far ahead, and otherwise asks.
    It also asks if no header is known, because the file may be about something else."""
    if likely and has_clear_lead(likely) and any(one.heading.meaning for one in mapping.columns):
        mapping.assign(likely[0], field)
    mapping.require(field, likely)
