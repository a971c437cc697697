"""Owner routes that add purchases to the shelf, and undo that."""

from typing import Annotated, Self, TypedDict, get_args

from pydantic import Field, model_validator

from bitebyte.api.http.deps import PinOrKey, WithServices
from bitebyte.api.http.idempotency import IDEMPOTENCY_KEY, RequiredAccountKey
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.stock_levels import UsualPackAnswer, pack_answer
from bitebyte.api.routes.shelf.shelf import ITEMS_MAX, MenuLanguage
from bitebyte.api.schemas.fields import Amount, Id, Name, RequestModel
from bitebyte.api.schemas.menu.product_details import AllergenName
from bitebyte.api.schemas.quantities import QuantityAnswer, quantity_answer
from bitebyte.classics.drafts import VolumeUnit
from bitebyte.classics.library import Group
from bitebyte.classics.packs import Pack
from bitebyte.classics.shelf import is_counted, is_in_stock
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.units import UNITS, parse_millionths
from bitebyte.domain.menu.product_details import ABV_PERMILLE_MAX
from bitebyte.domain.shelf.shelf_additions import AddedLine, ShelfAddition
from bitebyte.files.stock.bottle_list import ListUnit
from bitebyte.service.kernel.reads import At
from bitebyte.service.shelf.shelf_additions import AdditionMode
from bitebyte.service.shelf.shelf_lines import ShelfItem

router = Routes("menu")


class ShelfItemRequest(RequestModel):
    """An `ingredient_id`, or else a `name`, or else a `kind`. If the bar has no such ingredient, it
    is created from `kind` or `group`, `abv_permille` and `allergens`, which are all optional.
    `abv_is_estimate` says whether the ABV is only the usual one of the kind. Without it, the figure
    that the name's kind usually has is an estimate, and any other is the bottle's own. The bottle's
    own also replaces an estimate that the bar has.

    Without a `unit`, `amount` counts bottles or fruit, and defaults to what is usually bought at
    once. `size_ml` is the size of one bottle or can. A `pack` is any package of unknown size: a
    tracked ingredient gets its usual purchase, and any other stays untracked."""

    ingredient_id: Id | None = None
    name: Name | None = None
    kind: Name | None = None
    group: Group | None = None
    abv_permille: Annotated[int, Field(ge=0, le=ABV_PERMILLE_MAX)] | None = None
    abv_is_estimate: bool | None = None
    allergens: (
        Annotated[list[AllergenName], Field(max_length=len(get_args(AllergenName)))] | None
    ) = None
    amount: Amount | None = None
    unit: ListUnit | None = None
    size_ml: Annotated[float, Field(ge=1, le=100_000)] | None = None


class ShelfAdditionRequest(RequestModel):
    """`bought` adds the amounts to the stock. `counted` replaces the stock of these items.
    `to_buy` puts those that are assumed, empty or new on the shopping list, without an alert.
    `garnish` answers for To check's garnishes, with a `name`, ABV and `allergens`. Each becomes an
    ingredient to buy, named without words such as `on top`, so that it puts no drink on sale.
    `only_assumed` leaves out each item whose `ingredient_id` is no longer assumed, so that an old
    answer about a recipe's new name cannot change stock that has been confirmed since."""

    items: Annotated[list[ShelfItemRequest], Field(min_length=1, max_length=ITEMS_MAX)]
    mode: AdditionMode = "bought"
    language: MenuLanguage = "en"
    volume_unit: VolumeUnit = "ml"
    only_assumed: bool = False

    @model_validator(mode="after")
    def _assumed_items_have_ids(self) -> Self:
        if self.only_assumed and any(item.ingredient_id is None for item in self.items):
            raise ValueError("`only_assumed` needs an `ingredient_id` in every item")
        return self

    @model_validator(mode="after")
    def _garnishes_have_names(self) -> Self:
        if self.mode == "garnish" and any(x.name is None or x.ingredient_id for x in self.items):
            raise ValueError("`garnish` needs a `name`, and no `ingredient_id`, in every item")
        return self


