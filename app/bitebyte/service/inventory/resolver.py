"""The one place where a name becomes one of a bar's ingredients, a kind, or a question.

The first of these that applies decides a recipe's name (`for_use`):

1. The ingredient that has this name, or else this alias.
2. The kind that the name plainly asks for, if the bar has something to pour for it.
3. The same product under another name (`classics/product_names.py`). A venue must have only one.
4. For a bare brand, the bar's one bottle of that brand: `Laphroaig 10` for `Laphroaig`.
5. The kind that the name plainly asks for, with nothing to pour yet. Only at home.
6. For a known brand, the bar's one bottle that has just the name of its kind.
7. For a juice, the bar's whole fruit.

And a purchase's name (`for_stock`):

1. For whole fruit, the bar's one stock of that fruit.
2. The ingredient that has this name, or else this alias.
3. The same product under another name.
4. For the plain name of a kind, the bar's first bottle of that kind.
5. The bare brand that recipes wait for, if this is the bar's first bottle of it.

Bottled juice skips an ingredient that has the label of fresh fruit. A name that nothing decides is
new, and comes with candidates to ask about. No brand stands for another, because their labels may
differ.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Final, Literal, NamedTuple

import msgspec

from bitebyte.classics.brands import may_stand_for, recognise
from bitebyte.classics.library import Kind, library
from bitebyte.classics.packs import BOTTLE, CAN
from bitebyte.classics.produce import is_fresh
from bitebyte.classics.product_names import ProductKey, fruit_named, is_bare_brand, is_bottle_of
from bitebyte.classics.shelf import is_counted, is_in_stock
from bitebyte.classics.typed_name import TypedName, name_key, typed_name
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.aliases import RECIPE_ALIAS_PREFIX
from bitebyte.domain.inventory.batch_contents import has_alcohol
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND, Yield
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kind_links import FAMILIES
from bitebyte.domain.kernel.units import Quantity
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.measures.parser import Reading
from bitebyte.service.inventory.bottle_kinds import (
    is_bought_whole,
    is_counted_whole,
    is_unbranded,
    kind_name_of,
    library_kind,
)
from bitebyte.service.inventory.ingredient_views import IngredientView, counted_from, is_measured_in
from bitebyte.service.inventory.kind_storage import recognised_kinds
from bitebyte.service.inventory.likely_names import LikelyNames, is_same_name
from bitebyte.service.inventory.recognised_kinds import AskedKind, RecognisedKinds
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.catalogue import bar_aliases

CANDIDATES_MAX: Final = 5


class Resolution(NamedTuple):
    """Without an `ingredient`, the name is new, and `candidates` are those to ask about."""

    ingredient: IngredientView | None = None
    kind: AskedKind | None = None
    """The kind that a recipe line asks for with this name."""
    candidates: tuple[IngredientView, ...] = ()


class NameMatch(msgspec.Struct, frozen=True):
    """An unknown name, and the ingredient that it is an alias of or is suggested for."""

    name: str
    ingredient: Ingredient | None
    is_remembered: bool


def stored_aliases(aliases: Iterable[str]) -> dict[str, str]:
    """Maps the `name_key` of each alias to its stored spelling. A merge stores a name that is only
    folded, and so may have curly quotes. If both spellings exist, the normalised one applies."""
    stored = dict[str, str]()
    for alias in aliases:
        if (key := name_key(alias)) == alias or key not in stored:
            stored[key] = alias
    return stored


class Purchase(NamedTuple):
    """The name of something bought, and the form in which it comes."""

    name: str
    form: Literal["bottled", "loose"] = "loose"
    """`bottled` is any packaged liquid. Such juice may have sulphites, and loose fruit has none."""


def read_purchase(name: str, unit: str | None = None, size_base: int | None = None) -> Purchase:
    """Tells a carton of juice from a net of lemons, by the name and by what the row states."""
    if size_base is not None or unit in {BOTTLE, CAN, "ml"}:
        return Purchase(name, "bottled")
    kind = library().kinds.get(typed_name(name).product.kind)
    if kind is None or kind.base_unit != "ul" or is_fresh(kind, name):
        return Purchase(name)
    return Purchase(name, "bottled" if unit == "pack" or kind.name in FRUIT_OF_KIND else "loose")


class Resolver:
    """`aliases` maps each stored alias to an ingredient id."""

    def __init__(self, kinds: RecognisedKinds, aliases: Mapping[str, str]) -> None:
        self.kinds, self.by_id = kinds, dict[str, IngredientView]()
        self._by_name = dict[str, IngredientView]()
        self._by_claim = dict[str, IngredientView]()
        self._by_product = defaultdict[ProductKey, list[IngredientView]](list)
        self._by_kind = defaultdict[str, list[IngredientView]](list)
        self._likely = LikelyNames()
        self._filled_with = dict[str, str | ProductKey]()
        """The first purchase that fills each assumed ingredient: its form for a juice, or else
        its product. One stock cannot hold both lemons and a carton, or two whiskies."""
        for view in sorted(kinds.views, key=_rank):
            self.add(view)
        self._stock_aliases = {
            key: self.by_id[aliases[alias]]
            for key, alias in stored_aliases(aliases).items()
            if aliases[alias] in self.by_id
        }
        self._aliases = self._stock_aliases | {
            key.removeprefix(RECIPE_ALIAS_PREFIX): view
            for key, view in self._stock_aliases.items()
            if key.startswith(RECIPE_ALIAS_PREFIX)
        }

    def add(self, view: IngredientView) -> None:
        """Makes an ingredient that is about to be created known to later names."""
        name = view.name
        self.by_id[view.ingredient.id] = self._by_name[name.key] = view
        self._by_claim[name.folded] = view
        self._by_product[name.product.key].append(view)
        self._by_kind[kind_name_of(view)].append(view)
        self._likely.add(view)

    def names(self) -> dict[str, str]:
        """Maps the `name_key` of every ingredient and alias to the ingredient's name."""
        return {key: view.ingredient.name for key, view in (self._aliases | self._by_name).items()}

    def with_name(self, name: str) -> IngredientView | None:
        """Returns the ingredient that holds this very name, so that no other can be created."""
        return self._by_claim.get(typed_name(name).folded)

    def named(self, name: str) -> IngredientView | None:
        """Returns the ingredient that has this name or alias."""
        key = typed_name(name).key
        return self._by_name.get(key) or self._aliases.get(key)

    def stocked_as(self, name: str) -> IngredientView | None:
        """Like `named`, but ignores the aliases that only recipes match."""
        key = typed_name(name).key
        return self._by_name.get(key) or self._stock_aliases.get(key)

    def of_kind(self, kind_name: str) -> list[IngredientView]:
        return self._by_kind.get(kind_name, [])

    def same_product(self, name: str) -> list[IngredientView]:
        """Returns the ingredients whose name means this product, with real ones first."""
        typed = typed_name(name).product

        def agrees(view: IngredientView) -> bool:
            own = view.name.product
            if typed.sizes and own.sizes and typed.sizes != own.sizes:
                return False  # A bar may stock both `Cola 0.33` and `Cola 0.5`.
            return typed.abv_permille in {own.abv_permille, _abv_of(view) or own.abv_permille}

        return list(filter(agrees, self._by_product.get(typed.key, ())))

    def close_products(self, name: str) -> list[IngredientView]:
        """Returns the ingredients that may be this product: `Laphroaig` for `Laphroaig 10`."""
        return [*self.same_product(name), *self._likely.for_stock(typed_name(name))]

    def _bottles_of_brand(self, brand: TypedName) -> list[IngredientView]:
        """Returns the bottles that a bare brand may mean: those of its usual kind, if there are
        any. A maker has no usual kind, so even a flavoured bottle leaves open which is meant."""
        views, product = self.by_id.values() if is_bare_brand(brand.text) else (), brand.product
        real = [x for x in views if not x.is_assumed and x.ingredient.base_unit == "ul"]
        named = [view for view in real if product.own_words <= view.name.product.own_words]
        meant = [view for view in named if is_bottle_of(view.ingredient.name, brand.text)]
        if meant and not product.kind:
            return named
        return [view for view in meant if view.name.product.kind == product.kind] or meant

    def for_use(self, name: str) -> Resolution:
        """Resolves the name on a recipe line, with candidates if it is new."""
        found = self.certain_for_use(name)
        return found if found.ingredient else found._replace(candidates=self.likely(name))

    def certain_for_use(self, name: str) -> Resolution:
        """Resolves the name on a recipe line by the module's rules, without candidates."""
        typed, kinds = typed_name(name), self.kinds
        if own := self.named(name):
            return Resolution(own, kinds.asked_by(name, own) or self._remembered(typed, own))
        asked, same = kinds.asked_by(name, None), self.same_product(name)
        if asked and asked.bottle:
            return Resolution(asked.bottle, asked)
        if same and (kinds.is_home or len(same) == 1):
            return Resolution(same[0], kinds.asked_by(name, same[0]))
        if not same and len(bottles := self._bottles_of_brand(typed)) == 1:
            return Resolution(bottles[0])
        if asked:
            return Resolution(kind=asked)
        if plain := self._plain_bottle_for(typed):
            return Resolution(plain, kinds.asked_by(plain.ingredient.name, plain))
        kind = library().kinds.get(typed.product.plain_kind)
        if kind and is_counted_whole(kind):  # A venue squeezes its limes too.
            return Resolution(self.fruit_stock(FRUIT_OF_KIND[kind.name]))
        return Resolution()

    def _remembered(self, typed: TypedName, own: IngredientView) -> AskedKind | None:
        """Once the host has said which `vermouth` is meant, the name asks for that kind."""
        if self.kinds.is_home and typed.is_family and own.kind:
            return self.kinds.asked_by(own.kind.name, own)
        return None

    def _plain_bottle_for(self, typed: TypedName) -> IngredientView | None:
        """A bar that has just `Gin` has not said which, so a known brand in a recipe means that."""
        kind = typed.recognition.kind
        plain = [
            view
            for view in (self.of_kind(kind.name) if kind else ())
            if is_unbranded(view) and not (self.kinds.is_home and view.is_assumed)
            if may_stand_for(typed.text, _abv_of(view) or 0)
        ]
        return plain[0] if len(plain) == 1 else None

    def is_at_hand(self, name: str) -> bool:
        """Returns whether a recipe's new ingredient is real at once: ice, water, or a spoonful of
        something untracked that the bar has in another unit."""
        rows = (view.ingredient for view in self.same_product(name) if not view.is_assumed)
        return is_never_stocked(name) or any(not (is_counted(x) or x.is_out) for x in rows)

    def expect(self, names: Iterable[str]) -> None:
        """Keeps a bare brand for the purchase that is its very product, wherever that is listed:
        `Bulleit` for `Bulleit Bourbon`, and not for the `Bulleit Rye` above it."""
        for view in (view for name in names for view in self.same_product(name)):
            if view.is_assumed and not is_bought_whole(view):
                self._filled_with.setdefault(view.ingredient.id, view.name.product.key)

    def for_stock(self, purchase: Purchase) -> Resolution:
        """Resolves a purchase. An earlier call may have taken the assumed ingredient that fits."""
        found = self._purchased(purchase)
        if (view := found.ingredient) is None or not view.is_assumed:
            return found
        if is_bought_whole(view):
            filling = purchase.form
        elif is_bare_brand(view.ingredient.name) and not typed_name(purchase.name).everyday_kind:
            filling = typed_name(purchase.name).product.key
        else:
            return found
        first = self._filled_with.setdefault(view.ingredient.id, filling)
        return found if first == filling else Resolution()

    def _purchased(self, purchase: Purchase) -> Resolution:
        name, is_bottled = purchase.name, purchase.form == "bottled"
        typed, named = typed_name(name), self.stocked_as(name)
        if not is_bottled and (fruit := FRUIT_OF_KIND.get(typed.product.plain_kind)):
            is_own = named and not named.is_assumed
            return Resolution(named if is_own else self.fruit_stock(fruit) or named)
        kind, found = typed.everyday_kind, typed.recognition.match
        # A bare `seltzer` may be a hard one, so it is not known to be the bar's soda water.
        is_open = kind is None and typed.product.plain_kind and found and not found.is_certain
        others = [] if is_open else self.same_product(name)
        others += (
            view
            for view in (self.of_kind(kind.name) if kind else ())
            if not (view.is_kept or view.house_made or _is_other_food(view, kind))
        )
        # Only at home does a bottle leave the kind that its bare brand had.
        same_kind = (*self.of_kind(typed.product.kind), *self.of_kind(""))
        others += (
            view
            for view in (self.by_id.values() if self.kinds.is_home else same_kind)
            if view.is_assumed and is_bottle_of(name, view.ingredient.name)
            if not self._bottles_of_brand(view.name)
        )
        if is_bottled:
            others = [view for view in others if view.ingredient.base_unit == "ul"]
        for view in filter(None, (named, *others)):
            if not (is_bottled and _has_fresh_label(view)):
                return Resolution(view)
        alike = filter(None, (self.named(name), *self._likely.for_stock(typed)))
        likely = (x for x in alike if not is_bought_whole(x) and x is not named)
        return Resolution(candidates=_first_few(likely))

    def fruit_stock(self, fruit: Yield) -> IngredientView | None:
        """Returns the one ingredient that holds this fruit, or that a recipe has named for it."""
        names = (fruit.kind, fruit.juice)
        alike = [view for name in names for view in (*self.of_kind(name), *self.same_product(name))]
        # Limes get an ingredient of their own, from which an assumed juice is then squeezed.
        has_own = self.kinds.is_home and fruit.kind in library().kinds
        wholes = (
            view
            for view in alike
            if is_bought_whole(view) and not view.house_made
            if not (has_own and view.is_assumed and not fruit_named(view.ingredient.name))
        )
        return min(wholes, key=lambda view: (view.is_assumed, view.is_kept), default=None)

    def likely(self, name: str) -> tuple[IngredientView, ...]:
        """Returns the ingredients to offer for a recipe's name, best first."""
        typed = typed_name(name)
        likely = (*self._likely.for_use(typed), *self._likely.related_to(typed))
        found = (*self.same_product(name), *likely)
        return _first_few(sorted(self._offered(typed, found), key=lambda view: view.is_assumed))

    def match(
        self, names: Iterable[tuple[str, str]], amounts: Mapping[str, Quantity] | None = None
    ) -> tuple[NameMatch, ...]:
        """Returns one suggestion for each unknown name in a file. Each name comes with its
        required base unit, or "" for any. `amounts` has a recipe amount for each, if known."""
        matches = dict[str, NameMatch]()
        for name, base_unit in names:
            typed, amount = typed_name(name), (amounts or {}).get(name)
            key = typed.key
            if key in self._by_name or key in matches:
                continue
            if key in self._aliases:
                matches[key] = NameMatch(name, self._aliases[key].ingredient, True)
                continue
            found = (
                *self.same_product(name),
                self._plain_bottle_for(typed),
                *self._likely.for_use(typed),
            )
            fitting = (
                view.ingredient
                for view in self._offered(typed, filter(None, found))
                if not base_unit
                or is_measured_in(view, base_unit)
                or (amount and counted_from(view, Reading(amount)))
            )
            matches[key] = NameMatch(name, next(fitting, None), False)
        return tuple(matches.values())

    def _offered(
        self, typed: TypedName, found: Iterable[IngredientView]
    ) -> Iterator[IngredientView]:
        """An assumed name is no stock, so it is offered only as another spelling of itself.
        Nothing is offered that has the alcohol or the allergen that the name avoids."""
        own, product = self._by_name.get(typed.key), typed.product

        def is_other_name(view: IngredientView) -> bool:
            other = view.name.product
            return other.key != product.key and not is_same_name(product, other)

        return (
            view
            for view in found
            if view is not own
            and not (view.is_assumed and (view.is_replaced or is_other_name(view)))
            if not (typed.is_alcohol_free and _has_alcohol(view))
            if not (_adds_allergen(view, typed) and is_other_name(view))
        )


