"""Moves an open order from an ingredient that the bar does not own to the real bottles of its kind.

An assumed or removed ingredient is never short, so `bottle_moves.py` alone would leave the order
there, and the bottle that is poured for it would lose nothing. The order moves entirely, and is
short if the bottles hold too little. If its label covers none of them, it stays, and
`stranded_ids` puts that on its ticket.
"""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, find_or, require
from bitebyte.domain.menu.line_sources import first_choice_missed, with_sources
from bitebyte.domain.menu.product import Dose, RecipeLine
from bitebyte.domain.menu.substitutes import FreeStock, draw_from, measured_alike
from bitebyte.domain.orders.label_cover import accepted_ids, covered_recipe
from bitebyte.domain.orders.order import (
    LineTerms,
    OptionalUse,
    Order,
    OrderLine,
    ReservationLine,
    ReservationState,
)

OWNED_BOTTLES_LEVEL: Final = 19
"""The command level from which an open order leaves an ingredient that the bar does not own."""


class OwnedMove(NamedTuple):
    lines: list[OrderLine]
    takes: list[ReservationLine]
    optional_uses: tuple[OptionalUse, ...]


def unowned_ids(view: View, order: Order) -> set[str]:
    """Returns the assumed and removed ingredients that meet a kind in the order's open drinks."""
    if order.reservation_state != ReservationState.ACTIVE:
        return set()
    ids = {take.ingredient_id for take in order.unserved if take.draw and take.draw.kind}
    ids.update(
        use.ingredient_id for use in order.optional_uses if _optional_at(order.lines, use) >= 0
    )
    rows = (require(view, Ingredient, key) for key in ids)
    unowned = {row.id for row in rows if row.is_assumed or row.removed_at_ms}
    return unowned if unowned and has_level(view, OWNED_BOTTLES_LEVEL) else set()


def stranded_ids(order: Order, kinds: BarKinds) -> Iterator[str]:
    """Yields each ingredient that the order reserves for a kind which is now met from others."""
    for take in order.unserved:
        terms = order.lines[take.line_index].kind_terms
        if terms and (at := _required_at(terms, take)) >= 0:
            poured_ids = with_sources((terms.recipe or ())[at], kinds).poured_ids
            if poured_ids and take.ingredient_id not in poured_ids:
                yield take.ingredient_id


def plan_owned_move(view: View, order: Order) -> OwnedMove | None:
    """Returns the order's parts after the move, or None if it stays."""
    if not (ids := unowned_ids(view, order)):
        return None
    plan, takes = _Plan(view, order), list[ReservationLine]()
    for take in order.reservation:
        takes += plan.move_take(take) if take.ingredient_id in ids else (take,)
    uses = tuple(plan.move_use(x) if x.ingredient_id in ids else x for x in order.optional_uses)
    is_same = (tuple(takes), uses) == (order.reservation, order.optional_uses)
    return None if is_same else OwnedMove(plan.lines, takes, uses)


def unserved_base(take: ReservationLine, served: int) -> int:
    return take.quantity_base - take.draw.in_first(served, take.quantity_base) if take.draw else 0


