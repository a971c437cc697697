"""Owner routes that match the bottles on the shelf to classic drinks and add those to the menu."""

from typing import Annotated, Final, NotRequired, TypedDict

from fastapi import Query, Request
from pydantic import Field

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices, limit_rate
from bitebyte.api.http.rendering import encoded, rendered
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.stock_levels import UsualPackAnswer, pack_answer
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Name, PriceMinor, RequestModel
from bitebyte.api.schemas.prices import Price, price_of
from bitebyte.classics.drafts import VolumeUnit, draft_line
from bitebyte.classics.library import Group, Kind, library
from bitebyte.classics.packs import usual_pack
from bitebyte.classics.shelf import Match, is_counted, is_in_stock
from bitebyte.domain.kernel.languages import Language
from bitebyte.domain.kernel.results import FieldError
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At
from bitebyte.service.shelf.shelf_search import ShelfSearch
from bitebyte.service.shelf.shelf_stock import Stocked
from bitebyte.service.shelf.shelves import ShelfOutlook

router = Routes("menu")

ITEMS_MAX: Final = 300
"""The maximum number of kinds or drinks in one request: twice the size of the library."""

MenuLanguage = Annotated[
    Language, Field(description="Language of new names, unless the bar has set its menu language.")
]


class ClassicRequest(RequestModel):
    """A classic and its price, which is required except in party mode."""

    id: Name
    price_minor: PriceMinor | None = None
    price: Price | None = None


class ClassicsRequest(RequestModel):
    """Classics to put on the menu. Ounces are rounded to quarters."""

    drinks: Annotated[list[ClassicRequest], Field(max_length=ITEMS_MAX)]
    language: MenuLanguage = "en"
    volume_unit: VolumeUnit = "ml"


class ShelfKindAnswer(TypedDict):
    """A kind of ingredient.

    `ingredients` names the bar's ingredients of this kind that are in stock. A `tracked` kind
    follows its quantity. `gives` lists the kinds that can be made from it.
    `pack` is the usual one where the bar is; null for kinds that are not counted.
    """

    id: str
    name: str
    group: Group
    common: bool
    gives: list[str]
    in_stock: bool
    tracked: bool
    ingredients: list[str]
    pack: UsualPackAnswer | None


class ClassicAnswer(TypedDict):
    """A classic. It can be made if `missing` is empty; `uses` and `missing` are ids of kinds.
    `listed`: the bar has a product of this name, `product_id`. Its own recipe then decides, and
    `missing` may give a name that is not in the library. The typical allergens and strength
    (before dilution) are model-labelled. An empty list does not mean that the drink is safe."""

    id: str
    name: str
    aliases: list[str]
    section: str
    uses: list[str]
    missing: list[str]
    listed: bool
    product_id: str | None
    typical_allergens: list[str]
    typical_abv_permille: int | None


class ClassicLineAnswer(TypedDict):
    """The amount for one glass. `name` is the bottle that would be poured, or else the kind.
    `kind` is the id of the kind that the recipe asks for. `stand_in` is the bottle that makes do
    for it, if the bar lacks the real thing."""

    amount: str
    unit: str
    name: str
    kind: str
    optional: bool
    stand_in: NotRequired[str]


class ClassicRecipeAnswer(TypedDict):
    """The library's recipe for a classic."""

    lines: list[ClassicLineAnswer]
    method: str
    glass: str
    garnish: str
    description: str


class ShelfPurchaseAnswer(TypedDict):
    """A kind to buy, and the ids of the classics that it would make possible."""

    id: str
    unlocks: list[str]


class ShelfAnswer(TypedDict):
    """The library, matched against a bar's stock. `purchases` starts with the one that unlocks the
    most drinks."""

    kinds: list[ShelfKindAnswer]
    classics: list[ClassicAnswer]
    purchases: list[ShelfPurchaseAnswer]
    recipe: ClassicRecipeAnswer | None


class ShelfSearchAnswer(TypedDict):
    """`found` lists the ids of the kinds that match `find`, best first.
    `found_uncertain`: `find` may instead name a different product, such as a hard seltzer or a
    flavoured gin. `found_bottle` is the id of its kind if `find` is a bottle's own name.
    Adding `find` would add to `found_ingredient`. `found_produce`: it is a food without a label."""

    found: list[str]
    found_uncertain: bool
    found_bottle: str | None
    found_ingredient: str | None
    found_produce: bool


class AddedClassicsAnswer(TypedDict):
    """The ids of the classics that were not on the menu before."""

    added: list[str]


@router.on(
    "GET /bars/{bar}/shelf",
    "See what the shelf can make",
    "The shelf and the classics",
    403,
    is_compressed=True,
)
async def get_shelf(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    language: Annotated[Language, Query(description="Language of the names.")] = "en",
    recipe: Annotated[
        str, Query(max_length=100, description="The `id` of a classic whose recipe to include.")
    ] = "",
    volume_unit: Annotated[VolumeUnit, Query(description="Unit of that recipe.")] = "ml",
) -> At[ShelfAnswer]:
    """Owners only. An ingredient counts as its kind by name (`Tanqueray` is gin), unless its
    declared ABV contradicts that. `GET /bars/{bar}/shelf/to-check` lists uncertain matches."""
    found = await services.shelves.outlook(caller, bar, intent)

    def show(outlook: ShelfOutlook) -> ShelfAnswer:
        answer = _shelf_answer(outlook, language)
        if recipe:
            answer["recipe"] = _recipe_answer(outlook, recipe, language, volume_unit)
        return answer

    return await rendered(found, show)