async def read_resolver(backend: Backend, bar: Bar) -> Resolver:
    return (await backend.views.read(bar.id, bar_resolver)).value


def bar_resolver(state: BarState) -> Resolver:
    """Requests share it, so planning a purchase needs a `Resolver` of its own."""
    return Resolver(state.view(recognised_kinds), state.view(bar_aliases))


def _first_few(views: Iterable[IngredientView]) -> tuple[IngredientView, ...]:
    return tuple({view.ingredient.id: view for view in views}.values())[:CANDIDATES_MAX]


def _abv_of(view: IngredientView) -> int | None:
    """Returns the declared ABV, or else the one that its name or kind gives."""
    if view.abv_permille is None and (found := library_kind(view)):
        return found.abv_permille
    return view.abv_permille


def _has_alcohol(view: IngredientView) -> bool:
    """Returns whether the bottle may have alcohol. Without a declared ABV its kind decides, or
    else any kind that its name suggests: `Rhubarb gin` is not Gin, but is as strong."""
    if view.name.is_alcohol_free:
        return False
    if has_alcohol(view.contents):
        return True
    if (abv := _abv_of(view)) is not None:
        return abv > 0
    kinds = (*recognise(kind_name_of(view)).candidates, *view.name.recognition.candidates)
    return kind_name_of(view) in FAMILIES or any(kind.abv_permille for kind in kinds)


