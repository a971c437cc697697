"""Derives the label of an order line from the ingredients that it actually uses."""

import msgspec

from bitebyte.domain.inventory.batch_contents import Contents
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.variants import Recipe
from bitebyte.domain.orders.order import OrderLine
from bitebyte.read_models.drink_labels import Label, as_unfinished, label_of
from bitebyte.read_models.garnishes import GarnishReader, unmatched


def label_of_line(
    line: OrderLine,
    product: Product,
    recipe: Recipe,
    contents: Contents,
    *,
    is_settled: bool,
    read_garnish: GarnishReader = unmatched,
) -> Label:
    """Returns the line's label. `recipe` already includes the line's choices.

    Until the line `is_settled`, stock may still run out, so unused substitutes remain possible.
    Every bottle of a kind always does, because an open order can move to another.
    """
    poured = [_poured(line, one, recipe) for one in recipe]
    taken = tuple(
        msgspec.structs.replace(
            one, substitute_ids=tuple(x for x in ids if x in one.substitute_ids)
        )
        if one.kind
        else msgspec.structs.replace(one, ingredient_id=ids[0], substitute_ids=ids[1:])
        for one, ids in zip(recipe, poured, strict=True)
    )
    label = label_of(product, taken, contents, (), read_garnish)
    certain = label.allergens
    if not is_settled:
        possible = tuple(
            msgspec.structs.replace(now, substitute_ids=(*one.poured_ids, *one.substitute_ids))
            for one, now in zip(recipe, taken, strict=True)
        )
        label = label_of(product, possible, contents, (), read_garnish)
    may_contain = tuple(one for one in label.allergens if one not in certain)
    if 0 < line.recipe_version <= product.details.unfinished_version_last:
        label = as_unfinished(label, product)
    return msgspec.structs.replace(label, may_contain=may_contain)


def _poured(line: OrderLine, wanted: RecipeLine, recipe: Recipe) -> tuple[str, ...]:
    """Returns the ingredients that any serving uses for one recipe line."""
    used = [one for one in line.substitutions if one.ingredient_id in wanted.substitute_ids]
    if not used:
        return (wanted.ingredient_id,)
    ids = tuple(one.ingredient_id for one in used)
    # A substitution records the replaced ingredient only by its name at the time. If the substitute
    # also fits another recipe line, the first choice may still have been poured.
    is_clear = sum(not set(ids).isdisjoint(one.substitute_ids) for one in recipe) == 1
    if is_clear and sum(one.servings for one in used) == line.quantity:
        return ids
    return (wanted.ingredient_id, *ids)
