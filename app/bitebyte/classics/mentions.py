"""Finds the alcohol and allergens that a drink's texts name, and its lines do not."""

import functools
import re
from collections import ChainMap
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from bitebyte.classics.bottle_labels import label_words
from bitebyte.classics.brands import recognise, says_alcohol_free
from bitebyte.classics.foods import (
    Food,
    FoodFinder,
    NamedFood,
    either,
    first_words_of,
    food_lists,
    with_families,
)
from bitebyte.classics.library import library
from bitebyte.classics.line_name import read_line_name
from bitebyte.classics.vocabulary import Words, cached, name_words
from bitebyte.domain.inventory.batch_contents import (
    AnyContents,
    Contents,
    has_alcohol,
    known_allergens,
)
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.languages import LANGUAGES
from bitebyte.domain.menu.choices import ChoiceGroup, Groups, Option, ingredients_in
from bitebyte.domain.menu.product import Product, descriptions_of, written_texts
from bitebyte.domain.menu.product_details import QUOTE_LENGTH_MAX, QuotedFood
from bitebyte.domain.menu.variants import Recipe, places_of
from bitebyte.read_models.drink_labels import possible_ids
from bitebyte.read_models.mentions import Mention, Mentions, Ordered, removable_ids

_STYLES: Final = frozenset(map(name_words, ("fizz", "bubbles", "spirit")))
"""In a drink's name, these words only give its style: `Strawberry Fizz`."""

_REFUSALS: Final = frozenset(
    name_words("no none without nein ohne kein keine sin ninguno non sans aucun 不 无 否")
)
"""The first word of an option that declines what its group offers."""

_SENTENCE_END: Final = re.compile(r"[.!?](?=\s)|[\n\u3002\uff01]")


class _Bottle(NamedTuple):
    id: str
    name: str
    kind: str
    has_alcohol: bool

    @property
    def own_keys(self) -> frozenset[str]:
        return frozenset({self.id, self.kind} if self.kind else {self.id})


_Own = Mapping[Words, Food]
_Found = tuple[NamedFood, ...]


def foods_in_prose(text: str, own: _Own, first_words: Mapping[str, bool]) -> _Found:
    # A classic's method suits many drinks, so its `wine or liqueur` only refers to the lines.
    for translations in library().methods.values():
        for method in translations.values():
            text = text.replace(method, "." * len(method))
    return _declarable(FoodFinder(own, first_words), text)


def foods_in_name(name: str, own: _Own, first_words: Mapping[str, bool]) -> _Found:
    lists = food_lists()
    foods, words = _chained(own, lists.drinks), _chained(lists.first_words_of_drinks, first_words)
    return _declarable(FoodFinder(foods, words), name)


def foods_in_remark(line_text: str, own: _Own, first_words: Mapping[str, bool]) -> _Found:
    """A ticket shows a line's remark, so `or orgeat if you have it` may well be poured."""
    note = read_line_name(line_text).note
    found = foods_in_prose(line_text, own, first_words) if note else ()
    return tuple(named for named in found if line_text[named.start : named.end] in note)


def _chained[K, V](*mappings: Mapping[K, V]) -> Mapping[K, V]:
    return ChainMap(*mappings)  # pyright: ignore[reportArgumentType]  it is only read


def texts_of(
    products: Iterable[Product], groups: Mapping[str, Groups]
) -> tuple[set[str], set[str], set[str]]:
    """Returns the prose, the names and the remarks that `mentions_in` may look up."""
    prose, names, remarks = set[str](), set[str](), set[str]()
    for product in products:
        prose.update((product.details.method, product.details.garnish))
        remarks.update(written_texts(product.recipe))
        for name, description in descriptions_of(product):
            names.add(name)
            prose.add(description)
        for group in groups.get(product.id, ()):
            names.update(one.name for one in (group, *group.options))
    return prose, names, remarks


def mentions_in(
    product: Product,
    prose: Mapping[str, _Found],
    names: Mapping[str, _Found],
    remarks: Mapping[str, _Found],
    bottles: Mapping[str, _Bottle],
    groups: Mapping[str, Groups],
) -> Mentions:
    """Like `MentionMatcher.read`, for texts whose foods have been found already."""
    finders = (prose.__getitem__, names.__getitem__, remarks.__getitem__)
    return _DrinkReader(*finders, bottles, groups).read(product)


