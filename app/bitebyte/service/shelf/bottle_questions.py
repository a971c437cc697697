"""Finds the one question about each bottle or garnish: its kind, strength and allergens."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Final, Literal, NamedTuple

from msgspec.structs import replace

from bitebyte.classics.brands import KindMatch, identify, states_abv, suggests_another_strength
from bitebyte.classics.library import Kind, library
from bitebyte.classics.product_names import default_abv
from bitebyte.classics.shelf import is_in_stock, matched_name
from bitebyte.classics.usual_allergens import is_known_word_for_word, usual_allergens
from bitebyte.classics.vocabulary import vocabulary
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.service.inventory.bottle_kinds import library_kind
from bitebyte.service.inventory.ingredient_views import IngredientView, unsaved_ingredient
from bitebyte.service.inventory.resolver import Resolver
from bitebyte.service.shelf.allergen_check import GarnishCheck, allergen_check

_OFFERS_MAX: Final = 3
"""The most bottles to offer for one name, and names for one bottle."""


class Offer(NamedTuple):
    """A name that recipes use, and that a bottle may be (`counts_as`) or give (`made_from`)."""

    type: Literal["counts_as", "made_from"]
    named: IngredientView
    drink_ids: frozenset[str]
    """The drinks that lack only this name."""


class UsualLabel(NamedTuple):
    """A bottle's declared strength and allergens, or else the usual ones, or None."""

    abv_permille: int | None
    abv_is_estimate: bool
    allergens: tuple[str, ...] | None
    has_label: bool
    is_guess: bool
    """The catalogue does not know the name word for word, so the host confirms it singly."""


class BottleQuestion(NamedTuple):
    view: IngredientView
    """It has no id if it is a garnish that is none of the bar's ingredients yet."""
    label: UsualLabel
    hidden_ids: frozenset[str]
    """The drinks that a filter hides, or would hide once on sale, until its label is declared."""
    kind: str = ""
    """Its kind, or the likeliest one if `asks_kind`."""
    asks_kind: bool = False
    offers: tuple[Offer, ...] = ()

    @property
    def asks_label(self) -> bool:
        return self.asks_kind or bool(self.hidden_ids)

    @property
    def is_usual(self) -> bool:
        """Whether the catalogue has a whole answer, which the host can accept with the others."""
        label = self.label
        lacking = label.allergens if self.view.allergens is None else label.abv_permille
        is_whole = not self.asks_kind and lacking is not None
        return bool(self.hidden_ids) and is_whole and not label.is_guess


def is_owned(view: IngredientView) -> bool:
    return not view.is_assumed and is_in_stock(view.ingredient) and not view.is_replaced


def usual_label(view: IngredientView, likely: KindMatch | None = None) -> UsualLabel:
    """`likely` is the kind that the host is asked to confirm along with the label."""
    name, declared, found = view.ingredient.name, view.contents, likely or library_kind(view)
    if found is None and view.is_assumed:
        found = identify(name)  # A recipe may measure it in another unit than its kind's.
    abv, is_estimate = view.abv_permille, bool(declared and declared.abv_is_estimate)
    if abv is None and not suggests_another_strength(name):
        abv = found.abv_permille if found else default_abv(name)
        is_estimate = bool(abv) and not states_abv(name, abv)
    check = allergen_check(view, abv)
    allergens = check.typical_allergens if view.allergens is None else view.allergens
    if view.allergens is None and found and check.has_label:
        allergens = usual_allergens(name, found.kind, abv)
    is_guess = check.has_label and not is_known_word_for_word(name, abv)
    return UsualLabel(check.abv_permille, is_estimate, allergens, check.has_label, is_guess)


def repeats_guess(view: IngredientView, allergens: Collection[str] | None) -> bool:
    """Returns whether these allergens are just what BiteByte guesses for the ingredient, whatever
    is declared for it."""
    undeclared = view.contents and replace(view.contents, allergens=None)
    label = usual_label(replace(view, contents=undeclared))
    if allergens is None or label.allergens is None:
        return False
    return label.is_guess and set(allergens) == set(label.allergens)


def bottle_questions(
    resolver: Resolver,
    offers: Mapping[str, Collection[Offer]],
    hidden: Mapping[str, Collection[str]],
) -> Iterator[BottleQuestion]:
    """Yields a question for each ingredient that keeps a drink's label incomplete, and each owned
    bottle that has no kind or has an offer. `offers` and the `hidden` drinks are by its id."""
    for key, view in resolver.by_id.items():
        asks_kind = _is_placeable(resolver, view) and _lacks_kind(resolver, view)
        if not view.house_made and (asks_kind or key in offers or key in hidden):
            best = sorted(offers.get(key, ()), key=lambda offer: -len(offer.drink_ids))
            likely = _likely_kind(view) if asks_kind else None
            yield BottleQuestion(
                view,
                usual_label(view, likely),
                frozenset(hidden.get(key, ())),
                likely.kind.name if likely else resolver.kinds.kind_of(view),
                asks_kind,
                tuple(best[:_OFFERS_MAX]),
            )


