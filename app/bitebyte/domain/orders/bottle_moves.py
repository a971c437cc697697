"""Moves an open order from a bottle that has run short to another of its kind."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from msgspec.structs import replace

from bitebyte.domain.inventory.ingredient import SETTLING_LEVEL, Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.inventory.stock import open_alert_keys
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, find_or, require
from bitebyte.domain.menu.line_sources import first_choice_missed, poured_from
from bitebyte.domain.menu.product import Dose, RecipeLine
from bitebyte.domain.menu.substitutes import FreeStock, draw_from
from bitebyte.domain.orders.label_cover import (
    accepted_ids,
    bottle_keys,
    covered_recipe,
    current_bottle_ids,
    kind_keys,
)
from bitebyte.domain.orders.order import Order, OrderLine, ReservationLine, ReservationState
from bitebyte.domain.orders.order_stock import by_ingredient
from bitebyte.domain.orders.owned_bottles import plan_owned_move, unowned_ids, unserved_base
from bitebyte.domain.stock_model import order_stock


def move_if_short(changes: Changeset, command: Command[Any], order: Order) -> Order:
    """Reserves what the order's bottles lack from others that its labels cover, and returns it as
    stored. An ingredient that the bar does not own lacks everything. The order's version stays, so
    that a bartender's next tap is not refused as stale."""
    if owned := plan_owned_move(changes, order):
        order = replace(order, optional_uses=owned.optional_uses)
        order = _store_move(changes, command, order, owned.lines, owned.takes)
    if move := plan_move(changes, order):
        order = _store_move(changes, command, order, *move)
    return order


def _store_move(
    changes: Changeset,
    command: Command[Any],
    order: Order,
    lines: list[OrderLine],
    takes: list[ReservationLine],
) -> Order:
    needed = by_ingredient(takes)
    needed.subtract(by_ingredient(order.reservation))
    stock = order_stock(changes, command, order)
    for key, quantity in needed.items():
        if quantity:
            stock.move(key, needed=quantity)
    moved = stock.close(_with_takes(order, lines, _joined(takes)))
    changes.put(moved)
    return moved


def plan_move(view: View, order: Order) -> tuple[list[OrderLine], list[ReservationLine]] | None:
    """Returns the order's lines and reservation after `move_if_short`, or None if it stays."""
    if order.reservation_state != ReservationState.ACTIVE:
        return None
    drawn = {take.ingredient_id for take in order.reservation if take.draw and take.draw.kind}
    lacking = {key: require(view, Ingredient, key).missing for key in drawn}
    if not any(lacking.values()):
        return None
    other = OtherBottles(view, order.bar_id)
    lines, served, takes = list(order.lines), order.served, list[ReservationLine]()
    for take in order.reservation:
        at, draw = take.line_index, take.draw
        wanted = min(lacking.get(take.ingredient_id, 0), unserved_base(take, served[at]))
        if draw is None or not wanted:
            takes.append(take)
            continue
        lines[at], parts = other.draw(lines[at], draw.kind, take.ingredient_id, wanted)
        lacking[take.ingredient_id] -= sum(quantity for _, quantity in parts)
        takes += _split(view, lines[at], take, parts)
    return None if by_ingredient(takes) == by_ingredient(order.reservation) else (lines, takes)


class OtherBottles:
    """Finds stock in place of a bottle. It remembers what it has handed out."""

    def __init__(self, view: View, bar_id: str) -> None:
        self._view, self._bar_id = view, bar_id
        # Awaited stock is off sale so that open orders can have it.
        self.free = FreeStock(lambda key: replace(require(view, Ingredient, key), awaited=0), {})

    def draw(
        self, line: OrderLine, kind: str, bottle_id: str, quantity: int
    ) -> tuple[OrderLine, list[tuple[str, int]]]:
        """Returns the line with the other bottles on its label, and up to `quantity` from them."""
        if not kind or (terms := line.kind_terms) is None:
            return line, []
        recipe = list(terms.recipe or ())
        for at, sold in enumerate(recipe):
            if sold.kind == kind and self._pours(sold, bottle_id) and not sold.is_optional:
                (now,) = covered_recipe(self._view, self._bar_id, replace(terms, recipe=(sold,)))
                # A reservation cannot change its measure, as from juice to whole fruit.
                dose = sold.dose_of(bottle_id)
                if now.doses and dose[1] != require(self._view, Ingredient, bottle_id).base_unit:
                    continue
                accepted = accepted_ids(self._view, self._bar_id, line, now, bottle_id)
                alike = (key for key in accepted if now.dose_of(key) == dose)
                parts = draw_from(self.free, alike, quantity)
                ids = dict.fromkeys((*sold.poured_ids, *(key for key, _ in parts)))
                new = (
                    Dose(key, *dose)
                    for key in ids
                    if sold.dose_of(key) != dose and key in dict(parts)
                )
                recipe[at] = replace(sold, bottle_ids=tuple(ids), doses=(*sold.doses, *new))
                return replace(line, terms=replace(terms, recipe=tuple(recipe))), parts
        return line, []

    def _pours(self, sold: RecipeLine, bottle_id: str) -> bool:
        """Checks whether a bottle that is reserved for the line meets it without substitution. A
        recalled or partly served drink does not list the bottle into which its own was merged."""
        if bottle_id in sold.poured_ids:
            return True
        return bottle_id not in sold.substitute_ids and has_level(self._view, SETTLING_LEVEL)


