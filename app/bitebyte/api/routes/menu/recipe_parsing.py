"""The staff routes that parse a draft drink without saving it."""

from typing import Annotated, Final, NotRequired, TypedDict

from pydantic import Field

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.stock_levels import UsualPackAnswer, pack_answer
from bitebyte.api.routes.menu.products import Recipe, RecipeLineRequest, recipe_entries
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.field_errors import FieldFault, field_fault
from bitebyte.api.schemas.fields import Id, RequestModel, Section
from bitebyte.api.schemas.menu.sizes import ReadAmountAnswer, SizesRequest, read_amount_answer
from bitebyte.api.schemas.prices import Price
from bitebyte.api.schemas.quantities import QuantityAnswer
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import Quantity
from bitebyte.files.menus.pasted_recipes import PASTED_LENGTH_MAX, PastedRecipe, PastedText
from bitebyte.files.menus.recipe_yield import SERVINGS_MAX
from bitebyte.files.menus.text_words import Role
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.parser import parse_stated_sizes, suggested_size
from bitebyte.measures.term import MeasureRefused
from bitebyte.read_models.servings import sum_minor
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At
from bitebyte.service.menu.margins import margin_minor
from bitebyte.service.menu.recipe_reader import ReadLine
from bitebyte.service.menu.recipes import DrinkReading, TypedDrink
from bitebyte.service.menu.typed_sizes import SizeReading

router = Routes("menu")

MEASURES_LENGTH_MAX: Final = 200
ROLES_MAX: Final = 1_000
"""More lines than anyone corrects by hand."""


class ReadingRequest(RequestModel):
    """A draft price and recipe, in the same format as for saving. `product_id` and `section`
    select the tax class for the margin. `measures` sizes the measures that have no standard size,
    as in `part:30 ml; shot:4 cl`. To save such a line, send the `quantity` that was read."""

    price: Price | None = None
    product_id: Id | None = None
    section: Section | None = None
    recipe: Annotated[Recipe, Field(default_factory=list[RecipeLineRequest])]
    sizes: SizesRequest | None = None
    measures: Annotated[str, Field(max_length=MEASURES_LENGTH_MAX)] = ""


class MeasureQuestionAnswer(TypedDict):
    """A measure without a standard size. `suggested` is what many bars pour, or empty."""

    name: str
    suggested: str


class ReadLineAnswer(TypedDict):
    """`quantity` is null if the amount cannot be parsed, and `cost_minor` if the ingredient has no
    price. `is_new`: saving would create the ingredient, and `candidates` then names the bar's
    ingredients that may be meant. Otherwise `ingredient` is the bar's name for it. A line that
    asks for a kind has `kind`, and the names of the `bottles` that are poured for it. It may
    have a `preferred` brand, and kinds that are `alternatives`.
    `unchecked`: nobody has said whether the bar has it. It would then be tracked in this `pack`.
    `unsized`: the amount can be read once `measures` has a size for this measure."""

    ingredient: str
    is_new: bool
    unchecked: bool
    pack: UsualPackAnswer | None
    candidates: list[str]
    quantity: QuantityAnswer | None
    notes: list[str]
    cost_minor: int | None
    kind: NotRequired[str]
    bottles: NotRequired[list[str]]
    preferred: NotRequired[str]
    alternatives: NotRequired[list[str]]
    unsized: NotRequired[MeasureQuestionAnswer]


class ReadingErrorAnswer(FieldFault):
    """A validation error, with a JSON pointer into the request. `message` is English; use `code`
    (from `x-fault-codes`) and `values` to translate it."""


class PourAnswer(TypedDict):
    """The amount of one ingredient in a size."""

    ingredient: str
    amount: str
    unit: str


class ReadSizeAnswer(ReadAmountAnswer):
    """What one size pours, without garnishes, and its cost and margin. Null means unknown."""

    pours: list[PourAnswer]
    cost_minor: int | None
    margin_minor: int | None


class ReadingAnswer(TypedDict):
    """`cost_minor` (ingredient cost) and `margin_minor` (`net_price_minor`, the price without
    tax, minus cost) are null until all inputs are known."""

    currency: str
    price_minor: int | None
    net_price_minor: int | None
    cost_minor: int | None
    margin_minor: int | None
    lines: list[ReadLineAnswer]
    errors: list[ReadingErrorAnswer]
    sizes: NotRequired[list[ReadSizeAnswer]]