class _DrinkReader:
    def __init__(
        self,
        in_prose: Callable[[str], _Found],
        in_name: Callable[[str], _Found],
        in_remark: Callable[[str], _Found],
        bottles: Mapping[str, _Bottle],
        groups: Mapping[str, Groups],
    ) -> None:
        self._foods_in, self._foods_in_name, self._foods_in_remark = in_prose, in_name, in_remark
        self.bottles, self._groups = bottles, groups

    def read(self, product: Product, ordered: Ordered | None = None, /) -> Mentions:
        """Returns the mentions that the owner has not answered. It is a `MentionReader`."""
        found = dict.fromkeys((*self._in_texts(product), *self._in_options(product, ordered)))
        return tuple(one for one in found if one.food not in product.details.not_in_drink)

    def _in_options(self, product: Product, ordered: Ordered | None) -> Iterator[Mention]:
        groups = self._groups.get(product.id, ())
        if ordered is None:
            for at, n in places_of(groups):
                option = groups[at].options[n]
                if self._foods_in_name(text := self._text_of(groups[at], option)):
                    removable = removable_ids(groups, (at, n))
                    fixed = tuple(x for x in product.recipe if x.ingredient_id not in removable)
                    yield from self._in_option(
                        product, option.name, text, _changed_ids(option), fixed
                    )
            return
        for name in ordered.option_names:
            alike = [(group, x) for group in groups for x in group.options if x.name == name]
            texts = dict.fromkeys((name, *(self._text_of(*place) for place in alike)))
            if not any(map(self._foods_in_name, texts)):
                continue
            # An order does not record which option changed a line, so today's menu must tell.
            sold, usual = possible_ids(ordered.recipe), possible_ids(product.recipe)
            today = [_changed_ids(option) for _, option in alike]
            changed = set[str]().union(*today) & (sold | usual) if today else sold ^ usual
            for text in texts:
                yield from self._in_option(product, name, text, changed, ordered.recipe)

    def _text_of(self, group: ChoiceGroup, option: Option) -> str:
        """An option that neither names nor changes anything means its group: `Nuts on top: Yes`."""
        is_own = option.changes or self._foods_in_name(option.name) or not _accepts(option)
        return option.name if is_own else group.name

    def _in_option(
        self, product: Product, name: str, text: str, changed_ids: set[str], recipe: Recipe
    ) -> Iterator[Mention]:
        """An option's changes account for its name as a drink's lines do for the drink's. Other
        lines account only for their own food: `Gin` may replace an alcohol-free gin."""
        changed, lines = self._bottles_of(changed_ids), self._bottles_of(possible_ids(recipe))
        listed = set[str]().union(*map(_keys_of, changed + lines))
        strong = set[str]().union(*map(_keys_of, changed + [x for x in lines if x.has_alcohol]))
        flavours = set[str]().union(*map(_flavours_of, changed))
        found = _promised(text, self._foods_in_name(text), flavours)
        is_alcoholic = any(x.food.has_alcohol and not _is_listed(x, strong) for x in found)
        unlisted = (named for named in found if not _is_listed(named, listed))
        allergens = {one for named in unlisted for one in _beyond_own_label(named, product)}
        if is_alcoholic or allergens:
            # An answer is stored only while one of the drink's own texts has its quote.
            food = QuotedFood(name, product.name[:QUOTE_LENGTH_MAX])
            yield Mention(food, is_alcoholic, tuple(sorted(allergens)), is_option=True)

    def _in_texts(self, product: Product) -> Mentions:
        """Returns the foods that mean none of the drink's ingredients, substitutes or options."""
        details = product.details
        in_method, in_garnish = self._foods_in(details.method), self._foods_in(details.garnish)
        texts = [(details.method, in_method), (details.garnish, in_garnish)]
        texts += ((text, self._foods_in_remark(text)) for text in written_texts(product.recipe))
        names = dict[str, tuple[NamedFood, ...]]()
        for name, description in descriptions_of(product):
            names[name] = self._foods_in_name(name)
            # A classic's description is known to add nothing, although it names many tastes.
            if description not in _classic_descriptions():
                texts.append((description, self._foods_in(description)))
        if not any(found for _, found in (*texts, *names.items())):
            return ()
        ids = ingredients_in(self._groups.get(product.id, ()))
        ids += (
            key for line in product.recipe for key in (line.ingredient_id, *line.substitute_ids)
        )
        bottles = self._bottles_of(ids)
        listed = set[str]().union(
            *map(_keys_of, bottles),
            with_families([line.kind for line in product.recipe]),
            *(with_families(line.wording.alternatives) for line in product.recipe if line.wording),
        )
        # A garnish has its own allergen declaration, but does not count towards the ABV.
        garnished = set[str]().union(*(named.food.keys for named in in_garnish))
        flavours = set[str]().union(*map(_flavours_of, bottles))
        for name, found in names.items():
            unstyled = (_as_drink(named) for named in found if named.words not in _STYLES)
            texts.append((name, _promised(name, unstyled, flavours)))
        mentions = dict[QuotedFood, Mention]()
        for text, found in texts:
            for named in found:
                food = named.food
                allergens = (
                    _beyond_own_label(named, product) if garnished.isdisjoint(food.keys) else ()
                )
                if not _is_listed(named, listed) and (food.has_alcohol or allergens):
                    quoted = _quoted(text, named)
                    mentions[quoted] = Mention(quoted, food.has_alcohol, allergens)
        return tuple(mentions.values())

    def _bottles_of(self, ids: Iterable[str]) -> list[_Bottle]:
        return list(filter(None, map(self.bottles.get, ids)))


