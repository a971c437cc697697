"""Moves the orders that can still be made, recalled or restored to another ingredient."""

from collections.abc import Mapping

from msgspec.structs import replace

from bitebyte.domain.orders.merging.drinks import moved_recipe
from bitebyte.domain.orders.merging.pair import Pair
from bitebyte.domain.orders.order import Order, OrderLine
from bitebyte.domain.orders.order_stock import with_stock_ids

NewVersions = Mapping[tuple[str, int], int]
"""Maps a product's id and its recipe version before the merge to the version after it."""


def moved_order(pair: Pair, order: Order, versions: NewVersions) -> Order:
    """Returns the order with the target in place of the source. Its version stays, because nobody
    sees a change. A drink that was made keeps its recipe, from which its label is derived."""
    order = with_stock_ids(order, pair.moved)
    if order.was_made or any(order.served):
        return order
    return replace(order, lines=tuple(_moved_line(pair, one, versions) for one in order.lines))


def _moved_line(pair: Pair, line: OrderLine, versions: NewVersions) -> OrderLine:
    terms = line.terms
    version = versions.get((line.product_id, line.recipe_version), line.recipe_version)
    if not isinstance(terms, int) and terms.recipe is not None:
        terms = replace(terms, recipe_version=version, recipe=moved_recipe(pair, terms.recipe))
    elif version == line.recipe_version:
        return line  # Its substitutions must go on matching the recipe that it was sold with.
    else:
        terms = version if isinstance(terms, int) else replace(terms, recipe_version=version)
    substitutions = tuple(
        replace(one, ingredient_id=pair.moved(one.ingredient_id)) for one in line.substitutions
    )
    return replace(line, terms=terms, substitutions=substitutions)
