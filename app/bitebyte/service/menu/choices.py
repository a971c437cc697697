"""A drink's choices: editing them as an owner, and previewing a selection as a guest."""

import asyncio
from dataclasses import dataclass
from functools import partial

import msgspec

from bitebyte.domain.book.party_plan import PartyPlan
from bitebyte.domain.inventory.batch_contents import Contents, contents_in
from bitebyte.domain.inventory.costs import UnitCost, costs_in
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.choice_commands import SetChoices
from bitebyte.domain.menu.choices import (
    Choice,
    Groups,
    NamedContents,
    ProductChoices,
    ingredients_of,
    with_ingredients,
)
from bitebyte.domain.menu.kind_lines import as_poured, with_bottles
from bitebyte.domain.menu.prices import Price, price_by
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_details import is_served_at
from bitebyte.domain.menu.sizes import size_group
from bitebyte.domain.menu.variants import (
    Place,
    Selection,
    defaults_of,
    extra_minor_of,
    options_of,
    places_of,
    recipe_with,
    select,
    size_in,
)
from bitebyte.files.menus.choices_text import read_choices
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.measures.regional_sizes import regional_sizes
from bitebyte.read_models.drink_labels import (
    UNDECLARED,
    Label,
    doubts_on_menu,
    label_as_chosen,
    made_by,
    mentions_as_chosen,
)
from bitebyte.read_models.garnishes import GarnishReader, garnish_ids
from bitebyte.read_models.ingredient_names import names_for_guests
from bitebyte.read_models.mentions import Mentions
from bitebyte.read_models.option_availability import OptionSearch
from bitebyte.read_models.option_labels import OptionLabel, option_labels
from bitebyte.read_models.servings import cost_minor_of
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import minute_of_week
from bitebyte.service.inventory.ingredient_facts import FOR_CONTENTS, FOR_COSTS, rows_within
from bitebyte.service.inventory.ingredient_views import with_details
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.catalogue import all_ingredients, bar_choices
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.menu.listing import searched
from bitebyte.service.menu.option_ingredients import with_new_ingredients
from bitebyte.service.menu.prices import Identify, in_force
from bitebyte.service.menu.products import Products
from bitebyte.service.menu.text_readers import read_text_readers


class Variant(msgspec.Struct, frozen=True):
    """A drink with a selection of options. An incompatible selection has 0 servings left."""

    product: Product
    ingredient_names: tuple[str, ...]
    servings_left: int | None
    cost_minor: int | None
    label: Label = UNDECLARED


class Tried(msgspec.Struct, frozen=True):
    """The preview of a guest's current selection."""

    variant: Variant
    price: Price
    currency: str
    is_orderable: bool
    groups: Groups
    offered: Selection
    option_labels: dict[Place, OptionLabel]


class KeptChoices(msgspec.Struct, frozen=True):
    """A product's choices as staff see them, with ingredients given by name."""

    version: int
    groups: Groups
    variants: dict[Place, Variant]
    """The drink with each single option selected, and defaults for the rest."""
    offered: Selection
    contents: tuple[NamedContents, ...]
    """The declared allergens and ABV of all of the bar's ingredients."""


@dataclass(frozen=True)
class _Drink:
    """A product with all rows that its choices depend on."""

    product: Product
    groups: Groups
    stock: dict[str, Ingredient]
    contents: Contents
    costs: dict[str, UnitCost]
    read_garnish: GarnishReader
    mentions: Mentions

    def offer(self) -> OptionSearch:
        return OptionSearch(self.product, self.groups, self.stock)

    def option_labels(self) -> dict[Place, OptionLabel]:
        doubts = doubts_on_menu(
            self.product, self.groups, self.contents, self.read_garnish, self.mentions
        )
        return option_labels(self.groups, self.contents, doubts)

    def variant(self, selection: Selection) -> Variant:
        recipe = recipe_with(self.product.recipe, options_of(self.groups, selection))
        made = made_by(
            self.product,
            self.product.recipe if recipe is None else recipe,
            self.contents,
            self.read_garnish,
            mentions_as_chosen(self.mentions, self.groups, selection),
        )
        made = as_poured(made, self.stock.get)
        label = label_as_chosen(
            self.product, self.groups, selection, self.contents, self.read_garnish, self.mentions
        )
        servings = self.offer().servings(selection)
        return Variant(
            made,
            names_for_guests(made, (self.stock[line.ingredient_id].name for line in made.recipe)),
            servings.left if servings is not None and servings.is_makeable else 0,
            None if recipe is None else cost_minor_of(made, self.costs),
            label,
        )


