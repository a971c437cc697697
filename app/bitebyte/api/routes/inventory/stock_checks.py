"""Routes for plausibility checks and ingredient aliases, which catch wrong stock figures."""

from typing import Literal, TypedDict

from fastapi import Response

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.deliveries import DeliveryLines
from bitebyte.api.schemas.fields import Id, Name, RequestModel
from bitebyte.api.schemas.inventory.plausibility import DoubtAnswer, doubt_answer
from bitebyte.service.kernel.reads import At

router = Routes("stock")


class StockCheckRequest(RequestModel):
    """Lines that are about to be saved as counts or as a delivery."""

    kind: Literal["stocktake", "delivery"]
    lines: DeliveryLines


class StockCheckAnswer(TypedDict):
    """The lines that need confirming. `row` is the position in the request, starting at 1."""

    doubts: list[DoubtAnswer]
    currency: str


class AliasRequest(RequestModel):
    """A name used in files, and the ingredient that it stands for. Null removes the alias. With
    `for_recipes`, purchases and stock files do not match it."""

    name: Name
    ingredient_id: Id | None
    for_recipes: bool = False


@router.on("POST /bars/{bar}/stock-checks", "Check amounts and costs", "The unusual lines", 409)
async def check_stock_lines(
    bar: BarRef, body: StockCheckRequest, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[StockCheckAnswer]:
    """Finds lines whose amount or unit cost is far from the bar's usual one. Changes nothing."""
    lines = tuple(line.typed() for line in body.lines)
    checked = await services.stock_files.check(
        caller, bar, intent, lines, is_count=body.kind == "stocktake"
    )
    doubts = [doubt_answer(line, doubt) for line, doubt in checked.value.doubts]
    return At(StockCheckAnswer(doubts=doubts, currency=checked.value.currency), checked.index)


@router.on(
    "PUT /bars/{bar}/ingredient-aliases", "Match a name to an ingredient", "Saved", status=204
)
async def set_ingredient_alias(
    bar: BarRef, body: AliasRequest, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> Response:
    """Menu, delivery and stocktake files then read the name as that ingredient. Idempotent."""
    saved = await services.stock_files.set_alias(
        caller, bar, intent, body.name, body.ingredient_id, is_for_recipes=body.for_recipes
    )
    return Response(status_code=204, headers={"BiteByte-Index": str(saved.index)})