class MentionMatcher(_DrinkReader):
    """Reads the drinks of one bar, and each text once. `groups` has the choices by product id."""

    def __init__(
        self,
        ingredients: Iterable[Ingredient],
        contents: Contents,
        groups: Mapping[str, Groups],
        kinds: BarKinds | None = None,
    ) -> None:
        stored = {} if kinds is None else kinds.by_bottle()
        own, bottles = dict[Words, Food](), dict[str, _Bottle]()
        for item in ingredients:
            kind, declared = stored.get(item.id) or recognise(item.name).kind, contents.get(item.id)
            bottle = _Bottle(item.id, item.name, kind.name if kind else "", has_alcohol(declared))
            bottles[item.id] = bottle
            if not item.removed_at_ms:
                words = _label_words(item.name)
                food = _own_food(item.name, bottle.own_keys, declared)
                own[words] = either(food, own.get(words, food))
        self.own, self.first_words = own, first_words_of(own)
        in_prose, in_name, in_remark = (
            cached(functools.partial(find, own=own, first_words=self.first_words))
            for find in (foods_in_prose, foods_in_name, foods_in_remark)
        )
        super().__init__(in_prose, in_name, in_remark, bottles, groups)
        self._keys_of_name = cached(self._name_keys)

    def unlisted_foods(self, text: str, ingredients: tuple[str, ...], /) -> list[str]:
        """Returns the words for the allergens and alcohol that a text adds to the ingredients of
        these names, which the bar need not have. It is an `UnlistedFoods`."""
        found = self._foods_in(text)
        listed = set[str]().union(*map(self._keys_of_name, ingredients if found else ()))
        return [text[one.start : one.end] for one in found if listed.isdisjoint(one.food.keys)]

    def _name_keys(self, name: str) -> frozenset[str]:
        kind, own = recognise(name).kind, self.own.get(_label_words(name))
        keys = {key for food in FoodFinder({}).in_name(name) for key in food.keys}
        return with_families(keys.union(own.keys if own else (), [kind.name] if kind else ()))


@cached
def _keys_of(bottle: _Bottle) -> frozenset[str]:
    """Returns the keys of every name by which a method may refer to the ingredient."""
    keys = bottle.own_keys.union(*(food.keys for food in FoodFinder({}).in_name(bottle.name)))
    return with_families(keys).union(map(_definite, _label_words(bottle.name)))


def _flavours_of(bottle: _Bottle) -> tuple[str, ...]:
    """Returns the words of the ingredient's name, and of its kind's in every language."""
    is_known = bottle.kind in library().kinds
    return (*name_words(bottle.name), *(_words_of_kind(bottle.kind) if is_known else ()))


_label_words: Final = cached(label_words)


