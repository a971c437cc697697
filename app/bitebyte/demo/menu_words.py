"""The demo's menu in five languages: `menu.csv`, `names.csv` and `descriptions.toml` as one.

In `names.csv` an empty cell means that menus in that language print the English name.
"""

import csv
import dataclasses
import io
import tomllib
from collections.abc import Iterator, Mapping
from importlib import resources

from bitebyte.demo.choices import CHOICE_NAMES, CHOICES
from bitebyte.demo.stock_file import menu_csv, parse_stock, stock_csv

LANGUAGES = ("zh-CN", "de", "es", "fr")
"""Besides English, in which the bar writes. As many as a product may have."""


@dataclasses.dataclass(frozen=True, slots=True)
class MenuWords:
    """By the English name, then by language."""

    names: Mapping[str, Mapping[str, str]]
    """Of sections, drinks and ingredients; only those that differ from the English."""
    descriptions: Mapping[str, Mapping[str, str]]
    """Of drinks."""


def menu_words() -> MenuWords:
    """All translations. The files are our own, so what is wrong in them is our own bug."""
    reader = csv.DictReader(io.StringIO(_read("names.csv")))
    assert tuple(reader.fieldnames or ()) == ("name", *LANGUAGES), "names.csv has other columns"
    names = {
        row["name"]: {language: row[language] for language in LANGUAGES if row[language]}
        for row in reader
    }
    return MenuWords(names, tomllib.loads(_read("descriptions.toml")))


def menu_document(currency: str, words: MenuWords) -> dict[str, object]:
    """The menu for the upload endpoint, as JSON: a CSV file has no place for translations."""
    sections: dict[str, list[dict[str, object]]] = {}
    for row, recipe in _drinks():
        sections.setdefault(row["section"], []).append(
            {
                "name": row["product"],
                "description": row["description"],
                "price": row["price"],
                "recipe": recipe,
                "translations": _translate_drink(row["product"], words),
                **({"choices": CHOICES[row["product"]]} if row["product"] in CHOICES else {}),
            }
        )
    contents = tomllib.loads(_read("contents.toml"))
    return {
        "format": "bitebyte-menu",
        "version": 1,
        "currency": currency,
        "ingredients": [
            {"name": item.ingredient, "unit": item.unit, "contents": contents[item.ingredient]}
            for item in parse_stock(stock_csv())
        ],
        "sections": [{"name": name, "products": drinks} for name, drinks in sections.items()],
    }


def text_translations(words: MenuWords) -> dict[str, object]:
    """What sections, ingredients and choices are called, for `PUT /bars/{bar}/translations`."""
    rows = list(_drinks())
    texts = [row["section"] for row, _ in rows]
    texts += [str(line["ingredient"]) for _, recipe in rows for line in recipe]
    names = {**words.names, **CHOICE_NAMES}
    return {
        "items": [
            {
                "text": text,
                "translations": [
                    {"locale": language, "name": name} for language, name in names[text].items()
                ],
            }
            for text in dict.fromkeys((*texts, *CHOICE_NAMES))
        ]
    }


def _drinks() -> Iterator[tuple[dict[str, str], list[dict[str, object]]]]:
    """The first row of each drink, and its recipe."""
    head: dict[str, str] = {}
    recipe: list[dict[str, object]] = []
    for row in csv.DictReader(io.StringIO(menu_csv().decode("utf-8"))):
        if row["product"]:
            if head:
                yield head, recipe
            head, recipe = row, []
        line = {name: row[name] for name in ("ingredient", "amount", "unit")}
        recipe.append({**line, "optional": row["optional"] == "yes"})
    yield head, recipe


def _translate_drink(drink: str, words: MenuWords) -> list[dict[str, str]]:
    names, descriptions = words.names[drink], words.descriptions[drink]
    return [
        {
            "locale": language,
            "name": names.get(language, drink),
            "description": descriptions[language],
        }
        for language in LANGUAGES
    ]


def _read(name: str) -> str:
    return resources.files("bitebyte.demo").joinpath(name).read_text(encoding="utf-8")
