"""Finds the allergens of a drink's garnish text, for which a bar makes no declaration."""

import functools
import re
from typing import Final

from bitebyte.domain.menu.variants import Recipe
from bitebyte.read_models.search_index import search_words
from bitebyte.read_models.search_synonyms import singular

_TEXTS_CACHED_MAX: Final = 1_024
"""Every label needs its garnish, and a menu has a few dozen different ones."""

_SEPARATOR: Final = re.compile(r"[,;/&+、\uff0c]|\b(?:and|or|und|oder|y|et|ou)\b", re.IGNORECASE)

_SYMBOL: Final = re.compile(r"[^\w\s.()'\u2019-]")
"""A symbol counts as a word, because an emoji can name a food."""

_CUTS: Final = frozenset(
    map(singular, search_words("a fresh leaf leaves of peel slice sprig twist wedge wheel zest"))
)

_NAMES_BY_ALLERGENS: Final[dict[tuple[str, ...], str]] = {
    (): """
        basil, 罗勒, Basilikum, albahaca, basilic,
        blackberry, 黑莓, Brombeere, mora, mûre,
        coffee beans, 咖啡豆, Kaffeebohnen, granos de café, grains de café,
        ginger, 鲜姜, frischer Ingwer, jengibre fresco, gingembre frais,
        grapefruit, 西柚皮, Grapefruitzeste, piel de pomelo, zeste de pamplemousse,
        lemon, 柠檬皮卷, Zitronenzeste, twist de limón, zeste de citron,
        柠檬片, Zitronenscheibe, rodaja de limón, rondelle de citron,
        lime, 青柠片, Limettenscheibe, rodaja de lima, rondelle de citron vert,
        mint, 薄荷, Minze, menta, menthe,
        nutmeg, 肉豆蔻, Muskatnuss, nuez moscada, noix de muscade,
        orange, 橙皮卷, Orangenzeste, twist de naranja, zeste d'orange,
        橙片, Orangenscheibe, rodaja de naranja, rondelle d'orange,
        pineapple, 菠萝角, Ananasspalte, trozo de piña, quartier d'ananas,
        raspberries, 覆盆子, Himbeeren, frambuesas, framboises,
        salt rim, 盐边, Salzrand, borde de sal, bord givré au sel,
        sugar rim, 糖边, Zuckerrand, borde de azúcar, bord givré au sucre
    """,
    ("celery",): "celery stick, 芹菜梗, Selleriestange, rama de apio, branche de céleri",
}
"""Plain garnishes, which have no label to read. Classics are stored with these names, so none may
be removed. The allergens are model-labelled."""

_NAMES_BY_KIND: Final = {
    "Maraschino cherry": "酒渍樱桃, Maraschinokirsche, cereza al marrasquino, cerise au marasquin",
    "Olive": "橄榄, aceituna",
}
"""The classics' garnishes from a jar, which only the bar can declare."""


@functools.lru_cache(maxsize=_TEXTS_CACHED_MAX)
def _foods(text: str) -> tuple[tuple[str, ...], ...]:
    """Returns the words of each listed garnish, without its count and cut."""
    return tuple(
        tuple(
            word
            for word in (*map(singular, search_words(part)), *_SYMBOL.findall(part))
            if word not in _CUTS and not word.isdigit()
        )
        for part in _SEPARATOR.split(text)
        if part.strip()
    )


_ALLERGENS_BY_FOOD: Final = {
    food: allergens for allergens, names in _NAMES_BY_ALLERGENS.items() for food in _foods(names)
}
_KIND_BY_FOOD: Final = {
    food: kind for kind, names in _NAMES_BY_KIND.items() for food in _foods(f"{kind}, {names}")
}


def garnish_declarations(text: str, recipe: Recipe) -> list[tuple[str, ...] | None]:
    """Returns the allergens of each garnish that the text lists, or None where they are unknown.
    One whose kind is in the recipe is left out, because that line has the bar's declaration."""
    return [
        _ALLERGENS_BY_FOOD.get(food)
        for food in _foods(text)
        if all(line.kind != _KIND_BY_FOOD.get(food) for line in recipe)
    ]