@cached
def _words_of_kind(kind: str) -> frozenset[str]:
    return frozenset(word for name in library().spellings(kind) for word in name_words(name))


def _declarable(finder: FoodFinder, text: str) -> tuple[NamedFood, ...]:
    return tuple(x for x in finder.in_text(text) if x.food.has_alcohol or x.food.allergens)


def _as_drink(named: NamedFood) -> NamedFood:
    """In a drink's name, the Spanish `clara` is a shandy and not an egg white."""
    is_shandy = named.words == name_words("clara")
    return named._replace(food=named.food._replace(allergens=())) if is_shandy else named


def _accepts(option: Option) -> bool:
    """A default, such as `Milk: Black`, is the plain drink unless its words say otherwise."""
    words = name_words(option.name)
    if not _REFUSALS.isdisjoint(words[:1]) or says_alcohol_free(option.name):
        return False
    has_amount = re.search(r"[1-9]", option.name) is not None
    return (
        not option.is_default or has_amount or any((x,) in food_lists().acceptances for x in words)
    )


def _changed_ids(option: Option) -> set[str]:
    return {key for x in option.changes for key in (x.ingredient, x.replacement) if key}


def _promised(name: str, found: Iterable[NamedFood], flavours: set[str]) -> tuple[NamedFood, ...]:
    """Returns the foods of a name, except for its lines' `flavours`: hazelnut syrup accounts for a
    `Hazelnut Sour`. A `Virgin Spiced Rum Punch` names no alcohol."""
    return tuple(
        named._replace(food=named.food._replace(has_alcohol=False))
        if says_alcohol_free(name)
        else named
        for named in found
        if not flavours.issuperset(named.words)
    )


def _own_food(name: str, keys: frozenset[str], declared: AnyContents | None) -> Food:
    """The bar's declaration replaces what is usual for the name."""
    usual = food_lists().possible.get(name_words(name)) or _named_by(name)
    is_abv_open = declared is None or declared.abv_permille is None
    are_allergens_open = declared is None or declared.allergens is None
    allergens = {*known_allergens(declared), *(usual.allergens if are_allergens_open else ())}
    return Food(
        keys | usual.keys,
        has_alcohol(declared) or (is_abv_open and usual.has_alcohol),
        tuple(sorted(allergens)),
    )


@cached
def _named_by(name: str) -> Food:
    found = (named.food for named in FoodFinder({}).in_text(name))
    return functools.reduce(either, found, Food(frozenset()))


@functools.cache
def _classic_descriptions() -> frozenset[str]:
    known = library()
    return frozenset(
        known.description_in(language, classic)
        for classic in known.classics.values()
        for language in LANGUAGES
    )


def _beyond_own_label(named: NamedFood, product: Product) -> tuple[str, ...]:
    """A product without a recipe is sold as bought, so its own list of allergens settles what a
    food only may contain: a `Red wine` with sulphites is not asked about eggs."""
    if product.recipe or set(named.food.allergens).isdisjoint(product.details.allergens):
        return named.food.allergens
    certain = food_lists().listed.get(named.words)
    return certain.allergens if certain else ()


def _definite(word: str) -> str:
    return f"the {word}"


def _is_listed(named: NamedFood, keys: set[str]) -> bool:
    """`The milk` can be a line's oat milk, but `cream` alone is not its coconut cream."""
    if named.is_definite and keys.issuperset(map(_definite, named.words)):
        return True
    return not keys.isdisjoint(named.food.keys)


def _quoted(text: str, named: NamedFood) -> QuotedFood:
    """Returns the food with its sentence, or the part of a long one that surrounds it."""
    name = text[named.start : named.end][:QUOTE_LENGTH_MAX]
    ends = [0, *_sentence_ends(text), len(text)]
    start = max(end for end in ends if end <= named.start)
    end = min(end for end in ends if end >= named.end)
    if end - start > QUOTE_LENGTH_MAX:
        start = max(start, named.start - (QUOTE_LENGTH_MAX - len(name)) // 2)
    return QuotedFood(name, text[start : min(end, start + QUOTE_LENGTH_MAX)].strip())


def _sentence_ends(text: str) -> Iterator[int]:
    return (found.end() for found in _SENTENCE_END.finditer(text))
