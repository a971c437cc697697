"""Reads and checks stocktakes and deliveries before they are recorded."""

from dataclasses import dataclass
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

import msgspec

from bitebyte.classics.typed_name import name_key, typed_name
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.inventory.aliases import (
    ALIASES_MAX,
    RECIPE_ALIAS_PREFIX,
    SetIngredientAlias,
    recipe_alias,
)
from bitebyte.domain.inventory.delivery import Delivery
from bitebyte.domain.inventory.ingredient import Tracking
from bitebyte.domain.kernel.results import FieldError
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.plausibility import Doubt, StockBaseline
from bitebyte.files.stock.stock_table import StockFile, StockFileKind, StockLine, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.sheets import SheetError
from bitebyte.files.text.code_pages import CodePage, usual_code_page
from bitebyte.measures.regional_sizes import uses_imperial
from bitebyte.service.bars.bars import Bars
from bitebyte.service.file_io.file_thread import FileThread
from bitebyte.service.file_io.unmapped_table import file_refusal
from bitebyte.service.file_io.workbooks import WorkbookRefused, plain_cells
from bitebyte.service.inventory.deliveries import TypedDeliveryLine
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    kept_ingredients,
    named_at,
    with_details,
)
from bitebyte.service.inventory.recognised_kinds import RecognisedKinds
from bitebyte.service.inventory.resolver import NameMatch, Resolver, read_purchase, stored_aliases
from bitebyte.service.inventory.suggested_packs import cuts_of
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.inventory.typed_quantities import convert_for
from bitebyte.service.inventory.usual_stock import recent_deliveries, usual_stock
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent


class StockPreview(msgspec.Struct, frozen=True):
    file: StockFile
    ingredients: dict[str, IngredientView]
    currency: str
    matches: tuple[NameMatch, ...] = ()


class Checked(msgspec.Struct, frozen=True):
    """The lines of a form that failed the plausibility check."""

    doubts: tuple[tuple[StockLine, Doubt], ...]
    currency: str


