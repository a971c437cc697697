"""Stock as a host sees it, in bottles and drinks, and corrections that need no typed quantity."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Final, Literal

import msgspec

from bitebyte.classics.library import Kind
from bitebyte.classics.packs import JUICES, Pack, usual_pack
from bitebyte.classics.shelf import identify_ingredient, is_counted
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.batch_recipe import BatchRecipes
from bitebyte.domain.inventory.count_preconditions import Shown
from bitebyte.domain.inventory.counts import Count, id_of_count, id_of_pack_receipt
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND, juice_in_piece
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_details import (
    IngredientDetails,
    UnitConversion,
    parse_conversion,
)
from bitebyte.domain.inventory.kinds import KindBottles
from bitebyte.domain.inventory.ledger import Alert, StockMovement
from bitebyte.domain.inventory.level_commands import CorrectStockLevel, TrackingDefaults
from bitebyte.domain.kernel.units import (
    KNOWN_UNITS,
    UNITS,
    format_amount,
)
from bitebyte.domain.kernel.view import find_or
from bitebyte.measures.known_measures import WHOLE
from bitebyte.read_models.stock_levels import Use, uses_of
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.affected_orders import orders_holding
from bitebyte.service.inventory.bottle_kinds import library_kind
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    ingredient_views,
    with_details,
)
from bitebyte.service.inventory.ingredients import Inventory
from bitebyte.service.inventory.kind_storage import recognise_tracked
from bitebyte.service.inventory.kinds import successors
from bitebyte.service.inventory.older_placeholders import with_guesses
from bitebyte.service.inventory.stock_defaults import default_threshold, pack_of
from bitebyte.service.inventory.suggested_packs import suggested_pack
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.catalogue import (
    active_products,
    all_products,
    bar_choices,
    bar_kinds,
    bar_settings,
)
from bitebyte.service.kernel.errors import AffectedOrder, Denied
from bitebyte.service.kernel.reads import At, Consistency, ReadIntent
from bitebyte.service.kernel.request_hashes import request_hash
from bitebyte.service.kernel.staff_idempotency import StaffRequest, already_done, staff_request
from bitebyte.telemetry.catalogue.stock import StockMetrics

Correction = Literal["new_bottle", "some_left", "empty"]

_LATEST: Final = ReadIntent(Consistency.LINEARIZABLE)


class StockLevel(msgspec.Struct, frozen=True):
    ingredient: Ingredient
    use: Use
    pack: Pack | None
    shelf_kind: Kind | None
    """The ingredient's kind, if the shelf tracks that kind."""
    alert: Alert | None
    kind: KindBottles | None = None
    takes_over: Ingredient | None = None
    library_kind: Kind | None = None
    suggested_pack: Pack | None = None
    is_replaced: bool = False


class Corrected(msgspec.Struct, frozen=True):
    level: StockLevel
    orders: tuple[AffectedOrder, ...]
    """The open orders that need the ingredient, if there is too little for all of them."""
    last_count_id: str | None = None
    """The movement of the ingredient's last count."""
    written_off_base: int | None = None
    """The remainder that was lost, if that count is a pack change."""


