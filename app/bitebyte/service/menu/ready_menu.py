"""Derives the part of a menu that only an edit changes: default recipes, labels and texts."""

from collections.abc import Mapping
from itertools import chain
from typing import NamedTuple

import msgspec

from bitebyte.classics.generic_names import GenericName, generic_names
from bitebyte.domain.inventory.kinds import BarKinds, KindBottles
from bitebyte.domain.menu.choices import BarChoices, Groups, ingredients_in
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.translations import (
    NameTranslation,
    TextTranslations,
    TranslatedText,
    translations_of,
)
from bitebyte.read_models.alcohol_free_sections import (
    OTHER_DRINKS,
    MovedDrink,
    promises_no_alcohol,
    reason_to_move,
)
from bitebyte.read_models.drink_labels import Contents, Label, with_default_label
from bitebyte.read_models.garnishes import Garnishes, GarnishReader, unmatched
from bitebyte.read_models.ingredient_names import names_for_guests
from bitebyte.read_models.mentions import Mentions
from bitebyte.service.kernel.bar_state import Each, each_afresh

Choosable = Mapping[str, tuple[Product, Groups]]
"""The products that have choices, by id, each with its base recipe and its choice groups."""
_BottlesKey = tuple[tuple[str, ...], str, str]
"""A line's bottles, kind and unit."""


class ReadyMenu(msgspec.Struct, frozen=True):
    """A menu: its products in menu order, each with its default choices."""

    products: tuple[Product, ...]
    ingredient_names: tuple[tuple[str, ...], ...]
    translations: TextTranslations
    choosable: Choosable
    labels: dict[str, Label] = {}
    """Drink labels by product id."""
    alcohol_free_sections: tuple[str, ...] = ()
    """The sections whose name, or a translation of it, promises no alcohol."""
    moved: dict[str, MovedDrink] = {}
    """The drinks that guests must not see in those sections, by product id. Each product keeps its
    own `section`, which decides its price and tax."""
    generic_names: dict[str, tuple[GenericName, ...]] = {}
    """By product id."""

    def heading_of(self, product: Product) -> str:
        """Returns the section in which guests see the product."""
        moved = self.moved.get(product.id)
        return product.section if moved is None else moved.shown_under


def prepare_menu(
    products: tuple[Product, ...],
    names: dict[str, str],
    said: tuple[TranslatedText, ...],
    choices: BarChoices,
    language: str = "",
    read_garnish: GarnishReader = unmatched,
    kinds: BarKinds | None = None,
    mentions: dict[str, Mentions] | None = None,
    each: Each = each_afresh,
) -> ReadyMenu:
    """Prepares the products, which are in menu order. `names` has ingredient names by id,
    `mentions` is by product id, and `language` is the one in which the menu is written."""
    sections = translations_of((one.section for one in products), said)
    alcohol_free = dict.fromkeys(
        section
        for section in dict.fromkeys(one.section for one in products)
        if _promises_no_alcohol(section, sections)
    )
    other, other_translations = _other_drinks(language, said)
    by_id, stored = {one.id: one for one in products}, {} if kinds is None else kinds.by_bottle()
    garnishes = {text: read_garnish(text) for text in {one.details.garnish for one in products}}
    drinks = each(
        _ready_drink,
        by_id,
        choices.groups,
        choices.contents,
        garnishes,
        mentions or {},
        names,
        dict.fromkeys(alcohol_free, other),
    )
    prepared = {key: drink.product for key, drink in drinks.items()}
    # All lines that ask for a kind list the same bottles, so each list is looked up once.
    lines = {_bottles_key(line): line for one in prepared.values() for line in one.recipe}
    named = each(_drink_names, prepared, each(_bottle_names, lines, names, stored, language))
    of_products = tuple(one.own for one in named.values())
    moved = {key: drink.moved for key, drink in drinks.items() if drink.moved}
    choosable = {key: (one, own) for key, one in by_id.items() if (own := choices.of(key))}
    groups = [group for _, of_one in choosable.values() for group in of_one]
    of_choices = [
        *(one.name for group in groups for one in (group, *group.options)),
        *(names.get(ingredient_id, "") for ingredient_id in ingredients_in(groups)),
    ]
    glasses = (one.details.glass for one in products)
    translations = translations_of(chain(sections, *of_products, of_choices, glasses), said)
    if moved:
        translations = {**translations, other: other_translations}
    return ReadyMenu(
        tuple(prepared.values()),
        of_products,
        translations,
        choosable,
        {key: drink.label for key, drink in drinks.items()},
        tuple(alcohol_free),
        moved,
        {key: one.generic for key, one in named.items() if one.generic},
    )


class _ReadyDrink(NamedTuple):
    product: Product
    label: Label
    moved: MovedDrink | None


class _BottleNames(NamedTuple):
    own: tuple[str, ...]
    generic: tuple[GenericName, ...]


def _ready_drink(
    stored: Product,
    groups: Mapping[str, Groups],
    contents: Contents,
    garnishes: Mapping[str, Garnishes],
    mentions: Mapping[str, Mentions],
    names: Mapping[str, str],
    headings: Mapping[str, str],
) -> _ReadyDrink:
    """`headings` has the heading for drinks with alcohol, by each section that promises none."""
    own, mentioned = groups.get(stored.id, ()), mentions.get(stored.id, ())
    moved = None
    if heading := headings.get(stored.section):
        moved = reason_to_move(stored, own, contents, names, heading, mentioned)
    product, label = with_default_label(stored, own, contents, garnishes.__getitem__, mentioned)
    return _ReadyDrink(product, label, moved)


def _bottles_key(line: RecipeLine) -> _BottlesKey:
    return line.bottle_ids or (line.ingredient_id,), line.kind, line.unit


def _bottle_names(
    line: RecipeLine, names: Mapping[str, str], stored: Mapping[str, KindBottles], language: str
) -> _BottleNames:
    own = tuple(names.get(key, "") for key in line.bottle_ids or (line.ingredient_id,))
    return _BottleNames(own, tuple(generic_names((line,), names, stored, language)))


def _drink_names(product: Product, bottles: Mapping[_BottlesKey, _BottleNames]) -> _BottleNames:
    lines = [bottles[_bottles_key(line)] for line in product.recipe]
    own = names_for_guests(product, chain.from_iterable(line.own for line in lines))
    return _BottleNames(own, tuple(chain.from_iterable(line.generic for line in lines)))


def _promises_no_alcohol(section: str, translations: TextTranslations) -> bool:
    headings = (section, *(one.name for one in translations.get(section, ())))
    return any(map(promises_no_alcohol, headings))


def _other_drinks(
    language: str, said: tuple[TranslatedText, ...]
) -> tuple[str, tuple[NameTranslation, ...]]:
    """Returns the heading for moved drinks and its translations, of which the bar's own win."""
    by_language = {tag.partition("-")[0]: name for tag, name in OTHER_DRINKS.items()}
    heading = by_language.get(language.partition("-")[0], OTHER_DRINKS["en"])
    own = translations_of((heading,), said).get(heading, ())
    names: dict[str, str] = {
        **OTHER_DRINKS,
        **{one.locale: one.name for one in own if not promises_no_alcohol(one.name)},
    }
    return heading, tuple(NameTranslation(tag, name) for tag, name in names.items())
