"""Resolves the recipe editor's lines, and states the result in ids and request errors."""

from collections.abc import Sequence
from fractions import Fraction
from itertools import count
from typing import Final

import msgspec
from msgspec.structs import asdict, replace

from bitebyte.classics.packs import Pack
from bitebyte.classics.shelf import is_in_stock
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.costs import cost_of
from bitebyte.domain.inventory.ingredient import Tracking
from bitebyte.domain.kernel.ids import derive_id
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import KNOWN_UNITS, Quantity
from bitebyte.domain.menu.choices import NamedContents
from bitebyte.domain.menu.menu_import import ImportRecipeLine
from bitebyte.domain.menu.product import RecipeLine
from bitebyte.domain.menu.product_commands import RecipeLineInput
from bitebyte.domain.menu.product_details import stocks_of, with_ingredient_ids
from bitebyte.domain.menu.product_with_ingredients import RecipeIngredient
from bitebyte.files.menus.counted_amounts import is_whole_fruit
from bitebyte.files.menus.resolve import ResolvedLine, resolve, settle_new
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.parser import Reading
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    counted_from,
    is_measured_in,
    unsaved_ingredient,
)
from bitebyte.service.inventory.suggested_packs import suggested_pack
from bitebyte.service.inventory.typed_quantities import TypedQuantity, convert, convert_for
from bitebyte.service.inventory.usual_conversions import is_pantry
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.menu.bar_shelf import BarShelf
from bitebyte.service.menu.implied_labels import implied_label
from bitebyte.service.menu.unfinished_stock import Lines, with_named_stock

_STOCK_UNITS: Final = frozenset({"ml", "cl", "l", "oz", "g", "kg"})
"""The units that suit a stock of liquid or powder, unlike dashes, for example."""


class ReadLine(msgspec.Struct, frozen=True):
    """A resolved line as the editor shows it. A field is None if it is unreadable or unknown."""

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
    is_unchecked: bool = False
    """Whether the line would be sold from an ingredient that nobody has confirmed."""
    pack: Pack | None = None
    """The pack in which such an ingredient would be tracked."""
    unsized: str = ""
    """The measure, such as `part`, whose size must be stated before the amount can be read."""


