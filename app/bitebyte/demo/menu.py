"""Builds the demo's menu in five languages: the classics in `prices.csv`, a beer and a wine."""

import dataclasses
from collections import defaultdict
from collections.abc import Mapping

from bitebyte.classics.library import Classic, Kind, library
from bitebyte.demo.choices import CHOICE_NAMES, CHOICES
from bitebyte.demo.sized_drinks import SECTION, SIZED_DRINKS, SIZED_NAMES, sized_entry
from bitebyte.demo.stock_file import parse_stock, priced_classics, stock_csv
from bitebyte.domain.menu.product_details import NO_DETAILS, change_details
from bitebyte.files.menus.classic_drinks import classic_details
from bitebyte.files.menus.details_text import write_details
from bitebyte.files.menus.json_normalisation import FORMAT, VERSION

LANGUAGES = ("zh-CN", "de", "es", "fr")
"""The languages besides the bar's own, English. Four is the most that a product may have."""


@dataclasses.dataclass(frozen=True, slots=True)
class MenuWords:
    """The menu's translations, keyed by English name and then by language."""

    names: Mapping[str, Mapping[str, str]]
    """Section, drink and ingredient names, where they differ from the English."""
    descriptions: Mapping[str, Mapping[str, str]]


def menu_words() -> MenuWords:
    known = library()
    drinks = [classic.name for classic, _ in priced_classics()]
    return MenuWords(
        {name: known.names[name] for name in (*_texts(), *drinks)},
        {name: known.descriptions[name] for name in drinks},
    )


def menu_document(currency: str) -> dict[str, object]:
    """Returns the menu in the JSON upload format, because CSV cannot hold translations.

    The demo bar serves no real drinks, so it declares the model-labelled allergens unchecked.
    """
    sections = defaultdict[str, list[dict[str, object]]](list)
    for classic, price in priced_classics():
        sections[classic.section].append(_classic_entry(classic) | {"price": price})
    sections[SECTION] += map(sized_entry, SIZED_DRINKS)
    labels = {drink.ingredient: {"allergens": list(drink.allergens)} for drink in SIZED_DRINKS}
    ingredients: list[dict[str, object]] = [
        {
            "name": item.ingredient,
            "unit": item.unit,
            # An automatic threshold could be above the opening stock, and raise an alert.
            "low_stock_threshold": (
                {"amount": item.threshold, "unit": item.unit} if item.threshold else None
            ),
            "contents": _contents(library().kinds[item.ingredient])
            | labels.get(item.ingredient, {}),
        }
        for item in parse_stock(stock_csv())
    ]
    return {
        "format": FORMAT,
        "version": VERSION,
        "currency": currency,
        "ingredients": ingredients,
        "sections": [{"name": name, "products": products} for name, products in sections.items()],
    }


def _classic_entry(classic: Classic) -> dict[str, object]:
    return {
        "name": classic.name,
        "description": classic.description,
        **write_details(change_details(NO_DETAILS, classic_details(classic, "en"))),
        "recipe": [
            {
                "ingredient": x.kind.name,
                "amount": x.quantity.amount,
                "unit": x.quantity.unit,
                "optional": x.is_optional,
            }
            for x in classic.recipe
        ],
        **({"choices": CHOICES[classic.name]} if classic.name in CHOICES else {}),
    }


def text_translations(words: MenuWords) -> dict[str, object]:
    """Returns the body of `PUT /bars/{bar}/translations`: sections, ingredients and choices."""
    names = {**words.names, **CHOICE_NAMES, **SIZED_NAMES}
    return {
        "items": [
            {
                "text": text,
                "translations": [
                    {"locale": language, "name": name} for language, name in names[text].items()
                ],
            }
            for text in dict.fromkeys((*_texts(), *CHOICE_NAMES, *SIZED_NAMES))
        ]
    }


def _texts() -> list[str]:
    """Returns the English names of the menu's sections, glasses and ingredients."""
    classics = [classic for classic, _ in priced_classics()]
    sections = [classic.section for classic in classics]
    glasses = [classic.glass for classic in classics]
    poured = [line.kind.name for classic in classics for line in classic.recipe]
    sized = [text for drink in SIZED_DRINKS for text in (drink.glass, drink.ingredient)]
    return sections + glasses + poured + sized


def _contents(kind: Kind) -> dict[str, object]:
    allergens = {} if kind.allergens is None else {"allergens": list(kind.allergens)}
    return {"abv_permille": kind.abv_permille, **allergens}
