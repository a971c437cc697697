"""Collects an owner's open questions, and ranks them by the drinks that they change."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import chain
from typing import Literal

import msgspec

from bitebyte.classics.shelf import is_counted, is_in_stock
from bitebyte.classics.vocabulary import Words
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.kernel.entity import Entity
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.resolver import Resolver, bar_resolver
from bitebyte.service.inventory.stock_levels import shelf_kind_of
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.catalogue import all_products, bar_aliases, bar_kinds
from bitebyte.service.menu.products import SoldProduct
from bitebyte.service.shelf.allergen_check import (
    DrinkGaps,
    GarnishCheck,
    MentionCheck,
    drink_gaps,
    label_checks,
)
from bitebyte.service.shelf.bottle_questions import (
    BottleQuestion,
    bottle_questions,
    find_offers,
    garnish_question,
    is_owned,
)
from bitebyte.service.shelf.duplicates import Duplicate, find_duplicates
from bitebyte.service.shelf.kind_review import KindReview, describe_review
from bitebyte.service.shelf.shelf_stock import stocked_shelf
from bitebyte.service.shelf.size_questions import SizeQuestion, size_questions

QuestionType = Literal[
    "review", "bottle", "mention", "duplicate", "size", "unchecked", "uncounted", "untracked"
]


class Question(msgspec.Struct, frozen=True):
    """One row of the list. `ToCheckItemAnswer` explains the types."""

    type: QuestionType
    subject: (
        KindReview | BottleQuestion | MentionCheck | Duplicate | SizeQuestion | list[IngredientView]
    )
    on_sale_count: int = 0
    hidden_count: int = 0


class RankedQuestions(msgspec.Struct, frozen=True):
    questions: Sequence[Question]
    hidden_count: int
    """The number of drinks on sale that allergy filters hide until these are answered."""


def open_questions(state: BarState, cluster: tuple[Entity, ...]) -> RankedQuestions:
    """Asks only about the active drinks that are on sale, or that one answer would put on sale.
    `cluster` has the cluster's row, if there is one."""
    stocked = state.view(stocked_shelf)
    if (resolver := state.view(bar_resolver)).kinds is not stocked.recognised:
        resolver = Resolver(stocked.recognised, state.view(bar_aliases))
    bar, drinks, views = stocked.bar, stocked.drinks, resolver.by_id
    on_sale = [drink for drink in drinks if drink.servings.is_makeable]
    offers = find_offers(resolver, _lacking(resolver, drinks))
    near_ids = {key for offer in chain(*offers.values()) for key in offer.drink_ids}
    asked = [x for x in drinks if x.servings.is_makeable or x.product.id in near_ids]
    gaps = list(drink_gaps(views.values(), asked, state.view(label_checks)))
    sold_gaps = [gap for gap in gaps if gap.drink.servings.is_makeable]
    bottles = bottle_questions(resolver, offers, _hidden_by_ingredient(resolver, gaps))
    sized = ((drink.product, drink.groups) for drink in drinks)
    found = [
        *map(_bottle_row, (*bottles, *_garnish_questions(sold_gaps))),
        *(Question("mention", gap.mention, hidden_count=1) for gap in sold_gaps if gap.mention),
        *_uncounted_row(views.values(), drinks),
    ]
    if unchecked := _unchecked(resolver, on_sale):
        found.append(Question("unchecked", unchecked))
    if untracked := [view for view in views.values() if _is_trackable(view, bar)]:
        found.append(Question("untracked", untracked))
    found += (Question("size", size) for size in size_questions(sized, views))
    found += (Question("duplicate", pair) for pair in find_duplicates(resolver))
    rows = [state.view(bar_kinds), *cluster]
    if any(review := describe_review(bar, rows, resolver.kinds, state.view(all_products))):
        found.append(Question("review", review, len(review.gained)))
    return RankedQuestions(sorted(found, key=_rank), sum(gap.is_hidden for gap in sold_gaps))