@dataclass(frozen=True)
class StockFiles:
    """Open to all staff."""

    _backend: Backend
    _bars: Bars
    _thread: FileThread

    async def read(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        content: bytes,
        kind: StockFileKind,
        stated: MappingOverrides,
        encoding: CodePage | None,
        confirmed_rows: frozenset[int] = frozenset(),
    ) -> At[StockPreview]:
        """Parses a file. Raises Denied `bar_not_found` or `validation_failed`, or Busy."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        index = await self._backend.settle_flushed(intent)
        views = await with_details(
            self._backend, await self._backend.queries.ingredients_all(bar.id)
        )
        aliases = {
            alias: ingredient_id
            for alias, ingredient_id in (await self._backend.queries.aliases(bar.id)).items()
            if not alias.startswith(RECIPE_ALIAS_PREFIX)
        }
        usual = await usual_stock(self._backend, bar.id, views)
        recent = await recent_deliveries(self._backend, bar.id) if kind == "delivery" else []
        tabs = await self._backend.row(TabSettings, (bar.id,), intent)
        taxes = (tax for one in (tabs.terms.tax_classes if tabs else ()) for tax in one.taxes)
        charges_tax = any(tax.rate_ppm for tax in taxes)

        def read() -> StockPreview:
            resolver = Resolver(RecognisedKinds(bar, views), aliases)
            shelf = [_item(one, usual[one.ingredient.id], aliases) for one in views]
            try:
                file = read_stock_file(
                    plain_cells(content),
                    kind,
                    shelf,
                    stated,
                    currency=bar.currency,
                    encoding=encoding,
                    usual=usual_code_page(bar.currency, bar.timezone),
                    charges_tax=charges_tax,
                    confirmed_rows=confirmed_rows,
                    resolve=partial(_purchased_id, resolver),
                    is_imperial=uses_imperial(bar.timezone),
                )
            except (SheetError, WorkbookRefused) as error:
                row = f"row {error.row}: " if isinstance(error, SheetError) else ""
                detail = f"The file cannot be read as a {kind}: {error}."
                raise file_refusal(error, detail, f"{row}{error}") from None
            file = _with_duplicate_note(file, recent, bar.timezone)
            matches = resolver.match((name, "") for name in file.names)
            return StockPreview(
                file, {one.ingredient.id: one for one in views}, bar.currency, matches
            )

        return At(await self._thread.run(caller, bar.id, read), index)

    async def check(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        lines: tuple[TypedDeliveryLine, ...],
        *,
        is_count: bool,
    ) -> At[Checked]:
        """Runs the plausibility check for files on the lines of a form. Raises Denied
        `bar_not_found`, `ingredient_not_found`, `unit_mismatch` or `validation_failed`."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        index = await self._backend.settle_flushed(intent)
        views = await kept_ingredients(self._backend, {line.ingredient_id for line in lines})
        usual = await usual_stock(self._backend, bar.id, views.values())
        doubts = list[tuple[StockLine, Doubt]]()
        for at, line in enumerate(lines):
            pointer, cost = f"/lines/{at}", line.cost
            one = named_at(pointer, views.get(line.ingredient_id), bar.id)
            if line.quantity is None:
                continue
            item = _item(one, usual[line.ingredient_id], {})
            quantity = convert_for(
                one.ingredient, one.details, line.quantity, pointer=pointer, allows_zero=True
            )
            cost = None if cost is None else read_price(cost, bar.currency, f"{pointer}/cost")
            if doubt := item.usual.doubt(quantity.base, cost, is_count=is_count):
                doubts.append((StockLine(at + 1, item, "", quantity, cost), doubt))
        return At(Checked(tuple(doubts), bar.currency), index)

    async def set_alias(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        name: str,
        ingredient_id: str | None,
        *,
        is_for_recipes: bool = False,
    ) -> At[None]:
        """Raises Denied `bar_not_found`, `ingredient_not_found` or `validation_failed`."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        await self._backend.catch_up()
        await self._backend.settle_flushed(ReadIntent())
        key, known = name_key(name), await self._backend.queries.aliases(bar.id)
        stored = stored_aliases(known)
        if key and is_for_recipes and (ingredient_id or recipe_alias(key) in stored):
            key = recipe_alias(key)
        key = stored.get(key, key)
        if not key or (ingredient_id and len(known.keys() | {key}) > ALIASES_MAX):
            error = FieldError("/name", f"must be a name, and a bar can have {ALIASES_MAX} aliases")
            raise Denied("validation_failed", "The alias cannot be saved.", errors=(error,))
        command = SetIngredientAlias(
            bar_id=bar.id,
            name=key,
            ingredient_id=ingredient_id or "",
            aliases_read=len(known),
        )
        return At(None, (await self._backend.propose(caller, command)).index)


def _purchased_id(resolver: Resolver, name: str) -> str:
    """Returns the id of the ingredient that a purchase of this name adds to, or "". A name that
    fits several bottles, as `gin` may, is left for the user to match."""
    typed = typed_name(name)
    alike = resolver.same_product(name)
    if typed.everyday_kind:
        alike += resolver.of_kind(typed.everyday_kind.name)
    if len({view.ingredient.id for view in alike if not view.is_assumed}) > 1:
        return ""
    found = resolver.for_stock(read_purchase(name)).ingredient
    return found.ingredient.id if found and not found.is_assumed else ""


def _with_duplicate_note(file: StockFile, recent: list[Delivery], timezone: str) -> StockFile:
    """Adds a note if a recent delivery had the same amounts. It may be a standing order."""
    amounts = sorted((line.item.id, line.quantity.base) for line in file.lines)
    for delivery in recent:
        if amounts == sorted((line.ingredient_id, line.quantity_base) for line in delivery.lines):
            when = datetime.fromtimestamp(delivery.received_at_ms / 1_000, ZoneInfo(timezone))
            note = (
                f"possible duplicate: a delivery with the same lines was received on"
                f" {when:%Y-%m-%d at %H:%M}. Importing this file adds the stock again"
            )
            return msgspec.structs.replace(file, notes=(note, *file.notes))
    return file


def _item(view: IngredientView, usual: StockBaseline, aliases: dict[str, str]) -> StockItem:
    ingredient, details = view.ingredient, view.details
    is_unchecked = view.is_assumed and not ingredient.is_out  # Its first count starts tracking it.
    return StockItem(
        ingredient.id,
        ingredient.name,
        ingredient.unit,
        ingredient.base_unit,
        () if details is None else details.conversions,
        None if details is None else details.pack_unit,
        view.barcodes,
        is_counted=ingredient.tracking == Tracking.EXACT.value or is_unchecked,
        aliases=tuple(name for name, holder_id in aliases.items() if holder_id == ingredient.id),
        usual=usual,
        usual_cuts=cuts_of(ingredient.name).get(ingredient.unit, 0),
        is_fruit=bool(cuts_of(ingredient.name)),
    )
