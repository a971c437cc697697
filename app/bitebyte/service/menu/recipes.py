"""Parses typed recipes and prices against a bar's ingredients, for both previews and saving."""

import asyncio
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

import msgspec
from msgspec.structs import replace

from bitebyte.classics.mentions import MentionMatcher
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.ingredient import Tracking
from bitebyte.domain.inventory.kind_commands import RecognisedField
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.choices import ProductChoices
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.product_commands import RecipeLineInput
from bitebyte.domain.menu.product_details import DetailsChange
from bitebyte.domain.menu.product_with_ingredients import RecipeIngredient
from bitebyte.domain.menu.unfinished_links import LinkUnfinishedLines
from bitebyte.files.menus.pasted_recipes import PastedText, read_pasted
from bitebyte.files.menus.recipe_text import NO_ROLES
from bitebyte.files.menus.text_words import Role
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.parser import NO_SIZES
from bitebyte.measures.regional_sizes import regional_sizes
from bitebyte.read_models.servings import sum_minor
from bitebyte.service.bars.bars import Bars
from bitebyte.service.file_io.file_thread import FileThread
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    ingredients_without_stock,
    unsaved_ingredient,
)
from bitebyte.service.inventory.kind_storage import recognise_with
from bitebyte.service.inventory.resolver import read_resolver
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.catalogue import bar_choices
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.menu.bar_shelf import BarShelf
from bitebyte.service.menu.current_menu import named_lines
from bitebyte.service.menu.margins import terms_of
from bitebyte.service.menu.recipe_reader import ReadLine, RecipeReader
from bitebyte.service.menu.typed_sizes import SizeReading, TypedSizes, preview_sizes


class ReadRecipe(msgspec.Struct, frozen=True):
    """A parsed recipe, with the ingredients that saving it would create."""

    lines: tuple[ReadLine, ...]
    new_ingredients: tuple[RecipeIngredient, ...]
    refusals: tuple[Denied, ...] = ()
    details: DetailsChange | None = None
    """The drink's details, in which the unfinished lines have their stock."""

    @property
    def errors(self) -> tuple[FieldError, ...]:
        return tuple(error for refusal in self.refusals for error in refusal.errors)

    @property
    def cost_minor(self) -> int | None:
        """The total cost of the ingredients, or None unless every line is parsed and priced."""
        return sum_minor(line.cost for line in self.lines)

    def lines_to_save(self) -> tuple[RecipeLineInput, ...]:
        """Returns all lines. Raises Denied if any of them could not be parsed."""
        if self.refusals:
            first = self.refusals[0]
            raise Denied(first.code, first.detail, errors=self.errors)
        return tuple(read.line for read in self.lines if read.line is not None)


class TypedDrink(msgspec.Struct, frozen=True):
    """The unsaved contents of the drink editor."""

    price: str | None
    recipe: tuple[DraftLine, ...]
    product_id: str = ""
    section: str = ""
    sizes: TypedSizes | None = None
    measures: Mapping[str, Quantity] = NO_SIZES
    """The sizes that the host has stated for measures such as `part`."""


class DrinkReading(msgspec.Struct, frozen=True):
    """The parsed preview of a `TypedDrink`."""

    currency: str
    price_minor: int | None
    recipe: ReadRecipe
    errors: tuple[FieldError, ...]
    net_price_minor: int | None = None
    """The price excluding tax."""
    sizes: tuple[SizeReading, ...] = ()