@dataclass(frozen=True)
class StockLevels:
    """Open to all staff."""

    _backend: Backend
    _bars: Bars
    _inventory: Inventory
    _metrics: StockMetrics

    async def of_bar(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, *, only_alerted: bool
    ) -> At[list[StockLevel]]:
        """Lists the levels by name. Raises Denied `bar_not_found`."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        found = await self._backend.views.read(bar.id, stock_levels)
        wanted = [one for one in found.value if one.ingredient.open_alert_id or not only_alerted]
        return At(await self._with_alerts(wanted), found.index)

    async def correct(
        self,
        caller: Caller,
        ingredient_id: str,
        correction: Correction | int,
        idempotency_key: str,
        shown: Shown | None = None,
    ) -> At[Corrected]:
        """Applies a correction, or sets the level to a number of packs, in millionths. A retry gets
        the first level. Raises Denied `ingredient_not_found`, `validation_failed`,
        `stock_limit_exceeded`, `stock_changed` or `idempotency_key_reused`."""
        view = (await self._inventory.ingredient(caller, ingredient_id, _LATEST)).value
        bar = (await self._bars.find_as_staff(caller, view.ingredient.bar_id, ReadIntent())).value
        level = await self._level(view.ingredient)
        hash_for = partial(request_hash, target_id=ingredient_id, typed=correction)
        request = staff_request(self._backend, bar.id, caller.account_id, idempotency_key, hash_for)
        if await already_done(self._backend, request, StockMovement) is not None:
            after = view.ingredient  # An earlier release stored this request as a movement.
        else:
            command = _command(view, bar, correction, request, level.use.usual_pour_base, shown)
            try:
                after = (await self._propose(caller, bar, command, view)).value
            except Denied as denied:
                if view.house_made is None or denied.code != "validation_failed":
                    raise
                raise _house_made_has_no_packs(denied) from denied
        index = await self._backend.settle_flushed(ReadIntent())
        count_id = id_of_count(after.id, after.count_number)  # Undo must not get a later count.
        if view.kind and (after.missing or not after.stocked):  # Another may have taken over.
            after = await self._backend.row_or(after)
        elif after.threshold_source == "automatic":  # The stored result predates its threshold.
            settled = await self._backend.row_or(after)
            after = settled if settled.available == after.available else after
        level = await self._level(after)
        orders = await orders_holding(self._backend, bar.id, {after.id}) if after.missing else ()
        last = await self._backend.row(Count, (count_id,), ReadIntent())
        written_off = max(-last.variance_base, 0) if last and await self._is_change(last) else None
        return At(Corrected(level, orders, last and last.movement_id, written_off), index)

    async def _is_change(self, count: Count) -> bool:
        """An earlier release also stored a topped-up bottle as such a count, but as a receipt."""
        movement = await self._backend.row(StockMovement, (count.movement_id,), ReadIntent())
        return count.estimate == "new_bottle" and movement is not None and movement.kind == "count"

    async def _propose(
        self, caller: Caller, bar: Bar, command: CorrectStockLevel, view: IngredientView
    ) -> At[Ingredient]:
        backend = self._backend
        command = msgspec.structs.replace(command, id=backend.ids.new_id(backend.now_ms()))
        if command.sets_packs and not is_counted(view.ingredient):
            recognised = await recognise_tracked(backend, bar, view)
            command = msgspec.structs.replace(command, recognised=recognised)
        done = await backend.propose(caller, command)
        await self.count_in_metrics([command.id, id_of_pack_receipt(command.id)])
        return done

    async def count_in_metrics(self, movement_ids: list[str]) -> None:
        """Counts those of the movements that a command has written."""
        for movement in (
            await self._backend.rows(list(map(StockMovement.at, movement_ids)))
        ).values():
            if isinstance(movement, StockMovement):
                self._metrics.movements.at(movement.kind).inc()

    async def _level(self, ingredient: Ingredient) -> StockLevel:
        views = await with_details(self._backend, (ingredient,))
        found = await self._backend.views.read(ingredient.bar_id, _levels_of, views)
        return (await self._with_alerts(found.value))[0]

    async def _with_alerts(self, levels: Sequence[StockLevel]) -> list[StockLevel]:
        ids = filter(None, (level.ingredient.open_alert_id for level in levels))
        rows = (await self._backend.rows(list(map(Alert.at, ids)))).values()
        alerts = {row.ingredient_id: row for row in rows if isinstance(row, Alert)}
        return [msgspec.structs.replace(x, alert=alerts.get(x.ingredient.id)) for x in levels]


def stock_levels(state: BarState) -> list[StockLevel]:
    """Returns the levels by name, without their alerts."""
    return _levels_of(state, state.view(ingredient_views))


def _levels_of(state: BarState, stored: Sequence[IngredientView]) -> list[StockLevel]:
    bar, uses = state.view(bar_settings), state.view(_uses)
    views = with_guesses(bar, stored)
    replaced_ids = {view.ingredient.id for view in views if view.is_replaced}
    if dropped_ids := {
        x.ingredient.id for x in views if x.is_assumed and (x.is_replaced or x.is_kept)
    }:
        replaced_ids = (replaced_ids | dropped_ids) - (dropped_ids & state.view(poured_ids))
    # No other bottle takes over in a drink that names this one.
    shared = (
        view.ingredient.id
        for view in views
        if uses.get(view.ingredient.id, Use(is_for_kind=view.is_replaced)).is_for_kind
    )
    following = successors(state.view(bar_kinds), state.rows(Ingredient), shared)
    return [
        StockLevel(
            view.ingredient,
            use := uses.get(view.ingredient.id, Use()),
            _pack_of(view, bar),
            shelf_kind_of(view, bar),
            None,
            view.kind,
            following.get(view.ingredient.id),
            _certain_kind_of(view),
            suggested_pack(view, bar.timezone, pour_base=use.usual_pour_base),
            view.ingredient.id in replaced_ids,
        )
        for view in views
    ]


def _uses(state: BarState) -> dict[str, Use]:
    return uses_of(state.view(active_products))


def poured_ids(state: BarState) -> set[str]:
    """Returns the ingredients that any drink, option or batch of the bar can pour."""
    batches, choices = find_or(state, BatchRecipes(state.bar_id)).recipes, state.view(bar_choices)
    ids = {line.ingredient_id for batch in batches for line in batch.lines}
    for product in state.view(all_products):
        for line in product.recipe:
            ids.update(line.poured_ids, line.substitute_ids)
        for option in (option for group in choices.of(product.id) for option in group.options):
            ids.update(x.ingredient if x.kind == "add" else x.replacement for x in option.changes)
    return ids


def _certain_kind_of(view: IngredientView) -> Kind | None:
    found = library_kind(view)
    return found.kind if found is not None and found.is_certain else None


def shelf_kind_of(view: IngredientView, bar: Bar) -> Kind | None:
    """Returns the ingredient's kind if that is certain, and is bought in a usual pack."""
    found = identify_ingredient(view.ingredient, view.contents)
    if found is None or not found.is_certain or _pack_of(view, bar) is None:
        return None
    return found.kind if usual_pack(found.kind, bar.timezone) else None