@router.on(
    "POST /bars/{bar}/recipe-readings",
    "Validate a recipe",
    "The parsed recipe and any errors",
    is_read=True,
)
async def read_recipe(
    bar: BarRef, body: ReadingRequest, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[ReadingAnswer]:
    """Parses a price and recipe without saving them."""
    typed = TypedDrink(
        body.price,
        recipe_entries(body.recipe),
        body.product_id or "",
        body.section or "",
        body.sizes and body.sizes.typed(),
        _measures(body.measures),
    )
    found = await services.recipes.preview(caller, bar, intent, typed)
    return found.to(_answer)


def _measures(text: str) -> dict[str, Quantity]:
    try:
        return parse_stated_sizes(text)
    except MeasureRefused as refused:
        error = FieldError("/measures", str(refused))
        raise Denied("validation_failed", "A measure is not valid.", errors=(error,)) from None


def _answer(reading: DrinkReading) -> ReadingAnswer:
    price_minor, cost_minor = reading.price_minor, reading.recipe.cost_minor
    answer: ReadingAnswer = {
        "currency": reading.currency,
        "price_minor": price_minor,
        "cost_minor": cost_minor,
        "net_price_minor": reading.net_price_minor,
        "margin_minor": margin_minor(reading.net_price_minor, cost_minor),
        "lines": [_line_answer(line) for line in reading.recipe.lines],
        "errors": [field_fault(error.pointer, error.message) for error in reading.errors],
    }
    if reading.sizes:
        answer["sizes"] = list(map(_size_answer, reading.sizes))
    return answer


def _size_answer(size: SizeReading) -> ReadSizeAnswer:
    return {
        **read_amount_answer(size),
        "pours": [
            {"ingredient": name, "amount": line.amount, "unit": line.unit}
            for name, line in size.pours
        ],
        "cost_minor": size.cost_minor,
        "margin_minor": margin_minor(size.net_price_minor, size.cost_minor),
    }


def _line_answer(read: ReadLine) -> ReadLineAnswer:
    line = read.line
    answer: ReadLineAnswer = {
        **copy_fields(ReadLineAnswer, read),
        "ingredient": read.name,
        "unchecked": read.is_unchecked,
        "pack": pack_answer(read.pack),
        "quantity": None
        if line is None
        else {
            "amount": line.amount,
            "unit": line.unit,
            "base": line.quantity_base,
            "base_unit": line.base_unit,
        },
        "cost_minor": sum_minor([read.cost]),
    }
    if read.unsized:
        suggested = " ".join(suggested_size(read.unsized) or ())
        answer["unsized"] = {"name": read.unsized, "suggested": suggested}
    if line is not None and line.kind:
        answer["kind"], answer["bottles"] = line.kind, list(read.bottles)
        if line.wording and line.wording.preferred:
            answer["preferred"] = line.wording.preferred
        if line.wording and line.wording.alternatives:
            answer["alternatives"] = list(line.wording.alternatives)
    return answer


class LineRoleRequest(RequestModel):
    """The role of the text's line with this `number`, counted from 1."""

    number: Annotated[int, Field(ge=1, le=PASTED_LENGTH_MAX)]
    role: Role


class PastedTextRequest(RequestModel):
    """One or more recipes in plain text or Markdown. Links in it are not opened. `servings` is the
    number of drinks that each makes, in place of what the text says. `roles` replace the roles
    that were guessed for those lines."""

    text: Annotated[str, Field(max_length=PASTED_LENGTH_MAX)]
    servings: Annotated[int, Field(ge=1, le=SERVINGS_MAX)] | None = None
    roles: Annotated[list[LineRoleRequest], Field(max_length=ROLES_MAX)] | None = None


class PastedLineAnswer(TypedDict):
    """A line for a `recipe`. `amount` is free text, and empty if the line has none. At home,
    `written` is the name with the remarks that `ingredient` leaves out."""

    amount: str
    ingredient: str
    optional: bool
    garnish: bool
    written: NotRequired[str]


class PastedRecipeAnswer(TypedDict):
    """A field that the text does not give is empty. The amounts make one drink: they have been
    divided by `servings`. `unplaced` has the parts of this recipe that fit no field.
    `source` is its credit or link. `yield_unclear`: the amounts are undivided, but are probably for
    several drinks. Send the text again with `servings`."""

    name: str
    description: str
    price: str
    lines: list[PastedLineAnswer]
    method: str
    garnish: str
    glass: str
    servings: int
    unplaced: list[str]
    source: NotRequired[str]
    yield_unclear: NotRequired[bool]


class TextLineAnswer(TypedDict):
    """A non-empty line of the text, as written. `recipe` is the index of the recipe that it stands
    in. `lacking` has the amounts and known ingredients in the line that this recipe lacks."""

    number: int
    text: str
    role: Role
    recipe: int | None
    lacking: list[str]


class PastedTextAnswer(TypedDict):
    """`unplaced` has the lines that belong to no recipe, as written."""

    recipes: list[PastedRecipeAnswer]
    unplaced: list[str]
    lines: list[TextLineAnswer]


@router.on(
    "POST /bars/{bar}/recipe-readings/text",
    "Split pasted recipes into fields",
    "The recipes, and the lines that fit none",
    is_read=True,
)
async def read_recipe_text(
    bar: BarRef, body: PastedTextRequest, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[PastedTextAnswer]:
    """Saves nothing. Validate a recipe's lines to match them with the bar's ingredients."""
    roles: dict[int, Role] = {line.number: line.role for line in body.roles or ()}
    found = await services.recipes.read_pasted(caller, bar, intent, body.text, body.servings, roles)
    return found.to(_text_answer)


def _text_answer(pasted: PastedText) -> PastedTextAnswer:
    return {
        "recipes": list(map(_pasted_answer, pasted.recipes)),
        "unplaced": list(pasted.unplaced),
        "lines": [copy_fields(TextLineAnswer, line) for line in pasted.lines],
    }


def _pasted_line_answer(line: DraftLine) -> PastedLineAnswer:
    answer: PastedLineAnswer = {
        "amount": line.amount,
        "ingredient": line.ingredient,
        "optional": line.is_optional,
        "garnish": bool(line.is_garnish),
    }
    if line.full_name:
        answer["written"] = line.full_name
    return answer


def _pasted_answer(recipe: PastedRecipe) -> PastedRecipeAnswer:
    answer: PastedRecipeAnswer = {
        **copy_fields(PastedRecipeAnswer, recipe),
        "lines": list(map(_pasted_line_answer, recipe.lines)),
    }
    if recipe.source:
        answer["source"] = recipe.source
    if recipe.is_yield_unclear:
        answer["yield_unclear"] = True
    return answer
