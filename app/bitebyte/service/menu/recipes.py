"""Parses typed recipes and prices against a bar's ingredients, for both previews and saving."""

import asyncio
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass
from fractions import Fraction
from typing import Annotated

import msgspec

from bitebyte.classics.brands import kind_of
from bitebyte.classics.packs import squeezed_from
from bitebyte.classics.shelf import is_in_stock
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.costs import cost_of
from bitebyte.domain.inventory.ingredient import Tracking
from bitebyte.domain.inventory.ingredient_commands import ingredient_scope
from bitebyte.domain.inventory.ingredient_details import IngredientUnits
from bitebyte.domain.inventory.kind_commands import SetKinds
from bitebyte.domain.inventory.kinds import KINDS_LEVEL
from bitebyte.domain.kernel.names import NameClaim, fold
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import KNOWN_UNITS, UNITS, Quantity
from bitebyte.domain.menu.product import RecipeLine
from bitebyte.domain.menu.product_commands import RecipeLineInput
from bitebyte.domain.menu.product_with_ingredients import RecipeIngredient
from bitebyte.files.measures.parser import NO_SIZES, Reading
from bitebyte.files.menus.counted_amounts import (
    as_named_cut,
    as_part_of_fruit,
    counts_whole,
    in_cuts,
    is_whole_fruit,
    whole_piece_notes,
    with_cuts,
)
from bitebyte.files.menus.recipe_lines import LineRefused, read_amount
from bitebyte.read_models.servings import sum_minor
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    kept_ingredients,
    with_details,
)
from bitebyte.service.inventory.name_matches import Found, NameMatcher, counted_from, is_measured_in
from bitebyte.service.inventory.recognised_kinds import (
    AskedKind,
    RecognisedKinds,
)
from bitebyte.service.inventory.suggested_packs import cuts_of
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.inventory.typed_quantities import TypedQuantity, convert, convert_for
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.menu.fresh_lines import FreshLines
from bitebyte.service.menu.margins import terms_of

_STOCK_UNITS = frozenset({"ml", "cl", "l", "oz", "g", "kg"})
"""The units that suit a stock of liquid or powder, unlike dashes, for example."""


class RecipeEntry(msgspec.Struct, frozen=True, gc=False):
    """A recipe line as typed. The ingredient is given by id, or by a name that may be new. Without
    a unit, the amount is parsed as free text, such as `juice of half a lime`."""

    ingredient_id: str
    amount: str
    unit: str
    is_optional: bool
    is_garnish: bool = False
    substitute_ids: tuple[str, ...] = ()
    ingredient: str = ""
    substitutes: tuple[str, ...] = ()
    """Substitutes given by name, which follow those in `substitute_ids`."""
    kind: Annotated[str | None, Since(KINDS_LEVEL)] = None
    """Empty means only this bottle. None leaves it to the current recipe, or else to the name."""


class ReadLine(msgspec.Struct, frozen=True):
    """A parsed recipe line. A field is None if it could not be parsed or is unknown."""

    name: str
    is_new: bool
    """True if the bar does not have the ingredient yet."""
    line: RecipeLineInput | None = None
    notes: tuple[str, ...] = ()
    cost: Fraction | None = None
    """The cost in minor units."""
    candidates: tuple[str, ...] = ()
    """The names of the bar's ingredients that a new one may duplicate."""
    bottles: tuple[str, ...] = ()
    """The names of the bottles that are poured for the line's kind."""


class ReadRecipe(msgspec.Struct, frozen=True):
    """A parsed recipe, with the ingredients that saving it would create."""

    lines: tuple[ReadLine, ...]
    new_ingredients: tuple[RecipeIngredient, ...]
    refusals: tuple[Denied, ...] = ()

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
    recipe: tuple[RecipeEntry, ...]
    product_id: str = ""
    section: str = ""


class DrinkReading(msgspec.Struct, frozen=True):
    """The parsed preview of a `TypedDrink`."""

    currency: str
    price_minor: int | None
    recipe: ReadRecipe
    errors: tuple[FieldError, ...]
    net_price_minor: int | None = None
    """The price excluding tax."""


