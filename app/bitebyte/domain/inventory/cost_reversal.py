"""Takes the price that a reversed delivery set out of an ingredient's cost and cost history."""

from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.inventory.cost_history import FormerCost
from bitebyte.domain.inventory.costs import UnitCost
from bitebyte.domain.inventory.delivery import Delivery, PurchasePrice
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_commands import put_edited_ingredient
from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.entity import Tombstone
from bitebyte.domain.kernel.view import find, find_or, require

RESIZES_LEVEL: Final = 16
"""Below this command level, resizing a pack counts as entering its price again."""


class PackResize(msgspec.Struct, frozen=True, gc=False):
    """A command that changed a pack's size to `pack_base` and left its price as it was."""

    command_id: str
    pack_base: int


def reverse_cost(
    changes: Changeset,
    delivery_id: str,
    ingredient_id: str,
    next_price_id: str | None,
    at_ms: int,
    resizes: tuple[PackResize, ...] = (),
) -> None:
    """Keeps the cost from before the delivery in force until the next price, or else restores it.
    `next_price_id` is the first later command that entered or paid a price, and `resizes` came
    before it."""
    former = find(changes, FormerCost, delivery_id, ingredient_id)
    if former is None:
        return  # The delivery did not change the cost.
    changes.put(Tombstone(former.key))
    for resize in resizes:
        resized, cost = (
            require(changes, FormerCost, resize.command_id, ingredient_id),
            former.bought,
        )
        changes.put(replace(resized, bought=cost))
        if cost and resized.bought and cost.pack_base == resized.bought.pack_base:
            former = replace(former, bought=replace(cost, pack_base=resize.pack_base))
    if next_price_id is None:
        _restore(changes, ingredient_id, former.bought, at_ms)
        return
    # A delivery at the same price replaced no cost when it was received, but does so now.
    later = find(changes, FormerCost, next_price_id, ingredient_id)
    later = later or require(changes, Delivery, next_price_id)
    until_ms = later.received_at_ms if isinstance(later, Delivery) else later.until_ms
    changes.put(
        replace(former, command_id=next_price_id, until_ms=until_ms, log_index=later.log_index)
    )


def _restore(changes: Changeset, ingredient_id: str, cost: UnitCost | None, at_ms: int) -> None:
    details = find_or(changes, IngredientDetails(ingredient_id))
    price_minor = None
    if cost is None:
        changes.put(Tombstone(PurchasePrice.at(ingredient_id)))
    elif cost.pack_base == details.pack_base:
        price_minor = cost.pack_price_minor
    else:
        changes.put(PurchasePrice(ingredient_id, cost.pack_base, cost.pack_price_minor))
    if price_minor != details.pack_price_minor:
        changes.put(replace(details, pack_price_minor=price_minor))
        # Bump the version, so that a stale form cannot write the reversed price back.
        ingredient = require(changes, Ingredient, ingredient_id)
        put_edited_ingredient(changes, ingredient, ingredient, at_ms)
