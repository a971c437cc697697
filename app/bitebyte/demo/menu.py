"""Builds the demo's menu in five languages: the classics in `prices.csv`, a beer and a wine."""

from collections import defaultdict

from bitebyte.classics.library import Classic, library
from bitebyte.demo.choices import CHOICE_NAMES, CHOICES
from bitebyte.demo.sized_drinks import SECTION, SIZED_DRINKS, SIZED_NAMES, sized_entry
from bitebyte.demo.stock_file import StockItem, priced_classics, stock_items
from bitebyte.domain.menu.product_details import NO_DETAILS, change_details
from bitebyte.files.menus.classic_drinks import classic_details
from bitebyte.files.menus.details_text import write_details
from bitebyte.files.menus.json_normalisation import FORMAT, VERSION


def menu_document(currency: str) -> dict[str, object]:
    """Returns the menu in the JSON upload format, because CSV cannot hold translations.

    The demo bar serves no real drinks, so it declares the model-labelled allergens unchecked.
    """
    sections = defaultdict[str, list[dict[str, object]]](list)
    for classic, price in priced_classics():
        sections[classic.section].append(_classic_entry(classic) | {"price": price})
    sections[SECTION] += map(sized_entry, SIZED_DRINKS)
    return {
        "format": FORMAT,
        "version": VERSION,
        "currency": currency,
        "ingredients": [_ingredient_entry(item) for item in stock_items()],
        "sections": [{"name": name, "products": products} for name, products in sections.items()],
    }


def _ingredient_entry(item: StockItem) -> dict[str, object]:
    kind = library().kinds[item.ingredient]
    labels = {drink.ingredient: drink.allergens for drink in SIZED_DRINKS}
    contents: dict[str, object] = {"abv_permille": kind.abv_permille}
    if (allergens := labels.get(item.ingredient, kind.allergens)) is not None:
        contents["allergens"] = list(allergens)
    pack_size = {"amount": item.pack_size, "unit": item.unit}
    # An automatic threshold could be above the opening stock, and raise an alert.
    threshold = (
        {"low_stock_threshold": {"amount": item.threshold, "unit": item.unit}}
        if item.threshold
        else {"automatic_threshold": "none"}
    )
    return {
        "name": item.ingredient,
        "unit": item.unit,
        "tracking": item.tracking,
        **threshold,
        "conversions": [{"amount": "1", "unit": item.pack, "equals": pack_size}],
        "pack": {"unit": item.pack, "price_minor": int(item.pack_price_minor)},
        "contents": contents,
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


def text_translations() -> dict[str, object]:
    """Returns the body of `PUT /bars/{bar}/translations`: sections, ingredients and choices."""
    names = {**library().names, **CHOICE_NAMES, **SIZED_NAMES}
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
