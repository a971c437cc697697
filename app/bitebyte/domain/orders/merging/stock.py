"""Moves or writes off the stock of a merged or removed ingredient, and carries over its cost."""

from contextlib import suppress
from typing import Any

from msgspec.structs import replace

from bitebyte.domain.inventory.costs import cost_as_bought
from bitebyte.domain.inventory.delivery import PurchasePrice
from bitebyte.domain.inventory.ingredient import AUTOMATIC_THRESHOLDS_LEVEL, Ingredient
from bitebyte.domain.inventory.ingredient_details import (
    CONVERSIONS_MAX,
    IngredientDetails,
    UnitConversion,
    convert_typed,
)
from bitebyte.domain.inventory.stock import EXACT, settle_alert
from bitebyte.domain.inventory.thresholds import with_merged
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.units import QuantityError, format_amount
from bitebyte.domain.kernel.view import View, find_or
from bitebyte.domain.orders.merging.pair import Pair
from bitebyte.domain.stock_model import stock_rules


def retire(
    changes: Changeset, command: Command[Any], before: Ingredient, into: Ingredient | None
) -> Ingredient:
    """Stores the ingredient as removed, without stock, reservations or an alert."""
    reason = "Removed" if into is None else f"Merged into {into.name}"
    no_alert = dict.fromkeys(("threshold_base", "threshold_amount", "threshold_unit"))
    gone = {"removed_at_ms": command.at_ms, "merged_into_id": "" if into is None else into.id}
    removed = replace(before, is_out=True, version=before.version + 1, **no_alert, **gone)
    return stock_rules(changes, command.at_ms).retire(command, before, removed, reason)


def merge_stock(changes: Changeset, command: Command[Any], pair: Pair) -> Ingredient:
    """Stores and returns the target with the stock of both, and with what orders need of both."""
    source, rules = pair.source, stock_rules(changes, command.at_ms)
    target = rules.opened(pair.target)
    # An empty duplicate must not start tracking, which would sell out the target's drinks.
    is_tracked = target.tracking == EXACT or source.stocked > 0
    is_ample = source.tracking != EXACT and not (source.is_out or source.is_assumed)
    has_some = source.stocked + target.stocked > 0 if is_tracked else is_ample
    merged = replace(
        target if source.is_assumed else target.as_real(),
        tracking=EXACT if is_tracked else target.tracking,
        is_out=target.is_out and not has_some,
        version=target.version + 1,
    )
    if has_level(changes, AUTOMATIC_THRESHOLDS_LEVEL):
        merged = with_merged(merged, source)
    elif target.threshold_base is None and source.threshold_base is not None:
        merged = replace(
            merged,
            threshold_base=source.threshold_base,
            threshold_amount=format_amount(source.threshold_base, target.unit),
            threshold_unit=target.unit,
        )
    merged = rules.merge(command, source, target, merged)
    merged = settle_alert(changes, target, merged, command.at_ms)
    changes.put(merged)
    return merged


def merged_conversions(view: View, source_id: str, target_id: str) -> tuple[UnitConversion, ...]:
    """Returns the target's conversions, then the source's for other units as far as they fit."""
    own = find_or(view, IngredientDetails(target_id)).conversions
    theirs = find_or(view, IngredientDetails(source_id)).conversions
    units = {one.unit for one in own}
    return (*own, *(one for one in theirs if one.unit not in units))[:CONVERSIONS_MAX]


def merge_purchasing(changes: Changeset, pair: Pair, *, takes_cost: bool) -> None:
    """Gives the target the source's pack and, with `takes_cost`, its cost, if it has none."""
    source_id, target_id = pair.source.id, pair.target.id
    theirs = find_or(changes, IngredientDetails(source_id))
    before = find_or(changes, IngredientDetails(target_id))
    cost = cost_as_bought(changes, source_id)
    if not takes_cost or cost_as_bought(changes, target_id) is not None:
        cost = None
    after = replace(before, conversions=pair.conversions)
    if before.pack_unit is None and _has_same_pack(pair, theirs):
        price_minor = None if cost is None else theirs.pack_price_minor
        after = replace(
            theirs,
            ingredient_id=target_id,
            conversions=pair.conversions,
            pack_price_minor=price_minor,
        )
    if after != before:
        changes.put(after)
    if cost is not None and after.pack_price_minor is None:
        changes.put(PurchasePrice(target_id, cost.pack_base, cost.pack_price_minor))


def _has_same_pack(pair: Pair, theirs: IngredientDetails) -> bool:
    """Checks whether the source's pack has the same size under the target's conversions."""
    if theirs.pack_unit is not None:
        with suppress(QuantityError):
            pack = convert_typed(
                "1", theirs.pack_unit, base_unit=pair.target.base_unit, conversions=pair.conversions
            )
            return pack.base == theirs.pack_base
    return False