class RecipeReader:
    """Reads recipes, and collects their errors and new ingredients."""

    def __init__(self, bar: Bar, shelf: BarShelf, first_id: str) -> None:
        self._bar, self._shelf, self._resolver = bar, shelf, shelf.resolver
        self._new_ids = (derive_id(first_id, number) for number in count())
        self.new: dict[str, RecipeIngredient] = {}
        """New ingredients by folded name."""
        self.refusals: list[Denied] = []

    def read(
        self, recipe: Sequence[DraftLine], saved: Sequence[ImportRecipeLine]
    ) -> tuple[ReadLine, ...]:
        """Reads the lines that replace the `saved` ones, and appends any errors to `refusals`."""
        lines, unclaimed = list[ResolvedLine](), list(saved)
        for draft in recipe:
            is_sent_back = draft.ingredient_id or draft.kind is not None
            line = resolve(self._draft(draft), self._shelf, unclaimed if is_sent_back else ())
            if line.replaces:
                unclaimed.remove(line.replaces)
            lines.append(line)
        settle_new((line for line in lines if not line.draft.ingredient_id), self._shelf)
        return tuple(self._read(f"/recipe/{number}", line) for number, line in enumerate(lines))

    def link(self, lines: Lines, tracking: Tracking, *, has_recipe: bool) -> Lines:
        """Gives unfinished lines their stock. `tracking` is for the ingredients that are new."""
        named = with_named_stock(self._shelf, lines, has_recipe=has_recipe)
        base_units = {stock.ingredient_id: stock.base_unit for stock in stocks_of(named)}

        def id_of(name: str) -> str:
            if known := self._resolver.with_name(name):
                return known.ingredient.id
            if fold(name) not in self.new:
                self.new[fold(name)] = RecipeIngredient(
                    id=next(self._new_ids),
                    name=name,
                    unit=KNOWN_UNITS[base_units[name]],
                    base_unit=base_units[name],
                    tracking=tracking.value,
                    is_assumed=True,
                )
            return self.new[fold(name)].id

        return with_ingredient_ids(named, id_of)

    def _draft(self, line: DraftLine) -> DraftLine:
        """Looks up what a request gives by reference."""
        if line.kind:
            line = replace(line, kind=self._shelf.kind_called(line.kind).kind or line.kind)
        if line.ingredient_id:
            known = self._resolver.by_id.get(line.ingredient_id)
            return replace(line, ingredient=known.ingredient.name if known else "", is_exact=True)
        if line.kind is not None:
            return line
        # A released client that names a bottle in other words has always got just that bottle.
        same = () if line.written else self._resolver.same_product(line.ingredient)
        is_bottle = any(not view.is_assumed and view.name.product.own_words for view in same)
        is_tied = is_bottle and self._shelf.worded(line.ingredient)
        return replace(line, kind="" if is_tied else None, written=None)

    def _read(self, pointer: str, resolved: ResolvedLine) -> ReadLine:
        draft, known = resolved.draft, self._resolver.with_name(resolved.ingredient)
        name = known.ingredient.name if known else resolved.ingredient
        is_new = not (known or draft.ingredient_id)
        candidates = self._candidates(resolved) if is_new else ()
        try:
            quantity = self._checked_quantity(resolved, known, pointer)
            ingredient_id = draft.ingredient_id or self._id_of(
                name, quantity, f"{pointer}/amount", resolved.allergens
            )
            substitute_ids = [
                self._id_of(other, quantity, f"{pointer}/substitutes/{place}")
                for place, other in enumerate(resolved.substitutes, len(draft.substitute_ids))
            ]
        except Denied as refusal:
            self.refusals.append(refusal)
            unsized = resolved.question.unsized if resolved.question else ""
            return ReadLine(name, is_new, candidates=candidates, unsized=unsized)
        line = RecipeLineInput(
            ingredient_id=ingredient_id,
            amount=quantity.amount,
            unit=quantity.unit,
            base_unit=quantity.base_unit,
            quantity_base=quantity.base,
            is_optional=resolved.is_optional,
            is_garnish=resolved.is_garnish,
            substitute_ids=(*draft.substitute_ids, *substitute_ids),
            kind=resolved.kind,
            wording=resolved.wording,
        )
        read = self._described(name, known, line)
        return replace(read, notes=resolved.notes, candidates=() if read.bottles else candidates)

    def _checked_quantity(
        self, line: ResolvedLine, known: IngredientView | None, pointer: str
    ) -> Quantity:
        """Raises Denied for the line's question, or for a field that the API does not allow."""
        draft, question, quantity = line.draft, line.question, line.quantity
        asked = self._shelf.kind_called(draft.kind) if draft.kind else None
        if asked and not asked.kind:
            allowed = "must be the `id` of a kind on the shelf page, such as Gin"
            raise _invalid("A kind is unknown.", f"{pointer}/kind", allowed)
        if draft.unit:  # The API then has an error for each field, and takes only a decimal amount.
            typed = TypedQuantity(draft.amount, draft.unit)
            if question and known:
                convert_for(known.ingredient, known.details, typed, pointer=pointer)
            convert(typed if question else TypedQuantity(draft.amount, "ml"), pointer=pointer)
        pointer = f"{pointer}/amount"
        if question and quantity and question.stock_unit:
            name = known.ingredient.name if known else line.ingredient
            raise _mismatch(pointer, name, quantity.unit, question.stock_unit)
        if question:
            raise _invalid("An amount cannot be read.", pointer, question.reason)
        assert quantity is not None, "a line without a quantity has a question"
        if asked and known is None and quantity.base_unit != asked.base_unit:
            raise _mismatch(pointer, asked.kind, quantity.unit, KNOWN_UNITS[asked.base_unit])
        return quantity

    def _candidates(self, line: ResolvedLine) -> tuple[str, ...]:
        quantity = None if line.question else line.quantity
        return tuple(
            view.ingredient.name
            for view in self._resolver.for_use(line.name).candidates
            if quantity is None
            or is_measured_in(view, quantity.base_unit)
            or counted_from(view, Reading(quantity))
        )

    def _described(
        self, name: str, known: IngredientView | None, line: RecipeLineInput
    ) -> ReadLine:
        """Adds the line's bottles and cost, and whether the bar is known to have any."""
        sources = self._resolver.kinds.line_sources(RecipeLine(**asdict(line)))
        bottles = [view for view in sources or filter(None, [known]) if not view.is_replaced]
        alike = (view for view in bottles if view.ingredient.base_unit == line.base_unit)
        poured = next((view for view in alike if is_in_stock(view.ingredient)), known)
        cost = None if poured is None else cost_of(line.quantity_base, poured.cost)
        names = tuple(
            view.ingredient.name for view in bottles if line.kind and (sources or not view.is_kept)
        )
        new = None if known else self.new.get(fold(name))
        read = ReadLine(name, new is not None, line, cost=cost, bottles=names)
        if new and new.is_assumed:
            row = unsaved_ingredient(new.id, self._bar.id, name, new.unit)
            known = IngredientView(replace(row, is_assumed=True), None)
        if sources or known is None or not (known.is_assumed and is_in_stock(known.ingredient)):
            return read
        pack = suggested_pack(known, self._bar.timezone, pour_base=line.quantity_base)
        return replace(
            read,
            is_unchecked=True,
            pack=None if self._shelf.is_home and is_pantry(known.ingredient) else pack,
        )

    def _id_of(
        self, name: str, quantity: Quantity, pointer: str, allergens: tuple[str, ...] = ()
    ) -> str:
        """Returns an ingredient's id. Lines that name the same new ingredient share it."""
        if known := self._resolver.with_name(name):
            return known.ingredient.id
        made = self.new.get(fold(name))
        if made is None:
            unit = quantity.unit
            if (quantity.base_unit != "mpc" or is_whole_fruit(name)) and unit not in _STOCK_UNITS:
                unit = KNOWN_UNITS[quantity.base_unit]
            label = implied_label(name, quantity.base_unit) if self._shelf.is_home else None
            made = self.new[fold(name)] = RecipeIngredient(
                id=next(self._new_ids),
                name=name,
                unit=unit,
                base_unit=quantity.base_unit,
                # The ingredient has no count yet, and the drink should be available at once.
                tracking=Tracking.AMPLE.value,
                is_assumed=not self._resolver.is_at_hand(name),
                label=NamedContents(name, 0, allergens) if allergens else label,
            )
        elif made.base_unit != quantity.base_unit:
            raise _mismatch(pointer, name, quantity.unit, made.unit)
        return made.id


def _invalid(detail: str, pointer: str, reason: str) -> Denied:
    return Denied("validation_failed", detail, errors=(FieldError(pointer, reason),))


def _mismatch(pointer: str, name: str, unit: str, kept_unit: str) -> Denied:
    return Denied(
        "unit_mismatch",
        f"{name} is kept in {kept_unit}, which {unit} does not convert to.",
        errors=(
            FieldError(pointer, f"must be one that converts to {kept_unit}, like all of {name}"),
        ),
    )
