"""Staff routes for deliveries, which update the stock and cost of many ingredients at once."""

from typing import Annotated, Final, Self, TypedDict

from pydantic import Field, model_validator

from bitebyte.api.http.deps import OwnRead, Paging, PinOrKey, WithServices
from bitebyte.api.http.idempotency import RequiredAccountKey
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Amount, Id, PriceMinor, Reason, RequestModel, UnitName
from bitebyte.api.schemas.prices import PRICE_LENGTH_MAX
from bitebyte.api.schemas.quantities import QuantityAnswer, time_answer
from bitebyte.domain.inventory.delivery import DELIVERY_LINES_MAX, DeliveryLine
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.service.inventory.deliveries import Received, TypedDeliveryLine
from bitebyte.service.inventory.typed_quantities import TypedQuantity
from bitebyte.service.kernel.reads import At

router = Routes("stock")


IncludesOpened = Annotated[
    bool,
    Field(
        description="Whether the amount includes the ingredient's `received_ahead`, which is in"
        " stock already. If false, all of it is added, and those packs are no longer expected."
    ),
]


class DeliveryLineRequest(RequestModel):
    """`amount` and `unit` may be omitted for an untracked ingredient. `cost_minor`, or `cost` as
    text, is the total paid for the line; it sets the ingredient's cost."""

    ingredient_id: Id
    amount: Amount | None = None
    unit: UnitName | None = None
    cost_minor: PriceMinor | None = None
    cost: Annotated[str, Field(max_length=PRICE_LENGTH_MAX, examples=["37.00"])] | None = None
    includes_opened: IncludesOpened = True

    @model_validator(mode="after")
    def _says_it_once(self) -> Self:
        if (self.amount is None) != (self.unit is None):
            raise ValueError("must have both `amount` and `unit`, or neither")
        if self.cost is not None and self.cost_minor is not None:
            raise ValueError("must have either `cost` or `cost_minor`, not both")
        return self

    def typed(self) -> TypedDeliveryLine:
        return TypedDeliveryLine(
            self.ingredient_id,
            None if self.amount is None else TypedQuantity(self.amount, self.unit or ""),
            self.cost_minor if self.cost is None else self.cost,
            excludes_opened=not self.includes_opened,
        )


_EXAMPLE_LINE: Final = {
    "ingredient_id": "0199c82c-c000-7000-8000-000000000001",
    "amount": "2",
    "unit": "l",
    "cost_minor": 3700,
}
DeliveryLines = Annotated[
    list[DeliveryLineRequest],
    Field(min_length=1, max_length=DELIVERY_LINES_MAX, examples=[[_EXAMPLE_LINE]]),
]


class DeliveryRequest(RequestModel):
    """The delivered items. `note` can name the supplier or invoice."""

    lines: DeliveryLines
    note: Reason = ""


class DeliveryLineAnswer(TypedDict):
    """`quantity` is as entered; null if none was given."""

    ingredient_id: str
    name: str
    quantity: QuantityAnswer | None
    cost_minor: int | None


class DeliveryAnswer(TypedDict):
    """A received delivery. `cost_minor` totals the priced lines."""

    id: str
    bar_id: str
    received_by: str
    received_at: str
    note: str
    lines: list[DeliveryLineAnswer]
    cost_minor: int
    currency: str
    is_reversed: bool


class DeliveryPage(TypedDict):
    """Deliveries, newest first."""

    items: list[DeliveryAnswer]
    next_cursor: str | None


@router.on("POST /bars/{bar}/deliveries", "Receive a delivery", "The delivery", 409, status=201)
async def receive_delivery(
    bar: BarRef,
    body: DeliveryRequest,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    idempotency_key: RequiredAccountKey,
) -> At[DeliveryAnswer]:
    """Adds all stock and updates all costs atomically. Untracked ingredients are marked in
    stock."""
    received = await services.deliveries.receive(
        caller,
        bar,
        intent,
        tuple(line.typed() for line in body.lines),
        note=body.note,
        idempotency_key=idempotency_key,
    )
    return received.to(delivery_answer)


@router.on("GET /bars/{bar}/deliveries", "List deliveries", "A page of deliveries, newest first")
async def list_deliveries(
    bar: BarRef, caller: PinOrKey, intent: OwnRead, page: Paging, services: WithServices
) -> At[DeliveryPage]:
    """Past deliveries, with the prices paid."""
    found = await services.deliveries.page(
        caller, bar, intent, limit=page.limit, cursor=page.cursor
    )
    items = [delivery_answer(one) for one in found.value.items]
    return At(DeliveryPage(items=items, next_cursor=found.value.next_cursor), found.index)


def delivery_answer(received: Received) -> DeliveryAnswer:
    """Returns the delivery with the ingredients' current names."""
    delivery = received.delivery
    return {
        **copy_fields(DeliveryAnswer, delivery, received),
        "received_at": time_answer(delivery.received_at_ms),
        "lines": [
            _line_answer(one, received.ingredients[one.ingredient_id]) for one in delivery.lines
        ],
        "cost_minor": sum(line.cost_minor or 0 for line in delivery.lines),
    }


def _line_answer(line: DeliveryLine, ingredient: Ingredient) -> DeliveryLineAnswer:
    quantity = QuantityAnswer(
        amount=line.amount, unit=line.unit, base=line.quantity_base, base_unit=ingredient.base_unit
    )
    return {
        "ingredient_id": ingredient.id,
        "name": ingredient.name,
        "quantity": quantity if line.quantity_base else None,
        "cost_minor": line.cost_minor,
    }
