"""Finds the drinks whose sizes may pour the wrong amounts."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import combinations

import msgspec

from bitebyte.classics.spirit_line import spirit_line
from bitebyte.domain.menu.choices import ChoiceGroup, Groups
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.size_measures import complete_sizes, measures_of
from bitebyte.domain.menu.sizes import size_group
from bitebyte.domain.menu.variants import Recipe, recipe_with
from bitebyte.service.inventory.ingredient_views import IngredientView


class SizeQuestion(msgspec.Struct, frozen=True):
    product: Product
    suggested: ChoiceGroup | None
    """The sizes as they would be saved today, or None if only the owner can know their amounts."""
    measured_name: str | None = None
    """The ingredient that they would measure."""


def size_questions(
    drinks: Iterable[tuple[Product, Groups]], views: Mapping[str, IngredientView]
) -> Iterator[SizeQuestion]:
    """Asks about sizes that an earlier release left incomplete, or that differ only in price."""
    for product, groups in drinks:
        recipe, group = product.recipe, size_group(groups)
        if group is None or not recipe:
            continue
        poured = (views.get(line.ingredient_id) for line in recipe)
        spirit = spirit_line(recipe, [view.ingredient.name if view else "" for view in poured])
        pours, suggested = _pours(recipe, group), complete_sizes(recipe, group, spirit=spirit)
        pairs = combinations(zip(group.options, pours, strict=True), 2)
        if _pours(recipe, suggested) != pours:
            view = (measures := measures_of(suggested)) and views.get(measures.ingredient_id)
            yield SizeQuestion(product, suggested, view.ingredient.name if view else None)
        elif any(x == y and a.price_minor != b.price_minor for (a, x), (b, y) in pairs if x):
            yield SizeQuestion(product, None)


def _pours(recipe: Recipe, group: ChoiceGroup) -> list[list[tuple[str, int]]]:
    poured = (recipe_with(recipe, [option]) or () for option in group.options)
    return [[(line.ingredient_id, line.quantity_base) for line in lines] for lines in poured]
