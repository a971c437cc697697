"""Names a drink's bottles as a printed menu would: bourbon, not Buffalo Trace."""

from collections.abc import Iterator, Mapping

import msgspec

from bitebyte.classics.brands import kind_of
from bitebyte.classics.library import library
from bitebyte.classics.packs import JUICES
from bitebyte.domain.inventory.kinds import KindBottles
from bitebyte.domain.kernel.languages import LANGUAGES
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import UNITS
from bitebyte.domain.menu.variants import Recipe


class GenericName(msgspec.Struct, frozen=True, gc=False):
    bottle: str
    kind: str
    """The English name of the bottle's kind in the library."""
    shown: str
    """The kind in the menu's language if any brand will do, or else the bottle's name."""


def generic_names(
    recipe: Recipe, names: Mapping[str, str], stored: Mapping[str, KindBottles], language_tag: str
) -> Iterator[GenericName]:
    """Yields the recipe's bottles that are not named after their kind. `names` and the `stored`
    kinds are keyed by ingredient id. A menu in a language that the library lacks keeps its own."""
    known, prefix = library(), language_tag.partition("-")[0] or "en"
    language = next((tag for tag in LANGUAGES if tag.partition("-")[0] == prefix), None)
    for line in recipe:
        for bottle_id in line.bottle_ids or (line.ingredient_id,):
            bottle = names.get(bottle_id, "")
            recognised = kind_of(bottle)
            kind = known.kinds.get(stored[bottle_id].name) if bottle_id in stored else recognised
            if kind is None:
                continue
            is_volume = line.unit in UNITS and UNITS[line.unit].base_unit == "ul"
            name = JUICES.get(kind.name, kind.name) if is_volume else kind.name
            if fold(bottle) in map(fold, known.spellings(name)):
                continue
            # Aquafaba may count as egg white, but it is no brand of it.
            is_generic = line.kind and (kind.abv_permille or recognised is kind)
            shown = known.name_in(language, name) if language and is_generic else bottle
            yield GenericName(bottle, name, shown)