@dataclass(frozen=True)
class Recipes:
    _backend: Backend
    _bars: Bars
    _thread: FileThread = field(default_factory=FileThread)

    async def preview(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, typed: TypedDrink
    ) -> At[DrinkReading]:
        """Shows how the drink would be saved, without saving it. Raises Denied `bar_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle(intent)
        recipe = await self.read(bar.value.id, typed.recipe, measures=typed.measures)
        price_minor, errors = None, recipe.errors
        if typed.price is not None:
            try:
                price_minor = read_price(typed.price, bar.value.currency)
            except Denied as refusal:
                errors = (*refusal.errors, *errors)
        terms = await terms_of(self._backend, bar.value.id)
        net_minor = price_minor and terms.net_price_minor(
            price_minor, typed.product_id, typed.section
        )
        sizes = list[SizeReading]()
        for size in await self._preview_sizes(bar.value, typed, recipe, intent):
            net = size.price_minor and terms.net_price_minor(
                size.price_minor, typed.product_id, typed.section
            )
            sizes.append(replace(size, net_price_minor=net))
            errors += size.errors
        currency = bar.value.currency
        return At(DrinkReading(currency, price_minor, recipe, errors, net_minor, (*sizes,)), index)

    async def _preview_sizes(
        self, bar: Bar, typed: TypedDrink, recipe: ReadRecipe, intent: ReadIntent
    ) -> list[SizeReading]:
        if typed.sizes is None:
            return []
        saved = ProductChoices(typed.product_id, bar.id)
        if typed.product_id:
            saved = await self._backend.row_or(saved)
        groups = saved.groups if saved.bar_id == bar.id else ()
        product = await self._backend.row(Product, (typed.product_id,), intent) if groups else None
        had_recipe = bool(product and product.recipe)
        return list(preview_sizes(typed.sizes, bar, recipe.lines, groups, had_recipe=had_recipe))

    async def read_pasted(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        text: str,
        servings: int | None = None,
        roles: Mapping[int, Role] = NO_ROLES,
    ) -> At[PastedText]:
        """Splits text into the drink editor's fields. Raises Denied `bar_not_found`, or Busy."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        sizes = regional_sizes(bar.value.timezone)
        mentions = (await self._backend.views.read(bar.value.id, _mention_matcher)).value

        def read() -> PastedText:
            return read_pasted(
                text,
                sizes,
                roles=roles,
                keeps_words=bar.value.kind == "home",
                servings=servings,
                unlisted_foods=mentions.unlisted_foods,
            )

        return At(await self._thread.run(caller, bar.value.id, read), bar.index)

    async def read(
        self,
        bar_id: str,
        recipe: tuple[DraftLine, ...] | None,
        current: tuple[RecipeLine, ...] = (),
        *,
        details: DetailsChange | None = None,
        measures: Mapping[str, Quantity] = NO_SIZES,
    ) -> ReadRecipe:
        """Parses each line into an exact quantity or an error. Unknown ingredient ids are left for
        the domain to refuse. `current` is the recipe that this one replaces, or that stays."""
        backend = self._backend
        unfinished = backend.supports(LinkUnfinishedLines) and details and details.unfinished_lines
        if recipe is None and not unfinished:
            return ReadRecipe((), (), details=details)
        bar = await backend.row(Bar, (bar_id,), ReadIntent())
        if bar is None:
            raise Denied("bar_not_found", "This bar does not exist.")
        first_id = backend.ids.new_id(backend.now_ms())
        resolver = await read_resolver(backend, bar)

        def read() -> ReadRecipe:
            # This node's ingredients may lag behind the recipe that it was given.
            names = defaultdict(str, {key: x.ingredient.name for key, x in resolver.by_id.items()})
            reader = RecipeReader(bar, BarShelf(resolver, bar.timezone, measures), first_id)
            lines, linked = reader.read(recipe or (), named_lines(current, names)), details
            if details and unfinished:
                # New ingredients are assumed to be at hand, like those of the measured lines.
                has_recipe = bool(current if recipe is None else recipe)
                unfinished_lines = reader.link(unfinished, Tracking.AMPLE, has_recipe=has_recipe)
                linked = replace(details, unfinished_lines=unfinished_lines)
            return ReadRecipe(lines, tuple(reader.new.values()), tuple(reader.refusals), linked)

        return await asyncio.to_thread(read)


def _mention_matcher(state: BarState) -> MentionMatcher:
    ingredients = state.view(ingredients_without_stock)
    return MentionMatcher(ingredients, state.view(bar_choices).contents, {})


async def recognise_new(
    backend: Backend,
    bar_id: str,
    ingredients: Iterable[RecipeIngredient],
    asked: dict[str, str] | None = None,
) -> RecognisedField:
    """Returns the kinds for a command that creates a recipe's ingredients."""
    rows = (unsaved_ingredient(new.id, bar_id, new.name, new.unit) for new in ingredients)
    views = [IngredientView(replace(row, is_assumed=True), None) for row in rows]
    return await recognise_with(backend, bar_id, views, asked)
