"""Fresh produce: the kinds that come without a label, and the garnishes cut from fruit."""

from collections.abc import Mapping
from typing import Final, NamedTuple

from bitebyte.classics.brands import kind_named
from bitebyte.classics.library import Kind
from bitebyte.classics.vocabulary import name_words


class Fruit(NamedTuple):
    name: str
    unit: str
    kind: str
    """The kind under which a shelf has the whole fruit."""
    cuts: Mapping[str, int]
    """How many of each kind of garnish one fruit gives. These are model-labelled estimates."""


FRUITS: Final = (
    Fruit("Lime", "lime", "Lime", {"Lime wheel": 6}),
    Fruit("Lemon", "lemon", "Lemon juice", {"Lemon wheel": 8, "Lemon twist": 6}),
    Fruit("Orange", "orange", "Orange", {"Orange wheel": 8, "Orange twist": 8}),
)

CUTS: Final[Mapping[str, Mapping[str, int]]] = {
    "cucumber cucumbers Gurke Gurken Salatgurke pepino concombre 黄瓜": {"slice": 30, "peel": 8},
    "lime Limette Limetten lima": {"slice": 6, "wedge": 8, "twist": 4, "peel": 4},
    "lemon Zitrone Zitronen limón citron": {"slice": 8, "wedge": 8, "twist": 6, "peel": 6},
    "orange Orangen naranja grapefruit": {"slice": 8, "wedge": 8, "twist": 8, "peel": 8},
    "apple Apfel pear Birne Birnen peach Pfirsich": {"slice": 12, "wedge": 8},
    "pineapple Ananas melon Melone watermelon": {"slice": 10, "wedge": 24, "cube": 60},
    "banana Banane Bananen mango mangoes": {"slice": 12},
    "kiwi jalapeño chilli chillies": {"slice": 8},
}
"""How many of each unit a whole fruit gives, by its names. These are model-labelled estimates."""

_FRESH: Final = frozenset(
    {
        *("Lime", "Lime wheel", "Lemon twist", "Lemon wheel"),
        *("Orange", "Orange twist", "Orange wheel", "Blackberry", "Pineapple wedge"),
        *("Mint", "Basil", "Fresh ginger", "Celery stick", "Egg white"),
    }
)

_FRESH_BY_ALIAS: Final = frozenset({"Lemon juice"})
"""Juices whose aliases name the fruit. Under any other name they may be bottled, with sulphites."""

_SQUEEZED_FROM: Final = {"Lemon juice": "lemon", "Lime juice": "lime"}

_FROM_THE_PANTRY: Final = frozenset({"Sugar cube", "Sugar syrup", "Honey syrup"})
"""With a brand or a pack, these are bought, and may contain more than sugar or honey."""


def is_fresh(kind: Kind, name: str, pack_unit: str = "") -> bool:
    """Returns whether the ingredient of this kind and name has no label to read. `pack_unit` is
    what the bar counts it in, if anything."""
    is_home_made = pack_unit == _SQUEEZED_FROM.get(kind.name) or (
        kind.name in _FROM_THE_PANTRY and not pack_unit
    )
    if is_home_made and kind_named(name) is kind:
        return True
    if kind.name in _FRESH_BY_ALIAS:
        return name_words(name) in map(name_words, kind.aliases)
    return kind.name in _FRESH