def _adds_allergen(view: IngredientView, typed: TypedName) -> bool:
    """Returns whether it is a food with an allergen that the name is not known to have, as milk is
    for coconut milk. The parts of an egg all have the same."""
    food, asked = library().kinds.get(kind_name_of(view)), typed.recognition.kind
    if food is None or food.group != "kitchen" or typed.product.kind in FRUIT_OF_KIND:
        return False
    return not set(food.allergens or ()) <= set((asked and asked.allergens) or ())


def _is_other_food(view: IngredientView, kind: Kind | None) -> bool:
    """Returns whether it only replaces a food with allergens, as hemp milk does milk. A purchase of
    the real thing must not get its label."""
    if kind is None or kind.group != "kitchen" or not kind.allergens:
        return False
    return typed_name(view.ingredient.name).recognition.kind is not kind


def _has_fresh_label(view: IngredientView) -> bool:
    """Returns whether a bottle that is added to this would get the label of fresh produce."""
    is_blank = view.is_assumed and view.allergens is None and view.ingredient.base_unit == "ul"
    # Release 6 counted a brand of juice in lemons, unless it was given a size.
    is_brand = bool(view.name.product.own_words)
    return is_bought_whole(view) and not (is_blank or is_brand)


def _rank(view: IngredientView) -> tuple[bool, bool, bool, bool, int]:
    """Orders the ingredients that one name may mean. The lowest is preferred."""
    is_branded, is_empty = view.name.everyday_kind is None, not is_in_stock(view.ingredient)
    pouring_place = view.kind.bottle_ids.index(view.ingredient.id) if view.kind else 0
    return view.is_assumed, is_branded, view.is_replaced, is_empty, pouring_place
