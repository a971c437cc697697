"""Lists a drink's ingredients for guests."""

from collections.abc import Iterable

from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.product import Product


def names_for_guests(product: Product, measured: Iterable[str]) -> tuple[str, ...]:
    """Adds the unfinished lines to the `measured` names, because a partial list looks complete.
    The list is empty if it would only repeat the description."""
    unfinished = [line.ingredient for line in product.details.unfinished_lines]
    if not product.recipe and all(fold(name) in fold(product.description) for name in unfinished):
        return ()
    return tuple(dict.fromkeys((*measured, *unfinished)))
