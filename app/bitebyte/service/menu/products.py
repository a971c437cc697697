"""Lets staff view and edit products and their recipes."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from itertools import chain
from typing import Annotated

import msgspec
from msgspec.structs import replace

from bitebyte.classics.spirit_line import spirit_line
from bitebyte.domain.accounts.account import Account
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.optional_fields import Since, to_json
from bitebyte.domain.kernel.preconditions import field_read
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.arrangement import ArrangeMenu, LayOutMenu
from bitebyte.domain.menu.bulk_commands import UpdateProducts
from bitebyte.domain.menu.choices import (
    MEASURES_LEVEL,
    SIZES_LEVEL,
    Groups,
    Measured,
    ProductChoices,
    ingredients_of,
)
from bitebyte.domain.menu.kind_lines import as_poured, with_bottles
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.domain.menu.product import (
    Product,
    RecipeRevision,
    descriptions_of,
    written_texts,
)
from bitebyte.domain.menu.product_commands import CreateProduct, UpdateProduct, recipe_of
from bitebyte.domain.menu.product_details import (
    DESCRIPTIONS_LEVEL,
    NO_PRICE_LEVEL,
    DetailsChange,
    change_details,
)
from bitebyte.domain.menu.product_with_ingredients import RecipeIngredient, SaveProduct
from bitebyte.domain.menu.sizes import size_group
from bitebyte.measures.draft_line import DraftLine
from bitebyte.node.types import NotYetSupported
from bitebyte.read_models.drink_labels import with_default_options
from bitebyte.read_models.servings import Servings, orderable_servings
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.ingredient_views import kept_ingredients
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.kernel.backend import Backend, Done
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.catalogue import (
    all_products,
    bar_choices,
    bar_settings,
    stock_without_names,
)
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.preconditions import until_unchanged
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.renames import watch_menu, with_section_renames
from bitebyte.service.kernel.staff_idempotency import StaffRequest, already_done, staff_request
from bitebyte.service.menu.arrangement import SectionOrder, plan_menu
from bitebyte.service.menu.prices import is_party
from bitebyte.service.menu.recipes import ReadRecipe, Recipes, recognise_new
from bitebyte.service.menu.typed_sizes import TypedSizes, default_price, read_sizes


class ProductUpdate(msgspec.Struct, frozen=True, kw_only=True):
    """The fields to change. None leaves a field unchanged."""

    expected_version: int | None
    name: str | None
    section: str | None
    description: str | None
    price: int | str | None
    """The price in minor units, or as typed text."""
    status: str | None
    recipe: tuple[DraftLine, ...] | None
    is_eighty_sixed: bool | None = None
    details: DetailsChange | None = None
    idempotency_key: str = ""
    sizes: Annotated[TypedSizes | None, Since(SIZES_LEVEL)] = None


class SoldProduct(msgspec.Struct, frozen=True):
    """A product with its currency and the servings that the stock allows."""

    product: Product
    currency: str
    servings: Servings
    """The servings with the default choices."""
    groups: Groups
    next_ids: tuple[str, ...] = ()
    """The ingredient that is poured next for each recipe line."""


class RecipeHistory(msgspec.Struct, frozen=True):
    """A product's recipe revisions, newest first, and their authors' names by account id."""

    revisions: tuple[RecipeRevision, ...]
    names: dict[str, str]


@dataclass(frozen=True)
class Products:
    _backend: Backend
    _bars: Bars
    recipe_parser: Recipes

    async def create(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        name: str,
        section: str,
        description: str,
        price: int | str | None,
        recipe: tuple[DraftLine, ...],
        details: DetailsChange | None = None,
        idempotency_key: str = "",
        sizes: TypedSizes | None = None,
    ) -> At[SoldProduct]:
        """Adds a product at the end of its section. `price` is in minor units, or typed text.

        New ingredients in its recipe are created atomically with it. A retry with the same key
        returns the original product. Raises Denied `bar_not_found`, `name_taken`,
        `ingredient_not_found`, `unit_mismatch`, `idempotency_key_reused` or `validation_failed`.
        """
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        typed_sizes = sizes.options if sizes else ()
        is_unpriced = price is None and all(size.price is None for size in typed_sizes)
        if is_unpriced and (
            bar.value.kind == "home" or await is_party(self._backend, bar.value.id)
        ):
            price = 0
            if sizes:
                sizes = replace(sizes, options=tuple(replace(x, price=0) for x in typed_sizes))
        parsed_sizes = sizes and read_sizes(sizes, bar.value)
        price = default_price(parsed_sizes) if price is None else price
        if price is None:
            missing = FieldError("/price_minor", "is missing")
            raise Denied("validation_failed", "A product needs a price.", errors=(missing,))
        asked = (bar.value.id, name, section, description, price, recipe, details)
        asked = asked if sizes is None else (*asked, sizes)
        request = self._request(caller, bar.value.id, idempotency_key, asked)
        if (done := await already_done(self._backend, request, Product)) is not None:
            return await self._saved(done, bar.value.currency)
        price_minor = read_price(price, bar.value.currency)
        if is_unpriced and self._backend.node.cluster.cluster_version >= NO_PRICE_LEVEL:
            price_minor = UNPRICED
        read = await self.recipe_parser.read(bar.value.id, recipe, details=details)
        created = await self._save(
            caller,
            CreateProduct(
                bar_id=bar.value.id,
                name=name,
                section=section,
                description=description,
                price_minor=price_minor,
                recipe=read.lines_to_save(),
                details=read.details,
                sizes=parsed_sizes,
                spirit=await self.spirit_of(read) if sizes else None,
            ),
            bar.value.id,
            read.new_ingredients,
            request,
        )
        return await self._saved(created, bar.value.currency)

    async def update(
        self, caller: Caller, product_id: str, intent: ReadIntent, update: ProductUpdate
    ) -> At[SoldProduct]:
        """Raises Denied `product_not_found`, `name_taken`, `stale_version`, `ingredient_not_found`,
        `unit_mismatch` or `validation_failed`."""
        before = await self._own(caller, product_id, intent)
        bar_id = before.product.bar_id
        request = self._request(caller, bar_id, update.idempotency_key, (product_id, update))
        if (done := await already_done(self._backend, request, Product)) is not None:
            return await self._saved(done, before.currency)
        self._check_answers(before.product, update.details)
        current = before.product.recipe
        read = await self.recipe_parser.read(bar_id, update.recipe, current, details=update.details)
        sizes = None
        if update.sizes is not None:
            bar = await self._bars.find_as_staff(caller, bar_id, intent)
            sizes = read_sizes(update.sizes, bar.value)
        price, spirit = update.price, None
        if sizes or (update.recipe and size_group(before.groups)):
            spirit = await self.spirit_of(before.product if update.recipe is None else read)
        updated = await self._save(
            caller,
            UpdateProduct(
                product_id=product_id,
                expected_version=update.expected_version,
                name=update.name,
                section=update.section,
                description=update.description,
                price_minor=None if price is None else read_price(price, before.currency),
                status=update.status,
                recipe=None if update.recipe is None else read.lines_to_save(),
                is_eighty_sixed=update.is_eighty_sixed,
                details=read.details,
                sizes=sizes,
                spirit=spirit,
            ),
            bar_id,
            read.new_ingredients,
            request,
        )
        return await self._saved(updated, before.currency)

    async def spirit_of(self, drink: Product | ReadRecipe) -> Measured | None:
        """Returns the line that a command names as the drink's spirit, once commands can."""
        if self._backend.node.cluster.cluster_version < MEASURES_LEVEL:
            return None
        if isinstance(drink, ReadRecipe):
            names = [read.name for read in drink.lines if read.line]
            return spirit_line(recipe_of(drink.lines_to_save()), names)
        views = await kept_ingredients(self._backend, {x.ingredient_id for x in drink.recipe})
        names = [views[line.ingredient_id].ingredient.name for line in drink.recipe]
        return spirit_line(drink.recipe, names)

    def _check_answers(self, product: Product, change: DetailsChange | None) -> None:
        """Below its level, the domain would drop an answer about a name or description."""
        if change is None or self._backend.node.cluster.cluster_version >= DESCRIPTIONS_LEVEL:
            return
        kept = change_details(product.details, change, written_texts(product.recipe)).not_in_drink
        quotes = [food.quote for food in change.not_in_drink or () if food not in kept]
        if any(quote in text for quote in quotes for text in chain(*descriptions_of(product))):
            raise NotYetSupported("This can be answered once every node has been upgraded.")

    async def update_many(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        product_ids: tuple[str, ...],
        *,
        status: str | None,
        section: str | None,
    ) -> At[tuple[SoldProduct, ...]]:
        """Shows, hides or moves products atomically, and returns them. Raises Denied
        `bar_not_found`, `owner_required`, `product_not_found` or `invalid_product`."""
        bar_id = (await self._bars.find_as_staff(caller, bar_ref, intent)).value.id
        update = UpdateProducts(
            bar_id=bar_id, product_ids=product_ids, status=status, section=section
        )
        places = dict.fromkeys(product_ids, section)

        async def attempt() -> Done[Bar]:
            if section is None:
                return await self._backend.propose(caller, update)
            moves = replace(update, unchanged=await watch_menu(self._backend, bar_id))
            renaming = await with_section_renames(
                self._backend, bar_id, moves, lambda one: places.get(one.id)
            )
            return await self._backend.propose(caller, renaming)

        done = await until_unchanged(self._backend, attempt)
        after = await self.all_of_bar(caller, bar_id, ReadIntent(min_index=done.index))
        return after.to(lambda sold: tuple(one for one in sold if one.product.id in places))

    async def arrange(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, order: tuple[SectionOrder, ...]
    ) -> At[tuple[SoldProduct, ...]]:
        """Reorders the menu as `plan_menu` describes. Raises Denied `bar_not_found`,
        `owner_required`, or `validation_failed` for a product that is not on the menu."""
        bar_id = (await self._bars.find_as_staff(caller, bar_ref, intent)).value.id
        done = await until_unchanged(self._backend, lambda: self._arrange(caller, bar_id, order))
        return await self.all_of_bar(caller, bar_ref, ReadIntent(min_index=done.index))

    async def _arrange(
        self, caller: Caller, bar_id: str, order: tuple[SectionOrder, ...]
    ) -> Done[Bar]:
        unchanged = await watch_menu(self._backend, bar_id)
        before = await self.all_of_bar(caller, bar_id, ReadIntent())
        sections: dict[str, list[str]] = {}
        for sold in before.value:
            sections.setdefault(sold.product.section, []).append(sold.product.id)
        plan = plan_menu(sections, order)
        moves = any(set(one.product_ids) != set(sections.get(one.name, ())) for one in plan)
        places = {one: section.name for section in plan for one in section.product_ids}
        command = ArrangeMenu(bar_id=bar_id, product_ids=tuple(places), unchanged=unchanged)
        if moves:
            layout = LayOutMenu(bar_id=bar_id, sections=plan, unchanged=unchanged)
            command = await with_section_renames(
                self._backend, bar_id, layout, lambda one: places.get(one.id)
            )
        return await self._backend.propose(caller, command)

    async def recipes(
        self, caller: Caller, product_id: str, intent: ReadIntent
    ) -> At[RecipeHistory]:
        """Returns up to 200 revisions of a product's recipe. Raises Denied `product_not_found`."""
        await self._own(caller, product_id, intent)
        index = await self._backend.settle_flushed(intent)
        revisions = await self._backend.queries.recipe_revisions(product_id)
        rows = await self._backend.rows({Account.at(revision.actor_id) for revision in revisions})
        names = {row.id: row.display_name for row in rows.values() if isinstance(row, Account)}
        return At(RecipeHistory(revisions, names), index)

    async def one(self, caller: Caller, product_id: str, intent: ReadIntent) -> At[SoldProduct]:
        """Returns a product, for its bar's staff. Raises Denied `product_not_found`."""
        index = await self._backend.settle(intent)
        return At(await self._own(caller, product_id, intent), index)

    async def one_to_edit(
        self, caller: Caller, product_id: str, intent: ReadIntent
    ) -> At[SoldProduct]:
        """Returns a product, for owners. Raises Denied `product_not_found` or `owner_required`."""
        found = await self.one(caller, product_id, intent)
        await self._bars.find_as_owner(caller, found.value.product.bar_id, intent)
        return found

    async def all_of_bar(
        self, caller: Caller, bar_ref: str, intent: ReadIntent
    ) -> At[tuple[SoldProduct, ...]]:
        """Returns all products in menu order, including hidden and archived ones. Raises Denied
        `bar_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        return await self._backend.views.read(bar.value.id, sold_products)

    async def _own(self, caller: Caller, product_id: str, intent: ReadIntent) -> SoldProduct:
        product = await self._backend.row(Product, (product_id,), intent)
        if product is None or not await self._bars.is_staff(caller, product.bar_id, intent):
            raise Denied("product_not_found", "This product does not exist.")
        bar = await self._backend.row(Bar, (product.bar_id,), intent)
        assert bar is not None, "a product belongs to a bar"
        return await self._sold(product, bar.currency)

    async def _sold(self, product: Product, currency: str) -> SoldProduct:
        product = with_bottles(product, await self._backend.row_or(BarKinds(product.bar_id)))
        groups = (await self._backend.row_or(ProductChoices(product.id, product.bar_id))).groups
        rows = await self._backend.rows(set(map(Ingredient.at, ingredients_of(product, groups))))
        by_id = {row.id: row for row in rows.values() if isinstance(row, Ingredient)}
        return _sold(product, {product.id: groups}, currency, by_id)

    def _request(
        self, caller: Caller, bar_id: str, key: str, asked: tuple[object, ...]
    ) -> StaffRequest:
        """Hashes the raw input in `asked`, so that reusing a key for other input is refused."""

        def hash_for(account_id: str) -> str:
            return sha256(to_json((account_id, *asked))).hexdigest()

        return staff_request(self._backend, bar_id, caller.account_id, key, hash_for)

    async def _save(
        self,
        caller: Caller,
        product: CreateProduct | UpdateProduct,
        bar_id: str,
        ingredients: tuple[RecipeIngredient, ...],
        request: StaffRequest,
    ) -> Done[Product]:
        """Proposes the product together with its new ingredients and any section renames."""

        save = SaveProduct(
            bar_id=bar_id,
            product=product,
            ingredients=ingredients,
            idempotency_key=request.idempotency_key,
            request_hash=request.request_hash,
        )
        if product.recipe is not None or ingredients:
            asked = {line.ingredient_id: line.kind for line in product.recipe or () if line.kind}
            recognised = await recognise_new(self._backend, bar_id, ingredients, asked)
            save = replace(save, recognised=recognised)
        is_plain = not (ingredients or request.idempotency_key or save.recognised)
        if isinstance(product, CreateProduct):
            return await self._backend.propose(caller, product if is_plain else save)
        command = product if is_plain else save
        attempt = partial(self._propose_update, caller, bar_id, product, command)
        return await until_unchanged(self._backend, attempt, has_callers_version=True)

    async def _propose_update(
        self,
        caller: Caller,
        bar_id: str,
        update: UpdateProduct,
        command: UpdateProduct | SaveProduct,
    ) -> Done[Product]:
        """Proposes `command`, which is or contains `update`, with the section rename it implies."""
        if update.section is None:
            return await self._backend.propose(caller, command)
        key = Product.at(update.product_id)
        before = await self._backend.row(Product, key.parts, ReadIntent())
        if before is not None and before.section == update.section:
            # Forms always send the section. One that stays depends on no other product.
            stays = replace(command, unchanged=(field_read(key, "section", before),))
            return await self._backend.propose(caller, stays)
        moves = replace(command, unchanged=await watch_menu(self._backend, bar_id))
        places = {update.product_id: update.section}
        renaming = await with_section_renames(
            self._backend, bar_id, moves, lambda one: places.get(one.id)
        )
        return await self._backend.propose(caller, renaming)

    async def _saved(self, done: At[Product], currency: str) -> At[SoldProduct]:
        sold = await self._sold(done.value, currency)
        return done.to(lambda _: sold)


def sold_products(state: BarState) -> tuple[SoldProduct, ...]:
    """Returns all products in menu order."""
    groups, currency = state.view(bar_choices).groups, state.view(bar_settings).currency
    products = {product.id: product for product in state.view(all_products)}
    stock = state.view(stock_without_names)
    return tuple(state.each(_sold, products, groups, currency, stock).values())


def _sold(
    product: Product,
    by_product: Mapping[str, Groups],
    currency: str,
    stock: Mapping[str, Ingredient],
) -> SoldProduct:
    groups = by_product.get(product.id, ())
    servings = orderable_servings(with_default_options(product, groups, {}), stock)
    next_ids = tuple(line.ingredient_id for line in as_poured(product, stock.get).recipe)
    return SoldProduct(product, currency, servings, groups, next_ids)
