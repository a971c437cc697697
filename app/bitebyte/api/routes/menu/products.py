"""Staff routes for products and their recipes."""

from typing import Annotated, Final, Literal, NotRequired, TypedDict

from fastapi import Path
from pydantic import Field

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.idempotency import OptionalKey
from bitebyte.api.http.if_match import ExpectedVersion
from bitebyte.api.http.rendering import encoded, rendered
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import (
    Description,
    Id,
    Name,
    PriceMinor,
    RequestModel,
    Section,
    UnitName,
)
from bitebyte.api.schemas.menu.mentions import QuotedFoodAnswer, quoted_answer
from bitebyte.api.schemas.menu.product_details import (
    DetailsRequest,
    HoursAnswer,
    ImageAnswer,
    TranslationAnswer,
    UnfinishedLineAnswer,
    hours_answer,
    image_answer,
    translations_answer,
    unfinished_answer,
)
from bitebyte.api.schemas.menu.sizes import SizesAnswer, SizesRequest, sizes_answer
from bitebyte.api.schemas.prices import Price, price_of
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.classics.line_name import read_line_name
from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX, SUBSTITUTES_MAX
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import UNITS
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.sizes import size_group
from bitebyte.measures.draft_line import DraftLine
from bitebyte.read_models.alcohol_free_sections import MovedDrink
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At
from bitebyte.service.menu.products import ProductUpdate, SoldProduct
from bitebyte.service.menu.ready_menu import ReadyMenu
from bitebyte.service.menu.typed_sizes import suggested_sizes

router = Routes("menu")

AMOUNT_LENGTH_MAX: Final = 80
"""Long enough for a measure such as "juice of half a lime", but not for a sentence."""

StatusName = Literal["active", "hidden", "archived"]
ProductId = Annotated[Id, Path(description="Id of the product.")]


RecipeAmount = Annotated[
    str,
    Field(
        max_length=AMOUNT_LENGTH_MAX,
        description="A decimal amount of `unit`, or a recipe measure if `unit` is omitted.",
        examples=["45", "1 1/2 oz", "juice of half a lime"],
    ),
]


class RecipeLineRequest(RequestModel):
    """The amount of one ingredient per serving, referenced by id or name. A name that certainly
    means one of the bar's ingredients, such as Tanqueray for Gin, uses it. Any other name creates
    an ingredient, which is assumed in stock until it is counted. Optional ingredients are not
    reserved.

    With `kind`, or a name that is only a kind (`gin`), any bottle of that kind will do. An empty
    `kind` means only the named bottle. Without the field, a line that is sent back by
    `ingredient_id` keeps its kind.

    At home, a name can prefer a brand (`gin (I use Tanqueray)`) and list alternatives (`gin or
    vodka`). As `ingredient`, a name that means one of the bar's bottles asks for only that bottle.
    As `written`, only the bottle's exact name or bare brand does. Beside `ingredient_id` or `kind`,
    `written` restores a line's words, or clears them if it is empty. Otherwise they stay."""

    ingredient_id: Id | None = None
    ingredient: Name | None = None
    kind: Name | Literal[""] | None = None
    written: Name | Literal[""] | None = None
    amount: RecipeAmount
    unit: UnitName | None = None
    optional: bool = False
    garnish: bool = False
    substitutes: Annotated[
        list[Id],
        Field(
            max_length=SUBSTITUTES_MAX,
            description="Substitute ingredients, used in the same amount, in order of preference.",
        ),
    ] = Field(default_factory=list[str])
    substitute_names: Annotated[
        list[Name],
        Field(
            max_length=SUBSTITUTES_MAX,
            description="Further substitutes by name, tried after the others.",
        ),
    ] = Field(default_factory=list[str])


Recipe = Annotated[list[RecipeLineRequest], Field(max_length=RECIPE_LINES_MAX)]


class ProductRequest(DetailsRequest):
    """A new product, at the end of its section. A venue must give a price or `sizes`."""

    name: Name
    section: Section
    description: Description = ""
    price_minor: PriceMinor | None = None
    price: Price | None = None
    recipe: Recipe = Field(default_factory=list[RecipeLineRequest])
    sizes: SizesRequest | None = None


class ProductPatch(DetailsRequest):
    """Omitted fields are unchanged. A recipe and sizes are replaced as a whole. A new price
    without `sizes` moves every size by the same amount."""

    name: Name | None = None
    section: Section | None = None
    description: Description | None = None
    price_minor: PriceMinor | None = None
    price: Price | None = None
    status: StatusName | None = None
    eighty_sixed: bool | None = None
    recipe: Recipe | None = None
    sizes: SizesRequest | None = None


