"""How a drink is understood while somebody types it; for those who work at the bar."""

from typing import Annotated

from pydantic import Field
from typing_extensions import TypedDict

from bitebyte.api.http.deps import OwnRead, SignedIn, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars import BarRef
from bitebyte.api.routes.products import Recipe, RecipeLineRequest, recipe_entries
from bitebyte.api.schemas.faults import FieldFault, field_fault
from bitebyte.api.schemas.fields import RequestModel
from bitebyte.api.schemas.prices import Price
from bitebyte.api.schemas.quantities import QuantityAnswer
from bitebyte.domain.menu.servings import sum_minor
from bitebyte.service.kernel.reading import At
from bitebyte.service.menu.recipes import DrinkReading, ReadLine, TypedDrink

router = Routes("menu")


class ReadingRequest(RequestModel):
    """What has been typed so far, as it would be saved."""

    price: Price | None = None
    recipe: Annotated[Recipe, Field(default_factory=list[RecipeLineRequest])]


class ReadLineAnswer(TypedDict):
    """`quantity` is null for an amount that cannot be read, `cost_minor` for an ingredient without
    a price. `is_new`: the bar does not keep the ingredient yet, and would from then on."""

    ingredient: str
    is_new: bool
    quantity: QuantityAnswer | None
    notes: list[str]
    cost_minor: int | None


class ReadingErrorAnswer(FieldFault):
    """What a save would be refused for, by JSON pointer into the request. `message` is English;
    `code`, one of `x-fault-codes`, and `values` say the same for other languages."""


class ReadingAnswer(TypedDict):
    """`cost_minor`, of the ingredients, and `margin_minor`, price less cost, are null until all of
    it is known."""

    currency: str
    price_minor: int | None
    cost_minor: int | None
    margin_minor: int | None
    lines: list[ReadLineAnswer]
    errors: list[ReadingErrorAnswer]


@router.on(
    "POST /bars/{bar}/recipe-readings",
    "How a recipe is understood",
    "How it is understood, or why not",
    is_read=True,
)
async def read_recipe(
    bar: BarRef, body: ReadingRequest, caller: SignedIn, intent: OwnRead, services: WithServices
) -> At[ReadingAnswer]:
    """Price and recipe as typed, read as a save would read them. Changes nothing."""
    typed = TypedDrink(body.price, recipe_entries(body.recipe))
    found = await services.recipes.preview(caller, bar, intent, typed)
    return found.to(_answer)


def _answer(reading: DrinkReading) -> ReadingAnswer:
    price_minor, cost_minor = reading.price_minor, reading.recipe.cost_minor
    return {
        "currency": reading.currency,
        "price_minor": price_minor,
        "cost_minor": cost_minor,
        "margin_minor": None
        if price_minor is None or cost_minor is None
        else price_minor - cost_minor,
        "lines": [_line_answer(line) for line in reading.recipe.lines],
        "errors": [field_fault(error.pointer, error.message) for error in reading.errors],
    }


def _line_answer(read: ReadLine) -> ReadLineAnswer:
    line = read.line
    return {
        "ingredient": read.name,
        "is_new": read.is_new,
        "quantity": None
        if line is None
        else {
            "amount": line.amount,
            "unit": line.unit,
            "base": line.quantity_base,
            "base_unit": line.base_unit,
        },
        "notes": list(read.notes),
        "cost_minor": sum_minor([read.cost]),
    }
