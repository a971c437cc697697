"""Searches a bar's menu, with an index that is built at the first search after an edit."""

import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final, override

import msgspec

from bitebyte.classics.brands import family_names, recognise
from bitebyte.classics.library import library
from bitebyte.classics.query_words import prepare_query_words
from bitebyte.classics.search_query import EITHER, ParsedQuery, parse_search_query, promises
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.translations import TextTranslations
from bitebyte.read_models.search_index import (
    QUERY_WORDS_MAX,
    SearchIndex,
    SearchText,
    count_values,
    is_within,
    search_terms,
)
from bitebyte.read_models.tastes import taste_words
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import minute_of_week
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState, Each
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.menu.listed_menu import ListedMenu, listed_menu, ready_menu
from bitebyte.service.menu.listing import MenuProduct
from bitebyte.service.menu.prices import ActivePriceRules, Identify, in_force
from bitebyte.service.menu.ready_menu import ReadyMenu

FACET_VALUES_MAX: Final = 50
"""Each facet returns only its most frequent values."""

_NAMESAKES_MAX: Final = 20
"""A drink whose whole name is typed ranks among this many best matches."""

_EXACT_LENGTH_MAX: Final = 4
"""Longer words of a name may have a typo, or another spelling: "whisky sour"."""

_CLAIMS_CHECKED_MAX: Final = 100
"""Only this many best matches are read again for a phrase, which takes about 0.1 ms each."""

_NAME, _TASTE, _INGREDIENT, _REST = 4, 3, 2, 1
"""A taste outranks an ingredient, because sweet vermouth does not make a drink sweet."""


class MenuQuery(msgspec.Struct, frozen=True, kw_only=True):
    """The search criteria. A product must match all that are set."""

    words: str = ""
    section: str | None = None
    tags: tuple[str, ...] = ()
    glass: str | None = None
    ingredient: str | None = None
    without_allergens: tuple[str, ...] = ()
    is_alcohol_free: bool = False
    is_available: bool = False


class FoundMenu(msgspec.Struct, frozen=True):
    """A page of results, best first, with facet counts over all results."""

    bar: Bar
    items: tuple[MenuProduct, ...]
    total: int
    translations: TextTranslations
    facets: dict[str, tuple[tuple[str, int], ...]]
    prices: ActivePriceRules
    understood: ParsedQuery
    undeclared_count: int
    """The number of products that are left out only because their allergens are not declared."""
    hidden_id: str | None
    """The product that the words name, if its allergens or alcohol leave it out."""


class MenuSearch:
    """Searches are public, so they reveal availability but no stock levels."""

    def __init__(self, backend: Backend, bars: Bars) -> None:
        self._backend = backend
        self._bars = bars

    async def find(
        self,
        bar_ref: str,
        intent: ReadIntent,
        query: MenuQuery,
        identify: Identify,
        *,
        limit: int,
        offset: int,
    ) -> At[FoundMenu]:
        """Returns the matching products, best first. Raises Denied `bar_not_found`."""
        found = await self._bars.find(bar_ref, intent)
        bar = found.value
        minute = minute_of_week(self._backend.now_ms(), bar.timezone)
        current, searcher = (await self._backend.views.read(bar.id, _searchable, minute)).value
        menu = current.ready
        prices = await in_force(self._backend, bar.id, minute, identify)

        def page() -> FoundMenu:
            named, understood = searcher.find(query.words)
            avoided = understood.without_allergens + query.without_allergens
            listed = {
                one.product.id: one for section in current.sections for one in section.products
            }
            fitting = {n: listed[menu.products[n].id] for n in named if _fits(menu, n, query)}
            if query.is_available:
                fitting = {number: one for number, one in fitting.items() if one.is_available}
            possible = [
                one for one in fitting.values() if set(avoided).isdisjoint(one.label.allergens)
            ]
            fitting = {
                number: one for number, one in fitting.items() if one.label.is_free_of(avoided)
            }
            undeclared_count = len(possible) - len(fitting)
            items = tuple(fitting.values())[offset : offset + limit]
            is_sober = understood.is_alcohol_free or query.is_alcohol_free
            hidden = (
                menu.products[number].id
                for number in searcher.named_in(query.words, understood)
                if not listed[menu.products[number].id].label.is_free_of(avoided)
                or (is_sober and not _is_alcohol_free(menu, number))
            )
            return FoundMenu(
                bar,
                items,
                len(fitting),
                menu.translations,
                _facets(menu, fitting),
                prices,
                understood,
                undeclared_count,
                next(hidden, None) if avoided or is_sober else None,
            )

        return At(await computed(page, lines=len(menu.products)), found.index)

    async def matching_ids(self, bar_id: str, words: str) -> frozenset[str]:
        """Returns the ids of the products that match all of the words."""
        searcher = (await self._backend.views.read(bar_id, _searcher)).value
        menu, (named, understood) = searcher.menu, searcher.find(words)
        if understood.ignored or any(claim.is_wish for claim in understood.claims):
            return frozenset()  # The caller has no way to say that words were left out.
        ids = (menu.products[number].id for number in named)
        avoided = understood.without_allergens
        return frozenset(key for key in ids if menu.labels[key].is_free_of(avoided))

    async def ready(self, bar_id: str) -> ReadyMenu:
        """Returns the menu as this node has it. Raises Denied `bar_not_found`."""
        found = await self._bars.find(bar_id, ReadIntent())
        return (await self._backend.views.read(found.value.id, ready_menu)).value