def naming_bottles(
    recipe: Iterable[RecipeLine], takes: Sequence[ReservationLine]
) -> tuple[RecipeLine, ...]:
    """Returns the recipe with each kind naming the bottle from which `takes` has the most."""
    drawn = by_ingredient(take for take in takes if take.draw and take.draw.kind)
    return tuple(_naming(line, drawn) for line in recipe)


def _naming(line: RecipeLine, drawn: Counter[str]) -> RecipeLine:
    if not line.bottle_ids or line.is_optional:
        return line
    most = max(line.bottle_ids, key=drawn.__getitem__)
    return line if most == line.ingredient_id else poured_from(line, most)


def _split(
    view: View, line: OrderLine, take: ReservationLine, parts: list[tuple[str, int]]
) -> Iterator[ReservationLine]:
    """Replaces the end of the take with these parts."""
    assert take.draw is not None
    if kept := take.quantity_base - sum(quantity for _, quantity in parts):
        yield replace(take, quantity_base=kept)
    start, serving_base = take.draw.start_base + kept, take.draw.serving_base
    first = (take.draw.moved_from or take.draw.name) if has_level(view, SETTLING_LEVEL) else ""
    recipe = (line.kind_terms and line.kind_terms.recipe) or ()
    alike = [sold for sold in recipe if sold.kind == take.draw.kind]
    alike.sort(key=lambda sold: sold.dose_of(take.ingredient_id)[0] != serving_base)
    for key, quantity in parts:
        bottle = require(view, Ingredient, key)
        name, kinds = bottle.name, find_or(view, BarKinds(bottle.bar_id))
        wanted = next((sold for sold in alike if key in sold.poured_ids), None)
        missed = first_choice_missed(wanted, key, kinds) if wanted else ""
        moved_from = "" if name == first else first
        draw = replace(
            take.draw, name=name, start_base=start, moved_from=moved_from, instead_of=missed
        )
        yield ReservationLine(take.line_index, key, quantity, draw)
        start += quantity


def _joined(takes: Iterable[ReservationLine]) -> list[ReservationLine]:
    """Joins each take to one that it continues, so that repeated moves do not grow the order."""
    joined = list[ReservationLine]()
    for take in takes:
        if joined and take.draw and (draw := (last := joined[-1]).draw):
            start, moved_from = draw.start_base + last.quantity_base, take.draw.moved_from
            following = replace(draw, start_base=start, moved_from=moved_from)
            if take == replace(last, quantity_base=take.quantity_base, draw=following):
                draw = replace(draw, moved_from=draw.moved_from or moved_from)
                quantity = last.quantity_base + take.quantity_base
                joined[-1] = replace(last, quantity_base=quantity, draw=draw)
                continue
        joined.append(take)
    return joined


def _with_takes(order: Order, lines: list[OrderLine], takes: list[ReservationLine]) -> Order:
    served, unserved = order.served, list[ReservationLine]()
    for at, line in enumerate(lines):
        if (terms := line.kind_terms) is None:
            unserved += (take for take in order.unserved if take.line_index == at)
            continue
        own = [take for take in takes if take.line_index == at]
        recipe = naming_bottles(terms.recipe or (), own)
        lines[at] = replace(line, terms=replace(terms, recipe=recipe))
        left = (replace(take, quantity_base=unserved_base(take, served[at])) for take in own)
        unserved += (take for take in left if take.quantity_base)
    history = (
        replace(step, reason=replace(step.edit, unserved=tuple(unserved)))
        if step.edit and step.edit.served
        else step
        for step in order.history
    )
    return replace(order, lines=tuple(lines), reservation=tuple(takes), history=tuple(history))


def reads_bottles(view: View, order: Order) -> ReadSet:
    """Yields the keys of the rows needed to pour the order from other bottles."""
    if any(line.kind_terms for line in order.lines):
        yield [*kind_keys(order.bar_id), *map(Ingredient.at, order.ingredient_ids)]
        ids = current_bottle_ids(view, order)
        yield bottle_keys([*ids, *sorted(unowned_ids(view, order))])
        yield open_alert_keys(view, [*order.ingredient_ids, *ids])
