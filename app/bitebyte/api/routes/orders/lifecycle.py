"""Routes for placing and reading orders, and for changing their status."""

from functools import partial
from typing import TYPE_CHECKING, Annotated, Final, Literal, NotRequired, TypedDict

from fastapi import Header, Path
from pydantic import Field, WithJsonSchema

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.idempotency import parse_idempotency_key
from bitebyte.api.http.if_match import parse_if_match
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.menu.products import RecipeLineAnswer, recipe_line_answer
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.drink_changes import DrinkChangeAnswer, drink_change_answers
from bitebyte.api.schemas.fields import Id, Note, Reason, RequestModel, required_text
from bitebyte.api.schemas.menu.choices import (
    ChoiceRequest,
    TermsAnswer,
    Wanted,
    parse_choices,
    terms_answer,
)
from bitebyte.api.schemas.menu.labels import LabelAnswer, label_answer
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.domain.kernel.limits import ORDER_LINE_QUANTITY_MAX, ORDER_LINES_MAX
from bitebyte.domain.menu.variants import Recipe
from bitebyte.domain.orders.expired_restore import RestoreOrder
from bitebyte.domain.orders.line_pricing import LineChoices
from bitebyte.domain.orders.made_earlier import MarkOrderMade
from bitebyte.domain.orders.order import (
    LineChangeKind,
    Order,
    OrderHistory,
    OrderLine,
    OrderLineInput,
)
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.status import OrderStatus
from bitebyte.domain.orders.transitions import TransitionOrder
from bitebyte.read_models.order_notifications import drink_changes
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At
from bitebyte.service.orders.orders import SeenOrder
from bitebyte.service.orders.placement import WantedOrder

router = Routes("orders")

TOTAL_PATTERN: Final = "[0-9]{1,15}"

if TYPE_CHECKING:
    StatusName = str
else:
    StatusName = Literal[tuple(status.value for status in OrderStatus)]
DispositionName = Literal["release", "waste"]
OrderId = Annotated[Id, Path(description="Id of the order.")]
OrderTag = Annotated[
    str | None,
    WithJsonSchema(required_text('^(\\*|(W/)?"[^"]*")$')),
    Header(
        alias="If-Match",
        description="Required. The order's ETag, or `*` to match any version.",
    ),
]


class OrderLineRequest(RequestModel):
    """An order line. The price comes from the menu."""

    product_id: Id
    quantity: Annotated[int, Field(ge=1, le=ORDER_LINE_QUANTITY_MAX)]
    note: Note = ""
    allow_substitutes: Annotated[
        bool | None,
        Field(
            description="Allow the recipe's substitutes for out-of-stock ingredients; otherwise "
            "such an order is refused. Defaults to true unless your profile lists allergens, "
            "because a substitute's allergens must be checked with the bar."
        ),
    ] = None
    choices: Wanted = Field(default_factory=list[ChoiceRequest])

    def parsed(self) -> OrderLineInput:
        return OrderLineInput(self.product_id, self.quantity, self.note, self.allow_substitutes)


class OrderRequest(RequestModel):
    """An order. Stock is reserved for all of it or none of it."""

    lines: Annotated[list[OrderLineRequest], Field(min_length=1, max_length=ORDER_LINES_MAX)]

    def choices(self) -> LineChoices:
        return tuple(parse_choices(line.choices) for line in self.lines)


class TransitionRequest(RequestModel):
    """The new status. When cancelling an order in preparation, `disposition` says what happens to
    its ingredients: one value for all lines, or one per line."""

    to: StatusName
    reason: Reason = ""
    disposition: (
        DispositionName
        | Annotated[list[DispositionName], Field(min_length=1, max_length=ORDER_LINES_MAX)]
        | None
    ) = None


class RecallRequest(RequestModel):
    """`to` is the expected resulting status, which keeps a retry from undoing a second step."""

    to: StatusName | None = None
    reason: Reason = ""


class SubstitutionAnswer(TypedDict):
    """Servings of the line that use the substitute `name` instead of the original ingredient."""

    ingredient_id: str
    name: str
    instead_of: str
    servings: int


class PouredBottleAnswer(TypedDict):
    """The amount that a line takes from a bottle, where several could meet its kind. Bottles
    are listed in the order of pouring, for staff only. One that is not the line's first choice is
    always listed, with the brand or kind that it is poured `instead_of`."""

    kind: str
    ingredient_id: str
    name: str
    quantity_base: int
    instead_of: NotRequired[str]


