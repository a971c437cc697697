"""Suggests what one of any ingredient holds, even outside the library. Show it as an assumption."""

from collections.abc import Mapping
from typing import Final

from bitebyte.classics.garnishes import read_name
from bitebyte.classics.library import Group, Kind, library
from bitebyte.classics.packs import BOTTLE, Pack, usual_pack
from bitebyte.classics.product_names import fruit_named, read_product
from bitebyte.classics.vocabulary import name_words
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.domain.kernel.units import UNITS
from bitebyte.measures.known_measures import WHOLE
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.stock_defaults import pack_of

_SINGLE_SERVINGS_BASE: Final = range(250_000, 660_001)
"""A recipe that pours this much serves a whole bottle, as of beer or cider."""
_BEER_WORDS: Final = (
    "beer Bier cerveza bière ale ipa stout porter pils Weißbier Radler cider Guinness"
)


def is_produce(name: str) -> bool:
    """Returns whether the name is a food without a label, such as `cucumber`."""
    found = read_name(name)
    return bool(found.food) and found.plain_allergens is not None


def is_beer(name: str) -> bool:
    """Returns whether the name is of a beer or cider, which come in small bottles."""
    return not set(name_words(_BEER_WORDS)).isdisjoint(name_words(name))


def cuts_of(name: str) -> Mapping[str, int]:
    """Returns how many of each cut the whole fruit of this name gives."""
    fruit = fruit_named(name)
    return {} if fruit is None else fruit.cuts


def suggested_pack(
    view: IngredientView, timezone: str, *, group: Group = "spirits", pour_base: int = 0
) -> Pack | None:
    """Returns the bar's own pack if it has one. `pour_base` is what recipes usually take."""
    row = view.ingredient
    if view.house_made is not None:
        return None
    known = pack_of(row.name, row.base_unit, view.details, timezone)
    if view.own_pack:
        return known
    if row.base_unit == "mg":
        return Pack("kg", UNITS["kg"].base_units)
    if row.base_unit == "mpc":
        piece = UNITS[row.unit].base_units
        has_size = view.details and any(size.unit == row.unit for size in view.details.conversions)
        if not has_size and (per_fruit := cuts_of(row.name).get(row.unit)):
            return Pack(WHOLE, per_fruit * piece)
        usual = known or FRUIT_OF_KIND.get(read_product(row.name).plain_kind)
        return Pack("piece" if has_size else row.unit, piece, (usual and usual.bought) or 1)
    beer = usual_pack(library().kinds["Lager"], timezone)
    if beer and known in {None, beer} and pour_base in _SINGLE_SERVINGS_BASE:
        return Pack(BOTTLE, pour_base, beer.bought)
    return known or (beer if is_beer(row.name) else usual_pack(Kind("", group, "ml", 0), timezone))
