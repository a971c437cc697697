"""Responses for a count or delivery line that fails a plausibility check, and its arithmetic."""

from typing import Annotated, TypedDict

from fastapi import Query

from bitebyte.api.schemas.quantities import QuantityAnswer, quantity_answer
from bitebyte.domain.inventory.stocktake import STOCKTAKE_LINES_MAX
from bitebyte.files.stock.amounts import QuantityBreakdown
from bitebyte.files.stock.plausibility import Doubt, DoubtKind
from bitebyte.files.stock.stock_table import StockLine, readable_unit
from bitebyte.measures.parser import format_amount_of

ConfirmedRows = Annotated[
    list[int],
    Query(
        default_factory=list[int],
        max_length=STOCKTAKE_LINES_MAX,
        description="A row of `doubts` that is right as it was read. Repeatable.",
    ),
]


class WorkingAnswer(TypedDict):
    """`count` of `unit`, times `per_case` and `size` where they are not null."""

    count: str
    unit: str
    per_case: int | None
    size: QuantityAnswer | None


class DoubtAnswer(TypedDict):
    """Why a line needs confirming. `cost`: that much usually costs `expected_minor`. `total`: the
    row's other figures give `expected_minor`. `amount`: the bar usually has about `usual`.
    `repeated`: an earlier row counts the same ingredient."""

    row: int
    name: str
    kind: DoubtKind
    quantity: QuantityAnswer
    parts: list[WorkingAnswer]
    cost_minor: int | None
    expected_minor: int | None
    usual: QuantityAnswer | None


def doubt_answer(line: StockLine, doubt: Doubt) -> DoubtAnswer:
    return {
        "row": line.row,
        "name": line.item.name,
        "kind": doubt.kind,
        "quantity": readable_answer(line.quantity.base, line),
        "parts": [working_answer(part) for part in line.parts],
        "cost_minor": line.cost_minor,
        "expected_minor": doubt.expected if doubt.kind in {"cost", "total"} else None,
        "usual": readable_answer(doubt.expected, line) if doubt.kind == "amount" else None,
    }


def working_answer(part: QuantityBreakdown) -> WorkingAnswer:
    size = part.size
    return {
        "count": format_amount_of(part.count),
        "unit": part.unit,
        "per_case": part.per_case or None,
        "size": size and quantity_answer(size.base, size.base_unit, size.unit),
    }


def readable_answer(base: int, line: StockLine) -> QuantityAnswer:
    return quantity_answer(base, line.item.base_unit, readable_unit(base, line.item))
