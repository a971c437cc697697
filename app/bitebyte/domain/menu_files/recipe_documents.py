"""Finds recipes in the JSON of other programs, wherever in it they are.

- schema.org `Recipe` (https://schema.org/Recipe) as JSON-LD: an object, a list, inside `@graph`,
  one type of several. `ingredients` is the older name of `recipeIngredient`.
- Bar Assistant (https://github.com/karlomikus/bar-assistant): `{"recipe": {...}, "ingredients":
  [...]}` of its recipe schema `cocktail-02.schema.json`, where lines name ingredients by `_id`; and
  `data.json` of its data pack, where they have a `name`.
- TheCocktailDB: objects with `strDrink`, `strIngredient1`…`15` and `strMeasure1`…`15`.
- Any other object with a `name` and a list of `ingredients` that have a name, an amount and a unit.
"""

from collections.abc import Iterator
from typing import Any, Final, cast

from bitebyte.domain.menu.product_details import WORDS_LENGTH_MAX
from bitebyte.domain.menu_files.foreign_recipes import ForeignLine, ForeignRecipe

COCKTAILDB_LINES: Final = 15
_UNITS: Final = {"topup": "top up"}

Object = dict[str, Any]


def find_recipes(document: Any) -> Iterator[ForeignRecipe]:
    """All recipes that have a name, in the order of the document."""
    return (recipe for recipe in _find(document) if recipe.name)


def has_nameless_recipe(document: Any) -> bool:
    """Whether a recipe in it only lacks a name."""
    return any(recipe.lines and not recipe.name for recipe in _find(document))


def _find(document: Any) -> Iterator[ForeignRecipe]:
    stack = [document]
    while stack:
        item = stack.pop()
        if isinstance(item, list):
            stack.extend(reversed(cast("list[Any]", item)))
        elif isinstance(item, dict):
            fields = cast("Object", item)
            recipe = _recipe(fields)
            if recipe is None:
                stack.extend(reversed(fields.values()))
            else:
                yield recipe


def _recipe(fields: Object) -> ForeignRecipe | None:
    if any(
        _text(kind).rpartition("/")[2].rpartition(":")[2].casefold() == "recipe"
        for kind in _items(fields.get("@type"))
    ):
        return _schema_org(fields)
    if "strDrink" in fields:
        return _cocktaildb(fields)
    nested, ingredients = fields.get("recipe"), fields.get("ingredients")
    if isinstance(nested, dict) and isinstance(ingredients, list):
        names = {
            _text(one.get("_id")): _text(one.get("name"))
            for one in cast("list[Any]", ingredients)
            if isinstance(one, dict)
        }
        return _mixed(cast("Object", nested), names)
    if isinstance(ingredients, list) and ingredients and _text(fields.get("name")):
        return _mixed(fields, {})
    return None


def _schema_org(fields: Object) -> ForeignRecipe:
    lines = [
        line
        for item in _items(fields.get("recipeIngredient") or fields.get("ingredients"))
        for line in _text(item).splitlines()
        if line.strip()
    ]
    return ForeignRecipe(
        name=_text(fields.get("name")) or _text(fields.get("headline")),
        lines=tuple(lines),
        section=_first(fields.get("recipeCategory")),
        description=_text(fields.get("description")),
        method=_first(fields.get("cookingMethod")),
        tags=_words(fields.get("keywords")),
    )


def _cocktaildb(fields: Object) -> ForeignRecipe:
    pairs = [
        (_text(fields.get(f"strIngredient{n}")), _text(fields.get(f"strMeasure{n}")))
        for n in range(1, COCKTAILDB_LINES + 1)
    ]
    return ForeignRecipe(
        name=_text(fields.get("strDrink")),
        lines=tuple(
            ForeignLine(ingredient, measure) for ingredient, measure in pairs if ingredient
        ),
        section=_text(fields.get("strCategory")),
        glass=_text(fields.get("strGlass")),
        method=_short(fields.get("strInstructions")),
        tags=_words(fields.get("strTags")),
        abv="0" if _text(fields.get("strAlcoholic")).casefold() == "non alcoholic" else "",
    )


def _mixed(fields: Object, names: dict[str, str]) -> ForeignRecipe:
    """A drink whose ingredients are objects, or lines of text."""
    return ForeignRecipe(
        name=_text(fields.get("name")),
        lines=tuple(
            _text(item) if isinstance(item, str) else _mixed_line(cast("Object", item), names)
            for item in _items(fields.get("ingredients"))
            if isinstance(item, str | dict)
        ),
        section=_first(fields.get("category")),
        description=_text(fields.get("description")),
        garnish=_text(fields.get("garnish")),
        glass=_text(fields.get("glass")),
        method=_text(fields.get("method")) or _short(fields.get("instructions")),
        tags=_words(fields.get("tags")),
        abv=_text(fields.get("abv")),
    )


def _mixed_line(fields: Object, names: dict[str, str]) -> ForeignLine | str:
    special = _text(fields.get("special"))
    if special:
        return special
    amount, most = _text(fields.get("amount")), _text(fields.get("amount_max"))
    if most not in {"", "0", amount}:
        amount = f"{amount}-{most}"
    unit = _text(fields.get("units")) or _text(fields.get("unit"))
    unit = _UNITS.get(unit.casefold(), unit)
    if amount.strip("0.,") == "":
        amount = ""  # `0` stands for what is not measured.
    return ForeignLine(
        _name(fields, names),
        f"{amount} {unit}".strip(),
        is_optional=fields.get("optional") is True,
        substitutes=tuple(
            _name(item, names) if isinstance(item, dict) else _text(item)
            for item in _items(fields.get("substitutes"))
        ),
    )


def _name(fields: Object, names: dict[str, str]) -> str:
    return (
        _text(fields.get("name"))
        or _text(fields.get("ingredient"))
        or names.get(_text(fields.get("_id")), "")
        or _text(fields.get("_id")).replace("-", " ").capitalize()
    )


def _items(value: Any) -> list[Any]:
    if value is None:
        return []
    return cast("list[Any]", value) if isinstance(value, list) else [value]


def _text(value: Any) -> str:
    """A text or a number as text; of an object its name."""
    if isinstance(value, dict):
        fields = cast("Object", value)
        value = fields.get("name") or fields.get("text") or fields.get("@value")
    if isinstance(value, bool) or not isinstance(value, str | int):
        return ""
    return str(value).strip()


def _first(value: Any) -> str:
    return next(filter(None, map(_text, _items(value))), "")


def _words(value: Any) -> tuple[str, ...]:
    return tuple(
        word.strip() for item in _items(value) for word in _text(item).split(",") if word.strip()
    )


def _short(value: Any) -> str:
    """A text that is as short as a method; instructions in sentences have no place on a menu."""
    text = _text(value)
    return text if len(text) <= WORDS_LENGTH_MAX and "\n" not in text else ""