def garnish_question(garnish: GarnishCheck, hidden_ids: Iterable[str]) -> BottleQuestion:
    view = IngredientView(unsaved_ingredient("", "", garnish.name, garnish.unit), None)
    abv, allergens = garnish.abv_permille, garnish.typical_allergens
    label = UsualLabel(abv, bool(abv), allergens, has_label=True, is_guess=False)
    return BottleQuestion(view, label, frozenset(hidden_ids))


def _is_placeable(resolver: Resolver, view: IngredientView) -> bool:
    """Returns whether to ask what a bottle counts as. The review decides that for older ones."""
    return is_owned(view) and view.ingredient.id not in resolver.kinds.held


def _likely_kind(view: IngredientView) -> KindMatch | None:
    """Reads the name again, because a list adds a doubtful bottle as having no kind."""
    abv = view.abv_permille
    found = library_kind(view) or identify(view.name.product.plain_kind or view.name.text, abv)
    return found if found and found.kind.base_unit == view.ingredient.base_unit else None


def _lacks_kind(resolver: Resolver, view: IngredientView) -> bool:
    """No recipe asks for the kind of an unknown food or soft drink, and a venue's recipes name
    their bottles."""
    if resolver.kinds.kind_of(view):
        return False
    if (found := library_kind(view)) and not found.is_certain:
        return True
    if view.ingredient.base_unit != "ul" or not allergen_check(view, None).has_label:
        return False
    if view.abv_permille is None:
        return default_abv(view.ingredient.name) != 0
    is_answered = not matched_name(view.ingredient, view.contents) and view.allergens is not None
    return resolver.kinds.is_home and view.abv_permille > 0 and not is_answered


def find_offers(
    resolver: Resolver, lacking: Mapping[str, Collection[str]]
) -> dict[str, list[Offer]]:
    """Returns the offers by bottle. `lacking` has the drinks that wait for each name, by id."""
    offers = defaultdict[str, list[Offer]](list)
    for key, drink_ids in lacking.items():
        named = resolver.by_id[key]
        if source := next(_made_from(resolver, named), None):
            offers[source.ingredient.id].append(Offer("made_from", named, frozenset(drink_ids)))
            continue
        bottles = [x for x in resolver.likely(named.ingredient.name) if _may_be(resolver, x, named)]
        for bottle in bottles[:_OFFERS_MAX]:
            offers[bottle.ingredient.id].append(Offer("counts_as", named, frozenset(drink_ids)))
    return offers


def _may_be(resolver: Resolver, bottle: IngredientView, named: IngredientView) -> bool:
    """Returns whether the bottle may be the very thing. Making do with another is no question."""
    if not (_is_placeable(resolver, bottle) and _is_measured_alike(named, bottle)):
        return False
    kinds, typed = resolver.kinds, named.name
    if typed.is_family or bottle in resolver.close_products(typed.text):
        return True
    if not kinds.kind_of(bottle):
        # A maker's name could mean any of its kinds, but it hardly means a rare one.
        asked, read = library().kinds.get(typed.product.kind), bottle.name.recognition
        return not (asked and read.match is None and asked in read.candidates) or asked.is_common
    return not kinds.is_home and typed.product.plain_kind == kinds.kind_of(bottle)


def _is_measured_alike(view: IngredientView, other: IngredientView) -> bool:
    """Recipes keep their amounts, so one piece of `lime wedge` must not become a whole lime."""
    both = (view, other)
    cuts = {x.name.product.words.union((x.ingredient.unit,)) & vocabulary().cuts for x in both}
    base_unit = view.ingredient.base_unit
    return base_unit == other.ingredient.base_unit and (base_unit != "mpc" or len(cuts) == 1)


def _made_from(resolver: Resolver, named: IngredientView) -> Iterator[IngredientView]:
    """Yields the stock that is another form of the name, as sugar, its syrup and its cubes are."""
    asked = named.name.product.plain_kind
    for kind in _pantry_forms(library().kinds.values(), asked):
        for view in filter(is_owned, resolver.of_kind(kind)):
            if kind != asked or view.ingredient.base_unit != named.ingredient.base_unit:
                yield view


def _pantry_forms(kinds: Iterable[Kind], name: str) -> tuple[str, ...]:
    for kind in kinds:
        forms = (kind.name, *kind.gives)
        if kind.gives and name in forms and kind.name not in FRUIT_OF_KIND:
            return forms
    return ()
