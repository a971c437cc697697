"""Staff routes for ingredients and their stock levels."""

from typing import Annotated, Final, Literal, NotRequired, TypedDict, cast

from fastapi import Path, Query
from pydantic import AfterValidator, Field, ValidationInfo, field_validator

from bitebyte.api.http.deps import OwnRead, Paging, PinOrKey, WithServices
from bitebyte.api.http.if_match import ExpectedVersion
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Amount, Id, Name, PriceMinor, RequestModel, UnitName
from bitebyte.api.schemas.inventory.batches import BatchRecipeAnswer, batch_recipe_answer
from bitebyte.api.schemas.inventory.estimates import estimate_answer
from bitebyte.api.schemas.inventory.kind_links import KindLinkAnswer, kind_link_answers
from bitebyte.api.schemas.menu.product_details import AllergenName
from bitebyte.api.schemas.prices import Price, price_of
from bitebyte.api.schemas.quantities import QuantityAnswer, quantity_answer, time_answer
from bitebyte.domain.inventory.barcodes import BARCODES_MAX, read_barcode
from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.ingredient_details import (
    CONVERSIONS_MAX,
    IngredientDetails,
    spelled_unit,
)
from bitebyte.domain.inventory.kind_commands import BottleChange
from bitebyte.domain.inventory.kinds import BAR_BOTTLES_MAX, KindBottles
from bitebyte.domain.inventory.thresholds import ChosenSource
from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.domain.menu.product_details import ABV_PERMILLE_MAX
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.ingredients import TypedConversion, TypedDetails, TypedPack
from bitebyte.service.inventory.typed_quantities import TypedQuantity
from bitebyte.service.kernel.reads import At

router = Routes("stock")

TrackingName = Literal["exact", "ample", "binary"]
BARCODE_TEXT_MAX: Final = 32
"""Room for fourteen digits and any separators typed between them."""

IngredientId = Annotated[Id, Path(description="Id of the ingredient.")]


class QuantityRequest(RequestModel):
    """An amount and its unit."""

    amount: Amount
    unit: UnitName

    def typed(self) -> TypedQuantity:
        return TypedQuantity(self.amount, self.unit)


class ConversionRequest(RequestModel):
    """A unit conversion for the ingredient, such as 1 bottle = 700 ml, 8 wedges = 1 piece, or 30 ml
    of lime = 1 piece."""

    amount: Amount = "1"
    unit: UnitName
    equals: QuantityRequest

    def typed(self) -> TypedConversion:
        return TypedConversion(self.amount, self.unit, self.equals.typed())


class PackRequest(RequestModel):
    """The pack in which the ingredient is bought and counted, and its price. `unit` is one of the
    ingredient's conversions or any compatible unit."""

    unit: UnitName
    price_minor: PriceMinor | None = None
    price: Price | None = None

    def typed(self) -> TypedPack:
        return TypedPack(self.unit, price_of(self.price_minor, self.price, "/pack/price"))


