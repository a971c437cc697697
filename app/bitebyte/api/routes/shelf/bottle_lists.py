"""The owner route that parses a list of bottles for the shelf."""

from typing import NotRequired, TypedDict

from fastapi import Request

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices, limit_rate
from bitebyte.api.http.routing import Routes
from bitebyte.api.http.strict_route import UploadRoute
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.column_mappings import MappingAnswer, StatedMapping, mapping_answer
from bitebyte.api.schemas.file_entries import FileEntriesAnswer, entries_answer
from bitebyte.api.schemas.file_errors import ImportErrorAnswer, error_answers
from bitebyte.api.schemas.inventory.plausibility import ConfirmedRows, DoubtAnswer, doubt_answer
from bitebyte.domain.kernel.units import UNITS
from bitebyte.files.stock.bottle_list import ListUnit
from bitebyte.measures.parser import format_amount_of
from bitebyte.service.kernel.reads import At
from bitebyte.service.shelf.own_bottles import Listed, ListPreview

router = Routes("menu", route_class=UploadRoute)

_FILE_DOC = {
    "required": True,
    "description": "Text with a bottle on each line, CSV, JSON or a workbook. At most 300 bottles.",
    "content": {
        "text/plain": {"schema": {"type": "string"}, "example": "Tanqueray\n2 x Campari\n"}
    },
}


class LikelyIngredientAnswer(TypedDict):
    """An ingredient that may be the same product. Send its id with the item if it is."""

    ingredient_id: str
    name: str


class ListedBottleAnswer(TypedDict):
    """A bottle in the list. If `kind` or `abv_permille` is null, ask the host before adding it.
    `packs` and `size_ml` are null if the list does not give them. `tracked`: the bar already tracks
    an ingredient of this name. `amount_unknown`: the list gives an amount of no known size, such
    as `2 jars`; send it along to add the bottle untracked.

    `amount` and `unit` are for an addition to the shelf, which would add to the ingredient named
    in `adds_to`. Neither such a row nor fresh `produce` needs a kind or an ABV.

    `abv_is_estimate`: the ABV is only the usual one of the kind. Send it along. If
    `usual_abv_permille` is present, send that as an estimate instead of asking for the ABV.
    `heading_kind` is the kind of the heading above an unknown bottle, for the host to confirm."""

    row: int
    name: str
    kind: str | None
    abv_permille: int | None
    abv_is_estimate: bool
    usual_abv_permille: NotRequired[int]
    heading_kind: NotRequired[str]
    packs: str | None
    size_ml: int | None
    tracked: bool
    amount_unknown: bool
    amount: str | None
    unit: ListUnit | None
    adds_to: str | None
    adds_to_id: str | None
    candidates: list[LikelyIngredientAnswer]
    produce: bool


class BottleListAnswer(TypedDict):
    """A parsed list. `bottles` adds up the rows of each name. It omits the rows in `errors`. Until
    a row in `doubts` is confirmed, it is an error if it is repeated, and else has `amount_unknown`.
    Only a table has a `mapping`."""

    bottles: list[ListedBottleAnswer]
    errors: list[ImportErrorAnswer]
    notes: list[str]
    mapping: MappingAnswer | None
    doubts: list[DoubtAnswer]
    entries: FileEntriesAnswer


@router.on(
    "POST /bars/{bar}/shelf/lists",
    "Read a list of bottles",
    "The bottles and their kinds; the shelf is not changed",
    403,
    429,
    body=_FILE_DOC,
)
async def read_bottle_list(
    bar: BarRef,
    request: Request,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    stated: StatedMapping,
    confirm: ConfirmedRows,
) -> At[BottleListAnswer]:
    """Owners only. Send the result as `items` to `POST /bars/{bar}/shelf/additions`. 422
    with a `mapping` if a required question about a table's columns is open."""
    limit_rate(request, "uploads", caller)
    content = await request.body()
    read = await services.own_bottles.read_list(caller, bar, intent, content, stated, confirm)
    return read.to(_list_answer)


def _list_answer(preview: ListPreview) -> BottleListAnswer:
    return {
        "bottles": [_bottle_answer(one) for one in preview.bottles],
        "errors": error_answers(preview.errors, preview.mapping),
        "notes": list(preview.notes),
        "mapping": preview.mapping and mapping_answer(preview.mapping),
        "doubts": [doubt_answer(line, doubt) for line, doubt in preview.doubts],
        "entries": entries_answer(preview.entries),
    }


def _bottle_answer(listed: Listed) -> ListedBottleAnswer:
    bottle = listed.bottle
    amount, unit = bottle.stated or (bottle.count, None)
    answer: ListedBottleAnswer = {
        "row": bottle.row,
        "name": bottle.name,
        "kind": None if listed.kind is None else listed.kind.name,
        "abv_permille": listed.abv_permille,
        "packs": None if bottle.count is None else format_amount_of(bottle.count),
        "size_ml": bottle.size_base and round(bottle.size_base / UNITS["ml"].base_units),
        "tracked": listed.is_tracked,
        "amount_unknown": bottle.amount_unknown,
        "amount": None if amount is None else format_amount_of(amount),
        "unit": "unknown" if bottle.amount_unknown and unit is None else unit,
        "adds_to": listed.adds_to and listed.adds_to.name,
        "adds_to_id": listed.adds_to and listed.adds_to.id,
        "candidates": [{"ingredient_id": row.id, "name": row.name} for row in listed.candidates],
        "produce": listed.is_produce,
        "abv_is_estimate": listed.abv_is_estimate,
    }
    if listed.usual_abv_permille is not None:
        answer["usual_abv_permille"] = listed.usual_abv_permille
    if listed.heading_kind is not None:
        answer["heading_kind"] = listed.heading_kind.name
    return answer