def _pack_of(view: IngredientView, bar: Bar) -> Pack | None:
    if view.house_made is not None:
        return None  # Only a batch adds to it, because a batch uses up other stock.
    return pack_of(view.ingredient.name, view.ingredient.base_unit, view.details, bar.timezone)


def _house_made_has_no_packs(unsized: Denied) -> Denied:
    """Replaces the advice to enter a pack size, which `_pack_of` would ignore."""
    message = "does not apply to a house-made ingredient: make a batch, or record a quantity"
    errors = tuple(msgspec.structs.replace(one, message=message) for one in unsized.errors)
    detail = "This ingredient is house-made. Make a batch, or record a quantity instead."
    return Denied(
        unsized.code, detail, errors=errors, is_replay=unsized.is_replay, index=unsized.index
    )


def _command(
    view: IngredientView,
    bar: Bar,
    correction: Correction | int,
    request: StaffRequest,
    pour_base: int,
    shown: Shown | None,
) -> CorrectStockLevel:
    """Adds the sizes that give the statement its meaning. None of them depends on the level."""
    pack = _pack_of(view, bar)
    command = CorrectStockLevel(
        ingredient_id=view.ingredient.id,
        statement="packs" if isinstance(correction, int) else correction,
        packs_millionths=correction if isinstance(correction, int) else 0,
        pack_base=0 if pack is None else pack.size_base,
        packs_bought=1 if pack is None else pack.bought,
        idempotency_key=request.idempotency_key,
        request_hash=request.request_hash,
        pour_base=pour_base,
        shown=shown,
        writes_off_remainder=correction == "new_bottle",
    )
    if pack is None or not command.sets_packs:
        return command
    return msgspec.structs.replace(command, defaults=tracking_defaults(view, pack, bar))


def tracking_defaults(view: IngredientView, pack: Pack, bar: Bar) -> TrackingDefaults:
    ingredient = view.ingredient
    details = view.details or IngredientDetails(ingredient.id)
    sized = details
    if view.own_pack is None and pack != _pack_of(view, bar):
        sized = msgspec.structs.replace(details, pack_unit=pack.unit, pack_base=pack.size_base)
    kind = found.kind if (found := library_kind(view)) else None
    threshold = default_threshold(ingredient.name, ingredient.unit, sized, bar.timezone, kind)
    return TrackingDefaults(
        conversions=tuple(_usual_conversions(view, pack, bar)),
        pack_unit=pack.unit if view.own_pack is None else None,
        threshold_base=threshold.base,
        threshold_amount=threshold.amount,
        threshold_unit=threshold.unit,
    )


def _usual_conversions(view: IngredientView, pack: Pack, bar: Bar) -> list[UnitConversion]:
    base_unit, kind = view.ingredient.base_unit, shelf_kind_of(view, bar)
    is_squeezed = kind is not None and kind.name in JUICES and pack.unit != WHOLE
    if kind is not None and is_squeezed and juice_per_piece(view) is None:
        juice = str(FRUIT_OF_KIND[kind.name].juice_ml)
        return [parse_conversion(juice, "ml", "1", "piece", base_unit=base_unit)]
    if view.own_pack is not None:
        return []
    unit = KNOWN_UNITS[base_unit]
    size = format_amount(pack.size_base, unit)
    return (
        []
        if pack.unit in UNITS
        else [parse_conversion("1", pack.unit, size, unit, base_unit=base_unit)]
    )


def juice_per_piece(view: IngredientView) -> int | None:
    """Returns the microlitres that one piece gives, if the ingredient has such a conversion."""
    return juice_in_piece(() if view.details is None else view.details.conversions)