class ShelfUndoRequest(RequestModel):
    """The `Idempotency-Key` with which the addition was sent."""

    idempotency_key: Annotated[str, Field(pattern=f"^{IDEMPOTENCY_KEY.pattern}$")]


class ShelfStockAnswer(TypedDict):
    """`available` is null for an untracked ingredient."""

    in_stock: bool
    available: QuantityAnswer | None


class AssumedSizeAnswer(TypedDict):
    """One `unit`, such as a can, was taken to hold this much."""

    unit: str
    holds: QuantityAnswer


class AddedItemAnswer(TypedDict):
    """`before` is null for a new ingredient. `recorded` is false if no quantity was recorded,
    because it is unknown, or the ingredient is untracked or house-made."""

    ingredient_id: str
    name: str
    before: ShelfStockAnswer | None
    after: ShelfStockAnswer
    recorded: bool
    pack: UsualPackAnswer | None
    assumed: AssumedSizeAnswer | None


class ShelfAdditionAnswer(TypedDict):
    """One item for each ingredient, in the order of the request."""

    items: list[AddedItemAnswer]


@router.on(
    "POST /bars/{bar}/shelf/additions", "Add to the shelf", "The stock before and after", 409
)
async def add_to_shelf(
    bar: BarRef,
    body: ShelfAdditionRequest,
    caller: PinOrKey,
    services: WithServices,
    idempotency_key: RequiredAccountKey,
) -> At[ShelfAdditionAnswer]:
    """Owners only. Atomic. Each item adds to the ingredient that has its name or alias. A name
    without a brand, such as `limes`, adds to the bar's ingredient of that kind."""
    added = await services.shelf_additions.add(
        caller,
        bar,
        list(map(_shelf_item, body.items)),
        mode=body.mode,
        only_assumed=body.only_assumed,
        language=body.language,
        volume_unit=body.volume_unit,
        idempotency_key=idempotency_key,
    )
    return added.to(_addition_answer)


@router.on("POST /bars/{bar}/shelf/additions/undo", "Undo an addition", "What was undone", 409)
async def undo_shelf_addition(
    bar: BarRef, body: ShelfUndoRequest, caller: PinOrKey, services: WithServices
) -> At[ShelfAdditionAnswer]:
    """Owners only, for 24 hours. Atomic and safe to repeat. Later pours and counts stay, and unused
    new ingredients are removed. 409 `stock_already_used` if less is left than was added."""
    undone = await services.shelf_additions.undo(caller, bar, body.idempotency_key)
    return undone.to(_addition_answer)


def _shelf_item(item: ShelfItemRequest) -> ShelfItem:
    return ShelfItem(
        ingredient_id=item.ingredient_id,
        name=item.name,
        kind=item.kind,
        group=item.group,
        abv_permille=item.abv_permille,
        abv_is_estimate=item.abv_is_estimate,
        allergens=None if item.allergens is None else tuple(item.allergens),
        amount_millionths=None if item.amount is None else parse_millionths(item.amount),
        unit=item.unit,
        size_base=None if item.size_ml is None else round(item.size_ml * UNITS["ml"].base_units),
    )


def _addition_answer(addition: ShelfAddition) -> ShelfAdditionAnswer:
    return {"items": [_item_answer(x) for x in addition.lines if not x.display.is_byproduct]}


def _item_answer(line: AddedLine) -> AddedItemAnswer:
    after, display = line.after, line.display
    pack = Pack(display.pack_unit, display.pack_base, display.packs_bought)
    holds = quantity_answer(display.assumed_base, after.base_unit, after.unit)
    return {
        "ingredient_id": after.id,
        "name": after.name,
        "before": line.before and _stock_answer(line.before),
        "after": _stock_answer(after),
        "recorded": line.movement_id is not None,
        "pack": pack_answer(pack if pack.unit else None),
        "assumed": {"unit": display.assumed_unit, "holds": holds} if display.assumed_unit else None,
    }


def _stock_answer(row: Ingredient) -> ShelfStockAnswer:
    available = quantity_answer(row.available, row.base_unit, row.unit)
    return {
        "in_stock": is_in_stock(row) and not row.is_assumed,
        "available": available if is_counted(row) else None,
    }
