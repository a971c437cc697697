"""Merges and removes ingredients."""

from collections.abc import Iterable
from typing import Final

from bitebyte.classics.shelf import is_counted
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.aliases import AliasCount
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import UNITS
from bitebyte.domain.menu.import_commands import COMMITTED, wanted_ingredients
from bitebyte.domain.menu.menu_import import MenuImport
from bitebyte.domain.menu.product import Product
from bitebyte.domain.orders.merging.commands import (
    MERGED_DRINKS_MAX,
    MERGED_ORDERS_MAX,
    MergeIngredient,
    RemoveIngredient,
)
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.ingredient_views import IngredientView, view_after, with_details
from bitebyte.service.inventory.typed_quantities import TypedQuantity, convert_for
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied, ingredient_not_found
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.preconditions import until_unchanged, watch
from bitebyte.service.kernel.reads import At, ReadIntent

_LATEST: Final = ReadIntent()


async def refuse_outdated_import(backend: Backend, upload: MenuImport) -> None:
    """Raises Denied if the file names an ingredient that went after the upload. An import knows
    only names, so it would create that one again. Call this after `watch_menu`."""
    if upload.state == COMMITTED:
        return
    await backend.settle_flushed(_LATEST)
    ever = await backend.queries.ingredients_all(upload.bar_id, with_removed=True)
    if gone := [one.name for one in ever if one.removed_at_ms >= upload.created_at_ms]:
        wanted = await computed(lambda: wanted_ingredients(upload), lines=len(upload.products))
        if name := next((one for one in gone if fold(one) in wanted), None):
            detail = f"{name} has been merged or removed since the upload. Upload the file again."
            raise Denied("import_has_errors", detail)


async def _counts_cuts(backend: Backend, source: Ingredient, product_ids: Iterable[str]) -> bool:
    """Returns False if recipes use it as a whole fruit despite its unit, as in `0.125 wedge`."""
    rows = await backend.rows([Product.at(key) for key in product_ids])
    recipes = (row.recipe for row in rows.values() if isinstance(row, Product))
    lines = [line for recipe in recipes for line in recipe if source.id in line.ingredient_ids]
    if not lines:
        return is_counted(source) and source.on_hand > 0
    whole_base = UNITS["piece"].base_units
    return any(line.unit != "piece" and line.quantity_base >= whole_base for line in lines)


async def _refuse_cuts_as_whole_fruit(backend: Backend, source: Ingredient, into_id: str) -> None:
    """A merge keeps base quantities, so each of the source's slices would become a whole fruit."""
    target = await backend.row(Ingredient, (into_id,), _LATEST)
    if target is None or target.bar_id != source.bar_id or source.unit == "piece":
        return
    if source.base_unit == target.base_unit == "mpc" and is_counted(target):
        before, after = (
            convert_for(view.ingredient, view.details, TypedQuantity("1", source.unit)).base
            for view in await with_details(backend, (source, target))
        )
        if after < before == UNITS[source.unit].base_units:
            raise Denied(
                "unit_mismatch",
                f"Each {source.unit} of {source.name} would become a whole {target.name}."
                f" Use {target.name} in its recipes instead, and then remove it.",
            )


class IngredientMerges:
    def __init__(self, backend: Backend, bars: Bars) -> None:
        self._backend = backend
        self._bars = bars

    async def merge(
        self, caller: Caller, ingredient_id: str, into_id: str, expected_version: int | None
    ) -> At[IngredientView]:
        """Returns the ingredient that is kept. Raises Denied as `MergeIngredient` is refused."""
        done = await self._propose(caller, ingredient_id, into_id, expected_version)
        return await view_after(self._backend, done)

    async def remove(self, caller: Caller, ingredient_id: str, expected_version: int | None) -> int:
        """Returns the log index. Raises Denied as `RemoveIngredient` is refused."""
        return (await self._propose(caller, ingredient_id, None, expected_version)).index

    async def _propose(
        self,
        caller: Caller,
        ingredient_id: str,
        into_id: str | None,
        expected_version: int | None,
    ) -> At[Ingredient]:
        backend, uses = self._backend, self._backend.queries.ingredient_uses
        await backend.catch_up()
        one = await backend.row(Ingredient, (ingredient_id,), _LATEST)
        if one is None or not await self._bars.is_staff(caller, one.bar_id, _LATEST):
            raise ingredient_not_found()

        async def attempt() -> At[Ingredient]:
            unchanged = await watch(
                backend, (Bar.at(one.bar_id), "menu_version"), (AliasCount.at(one.bar_id), "")
            )
            await backend.settle_flushed(_LATEST)
            # One more than the limit lets the handler refuse.
            product_ids = await uses.product_ids(one, MERGED_DRINKS_MAX + 1)
            aliases = await uses.aliases(one)
            if into_id is None:
                removal = RemoveIngredient(
                    ingredient_id=one.id,
                    expected_version=expected_version,
                    product_ids=product_ids,
                    aliases=aliases,
                    unchanged=unchanged,
                )
                return await backend.propose(caller, removal)
            if one.base_unit == "mpc" and await _counts_cuts(backend, one, product_ids):
                await _refuse_cuts_as_whole_fruit(backend, one, into_id)
            at_ms = backend.now_ms()
            merge = MergeIngredient(
                ingredient_id=one.id,
                into_id=into_id,
                expected_version=expected_version,
                product_ids=product_ids,
                order_ids=await uses.order_ids(one, product_ids, at_ms, MERGED_ORDERS_MAX + 1),
                aliases=aliases,
                unchanged=unchanged,
            )
            return await backend.propose(caller, merge)

        return await until_unchanged(backend, attempt, has_callers_version=True)