class _Plan:
    """Chooses the bottles for one order, and adds them to the labels in `lines`."""

    def __init__(self, view: View, order: Order) -> None:
        self._view, self._order, self.lines = view, order, list(order.lines)
        # Awaited stock is off sale so that open orders can have it.
        self._free = FreeStock(lambda key: replace(require(view, Ingredient, key), awaited=0), {})

    def move_take(self, take: ReservationLine) -> list[ReservationLine]:
        index, draw = take.line_index, take.draw
        terms, wanted = self.lines[index].kind_terms, unserved_base(take, self._order.served[index])
        if not (draw and terms and wanted) or (at := _required_at(terms, take)) < 0:
            return [take]
        now = self._real_sources(index, at, take.ingredient_id)
        kept = take.quantity_base - wanted
        start = draw.start_base + kept
        groups = measured_alike(now) if now.bottle_ids else []
        if start % draw.serving_base or wanted % draw.serving_base:
            # The measure changes, as from juice to whole fruit, only between servings.
            measure = draw.serving_base, self._base_unit(take.ingredient_id)
            groups = [
                (dose, ids) for dose, ids in groups if (dose, self._base_unit(ids[0])) == measure
            ]
        if not groups:
            return [take]
        enough = (x for x in groups if self._holds(x[1], wanted * x[0] // draw.serving_base))
        dose, ids = next(enough, groups[0])
        start, wanted = start * dose // draw.serving_base, wanted * dose // draw.serving_base
        parts = dict(draw_from(self._free, ids, wanted))
        if lacking := wanted - sum(parts.values()):
            last_id = next(reversed(parts), ids[0])
            parts[last_id] = parts.get(last_id, 0) + lacking
        self._relabel(index, at, _with_bottles((terms.recipe or ())[at], now, list(parts)))
        takes = [replace(take, quantity_base=kept)] if kept else []
        kinds = find_or(self._view, BarKinds(self._order.bar_id))
        for key, quantity in parts.items():
            name = require(self._view, Ingredient, key).name
            missed = first_choice_missed(now, key, kinds)
            moved = replace(draw, serving_base=dose, start_base=start, name=name, instead_of=missed)
            takes.append(ReservationLine(index, key, quantity, moved))
            start += quantity
        return takes

    def move_use(self, use: OptionalUse) -> OptionalUse:
        """An optional line reserves nothing, so it takes the first bottle that has any stock."""
        terms = self.lines[use.line_index].kind_terms
        at = _optional_at(self.lines, use)
        if terms is None or at < 0:
            return use
        now = self._real_sources(use.line_index, at, use.ingredient_id)
        if not now.poured_ids:
            return use
        key = next((key for key in now.poured_ids if self._free[key] != 0), now.first_id)
        sold = _with_bottles((terms.recipe or ())[at], now, [key]).naming(key)
        self._relabel(use.line_index, at, sold)
        return replace(use, ingredient_id=key, serving_base=sold.quantity_base)

    def _real_sources(self, index: int, at: int, unowned_id: str) -> RecipeLine:
        """Returns the recipe line with the real bottles that the label covers and the guest
        accepts. An incomplete label promised nothing about the allergens of an undeclared name, so
        it covers any."""
        line = self.lines[index]
        terms = line.kind_terms
        assert terms is not None
        view, bar_id, cover = self._view, self._order.bar_id, terms.cover
        if cover and cover.is_incomplete:
            declared = find_or(view, IngredientContents(unowned_id, bar_id)).allergens
            more = ALLERGENS if declared is None else declared
            cover = replace(cover, allergens=(*cover.allergens, *more))
        sold = (terms.recipe or ())[at]
        (now,) = covered_recipe(view, bar_id, replace(terms, recipe=(sold,), cover=cover))
        ids = accepted_ids(view, bar_id, line, now, unowned_id)
        rows = (require(view, Ingredient, key) for key in ids)
        real_ids = tuple(row.id for row in rows if not (row.is_assumed or row.removed_at_ms))
        return replace(now, bottle_ids=real_ids)

    def _relabel(self, index: int, at: int, sold: RecipeLine) -> None:
        terms = self.lines[index].kind_terms
        assert terms is not None
        recipe = list(terms.recipe or ())
        recipe[at] = sold
        self.lines[index] = replace(self.lines[index], terms=replace(terms, recipe=tuple(recipe)))

    def _holds(self, ids: tuple[str, ...], quantity: int) -> bool:
        free = [self._free[key] for key in ids]
        return None in free or sum(filter(None, free)) >= quantity

    def _base_unit(self, ingredient_id: str) -> str:
        return require(self._view, Ingredient, ingredient_id).base_unit


def _with_bottles(sold: RecipeLine, now: RecipeLine, ids: list[str]) -> RecipeLine:
    """Returns the sold line with these bottles on its label, measured as they are `now`."""
    doses = sold.doses
    if now.doses:
        stored, *others = sold.doses or now.doses[:1]
        new = (Dose(key, *now.dose_of(key)) for key in ids if key != stored.ingredient_id)
        doses = (stored, *(dose for dose in others if dose.ingredient_id not in ids), *new)
    return replace(sold, bottle_ids=tuple(dict.fromkeys((*sold.poured_ids, *ids))), doses=doses)


def _required_at(terms: LineTerms, take: ReservationLine) -> int:
    """Returns the index of the recipe line whose kind the take meets, or -1."""
    kind = take.draw.kind if take.draw else ""
    for at, sold in enumerate(terms.recipe or () if kind else ()):
        if sold.kind == kind and not sold.is_optional and take.ingredient_id in sold.poured_ids:
            return at
    return -1


def _optional_at(lines: Sequence[OrderLine], use: OptionalUse) -> int:
    """Returns the index of the recipe line whose kind an optional ingredient meets, or -1. One that
    has been consumed stays, because a recall returns it."""
    terms = lines[use.line_index].kind_terms
    if terms is None or use.made_base or use.served_base:
        return -1
    for at, sold in enumerate(terms.recipe or ()):
        if sold.kind and sold.is_optional and sold.ingredient_id == use.ingredient_id:
            return at
    return -1
