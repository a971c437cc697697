"""Staff routes for a party's drinks, shopping list and menu."""

from typing import Annotated, TypedDict

from pydantic import Field

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.stock_outlook import (
    BatchDueAnswer,
    ShopItemAnswer,
    item_answer,
    purchase_quantity,
)
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Id, RequestModel
from bitebyte.api.schemas.quantities import QuantityAnswer
from bitebyte.domain.book.party_plan import (
    DRINKS_PER_GUEST_MAX,
    PARTY_GUESTS_MAX,
    PARTY_PRODUCTS_MAX,
    PlanParty,
)
from bitebyte.domain.inventory.ingredient import Tracking
from bitebyte.service.book.party_plans import PartyOutlook
from bitebyte.service.inventory.shopping import ShopItem
from bitebyte.service.kernel.reads import At

router = Routes("menu")


class PartyPlanPatch(RequestModel):
    """Omitted fields stay as they are. Empty `product_ids` discards the plan. While `is_menu_on`,
    only the plan's drinks can be seen and ordered; hidden ones stay hidden."""

    product_ids: Annotated[list[Id], Field(max_length=PARTY_PRODUCTS_MAX)] | None = None
    guest_count: Annotated[int, Field(ge=1, le=PARTY_GUESTS_MAX, examples=[10])] | None = None
    drinks_per_guest: Annotated[int, Field(ge=1, le=DRINKS_PER_GUEST_MAX)] | None = None
    is_menu_on: bool | None = None


class PartyDrinkAnswer(TypedDict):
    """A drink of the party. The guests' drinks are spread evenly over these. `ordered`
    counts the servings ordered or poured on this business day, since the list was started."""

    product_id: str
    name: str
    servings: int
    ordered: int


class PartyItemAnswer(ShopItemAnswer):
    """A quantity of an ingredient."""

    is_tracked: bool
    quantity: QuantityAnswer


class PartyPurchaseAnswer(PartyItemAnswer):
    """An item to buy. Add its `quantity` to the shelf as the first item, or receive it as a
    delivery, with `idempotency_key`, so that it counts once even if two devices send it. Also mark
    the garnishes in `restocked_ids` as in stock."""

    restocked_ids: list[str]
    idempotency_key: str


class PartyGarnishAnswer(TypedDict):
    """A garnish to buy for `servings` drinks that the bar does not count. `fruit_count` is the
    number of whole fruit, and null for anything that is not cut from one."""

    name: str
    servings: int
    fruit_count: int | None


class PartyPlanAnswer(TypedDict):
    """A party, which is planned if it has `product_ids`. `drinks` omits the hidden ones. `to_buy`
    is what the unreserved stock lacks for the servings still to come and for the batches in
    `to_make`. `to_check` has the needed quantity of each untracked ingredient that is in stock,
    and of fruit for garnishes. `ice_kg` is an estimate, and 0 if the recipes list their ice."""

    product_ids: list[str]
    guest_count: int
    drinks_per_guest: int
    is_menu_on: bool
    drinks: list[PartyDrinkAnswer]
    to_buy: list[PartyPurchaseAnswer]
    to_make: list[BatchDueAnswer]
    to_check: list[PartyItemAnswer]
    garnishes: list[PartyGarnishAnswer]
    ice_kg: int


@router.on("GET /bars/{bar}/party-plan", "Get the party plan", "The plan and its shopping list")
async def get_party_plan(
    bar: BarRef, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[PartyPlanAnswer]:
    """Staff only. The shopping list follows the current stock."""
    return (await services.party_plans.outlook(caller, bar, intent)).to(_plan_answer)


@router.on("PATCH /bars/{bar}/party-plan", "Plan a party", "The plan and its shopping list")
async def plan_party(
    bar: BarRef, body: PartyPlanPatch, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[PartyPlanAnswer]:
    """Owners only. Also starts and ends the party menu, which changes no product."""
    command = PlanParty(
        bar_id="",
        product_ids=None if body.product_ids is None else tuple(body.product_ids),
        guest_count=body.guest_count,
        drinks_per_guest=body.drinks_per_guest,
        is_menu_on=body.is_menu_on,
    )
    return (await services.party_plans.change(caller, bar, intent, command)).to(_plan_answer)


def _plan_answer(outlook: PartyOutlook) -> PartyPlanAnswer:
    return {
        **copy_fields(PartyPlanAnswer, outlook.plan, outlook),
        "drinks": [
            {"product_id": one.id, "name": one.name, "servings": servings, "ordered": ordered}
            for (one, servings), ordered in zip(outlook.drinks, outlook.ordered, strict=True)
        ],
        "to_buy": [
            {**_item_answer(one), "idempotency_key": key, "restocked_ids": list(one.restocked_ids)}
            for one, key in outlook.to_buy
        ],
        "to_make": [
            {"ingredient_id": one.id, "name": one.name, "batches": batches}
            for one, batches in outlook.to_make
        ],
        "to_check": [_item_answer(one) for one in outlook.to_check],
        "garnishes": [
            {"name": name, "servings": servings, "fruit_count": count}
            for name, servings, count in outlook.garnishes
        ],
    }


def _item_answer(item: ShopItem) -> PartyItemAnswer:
    is_tracked = item.ingredient.tracking == Tracking.EXACT
    return {**item_answer(item), "is_tracked": is_tracked, "quantity": purchase_quantity(item)}