def _rank(question: Question) -> tuple[bool, int, int, bool, str]:
    """The review comes first, because it settles some of the others."""
    subject = question.subject
    name = subject.view.name.folded if isinstance(subject, BottleQuestion) else ""
    changed_count = question.on_sale_count + question.hidden_count
    is_later = question.type != "review"
    return is_later, -changed_count, -question.on_sale_count, question.type != "bottle", name


def _lacking(resolver: Resolver, drinks: Iterable[SoldProduct]) -> dict[str, set[str]]:
    """Returns the drinks that lack only an assumed name, or are sold without deducting it."""
    lacking = defaultdict[str, set[str]](set)
    for drink in drinks:
        missing_ids = set(drink.servings.missing_ids)
        if len(missing_ids) > 1:
            continue
        for view in filter(None, map(resolver.by_id.get, sorted(missing_ids) or drink.next_ids)):
            # Another bottle of its kind replaces a brand, but not in the drinks that name it.
            if view.is_assumed and (missing_ids or not view.is_replaced):
                drink_ids = lacking[view.ingredient.id]
                if missing_ids:
                    drink_ids.add(drink.product.id)
    return lacking


def _hidden_by_ingredient(resolver: Resolver, gaps: Iterable[DrinkGaps]) -> dict[str, set[str]]:
    """An owned bottle's missing ABV counts too, because it hides a drink from the filters for
    strength. What the bar does not own is asked about only for a drink that is on sale."""
    hidden = defaultdict[str, set[str]](set)
    owned = {key: view for key, view in resolver.by_id.items() if is_owned(view)}
    unmeasured_ids = {key for key, view in owned.items() if _lacks_abv(view)}
    for drink, undeclared_ids, *_ in gaps:
        ids = undeclared_ids if drink.servings.is_makeable else undeclared_ids & owned.keys()
        poured_ids = {key for line in drink.product.recipe for key in line.poured_ids}
        for key in ids | (poured_ids & unmeasured_ids):
            hidden[key].add(drink.product.id)
    return hidden


def _lacks_abv(view: IngredientView) -> bool:
    return view.ingredient.base_unit == "ul" and view.abv_permille is None


def _bottle_row(bottle: BottleQuestion) -> Question:
    on_sale_ids = {key for offer in bottle.offers for key in offer.drink_ids}
    return Question("bottle", bottle, len(on_sale_ids), len(bottle.hidden_ids))


def _garnish_questions(gaps: Iterable[DrinkGaps]) -> Iterator[BottleQuestion]:
    """Asks about each garnish once, however the drinks spell it."""
    checks, drink_ids = dict[str | Words, GarnishCheck](), defaultdict[str | Words, set[str]](set)
    for gap in gaps:
        checks |= gap.garnishes
        for key in gap.garnishes:
            drink_ids[key].add(gap.drink.product.id)
    return (garnish_question(check, drink_ids[key]) for key, check in checks.items())


def _uncounted_row(
    views: Iterable[IngredientView], drinks: Iterable[SoldProduct]
) -> Iterator[Question]:
    """Asks about the tracked ingredients if none of them has stock, as after a first import."""
    tracked = {x.ingredient.id: x for x in views if is_counted(x.ingredient) and not x.is_assumed}
    if tracked and not any(view.ingredient.on_hand > 0 for view in tracked.values()):
        missing = (set(drink.servings.missing_ids) for drink in drinks)
        count = sum(bool(ids) and ids <= tracked.keys() for ids in missing)
        yield Question("uncounted", list(tracked.values()), count)


def _unchecked(resolver: Resolver, on_sale: Collection[SoldProduct]) -> list[IngredientView]:
    """Returns the names that guests can order although the host has not said that they have any."""
    poured_ids = {key for drink in on_sale for key in drink.next_ids}
    return [
        view
        for key, view in resolver.by_id.items()
        if key in poured_ids and view.is_assumed and not view.is_replaced
        if is_in_stock(view.ingredient)
    ]


def _is_trackable(view: IngredientView, bar: Bar) -> bool:
    row = view.ingredient
    is_untracked = not (is_counted(row) or row.is_out or view.is_kept or view.is_assumed)
    return is_untracked and shelf_kind_of(view, bar) is not None
