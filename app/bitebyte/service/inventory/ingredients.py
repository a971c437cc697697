"""Manages ingredients and the ledger of their stock movements."""

from functools import partial

import msgspec
from msgspec.structs import replace

from bitebyte.classics.brands import identify, kind_of
from bitebyte.classics.product_names import is_called_soft
from bitebyte.domain.accounts.account import Account
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.barcode_commands import SaveIngredient
from bitebyte.domain.inventory.barcodes import barcode_scope, stored_forms
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.count_preconditions import AllowsShortfall, ShownField
from bitebyte.domain.inventory.delivery import ExcludesOpened
from bitebyte.domain.inventory.ingredient import (
    Ingredient,
    Tracking,
)
from bitebyte.domain.inventory.ingredient_commands import (
    CreateIngredient,
    UpdateIngredient,
)
from bitebyte.domain.inventory.ingredient_details import (
    IngredientDetails,
    UnitConversion,
    parse_own_conversion,
)
from bitebyte.domain.inventory.kind_commands import BottleChange
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.inventory.ledger import MovementKind, StockMovement
from bitebyte.domain.inventory.movement_commands import RecordStockMovement
from bitebyte.domain.inventory.pack_counts import typed_precision
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.domain.kernel.units import QuantityError
from bitebyte.domain.menu.allergen_commands import DeclareContents
from bitebyte.domain.orders.order import Order
from bitebyte.repository.types import Page
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.affected_orders import propose_naming_orders
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    kept_ingredients,
    unsaved_ingredient,
    view_after,
    with_details,
)
from bitebyte.service.inventory.kind_storage import (
    recognise_tracked,
    recognise_with,
    store_kinds,
)
from bitebyte.service.inventory.kinds import set_kinds, spelled_kind
from bitebyte.service.inventory.stock_defaults import default_threshold, with_usual_bottle
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.inventory.typed_quantities import (
    TypedQuantity,
    convert,
    convert_for,
    convert_threshold,
    unusable,
)
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import ingredient_not_found
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.renames import with_ingredient_rename
from bitebyte.service.kernel.request_hashes import request_hash
from bitebyte.service.kernel.staff_idempotency import already_done, staff_request
from bitebyte.telemetry.catalogue.stock import StockMetrics


class TypedConversion(msgspec.Struct, frozen=True):
    """A unit conversion as the user typed it, such as 1 bottle equals 700 ml."""

    amount: str
    unit: str
    equals: TypedQuantity


class TypedPack(msgspec.Struct, frozen=True):
    """The pack in which an ingredient is bought, and its price."""

    unit: str
    price: int | str | None
    """The price in minor units, or as typed text."""


class TypedDetails(msgspec.Struct, frozen=True):
    """The parts of an ingredient that need parsing. None leaves one unchanged."""

    threshold: TypedQuantity | None
    conversions: tuple[TypedConversion, ...] | None
    pack: TypedPack | None
    barcodes: tuple[str, ...] | None


class NewMovement(msgspec.Struct, frozen=True, kw_only=True):
    """A stock movement as typed. Without an idempotency key, a retry is booked again."""

    ingredient_id: str
    kind: str
    quantity: TypedQuantity
    reason: str
    idempotency_key: str
    shown: ShownField = None
    states_shortfall: AllowsShortfall = msgspec.field(default=False, name="allows_shortfall")
    """Whether the request itself says `allow_shortfall: true`. Stored request hashes cover this."""
    excludes_opened: ExcludesOpened = False


class Recorded(msgspec.Struct, frozen=True):
    movement: StockMovement
    base_unit: str


class Ledger(msgspec.Struct, frozen=True):
    """A page of stock movements, with the ingredients, people and orders in it by id."""

    page: Page[StockMovement]
    ingredients: dict[str, Ingredient]
    names: dict[str, str]
    order_numbers: dict[str, int]