class RecipeLineAnswer(TypedDict):
    """A recipe line as entered, with its exact quantity. If it has a `kind`, any bottle of that
    kind will do. In a product, `next_ingredient_id` is then the one that is poured next, and
    `ingredient_id` the one to which the unit and the options refer. In an order,
    `ingredient_name` names an ingredient that has been removed, or the one it was merged into.

    A home bar's line may have the name as it was `written`, the `preferred` brand, the kinds that
    are its `alternatives`, and a `note` with its advice. Orders leave out the first and last."""

    ingredient_id: str
    amount: str
    unit: str
    base: int
    base_unit: str
    optional: bool
    garnish: bool
    substitutes: list[str]
    kind: NotRequired[str]
    written: NotRequired[str]
    preferred: NotRequired[str]
    alternatives: NotRequired[list[str]]
    note: NotRequired[str]
    next_ingredient_id: NotRequired[str]
    ingredient_name: NotRequired[str]


class ProductAnswer(TypedDict):
    """A product with its recipe. `servings_left` is null if nothing in it is counted;
    `abv_permille` is tenths of a percent of alcohol."""

    id: str
    bar_id: str
    name: str
    section: str
    description: str
    price_minor: int
    currency: str
    status: StatusName
    needs_price: bool
    """True if the product is hidden only because it has no price yet."""
    eighty_sixed: bool
    servings_left: int | None
    glass: str
    method: str
    garnish: str
    abv_permille: int | None
    tags: list[str]
    allergens: list[str]
    hours: list[HoursAnswer]
    translations: list[TranslationAnswer]
    image: ImageAnswer | None
    recipe: list[RecipeLineAnswer]
    unfinished_lines: NotRequired[list[UnfinishedLineAnswer]]
    not_in_drink: NotRequired[list[QuotedFoodAnswer]]
    source: NotRequired[str]
    photo_credit: NotRequired[str]
    allergens_partial: NotRequired[bool]
    """True if an import declared only some allergens. Sending `allergens` completes the list."""
    choice_groups: NotRequired[list[str]]
    """The names of the product's choice groups, if it has any."""
    sizes: NotRequired[SizesAnswer]
    suggested_sizes: NotRequired[SizesAnswer]
    """A choice group that could be the sizes. Saving it as `sizes` keeps every price and pour."""
    recipe_version: int
    version: int
    created_at: str


class MovedDrinkAnswer(TypedDict):
    """A drink that guests see under `shown_under`, because its own section promises no alcohol.
    The lists name the ingredients that are the reason, including substitutes and options. Both are
    empty if the reason is the drink's own ABV. `has_alcohol` is false if the ABV is only unknown.
    """

    product_id: str
    shown_under: str
    has_alcohol: bool
    with_alcohol: list[str]
    unknown_strength: list[str]


class ProductList(TypedDict):
    """All products of a bar, hidden ones included, in the order of the menu.
    `alcohol_free_sections` are the sections of visible products that promise no alcohol."""

    items: list[ProductAnswer]
    alcohol_free_sections: NotRequired[list[str]]
    moved: NotRequired[list[MovedDrinkAnswer]]
    next_cursor: str | None


@router.on(
    "POST /bars/{bar}/products",
    "Add a product",
    "The new product",
    409,
    status=201,
    has_etag=True,
    location="/products/{id}",
)
async def create_product(
    bar: BarRef,
    body: ProductRequest,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    idempotency_key: OptionalKey,
) -> At[ProductAnswer]:
    """Creates the product and any new ingredients atomically. 409 `name_taken`; 422 `unit_mismatch`
    if a unit does not convert to the ingredient's."""
    created = await services.products.create(
        caller,
        bar,
        intent,
        name=body.name,
        section=body.section,
        description=body.description,
        price=price_of(body.price_minor, body.price),
        recipe=recipe_entries(body.recipe),
        details=body.details(),
        idempotency_key=idempotency_key,
        sizes=body.sizes and body.sizes.typed(),
    )
    return created.to(product_answer)


