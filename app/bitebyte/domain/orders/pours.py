"""Applies the rules in `inventory/stock_rules.py` to one order."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from typing import Any

from msgspec.structs import replace

from bitebyte.domain.inventory.counts import (
    BEFORE_OPENING,
    Count,
    counts_after,
    find_count,
    last_held,
    reads_counts_after,
)
from bitebyte.domain.inventory.ingredient import Ingredient, merge_chain
from bitebyte.domain.inventory.ledger import MovementKind, StockMovement, movement_of
from bitebyte.domain.inventory.stock import EXACT, emit_stock_changed, note_alert_cause
from bitebyte.domain.inventory.stock_rules import StockRules
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, require
from bitebyte.domain.orders.merging.pair import Pair
from bitebyte.domain.orders.optional_stock import OptionalIngredients
from bitebyte.domain.orders.order import OptionalUse, Order, Pour, ReservationState
from bitebyte.domain.orders.order_stock import (
    by_ingredient,
    consumed_by,
    reserved_by,
    unserved_needs,
    with_stock_ids,
)
from bitebyte.domain.orders.status import OrderStatus, Phase


class OrderStock:
    """Moves the stock for one command on an order. Finish with `close`."""

    def __init__(self, rules: StockRules, command: Command[Any], order: Order, reason: str) -> None:
        self.rules, self.changes = rules, rules.changes
        self.command, self.reason, self.order = command, reason, order
        self.optional = OptionalIngredients(self.changes)
        self.changed = dict[str, Ingredient]()
        self.added = Counter[str]()
        """The ingredients of the drinks that the command adds to the order."""
        self._pours, self._started = list(order.pours), list(order.started_pours)

    @staticmethod
    def reserves(ingredient: Ingredient) -> bool:
        """Checks whether a new order records its need of this ingredient."""
        return not ingredient.removed_at_ms

    @staticmethod
    def is_needed(ingredient: Ingredient) -> bool:
        """Checks whether open orders keep the ingredient from being removed."""
        return ingredient.tracking == EXACT and ingredient.reserved + ingredient.shortfall > 0

    @staticmethod
    def uses_optional(view: View) -> bool:
        """Checks whether a new order uses up its optional ingredients."""
        del view
        return True

    @staticmethod
    def refuse_merge(view: View, pair: Pair, orders: Iterable[Order]) -> Applied[Any] | None:
        """Every order can move to another ingredient, because its pours remember their own."""
        del view, pair, orders

    def reserved_after(self, ingredient: Ingredient, more: int) -> int:
        """Returns what is not available once this order needs that much more, or less."""
        return min(ingredient.reserved + ingredient.missing + more, ingredient.on_hand)

    def move(
        self, ingredient_id: str, *, needed: int = 0, poured: int = 0, wasted: int = 0
    ) -> None:
        """Changes what the order needs, has poured and has wasted of one ingredient. A negative
        `poured` cancels the latest pours, which become the waste as far as there is any."""
        ingredient = require(self.changes, Ingredient, ingredient_id)
        # A figure from earlier tracking runs down too, or tracking again would revive it.
        is_tracked = ingredient.tracking == EXACT or ingredient.on_hand > 0
        movements = list[StockMovement]()
        spoiled = min(max(-poured, 0), wasted)
        for pour in _take_latest(self._pours, ingredient_id, spoiled):
            if pour.count_number is not None:
                movements.append(self._entry(pour, MovementKind.CONSUME, pour.quantity_base))
                movements.append(self._entry(pour, MovementKind.WASTE, -pour.quantity_base))
        for pour in _take_latest(self._pours, ingredient_id, -poured - spoiled):
            movements += self._cancel(pour)
        now = Pour(ingredient_id, poured, ingredient.count_number if is_tracked else None)
        if poured > 0:
            self._pours.append(now)
        taken = {MovementKind.CONSUME: poured, MovementKind.WASTE: wasted - spoiled}
        if is_tracked:
            movements += (self._entry(now, kind, -part) for kind, part in taken.items() if part > 0)
        if ingredient.removed_at_ms and not is_tracked:
            needed = 0  # It was removed while the order was open, and its demand went with it.
        after = self.rules.change(ingredient, movements, needed)
        note_alert_cause(self.changes, ingredient, after, self.order.id)
        if is_tracked:
            self.changed[ingredient_id] = after

    def pour_earlier(self, day_ends_at_ms: int | None) -> tuple[OptionalUse, ...]:
        """Pours the unserved drinks at an unknown time, and returns their optional uses."""
        for key, quantity in by_ingredient(self.order.unserved).items():
            now = quantity
            for count, part in self._counted_parts(key, quantity, day_ends_at_ms).items():
                self._pour_before(count, key, part)
                now -= part
            self.move(key, needed=-quantity, poured=now)
        uses = list[OptionalUse]()
        for use in self.order.optional_uses:
            key, taken = use.ingredient_id, 0
            now = use.serving_base * self.order.unserved_count(use.line_index)
            for count, part in self._counted_parts(key, now, day_ends_at_ms).items():
                taken += self._pour_before(count, key, min(part, max(count.book_base, 0)))
                now -= part
            uses.append(replace(use, made_base=taken + self.optional.consume(key, now)))
        return tuple(uses)

    def undo(self, *, is_wasted: bool, counted_ids: Collection[str]) -> Counter[str]:
        """Cancels all pours and needs, or wastes them. Returns the quantities that came back.
        Only the rules of earlier levels use `counted_ids`."""
        del counted_ids
        order = with_stock_ids(self.recorded(), lambda key: merge_chain(self.changes, key)[-1])
        self._pours = list(order.pours)
        consumed, reserved = consumed_by(order), reserved_by(order)
        for key, quantity in (consumed + reserved).items():
            wasted = quantity if is_wasted else 0
            self.move(key, needed=-reserved[key], poured=-consumed[key], wasted=wasted)
        if is_wasted and order.reservation_state == ReservationState.ACTIVE:
            for use in order.optional_uses:
                self.optional.waste(use, order.unserved_count(use.line_index))
        return Counter[str]() if is_wasted else consumed_by(self.order)

    def recorded(self) -> Order:
        """Returns the order with its pours so far."""
        return replace(self.order, pours=tuple(self._pours), started_pours=tuple(self._started))

    def close(self, order: Order) -> Order:
        """Moves the optional ingredients and emits `stock.changed`. Returns the changed order with
        its pours, which the caller must store."""
        for key, poured, wasted in self.optional.taken():
            self.move(key, poured=poured, wasted=wasted)
        emit_stock_changed(self.changes, order.bar_id, list(self.changed.values()))
        phase = OrderStatus(order.status).phase
        if phase is Phase.MAKING:
            self._note_started(order)
        started = tuple(self._started) if phase in {Phase.MAKING, Phase.READY} else ()
        return replace(order, pours=tuple(self._pours), started_pours=started)

    def _note_started(self, order: Order) -> None:
        """Keeps `started_pours` equal to the unserved drinks. One that is added starts now."""
        needs, started = unserved_needs(order), by_ingredient(self._started)
        kept = started & (needs - self.added)
        for key, quantity in (started - kept).items():
            _take_latest(self._started, key, quantity)
        for key, quantity in (needs - kept).items():
            number = require(self.changes, Ingredient, key).count_number
            self._started.append(Pour(key, quantity, number))

    def _cancel(self, pour: Pour) -> list[StockMovement]:
        """Returns the movement that brings the pour back, unless a count has seen it."""
        if pour.count_number is None:
            return []
        movement = self._entry(pour, MovementKind.CONSUME, pour.quantity_base)
        count = next(self._counts_after(pour), None)
        if count is None:
            return [movement]
        self.rules.correct(count, movement)
        return []

    def _counted_parts(
        self, ingredient_id: str, quantity: int, day_ends_at_ms: int | None
    ) -> Counter[Count]:
        """Returns the counts that found part of an unrecorded pour gone: the first after a drink
        was started, or else the first of a later business day."""
        ingredient = require(self.changes, Ingredient, ingredient_id)
        parts = _take_latest(self._started, ingredient_id, quantity)[::-1]
        if not parts and day_ends_at_ms is not None:
            number = self._count_number_at(ingredient, day_ends_at_ms)
            parts = [Pour(ingredient_id, quantity, number)]
        found = Counter[Count]()
        for part in parts if ingredient.tracking == EXACT else ():
            key, number = last_held(self.changes, part.origin_id, part.count_number or 0)
            if count := next(self._counts_after(Pour(ingredient_id, 0, number, key)), None):
                found[count] += part.quantity_base
        return found

    def _counts_after(self, pour: Pour) -> Iterator[Count]:
        if pour.count_number == BEFORE_OPENING:
            return iter([Count("", self.order.bar_id, pour.ingredient_id, 0, "", 0, 0, 0)])
        return counts_after(self.changes, pour.origin_id, pour.count_number or 0)

    def _count_number_at(self, ingredient: Ingredient, at_ms: int) -> int:
        if at_ms <= self.rules.count_zero_at_ms(ingredient):
            return BEFORE_OPENING
        number = ingredient.count_number
        while (last := find_count(self.changes, ingredient.id, number)) and last.at_ms >= at_ms:
            number -= 1
        return max(number, ingredient.merged_count_number)  # The order may have named the other.

    def _pour_before(self, count: Count, ingredient_id: str, quantity: int) -> int:
        if quantity:
            merged_from = "" if count.ingredient_id == ingredient_id else count.ingredient_id
            pour = Pour(ingredient_id, quantity, count.number - 1, merged_from)
            self._pours.append(pour)
            self.rules.correct(count, self._entry(pour, MovementKind.CONSUME, -quantity))
        return quantity

    def _entry(self, pour: Pour, kind: MovementKind, delta_base: int) -> StockMovement:
        one, row_id = require(self.changes, Ingredient, pour.ingredient_id), self.changes.next_id()
        about = {"reason": self.reason, "order_id": self.order.id}
        return movement_of(self.command, one, row_id, kind, delta_base, **about)


def reads_pours(view: View, order: Order) -> ReadSet:
    """Yields the keys needed to cancel the order's pours, or to date its started ones."""
    pours = (*order.pours, *order.started_pours)
    changes = [(one.origin_id, one.count_number) for one in pours if one.count_number is not None]
    unrecorded = () if order.pours else order.ingredient_ids
    return reads_counts_after(view, [*changes, *((key, 0) for key in unrecorded)])


def _take_latest(pours: list[Pour], ingredient_id: str, quantity: int) -> list[Pour]:
    """Removes up to this quantity of an ingredient from the end of `pours`, and returns it."""
    taken = list[Pour]()
    for at in reversed(range(len(pours) if quantity > 0 else 0)):
        pour = pours[at]
        if pour.ingredient_id == ingredient_id and (part := min(pour.quantity_base, quantity)):
            quantity, left = quantity - part, pour.quantity_base - part
            pours[at : at + 1] = [replace(pour, quantity_base=left)] if left else []
            taken.append(replace(pour, quantity_base=part))
    return taken
