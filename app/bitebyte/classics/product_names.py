"""Reads which product a name means, whichever bar it is typed at.

Words that only repeat the kind, a size or filler make no other product, and nor does word order:
`Beefeater London Dry Gin 70cl` is `Beefeater`. Any other word does, such as a flavour or an age.
"""

import functools
from typing import Final, NamedTuple

from bitebyte.classics.bottle_labels import (
    SIZE,
    is_flavour,
    label_words,
    read_label,
    stated_abv_permille,
)
from bitebyte.classics.brands import abv_by_name, identify, recognise
from bitebyte.classics.library import Group, library
from bitebyte.classics.links import served_by
from bitebyte.classics.vocabulary import Words, cached, name_words, vocabulary, without_links
from bitebyte.domain.inventory.fruit import YIELDS, Yield
from bitebyte.measures.known_measures import WHOLE_WORDS

_WHOLE: Final = frozenset(name_words(" ".join(WHOLE_WORDS)))
_OF_PRODUCE: Final = _WHOLE.union(name_words("free range"))
_SOFT_FORMS: Final = ("syrup", "juice", "sirup", "saft", "浆", "汁")

ProductKey = tuple[str, frozenset[str]]


class ProductName(NamedTuple):
    kind: str
    """A kind of the library, a fruit or its part, or "" if it is unknown."""
    own_words: frozenset[str]
    """The words that tell it from other products of that kind."""
    words: frozenset[str]
    """All its words except filler."""
    sizes: frozenset[Words]
    abv_permille: int | None

    @property
    def key(self) -> ProductKey:
        """Equal for two names of one product, unless they state different sizes or strengths."""
        return self.kind, self.own_words

    @property
    def plain_kind(self) -> str:
        """The kind, if the name says no more than that."""
        return "" if self.own_words or self.abv_permille is not None else self.kind


@cached
def read_product(name: str) -> ProductName:
    product = _read(name)
    return product._replace(own_words=_nicknames().get(product.key, product.own_words))


@cached
def is_bare_brand(name: str) -> bool:
    """Returns whether the name is a known brand or maker, with no age, edition or size."""
    product, words, known = read_product(name), label_words(name), vocabulary()
    if product.sizes or product.abv_permille or not product.own_words:
        return False
    if not product.kind:
        return words in known.makers or words in known.liqueur_makers
    brands = [phrase.required for phrase in read_label(words).phrases if phrase.is_brand]
    # `Johnnie Walker Black` is listed too, but it says more than `Johnnie Walker`.
    return bool(brands) and recognise(name).is_exact and all(product.own_words <= x for x in brands)


def is_bottle_of(name: str, brand: str) -> bool:
    """Returns whether a recipe that has only the `brand` can mean the bottle of this longer name.

    The bottle's kind must be certain, and its name must add no flavour. A distiller's ages and
    editions are all its spirit (`Laphroaig 10`), and so is a kind that counts as it (`Bulleit
    Rye`). On any other drink an unknown word or a number may be another recipe, with other
    allergens: `Baileys Almande`, `Pimm's No. 3`. A maker of several kinds, such as `Dolin`, can
    mean any of them, except for a liqueur with allergens.
    """
    short, long, found = read_product(brand), read_product(name), recognise(name)
    kind = found.kind
    if not (kind and is_bare_brand(brand) and short.own_words <= long.own_words):
        return False
    added = (
        long.own_words - short.own_words if kind.name == short.kind else long.words - short.words
    )
    if short.key == long.key or any(map(is_flavour, added)):
        return False
    if not short.kind:
        has_allergens = kind.group == "liqueurs" and kind.allergens != ()
        return kind.abv_permille > 0 and not (kind.is_heading or has_allergens)
    if kind.group == "spirits":
        return kind.name in (short.kind, *served_by(short.kind))
    return kind.name == short.kind and found.is_exact and not any(map(str.isdigit, added))


