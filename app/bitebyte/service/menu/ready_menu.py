"""Derives the part of a menu that only an edit changes: default recipes, labels and texts."""

from collections.abc import Hashable
from itertools import chain
from typing import Any, TypeVar

import msgspec

from bitebyte.classics.generic_names import GenericName, generic_names
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.menu.choices import BarChoices, ingredients_in
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.translations import (
    NameTranslation,
    TextTranslations,
    TranslatedText,
    translations_of,
)
from bitebyte.domain.menu.variants import defaults_of
from bitebyte.read_models.alcohol_free_sections import (
    OTHER_DRINKS,
    MovedDrink,
    promises_no_alcohol,
    reason_to_move,
)
from bitebyte.read_models.drink_labels import Label, label_as_chosen, with_default_options
from bitebyte.read_models.garnishes import GarnishReader, unmatched
from bitebyte.read_models.ingredient_names import names_for_guests
from bitebyte.read_models.mentions import MentionReader, no_mentions
from bitebyte.service.menu.listing import Choosable

H = TypeVar("H", bound=Hashable)


class ReadyMenu(msgspec.Struct, frozen=True):
    """A cached menu: its products in menu order, each with its default choices."""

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
    read_mentions: MentionReader = no_mentions,
) -> ReadyMenu:
    """Prepares the products, which are in menu order. `names` has ingredient names by id, and
    `language` is the one in which the menu is written."""
    sections = translations_of((one.section for one in products), said)
    alcohol_free = dict.fromkeys(
        section
        for section in dict.fromkeys(one.section for one in products)
        if _promises_no_alcohol(section, sections)
    )
    other, other_translations = _other_drinks(language, said)
    mentions = {product.id: read_mentions(product) for product in products}
    moved = {
        one.id: reason
        for one in products
        if one.section in alcohol_free
        and (
            reason := reason_to_move(
                one, choices.of(one.id), choices.contents, names, other, mentions[one.id]
            )
        )
    }
    intern = _Interner()
    choosable = {
        intern(one.id): intern((one, choices.of(one.id))) for one in products if choices.of(one.id)
    }
    groups = [group for _, of_one in choosable.values() for group in of_one]
    of_choices = [
        *(one.name for group in groups for one in (group, *group.options)),
        *(names.get(ingredient_id, "") for ingredient_id in ingredients_in(groups)),
    ]
    labels = {
        intern(one.id): intern(
            label_as_chosen(
                one,
                choices.of(one.id),
                defaults_of(choices.of(one.id)),
                choices.contents,
                read_garnish,
                mentions[one.id],
            )
        )
        for one in products
    }
    products = tuple(
        intern(
            with_default_options(
                one, choices.of(one.id), choices.contents, read_garnish, mentions[one.id]
            )
        )
        for one in products
    )
    of_products = tuple(
        intern(
            names_for_guests(
                product,
                (
                    names.get(one, "")
                    for line in product.recipe
                    for one in line.bottle_ids or (line.ingredient_id,)
                ),
            )
        )
        for product in products
    )
    glasses = (one.details.glass for one in products)
    translations = translations_of(chain(sections, *of_products, of_choices, glasses), said)
    if moved:
        translations = {**translations, other: other_translations}
    stored = {} if kinds is None else kinds.by_bottle()
    generic = {
        product.id: intern(found)
        for product in products
        if (found := tuple(generic_names(product.recipe, names, stored, language)))
    }
    return ReadyMenu(
        products, of_products, translations, choosable, labels, tuple(alcohol_free), moved, generic
    )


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


class _Interner:
    """Returns an equal value that shares its parts with earlier ones. Rows from the database repeat
    ids, units and whole recipe lines, which would otherwise be most of a menu's memory."""

    def __init__(self) -> None:
        self._known = dict[Hashable, Any]()

    def __call__(self, value: H) -> H:
        if value is None or isinstance(value, bool):  # True would be mistaken for 1.
            return value
        if value not in self._known:
            copy: Any = value
            if isinstance(value, msgspec.Struct):
                copy = type(value)(*map(self, msgspec.structs.astuple(value)))
            elif isinstance(value, tuple):
                copy = tuple(map(self, copy))
            self._known[copy] = copy
            return copy
        return self._known[value]