@router.on("GET /bars/{bar}/shelf/search", "Look up a kind or a brand", "What it may be", 403)
async def search_shelf(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    find: Annotated[str, Query(max_length=100, description="A kind or a brand to look up.")] = "",
) -> At[ShelfSearchAnswer]:
    """Owners only."""
    return (await services.shelves.search(caller, bar, intent, find)).to(_search_answer)


@router.on("POST /bars/{bar}/classics", "Add classics to the menu", "What was added", 409, 429)
async def add_classics(
    bar: BarRef,
    body: ClassicsRequest,
    request: Request,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
) -> At[AddedClassicsAnswer]:
    """Owners only. Atomic and idempotent; drinks that the bar has already are left as they are.
    Recipes ask for kinds, not for brands. 422 if a drink cannot be made from the shelf."""
    limit_rate(request, "uploads", caller)
    added = await services.shelves.add_classics(
        caller,
        bar,
        intent,
        prices=[(one.id, _price(one, number)) for number, one in enumerate(body.drinks)],
        language=body.language,
        volume_unit=body.volume_unit,
    )
    return added.to(lambda names: AddedClassicsAnswer(added=names))


def _price(drink: ClassicRequest, number: int) -> int | str | None:
    return price_of(drink.price_minor, drink.price, f"/drinks/{number}/price")


def _shelf_answer(outlook: ShelfOutlook, language: Language) -> ShelfAnswer:
    return {
        "kinds": encoded(
            _kind_answer(x, outlook.stocked, language) for x in library().kinds.values()
        ),
        "classics": encoded(_classic_answer(one, outlook, language) for one in outlook.matches),
        "purchases": [{"id": x.name, "unlocks": x.drink_ids} for x in outlook.purchases],
        "recipe": None,
    }


def _search_answer(search: ShelfSearch) -> ShelfSearchAnswer:
    return copy_fields(ShelfSearchAnswer, search)


def _kind_answer(kind: Kind, stocked: Stocked, language: Language) -> ShelfKindAnswer:
    views = stocked.kinds.get(kind.name, ())
    there = [view for view in views if is_in_stock(view.ingredient)]
    return {
        "id": kind.name,
        "name": library().name_in(language, kind.name),
        "group": kind.group,
        "common": kind.is_common,
        "gives": list(kind.gives),
        "in_stock": any(not view.is_assumed for view in there),
        "tracked": any(is_counted(view.ingredient) for view in views),
        "ingredients": [one.ingredient.name for one in there],
        "pack": pack_answer(usual_pack(kind, stocked.bar.timezone)),
    }


def _classic_answer(found: Match, outlook: ShelfOutlook, language: Language) -> ClassicAnswer:
    classic, label = found.classic, outlook.labels[found.classic.name]
    sold = outlook.stocked.listed.get(classic.name)
    return {
        "id": classic.name,
        "name": library().name_in(language, classic.name),
        "aliases": list(classic.aliases),
        "section": library().name_in(language, classic.section),
        "uses": [pour.bottles[0].kind.name for pour in found.pours],
        "missing": outlook.missing[classic.name],
        "listed": sold is not None,
        "product_id": None if sold is None else sold.product.id,
        "typical_allergens": list(label.allergens),
        "typical_abv_permille": label.abv_permille,
    }


def _recipe_answer(
    outlook: ShelfOutlook, name: str, language: Language, volume_unit: VolumeUnit
) -> ClassicRecipeAnswer:
    found = next((found for found in outlook.matches if found.classic.name == name), None)
    if found is None:
        error = FieldError("/recipe", "must be the `id` of a classic, such as Negroni")
        raise Denied("validation_failed", "This classic does not exist.", errors=(error,))
    known, classic, lines = library(), found.classic, list[ClassicLineAnswer]()
    bottles = {pour.line: pour.bottles[0] for pour in found.pours if not pour.bottles[0].fruit}
    for line in classic.recipe:
        bottle, kind = bottles.get(line), line.kind.name
        name = bottle.name if bottle and not bottle.stand_in else known.name_in(language, kind)
        draft = draft_line(line, name, volume_unit)
        answer = ClassicLineAnswer(
            amount=draft.amount, unit=draft.unit, name=name, kind=kind, optional=line.is_optional
        )
        if bottle and bottle.stand_in:
            answer["stand_in"] = bottle.stand_in
        lines.append(answer)
    return {
        "lines": lines,
        "method": known.methods[classic.method][language],
        "glass": known.name_in(language, classic.glass),
        "garnish": known.garnish_in(language, classic),
        "description": known.description_in(language, classic),
    }