class OrderLineAnswer(TermsAnswer):
    """An order line as sold. `substitutions` and `choices` are present if any apply; `price_rule`
    and `regular_price_minor` if it was discounted. `recipe` (staff only) describes one serving if
    choices changed it, it asks for a kind, or the recipe was edited while the order is open.
    `label` gives allergens and alcohol by the bar's current declarations. It is
    absent if nothing is declared, and when placing an order or listing your own.
    `served_quantity` is present while an open order has servings that were handed over early.
    `no_substitutes` is present if the line was ordered with `allow_substitutes: false`."""

    product_id: str
    name: str
    quantity: int
    unit_price_minor: int
    total_minor: int
    note: str
    substitutions: NotRequired[list[SubstitutionAnswer]]
    recipe: NotRequired[list[RecipeLineAnswer]]
    bottles: NotRequired[list[PouredBottleAnswer]]
    label: NotRequired[LabelAnswer]
    served_quantity: NotRequired[int]
    no_substitutes: NotRequired[bool]


class OrderHistoryAnswer(TypedDict):
    """A status change. `actor_id` is visible to staff only."""

    status: StatusName
    at: str
    by: Literal["customer", "bar"]
    reason: str
    actor_id: NotRequired[str]


class LineChangeAnswer(TypedDict):
    """A change that staff made to `quantity` servings of a drink. Only staff see `reason`."""

    kind: LineChangeKind
    name: str
    quantity: int
    at: str
    reason: str


class OrderAnswer(TypedDict):
    """An order. `number` is sequential per bar and day. `customer_name` is visible to staff only,
    and empty if the account was deleted. `table_name` is the table to serve, if any, and `edits` if
    staff changed the order. `is_left_over` is present if the order is still open from an earlier
    business day and over two hours old: it has left the queue until staff close it. For an order
    that no table guest placed, staff get its table and the name of its tab as
    `tab_label`. `changes` is present if edits altered what the guest gets."""

    id: str
    number: int
    business_day: str
    bar_id: str
    customer_id: str
    status: StatusName
    lines: list[OrderLineAnswer]
    total_minor: int
    currency: str
    version: int
    placed_at: str
    updated_at: str
    history: list[OrderHistoryAnswer]
    customer_name: NotRequired[str]
    table_name: NotRequired[str]
    tab_label: NotRequired[str]
    edits: NotRequired[list[LineChangeAnswer]]
    changes: NotRequired[list[DrinkChangeAnswer]]
    is_left_over: NotRequired[bool]


@router.on(
    "POST /bars/{bar}/orders",
    "Place an order",
    "The order; its stock is reserved",
    409,
    status=201,
    has_etag=True,
    location="/orders/{id}",
)
async def place_order(
    bar: BarRef,
    body: OrderRequest,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    idempotency_key: Annotated[
        str | None,
        WithJsonSchema(required_text("^[\\x21-\\x7e]{1,128}$")),
        Header(
            alias="Idempotency-Key",
            description="Required: 1 to 128 visible ASCII characters. Retrying with the same key "
            "and body returns the original response, with `Idempotent-Replayed: true`.",
        ),
    ] = None,
    total_minor_max: Annotated[
        str | None,
        Header(
            alias="BiteByte-Total-Minor-Max",
            pattern=f"^{TOTAL_PATTERN}$",
            description="The total that the guest saw, in minor units. An order that would cost"
            " more is refused with 409 `price_changed`; one that costs less is placed for less.",
        ),
    ] = None,
) -> At[OrderAnswer]:
    """Reserves all required stock atomically. 409 `insufficient_stock` lists the ingredients in
    `shortages`. Other errors: 409 `product_not_available`, `choice_not_available`, `bar_paused`,
    `open_orders_limit_reached`, `guest_limit_reached`; 422 `idempotency_key_reused`."""
    key = parse_idempotency_key(idempotency_key)
    found = await services.bars.find(bar, intent)
    wanted = WantedOrder(
        caller.account_id,
        found.value,
        tuple(line.parsed() for line in body.lines),
        key,
        total_minor_max=None if total_minor_max is None else int(total_minor_max),
        choices=body.choices(),
    )
    placed = await services.placing.place(wanted)
    return placed.to(partial(order_answer, is_staff=False))


