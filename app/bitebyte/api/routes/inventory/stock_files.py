"""The staff route that parses a stocktake or delivery file."""

from typing import Annotated, TypedDict

from fastapi import Query, Request

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices, limit_rate
from bitebyte.api.http.routing import Routes
from bitebyte.api.http.strict_route import UploadRoute
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.ingredients import ReceivedAheadAnswer, received_ahead_answer
from bitebyte.api.schemas.column_mappings import MappingAnswer, StatedMapping, mapping_answer
from bitebyte.api.schemas.file_entries import FileEntriesAnswer, entries_answer
from bitebyte.api.schemas.file_errors import ImportErrorAnswer, error_answers
from bitebyte.api.schemas.inventory.name_matches import NameMatchAnswer, match_answers
from bitebyte.api.schemas.inventory.plausibility import (
    ConfirmedRows,
    DoubtAnswer,
    WorkingAnswer,
    doubt_answer,
    readable_answer,
    working_answer,
)
from bitebyte.api.schemas.quantities import QuantityAnswer, quantity_answer
from bitebyte.domain.inventory.ingredient_details import spelled_unit
from bitebyte.files.stock.stock_table import StockFileKind, StockLine
from bitebyte.files.text.code_pages import CodePage
from bitebyte.service.inventory.stock_files import StockPreview
from bitebyte.service.kernel.reads import At

router = Routes("stock", route_class=UploadRoute)

_FILE_DOC = {
    "required": True,
    "description": "CSV, JSON or a workbook, at most 8 MiB and 5,000 rows.",
    "content": {
        "text/csv": {"schema": {"type": "string"}, "example": "ingredient,amount,unit\nGin,2,l\n"}
    },
}


class StockFileLineAnswer(ReceivedAheadAnswer):
    """One ingredient in the file. `ingredient_id`, `amount`, `unit` and `cost_minor` (the line
    total) can be sent as a count or as a delivery line. `working` shows the arithmetic, as in `2
    cases × 24 × 330 ml = 15.84 l, 18.00 a case`; `parts`, `total` and `unit_cost_minor` are its
    figures. Send `precision_base` with a count, so that one in packs is not taken as exact."""

    row: int
    rows: list[int]
    ingredient_id: str
    name: str
    typed: str
    amount: str
    unit: str
    cost_minor: int | None
    quantity: QuantityAnswer
    on_hand: QuantityAnswer
    working: str
    parts: list[WorkingAnswer]
    total: QuantityAnswer
    unit_cost_minor: int | None
    precision_base: int


class StockFileAnswer(TypedDict):
    """A parsed stocktake or delivery file. `lines` is empty while `mapping` has a required
    question, and omits the rows in `errors`, which include unconfirmed rows in `doubts`. `matches`
    lists the names that differ from every ingredient's name."""

    mapping: MappingAnswer
    lines: list[StockFileLineAnswer]
    errors: list[ImportErrorAnswer]
    notes: list[str]
    currency: str
    doubts: list[DoubtAnswer]
    matches: list[NameMatchAnswer]
    entries: FileEntriesAnswer


@router.on(
    "POST /bars/{bar}/stock-files",
    "Read a stocktake or delivery file",
    "The file's columns and lines; stock is not changed",
    429,
    body=_FILE_DOC,
)
async def read_stock_file(
    bar: BarRef,
    request: Request,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    stated: StatedMapping,
    confirm: ConfirmedRows,
    kind: Annotated[StockFileKind, Query(description="What the file is.")] = "stocktake",
    encoding: Annotated[
        CodePage | None,
        Query(description="IANA name of the encoding, if not Unicode or the region's code page."),
    ] = None,
) -> At[StockFileAnswer]:
    """Rows are matched to ingredients by name, alias or barcode. Record the lines as stock counts
    or as a delivery to apply them. 422 if the file is not a table."""
    limit_rate(request, "uploads", caller)
    read = await services.stock_files.read(
        caller,
        bar,
        intent,
        content=await request.body(),
        kind=kind,
        stated=stated,
        encoding=encoding,
        confirmed_rows=frozenset(confirm),
    )
    return read.to(_file_answer)


def _file_answer(preview: StockPreview) -> StockFileAnswer:
    file = preview.file
    return {
        "mapping": mapping_answer(file.mapping),
        "lines": [_line_answer(line, preview) for line in file.lines],
        "errors": error_answers(file.errors, file.mapping),
        "notes": list(file.notes),
        "currency": preview.currency,
        "doubts": [doubt_answer(line, doubt) for line, doubt in file.doubts],
        "matches": match_answers(preview.matches),
        "entries": entries_answer(file.entries),
    }


def _line_answer(line: StockLine, preview: StockPreview) -> StockFileLineAnswer:
    ingredient = preview.ingredients[line.item.id].ingredient
    return {
        "row": line.row,
        "rows": [line.row, *line.later_rows],
        "ingredient_id": ingredient.id,
        "name": ingredient.name,
        "typed": line.typed,
        "amount": line.quantity.amount,
        "unit": spelled_unit(line.quantity.unit),
        "cost_minor": line.cost_minor,
        "quantity": quantity_answer(line.quantity.base, ingredient.base_unit, ingredient.unit),
        "on_hand": quantity_answer(ingredient.on_hand, ingredient.base_unit, ingredient.unit),
        "working": line.working(preview.currency),
        "parts": [working_answer(part) for part in line.parts],
        "total": readable_answer(line.quantity.base, line),
        "unit_cost_minor": line.unit_cost_minor,
        "precision_base": line.precision_base,
        **received_ahead_answer(ingredient),
    }
