"""The garnishes in a drink's garnish text, as labels use them. `classics.garnishes` reads them."""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from bitebyte.domain.menu.variants import Recipe


class Garnish(NamedTuple):
    """One item of a garnish text, and the bar's ingredients that it may be."""

    name: str
    kind: str = ""
    """The library's kind, if the text asks for any brand of it."""
    plain_allergens: tuple[str, ...] | None = None
    """Set if it has no label to read, like fruit. The bar's declarations can only add to these."""
    ingredient_ids: tuple[str, ...] = ()
    merged_ids: tuple[str, ...] = ()
    """The ingredients that were merged into those."""
    removed: tuple[tuple[str, int], ...] = ()
    """The id and removal time of each ingredient that it could be until then."""


Garnishes = tuple[Garnish, ...]
GarnishReader = Callable[[str], Garnishes]


def unmatched(text: str) -> Garnishes:
    """The reader that knows no names, so that any garnish leaves a label incomplete."""
    return (Garnish(text),) if text else ()


def garnish_ids(garnishes: Iterable[Garnish]) -> set[str]:
    """Returns the ingredients whose contents a label needs for these garnishes."""
    return {ingredient_id for garnish in garnishes for ingredient_id in garnish.ingredient_ids}


def made_since(garnishes: Garnishes, at_ms: int = 0) -> Garnishes:
    """Returns the garnishes with every ingredient that a drink made since then may have had."""
    return tuple(
        garnish._replace(
            ingredient_ids=(
                *garnish.ingredient_ids,
                *garnish.merged_ids,
                *(key for key, removed_ms in garnish.removed if removed_ms > at_ms),
            )
        )
        for garnish in garnishes
    )


def served_with(recipe: Recipe, garnishes: Iterable[Garnish]) -> Iterator[Garnish]:
    """Narrows each garnish to the brand that the recipe names, if it names one. A bought garnish
    whose kind is in the recipe is left out, because that line has the bar's declaration."""
    for garnish in garnishes:
        is_line = garnish.kind and any(line.kind == garnish.kind for line in recipe)
        if garnish.plain_allergens is not None or not is_line:
            named = {line.ingredient_id for line in recipe}.intersection(garnish.ingredient_ids)
            yield garnish._replace(ingredient_ids=tuple(sorted(named))) if named else garnish