def _searchable(state: BarState, minute: int) -> tuple[ListedMenu, _Searcher]:
    """Returns both from one state, because the index numbers the menu's products."""
    return state.view(listed_menu, minute), state.view(_searcher)


def _searcher(state: BarState) -> _Searcher:
    menu = state.view(ready_menu)
    return _Searcher(menu, _build_index(menu, state.each))


def _build_index(menu: ReadyMenu, each: Each) -> SearchIndex:
    """Reads each distinct name and text once. In a home bar, a drink lists every bottle of each of
    its kinds, so hundreds of drinks share them."""
    prepare_query_words()
    numbers_by_text = defaultdict[SearchText, set[int]](set)
    numbers_by_name = defaultdict[str, list[int]](list)
    numbers_by_kind = defaultdict[str, list[int]](list)
    for number, product in enumerate(menu.products):
        for text in _own_texts(product, menu.heading_of(product), menu.translations):
            numbers_by_text[text].add(number)
        for size in _size_names(menu, product):
            numbers_by_text[SearchText(size, _REST, is_prose=True)].add(number)
        for name in menu.ingredient_names[number]:
            numbers_by_name[name].append(number)
        for kind in _summary_kinds(menu, product):
            numbers_by_kind[kind].append(number)
    for kind, numbers in numbers_by_kind.items():
        for name in set(library().spellings(kind)):
            numbers_by_name[name] += numbers
    texts = each(_ingredient_texts, {name: name for name in numbers_by_name}, menu.translations)
    for name, numbers in numbers_by_name.items():
        distinct = set(numbers)
        for text in texts[name]:
            numbers_by_text[text] |= distinct
    terms = each(_interned_terms, {text.text: text.text for text in numbers_by_text})
    return SearchIndex(numbers_by_text, terms)


def _interned_terms(text: str) -> tuple[str, ...]:
    """Texts and bars have most of their words in common."""
    return tuple(map(sys.intern, search_terms(text)))


def _size_names(menu: ReadyMenu, product: Product) -> list[str]:
    _, groups = menu.choosable.get(product.id, (product, ()))
    return [option.name for group in groups if group.is_size for option in group.options]


def _summary_kinds(menu: ReadyMenu, product: Product) -> set[str]:
    """Returns the kinds that the menu shows in place of bottles."""
    names = menu.generic_names.get(product.id, ())
    return {name.kind for name in names if name.shown != name.bottle}


def _ingredient_texts(name: str, translations: TextTranslations) -> set[SearchText]:
    foreign = (translation.name for translation in translations.get(name, ()))
    names = (name, *foreign, *_kind_names(name))
    return {SearchText(text, _INGREDIENT, is_ingredient=True) for text in names}


def _own_texts(product: Product, heading: str, translations: TextTranslations) -> list[SearchText]:
    """Returns the product's texts apart from its ingredients."""
    details = product.details
    section = [one.name for one in translations.get(heading, ())]
    return [
        SearchText(product.name, _NAME),
        *(SearchText(translation.name, _NAME) for translation in details.translations),
        # Tastes count as ingredients, so that "not sweet" excludes them.
        *(SearchText(word, _TASTE, is_ingredient=True) for word in taste_words(details.tags)),
        *(SearchText(tag, _INGREDIENT) for tag in (*details.tags, *details.allergens)),
        SearchText(f"{heading} {details.glass}", _REST),
        SearchText(product.description, _REST, is_prose=True),
        *(SearchText(name, _REST) for name in section),
        *(
            SearchText(translation.description, _REST, is_prose=True)
            for translation in details.translations
        ),
    ]