@router.on("GET /orders/{order_id}", "Get an order", "The order", has_etag=True)
async def get_order(
    order_id: OrderId, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[OrderAnswer]:
    """Available to the customer who placed the order and to staff."""
    found = await services.ordering.one(caller, order_id, intent)
    return found.to(seen_order_answer)


@router.on(
    "POST /orders/{order_id}/transitions",
    "Change an order's status",
    "The updated order",
    409,
    412,
    428,
    has_etag=True,
)
async def move_order(
    order_id: OrderId,
    body: TransitionRequest,
    caller: PinOrKey,
    services: WithServices,
    if_match: OrderTag = None,
) -> At[OrderAnswer]:
    """placed → accepted → preparing → ready → completed; or rejected, cancelled, abandoned.
    Customers can cancel until preparation starts. At a bar that nobody is tending, a placed order
    becomes `expired`, unless staff entered it or it is paid for. Cancelling or abandoning a partly
    served order voids the rest and completes it. 409 `invalid_transition`."""
    disposition = body.disposition or ()
    dispositions = (disposition,) if isinstance(disposition, str) else tuple(disposition)
    command = partial(TransitionOrder, to=body.to, reason=body.reason, disposition=dispositions)
    moved = await services.ordering.move(caller, order_id, version_in(if_match), command)
    return moved.to(seen_order_answer)


@router.on(
    "POST /orders/{order_id}/recall",
    "Undo an order's last status change",
    "The updated order",
    403,
    409,
    412,
    428,
    has_etag=True,
)
async def recall_order(
    order_id: OrderId,
    body: RecallRequest,
    caller: PinOrKey,
    services: WithServices,
    if_match: OrderTag = None,
) -> At[OrderAnswer]:
    """Staff only, within ten minutes of the change: accepted → placed, preparing → accepted, ready
    → preparing, completed → ready (see `recall` in `x-order-states`). Recalling a ready order turns
    its consumed stock back into a reservation; stock that has since been counted stays as counted.
    409 `invalid_transition`, or `stock_corrected` if release 4 or older recorded that count."""
    command = partial(RecallOrder, to=body.to or "", reason=body.reason)
    recalled = await services.ordering.move(caller, order_id, version_in(if_match), command)
    return recalled.to(seen_order_answer)


@router.on(
    "POST /orders/{order_id}/restore",
    "Restore an expired order",
    "The order, accepted; its stock is reserved again",
    403,
    409,
    412,
    428,
    has_etag=True,
)
async def restore_order(
    order_id: OrderId, caller: PinOrKey, services: WithServices, if_match: OrderTag = None
) -> At[OrderAnswer]:
    """Staff only, within an hour of the expiry. The order keeps its number and prices, and its tabs
    are charged again. 409 `invalid_transition`; 409 `insufficient_stock` with `shortages`; 409
    `product_not_available` if a drink has left the menu or its recipe has changed."""
    restored = await services.ordering.move(caller, order_id, version_in(if_match), RestoreOrder)
    return restored.to(seen_order_answer)


@router.on(
    "POST /orders/{order_id}/made",
    "Mark an order as made earlier",
    "The order, completed; its stock is consumed",
    403,
    409,
    412,
    428,
    has_etag=True,
)
async def mark_order_made(
    order_id: OrderId, caller: PinOrKey, services: WithServices, if_match: OrderTag = None
) -> At[OrderAnswer]:
    """Staff only. Completes an order that was made but never marked ready, such as one that
    `is_left_over`. Its guest is not notified, its tab is unchanged, and stock that was counted
    after its last status change stays as counted. Drinks that were added, served or moved to that
    bottle since are still deducted. 409 `invalid_transition`."""
    made = await services.ordering.move(caller, order_id, version_in(if_match), MarkOrderMade)
    return made.to(seen_order_answer)


def version_in(if_match: str | None) -> int | None:
    if if_match is None:
        raise Denied("if_match_required", "Send If-Match with the order's ETag.")
    return parse_if_match(if_match)


def order_answer(order: Order, *, is_staff: bool) -> OrderAnswer:
    """Returns the order, omitting staff-only data unless `is_staff`."""
    answer: OrderAnswer = {
        "id": order.id,
        "number": order.number,
        "business_day": order.business_day,
        "bar_id": order.bar_id,
        "customer_id": order.customer_id,
        "status": order.status,
        "lines": [
            {
                "product_id": line.product_id,
                "name": line.name,
                "quantity": line.quantity,
                "unit_price_minor": line.unit_price_minor,
                "total_minor": line.total_minor,
                "note": line.note,
            }
            for line in order.lines
        ],
        "total_minor": order.total_minor,
        "currency": order.currency,
        "version": order.version,
        "placed_at": time_answer(order.placed_at_ms),
        "updated_at": time_answer(order.updated_at_ms),
        "history": [
            _history_answer(order, step, is_staff=is_staff)
            for step in order.history
            if not step.edit
        ],
    }
    for number, line in enumerate(order.lines):
        if line.no_substitutes:
            answer["lines"][number]["no_substitutes"] = True
        if line.substitutions:
            answer["lines"][number]["substitutions"] = substitution_answers(line)
        if not isinstance(line.terms, int):
            told: OrderLineAnswer = {**answer["lines"][number], **terms_answer(line)}
            if is_staff and line.terms.recipe is not None:
                told["recipe"] = list(map(recipe_line_answer, line.terms.recipe))
                if bottles := _bottle_answers(order, number, line.terms.recipe):
                    told["bottles"] = bottles
            answer["lines"][number] = told
    if order.table_name:
        answer["table_name"] = order.table_name
    if len(answer["history"]) < len(order.history):
        _add_edits(answer, order, is_staff=is_staff)
    return answer


def _bottle_answers(order: Order, number: int, recipe: Recipe) -> list[PouredBottleAnswer]:
    shared = {line.kind for line in recipe if len(line.poured_ids) > 1}
    poured = dict[tuple[str, str, str, str], PouredBottleAnswer]()
    for take in order.reservation:
        draw, key = take.draw, take.ingredient_id
        if take.line_index == number and draw and (draw.kind in shared or draw.instead_of):
            answer = poured.setdefault(
                (draw.kind, key, draw.name, draw.instead_of),
                {"kind": draw.kind, "ingredient_id": key, "name": draw.name, "quantity_base": 0},
            )
            answer["quantity_base"] += take.quantity_base
            if draw.instead_of:
                answer["instead_of"] = draw.instead_of
    return list(poured.values())


def _add_edits(answer: OrderAnswer, order: Order, *, is_staff: bool) -> None:
    answer["edits"] = [
        {
            "kind": LineChangeKind(change.kind),
            "name": change.name,
            "quantity": change.quantity,
            "at": time_answer(step.at_ms),
            "reason": step.reason_text if is_staff else "",
        }
        for step in order.history
        if step.edit
        for change in step.edit.changes
    ]
    if changes := [change for step in order.history for change in drink_changes(step)]:
        answer["changes"] = drink_change_answers(changes)
    for line, served in zip(answer["lines"], order.served, strict=True):
        if served and order.status != OrderStatus.COMPLETED:
            line["served_quantity"] = served


def seen_order_answer(seen: SeenOrder) -> OrderAnswer:
    """Returns `order_answer` with allergen labels and, for staff, the customer's name."""
    answer = order_answer(seen.order, is_staff=seen.is_staff)
    for number, label in enumerate(seen.labels):
        if label.allergens or not label.is_incomplete or label.abv_permille is not None:
            answer["lines"][number]["label"] = label_answer(label)
    for sold, line in zip(seen.order.lines, answer["lines"], strict=True):
        recipe = seen.former_recipes.get((sold.product_id, sold.recipe_version))
        if recipe is not None and "recipe" not in line:
            line["recipe"] = list(map(recipe_line_answer, recipe))
    for part in (part for line in answer["lines"] for part in line.get("recipe", ())):
        if name := seen.unlisted_names.get(part["ingredient_id"]):
            part["ingredient_name"] = name
    if seen.is_staff:
        answer["customer_name"] = seen.customer_name
    if seen.tab_label:
        answer["tab_label"] = seen.tab_label
    if seen.is_left_over:
        answer["is_left_over"] = True
    return answer


def substitution_answers(line: OrderLine) -> list[SubstitutionAnswer]:
    return [copy_fields(SubstitutionAnswer, substitution) for substitution in line.substitutions]


def _history_answer(order: Order, step: OrderHistory, *, is_staff: bool) -> OrderHistoryAnswer:
    answer: OrderHistoryAnswer = {
        "status": step.status,
        "at": time_answer(step.at_ms),
        "by": "customer" if step.actor_id == order.customer_id else "bar",
        "reason": step.reason_text,
    }
    if is_staff:
        answer["actor_id"] = step.actor_id
    return answer