class Inventory:
    def __init__(self, backend: Backend, bars: Bars, metrics: StockMetrics) -> None:
        self._backend = backend
        self._bars = bars
        self._movements = metrics.movements

    async def create_ingredient(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        name: str,
        unit: str,
        tracking: str,
        typed: TypedDetails,
        is_automatic_threshold: bool,
    ) -> At[IngredientView]:
        """Creates an ingredient with no stock. Raises Denied `bar_not_found`, `name_taken`,
        `barcode_taken`, `unit_mismatch` or `validation_failed`."""
        kept_in = convert(TypedQuantity("1", unit))
        own, pack = _conversions(typed.conversions, kept_in.base_unit), typed.pack
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        sizes = with_usual_bottle(name, kept_in.base_unit, own or (), bar.value.timezone)
        limit = typed.threshold and convert_threshold(typed.threshold, kept_in.unit, sizes)
        is_default = is_automatic_threshold and tracking == Tracking.EXACT
        if is_default:
            details = IngredientDetails("", own or ())
            limit = default_threshold(name, kept_in.unit, details, bar.value.timezone)
        command = CreateIngredient(
            bar_id=bar.value.id,
            name=name,
            unit=kept_in.unit,
            base_unit=kept_in.base_unit,
            tracking=tracking,
            threshold_base=None if limit is None else limit.base,
            threshold_amount=None if limit is None else limit.amount,
            threshold_unit=None if limit is None else limit.unit,
            conversions=own,
            pack_unit=None if pack is None else pack.unit,
            pack_price_minor=_pack_price(pack, bar.value.currency),
            is_automatic_threshold=is_default,
        )
        row = replace(unsaved_ingredient("", bar.value.id, name, kept_in.unit), tracking=tracking)
        recognised = await recognise_with(self._backend, bar.value.id, [IngredientView(row, None)])
        command = replace(command, recognised=recognised)
        return await view_after(
            self._backend, await self._save(caller, command, typed.barcodes or None)
        )

    async def update_ingredient(
        self,
        caller: Caller,
        intent: ReadIntent,
        update: UpdateIngredient,
        typed: TypedDetails,
        *,
        wants_threshold: bool,
    ) -> At[IngredientView]:
        """Completes `update` with the parsed details. `wants_threshold` gives a tracked ingredient
        the default threshold if it would have none. Raises Denied `ingredient_not_found`,
        `name_taken`, `barcode_taken`, `stale_version`, `unit_mismatch` or `validation_failed`."""
        kept_in = None if update.unit is None else convert(TypedQuantity("1", update.unit))
        view = (await self.ingredient(caller, update.ingredient_id, intent)).value
        row, details, limit = view.ingredient, view.details, None
        bar = await self._backend.row(Bar, (row.bar_id,), intent)
        assert bar is not None, "an ingredient belongs to a bar"
        pack_price = _pack_price(typed.pack, bar.currency)
        conversions = _conversions(typed.conversions, row.base_unit)
        if typed.threshold is not None:
            stored = () if details is None else details.conversions
            own = stored if conversions is None else conversions
            sizes = with_usual_bottle(row.name, row.base_unit, own, bar.timezone)
            limit = convert_threshold(typed.threshold, row.unit, sizes)
        tracking = update.tracking or row.tracking
        wants_default = wants_threshold and limit is None and tracking == Tracking.EXACT
        if wants_default or update.threshold_source == "automatic":
            limit = default_threshold(row.name, row.unit, details, bar.timezone)
        command = replace(
            update,
            unit=None if kept_in is None else kept_in.unit,
            base_unit=None if kept_in is None else kept_in.base_unit,
            threshold_base=None if limit is None else limit.base,
            threshold_amount=None if limit is None else limit.amount,
            threshold_unit=None if limit is None else limit.unit,
            conversions=conversions,
            pack_unit=None if typed.pack is None else typed.pack.unit,
            pack_price_minor=pack_price,
            is_default_threshold=limit is not None and not typed.threshold,
        )
        if view.kind is None:
            row = replace(row, name=update.name or row.name, tracking=tracking)
            kinds = await recognise_with(self._backend, bar.id, [replace(view, ingredient=row)])
            command = replace(command, recognised=kinds)
        elif update.tracking == Tracking.EXACT:
            command = replace(command, recognised=await recognise_tracked(self._backend, bar, view))
        return await view_after(self._backend, await self._save(caller, command, typed.barcodes))

    async def declare_contents(
        self,
        caller: Caller,
        ingredient_id: str,
        *,
        abv_permille: int | None,
        allergens: tuple[str, ...] | None,
        expected_version: int | None,
        counts_as: str | None = None,
        abv_is_estimate: bool | None = None,
    ) -> At[IngredientView]:
        """Raises Denied `ingredient_not_found`, `owner_required` or `stale_version`."""
        declared = await self._backend.propose(
            caller,
            DeclareContents(
                ingredient_id=ingredient_id,
                abv_permille=abv_permille,
                allergens=allergens,
                expected_version=expected_version,
                counts_as=counts_as,
                abv_is_estimate=abv_is_estimate,
            ),
        )
        return await view_after(self._backend, declared)

    async def set_kind(
        self, caller: Caller, intent: ReadIntent, change: BottleChange
    ) -> At[IngredientView]:
        """Raises Denied `ingredient_not_found`, `owner_required` or `invalid_ingredient`."""
        bar_id = (await self._own(caller, change.ingredient_id, intent)).bar_id
        if change.kind:
            kinds = await self._backend.row_or(BarKinds(bar_id))
            change = msgspec.structs.replace(change, kind=spelled_kind(change.kind, kinds))
            await self._declare_if_soft(caller, intent, change)
        elif change.kind == "":
            await self._disregard_name(caller, change.ingredient_id, intent)
        done = await set_kinds(self._backend, caller, bar_id, (change,))
        after = await self._own(caller, change.ingredient_id, intent)
        return await view_after(self._backend, At(after, done.index))

    async def _declare_if_soft(
        self, caller: Caller, intent: ReadIntent, change: BottleChange
    ) -> None:
        """Declares a bottle without an ABV as 0% when the host calls it a syrup or a juice."""
        view = (await self.ingredient(caller, change.ingredient_id, intent)).value
        bottle, is_open = view.ingredient, view.house_made is None and view.abv_permille is None
        if is_open and is_called_soft(bottle.name, change.kind):
            await self.declare_contents(
                caller,
                bottle.id,
                abv_permille=0,
                allergens=view.allergens,
                expected_version=bottle.version,
            )

    async def _disregard_name(self, caller: Caller, ingredient_id: str, intent: ReadIntent) -> None:
        """Declares that the bottle is of no kind, or else its name would give it one again."""
        bottle = await self._own(caller, ingredient_id, intent)
        said = await self._backend.row_or(IngredientContents(bottle.id, bottle.bar_id))
        await self.declare_contents(
            caller,
            bottle.id,
            abv_permille=said.abv_permille,
            allergens=said.allergens,
            expected_version=bottle.version,
            counts_as="",
        )

    async def with_declared_kind(
        self, caller: Caller, declared: At[IngredientView]
    ) -> At[IngredientView]:
        """Stores a missing kind, or withdraws one that the name gave and the ABV contradicts: a
        Gordon's with 0% is not gin. A kind's only bottle stays, because recipes depend on it."""
        view, bottle = declared.value, declared.value.ingredient
        named = kind_of(bottle.name) if view.kind and len(view.kind.bottle_ids) > 1 else None
        is_by_name = view.kind and named and named.name == view.kind.name
        if view.kind is None:
            done = await store_kinds(self._backend, caller, bottle.bar_id, declared)
        elif not is_by_name or identify(bottle.name, view.abv_permille):
            return declared
        else:
            withdrawn = [BottleChange(bottle.id, "")]
            done = await set_kinds(self._backend, caller, bottle.bar_id, withdrawn)
        return await view_after(self._backend, At(bottle, done.index))

    async def ingredient(
        self, caller: Caller, ingredient_id: str, intent: ReadIntent
    ) -> At[IngredientView]:
        """Returns an ingredient, for its bar's staff. Raises Denied `ingredient_not_found`."""
        index = await self._backend.settle(intent)
        ingredient = await self._own(caller, ingredient_id, intent)
        return await view_after(self._backend, At(ingredient, index))

    async def ingredients(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, *, limit: int, cursor: str | None
    ) -> At[Page[IngredientView]]:
        """Lists ingredients by name. Raises Denied `bar_not_found`, or InvalidCursor."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle_flushed(intent)
        page = await self._backend.queries.ingredients(bar.value.id, limit, cursor)
        return At(Page(await with_details(self._backend, page.items), page.next_cursor), index)

    async def ingredient_of_barcode(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, barcode: str
    ) -> At[IngredientView | None]:
        """Finds the ingredient with a normalised barcode, if any. Raises Denied `bar_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle(intent)
        for code in stored_forms(barcode):
            claim = await self._backend.row(NameClaim, (barcode_scope(bar.value.id), code), intent)
            if claim is not None and claim.holder_id:
                views = await kept_ingredients(self._backend, (claim.holder_id,))
                return At(views.get(claim.holder_id), index)
        return At(None, index)

    async def record_movement(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        movement: NewMovement,
        *,
        allows_shortfall: bool,
    ) -> At[Recorded]:
        """Records a change to the stock on hand.

        Raises Denied `bar_not_found`, `ingredient_not_found`, `not_tracked`, `unit_mismatch`,
        `stock_below_reserved`, `insufficient_stock`, `stock_changed`, `idempotency_key_reused` or
        `validation_failed`.
        """
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        ingredient = await self._backend.row(Ingredient, (movement.ingredient_id,), intent)
        if ingredient is None or ingredient.bar_id != bar.value.id:
            raise ingredient_not_found()
        hash_for = partial(request_hash, target_id=ingredient.bar_id, typed=movement)
        request = staff_request(
            self._backend, ingredient.bar_id, caller.account_id, movement.idempotency_key, hash_for
        )
        if (done := await already_done(self._backend, request, StockMovement)) is not None:
            return done.to(lambda first: Recorded(first, ingredient.base_unit))
        (view,) = await with_details(self._backend, (ingredient,))
        quantity = convert_for(
            ingredient,
            view.details,
            movement.quantity,
            allows_zero=movement.kind == MovementKind.COUNT,
            allows_negative=movement.kind == MovementKind.ADJUST,
        )
        precision_base = 0
        if movement.kind == MovementKind.COUNT:
            precision_base = typed_precision(view.details, quantity.amount, quantity.unit)
        recorded = await propose_naming_orders(
            self._backend,
            caller,
            bar.value.id,
            RecordStockMovement(
                bar_id=bar.value.id,
                ingredient_id=movement.ingredient_id,
                kind=movement.kind,
                quantity_base=quantity.base,
                amount=quantity.amount,
                unit=quantity.unit,
                reason=movement.reason,
                idempotency_key=movement.idempotency_key,
                request_hash=request.request_hash,
                precision_base=precision_base,
                shown=movement.shown,
                allows_shortfall=allows_shortfall,
                excludes_opened=movement.excludes_opened,
            ),
        )
        if not recorded.is_replay:
            self._movements.at(recorded.value.kind).inc()
        return recorded.to(lambda movement: Recorded(movement, ingredient.base_unit))

    async def movements(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        ingredient_id: str | None,
        limit: int,
        cursor: str | None,
    ) -> At[Ledger]:
        """Lists stock movements, newest first. Raises Denied `bar_not_found`, or InvalidCursor."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle_flushed(intent)
        page = await self._backend.queries.movements(bar.value.id, ingredient_id, limit, cursor)
        rows = await self._backend.rows(
            {
                key
                for item in page.items
                for key in (
                    Ingredient.at(item.ingredient_id),
                    Account.at(item.actor_id),
                    Order.at(item.order_id or ""),
                )
                if key.parts[0]
            }
        )
        found = tuple(rows.values())
        ledger = Ledger(
            page,
            {row.id: row for row in found if isinstance(row, Ingredient)},
            {row.id: row.display_name for row in found if isinstance(row, Account)},
            {row.id: row.number for row in found if isinstance(row, Order)},
        )
        return At(ledger, index)

    async def _save(
        self,
        caller: Caller,
        ingredient: CreateIngredient | UpdateIngredient,
        barcodes: tuple[str, ...] | None,
    ) -> At[Ingredient]:
        command = (
            ingredient
            if barcodes is None
            else SaveIngredient(ingredient=ingredient, barcodes=barcodes)
        )
        if isinstance(ingredient, UpdateIngredient) and ingredient.name is not None:
            command = await with_ingredient_rename(
                self._backend, command, ingredient.ingredient_id, ingredient.name
            )
        return await self._backend.propose(caller, command)

    async def _own(self, caller: Caller, ingredient_id: str, intent: ReadIntent) -> Ingredient:
        ingredient = await self._backend.row(Ingredient, (ingredient_id,), intent)
        if ingredient is None or not await self._bars.is_staff(caller, ingredient.bar_id, intent):
            raise ingredient_not_found()
        return ingredient


def _pack_price(pack: TypedPack | None, currency: str) -> int | None:
    if pack is None or pack.price is None:
        return None
    return read_price(pack.price, currency, "/pack/price")


def _conversions(
    typed: tuple[TypedConversion, ...] | None, base_unit: str
) -> tuple[UnitConversion, ...] | None:
    if typed is None:
        return None
    parsed = list[UnitConversion]()
    for number, one in enumerate(typed):
        try:
            parsed.append(
                parse_own_conversion(
                    one.amount,
                    one.unit,
                    one.equals.amount,
                    one.equals.unit,
                    base_unit=base_unit,
                    others=parsed,
                )
            )
        except QuantityError as error:
            raise unusable(error, f"/conversions/{number}") from None
    return tuple(parsed)
