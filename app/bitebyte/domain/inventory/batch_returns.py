"""Stock that comes back after a newer batch was made brings its allergens and ABV back with it."""

from collections.abc import Iterable
from typing import Any

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.batch_recipe import BatchRecipes, EarlierRecipe
from bitebyte.domain.inventory.batch_recipe_commands import change_recipes
from bitebyte.domain.inventory.label_history import LABEL_HISTORY_LEVEL, LabelHistory
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import find_or


def restore_earlier_batches(
    changes: Changeset, bar_id: str, ingredient_ids: Iterable[str], *, left_at_ms: int, at_ms: int
) -> Applied[Any] | None:
    """Call this when undoing a use of stock from `left_at_ms`. It adds what the stock has contained
    since then to the label of each house-made ingredient. Returns a refusal if that is too much."""
    if not has_level(changes, LABEL_HISTORY_LEVEL):
        return None
    recipes = find_or(changes, BatchRecipes(bar_id)).by_id()
    for one in recipes.keys() & ingredient_ids:
        now, history = recipes[one], find_or(changes, LabelHistory(one, bar_id))
        since = [former.recipe for former in history.batches if former.until_at_ms >= left_at_ms]
        parts = [*now.stocked_ids]
        if None in since or history.forgotten_at_ms >= left_at_ms:
            parts.append(one)  # Stock from an unknown recipe needs its own declaration.
        for then in filter(None, since):
            parts += then.stocked_ids
            if (then.makes, then.lines) != (now.makes, now.lines):
                parts.append(EarlierRecipe(then.makes, then.lines))
        recipes[one] = now.with_stock(*parts)
    return change_recipes(changes, bar_id, recipes, at_ms)


def earlier_batch_keys(bar_id: str, ingredient_ids: Iterable[str]) -> list[Key]:
    """Returns the keys that `restore_earlier_batches` reads, besides the ingredients."""
    return [Bar.at(bar_id), BatchRecipes.at(bar_id), *map(LabelHistory.at, ingredient_ids)]