@dataclass(frozen=True)
class Recipes:
    _backend: Backend
    _bars: Bars

    async def preview(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, typed: TypedDrink
    ) -> At[DrinkReading]:
        """Shows how the drink would be saved, without saving it. Raises Denied `bar_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle(intent)
        recipe = await self.read(bar.value.id, typed.recipe)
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
        return At(DrinkReading(bar.value.currency, price_minor, recipe, errors, net_minor), index)

    async def read(
        self, bar_id: str, recipe: tuple[RecipeEntry, ...], current: tuple[RecipeLine, ...] = ()
    ) -> ReadRecipe:
        """Parses each line into an exact quantity or an error. Unknown ingredient ids are left for
        the domain to refuse. `current` is the recipe that this one replaces."""
        bar = await self._backend.row(Bar, (bar_id,), ReadIntent())
        is_home = bar is not None and bar.kind == "home"
        if is_home and any(map(_is_free_text, recipe)):
            recipe = await asyncio.to_thread(_restated, recipe, *await self._stocked(bar_id))
        names = {
            name for entry in recipe for name in (entry.ingredient, *entry.substitutes) if name
        }
        scope = ingredient_scope(bar_id)
        claims = await self._backend.rows({NameClaim.at(scope, fold(name)) for name in names})
        ids = {
            row.name: row.holder_id
            for row in claims.values()
            if isinstance(row, NameClaim) and row.holder_id
        }
        kept = await kept_ingredients(
            self._backend, {*ids.values(), *(entry.ingredient_id for entry in recipe)}
        )
        found, kinds = dict[str, Found](), None
        if names or any(entry.kind for entry in recipe):
            found, kinds = await self._find(
                bar_id, [name for name in names if fold(name) not in ids]
            )
        if not self._backend.supports(SetKinds) and not any(entry.kind for entry in recipe):
            kinds = None
        page = _Page(
            {one.ingredient.id: one for one in kept.values() if one.ingredient.bar_id == bar_id},
            ids,
            lambda: self._backend.ids.new_id(self._backend.now_ms()),
            found,
            kinds,
            {line.ingredient_id: line.kind for line in current},
            is_home=is_home,
        )
        lines = tuple(page.read(number, entry) for number, entry in enumerate(recipe))
        return ReadRecipe(lines, tuple(page.new.values()), tuple(page.refusals))

    async def _find(
        self, bar_id: str, names: Collection[str]
    ) -> tuple[dict[str, Found], RecognisedKinds]:
        """Matches names that no ingredient has, and groups the bar's bottles by kind."""
        bar = await self._backend.row(Bar, (bar_id,), ReadIntent())
        if bar is None:
            raise Denied("bar_not_found", "This bar does not exist.")
        kept, aliases = await self._stocked(bar_id)
        matcher = NameMatcher(kept, aliases)
        # In a thread, because matching a large bar for the first time would delay orders.
        return await asyncio.to_thread(
            lambda: ({name: matcher.find(name) for name in names}, RecognisedKinds(bar, kept))
        )

    async def _stocked(self, bar_id: str) -> tuple[Collection[IngredientView], dict[str, str]]:
        """Returns the bar's ingredients and aliases."""
        await self._backend.settle_flushed(ReadIntent())
        ingredients = await self._backend.queries.ingredients_all(bar_id)
        kept = await with_details(self._backend, ingredients)
        return kept, await self._backend.queries.aliases(bar_id)


def _is_free_text(entry: RecipeEntry) -> bool:
    has_substitutes = entry.substitutes or entry.substitute_ids
    return not (entry.ingredient_id or entry.unit or entry.kind or has_substitutes)


def _restated(
    recipe: tuple[RecipeEntry, ...], kept: Collection[IngredientView], aliases: dict[str, str]
) -> tuple[RecipeEntry, ...]:
    restate = FreshLines(kept, aliases).restate
    return tuple(
        msgspec.structs.replace(entry, ingredient=fresh.ingredient, amount=fresh.amount)
        if _is_free_text(entry)
        and (fresh := restate(entry.ingredient, entry.amount, entry.is_garnish))
        else entry
        for entry in recipe
    )