Conversions = Annotated[
    list[ConversionRequest],
    Field(
        max_length=CONVERSIONS_MAX,
        description="Applies to future recipes, imports and movements. Existing quantities are "
        "unchanged.",
        examples=[[{"amount": "1", "unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}]],
    ),
]


Barcode = Annotated[
    str,
    Field(max_length=BARCODE_TEXT_MAX, examples=["5000299225004"]),
    AfterValidator(read_barcode),
]


def _once(barcodes: list[str]) -> list[str]:
    if len(set(barcodes)) != len(barcodes):
        raise ValueError("must name each barcode once; a UPC is also an EAN that begins with 0")
    return barcodes


Barcodes = Annotated[
    list[Barcode],
    Field(
        max_length=BARCODES_MAX,
        description="EAN-8, EAN-13, UPC-A or GTIN-14, including the check digit. Unique within the "
        "bar.",
    ),
    AfterValidator(_once),
]


class IngredientRequest(RequestModel):
    """A new ingredient, with no stock. `unit` is its display unit. If it is tracked, it gets an
    automatic threshold, unless `low_stock_threshold` is a quantity, or null for no alert."""

    name: Name
    unit: UnitName
    tracking: TrackingName = "exact"
    low_stock_threshold: QuantityRequest | None = None
    conversions: Conversions | None = None
    pack: PackRequest | None = None
    barcodes: Barcodes | None = None


class IngredientPatch(RequestModel):
    """Omitted fields are unchanged. Null removes the threshold or pack. Conversions and barcodes
    are replaced as a whole. `is_out` applies to uncounted ingredients. Setting it to false also
    takes a tracked, assumed ingredient off the shopping list."""

    name: Name | None = None
    unit: UnitName | None = None
    tracking: TrackingName | None = None
    is_out: bool | None = None
    low_stock_threshold: QuantityRequest | None = None
    conversions: Conversions | None = None
    pack: PackRequest | None = None
    barcodes: Barcodes | None = None
    default_threshold: Annotated[
        bool, Field(description="Give a tracked ingredient that has no threshold an automatic one.")
    ] = False
    threshold_source: Annotated[
        ChosenSource | None,
        Field(
            description="`automatic` lets the threshold follow the menu's pours, and `owner` fixes"
            " it. Changing `low_stock_threshold` fixes it too."
        ),
    ] = None

    @field_validator("threshold_source")
    @classmethod
    def _has_no_own_threshold(
        cls, source: ChosenSource | None, info: ValidationInfo
    ) -> ChosenSource | None:
        if source == "automatic" and info.data.get("low_stock_threshold") is not None:
            raise ValueError("cannot be `automatic` together with a `low_stock_threshold`")
        return source


class DeclarationRequest(RequestModel):
    """Null means not declared. An empty `allergens` list declares that there are none.
    `abv_permille` is alcohol by volume in tenths of a percent. `abv_is_estimate` says whether it is
    only the usual one of the kind. Without it, a changed figure is the bottle's own, and an
    unchanged estimate stays one."""

    abv_permille: Annotated[int, Field(ge=0, le=ABV_PERMILLE_MAX)] | None
    abv_is_estimate: bool | None = None
    allergens: Annotated[list[AllergenName], Field(max_length=len(ALLERGENS))] | None


class BottleKindPatch(RequestModel):
    """Omitted fields are unchanged, and an empty `kind` means none. A bottle that joins a kind
    comes last. At a venue it is also kept, unless `is_kept` is false."""

    kind: Name | Literal[""] | None = None
    preference: Annotated[int, Field(ge=1, le=BAR_BOTTLES_MAX)] | None = None
    is_kept: bool | None = None


class BottleKindAnswer(TypedDict):
    kind: Annotated[str | None, Field(description="The kind of bottle, such as `Gin`.")]
    preference: Annotated[
        int | None, Field(description="Its place in the kind. 1 is poured first.")
    ]
    is_kept: Annotated[bool, Field(description="It is poured only for the drinks that name it.")]


class ReceivedAheadAnswer(TypedDict):
    """`received_ahead` is the content of the packs that were opened before their delivery was
    recorded, if there are any."""

    received_ahead: NotRequired[QuantityAnswer]


class StockAnswer(ReceivedAheadAnswer):
    """Stock levels: available = on_hand - reserved. `shortfall` is what open orders need and the
    bar lacks. Incoming stock covers it before any becomes available."""

    on_hand: QuantityAnswer
    reserved: QuantityAnswer
    available: QuantityAnswer
    shortfall: QuantityAnswer


class ConversionAnswer(TypedDict):
    """A unit conversion, as entered."""

    amount: str
    unit: str
    equals: QuantityAnswer


class PackAnswer(TypedDict):
    """The purchase pack, with its size and price."""

    unit: str
    holds: QuantityAnswer
    price_minor: int | None


Assumed = Annotated[
    bool,
    Field(description="A recipe has named it, and nobody has bought, counted or confirmed it."),
]


class IngredientAnswer(BottleKindAnswer):
    """An ingredient and its stock. `barcodes` have 8, 13 or 14 digits: a UPC-A has a 0 in front.
    `allergens` and `abv_permille` are null until they are declared. For a house-made ingredient
    they are derived from `batch_recipe`, and null while a component is undeclared.
    `abv_is_estimate` is present if the ABV is only the usual one of its kind.
    One with `removed_at` was removed, or merged into `merged_into_id`, and is in no list. Each
    count increments `count_number`. `threshold_source` is null if nobody has chosen one."""

    id: str
    bar_id: str
    name: str
    unit: str
    tracking: TrackingName
    assumed: Assumed
    is_out: bool
    is_low: bool
    low_stock_threshold: QuantityAnswer | None
    threshold_source: ChosenSource | None
    stock: StockAnswer
    conversions: list[ConversionAnswer]
    pack: PackAnswer | None
    barcodes: list[str]
    abv_permille: int | None
    abv_is_estimate: NotRequired[bool]
    allergens: list[str] | None
    batch_recipe: BatchRecipeAnswer | None
    open_alert_id: str | None
    version: int
    created_at: str
    removed_at: str | None
    merged_into_id: str | None
    count_number: int
    also_counts_as: list[KindLinkAnswer]


class IngredientPage(TypedDict):
    """Ingredients by name."""

    items: list[IngredientAnswer]
    next_cursor: str | None


@router.on(
    "POST /bars/{bar}/ingredients",
    "Add an ingredient",
    "The new ingredient",
    409,
    status=201,
    has_etag=True,
    location="/ingredients/{id}",
)
async def create_ingredient(
    bar: BarRef, body: IngredientRequest, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[IngredientAnswer]:
    """409 `name_taken` (names are case-insensitive). 409 `barcode_taken` names the ingredient that
    has the barcode."""
    created = await services.inventory.create_ingredient(
        caller,
        bar,
        intent,
        name=body.name,
        unit=body.unit,
        tracking=body.tracking,
        typed=_typed_details(body),
        is_automatic_threshold="low_stock_threshold" not in body.model_fields_set,
    )
    return created.to(ingredient_answer)


@router.on("GET /bars/{bar}/ingredients", "List ingredients", "A page of ingredients, by name")
async def list_ingredients(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    page: Paging,
    services: WithServices,
    barcode: Annotated[Barcode | None, Query(description="Filter by barcode.")] = None,
) -> At[IngredientPage]:
    """The bar's ingredients with stock levels, sorted by name."""
    if barcode is not None:
        one = await services.inventory.ingredient_of_barcode(caller, bar, intent, barcode)
        items = [] if one.value is None else [ingredient_answer(one.value)]
        return At(IngredientPage(items=items, next_cursor=None), one.index)
    found = await services.inventory.ingredients(
        caller, bar, intent, limit=page.limit, cursor=page.cursor
    )
    return At(
        IngredientPage(
            items=[ingredient_answer(ingredient) for ingredient in found.value.items],
            next_cursor=found.value.next_cursor,
        ),
        found.index,
    )


@router.on("GET /ingredients/{ingredient_id}", "Get an ingredient", "The ingredient", has_etag=True)
async def get_ingredient(
    ingredient_id: IngredientId, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[IngredientAnswer]:
    """The ingredient and its stock."""
    found = await services.inventory.ingredient(caller, ingredient_id, intent)
    return found.to(ingredient_answer)


@router.on(
    "PATCH /ingredients/{ingredient_id}",
    "Update an ingredient",
    "The updated ingredient",
    409,
    412,
    has_etag=True,
)
async def update_ingredient(
    ingredient_id: IngredientId,
    body: IngredientPatch,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    expected_version: ExpectedVersion,
) -> At[IngredientAnswer]:
    """To change stock levels, record a movement. 412 `stale_version` if `If-Match` is outdated."""
    cleared = {name for name in body.model_fields_set if getattr(body, name) is None}
    update = UpdateIngredient(
        ingredient_id=ingredient_id,
        expected_version=expected_version,
        name=body.name,
        unit=body.unit,
        tracking=body.tracking,
        is_out=body.is_out,
        clears_threshold="low_stock_threshold" in cleared,
        clears_pack="pack" in cleared,
        threshold_source=body.threshold_source,
    )
    updated = await services.inventory.update_ingredient(
        caller, intent, update, _typed_details(body), wants_threshold=body.default_threshold
    )
    return updated.to(ingredient_answer)


@router.on(
    "PUT /ingredients/{ingredient_id}/contents",
    "Declare an ingredient's allergens and ABV",
    "The updated ingredient",
    412,
    has_etag=True,
)
async def declare_contents(
    ingredient_id: IngredientId,
    body: DeclarationRequest,
    caller: PinOrKey,
    services: WithServices,
    expected_version: ExpectedVersion,
) -> At[IngredientAnswer]:
    """Owners only. Applies at once to every drink that can contain the ingredient, including those
    already ordered."""
    declared = await services.inventory.declare_contents(
        caller,
        ingredient_id,
        abv_permille=body.abv_permille,
        allergens=None if body.allergens is None else tuple(body.allergens),
        expected_version=expected_version,
        abv_is_estimate=body.abv_is_estimate,
    )
    return (await services.inventory.with_declared_kind(caller, declared)).to(ingredient_answer)


@router.on(
    "PATCH /ingredients/{ingredient_id}/kind", "Set an ingredient's kind", "The updated ingredient"
)
async def set_ingredient_kind(
    ingredient_id: IngredientId,
    body: BottleKindPatch,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
) -> At[IngredientAnswer]:
    """Owners only. A recipe line that asks for a kind uses the bottles of that kind that are not
    kept, in order of preference. There can be 20 of them."""
    change = BottleChange(ingredient_id, body.kind, body.is_kept, body.preference)
    return (await services.inventory.set_kind(caller, intent, change)).to(ingredient_answer)


def bottle_kind_answer(ingredient_id: str, kind: KindBottles | None) -> BottleKindAnswer:
    if kind is None:
        return {"kind": None, "preference": None, "is_kept": False}
    return {
        "kind": kind.name,
        "preference": kind.bottle_ids.index(ingredient_id) + 1,
        "is_kept": ingredient_id in kind.kept_ids,
    }


def _typed_details(body: IngredientRequest | IngredientPatch) -> TypedDetails:
    return TypedDetails(
        body.low_stock_threshold and body.low_stock_threshold.typed(),
        None if body.conversions is None else tuple(sent.typed() for sent in body.conversions),
        body.pack and body.pack.typed(),
        None if body.barcodes is None else tuple(body.barcodes),
    )


def ingredient_answer(view: IngredientView) -> IngredientAnswer:
    """Returns the ingredient with quantities in its display unit."""
    ingredient = view.ingredient
    base_unit, unit = ingredient.base_unit, ingredient.unit
    threshold, source = ingredient.threshold_base, ingredient.threshold_source
    allergens = None if view.contents is None else view.contents.allergens
    return {
        **copy_fields(IngredientAnswer, ingredient, view),
        **bottle_kind_answer(ingredient.id, view.kind),
        "also_counts_as": kind_link_answers(view),
        "assumed": view.is_assumed,
        "tracking": cast("TrackingName", ingredient.tracking),
        "is_low": ingredient.tracking == Tracking.EXACT
        and threshold is not None
        and ingredient.available <= threshold,
        "low_stock_threshold": None
        if threshold is None
        else quantity_answer(threshold, base_unit, ingredient.threshold_unit or unit),
        "threshold_source": source if source in ("automatic", "owner") else None,
        "stock": {
            "on_hand": quantity_answer(ingredient.on_hand, base_unit, unit),
            "reserved": quantity_answer(ingredient.reserved, base_unit, unit),
            "available": quantity_answer(ingredient.available, base_unit, unit),
            "shortfall": quantity_answer(ingredient.missing, base_unit, unit),
            **received_ahead_answer(ingredient),
        },
        "conversions": [
            {
                "amount": conversion.amount,
                "unit": spelled_unit(conversion.unit),
                "equals": {
                    "amount": conversion.equals_amount,
                    "unit": conversion.equals_unit,
                    "base": conversion.base,
                    "base_unit": base_unit,
                },
            }
            for conversion in (view.details.conversions if view.details else ())
        ],
        "pack": None if view.details is None else _pack_answer(view.details, ingredient),
        "abv_permille": None if view.contents is None else view.contents.abv_permille,
        **estimate_answer(view.contents and view.contents.abv_is_estimate),
        "allergens": None if allergens is None else list(allergens),
        "batch_recipe": None
        if view.house_made is None
        else batch_recipe_answer(view, view.house_made),
        "created_at": time_answer(ingredient.created_at_ms),
        "removed_at": time_answer(ingredient.removed_at_ms) if ingredient.removed_at_ms else None,
        "merged_into_id": ingredient.merged_into_id or None,
    }


def received_ahead_answer(ingredient: Ingredient) -> ReceivedAheadAnswer:
    ahead = quantity_answer(ingredient.received_ahead, ingredient.base_unit, ingredient.unit)
    return {"received_ahead": ahead} if ingredient.received_ahead else {}


def _pack_answer(details: IngredientDetails, ingredient: Ingredient) -> PackAnswer | None:
    if details.pack_unit is None or details.pack_base is None:
        return None
    return {
        "unit": spelled_unit(details.pack_unit),
        "holds": quantity_answer(details.pack_base, ingredient.base_unit, ingredient.unit),
        "price_minor": details.pack_price_minor,
    }
