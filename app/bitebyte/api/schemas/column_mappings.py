"""The mapping of an uploaded table's columns to fields, as query parameters and in responses."""

from collections.abc import Sequence
from itertools import accumulate
from typing import Annotated, Final, TypedDict

from fastapi import Depends, Query
from pydantic import StringConstraints

from bitebyte.api.schemas.copying import copy_fields
from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX
from bitebyte.files.money.decimal_numbers import DecimalSign
from bitebyte.files.tables.column_mapping import (
    COLUMNS_MAX,
    MappingOverrides,
    Question,
    QuestionKind,
    TableMapping,
)
from bitebyte.files.tables.sheets import Row

STATEMENT_LENGTH_MAX: Final = DESCRIPTION_LENGTH_MAX + 20
"""A correction can hold a whole description."""
CELLS_SHOWN_MAX: Final = 200_000
"""The longest table, with the forty columns of a till's export."""


async def _stated(
    column: Annotated[
        list[Annotated[str, StringConstraints(max_length=STATEMENT_LENGTH_MAX)]],
        Query(
            default_factory=list[str],
            max_length=COLUMNS_MAX,
            description="Maps a column of a table: `HEADER=FIELD`, `HEADER=FIELD:UNIT` or"
            " `HEADER=ignore`. `#3` stands for the third column. In a menu, `#3=size_price:Glass`"
            " is a size's price and `#3=allergen:milk` marks one allergen."
            " Also corrects the table, in the"
            " order given: `#3@7=NEW` the cell in row 7, `#3:OLD=NEW` every cell with that value,"
            " and `#3~OLD=NEW` every such item in a list. Repeatable.",
            examples=[["Sales Price=price"]],
        ),
    ],
    decimal: Annotated[
        DecimalSign | None,
        Query(description="A table's decimal separator, if numbers such as `1.500` are ambiguous."),
    ] = None,
    sheet: Annotated[
        int | None, Query(ge=1, description="The position of the workbook's sheet to read.")
    ] = None,
    header_row: Annotated[
        int | None, Query(ge=0, description="The row of a table's header, or 0 if it has none.")
    ] = None,
) -> MappingOverrides:
    return MappingOverrides(tuple(column), decimal, sheet, header_row)


StatedMapping = Annotated[MappingOverrides, Depends(_stated)]


class MappedColumnAnswer(TypedDict):
    """A column of the file. `field` is null if it is ignored; `unit` applies to all its values,
    or is the allergen that they mark. `size` is set if they are the prices of one size."""

    number: int
    header: str
    field: str | None
    unit: str | None
    samples: list[str]
    size: str | None


class MappingOptionAnswer(TypedDict):
    """One answer to a question: upload again with these `column`, `decimal` and `sheet` parameters.
    It maps the columns `numbers` to `field`, or reads a question's `value` as `field`."""

    field: str
    numbers: list[int]
    column: list[str]
    decimal: DecimalSign | None
    sheet: int | None


class MappingQuestionAnswer(TypedDict):
    """A question about the columns `numbers` that the user must decide. If its `kind` is `value`,
    it asks what `value` means there. The first option is the suggestion. A person should answer a
    `required` question before importing, even if the response has a result."""

    kind: QuestionKind
    field: str
    numbers: list[int]
    message: str
    required: bool
    value: str
    options: list[MappingOptionAnswer]


class TableRowAnswer(TypedDict):
    """A row of the file, with the corrections applied. The first cell is in column 1."""

    row: int
    cells: list[str]


class MappingAnswer(TypedDict):
    """How the columns of a table were read. `fields` are those that a column can be mapped to.
    Several columns can share a `repeatable` one. `rows` has the data and ends after 200,000 cells.
    `top_rows` has the sheet's first 50 rows, uncorrected. `header_row` is 0 if there is no header.
    `sheet` is a position in `sheets`, starting at 1."""

    columns: list[MappedColumnAnswer]
    fields: list[str]
    questions: list[MappingQuestionAnswer]
    rows: list[TableRowAnswer]
    repeatable: list[str]
    sheets: list[str]
    sheet: int | None
    header_row: int
    top_rows: list[TableRowAnswer]


def mapping_answer(mapping: TableMapping) -> MappingAnswer:
    return {
        "columns": [
            {
                "number": column.number,
                "header": column.header,
                "samples": column.samples,
                "field": column.field or None,
                "unit": column.unit or None,
                "size": column.size or None,
            }
            for column in mapping.columns
            if column.header or any(column.values)
        ],
        "fields": [field.name for field in mapping.layout.fields],
        "questions": [_question_answer(question) for question in mapping.questions],
        "rows": _row_answers(mapping.rows),
        "repeatable": [field.name for field in mapping.layout.fields if field.repeats],
        "sheets": list(mapping.source.sheets),
        "sheet": mapping.source.sheet,
        "header_row": mapping.source.header_row,
        "top_rows": _row_answers(mapping.source.top_rows),
    }


def _row_answers(rows: Sequence[Row]) -> list[TableRowAnswer]:
    totals = accumulate(len(row.cells) for row in rows)
    return [
        {"row": row.number, "cells": list(row.cells)}
        for row, total in zip(rows, totals, strict=True)
        if total <= CELLS_SHOWN_MAX
    ]


def _question_answer(question: Question) -> MappingQuestionAnswer:
    return {
        **copy_fields(MappingQuestionAnswer, question),
        "required": question.urgency != "optional",
        "options": [
            {
                "field": answer.field,
                "numbers": list(answer.numbers),
                "column": list(answer.stated.columns),
                "decimal": answer.stated.decimal,
                "sheet": answer.stated.sheet,
            }
            for answer in question.answers
        ],
    }