def fruit_named(name: str) -> Yield | None:
    """Returns the fruit if the name means whole ones: `large eggs`, but not `egg white`."""
    return _fruit_by_words().get(read_product(name).words - _OF_PRODUCE)


def counts_fruit(name: str) -> bool:
    """Returns whether a number before the name counts fruit, of any variety: `Sicilian lemons`."""
    last = name.rpartition(" ")[2]
    return bool(fruit_named(name) or (last.endswith("s") and fruit_named(last)))


def base_unit_of_kind(kind: str) -> str:
    """Returns the base unit in which recipes measure a `ProductName.kind`."""
    known = library().kinds.get(kind)
    return known.base_unit if known else "mpc"


def is_syrup_or_juice(name: str) -> bool:
    """Returns whether the name calls it one, and mentions no alcohol as `rum syrup` does."""
    words, stated = label_words(name), stated_abv_permille(name)
    rest = [word for word in words if not word.endswith(_SOFT_FORMS)]
    if (
        stated
        or len(rest) == len(words)
        or not set(rest).isdisjoint(name_words("hard liqueur alcoholic spiked"))
    ):
        return False
    found = recognise(" ".join(rest))
    kinds = (found.match.kind,) if found.match else found.candidates
    return not any(kind.abv_permille for kind in kinds)


def is_called_soft(name: str, kind: str | None = None, group: Group | None = None) -> bool:
    """Returns whether the host has called it a syrup or a juice, and has stated no strength."""
    known = library().kinds.get(kind or "")
    if read_product(name).abv_permille is not None:
        return False
    if known is not None:
        return known.group == "syrups" or is_syrup_or_juice(known.name)
    return group == "syrups" or (group in {None, "mixers", "kitchen"} and is_syrup_or_juice(name))


def default_abv(name: str) -> int | None:
    """Returns the ABV of a purchase for which the host has given none, if the name settles it."""
    return 0 if is_called_soft(name) else abv_by_name(name)


def _read(name: str) -> ProductName:
    listed = label_words(name)
    sizes = frozenset(name_words(size.replace(" ", "")) for size in SIZE.findall(name))
    words = frozenset(listed) - vocabulary().filler or frozenset(listed or (name.casefold(),))
    kind, own = "", words
    if fruit := _fruit_by_words().get(words - _OF_PRODUCE):
        kind, own = (fruit.kind, frozenset[str]()) if fruit.juice else ("", words - _OF_PRODUCE)
    elif words in _recipe_kinds():
        kind, own = _recipe_kinds()[words], frozenset[str]()
    elif found := identify(name):
        kind, own = found.kind.name, words - _plain_words(found.kind.name)
    if any(map(str.isdigit, own)):
        own -= {"aged"}  # `Glenfiddich 12 years` is `Glenfiddich 12`.
    return ProductName(kind, own, words, sizes, stated_abv_permille(name))


@functools.cache
def _plain_words(name: str) -> frozenset[str]:
    kind = library().kinds[name]
    names = kind.qualifiers if kind.is_food else ()
    names += {"liqueurs": ("aperitivo",), "syrups": ("syrup",)}.get(kind.group, ())
    return vocabulary().own_words[name].union(name_words(" ".join(names)))


@functools.cache
def _fruit_by_words() -> dict[frozenset[str], Yield]:
    return {words: fruit for fruit in YIELDS for words in _listed(fruit.kind, fruit.names)}


@functools.cache
def _recipe_kinds() -> dict[frozenset[str], str]:
    named = vocabulary().recipe_kinds.items()
    return {words: kind for kind, names in named for words in _listed(kind, names)}


@functools.cache
def _nicknames() -> dict[ProductKey, frozenset[str]]:
    return {
        _read(other).key: _read(name).own_words
        for name, others in vocabulary().nicknames.items()
        for other in others.split(",")
    }


def _listed(name: str, others: str) -> list[frozenset[str]]:
    return [without_links(name_words(text)) for text in (name, *others.split(",")) if text]
