"""The shelf page: owners see which classics their bottles make, and add those to the menu.

The shelf is the bar's stock grouped by kind, so it has no storage of its own.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

import msgspec

from bitebyte.classics.brands import states_abv
from bitebyte.classics.drafts import VolumeUnit
from bitebyte.classics.library import Kind, library
from bitebyte.classics.shelf import Match, typical_label
from bitebyte.domain.kernel.languages import LANGUAGES, Language
from bitebyte.domain.kernel.roster import CLUSTER_KEY
from bitebyte.domain.menu.lacking import lacking_lines
from bitebyte.domain.menu.product import Product
from bitebyte.files.menus.classic_drinks import menu_of, poured_draft
from bitebyte.read_models.drink_labels import Label, with_default_options
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.bottle_kinds import library_kind
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.ingredients import Inventory
from bitebyte.service.inventory.kind_storage import read_kinds
from bitebyte.service.inventory.purchases import Purchase, Purchases
from bitebyte.service.inventory.recognised_kinds import RecognisedKinds
from bitebyte.service.inventory.resolver import read_resolver
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied, invalid_field
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.menu.branding import BarLooks
from bitebyte.service.menu.menu_imports import MenuImports
from bitebyte.service.menu.prices import is_party
from bitebyte.service.menu.translations import Translations
from bitebyte.service.shelf.allergen_check import allergen_check
from bitebyte.service.shelf.classic_recipes import ClassicRecipes
from bitebyte.service.shelf.classic_translations import translated_texts
from bitebyte.service.shelf.question_ranking import RankedQuestions, open_questions
from bitebyte.service.shelf.shelf_search import ShelfSearch, search_shelf
from bitebyte.service.shelf.shelf_stock import Stocked, stocked_bottles, stocked_shelf


class ShelfOutlook(msgspec.Struct, frozen=True):
    """The classics that a shelf can make, and suggested purchases. Mappings are by classic."""

    stocked: Stocked
    matches: Sequence[Match]
    labels: Mapping[str, Label]
    missing: Mapping[str, list[str]]
    """The kinds or bottles that it lacks, by the bar's own recipe if there is one."""
    purchases: Sequence[Purchase]


