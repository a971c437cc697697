"""Finds the ingredients and garnishes whose allergens the owner has yet to check."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

import msgspec

from bitebyte.classics.brands import recognise
from bitebyte.classics.garnishes import GarnishMatcher, read_name
from bitebyte.classics.packs import BOTTLE
from bitebyte.classics.produce import SQUEEZED_FROM, is_fresh
from bitebyte.classics.shelf import is_typical
from bitebyte.classics.vocabulary import Words
from bitebyte.domain.inventory.batch_recipe import ids_within
from bitebyte.domain.menu.choices import Groups
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.variants import defaults_of
from bitebyte.read_models.drink_labels import (
    Contents,
    LabelGaps,
    doubts_on_menu,
    gaps_on_menu,
    label_as_chosen,
)
from bitebyte.read_models.garnishes import Garnishes, garnish_ids
from bitebyte.read_models.mentions import Mentions
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.suggested_packs import is_produce
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.catalogue import active_products, bar_choices
from bitebyte.service.menu.products import SoldProduct
from bitebyte.service.menu.text_readers import active_mentions, text_readers


class AllergenCheck(msgspec.Struct, frozen=True):
    """The library's suggestion for one ingredient."""

    abv_permille: int | None
    typical_allergens: tuple[str, ...] | None = None
    """None if brands differ, or if the ingredient may be another product than its kind."""
    has_label: bool = True


class GarnishCheck(msgspec.Struct, frozen=True):
    """A garnish that is none of the bar's ingredients. Answering makes it one."""

    name: str
    unit: str
    abv_permille: int | None
    typical_allergens: tuple[str, ...] | None


class MentionCheck(msgspec.Struct, frozen=True):
    """A drink whose texts name foods that its label would rule out."""

    product: Product
    mentions: Mentions


class DrinkGaps(NamedTuple):
    """All that keeps a drink's label incomplete."""

    drink: SoldProduct
    ingredient_ids: set[str]
    """The bought ingredients without an allergen declaration, including those in its batches."""
    garnishes: dict[str | Words, GarnishCheck]
    mention: MentionCheck | None
    is_hidden: bool
    """Allergy filters hide the drink until these are answered."""


def allergen_check(view: IngredientView, abv_permille: int | None) -> AllergenCheck:
    """Returns the suggestion for the ingredient at this strength, which may not be stored yet:
    ginger beer is the soft drink only at 0%."""
    name = view.ingredient.name
    named = recognise(name, abv_permille)
    if named.kind is None or not named.is_exact:
        allergens = read_name(name).plain_allergens
        # As a liquid, `Pear` may well be a brandy, but `Egg yolk` is still egg.
        is_food = view.ingredient.base_unit != "ul" or allergens == ("eggs",)
        if is_food and not abv_permille and is_produce(name):
            return AllergenCheck(0, allergens, has_label=False)
        return AllergenCheck(abv_permille)
    pack = view.own_pack
    has_label = not is_fresh(named.kind, name, pack.unit if pack else "")
    may_have_sulphites = named.kind.name in SQUEEZED_FROM and pack and pack.unit == BOTTLE
    if may_have_sulphites:
        return AllergenCheck(abv_permille)
    if has_label and not is_typical(view.ingredient, view.contents, abv_permille):
        return AllergenCheck(abv_permille)
    return AllergenCheck(abv_permille, named.kind.allergens, has_label)


class LabelCheck(NamedTuple):
    """What a drink's label lacks, whatever the stock."""

    gaps: LabelGaps
    mention: MentionCheck | None
    is_doubted: bool
    """Whether the mention hides the drink from allergy filters."""


def label_checks(state: BarState) -> dict[str, LabelCheck]:
    """Checks the active drinks, and returns the results by product id."""
    products, choices = {x.id: x for x in state.view(active_products)}, state.view(bar_choices)
    read_garnish = state.view(text_readers).read_garnish
    texts = {product.details.garnish for product in products.values()}
    garnishes = {text: read_garnish(text) for text in texts}
    mentions = state.view(active_mentions)
    return state.each(_label_check, products, choices.groups, choices.contents, garnishes, mentions)


def _label_check(
    product: Product,
    by_product: Mapping[str, Groups],
    contents: Contents,
    garnishes: Mapping[str, Garnishes],
    mentions: Mapping[str, Mentions],
) -> LabelCheck:
    groups, named, read = (
        by_product.get(product.id, ()),
        mentions[product.id],
        garnishes.__getitem__,
    )
    gaps = gaps_on_menu(product, groups, contents, read)
    if not (doubts := doubts_on_menu(product, groups, contents, read, named)):
        return LabelCheck(gaps, None, is_doubted=False)
    # A mention of alcohol, or in an option that is not a default, hides nothing.
    label = label_as_chosen(product, groups, defaults_of(groups), contents, read, named)
    return LabelCheck(gaps, MentionCheck(product, doubts), label.is_incomplete)


def drink_gaps(
    ingredients: Collection[IngredientView],
    drinks: Iterable[SoldProduct],
    labels: Mapping[str, LabelCheck],
) -> Iterator[DrinkGaps]:
    contents = {view.ingredient.id: view.contents for view in ingredients if view.contents}
    batches = {
        view.ingredient.id: view.house_made.recipe for view in ingredients if view.house_made
    }
    # Labels do not match an ingredient that has only a name, but it must not be added twice.
    read_any = GarnishMatcher((view.ingredient for view in ingredients), contents).read
    for drink in drinks:
        (ids, unknown), mention, is_doubted = labels[drink.product.id]
        new = dict[str | Words, GarnishCheck]()
        for garnish in unknown:
            if own_ids := garnish_ids(read_any(garnish.name)):
                ids = ids | own_ids  # `labels` is shared.
            else:
                new[garnish.kind or read_name(garnish.name).food] = garnish_check(garnish.name)
        ids = ids_within(batches, ids) - batches.keys()
        undeclared = {key for key in ids if key not in contents or contents[key].allergens is None}
        yield DrinkGaps(drink, undeclared, new, mention, bool(undeclared or new) or is_doubted)


def garnish_check(name: str) -> GarnishCheck:
    kind = read_name(name).kind
    if kind is None:
        return GarnishCheck(name, "piece", None, None)
    return GarnishCheck(name, kind.unit, kind.abv_permille, kind.allergens)
