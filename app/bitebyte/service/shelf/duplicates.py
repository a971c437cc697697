"""Finds the products that are on the shelf twice."""

from collections.abc import Iterator
from typing import NamedTuple

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.service.inventory.bottle_kinds import is_bought_whole
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.resolver import Resolver


class Duplicate(NamedTuple):
    ingredient: Ingredient
    into: Ingredient
    """The oldest ingredient of the same product."""


def find_duplicates(resolver: Resolver) -> Iterator[Duplicate]:
    for view in resolver.by_id.values():
        row = view.ingredient
        same = [x.ingredient for x in resolver.same_product(row.name) if _is_duplicate(view, x)]
        first = min(same, key=lambda other: (other.created_at_ms, other.id), default=row)
        if first.id != row.id:
            yield Duplicate(row, first)


def _is_duplicate(view: IngredientView, other: IngredientView) -> bool:
    both = (view, other)
    strengths = {x.abv_permille for x in both} - {None}
    measures = {(x.ingredient.base_unit, is_bought_whole(x)) for x in both}
    is_alike = len(measures) == 1 and len(strengths) <= 1
    return is_alike and not any(x.is_assumed or x.house_made for x in both)