@dataclass(frozen=True)
class Shelves:
    """All methods but `kinds` are for owners. They raise Denied `bar_not_found`, `owner_required`
    or `validation_failed`."""

    _backend: Backend
    _bars: Bars
    _inventory: Inventory
    _imports: MenuImports
    _looks: BarLooks
    _translations: Translations

    async def outlook(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[ShelfOutlook]:
        """Matches the classics against the shelf."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        return await self._backend.views.read(bar.id, shelf_outlook)

    async def questions(
        self, caller: Caller, bar_ref: str, intent: ReadIntent
    ) -> At[RankedQuestions]:
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        cluster = (await self._backend.rows([CLUSTER_KEY])).values()
        return await self._backend.views.read(bar.id, open_questions, tuple(cluster))

    async def kinds(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[RecognisedKinds]:
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        index = await self._backend.settle(intent)
        return At(await read_kinds(self._backend, bar), index)

    async def search(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, text: str
    ) -> At[ShelfSearch]:
        """Looks up a name without matching the classics, so that it can follow each keystroke."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        index = await self._backend.settle(intent)
        if not text:
            return At(ShelfSearch(), index)
        resolver = await read_resolver(self._backend, bar)
        return At(await asyncio.to_thread(search_shelf, resolver, text), index)

    async def add_classics(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        prices: Sequence[tuple[str, int | str | None]],
        language: Language,
        volume_unit: VolumeUnit,
    ) -> At[list[str]]:
        """Adds classics to the menu atomically, and returns the names of the new ones. Existing
        products are left unchanged."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        found = await self._backend.views.read(bar.id, stocked_shelf)
        stocked = found.value
        wanted = _makeable(stocked, prices, is_party=await is_party(self._backend, stocked.bar.id))
        if not wanted:
            return At([], found.index)
        language = await self.menu_language(caller, stocked, intent, language)
        declared = (view.ingredient.name for view in stocked.views if view.allergens is not None)
        is_declared = defaultdict(bool, dict.fromkeys(declared, True))
        draft_of = partial(
            poured_draft,
            language=language,
            volume_unit=volume_unit,
            is_declared=is_declared,
            is_served=stocked.bar.kind == "home",
        )
        drinks = [(draft_of(one), price_minor) for one, price_minor in wanted]
        await self._declare_alcohol_free(caller, stocked, (one for one, _ in wanted))
        # Save the translations first: they have no effect until their texts are on the menu.
        texts = translated_texts((m for m, _ in wanted), language)
        await self._translations.add(caller, stocked.bar.id, tuple(texts))
        uploaded = await self._imports.upload(
            caller, bar_ref, intent, lambda _, options: menu_of(drinks, options)
        )
        committed = await self._imports.commit(
            caller, bar_ref, uploaded.value.menu_import.id, intent
        )
        return At([one.classic.name for one, _ in wanted], committed.index)

    async def stocked(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[Stocked]:
        """Returns the shelf without its drinks."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        return await self._backend.views.read(bar.id, stocked_bottles)

    async def menu_language(
        self, caller: Caller, stocked: Stocked, intent: ReadIntent, spoken: Language
    ) -> Language:
        """Returns the menu's language. A bar with no language or drinks adopts its owner's."""
        tag = (await self._looks.one(stocked.bar.id)).language
        if tag:
            by_prefix: dict[str, Language] = {one.partition("-")[0]: one for one in LANGUAGES}
            return by_prefix.get(tag.partition("-")[0], "en")
        if not (await self._backend.views.read(stocked.bar.id, _has_products)).value:
            await self._looks.change(
                caller, stocked.bar.id, intent, accent_color=None, language=spoken
            )
        return spoken

    async def _declare_usual(self, caller: Caller, view: IngredientView, kind: Kind) -> None:
        """Declares a missing ABV, and the missing allergens of produce, which has no label."""
        if view.house_made is not None:
            return  # Its contents are derived from its recipe.
        before = (view.abv_permille, view.allergens)
        abv = (library_kind(view) or kind).abv_permille
        check = allergen_check(view, abv)
        is_confirmed = before[1] is None and not check.has_label
        allergens = check.typical_allergens if is_confirmed else before[1]
        if (abv, allergens) == before:
            return
        is_estimate = not states_abv(view.ingredient.name, abv) if before[0] is None else None
        await self._inventory.declare_contents(
            caller,
            view.ingredient.id,
            abv_permille=abv,
            allergens=allergens,
            expected_version=view.ingredient.version,
            abv_is_estimate=is_estimate,
        )

    async def _declare_alcohol_free(
        self, caller: Caller, stocked: Stocked, matches: Iterable[Match]
    ) -> None:
        """Declares the ABV of alcohol-free classics' bottles, so that label and section agree."""
        kinds = dict.fromkeys(
            pour.bottles[0].kind
            for found in matches
            if typical_label(found).abv_permille == 0
            for pour in found.pours
        )
        for kind in kinds:
            for view in stocked.kinds.get(kind.name, ()):
                try:
                    await self._declare_usual(caller, view, kind)
                except Denied as denied:
                    if denied.code != "stale_version":
                        raise
                    fresh = await self._inventory.ingredient(
                        caller, view.ingredient.id, ReadIntent()
                    )
                    await self._declare_usual(caller, fresh.value, kind)


def _has_products(state: BarState) -> bool:
    return bool(state.rows(Product))


def shelf_outlook(state: BarState) -> ShelfOutlook:
    stocked = state.view(stocked_shelf)
    recipes, classics = ClassicRecipes(stocked), library().classics
    matches = list(map(recipes.match, classics.values()))
    lacking = {name: recipes.lacking(classic) for name, classic in classics.items()}
    for name, sold in stocked.listed.items():
        if (own := with_default_options(sold.product, sold.groups, {})).recipe:
            lacking[name] = lacking_lines(own.recipe, recipes.stock.get, own.unmeasured)
    purchases = Purchases(stocked.bar, recipes.kinds, recipes.stock.values())
    return ShelfOutlook(
        stocked,
        matches,
        {found.classic.name: typical_label(found) for found in matches},
        {
            name: [x for line in lacking[name] for x in purchases.asked_by(line)[:1]]
            for name in lacking
        },
        [purchase for purchase in purchases.ranked(lacking) if purchase.name in library().kinds],
    )


def _makeable(
    stocked: Stocked, prices: Sequence[tuple[str, int | str | None]], *, is_party: bool
) -> list[tuple[Match, int | None]]:
    """Returns the requested classics that the bar lacks, with their prices, in library order."""
    classics, recipes = library().classics, ClassicRecipes(stocked)
    listed = stocked.listed
    wanted = dict[str, tuple[Match, int | None]]()
    for number, (name, price) in enumerate(prices):
        pointer = f"/drinks/{number}"
        if name not in classics or name in wanted:
            raise invalid_field(
                f"{pointer}/id", "must be the `id` of a classic, once, such as Negroni"
            )
        if price is None and not is_party:
            raise invalid_field(f"{pointer}/price", "is required")
        currency = stocked.bar.currency
        price_minor = None if price is None else read_price(price, currency, f"{pointer}/price")
        found = recipes.match(classics[name])
        if found.missing and name not in listed:
            lacking = ", ".join(line.kind.name for line in found.missing)
            raise invalid_field(f"{pointer}/id", f"must be makeable, but {name} lacks {lacking}")
        wanted[name] = (found, price_minor)
    return [wanted[name] for name in classics if name in wanted and name not in listed]
