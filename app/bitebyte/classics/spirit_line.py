"""Finds the spirit in a recipe, which is what a Single and a Double measure."""

from collections.abc import Sequence
from typing import Final

from bitebyte.classics.brands import recognise
from bitebyte.domain.menu.choices import Measured
from bitebyte.domain.menu.size_measures import MIXER_UL_MIN, measure_of
from bitebyte.domain.menu.variants import Recipe, serving_base

_POUR_UL_MIN: Final = 10_000
"""Bitters are strong, but nobody orders a double of them."""


def spirit_line(recipe: Recipe, names: Sequence[str]) -> Measured | None:
    """Returns the line with the most alcohol, or else the first unknown one that is too small for
    a mixer. `names` has each line's ingredient."""
    alcohol = dict[int, int]()
    for at, (line, name) in enumerate(zip(recipe, names, strict=True)):
        volume, found = serving_base((line,), "ul"), recognise(name)
        strengths = [found.match.abv_permille] if found.match else []
        strengths = strengths or [kind.abv_permille for kind in found.candidates]
        if volume >= _POUR_UL_MIN and (any(strengths) or (not strengths and volume < MIXER_UL_MIN)):
            alcohol[at] = volume * max(strengths, default=0)
    if not alcohol:
        return None
    return measure_of(recipe, recipe[max(alcohol, key=alcohol.__getitem__)], "ul")