@router.on(
    "GET /bars/{bar}/products", "List products", "All products; `next_cursor` is always null"
)
async def list_products(
    bar: BarRef, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[ProductList]:
    """Includes recipes, and hidden and archived products. Not paginated."""
    found = await services.products.all_of_bar(caller, bar, intent)
    menu = await services.menu_search.ready(bar)
    return await rendered(found, _list_answer, menu)


def _list_answer(products: tuple[SoldProduct, ...], menu: ReadyMenu) -> ProductList:
    return ProductList(
        items=encoded(map(product_answer, products)),
        alcohol_free_sections=list(menu.alcohol_free_sections),
        moved=[_moved_answer(product_id, one) for product_id, one in menu.moved.items()],
        next_cursor=None,
    )


@router.on("GET /products/{product_id}", "Get a product", "The product", has_etag=True)
async def get_product(
    product_id: ProductId, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[ProductAnswer]:
    """Includes the recipe. Guests get products from the menu instead."""
    found = await services.products.one(caller, product_id, intent)
    return found.to(product_answer)


@router.on(
    "PATCH /products/{product_id}",
    "Update a product",
    "The updated product",
    409,
    412,
    has_etag=True,
)
async def update_product(
    product_id: ProductId,
    body: ProductPatch,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    expected_version: ExpectedVersion,
    idempotency_key: OptionalKey,
) -> At[ProductAnswer]:
    """Bartenders can change only the fields in `x-bartender-product-fields`. Existing orders are
    not affected."""
    updated = await services.products.update(
        caller,
        product_id,
        intent,
        ProductUpdate(
            expected_version=expected_version,
            name=body.name,
            section=body.section,
            description=body.description,
            price=price_of(body.price_minor, body.price),
            status=body.status,
            recipe=None if body.recipe is None else recipe_entries(body.recipe),
            is_eighty_sixed=body.eighty_sixed,
            details=body.details(),
            idempotency_key=idempotency_key,
            sizes=body.sizes and body.sizes.typed(),
        ),
    )
    return updated.to(product_answer)


def product_answer(sold: SoldProduct) -> ProductAnswer:
    product, details = sold.product, sold.product.details
    answer: ProductAnswer = {
        **copy_fields(ProductAnswer, product, details, sold),
        "status": _status(product),
        "eighty_sixed": product.is_eighty_sixed,
        "servings_left": sold.servings.left,
        "hours": hours_answer(details),
        "translations": translations_answer(details),
        "image": image_answer(product),
        "recipe": [recipe_line_answer(line) for line in product.recipe],
        "created_at": time_answer(product.created_at_ms),
    }
    for line, next_id in zip(answer["recipe"], sold.next_ids, strict=False):
        if "kind" in line:
            line["next_ingredient_id"] = next_id
    if details.unfinished_lines:
        answer["unfinished_lines"] = list(map(unfinished_answer, details.unfinished_lines))
    if details.not_in_drink:
        answer["not_in_drink"] = list(map(quoted_answer, details.not_in_drink))
    if details.source:
        answer["source"] = details.source
    if details.photo_credit:
        answer["photo_credit"] = details.photo_credit
    if details.has_partial_allergens:
        answer["allergens_partial"] = True
    if sold.groups:
        answer["choice_groups"] = [group.name for group in sold.groups]
    if sizes := size_group(sold.groups):
        answer["sizes"] = sizes_answer(product, sizes)
    elif sizes := suggested_sizes(product, sold.groups):
        answer["suggested_sizes"] = sizes_answer(product, sizes)
    return answer


def _moved_answer(product_id: str, moved: MovedDrink) -> MovedDrinkAnswer:
    return {**copy_fields(MovedDrinkAnswer, moved), "product_id": product_id}


def recipe_entries(recipe: list[RecipeLineRequest]) -> tuple[DraftLine, ...]:
    """Converts recipe lines for the service. Raises Denied `validation_failed` if a line does not
    name exactly one ingredient, or has too many substitutes."""
    for number, line in enumerate(recipe):
        named_count = (line.ingredient_id is not None) + (line.ingredient is not None)
        if named_count > 1 or not (named_count or line.kind or line.written):
            raise Denied(
                "validation_failed",
                "A recipe line needs an ingredient.",
                errors=(
                    FieldError(
                        f"/recipe/{number}/ingredient_id", "is required unless `ingredient` is set"
                    ),
                ),
            )
        if len(line.substitutes) + len(line.substitute_names) > SUBSTITUTES_MAX:
            raise Denied(
                "validation_failed",
                "A recipe line has too many substitutes.",
                errors=(
                    FieldError(
                        f"/recipe/{number}/substitute_names",
                        f"must be at most {SUBSTITUTES_MAX} with `substitutes`",
                    ),
                ),
            )
    return tuple(
        DraftLine(
            line.ingredient or ("" if line.ingredient_id or line.kind else line.written or ""),
            line.amount,
            line.unit or "",
            is_optional=line.optional,
            is_garnish=line.garnish,
            substitutes=tuple(line.substitute_names),
            kind=line.kind,
            written=line.written,
            ingredient_id=line.ingredient_id or "",
            substitute_ids=tuple(line.substitutes),
        )
        for line in recipe
    )


def _status(product: Product) -> StatusName:
    if product.status in {"hidden", "unpriced"}:
        return "hidden"
    return "archived" if product.status in {"archived", "unpriced_archived"} else "active"


def recipe_line_answer(line: RecipeLine) -> RecipeLineAnswer:
    answer: RecipeLineAnswer = {
        "ingredient_id": line.ingredient_id,
        "amount": line.amount,
        "unit": line.unit,
        "base": line.quantity_base,
        "base_unit": line.base_unit or UNITS[line.unit].base_unit,
        "optional": line.is_optional,
        "garnish": line.is_garnish,
        "substitutes": list(line.substitute_ids),
    }
    if line.kind:
        answer["kind"] = line.kind
    if (wording := line.wording) is None:
        return answer
    if wording.text:
        answer["written"] = wording.text
        if note := read_line_name(wording.text).note:
            answer["note"] = note
    if line.kind and wording.preferred:
        answer["preferred"] = wording.preferred
    if line.kind and wording.alternatives:
        answer["alternatives"] = list(wording.alternatives)
    return answer
