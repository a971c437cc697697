"""Finds the ingredient that a purchase adds to.

Its name or an alias decides first. `gin`, `limes` or `Eier` then mean what the bar has of that
kind. A brand never adds to another brand or to the plain kind, because their labels may differ.
"""

from collections.abc import Iterable

from bitebyte.classics.brands import identify, kind_named, recognise
from bitebyte.classics.library import Kind, library
from bitebyte.classics.packs import BOTTLE, CAN, JUICES, usual_pack
from bitebyte.classics.produce import is_fresh
from bitebyte.classics.shelf import is_in_stock
from bitebyte.classics.vocabulary import name_words, without_links
from bitebyte.files.tables.headers import name_key
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.name_matches import stored_aliases
from bitebyte.service.inventory.recognised_kinds import kind_name_of
from bitebyte.service.inventory.stock_defaults import own_pack
from bitebyte.service.inventory.suggested_packs import product_words


class ShelfMatcher:
    """`aliases` maps each stored alias to an ingredient id."""

    def __init__(self, kept: Iterable[IngredientView], aliases: dict[str, str]) -> None:
        self.by_id = dict[str, IngredientView]()
        self._by_name = dict[str, IngredientView]()
        self._by_product = dict[object, IngredientView]()
        self._in_pieces = dict[str, IngredientView]()
        self._by_kind = dict[str, list[IngredientView]]()
        for view in sorted(kept, key=_preference):
            self.add(view)
        for key, alias in stored_aliases(aliases).items():
            if aliases[alias] in self.by_id:
                self._by_name.setdefault(key, self.by_id[aliases[alias]])

    def add(self, kept: IngredientView) -> None:
        name = kept.ingredient.name
        self.by_id[kept.ingredient.id] = self._by_name[name_key(name)] = kept
        if kind_name := kind_of_pieces(kept):
            self._in_pieces.setdefault(kind_name, kept)
        else:
            self._by_product.setdefault(_product_key(name), kept)
        self._by_kind.setdefault(kind_name_of(kept), []).append(kept)

    def named(self, name: str) -> IngredientView | None:
        return self._by_name.get(name_key(name))

    def of_kind(self, kind_name: str) -> list[IngredientView]:
        return self._by_kind.get(kind_name, [])

    def find(self, name: str, *, is_bottled: bool) -> IngredientView | None:
        """`is_bottled` tells bought juice, which may have sulphites, from fruit to squeeze."""
        kind = plain_kind(name, is_bottled=is_bottled)
        product = self._by_product.get(_product_key(name))
        if product and not is_bottled and names_whole_ones(name) and _is_in_bottles(product):
            product = None
        named = self.named(name) or product
        if named and not (is_bottled and _excludes_bottles(named)):
            return named
        if kind is None:
            return None
        alike = [kept for kept in self.of_kind(kind.name) if _is_poured_for_kind(kept)]
        if is_counted_whole(kind):
            for pair in JUICES.items():
                if kind.name in pair:
                    alike += (kept for other in pair for kept in self.of_kind(other))
            alike = [kept for kept in alike if is_bought_whole(kept) != is_bottled]
        if not (alike or is_bottled) and names_whole_ones(name):
            return self._in_pieces.get(kind.name)
        return next(iter(alike), None)


def is_bottled(name: str, unit: str | None, size_base: int | None) -> bool:
    """Returns whether a purchase is a packaged liquid: a carton of juice, not a net of lemons."""
    if size_base is not None or unit in {BOTTLE, CAN, "ml"} or _names_citrus_juice(name):
        return True
    found = identify(name) if unit == "pack" else None
    return found is not None and found.kind.base_unit == "ul" and not is_fresh(found.kind, name)


def plain_kind(name: str, *, is_bottled: bool) -> Kind | None:
    """Returns the kind if the name says no more than that: `tonic`, or `large eggs`."""
    found = recognise(name)
    kind = found.kind if found.is_exact and not is_bottled else None
    if kind is not None and (is_counted_whole(kind) or is_fresh(kind, name)):
        return kind
    return kind_named(name)


def is_counted_whole(kind: Kind) -> bool:
    """Returns whether the kind is usually bought as fruit or eggs."""
    pack = usual_pack(kind, "")
    return pack is not None and pack.unit != BOTTLE


def names_whole_ones(name: str) -> bool:
    """Returns True for `lemons` and `eggs`, but not for their kinds, which may come in bottles."""
    kind = plain_kind(name, is_bottled=False)
    if kind is None or kind.base_unit != "ul" or not is_counted_whole(kind):
        return False
    words = set(name_words(name))
    return not any(words.issuperset(name_words(text)) for text in library().spellings(kind.name))


def kind_of_pieces(kept: IngredientView) -> str:
    """Returns the kind that lemons or eggs would have by volume, if they are counted, or ""."""
    name = kept.ingredient.name
    is_whole = kept.ingredient.base_unit == "mpc" and names_whole_ones(name)
    kind = plain_kind(name, is_bottled=False) if is_whole else None
    return "" if kind is None else kind.name


def _names_citrus_juice(name: str) -> bool:
    kind = plain_kind(name, is_bottled=False)
    if kind is None or not is_counted_whole(kind):
        return False
    return not (is_fresh(kind, name) or names_whole_ones(name))


def _excludes_bottles(kept: IngredientView) -> bool:
    """Returns whether a bottle that is added to this would get the label of fresh produce."""
    name = kept.ingredient.name
    # Release 6 counted a brand of juice in lemons, unless it was given a size.
    is_brand = _names_citrus_juice(name) and kind_named(name) is None
    return is_bought_whole(kept) and not is_brand


def _is_in_bottles(kept: IngredientView) -> bool:
    own = kept.details and own_pack(kept.details)
    return own is not None and own.unit in {BOTTLE, CAN}


def is_bought_whole(kept: IngredientView) -> bool:
    kind = library().kinds.get(kind_name_of(kept))
    if kind is None or not is_counted_whole(kind):
        return False
    own, usual = kept.details and own_pack(kept.details), usual_pack(kind, "")
    if own is None or usual is None:
        return kind_named(kept.ingredient.name) is kind or is_fresh(kind, kept.ingredient.name)
    return kind.base_unit != "ul" or own.unit == usual.unit


def _is_poured_for_kind(kept: IngredientView) -> bool:
    is_kept = kept.kind is not None and kept.ingredient.id in kept.kind.kept_ids
    return kept.house_made is None and not is_kept


def _preference(kept: IngredientView) -> tuple[bool, bool, bool, int]:
    bottle = kept.ingredient
    place = 0 if kept.kind is None else kept.kind.bottle_ids.index(bottle.id)
    return kind_named(bottle.name) is None, kept.is_replaced, not is_in_stock(bottle), place


def _product_key(name: str) -> object:
    """Returns a key that `Espolòn` and `Espolon tequila` share."""
    found, words = identify(name), product_words(name)
    if found is None:
        return words or name
    spellings = library().spellings(found.kind.name)
    return found.kind.name, without_links(words).difference(*map(name_words, spellings))