def _kind_names(ingredient_name: str) -> tuple[str, ...]:
    """Returns what a guest may call a bottle: Maker's Mark is bourbon, and whiskey."""
    found = recognise(ingredient_name).match
    if found is None or not found.kind.abv_permille:
        return ()
    return (found.kind.name, *family_names(found.kind))


@dataclass(frozen=True)
class _Searcher:
    """Finds the products for a search text. It implements `MenuWords`."""

    menu: ReadyMenu
    index: SearchIndex

    @override
    def __sizeof__(self) -> int:
        return self.index.__sizeof__()

    def find(self, text: str) -> tuple[list[int], ParsedQuery]:
        """Returns the matches, best first and whatever their allergens, and what the text means."""
        query = parse_search_query(text, self)
        choices = query.words.split(EITHER)[:QUERY_WORDS_MAX]
        found = list(dict.fromkeys(n for words in choices for n in self.index.find(words)))
        for phrase in query.promised:
            saying = self._saying(phrase)
            found = [number for number in found if number in saying]
        for wish in (claim for claim in query.claims if claim.is_wish):
            saying = self._saying(wish.phrase)
            found = sorted(found, key=saying.__contains__, reverse=True)
        for words in query.without_ingredients:
            unwanted = self.index.with_ingredient(words)
            found = [number for number in found if number not in unwanted]
        if query.is_alcohol_free:
            found = [number for number in found if _is_alcohol_free(self.menu, number)]
        if query.wants_alcohol:
            found = [number for number in found if not _is_alcohol_free(self.menu, number)]
        return found, query

    def named_in(self, text: str, query: ParsedQuery) -> Iterator[int]:
        """Yields the products that are asked for by their whole name, in any of its languages."""
        typed = search_terms(text)

        def is_typed(term: str) -> bool:
            return any(is_within(word, term, len(term) > _EXACT_LENGTH_MAX) for word in typed)

        for words in filter(str.strip, query.words.split(EITHER)[:QUERY_WORDS_MAX]):
            for number in self.index.find(words)[:_NAMESAKES_MAX]:
                product = self.menu.products[number]
                names = (search_terms(one.name) for one in (product, *product.details.translations))
                if any(terms and all(map(is_typed, terms)) for terms in names):
                    yield number

    def has_word(self, word: str) -> bool:
        return self.index.has_word(word)

    def has_ingredient(self, words: str) -> bool:
        return bool(self.index.with_ingredient(words))

    def has_match(self, words: str) -> bool:
        return bool(self.index.find(words))

    def has_drink(self, name: str) -> bool:
        terms, best = search_terms(name), self.index.find(name)[:_NAMESAKES_MAX]
        return any(search_terms(self.menu.products[n].name) == terms for n in best)

    def _saying(self, phrase: str) -> set[int]:
        """Returns the products with a text that promises the phrase."""
        joined, menu = "".join(search_terms(phrase)), self.menu

        def says(number: int) -> bool:
            product = menu.products[number]
            own = _own_texts(product, menu.heading_of(product), menu.translations)
            texts = (*(one.text for one in own), *menu.ingredient_names[number])
            return any(promises(text, phrase) for text in texts)

        candidates = dict.fromkeys(self.index.find(phrase) + self.index.find(joined))
        return set(filter(says, list(candidates)[:_CLAIMS_CHECKED_MAX]))


def _is_alcohol_free(menu: ReadyMenu, number: int) -> bool:
    """Trusts only the label, because a section such as "Cocktails & Mocktails" proves nothing."""
    return menu.labels[menu.products[number].id].abv_permille == 0


def _fits(menu: ReadyMenu, number: int, query: MenuQuery) -> bool:
    product = menu.products[number]
    details = product.details
    return (
        query.section in {None, menu.heading_of(product)}
        and query.glass in {None, details.glass}
        and (query.ingredient is None or query.ingredient in menu.ingredient_names[number])
        and set(query.tags) <= set(details.tags)
        and (not query.is_alcohol_free or _is_alcohol_free(menu, number))
    )


def _facets(menu: ReadyMenu, fitting: Iterable[int]) -> dict[str, tuple[tuple[str, int], ...]]:
    numbers = list(fitting)
    products = [menu.products[number] for number in numbers]
    values: dict[str, Iterable[Iterable[str]]] = {
        "section": ([menu.heading_of(product)] for product in products),
        "tag": (product.details.tags for product in products),
        "glass": (filter(None, [product.details.glass]) for product in products),
        "ingredient": (menu.ingredient_names[number] for number in numbers),
        "allergen": (menu.labels[product.id].allergens for product in products),
    }
    return {name: tuple(count_values(of_all))[:FACET_VALUES_MAX] for name, of_all in values.items()}