@dataclass(frozen=True)
class Choices:
    """All methods raise Denied `product_not_found`."""

    _backend: Backend
    _bars: Bars
    _products: Products

    async def of_product(
        self, caller: Caller, product_id: str, intent: ReadIntent
    ) -> At[KeptChoices]:
        found = await self._products.one(caller, product_id, intent)
        return At(await self._kept(found.value.product), found.index)

    async def replace(
        self,
        caller: Caller,
        product_id: str,
        intent: ReadIntent,
        *,
        written: object,
        contents: tuple[NamedContents, ...],
        expected_version: int | None,
        creates_ingredients: bool = False,
    ) -> At[KeptChoices]:
        """Replaces all choice groups with `written`, which uses the menu file format. Raises Denied
        `owner_required`, `stale_version` or `invalid_choices`."""
        sold = (await self._products.one_to_edit(caller, product_id, intent)).value
        await self._backend.settle_flushed(intent)
        ingredients = await self._backend.queries.ingredients_all(sold.product.bar_id)
        views = await with_details(self._backend, ingredients)
        measures = {view.name.folded: view.units for view in views if view.units.conversions}
        bar = (await self._bars.find_as_staff(caller, sold.product.bar_id, intent)).value
        try:
            groups = read_choices(
                written, sold.currency, measures.get, sizes=regional_sizes(bar.timezone)
            )
        except DetailsError as error:
            fault = FieldError(f"/{error.field}", str(error))
            raise Denied(
                "invalid_choices", "These choices are not valid.", errors=(fault,)
            ) from None
        has_sizes = size_group(groups) or size_group(sold.groups)
        command = SetChoices(
            product_id=product_id,
            groups=groups,
            contents=contents,
            expected_version=expected_version,
            spirit=await self._products.spirit_of(sold.product) if has_sizes else None,
        )
        if creates_ingredients:
            command = await with_new_ingredients(
                self._backend, self._products.recipe_parser, sold.product, ingredients, command
            )
        done = await self._backend.propose(caller, command)
        return At(await self._kept(done.value), done.index)

    async def try_out(
        self,
        bar_ref: str,
        product_id: str,
        wanted: tuple[Choice, ...],
        intent: ReadIntent,
        identify: Identify,
    ) -> At[Tried]:
        """Previews a selection for a drink on the public menu. Raises Denied `bar_not_found` or
        `choice_not_available`."""
        found = await self._bars.find(bar_ref, intent)
        bar = found.value
        product = await self._backend.row(Product, (product_id,), intent)
        plan = await self._backend.row_or(PartyPlan(bar.id))
        if product is None or product.bar_id != bar.id or not plan.is_on_menu(product):
            raise Denied("product_not_found", "This drink is not on the menu.")
        drink = await self._drink(product)
        selection = select(drink.groups, wanted)
        if isinstance(selection, FieldError):
            fault = FieldError(f"/choices{selection.pointer}", selection.message)
            raise Denied("choice_not_available", "This choice is not available.", errors=(fault,))
        minute = minute_of_week(self._backend.now_ms(), bar.timezone)
        rules = (await in_force(self._backend, bar.id, minute, identify)).rules
        extra_minor = extra_minor_of(drink.groups, selection)
        is_served = not product.is_eighty_sixed and is_served_at(product.details, minute)
        offer = drink.offer()
        tried = Tried(
            drink.variant(selection),
            price_by(rules, product, extra_minor, size_in(drink.groups, selection)),
            bar.currency,
            is_served and offer.is_orderable(selection),
            drink.groups,
            await searched(partial(offer.options_beside, selection), [(product, drink.groups)]),
            drink.option_labels(),
        )
        return At(tried, found.index)

    async def _kept(self, product: Product) -> KeptChoices:
        drink = await self._drink(product)
        contents = (await self._backend.views.read(product.bar_id, _declared_contents)).value

        def work_out() -> KeptChoices:
            offer, defaults = drink.offer(), defaults_of(drink.groups)
            return KeptChoices(
                product.version,
                with_ingredients(drink.groups, lambda one: drink.stock[one].name),
                {at: drink.variant(offer.tapped(defaults, at)) for at in places_of(drink.groups)},
                offer.options() or frozenset(),
                contents,
            )

        return await asyncio.to_thread(work_out)

    async def _drink(self, product: Product) -> _Drink:
        product = with_bottles(product, await self._backend.row_or(BarKinds(product.bar_id)))
        groups = (await self._backend.row_or(ProductChoices(product.id, product.bar_id))).groups
        bar_id, ids = product.bar_id, set(ingredients_of(product, groups))
        read_garnish, read_mentions = await read_text_readers(self._backend, bar_id)
        ids |= garnish_ids(read_garnish(product.details.garnish))
        rows = await rows_within(self._backend, bar_id, ids, (*FOR_CONTENTS, *FOR_COSTS))
        return _Drink(
            product,
            groups,
            {row.id: row for row in rows.rows.values() if isinstance(row, Ingredient)},
            contents_in(rows, bar_id, ids),
            costs_in(rows, bar_id, ids),
            read_garnish,
            read_mentions(product),
        )


def _declared_contents(state: BarState) -> tuple[NamedContents, ...]:
    declared = state.view(bar_choices).declared
    return tuple(
        NamedContents(row.name, said.abv_permille, said.allergens, said.abv_is_estimate)
        for row in state.view(all_ingredients)
        if not row.removed_at_ms and (said := declared.get(row.id))
    )