class _Page:
    """Parses the lines of one recipe in order, collecting new ingredients and errors."""

    def __init__(
        self,
        kept: dict[str, IngredientView],
        ids: dict[str, str],
        new_id: Callable[[], str],
        found: dict[str, Found],
        kinds: RecognisedKinds | None,
        current_kinds: dict[str, str],
        *,
        is_home: bool,
    ) -> None:
        self._is_home = is_home
        self._kinds = kinds
        self._current_kinds = current_kinds
        """The kind of each line of the current recipe, by ingredient id."""
        self._found = found
        """The matches of the names that are not in `ids`."""
        self._kept = kept
        self._ids = ids
        """Ingredient ids by folded name."""
        self._new_id = new_id
        self.new: dict[str, RecipeIngredient] = {}
        """New ingredients by folded name."""
        self.refusals: list[Denied] = []

    def read(self, number: int, entry: RecipeEntry) -> ReadLine:
        """Parses one line, and appends any error to `refusals`."""
        pointer = f"/recipe/{number}"
        ingredient_id = entry.ingredient_id or self._ids.get(fold(entry.ingredient), "")
        known, reading = self._kept.get(ingredient_id), None
        found = self._found.get(entry.ingredient, Found())
        try:
            asked = self._asked_kind(entry, known, f"{pointer}/kind")
        except Denied as refusal:
            self.refusals.append(refusal)
            return ReadLine(entry.ingredient, is_new=False)
        if asked is not None and not ingredient_id and not entry.ingredient:
            entry = msgspec.structs.replace(entry, ingredient=asked.name)
            if known := asked.bottle:
                ingredient_id = known.ingredient.id
        match = (asked.bottle if asked and not entry.kind else None) or found.match
        if not ingredient_id and match is not None and (reading := self._amount_of(entry, match)):
            known, ingredient_id = match, match.ingredient.id
        name = entry.ingredient if known is None else known.ingredient.name
        is_new = not ingredient_id
        stock = self.new.get(fold(name)) if known is None else known.ingredient
        try:
            reading = reading or self._amount(entry, name, known, pointer)
            wording = f"{entry.amount} {entry.unit} {entry.ingredient}"
            units = _measures(name, known)
            reading = as_named_cut(reading, wording, name, units, is_garnish=entry.is_garnish)
            if stock and counts_whole(reading.quantity, wording, is_garnish=entry.is_garnish):
                reading = in_cuts(reading, stock.unit, units, cuts_of(name))
            quantity = reading.quantity
            if stock and self._is_home and _is_free_text(entry):
                quantity = as_part_of_fruit(quantity, stock.unit, cuts_of(name)) or quantity
            kind = self._kind_of_line(entry, asked, known, quantity, pointer)
            if is_new:
                ingredient_id = self._make(name, quantity, f"{pointer}/amount")
            substitutes = [
                self._ids.get(fold(one))
                or self._matched_id(one, quantity)
                or self._make(one, quantity, f"{pointer}/substitutes/{place}")
                for place, one in enumerate(entry.substitutes, len(entry.substitute_ids))
            ]
        except Denied as refusal:
            self.refusals.append(refusal)
            return ReadLine(name, is_new, candidates=_candidates(found, None) if is_new else ())
        line = RecipeLineInput(
            ingredient_id=ingredient_id,
            amount=quantity.amount,
            unit=quantity.unit,
            base_unit=quantity.base_unit,
            quantity_base=quantity.base,
            is_optional=entry.is_optional or reading.is_optional,
            is_garnish=entry.is_garnish,
            substitute_ids=(*entry.substitute_ids, *substitutes),
            kind=kind,
        )
        bottles = self._kinds.on_label(kind) if self._kinds else []
        poured = next((bottle for bottle in bottles if is_in_stock(bottle.ingredient)), known)
        cost = None if poured is None else cost_of(quantity.base, poured.cost)
        candidates = _candidates(found, reading) if is_new else ()
        stock = stock or self.new.get(fold(name))
        notes = (
            () if stock is None else whole_piece_notes(quantity, name, stock.unit, "at this bar")
        )
        names = tuple(bottle.ingredient.name for bottle in bottles)
        return ReadLine(name, is_new, line, (*reading.notes, *notes), cost, candidates, names)

    def _asked_kind(
        self, entry: RecipeEntry, known: IngredientView | None, pointer: str
    ) -> AskedKind | None:
        if self._kinds is None or entry.kind == "":
            return None
        if entry.kind is None:
            asked = self._kinds.asked_by(entry.ingredient, known) if entry.ingredient else None
            match = self._found.get(entry.ingredient, Found()).match
            if asked is None and known is None and match is not None:
                # A brand that counts as the plain Gin asks for whatever `Gin` would.
                return self._kinds.asked_by(match.ingredient.name, match)
            return asked
        asked = self._kinds.stated(entry.kind)
        if asked is None:
            allowed = "must be the `id` of a kind on the shelf page, such as Gin"
            raise Denied(
                "validation_failed", "A kind is unknown.", errors=(FieldError(pointer, allowed),)
            )
        return asked

    def _kind_of_line(
        self,
        entry: RecipeEntry,
        asked: AskedKind | None,
        known: IngredientView | None,
        quantity: Quantity,
        pointer: str,
    ) -> str:
        if asked is None:
            # A client that knows nothing of kinds sends a line back without its kind.
            return self._current_kinds.get(entry.ingredient_id, "") if entry.kind is None else ""
        if not entry.kind:
            return (
                asked.name
                if known == asked.bottle and quantity.base_unit == asked.base_unit
                else ""
            )
        if known is None and quantity.base_unit != asked.base_unit:
            raise _mismatch(
                f"{pointer}/amount", asked.name, quantity.unit, KNOWN_UNITS[asked.base_unit]
            )
        return asked.name

    def _amount_of(self, entry: RecipeEntry, match: IngredientView) -> Reading | None:
        """Parses the amount for a matched ingredient. Returns None if it is not measured that way:
        a slice of lemon does not come out of a bottle of lemon juice."""
        name, base_unit = match.ingredient.name, match.ingredient.base_unit
        has_substitutes = entry.substitutes or entry.substitute_ids
        with suppress(Denied):
            # Substitutes are used in the same amount, so it must stay in the unit that was typed.
            known = msgspec.structs.replace(match, details=None) if has_substitutes else match
            return self._amount(entry, name, known, "")
        with suppress(Denied):
            typed, fruit = self._amount(entry, entry.ingredient, None, ""), kind_of(name)
            pieces = fruit and squeezed_from(fruit, typed.quantity)
            if pieces and pieces.base_unit == base_unit and not has_substitutes:
                return msgspec.structs.replace(typed, quantity=pieces)
            if not has_substitutes:
                return counted_from(match, typed, entry.ingredient)
        return None

    def _matched_id(self, name: str, quantity: Quantity) -> str:
        match = self._found.get(name, Found()).match
        fits = match is not None and match.ingredient.base_unit == quantity.base_unit
        return match.ingredient.id if match is not None and fits else ""

    def _amount(
        self, entry: RecipeEntry, name: str, known: IngredientView | None, pointer: str
    ) -> Reading:
        if entry.unit:
            typed = TypedQuantity(entry.amount, entry.unit)
            if known is None:
                units = _measures(name, None)
                cut = units and units.convert(typed.amount, typed.unit)
                return Reading(cut or convert(typed, pointer=pointer))
            try:
                return Reading(convert_for(known.ingredient, known.details, typed, pointer=pointer))
            except Denied:
                with suppress(Denied):
                    if counted := counted_from(known, Reading(convert(typed, pointer=pointer))):
                        return counted
                raise
        pointer = f"{pointer}/amount"
        try:
            reading = read_amount(entry.amount, "", name, NO_SIZES, _measures(name, known))
        except LineRefused as refused:
            raise _unreadable(pointer, str(refused)) from None
        if known is not None and reading.quantity.base_unit != known.ingredient.base_unit:
            raise _mismatch(pointer, name, reading.quantity.unit, known.ingredient.unit)
        return reading

    def _make(self, name: str, quantity: Quantity, pointer: str) -> str:
        """Returns the id of a new ingredient, reusing it if several lines name the same one."""
        made = self.new.get(fold(name))
        if made is None:
            unit = quantity.unit
            if (quantity.base_unit != "mpc" or is_whole_fruit(name)) and unit not in _STOCK_UNITS:
                unit = KNOWN_UNITS[quantity.base_unit]
            made = self.new[fold(name)] = RecipeIngredient(
                id=self._new_id(),
                name=name,
                unit=unit,
                base_unit=quantity.base_unit,
                # The ingredient has no count yet, and the drink should be available at once.
                tracking=Tracking.AMPLE.value,
            )
        elif made.base_unit != quantity.base_unit:
            raise _mismatch(pointer, name, quantity.unit, made.unit)
        return made.id


def _candidates(found: Found, reading: Reading | None) -> tuple[str, ...]:
    return tuple(
        one.ingredient.name
        for one in found.candidates
        if reading is None
        or is_measured_in(one, reading.quantity.base_unit)
        or counted_from(one, reading)
    )


def _measures(name: str, known: IngredientView | None) -> IngredientUnits | None:
    """Returns the ingredient's conversions. A new fruit will be counted whole."""
    unit = "piece" if known is None else known.ingredient.unit
    own = () if known is None or known.details is None else known.details.conversions
    conversions = with_cuts(name, unit, own)
    return IngredientUnits(UNITS[unit].base_unit, conversions) if conversions else None


def _unreadable(pointer: str, reason: str) -> Denied:
    return Denied(
        "validation_failed", "An amount cannot be read.", errors=(FieldError(pointer, reason),)
    )


def _mismatch(pointer: str, name: str, unit: str, kept_unit: str) -> Denied:
    return Denied(
        "unit_mismatch",
        f"{name} is kept in {kept_unit}, which {unit} does not convert to.",
        errors=(
            FieldError(pointer, f"must be one that converts to {kept_unit}, like all of {name}"),
        ),
    )
